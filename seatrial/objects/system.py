"""A system of named processes, and the conversion between live processes and their frozen states."""

import weakref
from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from functools import cache, cached_property
from keyword import iskeyword
from operator import attrgetter
from typing import Any, ClassVar

import attrs
from attrs import frozen

from seatrial.core.encoding import format_value
from seatrial.core.errors import ModelError, WrongUsage, suggest_name
from seatrial.core.faults import ENVIRONMENT, FAULT_COUNTERS
from seatrial.core.process import Message, ProcessId
from seatrial.core.system import check_process_count
from seatrial.objects.construction.budgets import Budgets, check_budget
from seatrial.objects.construction.crash import Reset, check_can_crash, check_durable_syntax
from seatrial.objects.construction.wiring import wire
from seatrial.objects.declarations.build import Build
from seatrial.objects.declarations.fields import (
    UNKNOWN,
    class_attribute,
    class_location,
    fields_of,
    optional_fields,
    user_bases,
)
from seatrial.objects.declarations.usage import usage_of
from seatrial.objects.message import Reference, handler_label
from seatrial.objects.process import (
    ACTING,
    MUTANT,
    NEW,
    VIEW,
    Participant,
    Shared,
    fill_default,
    handler_names,
    mutant_base,
    name_of,
    role_of,
    set_role,
)
from seatrial.objects.state.borrowed import Borrowed
from seatrial.objects.state.scope import SCOPE, per_check
from seatrial.objects.state.snapshot import PLAIN, Freezer, Thawer
from seatrial.objects.state.survey import register_model
from seatrial.objects.state.values import At, Unset, get_fields, set_fields
from seatrial.objects.threads.thread import DONE, link_threads

Read = tuple[Any, Any]
"""An attribute read by a property: the key of the process, such as its name, and the attribute's name."""

_HOOKS = frozenset({"__getattribute__", "__setattr__", "__delattr__"})
MAILBOX = ProcessId("in flight")
"""The name of the pseudo-process that records anonymous messages. No process's name can have a space."""


@frozen(cache_hash=True)
class State:
    """The immutable, hashable state of a process. A generated subclass adds a snapshot of each field.

    Names that end in an underscore are seatrial's.

    Attributes:
        place_: The name of the process.
        is_stopped_: Whether it has stopped permanently.
        links_: The messages in flight that it has sent, if the system records them.
        borrowed_: The numbers of the objects in its snapshots that also exist outside the state.
        system_: Its system.
        has_aliases_: Whether its fields refer to one mutable object more than once.
    """

    names_: ClassVar[tuple[str, ...]] = ()
    """The names of the process's fields."""

    snapshots_of_: ClassVar[Callable[["State"], tuple[Any, ...]]]
    """Returns the snapshots of those fields."""

    field_order_: ClassVar[tuple[str, ...]] = ()
    """The order of the fields, if it is not `System.field_order`; see `_reordered_class`."""

    place_: ProcessId
    is_stopped_: bool
    links_: Any
    borrowed_: tuple[int, ...] = attrs.field(repr=False)
    system_: "System" = attrs.field(eq=False, repr=False)
    has_aliases_: bool = attrs.field(eq=False, repr=False)

    def shown_(self) -> Sequence[tuple[str, Any]]:
        """Return the names and values of the fields that traces show."""
        return [(name, value_of(self, name)) for name in self.names_ if not name.endswith("_")]

    def __str__(self) -> str:
        return ", ".join(f"{name} {format_value(value)}" for name, value in self.shown_())


@cache
def _state_class(name: str, fields: tuple[str, ...]) -> type[State]:
    # Without aliases, attrs would give ``term`` and ``_term`` the same parameter name.
    attributes = {field: attrs.field(alias=f"field{index}") for index, field in enumerate(fields)}
    cls: type[State] = attrs.make_class(name, attributes, (State,), frozen=True, cache_hash=True, slots=True)
    getter = attrgetter(*fields, "place_", "place_")  # it returns a tuple only for several names
    cls.names_, cls.snapshots_of_ = fields, lambda state: getter(state)[:-2]
    return cls


