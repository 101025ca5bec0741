"""Find the packages that a test imports or patches itself.

This module reads the source of the test. `sys.modules` alone would also contain the imports of the other
tests in the same pytest process.
"""

import ast
import sys
from collections.abc import Collection, Iterator

from seatrial.aio.restoring.cells import package_of
from seatrial.support.syntax import syntax_of

IMPORTING_CALLS = frozenset(
    {"import_module", "importorskip", "setattr", "delattr", "patch", "dict", "multiple"}
)


def imported_by(modules: Collection[str]) -> set[str]:
    """Return the loaded packages that the source of `modules`, or of a loaded ``conftest.py``, refers to.

    A reference is an import outside ``if TYPE_CHECKING``, or a dotted name in a call such as
    ``patch("node.TIMEOUT")``.
    """
    names = [name for name in list(sys.modules) if name in modules or name.rpartition(".")[2] == "conftest"]
    trees = (syntax_of(getattr(sys.modules[name], "__file__", None)) for name in names)
    return {package_of(name) for tree in trees for name in _references(tree)} & sys.modules.keys()


def _references(node: ast.AST) -> Iterator[str]:
    match node:
        case ast.If(test=ast.Name(id="TYPE_CHECKING") | ast.Attribute(attr="TYPE_CHECKING")):
            return
        case ast.Import(names=aliases):
            yield from (alias.name for alias in aliases)
        case ast.ImportFrom(module=str(name)):
            yield name
        case ast.Call(ast.Name(called) | ast.Attribute(attr=called), [ast.Constant(value=str(name)), *_]):
            if called in IMPORTING_CALLS:
                yield name
    for child in ast.iter_child_nodes(node):
        yield from _references(child)
