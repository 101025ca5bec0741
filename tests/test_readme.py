"""The README's commands work without a checkout, and print what it shows."""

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
from prerequisites import missing, require_build_backend

ROOT = Path(__file__).parents[1]
README = (ROOT / "README.md").read_text(encoding="utf-8")


def usage_commands():
    """Return the README's seatrial commands, from its code blocks and its text, without repetitions."""
    found = re.findall(r"(?:^\$ |^|`)(seatrial (?:check|cite|show) [^`#\n]+)", README, re.MULTILINE)
    return list(dict.fromkeys(command.strip() for command in found))


def assert_is_excerpt(excerpt, output):
    """Ignore the numbers of steps, servers and terms, which depend on the seed."""
    printed = re.sub(r"\d", "", output)
    for line in excerpt.splitlines():
        assert re.sub(r"[\d…]", "", line).strip() in printed, output


def copy_of_source(directory):
    source = directory / "source"
    shutil.copytree(ROOT / "seatrial", source / "seatrial", ignore=shutil.ignore_patterns("__pycache__"))
    for name in ("pyproject.toml", "README.md", "LICENSE", "_seatrial_hypothesis.py", "_seatrial_pytest.py"):
        shutil.copy(ROOT / name, source)
    return source


def git_url(_directory):
    if not ((ROOT / ".git").exists() and shutil.which("git")):
        missing("this needs git and a clone")
    return f"git+{ROOT.as_uri()}"


def install_wheel(directory, origin):
    """Build the wheel and install it in a new environment that borrows this one's libraries."""
    require_build_backend()
    source = origin(directory)
    environment = directory / "venv"
    pip = [sys.executable, "-m", "pip", "--quiet"]
    subprocess.run([*pip, "wheel", "--no-deps", "--no-build-isolation", "-w", directory, source], check=True)
    shutil.rmtree(directory / "source", ignore_errors=True)
    venv.create(environment)
    (wheel,) = directory.glob("*.whl")
    subprocess.run([*pip, "--python", environment, "install", "--no-deps", "--no-index", wheel], check=True)
    (site,) = environment.glob("lib/python*/site-packages")
    (site / "libraries.pth").write_text(sysconfig.get_path("purelib"), encoding="utf-8")
    return environment / "bin"


@pytest.mark.parametrize(
    "origin",
    [pytest.param(copy_of_source, marks=pytest.mark.slow), pytest.param(git_url, marks=pytest.mark.deep)],
)
def test_commands_work_in_an_empty_directory(tmp_path, origin):
    programs = install_wheel(tmp_path, origin)
    empty = tmp_path / "empty"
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
    (test,) = re.findall(r"```python\n(.*?)```", README, re.DOTALL)
    ((fuzz, failure),) = re.findall(r"```shell-session\n\$ (.*?)\n(.*?)```", README, re.DOTALL)
    (empty / "test_raft.py").write_text(test, encoding="utf-8")
    assert_is_excerpt(failure, run(f"{fuzz} --hypothesis-seed 2").stdout)
    (empty / "test_raft.py").write_text(re.sub(r" +mutant = .*", "", test), encoding="utf-8")
    assert "1 passed" in run(f"{fuzz} --fuzz-time 1s").stdout
    packaged = run("pytest --pyargs seatrial.examples.tests --fuzz-time 2s")
    assert (0, True) == (packaged.returncode, "TestRaft" in packaged.stdout)
    commands = usage_commands()
    assert {command.split()[1] for command in commands} == {"check", "cite", "show"}
    for command in commands:
        result = run(command)
        expected = 12 if "--zones 2" in command else 0
        assert result.returncode == expected, f"{command}\n{result.stdout}{result.stderr}"
        assert result.stdout, command


def test_it_is_short_and_starts_with_the_set_up_and_the_three_uses():
    assert len(README.split()) <= 700
    first_screen = README.partition("\n## ")[0]
    commands = re.findall(r"(?m)^(\w+ \S+).* # ", first_screen)
    uses = ["pytest examples/test_fuzz_raft.py", "seatrial check", "seatrial cite"]
    assert ["make trial", "make test", *uses] == commands


def test_its_speed_is_that_of_the_benchmarks():
    benchmarks = (ROOT / "docs" / "benchmarks.md").read_text(encoding="utf-8")
    section = benchmarks.partition("### First drafts")[2].partition("\n## ")[0]
    rows = [line.split("|") for line in section.splitlines() if line.startswith("| `")]
    to_tlc = [float(row[8]) for row in rows if row[8].strip()]
    assert (5, True) == (len(to_tlc), "On five first drafts" in README)
    assert f"takes {min(to_tlc):.2f} to {max(to_tlc):.1f} times" in README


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


def test_the_tour_shows_each_result_and_ends_with_what_it_did_not_check():
    tour = subprocess.run(
        [sys.executable, ROOT / "examples/tour.py"], capture_output=True, text=True, check=True
    )
    results = ["1 passed", "raft: HOLDS", "one failure, at worst", "Trace ST-2PAWDJDPDQ", ": PROVED"]
    assert [] == [text for text in (*results, "What they did not check") if text not in tour.stdout]
