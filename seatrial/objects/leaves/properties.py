"""Evaluate a property on one row, or on the two rows of a step, and find the columns that it has read.

A property changes nothing, so the proxies and the copies of values that it gets are reused for all rows.
"""

from collections.abc import Callable, Hashable, Mapping, Sequence
from functools import cached_property, partial
from operator import is_
from typing import Any, Never

from seatrial.objects.copying.containers import UNREAD, allocate, proxy_of
from seatrial.objects.copying.footprint import MAX_REFUSALS
from seatrial.objects.copying.interning import ContainerShape, InternedValue, NotInternableError, copy_of
from seatrial.objects.copying.sets import SetRead, TrackedSet
from seatrial.objects.declarations.fields import class_attribute
from seatrial.objects.leaves.columns import Column, ColumnRead, Columns, Row, UnsupportedError
from seatrial.objects.leaves.large_sets import LargeSet
from seatrial.objects.predicates.checks import Check
from seatrial.objects.predicates.views import NeedsAllFields, Views
from seatrial.objects.process import VIEW, WHOLE_OBJECT, Participant, set_role
from seatrial.objects.runtime.attempt import NeedsSlowPathError
from seatrial.objects.runtime.proxy import unwrapped
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.values import Unset, set_fields
from seatrial.objects.system import Read, System, as_position


class CheckLearner(Views):
    """Evaluates a property on states that are encoded as rows, and records the columns that it reads.

    The constructor raises UnsupportedError if the property's code could tell a proxy from a real value. A
    *side* is the index of a row: a step property has one before and one after the step, and an invariant only
    one.

    Attributes:
        rows: The row of each side.
        reads: The side and the column of each read.
        leaves: The mutable values that this run has got, each with its interned original.
        opened: The containers that it has got in full, each with its keys and items at that time.
        sets: The bit-mask sets that it has got, by their side and column.
        refusals: How many runs were discarded. After a few, sets are passed without a proxy.
    """

    def __init__(self, check: Check, system: System, columns: Columns) -> None:
        self.check = check
        self._runner = check.predicate.runner(system)
        if check.binding.has_messages or not check.can_cache or not self._runner.allows_proxies:
            raise UnsupportedError
        self.system = system
        self.columns = columns
        self.reads_members = bool(columns.sets)
        self.rows: Sequence[Row] = ()
        self.reads: dict[tuple[int, ColumnRead], None] = {}
        self.leaves: list[tuple[Any, InternedValue]] = []
        self.opened: dict[_Container, list[Any]] = {}
        self.sets: dict[tuple[int, int], Any] = {}
        self.refusals = 0
        self._is_abandoned = False
        self._named = dict(system.references)
        self._fields = []
        self._objects = {}
        for side, names in enumerate(check.sides):
            for key, name in names.items():
                self._fields.append(_Fields(self, name, side))
                self._objects[key] = self._fields[-1].view
                if check.is_linked:
                    self._named[name] = self._objects[key]

    def learn(
        self, rows: Sequence[Row], conjunct: Callable[..., Any] | None = None
    ) -> tuple[dict[tuple[int, ColumnRead], None], bool]:
        """Evaluate the property, or one `conjunct` of it, on the row of a state or the two rows of a step.

        Return the (row index, column) pairs that it read, and whether the caller must evaluate it again on
        the real state. That is so if it is violated or has raised an error, or if a `sometimes` property is
        reached.
        """
        predicate = self.check.predicate
        self.rows = rows
        evaluate = partial(
            predicate.evaluate_on_fast_path, self.check.binding, {}, self, self._runner, conjunct=conjunct
        )
        for _ in range(MAX_REFUSALS + 2):  # a loop over a set, or the proxy of one, may ask for another run
            self.reads = {}
            try:
                return self.reads, self._runner.batch(evaluate)[0] == predicate.is_condition
            except NeedsSlowPathError:
                self.refusals += 1
            except (NeedsAllFields, NotInternableError):
                raise UnsupportedError from None
        if predicate.is_condition:
            raise UnsupportedError
        return self.reads, True

    def abandon(self, *_: object) -> Never:
        """Raise NeedsAllFields because the property writes to the state or uses a whole ``__dict__``.

        If the property catches the exception, `close` raises it again.
        """
        self._is_abandoned = True
        raise NeedsAllFields

    def open(self, states: Mapping[Any, Any]) -> Mapping[Hashable, Any]:  # noqa: ARG002  # the interface of `Views`
        SCOPE.set(self.system.scope)
        self.columns.interner.named = self._named
        self.leaves = []
        self.opened = {}
        self.sets = {}
        return self._objects

    def close(self, states: Mapping[Any, Any]) -> list[Read]:  # noqa: ARG002  # as above
        """Raise NeedsAllFields if the property changed a value, or a proxy may have affected its result.

        Otherwise return an empty list, because the reads are in `reads`.
        """
        if self._is_abandoned or self._runner.attempt.may_notice_proxies:
            raise NeedsAllFields
        interner = self.columns.interner
        interner.begin()
        for container, before in self.opened.items():
            after = _contents(container.items)
            if len(after) != len(before) or not all(map(is_, after, before)):
                raise NeedsAllFields
            container.close()
        if any(self._fields) or any(
            interner.recognize[type(value)](value) is not interned for value, interned in self.leaves
        ):
            raise NeedsAllFields
        return []


