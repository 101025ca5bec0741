"""Copy and recognize everyday values without a snapshot.

A `Freezer` handles any value, and is slow. Most states consist of numbers, strings, containers and simple
instances, and a step leaves most of their parts as they were. So each distinct value of that kind gets one
`Cell`, which is found by the cells of its parts, and which has a function that builds a copy. Values with the
same cell have the same snapshot, so that is taken only once.

Any other object gets a cell by its snapshot, and is thawed for each copy. Cells do not record aliases, so a
state that has any raises `NoCellError`, and the caller uses a `Freezer` for all of it.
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
from seatrial.objects.runtime.attempt import remembered_key, sort_key
from seatrial.objects.runtime.proxy import Proxy, unwrapped
from seatrial.objects.runtime.sets import FrozenSetMirror, FrozenStateSet, SetMirror, StateSet, UnorderedDict
from seatrial.objects.state.layout import Layout, layout_of
from seatrial.objects.state.reducers import REDUCERS
from seatrial.objects.state.scope import Scope
from seatrial.objects.state.snapshot import PLAIN, Freezer, Thawer
from seatrial.objects.state.values import Dict, Tuple, Unordered

MAX_CELLS = 1 << 19
"""The number of cells, of about 500 bytes each, at which all are forgotten."""

Build = Callable[[], Any]

Part = Any
"""A `Cell`, or a value whose type is in `PLAIN`."""


class NoCellError(Exception):
    """A value needs a snapshot."""


class Cell:
    """The one object that stands for all equal values of the same types. It can build copies of them.

    `build` returns a new copy. If it is None, the value is immutable, and `value` serves as every copy.
    """

    __slots__ = ("build", "items", "key", "outline", "snapshot", "value")

    def __init__(self, build: Build | None, value: Any = None) -> None:
        self.build, self.value = build, value
        self.key: tuple[Any, ...] = (None,)
        """The function that created the cell, and its arguments."""
        self.snapshot: Any = None
        self.outline: Any = None
        """Once `Cells.is_container` was called: the `Outline` of a container, or else the cell itself."""
        self.items: Mapping[Part, Part] = _NO_ITEMS
        """The part for each key of that outline."""


_NO_ITEMS: Mapping[Part, Part] = {}


@define(eq=False)
class Outline:
    """The shape of a list, tuple, dict or instance: its class and keys, without its items.

    Attributes:
        make: The function in the `Cell.key` of such a container.
        cls: Its class.
        keys: The parts of its indexes, keys or attribute names.
    """

    make: Any
    cls: type
    keys: tuple[Part, ...]

    def subscripts(self) -> dict[Any, tuple[Any, Part]]:
        """Return a new dict that maps each key of the container to the pair of that key and its part."""
        return {value: (value, key) for value, key in zip(map(copy_of, self.keys), self.keys, strict=True)}


class Edit(NamedTuple):
    """A change within a container: its new outline, and a part or an edit for each item that differs."""

    outline: Outline
    changes: Mapping[Part, Any]


class _Table(dict[Any, Any]):
    """A dict that computes missing values from their keys."""

    def __init__(self, compute: Callable[[Any], Any]) -> None:
        self._compute = compute

    def __missing__(self, key: Any) -> Any:
        value = self[key] = self._compute(key)
        return value


class Cells:
    """The table of a system's cells, which converts between live values, cells and snapshots.

    Args:
        scope: The scope of the system.
        shares: Whether copies may share immutable values. A model could notice with ``is``, or by changing
            a frozen instance.
    """

    def __init__(self, scope: Scope, *, shares: bool) -> None:
        self._constants, self._shares = scope.constants, shares
        self.named: Mapping[str, Any] = {}
        """The object that a copy holds in place of each process."""
        self._mutable_ids: list[int] = []
        self._freezer: Freezer | None = None
        self.recognize = _Table(self._recognizer)
        """By type, the function that returns the cell of a value."""
        self._cells = _Table(_create)
        self._shared: dict[int, Cell] = {}  # by the id of the value
        self._by_snapshot: dict[int, tuple[Cell, Any]] = {}  # the snapshot keeps its id in use
        self._outlines = _Table(lambda key: Outline(*key))
        self._tuple = partial(self._immutable, tuple)
        self._containers: dict[Any, type] = {_list: list, _plain_dict: dict, _unordered_dict: UnorderedDict}
        """The class of each function that creates cells which may be split into items."""
        self._containers[self._tuple] = tuple
        self._booleans = {False: Cell(None, value=False), True: Cell(None, value=True)}

    def trim(self) -> bool:
        """Forget all cells if there are too many. Return whether that happened."""
        is_full = len(self._cells) + len(self._by_snapshot) > MAX_CELLS
        for table in (self._cells, self._shared, self._by_snapshot, self._outlines) if is_full else ():
            table.clear()
        return is_full

    def parts(self, values: Iterable[Any]) -> list[Part]:
        """Return the cell of each live value. An int, a string or None stands for itself."""
        recognize = self.recognize
        return [value if type(value) in PLAIN else recognize[type(value)](value) for value in values]

    def begin(self) -> None:
        """Start tracking aliases among the values that are converted to cells next; see `end`."""
        self._mutable_ids.clear()
        self._freezer = None

    def reserve(self, value: object) -> None:
        """Count an object as already seen, so that `end` reports any occurrence of it as an alias."""
        self._mutable_ids.append(id(value))

    def end(self, external_ids: AbstractSet[int]) -> None:
        """Raise NoCellError if an object recognized since `begin` has an alias, or also exists outside."""
        ids = self._mutable_ids
        if self._freezer is not None:
            if self._freezer.has_aliases:
                raise NoCellError
            ids += self._freezer.identities()
        if ids and not (len({*ids}) == len(ids) and external_ids.isdisjoint(ids)):
            raise NoCellError

    def of_snapshot(self, snapshot: Any) -> Cell:
        """Return the cell of a snapshot that is not plain and has no aliases."""
        if id(snapshot) not in self._by_snapshot:
            value = self._thaw(snapshot)
            self.begin()
            cell = self.recognize[type(value)](value)
            self._by_snapshot[id(snapshot)] = cell, snapshot
            if cell.snapshot is None:
                cell.snapshot = snapshot
        return self._by_snapshot[id(snapshot)][0]

    def parts_of_snapshots(self, snapshots: Iterable[Any]) -> tuple[Part, ...]:
        of_snapshot = self.of_snapshot
        return tuple([value if type(value) in PLAIN else of_snapshot(value) for value in snapshots])

    def snapshots_of(self, parts: Iterable[Part]) -> tuple[Any, ...]:
        """Return the snapshots of parts. Lists, tuples and dicts reuse those of their items."""
        return tuple([self._snapshot(part) if type(part) is Cell else part for part in parts])

    def _snapshot(self, cell: Cell) -> Any:
        if cell.snapshot is None:
            make, *parts = cell.key
            if make is _list:
                cell.snapshot = self.snapshots_of(parts)
            elif make is self._tuple:
                cell.snapshot = Tuple(self.snapshots_of(parts))
            elif make is _plain_dict:
                cell.snapshot = Dict(tuple(_pairs(self.snapshots_of(parts[1:]))))
            elif make is _set and all(map(_is_shared, parts[0])):
                cell.snapshot = frozenset(self.snapshots_of(parts[0]))
            elif make is _unordered_dict:
                cell.snapshot = Unordered(tuple(map(self.snapshots_of, _sorted_pairs(parts[0]))))
            else:
                cell.snapshot = Freezer().freeze(copy_of(cell))
            self._by_snapshot[id(cell.snapshot)] = cell, cell.snapshot
        return cell.snapshot

    def is_container(self, cell: Cell) -> bool:
        """Return whether a cell's value can be split into items, and if so set its outline and items."""
        if cell.outline is None:
            cell.outline = cell
            make, *parts = cell.key
            cls = self._containers.get(make)
            if cls is not None and cell.build is not None:
                items = dict(_items_in(cls, parts))
                if all(_is_shared(key) or key.key[0] is Cells._reference for key in items) and not any(
                    type(getattr(cls, key, None)) is property for key in items if type(key) is str
                ):
                    cell.outline = self._outlines[make, cls, tuple(items)]
                    cell.items = items
        return cell.outline is not cell

    def keys_of(self, subscripts: Iterable[Any]) -> tuple[Part, ...]:
        """Return the parts of a container's keys. Raises NoCellError unless they are all immutable.

        A process counts as immutable.
        """
        keys = tuple(self._immutable_parts(subscripts))
        if not all(_is_shared(key) or key.key[0] is Cells._reference for key in keys):
            raise NoCellError
        return keys

    def with_keys(self, outline: Outline, keys: tuple[Part, ...]) -> Outline:
        """Return the outline of the same kind of container with other keys."""
        if outline.cls is UnorderedDict:
            keys = tuple(sorted(keys, key=_order))
        return self._outlines[outline.make, outline.cls, keys]  # type: ignore[no-any-return]

    def join(self, outline: Outline, items: Sequence[Part]) -> Cell:
        """Return the cell of a container, given the part for each of its keys."""
        key: tuple[Any, ...]
        if outline.cls is list or outline.cls is tuple:
            key = tuple(items)
        elif outline.cls is dict:
            key = (None, *outline.keys, *items)
        elif outline.cls is UnorderedDict:
            key = (frozenset(zip(outline.keys, items, strict=True)),)
        else:
            key = (*outline.keys, *items)
        cell: Cell = self._cells[outline.make, *key]
        if cell.outline is None and cell.build is not None:
            cell.outline = outline
            cell.items = dict(zip(outline.keys, items, strict=True))
        return cell

    def members_of(self, cell: Cell) -> tuple[type, frozenset[Part]] | None:
        """Return the class and the members of a set or a frozenset. For any other value, return None."""
        if cell.key[0] is _set:
            return set, cell.key[1]
        return (frozenset, cell.key[1]) if cell.key[0] == self._frozenset else None

    def set_of(self, cls: type, members: Iterable[Part]) -> Cell:
        """Return the cell of a set or a frozenset."""
        cell: Cell = self._cells[_set if cls is set else self._frozenset, frozenset(members)]
        return cell

    def edited(self, cell: Cell, edit: Edit) -> Cell:
        """Return the cell of a container after an edit."""
        self.is_container(cell)
        items = {**cell.items}
        for key, change in edit.changes.items():
            items[key] = self.edited(items[key], change) if type(change) is Edit else change
        return self.join(edit.outline, [items[key] for key in edit.outline.keys])

    def _thaw(self, snapshot: Any) -> Any:
        return Thawer(self.named.__getitem__).thaw(snapshot)

    def _other(self, value: Any) -> Cell:
        """Return the cell of a value of any type, by the slow way of taking its snapshot."""
        self._freezer = self._freezer or Freezer()
        snapshot = self._freezer.freeze(value)
        return self._cells[Cells._opaque, self, snapshot]  # type: ignore[no-any-return]

    def _opaque(self, snapshot: Any) -> Cell:
        return Cell(partial(self._thaw, snapshot))

    # Recognizing values. These run for every part of every successor, so each is a closure over what it uses.

    def _recognizer(self, cls: Any) -> Callable[[Any], Cell]:  # noqa: C901, PLR0911, PLR0912  # one case per type
        """Return the function that finds the cell of a live value of a class."""
        cells, parts = self._cells, self.parts
        if cls is bool:
            return self._booleans.__getitem__
        if issubclass(cls, Proxy):
            return lambda proxy: parts([unwrapped(proxy)])[0]
        if cls in {list, deque}:
            return self._list_recognizer(cls)
        if cls in {set, StateSet, SetMirror}:
            return self._set_recognizer(is_mirror=cls is SetMirror)
        if cls in {dict, UnorderedDict, defaultdict, Counter}:
            return self._dict_recognizer(cls)
        if cls is tuple or (issubclass(cls, tuple) and hasattr(cls, "_fields") and not cls.__dictoffset__):
            make = self._tuple if cls is tuple else partial(self._immutable, partial(tuple.__new__, cls))
            return self._if_not_shared(lambda value: cells[make, *parts(tuple.__iter__(value))])
        if cls is FrozenStateSet:
            return self.recognize[frozenset]  # type: ignore[no-any-return]
        if cls is frozenset:
            return self._if_not_shared(
                lambda value: cells[
                    self._frozenset, frozenset(self._immutable_parts(frozenset.__iter__(value)))
                ]
            )
        if cls is FrozenSetMirror:
            return lambda value: self.recognize[frozenset](value.source_)
        if cls in _SCALARS:
            make, arguments = partial(self._immutable, partial(_scalar, cls)), _SCALARS[cls]
            return self._if_not_shared(lambda value: cells[make, *arguments(value)])
        if issubclass(cls, Participant) and cls.__hash__ in {None, Participant.__hash__}:
            return self._process
        if issubclass(cls, Enum | type) or cls in {object, FunctionType}:
            return self._constant
        layout = layout_of(cls)
        if layout.native is not object or layout.is_library or cls in REDUCERS or _has_magic(cls):
            return self._other
        return self._instance_recognizer(cls, layout)

    def _instance_recognizer(self, cls: type, layout: Layout) -> Callable[[Any], Cell]:
        cells, note, recognize = self._cells, self._mutable_ids.append, self.recognize
        make = partial(self._instance, cls, layout)
        is_mutable, is_simple = not layout.is_frozen, not layout.slots
        constants = self._constants
        if is_mutable and is_simple and _has_plain_attributes(cls):
            self._containers[make] = cls

        def of_instance(value: Any) -> Cell:
            if id(value) in constants:
                return self._other(value)
            attributes = object.__getattribute__(value, "__dict__") if layout.has_dict else {}
            if type(attributes) is not dict:
                raise NoCellError
            if is_mutable:
                note(id(value))
                if layout.has_dict:
                    note(id(attributes))
            if not is_simple or "__orig_class__" in attributes:
                attributes = layout.attributes(value)
            key = [make, *attributes]
            for item in attributes.values():
                key.append(item if type(item) in PLAIN else recognize[type(item)](item))  # noqa: PERF401
            return cells[tuple(key)]  # type: ignore[no-any-return]

        return of_instance if is_mutable else self._if_not_shared(of_instance)

    def _list_recognizer(self, cls: type) -> Callable[[Any], Cell]:
        cells, note, recognize = self._cells, self._mutable_ids.append, self.recognize
        constants = self._constants

        def of_list(value: Any) -> Cell:
            if (identity := id(value)) in constants:
                return self._other(value)
            note(identity)
            key = [_list] if cls is list else [_deque, value.maxlen]
            for item in value:  # `parts`, inlined
                key.append(item if type(item) in PLAIN else recognize[type(item)](item))  # noqa: PERF401
            return cells[tuple(key)]  # type: ignore[no-any-return]

        return of_list

    def _set_recognizer(self, *, is_mirror: bool) -> Callable[[Any], Cell]:
        cells, note = self._cells, self._mutable_ids.append
        constants = self._constants

        def of_set(value: Any) -> Cell:
            if is_mirror:
                value = value.source_
            if (identity := id(value)) in constants:
                return self._other(value)
            note(identity)
            members = frozenset(value)
            if members and not PLAIN.issuperset(map(type, members)):
                members = frozenset(self._immutable_parts(members))
            return cells[_set, members]  # type: ignore[no-any-return]

        return of_set

    def _dict_recognizer(self, cls: type) -> Callable[[Any], Cell]:
        cells, ids, parts = self._cells, self._mutable_ids, self.parts
        make = _plain_dict if cls is dict else partial(_dict, cls)
        constants = self._constants

        def of_dict(value: Any) -> Cell:
            if (identity := id(value)) in constants:
                return self._other(value)
            ids.append(identity)
            keys = [*dict.keys(value)]
            if not PLAIN.issuperset(map(type, keys)):
                keys = self._immutable_parts(keys)
            items = [*dict.values(value)]
            if not PLAIN.issuperset(map(type, items)):
                items = parts(items)
            if cls is dict:
                return cells[make, None, *keys, *items]  # type: ignore[no-any-return]
            if cls is UnorderedDict:
                return cells[_unordered_dict, frozenset(zip(keys, items))]  # type: ignore[no-any-return]  # noqa: B905  # a keyword is slow
            if cls is Counter and vars(value):
                raise NoCellError
            factory = parts([value.default_factory])[0] if cls is defaultdict else None
            return cells[make, factory, *keys, *items]  # type: ignore[no-any-return]

        return of_dict

    def _if_not_shared(self, recognize: Callable[[Any], Cell]) -> Callable[[Any], Cell]:
        """Wrap the function that finds an immutable value's cell, to first look the value up by its id."""
        shared, constants = self._shared, self._constants

        def of_immutable(value: Any) -> Cell:
            return shared.get(id(value)) or (self._other if id(value) in constants else recognize)(value)

        return of_immutable

    def _immutable_parts(self, values: Iterable[Any]) -> list[Part]:
        """Return the parts of dict keys or set members.

        Raises NoCellError if one contains a mutable object, or if two have the same part.
        """
        count, parts = self._count_objects(), self.parts(values)
        if self._count_objects() > count or len({*parts}) < len(parts):
            raise NoCellError
        return parts

    def _count_objects(self) -> int:
        return len(self._mutable_ids) + (len(self._freezer.identities()) if self._freezer else 0)

    def _process(self, process: Participant) -> Cell:
        try:
            return self._cells[Cells._reference, self, name_of(process)]  # type: ignore[no-any-return]
        except AttributeError:  # it is not in the system
            raise NoCellError from None

    def _constant(self, value: Any) -> Cell:
        if id(value) not in self._shared:
            if not isinstance(value, Enum) and id(value) not in self._constants:
                return self._other(value)
            self._shared[id(value)] = Cell(None, value)
        return self._shared[id(value)]

    # Creating cells from their parts

    def _reference(self, name: str) -> Cell:
        return Cell(lambda: self.named[name])

    def _immutable(self, finish: Callable[[Any], Any], *parts: Part) -> Cell:
        return self._share(_builder(finish, parts), parts)

    def _share(self, build: Build, parts: Sequence[Part]) -> Cell:
        """Return a cell for an immutable value, which is built only once if all copies may share it."""
        if not self._shares or not all(map(_is_shared, parts)):
            return Cell(build)
        cell = Cell(None, build())
        self._shared[id(cell.value)] = cell
        return cell

    def _frozenset(self, members: frozenset[Part]) -> Cell:
        return self._immutable(FrozenStateSet, *sorted(members, key=_order))

    def _instance(self, cls: type, layout: Layout, *items: Part) -> Cell:
        def finish(attributes: dict[str, Any]) -> Any:
            instance: Any = object.__new__(cls)
            if layout.slots:
                for name, value in attributes.items():
                    layout.set(instance, name, value)
            elif attributes:
                object.__getattribute__(instance, "__dict__").update(attributes)
            return instance

        names, parts = items[: len(items) // 2], items[len(items) // 2 :]
        if not PLAIN.issuperset(map(type, names)):
            raise NoCellError
        build = _builder(finish, parts, names)
        return self._share(build, parts) if _can_be_shared(cls, layout) else Cell(build)


def _create(key: tuple[Any, ...]) -> Cell:
    cell: Cell = key[0](*key[1:])
    cell.key = key
    return cell


def _can_be_shared(cls: Any, layout: Layout) -> bool:
    """Return whether all states may share one instance of a class, instead of getting copies.

    Proven code must be unable to change the instance or to tell it from an equal one. A subclass of a frozen
    dataclass may assign other attributes, and a `cached_property` assigns its own.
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
    """Return whether a class has no operator, and its instances' attributes are just their dictionaries."""
    members = {name: value for base in reversed(cls.__mro__[:-1]) for name, value in vars(base).items()}
    setters = (value for name, value in members.items() if name not in {"__dict__", "__weakref__"})
    return (
        layout_of(cls).has_dict
        and type(cls) is type
        and members.keys().isdisjoint({"__delattr__", "__setattr__"})  # a frozen dataclass generates these
        and not any(starmap(is_implicitly_called, members.items()))
        and not any(hasattr(type(value), "__set__") and type(value) is not property for value in setters)
    )


def _items_in(cls: type, parts: Sequence[Part]) -> Iterable[tuple[Part, Part]]:
    """Return the keys and items of a container, given the arguments in its `Cell.key`."""
    if cls is list or cls is tuple:
        return enumerate(parts)
    if cls is UnorderedDict:
        return _sorted_pairs(parts[0])
    if cls is dict:
        return _pairs(parts[1:])
    return _pairs(parts)


def _has_magic(cls: type) -> bool:
    """Return whether snapshots treat the instances of a class in a way of their own."""
    return (
        issubclass(cls, Participant) or hasattr(cls, "__pydantic_fields_set__") or is_internal(cls.__module__)
    )


def _float_arguments(value: float) -> tuple[str]:
    if value != value:  # noqa: PLR0124  # NaN is found in a container by its identity
        raise NoCellError
    return (repr(value),)


_SCALARS: dict[type, Callable[[Any], Iterable[Part]]] = {
    float: _float_arguments,
    range: lambda value: (value.start, value.stop, value.step),
    bytes: lambda value: (value.decode("latin-1"), "latin-1"),
}
"""For each type, a function that returns the arguments of its constructor."""


def _scalar(cls: Any, arguments: list[Any]) -> Any:
    return cls(*arguments)


def _is_shared(part: Part) -> bool:
    """Return whether a part stands for an immutable value that needs no copying."""
    return type(part) is not Cell or part.build is None


def copy_of(part: Part) -> Any:
    """Return the live value for a part: a new copy if it is mutable, and otherwise the shared value."""
    return part if type(part) is not Cell else part.value if part.build is None else part.build()


def _order(part: Part) -> Any:
    return (
        remembered_key(part.value) if type(part) is Cell and part.build is None else sort_key(copy_of(part))
    )


def _container(parts: Sequence[Part], keys: Sequence[Any] | None = None) -> Build:
    """Return a function that builds a list of copies of some parts or, if they have `keys`, a dict."""
    values = [part.value if type(part) is Cell else part for part in parts]
    template: Any = values if keys is None else dict(zip(keys, values, strict=True))
    places = zip(range(len(parts)) if keys is None else keys, parts, strict=True)
    builds = [(place, part.build) for place, part in places if type(part) is Cell and part.build]
    copy: Build = template.copy

    def build() -> Any:
        container = copy()
        for place, build_part in builds:
            container[place] = build_part()
        return container

    return build if builds else copy


def _builder(finish: Callable[[Any], Any], parts: Sequence[Part], keys: Sequence[Any] | None = None) -> Build:
    """Return a function that copies parts into a list or dict, and returns ``finish`` applied to that.

    `finish` must neither keep nor change its argument, which may be reused.
    """
    build = _container(parts, keys)
    return partial(finish, build()) if all(map(_is_shared, parts)) else lambda: finish(build())


def _list(*parts: Part) -> Cell:
    return Cell(_container(parts) if Cell in map(type, parts) else [*parts].copy)


def _deque(maxlen: int | None, *parts: Part) -> Cell:
    return Cell(_builder(partial(deque, maxlen=maxlen), parts))


def _set(members: frozenset[Part]) -> Cell:
    return Cell(_builder(StateSet, sorted(members, key=_order)))


def _dict(cls: Any, factory: Part, *parts: Part) -> Cell:
    """Return the cell of a mapping. `parts` are its keys, and then its values."""
    size = len(parts) // 2
    finish = (lambda items: defaultdict(copy_of(factory), items)) if cls is defaultdict else cls
    if not all(map(_is_shared, parts[:size])):
        return Cell(_builder(lambda items: finish(dict(zip(items[:size], items[size:], strict=True))), parts))
    keys = [*map(copy_of, parts[:size])]
    return Cell(_container(parts[size:], keys) if cls is dict else _builder(finish, parts[size:], keys))


_plain_dict = partial(_dict, dict)


def _unordered_dict(pairs: frozenset[tuple[Part, Part]]) -> Cell:
    return _dict(UnorderedDict, None, *chain(*zip(*_sorted_pairs(pairs), strict=True)))


def _pairs(parts: Sequence[Part]) -> Iterable[tuple[Part, Part]]:
    return zip(parts[: len(parts) // 2], parts[len(parts) // 2 :], strict=True)


def _sorted_pairs(pairs: Iterable[tuple[Part, Part]]) -> list[tuple[Part, Part]]:
    return sorted(pairs, key=lambda pair: _order(pair[0]))
