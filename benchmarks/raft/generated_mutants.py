"""Measure how many harmful generated mutants a plain ``check raft`` finds.

    python benchmarks/raft/generated_mutants.py check [HALF]      check the mutants that are known to harm
    python benchmarks/raft/generated_mutants.py decide [HALF]     find out which are, in about half an hour

The rules alternate between the halves "tuning" and "held-out". The default searches were chosen on the first.
A mutant is harmful if random runs with wide bounds, or a search beyond the defaults, violate a property.
Pairs are a seeded sample of two mutants that are each harmless. `decide` records its findings in
generated_mutants.json, and skips the mutants that are there. The exit code is 1 if the target is missed.
"""

import json
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Callable, Iterator
from functools import cache
from itertools import combinations
from pathlib import Path
from random import Random
from time import process_time
from typing import Any

from mutation_operators import variants_of

from seatrial import CheckFailed, WrongUsage, check
from seatrial.checker.case import make_case
from seatrial.checker.check import check as search_once
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.walks import walk
from seatrial.checker.plan import extra
from seatrial.checker.plan.search_run import search_with
from seatrial.checker.search.verdict import Limits
from seatrial.core.rule import rules_of
from seatrial.model.raft.rules import Raft
from seatrial.scenarios.raft.term_search.plan import CONTESTED, UNCONTESTED

FINDINGS = Path(__file__).with_suffix(".json")
HALVES = ("tuning", "held-out")
PAIRS = 10
MIN_SHARE = 0.98

HARMLESS = "nothing"
REFUSED = "refused"

LARGER = (
    (UNCONTESTED, {"servers": 3, "terms": 3, "entries": 3, "batch": 2}),
    (CONTESTED, {"servers": 3, "terms": 3, "entries": 2, "crashes": 2}),
    (UNCONTESTED, {"servers": 5, "terms": 3, "entries": 2}),
    (UNCONTESTED, {"servers": 3, "terms": 5, "entries": 2, "crashes": 1}),
)
"""Each goes beyond the default searches."""

WIDE = {
    "terms": 8,
    "entries": 5,
    "requests": 10,
    "crashes": 3,
    "duplicates": 5,
    "losses": 5,
    "in-flight": None,
}
FUZZING = ({**WIDE, "servers": 3, "batch": 2}, {**WIDE, "servers": 4}, {**WIDE, "servers": 5, "batch": 3})
RUNS = Plan(runs=100, steps=300)


@cache
def methods(half: str) -> dict[str, Callable[..., Any]]:
    """Return the changed rules of one half, by name."""
    own = (rule for index, rule in enumerate(rules_of(Raft)) if HALVES[index % 2] == half)
    return {name: method for rule in own for name, method in variants_of(rule).items()}


def mutant_named(name: str, half: str) -> type[Raft]:
    """Return the class of a mutant. The name of a pair joins two names."""
    # A new rule shifts the later ones to the other half, but a recorded mutant stays in its own.
    known = {part: method for other in (*HALVES, half) for part, method in methods(other).items()}
    changed = {known[part].__name__: known[part] for part in name.split(" AND ")}
    return type("Generated", (Raft,), {"__module__": __name__, "__doc__": name, **changed})


def findings() -> dict[str, dict[str, str]]:
    """Return what has exposed each mutant, by half and name."""
    stored = json.loads(FINDINGS.read_text()) if FINDINGS.exists() else {}
    return {half: stored.get(half, {}) for half in HALVES}


def harmful(half: str) -> dict[str, type[Raft]]:
    """Return the harmful mutants of one half, by name."""
    names = (name for name, finder in findings()[half].items() if finder not in {HARMLESS, REFUSED})
    return {name: mutant_named(name, half) for name in names}


def is_found(mutant: type[Raft]) -> bool:
    """Return whether a plain check finds a violation."""
    try:
        check("raft", mutant=mutant)
    except CheckFailed as failure:
        return failure.report.trace is not None
    return False


def finder_of(mutant: type[Raft], *, is_quick: bool) -> str:
    """Return the first means that exposes a mutant."""
    for given in FUZZING:
        case = make_case("raft", given, mutant)
        if walk(case.system, case.checked, RUNS).violation:
            return f"random runs with {given}"
    if is_quick:
        return HARMLESS
    for reduction, bounds in LARGER:
        given = {
            **bounds,
            "requests": bounds["terms"] * bounds["entries"] + 1,
            "duplicates": 3,
            "in-flight": None,
        }
        search = search_with(reduction)
        if search_once("raft", given, mutant=mutant, limits=Limits(states=6_000), search=search).trace:
            return f"a search with {bounds}"
    return HARMLESS


def names_in(half: str) -> Iterator[str]:
    """Yield the single mutants, and then the pairs, which depend on the findings for those."""
    singles = list(methods(half))
    Random(0).shuffle(singles)  # noqa: S311  # an unfinished run is then a fair sample
    yield from singles
    harmless = [name for name in singles if findings()[half][name] == HARMLESS]
    pairs = [
        pair
        for pair in combinations(harmless, 2)
        if len({methods(half)[name].__name__ for name in pair}) == 2
    ]
    yield from map(" AND ".join, Random(0).sample(pairs, PAIRS))  # noqa: S311


def decide(half: str, *, is_quick: bool) -> None:
    for name in names_in(half):
        if name not in findings()[half]:
            start = process_time()
            try:
                finder = finder_of(mutant_named(name, half), is_quick=is_quick)
            except WrongUsage:  # it returns the wrong type
                finder = REFUSED
            known = findings()
            known[half][name] = finder
            FINDINGS.write_text(json.dumps(known, indent=1) + "\n")
            print(f"{process_time() - start:.0f} s | {finder} | {name}", flush=True)


def measure(half: str) -> bool:
    mutants = harmful(half)
    missed = []
    for name, mutant in mutants.items():
        start = process_time()
        if not is_found(mutant):
            missed.append(name)
        print(
            f"{process_time() - start:.0f} s | {'MISSED' if name in missed else 'found'} | {name}", flush=True
        )
    found = len(mutants) - len(missed)
    print(
        f"Of {len(findings()[half])} {half} mutants, {len(mutants)} are harmful. A plain check finds {found}."
    )
    return found >= MIN_SHARE * len(mutants)


def main() -> None:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("command", choices=("check", "decide"))
    parser.add_argument("half", choices=HALVES, nargs="?", default="held-out")
    parser.add_argument("--quick", action="store_true", help="decide by random runs alone")
    options = parser.parse_args()
    extra.SHORTEST_STATES = 1  # once a bug is found, do not search for another trace of it
    if options.command == "decide":
        decide(options.half, is_quick=options.quick)
    else:
        sys.exit(not measure(options.half))


if __name__ == "__main__":
    main()
