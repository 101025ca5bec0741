"""Tables that are confirmed: each row is proved, and where it says so, searched.

A row is confirmed, or there is a mismatch: a sentence that says what was expected and what came out instead.
A proof or a search that did not come to its end confirms nothing.
"""

from collections.abc import Callable, Iterator, Mapping

from attrs import frozen

from seatrial.checker.proof.lemmas import Outcome, Proof, prove
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits, Result, Tell, Verdict, untold
from seatrial.core.errors import unknown
from seatrial.core.lemma import Row, Table
from seatrial.core.scenario import Scenario


@frozen
class Confirmation:
    """What became of one row: its proof, the results of its searches in their order, and the mismatches."""

    row: Row
    proof: Proof
    results: tuple[Result, ...]
    mismatches: tuple[str, ...]
    unsettled: int = 0
    """How many of the mismatches only say that a limit stopped a search."""

    @property
    def is_confirmed(self) -> bool:
        return not self.mismatches

    @property
    def how(self) -> str:
        """How the row was confirmed, ``proved`` or ``proved, searched``; or ``mismatch``."""
        if self.mismatches:
            return "mismatch"
        return "proved, searched" if self.results else "proved"


def confirm(
    table: Table, seconds: float = 60.0, about: Callable[[int, str], Tell] = lambda *_: untold
) -> Iterator[Confirmation]:
    """Yield the confirmation of each row as soon as it is there; `seconds` is for each proof and search.

    `about` is told the number and the first cell of the row that is looked at, and returns whom to tell how
    far its searches are.

    Raises WrongUsage where a search has parameters that its scenario does not take, or looks for what
    is no witness of it; and KeyboardInterrupt where it is interrupted.
    """
    for number, row in enumerate(table.rows, start=1):
        tell = about(number, row.cells[0])
        proof = prove(row.lemma, seconds)
        mismatches = [] if proof.outcome is Outcome.PROVED else [f"{proof}; expected it to be proved"]
        results, unsettled = [], 0
        for scenario, given, witness, reached in row.searches:
            results.append(_search(scenario, given, witness, seconds, tell))
            mismatch = _mismatch(results[-1], witness, reached=reached)
            if mismatch is not None:
                mismatches.append(f"in {_command(scenario, given)} {mismatch}")
                unsettled += (
                    results[-1].verdict is Verdict.INCOMPLETE and witness not in results[-1].witnesses
                )
        yield Confirmation(row, proof, tuple(results), tuple(mismatches), unsettled)


def _search(
    scenario: Scenario, given: Mapping[str, int | None], witness: str, seconds: float, tell: Tell
) -> Result:
    witnesses = [stated.name for stated in scenario.properties if stated.is_witness]
    if witness not in witnesses:
        raise unknown(f"witness of {scenario.name}", witness, witnesses)
    system = scenario.build(scenario.complete(given), None)
    result = Engine().search(system, scenario.properties, Limits(seconds=seconds), tell, until=witness)
    if result.interrupted:
        raise KeyboardInterrupt
    return result


def _mismatch(result: Result, witness: str, *, reached: bool) -> str | None:
    """Say how a search did not come out as it should have, or return None."""
    if result.violation is not None:
        return f"{result.violation.property} is violated: {result.violation.finding}"
    if witness in result.witnesses:
        return None if reached else f"{witness} is reached, expected never: {result.witnesses[witness]}"
    if result.verdict is not Verdict.HOLDS:
        return f"{witness} is not settled: {result.stopped_by} stopped the search at {result.states:,} states"
    return f"{witness} is not reached in {result.states:,} states, expected it to be" if reached else None


def _command(scenario: Scenario, given: Mapping[str, int | None]) -> str:
    values = scenario.shown({**scenario.complete(given), **given})
    said = (f"--{name} {'none' if values[name] is None else values[name]}" for name in given)
    return " ".join((scenario.name, *said))
