"""Copy the fields of a state into its process before a step, and build the next state afterwards."""

from collections.abc import Sequence
from typing import Any

from seatrial.objects.copying.interning import Edit, Handle, InternedValue, Interner, NotInternableError
from seatrial.objects.copying.live import LiveValues
from seatrial.objects.state.snapshot import PLAIN
from seatrial.objects.state.values import Unset, get_fields
from seatrial.objects.system import State, System, is_stopped

MAX_INTERNED_STATES = 1 << 18
"""The size of each process's cache of `InternedState`. A miss costs a lookup for each field."""

Selection = dict[str, int]
"""The index of each of some fields, by name."""

Changes = list[tuple[int, Any]]
"""The index of each field that a step changed, with the handle of its new value or an `Edit`."""

InternedState = tuple[State, tuple[Handle, ...], State]
"""A state, the handle of each of its fields, and the canonical object among all equal states."""


class Copier:
    """Loads one process's fields from interned values before a step, and builds its next state afterwards.

    `shares` says that the code is proved unable to tell one copy from another, so runs may reuse live values.
    """

    def __init__(self, system: System, name: str, interner: Interner, *, shares: bool) -> None:
        self.process = system.participants[name]
        self._system, self._name, self.interner = system, name, interner
        self.live = LiveValues(interner, is_enabled=shares)
        self._size = len(system.start[name].names_)
        self._wired = tuple(system.wired[name].values())
        stored = (*system.start[name].names_, *system.wired[name])
        self.everything = {field: stored.index(field) for field in system.field_order[name]}
        self.optional = system.optional[name]
        self._watched = {field for field in self.everything if system.is_watched(name, field)}
        self.interned_states: dict[int, InternedState] = {}
        """The cached results of `interned_state`, by the id of the state."""
        self._successors: dict[tuple[Any, ...], State] = {}
        self._states: dict[State, State] = {}

    def forget(self) -> None:
        """Clear all caches, which are invalid once the intern table has been emptied."""
        for table in (self.interned_states, self._successors, self._states):
            table.clear()

    def interned_state(self, state: State) -> InternedState:
        """Intern the fields of a state. Return the state, their handles and the canonical equal state.

        Raises NotInternableError if the process has stopped, or if the state refers to a mutable object twice
        or to one that also exists outside it.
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
        """Return whether a field may be loaded as a proxy that records the reads of single items.

        That is false for a field that is expected never to change.
        """
        return self.everything[field] < self._size and field not in self._watched

    def check_dictionary(self, values: dict[str, Any]) -> None:
        """Raise NotInternableError if a step has reordered the process's ``__dict__`` and the model can tell.

        `values` is that dict. `Interner.end` will also raise if the step has stored it in a field.
        """
        self.interner.reserve(id(values))
        if self._system.is_reordered(self._name, values):
            raise NotInternableError

    def fill(
        self, values: dict[str, Any], handles: Sequence[Handle], selection: Selection, *, is_live: bool
    ) -> None:
        """Put a copy of each field in `selection` into the dict `values`, given the handles of all fields.

        With `is_live`, the mutable ones are lent by `live`.
        """
        for name, index in selection.items():
            handle = handles[index]
            if type(handle) is not InternedValue:
                values[name] = handle
            elif handle.build is None:
                values[name] = handle.value
            else:
                values[name] = self.live.lend(name, handle) if is_live else handle.build()
        for name in self.optional:
            if values.get(name) is Unset.UNSET:
                del values[name]

    def changes(self, handles: Sequence[Handle], selection: Selection, others: int) -> Changes:
        """Compare the process's fields in `selection` with their `handles` from before a step.

        Return the index and the new handle of each that differs. `others` is the number of fields that are
        loaded but not in `selection`. Raises NotInternableError or KeyError if the step did something
        unusual, such as adding or deleting a field.
        """
        values, recognize, changes = get_fields(self.process), self.interner.recognize, []
        lent = self.live.lent
        if self.optional:
            values = dict.fromkeys(selection.keys() & self.optional, Unset.UNSET) | values
        if len(values) != len(selection) + others or is_stopped(self.process) is not False:
            raise NotInternableError
        for name, index in selection.items():
            value = values[name]
            if name in lent and self.live.is_unchanged(name, value):
                continue
            handle = value if type(value) in PLAIN else recognize[type(value)](value)
            if handle != handles[index]:
                if name in self._watched and self._system.is_watched(self._name, name):
                    raise NotInternableError
                changes.append((index, handle))
        return changes

    def successor(self, interned_state: InternedState, changes: Changes) -> State:
        """Return the state that results from applying changes of fields to a state.

        If nothing differs, the result is the original state object.
        """
        before, old_handles, canonical = interned_state
        handles = [*old_handles, before.links_]
        for index, handle in changes:
            handles[index] = self.interner.edited(handles[index], handle) if type(handle) is Edit else handle
        state = self._successors.get(key := tuple(handles))
        if state is None:
            snapshots = self.interner.snapshots_of(handles[: self._size])
            new = type(before)(before.place_, False, before.links_, (), self._system, False, *snapshots)  # noqa: FBT003  # a record
            # Instances have different handles if their attributes were created in a different order.
            state = self._successors[key] = self._states.setdefault(new, new)
            if state is new:
                self._remember((new, key[:-1], new))
        return before if state is canonical else state


class Copiers:
    """The intern table of a system, and a `Copier` for each of its processes.

    `shares` says whether copies may share immutable values.
    """

    def __init__(self, system: System, *, shares: bool) -> None:
        self.interner = Interner(system.scope, shares=shares)
        self.of = {name: Copier(system, name, self.interner, shares=shares) for name in system.participants}
        self.generation = 0
        """How often the intern table has been emptied. Handles from an earlier generation are invalid."""

    def trim(self) -> None:
        """Empty the intern table and the caches if the table is full. Do not call this during a step."""
        if self.interner.trim():
            self.generation += 1
            for copier in self.of.values():
                copier.forget()


def copiers_of(system: System, *, shares: bool) -> Copiers:
    """Return the `Copiers` of a system, and create them on first use. Steps and properties use the same.

    `shares` says whether copies may share immutable values.
    """
    if shares not in system.copiers:
        system.copiers[shares] = Copiers(system, shares=shares)
    return system.copiers[shares]  # type: ignore[no-any-return]
