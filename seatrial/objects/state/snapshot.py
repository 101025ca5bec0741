"""Convert live objects to hashable snapshots, and back.

Snapshots are canonical: they are equal if the values have the same types, contents and aliasing. Instances of
a model's classes are read and rebuilt directly, without running their code. Library classes go through the
copy protocol.
"""

# ruff: noqa: SLF001  # the dispatch tables are part of the two classes

import copyreg
import sys
import weakref
from collections import defaultdict, deque
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from enum import Enum
from functools import cache, cached_property
from pickle import PicklingError
from types import BuiltinFunctionType, CellType, CodeType, FunctionType, ModuleType, SimpleNamespace
from typing import Any

from seatrial.core.encoding import encode
from seatrial.core.errors import ModelError
from seatrial.core.network import order_of
from seatrial.core.process import ProcessId
from seatrial.objects.inspection.instructions import Op, instructions_of
from seatrial.objects.inspection.origin import is_internal
from seatrial.objects.runtime.proxy import Proxy, unwrapped
from seatrial.objects.runtime.sets import (
    FrozenSetMirror,
    FrozenStateSet,
    SetMirror,
    StateSet,
    UnorderedDict,
    canonical,
)
from seatrial.objects.state.constants import CopiedToken, code_constant, constant_of, is_importable
from seatrial.objects.state.layout import CONTAINERS, SCALARS, Layout, allocate, layout_of, unpack_recipe
from seatrial.objects.state.reducers import REDUCERS
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.survey import ModelSurvey
from seatrial.objects.state.values import (
    Again,
    Constant,
    Dict,
    FrozenSet,
    Member,
    Named,
    Number,
    Object,
    Octets,
    OrderedObject,
    Reference,
    Truth,
    Tuple,
    Unordered,
    Who,
)

PLAIN = frozenset({int, str, type(None)})
"""The types whose values are their own snapshots."""

ATOMS = frozenset({*PLAIN, Truth, Who})
"""The types of the snapshots whose values need no copy."""

_NEW = vars(copyreg)["__newobj__"]
_YES, _NO = Truth.YES, Truth.NO
_FIELDS_SET = "__pydantic_fields_set__"


