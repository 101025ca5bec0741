"""Compare the model of Ongaro's specification with TLC's state counts and an independent transcription.

The counts come from TLC 2.15, run on ``raft.tla`` as of 2024 without the history variables. The bounds are
the CONSTRAINT. The counts with symmetry use permutations of servers and values as the SYMMETRY set.
"""

from collections import Counter
from collections.abc import Mapping
from random import Random

import ongaro_oracle as transcription
import pytest

from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.verdict import Verdict
from seatrial.core.process import Message
from seatrial.core.system import GlobalState, System
from seatrial.model.ongaro.group import OngaroBounds, ongaro_group
from seatrial.model.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.scenarios.ongaro.scenario import ONGARO

pytestmark = pytest.mark.slow

Bounds = tuple[int, int, int, int, int, int, int]
"""Servers, terms, entries, values, in_flight, copies, restarts."""

TLC_COUNTS: Mapping[Bounds, int] = {
    (1, 2, 1, 1, 1, 1, 1): 17,
    (1, 3, 2, 2, 2, 2, 1): 2_300,
    (2, 2, 0, 1, 2, 2, 1): 11_853,
    (2, 2, 1, 1, 1, 1, 0): 710,
    (2, 2, 1, 1, 1, 1, 1): 1_645,
    (2, 2, 1, 1, 2, 1, 1): 13_479,
    (2, 2, 1, 1, 2, 2, 1): 22_231,
    (2, 2, 1, 2, 2, 2, 0): 10_976,
    (2, 2, 2, 2, 1, 1, 0): 2_678,
    (2, 2, 2, 2, 1, 1, 1): 5_133,
    (2, 3, 1, 1, 1, 1, 0): 3_982,
    (2, 3, 1, 1, 1, 1, 1): 18_575,
    (2, 3, 1, 1, 2, 1, 0): 70_071,
    (2, 3, 2, 2, 2, 2, 0): 982_031,
    (3, 2, 0, 1, 1, 1, 0): 268_430,
    (3, 2, 0, 1, 1, 1, 1): 617_361,
    (3, 2, 1, 1, 1, 1, 0): 1_196_381,
    (3, 2, 1, 1, 1, 1, 1): 1_931_973,
}

TLC_COUNTS_WITH_SYMMETRY: Mapping[Bounds, int] = {
    (2, 2, 1, 1, 1, 1, 0): 360,
    (2, 2, 1, 2, 2, 2, 0): 3_726,
    (2, 2, 2, 2, 1, 1, 1): 1_617,
    (2, 3, 1, 1, 1, 1, 1): 9_313,
    (3, 2, 1, 1, 1, 1, 0): 199_722,
}

SMALL_BOUNDS: tuple[Bounds, ...] = (
    (1, 3, 2, 2, 2, 2, 1),
    (2, 2, 1, 1, 1, 1, 1),
    (2, 2, 2, 2, 1, 1, 0),
)


def build_system(bounds: Bounds) -> System:
    return ongaro_group(OngaroBounds(*bounds))


def to_tla_message(message: Message) -> transcription.Message:
    """Convert a message to its TLA+ representation."""
    envelope = {"msource": message.source, "mdest": message.destination}
    match message.payload:
        case RequestVote(term, last_log_index, last_log_term):
            fields = {"mlastLogIndex": last_log_index, "mlastLogTerm": last_log_term}
        case RequestVoteResponse(term, vote_granted):
            fields = {"mvoteGranted": vote_granted}
        case AppendEntries(term, prev_log_index, prev_log_term, entries, leader_commit):
            fields = {
                "mprevLogIndex": prev_log_index,
                "mprevLogTerm": prev_log_term,
                "mentries": tuple((entry.term, entry.value) for entry in entries),
                "mcommitIndex": leader_commit,
            }
        case AppendEntriesResponse(term, success, match_index):
            fields = {"msuccess": success, "mmatchIndex": match_index}
    return transcription.record(mtype=type(message.payload).__name__, mterm=term, **envelope, **fields)


