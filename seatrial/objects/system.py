"""A system of objects: who is there, by name, whom each knows, and their local states as frozen values."""

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from typing import Any, ClassVar

import attrs
from attrs import frozen

from seatrial.core.encoding import words
from seatrial.core.errors import Mistake, WrongUsage, expected
from seatrial.core.process import ProcessId
from seatrial.core.system import check_process_count
from seatrial.objects.looks import Look, value_of
from seatrial.objects.message import Call, Peer
from seatrial.objects.process import MUTANT, UNKNOWN, Place, Shared, fields_of, initial, kind_in
from seatrial.objects.snapshot import Freezer, Thawer

PLAIN = {int, str, type(None)}
"""The types of values that are in a snapshot as they are."""


@frozen(cache_hash=True)
class State:
    """The local state of a process. A subclass has a field for each of the process's own.

    A name that ends in an underscore is the engine's. `links_` are the next numbers of messages on ordered
    links, as (to or from, whom, number).
    """

    names_: ClassVar[tuple[str, ...]] = ()
    """The names of the process's own fields."""

    place_: ProcessId
    is_stopped_: bool
    links_: tuple[tuple[str, ProcessId, int], ...]
    system_: "System" = attrs.field(eq=False, repr=False)
    has_aliases_: bool = attrs.field(eq=False, repr=False)

    def shown(self) -> Sequence[tuple[str, Any]]:
        """Return the names and values of the fields that are not the engine's."""
        return [(name, value_of(self, name)) for name in self.names_ if not name.endswith("_")]

    def __str__(self) -> str:
        return ", ".join(f"{name} {words(value)}" for name, value in self.shown())


TAKEN = {"names_", "is_stopped", "name_", "others_", "looks_", *(one.name for one in attrs.fields(State))}
"""The names that no field can have."""


@cache
def _state_class(name: str, fields: tuple[str, ...]) -> type[State]:
    own = {field: attrs.field() for field in fields}
    made: type[State] = attrs.make_class(name, own, (State,), frozen=True, cache_hash=True, slots=True)
    made.names_ = fields
    return made


