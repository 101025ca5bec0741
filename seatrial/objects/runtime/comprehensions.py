"""Run a comprehension or a ``for`` loop over a set in only one order, if its iterations are independent.

In such a *simple loop*, an iteration has no side effect, except that it may add an item to the result of a
comprehension, update one of its `accumulators`, call `require`, or return a constant. An example is
``[m for m in sent if m.kind == "vote"]``. If the loop runs to its end, it does so in every order, and only
the order of its result remains open. Other orders of that result are tried only if later code looks at it, so
``len`` and `choose` need no further run.

If the loop ends early, or has a hidden side effect, the run is discarded, and the loop is tried in every
order from then on. `seatrial.objects.runtime.shortcuts` notices those side effects.
"""

import sys
from collections.abc import Callable, Mapping
from types import CodeType, FrameType
from typing import Any

from attrs import define

from seatrial.objects.inspection.accumulators import find_accumulators
from seatrial.objects.inspection.instructions import LOOP_SLOTS, Op
from seatrial.objects.inspection.loops import ControlFlow
from seatrial.objects.runtime.accumulators import Recorder, container_recorder, sum_recorder
from seatrial.objects.runtime.attempt import ordered_loops, running_attempt
from seatrial.objects.runtime.results import Unordered
from seatrial.objects.runtime.sets import SetIterator
from seatrial.objects.runtime.shortcuts import is_guard, note_item, only_computes


def simple_loops(code: CodeType, namespace: Mapping[str, Any]) -> list["SimpleLoop | None"]:
    """Return a `SimpleLoop` for each loop in some code, in instruction order, or None if it is not simple."""
    flow = ControlFlow(code)
    return [_simple_loop(flow, index, namespace) for index, op in enumerate(flow.ops) if op.is_loop]


def _simple_loop(flow: ControlFlow, index: int, namespace: Mapping[str, Any]) -> "SimpleLoop | None":
    loop = flow.ops[index]
    body = flow.repeated(index)
    if any(not loop.offset < op.offset < loop.value or op.suspends or op.unpacks_into_result for op in body):
        return None
    is_only_loop = not any(op.is_loop for op in body)
    appends = [op for op in body if op.extends_ordered_result]
    # The hooks of a list or dict comprehension install no recorders.
    accumulators = find_accumulators(flow, index, namespace) if is_only_loop and not appends else []
    guards = {op.start for op in body if op.kind is Op.GLOBAL and is_guard(namespace.get(op.value))}
    allowed = guards.union(*(accumulator.starts for accumulator in accumulators))
    rest = [op for op in body if op.start not in allowed]
    variables = {variable for op in rest for variable in op.variables_stored}
    if not only_computes(rest, flow.code, namespace) or any(flow.outlives_turn(index, v) for v in variables):
        return None
    if appends and not (is_only_loop and appends[0].value == LOOP_SLOTS + 1):
        return None
    recorders = {item.name: sum_recorder if item.is_sum else container_recorder for item in accumulators}
    return SimpleLoop(recorders, bool(appends), may_return=not allowed and flow.returns_constant(index))


@define(eq=False)
class SimpleLoop:
    """The hooks that instrumented code calls around one loop whose iterations are independent.

    The code calls `begin` before the loop, if that is over a set.

    Attributes:
        recorders: For each accumulator, a function that it is passed through if `begin` succeeds. If `end`
            succeeds after the loop, it is passed through `result_of`.
        builds_result: Whether this is a list or dict comprehension, which calls `begin_result` in place of
            `begin`, and `end_result` afterwards.
        may_return: Whether the loop returns a constant. It goes on instead if `postpone_return` succeeds, and
            returns if `end` does.
    """

    recorders: Mapping[str, Callable[[Any], Recorder]]
    builds_result: bool
    may_return: bool

    def begin(self, iterator: SetIterator) -> bool:
        """Make the loop take a set in sorted order only, instead of having the run repeated in other orders.

        Return whether that is possible for this iterator.
        """
        attempt = running_attempt()
        if not (attempt and attempt.skips_loop_orders) or self in ordered_loops:
            return False
        is_simple = iterator.skip_choice(attempt, self)
        if is_simple and (self.recorders or self.may_return):
            attempt.unfinished[self._in_caller()] = bool(self.recorders)
        return is_simple

    def postpone_return(self) -> bool:
        """Return whether the loop is to run its remaining iterations before it returns.

        In another order, they come first. Running them shows that they would raise no exception.
        """
        attempt = running_attempt()
        if not (attempt and self._in_caller() in attempt.unfinished):
            return False
        note_item(None)
        attempt.unfinished[self._in_caller()] = True
        return True

    def end(self) -> bool:
        """Return whether the finished loop has left recorders in its variables, or has yet to return."""
        attempt = running_attempt()
        return bool(attempt and attempt.unfinished and attempt.unfinished.pop(self._in_caller(), False))

    def _in_caller(self) -> tuple[object, FrameType]:
        """Return this loop and the frame that has called a hook. Recursion runs a loop in several frames."""
        return self, sys._getframe(2)  # noqa: SLF001  # documented

    def result_of(self, recorder: Recorder) -> Any:
        """Return the value of an accumulator after the loop."""
        attempt = running_attempt()
        assert attempt, "`end` has found one"
        attempt.enter_loop(self)  # so that a failure counts as this loop's
        result = recorder.result(self, attempt)
        attempt.leave_loop()
        return result

    def begin_result(self, result: Any, iterator: SetIterator) -> None:
        """Call `begin` for a comprehension, and mark `result` as unordered if that succeeds."""
        if self.begin(iterator) and (attempt := running_attempt()):
            Unordered(self, result, attempt)

    def end_result(self, result: Any) -> Any:
        """Return a comprehension's result, or a proxy for it if `begin_result` marked it unordered."""
        attempt = running_attempt()
        unordered = attempt and attempt.unordered_results.get(id(result))
        return unordered.value() if unordered else result


def note_key(result: dict[Any, Any], key: object) -> None:
    """Have the run repeated in all orders if a dict comprehension that takes only one repeats a key."""
    attempt = running_attempt()
    if attempt and id(result) in attempt.unordered_results and key in result:
        attempt.abandon_shortcuts()
