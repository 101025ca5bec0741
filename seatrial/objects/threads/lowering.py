"""Reduce a generator to plain ``yield`` statements inside ``if``, ``while``, ``for`` and the body of ``try``.

The result is still a generator with the same behaviour. What the interpreter would keep on its stack, such as
a context manager or a pending ``return``, moves into variables. In outline::

    try:                        while True:
        yield "write"               try:
    finally:            →               yield "write"
        yield "unlock"                  jump = None
                                    except BaseException as raised:
                                        jump, value = "Raise", raised
                                    break
                                yield "unlock"
                                if jump == "Raise": raise value
"""

import ast
from itertools import count
from typing import Any

from seatrial.objects.threads.syntax import SCOPES, YIELDS, contains, generated_name, summary, template, walk

_WITH = """
$manager# = MANAGER
TARGET = $runtime.enter($manager#)
$clean# = True
try:
    BODY
except BaseException as $raised:
    $clean# = False
    if not $manager#.__exit__($raised.__class__, $raised, $raised.__traceback__): raise
finally:
    if $clean#: $manager#.__exit__(None, None, None)
"""

_FINALLY = """
$jump# = $value# = None
while True:
    try:
        BODY
        $jump# = None
    except BaseException as $raised:
        $jump#, $value# = "Raise", $raised
    break
FINAL
if $jump# == "Raise": raise $value#
"""

_EVALUATED_FIRST: dict[type, str] = {
    **dict.fromkeys((ast.Expr, ast.Assign, ast.AnnAssign, ast.Return, ast.NamedExpr), "value"),
    **dict.fromkeys((ast.If, ast.While, ast.Assert, ast.IfExp), "test"),
    **dict.fromkeys((ast.Compare, ast.BinOp), "left"),
    ast.UnaryOp: "operand",
    ast.For: "iter",
}


class Lowering:
    """Rewrites the statements of one generator function so that each ``yield`` is a plain statement."""

    def __init__(self) -> None:
        self._numbers = count(1)

    def block(self, statements: list[ast.stmt]) -> list[ast.stmt]:
        """Return equivalent statements in which each ``yield`` is a statement, in simple control flow.

        A statement that cannot be rewritten is kept, and is reported later.
        """
        result: list[ast.stmt] = []
        for statement in statements:
            text = summary(statement)
            lowered = self._statement(statement) if contains([statement], YIELDS) else [statement]
            for node in walk(lowered):
                if isinstance(node, ast.stmt) and node.lineno == statement.lineno and lowered != [statement]:
                    vars(node)["summary"] = text
            result += lowered
        return result

    def _statement(self, node: Any) -> list[Any]:
        number = str(next(self._numbers))
        if replacement := _delegate(node):
            return self.block(replacement)
        if isinstance(node, ast.With):
            return self.block(_with(node, number))
        if isinstance(node, ast.Match) and (branches := _detach(node.cases, number)):
            return [*template(f"$branch{number} = None", node), node, *self.block(branches)]
        if isinstance(node, ast.Try) and contains([*node.handlers, *node.finalbody], YIELDS):
            replacement = _finally(node, number) if node.finalbody else _handlers(node, number)
            if replacement:
                return self.block(replacement)
        if isinstance(node, ast.If | ast.While | ast.For | ast.Try):
            node.body, node.orelse = self.block(node.body), self.block(node.orelse)
        return [node]


def _delegate(statement: Any) -> list[Any]:
    """Rewrite a statement that begins by evaluating ``yield from`` as a loop with a plain ``yield``.

    A ``while`` only has its test moved into its body, so the result must be rewritten again. Return the new
    statements, or an empty list for ``while ... else`` and for a statement that begins differently.
    """
    parent, attribute, node = None, "", statement
    if isinstance(node, ast.AugAssign) and isinstance(node.target, ast.Name):
        parent, attribute, node = node, "value", node.value
    while type(node) in _EVALUATED_FIRST:
        parent, attribute = node, _EVALUATED_FIRST[type(node)]
        node = getattr(node, attribute)
    if not isinstance(node, ast.YieldFrom):
        return []
    if isinstance(statement, ast.While):
        source = "while True:\n if not TEST: break\n BODY"
        return (
            [] if statement.orelse else template(source, statement, TEST=statement.test, BODY=statement.body)
        )
    setattr(parent, attribute, template("$call.result", node)[0].value)
    source = "$call = $runtime.Frame(GENERATOR)\nwhile $call.advance(): yield"
    return [*template(source, statement, GENERATOR=node.value), statement]


