"""Record which members of a large set a step or a property depends on, so that it can be memoized by them.

Each possible member has a bit, so a set is an integer, and a read is a mask. The model gets a `Proxy` of the
real set. Testing, adding or removing a member reads its bit. A loop whose iterations are independent, here
called a *scan*, reads all bits except those of the members that it has skipped. Any other use reads all bits.
"""

import sys
from collections.abc import Callable, Iterator
from types import FrameType
from typing import Any, NamedTuple

from seatrial.objects.copying.interning import Handle, InternedValue, Interner, copy_of
from seatrial.objects.inspection.instructions import is_starting_loop
from seatrial.objects.runtime.attempt import Attempt, running_attempt
from seatrial.objects.runtime.proxy import Proxy, proxy_class, target_of, unwrapped
from seatrial.objects.runtime.sets import SetIterator, original

ALL_BITS = -1


class SetRead(NamedTuple):
    """A record that a run depends on some members of a set, which is stored as a bit mask.

    Attributes:
        column: The first column of that set in a state's row.
        mask: The bits of the members whose presence matters.
        scan: For a read by a loop, its number among the run's loops over this set, from 1. Otherwise 0.
    """

    column: int
    mask: int
    scan: int = 0


class Bits(dict[int, int]):
    """Assigns a bit to each possible member of a large set, by the member's hash.

    Equal values have equal hashes, so a test for membership needs to read only one bit.
    """

    def __init__(self, column: int) -> None:
        self.column = column

    def __missing__(self, key: int) -> int:
        bit = self[key] = 1 << len(self)
        return bit


class TrackedSet:
    """A copy of a set-valued field for one run of model code, which records the members that it depends on.

    The model gets the proxy `value`, and each read is passed to `record`. The class has the interface of
    `seatrial.objects.copying.tracking.Node`.
    """

    def __init__(
        self, interner: Interner, interned: InternedValue, bits: Bits, record: Callable[[SetRead], None]
    ) -> None:
        self._interner = interner
        self._interned = interned
        self._record = record
        self.bits = bits
        self.is_fully_read = False
        self._touched = 0
        self._scans = 0
        self.real = copy_of(interned)
        self.value = self.proxy(self.real)

    def proxy(self, real: Any) -> Proxy:
        """Return a proxy for the set `real`, which records its reads as reads of this field.

        `real` is the field's set or one derived from it, as by ``|``. It must differ from the field only in
        members that are already recorded as read.
        """
        cls = _SetProxy if isinstance(real, set) else _FrozenSetProxy
        return cls(_Version(self, real))

    def read_member(self, member: object) -> None:
        bit = self.bits[hash(frozenset(member) if isinstance(member, set) else member)]
        self._touched |= bit
        self._read(bit)

    def read_scan(self, skipped: int) -> None:
        """Record a loop over the set, which depends on all members except those in the mask `skipped`."""
        self._scans += 1
        self._read(~skipped | self._touched, self._scans)

    def read_all(self) -> None:
        self._read(ALL_BITS)
        self.is_fully_read = True

    def _read(self, mask: int, scan: int = 0) -> None:
        if not self.is_fully_read:
            self._record(SetRead(self.bits.column, mask, scan))

    def change_to(self, value: Any) -> list[Handle]:
        """Return a list with the handle of the field's value after the run, or an empty list if it is equal.

        The new set differs from the old one only in members that are recorded as read.
        """
        if type(value) in {_SetProxy, _FrozenSetProxy} and target_of(value).field is self:
            value = target_of(value).real
        else:
            self.read_all()
        return [handle for handle in self._interner.handles([value]) if handle is not self._interned]


