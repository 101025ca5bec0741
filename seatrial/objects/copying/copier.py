"""Copy the fields of a state into its process, and find the state that a step leaves, with cells."""

from collections.abc import Sequence
from typing import Any

from seatrial.objects.copying.cells import Cell, Cells, Edit, NoCellError, Part
from seatrial.objects.state.snapshot import PLAIN
from seatrial.objects.state.values import Unset, get_fields
from seatrial.objects.system import State, System, is_stopped

MAX_IMAGES = 1 << 18
"""How many states of one process keep their `Image`. Finding one again takes a lookup for each field."""

Selection = dict[str, int]
"""The index of each of some fields, by name."""

Changes = list[tuple[int, Any]]
"""The index of each field that a step changed, with its new part or an `Edit`."""

Image = tuple[State, tuple[Part, ...], State]
"""A state, the part for each of its fields, and the one object that stands for all equal states."""


class Copier:
    """Loads the fields of one process from cells before a step, and builds its next state afterwards."""

    def __init__(self, system: System, name: str, cells: Cells) -> None:
        self.process = system.participants[name]
        self._system, self._name, self.cells = system, name, cells
        self._size = len(system.start[name].names_)
        self._wired = tuple(system.wired[name].values())
        stored = (*system.start[name].names_, *system.wired[name])
        self.everything = {field: stored.index(field) for field in system.field_order[name]}
        self.optional = system.optional[name]
        self._watched = {field for field in self.everything if system.is_watched(name, field)}
        self.images: dict[int, Image] = {}
        """By the id of the state."""
        self._successors: dict[tuple[Any, ...], State] = {}
        self._states: dict[State, State] = {}

    def forget(self) -> None:
        """Drop everything that refers to cells."""
        for table in (self.images, self._successors, self._states):
            table.clear()

    def image(self, state: State) -> Image:
        """Return a state's `Image`, which has a part for each field.

        Raises NoCellError if the state has aliases or borrowed objects, or if the process has stopped.
        """
        if image := self.images.get(id(state)):
            return image
        if state.has_aliases_ or state.borrowed_ or state.is_stopped_:
            raise NoCellError
        parts = self.cells.parts_of_snapshots((*state.snapshots_of_(), *self._wired))
        return self._remember((state, parts, self._states.setdefault(state, state)))

    def _remember(self, image: Image) -> Image:
        if len(self.images) >= MAX_IMAGES:
            self.images.clear()
        self.images[id(image[0])] = image
        return image

    def can_track(self, field: str) -> bool:
        """Return whether a field may be loaded item by item. That gains nothing if it never changes."""
        return self.everything[field] < self._size and field not in self._watched

    def check_dictionary(self, values: dict[str, Any]) -> None:
        """Raise NoCellError if a step has reordered the ``__dict__`` of the process observably.

        This also makes `Cells.end` raise that error if the step has stored the dictionary in a field.
        """
        self.cells.reserve(values)
        if self._system.is_reordered(self._name, values):
            raise NoCellError

    def fill(self, values: dict[str, Any], parts: Sequence[Part], selection: Selection) -> None:
        """Put a copy of each selected field into the dict `values`, given the parts of all fields."""
        for name, index in selection.items():
            part = parts[index]
            values[name] = part if type(part) is not Cell else part.build() if part.build else part.value
        for name in self.optional:
            if values.get(name) is Unset.UNSET:
                del values[name]

    def changes(self, parts: Sequence[Part], selection: Selection, others: int) -> Changes:
        """Return the index and the new part of each selected field that a step has changed.

        `others` is the number of further fields that the process should have loaded. Raises NoCellError or
        KeyError if the step needs the general path, for example because it has added or deleted a field.
        """
        values, recognize, changes = get_fields(self.process), self.cells.recognize, []
        if self.optional:
            values = dict.fromkeys(selection.keys() & self.optional, Unset.UNSET) | values
        if len(values) != len(selection) + others or is_stopped(self.process) is not False:
            raise NoCellError
        for name, index in selection.items():
            value = values[name]
            part = value if type(value) in PLAIN else recognize[type(value)](value)
            if part != parts[index]:
                if name in self._watched and self._system.is_watched(self._name, name):
                    raise NoCellError
                changes.append((index, part))
        return changes

    def successor(self, image: Image, changes: Changes) -> State:
        """Return the state that results from applying changes to the state of an image.

        If nothing differs, the result is that state itself.
        """
        before, old_parts, canonical = image
        parts = [*old_parts, before.links_]
        for index, part in changes:
            parts[index] = self.cells.edited(parts[index], part) if type(part) is Edit else part
        state = self._successors.get(key := tuple(parts))
        if state is None:
            snapshots = self.cells.snapshots_of(parts[: self._size])
            new = type(before)(before.place_, False, before.links_, (), self._system, False, *snapshots)  # noqa: FBT003  # a record
            # Instances have different cells if their attributes were created in a different order.
            state = self._successors[key] = self._states.setdefault(new, new)
            if state is new:
                self._remember((new, key[:-1], new))
        return before if state is canonical else state


class Copiers:
    """The cells of a system, and a `Copier` for each process. See `Cells` for `shares`."""

    def __init__(self, system: System, *, shares: bool) -> None:
        self.cells = Cells(system.scope, shares=shares)
        self.of = {name: Copier(system, name, self.cells) for name in system.participants}
        self.generation = 0
        """How often the cells were forgotten."""

    def trim(self) -> None:
        """Forget all cells and images if there are too many. Call this only between calls of the model."""
        if self.cells.trim():
            self.generation += 1
            for copier in self.of.values():
                copier.forget()


def copiers_of(system: System, *, shares: bool) -> Copiers:
    """Return the copiers of a system, which its steps and properties have in common."""
    if shares not in system.copiers:
        system.copiers[shares] = Copiers(system, shares=shares)
    return system.copiers[shares]  # type: ignore[no-any-return]
