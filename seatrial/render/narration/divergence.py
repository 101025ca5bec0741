"""Run the correct protocol on a mutant's counterexample, to show where the two diverge."""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence

from seatrial.checker.description.describer import Describer, parts_of
from seatrial.checker.description.views import NONE
from seatrial.checker.monitoring.monitor import RuleMonitor
from seatrial.checker.search.runs import states_of
from seatrial.core.system import Action, GlobalState, System
from seatrial.render.narration.narrative import Difference, Divergence, Flight, Moment, Prevented
from seatrial.support.text import joined, say

DescribedRun = tuple[tuple[Moment, ...], tuple[Flight, ...]]


def divergence_of(  # noqa: PLR0917  # describes two runs
    describer: Describer,
    narrate_run: Callable[[System, Sequence[Action]], DescribedRun],
    correct: System,
    run: Sequence[Action],
    states: Sequence[GlobalState],
    narrated: DescribedRun,
) -> Divergence | None:
    """Replay a mutant's run on the correct protocol, and return where and how the two first differ.

    The replay stops at the first action that the `correct` system cannot take. `states` and `narrated`
    describe the mutant's run. Returns None if the correct protocol passes through the same states.
    """
    correct_states, reason = [correct.initial()], None
    for action in run:
        after = _follow(describer, correct, correct_states[-1], action)
        if isinstance(after, str):
            reason = after
            break
        correct_states.append(after)
    pairs = enumerate(zip(correct_states, states, strict=False))
    at = next((number for number, (expected, actual) in pairs if expected != actual), None)
    if at is None:
        if reason is None:
            return None
        at = len(correct_states)
    moments, flights = narrate_run(correct, run[: len(correct_states) - 1])
    mutated_moments, mutated_flights = narrated
    differences = (
        tuple(_differences(mutated_moments[at], mutated_flights, moments[at], flights))
        if moments[at:]
        else ()
    )
    stopped_at = None if reason is None else len(correct_states)
    return Divergence(at, moments[at:], flights, differences, stopped_at, reason)


def _follow(describer: Describer, correct: System, state: GlobalState, action: Action) -> GlobalState | str:
    """Return the state after an action, or why the correct protocol does not take it."""
    is_in_flight = action.message is None or action.message in state.messages
    if is_in_flight and action not in correct.candidates(state):
        return say("the correct protocol has no such action")
    result = correct.step(state, action)
    if result is None:
        return describer.disabled_reason(correct, state, action) or say("it is not enabled")
    after, exceeded_bounds = result
    return say("it exceeds the bound on {}", exceeded_bounds) if exceeded_bounds else after


def _differences(
    mutated: Moment, mutated_flights: tuple[Flight, ...], correct: Moment, flights: tuple[Flight, ...]
) -> Iterator[Difference]:
    """Yield the fields and sent messages in which two moments differ."""
    for actual, expected in zip(mutated.states, correct.states, strict=True):
        mutated_values, correct_values = actual.values, expected.values
        for name in dict.fromkeys((*correct_values, *mutated_values)):
            if mutated_values.get(name) != correct_values.get(name):
                yield Difference(
                    actual.process, name, mutated_values.get(name, NONE), correct_values.get(name, NONE)
                )
    for state in correct.states:
        mutated_sent = _sent(state.process, mutated, mutated_flights)
        correct_sent = _sent(state.process, correct, flights)
        exclusive = (mutated_sent - correct_sent, correct_sent - mutated_sent)
        if any(exclusive):
            texts = (joined(", ", sorted(sent.elements())) if sent else say("nothing") for sent in exclusive)
            yield Difference(state.process, "sent", *texts)


def _sent(process: str, moment: Moment, flights: tuple[Flight, ...]) -> Counter[str]:
    """Count the messages that a process sent in one step."""
    sent = [flight for flight in flights if flight.id in moment.sent and flight.sender == process]
    return Counter(say("{} to {}", flight.label, flight.destination) for flight in sent)


def prevented_in(
    correct: System, mutated: System, monitor: RuleMonitor, run: Sequence[Action], loop: int
) -> Iterator[Prevented]:
    """Yield the actions that only the correct protocol enables in the states of a mutant's loop, each once.

    A bug that disables an action shows in no step of the trace, only in the rule's result for that action.
    Actions without such a deviation are omitted.
    """
    reported = set[Action]()
    for number, state in enumerate(states_of(mutated, run)[loop:], start=loop):
        enabled = {action for action, _, _ in mutated.actions(state)}
        for action, _, exceeded_bounds in correct.actions(state):
            if exceeded_bounds or action in enabled | reported:
                continue
            parts = parts_of(mutated, state, action, monitor)
            deviations = tuple(dict.fromkeys(deviation for _, in_part in parts for deviation in in_part))
            if deviations:
                reported.add(action)
                yield Prevented(number, str(action), deviations)
