"""Measure how long it takes to find the bug in each built-in mutant.

    python benchmarks/zoo.py hunts    each mutation test, with its own bounds
    python benchmarks/zoo.py common   the Raft mutants, with one common set of bounds

Searches run one at a time with one worker, and stop after a minute or at 6 GiB. The output is a Markdown
table. fuzzing.py measures the fuzzer.
"""

import sys
from collections.abc import Iterable, Iterator

from seatrial.checker.check import check
from seatrial.checker.mutation.zoo import Controls, run_mutation_test, zoo_entries
from seatrial.checker.search.verdict import Limits, Result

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
        case _:
            raise SystemExit(__doc__)