def _contents(items: Any) -> list[Any]:
    return items.copy() if type(items) is list else [*dict.keys(items), *dict.values(items)]


class _Reader:
    """Gives a property the value of one column, in the row before or after a step, and records the read."""

    def __init__(self, learner: CheckLearner, side: int, column: Column) -> None:
        self._learner = learner
        self._side = side
        self._column = column
        self._read = side, column.number
        self._values: dict[int, tuple[Any, Any]] = {}
        """For each number in the column, the value that the property gets, and its handle or shape."""

    def read(self) -> Any:
        learner = self._learner
        learner.reads[self._read] = None
        number = learner.rows[self._side][self._column.number]
        value, source = self._values.get(number) or self._create(number)
        if type(source) is InternedValue and source.build:
            learner.leaves.append((value, source))
        return (
            tuple([child.read() for child in value.children.values()]) if type(value) is _Container else value
        )

    def _create(self, number: int) -> tuple[Any, Any]:
        source = self._column.values[number]
        if type(source) is ContainerShape:
            children = {
                subscript: _Reader(self._learner, self._side, self._learner.columns.child(self._column, key))
                for subscript, key in source.subscripts().values()
            }
            container = _Container(self._learner, source.cls, children)
            value = container if source.cls is tuple else proxy_of(source.cls, container)
        else:
            value = copy_of(source)
        self._values[number] = value, source
        return value, source


class _SetReader:
    """Gives a property a set that a row stores as a bit mask, and records the members that it reads."""

    def __init__(self, learner: CheckLearner, side: int, large: LargeSet) -> None:
        self._learner = learner
        self._side = side
        self._large = large

    def read(self) -> Any:
        learner = self._learner
        key = self._side, self._large.column
        if key not in learner.sets:
            interned = self._large.interned_in(learner.rows[self._side])
            tracked = TrackedSet(learner.columns.interner, interned, self._large.bits, self._record)
            learner.leaves.append((tracked.real, interned))
            learner.sets[key] = tracked.value if learner.refusals < MAX_REFUSALS else unwrapped(tracked.value)
        return learner.sets[key]

    def _record(self, read: SetRead) -> None:
        self._learner.reads[self._side, read] = None


class _Container:
    """The object behind the proxy of a container that a property gets. It loads items from the current row.

    It is a read-only version of `seatrial.objects.copying.tracking.Node`.
    """

    def __init__(self, learner: CheckLearner, cls: type, children: dict[Any, _Reader]) -> None:
        self._learner = learner
        self.children = children
        self._real, self.items = allocate(cls, children)

    def get(self, subscript: Any) -> Any:
        return self.items[subscript] if self in self._learner.opened else self.children[subscript].read()

    def open(self) -> Any:
        if self not in self._learner.opened:
            for subscript, child in self.children.items():
                self.items[subscript] = child.read()
            self._learner.opened[self] = _contents(self.items)
        return self._real

    def close(self) -> None:
        for subscript in self.children:
            self.items[subscript] = UNREAD

    def set(self, *_: object) -> Never:
        self._learner.abandon()

    delete = append = set  # noqa: A003  # the names of `Node`


class _Fields(dict[str, Any]):
    """The ``__dict__`` of a process that a property gets. It stays empty, and reads go to the encoded row."""

    def __init__(self, learner: CheckLearner, name: str, side: int) -> None:
        system = learner.system
        columns = learner.columns
        own = zip(system.start[name].names_, columns.fields[name], strict=True)
        self._learner = learner
        self._readers: dict[str, _Reader | _SetReader] = {}
        for field, column in own:
            large = columns.sets.get(column.number)
            self._readers[field] = (
                _SetReader(learner, side, large) if large else _Reader(learner, side, column)
            )
        self._stopped = _Reader(learner, side, columns.stopped[name])
        self._wired = dict(zip(system.wired[name], columns.wired[name], strict=True))
        self._copies: dict[str, Any] = {}
        self._optional = system.optional[name]
        self.view: Participant = object.__new__(system.classes[name])
        object.__setattr__(self.view, "name_", str(name))
        set_fields(self.view, self)
        set_role(self.view, VIEW, self._read, learner.abandon)

    def _read(self, name: str) -> Any:
        if name in self._readers:
            value = self._readers[name].read()
            if name == "at":
                return as_position(type(self.view), value)
            if value is not Unset.UNSET or name not in self._optional:
                return value
        elif name in self._wired:
            if name not in self._copies:
                self._copies[name] = copy_of(self._wired[name])
            if type(self._wired[name]) is InternedValue:
                self._learner.leaves.append((self._copies[name], self._wired[name]))
            return self._copies[name]
        if name == "is_stopped":
            return bool(self._stopped.read())
        if name in WHOLE_OBJECT:
            self._learner.abandon()
        if isinstance(descriptor := class_attribute(type(self.view), name), cached_property):
            return descriptor.func(self.view)  # caching would change the state
        return object.__getattribute__(self.view, name)
