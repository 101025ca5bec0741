"""Measure how many generated mutants of Raft's features a plain check and default ``Fuzz`` report.

    python benchmarks/raft/feature_mutants.py check [HALF]     check the mutants that are known to be harmful
    python benchmarks/raft/feature_mutants.py fuzz [HALF]      fuzz them
    python benchmarks/raft/feature_mutants.py decide [HALF]    find out which are, and record that

The rules alternate between the halves "tuning" and "held-out". A mutant is harmful if it violates a property
or stalls in the random runs of ``simulate``, or in stories with other seeds than those of a check.
The exit code is 1 if the target is missed.
"""

import json
import sys
import warnings
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from time import process_time

from hypothesis import seed, settings
from mutation_operators import variants_of

from seatrial import CheckFailed, Fuzz, WrongUsage, check
from seatrial.checker.case import make_case, resolve_scenario
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.sampling import runs_of
from seatrial.checker.fuzzing.source_runs import Subject
from seatrial.checker.fuzzing.walks import walk
from seatrial.core.rule import rules_of
from seatrial.core.strategy import Generator
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.membership import JointConsensus, Membership, SingleChange
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote
from seatrial.model.raft.variants.reads import ReadIndex
from seatrial.support.collector import collecting_rarely

FINDINGS = Path(__file__).with_suffix(".json")
HALVES = ("tuning", "held-out")
TARGETS = {"check": 0.95, "fuzz": 0.85}
HARMLESS = "nothing"
REFUSED = "refused"

PER_RULE = 4
"""The size of the seeded sample of each rule's mutants."""

FEATURES = {
    "raft-single-change": (Membership, SingleChange),
    "raft-joint": (JointConsensus,),
    "raft-snapshots": (Snapshots,),
    "raft-reads": (ReadIndex,),
    "raft-transfer": (Transfer,),
    "raft-prevote": (CheckQuorum, PreVote),
}
"""The natural scenario of the rules of some classes."""

FAULTS = {"crashes": 2, "losses": 2, "duplicates": 2}
WALKS = Plan(runs=300, seed=1)
STORIES = range(1_000_000, 1_000_200)


def feature_rules() -> Iterator[tuple[str, type, str]]:
    """Yield each rule after its scenario and protocol."""
    for scenario, classes in FEATURES.items():
        protocol = resolve_scenario(scenario).protocol
        assert protocol is not None
        for rule in rules_of(protocol):
            if any(rule in vars(cls) for cls in classes):
                yield scenario, protocol, rule


@cache
def mutants(half: str) -> dict[str, tuple[str, type]]:
    """Return the scenario and the class of each mutant, by name."""
    found = {}
    for index, (scenario, protocol, rule) in enumerate(feature_rules()):
        variants = list(variants_of(rule, protocol).items()) if HALVES[index % 2] == half else []
        for name, method in Random(0).sample(variants, min(PER_RULE, len(variants))):  # noqa: S311
            mutant = type("Generated", (protocol,), {"__module__": __name__, "__doc__": name, rule: method})
            found[f"{scenario}, {name}"] = (scenario, mutant)
    return found


def findings() -> dict[str, str]:
    """Return what has exposed each mutant."""
    return dict(json.loads(FINDINGS.read_text())) if FINDINGS.exists() else {}


def harm_of(scenario: str, mutant: type) -> str:
    for runs in runs_of(Subject(make_case(scenario, FAULTS, mutant), FAULTS), Generator.SCRIPTS):
        if not runs.open():
            continue
        recovery = runs.check
        for number in STORIES:
            if failure := recovery.sample(number, recovers=number % 16 == 0, probes=number % 2 == 0):
                return f"{failure.violation.property}, in a story"
        if violation := walk(recovery.case.system, recovery.case.checked, WALKS).violation:
            return f"{violation.property}, in a random run"
    return HARMLESS


def decide(half: str) -> None:
    for name, (scenario, mutant) in mutants(half).items():
        if name not in findings():
            try:
                with collecting_rarely():
                    harm = harm_of(scenario, mutant)
            except WrongUsage:  # it returns the wrong type
                harm = REFUSED
            FINDINGS.write_text(json.dumps(findings() | {name: harm}, indent=1) + "\n")
            print(f"{harm} | {name}", flush=True)


def check_reports(scenario: str, mutant: type) -> bool:
    try:
        report = check(scenario, mutant=mutant)
    except CheckFailed as failure:
        report = failure.report
    return report.trace is not None or bool(report.samples and report.samples.finding)


def fuzz_reports(scenario: str, mutant: type) -> bool:
    with TemporaryDirectory() as traces:
        members = {"scenario": scenario, "mutant": mutant, "traces": traces}
        test = seed(0)(type("Test", (Fuzz,), {**members, "settings": settings(database=None)}))
        with suppress(CheckFailed, ExceptionGroup):  # a vacuous test fails too, so the statistics decide
            test().test_keeps_its_properties()
    return bool(test.fuzzed.get("violated") or test.fuzzed.get("sampled", {}).get("finding"))


def measure(command: str, half: str) -> bool:
    reports = check_reports if command == "check" else fuzz_reports
    results = []
    for name, (scenario, mutant) in mutants(half).items():
        if findings()[name] not in {HARMLESS, REFUSED}:
            start = process_time()
            results.append(reports(scenario, mutant))
            outcome = "found" if results[-1] else "MISSED"
            print(f"{process_time() - start:.0f} s | {outcome} | {name}", flush=True)
    print(f"Of {len(mutants(half))} {half} mutants, {len(results)} are harmful, and {sum(results)} reported.")
    return sum(results) >= TARGETS[command] * len(results)


def main() -> None:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("command", choices=(*TARGETS, "decide"))
    parser.add_argument("half", choices=HALVES, nargs="?", default="held-out")
    options = parser.parse_args()
    warnings.simplefilter("ignore")
    if options.command == "decide":
        decide(options.half)
    else:
        sys.exit(not measure(options.command, options.half))


if __name__ == "__main__":
    main()
