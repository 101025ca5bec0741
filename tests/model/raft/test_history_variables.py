"""A server's history is an auxiliary variable: properties read it, but it never affects behaviour."""

from collections.abc import Iterator
from functools import cache

import pytest
from attrs import evolve
from hypothesis import given
from hypothesis import strategies as st
from raft_helpers import RULES, follower

from seatrial.checker.search.engines import Engine
from seatrial.core.process import Event, Local, Message, Outcome, ProcessId, React
from seatrial.model.raft.events import ElectionTimeout
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.handlers import HANDLERS
from seatrial.model.raft.state import Committed, Entry, History, Server, Value
from seatrial.properties.raft.safety import election_safety

pytestmark = pytest.mark.slow

HandlerInput = tuple[Server, Event]

terms = st.integers(0, 9)
entries = st.builds(Entry, terms, st.sampled_from([Value("v1"), Value("v2"), Value("junk")]))
histories = st.builds(
    History,
    elected=st.lists(terms, max_size=3).map(tuple),
    committed=st.lists(st.builds(Committed, st.integers(1, 3), entries, terms), max_size=3).map(tuple),
)

HISTORIES = (
    History(),
    History(elected=(1, 2)),
    History(elected=(9,), committed=(Committed(1, Entry(9, Value("junk")), 9),)),
    History(committed=tuple(Committed(index, Entry(1, Value("v1")), 1) for index in (1, 2))),
)

SMALL = (RaftBounds(servers=2, terms=1, entries=1, requests=1, in_flight=2, crashes=1),)
LARGE = (
    RaftBounds(servers=2, terms=2, entries=2, requests=2, in_flight=2),
    RaftBounds(terms=1, entries=1, requests=1, in_flight=2, crashes=1),
)
each_size = pytest.mark.parametrize("searches", [SMALL, LARGE], ids=["small", "large"])


def without_history(outcome: Outcome | None) -> tuple[Server, tuple[Message, ...]] | None:
    """Return the outcome's local state and messages, with the history cleared."""
    return None if outcome is None else (evolve(outcome.local, history=History()), outcome.sends)


def reads_history(react: React, server: Server, event: Event, history: History) -> bool:
    """Return whether replacing the server's history changes its response to the event."""
    changed = evolve(server, history=history)
    return without_history(react(server.id, server, event)) != without_history(
        react(server.id, changed, event)
    )


def correct_react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
    return HANDLERS[type(event)](RULES, local, event)


@cache
def reachable_inputs(searches: tuple[RaftBounds, ...]) -> tuple[HandlerInput, ...]:
    """Return every (server state, event) pair that these searches evaluate."""
    seen: dict[HandlerInput, None] = {}
    for bounds in searches:
        system = raft_group(bounds)
        react = system.react

        def spy(process: ProcessId, local: Local, event: Event, react: React = react) -> Outcome | None:
            if isinstance(local, Server):
                seen[local, event] = None
            return react(process, local, event)

        Engine().search(evolve(system, react=spy), [election_safety])
    return tuple(seen)


def histories_in(pairs: tuple[HandlerInput, ...]) -> Iterator[History]:
    yield from dict.fromkeys(server.history for server, _ in pairs)


def test_searches_cover_many_inputs_and_histories() -> None:
    assert len(reachable_inputs(LARGE)) > 2000
    assert len(list(histories_in(reachable_inputs(LARGE)))) > 10


@each_size
@pytest.mark.parametrize("history", HISTORIES, ids=["empty", "elected", "both", "committed"])
def test_history_does_not_affect_behaviour(searches: tuple[RaftBounds, ...], history: History) -> None:
    readers = [
        (server, event)
        for server, event in reachable_inputs(searches)
        if reads_history(correct_react, server, event, history)
    ]
    assert readers == []


@each_size
@given(index=st.integers(0), history=histories)
def test_generated_history_does_not_affect_behaviour(
    searches: tuple[RaftBounds, ...], index: int, history: History
) -> None:
    inputs = reachable_inputs(searches)
    server, event = inputs[index % len(inputs)]
    assert not reads_history(correct_react, server, event, history)


def test_handler_that_reads_history_is_detected() -> None:
    def react_unless_elected_before(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        return None if local.history.elected else correct_react(process, local, event)

    assert reads_history(react_unless_elected_before, follower(), ElectionTimeout(), History(elected=(1,)))
    assert not reads_history(correct_react, follower(), ElectionTimeout(), History(elected=(1,)))


@each_size
def test_history_is_append_only(searches: tuple[RaftBounds, ...]) -> None:
    for server, event in reachable_inputs(searches):
        outcome = correct_react(server.id, server, event)
        if outcome is not None:
            old, new = server.history, outcome.local.history
            assert old.elected == new.elected[: len(old.elected)]
            assert old.committed == new.committed[: len(old.committed)]
