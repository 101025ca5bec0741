"""Plant bugs in the code that decides verdicts, and see whether the quick tests catch each one.

    python tools/planted_verdict_bugs.py [BUG…]

Each bug is planted in a copy of this checkout. The exit code is 1 if one is missed.
"""

import os
import shutil
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from attrs import frozen

ROOT = Path(__file__).parents[1]


@frozen
class Bug:
    """A replacement in a file of the package, and the test file whose quick cases should notice it."""

    file: str
    correct: str
    wrong: str
    tests: str


BUGS = {
    "interrupted-search-holds": Bug(
        "checker/plan/further.py",
        "results.note_stop(result)",
        "pass",
        "plan/test_search_order.py",
    ),
    "check-accepts-incomplete": Bug(
        "testing/assertion.py",
        'report.verdict != "holds"',
        'report.verdict not in {"holds", "incomplete"}',
        "plan/test_further_searches.py",
    ),
    "zone-stops-evicting-early": Bug(
        "model/kubernetes/rules.py",
        "2 < not_ready < nodes",
        "1 < not_ready < nodes",
        "model/test_kubernetes_controllers.py",
    ),
    "shutdown-sends-no-fin": Bug(
        "aio/kernel/tcp.py",
        "if how != socket.SHUT_RD and not self._has_sent_end:",
        "if False:",
        "aio/test_loopback.py",
    ),
    "term-search-ignores-deadlock": Bug(
        "checker/plan/reduced.py",
        "if limits.deadlock or ",
        "if ",
        "scenarios/test_term_search.py",
    ),
    "fuzz-skips-wide-series": Bug(
        "testing/fuzz.py",
        "if not is_wide_last:",
        "if False:",
        "testing/test_fuzz_series.py",
    ),
    "further-violation-is-dropped": Bug(
        "checker/plan/further.py",
        "if result.violated:",
        "if False:",
        "plan/test_search_order.py",
    ),
    "unconfirmed-mutant-holds": Bug(
        "checker/check.py",
        "if case.rule_monitor and (",
        "if False and (",
        "search/test_budget.py",
    ),
    "untaken-action-is-not-vacuous": Bug(
        "checker/check.py",
        "if not taken.get(kind)",
        "if False",
        "core/test_mistakes.py",
    ),
    "fuzz-ignores-failed-recovery": Bug(
        "checker/fuzzing/state_machine.py",
        "raise failure_of(outcome.unmet)",
        "pass",
        "fuzzing/test_recovery.py",
    ),
    "lemma-skips-plain-integers": Bug(
        "checker/proof/lemmas.py",
        "PlainCheck(lemma, call).disagreement()",
        "None",
        "proof/test_lemma_meaning.py",
    ),
    "hosts-may-share-a-store": Bug(
        "aio/fuzz.py",
        "coverage.unchecked = sharing.require_independence()",
        "pass",
        "aio/test_shared_globals.py",
    ),
}


def run_quick_tests(checkout: Path, *files: str) -> int:
    """Return pytest's exit code. ``python -m`` prefers the checkout's package to an installed one."""
    options = ["-qq", "-x", "--tb=no", "-rfE", "-m", "not slow", "--hypothesis-profile=ci"]
    command = [sys.executable, "-m", "pytest", *options, *(f"tests/{file}" for file in files)]
    environment = os.environ | {"PYTHONPATH": str(checkout)}
    return subprocess.run(command, cwd=checkout, env=environment, check=False).returncode  # noqa: S603


def is_caught(bug: Bug, checkout: Path) -> bool:
    path = checkout / "seatrial" / bug.file
    source = path.read_text(encoding="utf-8")
    if source.count(bug.correct) != 1:
        raise SystemExit(f"{bug.file} does not have {bug.correct!r} exactly once; update the bug")
    path.write_text(source.replace(bug.correct, bug.wrong), encoding="utf-8")
    code = run_quick_tests(checkout, bug.tests)
    path.write_text(source, encoding="utf-8")
    return code == pytest.ExitCode.TESTS_FAILED


def main() -> int:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("bugs", nargs="*", metavar="BUG")
    names = parser.parse_args().bugs or list(BUGS)
    if unknown := set(names) - BUGS.keys():
        parser.error(f"there is no bug {min(unknown)}; choose from {', '.join(BUGS)}")
    missed = []
    with TemporaryDirectory() as directory:
        checkout = Path(directory, "checkout")
        shutil.copytree(ROOT, checkout, symlinks=True, ignore=shutil.ignore_patterns(".*", "build"))
        if run_quick_tests(checkout, *sorted({BUGS[name].tests for name in names})):
            raise SystemExit("the tests fail without a planted bug")
        for name in names:
            print(f"\n{name}", flush=True)
            if not is_caught(BUGS[name], checkout):
                missed.append(name)
    print(f"\n{len(names) - len(missed)} of {len(names)} caught; missed: {', '.join(missed) or 'none'}")
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
