"""Mutation testing for the "zoo", the catalogue's collection of deliberately broken protocols.

A mutant is *killed* if it violates the property named in its mutation test, and *survives* if an exhaustive
search finds no violation. If a limit stops the search, random simulation is tried instead. The *control* is
the unmutated protocol with the same parameters, which must satisfy all of the scenario's safety properties.

A few bugs need state spaces too large to exhaust. A macro-step search or fuzzing finds these, and their
controls are reported as "not exhausted", never as holding.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.case import CaseSettings, make_case
from seatrial.checker.check import check, search_case
from seatrial.checker.fuzzing.plan import Plan, Strategy
from seatrial.checker.fuzzing.simulate import simulate
from seatrial.checker.fuzzing.simulation_report import SimulationReport
from seatrial.checker.report import Report
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import (
    INTERRUPTED,
    Limits,
    ProgressCallback,
    Result,
    Verdict,
    ignore_progress,
)
from seatrial.checker.search.verdict import exit_code as combined_exit_code
from seatrial.checker.trace.file import Trace
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.liveness import LivenessProperty
from seatrial.core.scenario import MutationTest, Scenario
from seatrial.registry.catalogue import find_scenario, scenarios
from seatrial.registry.modules import is_reference

LIMITS = Limits(seconds=300.0, memory=6 * 2**30)
"""Default limits for each search."""

SAMPLE_STATES = 10_000
"""The state limit for spaces that are known to be too large to exhaust."""


@frozen
class ZooEntry:
    """A mutation test and its scenario. `found_as` is the name that the scenario was looked up by."""

    scenario: Scenario
    found_as: str
    test: MutationTest

    @property
    def name(self) -> str:
        return self.test.mutant.name

    @property
    def parameters(self) -> Mapping[str, Any]:
        """The test's parameters, with defaults filled in."""
        return self.scenario.complete(self.test.parameters)

    @property
    def is_exhaustible(self) -> bool:
        """Whether a search can visit all states of the correct protocol."""
        return self.test.is_exhaustible

    def limits(self, given: Limits) -> Limits:
        """Return the limits for breadth-first search, lowered if the space cannot be exhausted."""
        return given if self.is_exhaustible else evolve(given, states=SAMPLE_STATES)

    @property
    def liveness(self) -> LivenessProperty | None:
        """The property that should kill the mutant, if it is a liveness property."""
        return next(
            (prop for prop in self.scenario.liveness if self.test.killed_by in {prop.name, prop.family}), None
        )

    @property
    def control_key(self) -> object:
        """A key that is equal for mutants with the same control."""
        return (self.found_as, *self.parameters.items(), self.liveness and self.liveness.name)

    def as_json(self) -> dict[str, Json]:
        """Return the mutant's metadata as a JSON object."""
        mutant = self.test.mutant
        return {
            "name": mutant.name,
            "scenario": self.found_as,
            "sentence": mutant.description,
            "rule": mutant.rule,
            "property": self.test.killed_by,
            "cites": mutant.cites,
            "parameters": self.scenario.display_values(self.parameters),
        }


