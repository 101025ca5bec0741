"""Build ``[x for x in some_set if ...]`` in only one order, if `choose` is all that uses the list.

The model gets a `Proxy` of the list. If a run does anything else with it that might depend on its order, the
run is discarded, and that comprehension is tried in every order from then on.
"""

from itertools import pairwise
from types import CodeType
from typing import Any

from seatrial.objects.inspection.instructions import Instruction, Op, instructions_of
from seatrial.objects.runtime.attempt import Attempt, DetourError, running_attempt
from seatrial.objects.runtime.proxy import Proxy, proxy_class, target_of
from seatrial.objects.runtime.sets import SetIterator
from seatrial.objects.runtime.shortcuts import only_computes

_FUNCTIONS = frozenset({"abs", "bool", "isinstance", "len"})


def simple_loops(code: CodeType) -> list[bool]:
    """Return for each loop whether it is the only one of a list comprehension, and has no side effect."""
    ops = instructions_of(code)
    found = []
    for loop in (op for op in ops if op.is_loop):
        body = [op for op in ops if loop.offset < op.offset < loop.value]
        is_comprehension = any(op.extends_comprehension for op in body)
        found.append(is_comprehension and _only_reads(body, code))
    return found


def _only_reads(body: list[Instruction], code: CodeType) -> bool:
    """Return whether some instructions assign only the loop's variables, and advance no iterator."""
    for op, following in pairwise(body):
        is_walrus = op.kind is Op.COPY and following.family == "store"
        is_other_call = op.kind is Op.GLOBAL and op.is_called and op.value not in _FUNCTIONS
        if is_walrus or is_other_call or op.may_iterate or isinstance(op.value, CodeType):
            return False
    return only_computes(body, code)


def watch_membership(container: object) -> object:
    """Instrumented code calls this with the right side of each ``in`` in those loops, which may iterate."""
    if hasattr(type(container), "__next__") and (attempt := running_attempt()):
        for unordered in attempt.unordered_lists.values():
            unordered.open()
    return container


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
    lists = target.attempt.unordered_lists
    target.attempt.unordered_lists = {key: other for key, other in lists.items() if other is not target}
    return target.items
