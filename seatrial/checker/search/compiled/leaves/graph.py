"""Build the state graph of a finished leaf search, for liveness. Its rows are expanded a second time."""

from collections.abc import Sequence
from functools import partial

import numpy as np
from attrs import evolve

from seatrial.checker.search.compiled.arrays import Array
from seatrial.checker.search.compiled.goals import evaluate_goal
from seatrial.checker.search.compiled.leaves.expansion import BATCH, Expander, fingerprints, network_states_of
from seatrial.checker.search.graph import Graph
from seatrial.core.process import Local
from seatrial.core.system import Action, System


def graph_of(system: System, expander: Expander, levels: Sequence[Array], starts: Array) -> Graph:
    """Return the state graph of a complete leaf search, whose rows are in `levels`.

    If the system has several initial states, state 0 is a placeholder, and `starts` has the target row of
    each step from it. Otherwise `starts` is empty.
    """
    rows = np.concatenate(levels)
    placeholders = int(system.start_kind is not None)
    keys = fingerprints(rows)[0]
    order = np.argsort(keys)
    keys = keys[order]

    def indexes_of(targets: Array) -> Array:
        return placeholders + order.take(np.searchsorted(keys, fingerprints(targets)[0]))

    # One action stands for all that start the system, since they are one unit of fairness.
    numbers = {-1: 0}

    def labels_of(codes: Array) -> Array:
        return np.array([numbers.setdefault(code, len(numbers)) for code in codes.tolist()], np.int32)

    sources = [np.zeros(len(starts), np.int64)]
    targets = [indexes_of(starts)]
    labels = [np.zeros(len(starts), np.int32)]
    pruned = []
    for first in range(0, len(rows), BATCH):
        steps = expander.expand(rows[first : first + BATCH])
        sources.append(placeholders + first + steps.sources)
        targets.append(indexes_of(steps.targets))
        labels.append(labels_of(steps.labels))
        pruned.append(np.stack([placeholders + first + steps.pruned[0], labels_of(steps.pruned[1])], axis=1))
    start = evolve(system.kinds[0].static[0], unit=system.start_kind) if placeholders else Action("none", ())
    sizes = [1] * placeholders + [len(level) for level in levels]
    local_states, ids = _local_states(system, expander, rows)
    return Graph(
        system=system,
        starts=np.searchsorted(np.concatenate(sources), np.arange(sum(sizes) + 1)),
        targets=np.concatenate(targets).astype(np.int32),
        labels=np.concatenate(labels),
        levels=np.repeat(np.arange(len(sizes), dtype=np.int32), sizes),
        pruned=np.concatenate(pruned),
        actions=[start if code < 0 else expander.action_of(code) for code in numbers],
        evaluate=partial(evaluate_goal, local_states, lambda: [ids]),
        merged_starts=len(starts),
    )


def _local_states(system: System, expander: Expander, rows: Array) -> tuple[list[Local], Array]:
    """Decode rows to a list of distinct local states, and an array of indices into that list.

    The array has a row for each state of the graph, including any placeholder, and a column for each process.
    """
    local_states: list[Local] = []
    network_states = expander.networks.network_states
    ids = np.zeros((len(rows), len(system.processes)), np.int32)
    for position, process in enumerate(system.processes):
        is_environment = process not in expander.columns.fields
        others = [
            network_state.environment if is_environment else network_state.links[position]
            for network_state in network_states
        ]
        distinct = {other: number for number, other in enumerate(others)}
        own = [column.number for column in expander.columns.all if column.process == process]
        other_numbers = np.array([distinct[other] for other in others], np.uint32).take(
            network_states_of(rows)
        )
        parts = np.ascontiguousarray(np.hstack([other_numbers[:, None].view(np.uint16), rows[:, own]]))
        keys = parts.view(f"V{parts.strides[0]}").ravel().tolist()
        known = {}
        for key, index in dict(zip(keys, range(len(keys)), strict=True)).items():
            other = others[network_states_of(rows)[index]]
            known[key] = len(local_states)
            local_states.append(
                other if is_environment else expander.columns.state_in(process, rows[index].tolist(), other)
            )
        ids[:, position] = [*map(known.__getitem__, keys)]
    if system.start_kind is not None:
        ids = np.vstack([np.arange(len(system.processes), dtype=np.int32) + len(local_states), ids])
        local_states += system.initial_locals
    return local_states, ids
