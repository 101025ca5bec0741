"""Verify each row of a table with a proof and, where the row specifies them, with searches.

An unexpected or inconclusive result is reported as a mismatch, and leaves the row unconfirmed.
"""

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from attrs import frozen

from seatrial.checker.proof.lemmas import Proof, ProofOutcome, prove
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits, ProgressCallback, Result, Verdict, ignore_progress
from seatrial.core.errors import unknown_name
from seatrial.core.lemma import Row, Table
from seatrial.core.scenario import Scenario
from seatrial.support.text import plural


@frozen
class Confirmation:
    """The proof, search results and mismatch messages for one row."""

    row: Row
    proof: Proof
    results: tuple[Result, ...]
    mismatches: tuple[str, ...]
    undecided: int = 0
    """The number of mismatches caused only by a limit stopping a search."""

    @property
    def confirmed_by(self) -> str:
        """How the row was confirmed, ``proved`` or ``proved, searched``; or ``mismatch``."""
        if self.mismatches:
            return "mismatch"
        return "proved, searched" if self.results else "proved"


def confirm(
    table: Table,
    seconds: float = 60.0,
    on_row: Callable[[int, str], ProgressCallback] = lambda *_: ignore_progress,
) -> Iterator[Confirmation]:
    """Verify the rows one at a time, allowing `seconds` for each proof and each search.

    `on_row` receives a row's number and first cell, and returns the progress callback for its searches.

    Raises WrongUsage if a row names an unknown parameter or witness, and KeyboardInterrupt if interrupted.
    """
    for number, row in enumerate(table.rows, start=1):
        on_progress = on_row(number, row.cells[0])
        proof = prove(row.lemma, seconds)
        mismatches = [] if proof.outcome is ProofOutcome.PROVED else [f"{proof}; expected it to be proved"]
        results, inconclusive = [], 0
        for scenario, given, witness, reached in row.searches:
            results.append(_search(scenario, given, witness, seconds, on_progress))
            mismatch = _mismatch(results[-1], witness, reached=reached)
            if mismatch is not None:
                mismatches.append(f"in {_command(scenario, given)} {mismatch}")
                inconclusive += (
                    results[-1].verdict is Verdict.INCOMPLETE and witness not in results[-1].witnesses
                )
        yield Confirmation(row, proof, tuple(results), tuple(mismatches), inconclusive)


def _search(
    scenario: Scenario,
    given: Mapping[str, Any],
    witness: str,
    seconds: float,
    on_progress: ProgressCallback,
) -> Result:
    witnesses = [prop.name for prop in scenario.properties if prop.is_witness]
    if witness not in witnesses:
        raise unknown_name("witness", witness, witnesses, owner=scenario.name)
    system = scenario.build(scenario.complete(given), None)
    result = Engine().search(system, scenario.properties, Limits(seconds=seconds), on_progress, until=witness)
    if result.interrupted:
        raise KeyboardInterrupt
    return result


def _mismatch(result: Result, witness: str, *, reached: bool) -> str | None:
    """Describe how a search result differs from the expectation, or return None if it matches."""
    if result.violation is not None:
        return f"{result.violation.property} is violated: {result.violation.message}"
    if witness in result.witnesses:
        return None if reached else f"{witness} should be unreachable, but: {result.witnesses[witness]}"
    states = plural(result.states, "state")
    if result.verdict is not Verdict.HOLDS:
        return f"{witness} is undecided: {result.stopped_by} stopped the search at {states}"
    return f"{witness} should be reachable, but is in none of {states}" if reached else None


def _command(scenario: Scenario, given: Mapping[str, Any]) -> str:
    values = scenario.display_values({**scenario.complete(given), **given})
    spelling = {parameter.name: parameter.option for parameter in scenario.parameters}
    options = (f"{spelling[name]} {'none' if values[name] is None else values[name]}" for name in given)
    return " ".join((scenario.name, *options))
