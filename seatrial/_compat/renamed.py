"""Keep the released names of renamed keyword arguments, attributes and methods working."""

from collections.abc import Callable, Mapping
from functools import wraps
from types import ModuleType
from typing import Any, TypeVar

F = TypeVar("F", bound=Callable[..., Any])


def rename_members(module: ModuleType, entries: Mapping[str, Mapping[str, str]]) -> None:
    """Apply a module's entries in ``members``. Methods come first, so that aliases take old keywords."""
    for path in sorted(entries, key=lambda path: "." not in path):
        class_name, _, name = path.rpartition(".")
        owner = getattr(module, class_name) if class_name else module
        target, decorate = vars(owner)[name], renamed(**entries[path])
        if isinstance(target, staticmethod | classmethod):
            setattr(owner, name, type(target)(decorate(target.__func__)))
        else:
            setattr(owner, name, decorate(target))


def renamed(**names: str) -> Callable[[F], F]:
    """Decorate a function or class so that it accepts old names, given as ``old="new"``.

    A subclass of a decorated class may override a method under either name. Unless the class is an attrs
    record, a method may also be assigned under either name, to an instance or to a class.
    """

    def decorate(target: Any) -> Any:
        if not isinstance(target, type):
            return _accept_keywords(target, names)

        def init_subclass(cls: Any, /, **keywords: Any) -> None:
            super(target, cls).__init_subclass__(**keywords)  # type: ignore[arg-type]
            if "__attrs_attrs__" not in vars(target):
                from seatrial._compat.own_members import set_aside_helpers  # noqa: PLC0415  # start-up time

                set_aside_helpers(cls, names)
            _add_aliases(cls, names)

        for cls in _family(target):  # its module may have defined subclasses already
            _add_aliases(cls, names)
        if "__attrs_attrs__" not in vars(target):  # records are frozen, and are read too often for this
            _follow_assignments(target, names)
        target.__init_subclass__ = classmethod(init_subclass)  # type: ignore[assignment, method-assign]
        return target

    return decorate


def _family(cls: type) -> list[type]:
    """Return a class and its descendants, each once, and bases first."""
    found = {cls}.union(*map(_family, cls.__subclasses__()))
    return sorted(found, key=lambda member: len(member.__mro__))


def _add_aliases(cls: Any, names: Mapping[str, str]) -> None:
    if "__attrs_attrs__" in vars(cls):
        cls.__init__ = _accept_keywords(cls.__init__, names)
    for old, new in names.items():
        nearest = _nearest(cls, old, new)
        if old not in nearest:
            # Share the descriptor instead of forwarding: an override under the old name may call super().
            setattr(cls, old, nearest[new])
        elif new not in nearest:
            setattr(cls, new, nearest[old])
        elif nearest[old] is not nearest[new]:
            raise TypeError(f"{cls.__name__}.{old} is now called {new}; rename your own {new} to keep both")
    cls._original_aliases = {old: vars(cls)[old] for old in names if old in vars(cls)}


def _follow_assignments(cls: Any, names: Mapping[str, str]) -> None:
    """Make each new name resolve to a method that was assigned to the old one after the class was created."""
    old_names = {new: old for old, new in names.items()}

    def get_attribute(self: Any, name: str) -> Any:
        get = super(cls, self).__getattribute__
        old = old_names.get(name)
        return get(old if old and _is_assigned(self, old, name) and callable(get(old)) else name)

    cls.__getattribute__ = get_attribute


def _is_assigned(instance: object, old: str, new: str) -> bool:
    """Return whether an assignment to the old name takes precedence over the new name."""
    if old in vars(instance) or new in vars(instance):
        return new not in vars(instance)
    nearest = _nearest(type(instance), old, new)
    return old in nearest and nearest[old] is not nearest.get("_original_aliases", {}).get(old)


def _nearest(cls: type, old: str, new: str) -> Mapping[str, Any]:
    """Return the namespace of the first class in the method resolution order that has either name."""
    return next(vars(base) for base in cls.__mro__ if old in vars(base) or new in vars(base))


def _accept_keywords(function: Callable[..., Any], names: Mapping[str, str]) -> Callable[..., Any]:
    @wraps(function)
    def call(*args: Any, **kwargs: Any) -> Any:
        for old, new in names.items():
            if old in kwargs:  # takes precedence, because attrs.evolve passes the new name too
                kwargs[new] = kwargs.pop(old)
        return function(*args, **kwargs)

    vars(call)["renamed_keywords"] = names
    return call
