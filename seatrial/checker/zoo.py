"""The zoo: every mutant of the catalogue, hunted where it must die, with the correct protocol as control.

A mutant is *killed* if the property that its hunt names is violated. It has *survived* if the space was
exhausted and nothing was. Where a limit ended the search, random walks have a try; what they find is
shrunk, and whether it is the shortest is said. The control is the correct protocol under the very same
parameters, with all that the scenario must keep: it must be exhausted, and hold.

A few mistakes need so large a group that neither can be exhausted (`Hunt.late`). A calm search finds the
mutant, and the control is *not exhausted*: it is never said to hold.
"""

from collections.abc import Iterable, Mapping

from attrs import evolve, frozen

from seatrial.checker.case import make_case
from seatrial.checker.check import check, search_case
from seatrial.checker.report import Report
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.simulation import Plan
from seatrial.checker.search.verdict import INTERRUPTED, Limits, Result, Tell, Verdict, untold
from seatrial.checker.search.verdict import exit_code as code_of
from seatrial.checker.simulate import SimulationReport, simulate
from seatrial.checker.trace.file import Trace
from seatrial.core.catalogue import find_scenario, scenarios
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage, unknown
from seatrial.core.liveness import LivenessProperty
from seatrial.core.scenario import Hunt, Scenario

LIMITS = Limits(seconds=300.0, memory=6 * 2**30)
"""When one search of the zoo gives up, unless told otherwise."""

GLIMPSE = 10_000
"""So many states are searched where there are too many to be exhausted."""


@frozen
class Exhibit:
    """A mutant of the zoo: its scenario, by the name it was found under, and its hunt."""

    scenario: Scenario
    found_as: str
    hunt: Hunt

    @property
    def name(self) -> str:
        return self.hunt.mutant.name

    @property
    def parameters(self) -> Mapping[str, int | None]:
        """All parameters under which the mutant is hunted."""
        return self.scenario.complete(self.hunt.parameters)

    @property
    def is_exhausted(self) -> bool:
        """Whether a search can visit all states of the correct protocol."""
        return self.hunt.late is None

    def limits(self, given: Limits) -> Limits:
        """Return the limits of its searches breadth first: where they cannot end, they are soon given up."""
        return given if self.is_exhausted else evolve(given, states=GLIMPSE)

    @property
    def liveness(self) -> LivenessProperty | None:
        """The liveness property that the mutant violates, if it is one: then only a lasso shows it."""
        return next(
            (one for one in self.scenario.liveness if self.hunt.killed_by in {one.name, one.family}), None
        )

    @property
    def control_key(self) -> object:
        """A key that is equal for mutants with the same control."""
        return (self.found_as, *self.parameters.items(), self.liveness and self.liveness.name)

    def as_json(self) -> dict[str, Json]:
        """Return what is known of a mutant before any hunt."""
        mutant = self.hunt.mutant
        return {
            "name": mutant.name,
            "scenario": self.found_as,
            "sentence": mutant.sentence,
            "rule": mutant.rule,
            "property": self.hunt.killed_by,
            "cites": mutant.cites,
            "parameters": self.scenario.shown(self.parameters),
        }


@frozen
class Hunted:
    """What came of the hunt for a mutant: of the search, and of the walks where that gave up."""

    exhibit: Exhibit
    report: Report
    walked: SimulationReport | None = None
    control: Result | None = None

    @property
    def trace(self) -> Trace | None:
        """The run that shows the mistake; one that is violated at a bound only does not."""
        if self.report.result.verdict is Verdict.VIOLATED:
            return self.report.trace
        return None if self.walked is None else self.walked.trace

    @property
    def verdict(self) -> str:
        """``violated``, ``survived``, ``undetermined`` or ``incomplete``."""
        if self.trace is not None:
            return Verdict.VIOLATED.value
        found = self.report.result.verdict
        return "survived" if found in {Verdict.HOLDS, Verdict.VACUOUS} else found.value

    @property
    def is_killed(self) -> bool:
        killers = self.exhibit.scenario.named(self.exhibit.hunt.killed_by)
        return self.trace is not None and self.trace.property in {prop.name for prop in killers}

    @property
    def shortest(self) -> bool | None:
        """Whether no run within the bounds is shorter; None if there is no run."""
        if self.trace is None:
            return None
        if self.walked is not None:
            return self.walked.shortened is not None and self.walked.shortened.shortest
        # The loop of a lasso is short, and not always the shortest.
        return self.trace.loop is None

    @property
    def found_by(self) -> str:
        """``search``, ``liveness`` where a liveness property decides, ``simulation``, ``calm search``."""
        if self.walked is not None:
            return "calm search" if self.walked.is_calm else "simulation"
        return "search" if self.exhibit.liveness is None else "liveness"

    @property
    def unreached(self) -> tuple[str, ...]:
        """The witnesses that the mutant reaches and its control does not.

        A control in which what the mutant gets wrong does not even come about shows little.
        """
        if self.control is None:
            return ()
        return tuple(sorted(set(self.report.result.witnesses) - set(self.control.witnesses)))

    @property
    def interrupted(self) -> bool:
        searched = self.report.result.interrupted or (self.control is not None and self.control.interrupted)
        return searched or (self.walked is not None and self.walked.simulation.interrupted)

    def as_json(self) -> Json:
        """Return the hunt as one JSON object."""
        result, control, trace = self.report.result, self.control, self.trace
        return {
            **self.exhibit.as_json(),
            "verdict": self.verdict,
            "control": control and control.verdict.value,
            "control_states": control and control.states,
            "control_unseen": list(self.unreached),
            "steps": None if trace is None else len(trace.actions),
            "states": result.states,
            "seconds": round(result.seconds, 3),
            "shortest": self.shortest,
            "stopped_by": result.stopped_by,
            "found_by": self.found_by,
            "trace": trace and trace.as_json(),
        }


