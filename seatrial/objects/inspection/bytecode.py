"""Find the code of a property and the helpers it calls. Source code is not always available."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import cached_property, partial
from types import CellType, CodeType, FunctionType, MethodType, ModuleType
from typing import Any

from attrs import field, frozen

from seatrial.objects.inspection.instructions import (
    ATTRIBUTE_LOADS,
    Instruction,
    Op,
    all_instructions,
    instructions_of,
)
from seatrial.objects.inspection.origin import is_user_module, location, original_code


def layers(value: Any) -> list[FunctionType]:
    """Return the Python functions behind a callable, from the outermost decorator to the original."""
    if isinstance(value, partial):
        return layers(value.func)
    if isinstance(value, MethodType | staticmethod | classmethod):
        return layers(value.__func__)
    if isinstance(value, property):
        return layers(value.fget)
    if isinstance(value, type) or not callable(value):
        return []
    own = value if isinstance(value, FunctionType) else type(value).__call__
    wrapped = layers(getattr(value, "__dict__", {}).get("__wrapped__"))
    return [own, *wrapped] if isinstance(own, FunctionType) else wrapped


def closure_cells(function: FunctionType) -> dict[str, CellType]:
    """Return the cells in the closure of a function, by the name of their variable."""
    return dict(zip(function.__code__.co_freevars, function.__closure__ or (), strict=True))


def default_values(function: FunctionType) -> list[Any]:
    """Return the defaults of a function's positional parameters, and then of its keyword-only ones."""
    return [*(function.__defaults__ or ()), *(function.__kwdefaults__ or {}).values()]


def enclosing_variables(function: FunctionType) -> dict[str, Any]:
    """Return the values in the closure of a function, by name."""
    found = {}
    for name, cell in closure_cells(function).items():
        with suppress(ValueError):  # not assigned yet
            found[name] = cell.cell_contents
    return found


def defined_at(value: Any) -> str:
    """Return the file and line of a callable in parentheses, after a space; "" if it has no Python code."""
    return "".join(f" ({location(function.__code__)})" for function in layers(value)[-1:])


def has_assertion(function: object) -> bool:
    """Return whether a function has an assert statement, also after pytest has rewritten it."""
    ops = all_instructions(function.__code__) if isinstance(function, FunctionType) else ()
    return any(op.is_assertion for op in ops)


@frozen(slots=False)
class Body:
    """A code object prepared for static analysis, with the function whose globals and closure it uses.

    `code` is that of the function, or is nested in it. `classes` are searched for the methods that it calls.
    """

    code: CodeType
    function: Any
    classes: tuple[type, ...] = field(eq=False)

    @classmethod
    def of(cls, value: Any, classes: tuple[type, ...]) -> list["Body"]:
        """Return a `Body` for each Python function behind a callable, from the outermost decorator inward."""
        return [cls(original_code(function.__code__), function, classes) for function in layers(value)]

    @cached_property
    def instructions(self) -> list[Instruction]:
        """The instructions that affect values or control flow."""
        return [op for op in instructions_of(self.code) if op.kind is not Op.NOTHING]

    @cached_property
    def variables(self) -> dict[str, Any]:
        """The values of the global and enclosing variables that the code names, and of its defaults."""
        function, code = self.function, self.function.__code__
        found = {
            name: function.__globals__[name] for name in self.code.co_names if name in function.__globals__
        }
        found |= enclosing_variables(function)
        found |= zip(
            reversed(code.co_varnames[: code.co_argcount]),
            reversed(function.__defaults__ or ()),
            strict=False,
        )
        return found | (function.__kwdefaults__ or {})

    @property
    def is_user_code(self) -> bool:
        return is_user_module(self.function.__globals__)

    def nested(self) -> list["Body"]:
        """Return the functions and generator expressions defined directly in this code."""
        return [
            Body(code, self.function, self.classes)
            for code in self.code.co_consts
            if isinstance(code, CodeType)
        ]

    def start(self, end: int) -> int:
        """Return the index of the first instruction of the expression whose last one is at index `end`.

        The expression must have no branches.
        """
        depth = 0
        for index in range(end, -1, -1):
            depth += self.instructions[index].stack_effect
            if depth > 0:
                return index
        return 0

    def callee(self, index: int) -> Instruction | None:
        """Return the instruction that loads the function called at `index`; None if that is not a call."""
        call = self.instructions[index]
        if call.kind is not Op.CALL:
            return None
        earlier = reversed(self.instructions[:index])
        return next((op for op in earlier if op.loaded and _position(op) == _position(call)), None)

    def resolve(self, load: Instruction) -> list["Body"]:
        """Return the functions that an instruction may load. Methods are matched by name."""
        name = load.loaded
        if load.kind not in ATTRIBUTE_LOADS:
            nested = [body for body in self.nested() if body.code.co_name == name]
            return nested or Body.of(self.variables.get(name), self.classes)[-1:]
        owners: list[Any] = [*self.classes]
        for value in self.variables.values():
            cls = value if isinstance(value, type) else type(value)
            owners += [value] if isinstance(value, ModuleType) else cls.__mro__
        return [body for owner in owners for body in Body.of(vars(owner).get(name), self.classes)[-1:]]


def _position(op: Instruction) -> object:
    return op.span.lineno, op.span.col_offset


def reachable(bodies: Iterable[Body]) -> Iterator[Body]:
    """Yield some functions, their nested functions, and the user's functions that they name, transitively."""
    queue = list(bodies)
    for body in queue:
        yield body
        helpers = [helper for op in body.instructions if op.loaded for helper in body.resolve(op)]
        for helper in (*body.nested(), *helpers):
            if helper not in queue and helper.is_user_code:
                queue.append(helper)  # a work list
