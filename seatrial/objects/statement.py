"""What is said of a system of objects: functions over processes, which are their arguments.

An argument is a process, a list of them or a parameter of the scenario by its name; or by its type each
process of a class, or all of them (``list[Server]``). So one function stands for as many questions as there
are ways to fill its arguments, each with another process.
"""

import dis
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from functools import cache
from inspect import isfunction, signature
from itertools import count, product
from typing import Any, get_args, get_origin, get_type_hints

from attrs import evolve, field, frozen

from seatrial.core.errors import Mistake, WrongUsage, expected
from seatrial.core.guard import AGAIN_AT_FIRST, AGAIN_EVERY, raised
from seatrial.core.liveness import LivenessProperty, When
from seatrial.core.process import Message
from seatrial.core.property import Finding, Kind, Property, Shape
from seatrial.core.rule import sentence_of
from seatrial.objects.actions import fairness_of
from seatrial.objects.looks import Answers, Look, step_told, told
from seatrial.objects.message import Call, InFlight
from seatrial.objects.process import Place, no_field
from seatrial.objects.system import State, System
from seatrial.objects.watch import calls_watched, globals_kept

Says = Callable[..., Any]
"""Returns True where it is so; else False, or a sentence that says what is wrong. It may assert, too."""

Binding = tuple[Any, ...]
"""For each argument the name of a process, a tuple of names, or `Given`."""


@frozen
class Given:
    """An argument that is a parameter of the scenario."""

    value: Any


class _StatesOf(type):
    """Makes the class of all states of processes of some `kinds`: a property of steps is about these."""

    kinds: tuple[type, ...]

    def __instancecheck__(cls, one: object) -> bool:
        return isinstance(one, State) and isinstance(one.system_.places[one.place_], cls.kinds)