class System:
    """Who is there, by name, what may go wrong and how often, and how far a search goes::

        System(lock=Lock(), clients=[Client(), Client()], crashes=1, limits={"lock.leases": 3})

    Those of a list are named after it: client1, client2. In the whole run there are at most so many `crashes`
    (a process starts anew with its `Durable` fields), `stops` (it never starts again), `losses` and
    `duplicates` of messages, `cuts` of a link between two processes, and `partitions` of all into two groups.

    What one process sends to another arrives in any order, unless links are `ordered`. With
    `merge_messages`, what is on its way already is not sent once more. `limits` are numbers for ``messages``
    in flight, for ``copies`` of one, and for the size or value of a field of a process, a list or a class: a
    step beyond one is not taken.
    """

    def __init__(
        self,
        *,
        crashes: int = 0,
        stops: int = 0,
        losses: int = 0,
        duplicates: int = 0,
        cuts: int = 0,
        partitions: int = 0,
        ordered: bool = False,
        merge_messages: bool = False,
        limits: Mapping[str, int] | None = None,
        **processes: Place | Sequence[Place],
    ) -> None:
        self.faults = {
            "crashes": crashes, "stops": stops, "losses": losses, "duplicates": duplicates, "cuts": cuts,
            "partitions": partitions,
        }  # fmt: skip
        for fault, times in self.faults.items():
            if not isinstance(times, int) or times < 0:
                raise WrongUsage(f"{fault} is {times!r} (expected how often, an integer ≥ 0: {fault}=1)")
        self.limits = dict(limits or {})
        self.merge_messages = merge_messages
        self.numbers = self.limits.get("messages", 0) + 1 if ordered else 0
        """On ordered links the messages are numbered modulo this: no two in flight have one number."""
        if ordered and "messages" not in self.limits:
            raise WrongUsage('ordered links need a limit on messages (expected limits={"messages": 3}, say)')
        self.groups: dict[str, tuple[str, ...]] = {}
        self.places: dict[str, Place] = {}
        check_process_count(
            sum(len(group) if isinstance(group, list | tuple) else 1 for group in processes.values())
        )
        for name, given in processes.items():
            self._name(name, given)
        if not self.places:
            raise WrongUsage("the system has no process (expected one at least: System(lock=Lock()))")
        self.known: dict[str, dict[str, str | list[str]]] = {name: {} for name in self.places}
        """For each place and field, whom it knows from the beginning: that is no part of its state."""
        classes = {base.__name__: base for one in self.places.values() for base in type(one).__mro__}
        for name, place in self.places.items():
            self._introduce(name, place, classes)
        self.received = set[tuple[type, str]]()
        """Which methods were called by a message, each with the class of who got it."""
        self.outbox: list[tuple[ProcessId, Call]] = []
        self._peers = {name: Peer(name, type(one), self.outbox) for name, one in self.places.items()}
        self._shown = {name: Peer(name, type(one), None) for name, one in self.places.items()}
        self.common = self._common_objects()
        self.start = {name: self.freeze(place) for name, place in self.places.items()}
        self.shares = {name: self._shared_by(name) for name in self.places}

    def _name(self, name: str, given: object) -> None:
        many = isinstance(given, list | tuple)
        members: Sequence[object] = given if isinstance(given, list | tuple) else (given,)
        names = [f"{name.removesuffix('s')}{n}" for n in range(1, len(members) + 1)] if many else [name]
        self.groups[name] = tuple(names)
        for one, its in zip(members, names, strict=True):
            if isinstance(one, type):
                raise WrongUsage(f"{its} is the class {one.__name__} (expected an object: {one.__name__}())")
            if not isinstance(one, Place):
                raise WrongUsage(
                    f"{its} is {one!r}, no process (expected an object of a subclass of Process)"
                )
            taken = [field for field in fields_of(type(one)) if field in TAKEN]
            if taken:
                raise WrongUsage(
                    f"{its} has a field {taken[0]}, which every process has already (expected another name)"
                )
            if vars(type(one))["__dataclass_params__"].eq:
                kind = type(one).__name__
                raise WrongUsage(f"{kind} is marked with @dataclass (expected no mark: every Process is one)")
            if hasattr(one, "name_"):
                raise WrongUsage(f"{its} and {one} are one object (expected one for each)")
            if its in self.places:
                raise WrongUsage(f"there are two processes named {its} (expected other names)")
            one.name_ = its
            self.places[its] = one

    def _introduce(self, name: str, place: Place, there: Mapping[str, type]) -> None:
        """Fill in whom a place knows: the one of a class, or in a list all others of it."""
        kind = type(place)
        for field, one in fields_of(kind).items():
            value = vars(place).get(field, initial(one))
            vars(place)[field] = value
            if value is not UNKNOWN:
                continue
            try:
                of, many = kind_in(kind, one.type, there)
            except NameError as error:
                raise WrongUsage(f"{name} knows a {error.name} as its {field}, and there is none") from None
            if not isinstance(of, type) or not issubclass(of, Place):
                raise WrongUsage(f"{name}.{field} has no value (expected {kind.__name__}({field}=…))")
            who = [other for other, its in self.places.items() if isinstance(its, of) and its is not place]
            if not many and len(who) != 1:
                found = f"there are {len(who)}: {', '.join(who)}" if who else "there is none"
                raise WrongUsage(
                    f"{name} knows one {of.__name__} as its {field}, and {found} (expected one, or "
                    f"{kind.__name__}({field}=…))"
                )
            self.known[name][field] = who if many else who[0]
            del vars(place)[field]

    def _common_objects(self) -> dict[tuple[str, str], str]:
        """Return for each field with an object that another process has, too, who that is."""
        owners: dict[int, tuple[str, str]] = {}
        common = {}
        for name, place in self.places.items():
            for field, value in vars(place).items():
                freezer = Freezer()
                freezer.freeze(value, f"{name}.{field}")
                for one in freezer.met():
                    other = owners.setdefault(one, (name, field))
                    if other[0] != name:
                        common[name, field], common[other] = other[0], name
        return common

    def _shared_by(self, name: str) -> tuple[str, ...]:
        """Return the names of the shared objects that a place reaches, through others of them, too."""
        found, waiting = list[str](), [name]
        while waiting:
            at = waiting.pop()
            known = [one for who in self.known[at].values() for one in _listed(who)]
            freezer = Freezer()
            freezer.freeze(dict(vars(self.places[at])), at)
            for one in (*known, *freezer.names):
                if isinstance(self.places.get(one), Shared) and one not in (*found, name):
                    found.append(one)
                    waiting.append(one)
        return tuple(one for one in self.places if one in found)

    # Local states

    def freeze(
        self, place: Place, before: State | None = None, others: dict[str, Freezer] | None = None
    ) -> State:
        """Return the local state of a place. Raises Mistake unless it has the fields of the state before.

        `others` are what froze other places after the same step: none may have an object that this one has.
        """
        name = place.name_
        values = dict(vars(place))
        for field, who in self.known[name].items():
            if field in values and _names(values.pop(field)) != who:
                raise Mistake(
                    f"{name} changes {field}, whom it knows from the start (expected a default value)"
                )
        if before is not None and values.keys() != set(before.names_):
            self._refuse_fields(name, list(values), before.names_)
        freezer = Freezer()
        names = tuple(values) if before is None else before.names_
        frozen_values = [freezer.freeze(values[field], f"{name}.{field}") for field in names]
        if others is not None:
            for other, its in others.items():
                if set(freezer.met()).intersection(its.met()):
                    raise Mistake(f"{name} and {other} now have one object (expected a copy, as list(…))")
            others[name] = freezer
        if before is None:
            kind = type(place)  # a mutant's states are those of the class that it stands for
            kind = kind.__bases__[0] if kind is MUTANT.get() else kind
            made = _state_class(kind.__name__, names)
            return made(ProcessId(name), False, (), self, freezer.has_aliases, *frozen_values)  # noqa: FBT003  # a record
        own = (before.place_, place.is_stopped, before.links_)
        return type(before)(*own, self, freezer.has_aliases, *frozen_values)

    def _refuse_fields(self, name: str, now: Sequence[str], declared: Sequence[str]) -> None:
        kind = type(self.places[name]).__name__
        for field in now:
            if field not in declared:
                raise Mistake(
                    f"{name} sets {field}, which {kind} does not declare ({expected(field, declared)})"
                )
        gone = next(field for field in declared if field not in now)
        raise Mistake(f"{name} deletes {gone} (expected {kind} to keep the fields that it declares)")

    def thaw(
        self,
        states: Iterable[State],
        *,
        backward: bool = False,
        acts: bool = False,
        meet: bool = True,
        looks: list[Look] | None = None,
    ) -> dict[str, Any]:
        """Return the places of local states as objects, by name; they may send only if one `acts`.

        What refers to one of them is that object, unless they do not `meet`: then it knows the name only.

        With `looks`, it is noted there which of their fields are read.
        """
        made: dict[Any, Any] = {}
        states = tuple(states)
        for state in states:
            one: Any = object.__new__(type(self.places[state.place_]))
            made[state.place_] = one
            one.looks_, one.name_, one.is_stopped = None, str(state.place_), state.is_stopped_
            one.others_ = self._peers if acts else self._shown
        known = made if meet else {}
        for state in states:
            there, thawer = vars(made[state.place_]), None
            for field in state.names_:
                value = getattr(state, field)
                if type(value) in PLAIN:  # most are, and need no more
                    there[field] = value
                    continue
                thawer = thawer or self.thawer(known, backward=backward, acts=acts)
                there[field] = thawer.thaw(value)
            for field, who in self.known[state.place_].items():
                found = [self.named(name, known, acts=acts) for name in _listed(who)]
                there[field] = found if isinstance(who, list) else found[0]
        for one in made.values():
            one.looks_ = looks
        return made

    def named(self, name: str, made: Mapping[str, Any], *, acts: bool) -> Any:
        """Return an object that was made, or what stands for it where one knows its name only."""
        return made[name] if name in made else (self._peers if acts else self._shown)[name]

    def thawer(self, made: Mapping[str, Any], *, backward: bool = False, acts: bool = False) -> Thawer:
        """Return what makes values that know some objects themselves, and of others the names."""
        return Thawer(lambda name: self.named(name, made, acts=acts), backward=backward)


def _listed(who: str | list[str]) -> list[str]:
    return [who] if isinstance(who, str) else who


def _names(who: object) -> object:
    return [str(one) for one in who] if isinstance(who, list) else str(who)
