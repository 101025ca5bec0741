"""Compare the engines' state counts with independently obtained counts.

Some counts are published; each system names the specification that it follows. Counts from TLC include
generated states and levels, both of which include the initial state. The other counts come from a naive
search that shares no code with the engines (`engine_oracles` in tests/support).
"""

from collections.abc import Callable
from functools import cache
from itertools import product
from typing import Any

import engine_oracles
import pytest
from attrs import frozen
from systems.jugs import jugs, not_solved
from systems.peterson import PROPERTIES as MUTUAL_EXCLUSION
from systems.peterson import peterson
from systems.transaction_commit import transaction_commit
from systems.two_phase_commit import PROPERTIES as CONSISTENCY
from systems.two_phase_commit import Manager, Resource, two_phase_commit
from toys import (
    Count,
    counters,
    in_flight,
    passing,
    ring,
)

from seatrial.checker.search import reference
from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.reference import search
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.core.network import Network
from seatrial.core.process import Bound
from seatrial.core.property import Property
from seatrial.core.system import GlobalState, System
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.mutants.disks import AckBeforeFsync
from seatrial.model.raft.mutants.votes import QuorumHalf, VoteTwice
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Server
from seatrial.properties.raft.safety import election_safety, leader_completeness

pytestmark = pytest.mark.slow

ENGINES: tuple[Callable[..., Result], ...] = (reference.search, compiled.search)


@frozen
class Known:
    """A system's published state count, its source and, if available, generated states and levels."""

    system: System
    properties: tuple[Property, ...]
    source: str
    states: int
    generated: int | None = None
    levels: int | None = None


KNOWN = {
    "two-phase commit, 3": Known(
        two_phase_commit(3), CONSISTENCY, "tlaplus/Examples, transaction_commit/manifest.json", 288, 1_146, 11
    ),
    "two-phase commit, 5": Known(
        two_phase_commit(5), CONSISTENCY, "stateright/stateright, examples/2pc.rs", 8_832
    ),
    "transaction commit, 3": Known(
        transaction_commit(3), CONSISTENCY, "tlaplus/Examples, transaction_commit/manifest.json", 34, 94, 7
    ),
    "Peterson": Known(
        peterson(), MUTUAL_EXCLUSION, "tlaplus/Examples, locks_auxiliary_vars/manifest.json", 42, 77, 11
    ),
    "jugs": Known(jugs(), (), "TLC on tlaplus/Examples, DieHard.tla, without the invariant", 16, 97, 8),
}

SYMMETRIC = {3: 80, 5: 314, 6: 553}
"""TLC's state counts for two-phase commit with SYMMETRY, by number of resource managers."""


@pytest.mark.parametrize("search", ENGINES, ids=lambda search: search.__module__.split(".")[1])
@pytest.mark.parametrize("known", KNOWN.values(), ids=KNOWN)
def test_published_counts(known: Known, search: Callable[..., Result]) -> None:
    result = search(known.system, known.properties)
    assert (result.verdict, result.states) == (Verdict.HOLDS, known.states)
    assert known.generated in {None, result.transitions + 1}
    assert known.levels in {None, result.depth + 1}


@pytest.mark.parametrize("search", ENGINES, ids=lambda search: search.__module__.split(".")[1])
def test_jugs_are_solved_in_six_steps(search: Callable[..., Result]) -> None:
    result = search(jugs(), (not_solved,))
    assert result.violation is not None
    assert [str(action) for action in result.violation.actions] == [
        "fill the big jug",
        "pour 3 from the big jug into the small one",
        "empty the small jug",
        "pour 2 from the big jug into the small one",
        "fill the big jug",
        "pour 1 from the big jug into the small one",
    ]


def test_two_phase_commit_with_six_resource_managers() -> None:
    """The count comes from a comment at the end of TwoPhase.tla."""
    assert compiled.search(two_phase_commit(6), CONSISTENCY).states == 50_816


@pytest.mark.parametrize("count", [3, 5, pytest.param(6, marks=pytest.mark.deep)])
def test_two_phase_commit_with_symmetry(count: int) -> None:
    result = compiled.search(two_phase_commit(count), CONSISTENCY, symmetric=True)
    assert (result.verdict, result.states) == (Verdict.HOLDS, SYMMETRIC[count])


def sorted_state(state: GlobalState, *, by_all_fields: bool) -> tuple[object, ...]:
    """Return a state with its resource managers sorted, by all their fields or only by `state`."""
    manager: Manager = state.locals[-1]
    resources: tuple[Resource, ...] = state.locals[:-1]
    announced = {message.source for message in state.messages if message.payload == "prepared"}
    rank = ["working", "prepared", "committed", "aborted"]
    keys = [(rank.index(item.state), item.id in manager.prepared, item.id in announced) for item in resources]
    return (manager.state, *sorted(keys, key=None if by_all_fields else lambda item: item[0]))