@frozen
class Statement:
    """A function over processes, and when it must be so; `after` says after what, of a liveness property."""

    says: Says
    when: Kind | When
    after: Says | None = None
    name: str = field(init=False)

    @name.default
    def _name(self) -> str:
        return self.says.__name__.replace("_", "-")

    @property
    def sentence(self) -> str:
        """Its docstring, or its name in words."""
        return sentence_of(self.says) or f"{self.says.__name__.replace('_', ' ').capitalize()}."

    def stated(self, system: System, parameters: Mapping[str, Any]) -> Iterator[Property | LivenessProperty]:
        """Yield the properties that the engines ask: of liveness one for each way to fill the arguments."""
        if self.when is Kind.STEP:
            kinds = tuple(get_type_hints(self.says).values()) or (Place,)
            yield self._property(Shape.STEP, _StatesOf("State", (), {"kinds": kinds}), self._of_step)
        elif InFlight in get_type_hints(self.says).values():
            yield self._property(Shape.MESSAGE, Call, self._of_message)
        elif isinstance(self.when, When):
            bindings = self._bindings(system, parameters)
            for binding in bindings:
                yield self._liveness(system, binding, is_only=len(bindings) == 1)
        else:
            yield self._of_processes(self._bindings(system, parameters))

    def _property(self, shape: Shape, of: type, check: Callable[..., Finding], sees: Any = None) -> Property:
        assert isinstance(self.when, Kind)
        return Property(self.name, self.sentence, "", self.when, shape, of, check, sees)

    def _bindings(self, system: System, parameters: Mapping[str, Any]) -> list[Binding]:
        """Return every way to fill the arguments, with another process for each."""
        hints = get_type_hints(self.says)
        arguments = signature(self.says).parameters
        ranges = [self._range(system, parameters, name, hints.get(name)) for name in arguments]
        found = [one for one in product(*ranges) if len(set(_names_in(one))) == len(_names_in(one))]
        if not arguments:
            raise WrongUsage(f"{self.name} has no arguments (expected processes, by name or by type)")
        if not any(map(_names_in, found)):
            raise WrongUsage(
                f"{self.name} is about nobody: it has more arguments than there are such processes (expected "
                "fewer)"
            )
        return found

    def _range(self, system: System, parameters: Mapping[str, Any], name: str, kind: Any) -> Sequence[Any]:
        """Return what an argument can be."""
        if name in system.groups and name not in system.places:
            return [system.groups[name]]
        if name in system.places:
            return [name]
        if name in parameters:
            return [Given(parameters[name])]
        many = get_origin(kind) is list
        of = get_args(kind)[0] if many else kind
        if not isinstance(of, type) or not issubclass(of, Place):
            known = expected(name, [*system.groups, *parameters])
            raise WrongUsage(
                f"{self.name} is about {name}, an unknown process ({known} Or a class of process as its type)"
            )
        found = [one for one, place in system.places.items() if isinstance(place, of)]
        return [tuple(found)] if many else found

    def _of_processes(self, bindings: Iterable[Binding]) -> Property:
        """Return the property over one process, two, or all."""
        by_names: dict[tuple[str, ...], list[Binding]] = {}
        for binding in bindings:
            by_names.setdefault(tuple(_names_in(binding)), []).append(binding)
        concerned = {name for names in by_names for name in names}
        size = max(map(len, by_names))
        asking = {binding: self._asking(binding) for some in by_names.values() for binding in some}

        def ask(*local_states: State) -> Finding:
            """Ask about these processes, in this order."""
            here = _by_name(local_states)
            said = (asking[binding](here) for binding in by_names.get(tuple(here), ()))
            return next((one for one in said if one is not None), None)

        def ask_all(local_states: tuple[State | None, ...]) -> Finding:
            """Ask about all that are there; one that has failed is not, and is told by itself."""
            here = {str(one.place_): one for one in local_states if one is not None}
            said = (ask(*map(here.__getitem__, names)) for names in by_names if here.keys() >= set(names))
            return next((one for one in said if one is not None), None)

        # An engine asks about two processes in both orders, and a list has one.
        has_list = any(isinstance(one, tuple) for binding in asking for one in binding)
        if {len(names) for names in by_names} == {size} and size <= 2 and not has_list:
            return self._property(Shape.PAIR if size == 2 else Shape.ONE, State, ask)
        sees = lambda local: local if local.place_ in concerned else None  # noqa: E731  # what an engine asks
        return self._property(Shape.ALL, State, ask_all, sees)

    def _of_message(self, message: Message) -> Finding:
        """Ask about a message in flight."""
        who = f"{message.payload} from {message.source} to {message.destination}"
        return self._finding((InFlight.of(message),), who)

    def _of_step(self, before: State, after: State) -> Finding:
        """Ask about a step. The process is there twice, so what it has of itself is its name."""
        looks: list[Look] = []
        old, new = (one.system_.thaw([one], meet=False, looks=looks)[one.place_] for one in (before, after))
        who, tell = f"a step of {after.place_}", lambda: step_told(before, after, looks)
        finding = self._finding((old, new), who, tell)
        self._check_unchanged((old, new), (before, after))
        return finding

    def _check_unchanged(self, places: Iterable[Place], states: Iterable[State]) -> None:
        """Raise WrongUsage if a property has changed what it looked at."""
        for place, state in zip(places, states, strict=True):
            if state.system_.freeze(place, state) != state:
                raise WrongUsage(f"{self.name} changes {place} (expected a property that only looks)")

    def _liveness(self, system: System, binding: Binding, *, is_only: bool) -> LivenessProperty:
        assert isinstance(self.when, When)
        who = "" if is_only else "-" + "-".join(_names_in(binding))
        ask, trigger = self._asking(binding), None
        if self.after is not None:
            # It has some of the arguments of the property. What it is true of is called for.
            names = list(signature(self.says).parameters)
            given = tuple(binding[names.index(name)] for name in signature(self.after).parameters)
            called = evolve(self, says=self.after, when=Kind.SOMETIMES)._asking(given)  # noqa: SLF001  # its own
            words = f"{self._words(', '.join(_names_in(binding)))} is called for"
            trigger = lambda states: called(_by_name(states)) and words  # noqa: E731  # short
        return LivenessProperty(
            name=self.name + who,
            sentence=self.sentence,
            cites="",
            when=self.when,
            of=State,
            fairness=fairness_of(system),
            lack=lambda states: ask(_by_name(states)),
            trigger=trigger,
        )

    @contextmanager
    def _watched(self) -> Iterator[None]:
        """Raise Mistake if the property asks a clock or chance, or remembers something."""
        kept = "a property of one state; each_step has the one before, too"
        with globals_kept([self.says] if isfunction(self.says) else [], kept), calls_watched():
            yield

    def _asking(self, binding: Binding) -> Callable[[Mapping[str, State]], Finding]:
        """Return a function that asks about local states, by name; once for all that look the same."""
        answers, names, asked = Answers(), _names_in(binding), count(1)

        def ask(here: Mapping[str, State]) -> Finding:
            known = answers.find(here)
            if known is not None:
                return str(known[0]) if known[0] else None
            looks: list[Look] = []
            mine = [here[name] for name in names]
            objects = mine[0].system_.thaw(mine, looks=looks)
            number = next(asked)
            is_sampled = number <= AGAIN_AT_FIRST or number % AGAIN_EVERY == 0
            who = ", ".join(names)
            try:
                with self._watched() if is_sampled else nullcontext():
                    finding = self._finding(_filled(binding, objects), who, lambda: told(here, looks))
            except Mistake as error:
                raise WrongUsage(f"{self.name} is wrong: {error}") from error
            except Exception as error:
                if self.when is not Kind.SOMETIMES or isinstance(error, WrongUsage):
                    raise
                raise WrongUsage(f"{self.name} is wrong: {raised(error)}") from error  # else it were reached
            answers.keep(here, looks, finding)
            if is_sampled:
                self._check_unchanged(objects.values(), mine)
            return finding

        return ask

    def _words(self, who: str) -> str:
        return f"“{self.says.__name__.replace('_', ' ')}” of {who}"

    def _finding(self, given: Sequence[Any], who: str, tell: Callable[[], str] = str) -> Finding:
        """Ask, and return what is to be told: what is wrong, or of a witness that it is seen.

        It is about `who`; `tell` returns what it looked at, if that is known. Raises WrongUsage for a
        property that makes no sense: that is no violation of it.
        """
        try:
            answer = self.says(*given)
        except AssertionError as error:
            said = str(error).partition("\n")[0]
            answer = False if said.startswith("assert ") else said or False  # pytest adds what was compared
            if self.when is Kind.SOMETIMES:
                answer = False  # it is not seen
        except (AttributeError, Mistake) as error:
            wrong = no_field(error)
            if isinstance(wrong, Mistake):
                raise WrongUsage(f"{self.name} is wrong: {wrong}") from error
            raise
        if self.when is Kind.SOMETIMES:
            return (answer if isinstance(answer, str) else f"seen of {who}") if answer else None
        if answer is True or (answer is None and _asserts(self.says)):
            return None
        if isinstance(answer, str) and answer:
            return answer
        if answer is False:
            return tell() or f"{self._words(who)} is not so"
        how = "" if answer is None else ": bool(…), say"
        raise WrongUsage(
            f"{self.name} returned {answer!r} (expected True, or False or a sentence where it is not so{how})"
        )


def _names_in(binding: Binding) -> list[str]:
    """Return the names of the processes in a binding."""
    listed = ([one] if isinstance(one, str) else one for one in binding if not isinstance(one, Given))
    return [name for names in listed for name in names]


def _by_name(local_states: Iterable[State]) -> dict[str, State]:
    return {one.place_: one for one in local_states}


def _filled(binding: Binding, objects: Mapping[str, Any]) -> tuple[Any, ...]:
    """Return the arguments of a binding."""

    def fill(one: Any) -> Any:
        if isinstance(one, Given):
            return one.value
        return objects[one] if isinstance(one, str) else [objects[name] for name in one]

    return tuple(map(fill, binding))


@cache
def _asserts(says: Says) -> bool:
    """Return whether a function asserts, also as pytest rewrites it: it need not return anything then."""
    steps = dis.get_instructions(says)
    return any(
        step.opname == "LOAD_ASSERTION_ERROR" or "AssertionError" in step.argrepr.split(" + ")
        for step in steps
    )
