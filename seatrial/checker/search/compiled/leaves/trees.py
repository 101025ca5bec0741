"""Memoize steps and properties in decision trees over the columns of rows.

A deterministic function gives the same result for all rows that agree in the columns that it reads. Which
columns it reads can depend on their values, so the memo is a tree. An inner node names a column, and has an
edge for each value seen there. A leaf of the tree holds a result. A row that finds no edge makes the model
run once, and the reads of that run extend the tree. NumPy walks the trees for many rows at once.

For example, ``x > 0 and y > 0`` gives a node for x. Its edge for 0 leads straight to a result, which serves
every value of y. Its edge for 1 leads to a node for y.

The invariant is that the path to a result includes every read of the run that produced it.

A *large set* is a field that is stored as one bit for each member. A node that reads one branches on the
members in its mask. For a *scan*, which is a loop over the set, the mask lacks the members that some run has
skipped. Another row would skip them too, provided that the path to the node has everything that the run read
up to the end of its scan. So if a run reads more, the node is replaced by a deeper one.
"""

from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence

import numpy as np
from attrs import Factory, define

from seatrial.checker.search.compiled.arrays import Array, resized
from seatrial.objects.copying.sets import SetRead
from seatrial.objects.leaves.columns import ColumnRead, UnsupportedError
from seatrial.objects.leaves.large_sets import LargeSet, from_halves

MAX_EDGES = 1 << 26

_LEAF = -1
_SET = -1
"""The `_SIZE` of a node that reads a large set."""
_COLUMN, _SIDE, _FIRST, _SIZE = range(4)
"""The columns of `Trees._nodes`.

An inner node reads `_COLUMN` of the row on `_SIDE`, and has `_SIZE` edges from index `_FIRST` on. In a leaf,
`_COLUMN` is `_LEAF`, and `_FIRST` is the result.
"""

Reads = Iterable[tuple[int, ColumnRead]]

Learn = Callable[[int, Sequence[list[int]]], tuple[Reads, int]]
"""Takes a root and a row for each side. Returns the side and column of each read, and a result."""


@define
class _SetNode:
    """The edges of a node that reads a large set, keyed by which of the members in `mask` the set has."""

    large: LargeSet
    mask: int
    name: Hashable
    children: dict[int, int] = Factory(dict)


def _name_of(side_and_read: tuple[int, ColumnRead]) -> Hashable:
    """Return a key that identifies a read across runs. It omits the mask of a scan, which varies."""
    side, read = side_and_read
    return side, (read._replace(mask=0) if isinstance(read, SetRead) and read.scan else read)


