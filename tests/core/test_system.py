"""System semantics: global states, the order of candidate actions, and the effect of a step."""

import subprocess
import sys
from pathlib import Path

import pytest
from attrs import evolve, frozen
from raft_helpers import N1, N2, N3, action_by_prefix, play
from toys import ANNA, BERT, Add, Count, Holder, Pass, Token, count, counters, passing

from seatrial.core import process
from seatrial.core.network import Network
from seatrial.core.process import Bound, Event, Message, Outcome, ProcessId
from seatrial.core.system import Action, ActionKind, GlobalState, System
from seatrial.model.raft.group import RaftBounds, raft_group

C1, C2 = ProcessId("c1"), ProcessId("c2")
ALL_FAULTS = RaftBounds(
    servers=2, terms=1, requests=1, crashes=1, losses=1, duplicates=1, cuts=1, in_flight=2, copies=2
)


def reachable_states(system: System, limit: int = 400) -> list[GlobalState]:
    """Return reachable states in breadth-first order, stopping at the level that reaches `limit`."""
    states = {system.initial(): None}
    level = list(states)
    while level and len(states) < limit:
        steps = (step for state in level for step in system.actions(state))
        level = [successor for _, successor, exceeded in steps if not exceeded and successor not in states]
        states |= dict.fromkeys(level)
    return list(states)


def joint_action(*parts: tuple[ProcessId, Event]) -> Action:
    return Action("together", parts, description="several events together")


# Global states


def test_initial_state_has_no_messages() -> None:
    assert GlobalState((Holder(has_token=True), Holder(has_token=False)), ()) == passing().initial()


def test_states_are_compared_by_value() -> None:
    system = raft_group(RaftBounds(terms=1, requests=0))
    first = play(system, "n1 times out", "n2 times out")
    second = play(system, "n2 times out", "n1 times out")
    assert first == second
    assert hash(first) == hash(second)


# Candidate actions


def test_candidates_include_disabled_actions() -> None:
    system = passing()
    assert [str(action) for action in system.candidates(system.initial())] == [
        "Anna passes the token",
        "Bert passes the token",
    ]
    assert [str(action) for action, _, _ in system.actions(system.initial())] == ["Anna passes the token"]


def test_identical_messages_give_one_candidate() -> None:
    system = passing(keeps=True, network=Network(bag=True))
    state = play(system, "Anna passes", "Anna passes")
    assert len(state.messages) == 2
    assert [str(action) for action in system.candidates(state)] == [
        "Bert receives the token",
        "Anna passes the token",
        "Bert passes the token",
    ]


def test_action_kind_can_skip_messages() -> None:
    def to_anna(message: Message) -> Action | None:
        return Action("to Anna", (), message) if message.destination == ANNA else None

    system = evolve(passing(), kinds=(ActionKind("to Anna", "", for_message=to_anna),))
    state = GlobalState(system.initial_locals, (Message(ANNA, BERT, Token()), Message(BERT, ANNA, Token())))
    assert [Message(BERT, ANNA, Token())] == [action.message for action in system.candidates(state)]


def test_faults_are_ordered_last() -> None:
    """This order keeps unnecessary faults out of traces."""
    kinds = [kind.name for kind in raft_group(ALL_FAULTS).kinds]
    assert kinds == [
        *("deliver", "send", "request", "time-out", "restart"),
        *("heal", "duplicate", "lose", "crash", "cut"),
    ]


def test_faults_and_recoveries_require_a_budget() -> None:
    kinds = [kind.name for kind in raft_group(RaftBounds()).kinds]
    assert kinds == ["deliver", "send", "request", "time-out"]


def test_candidates_are_ordered_by_kind_then_message() -> None:
    system = raft_group(ALL_FAULTS)
    kinds = [kind.name for kind in system.kinds]
    for state in reachable_states(system):
        candidates = list(system.candidates(state))
        indices = [kinds.index(action.kind) for action in candidates]
        assert sorted(indices) == indices
        delivered = [action.message for action in candidates if action.kind == "deliver"]
        assert list(dict.fromkeys(state.messages)) == delivered


@pytest.mark.slow
def test_candidates_and_their_descriptions_are_unique() -> None:
    system = raft_group(ALL_FAULTS)
    for state in reachable_states(system):
        candidates = list(system.candidates(state))
        assert len(candidates) == len(set(candidates))
        assert len(candidates) == len({str(action) for action in candidates})


def test_description_does_not_affect_action_equality() -> None:
    tick, tock = (Action("tick", ((C1, Add()),), description=text) for text in ("it ticks", "it tocks"))
    assert str(tick) == "it ticks"
    assert tick == tock


