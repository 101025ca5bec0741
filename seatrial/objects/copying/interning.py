"""Intern the values in a state, so that comparing and copying them needs no snapshot.

A `Freezer` handles any value, and is slow. Most states consist of numbers, strings, containers and simple
instances, and a step leaves most of them as they were. So each distinct value of that kind gets one
`InternedValue`, which is looked up by the handles of its items, and which has a function that builds a copy.
Values that are interned as the same object have the same snapshot, so that is taken only once.

Any other object is interned by its snapshot, and is rebuilt from that for each copy. Interning does not
record aliases, so a state that has any raises `NotInternableError`, and the caller uses a `Freezer` for all
of it.
"""

from collections import Counter, defaultdict, deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from collections.abc import Set as AbstractSet
from enum import Enum
from functools import cached_property, partial
from itertools import chain, starmap
from types import FunctionType
from typing import Any, NamedTuple

from attrs import define

from seatrial.objects.inspection.origin import is_implicitly_called, is_internal
from seatrial.objects.process import Participant, name_of
from seatrial.objects.runtime.proxy import Proxy, unwrapped
from seatrial.objects.runtime.sets import FrozenSetMirror, FrozenStateSet, SetMirror, StateSet, UnorderedDict
from seatrial.objects.runtime.sorting import remembered_key, sort_key
from seatrial.objects.state.layout import Layout, layout_of
from seatrial.objects.state.reducers import REDUCERS
from seatrial.objects.state.scope import Scope, per_check
from seatrial.objects.state.snapshot import PLAIN, Freezer, Thawer
from seatrial.objects.state.values import Dict, Tuple, Unordered

MAX_INTERNED = 1 << 19
"""The number of interned values, of about 500 bytes each, at which all are forgotten."""

Build = Callable[[], Any]

Handle = Any
"""The hashable identifier of a value: its `InternedValue` or, for an int, a string or None, the value.

Two values have equal handles only if they have the same types and contents.
"""


class NotInternableError(Exception):
    """A value cannot be interned, for example because it has an alias. The caller must use a snapshot."""


class InternedValue:
    """The one canonical object for all values with the same types and contents. It can build copies of them.

    `build` returns a new copy. If it is None, the value is immutable, and `value` serves as every copy.
    """

    __slots__ = ("build", "items", "key", "shape", "snapshot", "value")

    def __init__(self, build: Build | None, value: Any = None) -> None:
        self.build, self.value = build, value
        self.key: tuple[Any, ...] = (None,)
        """Its key in the `Interner`: the function that created it, followed by that function's arguments."""
        self.snapshot: Any = None
        self.shape: Any = None
        """Set by `Interner.is_container`: the `ContainerShape` of a container, or else this object."""
        self.items: Mapping[Handle, Handle] = _NO_ITEMS
        """For a container, the handle of each item, by the handle of its key."""


_NO_ITEMS: Mapping[Handle, Handle] = {}


@define(eq=False)
class ContainerShape:
    """The shape of a list, tuple, dict or instance: its class and keys, without its items.

    Attributes:
        make: The function that creates the `InternedValue` of such a container.
        cls: The class of the container.
        keys: The handles of its indexes, keys or attribute names.
    """

    make: Any
    cls: type
    keys: tuple[Handle, ...]
    _subscripts: dict[Any, tuple[Any, Handle]] | None = None

    def subscripts(self) -> dict[Any, tuple[Any, Handle]]:
        """Return a new dict ``{key: (key, handle of key)}``, with real values as the container's keys."""
        if self._subscripts is not None:
            return self._subscripts.copy()
        found = {value: (value, key) for value, key in zip(map(copy_of, self.keys), self.keys, strict=True)}
        if all(map(_is_shared, self.keys)):  # unlike a process, which differs between a step and a property
            self._subscripts = found.copy()
        return found


class Edit(NamedTuple):
    """A change within a container: its new class and keys, and the items that differ.

    `changes` maps the handle of a key to the handle of the new item, or to a nested `Edit`.
    """

    shape: ContainerShape
    changes: Mapping[Handle, Any]


