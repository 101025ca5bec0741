"""Build ``[x for x in some_set if ...]`` in only one order, if `choose` is all that uses the list.

The model gets a `Proxy` of the list. If a run does anything else with it that might depend on its order, the
run is discarded, and that comprehension is tried in every order from then on.
"""

from collections.abc import Mapping
from enum import Enum
from itertools import dropwhile
from types import CodeType
from typing import Any

from seatrial.objects.inspection.instructions import Instruction, Op, instructions_of
from seatrial.objects.inspection.origin import is_process
from seatrial.objects.runtime.attempt import Attempt, DetourError, running_attempt
from seatrial.objects.runtime.proxy import Proxy, proxy_class, target_of
from seatrial.objects.runtime.sets import SetIterator, StandIn
from seatrial.objects.runtime.shortcuts import only_computes

_FUNCTIONS = frozenset({"abs", "bool", "isinstance", "len"})
_INERT = frozenset({type(None), bool, bytes, dict, float, frozenset, int, list, range, set, str, tuple})


def simple_loops(code: CodeType, namespace: Mapping[str, Any]) -> list[bool]:
    """Return for each loop whether it is the only one of a list comprehension, and has no side effect."""
    ops = instructions_of(code)
    functions = _FUNCTIONS.difference(namespace)
    found = []
    for loop in (op for op in ops if op.is_loop):
        body = [op for op in ops if loop.offset < op.offset < loop.value]
        rest = dropwhile(lambda op: op.family in {"store", "unpack"}, body)  # after the loop's target
        is_comprehension = any(op.extends_comprehension for op in body)
        only_reads = only_computes(body, code) and all(_only_reads(op, functions) for op in rest)
        found.append(is_comprehension and only_reads)
    return found


def _only_reads(op: Instruction, functions: frozenset[str]) -> bool:
    if op.kind is Op.GLOBAL and op.is_called:
        return op.value in functions
    return not (op.family in {"store", "unpack"} or op.may_iterate or isinstance(op.value, CodeType))


def watch_operand(value: object) -> object:
    """Instrumented code calls this with each value in those loops. Merely using an iterator changes it."""
    cls = type(value)
    is_inert = cls in _INERT or is_process(value) or isinstance(value, Enum | type) or _is_plain(cls)
    if not is_inert and (attempt := running_attempt()):
        for unordered in attempt.unordered_lists.values():
            unordered.open()
    return value


def _is_plain(cls: type) -> bool:
    """Return whether a class is a proxy, a set, or a dataclass that inherits from no other kind of class."""
    if issubclass(cls, Proxy) or (type(cls) is StandIn and not hasattr(cls, "__missing__")):
        return True
    return cls is not object and all("__dataclass_fields__" in vars(base) for base in cls.__mro__[:-1])


class Comprehension:
    """One of the `simple_loops`. Instrumented code calls `begin` before it, and `end` after it."""

    def __init__(self) -> None:
        self.feeds_choice = True

    def begin(self, result: list[Any], iterator: object) -> None:
        attempt = running_attempt()
        is_wanted = self.feeds_choice and attempt is not None and attempt.skips_list_orders
        if is_wanted and type(iterator) is SetIterator and iterator.skip_choice():
            assert attempt is not None
            attempt.unordered_lists = {
                **attempt.unordered_lists,
                id(result): _Unordered(self, result, attempt),
            }

    def end(self, result: list[Any]) -> Any:
        attempt = running_attempt()
        target = attempt and attempt.unordered_lists.get(id(result))
        return _Options(target) if target else result


class _Unordered:
    """A list that could have had any order."""

    def __init__(self, comprehension: Comprehension, items: list[Any], attempt: Attempt) -> None:
        self.comprehension = comprehension
        self.items = items
        self.attempt = attempt
        self.is_taken = False

    def open(self) -> list[Any]:
        self.comprehension.feeds_choice = False
        if not self.attempt.is_running:  # the run has left it in the state
            raise DetourError
        self.attempt.must_repeat = True
        return self.items


class _OptionMethods(Proxy):
    __slots__ = ()

    def __len__(self) -> int:
        return len(target_of(self).items)


_Options = proxy_class(_OptionMethods, list)


def unordered_options(options: Any) -> list[Any] | None:
    """Return the list behind the result of `Comprehension.end`, for `choose`. Otherwise, return None."""
    if type(options) is not _Options:
        return None
    target: _Unordered = target_of(options)
    target.is_taken = True
    return target.items