def exhibits(scenario: str | None = None) -> tuple[Exhibit, ...]:
    """Return every mutant of the catalogue, or of one scenario: once, where it is hunted first."""
    places = (
        {one.name: one for one in scenarios()} if scenario is None else {scenario: find_scenario(scenario)}
    )
    found: dict[str, Exhibit] = {}
    for found_as, place in places.items():
        for one in place.hunts:
            found.setdefault(one.mutant.name, Exhibit(place, found_as, one))
    return tuple(found.values())


def find_exhibit(name: str, scenario: str | None = None) -> Exhibit:
    """Return the mutant of this name. Raises WrongUsage if there is none in the zoo."""
    if ":" in name:
        raise WrongUsage(
            f"the zoo has the mutants of the catalogue only (expected, for one of your own, seatrial check "
            f"{scenario or 'SCENARIO'} --mutant {name})"
        )
    known = {one.name: one for one in exhibits(scenario)}
    if name not in known:
        raise unknown("mutant in the zoo", name, known, "seatrial zoo")
    return known[name]


def hunt(exhibit: Exhibit, limits: Limits = LIMITS, tell: Tell = untold) -> Hunted:
    """Hunt a mutant breadth first, with nothing but what its hunt says must kill it; else walk at random."""
    killer = exhibit.hunt.killed_by
    within = exhibit.limits(limits)
    report = check(exhibit.found_as, mutant=exhibit.name, property=killer, limits=within, tell=tell)
    result = report.result
    if result.verdict is not Verdict.INCOMPLETE or result.interrupted or exhibit.liveness is not None:
        return Hunted(exhibit, report)
    walked = walk(exhibit, Plan(seconds=limits.seconds), tell, limits.memory)
    return Hunted(exhibit, report, None if walked.trace is None else walked)


def walk(
    exhibit: Exhibit,
    plan: Plan = Plan(),
    tell: Tell = untold,
    memory: int | None = None,
) -> SimulationReport:
    """Look for a mutant by random walks, weighted as its hunt says; or by the calm search that it needs."""
    plan = evolve(plan, weights=exhibit.hunt.weights)
    return simulate(
        exhibit.found_as,
        {},
        plan if exhibit.is_exhausted else evolve(plan, runs=0, late=exhibit.hunt.late),
        mutant=exhibit.name,
        property=exhibit.hunt.killed_by,
        tell=tell,
        memory=memory,
    )


class Controls:
    """The correct protocols: each searched once for all mutants that are hunted under its parameters."""

    def __init__(self, limits: Limits = LIMITS) -> None:
        self.limits = limits
        self.known: dict[object, Result] = {}

    def of(self, exhibit: Exhibit, tell: Tell = untold) -> Result:
        """Search the protocol that the mutant is one of, with all that the scenario must keep.

        Of its liveness properties only the one that the mutant violates, if it is one, is held against it.
        """
        liveness = () if exhibit.liveness is None else (exhibit.liveness,)
        key = exhibit.control_key
        if key in self.known:
            return self.known[key]
        case = evolve(make_case(exhibit.found_as, exhibit.hunt.parameters), liveness=liveness)
        result = search_case(case, exhibit.limits(self.limits), Engine(), tell)
        if not result.interrupted:
            self.known[key] = result
        return result


def exit_code(hunted: Iterable[Hunted]) -> int:
    """Return 0 if each mutant was killed as its hunt says, and each control that can be exhausted holds.

    What is wrong (a mutant that survived, a control that is violated) outweighs what is open.
    """
    hunted = tuple(hunted)
    if any(one.interrupted for one in hunted):
        return INTERRUPTED
    controls = {one.control.verdict for one in hunted if one.control is not None}
    return code_of(
        is_wrong=Verdict.VIOLATED in controls or any(one.verdict == "survived" for one in hunted),
        is_open=any(
            not one.is_killed
            or (one.exhibit.is_exhausted and one.control and one.control.verdict is not Verdict.HOLDS)
            for one in hunted
        ),
    )
