"""The README's commands work without a checkout, and its speed figures follow from the benchmarks page."""

import os
import re
import shlex
import shutil
import subprocess
import sys
import sysconfig
import venv
from pathlib import Path

import pytest
from console import assert_usage_error, run_in_process
from prerequisites import require_build_backend

ROOT = Path(__file__).parents[1]
README = (ROOT / "README.md").read_text(encoding="utf-8")
BENCHMARKS = (ROOT / "docs" / "benchmarks.md").read_text(encoding="utf-8")

VIOLATED = ("seatrial audit", "seatrial check raft --mutant")
"""The commands that find a violation, and so exit with code 12."""


def usage_commands():
    """Return the README's shell commands, except those that set up or test a clone."""
    outside_install = re.sub(r"^## Install\n.*?(?=^## )", "", README, flags=re.DOTALL | re.MULTILINE)
    blocks = re.findall(r"^```sh\n(.*?)^```", outside_install, re.DOTALL | re.MULTILINE)
    return [line for line in "".join(blocks).splitlines() if line and not line.startswith(("#", "make "))]


def install_wheel(directory):
    """Build the wheel and install it in a new environment that borrows this one's libraries."""
    require_build_backend()
    source, environment = directory / "source", directory / "venv"
    shutil.copytree(ROOT / "seatrial", source / "seatrial", ignore=shutil.ignore_patterns("__pycache__"))
    for name in ("pyproject.toml", "README.md", "LICENSE"):
        shutil.copy(ROOT / name, source)
    pip = [sys.executable, "-m", "pip", "--quiet"]
    subprocess.run([*pip, "wheel", "--no-deps", "--no-build-isolation", "-w", directory, source], check=True)
    shutil.rmtree(source)
    venv.create(environment)
    (wheel,) = directory.glob("*.whl")
    subprocess.run([*pip, "--python", environment, "install", "--no-deps", "--no-index", wheel], check=True)
    (site,) = environment.glob("lib/python*/site-packages")
    (site / "libraries.pth").write_text(sysconfig.get_path("purelib"), encoding="utf-8")
    return environment / "bin"


@pytest.mark.slow
def test_commands_work_in_an_empty_directory(tmp_path):
    programs, empty = install_wheel(tmp_path), tmp_path / "empty"
    empty.mkdir()
    environment = {
        name: value for name, value in os.environ.items() if not name.startswith(("PYTHONPATH", "PYTEST"))
    }

    def run(command):
        program, *arguments = shlex.split(re.sub("^pytest", "python -m pytest", command))
        return subprocess.run(
            [programs / program, *arguments],
            cwd=empty,
            env=environment,
            capture_output=True,
            text=True,
            check=False,
        )

    assert run("python -c 'import seatrial; print(seatrial.__file__)'").stdout.startswith(str(tmp_path))
    (empty / "test_first.py").write_text(
        re.search(r"```python\n(.*?)```", README, re.DOTALL)[1], encoding="utf-8"
    )
    assert "2 passed" in run("pytest test_first.py --fuzz-time 1s").stdout
    commands = usage_commands()
    assert {command.split()[0] for command in commands} == {"pytest", "seatrial"}
    for command in commands:
        result = run(command.replace("--fuzz-time 1m", "--fuzz-time 1s"))
        expected = 12 if command.startswith(VIOLATED) else 0
        assert result.returncode == expected, f"{command}\n{result.stdout}{result.stderr}"
        assert result.stdout, command


def test_packaged_examples_match_those_in_the_checkout():
    """They are copies, because a clone on Windows may lack symbolic links."""
    assert (ROOT / "seatrial/audit/sample.json").read_bytes() == (ROOT / "examples/cluster.json").read_bytes()
    packaged, checkout = (
        (ROOT / directory / "test_fuzz_raft.py").read_text(encoding="utf-8").partition("\n")[2]
        for directory in ("seatrial/examples/tests", "examples")
    )
    assert packaged == checkout


def test_audit_of_the_sample(capsys):
    options, file = ("--drain", "north-1", "--format", "json"), str(ROOT / "examples" / "cluster.json")
    sample, dump = (run_in_process(capsys, "audit", source, *options) for source in ("--sample", file))
    assert (sample.code, sample.json) == (0, dump.json)
    assert_usage_error(run_in_process(capsys, "audit", "--sample", file), "--sample replaces FILE")


@pytest.fixture
def summary(monkeypatch):
    monkeypatch.syspath_prepend(ROOT / "benchmarks")
    from comparison import tables  # noqa: PLC0415

    return lambda page: "\n".join(tables.summary(page))


def test_speed_summary_is_current(summary):
    assert f"<!-- peers -->\n{summary(BENCHMARKS)}\n<!-- end of peers -->" in README


def test_speed_summary_covers_every_model_and_names_the_release(summary):
    end = "<!-- end of python-models -->"
    page = BENCHMARKS.replace(end, f"| `slowest` | port | 1,000 | 90 | 3 | 30 | no | 1 | 1 |\n{end}")
    page = re.sub(r"(<!-- peers -->\nMeasured with seatrial )\S+", r"\g<1>9.9.9", page)
    text = " ".join(summary(page).split())
    assert "to **30 times slower**" in text
    assert "| `slowest`, 1,000 states | 3.0 | 90.0 |" in text
    assert "for built-in models only and from release 9.9.9" in text