def _with(node: ast.With, number: str) -> list[Any]:
    """Return the ``try`` statement, and the calls around it, that are equivalent to a ``with`` statement.

    `number` makes the names of the generated variables unique.
    """
    item, *rest = node.items
    body = [ast.copy_location(ast.With(rest, node.body), node)] if rest else node.body
    target = item.optional_vars or ast.copy_location(ast.Name(generated_name("unused"), ast.Store()), node)
    return template(_WITH.replace("#", number), node, MANAGER=item.context_expr, TARGET=target, BODY=body)


def _detach(clauses: list[Any], number: str) -> list[Any]:
    """Move the bodies that yield out of ``case`` or ``except`` clauses, and return them as ``if`` branches.

    Each such clause then only records that it was chosen.
    """
    branches: list[Any] = []
    for index, clause in enumerate(clauses):
        if contains(clause.body, YIELDS):
            first = clause.body[0]
            branches = template(
                f"if $branch{number} == {index}: BODY\nelse: REST", first, BODY=clause.body, REST=branches
            )
            clause.body = template(f"$branch{number} = {index}", first)
    return branches


def _handlers(node: ast.Try, number: str) -> list[Any]:
    """Rewrite a ``try`` statement so that the handlers that yield run after it, as ``if`` branches.

    Return the new statements, or an empty list if no handler yields.
    """
    yielding = [handler for handler in node.handlers if contains(handler.body, YIELDS)]
    for handler in yielding:
        inner = {*walk(part for part in walk(handler.body) if isinstance(part, ast.ExceptHandler))}
        for part in walk(handler.body):
            if isinstance(part, ast.Raise) and part.exc is None and part not in inner:
                part.exc = template(f"$error{number}", part)[0].value
    branches = _detach(yielding, number)
    for handler in yielding:
        handler.body += template(f"{handler.name or '$unused'} = $error{number} = $raised", handler)
        handler.name = generated_name("raised")
    return branches and [*template(f"$branch{number} = $error{number} = None", node), node, *branches]


def _finally(node: ast.Try, number: str) -> list[Any]:
    """Return statements that run a ``finally`` block after its ``try`` statement instead of inside it.

    They end by repeating the ``return``, ``break``, ``continue`` or ``raise`` that left the ``try``.
    """
    final, node.finalbody = node.finalbody, []
    jumps = _Jumps(number)
    jumps.generic_visit(node)
    body = [node] if node.handlers else node.body
    result = template(_FINALLY.replace("#", number), node, BODY=body, FINAL=final)
    for kind in sorted(jumps.kinds):
        jump = f"return $value{number}" if kind == "Return" else kind.lower()
        result += template(f"if $jump{number} == '{kind}': {jump}", node)
    return result


class _Jumps(ast.NodeTransformer):
    """Rewrites each ``return``, ``break`` and ``continue`` that leaves a ``try`` body, to defer it.

    The jump is recorded in a variable, and control breaks out to the ``finally`` code. `kinds` collects the
    types of jump that were found.
    """

    def __init__(self, number: str) -> None:
        self._number = number
        self._in_loops: set[ast.AST] = set()
        self._in_finally: set[ast.AST] = set()
        self._flags = ""
        self.kinds: set[str] = set()

    def visit(self, node: Any) -> Any:
        jump, kind = f"$jump{self._number}", type(node).__name__
        if kind == "Return" or (kind in {"Break", "Continue"} and node not in self._in_loops):
            self.kinds.add(kind)
            value = getattr(node, "value", None) or ast.copy_location(ast.Constant(None), node)
            result = template(
                f"$value{self._number} = VALUE\n{self._flags}{jump} = '{kind}'\nbreak", node, VALUE=value
            )
            result[0].summary = summary(node)
            return result
        if kind in {"For", "While"}:
            self._in_loops.update(walk(node.body))
            if contains(node.body, ast.Return):
                # A flag for each loop: a loop in an inner ``finally`` can run while a jump is pending.
                flag = f"$left{self._number}_{node.lineno}"
                outer, self._flags = self._flags, f"{self._flags}{flag} = "
                self.generic_visit(node)
                self._flags = outer
                result = template(f"{flag} = None\nLOOP\nif {flag}: break", node, LOOP=[node])
                result[0].summary = result[2].summary = summary(node)
                return result
        if kind == "ExceptHandler" and self._flags:  # the exception may have cancelled a return
            node.body[:0] = template(f"{self._flags}None", node) if node not in self._in_finally else []
        if kind == "Try":
            self._in_finally.update(walk(node.finalbody))
        return node if isinstance(node, SCOPES) else self.generic_visit(node)
