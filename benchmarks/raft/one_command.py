"""Measure what plain ``seatrial check raft --mutant`` and default `Fuzz` on ``raft`` report.

    python benchmarks/raft/one_command.py harm             run each bug's script, with and without the bug
    python benchmarks/raft/one_command.py check NAME...    check mutants, each in a process of its own
    python benchmarks/raft/one_command.py fuzz NAME...     fuzz them

A name is that of a mutant, or of a group: tuning, held-out or bugs from `public_bugs.py`; server-tuning,
server-held-out, server-bugs or server-earlier from `server_bugs.py`; state-tuning, state-held-out or
state-bugs from `state_bugs.py`; late-tuning or late-held-out from `late_bugs.py`; purposes from
`feature_purposes.py`; correct from `correct_variants.py`; or state-correct from `state_variants.py`.
``--no-deepening`` ends a check before its later random runs and its deepening.
The exit code is 1 if a target is missed among the selected cases.
"""

import json
import os
import subprocess
import sys
import warnings
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch

import correct_variants
import feature_purposes
import late_bugs
import server_bugs
import state_bugs
import state_variants
from hypothesis import Verbosity, seed, settings
from public_bugs import BUGS, HELD_OUT, TUNING, Bug

from seatrial import CheckFailed, Cluster, Fuzz, check

TARGETS = {"check": 0.95, "fuzz": 0.85}
SERVER_TARGETS = {"check": 0.9, "fuzz": 0.8}
"""The targets of a selection with only mutants from `server_bugs.py`, `state_bugs.py` or `late_bugs.py`."""

SCRIPTED = (*BUGS, *server_bugs.BUGS, *server_bugs.EARLIER, *state_bugs.BUGS)
VARIANTS = (*correct_variants.VARIANTS, *state_variants.VARIANTS)
MAX_SECONDS = 60
NOTHING = "nothing"

GROUPS = {
    "tuning": [bug.mutant for bug in TUNING],
    "held-out": [bug.mutant for bug in HELD_OUT],
    "bugs": [bug.mutant for bug in BUGS],
    "server-tuning": [bug.mutant for bug in server_bugs.TUNING],
    "server-held-out": [bug.mutant for bug in server_bugs.HELD_OUT],
    "server-bugs": [bug.mutant for bug in server_bugs.BUGS],
    "server-earlier": [bug.mutant for bug in server_bugs.EARLIER],
    "state-tuning": [bug.mutant for bug in state_bugs.TUNING],
    "state-held-out": [*(bug.mutant for bug in state_bugs.HELD_OUT), *state_bugs.WITHOUT_SCRIPT],
    "state-bugs": [*(bug.mutant for bug in state_bugs.BUGS), *state_bugs.WITHOUT_SCRIPT],
    "late-tuning": list(late_bugs.TUNED),
    "late-held-out": list(late_bugs.HELD_OUT),
    "purposes": list(feature_purposes.MUTANTS),
    "correct": list(correct_variants.VARIANTS),
    "state-correct": list(state_variants.VARIANTS),
}
CLASSES = {cls.__name__: cls for group in GROUPS.values() for cls in group}


def harm_of(bug: Bug, mutant: type | None) -> str:
    """Run the script of a bug. Return the property that it violates, "stall" or `NOTHING`."""
    try:
        bug.script(Cluster(f"raft{bug.features}", mutant=mutant, **bug.parameters))
    except CheckFailed as failure:
        return str(failure.trace.property)
    except AssertionError:
        return "stall"
    return NOTHING


def outcome_of(report: dict) -> str:
    """Describe the JSON report of a check."""
    finding = report.get("sampled", {}).get("finding")
    if finding and report["verdict"] == "violated" and finding["kind"] == "stall":
        return f"{finding['kind']}: {finding['property']}"
    if report["trace"]:
        return f"violation: {report['trace']['property']}, in {report['scenario']}"
    return NOTHING if report["verdict"] == "holds" else f"ALARM: {report['verdict']}"


def run_command(mutant: type) -> str:
    command = [sys.executable, "-m", "seatrial", "check", "raft", "--format", "json"]
    command += ["--mutant", f"{mutant.__module__}:{mutant.__name__}"]
    result = subprocess.run(command, cwd=Path(__file__).parent, capture_output=True, text=True, check=False)
    return outcome_of(json.loads(result.stdout)) if result.stdout else f"ALARM: {result.stderr.strip()}"


def run_check(mutant: type) -> str:
    """Run the stages before deepening. That one gets no work."""
    try:
        with patch("seatrial.checker.plan.work.BUDGET", 0):
            report = check("raft", mutant=mutant)
    except CheckFailed as failure:
        report = failure.report
    return outcome_of(report.as_json())


def run_fuzz(mutant: type) -> str:
    with TemporaryDirectory() as traces:
        quiet = settings(database=None, verbosity=Verbosity.quiet)
        members = {"scenario": "raft", "mutant": mutant, "traces": traces, "settings": quiet}
        test = seed(0)(type("Test", (Fuzz,), members))
        try:
            test().test_keeps_its_properties()
        except (CheckFailed, ExceptionGroup) as failure:
            violated = test.fuzzed.get("violated")
            return f"failure: {', '.join(violated)}" if violated else f"ALARM: {failure}"
    return NOTHING


def cpu_seconds() -> float:
    times = os.times()
    return times.user + times.system + times.children_user + times.children_system


def measure(command: str, mutants: list[type], *, deepens: bool) -> bool:
    """Print a row for each mutant, and return whether the targets are met."""
    run = run_fuzz if command == "fuzz" else run_command if deepens else run_check
    reported = []
    alarms = 0
    for mutant in mutants:
        started = cpu_seconds()
        outcome = run(mutant)
        seconds = cpu_seconds() - started
        print(f"| {mutant.__name__} | {outcome} | {seconds:.0f} |", flush=True)
        if mutant in VARIANTS:
            alarms += outcome != NOTHING
        else:
            is_in_time = command == "fuzz" or seconds <= MAX_SECONDS
            reported.append(is_in_time and not outcome.startswith((NOTHING, "ALARM")))
    print(f"{sum(reported)} of {len(reported)} bugs were reported, and {alarms} correct variants.")
    modules = {cls.__module__ for cls in mutants}
    targets = (
        SERVER_TARGETS
        if modules <= {server_bugs.__name__, state_bugs.__name__, late_bugs.__name__}
        else TARGETS
    )
    return not alarms and sum(reported) >= targets[command] * len(reported)


def main() -> None:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("command", choices=("harm", *TARGETS))
    parser.add_argument("names", nargs="*", metavar="NAME")
    parser.add_argument("--no-deepening", action="store_true")
    options = parser.parse_args()
    warnings.simplefilter("ignore")
    if options.command == "harm":
        rows = [(bug, harm_of(bug, bug.mutant), harm_of(bug, None)) for bug in SCRIPTED]
        for bug, harm, control in rows:
            print(f"| {bug.mutant.__name__} | {bug.report} | {harm} | {control} |")
        sys.exit(any(harm == NOTHING or control != NOTHING for _, harm, control in rows))
    names = options.names or ["bugs", "server-bugs", "correct"]
    if unknown := [name for name in names if name not in {*GROUPS, *CLASSES}]:
        parser.error(f"there is no mutant or group {unknown[0]}")
    mutants = [cls for name in names for cls in GROUPS.get(name) or [CLASSES[name]]]
    sys.exit(not measure(options.command, mutants, deepens=not options.no_deepening))


if __name__ == "__main__":
    main()
