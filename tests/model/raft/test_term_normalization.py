"""Term normalization renames terms in order, without changing behaviour or the value of any property."""

from collections.abc import Mapping
from functools import cache
from itertools import islice, pairwise
from random import Random

import pytest
from attrs import evolve

from seatrial.checker.search.inspection import Inspector, goal_argument
from seatrial.checker.search.runs import lifted
from seatrial.core.liveness import LivenessProperty
from seatrial.core.property import instances_in, properties_in
from seatrial.core.scenario import Scenario
from seatrial.core.system import GlobalState
from seatrial.model.raft import messages
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.messages import AppendEntries
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Durable, Entry, History, Server, ServerId, Value
from seatrial.model.raft.term_renaming import ENDLESS_TERMS, TERM_FIELDS, describe_difference, normalize
from seatrial.properties.raft import liveness as raft_liveness
from seatrial.properties.raft import reachability
from seatrial.properties.raft import safety as raft_safety
from seatrial.properties.raft import steps as raft_steps
from seatrial.scenarios.raft.liveness_scenarios import LIVENESS_SCENARIOS

pytestmark = pytest.mark.slow

BOUNDS = RaftBounds(
    servers=3, terms=60, entries=3, requests=3, crashes=2, losses=3, duplicates=2, in_flight=5
)

NEEDS_HISTORY = {
    "leader-replaced",
    "entry-committed",
    "committed-on-majority",
    "leader-completeness",
    "state-machine-safety",
}
"""Properties that read the history, and so cannot be checked with normalization."""


def defaults(scenario: Scenario, **overrides: int) -> Mapping[str, int | None]:
    return scenario.complete(overrides)


@cache
def walk(name: str, seed: int) -> list[tuple[GlobalState, int]]:
    """Return a random walk as (state, index of the action taken) pairs."""
    system = SYSTEMS[name]
    random, state, run = Random(seed), system.initial(), []  # noqa: S311  # not cryptographic
    for _ in range(150):
        enabled = [
            (index, result[0])
            for index, action in enumerate(system.candidates(state))
            if (result := system.step(state, action)) is not None and not result[1]
        ]
        if not enabled:
            break
        index, successor = random.choice(enabled)
        run.append((state, index))
        state = successor
    return run


def without_history(state: GlobalState) -> GlobalState:
    """Return the state with every server's history cleared."""
    return GlobalState(
        tuple(
            evolve(local, history=History()) if isinstance(local, Server) else local for local in state.locals
        ),
        state.messages,
    )


NORMALIZED_SCENARIOS = [
    scenario
    for scenario in LIVENESS_SCENARIOS
    if scenario.build(defaults(scenario), scenario.protocol).quotient is not None
]
"""The scenarios that use term normalization."""

SYSTEMS = {"raft": raft_group(BOUNDS)} | {
    " ".join((scenario.name, *(mutation_test.mutant.name for mutation_test in selected))): scenario.build(
        defaults(scenario, terms=20), selected[0].mutant.protocol if selected else scenario.protocol
    )
    for scenario in NORMALIZED_SCENARIOS
    for selected in ((), *((mutation_test,) for mutation_test in scenario.mutation_tests))
}
"""A group with faults, plus each scenario that uses normalization and each of its mutants."""

each_system = pytest.mark.parametrize("name", SYSTEMS)


@each_system
@pytest.mark.parametrize("seed", range(2))
def test_normalization_preserves_transitions(name: str, seed: int) -> None:
    """A state and its canonical form have the same enabled actions and equivalent successors."""
    system = SYSTEMS[name]
    for state, _ in walk(name, seed)[::3]:
        canonical = normalize(state)
        original_steps = [system.step(state, action) for action in system.candidates(state)]
        canonical_steps = [system.step(canonical, action) for action in system.candidates(canonical)]
        assert [step and normalize(step[0]) for step in original_steps] == [
            step and normalize(step[0]) for step in canonical_steps
        ]


@each_system
@pytest.mark.parametrize("seed", range(2))
def test_normalization_preserves_safety_properties(name: str, seed: int) -> None:
    """State and step properties that do not read the history give the same results after normalization.

    For step properties, the successor of the canonical state is not normalized again.
    """
    properties = [
        prop
        for prop in properties_in(raft_safety, raft_steps, reachability)
        if prop.name not in NEEDS_HISTORY
    ]
    inspector, system = Inspector(properties), SYSTEMS[name]
    run = walk(name, seed)
    for (state, index), (successor, _) in pairwise(run):
        expected = [hit.prop.name for hit in inspector.of_state(without_history(state))]
        assert expected == [hit.prop.name for hit in inspector.of_state(normalize(state))]
        canonical = normalize(state)
        result = system.step(canonical, next(islice(system.candidates(canonical), index, None)))
        assert result is not None
        expected = [hit.prop.name for hit in inspector.of_step(state, successor)]
        assert expected == [hit.prop.name for hit in inspector.of_step(canonical, result[0])]


