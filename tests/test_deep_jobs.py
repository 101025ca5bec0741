"""The jobs of ``make deep`` run each deep test once, and none hides another."""

import os
import re
import shlex
import shutil
import subprocess
import sys

import pytest
import yaml
from console import ROOT
from prerequisites import required_program

pytestmark = pytest.mark.slow


def make(directory, *arguments):
    """Run make without its set-up, and without the options of the make that runs this test."""
    done = [f"--old-file={target}" for target in ("peers", "drivers", "libraries")]
    return subprocess.run(
        [required_program("make", "install GNU make"), "--silent", *done, "DEEP_TOOLS=", *arguments],
        cwd=directory,
        env=os.environ | {"MAKEFLAGS": "", "ARGS": "", "PYTEST_ADDOPTS": ""},
        capture_output=True,
        text=True,
        check=False,
    )


def words_of(variable):
    return make(ROOT, f"--eval=show: ; @echo $({variable})", "show").stdout.split()


def test_each_file_is_in_one_job(tmp_path):
    names = sorted(path.relative_to(ROOT).as_posix() for path in (ROOT / "tests").rglob("test_*.py"))
    names = [name for name in names if "mark.deep" in (ROOT / name).read_text(encoding="utf-8")]
    names.append("tests/new_directory/test_new.py")
    for name in names:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text("import pytest\n@pytest.mark.deep\ndef test_it(): pass")
    for name in ("Makefile", "pyproject.toml"):
        shutil.copy(ROOT / name, tmp_path)
    options = [
        "-o",
        f"pythonpath={ROOT / 'tests' / 'support'}",
        "--disable-plugin-autoload",
        "-ptiers",
    ]
    command = shlex.join([sys.executable, "-m", "pytest", *options, "--assert=plain", "--collect-only", "-q"])

    result = make(tmp_path, f"DEEP_PYTEST={command}", *(f"deep-{job}" for job in words_of("PATH_JOBS")))

    assert 0 == result.returncode, result.stdout + result.stderr
    assert sorted(names) == sorted(re.findall(r"^(\S+)::test_it$", result.stdout, re.MULTILINE))


def test_a_failing_job_hides_no_other():
    fake = "sh -c 'echo ran $@; test $@ = deep-terms'"
    result = make(ROOT, "deep", "DEEP_JOBS=proofs terms oracle", f"DEEP_PYTEST={fake}")
    assert ["ran", "deep-proofs", "ran", "deep-terms", "ran", "deep-oracle"] == result.stdout.split()
    assert 0 != result.returncode
    assert "These jobs failed: deep-proofs deep-oracle\n" in result.stderr


def test_the_hosted_workflow_runs_every_job():
    workflow = yaml.safe_load((ROOT / ".github" / "workflows" / "tests.yml").read_text(encoding="utf-8"))
    strategy = workflow["jobs"]["deep"]["strategy"]
    assert (words_of("DEEP_JOBS"), False) == (strategy["matrix"]["job"], strategy["fail-fast"])
