"""Add up the changes that runs make to a restored variable, for code that reads it after the test."""

import ast
from collections import Counter
from collections.abc import Collection, Iterable
from itertools import chain
from typing import Any

from seatrial.aio.restoring.cells import Cell, Content, content_of, is_same, pairs
from seatrial.aio.restoring.records import variable_name

_MISSING = object()


class Total:
    """Accumulates the changes that several runs make to one cell.

    Numbers under the same key are added up, items that runs append are concatenated, and sets are united. In
    most other cases, the latest value wins.

    Args:
        cell: The cell. Each run begins with its initial content.
        content: The content to which the changes are added.
        overwritten: The variables and keys that get their latest value, even if it is a number.
    """

    def __init__(self, cell: Cell, content: Content, overwritten: Collection[str]) -> None:
        self._cell = cell
        self._overwritten = overwritten
        self._entries = dict(pairs(content)) if cell.has_keys else {}
        self._items = [] if cell.has_keys else [*content]

    def content(self) -> Content:
        """Return the total as a content that can be written to the cell."""
        return self._items + content_of(self._entries)

    def add(self, content: Content) -> None:
        """Add the difference between the initial content and a later one."""
        initial = self._cell.initial
        if self._cell.has_keys:
            self._add_entries(dict(pairs(initial)), dict(pairs(content)))
        elif isinstance(self._cell.owner, set):
            self._items = [*({*self._items} - {*initial}).union(content)]
        elif is_same(content[: len(initial)], initial):
            self._items += content[len(initial) :]
        else:
            self._items = content

    def _add_entries(self, old: dict[Any, Any], new: dict[Any, Any]) -> None:
        for key in old.keys() - new.keys():
            self._entries.pop(key, None)
        name = self._cell.path.rpartition(".")[2]
        is_store = isinstance(self._cell.owner, dict) and name in self._overwritten
        for key, value in new.items():
            start = old.get(key, _MISSING)
            if value is start:
                continue
            if is_store or key in self._overwritten:
                self._entries[key] = value
            else:
                self._entries[key] = _merged(self._entries.get(key), start, value)


def _merged(total: Any, start: Any, value: Any) -> Any:
    """Return `total` combined with one run's change from `start` to `value`, or else just `value`."""
    is_new = start is _MISSING or start is None
    offset = 0 if is_new else start
    if {type(total), type(offset), type(value)} <= {int, float}:
        return total - offset + value
    if is_new and type(total) is type(value) and total is not value:
        if type(value) in {list, Counter}:
            return total + value
        if type(value) in {set, dict}:
            return total | value
    return value


def overwritten_names(statements: Iterable[ast.AST]) -> set[str]:
    """Return the variables and keys that functions set but never add to, such as the id of a leader."""
    nodes = chain.from_iterable(map(ast.walk, statements))
    functions = (node for node in nodes if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef))
    assigned: set[str] = set()
    added: set[str] = set()
    for node in chain.from_iterable(map(ast.walk, functions)):
        match node:
            case ast.AugAssign(target) | ast.Call(ast.Attribute(target, "append" | "add" | "extend")):
                added.add(_name(target))
            case ast.Assign([target], ast.BinOp() as value):
                is_sum = variable_name(target) in map(variable_name, ast.walk(value))
                (added if is_sum else assigned).add(_name(target))
            case ast.Assign(targets):
                assigned.update(map(_name, targets))
    return assigned - added


def _name(target: ast.AST) -> str:
    match target:
        case ast.Subscript(slice=ast.Constant(str(key))):
            return key
    return variable_name(target)
