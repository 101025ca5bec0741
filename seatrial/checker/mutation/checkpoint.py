"""Save finished mutation tests as JSON, so that ``seatrial zoo`` can resume.

If the source code is unchanged, stored results are reused. Otherwise each test is repeated and compared with
its stored counts, and nothing is written until all agree or `Checkpoint.handle_difference` sets them aside.
"""

from collections.abc import Sequence
from typing import TypedDict

from attrs import frozen

from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.plan import MacroStepResult, Plan, Simulation
from seatrial.checker.fuzzing.simulation_report import ShrinkResult, SimulationReport
from seatrial.checker.mutation.zoo import Controls, MutationResult, ZooEntry
from seatrial.checker.report import Report
from seatrial.checker.search.checkpoint import Checkpoint
from seatrial.checker.search.records import converter
from seatrial.checker.search.source import source_digest
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.checker.trace.file import Trace
from seatrial.core.encoding import Json
from seatrial.registry.modules import is_reference
from seatrial.stored.zoo_checkpoint import read_results


class SearchCounts(TypedDict):
    """The outcome of one search."""

    verdict: str
    states: int
    transitions: int
    seconds: float


class StoredTest(TypedDict):
    """A finished mutation test. ``details`` is read only if the source code is unchanged."""

    mutant: str
    search: SearchCounts
    control: SearchCounts | None
    details: Json


class StoredZoo(TypedDict):
    """The finished mutation tests (stored as ``hunts``) and a digest of the source code that ran them."""

    source: str
    hunts: list[StoredTest]


@frozen
class StoredDetails:
    """The parts of a `MutationResult` needed for the summary table.

    `walked` holds the fields of the fallback `SimulationReport` that follow its case.
    """

    result: Result
    trace: Trace | None
    walked: tuple[Plan, Simulation, ShrinkResult | None, Trace | None, tuple[MacroStepResult, ...]] | None
    control: Result | None


class ZooCheckpoint:
    """Stores, restores and verifies the results of mutation tests."""

    def __init__(self, checkpoint: Checkpoint, entries: Sequence[ZooEntry]) -> None:
        self._checkpoint, self._total = checkpoint, len(entries)
        self._source = source_digest(f"{entry.test.mutant.protocol.__module__}:" for entry in entries)
        stored = self._read()
        names = {entry.name for entry in entries}
        self._pending = {test["mutant"]: test for test in stored["hunts"] if test["mutant"] in names}
        self._finished: list[StoredTest] = []
        self._is_current = stored["source"] == self._source
        if not self._is_current:
            searches = (test[part] for test in stored["hunts"] for part in ("search", "control"))
            checkpoint.announce_repeat(sum({counts["seconds"] for counts in searches if counts}))

    def _read(self) -> Json:
        stored = self._checkpoint.resume_point or {"source": self._source, "hunts": []}
        if isinstance(stored, str):
            try:
                stored = {"source": "", "hunts": read_results(stored)}
            except ValueError as error:
                raise self._checkpoint.damaged(str(error)) from error
        return self._checkpoint.parse(stored, StoredZoo)

    def restore(self, entry: ZooEntry, controls: Controls) -> MutationResult | None:
        """Return the stored result and add its control to `controls`, or None if the test must run."""
        if not self._is_current or entry.name not in self._pending:
            return None
        details: StoredDetails = self._checkpoint.parse(self._pending[entry.name]["details"], StoredDetails)
        # Other models may read files or the environment: their source code cannot show that a control holds.
        is_built_in = entry.test.mutant.protocol.__module__.startswith("seatrial.")
        if details.control is not None and is_built_in and not is_reference(entry.found_as):
            controls.known.setdefault(entry.control_key, details.control)
        case = make_case(entry.found_as, {}, entry.name, entry.test.killed_by)
        fallback = None if details.walked is None else SimulationReport(case, *details.walked)
        return MutationResult(entry, Report(case, details.result, details.trace), fallback)

    def add(self, result: MutationResult) -> None:
        """Store a result. Raises WrongUsage if an edit of the model has changed the stored outcome."""
        name, report, fallback = result.entry.name, result.report, result.simulation
        search, control = _counts(report.result), None if result.control is None else _counts(result.control)
        if (stored := self._pending.pop(name, None)) and (
            reason := _describe_difference(f"the search for {name}", stored["search"], search)
            or _describe_difference(f"the control of {name}", stored["control"], control)
        ):
            self._checkpoint.handle_difference(reason)
            self._pending.clear()
        fallback_fields = None
        if fallback is not None:
            fallback_fields = (
                fallback.plan,
                fallback.simulation,
                fallback.shortened,
                fallback.trace,
                fallback.macro_searches,
            )
        details = converter().unstructure(
            StoredDetails(report.result, report.trace, fallback_fields, result.control)
        )
        self._finished.append({"mutant": name, "search": search, "control": control, "details": details})
        if not self._pending:
            progress = {"done": len(self._finished), "of": self._total}
            self._checkpoint.write({"source": self._source, "hunts": self._finished}, progress)


def _describe_difference(subject: str, stored: SearchCounts | None, found: SearchCounts | None) -> str | None:
    if stored is None or found is None or Verdict.INCOMPLETE.value in {stored["verdict"], found["verdict"]}:
        return None  # where a limit ends a search depends on the machine
    was, now = map("{verdict} ({states:,} states, {transitions:,} transitions)".format_map, (stored, found))
    return None if was == now else f"{subject} gave {was}, and now gives {now}"


def _counts(result: Result) -> SearchCounts:
    return SearchCounts(
        verdict=result.verdict.value,
        states=result.states,
        transitions=result.transitions,
        seconds=result.seconds,
    )
