"""Number the values of a field that holds a large set, such as all messages that were ever sent."""

from collections.abc import Iterable, Sequence
from typing import Any

from seatrial.objects.copying.interning import Handle, InternedValue, Interner, copy_of
from seatrial.objects.copying.sets import Bits
from seatrial.objects.state.values import FrozenSet
from seatrial.objects.system import State

Field = tuple[str, int]
"""The name of a process, and the index of a field."""

MAX_MEMBERS = 1 << 12

MARK = 1 << 15
"""A set's number takes two columns, with 15 of its bits in each. Adding `MARK` keeps them from being 0."""


class UnsuitableSetError(Exception):
    """A field cannot be stored as a bit mask, for example because two of its members have the same hash."""


def large_sets(local_states: Iterable[object], minimum: float) -> list[Field]:
    """Return the fields that hold a set in all the given states, with `minimum` or more distinct values."""
    values: dict[Field, set[Any]] = {}
    others = set()
    for state in local_states:
        if isinstance(state, State):
            for index, snapshot in enumerate(state.snapshots_of_()):
                if type(snapshot) in {frozenset, FrozenSet}:
                    values.setdefault((state.place_, index), set()).add(snapshot)
                else:
                    others.add((state.place_, index))
    return [field for field, sets in values.items() if len(sets) >= minimum and field not in others]


class LargeSet:
    """Encodes the values of one set-valued field as bit masks, and gives each distinct mask a number.

    A state's row holds that number in two columns, from `column`. `masks` has the mask for each number.
    """

    def __init__(self, interner: Interner, column: int) -> None:
        self._interner = interner
        self.column = column
        self.bits = Bits(column)
        self.masks: list[int] = []
        self._numbers: dict[int, int] = {}
        self._members: dict[int, Handle] = {}
        self._bit_of: dict[Handle, int] = {}
        self._cls: type | None = None

    def number(self, mask: int) -> int:
        number = self._numbers.setdefault(mask, len(self.masks))
        if number == len(self.masks):
            self.masks.append(mask)
        return number

    def mask_of(self, handle: Handle) -> int:
        """Return the bit mask of the members of an interned set.

        Raises UnsuitableSetError if the value is not a set of the field's usual class, or if a member cannot
        get a bit of its own.
        """
        found = self._interner.members_of(handle) if type(handle) is InternedValue else None
        if found is None or self._cls not in {None, found[0]}:
            raise UnsuitableSetError
        self._cls, members = found
        return sum(self._bit_of.get(member) or self._add(member) for member in members)

    def _add(self, member: Handle) -> int:
        first, second = copy_of(member), copy_of(member)
        bit = self.bits[hash(first)]
        if hash(first) != hash(second) or bit in self._members or bit.bit_length() > MAX_MEMBERS:
            raise UnsuitableSetError
        self._members[bit] = member
        self._bit_of[member] = bit
        return bit

    def number_in(self, row: Sequence[int]) -> int:
        number: int = from_halves(row[self.column], row[self.column + 1])
        return number

    def mask_in(self, row: Sequence[int]) -> int:
        return self.masks[self.number_in(row)]

    def interned_in(self, row: Sequence[int]) -> InternedValue:
        mask = self.mask_in(row)
        members = []
        while mask:
            lowest = mask & -mask
            members.append(self._members[lowest])
            mask -= lowest
        assert self._cls is not None
        return self._interner.set_of(self._cls, members)


def halves(number: Any) -> tuple[Any, Any]:
    """Split a number, or each in an array, into two nonzero 16-bit values: its low and its high 15 bits."""
    return number % MARK + MARK, number // MARK + MARK


def from_halves(low: Any, high: Any) -> Any:
    """Return the number, or the array of numbers, that `halves` has split into `low` and `high`."""
    return (high - MARK) * MARK + low - MARK
