"""Convert between code objects and instructions of the `bytecode` library, and validate the result.

The interpreter trusts a code object: a bad line table, jump or stack size corrupts memory instead of raising.
`bytecode` 0.19 writes columns from 128 to 255 as bytes that mark the start of an entry, so the line table is
encoded here. CPython describes the format in ``InternalDocs/code_objects.md``.
"""

import dis
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from inspect import CO_ASYNC_GENERATOR, CO_COROUTINE, CO_GENERATOR
from itertools import groupby
from types import CodeType
from typing import Any

from bytecode import Bytecode, Instr
from bytecode.instr import InstrLocation

from seatrial.core.errors import ModelError
from seatrial.objects.inspection.origin import location

Position = tuple[int | None, int | None, int | None, int | None]
"""The first and last line and column of an instruction, as in ``co_positions``."""

IS_311 = sys.version_info < (3, 12)

_NOWHERE: Position = (None, None, None, None)
_ENTRY, _LONG_FORM, _NO_LOCATION = 0x80, 14 << 3, 15 << 3
_MAX_UNITS = 8
"""The number of code units that one entry can cover."""

_HOOK_STACK = 8
"""More stack slots than any inserted instructions need. `find_problem` verifies that."""

_NEVER_FALLS_THROUGH = {
    "RETURN_VALUE", "RETURN_CONST", "RAISE_VARARGS", "RERAISE",
    "JUMP_FORWARD", "JUMP_BACKWARD", "JUMP_BACKWARD_NO_INTERRUPT",
}  # fmt: skip
_RESUMABLE = CO_GENERATOR | CO_COROUTINE | CO_ASYNC_GENERATOR


def load_constant(value: Any) -> Instr:
    return Instr("LOAD_CONST", value)


def pass_through(function: Callable[[Any], Any]) -> list[Instr]:
    """Return instructions that pass the top of the stack through a function."""
    return [load_constant(function), Instr("SWAP", 2), *call_on_stack(0)]


def call_on_stack(count: int) -> list[Instr]:
    """Return instructions that call a function with ``count + 1`` arguments on the stack.

    They use the stack layout of a method call, which is the same in all Python versions.
    """
    return [Instr("PRECALL", count), Instr("CALL", count)] if IS_311 else [Instr("CALL", count)]


def disassemble(code: CodeType) -> Bytecode:
    """Return the instructions of a code object, to be changed and given to `assemble`."""
    # The library confuses a free variable with a comprehension's variable of the same name.
    local = {*code.co_varnames, *code.co_cellvars}
    free = tuple(f"{name}.free" if name in local else name for name in code.co_freevars)
    return Bytecode.from_code(code.replace(co_freevars=free), conserve_exception_block_stackdepth=True)


def rewritten(code: CodeType, replace: Callable[[Instr], Iterable[Instr]]) -> CodeType:
    """Return the code with the result of `replace` in place of each instruction, at its source position."""
    program: Any = disassemble(code)
    items = [*program]
    program.clear()
    for item in items:
        if isinstance(item, Instr):
            program.extend(Instr(new.name, new.arg, location=item.location) for new in replace(item))
        else:
            program.append(item)
    return assemble(program, code)


def assemble(program: Bytecode, source: CodeType) -> CodeType:
    """Return the validated code for the changed instructions of `source`. Raises ModelError if it is invalid.

    The source locations of the program's instructions are overwritten.
    """
    # The library only gets line numbers, which stand for the real positions.
    numbers: dict[Position, int] = {}
    for item in program:
        if isinstance(item, Instr):
            at = item.location
            position = (at.lineno, at.end_lineno, at.col_offset, at.end_col_offset) if at else _NOWHERE
            number = numbers.setdefault(position, len(numbers) + 1)
            item.location = InstrLocation(number, number, None, None)
    # Hooks leave the stack as they find it, so the library need not analyze the control flow, which is slow.
    draft = program.to_code(stacksize=source.co_stacksize + _HOOK_STACK, compute_exception_stack_depths=False)
    by_number = {number: position for position, number in numbers.items()}
    positions = [by_number[number or 0] for number, *_ in draft.co_positions()]
    line_table = bytes(_line_table(positions, draft.co_firstlineno))
    code = draft.replace(co_linetable=line_table, co_freevars=source.co_freevars)
    if problem := find_problem(code, positions):
        raise ModelError(
            f"seatrial cannot instrument {code.co_qualname}: {problem}; report this bug, and meanwhile "
            f"split or simplify the function ({location(code)})"
        )
    return code


def _line_table(positions: Sequence[Position], previous_line: int) -> Iterator[int]:
    """Yield the bytes of a ``co_linetable`` that gives each code unit its source position.

    `previous_line` is the code's first line. All entries use CPython's long form, which fits every position.
    """
    for (line, end_line, column, end_column), run in groupby(positions):
        for remaining in range(len([*run]), 0, -_MAX_UNITS):
            length = min(remaining, _MAX_UNITS) - 1
            if line is None:
                yield _ENTRY | _NO_LOCATION | length
                continue
            delta, previous_line = line - previous_line, line
            yield _ENTRY | _LONG_FORM | length
            yield from _varint(abs(delta) << 1 | (delta < 0))
            yield from _varint((line if end_line is None else end_line) - line)
            for offset in (column, end_column):
                yield from _varint(0 if offset is None else offset + 1)


def _varint(number: int) -> Iterator[int]:
    while number >= 0x40:
        yield 0x40 | number & 0x3F
        number >>= 6
    yield number


def find_problem(code: CodeType, positions: Sequence[Position]) -> str | None:
    """Return a description of what is corrupt in a code object, or None if it is safe to run.

    `positions` are the source positions that its line table should have.
    """
    units = len(code.co_code) // 2
    # Python finds a line by the bytes that start an entry, and a position by decoding every entry.
    covered = sum((byte & 7) + 1 for byte in code.co_linetable if byte & _ENTRY)
    if covered != units or [*code.co_positions()] != [*positions]:
        return "its line table does not match its instructions"
    return _stack_problem(code)


def _stack_problem(code: CodeType) -> str | None:
    """Return a description of an inconsistent or overflowing stack on some path, or else None."""
    listing = dis.Bytecode(code)
    ops = [*listing]
    indexes = {op.offset: index for index, op in enumerate(ops)}
    # Before Python 3.13, no instruction accounts for the value that starts a generator.
    pending = [(0, int(bool(code.co_flags & _RESUMABLE) and sys.version_info < (3, 13)))]
    handlers = listing.exception_entries  # type: ignore[attr-defined]
    pending += [(entry.target, entry.depth + entry.lasti + 1) for entry in handlers]
    depths: dict[int, int] = {}
    while pending:
        offset, depth = pending.pop()
        if offset not in indexes:
            return f"no instruction is at offset {offset}"
        if not 0 <= depth <= code.co_stacksize or depths.get(offset, depth) != depth:
            return f"its stack is inconsistent at offset {offset}"
        if offset in depths:
            continue
        depths[offset], op = depth, ops[indexes[offset]]
        if (
            op.opcode in dis.hasjrel and op.opname != "END_ASYNC_FOR"
        ):  # in 3.14 it has a target, but never jumps
            pending.append((op.argval, depth + dis.stack_effect(op.opcode, op.arg, jump=True)))
        if op.opname not in _NEVER_FALLS_THROUGH:
            following = len(code.co_code) if op is ops[-1] else ops[indexes[offset] + 1].offset
            pending.append((following, depth + dis.stack_effect(op.opcode, op.arg, jump=False)))
    return None
