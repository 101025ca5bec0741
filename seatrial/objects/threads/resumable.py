"""Compile and run generator functions whose position and variables are ordinary values.

A search must copy, compare and hash a thread that is paused at a ``yield``, and Python cannot do that with a
generator. A `Resumable` therefore recompiles the function's source. `lowering` simplifies its statements,
`variables` finds the variables that are live at each ``yield``, and `rewriting` produces a plain function
that jumps to one ``yield`` and returns at the next.

For example, a thread that is paused in ``x = self.n; yield; self.n = x + 1`` is just the number of that
``yield`` and the value of ``x``. Only live variables are kept, so dead ones do not multiply the states.
"""

import __future__

import ast
import sys
from collections.abc import Mapping
from inspect import CO_VARARGS, CO_VARKEYWORDS, GEN_CREATED, getgeneratorstate
from itertools import chain
from types import CellType, CodeType, FunctionType, GeneratorType, SimpleNamespace
from typing import Any, NamedTuple

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.objects.inspection.origin import add_model_package, original_code
from seatrial.objects.state.constants import register_code
from seatrial.objects.state.reducers import runnable
from seatrial.objects.threads.cursor import cursor
from seatrial.objects.threads.lowering import Lowering
from seatrial.objects.threads.rewriting import Rewriting
from seatrial.objects.threads.syntax import (
    SCOPES,
    YIELDS,
    contains,
    generated_name,
    iterator_name,
    parse,
    template,
    thread_error,
    walk,
)
from seatrial.objects.threads.variables import live_variables

START = "start"
"""The label of the ``yield`` that is inserted at the start of a thread that does not begin with one."""

CALL = generated_name("call")
"""The variable with the `Frame` of a ``yield from`` in progress."""


class Suspension(NamedTuple):
    """The number of the ``yield`` at which a function stopped, and its variables."""

    position: int
    variables: dict[str, Any]


class YieldPoint(NamedTuple):
    """A ``yield``: its label, the text of the next statement, and its live variables."""

    label: str
    is_named: bool
    text: str
    live: tuple[str, ...]
    node: ast.Yield


