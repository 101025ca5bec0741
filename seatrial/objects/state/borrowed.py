"""Track the objects in a state that also exist outside it, such as a global list stored in a field.

A step gets a copy of such a *borrowed* object, so a change would not reach the original. A state therefore
records which of its objects are borrowed, by their numbers in the snapshot, and changing one is refused.
"""

from collections.abc import Callable, Sequence
from typing import Any

from seatrial.core.errors import ModelError
from seatrial.objects.runtime.attempt import current
from seatrial.objects.state.reads import clear_cached_properties
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.snapshot import Freezer, Thawer


class Borrowed:
    """Detects changes to objects that are both in the state and outside it, during one step.

    `named` returns a process by its name.
    """

    def __init__(self, named: Callable[[str], Any]) -> None:
        self._named = named
        self._parts: dict[int, Any] = {}
        self._copies: list[tuple[Any, Any, str]] = []

    def clear(self) -> None:
        """Forget the watched objects, at the start of a new step."""
        self._parts, self._copies = {}, []

    def watch(self, thawer: Thawer, numbers: Sequence[int], field: str) -> None:
        """Take snapshots of the newly built copies of objects that also exist outside the state.

        `check_unchanged` compares with them later. `numbers` are the indexes of all such objects in
        `thawer.numbered`, which may not have them all yet. `field` is named in errors.
        """
        for number in numbers:
            if number < len(thawer.numbered) and id(value := thawer.numbered[number]) not in self._parts:
                freezer = Freezer()
                self._copies.append((value, freezer.freeze(value), field))
                self._parts |= {id(part): part for part in freezer.objects()}

    def numbers_in(self, freezer: Freezer) -> tuple[int, ...]:
        """Return a freezer's numbers for the objects that also exist outside the state, such as globals."""
        attempt = current.attempt
        outside = (
            SCOPE.get().external_objects if attempt is None or attempt.is_setup else attempt.external_ids
        )
        return tuple(
            [freezer.number_of(key) for key in freezer.object_ids() if key in outside or key in self._parts]
        )

    def check_unchanged(self) -> None:
        """Raise ModelError if the step changed its copy of an object that also exists outside the state.

        Call this after taking the snapshots of the new state.
        """
        for value, snapshot, field in self._copies:
            if Freezer().freeze(value) == snapshot:
                continue
            before = Thawer(self._named).thaw(snapshot)
            clear_cached_properties([before, value])
            if Freezer().freeze(value) != Freezer().freeze(before):
                raise ModelError(
                    f"it changes an object in {field} that is also a global, a class attribute, a default "
                    "argument or a cached result; store a copy in the field, such as copy.deepcopy(…)"
                )
