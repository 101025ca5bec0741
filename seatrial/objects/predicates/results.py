"""Decide what the result of a property means.

Two results are ambiguous. None is success if the function only asserts, and a bug if it forgot to return.
A witness may return a string because it is reached, or to say why it is not. The function's return
statements decide both, once, so the meaning does not depend on which states an engine visits first.
"""

from collections.abc import Iterator, Sequence
from enum import Enum, auto
from functools import cached_property
from inspect import isawaitable, isroutine

from seatrial.core.errors import ModelError
from seatrial.objects.inspection.bytecode import Body
from seatrial.objects.inspection.instructions import ATTRIBUTE_LOADS, JUMPS, Instruction, Op, ends_with_or
from seatrial.objects.reason import Reason

_COMPARISONS = {Op.COMPARE, Op.CONTAINS, Op.IS, Op.NOT}
_PREDICATES = {"all", "any", "bool", "isinstance", "isdisjoint", "issubset", "issuperset", "startswith"}


class _Value(Enum):
    """What is known about the value of an expression."""

    NONE = auto()
    TRUE = auto()
    FALSE = auto()
    BOOLEAN = auto()
    TEXT = auto()
    FALLBACK_TEXT = auto()  # the right side of ``condition or "text"``
    UNKNOWN = auto()


class Interpreter:
    """Decides whether the values that one property function returns mean success or failure.

    `is_condition` is true for a `sometimes` property and for an ``after=`` function.
    """

    def __init__(self, bodies: Sequence[Body], *, is_condition: bool) -> None:
        self._bodies = bodies
        self._is_condition = is_condition

    def is_satisfied(self, result: object) -> bool:
        """Return whether a result means success. Raises ModelError if it has no clear meaning."""
        if result is True or result is False:
            return result
        if result is None and self._none_is_success:
            return True
        if isinstance(result, Iterator) or isroutine(result) or isawaitable(result):
            raise ModelError(
                f"it returned a {type(result).__name__}, which is always true; call a method with (), and "
                "pass an iterator to all() or any()"
            )
        if isinstance(result, str) and result != "":  # a `Reason` is false
            return self._is_condition and not isinstance(result, Reason) and not self._text_is_failure
        if self._is_condition and (result is not None or self._returns != {_Value.NONE}):
            return bool(result)
        if type(result).__module__ == "numpy" and type(result).__name__ in {"bool", "bool_"}:
            return bool(result)
        if result is None:
            raise ModelError(
                "it returned None; return the condition as a bool on every path, or end with `return True` "
                "if it only asserts"
            )
        raise ModelError(
            f"it returned {result!r}; return True, False or a failure message, for example with bool()"
        )

    @cached_property
    def is_procedure(self) -> bool:
        """Whether the function returns only None by design, like one that checks with ``assert`` statements.

        This is false if a statement computes a condition and ignores it, such as a bare ``x == y``, since
        that suggests a missing ``return``.
        """
        return self._returns <= {_Value.NONE} and not any(map(_discards_condition, self._bodies[-1:]))

    @cached_property
    def _returns(self) -> set[_Value]:
        return {value for body in self._bodies[-1:] for _, value in _returns(body, ())}

    @cached_property
    def _text_is_failure(self) -> bool:
        """Whether a string from this `sometimes` condition means that it is false, as in ``ok or "why"``."""
        others = self._returns - {_Value.TEXT}
        has_text = _Value.TEXT in self._returns
        return _Value.FALLBACK_TEXT in others or (
            has_text and bool(others) and others <= {_Value.TRUE, _Value.BOOLEAN}
        )

    @cached_property
    def _none_is_success(self) -> bool:
        failures = {_Value.NONE, _Value.FALSE} | (set() if self._is_condition else {_Value.TEXT})
        for body in self._bodies:
            last = max(_assertion_lines(body, ()), default=None)
            # A return that may mean success must be an early exit: otherwise None is its missing else.
            if (
                last is not None
                and not _discards_condition(body)
                and all(
                    value in failures
                    or (not self._is_condition and value is not _Value.UNKNOWN and line < last)
                    for line, value in _returns(body, ())
                )
            ):
                return True
        return False


def _line(op: Instruction) -> int:
    return op.span.lineno or 0


def _is_library_assertion(body: Body, load: Instruction) -> bool:
    """Return whether an instruction loads a library's assertion, like ``assertEqual`` or ``pytest.fail``."""
    name = load.loaded
    return (name.startswith("assert") or name == "fail") and all(
        not helper.is_user_code for helper in body.resolve(load)
    )