def to_tla_state(state: GlobalState) -> transcription.State:
    """Convert a state to its TLA+ representation, in which each variable is indexed by server."""
    servers = {server.id: server for server in state.locals}
    durable = {i: server.durable for i, server in servers.items()}
    volatile = {i: server.volatile for i, server in servers.items()}
    return {
        "messages": dict(Counter(map(to_tla_message, state.messages))),
        "currentTerm": {i: durable[i].current_term for i in servers},
        "state": {i: str(volatile[i].role) for i in servers},
        "votedFor": {i: durable[i].voted_for for i in servers},
        "votesResponded": {i: set(volatile[i].votes_responded) for i in servers},
        "votesGranted": {i: set(volatile[i].votes_granted) for i in servers},
        "nextIndex": {i: {j: volatile[i].progress_of(j).next_index for j in servers} for i in servers},
        "matchIndex": {i: {j: volatile[i].progress_of(j).match_index for j in servers} for i in servers},
        "log": {i: tuple((entry.term, entry.value) for entry in durable[i].log) for i in servers},
        "commitIndex": {i: volatile[i].commit_index for i in servers},
    }


def reachable(system: System) -> set[GlobalState]:
    seen = frontier = {system.initial()}
    while frontier:
        successors = {
            successor
            for state in frontier
            for _, successor, exceeded in system.actions(state)
            if not exceeded
        }
        frontier = successors - seen
        seen = seen | frontier
    return seen


@pytest.mark.parametrize(
    "bounds",
    [
        pytest.param(bounds, id=str(bounds), marks=[pytest.mark.deep] * (states > 300_000))
        for bounds, states in TLC_COUNTS.items()
    ],
)
def test_state_count_matches_tlc(bounds: Bounds) -> None:
    result = compiled.search(build_system(bounds), ONGARO.properties)
    assert (result.verdict, result.states) == (Verdict.HOLDS, TLC_COUNTS[bounds])


@pytest.mark.parametrize("bounds", TLC_COUNTS_WITH_SYMMETRY, ids=str)
def test_state_count_matches_tlc_with_symmetry(bounds: Bounds) -> None:
    result = compiled.search(build_system(bounds), ONGARO.properties, symmetric=True)
    assert (result.verdict, result.states) == (Verdict.HOLDS, TLC_COUNTS_WITH_SYMMETRY[bounds])


@pytest.mark.parametrize("bounds", SMALL_BOUNDS, ids=str)
def test_reachable_states_match_the_transcription(bounds: Bounds) -> None:
    names = ("servers", "terms", "entries", "values", "in_flight", "copies", "restarts")
    expected = transcription.reachable(**dict(zip(names, bounds, strict=True)))
    assert {
        transcription.to_hashable(to_tla_state(state)) for state in reachable(build_system(bounds))
    } == expected


WEIGHTS = {"time-out": 0.03, "restart": 0.01, "drop": 0.03, "duplicate": 0.1}
"""Random-walk weights of the action kinds that undo progress. All other kinds have weight 1."""


LARGE_BOUNDS = OngaroBounds(servers=3, terms=5, entries=3, values=2, in_flight=4, copies=2, restarts=1)
"""Too large to search exhaustively."""


def walk(system: System, random: Random) -> set[str]:
    """Compare successors with the transcription along a random walk. Return the action kinds taken."""
    state, kinds = system.initial(), set()
    for _ in range(200):
        steps = [
            (action.kind, successor) for action, successor, exceeded in system.actions(state) if not exceeded
        ]
        expected = {
            transcription.to_hashable(successor)
            for successor in transcription.next_states(to_tla_state(state), ["v1", "v2"], restarts=True)
            if transcription.is_within(
                successor,
                LARGE_BOUNDS.terms,
                LARGE_BOUNDS.entries,
                LARGE_BOUNDS.in_flight,
                LARGE_BOUNDS.copies,
            )
        }
        assert {transcription.to_hashable(to_tla_state(successor)) for _, successor in steps} == expected
        moves = [(kind, successor) for kind, successor in steps if successor != state]
        if not moves:
            break  # every server is a follower in the last term
        kind, state = random.choices(moves, [WEIGHTS.get(kind, 1.0) for kind, _ in moves])[0]
        kinds.add(kind)
    return kinds


@pytest.mark.deep
def test_successors_match_the_transcription_on_random_walks() -> None:
    system = ongaro_group(LARGE_BOUNDS)
    taken = set().union(*(walk(system, Random(seed)) for seed in range(6)))  # noqa: S311  # not cryptographic
    assert taken == {kind.name for kind in system.kinds}
