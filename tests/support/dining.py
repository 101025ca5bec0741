"""The dining philosophers as a user-defined model, loaded as ``dining:scenario``.

With two philosophers, either no fork is held, or p1 or p2 holds f1 or both forks: 5 states, 6 transitions,
depth 2. If both take their left fork first, they can deadlock.
"""

from collections.abc import Mapping
from typing import Any

from attrs import evolve, frozen

from seatrial.core.parameter import Parameter
from seatrial.core.process import Event, Local, Outcome, ProcessId
from seatrial.core.property import PropertyResult, Shape, always, each_step, sometimes
from seatrial.core.rule import rule
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, ActionKind, System


@frozen
class Philosopher:
    id: ProcessId
    holds: frozenset[ProcessId] = frozenset()


@frozen
class Fork:
    id: ProcessId
    held_by: ProcessId | None = None


@frozen
class Take:
    """A philosopher takes a fork."""

    fork: ProcessId


@frozen
class TakenBy:
    """The fork's side of `Take`, in the same step."""

    philosopher: ProcessId


@frozen
class PutBack:
    """Having eaten, a philosopher puts both forks back."""


@frozen
class Manners:
    """The protocol for picking up forks."""

    @rule(cites="Dijkstra, EWD 310")
    def first(self, left: ProcessId, right: ProcessId) -> ProcessId:
        """The fork with the lower number is taken first."""
        return min(left, right)

    @rule(cites="Dijkstra, EWD 310")
    def is_free(self, held_by: ProcessId | None) -> bool:
        """What is in another's hand is not taken."""
        return held_by is None


class LeftFirst(Manners):
    """Everybody takes the left fork first."""

    def first(self, left: ProcessId, right: ProcessId) -> ProcessId:
        return left


class Grabs(Manners):
    def is_free(self, held_by: ProcessId | None) -> bool:
        return True


class JustAsGood(Manners):
    """The rule is written in another way, and says the same."""

    def first(self, left: ProcessId, right: ProcessId) -> ProcessId:
        return min({left, right})


class TwoMistakes(Manners):
    """Wrong in two ways."""

    def first(self, left: ProcessId, right: ProcessId) -> ProcessId:
        return left

    def is_free(self, held_by: ProcessId | None) -> bool:
        return True


class NoMistake(Manners):
    """Overrides no rule."""


def build(parameters: Mapping[str, Any], protocol: type[Manners] | None) -> System:
    """Build a table of philosophers."""
    manners, seats = (protocol or Manners)(), parameters["seats"]
    people = [ProcessId(f"p{seat}") for seat in range(1, seats + 1)]
    forks = [ProcessId(f"f{seat}") for seat in range(1, seats + 1)]
    forks_of = {person: (forks[seat], forks[(seat + 1) % seats]) for seat, person in enumerate(people)}

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        match event:
            case Take(fork):
                wanted = (
                    {*forks_of[process]} - local.holds if local.holds else {manners.first(*forks_of[process])}
                )
                return Outcome(evolve(local, holds=local.holds | {fork})) if fork in wanted else None
            case TakenBy(philosopher):
                return Outcome(evolve(local, held_by=philosopher)) if manners.is_free(local.held_by) else None
            case PutBack() if isinstance(local, Fork):
                return Outcome(evolve(local, held_by=None))
            case PutBack():
                return Outcome(evolve(local, holds=frozenset())) if len(local.holds) == 2 else None
        raise AssertionError(event)

    takes = tuple(
        Action("take", ((person, Take(fork)), (fork, TakenBy(person))), description=f"{person} takes {fork}")
        for person in people
        for fork in forks_of[person]
    )
    eats = tuple(
        Action(
            "eat",
            ((person, PutBack()), *((fork, PutBack()) for fork in forks_of[person])),
            description=f"{person} eats",
        )
        for person in people
    )
    return System(
        processes=(*people, *forks),
        initial_locals=(*map(Philosopher, people), *map(Fork, forks)),
        react=react,
        kinds=(ActionKind("take", "one takes a fork", takes), ActionKind("eat", "one eats", eats)),
    )


@always(Shape.PAIR, Philosopher, cites="Dijkstra, EWD 310")
def no_fork_in_two_hands(a: Philosopher, b: Philosopher) -> PropertyResult:
    """No two philosophers hold the same fork."""
    shared = a.holds & b.holds
    return f"{a.id} and {b.id} both hold {' and '.join(sorted(shared))}" if shared else None


@each_step(Fork, cites="good manners")
def no_fork_is_snatched(before: Fork, after: Fork) -> PropertyResult:
    """A fork goes from hand to hand by way of the table only."""
    if before.held_by is None or after.held_by is None:
        return None
    return f"{after.held_by} snatched {after.id} from {before.held_by}"


@sometimes(Shape.ONE, Philosopher)
def somebody_eats(philosopher: Philosopher) -> PropertyResult:
    """Somebody has both forks."""
    return f"{philosopher.id} eats" if len(philosopher.holds) == 2 else None


@sometimes(Shape.ALL, Philosopher)
def everybody_eats(philosophers: tuple[Philosopher, ...]) -> PropertyResult:
    """Everybody has two forks, at the same time."""
    return "everybody eats" if all(len(philosopher.holds) == 2 for philosopher in philosophers) else None


scenario = Scenario(
    name="dining",
    summary="Philosophers dine at a round table, with a fork between any two.",
    parameters=(Parameter("seats", "philosophers at the table", 2, minimum=2, maximum=5),),
    build=build,
    properties=(no_fork_in_two_hands, no_fork_is_snatched, somebody_eats, everybody_eats),
    protocol=Manners,
    never=("everybody-eats",),
)