@cache
def _reordered_class(base: type[State]) -> Callable[..., State]:
    """Return a subclass of a state class that also stores the order of the process's ``__dict__``.

    It is for the states in which a step has changed that order. They set `has_aliases_`, so that nothing is
    memoized by single fields.
    """
    return attrs.make_class(
        base.__name__, ["field_order_"], (base,), frozen=True, cache_hash=True, slots=True
    )


def value_of(state: Any, field: str) -> Any:
    """Return the snapshot of one field of a state, without back-references to objects in other fields."""
    if not state.has_aliases_ or field not in state.names_:
        return getattr(state, field)
    return Freezer().freeze(getattr(state.system_.thaw([state])[state.place_], field))


def with_links(state: State, links: Any) -> State:
    """Return a copy of a process's state with another record of its messages in flight."""
    if state.field_order_:
        return attrs.evolve(state, links_=links)
    return type(state)(
        state.place_, state.is_stopped_, links, state.borrowed_, state.system_, state.has_aliases_,
        *state.snapshots_of_(),
    )  # fmt: skip


class System:
    """The processes of a model, the faults that may occur, and the limits of the search.

    Each fault argument is the maximum number of such faults in one run, or ``math.inf``. `crashes` and
    `stops` also take a number for each of some processes, lists or classes, such as ``{"servers": 1}``.
    A fault that cannot occur, such as a loss in a system without messages, is refused.

    Args:
        crashes: A process restarts, keeping only its `Durable` fields.
        stops: A process stops permanently.
        losses: A message is lost.
        duplicates: A message is delivered and stays in flight.
        cuts: The link between two processes fails, and may recover.
        partitions: The network splits into two groups, and may recover.
        ordered: Make each link FIFO. By default, messages arrive in any order.
        merge_messages: Ignore a message if an equal one is already in flight.
        anonymous_messages: Leave the sender of a message out of the state, so that equal messages from
            different senders are the same. It excludes `ordered`, `cuts`, `partitions` and `InFlight.source`.
        fair_loss: Assume that a message that can be delivered again and again is not lost every time. On
            ordered links, this applies to each link as a whole.
        compare_all_orders: Repeat code that iterates over a set in other orders in every state. By default,
            a long search only reverses the sets of lines whose orders have always agreed, and says so.
        limits: Bounds on the ``messages`` in flight, those on one ordered ``link``, the ``copies`` of one
            message, or the value or length of ``<process, list or class>.<field>``. A step that exceeds one
            is pruned.
        **processes: Processes, shared objects or lists of them. The members of ``clients`` are named client1,
            client2 and so on.

    Raises:
        WrongUsage: If an option is invalid, there is no process, or a field has no supported value.

    Example:
        >>> from seatrial.examples.lease_lock import Client, Lock, Store
        >>> system = System(
        ...     lock=Lock(), store=Store(), clients=[Client(), Client()], crashes=1, limits={"lock.leases": 3}
        ... )
    """

    reactions: Any = None
    starts: Any = None
    """Its transition function and its initial states, once it is compiled; see `seatrial.objects.steps`."""
    build: Build
    """The call of the scenario function that has returned it."""

    def __init__(  # noqa: PLR0915  # one statement for each attribute
        self,
        /,
        *,
        crashes: float | Mapping[str, float] = 0,
        stops: float | Mapping[str, float] = 0,
        losses: float = 0,
        duplicates: float = 0,
        cuts: float = 0,
        partitions: float = 0,
        ordered: bool = False,
        merge_messages: bool = False,
        anonymous_messages: bool = False,
        fair_loss: bool = False,
        compare_all_orders: bool = False,
        limits: Mapping[str, int] | None = None,
        **processes: Participant | Sequence[Participant],
    ) -> None:
        budgets = {
            "crashes": crashes, "stops": stops, "losses": losses, "duplicates": duplicates, "cuts": cuts,
            "partitions": partitions,
        }  # fmt: skip
        switches = {
            "ordered": ordered, "merge_messages": merge_messages, "anonymous_messages": anonymous_messages,
            "fair_loss": fair_loss,
        }  # fmt: skip
        _check_options(budgets, {**switches, "compare_all_orders": compare_all_orders}, limits)
        self.compare_all_orders = bool(compare_all_orders)
        self.limits = dict(limits or {})
        self.ordered, self.merge_messages, self.anonymous_messages, self.fair_loss = map(
            bool, switches.values()
        )
        self.records_messages = self.ordered
        """Whether each process's state records the messages in flight that it has sent, in `links_`."""

        self.groups: dict[str, tuple[str, ...]] = {}
        self.participants: dict[str, Participant] = {}
        check_process_count(
            sum(len(group) if isinstance(group, list | tuple) else 1 for group in processes.values())
        )
        for name, given in processes.items():
            self._add(name, given)
        if not self.participants:
            raise WrongUsage("the system has no process; pass at least one, as in System(lock=Lock())")
        self.classes: dict[str, type] = {name: type(process) for name, process in self.participants.items()}
        """The class of each process, by name."""
        self.budgets = Budgets(budgets, self._owners())
        self.faults = self.budgets.totals
        self.environment = ENVIRONMENT
        """The name of the pseudo-process that counts faults."""
        while self.environment in self.participants:
            self.environment = ProcessId(f"{self.environment}_")

        self.survey = register_model(self.participants.values())
        link_threads(self.participants.values(), Shared, self.survey)
        self.scope = SCOPE.get()
        self.wired_peers: dict[str, dict[str, list[str]]] = {name: {} for name in self.participants}
        """By process and field, the names of the processes that the field got because of its annotation."""
        self.wired = {name: self._fill_fields(name) for name in self.participants}
        """By process, the snapshots of those fields that no method changes. States leave them out."""
        self.shared_objects = {name: self._shared_by(name) for name in self.participants}
        """The shared objects that each process can reach."""
        self._aliased_fields = self._find_aliased_fields()
        if self.faults["crashes"]:
            check_durable_syntax(list(dict.fromkeys(self.classes.values())))
        self.optional = {name: tuple(optional_fields(cls)) for name, cls in self.classes.items()}
        self.field_order = {name: self._field_order(name) for name in self.participants}
        """The order of the fields in ``vars(process)``, unless a step changes it."""
        self.resets: dict[str, Reset] = {}
        for name, process in self.participants.items():
            if self.budgets.allows("crashes", name) and not isinstance(process, Shared):
                check_can_crash(process)
                self.resets[name] = Reset(process, self.field_order[name])
        self._initial = {name: vars(process) for name, process in self.participants.items()}
        self.borrowed = Borrowed(self.participants.__getitem__)
        self.start = {name: self._initial_state(name) for name in self.participants}
        self.handlers = self._find_handlers()
        """The messages that each process can receive."""
        self._references = {name: self._reference(name) for name in self.participants}
        self.references = {name: reference.detached for name, reference in self._references.items()}
        self.arguments: list[object] = []
        """The values that actions get as arguments."""
        self.copiers: dict[bool, Any] = {}
        """The cached results of `seatrial.objects.copying.copier.copiers_of`."""
        self.deliveries: dict[str, bool] = {}
        """For each handler that has had a message, by its `handler_label`: whether it has ever run."""

    def record_delivery(self, process: str, method: str, *, is_handled: bool) -> None:
        """Record an attempt to deliver a message, to find the handlers that are never enabled."""
        label = handler_label(self.classes[process], method)
        self.deliveries[label] = is_handled or self.deliveries.get(label, False)

    @property
    def mailbox(self) -> ProcessId | None:
        """The name of the pseudo-process that records anonymous messages, or None if there is none."""
        return MAILBOX if self.anonymous_messages and self.records_messages else None

    # Construction

    def _add(self, group: str, given: object) -> None:
        members: dict[str, object] = {group: given}
        if isinstance(given, list | tuple):
            members = {f"{group.removesuffix('s')}{index}": member for index, member in enumerate(given, 1)}
        self.groups[group] = tuple(members)
        for name, process in members.items():
            if isinstance(process, type):
                raise WrongUsage(f"{name} is the class {process.__name__}; pass {process.__name__}()")
            if not isinstance(process, Participant):
                options = [
                    *sorted(FAULT_COUNTERS), "ordered", "merge_messages", "fair_loss", "limits",
                    "anonymous_messages", "compare_all_orders",
                ]  # fmt: skip
                raise WrongUsage(
                    f"{name} is {process!r}, not a Process or a list of them, and System has no such "
                    f"option ({suggest_name(group, options)})"
                )
            if role_of(process) is not NEW:
                raise WrongUsage(
                    f"{name} and {name_of(process)} are one object; create each process separately, inside "
                    "the scenario function"
                )
            if name in self.participants:
                raise WrongUsage(f"there are two processes named {name}; rename one")
            object.__setattr__(process, "name_", name)
            set_role(process, ACTING, _bind_reader(process), _bind_writer(process))
            self.participants[name] = process

    def _owners(self) -> dict[str, list[str]]:
        """Map each name of a process, list or class to the names of its processes, without shared objects."""
        owners: dict[str, list[str]] = {}
        for name, cls in self.classes.items():
            if not issubclass(cls, Shared):
                classes = [base.__name__ for base in cls.__mro__ if base not in Participant.__mro__]
                for owner in dict.fromkeys([name, *classes]):
                    owners.setdefault(owner, []).append(name)
        groups = {group: [*names] for group, names in self.groups.items() if {*names} <= owners.keys()}
        return owners | groups

    def _fill_fields(self, name: str) -> dict[str, Any]:
        """Give each unset field of a process its default, or else the processes that its annotation asks for.

        Return the snapshots of the fields that got processes, and that no method changes.
        """
        process = self.participants[name]
        values, usage, wired = vars(process), usage_of(type(process)), {}
        for field in fields_of(type(process)):
            if values.get(field, UNKNOWN) is UNKNOWN:
                fill_default(process, field)
            if values.get(field, UNKNOWN) is UNKNOWN:
                values[field] = value = wire(name, field, self.participants)
                freezer = Freezer()
                snapshot = freezer.freeze(value)
                self.wired_peers[name][field] = list(freezer.processes)
                if field not in usage.assigned and (
                    isinstance(value, Participant) or field not in usage.mutated
                ):
                    wired[field] = snapshot
        return wired

    def _field_order(self, name: str) -> tuple[str, ...]:
        constructed = [
            field for field in vars(self.participants[name]) if field not in self.wired_peers[name]
        ]
        return tuple(dict.fromkeys([*constructed, *self.wired_peers[name], *self.optional[name]]))

    def _shared_by(self, name: str) -> tuple[str, ...]:
        """Return the shared objects that a process reaches, directly or through other shared objects."""
        found = [name]
        for current in found:  # grows by the shared objects that it reaches
            freezer = Freezer()
            for field, value in vars(self.participants[current]).items():
                try:
                    freezer.freeze(value, f"{current}.{field}")
                except ModelError as error:
                    raise WrongUsage(f"{error}{class_location(self.classes[current])}") from None
            for other in freezer.processes:
                if isinstance(self.participants.get(other), Shared) and other not in found:
                    found.append(other)
        return tuple(other for other in self.participants if other in found and other != name)

    def _find_aliased_fields(self) -> dict[str, dict[str, str]]:
        """Find the fields whose initial value shares a mutable object with another process.

        The result gives the name of that other process, by process and field.
        """
        holders: dict[int, list[tuple[str, str]]] = {}
        freezers = []  # they keep temporary objects alive, and so their ids distinct
        for name, process in self.participants.items():
            for field, value in vars(process).items():
                freezers.append(Freezer())
                freezers[-1].freeze(value)
                for identity in freezers[-1].object_ids():
                    holders.setdefault(identity, []).append((name, field))
        common: dict[str, dict[str, str]] = {name: {} for name in self.participants}
        for fields in holders.values():
            (first, _), (last, _) = fields[0], fields[-1]
            if first != last:
                for name, field in fields:
                    common[name][field] = last if name == first else first
        return common

    def _initial_state(self, name: str) -> State:
        cls = self.classes[name]
        values = {
            field: value for field, value in self._initial[name].items() if field not in self.wired[name]
        }
        for field in self.optional[name]:
            if field not in self.wired[name]:
                values.setdefault(field, Unset.UNSET)
        for field in values:
            if not field.isidentifier() or iskeyword(field):
                raise WrongUsage(f"{field!r} is not a valid field name; use a dict{class_location(cls)}")
        freezer = Freezer()
        snapshots = [freezer.freeze(value) for value in values.values()]
        try:
            self._check_dictionaries(name, freezer)
        except ModelError as error:
            raise WrongUsage(f"{error}{class_location(cls)}") from None
        named_after = mutant_base(cls) if cls is MUTANT.get() else cls
        state_class = _state_class(named_after.__name__, tuple(values))
        borrowed = self.borrowed.numbers_in(freezer)
        return state_class(ProcessId(name), False, (), borrowed, self, freezer.has_aliases, *snapshots)  # noqa: FBT003  # a record

    def _find_handlers(self) -> dict[str, set[str]]:
        is_sent = any("restart" in usage_of(cls).read_from_others for cls in self.classes.values())
        # Unless a process sends it, ``restart`` is only the hook that runs after a crash.
        hooks = set() if is_sent else {"restart"}
        return {
            name: set() if issubclass(cls, Shared) else {*handler_names(cls)} - hooks
            for name, cls in self.classes.items()
        }

    def _reference(self, name: str) -> Reference:
        process, values = self.participants[name], self._initial[name]
        constants = {}
        for field in {*self.start[name].names_}.intersection(values) - usage_of(type(process)).assigned:
            freezer = Freezer()
            freezer.freeze(values[field])
            if not freezer.object_ids() and not freezer.processes:
                constants[field] = values[field]
        return Reference(process, dict.fromkeys(self.optional[name]) | values, constants, self.handlers[name])

    # Steps

    def roots(self) -> list[object]:
        """Return the processes and the actions' arguments, from which the static check of purity starts."""
        return [*self.participants.values(), *self.arguments]

    def switches(self, name: str) -> tuple[Callable[[], None], Callable[[], None]]:
        """Return two functions: one opens a process's fields for its step, and one makes them private.

        After the second, calls of the process's methods send messages.
        """
        process = self.participants[name]

        def activate() -> None:
            set_role(process, ACTING, reader, writer)
            set_stopped(process, False)  # noqa: FBT003  # a slot

        reader, writer = _bind_reader(process), _bind_writer(process)
        return activate, self._references[name].attach

    def load(self, process: Participant, state: State, processes: Mapping[str, Participant]) -> None:
        """Set every field of the object `process` to a new copy of its value in `state`.

        `processes` has, by name, the objects to use where a field refers to a process.
        """
        name, values = state.place_, {}
        SCOPE.set(self.scope)
        thawer = Thawer(processes.__getitem__)
        thaw, borrowed = thawer.thaw, state.borrowed_ if processes is self.participants else ()
        wired = {field: thaw(value) for field, value in self.wired[name].items()}
        thawer.restart_numbering()
        for field in state.names_:
            value = getattr(state, field)
            values[field] = value if type(value) in PLAIN else thaw(value)
            if borrowed:
                self.borrowed.watch(thawer, borrowed, f"{name}.{field}")
        for field in self.optional[name]:
            if values.get(field) is Unset.UNSET:
                del values[field]
        values.update(wired)
        order = state.field_order_ or self.field_order[name]
        set_fields(process, {field: values[field] for field in order if field in values})
        object.__setattr__(process, "is_stopped", state.is_stopped_)

    def freeze(self, process: Participant, before: State, others: dict[str, Freezer] | None = None) -> State:
        """Return the current state of a process whose fields were loaded from `before`.

        Raises ModelError if a field was added or deleted, or holds a value that cannot be part of a state.
        After a step, `others` collects the `Freezer` of each participant, to check that they share no mutable
        object.
        """
        name, values = before.place_, get_fields(process)
        if self.optional[name]:
            values = dict.fromkeys(self.optional[name], Unset.UNSET) | values
        wired, freezer, snapshots = self.wired[name], Freezer(), []
        if len(values) != len(before.names_) + len(wired):
            raise self._changed_fields(before, values)
        for field, snapshot in wired.items():
            if freezer.freeze(values.get(field), f"{name}.{field}") != snapshot:
                raise ModelError(
                    f"{name} changes {field}, which System filled in; use a copy, or assign {field} before "
                    "creating the System"
                )
        freezer.restart_numbering()
        for field in before.names_:
            if field not in values:
                raise self._changed_fields(before, values)
            value = values[field]
            snapshots.append(value if type(value) in PLAIN else freezer.freeze(value, f"{name}.{field}"))
        if others is not None:
            self._check_dictionaries(name, freezer)
            self._check_unshared(name, freezer, others)
            others[name] = freezer
        borrowed = before.borrowed_ if others is None else self.borrowed.numbers_in(freezer)
        cls: Callable[..., State] = type(self.start[name])
        common = name, is_stopped(process), before.links_, borrowed, self
        if self.is_reordered(name, get_fields(process)):
            return _reordered_class(cls)(*common, True, *snapshots, tuple(get_fields(process)))  # noqa: FBT003  # a record
        return cls(*common, freezer.has_aliases, *snapshots)

    def is_reordered(self, name: str, values: Mapping[str, Any]) -> bool:
        """Return whether the fields of a process are not in their usual order, and the model could tell."""
        if not self.scope.observes_order:
            return False
        return [*values] != [field for field in self.field_order[name] if field in values]

    def _check_unshared(self, name: str, freezer: Freezer, others: Mapping[str, Freezer]) -> None:
        for other, earlier in others.items():
            if common := set(freezer.object_ids()).intersection(earlier.object_ids()):
                raise ModelError(
                    f"{self._holder(name, common)} and {self._holder(other, common)} now share a mutable "
                    "object; store a copy, or keep such objects in a list of the Shared object and refer "
                    "to them by index"
                )

    def _check_dictionaries(self, name: str, freezer: Freezer) -> None:
        """Raise ModelError if a state holds the ``__dict__`` of a process, which would become a copy."""
        identities = set(freezer.identities())
        for owner, process in self.participants.items():
            if id(get_fields(process)) in identities:
                raise ModelError(
                    f"{name} keeps the __dict__ of {owner} between steps; keep a copy, or call vars() again"
                )

    def _holder(self, name: str, objects: set[int]) -> str:
        """Return ``"process.field"`` for the field that contains an object with one of these ids, for errors.

        If no visible field does, return only the name of the process.
        """
        for field, value in get_fields(self.participants[name]).items():
            freezer = Freezer()
            freezer.freeze(value)
            if not field.endswith("_") and objects.intersection(freezer.object_ids()):
                return f"{name}.{field}"
        return name

    def _changed_fields(self, before: State, values: Mapping[str, Any]) -> ModelError:
        name = before.place_
        declared = [*before.names_, *self.wired[name]]
        for field in values:
            if field not in declared:
                return ModelError(
                    f"{name} sets {field}, which {self.classes[name].__name__} does not declare "
                    f"({suggest_name(field, declared)}); give it an initial value in the class or in __init__"
                )
        deleted = next(field for field in declared if field not in values)
        return ModelError(f"{name} deletes {deleted}; assign None instead")

    def has_plain_fields(self, name: str) -> bool:
        """Return whether a process's fields are plain ``__dict__`` items, with no descriptors or hooks."""
        cls, fields = self.classes[name], (*self.start[name].names_, *self.wired[name])
        return not any(hasattr(type(class_attribute(cls, field)), "__set__") for field in fields) and all(
            _HOOKS.isdisjoint(vars(base)) for base in user_bases(cls)
        )

    def sends_key(self, sends: Sequence[Message]) -> Hashable:
        """Return a key for comparing the messages that two steps send, ignoring any irrelevant order."""
        if self.ordered:
            return tuple(sorted(sends, key=attrgetter("destination")))
        return frozenset(Counter(sends).items())

    def is_watched(self, name: str, field: str) -> bool:
        """Return whether a field is assumed never to change, so that a change to it needs extra checks.

        Those checks are in `freeze` and `check_private`.
        """
        return (
            field in self.wired[name]
            or field in self._aliased_fields[name]
            or self._references[name].is_watched(field)
        )

    def check_private(self, before: State, after: State) -> None:
        """Raise ModelError if a step changed a field that another process has read or has an alias of."""
        name = before.place_
        for field, other in self._aliased_fields[name].items():
            if value_of(before, field) != value_of(after, field):
                raise ModelError(
                    f"{name}.{field} changes, and {other} has the same object; give each its own copy, or "
                    "use a subclass of Shared for shared memory"
                )
        reference = self._references[name]
        for field in reference.constants:
            if getattr(before, field) != getattr(after, field):
                reference.note_change(field)

    # Properties

    def thaw(
        self,
        states: Iterable[State],
        *,
        linked: bool = True,
        reads: list[Read] | None = None,
        keys: Mapping[str, Hashable] | None = None,
    ) -> dict[str, Any]:
        """Build a new process object from each state, for a property to read, and return them by name.

        Args:
            states: At most one state per process.
            linked: Whether a field that refers to one of these processes holds its new object. Otherwise it
                holds a reference whose fields are private.
            reads: A list to which (key, attribute) is appended for each attribute that is read.
            keys: The key of each process in `reads`. By default, it is the name.
        """
        by_name: dict[str, State] = {state.place_: state for state in states}
        views = {
            name: _view(self.classes[name], name, reads, keys[name] if keys else name) for name in by_name
        }
        processes = self.references | views if linked else self.references
        for name, view in views.items():
            set_fields(view, self._initial[name])  # a user's __hash__ may run while loading
        for name, view in views.items():
            self.load(view, by_name[name], processes)
        return views


