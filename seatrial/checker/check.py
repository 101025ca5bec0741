"""One check, from names and numbers to a report: what ``seatrial check`` does, for any caller."""

from collections.abc import Collection, Container, Mapping
from contextlib import closing, nullcontext
from functools import partial

from attrs import evolve

from seatrial.checker.case import Case, make_case, stated_in
from seatrial.checker.construction import unbuilt_case, while_building
from seatrial.checker.report import Report
from seatrial.checker.search.budget import (
    Budget,
    LimitReached,
    overtime,
    stop_reason,
    time_limit,
)
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.search.folder import OpenFolder
from seatrial.checker.search.liveness.judge import judge, without_fairness
from seatrial.checker.search.verdict import Limits, Result, Tell, Verdict, Violation, not_started, untold
from seatrial.checker.trace.file import Trace, make_trace
from seatrial.checker.trace.mutant import PURE
from seatrial.checker.trace.replay import NotPossible, replay
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage, unknown
from seatrial.core.guard import no_failure
from seatrial.core.scenario import Scenario

SHORT = Limits(states=5_000)
"""How far a search goes that looks for what occurred in no random run: below a second."""


def check(  # noqa: C901  # the phases of a check, in order
    scenario: Scenario | str,
    given: Mapping[str, object] | None = None,
    *,
    mutant: type | str | None = None,
    property: str | None = None,  # noqa: A002  # the word of the command line
    limits: Limits = Limits(),
    engine: Engine = Engine(),
    fair: bool = True,
    tell: Tell = untold,
    never: Collection[str] = (),
    coverage: bool = False,
    folder: OpenFolder | None = None,
) -> Report:
    """Search every reachable state of a scenario, itself or its name, for a violation of its properties.

    `given` are parameters that do not have their defaults, `property` is the name of the only one to check.
    The report has a `verdict` ("holds", "violated", …) and for a violation the `trace`. Unless it is `fair`,
    liveness properties may assume no fairness. `never` names witnesses, properties and kinds of action that
    need not occur: others that do not make the verdict "vacuous". With `coverage`, the report counts with how
    many different sets of arguments each rule of the protocol was called. `folder` opens the one in which the
    search keeps how far it is, given what it is of. Raises WrongUsage for names and
    values that do not exist.
    """
    deadline = time_limit(limits.seconds)
    try:
        budget = Budget(_in_memory(limits, has_checkpoint=folder is not None))
        case = budget.call(partial(make_case, scenario, given or {}, mutant, property, counts=coverage))
    except LimitReached as error:
        result = not_started(while_building(error), engine.name)
        return Report(unbuilt_case(scenario, given or {}, mutant), result, None)
    if coverage and case.coverage is None:
        raise WrongUsage(
            f"invalid --coverage: {case.name} has no protocol, or a mutant of it is checked (expected the "
            "correct protocol, a class of rules)"
        )
    check_never(case, never)
    if not fair:
        if not case.liveness:
            raise WrongUsage(
                f"invalid --no-fairness: {property or case.name} has no liveness property (expected none)"
            )
        case = evolve(case, liveness=tuple(map(without_fairness, case.liveness)))
    if engine.cluster is not None:
        anew = partial(stated_in, case.name, dict(case.parameters), case.mutant, property)
        engine = evolve(engine, anew=anew)
    of: dict[str, Json] = {"scenario": case.name, "mutant": case.mutant, "property": property}
    of |= {"symmetry": engine.symmetric, "deadlock": limits.deadlock, **case.scenario.shown(case.parameters)}
    with deadline, case.confirming(), nullcontext() if folder is None else closing(folder(of)) as mine:
        result = search_case(case.at_first(), limits, evolve(engine, folder=mine), tell)
        idle = _idle_in_search(case, result, never)
        if idle and result.verdict is Verdict.HOLDS and case.witness is None:
            result = evolve(result, verdict=Verdict.VACUOUS)
        at_first = result.verdict
        result = _with_apart(case, result, engine, tell, budget.memory)
        if mine is not None:
            mine.end(result.verdict.value)
    if case.watch and case.watch.stopped_by and result.verdict in {Verdict.HOLDS, Verdict.VACUOUS}:
        at_first = Verdict.INCOMPLETE
        result = evolve(result, verdict=at_first, stopped_by=case.watch.stopped_by, liveness={})
    trace = None
    if result.violation is not None:
        violation = result.violation
        is_fair = fair or _is_fair(case, violation)
        trace = make_trace(case.name, case.parameters, case.mutant, case.system, violation, fair=is_fair)
        if mutant is not None:
            assert_replays(trace)
    return Report(
        case, result, trace, symmetric=engine.symmetric, tally=case.tally(), idle=idle, at_first=at_first
    )


def _in_memory(limits: Limits, *, has_checkpoint: bool) -> Limits:
    """Return the limits for work that cannot use files: with a checkpoint, `memory` only sizes the store."""
    return evolve(limits, memory=None) if has_checkpoint else limits


