"""A plain-Python oracle for the macro-step search.

It shares only the system under test with the compiled kernel, and does not memoize anything.
"""

from collections.abc import Iterable, Iterator

from attrs import evolve, frozen

from seatrial.core.process import Local, Message, ProcessId
from seatrial.core.system import Action, GlobalState, System


@frozen
class MacroState:
    """A state between macro steps: only delayed messages are in flight, and `late` counts the delays used."""

    world: GlobalState
    late: int = 0


@frozen
class _PartialStep:
    """A macro step in progress: which processes are reachable, and the pending messages, oldest first."""

    state: MacroState
    reached: tuple[tuple[ProcessId, bool], ...]
    pending: tuple[Message, ...]


def levels(system: System, late: int) -> Iterator[set[MacroState]]:
    """Yield the levels of a breadth-first search, starting with the initial state."""
    level, visited = {MacroState(system.initial())}, set[MacroState]()
    while level:
        yield level
        visited |= level
        level = {after for state in level for after in steps(system, state, late)} - visited


def steps(system: System, state: MacroState, late: int) -> Iterator[MacroState]:
    """Yield every state that one macro step can lead to."""
    for action in system.candidates(state.world):
        in_flight = list(state.world.messages)
        if action.message is not None and action.consumes:
            in_flight.remove(action.message)
        result = _apply(system, state.world, action, in_flight)
        if result is not None:
            global_state, sent = GlobalState(result[0], tuple(in_flight)), result[1]
            reached = tuple((process, True) for process, _ in action.parts)
            yield from _resolve_pending(
                system, _PartialStep(evolve(state, world=global_state), reached, sent), late
            )


def _resolve_pending(system: System, step: _PartialStep, late: int) -> Iterator[MacroState]:
    if not step.pending:
        yield step.state
        return
    message, *others = step.pending
    rest = evolve(step, pending=tuple(others))
    decided = dict(step.reached).get(message.destination)
    for is_reached in (True, False) if decided is None else (decided,):
        reached = (*step.reached, (message.destination, is_reached))
        after = _deliver(system, rest, message) if is_reached else rest
        yield from _resolve_pending(system, evolve(after, reached=reached), late)
    if step.state.late < late:
        global_state = system.global_state(step.state.world.locals, (*step.state.world.messages, message))
        yield from _resolve_pending(
            system, evolve(rest, state=MacroState(global_state, step.state.late + 1)), late
        )


def _deliver(system: System, step: _PartialStep, message: Message) -> _PartialStep:
    """Take the first enabled action that delivers the message. If there is none, the message is lost."""
    delayed = step.state.world.messages
    with_message = GlobalState(step.state.world.locals, (*delayed, message))
    for action in system.candidates(with_message):
        if action.message != message or message.destination not in {process for process, _ in action.parts}:
            continue
        in_flight = (*delayed, *step.pending, *(() if action.consumes else (message,)))
        result = _apply(system, with_message, action, in_flight)
        if result is not None:
            state = evolve(step.state, world=GlobalState(result[0], delayed))
            after = evolve(step, state=state, pending=(*step.pending, *result[1]))
            return after if action.consumes else _deliver(system, after, message)
    return step


def _apply(
    system: System, global_state: GlobalState, action: Action, in_flight: Iterable[Message]
) -> tuple[tuple[Local, ...], tuple[Message, ...]] | None:
    """Return the local states after an action, and the messages it adds to the network."""
    stepped = system.step(global_state, action)
    if stepped is None or stepped[1]:
        return None
    sent: list[Message] = []
    for part in system.parts(global_state, action):
        assert part.outcome is not None
        for message in part.outcome.sends:
            if system.network.bag or message not in (*in_flight, *sent):
                sent.append(message)
    return stepped[0].locals, tuple(sent)
