"""Add the choices that have no effect to a state graph: they are not steps, but they satisfy fairness."""

import numpy as np
from attrs import evolve

from seatrial.checker.search.graph import Array, Graph
from seatrial.checker.search.liveness.validation import is_obligation
from seatrial.core.liveness import LivenessProperty
from seatrial.core.system import Stutter


def with_stuttering(graph: Graph, prop: LivenessProperty) -> Graph:
    """Return the graph with a self-loop wherever a fair action can make a choice that has no effect.

    Such a choice is not a step, but it satisfies fairness. The self-loop's action has no parts.
    """
    units = {
        action.stutter: action
        for action in graph.actions
        if action.stutter and is_obligation(prop.fairness, action)
    }
    if not units:
        return graph
    for stutter in units.keys() - graph.stuttering.keys():
        graph.stuttering[stutter] = _states(graph, prop, stutter)
    loops = [graph.stuttering[stutter] for stutter in units]
    labels = [np.full(len(states), label, np.int32) for label, states in enumerate(loops, len(graph.actions))]
    sources = np.concatenate([graph.sources(), *loops])
    order = np.argsort(sources, kind="stable")
    return evolve(
        graph,
        starts=np.searchsorted(sources[order], np.arange(graph.size + 1)),
        targets=np.concatenate([graph.targets, *loops])[order],
        labels=np.concatenate([graph.labels, *labels])[order],
        actions=[*graph.actions, *(evolve(action, parts=()) for action in units.values())],
    )


def _states(graph: Graph, prop: LivenessProperty, stutter: Stutter) -> Array:
    """Return the states in which stuttering is possible."""
    view = evolve(prop, of=object, projection=stutter.projection, footprints=())
    is_possible = graph.evaluate(
        view, lambda projection: None if stutter.is_possible(projection) else "every choice has an effect"
    )
    return np.flatnonzero(is_possible).astype(np.int32)
