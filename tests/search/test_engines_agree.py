"""The compiled and reference engines give identical results, including the trace."""

from collections.abc import Iterator

import manifest
import pytest
from engine_oracles import build_from_catalogue, comparable
from tiers import marks_for
from toys import ANNA, BERT, PEOPLE, Count, Tick, below, one_inside, ticket_lock

from seatrial.checker.fuzzing.plan import Plan, Strategy
from seatrial.checker.fuzzing.walks import walk
from seatrial.checker.search import reference
from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.search.verdict import Verdict
from seatrial.core.process import Event, Outcome, Passed, ProcessId
from seatrial.core.system import Action, ActionKind, System
from seatrial.registry.catalogue import find_scenario

pytestmark = pytest.mark.slow

OUTCOMES = manifest.read()
SLOW_STATES = 3_000
DEEP_STATES = 200_000
"""The largest state space that the reference engine searches in each tier."""

SMALL: list[tuple[str, str | None, dict[str, int | None]]] = [
    ("raft", None, {"requests": 0}),
    ("raft-faults", None, {"servers": 2}),
    ("raft-partition", None, {"servers": 2}),
    ("raft", None, {"servers": 1, "crashes": 2, "entries": 2}),
    ("raft", None, {"servers": 2, "in_flight": 2, "copies": 2, "crashes": 1}),
    ("ongaro", None, {"servers": 2, "in_flight": 2, "copies": 2, "entries": 0, "restarts": 0}),
    ("raft", "quorum-half", {}),
    ("raft", "vote-twice", {}),
    ("kubernetes-writes", None, {"deaths": 1, "returns": 0, "give-ups": 1, "revisions": 1}),
    ("kubernetes-two-schedulers", None, {"nodes": 1, "pods": 2}),
    ("kubernetes-proxy", None, {"revisions": 6, "requests": 1}),
    ("kubernetes-on-raft", None, {"terms": 1, "crashes": 0}),
]
"""Cases that differ in their network, faults, kinds of action or verdict. The engines know no model."""


@pytest.mark.parametrize(("name", "mutant", "parameters"), SMALL)
def test_agree_at_small_bounds(name: str, mutant: str | None, parameters: dict[str, int | None]) -> None:
    system, properties = build_from_catalogue(name, mutant, **parameters)
    expected = comparable(reference.search(system, properties))
    assert expected["stop"] is None
    for workers in (1, 2):
        assert expected == comparable(compiled.search(system, properties, workers=workers))


@pytest.mark.parametrize("honest", [True, False])
def test_agree_on_joint_actions(*, honest: bool) -> None:
    """In a ticket lock, a thread's step depends on the shared memory, and vice versa."""
    system = ticket_lock(3, 4, honest=honest)
    expected = comparable(reference.search(system, [one_inside]))
    assert expected["verdict"] is (Verdict.HOLDS if honest else Verdict.VIOLATED)
    for workers in (1, 2):
        assert expected == comparable(compiled.search(system, [one_inside], workers=workers))
    for strategy in (Strategy.FAILURES, Strategy.KINDS):
        simulation = walk(system, [one_inside], Plan(runs=50, steps=20, strategy=strategy))
        assert (simulation.violation is None) is honest
    assert compiled.search(system, [one_inside], symmetric=True).states < expected["states"]


@pytest.mark.parametrize("passes_at", [{0, 2}, {1, 3}, {0, 1, 3}])
def test_agree_on_a_conditionally_passed_event(passes_at: set[int]) -> None:
    """Anna passes an event to Bert only at some counts. Bert adds 1 if he receives it, and 10 if not."""

    def react(process: ProcessId, local: Count, event: Event) -> Outcome | None:
        if process == BERT:
            return Outcome(Count(local.number + (10 if event is None else 1)))
        outcome = Outcome(Count(local.number + 1), passes=Tick() if local.number in passes_at else None)
        return outcome if local.number < 4 else None

    both = Action("tick", ((ANNA, Tick()), (BERT, Passed())))
    system = System(PEOPLE, (Count(), Count()), react, (ActionKind("tick", "Anna counts", (both,)),))
    last = len(passes_at) + 10 * (4 - len(passes_at))
    for engine in (reference, compiled):
        assert engine.search(system, [below(last)]).verdict is Verdict.VIOLATED
        assert engine.search(system, [below(last + 1)]).verdict is Verdict.HOLDS


def has_no_quotient(name: str) -> bool:
    """Return whether a scenario has no quotient. Only the reference engine supports quotients."""
    scenario = find_scenario(name)
    return scenario.build(scenario.complete({}), None).quotient is None


def searches_to_repeat() -> Iterator[object]:
    """Yield the larger searches, and the first small one of each scenario.

    The other small ones differ only in rules, which both engines call in the same way.
    """
    scenarios = set()
    for key in manifest.searches():
        name = manifest.key_of(*key[:2])
        outcome = OUTCOMES[name]
        if outcome["states"] > DEEP_STATES or not has_no_quotient(key[0]):
            continue
        if outcome["states"] <= SLOW_STATES:
            if key[0] in scenarios:
                continue
            scenarios.add(key[0])
        yield pytest.param(*key, id=name, marks=marks_for(outcome["states"], slow=SLOW_STATES))


@pytest.mark.parametrize(("scenario", "mutant", "killed_by"), [*searches_to_repeat()])
def test_reference_search_agrees_with_the_manifest(
    scenario: str, mutant: str | None, killed_by: str | None
) -> None:
    """The manifest was generated by the compiled engine."""
    report = manifest.search(scenario, mutant, killed_by, Engine(REFERENCE))
    assert OUTCOMES[manifest.key_of(scenario, mutant)] == manifest.outcome_of(report)


@pytest.mark.deep
@pytest.mark.parametrize("workers", [2, 3])
@pytest.mark.parametrize("scenario", ["raft-faults", "raft-partition", "kubernetes-proxy"])
def test_workers_agree_with_the_manifest(scenario: str, workers: int) -> None:
    """Parallel and single-threaded searches agree on large state spaces."""
    report = manifest.search(scenario, engine=Engine(workers=workers))
    assert OUTCOMES[scenario] == manifest.outcome_of(report)


def test_until_stops_both_engines_at_the_same_level() -> None:
    system, properties = build_from_catalogue("raft")
    expected = comparable(reference.search(system, properties, until="entry-committed"))
    assert expected == comparable(compiled.search(system, properties, until="entry-committed"))
