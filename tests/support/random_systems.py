"""Randomly generated scenarios for differential testing of the engines.

They exercise symmetry, faults, joint actions, actions in which a process takes part twice, set and multiset
networks, and bounds. Each has a mutant. A seeded scenario can be loaded by name:
``seatrial check random_systems:seed_17 --mutant other``.
"""

from collections.abc import Iterator, Mapping
from functools import cache
from itertools import product
from random import Random
from typing import Any, ClassVar

from attrs import evolve, frozen
from hypothesis import strategies as st

from seatrial.core.faults import ENVIRONMENT, Carry, Cut, Environment, Heal, Spend, budget
from seatrial.core.faults import react as react_environment
from seatrial.core.liveness import Fairness, LivenessProperty, TemporalOperator
from seatrial.core.network import Network
from seatrial.core.process import Bound, Message, Outcome, ProcessId, Receive
from seatrial.core.property import Property, PropertyKind, Shape
from seatrial.core.rule import mutant_of, rule
from seatrial.core.scenario import MutationTest, Scenario
from seatrial.core.system import Action, ActionKind, System


@frozen(cache_hash=True)
class State:
    """A local state: a number and, if the scenario tracks it, the sender of the last message."""

    number: int
    friend: ProcessId | None = None


@frozen(cache_hash=True)
class Poke:
    """A local event that carries a number."""

    number: int


@frozen(cache_hash=True)
class Word:
    """A message payload that carries a number."""

    number: int


@frozen
class Answer:
    """A reaction: the process's next number, and the (source, destination, payload) triples it sends.

    An address is "itself", "friend", or a group index, which means all other members of that group.
    """

    number: int
    sends: tuple[tuple[str, str | int, Word], ...] = ()


GROUPS = ((1,), (2,), (3,), (1, 1), (2, 1), (1, 1, 1), (2, 2))
"""The possible group sizes. Processes in the same group are symmetric."""

NUMBERS = 5
EVENTS = (Poke(0), Poke(1), Word(0), Word(1))
FAULTS = {"duplicate": "duplicates", "lose": "losses", "crash": "crashes", "cut": "cuts"}


class Protocol:
    """A protocol whose only rule looks up a random table."""

    table: ClassVar[Mapping[Any, Answer | None]]

    @rule(cites="nobody")
    def answer(self, group: int, number: int, event: Poke | Word) -> Answer | None:
        """How a process reacts is what was drawn for its group, its number and the event."""
        return self.table[group, number, event]


def scenario_of(random: Random, name: str = "drawn") -> Scenario:
    """Generate a scenario with a protocol, a mutant named ``other``, and properties of every kind."""
    groups = _groups(random.choice(GROUPS))
    refusal_rate, remembers = random.choice((0.1, 0.1, 0.6)), random.random() < 0.3
    keys = list(product(range(len(groups)), range(NUMBERS), EVENTS))

    def draw_table(keys: list[Any]) -> dict[Any, Answer | None]:
        return {
            key: None if random.random() < refusal_rate else _answer(random, len(groups), key[1])
            for key in keys
        }

    table, changed = draw_table(keys), draw_table(random.sample(keys, 3))
    correct = type("Correct", (Protocol,), {"table": table})

    def answer(self: Any, group: int, number: int, event: Poke | Word) -> Answer | None:
        key = group, number, event
        return changed[key] if key in changed else self.table[key]

    mutant = mutant_of(type("Other", (correct,), {"answer": answer}), name="other", correct=correct)
    system = _system(random, groups)

    def build(_: Any, protocol: type | None) -> System:
        return evolve(system, react=_react(groups, (protocol or correct)(), remembers=remembers))

    properties = tuple(_property(random, shape) for shape in Shape if random.random() < 0.5)
    return Scenario(
        name,
        "What was drawn.",
        (),
        build,
        properties or (_property(random, Shape.ONE),),
        liveness=tuple(_liveness(random, when, system) for when in TemporalOperator),
        mutation_tests=(MutationTest(mutant, "", {}),),
        protocol=correct,
    )


