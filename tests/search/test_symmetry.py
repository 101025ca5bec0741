"""Symmetry reduction merges states that differ only in interchangeable ids, and preserves the result."""

from collections import namedtuple
from typing import Any

import manifest
import pytest
from attrs import evolve
from engine_oracles import build_from_catalogue

from seatrial.checker.check import check
from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.compiled.symmetry import Renaming
from seatrial.checker.search.engines import Engine
from seatrial.core.errors import WrongUsage
from seatrial.core.process import Outcome, ProcessId
from seatrial.core.property import Shape, always
from seatrial.core.scenario import MutationTest
from seatrial.core.system import Action, ActionKind, GlobalState, System
from seatrial.registry.catalogue import find_scenario

pytestmark = pytest.mark.slow

OUTCOMES = manifest.read()
MUTATIONS = [
    pytest.param(mutation, id=name, marks=[pytest.mark.deep] * (OUTCOMES[f"raft {name}"]["states"] > 10_000))
    for mutation in find_scenario("raft").mutation_tests
    for name in [mutation.mutant.name]
    if mutation.late is None
]


@pytest.mark.parametrize(
    ("name", "parameters"),
    [
        ("raft", {}),
        ("raft", {"servers": 2, "crashes": 1}),
        ("raft-election", {}),
        ("raft-faults", {"servers": 2}),
    ],
)
def test_symmetry_preserves_verdict_and_depth(name: str, parameters: dict[str, int | None]) -> None:
    system, properties = build_from_catalogue(name, **parameters)
    full = compiled.search(system, properties)
    canonical = compiled.search(system, properties, symmetric=True)
    assert full.verdict == canonical.verdict
    assert full.depth == canonical.depth
    assert sorted(full.witnesses) == sorted(canonical.witnesses)
    assert full.states > canonical.states


def distances(system: System) -> dict[GlobalState, int]:
    """Return each reachable state's distance from the initial state, in order of discovery."""
    distance = {system.initial(): 0}
    queue = [system.initial()]
    for state in queue:  # the list grows during iteration
        for _, after, exceeded in system.actions(state):
            if not exceeded and after not in distance:
                distance[after] = distance[state] + 1
                queue.append(after)
    return distance


def count_orbits(system: System) -> int:
    """Count the reachable states up to symmetry, by applying every permutation to every state."""
    from seatrial.checker.search.compiled.symmetry import renamings  # noqa: PLC0415  # only here

    index_of = {process: index for index, process in enumerate(system.processes)}

    def image(state: Any, renaming: Any) -> Any:
        local_states = list(state.locals)
        for process, local in zip(system.processes, state.locals, strict=True):
            local_states[index_of[renaming.process(process)]] = renaming.of(local)
        return system.global_state(
            tuple(local_states), tuple(renaming.of(message) for message in state.messages)
        )

    permutations = renamings(system, symmetric=True)
    reachable = distances(system)
    orbits = set()
    for state in reachable:
        images = frozenset(image(state, renaming) for renaming in permutations)
        assert images <= reachable.keys(), "a permuted state is unreachable: the ids are not interchangeable"
        orbits.add(images)
    return len(orbits)


def test_symmetry_counts_orbits() -> None:
    system, properties = build_from_catalogue("raft", terms=1, requests=1)
    assert count_orbits(system) == compiled.search(system, properties, symmetric=True).states


@pytest.mark.parametrize("mutation", MUTATIONS)
def test_symmetry_preserves_trace_length(mutation: MutationTest) -> None:
    system, properties = build_from_catalogue("raft", mutation.mutant.name)
    killer = [prop for prop in properties if prop.name == mutation.killed_by]
    result = compiled.search(system, killer, symmetric=True)
    assert result.violation is not None
    assert OUTCOMES[f"raft {mutation.mutant.name}"]["depth"] == len(result.violation.actions)


def test_asymmetric_property_is_rejected() -> None:
    from seatrial.model.raft.state import Server  # noqa: PLC0415  # only here

    @always(Shape.ONE, Server, cites="")
    def n1_never_leads(server: Server) -> str | None:
        """The first server never leads."""
        return "n1 leads" if server.id == "n1" and server.leads() else None

    system, _ = build_from_catalogue("raft")
    with pytest.raises(WrongUsage, match="n1-never-leads distinguishes interchangeable ids or values"):
        compiled.search(system, [n1_never_leads], symmetric=True)


def test_initial_state_is_checked_for_symmetry() -> None:
    """The violating state is a permutation of the initial state, so it is never found as a new state."""
    a, b = ProcessId("a"), ProcessId("b")

    @always(Shape.ALL, int, cites="")
    def a_has_the_token(tokens: tuple[int, ...]) -> str | None:
        """The first process has the token."""
        return None if tokens[0] else "b has it"

    swap = ActionKind("swap", "the token is passed", (Action("swap", ((a, "flip"), (b, "flip"))),))
    system = System((a, b), (1, 0), lambda _, has, __: Outcome(1 - has), (swap,), symmetries=((a, b),))
    assert compiled.search(system, [a_has_the_token]).violation is not None
    with pytest.raises(WrongUsage, match="a-has-the-token distinguishes interchangeable ids or values"):
        compiled.search(system, [a_has_the_token], symmetric=True)


def test_symmetry_needs_interchangeable_ids() -> None:
    system, properties = build_from_catalogue("raft")
    with pytest.raises(WrongUsage, match="no interchangeable ids"):
        compiled.search(evolve(system, symmetries=()), properties, symmetric=True)


def test_unreduced_count_needs_a_symmetric_initial_state() -> None:
    """If one server starts down, the canonical states also represent unreachable states."""
    system, properties = build_from_catalogue("raft", down=1, requests=1)
    assert compiled.search(system, properties, symmetric=True).unreduced_states is None
    system, properties = build_from_catalogue("raft", requests=1)
    canonical = compiled.search(system, properties, symmetric=True)
    assert compiled.search(system, properties).states == canonical.unreduced_states


def test_a_renamed_named_tuple_keeps_its_class():
    """Properties read the fields of such values by name, as those of the clients of raft-clients."""
    vote = namedtuple("vote", ["voter", "term"])  # noqa: PYI024
    renamed = Renaming({(str, "n1"): "n2"}).of((vote("n1", 3),))
    assert ("n2", 3) == (renamed[0].voter, renamed[0].term)


@pytest.mark.parametrize("engine", [Engine(symmetric=True), Engine(workers=2)], ids=["symmetry", "workers"])
def test_an_option_that_a_quotient_rules_out_is_refused(engine):
    option = "--symmetry" if engine.symmetric else "--workers"
    with pytest.raises(WrongUsage, match=f"^{option} has no effect"):
        check("raft-partial", property="one-vote-per-term", engine=engine)
