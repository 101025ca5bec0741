"""The examples: each holds, each mutant violates what is named for it, and no state is missed."""

import pkgutil
from importlib import import_module
from typing import Any

import pytest

from seatrial import check, examples
from seatrial.checker.check import check as search
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.core.property import Kind

EXAMPLES = {
    "chain_replication": ({"servers": 2, "writes": 1}, (93, 234), 28611),
    "gossip": ({"nodes": 2, "doubts": 2}, (139, 622), 3401),
    "idempotent_consumer": ({}, (218, 928), 218),
    "leader_lease": ({"until": 1}, (504, 2988), 17748),
    "lease_lock": ({"writes": 1, "leases": 1}, (132, 320), 3388),
    "peterson": ({}, (20, 34), 20),
    "register": ({"replicas": 2, "reads": 1}, (341, 876), 37946),
    "saga": ({}, (266, 1105), 266),
    "ticket_lock": ({}, (124, 228), 124),
    "two_phase_commit": ({}, (378, 1049), 378),
    "work_queue": ({}, (406, 1987), 406),
}
"""Small parameters of each, its states and transitions then, and its states by default."""


def scenario_of(name: str) -> Any:
    return getattr(import_module(f"seatrial.examples.{name}"), name)


def test_all_are_here() -> None:
    """A new example is tested, too."""
    assert list(EXAMPLES) == [one.name for one in pkgutil.iter_modules(examples.__path__)]


@pytest.mark.parametrize("name", EXAMPLES)
def test_it_holds(name: str) -> None:
    """Every property holds in every state, and every witness is seen."""
    assert EXAMPLES[name][2] == check(scenario_of(name)).result.states


@pytest.mark.parametrize("name", EXAMPLES)
def test_no_state_is_missed(name: str) -> None:
    """Both engines find the states and transitions that tests/oracle confirms."""
    small, counted, _ = EXAMPLES[name]
    for engine in (Engine(), Engine(REFERENCE)):
        result = search(scenario_of(name), small, engine=engine).result
        assert counted == (result.states, result.transitions)


MUTANTS = [
    pytest.param(name, mutant, violated, id=f"{name}-{mutant.__name__}")
    for name in EXAMPLES
    for mutant, violated in import_module(f"seatrial.examples.{name}").MUTANTS.items()
]


@pytest.mark.parametrize(("name", "mutant", "violated"), MUTANTS)
def test_what_is_said_can_fail(name: str, mutant: type, violated: Any) -> None:
    """A mutant overrides one method, or one field, and violates the property; `check` tells the run."""
    report = check(scenario_of(name), mutant=mutant, violates=violated)
    with pytest.raises(AssertionError) as told:
        check(scenario_of(name), mutant=mutant)
    assert report.trace is not None
    assert mutant.__name__ in str(told.value)
    assert f"\n {len(report.trace.actions):2}. " in str(told.value)


def test_every_property_can_fail() -> None:
    """Each property of each example is violated by one of its mutants."""
    for name in EXAMPLES:
        stated = {one.says for one in scenario_of(name).statements if one.when is not Kind.SOMETIMES}
        assert stated == set(import_module(f"seatrial.examples.{name}").MUTANTS.values()), name
