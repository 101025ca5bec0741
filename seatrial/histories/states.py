"""Store the states of a specification, and rebuild instances from them.

Taking snapshots is most of the cost of a search. An instance that holds only numbers, strings, lists, tuples
and dicts is pickled instead, which is several times faster. Equal states may then get two numbers, which
costs only time. Different states never share one.
"""

import pickle
from collections.abc import Hashable
from io import BytesIO
from typing import Any, NoReturn

from seatrial.objects.state.layout import layout_of
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.snapshot import Freezer, Thawer


class _PlainPickler(pickle.Pickler):
    """Refuses all but the types that pickle has opcodes for. In protocol 3, sets are not among them."""

    def reducer_override(self, _value: object) -> NoReturn:
        raise pickle.PicklingError


class States:
    """Numbers the states of a specification's instances, and recreates an instance from such a number.

    The state of `initial` is number 0.
    """

    def __init__(self, initial: Any) -> None:
        self._class = type(initial)
        layout = layout_of(self._class)
        sentinels = (constant.reference.target for constant in SCOPE.get().constants.values())
        self._is_plain = (
            layout.native is object
            and not (layout.is_library or layout.hooks or layout.slots)
            and not any(type(value) in {list, tuple, dict} for value in sentinels)  # pickle would copy them
        )
        self._stored: list[Any] = []
        self._numbers: dict[Hashable, int] = {}
        self.number(initial)

    def number(self, instance: Any) -> int:
        """Return the number of an instance's current state, storing the state if it is new."""
        stored = self._pickle(instance) if self._is_plain else None
        if stored is None:
            stored = Freezer(keeps_order=True).freeze(instance, self._class.__name__)
        number = self._numbers.setdefault(stored, len(self._stored))
        if number == len(self._stored):
            self._stored.append(stored)
        return number

    def _pickle(self, instance: Any) -> bytes | None:
        file = BytesIO()
        try:
            _PlainPickler(file, 3).dump(instance.__dict__)
        except (pickle.PicklingError, AttributeError, RecursionError):
            self._is_plain = False
            return None
        return file.getvalue()

    def instance(self, number: int) -> Any:
        """Return a new instance of the specification, in the state that has this number."""
        stored = self._stored[number]
        if type(stored) is not bytes:
            return Thawer(str).thaw(stored)
        instance = object.__new__(self._class)
        object.__setattr__(instance, "__dict__", pickle.loads(stored))  # noqa: S301  # from `_pickle`
        return instance
