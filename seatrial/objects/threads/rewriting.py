"""Rewrite a lowered generator into a function that resumes at one ``yield`` and returns at the next.

The function keeps its shape and its line numbers. `at` is the number of the ``yield`` that it is skipping to,
0 while it runs, and -1 while it suspends::

    while self.busy:      while 1 <= at <= 1 if at else self.busy:
        first()               if not at: first()
        yield                 if not at: at = -1; return Suspension(1, locals())
                              if at == 1: at = 0
        second()              if not at: second()
"""

import ast
from collections.abc import Sequence

from seatrial.objects.threads.syntax import contains, iterator_name, summary, template

_YIELD = """
if not $at:
    $at = -1
    return $runtime.Suspension({number}, $runtime.locals())
if $at == {number}: $at = 0
"""

_FOR = """
if not $at: {iterator} = $runtime.iter($runtime.cursor(ITERABLE))
for $item in $runtime.chain([0], {iterator}) if {is_inside} else () if $at else {iterator}:
    if not $at: TARGET = $item
    BODY
else: ELSE
"""

_ABANDON = """
try: pass
except $runtime.interruption():
    $at = -1
    raise
"""


class Rewriting:
    """Rewrites a generator's statements so that they skip ahead to a given ``yield``, and return at the next.

    The statements must have been simplified by `Lowering`.
    """

    def __init__(self) -> None:
        self.yields: dict[ast.Yield, str] = {}
        """Each ``yield`` in order, with the text of the statement that follows it."""

    def block(self, block: Sequence[ast.stmt], following: str) -> list[ast.stmt]:
        """Return the resumable form of some statements. `following` is the text of the one after them."""
        texts = [*map(summary, block), following][1:]
        return [new for node, text in zip(block, texts, strict=True) for new in self._statement(node, text)]

    def _statement(self, node: ast.stmt, following: str) -> list[ast.stmt]:
        match node:
            case ast.Expr(value=ast.Yield(value=None | ast.Constant(value=str() | None)) as point):
                self.yields[point] = following
                return template(_YIELD.format(number=len(self.yields)), node)
            case ast.Try() if contains([node], ast.Yield):
                node.body = self.block(node.body, [*map(summary, node.orelse + node.finalbody), following][0])
                node.orelse = self.block(node.orelse, following)
                node.handlers[:0] = template(_ABANDON, node)[0].handlers
                if node.finalbody:
                    node.finalbody = template("if not $at: BODY", node.finalbody[0], BODY=node.finalbody)
                return [node]
            case ast.If() | ast.While() | ast.For() if contains([node], ast.Yield):
                first = len(self.yields) + 1
                node.body = self.block(node.body, following if isinstance(node, ast.If) else summary(node))
                is_inside = f"{first} <= $at <= {len(self.yields)}"
                node.orelse = self.block(node.orelse, following)
                if isinstance(node, ast.For):
                    source = _FOR.format(iterator=iterator_name(node), is_inside=is_inside)
                    return template(
                        source,
                        node.iter,
                        ITERABLE=node.iter,
                        TARGET=node.target,
                        BODY=node.body,
                        ELSE=node.orelse,
                    )
                node.test = template(f"{is_inside} if $at else TEST", node.test, TEST=node.test)[0].value
                return [node]
        return template("if not $at: BODY", node, BODY=[node])
