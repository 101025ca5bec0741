"""Copy the fields of a state into its process, and find the state that a step leaves, with cells."""

from collections.abc import Sequence
from typing import Any

from seatrial.objects.copying.interning import Edit, Handle, InternedValue, Interner, NotInternableError
from seatrial.objects.state.snapshot import PLAIN
from seatrial.objects.state.values import Unset, get_fields
from seatrial.objects.system import State, System, is_stopped

MAX_INTERNED_STATES = 1 << 18
"""How many states of one process keep their `InternedState`. Finding one again takes a lookup for each field."""

Selection = dict[str, int]
"""The index of each of some fields, by name."""

Changes = list[tuple[int, Any]]
"""The index of each field that a step changed, with its new part or an `Edit`."""

InternedState = tuple[State, tuple[Handle, ...], State]
"""A state, the part for each of its fields, and the one object that stands for all equal states."""


class Copier:
    """Loads the fields of one process from cells before a step, and builds its next state afterwards."""

    def __init__(self, system: System, name: str, interner: Interner) -> None:
        self.process = system.participants[name]
        self._system, self._name, self.interner = system, name, interner
        self._size = len(system.start[name].names_)
        self._wired = tuple(system.wired[name].values())
        stored = (*system.start[name].names_, *system.wired[name])
        self.everything = {field: stored.index(field) for field in system.field_order[name]}
        self.optional = system.optional[name]
        self._watched = {field for field in self.everything if system.is_watched(name, field)}
        self.interned_states: dict[int, InternedState] = {}
        """By the id of the state."""
        self._successors: dict[tuple[Any, ...], State] = {}
        self._states: dict[State, State] = {}

    def forget(self) -> None:
        """Drop everything that refers to cells."""
        for table in (self.interned_states, self._successors, self._states):
            table.clear()

    def interned_state(self, state: State) -> InternedState:
        """Return a state's `InternedState`, which has a part for each field.

        Raises NotInternableError if the state has aliases or borrowed objects, or if the process has stopped.
        """
        if interned_state := self.interned_states.get(id(state)):
            return interned_state
        if state.has_aliases_ or state.borrowed_ or state.is_stopped_:
            raise NotInternableError
        handles = self.interner.handles_of_snapshots((*state.snapshots_of_(), *self._wired))
        return self._remember((state, handles, self._states.setdefault(state, state)))

    def _remember(self, interned_state: InternedState) -> InternedState:
        if len(self.interned_states) >= MAX_INTERNED_STATES:
            self.interned_states.clear()
        self.interned_states[id(interned_state[0])] = interned_state
        return interned_state

    def can_track(self, field: str) -> bool:
        """Return whether a field may be loaded item by item. That gains nothing if it never changes."""
        return self.everything[field] < self._size and field not in self._watched

    def check_dictionary(self, values: dict[str, Any]) -> None:
        """Raise NotInternableError if a step has reordered the ``__dict__`` of the process observably.

        This also makes `Interner.end` raise that error if the step has stored the dictionary in a field.
        """
        self.interner.reserve(values)
        if self._system.is_reordered(self._name, values):
            raise NotInternableError

    def fill(self, values: dict[str, Any], handles: Sequence[Handle], selection: Selection) -> None:
        """Put a copy of each selected field into the dict `values`, given the parts of all fields."""
        for name, index in selection.items():
            handle = handles[index]
            values[name] = (
                handle
                if type(handle) is not InternedValue
                else handle.build()
                if handle.build
                else handle.value
            )
        for name in self.optional:
            if values.get(name) is Unset.UNSET:
                del values[name]

    def changes(self, handles: Sequence[Handle], selection: Selection, others: int) -> Changes:
        """Return the index and the new part of each selected field that a step has changed.

        `others` is the number of further fields that the process should have loaded. Raises NotInternableError or
        KeyError if the step needs the slow path, for example because it has added or deleted a field.
        """
        values, recognize, changes = get_fields(self.process), self.interner.recognize, []
        if self.optional:
            values = dict.fromkeys(selection.keys() & self.optional, Unset.UNSET) | values
        if len(values) != len(selection) + others or is_stopped(self.process) is not False:
            raise NotInternableError
        for name, index in selection.items():
            value = values[name]
            handle = value if type(value) in PLAIN else recognize[type(value)](value)
            if handle != handles[index]:
                if name in self._watched and self._system.is_watched(self._name, name):
                    raise NotInternableError
                changes.append((index, handle))
        return changes

    def successor(self, interned_state: InternedState, changes: Changes) -> State:
        """Return the state that results from applying changes to the state of an image.

        If nothing differs, the result is that state itself.
        """
        before, old_handles, canonical = interned_state
        handles = [*old_handles, before.links_]
        for index, handle in changes:
            handles[index] = self.interner.edited(handles[index], handle) if type(handle) is Edit else handle
        state = self._successors.get(key := tuple(handles))
        if state is None:
            snapshots = self.interner.snapshots_of(handles[: self._size])
            new = type(before)(before.place_, False, before.links_, (), self._system, False, *snapshots)  # noqa: FBT003  # a record
            # Instances have different cells if their attributes were created in a different order.
            state = self._successors[key] = self._states.setdefault(new, new)
            if state is new:
                self._remember((new, key[:-1], new))
        return before if state is canonical else state


class Copiers:
    """The cells of a system, and a `Copier` for each process. See `Interner` for `shares`."""

    def __init__(self, system: System, *, shares: bool) -> None:
        self.interner = Interner(system.scope, shares=shares)
        self.of = {name: Copier(system, name, self.interner) for name in system.participants}
        self.generation = 0
        """How often the cells were forgotten."""

    def trim(self) -> None:
        """Forget all cells and images if there are too many. Call this only between calls of the model."""
        if self.interner.trim():
            self.generation += 1
            for copier in self.of.values():
                copier.forget()


def copiers_of(system: System, *, shares: bool) -> Copiers:
    """Return the copiers of a system, which its steps and properties have in common."""
    if shares not in system.copiers:
        system.copiers[shares] = Copiers(system, shares=shares)
    return system.copiers[shares]  # type: ignore[no-any-return]
