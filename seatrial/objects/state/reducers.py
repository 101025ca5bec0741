"""``__reduce__`` functions for built-in objects that `copy` rejects, or would detach from their container."""

import weakref
from collections import OrderedDict, deque
from collections.abc import Callable
from gc import get_referents
from itertools import islice
from operator import length_hint
from types import CodeType, FunctionType, MappingProxyType, MethodType
from typing import Any

from seatrial.core.errors import ModelError
from seatrial.objects.inspection.origin import is_user_code, original_code
from seatrial.objects.state.constants import globals_of, register_code
from seatrial.objects.state.layout import layout_of
from seatrial.objects.state.locks import LOCK_REDUCERS
from seatrial.objects.state.values import Named

Recipe = tuple[Any, ...]
"""A result of ``__reduce__``."""

REBUILT: set[int] = set()
"""The ids of the instrumented code objects from `runnable`. Their closures are part of the state."""

_PARTS = ("keys", "values", "items")
VIEWS = {type(getattr(cls(), part)()): part for cls in (dict, OrderedDict) for part in _PARTS}
"""The method that returns each type of dict view."""

_DIRECTIONS: tuple[Any, ...] = (iter, reversed)
DICT_ITERATORS = {
    type(direction(getattr({}, part)())): (part, direction) for part in _PARTS for direction in _DIRECTIONS
}
LIST_ITERATORS = {type(direction([])) for direction in _DIRECTIONS}


def dict_behind(value: object) -> Any:
    """Return the dict of a view or an iterator; None if the iterator is exhausted."""
    return next((referent for referent in get_referents(value) if isinstance(referent, dict)), None)


def view(mapping: Any, part: str) -> Any:
    """Return the ``keys``, ``values`` or ``items`` view of a dict, as named by `part`, ignoring overrides."""
    return getattr(OrderedDict if isinstance(mapping, OrderedDict) else dict, part)(mapping)


def dict_iterator(mapping: Any, part: str, direction: Any, remaining: int) -> Any:
    """Return an iterator over a dict that is advanced until `remaining` items are left.

    `part` is "keys", "values" or "items", and `direction` is `iter` or `reversed`.
    """
    iterator = direction(getattr(dict, part)(mapping))
    deque(islice(iterator, len(mapping) - remaining), maxlen=0)
    return iterator


def list_iterator(items: list[Any], direction: Any, index: int) -> Any:
    """Return an iterator over a list that is positioned at `index`, even if the list has shrunk below that.

    `direction` is `iter` or `reversed`.
    """
    length = len(items)
    list.extend(items, [None] * (index + 1 - length))
    iterator: Any = list.__iter__(items) if direction is iter else list.__reversed__(items)
    iterator.__setstate__(index)
    list.__delitem__(items, slice(length, None))
    return iterator


def runnable(code: CodeType, namespace: dict[str, Any]) -> CodeType:
    """Return a model's code with its bytecode instrumented, and a library's code unchanged.

    Functions are normally instrumented when they are first called. One that is rebuilt from a snapshot in
    each step would be found too late.
    """
    from seatrial.objects.runtime.instrument import instrument_code  # noqa: PLC0415  # slow to import

    if is_user_code(code, namespace):
        code = instrument_code(code, namespace)
        REBUILT.add(id(code))
    return code


def function(code: CodeType, cells: Any, defaults: Any, keywords: Any) -> FunctionType:
    """Rebuild a lambda or a nested function from its code, its closure cells and its default arguments."""
    rebuilt = FunctionType(runnable(code, globals_of(code)), globals_of(code), None, defaults, cells)
    rebuilt.__kwdefaults__ = dict(keywords)
    return rebuilt


def _reduce_dict_iterator(iterator: Any) -> Recipe:
    mapping = dict_behind(iterator)
    if mapping is None:
        return iter, ((),)
    try:
        remaining = len(iterator.__reduce__()[1][0])  # the recipe is (iter, (remaining items,))
    except RuntimeError:
        remaining = -1
    if remaining != length_hint(iterator):
        raise ModelError(
            "a dict's keys change while an iterator over it is kept; iterate over list(...) of it"
        )
    return dict_iterator, (mapping, *DICT_ITERATORS[type(iterator)], remaining)


def _reduce_list_iterator(iterator: Any) -> Recipe:
    direction, (items,), *index = iterator.__reduce__()
    return (list_iterator, (items, direction, *index)) if index else (iter, ((),))


def _reduce_function(value: FunctionType) -> Recipe:
    code = original_code(value.__code__)
    register_code(code, value.__globals__)
    keywords = tuple((value.__kwdefaults__ or {}).items())
    return function, (code, value.__closure__, value.__defaults__, keywords), vars(value)


def _reduce_method(method: MethodType) -> Recipe:
    owner, name = method.__self__, method.__name__
    found = getattr(owner if isinstance(owner, type) else type(owner), name, None)
    if found is method.__func__ or found == method:
        return getattr, (owner, name)
    return MethodType, (method.__func__, owner)  # private, overridden or renamed


def weak_reference(target: object) -> Any:
    """Rebuild a weak reference, which is dead if `target` is None."""
    return weakref.ref(set() if target is None else target)


def _reduce_weak_reference(reference: Any) -> Recipe:
    target = reference()
    is_value = not isinstance(target, Named | None) and layout_of(type(target)).is_hashed_by_value
    if reference.__callback__ or is_value:
        raise ModelError(
            "weak containers, and weak references with a callback or to a hashable value, are not supported; "
            "use a set, a dict or a normal reference"
        )
    return weak_reference, (target,)


def _refuse_iterator(iterator: object) -> Recipe:
    raise ModelError(
        f"a {type(iterator).__name__} is kept between steps; iterate over list(...) or sorted(...)"
    )


REDUCERS: dict[type, Callable[[Any], Recipe]] = {
    **LOCK_REDUCERS,
    weakref.ref: _reduce_weak_reference,
    FunctionType: _reduce_function,
    MethodType: _reduce_method,
    MappingProxyType: lambda proxy: (MappingProxyType, tuple(get_referents(proxy))),
    **dict.fromkeys(VIEWS, lambda value: (view, (dict_behind(value), VIEWS[type(value)]))),
    **dict.fromkeys(DICT_ITERATORS, _reduce_dict_iterator),
    **dict.fromkeys(LIST_ITERATORS, _reduce_list_iterator),
    # A copy of one of these would not notice that its container has changed.
    **{type(iter(cls())): _refuse_iterator for cls in (set, deque, OrderedDict)},
    type(reversed(deque[None]())): _refuse_iterator,
}
