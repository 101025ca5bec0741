"""Symmetry: states that differ in interchangeable names only are counted once, and all else stays."""

from typing import Any

import manifest
import pytest
from attrs import evolve
from engines import built

from seatrial.checker.search.compiled import search as compiled
from seatrial.core.catalogue import find_scenario
from seatrial.core.errors import WrongUsage
from seatrial.core.process import Outcome, ProcessId
from seatrial.core.property import Shape, always
from seatrial.core.scenario import Hunt
from seatrial.core.system import Action, ActionKind, System, World

OUTCOMES = manifest.read()
HUNTS = [
    pytest.param(hunt, id=name, marks=[pytest.mark.deep] * (OUTCOMES[f"raft {name}"]["states"] > 10_000))
    for hunt in find_scenario("raft").hunts
    for name in [hunt.mutant.name]
    if hunt.late is None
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
def test_symmetry_keeps_verdict_and_depth(name: str, parameters: dict[str, int | None]) -> None:
    """With renamed worlds counted once there are fewer states, as deep, with the same verdict."""
    system, stated = built(name, **parameters)
    all_of_them = compiled.search(system, stated)
    canonical = compiled.search(system, stated, symmetric=True)
    assert all_of_them.verdict == canonical.verdict
    assert all_of_them.depth == canonical.depth
    assert sorted(all_of_them.witnesses) == sorted(canonical.witnesses)
    assert all_of_them.states > canonical.states


def distances(system: System) -> dict[World, int]:
    """Return each reachable world, and in how many steps it is reached, in the order of discovery."""
    known = {system.initial(): 0}
    worlds = [system.initial()]
    for world in worlds:  # the list grows while it is gone through
        for _, after, beyond in system.actions(world):
            if not beyond and after not in known:
                known[after] = known[world] + 1
                worlds.append(after)
    return known


def orbits(system: System) -> int:
    """Count the reachable worlds up to renaming, one by one, with every permutation written out."""
    from seatrial.checker.search.compiled.symmetry import renamings  # noqa: PLC0415  # only here

    place = {process: number for number, process in enumerate(system.processes)}

    def image(world: Any, renaming: Any) -> Any:
        local_states = list(world.locals)
        for process, local in zip(system.processes, world.locals, strict=True):
            local_states[place[renaming.process(process)]] = renaming.of(local)
        return system.world(tuple(local_states), tuple(renaming.of(message) for message in world.messages))

    names = renamings(system, symmetric=True)
    seen = distances(system)
    classes = set()
    for world in seen:
        images = frozenset(image(world, renaming) for renaming in names)
        assert images <= seen.keys(), (
            "a renaming leads out of the reachable worlds: the ids are not interchangeable"
        )
        classes.add(images)
    return len(classes)


def test_symmetry_counts_orbits() -> None:
    """The states under symmetry are the classes of worlds that renamings make of each other."""
    system, stated = built("raft", terms=1, requests=1)
    assert orbits(system) == compiled.search(system, stated, symmetric=True).states


@pytest.mark.parametrize("hunt", HUNTS)
def test_symmetry_keeps_the_length_of_traces(hunt: Hunt) -> None:
    """A mutant is killed in as many steps as without."""
    system, stated = built("raft", hunt.mutant.name)
    killer = [one for one in stated if one.name == hunt.killed_by]
    result = compiled.search(system, killer, symmetric=True)
    assert result.violation is not None
    assert OUTCOMES[f"raft {hunt.mutant.name}"]["depth"] == len(result.violation.actions)


def test_symmetry_refuses_a_property_that_is_not_symmetric() -> None:
    """A property that speaks of one server by name is refused with a sentence."""
    from seatrial.model.raft.state import Server  # noqa: PLC0415  # only here

    @always(Shape.ONE, Server, cites="")
    def n1_never_leads(server: Server) -> str | None:
        """The first server never leads."""
        return "n1 leads" if server.id == "n1" and server.leads() else None

    system, _ = built("raft")
    with pytest.raises(WrongUsage, match="n1-never-leads tells interchangeable ids or values apart"):
        compiled.search(system, [n1_never_leads], symmetric=True)


def test_the_first_state_is_renamed_too() -> None:
    """Here the violation is in a renaming of the first state, so no new state would show it."""
    a, b = ProcessId("a"), ProcessId("b")

    @always(Shape.ALL, int, cites="")
    def a_has_the_token(tokens: tuple[int, ...]) -> str | None:
        """The first process has the token."""
        return None if tokens[0] else "b has it"

    swap = ActionKind("swap", "the token is passed", (Action("swap", ((a, "flip"), (b, "flip"))),))
    system = System((a, b), (1, 0), lambda _, has, __: Outcome(1 - has), (swap,), symmetries=((a, b),))
    assert compiled.search(system, [a_has_the_token]).violation is not None
    with pytest.raises(WrongUsage, match="a-has-the-token tells interchangeable ids or values apart"):
        compiled.search(system, [a_has_the_token], symmetric=True)


def test_symmetry_needs_something_to_rename() -> None:
    """A system without interchangeable ids cannot be searched under symmetry."""
    system, stated = built("raft")
    with pytest.raises(WrongUsage, match="no interchangeable ids"):
        compiled.search(evolve(system, symmetries=()), stated, symmetric=True)


def test_orbits_are_told_only_of_a_symmetric_beginning() -> None:
    """Where one server is down from the start, the canonical states stand for some that are not reachable."""
    system, stated = built("raft", down=1, requests=1)
    assert compiled.search(system, stated, symmetric=True).stands_for is None
    system, stated = built("raft", requests=1)
    canonical = compiled.search(system, stated, symmetric=True)
    assert compiled.search(system, stated).states == canonical.stands_for
