"""Keep the released names of renamed keyword arguments, attributes and methods working."""

from collections.abc import Callable, Mapping
from functools import wraps
from typing import Any, TypeVar

F = TypeVar("F", bound=Callable[..., Any])


def renamed(**names: str) -> Callable[[F], F]:
    """Decorate a function or class so that it accepts old names, given as ``old="new"``.

    A subclass of a decorated class may override a method under either name.
    """

    def decorate(target: Any) -> Any:
        if not isinstance(target, type):
            return _accept_keywords(target, names)

        def init_subclass(cls: Any, /, **keywords: Any) -> None:
            super(target, cls).__init_subclass__(**keywords)  # type: ignore[arg-type]
            _add_aliases(cls, names)

        _add_aliases(target, names)
        target.__init_subclass__ = classmethod(init_subclass)  # type: ignore[assignment, method-assign]
        return target

    return decorate


def _add_aliases(cls: Any, names: Mapping[str, str]) -> None:
    if "__attrs_attrs__" in vars(cls):
        cls.__init__ = _accept_keywords(cls.__init__, names)
    for old, new in names.items():
        nearest = next(vars(base) for base in cls.__mro__ if old in vars(base) or new in vars(base))
        if old not in nearest:
            # Share the descriptor instead of forwarding: an override under the old name may call super().
            setattr(cls, old, nearest[new])
        elif new not in nearest:
            setattr(cls, new, nearest[old])
        elif nearest[old] is not nearest[new]:
            raise TypeError(f"{cls.__name__}.{old} is now called {new}; rename your own {new} to keep both")


def _accept_keywords(function: Callable[..., Any], names: Mapping[str, str]) -> Callable[..., Any]:
    @wraps(function)
    def call(*args: Any, **kwargs: Any) -> Any:
        for old, new in names.items():
            if old in kwargs:  # takes precedence, because attrs.evolve passes the new name too
                kwargs[new] = kwargs.pop(old)
        return function(*args, **kwargs)

    vars(call)["renamed_keywords"] = names
    return call