# Steps


def test_step_updates_the_local_state_and_sends_messages() -> None:
    system = passing()
    state = play(system, "Anna passes")
    without_token = Holder(has_token=False)
    assert GlobalState((without_token, without_token), (Message(ANNA, BERT, Token()),)) == state


def test_delivery_consumes_the_message() -> None:
    assert GlobalState((Holder(has_token=False), Holder(has_token=True))) == play(
        passing(), "Anna passes", "Bert receives"
    )


def test_non_consuming_action_leaves_the_message_in_flight() -> None:
    system = passing()
    state = play(system, "Anna passes")
    delivery = action_by_prefix(system, state, "Bert receives")
    result = system.step(state, evolve(delivery, consumes=False))
    assert result is not None
    assert state.messages == result[0].messages


def test_unhandled_event_disables_the_action() -> None:
    system = passing()
    action = Action("pass", ((BERT, Pass()),))
    assert system.step(system.initial(), action) is None
    assert (
        system.disabled_reason(system.initial(), action) == "Bert does not accept Pass in its current state"
    )


def test_delivery_is_disabled_unless_the_message_is_in_flight() -> None:
    system = passing()
    delivery = action_by_prefix(system, play(system, "Anna passes"), "Bert receives")
    assert system.step(system.initial(), delivery) is None
    assert system.disabled_reason(system.initial(), delivery) == (
        "the message is not in flight: the token from Anna to Bert"
    )


def test_joint_action_updates_all_processes_in_one_step() -> None:
    system = counters(5, 5)
    result = system.step(system.initial(), joint_action((C1, Add(2)), (C2, Add(3))))
    assert result == (GlobalState((Count(2), Count(3))), ())


@pytest.mark.parametrize("first", [C1, C2])
def test_joint_action_is_disabled_if_any_event_is(first: ProcessId) -> None:
    second = C2 if first == C1 else C1
    system = counters(5, 5)
    disabled = Add(1, most=0)
    for parts in (((first, Add()), (second, disabled)), ((first, disabled), (second, Add()))):
        action = joint_action(*parts)
        pid = parts[[event for _, event in parts].index(disabled)][0]
        assert system.step(system.initial(), action) is None
        assert f"{pid} does not accept Add in its current state" == system.disabled_reason(
            system.initial(), action
        )


def test_joint_action_applies_events_of_one_process_in_order() -> None:
    system = counters(5)
    add_one, add_two = Add(1, most=1), Add(2, most=3)
    assert system.step(system.initial(), joint_action((C1, add_one), (C1, add_two))) == (
        GlobalState((Count(3),)),
        (),
    )
    assert system.step(system.initial(), joint_action((C1, add_two), (C1, add_one))) is None


def test_joint_action_is_explained_using_intermediate_states() -> None:
    system = counters(5)
    action = joint_action((C1, Add(5)), (C1, Add(1, most=5)))
    assert system.step(system.initial(), action) is None
    assert system.disabled_reason(system.initial(), action) is not None


def test_joint_action_sends_the_messages_of_all_processes() -> None:
    system = evolve(passing(), initial_locals=(Holder(has_token=True), Holder(has_token=True)))
    result = system.step(system.initial(), joint_action((ANNA, Pass()), (BERT, Pass())))
    assert result is not None
    assert (Message(ANNA, BERT, Token()), Message(BERT, ANNA, Token())) == result[0].messages


def test_step_returns_the_successor_and_exceeded_bounds() -> None:
    small = Bound("small", 1, Count, lambda local: local.number)
    tiny = Bound("tiny", 0, Count, lambda local: local.number)
    system = counters(None, bounds=[small, tiny])
    add_two = Action("add", ((C1, Add(2)),))
    assert system.step(system.initial(), add_two) == (GlobalState((Count(2),)), ("small", "tiny"))
    assert system.disabled_reason(system.initial(), add_two) is None


def test_step_reports_exceeded_network_capacity() -> None:
    system = passing(keeps=True, network=Network(bag=True, capacity=1))
    state = play(system, "Anna passes")
    result = system.step(state, action_by_prefix(system, state, "Anna passes"))
    assert result is not None
    assert result[1] == ("in-flight",)


def test_react_is_memoized() -> None:
    calls = []

    def spy(process: ProcessId, local: Count, event: Event) -> Outcome | None:
        calls.append((process, local, event))
        return count(process, local, event)

    system = evolve(counters(2, 2), react=spy)
    for state in reachable_states(system):
        list(system.actions(state))
    assert len(calls) == len(set(calls)) == 6


