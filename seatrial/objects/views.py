"""Give a property read-only copies of processes, and find out which fields it reads."""

import sys
from collections.abc import Hashable, Mapping, Sequence
from functools import cached_property
from types import FunctionType
from typing import Any

from seatrial.core.errors import ModelError
from seatrial.objects.attempt import Attempt, current
from seatrial.objects.cells import Cell, Cells, NoCellError
from seatrial.objects.copier import copiers_of
from seatrial.objects.fields import class_attribute, user_bases
from seatrial.objects.process import VIEW, Participant
from seatrial.objects.read_cache import UNSEEN, WHOLE_OBJECT, Read
from seatrial.objects.reads import clear_cached_properties, clear_default_entries
from seatrial.objects.scope import SCOPE
from seatrial.objects.snapshot import PLAIN, Freezer, Thawer
from seatrial.objects.system import State, System, as_position, attach
from seatrial.objects.values import Unset

_HOOKS = {"__getattribute__", "__setattr__", "__delattr__"}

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
    """Abandons a run with `LazyViews`, which must be repeated with `Views`."""


class LazyViews(Views):
    """Copies whose fields are loaded on first use. `close` raises NeedsAllFields if that was not enough."""

    def __init__(self, system: System, sides: Sequence[Side], *, linked: bool, shares: bool) -> None:
        super().__init__(system, sides, linked=linked)
        self._copiers = copiers_of(system, shares=shares)
        self.cells: Cells = self._copiers.cells
        self.named = dict(system.references)
        self.states: Mapping[Any, State] = {}
        self.loaded: list[tuple[_Fields, str, Any, Any]] = []
        """Each field that was loaded, with its value, and its cell or snapshot if it is mutable."""
        self.is_abandoned = False
        self._fields: list[_Fields] = []
        for side in sides:
            for key, name in side.items():
                view = self._objects[key] = object.__new__(type(system.participants[name]))
                object.__setattr__(view, "name_", str(name))
                self._fields.append(_Fields(self, view, key, self._reads))
                attach(view, VIEW, self._fields[-1])
                if linked:
                    self.named[name] = view

    @staticmethod
    def supports(system: System, sides: Sequence[Side]) -> bool:
        """Return whether the fields of these processes are plain items of their instance dictionaries."""
        for name in (name for side in sides for name in side.values()):
            cls, fields = type(system.participants[name]), (*system.start[name].names_, *system.wired[name])
            if any(hasattr(type(class_attribute(cls, field)), "__set__") for field in fields):
                return False
            if any(_HOOKS.intersection(vars(base)) for base in user_bases(cls)):
                return False
        return True

    def open(self, states: Mapping[Any, State]) -> Mapping[Hashable, Any]:
        SCOPE.set(self.system.scope)
        self._copiers.trim()
        self.states, self.cells.named, self.is_abandoned = states, self.named, False
        for fields in self._fields:
            fields.clear()
        self.loaded.clear()
        self._reads.clear()
        return self._objects

    def close(self, states: Mapping[Any, State]) -> list[Read]:  # noqa: ARG002  # the interface of `Views`
        assert current.attempt is not None
        if self.is_abandoned or current.attempt.may_bypass_attributes:
            raise NeedsAllFields
        if sum(map(len, self._fields)) != len(self.loaded):
            raise NeedsAllFields
        self.cells.mutable_ids.clear()
        for fields, name, value, original in self.loaded:
            if fields.get(name, self) is not value or not (original is None or self._is_intact(value, original)):
                raise NeedsAllFields
        return self._reads.copy()

    def _is_intact(self, value: Any, original: Any) -> bool:
        try:
            if type(original) is Cell:
                return self.cells.recognize[type(value)](value) is original
        except (NoCellError, RecursionError):
            return False
        return bool(Freezer().freeze(value) == original)


class _Fields(dict[str, Any]):
    """The instance dictionary of a lazy view. Its ``__getitem__`` reads any attribute, a loaded field in C."""

    __slots__ = ("_key", "_names", "_optional", "_reads", "_view", "_views", "_wired")

    def __init__(self, views: LazyViews, view: Participant, key: Hashable, reads: list[Read]) -> None:
        system, name = views.system, object.__getattribute__(view, "name_")
        self._views, self._view, self._key, self._reads = views, view, key, reads
        self._names, self._optional = frozenset(system.start[name].names_), system.optional[name]
        self._wired = system.wired[name]

    def __missing__(self, name: str) -> Any:
        if name in self._names:
            self._reads.append((self._key, name))
            value = getattr(self._views.states[self._key], name)
        elif name in self._wired:
            value = self._wired[name]
        else:
            return self._read_other(name)
        original = None
        if type(value) in PLAIN:
            if name == "at":
                value = as_position(type(self._view), value)
        elif value is Unset.UNSET and name in self._optional:
            return self._read_other(name)
        elif (known := self._views.cells.known(value)) and (cell := known[0]) and cell.build is None:
            value = cell.value
        else:
            value, original = self._copy(value)
        self[name] = value
        self._views.loaded.append((self, name, value, original))
        return value

    def _copy(self, snapshot: Any) -> tuple[Any, Any]:
        """Return a value, and its cell or snapshot. Constructors and hashes are not part of the property."""
        hook, attempt, views = sys.getprofile(), current.attempt, self._views
        attempt = attempt or Attempt()  # an error is described after the run
        was_running, attempt.is_running = attempt.is_running, False
        try:
            if type(hook) is FunctionType:
                sys.setprofile(None)
            cell = views.cells.of_snapshot(snapshot)
            if cell is None:
                return Thawer(views.named.__getitem__).thaw(snapshot), snapshot
            return (cell.value, None) if cell.build is None else (cell.build(), cell)
        finally:
            attempt.is_running = was_running
            if type(hook) is FunctionType:
                sys.setprofile(hook)

    def _read_other(self, name: str) -> Any:
        if name == "is_stopped":
            self._reads.append((self._key, name))
            return self._views.states[self._key].is_stopped_
        if name in WHOLE_OBJECT:
            self._views.is_abandoned = True
            raise NeedsAllFields
        descriptor = class_attribute(type(self._view), name)
        if isinstance(descriptor, cached_property):
            return descriptor.func(self._view)  # caching would change the state
        return object.__getattribute__(self._view, name)


def read_only_error(subject: str) -> ModelError:
    """Return the error for a property that modifies its argument."""
    return ModelError(f"it changes {subject}; a property may only read, so work on a copy")


def _without_reads(process: Any, state: State) -> State:
    """Freeze a process without what reading its fields may have added to them."""
    clear_cached_properties(vars(process).values())
    clear_default_entries(vars(process).values())
    return state.system_.freeze(process, state)
