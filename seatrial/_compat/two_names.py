"""A name that release 0.3 changed, and collections that find it under either spelling.

Programs of 0.3 may compare such a name with both spellings, so it equals both. It can have only one hash, so
the collections that seatrial returns translate the names that they are asked for.
"""

from collections.abc import Callable, Container, ItemsView, Iterable, Iterator, KeysView, Mapping
from collections.abc import Set as AbstractSet
from functools import cache
from importlib import import_module
from typing import Any, TypeVar

from seatrial._compat.table import PROPERTIES

C = TypeVar("C", bound=type)

OLD_PROPERTIES = {new: old for old, new in PROPERTIES.items()}
OTHER_SPELLING = OLD_PROPERTIES | PROPERTIES


class _Renamed(str):
    """The name of a rule, property or lemma. Its text and hash are those of either `old` or `new`."""

    __slots__ = ("new", "old")
    __hash__ = str.__hash__
    old: str
    new: str

    def __eq__(self, other: object) -> bool:
        return other in (self.old, new_spelling(self))

    def __ne__(self, other: object) -> bool:
        return not self == other


def _renamed(text: str, *, old: str, new: str) -> _Renamed:
    name = _Renamed(text)
    name.old = old
    name.new = new
    return name


def comparable(name: str, old: str | None = None) -> str:
    """Return today's name in a form that also equals `old`, by default the old name of such a property."""
    new = new_spelling(name)
    old = old or OLD_PROPERTIES.get(new, new)
    return name if old == new else _renamed(new, old=old, new=new)


def new_spelling(name: str) -> str:
    """Return a comparable name as today's plain string, and any other name as it is."""
    if not isinstance(name, _Renamed):
        return name
    return getattr(name, "new", str(name))  # a pickle of 0.3 has only `old`


def old_spelling(name: str) -> str:
    """Return a property's name with the text and hash of release 0.2. It still equals today's name."""
    new = new_spelling(name)
    old = OLD_PROPERTIES.get(new)
    return name if old is None else _renamed(old, old=old, new=new)


def _find(name: Any, is_present: Callable[[Any], bool]) -> Any:
    """Return the spelling of a name that is present, or else the name."""
    if isinstance(name, _Renamed):
        return next(filter(is_present, (name, name.old, new_spelling(name))), name)
    return next(filter(is_present, (name, OTHER_SPELLING.get(name, name))), name)


class ByProperty(dict[str, Any]):  # noqa: PLW1641  # unhashable, like dict
    """A dictionary in which both spellings of a name are the same key."""

    def spelling(self, name: str) -> Any:
        return _find(name, super().__contains__)

    def __getitem__(self, name: str) -> Any:
        return super().__getitem__(self.spelling(name))

    def __setitem__(self, name: str, value: Any) -> None:
        super().__setitem__(self.spelling(name), value)

    def __delitem__(self, name: str) -> None:
        super().__delitem__(self.spelling(name))

    def __contains__(self, name: Any) -> bool:
        return super().__contains__(self.spelling(name))

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Mapping):
            return NotImplemented
        return len(self) == len(other) and dict(self) == {self.spelling(name): other[name] for name in other}

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __or__(self, other: Any) -> Any:
        merged = self.copy()
        merged.update(other)
        return merged

    def get(self, name: str, default: Any = None) -> Any:
        return super().get(self.spelling(name), default)

    def pop(self, name: str, *default: Any) -> Any:
        return super().pop(self.spelling(name), *default)

    def setdefault(self, name: str, default: Any = None) -> Any:
        return super().setdefault(self.spelling(name), default)

    def update(self, *args: Any, **kwargs: Any) -> None:
        super().update({self.spelling(name): value for name, value in dict(*args, **kwargs).items()})

    def copy(self) -> "ByProperty":
        return ByProperty(self)

    def keys(self) -> Any:
        return _Keys(self)

    def items(self) -> Any:
        return _Items(self)


_COMPARISONS = ("__eq__", "__ne__", "__le__", "__lt__", "__ge__", "__gt__")
_OPERATORS = ("__and__", "__or__", "__sub__", "__xor__", "__rand__", "__ror__", "__rsub__", "__rxor__")
_METHODS = (
    "difference",
    "intersection",
    "isdisjoint",
    "issubset",
    "issuperset",
    "symmetric_difference",
    "union",
)


def _accept_either_spelling(cls: C) -> C:
    """Make the set operations of a class spell their own elements as the operands do."""

    def adapt(operation: str) -> Callable[..., Any]:
        def apply(self: Any, *operands: Iterable[Any]) -> Any:
            if operation in _COMPARISONS and not isinstance(operands[0], AbstractSet):
                return NotImplemented
            others = [set(operand) for operand in operands]
            given = set().union(*others)
            plain = frozenset if isinstance(self, frozenset) else set
            return getattr(plain(_spelled_as(given, element) for element in self), operation)(*others)

        return apply

    for operation in (*_COMPARISONS, *_OPERATORS, *_METHODS):
        if hasattr(cls, operation):
            setattr(cls, operation, adapt(operation))
    return cls


def _spelled_as(given: Container[Any], element: Any) -> Any:
    """Return a name, or a pair of a name and a value, as it occurs in `given`."""
    if isinstance(element, tuple):
        name, value = element
        return _find(name, lambda spelling: (spelling, value) in given), value
    return _find(element, given.__contains__)


@_accept_either_spelling
class _Keys(KeysView[str]):
    def __reversed__(self) -> Iterator[str]:
        return reversed(list(self))


@_accept_either_spelling
class _Items(ItemsView[str, Any]):
    def __reversed__(self) -> Iterator[tuple[str, Any]]:
        yield from reversed(list(self))


@_accept_either_spelling
class PropertyNames(frozenset[str]):
    """A set in which both spellings of a name are the same element."""

    def __contains__(self, name: Any) -> bool:
        return super().__contains__(_find(name, super().__contains__))


def name_tuple(names: Iterable[str]) -> tuple[str, ...]:
    return tuple(map(comparable, names))


def name_set(names: Iterable[str]) -> frozenset[str]:
    return PropertyNames(map(comparable, names))


def by_name(texts: Mapping[str, str]) -> Mapping[str, str]:
    return ByProperty({comparable(name): text for name, text in texts.items()})


@cache
def support_yaml() -> None:
    """Let PyYAML, which goes by exact types, write these classes as plain data."""
    yaml = import_module("yaml.representer")
    for representer in (yaml.SafeRepresenter, yaml.Representer):
        representer.add_representer(ByProperty, representer.represent_dict)
        representer.add_representer(_Renamed, lambda dumper, name: dumper.represent_str(str(name)))