class _Table(dict[Any, Any]):
    """A dict that computes missing values from their keys."""

    def __init__(self, compute: Callable[[Any], Any]) -> None:
        self._compute = compute

    def __missing__(self, key: Any) -> Any:
        value = self[key] = self._compute(key)
        return value


class Interner:
    """The intern table of a system. It converts between live values, their handles and their snapshots.

    Args:
        scope: The registry of the objects that keep their identity, such as classes and sentinels.
        shares: Whether copies may share immutable values. A model could notice with ``is``, or by changing a
            frozen instance.
    """

    def __init__(self, scope: Scope, *, shares: bool) -> None:
        self._constants, self._shares = scope.constants, shares
        self.named: Mapping[str, Any] = {}
        """By process name, the object that a copy of a value holds where the value refers to that process."""
        self._mutable_ids: list[int] = []
        self._freezer: Freezer | None = None
        self.recognize = _Table(self._recognizer)
        """By type, the function that interns a value of that type and returns its `InternedValue`."""
        self._table = _Table(_create)
        self._shared: dict[int, InternedValue] = {}  # by the id of the value
        self._by_snapshot: dict[int, tuple[InternedValue, Any]] = {}  # the snapshot keeps its id in use
        self._shapes = _Table(lambda key: ContainerShape(*key))
        self._tuple = partial(self._immutable, tuple)
        self._containers: dict[Any, type] = {_list: list, _plain_dict: dict, _unordered_dict: UnorderedDict}
        """The class of each container that may be split into items, by the function that interns it."""
        self._containers[self._tuple] = tuple
        self._booleans = {False: InternedValue(None, value=False), True: InternedValue(None, value=True)}

    def trim(self) -> bool:
        """Empty the table if it has more than `MAX_INTERNED` values. Return whether that happened."""
        is_full = len(self._table) + len(self._by_snapshot) > MAX_INTERNED
        if is_full:
            for table in (self._table, self._shared, self._by_snapshot, self._shapes):
                table.clear()
        return is_full

    def handles(self, values: Iterable[Any]) -> list[Handle]:
        """Intern each value, and return the handles. An int, a string or None is its own handle."""
        recognize = self.recognize
        return [value if type(value) in PLAIN else recognize[type(value)](value) for value in values]

    def begin(self) -> None:
        """Start recording the mutable objects that are interned, so that `end` can find their aliases."""
        self._mutable_ids.clear()
        self._freezer = None

    def reserve(self, *ids: int) -> None:
        """Record the objects with these ids as seen, so that `end` raises if an interned value has one."""
        self._mutable_ids += ids

    def end(self, external_ids: AbstractSet[int]) -> None:
        """Raise NotInternableError if a mutable object was interned twice since `begin`.

        It is also raised for an object in `external_ids`, the ids of the objects that exist outside the
        state.
        """
        ids = self._mutable_ids
        if self._freezer is not None:
            if self._freezer.has_aliases:
                raise NotInternableError
            ids += self._freezer.identities()
        if ids and not (len({*ids}) == len(ids) and external_ids.isdisjoint(ids)):
            raise NotInternableError

    def of_snapshot(self, snapshot: Any) -> InternedValue:
        """Intern the value that a snapshot describes, and return the result.

        The snapshot must not be an int, a string or None, and must have no aliases.
        """
        if id(snapshot) not in self._by_snapshot:
            value = self._thaw(snapshot)
            self.begin()
            interned = self.recognize[type(value)](value)
            self._by_snapshot[id(snapshot)] = interned, snapshot
            if interned.snapshot is None:
                interned.snapshot = snapshot
        return self._by_snapshot[id(snapshot)][0]

    def handles_of_snapshots(self, snapshots: Iterable[Any]) -> tuple[Handle, ...]:
        of_snapshot = self.of_snapshot
        return tuple([value if type(value) in PLAIN else of_snapshot(value) for value in snapshots])

    def snapshots_of(self, handles: Iterable[Handle]) -> tuple[Any, ...]:
        """Return the snapshot of the value behind each handle. Snapshots are cached, also those of items."""
        return tuple(
            [self._snapshot(handle) if type(handle) is InternedValue else handle for handle in handles]
        )

    def _snapshot(self, interned: InternedValue) -> Any:
        if interned.snapshot is None:
            make, *handles = interned.key
            if make is _list:
                interned.snapshot = self.snapshots_of(handles)
            elif make is self._tuple:
                interned.snapshot = Tuple(self.snapshots_of(handles))
            elif make is _plain_dict:
                interned.snapshot = Dict(tuple(_pairs(self.snapshots_of(handles[1:]))))
            elif make is _set and all(map(_is_shared, handles[0])):
                interned.snapshot = frozenset(self.snapshots_of(handles[0]))
            elif make is _unordered_dict:
                interned.snapshot = Unordered(tuple(map(self.snapshots_of, _sorted_pairs(handles[0]))))
            else:
                interned.snapshot = Freezer().freeze(copy_of(interned))
            self._by_snapshot[id(interned.snapshot)] = interned, interned.snapshot
        return interned.snapshot

    def is_constant(self, value: Any) -> bool:
        """Return whether all copies of a state hold this very object, as for an enum member or a process."""
        if id(value) in self._shared or id(value) in self._constants:
            return True
        return type(value) is bool or issubclass(type(value), Participant)

    def is_container(self, interned: InternedValue) -> bool:
        """Return whether a value is a container whose items can be loaded one by one.

        If it is, this also fills in ``interned.shape`` and ``interned.items``.
        """
        if interned.shape is None:
            interned.shape = interned
            make, *handles = interned.key
            cls = self._containers.get(make)
            if cls is not None and interned.build is not None:
                items = dict(_items_in(cls, handles))
                if all(_is_shared(key) or key.key[0] is Interner._reference for key in items) and not any(
                    type(getattr(cls, key, None)) is property for key in items if type(key) is str
                ):
                    interned.shape = self._shapes[make, cls, tuple(items)]
                    interned.items = items
        return interned.shape is not interned

    def keys_of(self, subscripts: Iterable[Any]) -> tuple[Handle, ...]:
        """Intern the keys of a container, and return their handles.

        Raises NotInternableError unless each key is immutable or is a process.
        """
        keys = tuple(self._immutable_handles(subscripts))
        if not all(_is_shared(key) or key.key[0] is Interner._reference for key in keys):
            raise NotInternableError
        return keys

    def with_keys(self, shape: ContainerShape, keys: tuple[Handle, ...]) -> ContainerShape:
        """Return the shape of a container of the same class that has other keys, given by their handles."""
        if shape.cls is UnorderedDict:
            keys = tuple(sorted(keys, key=_order))
        return self._shapes[shape.make, shape.cls, keys]  # type: ignore[no-any-return]

    def join(self, shape: ContainerShape, items: Sequence[Handle]) -> InternedValue:
        """Return the interned container with a shape and these items, which are in the order of its keys."""
        key: tuple[Any, ...]
        if shape.cls is list or shape.cls is tuple:
            key = tuple(items)
        elif shape.cls is dict:
            key = (None, *shape.keys, *items)
        elif shape.cls is UnorderedDict:
            key = (frozenset(zip(shape.keys, items, strict=True)),)
        else:
            key = (*shape.keys, *items)
        interned: InternedValue = self._table[shape.make, *key]
        if interned.shape is None and interned.build is not None:
            interned.shape = shape
            interned.items = dict(zip(shape.keys, items, strict=True))
        return interned

    def members_of(self, interned: InternedValue) -> tuple[type, frozenset[Handle]] | None:
        """Return the class and the members' handles of an interned set or frozenset, or else None."""
        if interned.key[0] is _set:
            return set, interned.key[1]
        return (frozenset, interned.key[1]) if interned.key[0] == self._frozenset else None

    def set_of(self, cls: type, members: Iterable[Handle]) -> InternedValue:
        """Return the interned set or frozenset, according to `cls`, whose members have these handles."""
        interned: InternedValue = self._table[_set if cls is set else self._frozenset, frozenset(members)]
        return interned

    def edited(self, interned: InternedValue, edit: Edit) -> InternedValue:
        """Return the interned container that results from applying an edit to another."""
        self.is_container(interned)
        items = {**interned.items}
        for key, change in edit.changes.items():
            items[key] = self.edited(items[key], change) if type(change) is Edit else change
        return self.join(edit.shape, [items[key] for key in edit.shape.keys])

    def _thaw(self, snapshot: Any) -> Any:
        return Thawer(self.named.__getitem__).thaw(snapshot)

    def _other(self, value: Any) -> InternedValue:
        """Intern a value of any type by taking its snapshot. This is the slow fallback for unusual types."""
        self._freezer = self._freezer or Freezer()
        snapshot = self._freezer.freeze(value)
        return self._table[Interner._opaque, self, snapshot]  # type: ignore[no-any-return]

    def _opaque(self, snapshot: Any) -> InternedValue:
        return InternedValue(partial(self._thaw, snapshot))

    # Interning values. These run for every item of every successor, so each is a closure over what it uses.

    def _recognizer(self, cls: Any) -> Callable[[Any], InternedValue]:  # noqa: C901, PLR0911  # one case per type
        """Return a function that interns an instance of a class, and returns its `InternedValue`."""
        table, handles = self._table, self.handles
        if cls is bool:
            return self._booleans.__getitem__
        if issubclass(cls, Proxy):
            return lambda proxy: handles([unwrapped(proxy)])[0]
        if cls in {list, deque}:
            return self._list_recognizer(cls)
        if cls in {set, StateSet, SetMirror}:
            return self._set_recognizer(is_mirror=cls is SetMirror)
        if cls in {dict, UnorderedDict, defaultdict, Counter}:
            return self._dict_recognizer(cls)
        if cls is tuple or (issubclass(cls, tuple) and hasattr(cls, "_fields") and not cls.__dictoffset__):
            make = self._tuple if cls is tuple else partial(self._immutable, partial(tuple.__new__, cls))
            return self._if_not_shared(lambda value: table[make, *handles(tuple.__iter__(value))])
        if cls is FrozenStateSet:
            return self.recognize[frozenset]  # type: ignore[no-any-return]
        if cls is frozenset:
            return self._if_not_shared(
                lambda value: table[
                    self._frozenset, frozenset(self._immutable_handles(frozenset.__iter__(value)))
                ]
            )
        if cls is FrozenSetMirror:
            return lambda value: self.recognize[frozenset](value.source_)
        if cls in _SCALARS:
            make, arguments = partial(self._immutable, partial(_scalar, cls)), _SCALARS[cls]
            return self._if_not_shared(lambda value: table[make, *arguments(value)])
        if issubclass(cls, Participant) and cls.__hash__ in {None, Participant.__hash__}:
            return self._process
        if issubclass(cls, Enum | type) or cls in {object, FunctionType}:
            return self._constant
        return self._instance_recognizer(cls, layout_of(cls)) if is_plain_class(cls) else self._other

    def _instance_recognizer(self, cls: type, layout: Layout) -> Callable[[Any], InternedValue]:
        table, note, recognize = self._table, self._mutable_ids.append, self.recognize
        make = partial(self._instance, cls, layout)
        is_mutable, is_simple = not layout.is_frozen, not layout.slots
        constants = self._constants
        if is_mutable and is_simple and _has_plain_attributes(cls):
            self._containers[make] = cls

        def of_instance(value: Any) -> InternedValue:
            if id(value) in constants:
                return self._other(value)
            attributes = object.__getattribute__(value, "__dict__") if layout.has_dict else {}
            if type(attributes) is not dict:
                raise NotInternableError
            if is_mutable:
                note(id(value))
                if layout.has_dict:
                    note(id(attributes))
            if not is_simple or "__orig_class__" in attributes:
                attributes = layout.attributes(value)
            key = [make, *attributes]
            for item in attributes.values():
                key.append(item if type(item) in PLAIN else recognize[type(item)](item))  # noqa: PERF401
            return table[tuple(key)]  # type: ignore[no-any-return]

        return of_instance if is_mutable else self._if_not_shared(of_instance)

    def _list_recognizer(self, cls: type) -> Callable[[Any], InternedValue]:
        table, note, recognize = self._table, self._mutable_ids.append, self.recognize
        constants = self._constants

        def of_list(value: Any) -> InternedValue:
            if (identity := id(value)) in constants:
                return self._other(value)
            note(identity)
            key = [_list] if cls is list else [_deque, value.maxlen]
            for item in value:  # `handles`, inlined
                key.append(item if type(item) in PLAIN else recognize[type(item)](item))  # noqa: PERF401
            return table[tuple(key)]  # type: ignore[no-any-return]

        return of_list

    def _set_recognizer(self, *, is_mirror: bool) -> Callable[[Any], InternedValue]:
        table, note = self._table, self._mutable_ids.append
        shared, constants = self._shared, self._constants

        def of_set(value: Any) -> InternedValue:
            if is_mirror:
                value = value.source_
            if (identity := id(value)) in constants:
                return self._other(value)
            note(identity)
            members = frozenset(value)
            if members and not PLAIN.issuperset(map(type, members)):
                handles = {*map(shared.get, map(id, members))}
                if None in handles:
                    handles.remove(None)
                    handles.update(self._immutable_handles([m for m in members if id(m) not in shared]))
                if len(handles) < len(members):
                    raise NotInternableError
                members = frozenset(handles)
            return table[_set, members]  # type: ignore[no-any-return]

        return of_set

    def _dict_recognizer(self, cls: type) -> Callable[[Any], InternedValue]:
        table, ids, handles = self._table, self._mutable_ids, self.handles
        make = _plain_dict if cls is dict else partial(_dict, cls)
        constants = self._constants

        def of_dict(value: Any) -> InternedValue:
            if (identity := id(value)) in constants:
                return self._other(value)
            ids.append(identity)
            keys = [*dict.keys(value)]
            if not PLAIN.issuperset(map(type, keys)):
                keys = self._immutable_handles(keys)
            items = [*dict.values(value)]
            if not PLAIN.issuperset(map(type, items)):
                items = handles(items)
            if cls is dict:
                return table[make, None, *keys, *items]  # type: ignore[no-any-return]
            if cls is UnorderedDict:
                return table[_unordered_dict, frozenset(zip(keys, items))]  # type: ignore[no-any-return]  # noqa: B905  # a keyword is slow
            if cls is Counter and vars(value):
                raise NotInternableError
            factory = handles([value.default_factory])[0] if cls is defaultdict else None
            return table[make, factory, *keys, *items]  # type: ignore[no-any-return]

        return of_dict

    def _if_not_shared(self, recognize: Callable[[Any], InternedValue]) -> Callable[[Any], InternedValue]:
        """Wrap a function that interns an immutable value, to skip it for a value that the table has built.

        Such a value is found by its id. A sentinel, which must keep its identity, is interned by its
        snapshot.
        """
        shared, constants = self._shared, self._constants

        def of_immutable(value: Any) -> InternedValue:
            return shared.get(id(value)) or (self._other if id(value) in constants else recognize)(value)

        return of_immutable

    def _immutable_handles(self, values: Iterable[Any]) -> list[Handle]:
        """Intern dict keys or set members, and return their handles.

        Raises NotInternableError if one contains a mutable object, or if two have the same handle.
        """
        count, handles = self._count_objects(), self.handles(values)
        if self._count_objects() > count or len({*handles}) < len(handles):
            raise NotInternableError
        return handles

    def _count_objects(self) -> int:
        return len(self._mutable_ids) + (len(self._freezer.identities()) if self._freezer else 0)

    def _process(self, process: Participant) -> InternedValue:
        try:
            return self._table[Interner._reference, self, name_of(process)]  # type: ignore[no-any-return]
        except AttributeError:  # it is not in the system
            raise NotInternableError from None

    def _constant(self, value: Any) -> InternedValue:
        if id(value) not in self._shared:
            if not isinstance(value, Enum) and id(value) not in self._constants:
                return self._other(value)
            self._shared[id(value)] = InternedValue(None, value)
        return self._shared[id(value)]

    # Creating interned values from the handles of their items

    def _reference(self, name: str) -> InternedValue:
        return InternedValue(lambda: self.named[name])

    def _immutable(self, finish: Callable[[Any], Any], *handles: Handle) -> InternedValue:
        return self._share(_builder(finish, handles), handles)

    def _share(self, build: Build, handles: Sequence[Handle]) -> InternedValue:
        """Return a new `InternedValue` for the immutable value that `build` creates from some items.

        If sharing is allowed and the items (`handles`) are immutable too, the value is built once and reused.
        """
        if not self._shares or not all(map(_is_shared, handles)):
            return InternedValue(build)
        interned = InternedValue(None, build())
        self._shared[id(interned.value)] = interned
        return interned

    def _frozenset(self, members: frozenset[Handle]) -> InternedValue:
        return self._immutable(FrozenStateSet, *sorted(members, key=_order))

    def _instance(self, cls: type, layout: Layout, *items: Handle) -> InternedValue:
        def finish(attributes: dict[str, Any]) -> Any:
            instance: Any = object.__new__(cls)
            if layout.slots:
                for name, value in attributes.items():
                    layout.set(instance, name, value)
            elif attributes:
                object.__getattribute__(instance, "__dict__").update(attributes)
            return instance

        names, handles = items[: len(items) // 2], items[len(items) // 2 :]
        if not PLAIN.issuperset(map(type, names)):
            raise NotInternableError
        build = _builder(finish, handles, names)
        return self._share(build, handles) if _can_be_shared(cls, layout) else InternedValue(build)


def _create(key: tuple[Any, ...]) -> InternedValue:
    interned: InternedValue = key[0](*key[1:])
    interned.key = key
    return interned


def _can_be_shared(cls: Any, layout: Layout) -> bool:
    """Return whether all states may share one instance of a class, instead of getting copies.

    That requires a frozen dataclass or attrs class that compares by value. An undecorated subclass may assign
    other attributes, and a `cached_property` assigns its own, so neither qualifies.
    """
    is_generated = "__dataclass_params__" in vars(cls) or "__attrs_attrs__" in vars(cls)
    members = [value for base in cls.__mro__ for value in vars(base).values()]
    return (
        layout.is_frozen
        and is_generated
        and cls.__eq__ is not object.__eq__
        and not any(isinstance(value, cached_property) for value in members)
    )


def _has_plain_attributes(cls: type) -> bool:
    """Return whether instances of a class are just their ``__dict__``, so that a proxy can imitate them.

    The class must have no metaclass, no special methods of the user, and no data descriptors but properties.
    """
    members = {name: value for base in reversed(cls.__mro__[:-1]) for name, value in vars(base).items()}
    setters = (value for name, value in members.items() if name not in {"__dict__", "__weakref__"})
    return (
        layout_of(cls).has_dict
        and type(cls) is type
        and members.keys().isdisjoint({"__delattr__", "__setattr__"})  # a frozen dataclass generates these
        and not any(starmap(is_implicitly_called, members.items()))
        and not any(hasattr(type(value), "__set__") and type(value) is not property for value in setters)
    )


def _items_in(cls: type, handles: Sequence[Handle]) -> Iterable[tuple[Handle, Handle]]:
    """Return a container's (key, item) pairs as handles. The keys of a list or tuple are its indexes.

    `handles` is the container's `InternedValue.key` without its first element.
    """
    if cls is list or cls is tuple:
        return enumerate(handles)
    if cls is UnorderedDict:
        return _sorted_pairs(handles[0])
    if cls is dict:
        return _pairs(handles[1:])
    return _pairs(handles)


@per_check
def is_plain_class(cls: type) -> bool:
    """Return whether the instances of a class consist of their attributes, and can be rebuilt from them.

    That is false for a process, a Pydantic model, and a class of a library or of seatrial.
    """
    layout = layout_of(cls)
    if layout.native is not object or layout.is_library or cls in REDUCERS or issubclass(cls, Participant):
        return False
    return not hasattr(cls, "__pydantic_fields_set__") and not is_internal(cls.__module__)


def _float_arguments(value: float) -> tuple[str]:
    if value != value:  # noqa: PLR0124  # NaN is found in a container by its identity
        raise NotInternableError
    return (repr(value),)


_SCALARS: dict[type, Callable[[Any], Iterable[Handle]]] = {
    float: _float_arguments,
    range: lambda value: (value.start, value.stop, value.step),
    bytes: lambda value: (value.decode("latin-1"), "latin-1"),
}
"""For each type, a function that returns the arguments of its constructor."""


def _scalar(cls: Any, arguments: list[Any]) -> Any:
    return cls(*arguments)


def _is_shared(handle: Handle) -> bool:
    """Return whether the value behind a handle is immutable and reused, so that it is never copied."""
    return type(handle) is not InternedValue or handle.build is None


def copy_of(handle: Handle) -> Any:
    """Return the value behind a handle: a new copy if it is mutable, and otherwise the shared value."""
    return (
        handle
        if type(handle) is not InternedValue
        else handle.value
        if handle.build is None
        else handle.build()
    )


def _order(handle: Handle) -> Any:
    return (
        remembered_key(handle.value)
        if type(handle) is InternedValue and handle.build is None
        else sort_key(copy_of(handle))
    )


def _container(handles: Sequence[Handle], keys: Sequence[Any] | None = None) -> Build:
    """Return a function that builds a list of copies of the values behind some handles.

    With `keys`, the function builds a dict with those keys instead.
    """
    values = [handle.value if type(handle) is InternedValue else handle for handle in handles]
    template: Any = values if keys is None else dict(zip(keys, values, strict=True))
    places = zip(range(len(handles)) if keys is None else keys, handles, strict=True)
    builds = [
        (place, handle.build) for place, handle in places if type(handle) is InternedValue and handle.build
    ]
    copy: Build = template.copy

    def build() -> Any:
        container = copy()
        for place, build_item in builds:
            container[place] = build_item()
        return container

    return build if builds else copy


def _builder(
    finish: Callable[[Any], Any], handles: Sequence[Handle], keys: Sequence[Any] | None = None
) -> Build:
    """Return a function that computes ``finish(items)``, where `items` has copies of the handles' values.

    `items` is a list or, with `keys`, a dict. `finish` must neither keep nor change it, as it may be reused.
    """
    build = _container(handles, keys)
    return partial(finish, build()) if all(map(_is_shared, handles)) else lambda: finish(build())


def _list(*handles: Handle) -> InternedValue:
    return InternedValue(_container(handles) if InternedValue in map(type, handles) else [*handles].copy)


def _deque(maxlen: int | None, *handles: Handle) -> InternedValue:
    return InternedValue(_builder(partial(deque, maxlen=maxlen), handles))


def _set(members: frozenset[Handle]) -> InternedValue:
    return InternedValue(_builder(StateSet, sorted(members, key=_order)))


def _dict(cls: Any, factory: Handle, *handles: Handle) -> InternedValue:
    """Return a new `InternedValue` for a mapping of a class. `handles` are its keys, and then its values.

    `factory` is the handle of the ``default_factory`` of a `defaultdict`.
    """
    size = len(handles) // 2
    finish = (lambda items: defaultdict(copy_of(factory), items)) if cls is defaultdict else cls
    if not all(map(_is_shared, handles[:size])):
        return InternedValue(
            _builder(lambda items: finish(dict(zip(items[:size], items[size:], strict=True))), handles)
        )
    keys = [*map(copy_of, handles[:size])]
    return InternedValue(
        _container(handles[size:], keys) if cls is dict else _builder(finish, handles[size:], keys)
    )


_plain_dict = partial(_dict, dict)


def _unordered_dict(pairs: frozenset[tuple[Handle, Handle]]) -> InternedValue:
    return _dict(UnorderedDict, None, *chain(*zip(*_sorted_pairs(pairs), strict=True)))


def _pairs(handles: Sequence[Handle]) -> Iterable[tuple[Handle, Handle]]:
    return zip(handles[: len(handles) // 2], handles[len(handles) // 2 :], strict=True)


def _sorted_pairs(pairs: Iterable[tuple[Handle, Handle]]) -> list[tuple[Handle, Handle]]:
    return sorted(pairs, key=lambda pair: _order(pair[0]))
