"""Decision trees over the columns of rows, which grow on demand and are walked for many rows at once."""

from collections.abc import Callable, Iterable, Sequence

import numpy as np

from seatrial.checker.search.compiled.arrays import Array, resized
from seatrial.objects.leaves.columns import UnsupportedError

MAX_EDGES = 1 << 26

_LEAF = -1
_COLUMN, _SIDE, _FIRST, _SIZE = range(4)
"""A node reads a column on one side of a step, and has a range of edges. `_FIRST` is a leaf's result."""

Reads = Iterable[tuple[int, int]]

Learn = Callable[[int, Sequence[list[int]]], tuple[Reads, int]]
"""Takes a root and a row for each side. Returns the side and column of each read, and a result."""


class Trees:
    """The path to a leaf has all the reads of one run, so its result holds for any row that gets there.

    A root is a node with one edge. `poll` is called before each call of `learn`.

    Attributes:
        runs: The number of those calls.
        lookups: The number of results that were asked for.
    """

    def __init__(self, learn: Learn, poll: Callable[[], None]) -> None:
        self._learn = learn
        self._poll = poll
        self.runs = 0
        self.lookups = 0
        self._nodes: Array = np.zeros((64, 4), np.int32)
        self._node_count = 1
        self._edges: Array = np.zeros(64, np.int32)
        self._edge_count = 1  # the first stays 0, for the values beyond a node's range

    def add_root(self) -> int:
        root = self._add_node(0, 0)
        self._reserve(root, 0)
        return root

    def results(self, sides: Sequence[Array], indexes: Array, roots: Array) -> Array:
        """Return the result of each root, for the row at each index in one or two `sides`."""
        rows = sides[0] if len(sides) == 1 else np.concatenate(sides)
        self.lookups += len(indexes)
        cells = rows.ravel()
        width = rows.shape[1]
        results = np.empty(len(indexes), np.int32)
        pending = np.arange(len(indexes))
        offsets = indexes.astype(np.int64) * width
        nodes = roots
        values = np.zeros(len(indexes), np.uint16)
        found = self._nodes.take(nodes, axis=0)
        while len(pending):
            children = self._children(found, values)
            if not children.all():
                for miss in _distinct_misses(nodes, values, children):
                    row = indexes[pending[miss]]
                    self._grow(int(roots[pending[miss]]), [side[row].tolist() for side in sides])
                children = self._children(self._nodes.take(nodes, axis=0), values)
            nodes = children
            found = self._nodes.take(nodes, axis=0)
            is_leaf = found[:, _COLUMN] == _LEAF
            if is_leaf.any():
                results[pending[is_leaf]] = found[is_leaf, _FIRST]
                inner = np.flatnonzero(~is_leaf)
                pending = pending[inner]
                offsets = offsets[inner]
                nodes = nodes[inner]
                found = found.take(inner, axis=0)
            positions = offsets + found[:, _COLUMN]
            if len(sides) > 1:
                positions += found[:, _SIDE] * sides[0].size
            values = cells[positions]
        return results

    def _children(self, nodes: Array, values: Array) -> Array:
        positions: Array = (nodes[:, _FIRST] + values) * (values < nodes[:, _SIZE])
        return self._edges.take(positions)

    def _grow(self, root: int, rows: Sequence[list[int]]) -> None:
        """Run the model for a row that reaches no leaf, and add the reads that its path lacks."""
        self._poll()
        self.runs += 1
        reads, result = self._learn(root, rows)
        node = root
        value = 0
        known = set()
        while child := self._child(node, value):
            node = child
            column, side, _, _ = self._nodes[node].tolist()
            known.add((side, column))
            value = rows[side][column]
        for side, column in dict.fromkeys(reads):
            if (side, column) not in known:
                node = self._attach(node, value, self._add_node(column, side))
                value = rows[side][column]
        leaf = self._attach(node, value, self._add_node(_LEAF, 0))
        self._nodes[leaf, _FIRST] = result

    def _child(self, node: int, value: int) -> int:
        is_in_range = value < self._nodes.item(node, _SIZE)
        return self._edges.item(self._nodes.item(node, _FIRST) + value) if is_in_range else 0

    def _add_node(self, column: int, side: int) -> int:
        if self._node_count == len(self._nodes):
            self._nodes = resized(self._nodes, (2 * self._node_count, 4))
        self._nodes[self._node_count] = column, side, 0, 0
        self._node_count += 1
        return self._node_count - 1

    def _attach(self, node: int, value: int, child: int) -> int:
        if value >= self._nodes.item(node, _SIZE):
            self._reserve(node, value)
        self._edges[self._nodes.item(node, _FIRST) + value] = child
        return child

    def _reserve(self, node: int, value: int) -> None:
        """Move the edges of a node to a range that includes a value."""
        _, _, old, old_size = self._nodes[node].tolist()
        first = self._edge_count
        size = 2 * value + 2
        self._edge_count += size
        if self._edge_count > MAX_EDGES:
            raise UnsupportedError
        if self._edge_count > len(self._edges):
            self._edges = resized(self._edges, (2 * self._edge_count,))
        if old_size:
            self._edges[first : first + old_size] = self._edges[old : old + old_size]
        self._nodes[node, _FIRST] = first
        self._nodes[node, _SIZE] = size


def _distinct_misses(nodes: Array, values: Array, children: Array) -> Iterable[int]:
    """Return one position for each edge that is missing."""
    misses = np.flatnonzero(children == 0)
    keys = nodes[misses].astype(np.int64) << 16 | values[misses]
    return dict(zip(keys.tolist(), misses.tolist(), strict=True)).values()
