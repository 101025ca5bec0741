"""Keep the old names of renamed rules working, including overrides: ignoring one would be a false pass.

The model calls a rule by its new name, as a plain method. So whichever class defines a rule under one name
is given the other name too, when the class is created or the attribute is assigned. Both names then resolve
to the same class in every method resolution order, also through ``super()``. Only a metaclass sees
assignments to a class, so a protocol with renamed rules declares `RenamedRules` as its own.

An instance's own overrides get both names once it is constructed. Later ones need a check at each lookup,
which only a user's class without slots, or with a ``__getattribute__``, pays for.
"""

import sys
from collections.abc import Callable, Mapping
from functools import wraps
from inspect import Signature, signature
from types import FunctionType, MemberDescriptorType, MethodType
from typing import Any, Protocol

from seatrial._compat.own_members import fits, functions, names_in, set_aside_helpers
from seatrial._compat.table import RULES

_ProtocolMeta: Any = type(Protocol)


class RenamedRules(_ProtocolMeta):  # type: ignore[misc]  # the base is private, and has no stub
    """The metaclass of a protocol with renamed rules.

    It derives from the metaclass of `typing.Protocol` and `abc.ABC`, so that such classes remain usable as
    mixins, but it behaves like `type`.
    """

    __renamed_rules__: Mapping[str, str]
    """New names by old name, for the rules that this class has."""

    __instancecheck__ = type.__instancecheck__
    __subclasscheck__ = type.__subclasscheck__

    def __new__(cls, name: str, bases: tuple[type, ...], namespace: dict[str, Any], **keywords: Any) -> Any:
        caller = sys._getframe(1).f_globals.get("__name__")  # noqa: SLF001  # `type` would take this module
        namespace = {"__module__": caller} | {str(key): value for key, value in namespace.items()}
        is_abstract = any(hasattr(base, "_abc_impl") for base in bases)
        return (super().__new__ if is_abstract else type.__new__)(cls, name, bases, namespace, **keywords)

    def __init__(cls, *arguments: Any, **keywords: Any) -> None:
        super().__init__(*arguments, **keywords)
        type.__setattr__(cls, "__renamed_rules__", _renamed_rules(cls))
        if not _is_ours(cls):
            set_aside_helpers(cls, cls.__renamed_rules__)
        _pair_names(cls)
        if any(not isinstance(base, RenamedRules) and not _is_ours(base) for base in cls.__mro__[:-1]):
            _watch_mixins(cls)
        _watch_instances(cls)

    def __call__(cls, /, *args: Any, **kwargs: Any) -> Any:
        """Create an instance, and give both names to the rules that it overrides itself."""
        instance = type.__call__(cls, *args, **kwargs)
        if cls.__dictoffset__ and (own := vars(instance)):
            renames = cls.__renamed_rules__
            own.update({renames[old]: own[old] for old in own if old in renames})
        return instance

    @property
    def __signature__(cls: Any) -> Signature:
        """The signature of the constructor, which `__call__` would hide from `inspect`."""
        return signature(MethodType(cls.__init__, cls))

    def __setattr__(cls, name: str, value: object) -> None:
        for spelling in _spellings(cls, name):
            type.__setattr__(cls, spelling, value)

    def __delattr__(cls, name: str) -> None:
        type.__delattr__(cls, name)
        for spelling in vars(cls).keys() & _spellings(cls, name):
            type.__delattr__(cls, spelling)


def _is_ours(cls: type) -> bool:
    """Return whether a class is part of seatrial. Those that it creates at run time copy a user's module."""
    return str(cls.__module__).startswith("seatrial.")


def _renamed_rules(cls: Any) -> dict[str, str]:
    """Select the entries for the rules that a class inherits. Those of other variants are free names."""
    owners = [base for base in cls.__mro__ if _is_ours(base)]
    defined = {name for owner in owners for name in vars(owner)}
    tables = (RULES.get(owner.__module__, {}).get(owner.__name__, {}) for owner in owners)
    return {old: new for table in tables for old, new in table.items() if new in defined}


def _spellings(cls: RenamedRules, name: str) -> tuple[str, ...]:
    renames = cls.__renamed_rules__
    return next((pair for pair in renames.items() if name in pair), (name,))


def _pair_names(protocol: RenamedRules) -> None:
    """Give both names to each class of a protocol that has one of them."""
    renames = protocol.__renamed_rules__
    for cls in protocol.__mro__[:-1]:
        own = vars(cls)
        for old in own.keys() & renames.keys():
            if isinstance(own[old], MemberDescriptorType):  # a field in a slot, which replaces its default
                type.__setattr__(cls, renames[old], own[old])
        unpaired = {old: new for old, new in renames.items() if not _is_paired(own, old, new)}
        if unpaired and not _is_ours(cls):
            _refuse_helpers(cls, protocol, unpaired)
        for old, new in unpaired.items():
            given, missing = (old, new) if old in own else (new, old)
            is_watched = isinstance(cls, RenamedRules) or isinstance(own[given], property)
            type.__setattr__(cls, missing, own[given] if is_watched else _forwarder(cls, given, missing))


