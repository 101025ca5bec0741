"""Variables of a thread that refer to a field of a shared object, directly or through an iterator.

Each process has its own snapshot, so such a variable is stored as a *loan*: a recipe that looks the field up.
That is exact if the field is never reassigned. Any other reference into a shared object is refused.
"""

from contextlib import suppress
from types import GeneratorType
from typing import Any, Never

from seatrial.core.errors import ModelError
from seatrial.objects.state.layout import layout_of
from seatrial.objects.state.reducers import DICT_ITERATORS, LIST_ITERATORS, REDUCERS, VIEWS
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.threads.cursor import Cursor
from seatrial.objects.threads.resumable import Frame

_ADAPTERS = frozenset({enumerate, zip, map, filter, *VIEWS, *DICT_ITERATORS, *LIST_ITERATORS})


class Loan:
    """Stands for a shared object's field, or an iterator over one, in the saved variables of a paused thread.

    It holds a ``__reduce__`` result that looks the object up again, whose arguments may be further instances.
    """

    def __init__(self, *recipe: Any) -> None:
        self.recipe = recipe

    def _refuse(self, *_: object) -> Never:
        raise ModelError(
            "it reads a thread's variable that refers to a shared field; read that field instead"
        )

    __eq__ = __bool__ = __iter__ = __len__ = __getitem__ = _refuse
    __hash__ = object.__hash__


class _Conversion:
    """The base class for replacing the values in a thread's variables, while preserving aliases."""

    def __init__(self) -> None:
        self._done: dict[int, tuple[Any, Any]] = {}

    def convert(self, value: Any) -> Any:
        """Return the replacement for the value of a thread's variable. Aliases get the same replacement."""
        if id(value) not in self._done:
            if type(value) is Frame:
                value.variables = {name: self.convert(item) for name, item in value.variables.items()}
            elif type(value) is Cursor:
                value.container = self.convert(value.container)
            self._done[id(value)] = value, self._replace(value)
        return self._done[id(value)][1]

    def _replace(self, value: Any) -> Any:
        raise NotImplementedError


class SharedReferenceEncoder(_Conversion):
    """After a step, replaces a thread's references to fields of shared objects with `Loan` placeholders.

    Its snapshot would otherwise hold a separate copy of the field.
    """

    def __init__(self, process: object) -> None:
        super().__init__()
        self._process = process
        self._generators: list[Any] = []

    def refuse_generators(self) -> None:
        """Raise ModelError if a converted value was a generator, which has no snapshot."""
        for generator in reversed(self._generators):
            with suppress(Exception):  # its cleanup would otherwise run outside the step
                generator.close()
        if self._generators:
            raise ModelError(
                f"the generator {self._generators[0].__name__} is kept across a yield; use a list, or "
                "replace @contextmanager with a class that has __enter__ and __exit__"
            )

    def _replace(self, value: Any) -> Any:
        cls: Any = type(value)
        generator = getattr(value, "gen", None) if cls.__module__ == "contextlib" else value
        if type(generator) is GeneratorType:
            self._generators.append(generator)
        if cls in _ADAPTERS:
            make, arguments, *state = REDUCERS.get(cls, cls.__reduce__)(value)
            lent = tuple(map(self.convert, arguments))
            if not any(type(argument) in {Loan, Cursor} for argument in lent):
                return value
            if cls not in DICT_ITERATORS:
                return Loan(make, lent, *state)
            mapping, part, direction, remaining = arguments
            return (
                self.convert(Cursor(mapping, part, len(mapping) - remaining)) if direction is iter else value
            )
        if value is None or layout_of(cls).is_hashed_by_value or id(value) in SCOPE.get().constants:
            return value
        holders, reassigned = [self._process], SCOPE.get().reassigned
        for holder in holders:  # grows by the shared objects that it reaches
            for name, item in vars(holder).items():
                if item is value and holder is not self._process and name not in reassigned[type(holder)]:
                    return Loan(getattr, (holder, name))
                members = item if isinstance(item, list | tuple) else [item]
                holders += [other for other in members if type(other) in reassigned and other not in holders]
        return value


class SharedReferenceResolver(_Conversion):
    """Before a step, replaces the `Loan` placeholders in a thread's variables with the shared fields."""

    def _replace(self, value: Any) -> Any:
        if type(value) is not Loan:
            return value
        make, arguments, *state = value.recipe
        result = make(*map(self.convert, arguments))
        if state:
            result.__setstate__(*state)
        return result
