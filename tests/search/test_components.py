"""Strongly connected components, with SciPy as the oracle."""

from itertools import compress, product

import numpy as np
import pytest
from prerequisites import required_module

from seatrial.checker.search.liveness.components import components


def assert_agrees_with_scipy(size, edges):
    sparse = required_module("scipy.sparse")
    csgraph = required_module("scipy.sparse.csgraph")
    sources, targets = np.array(edges, np.int32).reshape(-1, 2).T
    matrix = sparse.csr_array((np.ones(len(sources)), (sources, targets)), shape=(size, size))
    count, expected = csgraph.connected_components(matrix, connection="strong")
    actual = components(size, sources, targets)
    assert set(range(count)) == set(actual), edges
    # The two numberings describe one partition if they correspond one to one.
    assert count == len(set(zip(expected, actual, strict=True))), edges


def test_every_graph_of_four_states():
    """They lie side by side in one graph, because each call of SciPy is slow."""
    pairs = [(source, target) for source in range(4) for target in range(4) if source != target]
    graphs = [compress(pairs, chosen) for chosen in product((False, True), repeat=len(pairs))]
    edges = [
        (4 * index + source, 4 * index + target)
        for index, graph in enumerate(graphs)
        for source, target in graph
    ]
    assert_agrees_with_scipy(4 * len(graphs), edges)


@pytest.mark.slow
@pytest.mark.parametrize("size", [1, 7, 40, 1000])
def test_random_graphs(size):
    """The edges are unsorted, and include self-loops and duplicates."""
    random = np.random.default_rng(size)
    for edge_count in random.integers(3 * size, size=50):
        assert_agrees_with_scipy(size, random.integers(size, size=(edge_count, 2)))


def test_unsorted_edges_of_an_unsigned_type():
    first, second, third = components(3, np.array([2, 1, 0], np.uint32), np.array([0, 0, 1], np.uint32))
    assert first == second != third


def test_a_path_through_every_state():
    size = 100_000
    states = np.arange(size, dtype=np.int32)
    assert {0} == set(components(size, states, (states + 1) % size))
    assert size == len(set(components(size, states, np.minimum(states + 1, size - 1))))