class Freezer:
    """Converts the values of one state or one message to snapshots, and records aliases between them.

    Mutable objects are numbered as they are met. A second reference to one becomes `Again` with its number.

    Args:
        message: Whether the values are the arguments of a message or the options of a choice.
        keeps_order: Whether the order of an object's attributes counts. It always does in a state whose
            model could observe it.
    """

    def __init__(self, *, message: bool = False, keeps_order: bool = False) -> None:
        scope = SCOPE.get()
        self._keeps_order = keeps_order or (scope.observes_order and not message)
        self._is_message = message
        self._keeps_causes = not message  # a deep copy drops them
        self._constants = scope.constants
        self._where = "it"
        self._owners: dict[int, object] = {}  # numbered instances, by the id of their __dict__
        self._earlier: list[Any] = []  # the objects from before `restart_numbering`
        self._numbers: dict[int, int] = {}
        self._objects: list[Any] = []  # keeps them alive, so that ids stay unique
        self._shareable: set[int] = set()  # numbered, but never modified
        self._unbuilt: tuple[int, ...] = ()  # objects whose constructor arguments are being frozen
        self._checks_constants = True
        self.processes: dict[str, Named] = {}
        """The processes that the values refer to, by name."""
        self.has_aliases = False

    def object_ids(self) -> Iterable[int]:
        """Return the ids of the mutable objects in all values that this freezer has converted."""
        return [*map(id, self.objects())] if self._shareable else self._numbers

    def identities(self) -> list[int]:
        """Return the ids of the objects seen so far that may have aliases, and of their ``__dict__``."""
        return [*self._numbers, *self._owners]

    def number_of(self, identity: int) -> int:
        """Return the number that back-references (`Again`) use for the object with this id.

        It is also the index of that object's copy in `Thawer.numbered`.
        """
        return self._numbers[identity]

    def objects(self) -> list[Any]:
        """Return the mutable objects in all values that this freezer has converted."""
        return [value for value in self._earlier + self._objects if id(value) not in self._shareable]

    def restart_numbering(self) -> None:
        """Number further mutable objects from 0 again, and give the earlier ones negative numbers.

        This is for values that are converted first but are not stored, so that they do not shift the numbers.
        """
        self._earlier, self._objects = self._objects, []
        for key in self._numbers:
            self._numbers[key] -= len(self._earlier)

    def mark_as_seen(self, values: Iterable[Any]) -> None:
        """Number objects without converting them, so that a later reference to one is a back-reference."""
        for value in values:
            self._number(value)

    def freeze(self, value: Any, where: str = "it") -> Any:
        """Return the snapshot of a value. Raises ModelError, naming it as `where`, if it is not supported."""
        if type(value) in PLAIN:
            return value
        self._where = where
        try:
            return _FREEZERS[type(value)](self, value)
        except RecursionError:
            raise ModelError(
                f"{where} is nested too deeply, or contains itself through a set; use a flat list or dict"
            ) from None

    def _any(self, value: Any) -> Any:
        return value if type(value) in PLAIN else _FREEZERS[type(value)](self, value)

    def _each(self, values: Iterable[Any]) -> tuple[Any, ...]:
        return tuple([item if type(item) in PLAIN else _FREEZERS[type(item)](self, item) for item in values])

    def _pairs(self, pairs: Iterable[tuple[Any, Any]]) -> tuple[tuple[Any, Any], ...]:
        return tuple([(self._any(key), self._any(value)) for key, value in pairs])

    def _fork(self, *, message: bool = False) -> "Freezer":
        """Return a new freezer with the same options, which numbers objects independently of this one."""
        fork = Freezer(message=message)
        fork._where, fork.processes = self._where, self.processes
        fork._checks_constants, fork._keeps_causes = self._checks_constants, self._keeps_causes
        fork._keeps_order = self._keeps_order
        return fork

    def _number(self, value: object) -> None:
        self._numbers[id(value)] = len(self._objects)
        self._objects.append(value)

    def _known(self, value: object) -> Any:
        """Return a back-reference for an object seen before, a `Constant` for a sentinel, or else None."""
        key = id(value)
        if key in self._numbers:
            if key in self._unbuilt:
                raise ModelError(
                    f"{self._where} has a {type(value).__name__} that contains itself; use a list or dict"
                )
            self.has_aliases = True
            return Again(self._numbers[key])
        return self._sentinel(value) if key in self._constants else None

    def _sentinel(self, value: Any) -> Constant:
        """Return the `Constant` that refers to a sentinel by name. Raises ModelError if it was modified."""
        constant, cls = self._constants[id(value)], type(value)
        if cls is object or not self._checks_constants:
            return constant
        fork, layout = self._fork(), layout_of(cls)
        fork._checks_constants = False
        attributes = {} if layout.is_library else layout.attributes(value)
        parts = [item for item in attributes.items() if type(getattr(cls, item[0], 0)) is not cached_property]
        if layout.native in CONTAINERS:
            parts.append(("", layout.native(value) if cls is not defaultdict else dict(value)))
        contents = [cls, *(fork._any(part) for part in parts if fork._can_freeze(part))]
        if constant.reference.contents is None:
            constant.reference.contents = contents
        if constant.reference.contents != contents:
            raise ModelError(
                f"{self._where} is {constant.name}, which is defined outside the state and was modified; "
                "store a copy of it"
            )
        return constant

    def _can_freeze(self, value: object) -> bool:
        try:
            self._fork().freeze(value)
        except ModelError:
            return False
        return True

    # Built-in types

    def _tuple(self, value: tuple[Any, ...]) -> Any:
        return self._constants.get(id(value)) or Tuple(self._each(value))

    def _list(self, value: list[Any]) -> Any:
        if id(value) in self._numbers or id(value) in self._constants:
            return self._known(value)
        self._number(value)
        return self._each(value)

    def _dict(self, value: Any) -> Any:
        if id(value) in self._owners:
            return Object(constant_of(vars), (self._known(self._owners[id(value)]),), can_change=False)
        value = canonical(value, self._where)
        if known := self._known(value):
            return known
        self._number(value)
        return (Unordered if type(value) is UnorderedDict else Dict)(self._pairs(value.items()))

    def _set(self, value: Any) -> Any:
        if type(value) is not StateSet:
            value = canonical(value, self._where)
        if id(value) in self._numbers or id(value) in self._constants:
            return self._known(value)
        self._number(value)
        members = self._members([*set.__iter__(value)])
        return members if type(members) is frozenset else Object(constant_of(set), (), items=members)

    def _frozenset(self, value: Any) -> Any:
        if id(value) in self._constants:
            return self._constants[id(value)]
        members = self._members([*frozenset.__iter__(value)])
        if type(members) is frozenset:
            return FrozenSet(members)
        return Object(constant_of(frozenset), (Tuple(members),), can_change=False)

    def _members(self, members: list[Any]) -> Any:
        """Return the snapshots of a set's members: a frozenset, or a sorted tuple if any is mutable."""
        if PLAIN.issuperset(map(type, members)):
            return frozenset(members)
        fork, by_snapshot, is_numbered = self._fork(message=self._is_message), {}, False
        for member in members:
            by_snapshot[fork._any(member)] = member
            if fork._objects:
                fork, is_numbered = self._fork(message=self._is_message), True
        if len(by_snapshot) < len(members):
            raise ModelError(
                f"{self._where} has a set of objects that differ only in identity; "
                "give each a distinct attribute, or use a list"
            )
        if not is_numbered:
            return frozenset(by_snapshot)
        return self._each(by_snapshot[key] for key in sorted(by_snapshot, key=order_of))

    def _process(self, value: Named) -> Who:
        try:
            name = value.name_
        except AttributeError:
            raise ModelError(
                f"{self._where} is a {type(value).__name__} that is not in the System; pass it to System too"
            ) from None
        self.processes[name] = value
        return _process_reference(name)

    def _member(self, value: Any) -> Any:
        cls: Any = type(value)
        if isinstance(value, int | str):
            return Member(constant_of(cls).name, value)
        if not _is_encodable(cls):
            owner = constant_of(cls)
            return Constant(owner.module, f"{owner.name}.{value.name}", Reference(value))
        if cls in SCOPE.get().ambiguous_enums or (cls._member_type_ is not object and not self._is_message):
            owner = constant_of(cls)
            return Member(f"{owner.module}.{owner.name}", value)
        return value

    def _function(self, value: Any) -> Any:
        if id(value) in self._constants or is_importable(value):
            return constant_of(value)
        if id(value) in self._unbuilt:
            raise ModelError(f"{self._where} has a recursive nested function; make it a method")
        if isinstance(value, FunctionType) and id(value) not in self._numbers:
            self._shareable.add(id(value))
            for name, cell in zip(value.__code__.co_freevars, value.__closure__ or (), strict=True):
                if name in _assigned_cells(value.__code__):
                    self._shareable.discard(id(cell))
                elif id(cell) not in self._numbers:
                    self._shareable.add(id(cell))
        return self._instance(value)

    def _cell(self, cell: CellType) -> Any:
        if known := self._known(cell):
            return known
        self._number(cell)
        contents = []
        with suppress(ValueError):  # an empty cell
            contents.append(cell.cell_contents)
        return Object(constant_of(CellType), (), items=self._each(contents))

    def _array(self, array: Any) -> Any:
        from numpy import ndarray, shares_memory  # noqa: PLC0415  # slow to import

        for other in self._objects:
            if isinstance(other, ndarray) and other is not array and shares_memory(other, array):
                raise ModelError(f"{self._where} shares memory with another array; store a .copy()")
        return self._instance(array)

    # Instances

    def _instance(self, value: Any) -> Any:
        if isinstance(value, set | dict):
            value = canonical(value, self._where)
        if known := self._known(value):
            return known
        layout = layout_of(type(value))
        if layout.is_library or not layout.is_transparent or type(value) in REDUCERS:
            return self._by_protocol(value, layout)
        if self._is_message and (layout.hooks or layout.native is not object) and self._copies_exactly(value):
            return self._by_protocol(value, layout)  # the form that trace ids are computed from
        count, before = len(self._objects), (self.has_aliases, self._where, self._unbuilt)
        try:
            return self._by_layout(value, layout)
        except ModelError:
            if layout.hooks <= {"__new__"}:
                raise
        # It holds something like a file or a socket, which the class's own copy hooks may leave out.
        while len(self._objects) > count:
            del self._numbers[id(self._objects.pop())]
        self._owners = {key: owner for key, owner in self._owners.items() if id(owner) in self._numbers}
        self.has_aliases, self._where, self._unbuilt = before
        return self._by_protocol(value, layout)

    def _copies_exactly(self, value: object) -> bool:
        """Return whether a round trip through the copy protocol preserves the whole object."""
        try:
            snapshot = self._fork()._by_protocol(value, layout_of(type(value)))
            copy = Thawer(self.processes.__getitem__).thaw(snapshot)
            return bool(self._fork()._any(copy) == self._fork()._any(value))
        except (Exception, ModelError):  # noqa: BLE001  # the class's own hooks may raise anything
            return False

    def _by_layout(self, value: Any, layout: Layout) -> Object:
        """Freeze an instance by reading its attributes and built-in contents, without running its code."""
        native, attributes = layout.native, layout.attributes(value)
        if layout.is_frozen and _FIELDS_SET in attributes:
            attributes[_FIELDS_SET] = frozenset(set.__iter__(attributes[_FIELDS_SET]))
        is_value = layout.is_hashed_by_value and not attributes and native not in CONTAINERS
        items = native.__iter__(value) if native in {list, deque} else ()
        return self._record(
            value,
            _NEW if native is object and "__new__" not in layout.hooks else allocate,
            (type(value), *(() if native is object else _native_arguments(value, native))),
            attributes,
            (None, items, native.items(value) if issubclass(native, dict) else ()),
            can_change=not (layout.is_frozen or is_value),
        )

    def _by_protocol(self, value: Any, layout: Layout) -> Any:
        """Freeze an object through ``__reduce_ex__`` or a registered reducer, as `copy` would copy it."""
        cls = type(value)
        if cls is weakref.ref and self._is_message:
            raise ModelError(f"{self._where} has a weak reference; send the object itself")
        reducer = REDUCERS.get(cls) or copyreg.dispatch_table.get(cls)
        try:
            recipe: Any = reducer(value) if reducer else value.__reduce_ex__(3)
        except (TypeError, PicklingError, NotImplementedError, RuntimeError) as error:
            if isinstance(error, RecursionError):
                raise
            raise ModelError(
                f"{self._where} is a {cls.__name__}, which cannot be part of the state; "
                "use numbers, strings, lists, sets, dicts, and objects made of them"
            ) from error
        if isinstance(recipe, str):
            return constant_of(value, (cls.__module__, recipe))
        make, arguments, attributes, state, items, pairs = unpack_recipe(cls, recipe)
        is_value = layout.is_frozen or (layout.is_hashed_by_value and not attributes and state is None)
        if not self._is_message and layout.is_library and layout.is_hashed_by_value:
            is_value = True
            if type(state) is dict:  # a temporary, as that of a UUID
                self._shareable.add(id(state))
        elif cls.__module__ == "collections" or not (
            layout.is_library
            or cls in REDUCERS
            or layout.hooks & {"__reduce__", "__reduce_ex__"}
            or self._is_message
        ):  # add the attributes that the recipe leaves out
            kept = state if isinstance(state, dict) else attributes
            dropped = [pair for pair in layout.attributes(value).items() if pair[0] not in kept]
            attributes.update(filter(self._can_freeze, dropped))
        return self._record(
            value, make, arguments, attributes, (state, items, pairs), can_change=not is_value
        )

    def _record(
        self,
        value: object,
        make: object,
        arguments: Iterable[Any],
        attributes: dict[str, Any],
        contents: tuple[Any, Any, Any],
        *,
        can_change: bool,
    ) -> Object:
        """Return the `Object` snapshot of a value that is rebuilt by ``make(*arguments)`` and then filled in.

        `contents` has the state, list items and dict pairs, as in a result of ``__reduce__``. The parts are
        converted in the order in which `Thawer` rebuilds them, so that both number the objects alike.
        """
        where, unbuilt = self._where, self._unbuilt
        if can_change:
            self._number(value)
            self._unbuilt = (*unbuilt, id(value))
        state, items, pairs = contents
        call = self._each((make, *arguments))
        self._unbuilt = unbuilt
        if can_change and state is None and type(value).__dictoffset__:
            attributes = self._with_namespace(value, attributes)
        if self._keeps_causes and isinstance(value, BaseException):
            attributes |= _causes(value)
        names, frozen = sorted(attributes), []
        for name in names:
            part = attributes[name]
            if type(part) not in PLAIN:
                self._where = f"{where}.{name}"
                part = _FREEZERS[type(part)](self, part)
            frozen.append((name, part))
        self._where = where
        order = () if names == [*attributes] else tuple(attributes)
        record = OrderedObject if order and self._keeps_order else Object
        snapshot = record(
            call[0],
            call[1:],
            tuple(frozen),
            self._any(state),
            self._each(items) if items else (),
            self._pairs(pairs) if pairs else (),
            can_change,
            order,
        )
        if self._is_message and len(names) > 1:
            self._check_sent_order(snapshot)
        return snapshot

    def _check_sent_order(self, snapshot: Object) -> None:
        """Raise ModelError if an equal object was sent earlier with its attributes in another order.

        This applies only if the model can observe that order. A trace could not tell the two objects apart.
        """
        scope = SCOPE.get()
        if scope.observes_order and scope.sent_orders.setdefault(snapshot, snapshot.order) != snapshot.order:
            raise ModelError(
                f"{self._where} is {snapshot}, which also occurs with its attributes in another order; "
                "assign them all in __init__, or use a dict"
            )

    def _with_namespace(self, value: object, attributes: dict[str, Any]) -> dict[str, Any]:
        """Return the attributes to store in an instance's snapshot.

        If something else refers to its ``__dict__`` too, that dict replaces its items, so that the alias is
        kept.
        """
        namespace = object.__getattribute__(value, "__dict__")
        key = id(namespace)
        has_alias = key in self._numbers or key in self._owners or key in SCOPE.get().external_objects
        if type(namespace) is dict and not has_alias:
            self._owners[key] = value
            return attributes
        if isinstance(value, SimpleNamespace):  # its __dict__ cannot be assigned
            raise ModelError(f"the __dict__ of {self._where} is also stored elsewhere; store a copy of it")
        return {name: item for name, item in attributes.items() if name not in namespace} | {
            "__dict__": namespace
        }

    def _token(self, token: CopiedToken) -> Any:
        cls = object if self._is_message else CopiedToken
        return self._known(token) or self._record(token, _NEW, (cls,), {}, (None, (), ()), can_change=True)


