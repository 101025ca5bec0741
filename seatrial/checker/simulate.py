"""One simulation, from names and numbers to a report: what ``seatrial simulate`` does, for any caller.

A run that fails is shrunk, and then held against a search breadth first that looks no further than its
length: if that is exhausted, the trace is the shortest; if it finds a shorter one, that is shown instead.
"""

from collections.abc import Callable, Collection, Mapping
from contextlib import closing, nullcontext
from functools import partial

from attrs import evolve, frozen

from seatrial.checker.case import Case, make_case
from seatrial.checker.check import assert_replays, check_never, idle_in, look_for
from seatrial.checker.construction import unbuilt_case, while_building
from seatrial.checker.search.budget import (
    Budget,
    LimitReached,
    time_limit,
)
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.folder import Folder, OpenFolder
from seatrial.checker.search.shrink import shrink
from seatrial.checker.search.simulation import Calm, Plan, Simulation, usual_weights
from seatrial.checker.search.verdict import INTERRUPTED, Limits, Tell, Verdict, Violation, untold
from seatrial.checker.trace.file import Trace, make_trace
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage, unknown
from seatrial.core.scenario import Scenario

CALM = Limits(states=10_000, seconds=5)
"""How far a calm search goes where no time limit is given."""

CONFIRM = Limits(states=3_000_000, seconds=5)
"""How far the search goes that looks for a shorter trace."""


@frozen
class Shortened:
    """What became of the run that failed.

    `found` and `shrunk` are the numbers of its actions before and after shrinking. `stopped_by` says what
    ended the search for a shorter run before it could show that there is none; else it is None.
    """

    found: int
    shrunk: int
    stopped_by: str | None = None

    @property
    def shortest(self) -> bool:
        """Whether a search has shown that no run is shorter than the trace."""
        return self.stopped_by is None


@frozen
class SimulationReport:
    """What was simulated, and what came of it.

    `idle` names the witnesses, properties and kinds of action that should occur, and did in no run. The
    verdict is "vacuous" if that is no matter of chance: see `seatrial.checker.check.look_for`.
    """

    case: Case
    plan: Plan
    simulation: Simulation
    shortened: Shortened | None
    trace: Trace | None
    calm: tuple[Calm, ...] = ()
    idle: tuple[str, ...] = ()
    is_vacuous: bool = False

    @property
    def verdict(self) -> Verdict:
        if self.trace is not None:
            return Verdict.VIOLATED
        return Verdict.VACUOUS if self.is_vacuous else Verdict.INCOMPLETE

    @property
    def is_calm(self) -> bool:
        """Whether a calm search found the violation."""
        return any(one.violation is not None for one in self.calm)

    @property
    def seldom(self) -> Mapping[str, float]:
        """The weights that kinds of action had in every other run, without being told."""
        if self.simulation.stopped_by and not self.simulation.runs:  # the model may never answer
            return {}
        weights = usual_weights(self.case.system)
        return {kind: weight for kind, weight in weights.items() if kind not in self.plan.weights}

    @property
    def interrupted(self) -> bool:
        return self.simulation.interrupted or any(one.interrupted for one in self.calm)

    @property
    def exit_code(self) -> int:
        if self.trace is None and self.interrupted:
            return INTERRUPTED
        return self.verdict.exit_code

    def as_json(self) -> Json:
        """Return the report as one JSON object."""
        simulation, shortened = self.simulation, self.shortened
        return {
            "verdict": self.verdict.value,
            "scenario": self.case.name,
            "parameters": self.case.scenario.shown(self.case.parameters),
            "mutant": self.case.mutant,
            "engine": "simulation",
            "strategy": self.plan.strategy.value,
            "weights": dict(self.plan.weights),
            "every_other_run": dict(self.seldom),
            "seed": self.plan.seed,
            "runs": simulation.runs,
            "steps": simulation.steps,
            "seconds": round(simulation.seconds, 3),
            "stopped_by": simulation.stopped_by,
            "kinds": dict(simulation.kinds),
            "witnesses": dict(simulation.witnesses),
            "remarks": list(self.case.scenario.remarks(self.case.parameters)),
            "never_occurred": list(self.idle),
            "calm": [
                {"late": one.late, "states": one.states, "depth": one.depth, "stopped_by": one.stopped_by}
                for one in self.calm
            ],
            "failed_run": simulation.failed_run,
            "found_steps": shortened and shortened.found,
            "shrunk_steps": shortened and shortened.shrunk,
            "shortest": shortened and shortened.shortest,
            "trace": self.trace.as_json() if self.trace else None,
        }