def _helpers(body: Body, load: Instruction, callers: tuple[Body, ...]) -> list[Body]:
    return [helper for helper in body.resolve(load) if helper not in {body, *callers} and helper.is_user_code]


def _assertion_lines(body: Body, callers: tuple[Body, ...]) -> Iterator[int]:
    """Yield the lines that assert or raise, or call a helper that does so and returns nothing."""
    for index, op in enumerate(body.instructions):
        load, path = body.callee(index), (*callers, body)
        if op.kind is Op.RAISE or (load and _is_library_assertion(body, load)):
            yield _line(op)
        if load is None:
            continue
        for helper in _helpers(body, load, callers):
            returns = {value for _, value in _returns(helper, path)}
            is_procedure = returns <= {_Value.NONE} or returns == {_Value.TRUE}
            if is_procedure and any(_assertion_lines(helper, path)) and not _discards_condition(helper):
                yield _line(op)


def _discards_condition(body: Body) -> bool:
    """Return whether a statement computes a condition and ignores it, as when ``return`` is missing."""
    return any(
        body.instructions[index].kind in ATTRIBUTE_LOADS
        or _values(body, index, ()) & {_Value.BOOLEAN, _Value.FALSE}
        for index, following in enumerate(body.instructions[1:])
        if following.kind is Op.DISCARD
    )


def _returns(body: Body, callers: tuple[Body, ...]) -> Iterator[tuple[int, _Value]]:
    """Yield the line of each ``return`` in a function with each kind of value that it may return.

    `callers` are the functions that are already being analyzed, so that recursion ends.
    """
    for index, op in enumerate(body.instructions):
        if op.kind is Op.RETURN:
            yield from ((_line(op), value) for value in _incoming(body, index, callers))


def _incoming(body: Body, index: int, callers: tuple[Body, ...]) -> set[_Value]:
    """Return the kinds of value that may be on top of the stack just before the instruction at `index`."""
    ops = body.instructions
    for cleanup in ([Op.SWAP, Op.DISCARD], [Op.SWAP, Op.DISCARD, Op.DISCARD]):  # leaving a for loop
        if [op.kind for op in ops[index - len(cleanup) : index]] == cleanup:
            return _incoming(body, index - len(cleanup), callers)
    falls_through = ops[index - 1].kind not in {Op.RETURN, Op.JUMP}
    values = _values(body, index - 1, callers) if falls_through else set()
    if values == {_Value.TEXT} and ends_with_or(ops[: body.start(index - 1)]):
        values = {_Value.FALLBACK_TEXT}
    for source, op in enumerate(ops[:index]):
        if op.kind not in JUMPS or not ops[index - 1].offset < op.value <= ops[index].offset:
            continue
        if op.kind is Op.JUMP:
            values |= _incoming(body, source, callers)
        elif op.kind is Op.JUMP_IF_TRUE:
            values.add(_Value.TRUE)
        else:
            operand = source - (2 if ops[source - 1].kind is Op.COPY else 1)
            values.add(_Value.FALSE if ops[operand].kind in _COMPARISONS else _Value.UNKNOWN)
    return values


def _values(body: Body, index: int, callers: tuple[Body, ...]) -> set[_Value]:
    """Return the kinds of value, such as bool or text, of the expression that ends at instruction `index`."""
    op, load = body.instructions[index], body.callee(index)
    name = load.loaded if load else ""
    if op.kind is Op.CONSTANT:
        return {_constant(op.value)}
    if op.kind in _COMPARISONS or name in _PREDICATES:
        return {_Value.BOOLEAN}
    if load and _is_library_assertion(body, load):
        return {_Value.NONE}
    if load and (helpers := _helpers(body, load, callers)):
        return {value for helper in helpers for _, value in _returns(helper, (*callers, body))}
    is_text = op.kind is Op.FORMAT or name in {"format", "join", "repr", "str"}
    if op.kind in {Op.GLOBAL, Op.CELL}:
        is_text = _constant(body.variables.get(op.value)) is _Value.TEXT
    elif op.kind is Op.OPERATOR and op.symbol in {"+", "%"}:
        operands = index - 1, body.start(index - 1) - 1
        is_text = any(_Value.TEXT in _values(body, operand, callers) for operand in operands)
    return {_Value.TEXT if is_text else _Value.UNKNOWN}


def _constant(value: object) -> _Value:
    if value is None:
        return _Value.NONE
    if isinstance(value, str):
        return _Value.TEXT if value else _Value.FALSE
    if isinstance(value, bool):
        return _Value.TRUE if value else _Value.FALSE
    return _Value.UNKNOWN