def count_depth_first(system: System, *, by_all_fields: bool) -> int:
    """Count the states that a depth-first search visits if it identifies them by `sorted_state`."""
    stack = [system.initial()]
    seen = {sorted_state(stack[0], by_all_fields=by_all_fields)}
    while stack:
        for _, after, _ in system.actions(stack.pop()):
            key = sorted_state(after, by_all_fields=by_all_fields)
            if key not in seen:
                seen.add(key)
                stack.append(after)
    return len(seen)


def test_two_phase_commit_with_partial_symmetry() -> None:
    """Stateright publishes 665 for five: it sorts only by `state`, so it counts some states repeatedly.

    Resource managers with equal `state` keep their order even if they differ otherwise, so the count depends
    on the search order. Sorting by all fields gives 314.
    """
    assert count_depth_first(two_phase_commit(5), by_all_fields=False) == 665
    assert count_depth_first(two_phase_commit(5), by_all_fields=True) == SYMMETRIC[5]


@pytest.mark.parametrize(
    "bounds",
    [
        RaftBounds(servers=1, terms=3, entries=3, requests=3),
        RaftBounds(servers=1, terms=2, entries=1, requests=2, crashes=2),
        RaftBounds(servers=2, terms=2, entries=1, requests=2, in_flight=2),
        RaftBounds(servers=2, terms=1, entries=2, requests=2, batch=2, in_flight=2),
        RaftBounds(servers=2, terms=1, crashes=1, losses=1, duplicates=1, cuts=1, in_flight=1),
        RaftBounds(servers=2, terms=1, duplicates=1, losses=1, in_flight=3, copies=2),
        RaftBounds(servers=2, terms=1, requests=0, in_flight=4, copies=None),
        RaftBounds(servers=2, terms=2, entries=1, requests=1, crashes=1, down=1, in_flight=2),
        RaftBounds(servers=3, terms=1, requests=0, cuts=1, in_flight=2),
        RaftBounds(servers=3, terms=2, entries=1, requests=1, down=1, in_flight=2),
        RaftBounds(servers=4, terms=1, entries=0, requests=0, in_flight=3),
    ],
    ids=lambda bounds: f"{bounds.servers} servers, {bounds.terms} terms",
)
def test_raft_counts_match_naive_search(bounds: RaftBounds) -> None:
    system = raft_group(bounds)
    result = search(system, [election_safety])
    assert result.verdict is Verdict.HOLDS
    assert engine_oracles.count_state_space(system) == (result.states, result.transitions)


@pytest.mark.parametrize(
    "system",
    [
        ring(5),
        counters(3, 4, 2),
        counters(None, 2, bounds=[Bound("small", 3, Count, lambda local: local.number)]),
        passing(),
        passing(keeps=True),
        passing(keeps=True, network=Network(bag=True, capacity=4)),
        passing(keeps=True, network=Network(bag=True, copies=3)),
    ],
    ids=["ring", "counters", "bounded", "token", "tokens", "bag", "copies"],
)
def test_toy_counts_match_naive_search(system: System) -> None:
    result = search(system, [in_flight])
    assert engine_oracles.count_state_space(system) == (result.states, result.transitions)


def test_naive_search_depends_on_the_model() -> None:
    assert engine_oracles.count_state_space(counters(2, 3)) == (12, 17)
    assert engine_oracles.count_state_space(counters(2, 2)) != engine_oracles.count_state_space(
        counters(2, 3)
    )


@pytest.mark.parametrize(
    ("protocol", "prop", "bounds", "steps", "states"),
    [
        (QuorumHalf, election_safety, RaftBounds(terms=1, entries=0, requests=0), 2, 19),
        (VoteTwice, election_safety, RaftBounds(terms=1, entries=0, requests=0), 6, 568),
        pytest.param(
            AckBeforeFsync,
            leader_completeness,
            RaftBounds(terms=2, entries=1, requests=1, crashes=1, in_flight=2),
            14,
            22118,
            marks=pytest.mark.deep,
        ),
    ],
    ids=["quorum-half", "vote-twice", "ack-before-fsync"],
)
def test_trace_is_the_shortest(
    protocol: type[Raft], prop: Property, bounds: RaftBounds, steps: int, states: int
) -> None:
    """The naive search finds no shorter counterexample."""
    system, check = raft_group(bounds, protocol), cache(prop.check)

    def is_bad(local_states: dict[Any, Any]) -> bool:
        servers = [local for local in local_states.values() if isinstance(local, Server)]
        return any(check(a, b) is not None for a, b in product(servers, repeat=2))

    result = search(system, [prop])
    assert result.violation is not None
    assert (steps, states) == (len(result.violation.actions), result.states)
    assert steps == engine_oracles.shortest_violation_depth(system, is_bad)