class Resumable:
    """A generator function, recompiled so that it can be resumed at any ``yield`` from saved variables.

    Position 0 is its start, and position n is ``stops[n - 1]``.
    """

    def __init__(self, code: CodeType, namespace: dict[str, Any], *, is_thread: bool = False) -> None:
        tree = parse(code, namespace)
        self.delegates = contains(tree.body, ast.YieldFrom)
        if is_thread:
            _prepare_thread(code, tree, may_return=self.delegates)
            add_model_package(str(namespace.get("__name__")))
        self._namespace = namespace
        self._owner = [*code.co_qualname.replace(".<locals>", "").split(".")[-2:-1], "_"][0]
        """The name of the enclosing class, for mangling private names; "_" if there is none."""
        self.receiver = code.co_varnames[0] if code.co_argcount else generated_name("receiver")
        nested = [part for node in walk(tree.body) if isinstance(node, SCOPES) for part in ast.walk(node)]
        captured = {node.id for node in nested if isinstance(node, ast.Name)} & {*code.co_cellvars}
        self._captured = {name: generated_name(f"cell_{name}") for name in sorted(captured - {self.receiver})}
        _separate_comprehensions(tree, captured)
        lowered = Lowering().block(tree.body)
        self._iterators = sorted({iterator_name(node) for node in walk(lowered) if isinstance(node, ast.For)})
        live, rewriting = live_variables(lowered), Rewriting()
        tree.body = rewriting.block(lowered, "return")
        for node in walk(tree.body):
            if isinstance(node, YIELDS):
                forms = '`yield`, `yield "label"` or `x = yield from helper()`'
                problem = (
                    f"`{ast.unparse(ast.Expr(node))}` cannot be resumed here; write {forms} as a statement"
                )
                raise thread_error(code, problem, node)
            if isinstance(node, ast.Nonlocal) and not is_thread:
                raise thread_error(code, "a helper with yield cannot use nonlocal; return the value", node)
        draft = self._compile(code, tree, [])
        parameters = _parameters(code)
        local = {*draft.co_varnames[1:], *draft.co_cellvars, *parameters, *self._captured}
        local -= {self.receiver, generated_name("at"), generated_name("saved"), generated_name("runtime")}
        self.stops: list[YieldPoint] = []
        for node, text in rewriting.yields.items():
            name = getattr(node.value, "value", None)
            label = name or f"yield {sum(stop.label != START for stop in self.stops) + 1}"
            kept = local if "locals" in code.co_names else map(self._mangled, live[node])
            names = local.intersection(kept)
            self.stops.append(YieldPoint(label, bool(name), text, tuple(sorted(names)), node))
        names = {name for stop in self.stops for name in stop.live}
        self.variables = sorted({*names, *self._captured.values()})
        restored = names.union(parameters) - {self.receiver}
        self._code = runnable(self._compile(code, tree, sorted(restored - self._captured.keys())), namespace)

    def _mangled(self, name: str) -> str:
        is_private = name.startswith("__") and not name.endswith("__") and self._owner != "_"
        return f"_{self._owner.lstrip('_')}{name}" if is_private else name

    def _compile(self, code: CodeType, tree: ast.FunctionDef, restored: list[str]) -> CodeType:
        """Return the code of the rewritten function, with a prologue that loads the `restored` variables.

        It is compiled inside a function, for the closure, and inside a class, for private names.
        """
        lines = [
            f"def outer({', '.join((*code.co_freevars, *self._captured))}):",
            f" class _{self._owner}:",
            f"  def {tree.name}({self.receiver}, $at, $saved, $runtime):",
            *(f"   nonlocal {name}" for name in self._captured),
            *(f"   {name} = ()" for name in self._iterators),  # not saved if the loop is about to be left
            *(f"   if '{name}' in $saved: {name} = $saved.pop('{name}')" for name in restored),
            "   BODY",
        ]
        for node in walk(tree.body):
            if isinstance(node, ast.AnnAssign) and getattr(node.target, "id", None) in self._captured:
                node.simple = 0  # a nonlocal name cannot have a plain annotation
        module = ast.Module(template("\n".join(lines), tree, BODY=tree.body), [])
        flags = code.co_flags & __future__.annotations.compiler_flag
        compiled: CodeType = compile(module, code.co_filename, "exec", flags, dont_inherit=True)
        for _ in range(3):  # descend into `outer`, the class and the function
            compiled = next(part for part in compiled.co_consts if isinstance(part, CodeType))
        return compiled

    def resume(
        self, receiver: object, position: int, saved: dict[str, Any], closure: Mapping[str, CellType]
    ) -> Any:
        """Run the function from the ``yield`` numbered `position`, or from its start for 0, to the next one.

        `saved` has its local variables, `receiver` is its first argument, and `closure` has its free
        variables. Return a `Suspension` at the next ``yield``, or the function's result if it ends.
        """
        cells = {
            name: saved.pop(key, None) or (CellType(saved[name]) if name in saved else CellType())
            for name, key in self._captured.items()
        }
        result = self._function({**closure, **cells})(receiver, position, saved, _RUNTIME)
        if type(result) is not Suspension:
            return result
        position, variables = result
        live = (self.receiver, *self.stops[position - 1].live)
        kept = {name: variables[name] for name in live if name in variables}
        if cells:  # keep the cells that a surviving closure shares with this function
            variables.clear()
            saved.clear()
            cells[""] = CellType()  # an unshared cell, as the baseline for reference counts
            for name, key in self._captured.items():
                if sys.getrefcount(cells[name]) > sys.getrefcount(cells[""]):
                    kept[key] = cells[name]
        return Suspension(position, kept)

    def _function(self, cells: Mapping[str, CellType]) -> FunctionType:
        closure = tuple([cells[name] for name in self._code.co_freevars])
        return FunctionType(self._code, self._namespace, None, None, closure)

    def label(self, suspension: Suspension, *, named_only: bool = False) -> str | None:
        """Return the label of the ``yield`` at which a function is suspended.

        An explicit label in a helper that it delegates to takes precedence. With `named_only`, the result is
        None instead of a generated label such as ``"yield 2"``.
        """
        stop, call = self.stops[suspension.position - 1], suspension.variables.get(CALL)
        own = stop.label if stop.is_named or not named_only else None
        return (call and call.label(named_only=True)) or own


def _parameters(code: CodeType) -> tuple[str, ...]:
    variadic = (code.co_flags & (CO_VARARGS | CO_VARKEYWORDS)).bit_count()
    return code.co_varnames[: code.co_argcount + code.co_kwonlyargcount + variadic]


def _separate_comprehensions(tree: ast.FunctionDef, captured: set[str]) -> None:
    """Rename the comprehension variables that shadow a variable in `captured`, which closures use.

    From Python 3.12, the `bytecode` library cannot read code that has both.
    """
    for node in walk(tree.body):
        if isinstance(node, ast.ListComp | ast.SetComp | ast.DictComp):
            targets = walk(clause.target for clause in node.generators)
            shadowed = captured & {target.id for target in targets if isinstance(target, ast.Name)}
            for part in {*ast.walk(node)} - {*ast.walk(node.generators[0].iter)}:
                if isinstance(part, ast.Name) and part.id in shadowed:
                    part.id = generated_name(f"inner_{part.id}")
                elif isinstance(part, ast.arg) and part.arg in shadowed:
                    part.arg = generated_name(f"inner_{part.arg}")


