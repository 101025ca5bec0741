"""Keep a member of a user's subclass whose name a later release gave to a rule or a hook.

One name then has two meanings. The member is taken out of the class, so that seatrial finds its own method,
and lookups by any other code still yield the member.
"""

import sys
from collections.abc import Iterator, Mapping
from inspect import signature
from types import CodeType, FunctionType
from typing import Any


def set_aside_helpers(cls: Any, renames: Mapping[str, str]) -> None:
    """Set aside the members of a new class that have a new name, and cannot be meant as overrides."""
    own = vars(cls)
    inherited = {name for base in cls.__mro__[1:] for name in vars(base).get("__helpers__", ())}
    for old, new in renames.items():
        if new in inherited and new in own and old not in own and not _is_monitor(own[new]):
            raise TypeError(f"{cls.__name__}.{new} is both your helper and the new name of {old}; rename it")
    helpers = {new: own[new] for old, new in renames.items() if new in own and _is_helper(cls, old, new)}
    if not helpers:
        return
    for name in helpers:
        type.__delattr__(cls, name)
    look_up = cls.__getattribute__

    def get(self: object, name: str) -> Any:
        owner = next((base for base in type(self).__mro__ if name in vars(base).get("__helpers__", ())), None)
        if owner is None or _is_seatrial_asking():
            return look_up(self, name)
        helper = vars(owner)["__helpers__"][name]
        return helper.__get__(self, type(self)) if hasattr(type(helper), "__get__") else helper

    cls.__getattribute__ = get
    cls.__helpers__ = helpers


def _is_helper(cls: Any, old: str, new: str) -> bool:
    """Return whether a class uses its member, and either that does not fit or the class has both names."""
    own = vars(cls)
    is_field = new in getattr(cls, "__annotations__", ())
    if is_field or own.get(old) is own[new]:
        return False
    others = functions({name: member for name, member in own.items() if name != new})
    is_used = any(new in names_in(function.__code__) for function in others)
    original = next(vars(base)[new] for base in reversed(cls.__mro__) if new in vars(base))
    return is_used and (old in own or not fits(own[new], original))


def _is_monitor(member: object) -> bool:
    """Return whether a member is a wrapper in a subclass that seatrial creates to observe a mutant."""
    return isinstance(member, FunctionType) and _is_seatrial(member.__globals__)


def _is_seatrial(module: Mapping[str, Any]) -> bool:
    return str(module.get("__name__")).startswith("seatrial.")


def _is_seatrial_asking() -> bool:
    frame = sys._getframe()  # noqa: SLF001  # documented
    while frame.f_back and (
        frame.f_globals.get("__package__") == __package__ or frame.f_code.co_name == "__getattribute__"
    ):
        frame = frame.f_back
    return _is_seatrial(frame.f_globals)


def fits(method: Any, rule: Any) -> bool:
    """Return whether a member of a class can take the arguments of a rule."""
    function = getattr(method, "__func__", method)
    if not isinstance(rule, FunctionType):
        return True
    if not isinstance(function, FunctionType):
        return callable(method) or type(method).__name__ == "partialmethod"
    parameters = list(signature(rule).parameters.values())
    if isinstance(method, staticmethod):
        del parameters[0]  # self
    keywords = {parameter.name: None for parameter in parameters if parameter.kind is parameter.KEYWORD_ONLY}
    try:
        signature(function).bind(*[None] * (len(parameters) - len(keywords)), **keywords)
    except TypeError:
        return False
    return True


def functions(namespace: Mapping[str, Any]) -> Iterator[FunctionType]:
    for member in namespace.values():
        function = member.fget if isinstance(member, property) else getattr(member, "__func__", member)
        while isinstance(function, FunctionType):
            yield function
            function = getattr(function, "__wrapped__", None)


def names_in(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from names_in(constant)
