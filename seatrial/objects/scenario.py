"""A scenario of objects: a function that returns a system, and what is said of it."""

from collections.abc import Callable, Collection, Mapping, Sequence
from types import SimpleNamespace
from typing import Any, TypeVar, overload

from attrs import field, frozen

from seatrial.core import system as core
from seatrial.core.annotations import class_annotations, signature
from seatrial.core.encoding import Json
from seatrial.core.errors import Mistake, WrongUsage
from seatrial.core.liveness import LivenessProperty, When
from seatrial.core.parameter import Parameter
from seatrial.core.property import Kind, Property
from seatrial.core.rule import Mutant, sentence_of
from seatrial.core.scenario import Description, Fields
from seatrial.core.scenario import Scenario as Asked
from seatrial.objects.actions import compiled
from seatrial.objects.faults import Surroundings
from seatrial.objects.message import Call, only_messages
from seatrial.objects.process import MUTANT, NOTHING, Process, messages_of
from seatrial.objects.reaction import Do, With, call_of
from seatrial.objects.snapshot import Thawer
from seatrial.objects.statement import Says, Statement
from seatrial.objects.system import State, System

S = TypeVar("S", bound=Says)


class Scenario:
    """What `scenario` makes of a function: its parameters, which are the function's, and its properties."""

    def __init__(self, make: Callable[..., System]) -> None:
        self.make = make
        self.name = make.__name__.replace("_", "-")
        self.statements: list[Statement] = []
        self.never: Collection[str] = ()
        """Witnesses, properties and kinds of action that need not occur."""
        self.description: Description = Told()
        """How local states and messages are shown to a reader."""

    def always(self, says: S = NOTHING) -> S:
        """State what is so in every state: a function that returns True; else False, or what is wrong."""
        return self._say(says, Kind.ALWAYS)

    def each_step(self, says: S = NOTHING) -> S:
        """State what is so of each step of a process: ``says(before: Server, after: Server)``."""
        return self._say(says, Kind.STEP)

    def sometimes(self, says: S = NOTHING) -> S:
        """State a witness, which must be reachable: without it, what holds may hold as nothing happens."""
        return self._say(says, Kind.SOMETIMES)

    @overload
    def eventually(self, says: S) -> S: ...
    @overload
    def eventually(self, *, after: Says) -> Callable[[S], S]: ...
    def eventually(self, says: Any = None, *, after: Says | None = None) -> Any:
        """State what comes about in the end; with `after`, whenever that was so."""
        if says is None:
            return lambda function: self._say(function, When.LEADS_TO, after)
        return self._say(says, When.EVENTUALLY)

    def always_eventually(self, says: S = NOTHING) -> S:
        """State what comes about again and again, for ever."""
        return self._say(says, When.ALWAYS_EVENTUALLY)

    def eventually_always(self, says: S = NOTHING) -> S:
        """State what comes about in the end, and then stays so."""
        return self._say(says, When.EVENTUALLY_ALWAYS)

    def _say(self, says: S, when: Kind | When, after: Says | None = None) -> S:
        if says is NOTHING:
            name = self.make.__name__
            raise WrongUsage(
                f"a property of {name} is marked with parentheses (expected @{name}.always, say)"
            )
        self.statements.append(Statement(says, when, after))
        return says

    def system(self, parameters: Mapping[str, Any], mutant: type | None = None) -> System:
        """Make the system; objects of the class that a `mutant` overrides are the mutant's."""
        given = {
            name: one.default.__class__(parameters[name.replace("_", "-")])  # a switch is True or False
            for name, one in signature(self.make).parameters.items()
        }
        before = MUTANT.set(mutant)
        try:
            made: object = self.make(**given)
        except Mistake as error:
            raise WrongUsage(str(error)) from None
        finally:
            MUTANT.reset(before)
        if not isinstance(made, System):
            raise WrongUsage(f"{self.name} returns {made!r} (expected return System(…))")
        if mutant is not None and not any(type(one) is mutant for one in made.places.values()):
            base = mutant.__bases__[0].__name__
            raise WrongUsage(f"{mutant.__name__} takes nobody's place: {self.name} has no {base}")
        return made

    def as_scenario(self) -> Asked:
        """Return the scenario as the engines take it, with its default parameters."""
        parameters = tuple(map(_parameter, signature(self.make).parameters.values()))
        return _made(self, parameters, {one.name: one.default for one in parameters})


def scenario(make: Callable[..., System] = NOTHING) -> Scenario:
    """Make a scenario of a function that returns a `System`; its arguments are parameters, with numbers."""
    if make is NOTHING:
        raise WrongUsage("@scenario() has parentheses (expected @scenario)")
    return Scenario(make)