def _causes(error: BaseException) -> dict[str, Any]:
    """Return an exception's ``__cause__``, ``__context__`` and ``__suppress_context__``, or {} if unset.

    A context that is merely the exception being handled around the whole check counts as None.
    """
    context = None if error.__context__ is sys.exception() else error.__context__
    if error.__cause__ is None and context is None and not error.__suppress_context__:
        return {}
    return {
        "__cause__": error.__cause__,
        "__context__": context,
        "__suppress_context__": error.__suppress_context__,
    }


def _native_arguments(value: Any, native: Any) -> Iterable[Any]:
    """Return the constructor arguments that recreate the built-in base `native` of an instance."""
    arguments: Iterable[Any] = ()
    if native is tuple and hasattr(value, "_fields"):
        arguments = tuple.__iter__(value)
    elif native in SCALARS:
        arguments = native.__getnewargs__(value)
    elif native in {set, frozenset}:
        arguments = (frozenset(native.__iter__(value)),)
    elif native is deque:
        arguments = ((), value.maxlen)
    elif native is defaultdict:
        arguments = (value.default_factory,)
    elif isinstance(value, BaseException):
        arguments = native.__reduce__(value)[1]
    return arguments


@cache
def _process_reference(name: str) -> Who:
    return Who(ProcessId(name))


