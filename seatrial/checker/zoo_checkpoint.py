"""The checkpoint of the zoo: the finished hunts, as JSON.

With unchanged source code they are restored. Otherwise each is repeated and compared with its stored counts,
and nothing is written until all agree.
"""

from collections.abc import Sequence
from typing import TypedDict

from attrs import frozen

from seatrial.checker.case import make_case
from seatrial.checker.report import Report
from seatrial.checker.search.folder import Folder
from seatrial.checker.search.records import converter
from seatrial.checker.search.simulation import Calm, Plan, Simulation
from seatrial.checker.search.source import source_digest
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.checker.simulate import Shortened, SimulationReport
from seatrial.checker.trace.file import Trace
from seatrial.checker.zoo import Controls, Exhibit, Hunted
from seatrial.checker.zoo_pickle import read_hunts
from seatrial.core.encoding import Json


class Counts(TypedDict):
    """The outcome of one search."""

    verdict: str
    states: int
    transitions: int
    seconds: float


class HuntMark(TypedDict):
    """A finished hunt. Only the source code that wrote its ``details`` reads them."""

    mutant: str
    search: Counts
    control: Counts | None
    details: Json


class ZooMark(TypedDict):
    """All finished hunts, and the digest of the source code that ran them."""

    source: str
    hunts: list[HuntMark]


@frozen
class Details:
    """The parts of `Hunted` that the table of all mutants needs."""

    result: Result
    trace: Trace | None
    walked: tuple[Plan, Simulation, Shortened | None, Trace | None, tuple[Calm, ...]] | None
    control: Result | None


class ZooCheckpoint:
    """Stores, restores and verifies the hunts for some exhibits."""

    def __init__(self, folder: Folder, exhibits: Sequence[Exhibit]) -> None:
        self._folder, self._total = folder, len(exhibits)
        self._source = source_digest(f"{exhibit.hunt.mutant.protocol.__module__}:" for exhibit in exhibits)
        mark = self._read()
        names = {exhibit.name for exhibit in exhibits}
        self._pending = {hunt["mutant"]: hunt for hunt in mark["hunts"] if hunt["mutant"] in names}
        self._finished: list[HuntMark] = []
        self._is_current = mark["source"] == self._source
        if not self._is_current:
            searches = (hunt[part] for hunt in mark["hunts"] for part in ("search", "control"))
            folder.announce_repeat(sum({counts["seconds"] for counts in searches if counts}))

    def _read(self) -> Json:
        mark = self._folder.mark or {"source": self._source, "hunts": []}
        if isinstance(mark, str):
            try:
                mark = {"source": "", "hunts": read_hunts(mark)}
            except ValueError as error:
                raise self._folder.damaged(str(error)) from error
        return self._folder.parse(mark, ZooMark)

    def restore(self, exhibit: Exhibit, controls: Controls) -> Hunted | None:
        """Return the stored hunt, and add its control to `controls`. Return None if it must be run."""
        if not self._is_current or exhibit.name not in self._pending:
            return None
        details: Details = self._folder.parse(self._pending[exhibit.name]["details"], Details)
        # Other models may read files or the environment: their source code cannot show that a control holds.
        is_built_in = exhibit.hunt.mutant.protocol.__module__.startswith("seatrial.")
        if details.control is not None and is_built_in and ":" not in exhibit.found_as:
            controls.known.setdefault(exhibit.control_key, details.control)
        case = make_case(exhibit.found_as, {}, exhibit.name, exhibit.hunt.killed_by)
        walked = None if details.walked is None else SimulationReport(case, *details.walked)
        return Hunted(exhibit, Report(case, details.result, details.trace), walked)

    def add(self, hunted: Hunted) -> None:
        """Store a finished hunt. Raises WrongUsage if the checkpoint has a different outcome for it."""
        name, report, walked = hunted.exhibit.name, hunted.report, hunted.walked
        search, control = _counts(report.result), None if hunted.control is None else _counts(hunted.control)
        if stored := self._pending.pop(name, None):
            self._compare(f"the search for {name}", stored["search"], search)
            self._compare(f"the control of {name}", stored["control"], control)
        walk = None
        if walked is not None:
            walk = (walked.plan, walked.simulation, walked.shortened, walked.trace, walked.calm)
        details = converter().unstructure(Details(report.result, report.trace, walk, hunted.control))
        self._finished.append({"mutant": name, "search": search, "control": control, "details": details})
        if not self._pending:
            progress = {"done": len(self._finished), "of": self._total}
            self._folder.write({"source": self._source, "hunts": self._finished}, progress)

    def _compare(self, subject: str, stored: Counts | None, found: Counts | None) -> None:
        if (
            stored is None
            or found is None
            or Verdict.INCOMPLETE.value in {stored["verdict"], found["verdict"]}
        ):
            return  # where a limit ends a search depends on the machine
        was, now = map(
            "{verdict} ({states:,} states, {transitions:,} transitions)".format_map, (stored, found)
        )
        if was != now:
            raise self._folder.refuse(f"{subject} gave {was}, and now gives {now}")


def _counts(result: Result) -> Counts:
    return Counts(
        verdict=result.verdict.value,
        states=result.states,
        transitions=result.transitions,
        seconds=result.seconds,
    )
