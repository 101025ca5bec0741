"""Keep the released names of renamed keyword arguments and methods working."""

from collections.abc import Callable, Mapping
from functools import partial
from types import ModuleType
from typing import Any, TypeVar

from seatrial._compat.own_members import set_aside_helpers
from seatrial.support.former import accept_keywords, add_aliases, apply_to_family, nearest_namespace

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
    record, a method may also be assigned under either name, to an instance or to a class. A record declares
    its renamed fields itself; see `seatrial.support.former`.
    """

    def decorate(target: Any) -> Any:
        if not isinstance(target, type):
            return accept_keywords(target, names)
        if "__attrs_attrs__" in vars(target):  # records are frozen, and are read too often to watch
            apply_to_family(target, partial(add_aliases, names=names))
        else:
            apply_to_family(target, partial(_add_assignable_aliases, names=names))
            _follow_assignments(target, names)
        return target

    return decorate


def _add_assignable_aliases(cls: Any, names: Mapping[str, str]) -> None:
    set_aside_helpers(cls, names)
    add_aliases(cls, names)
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
    nearest = nearest_namespace(type(instance), old, new)
    return old in nearest and nearest[old] is not nearest.get("_original_aliases", {}).get(old)