@cache
def _assigned_cells(code: CodeType) -> frozenset[str]:
    return frozenset(step.value for step in instructions_of(code) if step.kind is Op.STORE_CELL)


@cache
def _is_encodable(enum: Any) -> bool:
    """Return whether the members of an enum are hashable and have distinct encodings."""
    try:
        return len({repr(encode(member)) for member in set(enum)}) == len(enum)
    except TypeError:
        return False


class _Freezers(dict[type, Callable[[Freezer, Any], Any]]):
    """The function that freezes each type."""

    def __missing__(self, cls: type) -> Callable[[Freezer, Any], Any]:
        bases = (Proxy, Named, Enum, type, ModuleType, BuiltinFunctionType)
        is_array = any((base.__module__, base.__name__) == ("numpy", "ndarray") for base in cls.__mro__)
        default: Callable[[Freezer, Any], Any] = Freezer._array if is_array else Freezer._instance
        if is_internal(cls.__module__) and hasattr(cls, "name_"):  # a process in an `InFlight`
            default = Freezer._process
        self[cls] = next((self[base] for base in bases if issubclass(cls, base)), default)
        return self[cls]


_FREEZERS = _Freezers(
    {
        bool: lambda _, value: _YES if value else _NO,
        float: lambda _, value: Number(repr(value)),
        bytes: lambda _, value: Octets(value.decode("latin-1")),
        type: lambda _, value: constant_of(value),
        ModuleType: lambda _, value: constant_of(value, ("sys.modules", value.__name__)),
        CodeType: lambda _, value: code_constant(value),
        CopiedToken: Freezer._token,
        tuple: Freezer._tuple,
        list: Freezer._list,
        dict: Freezer._dict,
        UnorderedDict: Freezer._dict,
        set: Freezer._set,
        StateSet: Freezer._set,
        frozenset: Freezer._frozenset,
        FrozenStateSet: Freezer._frozenset,
        SetMirror: Freezer._set,
        FrozenSetMirror: lambda freezer, value: freezer._frozenset(value.source_),
        Proxy: lambda freezer, value: freezer._any(unwrapped(value)),
        Named: Freezer._process,
        Enum: Freezer._member,
        FunctionType: Freezer._function,
        BuiltinFunctionType: Freezer._function,
        CellType: Freezer._cell,
    }
)


