"""Holding properties against states and steps, each asked once for each distinct argument."""

from collections.abc import Iterable, Sequence
from functools import cache
from itertools import pairwise, permutations, repeat
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.search.budget import (
    raise_if_interrupted,
)
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.verdict import Violation
from seatrial.core.errors import Mistake, WrongUsage
from seatrial.core.guard import Refusal, raised
from seatrial.core.liveness import LivenessProperty
from seatrial.core.process import Local, Message
from seatrial.core.property import Kind, Property, Shape
from seatrial.core.system import Action, System, World


@frozen
class Observation:
    """What a property said: how it is violated; or of a witness, how it is reached."""

    stated: Property
    finding: str

    @property
    def is_violation(self) -> bool:
        return not self.stated.is_witness


Observations = tuple[Observation, ...]


class Inspector:
    """Knows which properties range over what, and remembers their answers.

    The many states that differ in their messages only share one answer about their local states.

    Searches pass `refuses`, so that reaching a `Refusal` raises WrongUsage. Without it a refusal is an
    ordinary failure, and a stored trace that ends in one still opens.
    """

    def __init__(self, properties: Sequence[Property], *, refuses: bool = False) -> None:
        self._refuses = refuses
        self._of = {shape: [one for one in properties if one.shape is shape] for shape in Shape}
        self._beside_itself = [one for one in self._of[Shape.PAIR] if one.itself]
        self.asked: set[str] = set()
        """The names of the properties that were asked about something."""
        self._rank = {stated.name: rank for rank, stated in enumerate(properties)}
        self._of_locals = cache(self._look_at_locals)
        self.of_one = cache(self._look_at_one)
        self.of_pair = cache(self._look_at_pair)
        self.of_message = cache(self._look_at_message)
        self.of_local_step = cache(self._look_at_step)

    def of_world(self, world: World) -> Observations:
        """Return what is said of a state, in the order of the properties."""
        said = self._of_locals(world.locals)
        if self._of[Shape.MESSAGE]:
            for message in world.messages:
                said += self.of_message(message)
        return self._in_order(said)

    def of_step(self, before: World, after: World) -> Observations:
        """Return what is said of the processes that a step changes, in the order of the properties."""
        said: Observations = ()
        if self._of[Shape.STEP]:
            for old, new in zip(before.locals, after.locals, strict=True):
                if old is not new and old != new:
                    said += self.of_local_step(old, new)
        return self._in_order(said)

    def of_run(self, system: System, actions: Iterable[Action]) -> Observations:
        """Return what is said anywhere in a run of actions, each of which must be enabled."""
        worlds = states_of(system, actions)
        said = self.of_world(worlds[0])
        for before, after in pairwise(worlds):
            said += (*self.of_step(before, after), *self.of_world(after))
        return said

    def violation_of(self, system: System, actions: Sequence[Action]) -> Violation:
        """Return the violation at the end of a run (of no action: of the initial state)."""
        before, here = [system.initial(), *states_of(system, actions)][-2:]
        said = (*self.of_step(before, here), *self.of_world(here))
        first = next(one for one in said if one.is_violation)
        return Violation(first.stated.name, first.finding, tuple(actions))

    def _look_at_locals(self, local_states: tuple[Local, ...]) -> Observations:
        said: Observations = ()
        if self._of[Shape.ONE] or self._beside_itself:
            for local in local_states:
                said += self.of_one(local)
        if self._of[Shape.PAIR]:
            for a, b in permutations(local_states, 2):
                said += self.of_pair(a, b)
        for stated in self._of[Shape.ALL]:
            said += self.of_all((stated,), local_states)
        return self._in_order(said)

    def _look_at_one(self, local: Local) -> Observations:
        if self._refuses and isinstance(local, Refusal):
            raise_if_interrupted()
            raise WrongUsage(local.error)
        said = self._ask(self._of[Shape.ONE], (local,), local)
        return said + self._ask(self._beside_itself, (local,), local, local)

    def _look_at_pair(self, a: Local, b: Local) -> Observations:
        return self._ask(self._of[Shape.PAIR], (a, b), a, b)

    def _look_at_step(self, before: Local, after: Local) -> Observations:
        properties = [prop for prop in self._of[Shape.STEP] if not (prop.skips and prop.skips(before, after))]
        return self._ask(properties, (before, after), before, after)

    def _look_at_message(self, message: Message) -> Observations:
        return self._ask(self._of[Shape.MESSAGE], (message.payload,), message)

    def of_all(self, stated: Sequence[Property], local_states: tuple[Local, ...]) -> Observations:
        """Return what properties over all processes of one class say; none is asked where there is none."""
        mine = tuple(local for local in local_states if isinstance(local, stated[0].of))
        return self._ask(stated, mine, mine) if mine else ()

    def _ask(
        self, properties: Iterable[Property], of_its_class: tuple[Any, ...], *given: Any
    ) -> Observations:
        """Ask those properties of whose class all those are that must be. One that raises is violated."""
        said, of, applies = [], None, False
        for stated in properties:
            if stated.of is not of:  # most are of one class
                of, applies = stated.of, all(map(isinstance, of_its_class, repeat(stated.of)))
            if not applies:
                continue
            self.asked.add(stated.name)
            try:
                finding: object = stated.check(*given)  # whatever a user's function returns
            except WrongUsage:
                raise
            except Mistake as error:
                raise WrongUsage(f"{stated.name}: {error}") from error
            except BaseException as error:  # noqa: BLE001  # whatever a property raises is a counterexample
                said.append(
                    Observation(evolve(stated, kind=Kind.ALWAYS), f"{stated.name} raised {raised(error)}")
                )
                continue
            if finding is not None and not isinstance(finding, str):
                wrong = f"{stated.name} returned {finding!r} (expected a message, or None if it holds)"
                said.append(Observation(evolve(stated, kind=Kind.ALWAYS), wrong))
            elif finding is not None:
                said.append(Observation(stated, finding))
        if said:
            raise_if_interrupted()
        return tuple(said)

    def _in_order(self, said: Observations) -> Observations:
        if len(said) < 2:
            return said
        return tuple(sorted(said, key=lambda one: self._rank[one.stated.name]))


def seen_by(stated: LivenessProperty, local_states: tuple[Local, ...]) -> tuple[Any, ...]:
    """Return what a liveness property is given of the local states: those of its class, or what it sees."""
    mine = (local for local in local_states if isinstance(local, stated.of))
    return tuple(mine if stated.sees is None else map(stated.sees, mine))
