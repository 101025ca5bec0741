"""A property of Raft's steps reuses the view of a state, unless that could change its result."""

from functools import cache
from itertools import permutations
from unittest.mock import patch

import pytest
from attrs import evolve

from seatrial import WrongUsage
from seatrial.checker.case import make_case
from seatrial.checker.view_property import ViewCheck
from seatrial.core.system import GlobalState
from seatrial.model.raft.state import Server
from seatrial.properties.raft.view import RaftView


@cache
def samples():
    """Return the processes of two Raft servers, and their first few dozen states."""
    system = make_case("raft", {"servers": 2}).system
    states = [system.initial()]
    for state in states:
        states += {
            after: None for _, after, pruned in system.actions(state) if not (pruned or after in states)
        }
        if len(states) > 40:
            break
    return system.processes, states


def view_of(local_states):
    return RaftView.of((), [*map(RaftView.project, local_states)])


def terms_never_fall(before, after):
    return all(old.term <= new.term for old, new in zip(before.servers, after.servers, strict=True))


def test_each_view_is_built_once():
    processes, states = samples()
    distinct = list(dict.fromkeys(state.locals for state in states))[:10]
    steps = list(permutations(distinct, 2))
    expected = [terms_never_fall(*map(view_of, step)) for step in steps]
    check = ViewCheck(terms_never_fall, RaftView, processes)
    with patch.object(RaftView, "of", wraps=RaftView.of) as build:
        check.probe(distinct[0])
        assert expected == [check(*step) is None for step in steps]
    assert {False, True} == {*expected}
    assert len(distinct) == build.call_count


def test_states_that_differ_only_in_their_messages_have_their_own_views():
    processes, states = samples()
    busy = next(state for state in states if state.messages)
    quiet = GlobalState(busy.locals)
    check = ViewCheck(
        lambda before, after: len(after.in_flight) <= len(before.in_flight), RaftView, processes
    )
    assert check(quiet, busy) is not None
    assert check(busy, quiet) is None


def reads_progress_or_compares(before, after):
    if before.leader is None:
        return len(after.leader.next_index) > 0
    return before.servers == after.servers


def is_leader(local):
    return isinstance(local, Server) and local.leads()


def with_lower_next_index(leader):
    progress = leader.volatile.progress
    lower = type(progress)(evolve(peer, next_index=peer.next_index - 1) for peer in progress)
    return evolve(leader, volatile=evolve(leader.volatile, progress=lower))


def test_an_earlier_read_of_the_progress_does_not_change_a_comparison():
    processes, states = samples()
    first = next(state.locals for state in states if view_of(state.locals).leader)
    second = tuple(with_lower_next_index(local) if is_leader(local) else local for local in first)
    check = ViewCheck(reads_progress_or_compares, RaftView, processes)
    assert check(states[0].locals, first) is None
    with pytest.raises(WrongUsage, match="has taken two views that differ there for equal"):
        check(first, second)