class _Version:
    """The object behind a set's proxy: the `real` set, and the `field` that records its reads.

    `real` is that field's own set, or one that an operator such as ``|`` has derived from it.
    """

    def __init__(self, field: TrackedSet, real: Any) -> None:
        self.field = field
        self.real = real

    def open(self) -> Any:
        self.field.read_all()
        return self.real

    @property
    def items(self) -> Any:
        """The real set. Getting it records a read of all members."""
        return self.open()

    def refuse(self) -> Any:
        """Mark the current run to be discarded and repeated without proxies, and return the real set.

        This is for operations in which C code would treat the real set differently from a proxy.
        """
        if attempt := running_attempt():
            attempt.must_repeat = True
        return self.open()


class _Scan:
    """Observes one loop over a tracked set, and records a read of all members but those without effect.

    It implements `seatrial.objects.runtime.attempt.Scan`.
    """

    def __init__(self, field: TrackedSet) -> None:
        self._field = field
        self._attempt: Attempt | None = None
        self._current = 0
        self._skipped = 0
        self.frame: FrameType | None = None

    def begin(self, simple_in: Attempt | None, frame: FrameType | None) -> None:
        if simple_in is None or simple_in.scan is not None:
            self._field.read_all()
        else:
            self._attempt = simple_in
            self.frame = frame
            simple_in.scan = self

    def visit(self, member: object) -> None:
        self._skipped |= self._current
        self._current = self._field.bits[hash(member)]

    def keep(self) -> None:
        self._current = 0

    def end(self) -> None:
        if self._attempt is None:
            return
        self._attempt.scan = None
        if self._attempt.choices:  # in another order of some set, it may skip other members
            self._field.read_all()
        else:
            self._field.read_scan(self._skipped | self._current)


class _FrozenSetMethods(Proxy):
    __slots__ = ()

    def __contains__(self, member: object) -> bool:
        target = target_of(self)
        target.field.read_member(member)
        return member in target.real

    def __iter__(self) -> Iterator[Any]:
        target = target_of(self)
        if not is_starting_loop(sys._getframe(1)):  # noqa: SLF001  # as in `StateSet`
            return iter(target.refuse())  # type: ignore[no-any-return]
        iterator = SetIterator(target.real, len(target.real))
        iterator.feeds_loop = True
        if not target.field.is_fully_read:
            iterator.scan = _Scan(target.field)
        return iterator

    def __ror__(self, _other: object) -> Any:
        """Handle ``other

        proxy`` and the like by marking the run to be repeated without proxies.

        Python calls this for ``other |= self`` too, and would then leave `other` unchanged.
        """
        return target_of(self).refuse()

    __rand__ = __rsub__ = __rxor__ = __ror__


class _SetMethods(_FrozenSetMethods):
    __slots__ = ()


def _with_members(name: str, *, takes_one: bool = False) -> Callable[..., Any]:
    """Return a proxy's version of a set method such as ``add``, which records only its operands as read.

    With `takes_one`, the argument is a member. Otherwise each argument is a collection of members.
    """

    def method(proxy: Proxy, /, *args: Any) -> Any:
        target = target_of(proxy)
        operands: tuple[Any, ...] = (args,)
        if not takes_one:
            args = tuple(map(unwrapped, args))
            operands = args
        for operand in operands:
            if isinstance(operand, set | frozenset):
                operand = frozenset(original(operand))  # noqa: PLW2901  # its order does not matter here
            if type(operand) in {frozenset, list, tuple}:
                for member in operand:
                    target.field.read_member(member)
            else:
                target.field.read_all()
        result = getattr(target.real, name)(*args)
        if result is target.real:
            return proxy
        return result if result is None or result is NotImplemented else target.field.proxy(result)

    return method


for _name in ("__or__", "__sub__", "difference", "union"):
    setattr(_FrozenSetMethods, _name, _with_members(_name))
for _name in ("__ior__", "__isub__", "difference_update", "update"):
    setattr(_SetMethods, _name, _with_members(_name))
for _name in ("add", "discard", "remove"):
    setattr(_SetMethods, _name, _with_members(_name, takes_one=True))

_FrozenSetProxy = proxy_class(_FrozenSetMethods, frozenset)
_SetProxy = proxy_class(_SetMethods, set)