def _with_apart(case: Case, result: Result, engine: Engine, tell: Tell, memory: int) -> Result:
    """Return the result with those properties apart that it reached a violation of, and the run to one."""
    violated = [one for one in case.apart if one.name in result.witnesses]
    if not violated:
        return result
    names = [one.name for one in violated]
    witnesses = {name: said for name, said in result.witnesses.items() if name not in names}
    result = evolve(result, witnesses=witnesses, violated=(*result.violated, *names))
    if result.violation is not None:
        return result
    with overtime():
        again = engine.search(case.system, violated, Limits(memory=memory), tell)
    return evolve(result, verdict=again.verdict, violation=again.violation, stopped_by=again.stopped_by)


def kinds_of(case: Case) -> list[str]:
    """Name the kinds of action that a system has some of."""
    return [kind.name for kind in case.system.kinds if kind.required or kind.static or kind.about is not None]


def check_never(case: Case, never: Collection[str]) -> None:
    """Raise WrongUsage if `never` names what is no witness, property or kind of action."""
    known = [*kinds_of(case), *(one.name for one in case.checked if one is not no_failure)]
    known += [prop.name for prop in case.liveness]
    for name in never:
        if name not in known and not any(prop.name in known for prop in case.scenario.named(name)):
            raise unknown(f"witness, property or kind of action of {case.name}", name, known)


def idle_in(
    case: Case,
    never: Collection[str],
    *,
    reached: Container[str],
    asked: Container[str],
    taken: Mapping[str, int],
    uncalled: Collection[str] = (),
) -> tuple[str, ...]:
    """Name what did not occur and should have: witnesses, properties to ask, kinds of action.

    What did occur are the witnesses `reached`, the properties `asked`, and the actions `taken` of each kind.
    """
    stated = [one for one in case.checked if one is not no_failure]
    absent = [
        *(one.name for one in stated if one.is_witness and one.name not in reached),
        *(one.name for one in stated if not one.is_witness and one.name not in asked),
        *uncalled,
        *(kind for kind in kinds_of(case) if not taken.get(kind)),
    ]
    excused = {*never, *case.scenario.not_required(case.parameters)}
    excused |= {prop.name for name in excused for prop in case.scenario.named(name)}
    return tuple(name for name in absent if name not in excused)


def _idle_in_search(case: Case, result: Result, never: Collection[str]) -> tuple[str, ...]:
    return idle_in(
        case,
        never,
        reached=result.witnesses,
        asked=result.asked,
        taken=result.taken,
        uncalled=result.uncalled,
    )


def look_for(
    case: Case, idle: Collection[str], never: Collection[str]
) -> tuple[tuple[str, ...], Violation | None]:
    """Search briefly for what was `idle` in random runs, of which there may only have been too few.

    Return what is missing for certain, which makes the verdict of the runs "vacuous": what is in no state,
    if every one was visited; and a property that was not asked here either. If the search comes upon a
    violation, return that, too.
    """
    if not idle:
        return (), None
    with overtime():
        result = Engine(REFERENCE).search(case.system, case.checked, SHORT)
    if result.interrupted:
        raise KeyboardInterrupt
    if result.stopped_by and not SHORT.reached(result.states, 0):  # out of time or memory: no evidence
        return (), result.violation
    missing = [name for name in _idle_in_search(case, result, never) if name in idle]
    if result.verdict is not Verdict.HOLDS:
        properties = {one.name for one in case.checked if not one.is_witness}
        missing = [name for name in missing if name in properties]
    return tuple(missing), result.violation


def assert_replays(trace: Trace) -> None:
    """Raise WrongUsage unless what a mutant was found to do is done again by the system built anew."""
    try:
        again = replay(trace)
        why = None if again.finding is not None else again.why_gone or f"{trace.property} is not violated"
    except NotPossible as error:
        why = str(error).removeprefix(f"{trace.id}: ")
    if why is not None:
        raise WrongUsage(
            f"{trace.mutant} was found to violate {trace.property}, and when that run is made again it does "
            f"not ({why}); {PURE}"
        )


def _is_fair(case: Case, violation: Violation) -> bool:
    """Return whether a violation that was found without fairness is one under the property's own, too."""
    stated = next((one for one in case.scenario.liveness if one.name == violation.property), None)
    if stated is None:
        return True
    return judge(case.system, stated, violation.actions, violation.loop).standing is not None


def search_case(
    case: Case,
    limits: Limits = Limits(),
    engine: Engine = Engine(),
    tell: Tell = untold,
) -> Result:
    """Search for a violation of what is checked in a case; then settle its liveness properties."""
    try:
        with time_limit(limits.seconds):
            return _search_case(case, limits, engine, tell)
    except MemoryError as error:  # while an engine was being set up
        return not_started(stop_reason(error), engine.name)


def _search_case(case: Case, limits: Limits, engine: Engine, tell: Tell) -> Result:
    if not case.liveness:
        return engine.search(case.system, case.checked, limits, tell)
    result, graph = engine.explore(case.system, case.checked, limits, tell)
    if graph is None:
        return result
    # It loads numpy and scipy: only where there is something to settle.
    from seatrial.checker.search.liveness.settle import settle  # noqa: PLC0415

    return settle(result, graph, case.liveness, _in_memory(limits, has_checkpoint=engine.folder is not None))
