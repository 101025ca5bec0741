"""A property of Raft is skipped only in states that look the same to it.

The oracle calls the same function on a fresh view of every state.
"""

# ruff: noqa: S311  # seeded runs

from copy import copy
from functools import cache
from itertools import pairwise
from operator import attrgetter
from random import Random
from unittest.mock import patch

import pytest

from seatrial import CheckFailed, check
from seatrial.checker.case import make_case
from seatrial.checker.view_property import ViewCheck
from seatrial.properties.raft.view import RaftView

pytestmark = [pytest.mark.slow, pytest.mark.stages("states", "random-runs")]


@cache
def walked_states():
    system = make_case("raft", {"servers": 2, "crashes": 1}).system
    random = Random(0)
    states = []
    for _ in range(12):
        state = system.initial()
        for _ in range(25):
            states.append(state.locals)
            successors = [after for _, after, pruned in system.actions(state) if not pruned]
            state = random.choice(successors or [state])
    return system.processes, list(dict.fromkeys(states))


def samples():
    """Return the processes of two servers, and the local states and new views along some random runs."""
    processes, states = walked_states()
    return processes, [(state, RaftView.of((), [*map(RaftView.project, state)])) for state in states]


@pytest.mark.parametrize(
    "read",
    [
        *map(attrgetter, ("role", "term", "vote", "log", "committed", "is_up", "next_index", "match_index")),
        repr,
        lambda server: copy(server).term,
        lambda server: server.is_leader and server.log,
    ],
)
def test_every_way_of_reading_a_server_is_seen(read):
    processes, pairs = samples()
    values = [repr([*map(read, view.servers)]) for _, view in pairs]
    first = values[0]
    memoized = ViewCheck(lambda cluster: repr([*map(read, cluster.servers)]) == first, RaftView, processes)
    assert len({*values}) > 1
    assert [value == first for value in values] == [memoized(state) is None for state, _ in pairs]


def terms_never_fall(before, after):
    return all(old.term <= new.term for old, new in zip(before.servers, after.servers, strict=True))


def no_server_changes(before, after):
    return before.servers == after.servers


@pytest.mark.parametrize("function", [terms_never_fall, no_server_changes])
def test_a_property_of_steps_sees_both_states(function):
    processes, pairs = samples()
    steps = [*zip(pairs, pairs, strict=True), *pairwise(pairs)]
    memoized = ViewCheck(function, RaftView, processes)
    for state, _ in pairs:
        memoized.probe(state)
    expected = [function(before, after) for (_, before), (_, after) in steps]
    assert {False, True} == {*expected}
    assert expected == [memoized(before, after) is None for (before, _), (after, _) in steps]


def test_only_states_with_other_terms_are_probed():
    processes, pairs = samples()
    memoized = ViewCheck(terms_never_fall, RaftView, processes)
    with patch.object(RaftView, "of", wraps=RaftView.of) as build:
        for state, _ in pairs:
            memoized.probe(state)
    assert len({tuple(server.term for server in view.servers) for _, view in pairs}) == build.call_count


def second_term_commits_nothing(before, after):
    """It reads further fields only in later states."""
    return all(
        new.term < 2 or not new.is_leader or new.commit_index == old.commit_index
        for old, new in zip(before.servers, after.servers, strict=True)
    )


def every_step_of_a_leader_shows(before, after):
    """It fails only for a step that changes no field that it reads."""
    return not before.leaders or repr(before) != repr(after)


@pytest.mark.parametrize("function", [second_term_commits_nothing, every_step_of_a_leader_shows])
def test_a_search_finds_the_same_trace_without_the_memo(function):
    def trace_id():
        with pytest.raises(CheckFailed, match=function.__name__.replace("_", "-")) as failure:
            check("raft", servers=2, properties=[function])
        return failure.value.trace.id

    with_memo = trace_id()
    with (
        patch("seatrial.checker.read_memo.ReadMemo.has_passed", return_value=False),
        patch("seatrial.checker.read_memo.ReadMemo.mark_used"),
    ):
        assert trace_id() == with_memo