@pytest.mark.slow
def test_step_and_actions_agree_with_the_disabled_reason() -> None:
    """An action has a successor iff it has no reason to be disabled, and `actions` yields exactly those."""
    system = raft_group(ALL_FAULTS)
    disabled = 0
    for state in reachable_states(system):
        expected = []
        for action in system.candidates(state):
            result = system.step(state, action)
            assert (result is None) == (system.disabled_reason(state, action) is not None)
            if result is None:
                disabled += 1
            else:
                expected.append((action, *result))
        assert expected == list(system.actions(state))
    assert disabled > 0


def test_unknown_process_raises() -> None:
    with pytest.raises(KeyError, match="c9"):
        counters(1).step(counters(1).initial(), joint_action((ProcessId("c9"), Add())))


@frozen
class Unhashable:
    """An invalid local state."""

    values: list[int]


def test_unhashable_local_state_is_rejected() -> None:
    system = System(
        (C1,),
        (Count(),),
        lambda process, local, event: Outcome(Unhashable([])),
        (ActionKind("add", "", (joint_action((C1, Add())),)),),
    )
    with pytest.raises(TypeError, match="unhashable"):
        system.step(system.initial(), joint_action((C1, Add())))


# Determinism


WALK = """
from seatrial.model.raft.group import RaftBounds, raft_group
system = raft_group(RaftBounds(
    terms=3, entries=2, requests=3, crashes=1, losses=2, duplicates=2, cuts=1, in_flight=6, copies=2
))
state = system.initial()
for number in range(120):
    enabled = list(system.actions(state))
    for action, successor, exceeded in enabled:
        print(action.kind, action, exceeded, *successor.messages, sep=" | ")
    within = [successor for _, successor, exceeded in enabled if not exceeded]
    state = within[(7 * number + number // 5) % len(within)]
"""


@pytest.mark.slow
def test_walk_does_not_depend_on_the_hash_seed() -> None:
    outputs = {
        subprocess.run(
            [sys.executable, "-c", WALK],
            env={"PYTHONHASHSEED": seed},
            cwd=Path(__file__).parents[2],
            capture_output=True,
            text=True,
            check=True,
        ).stdout
        for seed in ("0", "1")
    }
    assert len(outputs) == 1
    output = outputs.pop()
    kinds = {line.split(" | ")[0] for line in output.splitlines()}
    assert {kind.name for kind in raft_group(ALL_FAULTS).kinds} == kinds


def test_message_order_does_not_depend_on_send_order() -> None:
    system = raft_group(RaftBounds(terms=1, requests=0))
    state = play(system, "n3 times out", "n1 times out")
    assert [(message.source, message.destination) for message in state.messages] == [
        (N1, N2),
        (N1, N3),
        (N3, N1),
        (N3, N2),
    ]


# Action priorities


def counter_system(*kinds: ActionKind) -> System:
    """Return a system with one counter process and the given action kinds."""
    pid = ProcessId("c1")
    return System((pid,), (Count(),), count, kinds)


def increment_kind(kind: str, limit: int, **priority: bool) -> ActionKind:
    action = Action(kind, ((ProcessId("c1"), Add(1, limit)),), description=kind)
    return ActionKind(kind, kind, (action,), **priority)


def test_patient_action_is_disabled_while_an_urgent_one_is_enabled() -> None:
    system = counter_system(
        increment_kind("arrives", 1, urgent=True),
        increment_kind("ticks", 9),
        increment_kind("times out", 9, waits_for_urgent=True),
    )
    initial = system.initial()
    assert [str(action) for action, _, _ in system.actions(initial)] == ["arrives", "ticks"]
    times_out = system.kinds[2].static[0]
    assert system.step(initial, times_out) is None
    assert system.disabled_reason(initial, times_out) == "it waits for an urgent action"
    later = GlobalState((Count(1),))
    assert [str(action) for action, _, _ in system.actions(later)] == ["ticks", "times out"]
    assert system.step(later, times_out) is not None
    assert system.disabled_reason(later, times_out) is None


def test_urgent_kinds_must_precede_patient_kinds() -> None:
    with pytest.raises(ValueError, match="'arrives' is urgent; list it before those that wait for it"):
        counter_system(
            increment_kind("times out", 9, waits_for_urgent=True), increment_kind("arrives", 1, urgent=True)
        )


def test_evolve_returns_the_same_object_if_nothing_changes() -> None:
    sent = Message(C1, C2, "hello")
    assert process.replace(sent, source=C1, payload="hello") is sent
    assert process.replace(sent, payload="bye") == Message(C1, C2, "bye")
    with pytest.raises(TypeError, match="unknown"):
        process.replace(sent, unknown=1)
