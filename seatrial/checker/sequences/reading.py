"""Find the fields that a user's property reads, if it provably depends on no name and no order.

The analysis accepts a small part of Python: counting, comparing and quantifying over the view. Anything else,
such as an index, a helper or a function without source, may read everything.
"""

import ast
import builtins
import linecache
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from types import CodeType, FunctionType

from seatrial.core.incidents import FieldKind
from seatrial.objects.inspection.bytecode import enclosing_variables
from seatrial.objects.inspection.origin import original_code
from seatrial.support.platform import predates_process
from seatrial.support.syntax import syntax_of

Scope = dict[str, FieldKind]

_ELEMENTS = {FieldKind.PARTS: FieldKind.PART, FieldKind.VALUES: FieldKind.VALUE}
_COLLECTIONS = {element: collection for collection, element in _ELEMENTS.items()}

_RESULTS = {
    **{(name, FieldKind.VALUES): FieldKind.VALUE for name in ("sum", "any", "all", "min", "max")},
    **{(name, kind): FieldKind.VALUE for name in ("len", "bool") for kind in _ELEMENTS},
    **{(name, kind): kind for name in ("list", "tuple") for kind in _ELEMENTS},
    ("set", FieldKind.VALUES): FieldKind.VALUES,
}
"""The built-in functions whose result does not depend on the order of their argument."""


class _Unsupported(Exception):  # noqa: N818  # not an error
    """The code may depend on a name, an order, or a field that is not listed."""


def fields_read(function: object, kinds: Mapping[str, FieldKind]) -> set[str] | None:
    """Return the fields that a function of one view reads, or None if it may read more than `kinds`."""
    if not isinstance(function, FunctionType) or function.__code__.co_argcount != 1:
        return None
    code = original_code(function.__code__)
    linecache.checkcache(code.co_filename)
    module = syntax_of(code.co_filename)
    try:
        compiled = compile(module, code.co_filename, "exec", dont_inherit=True)
    except SyntaxError:
        return None
    definitions = [
        node
        for node in ast.walk(module)
        if isinstance(node, ast.FunctionDef | ast.Lambda) and node.lineno == code.co_firstlineno
    ]
    if len(definitions) != 1 or getattr(definitions[0], "name", "<lambda>") != code.co_name:
        return None
    if not _contains(compiled, code) and not _is_rewritten(definitions[0], code):
        return None
    reader = _Reader(function, kinds)
    body = definitions[0].body
    try:
        reader.block(
            body if isinstance(body, list) else [ast.Return(body)], {code.co_varnames[0]: FieldKind.PART}
        )
    except _Unsupported:
        return None
    return reader.fields


def _contains(outer: CodeType, code: CodeType) -> bool:
    inner = (constant for constant in outer.co_consts if isinstance(constant, CodeType))
    return outer == code or any(_contains(constant, code) for constant in inner)


def _is_rewritten(definition: ast.AST, code: CodeType) -> bool:
    """Return whether the code differs from its source because of pytest, and not because of an edit."""
    has_assertion = any(isinstance(node, ast.Assert) for node in ast.walk(definition))
    return has_assertion and "pytest" in sys.modules and predates_process(Path(code.co_filename))


class _Reader:
    """Infers the kind of each expression, and collects the `fields`."""

    def __init__(self, function: FunctionType, kinds: Mapping[str, FieldKind]) -> None:
        self.fields: set[str] = set()
        self._kinds = kinds
        code = function.__code__
        outer = {**vars(builtins), **function.__globals__, **enclosing_variables(function)}
        own = {*code.co_varnames, *code.co_cellvars}
        self._outer = {name: value for name, value in outer.items() if name not in own}

    def block(self, statements: Sequence[ast.stmt], scope: Scope, *, is_loop: bool = False) -> None:
        for statement in statements:
            match statement:
                case ast.Expr(ast.Constant()):
                    pass
                case ast.Assert(test):  # its message matters only once it has failed
                    self._test(test, scope)
                case ast.Return(ast.expr() as value) if not is_loop:
                    self._test(value, scope)
                case ast.Assign([ast.Name(name)], value) if not is_loop and name not in scope:
                    if isinstance(value, ast.GeneratorExp):  # it could be consumed in parts
                        raise _Unsupported
                    scope[name] = self._kind(value, scope)
                case ast.If(test, body, otherwise):
                    self._test(test, scope)
                    self.block(body, dict(scope), is_loop=is_loop)
                    self.block(otherwise, dict(scope), is_loop=is_loop)
                case ast.For(target, source, body, []):
                    self.block(body, self._bind(target, source, scope), is_loop=True)
                case _:
                    raise _Unsupported

    def _test(self, node: ast.expr, scope: Scope) -> FieldKind:
        """Check an expression of which only the truth is used."""
        for operand in node.values if isinstance(node, ast.BoolOp) else [node]:
            if self._kind(operand, scope) is FieldKind.PART:
                raise _Unsupported
        return FieldKind.VALUE

    def _values(self, nodes: Sequence[ast.expr], scope: Scope) -> FieldKind:
        if any(self._kind(node, scope) is not FieldKind.VALUE for node in nodes):
            raise _Unsupported
        return FieldKind.VALUE

    def _bind(self, target: ast.expr, source: ast.expr, scope: Scope) -> Scope:
        element = _ELEMENTS.get(self._kind(source, scope))
        if element is None or not isinstance(target, ast.Name) or target.id in scope:
            raise _Unsupported
        return {**scope, target.id: element}

    def _kind(self, node: ast.expr, scope: Scope) -> FieldKind:  # noqa: C901, PLR0911  # one return per case
        match node:
            case ast.Constant():
                return FieldKind.VALUE
            case ast.Name(name) if name in scope:
                return scope[name]
            case ast.Name(name) if type(self._outer.get(name)) in {bool, int, float, str}:
                return FieldKind.VALUE
            case ast.Attribute(owner, name) if name in self._kinds:
                if self._kind(owner, scope) is FieldKind.PART:
                    self.fields.add(name)
                    return self._kinds[name]
            case ast.UnaryOp(ast.Not(), operand):
                return self._test(operand, scope)
            case ast.BinOp(left, _, right):
                return self._values([left, right], scope)
            case ast.Compare(left, _, others):
                return self._values([left, *others], scope)
            case ast.BoolOp(_, items) | ast.Tuple(items) | ast.List(items) | ast.Set(items):
                return self._values(items, scope)
            case ast.GeneratorExp(element, loops) | ast.ListComp(element, loops):
                return self._comprehension(element, loops, scope)
            case ast.Call(ast.Name(name), [argument], []) if name in vars(builtins):
                result = _RESULTS.get((name, self._kind(argument, scope)))
                if result is not None and self._outer.get(name) is vars(builtins)[name]:
                    return result
        raise _Unsupported

    def _comprehension(
        self, element: ast.expr, loops: Sequence[ast.comprehension], scope: Scope
    ) -> FieldKind:
        for loop in loops:
            scope = self._bind(loop.target, loop.iter, scope)
            for condition in loop.ifs:
                self._test(condition, scope)
        collection = _COLLECTIONS.get(self._kind(element, scope))
        if collection is None:
            raise _Unsupported
        return collection
