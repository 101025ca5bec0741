"""Thaw the fields of a process on first use, and record which ones a step or a property used.

The fields are loaded when the model reads them by name. Code that takes the whole instance dictionary, and a
state in which fields share objects, need `System.load` instead.
"""

import sys
from collections.abc import Hashable, Mapping
from functools import cached_property, partial
from typing import Any

from seatrial.objects.attempt import current
from seatrial.objects.elements import CONTAINERS, SHAPE, Elements, Part
from seatrial.objects.fields import class_attribute, user_bases
from seatrial.objects.operands import INSPECTED, Use, use_of
from seatrial.objects.process import Participant
from seatrial.objects.read_cache import WHOLE_OBJECT, Read
from seatrial.objects.snapshot import PLAIN, Freezer, Thawer
from seatrial.objects.system import State, System, as_position, thread_labels
from seatrial.objects.values import Truth, Unset, Who

_HOOKS = {"__getattribute__", "__setattr__", "__delattr__"}


class NeedsAllFields(BaseException):
    """Abandons a run, which must be repeated with all fields of a process loaded."""


def can_be_lazy(system: System, name: str) -> bool:
    """Return whether a process's fields are plain items of its instance dictionary."""
    cls = type(system.participants[name])
    descriptors = (class_attribute(cls, field) for field in (*system.start[name].names_, *system.wired[name]))
    return not any(hasattr(type(value), "__set__") for value in descriptors) and not any(
        _HOOKS.intersection(vars(base)) for base in user_bases(cls)
    )


class LazyFields(dict[str, Any]):
    """The instance dictionary of a process. Its ``__getitem__`` reads any attribute, a loaded field in C.

    Args:
        system: The system of the process.
        process: The instance.
        key: Identifies the process in `reads`.
        named: The objects that fields refer to, by process name.
        reads: The list to which each field is appended when it is first read.
    """

    __slots__ = (
        "_eager", "_indexes", "_key", "_labels", "_named", "_optional", "_parts", "_reads", "_wired",
        "is_abandoned", "process", "state",
    )  # fmt: skip

    def __init__(
        self, system: System, process: Participant, key: Hashable, named: Mapping[str, Any], reads: list[Read]
    ) -> None:
        name = object.__getattribute__(process, "name_")
        self.process, self.state, self.is_abandoned = process, system.start[name], False
        self._key, self._named, self._reads, self._wired = key, named.__getitem__, reads, system.wired[name]
        self._optional = system.optional[name]
        self._indexes = {field: index for index, field in enumerate(self.state.names_)}
        self._parts: dict[str, Elements] = {}
        self._eager = {*self._indexes} - {*self._optional, "at"}
        self._labels = {field: f"{name}.{field}" for field in (*self._indexes, *self._wired)}

    def begin(self, state: State) -> None:
        """Start a run with no field loaded."""
        self.clear()
        self._parts.clear()
        self.state, self.is_abandoned = state, False

    def preload(self, field: str | Part) -> None:
        """Load a field that the run is expected to read. That is quicker than during the run."""
        if field not in self._eager:
            return
        snapshot = getattr(self.state, field)
        self[field] = snapshot if type(snapshot) in PLAIN else Thawer(self._named).thaw(snapshot)

    def __missing__(self, name: str) -> Any:
        if name in self._indexes:
            return self._read(name, use_of(sys._getframe(1), name))  # noqa: SLF001  # a documented API
        if name in self._wired:
            value = self[name] = self._thaw(self._wired[name])
            return value
        if name in WHOLE_OBJECT:
            self.is_abandoned = True
            raise NeedsAllFields
        return self.read_other(name)

    def _read(self, name: str, use: Use) -> Any:
        """Read a field that is not loaded, and record as little of it as its use allows."""
        snapshot = getattr(self.state, name)
        if isinstance(use, tuple) and type(snapshot) is type(use[1]):
            self._reads.append((self._key, (name, use)))
            return snapshot
        if use is INSPECTED and type(snapshot) in CONTAINERS:
            return self._parts[name] if name in self._parts else self._stand_in(name, snapshot)
        return self._load(name, snapshot)

    def _load(self, name: str, snapshot: Any) -> Any:
        self._reads.append((self._key, name))
        if snapshot is Unset.UNSET and name in self._optional:
            return self.read_other(name)
        value = snapshot if type(snapshot) in PLAIN else self._thaw(snapshot)
        if name in self._parts:
            self._parts[name].merge(value)
        if name not in self:  # it may have been assigned while a subscript was pending
            self[name] = value
        return value

    def _stand_in(self, name: str, snapshot: Any) -> Elements:
        def on_read(position: int) -> None:
            self._reads.append((self._key, (name, position)))

        on_read(SHAPE)
        elements = self._parts[name] = Elements(
            snapshot, self._thaw, on_read, partial(self._load, name, snapshot)
        )
        return elements

    def read_other(self, name: str) -> Any:
        """Read an attribute that is not a field."""
        return object.__getattribute__(self.process, name)

    def _thaw(self, snapshot: Any) -> Any:
        """Thaw a snapshot during a run, as if before it: constructors are not the model's step."""
        if type(snapshot) is Who:
            return self._named(snapshot.name)
        if type(snapshot) is Truth:
            return snapshot is Truth.YES
        hook, attempt = sys.getprofile(), current.attempt
        if attempt is None or not attempt.is_running:
            return Thawer(self._named).thaw(snapshot)
        try:
            sys.setprofile(None)
            attempt.is_running = False
            return Thawer(self._named).thaw(snapshot)
        finally:
            attempt.is_running = True
            sys.setprofile(hook)

    def changes(self, freezer: Freezer) -> list[tuple[int, Any]] | None:
        """Return the index and snapshot of each changed field, or None if the run needs all fields."""
        changes, state = [], self.state
        for field, value in self.items():
            if field not in self._labels:
                return None
            snapshot = value if type(value) in PLAIN else freezer.freeze(value, self._labels[field])
            if field not in self._indexes:
                if snapshot != self._wired[field]:
                    return None
            elif snapshot != getattr(state, field):
                changes.append((self._indexes[field], snapshot))
        for field, elements in self._parts.items():
            if field not in self and (
                snapshot := elements.freeze(freezer, self._labels[field])
            ) is not getattr(state, field):
                changes.append((self._indexes[field], snapshot))
        return None if freezer.has_aliases else changes

    def used(self) -> list[Read]:
        """Return the fields that were read or assigned."""
        return [(self._key, field) for field in self if field in self._indexes]


class LazyViewFields(LazyFields):
    """The fields of a process as a property sees it. Lists and dicts are loaded whole, which is quicker."""

    __slots__ = ()

    def _read(self, name: str, use: Use) -> Any:
        if name == "at" and thread_labels(type(self.process)):
            self._reads.append((self._key, name))
            return as_position(type(self.process), getattr(self.state, name))
        return super()._read(name, None if use is INSPECTED else use)

    def read_other(self, name: str) -> Any:
        descriptor = class_attribute(type(self.process), name)
        if name == "is_stopped":
            self._reads.append((self._key, name))
            return self.state.is_stopped_
        if isinstance(descriptor, cached_property):
            return descriptor.func(self.process)  # caching would change the state
        return object.__getattribute__(self.process, name)
