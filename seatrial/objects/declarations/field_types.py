"""Evaluate the annotations of fields, which may be strings and may name classes that do not exist yet."""

import builtins
from collections import ChainMap
from collections.abc import Iterator, Mapping
from types import UnionType
from typing import Annotated, Any, ClassVar, Final, ForwardRef, Literal, TypeVar, Union, get_args, get_origin

T = TypeVar("T")

Durable = Annotated[T, "durable"]
"""The annotation for a field that survives a crash. Other fields are reset to their initial values.

Example:
    >>> class Server(Process):
    ...     log: Durable[list[int]] = []
"""

Scope = Mapping[str, Any]


class Undefined(type):
    """The type of placeholders for undefined names, such as those imported only for type checking."""

    def __getitem__(cls, item: Any) -> Any:
        return list[item]

    def __getattr__(cls, name: str) -> Any:
        if name.startswith("_"):
            raise AttributeError(name)
        return _LenientScope()[name]


class _LenientScope(ChainMap[str, Any]):
    def __missing__(self, name: str) -> Any:
        qualifiers = {"Durable": Durable, "ClassVar": ClassVar, "Final": Final}
        return qualifiers[name] if name in qualifiers else Undefined(name, (), {})


def resolve(hint: Any, scope: Scope) -> Any:
    """Evaluate the outermost level of an annotation. One that is not a valid expression means `Any`."""
    seen = set()
    while isinstance(hint, str | ForwardRef) and hint not in seen:
        seen.add(hint)
        text = hint if isinstance(hint, str) else hint.__forward_arg__
        names = _LenientScope(scope, vars(builtins))  # type: ignore[arg-type]  # it is only read
        try:
            hint = eval(text, {}, names)  # noqa: S307  # the model's own source
        except Exception:  # noqa: BLE001  # Python itself never evaluates it
            head, bracket, _ = text.partition("[")
            return resolve(head, scope) if bracket else Any
    origin = get_origin(hint) or hint
    if type(origin).__name__ == "TypeAliasType":
        return resolve(origin.__value__, scope)
    return hint


def layers(hint: Any, scope: Scope) -> Iterator[Any]:
    """Yield an annotation and everything that it wraps in unions, `Annotated` and `Final`."""
    hint = resolve(hint, scope)
    yield hint
    if get_origin(hint) is Annotated:  # its other arguments are metadata
        yield from layers(get_args(hint)[0], scope)
    elif _is_wrapper(hint):
        for inner in get_args(hint):
            yield from layers(inner, scope)


def _is_wrapper(hint: Any) -> bool:
    return get_origin(hint) in (Annotated, Final, Union, UnionType)


def alternatives(hint: Any, scope: Scope) -> list[Any]:
    """Return the types that an annotation allows, without unions, `Annotated` and `Final` around them."""
    return [layer for layer in layers(hint, scope) if not _is_wrapper(layer)]


def has_qualifier(hint: Any, scope: Scope, qualifier: object) -> bool:
    """Return whether an annotation is marked with `ClassVar` or `Final`."""
    return any((get_origin(layer) or layer) is qualifier for layer in layers(hint, scope))


def is_durable(hint: Any, scope: Scope) -> bool:
    """Return whether an annotation marks its whole field as `Durable`."""
    return any("durable" in getattr(layer, "__metadata__", ()) for layer in layers(hint, scope))


def mentions_durable(hint: Any, scope: Scope, enclosing: tuple[Any, ...] = ()) -> bool:
    """Return whether `Durable` occurs anywhere in an annotation, which may be recursive."""
    return is_durable(hint, scope) or any(
        mentions_durable(argument, scope, (*enclosing, option))
        for option in alternatives(hint, scope)
        if get_origin(option) is not Literal and option not in enclosing
        for argument in get_args(option)
    )