@cache
def seeded(seed: int) -> Scenario:
    """Return the scenario of a seed."""
    return scenario_of(Random(seed), f"seed-{seed}")  # noqa: S311  # not used for security


def __getattr__(name: str) -> Scenario:
    """Resolve names such as ``seed_17``, so that traces of seeded scenarios can be replayed."""
    if not name.startswith("seed_"):
        raise AttributeError(name)
    return seeded(int(name.removeprefix("seed_")))


def scenarios() -> st.SearchStrategy[Scenario]:
    """Return a Hypothesis strategy for scenarios that supports shrinking."""
    return st.randoms(use_true_random=False).map(scenario_of)


Groups = tuple[tuple[ProcessId, ...], ...]


def _groups(sizes: tuple[int, ...]) -> Groups:
    numbers = iter(range(sum(sizes)))
    return tuple(tuple(ProcessId(f"p{next(numbers)}") for _ in range(size)) for size in sizes)


def _answer(random: Random, groups: int, number: int) -> Answer:
    senders, receivers = ("itself", "itself", "friend"), ("itself", "friend", *range(groups), *range(groups))
    sends = tuple(
        (random.choice(senders), random.choice(receivers), Word(random.randrange(2)))
        for _ in range(random.choice((0, 1, 1, 2)))
    )
    return Answer(random.choice((0, number + 1, number + 1, number + 2)) % NUMBERS, sends)


def _react(groups: Groups, rules: Any, *, remembers: bool) -> Any:
    """Return a reaction function that applies the protocol's rule and the standard fault environment."""
    group_of = {process: number for number, group in enumerate(groups) for process in group}

    def react(process: ProcessId, local: Any, event: Any) -> Outcome | None:
        if process == ENVIRONMENT:
            return react_environment(local, event)
        received = event.message if isinstance(event, Receive) else None
        answer = rules.answer(group_of[process], local.number, received.payload if received else event)
        if answer is None:
            return None
        friend = received.source if received else local.friend

        def resolve(role: str | int) -> tuple[ProcessId, ...]:
            if isinstance(role, int):
                return tuple(member for member in groups[role] if member != process)
            return (process,) if role == "itself" else (friend,) if friend else ()

        sends = tuple(
            Message(source, destination, word)
            for sender, receiver, word in answer.sends
            for source in resolve(sender)
            for destination in resolve(receiver)
        )
        return Outcome(State(answer.number, friend if remembers else None), sends)

    return react


def _system(random: Random, groups: Groups) -> System:
    """Generate a system without its reaction function."""
    ids = tuple(process for group in groups for process in group)
    budgets = {kind: random.randrange(3) for kind in FAULTS if random.random() < 0.3}
    bag = random.random() < 0.5
    kinds = [kind for kind in _kinds(ids, budgets) if kind.name == "poke" or random.random() < 0.8]
    random.shuffle(kinds)
    # A prefix of the kinds has high priority, and a disjoint suffix has low priority.
    cut_points = range(len(kinds) + 1)
    urgent, patient = sorted(random.choices(cut_points, k=2)) if random.random() < 0.3 else (0, len(kinds))
    group_states = [State(random.choice((0, 0, 0, 1))) for _ in groups]
    initial = tuple(state for state, group in zip(group_states, groups, strict=True) for _ in group)
    # Fewer processes allow larger bounds.
    highest, capacity = random.choice(((2, 1), (3, 2), (4, 3)) if len(ids) < 3 else ((2, 1), (2, 2), (3, 1)))
    return System(
        processes=(*ids, ENVIRONMENT) if budgets else ids,
        initial_locals=(*initial, Environment()) if budgets else initial,
        react=lambda *_: None,
        kinds=tuple(
            evolve(kind, urgent=index < urgent, waits_for_urgent=index >= patient)
            for index, kind in enumerate(kinds)
        ),
        network=Network(
            bag, capacity if bag or len(ids) > 1 else None, random.choice((None, 1, 2)) if bag else None
        ),
        bounds=(
            Bound("low", highest, State, lambda state: int(state.number)),
            *(budget(FAULTS[kind], limit) for kind, limit in budgets.items()),
        ),
        symmetries=tuple(group for group in groups if len(group) > 1),
    )


