"""Record what a simple loop does to its *accumulators*: local variables that it updates but never reads.

In ``for pod in pods: total += pod.cpu``, no iteration can see what another has added, and the sum of integers
is the same in every order. While such a loop runs, the variable holds a `Recorder`, which supports only the
updates whose order cannot matter. Any other use raises an exception. The run is then discarded, and the loop
is tried in every order from then on.
"""

from collections import Counter, defaultdict
from typing import Any, NoReturn, Self

from seatrial.objects.runtime.attempt import Attempt, NeedsSlowPathError
from seatrial.objects.runtime.results import Unordered
from seatrial.objects.runtime.sets import SetMirror, cannot_collide, has_stable_hash, mirror
from seatrial.objects.runtime.shortcuts import add_member, are_interchangeable, note_item


class Recorder:
    """Stands in for the value of an accumulator during its loop."""

    def __init__(self, value: Any) -> None:
        self.value = value

    def _refuse(self, *_: object) -> NoReturn:
        raise NeedsSlowPathError

    # After a break the variable still holds the recorder, and ``while total:`` would never end.
    __bool__ = __eq__ = __hash__ = _refuse

    def result(self, _loop: object, _attempt: Attempt) -> Any:
        """Return the value that the variable has after the loop."""
        return self.value


class _Sum(Recorder):
    def __iadd__(self, term: int) -> Self:
        self.value += _integer(note_item(term))
        return self

    def __isub__(self, term: int) -> Self:
        self.value -= _integer(note_item(term))
        return self


class _List(Recorder):
    def append(self, item: object) -> None:
        self.value.append(note_item(item))

    def result(self, loop: object, attempt: Attempt) -> Any:
        return Unordered(loop, self.value, attempt).value()


class _Set(Recorder):
    def add(self, item: object) -> None:
        add_member(mirror(self.value, refresh=False), item)

    def result(self, _loop: object, _attempt: Attempt) -> Any:
        members = [*set.__iter__(self.value)]
        if members and all(map(has_stable_hash, members)) and not cannot_collide(members):
            raise NeedsSlowPathError  # only filling it in other orders shows which orders it can have
        return self.value


class _Dict(Recorder):
    """Allows ``d[key] += number``, ``d[key] = value`` once for each key, and ``in`` if no key is added."""

    def __init__(self, value: Any) -> None:
        super().__init__(value)
        self._size = len(value)
        self._written: dict[Any, Any] = {}
        self._is_tested = False

    def __contains__(self, key: object) -> bool:
        self._is_tested = True
        return note_item(key) in self.value  # another member may add that key

    def __getitem__(self, key: object) -> _Sum:
        return _Sum(_integer(self.value[key]))

    def __setitem__(self, key: object, value: object) -> None:
        is_sum = type(value) is _Sum
        if key in self._written and not (is_sum and are_interchangeable([key, self._written[key]])):
            raise NeedsSlowPathError  # a dict keeps the first key and the last value
        self._written[key] = key
        self.value[key] = value.value if type(value) is _Sum else note_item(value)

    def result(self, loop: object, attempt: Attempt) -> Any:
        added = len(self.value) - self._size
        if (added and self._is_tested) or (added > 1 and self._size):
            raise NeedsSlowPathError
        return Unordered(loop, self.value, attempt).value() if added > 1 else self.value


def _integer(value: Any) -> Any:
    if type(value) is not int and type(value) is not bool:  # a sum of floats or strings depends on the order
        raise NeedsSlowPathError
    return value


def sum_recorder(value: object) -> Recorder:
    """Return the `Recorder` for a variable that is updated with ``+=``. It must be an integer."""
    return _Sum(_integer(value))


def container_recorder(value: Any) -> Recorder:
    """Return the `Recorder` for a dict, a set or an empty list, to which nothing else refers."""
    cls = type(value)
    if cls is dict or cls is Counter or (cls is defaultdict and value.default_factory is int):
        return _Dict(value)
    if cls is set or cls is SetMirror:
        return _Set(value)
    if cls is not list or value:
        raise NeedsSlowPathError
    return _List(value)