class Thawer:
    """Builds new values from snapshots. Thaw them in the order in which one `Freezer` took them.

    `named` returns the object that stands for a process, given its name.
    """

    def __init__(self, named: Callable[[ProcessId], Any], *, message: bool = False) -> None:
        self._named = named
        self._is_message = message
        self._earlier: list[Any] = []
        self.numbered: list[Any] = []
        """The mutable objects that were thawed so far, indexed by their numbers in the snapshots."""

    def thaw(self, snapshot: Any) -> Any:
        """Return a new value for a snapshot."""
        thaw = _THAWERS.get(type(snapshot))
        return snapshot if thaw is None else thaw(self, snapshot)

    def restart_numbering(self) -> None:
        """Number further objects from 0 again. Call this at the same point as the `Freezer` did."""
        self._earlier, self.numbered = self.numbered, []

    def _alias(self, snapshot: Again) -> Any:
        return (self._earlier if snapshot.number < 0 else self.numbered)[snapshot.number]

    def substitute(self, replacements: Mapping[int, Any]) -> None:
        """Make later back-references give replacements, which are keyed by the id of the rebuilt object."""
        self.numbered = [replacements.get(id(value), value) for value in self.numbered]

    def _each(self, snapshots: Iterable[Any]) -> list[Any]:
        return [_THAWERS[type(item)](self, item) if type(item) in _THAWERS else item for item in snapshots]

    def _list(self, snapshot: tuple[Any, ...]) -> list[Any]:
        value: list[Any] = []
        self.numbered.append(value)
        value += self._each(snapshot)
        return value

    def _dict(self, snapshot: Dict) -> dict[Any, Any]:
        value: dict[Any, Any] = {} if type(snapshot) is Dict else UnorderedDict()
        self.numbered.append(value)
        dict.update(value, [(self.thaw(key), self.thaw(item)) for key, item in snapshot.pairs])
        return value

    def _set(self, snapshot: frozenset[Any]) -> StateSet:
        value = StateSet(self._each(snapshot) if snapshot else ())
        self.numbered.append(value)  # its members have no numbers
        return value

    def _instance(self, snapshot: Object) -> Any:
        number = len(self.numbered)
        if snapshot.can_change:
            self.numbered.append(None)  # numbered before its arguments
        make, arguments = self.thaw(snapshot.make), self._each(snapshot.arguments)
        if make is getattr and type(snapshot.arguments[0]) is Who and isinstance(arguments[0], str):
            return ".".join(arguments)  # a method of a process that is represented by its name
        make = StateSet if make is set else FrozenStateSet if make is frozenset else make
        value: Any = make(*arguments)
        if self._is_message and type(value) is object:
            value = CopiedToken()
        if snapshot.can_change:
            self.numbered[number] = value
        layout = layout_of(type(value))
        attributes = {name: self.thaw(part) for name, part in snapshot.attributes}
        if snapshot.state is not None:
            value.__setstate__(self.thaw(snapshot.state))
        if layout.is_frozen and _FIELDS_SET in attributes:
            attributes[_FIELDS_SET] = set(frozenset.__iter__(attributes[_FIELDS_SET]))
        for name in snapshot.order or attributes:
            layout.set(value, name, attributes[name])
        if snapshot.items or snapshot.pairs:
            self._fill(value, layout.native if layout.native in CONTAINERS else type(value), snapshot)
        return value

    def _fill(self, value: Any, cls: Any, snapshot: Object) -> None:
        for item in self._each(snapshot.items):
            if cls is CellType:
                value.cell_contents = item
            else:
                (cls.add if cls is set else cls.append)(value, item)
        for key, item in snapshot.pairs:
            cls.__setitem__(value, self.thaw(key), self.thaw(item))