@frozen
class MutationResult:
    """The outcome of a mutation test: the search, any fallback simulation, and the control."""

    entry: ZooEntry
    report: Report
    simulation: SimulationReport | None = None
    control: Result | None = None

    @property
    def trace(self) -> Trace | None:
        """The counterexample, if any. A run that is undetermined at a bound does not count."""
        if self.report.result.verdict is Verdict.VIOLATED:
            return self.report.trace
        return None if self.simulation is None else self.simulation.trace

    @property
    def verdict(self) -> str:
        """``violated``, ``survived``, ``undetermined`` or ``incomplete``."""
        if self.trace is not None:
            return Verdict.VIOLATED.value
        found = self.report.result.verdict
        return "survived" if found in {Verdict.HOLDS, Verdict.VACUOUS} else found.value

    @property
    def is_killed(self) -> bool:
        targets = self.entry.scenario.named(self.entry.test.killed_by)
        return self.trace is not None and self.trace.property in {prop.name for prop in targets}

    @property
    def shortest(self) -> bool | None:
        """Whether no run within the bounds is shorter; None if there is no run."""
        if self.trace is None:
            return None
        if self.simulation is not None:
            return self.simulation.shortened is not None and self.simulation.shortened.shortest
        # The cycle of a liveness counterexample is not guaranteed to be minimal.
        return self.trace.loop is None

    @property
    def found_by(self) -> str:
        """``search``, ``liveness``, ``simulation`` or ``calm search`` (macro-step search)."""
        if self.simulation is not None:
            return "calm search" if self.simulation.found_by_macro_steps else "simulation"
        return "search" if self.entry.liveness is None else "liveness"

    @property
    def unreached(self) -> tuple[str, ...]:
        """The witnesses that the mutant reaches and its control does not.

        A control that never reaches the situation in which the mutant fails is weak evidence.
        """
        if self.control is None:
            return ()
        return tuple(sorted(set(self.report.result.witnesses) - set(self.control.witnesses)))

    @property
    def interrupted(self) -> bool:
        searched = self.report.result.interrupted or (self.control is not None and self.control.interrupted)
        return searched or (self.simulation is not None and self.simulation.simulation.interrupted)

    def as_json(self) -> Json:
        """Return the result as a JSON object."""
        result, control, trace = self.report.result, self.control, self.trace
        outcome = {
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
        return self.entry.as_json() | outcome


def zoo_entries(scenario: str | None = None) -> tuple[ZooEntry, ...]:
    """Return the first mutation test of each mutant, in the whole catalogue or in one scenario."""
    by_name = (
        {listed.name: listed for listed in scenarios()}
        if scenario is None
        else {scenario: find_scenario(scenario)}
    )
    found: dict[str, ZooEntry] = {}
    for name, candidate in by_name.items():
        for test in candidate.mutation_tests:
            found.setdefault(test.mutant.name, ZooEntry(candidate, name, test))
    return tuple(found.values())


def find_entry(name: str, scenario: str | None = None) -> ZooEntry:
    """Return the mutant of this name. Raises WrongUsage if there is none in the zoo."""
    if is_reference(name):
        raise WrongUsage(
            "the zoo contains only registered mutants; to check your own, run seatrial check "
            f"{scenario or 'SCENARIO'} --mutant {name}"
        )
    known = {entry.name: entry for entry in zoo_entries(scenario)}
    if name not in known:
        raise unknown_name("mutant in the zoo", name, known, "seatrial zoo")
    return known[name]


def run_mutation_test(
    entry: ZooEntry, limits: Limits = LIMITS, on_progress: ProgressCallback = ignore_progress
) -> MutationResult:
    """Search for a violation of the mutant's target property, falling back to simulation at a limit."""
    target = entry.test.killed_by
    search_limits = entry.limits(limits)
    report = check(
        entry.found_as, mutant=entry.name, property=target, limits=search_limits, on_progress=on_progress
    )
    result = report.result
    if result.verdict is not Verdict.INCOMPLETE or result.interrupted or entry.liveness is not None:
        return MutationResult(entry, report)
    fallback = simulate_mutant(entry, Plan(seconds=limits.seconds), on_progress, limits.memory)
    return MutationResult(entry, report, None if fallback.trace is None else fallback)


def simulate_mutant(
    entry: ZooEntry,
    plan: Plan = Plan(),
    on_progress: ProgressCallback = ignore_progress,
    memory: int | None = None,
) -> SimulationReport:
    """Look for a mutant's violation with the simulation that its mutation test specifies.

    By default, that is plain random walks with the test's weights. A test may ask for fuzzing or macro steps.
    """
    strategy = Strategy.FAILURES if entry.test.needs_fuzzing else Strategy.KINDS
    plan = evolve(plan, strategy=strategy, weights=entry.test.weights)
    return simulate(
        CaseSettings.of(entry.found_as, {}, entry.name, entry.test.killed_by),
        plan if entry.test.late is None else evolve(plan, runs=0, late=entry.test.late),
        on_progress=on_progress,
        memory=memory,
    )


class Controls:
    """Searches of the unmutated protocols, cached so that mutants with equal parameters share one."""

    def __init__(self, limits: Limits = LIMITS) -> None:
        self.limits = limits
        self.known: dict[object, Result] = {}

    def result_for(self, entry: ZooEntry, on_progress: ProgressCallback = ignore_progress) -> Result:
        """Check the unmutated protocol's safety properties, and the mutant's liveness target if any."""
        liveness = () if entry.liveness is None else (entry.liveness,)
        key = entry.control_key
        if key in self.known:
            return self.known[key]
        case = evolve(make_case(entry.found_as, entry.test.parameters), liveness=liveness)
        result = search_case(case, entry.limits(self.limits), Engine(), on_progress)
        if not result.interrupted:
            self.known[key] = result
        return result


def exit_code(results: Iterable[MutationResult]) -> int:
    """Return 0 if every mutant was killed and every exhaustible control holds.

    A surviving mutant or a violated control takes precedence over an incomplete result.
    """
    results = tuple(results)
    if any(result.interrupted for result in results):
        return INTERRUPTED
    controls = {result.control.verdict for result in results if result.control is not None}
    return combined_exit_code(
        has_violation=Verdict.VIOLATED in controls or any(result.verdict == "survived" for result in results),
        has_undecided=any(
            not result.is_killed
            or (
                result.entry.is_exhaustible and result.control and result.control.verdict is not Verdict.HOLDS
            )
            for result in results
        ),
    )
