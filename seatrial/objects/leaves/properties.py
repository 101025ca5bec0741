"""Evaluate a property on one row, or on the two rows of a step, and find the columns that it has read."""

from collections.abc import Hashable, Mapping, Sequence
from functools import cached_property, partial
from typing import Any, Never

from seatrial.objects.copying.cells import Cell, NoCellError, Part, copy_of
from seatrial.objects.copying.tracking import Node, Reads
from seatrial.objects.declarations.fields import class_attribute
from seatrial.objects.leaves.columns import Columns, Row, UnsupportedError
from seatrial.objects.predicates.checks import Check
from seatrial.objects.predicates.views import NeedsAllFields, Views
from seatrial.objects.process import VIEW, WHOLE_OBJECT, Participant, set_role
from seatrial.objects.runtime.attempt import DetourError
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.values import Unset, set_fields
from seatrial.objects.system import Read, System, as_position


class CheckLearner(Views):
    """Evaluates one binding of a property. Raises UnsupportedError if its code could notice proxies."""

    def __init__(self, check: Check, system: System, columns: Columns) -> None:
        self._check = check
        self._runner = check.predicate.runner(system)
        if check.binding.has_messages or not check.can_cache or not self._runner.allows_proxies:
            raise UnsupportedError
        self.system = system
        self._columns = columns
        self._fields = {
            key: _Fields(system, columns, name, side)
            for side, names in enumerate(check.sides)
            for key, name in names.items()
        }
        self._objects = {key: fields.view for key, fields in self._fields.items()}
        self._named = dict(system.references)
        if check.is_linked:
            self._named |= {fields.name: fields.view for fields in self._fields.values()}

    def learn(self, rows: Sequence[Row]) -> tuple[list[tuple[int, int]], bool]:
        """Return the side and the column of each read, and whether the rows need a closer look.

        They do if the property is violated, if the witness is reached, or if anything unusual has happened.
        """
        predicate = self._check.predicate
        for fields in self._fields.values():
            fields.begin(rows[fields.side])
        evaluate = partial(predicate.evaluate_directly, self._check.binding, {}, self, self._runner)
        is_notable = True
        for _ in range(2):  # a list comprehension over a set may ask for one more run
            try:
                is_notable = self._runner.batch(evaluate)[0] == predicate.is_condition
                break
            except DetourError:
                continue
            except (NeedsAllFields, NoCellError):
                raise UnsupportedError from None
        reads = [
            (fields.side, column) for fields in self._fields.values() for column in fields.columns_read()
        ]
        return reads, is_notable

    def open(self, states: Mapping[Any, Any]) -> Mapping[Hashable, Any]:  # noqa: ARG002  # the interface of `Views`
        SCOPE.set(self.system.scope)
        self._columns.cells.named = self._named
        for fields in self._fields.values():
            fields.clear()
            fields.loaded.clear()
        return self._objects

    def close(self, states: Mapping[Any, Any]) -> list[Read]:  # noqa: ARG002  # as above
        self._columns.cells.begin()
        if not all(fields.is_intact() for fields in self._fields.values()):
            raise NeedsAllFields
        return []


class _Fields(dict[str, Any]):
    """The instance dictionary of a process that a property reads. Its ``__getitem__`` reads any attribute."""

    def __init__(self, system: System, columns: Columns, name: str, side: int) -> None:
        self.name = name
        self.side = side
        self._columns = columns
        self._indexes = {
            field: index for index, field in enumerate((*system.start[name].names_, *system.wired[name]))
        }
        self._optional = system.optional[name]
        self._row: Row = ()
        self._reads: Reads = {}
        self._has_read_stopped = False
        self.loaded: dict[str, Node | Part] = {}
        self.view: Participant = object.__new__(type(system.participants[name]))
        object.__setattr__(self.view, "name_", str(name))
        set_fields(self.view, self)
        set_role(self.view, VIEW, self.__getitem__, _abandon)

    def begin(self, row: Row) -> None:
        self._row = row
        self._reads = {}
        self._has_read_stopped = False

    def columns_read(self) -> list[int]:
        columns = self._columns
        found = [
            number
            for index, path in self._reads
            for number in columns.read(self.name, index, path, self._row)
        ]
        return [*found, columns.stopped[self.name].number] if self._has_read_stopped else found

    def __missing__(self, name: str) -> Any:
        if name not in self._indexes:
            return self._read_other(name)
        cells = self._columns.cells
        index = self._indexes[name]
        part = self._columns.field(self.name, index, self._row)
        if type(part) is Cell and cells.is_container(part):
            node = self.loaded[name] = Node(cells, part, self._reads, (index, ()))
            self[name] = node.value
            return node.value
        self._reads[index, None] = None
        value = copy_of(part)
        if value is Unset.UNSET and name in self._optional:
            return self._read_other(name)
        if name == "at" and type(value) is str:
            return as_position(type(self.view), value)
        self.loaded[name] = part
        self[name] = value
        return value

    def _read_other(self, name: str) -> Any:
        if name == "is_stopped":
            self._has_read_stopped = True
            return self._columns.is_stopped(self.name, self._row)
        if name in WHOLE_OBJECT:
            _abandon()
        if isinstance(descriptor := class_attribute(type(self.view), name), cached_property):
            return descriptor.func(self.view)  # caching would change the state
        return object.__getattribute__(self.view, name)

    def is_intact(self) -> bool:
        """Return whether the property has changed nothing."""
        if len(self) != len(self.loaded):
            return False
        for name, before in self.loaded.items():
            if type(before) is Node:
                if before.change_to(self[name]):
                    return False
            elif self._columns.cells.parts([self[name]]) != [before]:
                return False
        return True


def _abandon(*_: object) -> Never:
    raise NeedsAllFields
