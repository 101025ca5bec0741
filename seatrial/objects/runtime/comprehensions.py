"""Run a comprehension or a ``for`` loop over a set in only one order, if its iterations are independent.

In such a *simple loop*, an iteration has no side effect, except that it may add an item to the result of a
comprehension. An example is ``[m for m in sent if m.kind == "vote"]``. If the loop runs to its end, it does
so in every order, and only the order of its result remains open. Other orders of that result are tried only
if later code looks at it, so ``len`` and `choose` need no further run.

If the loop ends early, or has a hidden side effect, the run is discarded, and the loop is tried in every
order from then on. `seatrial.objects.runtime.shortcuts` notices those side effects.
"""

from collections.abc import Mapping
from enum import Enum
from types import CodeType
from typing import Any

from seatrial.objects.inspection.instructions import LOOP_SLOTS
from seatrial.objects.inspection.loops import ControlFlow
from seatrial.objects.runtime._orders import arranged, count_of_orders
from seatrial.objects.runtime.attempt import Attempt, NeedsSlowPathError, ordered_loops, running_attempt
from seatrial.objects.runtime.proxy import Proxy, proxy_class, target_of
from seatrial.objects.runtime.sets import SetIterator, SetMirror
from seatrial.objects.runtime.shortcuts import are_interchangeable, note_operand, only_computes


class LoopKind(Enum):
    """How a loop depends on the order of its items. A *simple* loop has independent iterations."""

    LIST = "a simple loop that builds a list"
    UNORDERED = "a simple loop that builds a set, or nothing"
    ORDERED = "any other loop"


def loop_kinds(code: CodeType, namespace: Mapping[str, Any]) -> list[LoopKind]:
    """Return how each loop in some code depends on the order of its items, in instruction order."""
    flow = ControlFlow(code)
    return [_kind(flow, index, code, namespace) for index, op in enumerate(flow.ops) if op.is_loop]


def _kind(flow: ControlFlow, index: int, code: CodeType, namespace: Mapping[str, Any]) -> LoopKind:
    loop = flow.ops[index]
    body = flow.repeated(index)
    if not all(loop.offset < op.offset < loop.value and not op.suspends for op in body):
        return LoopKind.ORDERED
    if any(op.unpacks_into_result for op in body):
        return LoopKind.ORDERED
    variables = {variable for op in body for variable in op.variables_stored}
    if not only_computes(body, code, namespace) or any(flow.outlives_turn(index, name) for name in variables):
        return LoopKind.ORDERED
    appends = [op for op in body if op.extends_ordered_result]
    if not appends:
        return LoopKind.UNORDERED
    is_only_loop = appends[0].value == LOOP_SLOTS + 1 and not any(op.is_loop for op in body)
    return LoopKind.LIST if is_only_loop and appends[0].family == "list" else LoopKind.ORDERED


class SimpleLoop:
    """The hooks that instrumented code calls around one loop whose iterations are independent.

    The code calls `begin` before the loop, if that is over a set. A list comprehension calls `begin_list` and
    `end_list` instead.
    """

    def begin_list(self, result: list[Any], iterator: SetIterator) -> None:
        """Call `begin` for a list comprehension, and mark `result` as unordered if that succeeds."""
        if attempt := self.begin(iterator):
            attempt.unordered_lists = {
                **attempt.unordered_lists,
                id(result): _Unordered(self, result, attempt),
            }

    def end_list(self, result: list[Any]) -> Any:
        """Return a comprehension's finished list, or a proxy for it if `begin_list` marked it unordered.

        Other orders of the list are tried only if the code uses that proxy in a way that depends on them.
        """
        attempt = running_attempt()
        target = attempt and attempt.unordered_lists.get(id(result))
        return _UnorderedList(target) if target and len(result) > 1 else result

    def begin(self, iterator: SetIterator) -> Attempt | None:
        """Make the loop take a set in sorted order only, instead of having the run repeated in other orders.

        Return the record of the current run if that is possible for this iterator, and otherwise None.
        """
        if self in ordered_loops:
            return None
        attempt = running_attempt()
        if attempt and attempt.skips_loop_orders and iterator.skip_choice(attempt, self):
            return attempt
        return None


def note_item(item: object) -> object:
    """Return the item that a comprehension adds to its result, and record that this iteration counts."""
    attempt = running_attempt()
    if attempt and attempt.skipped_choices:
        note_operand(item)
        if attempt.scan:
            attempt.scan.keep()
    return item


def add_member(result: Any, item: object) -> None:
    """Add an item to the result of a set comprehension, in place of the ``SET_ADD`` instruction.

    If the item equals a member that differs from it, as 1 does from True, the run is repeated in all orders.
    """
    attempt = running_attempt()
    if attempt and attempt.loops:
        note_item(item)
        result.is_from_state_ = True  # it might have been filled in any order
        if item in result:
            equal = [member for member in set.__iter__(result) if member == item]
            if not are_interchangeable([item, *equal]):  # a set keeps the first
                attempt.abandon_shortcuts()
    SetMirror.add(result, item)


class _Unordered:
    """The object behind the proxy of a list that was built from a set, and so could have any order.

    `open` puts the list into the order that the current run is to try, and returns it.
    """

    def __init__(self, loop: SimpleLoop, items: list[Any], attempt: Attempt) -> None:
        self.loop = loop
        self.items = items
        self._attempt = attempt
        self._is_arranged = False

    def open(self) -> list[Any]:
        if not self._is_arranged:
            if not self._attempt.is_running:  # the run has left it in the state
                ordered_loops.add(self.loop)
                raise NeedsSlowPathError
            self._is_arranged = True
            self.items[:] = arranged(self.items, self._attempt.choose(count_of_orders(len(self.items))))
        return self.items


class _UnorderedMethods(Proxy):
    __slots__ = ()

    def __len__(self) -> int:
        return len(target_of(self).items)


_UnorderedList = proxy_class(_UnorderedMethods, list)


def unordered_options(options: Any) -> list[Any] | None:
    """Return the items behind the proxy of a list that was built from a set, or None for any other value.

    This does not count as a use of their order, so the run is not repeated for it.
    """
    if type(options) is not _UnorderedList:
        return None
    target: _Unordered = target_of(options)
    return target.items
