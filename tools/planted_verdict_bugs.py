"""Plant bugs that gave wrong verdicts or lost data, and see whether the recorded test catches each one.

    python tools/planted_verdict_bugs.py [BUG…]

The bugs are listed in ``verdict_bugs.py``, and are planted in a temporary copy of the package. A bug is
caught if its test passes without it and fails with it. The exit code is 1 unless all are caught.
"""

import os
import re
import shutil
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Collection, Iterable, Iterator, Mapping
from importlib.util import cache_from_source
from pathlib import Path
from tempfile import TemporaryDirectory

from verdict_bugs import BUGS, Bug

ROOT = Path(__file__).parents[1]

TIMEOUT = 180
"""The seconds after which a test is taken to hang because of its bug."""

OUTCOME = re.compile(r"^tests/(.+::.+) (PASSED|FAILED|ERROR|SKIPPED)\b", re.MULTILINE)
"""A line of ``pytest --verbose``. An exception in a fixture is an ERROR."""


def copy_checkout(copy: Path) -> None:
    """Copy the package with its bytecode, and the files that the tests need."""
    shutil.copytree(ROOT / "seatrial", copy / "seatrial")
    for name in ("tests", "examples"):
        # The bytecode of a test would keep its path in the checkout. Cargo builds an example in `target`.
        shutil.copytree(ROOT / name, copy / name, ignore=shutil.ignore_patterns("__pycache__", "target"))
    for name in ("pyproject.toml", "_seatrial_hypothesis.py", "_seatrial_pytest.py"):
        shutil.copy(ROOT / name, copy)


def run_pytest(copy: Path, tests: Collection[str], *options: str, timeout: float | None = None) -> str:
    """Run tests outside the deep tier, and return pytest's output."""
    if not tests:  # pytest would run all
        return ""
    command = [sys.executable, "-m", "pytest", "-m", "not deep", "--tb=no", "--color=no", *options]
    environment = os.environ | {"PYTHONPATH": str(copy), "HYPOTHESIS_PROFILE": "ci"}
    # Bytecode is compiled once, into the copy, and the user's options could change the output.
    for name in ("PYTHONDONTWRITEBYTECODE", "PYTHONPYCACHEPREFIX", "PYTEST_ADDOPTS"):
        environment.pop(name, None)
    return subprocess.run(  # noqa: S603
        [*command, *(f"tests/{test}" for test in sorted(tests))],
        cwd=copy,
        env=environment,
        stdout=subprocess.PIPE,
        text=True,
        errors="replace",
        timeout=timeout,
        check=False,
    ).stdout


def collect_cases(copy: Path, bugs: Iterable[Bug]) -> list[str]:
    """Return the cases in the bugs' test files. Given the id of a missing test, pytest would run none."""
    files = {bug.test_file for bug in bugs if (copy / "tests" / bug.test_file).is_file()}
    output = run_pytest(copy, files, "--collect-only", "--quiet")
    return re.findall(r"^tests/(.+::.+)$", output, re.MULTILINE)


def outdated_bugs(copy: Path, bugs: Mapping[str, Bug]) -> Iterator[tuple[str, str]]:
    """Yield each bug whose text or test is gone, with the problem."""
    cases = collect_cases(copy, bugs.values())
    for name, bug in bugs.items():
        path = copy / "seatrial" / bug.file
        count = path.read_text(encoding="utf-8").count(bug.correct) if path.is_file() else 0
        problems = []
        if count != 1:
            problems.append(f"{bug.file} has {bug.correct!r} {count} times instead of once")
        if not any(map(bug.selects, cases)):
            problems.append(f"{bug.test} is missing, deep or cannot be imported")
        if problems:
            yield name, "; ".join(problems)


def bugs_with_broken_tests(copy: Path, bugs: Mapping[str, Bug]) -> Iterator[tuple[str, str]]:
    """Yield each bug whose test does not pass in the unchanged copy, with the problem."""
    results = OUTCOME.findall(run_pytest(copy, {bug.test for bug in bugs.values()}, "--verbose"))
    for name, bug in bugs.items():
        outcomes = {outcome for case, outcome in results if bug.selects(case)}
        if outcomes != {"PASSED"}:
            yield name, f"{bug.test} does not pass without the bug: {describe(outcomes)}"


def describe(outcomes: Collection[str]) -> str:
    return ", ".join(sorted(outcomes)) or "pytest did not run it"


def rewrite(path: Path, source: str) -> None:
    """Write a module and delete its bytecode, which an edit of equal length in the same second would keep."""
    path.write_text(source, encoding="utf-8")
    Path(cache_from_source(str(path))).unlink(missing_ok=True)


def why_missed(copy: Path, bug: Bug) -> str | None:
    """Plant a bug and run its test. Return None if the test fails."""
    path = copy / "seatrial" / bug.file
    source = path.read_text(encoding="utf-8")
    rewrite(path, source.replace(bug.correct, bug.wrong))
    try:
        output = run_pytest(copy, [bug.test], "--verbose", "--exitfirst", timeout=TIMEOUT)
    except subprocess.TimeoutExpired:
        return f"{bug.test} has not ended after {TIMEOUT} seconds"
    finally:
        rewrite(path, source)
    outcomes = {outcome for _, outcome in OUTCOME.findall(output)}
    return None if "FAILED" in outcomes else f"{bug.test} does not fail with the bug: {describe(outcomes)}"


def try_bugs(copy: Path, bugs: Mapping[str, Bug]) -> Iterator[tuple[str, str | None]]:
    """Yield the name of each bug with its problem, or None if it is caught. Outdated ones come first."""
    remaining = dict(bugs)
    for find_problems in (outdated_bugs, bugs_with_broken_tests):
        for name, problem in list(find_problems(copy, remaining)):
            del remaining[name]
            yield name, problem
    for name, bug in remaining.items():
        yield name, why_missed(copy, bug)


def main() -> int:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("bugs", nargs="*", metavar="BUG")
    names = parser.parse_args().bugs or list(BUGS)
    if unknown := set(names) - BUGS.keys():
        parser.error(f"there is no bug {min(unknown)}; choose from {', '.join(BUGS)}")
    bugs = {name: BUGS[name] for name in names}
    uncaught = []
    with TemporaryDirectory() as directory:
        copy = Path(directory).resolve()
        copy_checkout(copy)
        for name, problem in try_bugs(copy, bugs):
            print(f"{name}: {problem or 'caught'}", flush=True)
            if problem:
                uncaught.append(name)
    print(f"\n{len(bugs) - len(uncaught)} of {len(bugs)} caught; not caught: {', '.join(uncaught) or 'none'}")
    return 1 if uncaught else 0


if __name__ == "__main__":
    sys.exit(main())