class Trees:
    """Decision trees that memoize integer functions of rows by the columns that they read.

    Each function has a root from `add_root`. Its argument has one row, or two *sides*: the rows before and
    after a step. On a miss, `learn` runs the function. `poll` is called before that, and may raise an
    exception to give up. `sets` has the large sets by column.

    Attributes:
        runs: The number of calls of `learn`.
        lookups: The number of results that were asked for.
    """

    def __init__(self, learn: Learn, poll: Callable[[], None], sets: Mapping[int, LargeSet]) -> None:
        self._sets = sets
        self._set_nodes: dict[int, _SetNode] = {}
        self._learn = learn
        self._poll = poll
        self.runs = 0
        self.lookups = 0
        self._nodes: Array = np.zeros((64, 4), np.int32)
        self._node_count = 1
        self._edges: Array = np.zeros(64, np.int32)
        self._edge_count = 1  # the first stays 0, for the values beyond a node's range

    def add_root(self) -> int:
        """Create an empty tree, and return its root, which is a node with one edge."""
        root = self._add_node(0, 0)
        self._reserve(root, 0)
        return root

    def results(self, sides: Sequence[Array], indexes: Array, roots: Array) -> Array:
        """Return an array whose item ``i`` is the result of the tree ``roots[i]`` for row ``indexes[i]``.

        `sides` has one array of rows, or two for the states before and after steps. The trees grow as needed.
        """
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
            children = self._children(nodes, found, values)
            if not children.all():
                for miss in _distinct_misses(nodes, values, children):
                    if not self._child(int(nodes[miss]), int(values[miss])):  # a mask may have shrunk
                        row = indexes[pending[miss]]
                        self._grow(int(roots[pending[miss]]), [side[row].tolist() for side in sides])
                children = self._children(nodes, self._nodes.take(nodes, axis=0), values)
                if self._sets:  # a row starts again if its node was replaced
                    children[children == 0] = self._edges[self._nodes[roots[pending[children == 0]], _FIRST]]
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
            if self._sets:
                at_sets = np.flatnonzero(found[:, _SIZE] == _SET)
                values = values.astype(np.int64)
                values[at_sets] = from_halves(values[at_sets], cells[positions[at_sets] + 1].astype(np.int64))
        return results

    def _children(self, nodes: Array, found: Array, values: Array) -> Array:
        """Return each node's child for its item in `values`, or 0. `found` has their rows of `_nodes`."""
        children: Array = self._edges.take((found[:, _FIRST] + values) * (values < found[:, _SIZE]))
        if self._sets:
            at_sets = np.flatnonzero(found[:, _SIZE] == _SET)
            set_nodes = map(self._set_nodes.__getitem__, nodes[at_sets].tolist())
            children[at_sets] = [
                node.children.get(node.large.masks[number] & node.mask, 0)
                for node, number in zip(set_nodes, values[at_sets].tolist(), strict=True)
            ]
        return children

    def _grow(self, root: int, rows: Sequence[list[int]]) -> None:
        """Run the function of `root` on a row that has no result yet, and extend the tree to cover it."""
        if self._sets and self._reaches_leaf(root, rows):  # the row was at a node that has been replaced
            return
        self._poll()
        self.runs += 1
        reads, result = self._learn(root, rows)
        lacking = {_name_of(read) if self._sets else read: read for read in reads}
        node = root
        value = 0
        while child := self._child(node, value):
            column, side, _, size = self._nodes[child].tolist()
            if column == _LEAF:  # with the masks that this run has narrowed, the row is like an earlier one
                return
            if size != _SET:
                lacking.pop((side, column), None)
                value = rows[side][column]
            elif self._narrow(self._set_nodes[child], lacking):
                value = self._value(child, rows)
            else:
                break
            node = child
        for name, (side, read) in lacking.items():
            if isinstance(read, int):
                node = self._attach(node, value, self._add_node(read, side))
                value = rows[side][read]
            else:
                node = self._attach(node, value, self._add_set_node(side, read, name))
                value = self._value(node, rows)
        leaf = self._attach(node, value, self._add_node(_LEAF, 0))
        self._nodes[leaf, _FIRST] = result

    def _narrow(self, node: _SetNode, lacking: dict[Hashable, tuple[int, ColumnRead]]) -> bool:
        """Match a set node against `lacking`, the reads of a run that its path does not have yet.

        If the node's read is among them, remove it, and intersect the node's mask with its mask. Return False
        instead if it is a scan and earlier reads are still lacking, because the node must then be replaced.
        """
        if node.name in lacking:
            _, read = lacking[node.name]
            assert isinstance(read, SetRead)
            if read.scan and node.name != next(iter(lacking)):
                return False
            node.mask &= read.mask
            del lacking[node.name]
        return True

    def _reaches_leaf(self, root: int, rows: Sequence[list[int]]) -> bool:
        node = self._child(root, 0)
        while node and self._nodes.item(node, _COLUMN) != _LEAF:
            node = self._child(node, self._value(node, rows))
        return bool(node)

    def _value(self, node: int, rows: Sequence[list[int]]) -> int:
        row = rows[self._nodes.item(node, _SIDE)]
        if node in self._set_nodes:
            return self._set_nodes[node].large.number_in(row)
        value: int = row[self._nodes.item(node, _COLUMN)]
        return value

    def _child(self, node: int, value: int) -> int:
        if set_node := self._set_nodes.get(node):
            return set_node.children.get(set_node.large.masks[value] & set_node.mask, 0)
        is_in_range = value < self._nodes.item(node, _SIZE)
        return self._edges.item(self._nodes.item(node, _FIRST) + value) if is_in_range else 0

    def _add_set_node(self, side: int, read: SetRead, name: Hashable) -> int:
        node = self._add_node(read.column, side)
        self._nodes[node, _SIZE] = _SET
        self._set_nodes[node] = _SetNode(self._sets[read.column], read.mask, name)
        return node

    def _add_node(self, column: int, side: int) -> int:
        if self._node_count == len(self._nodes):
            self._nodes = resized(self._nodes, (2 * self._node_count, 4))
        self._nodes[self._node_count] = column, side, 0, 0
        self._node_count += 1
        return self._node_count - 1

    def _attach(self, node: int, value: int, child: int) -> int:
        if set_node := self._set_nodes.get(node):
            set_node.children[set_node.large.masks[value] & set_node.mask] = child
            return child
        if value >= self._nodes.item(node, _SIZE):
            self._reserve(node, value)
        self._edges[self._nodes.item(node, _FIRST) + value] = child
        return child

    def _reserve(self, node: int, value: int) -> None:
        """Enlarge a node's range of edges so that it has one for `value`.

        Raises UnsupportedError if the trees would exceed `MAX_EDGES`.
        """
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
    """Return one index for each distinct (node, value) pair whose item in `children` is 0, or missing."""
    misses = np.flatnonzero(children == 0)
    keys = nodes[misses].astype(np.int64) << 32 | values[misses]
    return dict(zip(keys.tolist(), misses.tolist(), strict=True)).values()
