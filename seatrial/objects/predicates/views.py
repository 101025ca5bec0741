"""Give a property read-only copies of processes, and find out which fields it reads."""

import sys
from collections.abc import Hashable, Mapping, Sequence
from functools import cached_property
from itertools import starmap
from types import FunctionType
from typing import Any, Never

from seatrial.core.errors import ModelError
from seatrial.objects.copying.cells import Cell, NoCellError
from seatrial.objects.copying.copier import copiers_of
from seatrial.objects.declarations.fields import class_attribute
from seatrial.objects.predicates.footprint import UNSEEN
from seatrial.objects.process import VIEW, WHOLE_OBJECT, Participant, set_reader, set_role
from seatrial.objects.runtime.attempt import Attempt, current
from seatrial.objects.state.identity import is_same
from seatrial.objects.state.reads import clear_cached_properties, clear_default_entries
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.snapshot import PLAIN
from seatrial.objects.state.values import Unset
from seatrial.objects.system import Read, State, System, as_position, set_fields

MAX_VIEWS = 1 << 12
"""How many states of one process keep their copies, for each property."""

Side = Mapping[Hashable, str]
"""The names of processes that are seen at the same moment, by the key of their states."""


class Views:
    """Copies of some processes, with every field loaded.

    Args:
        system: The system of the states.
        sides: The processes, grouped by the moment at which they are seen.
        linked: Whether fields that refer to a process of the same side hold its copy.
    """

    def __init__(self, system: System, sides: Sequence[Side], *, linked: bool) -> None:
        self.system, self._sides, self._linked = system, sides, linked
        self._objects: dict[Hashable, Any] = {}
        self._reads: list[Read] = []

    def open(self, states: Mapping[Any, State]) -> Mapping[Hashable, Any]:
        """Return the copies by key."""
        self._reads = []
        self._objects = self._thaw(states, self._reads)
        return self._objects

    def close(self, states: Mapping[Any, State]) -> list[Read]:
        """Return what was read. Raises ModelError if the property changed a process."""
        assert current.attempt is not None
        reads = self._reads.copy()
        if current.attempt.may_bypass_attributes:
            reads += [(key, UNSEEN) for key in self._objects]
        for key, view in self._objects.items():
            state = states[key]
            if self.system.freeze(view, state) != state and _without_reads(view, state) != _without_reads(
                self._thaw(states, [])[key], state
            ):
                raise read_only_error(state.place_)
        return reads

    def _thaw(self, states: Mapping[Any, State], reads: list[Read]) -> dict[Hashable, Any]:
        objects: dict[Hashable, Any] = {}
        for side in self._sides:
            keys = {name: key for key, name in side.items()}
            views = self.system.thaw(
                [states[key] for key in side], linked=self._linked, reads=reads, keys=keys
            )
            objects |= {key: views[name] for key, name in side.items()}
        return objects


class NeedsAllFields(BaseException):
    """Abandons a run with `CachedViews`, which must be repeated with `Views`."""


class CachedViews(Views):
    """Copies whose fields are loaded on first use, and are kept for later calls with the same states.

    `close` raises NeedsAllFields if the property did anything else with a process.
    """

    def __init__(self, system: System, sides: Sequence[Side], *, linked: bool, shares: bool) -> None:
        super().__init__(system, sides, linked=linked)
        self._copiers = copiers_of(system, shares=shares)
        self.cells, self.named = self._copiers.cells, dict(system.references)
        self.is_abandoned, self._reported = False, -1
        self._generation, self._noted = self._copiers.generation, set[Read]()
        self._slots = [_Slot(self, key, name) for side in sides for key, name in side.items()]
        self._objects = {slot.key: slot.view for slot in self._slots}
        if linked:
            self.named |= {name: self._objects[key] for side in sides for key, name in side.items()}

    def open(self, states: Mapping[Any, State]) -> Mapping[Hashable, Any]:
        SCOPE.set(self.system.scope)
        self._copiers.trim()
        self.cells.named = self.named
        if self._generation != self._copiers.generation or self.is_abandoned:
            self._generation, self.is_abandoned = self._copiers.generation, False
            for slot in self._slots:
                slot.forget()
        for slot in self._slots:
            if states[slot.key] is not slot.fields.state:
                slot.show(states[slot.key])
        return self._objects

    def close(self, states: Mapping[Any, State]) -> list[Read]:  # noqa: ARG002  # the interface of `Views`
        """Return the fields that were read in any call so far."""
        self.cells.begin()
        for slot in self._slots:
            fields = slot.fields
            if fields != fields.loaded or (
                fields.mutable and not all(starmap(self._is_intact, fields.mutable))
            ):
                self.is_abandoned = True
        if self.is_abandoned:
            raise NeedsAllFields
        return self._reads

    def new_reads(self) -> list[Read] | None:
        """Return the fields that were read in any call so far, or None if that list was already returned."""
        reported, self._reported = self._reported, len(self._reads)
        return None if reported == self._reported else self._reads

    def note(self, key: Hashable, name: str) -> None:
        """Record that a field was read."""
        if (key, name) not in self._noted:
            self._noted.add((key, name))
            self._reads.append((key, name))

    def _is_intact(self, value: Any, cell: Cell) -> bool:
        try:
            return self.cells.recognize[type(value)](value) is cell
        except (NoCellError, RecursionError, ModelError):
            return False


