"""Live-variable analysis: a variable is state only if it may be read after a ``yield``."""

import ast
from collections.abc import Sequence
from typing import NamedTuple

from seatrial.objects.threads.syntax import contains, iterator_name

Names = frozenset[str]

NONE: Names = frozenset()


class _Exits(NamedTuple):
    """The variables that are live at the target of a ``break``, of a ``continue``, and of an exception."""

    on_break: Names = NONE
    on_continue: Names = NONE
    anywhere: Names = NONE
    """Those that enclosing ``except`` and ``finally`` blocks need."""


def live_variables(body: Sequence[ast.stmt]) -> dict[ast.AST, Names]:
    """Return the variables that may be read after each ``yield``, in a body simplified by `Lowering`."""
    found: dict[ast.AST, Names] = {}
    _live_before(body, NONE, _Exits(), found)
    return found


def _live_before(  # noqa: C901, PLR0912  # one case per statement
    block: Sequence[ast.stmt], live: Names, exits: _Exits, found: dict[ast.AST, Names]
) -> Names:
    """Return the variables that are live before a block, given those that are `live` after it.

    The live variables at each ``yield`` in the block are added to `found`.
    """
    for node in reversed(block):
        live |= exits.anywhere
        match node:
            case ast.Expr(value=ast.Yield() as point):
                found[point] = found.get(point, NONE) | live
            case ast.Break():
                live = exits.on_break
            case ast.Continue():
                live = exits.on_continue
            case ast.Return():
                live = _read(node)
            case ast.Assign():
                live = live - _assigned(*node.targets) | _read(node)
            case ast.AnnAssign(value=ast.expr()):
                live = live - _assigned(node.target) | _read(node)
            case ast.FunctionDef():
                live = live - {node.name} | _read(node)
            case ast.If():
                branches = [_live_before(part, live, exits, found) for part in (node.body, node.orelse)]
                live = _read(node.test).union(*branches)
            case ast.While():
                head = _live_before(node.orelse, live, exits, found) | _read(node.test)
                for _ in range(2):  # the second pass adds what the next iteration needs
                    head |= _live_before(node.body, head, _Exits(live, head, exits.anywhere), found)
                live = head
            case ast.For():
                head = _live_before(node.orelse, live, exits, found) | _read(node.target)
                head |= {iterator_name(node)}
                for _ in range(2):
                    inner = _Exits(live, head, exits.anywhere)
                    head |= _live_before(node.body, head, inner, found) - _assigned(node.target)
                live = head - {iterator_name(node)} | _read(node.iter)
            case ast.Try() if contains([node], ast.Yield):
                final = exits.anywhere | _live_before(node.finalbody, NONE, exits, found)
                inner, handled = exits._replace(anywhere=final), final
                for handler in node.handlers:
                    handled |= _live_before(handler.body, live, inner, found) - {handler.name}
                    handled |= _read(handler.type) if handler.type else NONE
                live = _live_before(node.orelse, live, inner, found)
                live = _live_before(node.body, live, exits._replace(anywhere=handled), found)
            case _:
                live |= _read(node)
                if contains([node], ast.Break | ast.Continue):
                    live |= exits.on_break | exits.on_continue
    return live | exits.anywhere


def _read(tree: ast.AST) -> Names:
    names = {node for node in ast.walk(tree) if isinstance(node, ast.Name)}
    updated = {node.target for node in ast.walk(tree) if isinstance(node, ast.AugAssign)}
    return frozenset(node.id for node in names if node in updated or not isinstance(node.ctx, ast.Store))


def _assigned(*targets: ast.expr) -> Names:
    flat = [node for target in targets for node in getattr(target, "elts", [target])]
    return frozenset(node.id for node in flat if isinstance(node, ast.Name))