def _kinds(ids: tuple[ProcessId, ...], budgets: Mapping[str, int]) -> Iterator[ActionKind]:
    """Yield the action kinds, including one for each fault that has a budget."""

    def static(name: str, actions: Mapping[str, Any]) -> ActionKind:
        named = (Action(name, parts, description=f"{name} {label}") for label, parts in actions.items())
        return ActionKind(name, name, tuple(named))

    def per_message(
        name: str, *, costs: bool = False, consumes: bool = True, arrives: bool = True
    ) -> ActionKind:
        def make(message: Message) -> Action | None:
            if not arrives and message.source == message.destination:
                return None
            link = frozenset((message.source, message.destination))
            carried = ((ENVIRONMENT, Carry(link)),) if budgets and arrives else ()
            spent = ((ENVIRONMENT, Spend(FAULTS[name])),) if costs else ()
            received = ((message.destination, Receive(message)),) if arrives else ()
            return Action(name, (*carried, *spent, *received), message, consumes, f"{name} {message}")

        return ActionKind(name, name, for_message=make)

    links = {f"{a}-{b}": frozenset((a, b)) for a in ids for b in ids if a < b}
    yield static("poke", {f"{process} {n}": ((process, Poke(n)),) for process in ids for n in range(2)})
    yield per_message("deliver")
    yield static("joint", {f"{a} and {b}": ((a, Poke(0)), (b, Poke(1))) for a in ids for b in ids})
    if "duplicate" in budgets:
        yield per_message("duplicate", costs=True, consumes=False)
    if "lose" in budgets:
        yield per_message("lose", costs=True, arrives=False)
    if "crash" in budgets:
        yield static(
            "crash", {process: ((ENVIRONMENT, Spend("crashes")), (process, Poke(0))) for process in ids}
        )
    if "cut" in budgets:
        yield static("heal", {name: ((ENVIRONMENT, Heal(link)),) for name, link in links.items()})
        yield static("cut", {name: ((ENVIRONMENT, Cut(link)),) for name, link in links.items()})


def _property(random: Random, shape: Shape) -> Property:
    """Generate a safety property or a witness that matches a random pair of numbers."""
    numbers = random.choice((0, 2, 3, 3, 4, 4)), random.randrange(NUMBERS)

    def check(*arguments: Any) -> str | None:
        if shape is Shape.MESSAGE:
            found = (arguments[0].payload.number, numbers[1])
        elif shape is Shape.ALL:
            found = (sum(local.number for local in arguments[0]), numbers[1])
        else:
            found = tuple(local.number for local in arguments) + (numbers[1],) * (2 - len(arguments))
        return f"{shape.value}: {found}" if found == numbers else None

    safety_kind = PropertyKind.STEP if shape is Shape.STEP else PropertyKind.ALWAYS
    kind = safety_kind if random.random() < 0.35 else PropertyKind.SOMETIMES
    of = Word if shape is Shape.MESSAGE else State
    projection = (lambda local: State(local.number)) if random.random() < 0.5 else None
    itself = shape is Shape.PAIR and random.random() < 0.5
    return Property(f"{shape.value}-{kind.value}", "", "", kind, shape, of, check, projection, itself)


def _liveness(random: Random, when: TemporalOperator, system: System) -> LivenessProperty:
    """Generate a liveness property whose goal is that some process has a given number."""
    goal, trigger = random.randrange(NUMBERS), random.randrange(NUMBERS)
    kinds = [kind.name for kind in system.kinds]
    weak = tuple(kind for kind in kinds if random.random() < 0.3)
    strong = tuple(kind for kind in kinds if kind not in weak and random.random() < 0.1)

    def unmet(states: tuple[State, ...]) -> str | None:
        return None if any(state.number == goal for state in states) else f"nobody is at {goal}"

    def triggered(states: tuple[State, ...]) -> str | None:
        return f"one is at {trigger}" if any(state.number == trigger for state in states) else None

    fairness = Fairness("drawn", weak, strong)
    return LivenessProperty(when.value.replace(" ", "-"), "", "", when, State, fairness, unmet, triggered)
