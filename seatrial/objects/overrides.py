"""Observe whether the methods of a Python model's mutant ever run.

A wrapper would change what the analyses of the model see. Instead, the instrumented code of each method
begins with ``probe.has_run = True``, and the analyses read the original code.
"""

from collections.abc import Collection
from types import FunctionType
from weakref import finalize

from bytecode import Instr

from seatrial.core.rule import Probe
from seatrial.objects.declarations.fields import user_bases
from seatrial.objects.declarations.marks import mode_of
from seatrial.objects.inspection.origin import (
    ORIGINALS,
    is_implicitly_called,
    is_special_name,
    is_user_code,
    original_code,
)
from seatrial.objects.runtime.assembly import rewritten
from seatrial.objects.runtime.instrument import instrument
from seatrial.support.annotations import class_annotations


def observe_overrides(mutant: type, correct: Collection[type], probe: Probe) -> list[str]:
    """Attach a probe to the methods that a mutant adds to the `correct` classes, and return their names.

    The result is empty if the mutant can have an effect without a call of those, as through a field.
    """
    shared = {base for cls in correct for base in cls.__mro__}
    known = {name for base in shared for name in (*vars(base), *class_annotations(base))}
    known -= {*filter(is_special_name, known)}
    names = []
    for cls in set(user_bases(mutant)) - shared:
        for name in {*vars(cls), *class_annotations(cls)}:
            member = vars(cls).get(name)
            if functions := _functions_of(member):
                names.append(name)
                for function in functions:
                    _attach(probe, function)
            elif mode_of(cls, name) or is_implicitly_called(name, member) or name in known:
                return []
    return sorted({*names})


def _functions_of(member: object) -> list[FunctionType]:
    """Return the user's functions that a class member runs first. A thread, being compiled, has none."""
    match member:
        case property():
            return [*_functions_of(member.fget), *_functions_of(member.fset)]
        case staticmethod() | classmethod():
            return _functions_of(member.__func__)
        case FunctionType() if is_user_code(member.__code__, member.__globals__):
            return [member]
    return []


def _attach(probe: Probe, function: FunctionType) -> None:
    """Make a function set a probe when it starts, until the check ends."""
    if probe in function.__code__.co_consts:
        return
    prologue = [Instr("LOAD_CONST", True), Instr("LOAD_CONST", probe), Instr("STORE_ATTR", "has_run")]  # noqa: FBT003  # an operand

    def replace(instruction: Instr) -> list[Instr]:
        # A thread calls its helper generators, but then runs a compiled copy of their bodies.
        is_start = instruction.name == "RETURN_GENERATOR"
        is_resumed = instruction.name == "RESUME" and instruction.arg == 0
        return [*prologue * is_start, instruction, *prologue * is_resumed]

    instrument(function)
    code = rewritten(function.__code__, replace)
    ORIGINALS[id(code)] = original_code(function.__code__)
    finalize(code, ORIGINALS.pop, id(code))
    function.__code__ = code
