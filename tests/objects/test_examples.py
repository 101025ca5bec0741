"""The bundled examples hold, their mutants violate the listed properties, and state counts are pinned."""

import pkgutil
from importlib import import_module
from typing import Any

import pytest
from tiers import marks_for

from seatrial import check, examples
from seatrial.checker.check import check as search
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.core.property import PropertyKind

pytestmark = pytest.mark.slow

EXAMPLES = {
    "chain_replication": ({"servers": 2, "writes": 1}, (93, 234), 28611),
    "gossip": ({"nodes": 2, "doubts": 2}, (139, 622), 3401),
    "idempotent_consumer": ({}, (218, 928), 218),
    "leader_lease": ({"until": 1}, (504, 2988), 17748),
    "lease_lock": ({"writes": 1, "leases": 1}, (132, 320), 3388),
    "linearizable_register": ({"replicas": 2, "reads": 1}, (2285, 6071), 78798),
    "paxos": ({"acceptors": 2}, (1032, 3576), 202816),
    "peterson": ({}, (20, 34), 20),
    "primary_backup": ({"operations": 1}, (1584, 3379), 11954),
    "register": ({"replicas": 2, "reads": 1}, (341, 876), 37946),
    "saga": ({}, (266, 1105), 266),
    "ticket_lock": ({}, (124, 228), 124),
    "two_phase_commit": ({}, (378, 1049), 378),
    "work_queue": ({}, (406, 1987), 406),
}
"""Per example: small parameters, (states, transitions) with them, and states with the defaults."""


def load_scenario(name: str) -> Any:
    return getattr(import_module(f"seatrial.examples.{name}"), name)


def test_every_example_is_listed() -> None:
    modules = pkgutil.iter_modules(examples.__path__)
    assert list(EXAMPLES) == [module.name for module in modules if not module.ispkg]


def marks_of(name: str) -> list[pytest.MarkDecorator]:
    """Return the tier of an example at its default size. Python models are slower than built-in ones."""
    return marks_for(EXAMPLES[name][2])


@pytest.mark.parametrize("name", [pytest.param(name, marks=marks_of(name)) for name in EXAMPLES])
def test_example_holds(name: str) -> None:
    """Every property holds and every witness is reached."""
    assert EXAMPLES[name][2] == check(load_scenario(name)).result.states


@pytest.mark.parametrize(
    "name",
    [pytest.param(name, marks=marks_for(counts[0])) for name, (_, counts, _) in EXAMPLES.items()],
)
def test_state_and_transition_counts(name: str) -> None:
    """Both engines find the pinned counts. tests/oracle independently confirms those that it can run."""
    parameters, counts, _ = EXAMPLES[name]
    for engine in (Engine(), Engine(REFERENCE)):
        result = search(load_scenario(name), parameters, engine=engine).result
        assert counts == (result.states, result.transitions)


MUTANTS = [
    pytest.param(name, mutant, violated, id=f"{name}-{mutant.__name__}", marks=marks_of(name))
    for name in EXAMPLES
    for mutant, violated in import_module(f"seatrial.examples.{name}").MUTANTS.items()
]


@pytest.mark.parametrize(("name", "mutant", "violated"), MUTANTS)
def test_mutant_violates_its_property(name: str, mutant: type, violated: Any) -> None:
    trace = check(load_scenario(name), mutant=mutant, violates=violated).trace
    assert trace is not None
    assert trace.property.startswith(violated.__name__.replace("_", "-"))


def test_failure_names_the_mutant_and_lists_the_steps() -> None:
    mutant, violated = next(iter(import_module("seatrial.examples.work_queue").MUTANTS.items()))
    report = check(load_scenario("work_queue"), mutant=mutant, violates=violated)
    with pytest.raises(AssertionError) as excinfo:
        check(load_scenario("work_queue"), mutant=mutant)
    assert mutant.__name__ in str(excinfo.value)
    assert f"\n {len(report.trace.actions):2}. " in str(excinfo.value)


def test_every_property_is_violated_by_a_mutant() -> None:
    for name in EXAMPLES:
        predicates = {
            prop.function
            for prop in load_scenario(name).definitions
            if prop.when is not PropertyKind.SOMETIMES
        }
        assert predicates == set(import_module(f"seatrial.examples.{name}").MUTANTS.values()), name
