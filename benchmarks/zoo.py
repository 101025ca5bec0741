"""Measure how long it takes to find the bug in each built-in mutant.

    python benchmarks/zoo.py hunts         each mutation test, with its own bounds
    python benchmarks/zoo.py common        the Raft mutants, with one common set of bounds
    python benchmarks/zoo.py deep [SEEDS]  bugs that need five servers and 20 to 40 steps

``deep`` compares random simulation (20 seeds by default) with macro-step search. Searches run one at a time
with one worker, and stop after a minute or at 6 GiB. The output is a Markdown table.
"""

import sys
from collections.abc import Iterable, Iterator
from statistics import median
from time import process_time

from seatrial.checker.case import Case, make_case
from seatrial.checker.check import check
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.walks import walk
from seatrial.checker.mutation.zoo import Controls, run_mutation_test, zoo_entries
from seatrial.checker.search.compiled.macro_search import search_macro_steps
from seatrial.checker.search.verdict import Limits, Result
from seatrial.properties.raft.mutation_tests import FIGURE_8, FIVE_SERVERS

LIMITS = Limits(seconds=60.0, memory=6 * 2**30)

COMMON: dict[str, int | None] = {
    "servers": 3, "terms": 2, "entries": 2, "requests": 2, "crashes": 1, "losses": 1, "duplicates": 1,
}  # fmt: skip
"""Two entries need two requests. Other parameters, including in-flight messages, keep their defaults."""


def own_bounds() -> Iterator[tuple[str, ...]]:
    """Yield a row for each mutation test and its unmutated control."""
    controls = Controls(LIMITS)
    for test in zoo_entries():
        outcome, control = run_mutation_test(test, LIMITS), controls.result_for(test)
        steps = "-" if outcome.trace is None else str(len(outcome.trace.actions))
        yield f"`{test.name}`", outcome.verdict, steps, *_size(outcome.report.result), *_size(control)


def common_bounds() -> Iterator[tuple[str, ...]]:
    """Yield a row for each Raft safety mutant and for each unmutated scenario.

    Membership-change mutants are skipped, because they would need an additional bound.
    """
    unmutated: dict[str, Result] = {}
    for test in zoo_entries():
        names = {parameter.name for parameter in test.scenario.parameters}
        if test.liveness is not None or not set(COMMON) <= names or "changes" in names:
            continue
        prop, scenario = test.test.killed_by, test.found_as
        report = check(scenario, COMMON, mutant=test.name, property=prop, limits=LIMITS)
        steps = "-" if report.trace is None else str(len(report.trace.actions))
        yield f"`{test.name}`", scenario, prop, _outcome(report.result), steps, *_size(report.result)
        if scenario not in unmutated:
            unmutated[scenario] = check(scenario, COMMON, limits=LIMITS).result
    for scenario, result in unmutated.items():
        yield "*correct*", scenario, "all", _outcome(result), "-", *_size(result)


def _outcome(result: Result) -> str:
    return "no: limit reached" if result.stopped_by else "yes" if result.violation else "no: exhausted"


def _size(result: Result) -> tuple[str, str]:
    return f"{result.states:,}", f"{result.seconds:.2f}"


DEEP = {
    "no-prev-term-check": FIVE_SERVERS,
    "overwrite-without-truncate": FIVE_SERVERS,
    "commit-old-term-by-count": {**FIVE_SERVERS, **FIGURE_8},
    "stale-term-ack-counted": FIVE_SERVERS,
}


def deep(seeds: int) -> Iterator[tuple[str, ...]]:
    """Yield the CPU seconds needed to find each deep bug.

    The columns are the median of random simulation with the number of successful seeds, and macro-step search
    with zero and with one delayed message.
    """
    small = make_case("raft", {}).system  # loads the kernels
    walk(small, (), Plan(runs=1))
    search_macro_steps(small, (), 0, Limits(states=1))
    for mutant, parameters in DEEP.items():
        case = make_case("raft", parameters, mutant)
        times = [_walk(case, seed) for seed in range(seeds)]
        successes = sum(seconds < float("inf") for seconds in times)
        median_text = f"{median(times):.1f}" if 2 * successes > seeds else "-"
        yield (
            f"`{mutant}`",
            f"{median_text} ({successes} of {seeds})",
            _macro_step_search(case, 0),
            _macro_step_search(case, 1),
        )


def _walk(case: Case, seed: int) -> float:
    start = process_time()
    violation = walk(case.system, case.checked, Plan(10_000_000, seed=seed, seconds=LIMITS.seconds)).violation
    return process_time() - start if violation else float("inf")


def _macro_step_search(case: Case, delayed: int) -> str:
    start, projection = process_time(), case.scenario.description.projection
    violation = search_macro_steps(case.system, case.checked, delayed, LIMITS, look=projection).violation
    return f"{process_time() - start:.1f}" if violation else "-"


def table(columns: str, rows: Iterable[Iterable[str]]) -> None:
    """Print a Markdown table row by row. `columns` are separated by ``|``."""
    print(f"| {columns} |\n|{'---|' * len(columns.split('|'))}", flush=True)
    for row in rows:
        print(f"| {' | '.join(row)} |", flush=True)


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["hunts"]:
            table(
                "mutant | verdict | steps | states | seconds | states of the control | seconds", own_bounds()
            )
        case ["common"]:
            columns = "mutant | scenario | property | found | steps | states | seconds"
            table(columns, common_bounds())
        case ["deep", *seeds]:
            table(
                "mutant | random runs | macro-step search, no delay | one delayed message",
                deep(int(*seeds or ["20"])),
            )
        case _:
            raise SystemExit(__doc__)