_THAWERS: dict[type, Callable[[Thawer, Any], Any]] = {
    Truth: lambda _, snapshot: snapshot is _YES,
    Number: lambda _, snapshot: float(snapshot.text),
    Octets: lambda _, snapshot: snapshot.text.encode("latin-1"),
    Member: lambda _, snapshot: snapshot.member,
    Constant: lambda _, snapshot: snapshot.reference.target,
    Who: lambda thawer, snapshot: thawer._named(snapshot.name),
    Again: Thawer._alias,
    Tuple: lambda thawer, snapshot: tuple(thawer._each(snapshot.items)),
    FrozenSet: lambda thawer, snapshot: FrozenStateSet(thawer._each(snapshot.items)),
    tuple: Thawer._list,
    frozenset: Thawer._set,
    Dict: Thawer._dict,
    Unordered: Thawer._dict,
    Object: Thawer._instance,
    OrderedObject: Thawer._instance,
}


def copy_defaults(cls: type, defaults: dict[str, Any]) -> Any:
    """Return a deep copy of the defaults of a class's fields, in which sentinels keep their identity."""
    ModelSurvey([cls, defaults]).register()
    freezer = Freezer()
    freezer._checks_constants = False  # they may change between systems
    try:
        snapshot = freezer.freeze(defaults)
    except ModelError:  # System reports it, with the name of the field
        return defaults
    return Thawer(freezer.processes.__getitem__).thaw(snapshot)