@each_system
@pytest.mark.parametrize("seed", range(2))
def test_normalization_preserves_liveness_goals_and_triggers(name: str, seed: int) -> None:
    liveness = instances_in((raft_liveness,), LivenessProperty)
    assert liveness
    for state, _ in walk(name, seed):
        for prop in liveness:
            views = [goal_argument(prop, variant.locals) for variant in (state, normalize(state))]
            for predicate in (prop.unmet_goal, prop.trigger or prop.unmet_goal):
                original, normalized = map(predicate, views)
                assert (original is None) == (normalized is None)


def test_walks_exercise_nontrivial_normalization() -> None:
    """The walks reach high terms, and states in which normalization is more than a shift."""
    states = [state for seed in range(12) for state, _ in walk("raft", seed)]
    lowest = [min(local.durable.current_term for local in state.locals[:3]) for state in states]
    assert max(lowest) >= 5
    assert any(
        entry.term < low
        for state, low in zip(states, lowest, strict=True)
        for local in state.locals[:3]
        for entry in local.durable.log
    )


def test_walks_reach_normalized_terms_in_every_system() -> None:
    """The exception is the correct protocol with PreVote, whose terms never grow enough."""
    renamed = {
        name
        for name in SYSTEMS
        if any(
            normalize(state) != without_history(state) for seed in range(6) for state, _ in walk(name, seed)
        )
    }
    assert set(SYSTEMS) - renamed == {"raft-partial-prevote"}


def group(*terms: int, log: tuple[Entry, ...] = ()) -> GlobalState:
    servers = [
        Server(ServerId(f"n{number}"), Durable(term, log=log)) for number, term in enumerate(terms, start=1)
    ]
    return GlobalState(tuple(servers))


def test_shifted_terms_are_equivalent() -> None:
    assert normalize(group(4, 6, 5)) == normalize(group(2, 4, 3)) == group(1, 3, 2)
    assert describe_difference(group(2, 4, 3), group(4, 6, 5)) == "every current term + 2"


def test_gaps_between_current_terms_are_preserved() -> None:
    """A server that is two terms behind can start one more election before it catches up."""
    assert normalize(group(2, 4, 4)) != normalize(group(2, 3, 3))


def test_term_zero_is_preserved() -> None:
    """Term 0 is special because it never has a leader."""
    assert normalize(group(0, 1, 1)) == group(0, 1, 1)
    assert normalize(group(0, 0, 0)) != normalize(group(1, 1, 1))


def test_past_terms_preserve_only_their_order() -> None:
    """Terms that no server can enter again are only ever compared."""
    old = (Entry(2, Value("v1")), Entry(5, Value("v2")))
    new = (Entry(1, Value("v1")), Entry(2, Value("v2")))
    assert normalize(group(9, 9, 9, log=old)) == group(3, 3, 3, log=new)


def test_every_term_field_of_a_message_is_normalized() -> None:
    records = [value for value in vars(messages).values() if hasattr(value, "__attrs_attrs__")]
    term_fields = {
        field.name for record in records for field in record.__attrs_attrs__ if "term" in field.name
    }
    assert {field.name for field in AppendEntries.__attrs_attrs__ if "term" in field.name} <= term_fields  # type: ignore[attr-defined]
    assert term_fields <= TERM_FIELDS


def test_normalized_run_is_lifted_to_a_concrete_run() -> None:
    system = evolve(raft_group(evolve(BOUNDS, terms=3)), quotient=ENDLESS_TERMS)
    state, canonical, canonical_actions, concrete_actions = (
        system.initial(),
        normalize(system.initial()),
        [],
        [],
    )
    random = Random(3)  # noqa: S311  # not cryptographic
    for _ in range(80):
        enabled = [
            index
            for index, action in enumerate(system.candidates(canonical))
            if (result := system.step(canonical, action)) is not None and not result[1]
        ]
        index = random.choice(enabled)
        canonical_actions.append(next(islice(system.candidates(canonical), index, None)))
        concrete_actions.append(next(islice(system.candidates(state), index, None)))
        state = system.step(state, concrete_actions[-1])[0]  # type: ignore[index]  # enabled
        canonical = normalize(system.step(canonical, canonical_actions[-1])[0])  # type: ignore[index]  # enabled
        assert normalize(state) == canonical
    assert tuple(concrete_actions) == lifted(system, canonical_actions)
    assert max(server.durable.current_term for server in state.locals[:3]) > 3, (
        "the run must exceed the term bound"
    )


def test_new_election_increments_the_term_by_one() -> None:
    """Normalization assumes that the rules only compare terms and increment the server's own."""
    assert Raft(()).campaign_term(7) == 8