def simulate(  # it is long, and no part of it is used elsewhere
    scenario: Scenario | str,
    given: Mapping[str, object],
    plan: Plan,
    *,
    mutant: str | None = None,
    property: str | None = None,  # noqa: A002  # the word of the command line
    tell: Tell = untold,
    never: Collection[str] = (),
    folder: OpenFolder | None = None,
    memory: int | None = None,
) -> SimulationReport:
    """Walk a scenario at random; shorten what fails. Raises WrongUsage as `make_case` does.

    `never` names what need not occur, and `folder` opens one for the runs that are done, as for
    `seatrial.checker.check.check`. `memory` is the memory limit in bytes; None selects the default.
    """
    deadline, budget = time_limit(plan.seconds), Budget(Limits(seconds=plan.seconds, memory=memory))
    try:
        case = budget.call(partial(make_case, scenario, given, mutant, property))
    except LimitReached as error:
        simulation = Simulation(0, 0, 0.0, {}, {}, stopped_by=while_building(error))
        return SimulationReport(unbuilt_case(scenario, given, mutant), plan, simulation, None, None)
    if case.liveness and property is not None:
        raise WrongUsage(
            f"invalid --property: {property} (expected no liveness property: a run that ends violates none)"
        )
    if case.witness is not None:
        raise WrongUsage(
            f"invalid --property: {property} (expected no witness: each simulation counts the runs that "
            "reach them, and seatrial check shows one)"
        )
    check_never(case, never)
    kinds = [kind.name for kind in case.system.kinds]
    for kind in plan.weights:
        if kind not in kinds:
            raise unknown(f"kind of action of {case.name}", kind, kinds)
    shortened, trace = None, None
    of: dict[str, Json] = {
        "scenario": case.name,
        "mutant": case.mutant,
        "property": property,
        "steps": plan.steps,
        "seed": plan.seed,
        "strategy": plan.strategy.value,
        "weights": {**plan.weights},
        **case.scenario.shown(case.parameters),
    }
    with deadline, case.confirming(), nullcontext() if folder is None else closing(folder(of)) as mine:
        simulation, calm = _explore(case, plan, tell, mine, budget)
        found = calm[-1].violation if calm and calm[-1].violation else simulation.violation
        missing: tuple[str, ...] = ()
        reached = {name for name, runs in simulation.witnesses.items() if runs}
        idle = idle_in(case, never, reached=reached, asked=simulation.asked, taken=simulation.kinds)
        idle = idle if simulation.runs else ()
        if found is None and not simulation.interrupted and not any(one.interrupted for one in calm):
            missing, found = look_for(case, idle, never)
        if found is not None:
            violation, shortened = _shorten(case, found, memory)
            trace = make_trace(case.name, case.parameters, case.mutant, case.system, violation)
        if mine is not None:
            mine.end("incomplete" if trace is None else "violated")
    if trace is not None and mutant is not None:
        assert_replays(trace)
    return SimulationReport(case, plan, simulation, shortened, trace, calm, missing or idle, bool(missing))


def _explore(
    case: Case, plan: Plan, tell: Tell, folder: Folder | None, budget: Budget
) -> tuple[Simulation, tuple[Calm, ...]]:
    """Walk at random, then search calmly.

    With a time limit, the calm searches start after a third of it, and the walk resumes if they finish early.
    """
    # Loading the kernels takes longer than all the rest: only where they are used.
    from seatrial.checker.search.compiled.kernels import is_kept  # noqa: PLC0415
    from seatrial.checker.search.compiled.walks import walk  # noqa: PLC0415

    memory = budget.memory
    calm: tuple[Calm, ...] | None = None

    def after_batch(count_witnesses: Callable[[], Mapping[str, int]]) -> bool:
        nonlocal calm
        if plan.seconds is None or budget.seconds_left > plan.seconds * 2 / 3:
            return False
        if any(count_witnesses().get(prop.name) for prop in case.apart):
            return True  # leave time for the second walk below
        if calm is None:
            calm = _search_calmly(case, plan, budget, tell)
        return any(search.violation or search.interrupted for search in calm)

    if not is_kept("walk"):
        walk(case.system, case.checked, Plan(runs=1, steps=1), memory=memory)
    simulation = walk(
        case.system, case.at_first().checked, plan, tell, folder, memory=memory, after_batch=after_batch
    )
    # What answers a question of its own ends no run, until no run has answered the first.
    apart = [one for one in case.apart if simulation.witnesses.get(one.name)]
    if apart and simulation.violation is None and not simulation.interrupted:
        simulation = walk(case.system, case.checked, plan, tell, memory=memory)
    witnesses = {name: runs for name, runs in simulation.witnesses.items() if name not in case.scenario.apart}
    if calm is None and simulation.violation is None and not simulation.interrupted:
        calm = _search_calmly(case, plan, budget, tell)
    return evolve(simulation, witnesses=witnesses), calm or ()


def _search_calmly(case: Case, plan: Plan, budget: Budget, tell: Tell) -> tuple[Calm, ...]:
    """Search calmly with no late message, then with one, …, until a property is violated or time is up."""
    from seatrial.checker.search.compiled.calm import search_calmly  # noqa: PLC0415  # as above
    from seatrial.checker.search.compiled.kernels import is_kept  # noqa: PLC0415

    searched: list[Calm] = []
    if plan.late is None or not any(kind.about for kind in case.system.kinds):
        return ()
    if not is_kept("calm"):
        search_calmly(case.system, (), 0, Limits(states=1))
    for late in range(plan.late + 1):
        if not budget.seconds_left:
            break
        share = budget.seconds_left / (1 if late == plan.late else 2)
        limits = evolve(CALM if plan.seconds is None else Limits(seconds=share), memory=budget.memory)
        look = case.scenario.description.look
        searched.append(
            search_calmly(case.system, case.at_first().checked, late, limits, tell=tell, look=look)
        )
        if searched[-1].violation is not None or searched[-1].interrupted:
            break
    return tuple(searched)


def _shorten(case: Case, violation: Violation, memory: int | None) -> tuple[Violation, Shortened]:
    stated = next(one for one in case.checked if one.name == violation.property)
    shrunk = shrink(case.system, stated, violation)
    lengths = len(violation.actions), len(shrunk.actions)
    if not shrunk.actions:
        return shrunk, Shortened(*lengths)
    # Up to the length of the shrunk run: the search finds it, or a shorter one, unless a limit ends it.
    result = Engine().search(case.system, [stated], evolve(CONFIRM, depth=len(shrunk.actions), memory=memory))
    if result.violation is not None:
        return result.violation, Shortened(*lengths)
    assert result.stopped_by is not None, "a run that fails is found by a search of its length"
    return shrunk, Shortened(*lengths, result.stopped_by)
