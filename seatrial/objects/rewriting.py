"""Edit the instructions of a code object, to observe it while it runs."""

from collections.abc import Callable, Iterable
from types import CodeType
from typing import Any

from bytecode import Bytecode, Instr

from seatrial.objects.runtime.assembly import assemble


def rewritten(code: CodeType, replace: Callable[[Instr], Iterable[Instr]]) -> CodeType:
    """Return the code with the result of `replace` in place of each instruction, at its source position."""
    # The library confuses a free variable with a comprehension's variable of the same name.
    program: Any = Bytecode.from_code(
        code.replace(co_freevars=tuple(f"{name}." for name in code.co_freevars))
    )
    items = [*program]
    program.clear()
    for item in items:
        if not isinstance(item, Instr):
            program.append(item)
            continue
        for new in replace(item):
            program.append(Instr(new.name, new.arg, location=item.location))
    return assemble(program).replace(co_freevars=code.co_freevars)