def _parameter(given: Any) -> Parameter:
    if not isinstance(given.default, int):
        found = "has no default" if given.default is given.empty else f"is {given.default!r}"
        raise WrongUsage(f"the parameter {given.name} {found} (expected an integer: {given.name}=1)")
    most = 1 if isinstance(given.default, bool) else None
    name = given.name.replace("_", "-")
    return Parameter(name, name.replace("-", " "), int(given.default), most=most)


def _made(written: Scenario, parameters: tuple[Parameter, ...], values: Mapping[str, Any]) -> Asked:
    """Return a scenario with the properties that it has for some values of its parameters."""
    system = written.system(values)
    by_name = {name.replace("-", "_"): value for name, value in values.items()}
    stated = [one for statement in written.statements for one in statement.stated(system, by_name)]
    return _Asked(
        name=written.name,
        sentence=sentence_of(written.make) or written.name,
        parameters=parameters,
        build=lambda given, mutant: compiled(written.system(given, mutant)),
        properties=tuple(one for one in stated if isinstance(one, Property)),
        liveness=tuple(one for one in stated if isinstance(one, LivenessProperty)),
        protocol=Process,
        description=written.description,
        never=tuple(written.never),
        written=written,
        kinds={name: type(place) for name, place in system.places.items()},
    )


@frozen
class _Asked(Asked):
    """A scenario of objects: a mutant is a subclass of one of its classes, whatever it overrides."""

    written: Any = field(default=None, eq=False)
    kinds: Mapping[str, type] = field(factory=dict, eq=False)
    """The class of each process, by its name."""

    def said(self, message: Json) -> Json:
        match message:
            case {"destination": str(to), "payload": {"method": str(method), "arguments": list(arguments)}}:
                pairs = (one for one in arguments if isinstance(one, list) and len(one) == 2)
                given = {str(name): value for name, value in pairs}
                kind = self.kinds.get(to, Process)
                if (
                    method not in messages_of(kind)
                    or given.keys() - signature(getattr(kind, method)).parameters
                ):
                    raise WrongUsage(f"{to} takes no message {method}({', '.join(given)})")
                return given.get("message") if method == "receive" else None  # see Process.send
        return None

    def never_received(self, system: core.System) -> Sequence[str]:
        objects = next(one.system_ for one in system.initial_locals if isinstance(one, State))
        there = {type(one) for one in objects.places.values() if isinstance(one, Process)}
        known = {(kind, name): said for kind in there for name, said in only_messages(kind).items()}
        received = {known.get(one) for one in objects.received}
        return sorted(set(known.values()) - received)

    def at(self, values: Mapping[str, Any]) -> Asked:
        return _made(self.written, self.parameters, values)

    def describe_mutant(self, protocol: type, name: str) -> Mutant:
        known = {name for base in protocol.__mro__[1:] for name in (*vars(base), *class_annotations(base))}
        own = [name for name in (*vars(protocol), *protocol.__annotations__) if not name.startswith("__")]
        changed = [name for name in own if name in known]
        if not changed:
            raise TypeError("it overrides nothing (expected a method or a field of its base class)")
        return Mutant(name, sentence_of(protocol), "", protocol, rule=changed[0])


@frozen
class Told(Description):
    """Tells the local state of a process by its fields."""

    def is_background(self, identity: str) -> bool:
        return identity == "environment"

    def fields(self, local: Any) -> Fields | None:
        return local.shown() if isinstance(local, State) else None

    def export(self, value: Any) -> Any:
        thaw = Thawer(str).thaw  # one for all fields, in order: they may share objects
        if isinstance(value, Call):
            arguments = SimpleNamespace(**{name: thaw(argument) for name, argument in value.arguments})
            order = {} if value.number is None else {"number": value.number}
            return SimpleNamespace(method=value.method, arguments=arguments, **order)
        if isinstance(value, State):
            fields = {name: thaw(getattr(value, name)) for name in value.names_}
            stopped = {"is_stopped": value.is_stopped_} if value.system_.faults["stops"] else {}
            return SimpleNamespace(**{name: fields[name] for name, _ in value.shown()}, **stopped)
        return value

    def is_down(self, local: Any) -> bool:
        return isinstance(local, State) and local.is_stopped_

    def message(self, message: Any) -> str | None:
        return str(message.payload)

    def cuts(self, local_states: tuple[Any, ...]) -> Any:
        around = local_states[-1]
        return sorted(map(sorted, around.cut_links)) if isinstance(around, Surroundings) else ()

    def refusal(self, process: str, local: Any, event: Any) -> str | None:
        asked = event.event if isinstance(event, With) else event
        if isinstance(asked, Do) and asked.at is not None:
            return f"{process} does not go on from {asked.at} now"
        return f"{process} does not take {call_of(asked).method} now" if isinstance(local, State) else None

    def fate(self, action: Any) -> str | None:
        return {"deliver": "received", "lose": "lost", "duplicate": "duplicated"}.get(action.kind)
