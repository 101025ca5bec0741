"""Give a property read-only copies of processes, and find out which fields it reads."""

# ruff: noqa: ARG002  # the two classes have one interface

from collections.abc import Hashable, Mapping, Sequence
from typing import Any

from seatrial.core.errors import ModelError
from seatrial.objects.attempt import current
from seatrial.objects.lazy import LazyFields, LazyViewFields, NeedsAllFields, can_be_lazy
from seatrial.objects.process import VIEW
from seatrial.objects.read_cache import UNSEEN, Read
from seatrial.objects.reads import clear_cached_properties, clear_default_entries
from seatrial.objects.scope import SCOPE
from seatrial.objects.snapshot import Freezer
from seatrial.objects.system import State, System, attach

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

    def open(self, states: Mapping[Any, State], expected: Sequence[Read]) -> Mapping[Hashable, Any]:
        """Return the copies by key. `expected` are fields that the property is known to read first."""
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


class LazyViews(Views):
    """Copies whose fields are loaded on first use. `close` raises NeedsAllFields if that was not enough."""

    def __init__(self, system: System, sides: Sequence[Side], *, linked: bool) -> None:
        super().__init__(system, sides, linked=linked)
        self._fields: dict[Hashable, LazyFields] = {}
        for side in sides:
            named = dict(system.references)
            for key, name in side.items():
                view = self._objects[key] = object.__new__(type(system.participants[name]))
                object.__setattr__(view, "name_", str(name))
                self._fields[key] = LazyViewFields(system, view, key, named, self._reads)
                attach(view, VIEW, self._fields[key])
                if linked:
                    named[name] = view

    @staticmethod
    def supports(system: System, sides: Sequence[Side]) -> bool:
        """Return whether the classes of these processes allow it."""
        return all(can_be_lazy(system, name) for side in sides for name in side.values())

    def open(self, states: Mapping[Any, State], expected: Sequence[Read]) -> Mapping[Hashable, Any]:
        SCOPE.set(self.system.scope)
        for key, fields in self._fields.items():
            fields.begin(states[key])
        self._reads[:] = expected
        for key, field in expected:
            if key in self._fields:
                self._fields[key].preload(field)
        return self._objects

    def close(self, states: Mapping[Any, State]) -> list[Read]:
        assert current.attempt is not None
        freezer, reads = Freezer(), self._reads.copy()
        for fields in self._fields.values():
            if fields.is_abandoned or fields.changes(freezer) != []:
                raise NeedsAllFields
        if current.attempt.may_bypass_attributes:
            raise NeedsAllFields
        return reads


def read_only_error(subject: str) -> ModelError:
    """Return the error for a property that modifies its argument."""
    return ModelError(f"it changes {subject}; a property may only read, so work on a copy")


def _without_reads(process: Any, state: State) -> State:
    """Freeze a process without what reading its fields may have added to them."""
    clear_cached_properties(vars(process).values())
    clear_default_entries(vars(process).values())
    return state.system_.freeze(process, state)
