"""Contracts for import-linter that also count imports by string, such as ``"seatrial.cli.audit:audit"``."""

import ast
import re
from collections.abc import Iterator
from functools import cache
from importlib.util import resolve_name
from pathlib import Path
from typing import Any

from grimp import ImportGraph
from importlinter.contracts.acyclic_siblings import AcyclicSiblingsContract
from importlinter.contracts.layers import LayersContract

ROOT = Path(__file__).parents[1]

REFERENCE = re.compile(r"(seatrial(?:\.\w+)+)(?::[\w.]*)?|(\.\w+):\w+")
"""An absolute ``module`` or ``module:name``, or a relative ``.module:name``."""


def references(source: str, package: str) -> Iterator[tuple[str, int]]:
    """Yield the module and the line of each string in `source` that is a reference, unless it is compared."""
    pending: list[ast.AST] = [ast.parse(source)]
    while pending:
        match node := pending.pop():
            case ast.Compare() | ast.Call(func=ast.Attribute(attr="startswith")):
                pass
            case ast.Constant(value=str(text)) if found := REFERENCE.fullmatch(text):
                yield resolve_name(found[1] or found[2], package), node.lineno
            case _:
                pending += ast.iter_child_nodes(node)


@cache
def _string_imports() -> list[tuple[str, str, int]]:
    found = []
    for path in (ROOT / "seatrial").rglob("*.py"):
        parts = path.relative_to(ROOT).with_suffix("").parts
        if parts[1] == "stored":  # it names modules of every layer, to translate old names
            continue
        importer, package = ".".join(parts).removesuffix(".__init__"), ".".join(parts[:-1])
        found += [(importer, *item) for item in references(path.read_text(encoding="utf-8"), package)]
    return found


def add_string_imports(graph: ImportGraph) -> ImportGraph:
    modules = graph.modules
    for importer, imported, line in _string_imports():
        if imported in modules and imported != importer:
            graph.add_import(importer=importer, imported=imported, line_number=line, line_contents=imported)
    return graph


class Layers(LayersContract):
    def check(self, graph: ImportGraph, *args: Any, **kwargs: Any) -> Any:
        return super().check(add_string_imports(graph), *args, **kwargs)


class Acyclic(AcyclicSiblingsContract):
    def check(self, graph: ImportGraph, *args: Any, **kwargs: Any) -> Any:
        return super().check(add_string_imports(graph), *args, **kwargs)
