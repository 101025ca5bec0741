"""Keep one copy of a field's value for many runs, and undo what each run has changed.

Copying a field before a run and interning it afterwards takes far longer than most steps do. So the contents
of each container are saved once. After a run, one pass in C shows whether each still holds the same objects,
however it was written to. Only a field that differs is interned, and is then restored from those contents.
"""

from collections import Counter, defaultdict, deque
from collections.abc import Callable, Iterable
from functools import partial
from itertools import chain
from operator import call, is_
from types import MemberDescriptorType
from typing import Any

from seatrial.objects.copying.interning import (
    Handle,
    InternedValue,
    Interner,
    NotInternableError,
    copy_of,
    is_plain_class,
)
from seatrial.objects.runtime.sets import FrozenStateSet, StateSet, UnorderedDict
from seatrial.objects.state.layout import layout_of
from seatrial.objects.state.snapshot import PLAIN

_DICTS = frozenset({dict, defaultdict, Counter, UnorderedDict})

_Reader = Callable[[], Iterable[Any]]

_END = (object(),).__iter__
"""Reads a marker for the end of a container. It shows if an item has moved to the next container."""


def _still_give(readers: list[_Reader], contents: list[Any]) -> bool:
    """Return whether some readers give the same objects as they did when they gave `contents`."""
    # Both sides have the same markers, so they differ somewhere if their lengths do.
    return all(map(is_, chain.from_iterable(map(call, readers)), contents))


def _slot_contents(instance: Any, slot: MemberDescriptorType) -> Iterable[Any]:
    try:
        return [slot.__get__(instance)]
    except AttributeError:
        return []


class LiveValue:
    """A copy of an interned value, which can tell whether it has been changed, and undo that.

    The constructor raises NotInternableError if the value has a part that cannot be watched, such as an
    iterator.

    Attributes:
        value: The copy.
        readers: Functions that iterate over what its containers hold now.
        contents: What those gave at first.
        ids: The ids of its mutable objects.
    """

    def __init__(self, interner: Interner, handle: Handle) -> None:
        self.value = copy_of(handle)
        self.readers: list[_Reader] = []
        self.ids: list[int] = []
        self._undo_log: list[Callable[[], object]] = []
        self._interner = interner
        self._watch((self.value,))
        self.contents = [*chain.from_iterable(map(call, self.readers))]

    def _watch(self, values: Iterable[Any]) -> None:
        """Add the containers within some values to `readers`, and save their contents for `undo`."""
        for value in values:
            cls = type(value)
            if cls in PLAIN or self._interner.is_constant(value):
                continue
            if cls is FrozenStateSet:
                self._watch(frozenset.__iter__(value))
                continue
            if issubclass(cls, tuple) and not cls.__dictoffset__:
                self._watch(tuple.__iter__(value))
                continue
            self.ids.append(id(value))
            if cls is list or cls is deque:
                self.readers += value.__iter__, _END
                self._undo_log += value.clear, partial(value.extend, [*value])
                self._watch(value)
            elif cls is StateSet:
                self.readers += partial(set.__iter__, value), _END
                self._undo_log.append(partial(set.__init__, value, set(value)))
                self._undo_log[-1]()  # so that its internal order is already the one after an undo
                self._watch(set.__iter__(value))
            elif cls in _DICTS:
                self._watch_dict(value)
            else:
                self._watch_instance(value)

    def _watch_dict(self, value: Any) -> None:
        keys, items = dict.keys(value), dict.values(value)
        self.readers += keys.__iter__, _END, items.__iter__, _END
        self._undo_log += partial(dict.clear, value), partial(dict.update, value, dict(dict.items(value)))
        self._watch(chain(keys, items))
        if type(value) is Counter:
            self._watch_dict(vars(value))
        elif type(value) is defaultdict:
            self._watch_slot(value, vars(defaultdict)["default_factory"])

    def _watch_instance(self, value: Any) -> None:
        if not is_plain_class(type(value)):
            raise NotInternableError
        layout = layout_of(type(value))
        for slot in layout.slots.values():
            self._watch_slot(value, slot)
        if layout.has_dict:
            self._watch([object.__getattribute__(value, "__dict__")])

    def _watch_slot(self, instance: Any, slot: MemberDescriptorType) -> None:
        saved = [*_slot_contents(instance, slot)]
        if not saved:
            raise NotInternableError
        self.readers += partial(_slot_contents, instance, slot), _END
        self._undo_log.append(partial(slot.__set__, instance, *saved))
        self._watch(saved)

    def is_intact(self) -> bool:
        """Return whether each container still holds the objects that it held at first."""
        return _still_give(self.readers, self.contents)

    def undo(self) -> None:
        """Give each container its first contents back."""
        for operation in self._undo_log:
            operation()


class LiveValues:
    """Lends the values of a process's fields to its runs, and keeps the latest `LiveValue` of each field.

    Unless `is_enabled`, each run gets a new copy. Code that is not proved pure might keep a reference to one.
    """

    def __init__(self, interner: Interner, *, is_enabled: bool) -> None:
        self._interner = interner
        self._is_enabled = is_enabled
        self._latest: dict[str, tuple[InternedValue, LiveValue]] = {}
        self._unwatchable: set[str] = set()
        self.lent: dict[str, LiveValue] = {}
        """The values that have been lent since `take_back`, by field."""
        self._readers: list[_Reader] = []
        self._contents: list[Any] = []
        self._has_copied = False

    def lend(self, field: str, interned: InternedValue) -> Any:
        """Return a copy of a mutable value, which is valid until `take_back`."""
        latest = self._latest.get(field)
        if latest is None or latest[0] is not interned:
            latest = self._create(field, interned)
        if latest is None:
            self._has_copied = True
            return copy_of(interned)
        live = self.lent[field] = latest[1]
        self._readers += live.readers
        self._contents += live.contents
        return live.value

    def _create(self, field: str, interned: InternedValue) -> tuple[InternedValue, LiveValue] | None:
        if not self._is_enabled or field in self._unwatchable:
            return None
        try:
            latest = self._latest[field] = interned, LiveValue(self._interner, interned)
        except NotInternableError:
            self._unwatchable.add(field)
            return None
        return latest

    def are_intact(self) -> bool:
        """Return whether all values that have been lent are known to be unchanged."""
        return not self._has_copied and _still_give(self._readers, self._contents)

    def is_unchanged(self, field: str, value: Any) -> bool:
        """Return whether a field's value after a run is the one that was lent, with the same contents.

        If so, its mutable objects are reserved, so that `Interner.end` notices another reference to one.
        """
        live = self.lent[field]
        if live.value is not value or not live.is_intact():
            return False
        self._interner.reserve(*live.ids)
        return True

    def take_back(self) -> None:
        """Undo any changes to the values that have been lent."""
        if self.lent:
            for live in self.lent.values():
                if not live.is_intact():
                    live.undo()
            self.lent.clear()
            self._readers, self._contents = [], []
        self._has_copied = False