is_stopped, set_stopped = vars(Participant)["is_stopped"].__get__, vars(Participant)["is_stopped"].__set__
_bind_reader, _bind_writer = vars(object)["__getattribute__"].__get__, vars(object)["__setattr__"].__get__


@per_check
def thread_labels(cls: type) -> frozenset[str]:
    """Return every value that ``at`` can have in a class's thread: its ``yield`` labels, and "done".

    The set is empty if neither the class nor a base has a thread.
    """
    threads = [value for base in cls.__mro__ for value in vars(base).values() if hasattr(value, "stops")]
    return frozenset(position for thread in threads for position in (*thread.stops, DONE))


def as_position(cls: type, at: Any) -> Any:
    """Wrap the value of a process's ``at`` field in an `At`, which raises if compared with an unknown label.

    The value is returned unchanged if the class has no thread.
    """
    return _position(cls, at) if type(at) is str else at


@per_check
def _position(cls: type, at: str) -> str:
    if not thread_labels(cls):
        return at
    position = At(at)
    position.labels_, position.text_ = thread_labels(cls), at
    return position


def _view(cls: type, name: str, reads: list[Read] | None, key: Hashable) -> Participant:
    """Return an instance of a process class for a property to read. The caller loads its fields.

    Each attribute that is read is appended to `reads`, as (key, attribute).
    """
    view: Participant = object.__new__(cls)
    target = weakref.ref(view)  # a cycle would leave every view to the garbage collector

    def read(attribute: str) -> Any:
        process = target()
        if reads is not None and attribute != "name_":
            reads.append((key, attribute))
        if attribute not in get_fields(process):
            descriptor = class_attribute(cls, attribute)
            if isinstance(descriptor, cached_property):
                return descriptor.func(process)  # caching would change the state
        value = object.__getattribute__(process, attribute)
        return as_position(cls, value) if attribute == "at" else value

    set_role(view, VIEW, read, lambda attribute, value: object.__setattr__(target(), attribute, value))
    object.__setattr__(view, "name_", str(name))
    return view


def _check_options(faults: Mapping[str, object], switches: Mapping[str, object], limits: object) -> None:
    for option, value in {**faults, **switches, "limits": limits}.items():
        items = value if isinstance(value, list | tuple) else [value]
        if any(isinstance(item, Participant) for item in items):
            raise WrongUsage(f"{option} is an option of System and does not take processes; use another name")
    for fault, budget in faults.items():
        check_budget(fault, budget)
    for switch, value in switches.items():
        if not isinstance(value, int | None):
            scope = "sets" if switch == "compare_all_orders" else "links"
            raise WrongUsage(f"{switch} is {value!r}; pass True or False, which applies to all {scope}")
    if not switches["anonymous_messages"]:
        return
    for option in ("ordered", "cuts", "partitions"):
        if {**faults, **switches}[option]:
            raise WrongUsage(
                f"{option} needs the sender of each message, but anonymous_messages leaves it out; remove "
                "one of the two options"
            )
