"""Keep a setting that one test changes in place from reaching other tests.

A fixture may run ``self.parameters["crashes"] = 2``. That changes a class attribute, which other tests share.
So each class gets its own default dictionaries, and the plugin restores all mutable settings afterwards.
"""

from collections.abc import Callable
from inspect import getattr_static
from typing import Any
from weakref import WeakKeyDictionary

from seatrial.testing.time_budget import FuzzTest


class _DictPerClass:
    """A descriptor that gives each subclass its own dictionary. An empty one inherits a base's items."""

    def __init__(self) -> None:
        self._values = WeakKeyDictionary[type, dict[str, Any]]()

    def own_items(self, owner: type) -> dict[str, Any]:
        """Return the dictionary of a class, without copying those of its bases into it."""
        return self._values.setdefault(owner, {})

    def __get__(self, instance: object, owner: type) -> dict[str, Any]:
        own = self.own_items(owner)
        if not own:
            own.update(next(filter(None, map(self._values.get, owner.__mro__)), {}))
        return own


def dict_per_class() -> Any:
    """Return a default for a dictionary setting: it starts empty, and each subclass gets its own copy."""
    return _DictPerClass()


def save_settings(cls: type[FuzzTest]) -> Callable[[], None]:
    """Copy the contents of a class's mutable settings, and return a function that restores them in place.

    Giving the test copies instead would hide what a fixture adds to the original, such as a global variable.
    """
    library_class = next(base for base in cls.__mro__ if FuzzTest in base.__bases__)
    values: list[Any] = []
    for base in cls.__mro__:
        for name in library_class.__annotations__:
            value = getattr_static(base, name, None)
            if isinstance(value, _DictPerClass):
                values.append(value.own_items(base))
            elif isinstance(value, dict | list | set):
                values.append(value)
    saved = [(value, value.copy()) for value in values]

    def restore() -> None:
        for value, contents in saved:
            if value == contents:  # it may be read-only
                continue
            value.clear()
            if isinstance(value, list):
                value.extend(contents)
            else:
                value.update(contents)

    return restore
