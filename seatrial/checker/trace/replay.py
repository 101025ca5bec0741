"""Replaying a trace: its actions again, on the model as it is now. Does its property say the same?"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.liveness.judge import judge, without_fairness
from seatrial.checker.search.verdict import DEADLOCK
from seatrial.checker.trace.file import Trace, canonical, encode_action, load, read
from seatrial.checker.trace.mutant import built
from seatrial.checker.trace.step import steps_of
from seatrial.checker.trace.vocabulary import check_known
from seatrial.core.catalogue import (
    find_mutant,
    find_properties,
    find_property,
    find_scenario,
    recorded_scenario,
)
from seatrial.core.errors import WrongUsage
from seatrial.core.liveness import LivenessProperty
from seatrial.core.migrations import in_first_format
from seatrial.core.property import Kind, Property
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, System, World
from seatrial.core.text import say

WHY = "the file was edited, or the model has changed since"


class NotPossible(WrongUsage):
    """A step of the trace is not enabled in the model as it is now, since a mistake was corrected, say.

    Where the trace names an action or a message that the model does not have, as something was renamed, the
    error is another WrongUsage.
    """


@frozen
class Replay:
    """What a trace shows now: its `finding` after so many steps; None if it shows nothing any more.

    `trace` has the steps that its actions make now, and the finding, if there still is one. `run` are its
    actions. A run that a bound stops leaves a liveness property `undetermined`.
    """

    trace: Trace
    scenario: Scenario
    system: System
    run: tuple[Action, ...]
    finding: str | None
    seen_after: int | None
    undetermined: bool = False
    why_gone: str | None = None

    @property
    def kind(self) -> Kind | None:
        """The kind of the property that the trace is about; None of a deadlock."""
        return self.scenario.kind_of(self.trace.property)

    @property
    def is_witness(self) -> bool:
        """Whether the trace shows a witness, which violates nothing."""
        return self.kind is Kind.SOMETIMES

    is_sight = is_witness  # its name in the first release


def replay(trace: Trace | Path | str | Mapping[str, Any], *, driver: str | Collection[str] = ()) -> Replay:
    """Run a trace on the current model: ``replay("ST-2PAWDJDPDQ")`` or ``replay("trace.json")``.

    `trace` is a cited id, a path, the JSON of a trace or ``report.trace``. A file never runs code by itself:
    import the module of your own model first, and pass the command of your own driver as `driver`.

    Raises NotPossible if a step is not enabled. Raises WrongUsage if the file is damaged, contradicts the
    run, or names something unknown or not allowed.
    """
    if not isinstance(trace, Trace):
        drivers = (driver,) if isinstance(driver, str) else driver
        if isinstance(trace, Mapping):
            written = read(trace, "the trace", drivers)
            trace = written.id
        else:
            written = load(Path(trace), drivers)
        again = replay(written)
        for difference in differences(written, again):
            raise WrongUsage(f"{trace}: {difference}; {WHY}")
        return again
    try:
        return _replay(trace)
    except WrongUsage as error:
        raise type(error)(f"{trace.id}: {error}") from error


def try_on(name: str, trace: Trace) -> tuple[int | None, str | None]:
    """Take the steps of a run in another scenario, on real code, say: those that are told in the same words.

    Return the number of the first step that is not possible there, if any, and else what is said of the
    property. A step may go beyond a bound, as real code does more of its own accord.
    """
    scenario, run = find_scenario(name), replay(trace).run
    stated = find_property(scenario, trace.property)
    if isinstance(stated, LivenessProperty):
        raise WrongUsage(f"{trace.id}: {stated.name} is a liveness property (expected one of safety)")
    known = {one.name for one in scenario.parameters}
    given = {one: value for one, value in trace.parameters.items() if one in known}
    system = scenario.build(scenario.complete(given), None)
    worlds = [system.initial()]
    for number, step in enumerate(run, start=1):
        alike = (one for one in system.candidates(worlds[-1]) if str(one) == str(step))
        stepped = next(filter(None, (system.step(worlds[-1], one) for one in alike)), None)
        if stepped is None:
            return number, None
        worlds.append(stepped[0])
    return None, _first_finding(system, worlds, stated)[1]


def _replay(trace: Trace) -> Replay:
    scenario = recorded_scenario(trace.scenario)
    mutant = find_mutant(scenario, trace.mutant)[0] if trace.mutant is not None else None
    parameters = scenario.complete(trace.parameters)
    scenario = evolve(scenario.at(parameters).for_trace(trace.actions), hunts=scenario.hunts)
    candidates = (None,) if trace.property == DEADLOCK else find_properties(scenario, trace.property)
    if len(candidates) > 1:  # recorded when the liveness property applied to one process only
        replays = [_replay(evolve(trace, property=prop.name)) for prop in candidates if prop]
        return max(replays, key=lambda again: (again.finding == trace.finding, again.finding is not None))
    stated = candidates[0]
    trace = evolve(trace, property=DEADLOCK if stated is None else stated.name)  # by its name of today
    system, _ = built(scenario, parameters, mutant)
    try:
        run, worlds = _run_of(scenario, system, trace.actions)
    except NotPossible:
        check_known(scenario, system, trace.actions)
        raise
    again = Replay(evolve(trace, steps=steps_of(system, run)), scenario, system, run, None, None)
    if isinstance(stated, LivenessProperty):
        return _judged(again, stated)
    if trace.loop is not None:
        raise WrongUsage(f"it has a loop, but {trace.property} is no liveness property")
    seen_after, finding = _first_finding(system, worlds, stated, trace.finding)
    told = evolve(again.trace, finding=finding or trace.finding)
    return evolve(again, trace=told, finding=finding, seen_after=seen_after)


def _run_of(
    scenario: Scenario, system: System, actions: Sequence[Mapping[str, Any]]
) -> tuple[tuple[Action, ...], list[World]]:
    """Return the actions that a trace names, and the states between them."""
    run, worlds = [], [system.initial()]
    for number, wanted in enumerate(actions, start=1):
        action = _find_action(scenario, system, worlds[-1], wanted)
        stepped = None if action is None else system.step(worlds[-1], action)
        if action is None or stepped is None or stepped[1]:
            if action is None:
                why = f"its message is not in flight: {canonical(wanted.get('message'))}"
            elif stepped is None:
                why = str(system.refusal(worlds[-1], action))
            else:
                why = f"it goes beyond the bound on {' and '.join(stepped[1])}"
            raise NotPossible(f"step {number} is not enabled ({action or wanted.get('kind')}): {why}")
        run.append(action)
        worlds.append(stepped[0])
    return tuple(run), worlds


def _find_action(
    scenario: Scenario, system: System, world: World, wanted: Mapping[str, Any]
) -> Action | None:
    given = canonical(wanted)  # compared as text, since in Python 1 == 1.0 == True
    for encoding in (
        encode_action,
        lambda action: in_first_format(encode_action(scenario.as_released(system, action))),
    ):
        for action in system.candidates(world):
            if canonical(encoding(action)) == given:
                return action
    return None


def _first_finding(
    system: System, worlds: Sequence[World], stated: Property | None, recorded: str | None = None
) -> tuple[int, str] | tuple[None, None]:
    """Return the number of steps after which a property (None: no deadlock) is violated, and the message.

    A property that has become stricter may fail before the end of a stored trace. If the last step still
    shows the `recorded` violation, that one is returned.
    """
    if stated is None:
        stuck = system.is_deadlocked(worlds[-1])
        return (len(worlds) - 1, "no action is enabled") if stuck else (None, None)
    inspector = Inspector([stated])

    def violations(start: int) -> Iterator[tuple[int, str]]:
        for number, world in enumerate(worlds[start:], start):
            for seen in (*inspector.of_step(worlds[max(number - 1, 0)], world), *inspector.of_world(world)):
                yield number, seen.finding

    first = next(violations(0), None)
    if first is None:
        return None, None
    if recorded is None or is_reworded(recorded, first[1]):
        return first
    return next((last for last in violations(len(worlds) - 1) if is_reworded(recorded, last[1])), first)


def _judged(again: Replay, stated: LivenessProperty) -> Replay:
    """Return what a run shows of a liveness property."""
    trace, run = again.trace, again.run
    if trace.loop is not None and not 0 <= trace.loop <= len(run):
        raise WrongUsage(f"its loop returns to step {trace.loop} (expected 0 to {len(run)})")
    found = judge(again.system, stated if trace.fair else without_fairness(stated), run, trace.loop)
    return evolve(
        again,
        trace=evolve(trace, finding=found.finding or trace.finding, returns=found.returns),
        finding=found.finding,
        seen_after=len(run) if found.standing else None,
        undetermined=found.standing == "undetermined",
        why_gone=found.why_not,
    )


def differences(written: Trace, again: Replay) -> Iterator[str]:
    """Yield what a file says of its run, and the run does not show.

    The id vouches for the scenario, the parameters, the mutant and the actions. The steps are made anew
    wherever a trace is shown; only a citation compares them, too. A run that shows nothing any more
    contradicts nothing, unless it shows the same of another property.
    """
    if written.loop is None and (written.returns is not None or not written.fair):
        yield "it has no loop, but says how one returns"
    if again.finding is None:
        for seen in Inspector(again.scenario.properties).of_run(again.system, again.run):
            if seen.finding == written.finding:
                yield from unlike("property", again.trace.property, seen.stated.name)
    else:
        if again.scenario.is_stable_text(written.finding) and not is_reworded(written.finding, again.finding):
            yield from unlike("finding", written.finding, again.finding)
        yield from unlike("returns", written.returns, again.trace.returns)
    for stated in again.scenario.liveness:
        if stated.name == again.trace.property:
            yield from _other_reading(written, again, stated)


def is_reworded(said: str, done: str) -> bool:
    """Return whether two sentences have the same names and numbers: older files may use other words."""
    names = [sorted(re.findall(r"[\w/.-]*\d[\w/.-]*", text)) for text in (said, done)]
    return names[0] == names[1]


def unlike(what: str, said: object, done: object) -> Iterator[str]:
    """Yield that a file and its run differ in something, if they do."""
    if said != done:
        yield f"{what}: the file says {said!r}, its run {done!r}"


def _other_reading(written: Trace, again: Replay, stated: LivenessProperty) -> Iterator[str]:
    """Yield how else a lasso is to be read: the first of its readings is the one that a search finds."""
    # Without fairness a run may violate much, and that is no news of one that is to be fair.
    for fair in (True,) if written.fair else (True, False):
        for loop in range(len(again.run) + 1):
            found = judge(again.system, stated if fair else without_fairness(stated), again.run, loop)
            if found.standing == "violated":
                yield from unlike("fair", written.fair, fair)
                yield from unlike("loop", written.loop, loop)
                return


def shows(name: str, kind: Kind | None, loop: int | None) -> str:
    """Say what a run does: it violates a property, reaches a witness, leaves something undetermined."""
    if name == DEADLOCK:
        return "ends in a deadlock"
    if kind is Kind.SOMETIMES:
        return f"reaches the witness {name}"
    if kind is Kind.LIVENESS:
        what = "violates" if loop is not None else "leaves undetermined"
        return f"{what} the liveness property {name}"
    return f"violates {name}"


def holds(name: str, kind: Kind | None) -> str:
    """Say that what a run once showed of a property it shows no longer."""
    if name == DEADLOCK:
        return say("there is no deadlock")
    return say("{} is not reached" if kind is Kind.SOMETIMES else "{} holds", name)