def _is_paired(own: Mapping[str, Any], old: str, new: str) -> bool:
    if type(own.get(old)).__module__ in {"attr._make", "dataclasses"}:
        return True  # the declaration of a field; a copy would declare a second one
    members = [own[name] for name in (old, new) if name in own]
    return not members or any(map(_is_forwarder, members)) or (len(members) == 2 and own[old] is own[new])


def _is_forwarder(member: object) -> bool:
    return isinstance(member, FunctionType) and member.__code__ is _FORWARDER


def _forwarder(mixin: Any, given: str, missing: str) -> Callable[..., Any]:
    """Return a method that calls a mixin's other name. It looks that up, as it may be reassigned."""

    def forward(self: object, /, *args: Any, **kwargs: Any) -> Any:
        if given not in vars(mixin):
            return getattr(super(mixin, self), missing)(*args, **kwargs)
        method = vars(mixin)[given]
        bound = method.__get__(self, type(self)) if hasattr(type(method), "__get__") else method
        return bound(*args, **kwargs)

    original = vars(mixin).get(given)
    return wraps(original)(forward) if isinstance(original, FunctionType) else forward


_FORWARDER = _forwarder(object, "", "").__code__


def _watch_mixins(protocol: Any) -> None:
    """Pair the names again for each instance, in case a mixin has gained a rule since."""
    create = protocol.__new__
    if getattr(create, "watches_mixins", False):
        return

    def new(cls: Any, /, *args: Any, **kwargs: Any) -> Any:
        if _members_of_mixins(cls) != vars(cls).get("__paired__"):  # models create instances often
            _pair_names(cls)
            cls.__paired__ = _members_of_mixins(cls)
        return create(cls) if create is object.__new__ else create(cls, *args, **kwargs)

    vars(new)["watches_mixins"] = True
    protocol.__new__ = staticmethod(new)


def _watch_instances(protocol: Any) -> None:
    """Check lookups, if an instance can have something else under a rule's old name than its class has."""
    if vars(protocol).get("__getattribute__") is _prefer_assigned:
        del protocol.__getattribute__  # attrs has copied the class to add slots
    protocol.__old_rules__ = {new: old for old, new in protocol.__renamed_rules__.items()}
    lookups = (vars(base).get("__getattribute__") for base in protocol.__mro__[:-1])
    if custom := next((lookup for lookup in lookups if lookup not in {None, _prefer_assigned}), None):
        _watch_lookups(protocol, custom)
    elif protocol.__dictoffset__ and not _is_ours(protocol):
        protocol.__getattribute__ = _prefer_assigned


def _prefer_assigned(rules: Any, name: str) -> Any:
    """Look up an attribute. A rule that was assigned to the instance under its old name takes precedence."""
    old = type(rules).__old_rules__.get(name)
    is_assigned = old and old in object.__getattribute__(rules, "__dict__")
    return object.__getattribute__(rules, old if is_assigned else name)


def _watch_lookups(protocol: Any, look_up: Callable[[object, str], Any]) -> None:
    """Make a rule's new name yield whatever an instance has put in place of its old name."""
    old_names = protocol.__old_rules__
    if getattr(look_up, "old_names", None) == old_names:
        protocol.__getattribute__ = look_up
        return

    def get(self: object, name: str) -> Any:
        if old := old_names.get(name):
            value, inherited = look_up(self, old), getattr(type(self), old, None)
            if getattr(value, "__func__", value) is not getattr(inherited, "__func__", inherited):
                return value
        return look_up(self, name)

    vars(get)["old_names"] = old_names
    protocol.__getattribute__ = get


def _members_of_mixins(protocol: type) -> list[int]:
    mixins = (base for base in protocol.__mro__[:-1] if not isinstance(base, RenamedRules))
    return [id(member) for mixin in mixins for member in vars(mixin).values()]


def _refuse_helpers(cls: type, protocol: RenamedRules, unpaired: Mapping[str, str]) -> None:
    """Raise TypeError if a user's class has a member of its own under the new name of a rule.

    Such a member does not fit the rule; or the class calls it, and either uses old names or names its
    parameters differently.
    """
    own = vars(cls)
    for old, new in unpaired.items():
        if new not in own:
            continue
        owner = next(base for base in reversed(protocol.__mro__) if new in vars(base) and base is not cls)
        expected, actual = _parameters(vars(owner)[new]), _parameters(own[new])
        others = functions({name: member for name, member in own.items() if name != new})
        used = {name for function in others for name in names_in(function.__code__)}
        has_old_names = not protocol.__renamed_rules__.keys().isdisjoint({*used, *unpaired.keys() & own})
        if old in own or not fits(own[new], vars(owner)[new]):
            is_helper = True
        else:
            is_helper = new in used and (has_old_names or actual != expected)
        if is_helper:
            raise TypeError(
                f"{cls.__name__}.{new} would override the rule {old}, which is now called {new}. If it is "
                f"your own, rename it; to override the rule, define {new}({', '.join(['self', *expected])}) "
                "and use no old names in the class"
            )


def _parameters(method: Any) -> list[str]:
    function = getattr(method, "__func__", method)
    names = list(signature(function).parameters) if isinstance(function, FunctionType) else []
    return names if isinstance(method, staticmethod) else names[1:]