class _Slot:
    """One argument of a property: an instance that shows one state after another."""

    def __init__(self, views: CachedViews, key: Hashable, name: str) -> None:
        system, self.views, self.key = views.system, views, key
        self.view: Participant = object.__new__(type(system.participants[name]))
        object.__setattr__(self.view, "name_", str(name))
        self.names, self.wired = frozenset(system.start[name].names_), system.wired[name]
        self.optional = system.optional[name]
        self._by_state: dict[int, _Fields] = {}
        self.forget()

    def forget(self) -> None:
        self._by_state.clear()
        self.fields = _Fields(self, None)
        set_role(self.view, VIEW, self.fields.__getitem__, self.abandon)

    def abandon(self, *_: object) -> Never:
        self.views.is_abandoned = True
        raise NeedsAllFields

    def show(self, state: State) -> None:
        fields = self._by_state.get(id(state))
        if fields is None:
            if len(self._by_state) >= MAX_VIEWS:
                self._by_state.clear()
            fields = self._by_state[id(state)] = _Fields(self, state)
        self.fields = fields
        set_fields(self.view, fields)
        set_reader(self.view, fields.__getitem__)

    def read_other(self, name: str) -> Any:
        """Read an attribute that is not a field."""
        if name == "is_stopped":
            self.views.note(self.key, name)
            return self.fields.state.is_stopped_
        if name in WHOLE_OBJECT:
            self.abandon()
        descriptor = class_attribute(type(self.view), name)
        if isinstance(descriptor, cached_property):
            return descriptor.func(self.view)  # caching would change the state
        return object.__getattribute__(self.view, name)


class _Fields(dict[str, Any]):
    """The instance dictionary of a view. Its ``__getitem__`` reads any attribute, a loaded field in C."""

    __slots__ = ("_slot", "loaded", "mutable", "state")

    def __init__(self, slot: _Slot, state: Any) -> None:
        self._slot, self.state = slot, state
        self.loaded: dict[str, Any] = {}
        self.mutable: list[tuple[Any, Cell]] = []
        """Each value that a property could change, with its cell."""

    def __missing__(self, name: str) -> Any:
        slot = self._slot
        if name in slot.names:
            slot.views.note(slot.key, name)
            value = getattr(self.state, name)
        elif name in slot.wired:
            value = slot.wired[name]
        else:
            return slot.read_other(name)
        if value is Unset.UNSET and name in slot.optional:
            return slot.read_other(name)
        if type(value) not in PLAIN:
            value = self._copy(value)
        elif name == "at":
            value = as_position(type(slot.view), value)
        self[name] = self.loaded[name] = value
        return value

    def _copy(self, snapshot: Any) -> Any:
        """Return the value of a snapshot. Its constructors and hashes are not part of the property."""
        hook, attempt, views = sys.getprofile(), current.attempt or Attempt(is_same), self._slot.views
        was_running, attempt.is_running = attempt.is_running, False
        try:
            if type(hook) is FunctionType:
                sys.setprofile(None)
            cell = views.cells.of_snapshot(snapshot)
            if cell.build is None:
                return cell.value
            self.mutable.append((value := cell.build(), cell))
            return value  # noqa: TRY300  # the finally block applies to it
        except NoCellError:
            self._slot.abandon()
        finally:
            attempt.is_running = was_running
            if type(hook) is FunctionType:
                sys.setprofile(hook)


def read_only_error(subject: str) -> ModelError:
    """Return the error for a property that modifies its argument."""
    return ModelError(f"it changes {subject}; a property may only read, so work on a copy")


def _without_reads(process: Any, state: State) -> State:
    """Freeze a process without what reading its fields may have added to them."""
    clear_cached_properties(vars(process).values())
    clear_default_entries(vars(process).values())
    return state.system_.freeze(process, state)