def _prepare_thread(code: CodeType, tree: ast.FunctionDef, *, may_return: bool) -> None:
    """Validate the method of a thread, and make sure that it begins with a ``yield``."""
    if len(_parameters(code)) != 1:
        raise thread_error(code, "a thread takes only self; make the other parameters fields")
    for node in walk(tree.body):
        if (
            isinstance(node, ast.Return)
            and not may_return
            and ast.unparse(node) not in {"return", "return None"}
        ):
            raise thread_error(code, "nothing receives the result of a thread; store it in a field", node)
    if ast.get_docstring(tree) is not None and len(tree.body) > 1:
        del tree.body[0]
    first = tree.body[0]
    while isinstance(first, ast.While) and isinstance(first.test, ast.Constant) and first.test.value:
        first = first.body[0]
    if not (isinstance(first, ast.Expr) and isinstance(first.value, ast.Yield)):
        tree.body[:0] = template(f"yield {START!r}", tree.body[0])


_helpers: dict[int, Resumable | str] = {}
"""The compiled helpers, or the reason why there is none, by the id of their code."""


def compile_helper(code: CodeType, namespace: dict[str, Any]) -> Resumable | str:
    """Compile a generator function that a thread calls with ``yield from``, and cache the result.

    If it cannot be made resumable, return the error message instead.
    """
    if id(code) not in _helpers:
        register_code(code, namespace)
        hook = sys.getprofile()
        try:
            if isinstance(hook, FunctionType):  # the monitor would blame a step for reading the source
                sys.setprofile(None)
            _helpers[id(code)] = Resumable(code, namespace)
        except WrongUsage as error:
            _helpers[id(code)] = str(error)
        finally:
            if isinstance(hook, FunctionType):
                sys.setprofile(hook)
    return _helpers[id(code)]


class Frame:
    """Replaces a new generator in ``yield from`` with its position and variables, which can be stored."""

    def __init__(self, generator: Any) -> None:
        iter(generator)  # raises what ``yield from`` would
        if type(generator) is not GeneratorType or getgeneratorstate(generator) != GEN_CREATED:
            raise ModelError("`yield from` needs a new generator; write `yield from self.helper()`")
        frame: Any = generator.gi_frame
        self.code, self.position = original_code(generator.gi_code), 0
        compile_helper(self.code, frame.f_globals)
        self.variables: dict[str, Any] = dict(frame.f_locals)
        self.result: Any = None
        generator.close()

    def _resumable(self) -> Resumable:
        helper = _helpers[id(self.code)]
        if isinstance(helper, str):
            raise ModelError(helper)
        return helper

    def advance(self) -> bool:
        """Run to the next ``yield``. Return False, with `result` set, if the generator returns instead."""
        helper, saved = self._resumable(), self.variables
        fixed = {name: saved[name] for name in (helper.receiver, *self.code.co_freevars) if name in saved}
        closure = {
            name: CellType(fixed[name]) if name in fixed else CellType() for name in self.code.co_freevars
        }
        try:
            result = helper.resume(fixed.get(helper.receiver), self.position, saved, closure)
        except StopIteration as error:
            raise RuntimeError("generator raised StopIteration") from error
        if type(result) is not Suspension:
            self.result = result
            return False
        self.position, self.variables = result.position, fixed | result.variables
        return True

    def label(self, *, named_only: bool = False) -> str | None:
        """Return the label of the ``yield`` at which the generator is paused.

        With `named_only`, the result is None instead of a generated label such as ``"yield 2"``.
        """
        return self._resumable().label(Suspension(self.position, self.variables), named_only=named_only)


def _enter(manager: Any) -> Any:
    if not (hasattr(type(manager), "__enter__") and hasattr(type(manager), "__exit__")):
        raise TypeError(f"{type(manager).__name__!r} object does not support the context manager protocol")
    return manager.__enter__()


def _interruption() -> Any:
    """Return the class of the current exception if the model must not catch it, and otherwise ``()``.

    An example is the exception with which a failed `require` abandons the step.
    """
    cls: Any = sys.exc_info()[0]
    is_ours = cls.__module__.startswith("seatrial.") and not issubclass(cls, Exception)
    return cls if is_ours or cls in {KeyboardInterrupt, MemoryError} else ()


_RUNTIME = SimpleNamespace(
    Frame=Frame,
    Suspension=Suspension,
    chain=chain,
    cursor=cursor,
    enter=_enter,
    interruption=_interruption,
    iter=iter,
    locals=locals,
)
"""The helpers that generated code calls. It cannot use built-in names, which a model may shadow."""
