"""Summarize the first edges of a graph: the worst effects of each failure, with equal ones in one row."""

from collections.abc import Hashable, Mapping, Sequence
from functools import partial

from seatrial.checker.sequences.graph import Edge, Graph, Settled, failure_model_of
from seatrial.checker.sequences.traces import trace_of
from seatrial.checker.survival import Row, in_order
from seatrial.checker.trace.file import Trace
from seatrial.core.incidents import Course, Effect, Incident
from seatrial.support.text import Text, joined, say

MAX_LISTED = 2
"""The most failures that a row spells out, unless they fit in one sentence."""

SEVERITY = {"ok": 0, "pause": 1, "reduced": 1, "no-room": 2, "fails": 3, "down": 3}


def table_of(graph: Graph) -> tuple[Row, ...]:
    """Return the rows of a graph in which every start has been expanded."""
    incidents = list(dict.fromkeys(edge.incident for edge in _single_failures(graph)))
    return tuple(_row(graph, edges, incidents) for edges in _edges_by_row(graph))


def worst_in_row(graph: Graph, outage: Settled, goal: str) -> Settled:
    """Return the state that falls furthest short of `goal` in the row of a single failure's `outage`.

    The row shows the worst initial placement, and the report of the outage must agree with it. Of equally
    bad states, `outage` is preferred.
    """
    columns = sorted(_effects(graph, _single_failures(graph)))

    def is_reported_alike(edge: Edge) -> bool:
        unmet = graph.states[edge.target].unmet
        return unmet is not None and unmet.property == goal

    def missing(edge: Edge) -> list[int]:
        # The goal's message is about the first workload by name that falls short.
        own = _effects(graph, [edge])
        return [own[column].missing.get(goal, 0) if column in own else 0 for column in columns]

    for edges in _edges_by_row(graph):
        if own := [edge for edge in edges if graph.states[edge.target] is outage]:
            alike = filter(is_reported_alike, edges)
            return graph.states[max([*own, *alike], key=missing).target]
    return outage


def worse_history(graph: Graph, table: Sequence[Row]) -> str | None:
    """Return a sentence on the first failure that has a worse effect after earlier events than in its row."""
    for edge in graph.edges:
        rows = [row for row in table if edge.incident.text in row.events]
        if edge.source in graph.starts or edge.interim is None or not rows:
            continue
        worse = [
            say("{}: {}", effect.heading, effect.text)
            for column, effect in _effects(graph, [edge]).items()
            if _severity(effect) > _severity(rows[0][column])
        ]
        if worse:
            earlier = (incident.text for _, incident in graph.states[edge.source].run.incidents)
            events = in_order([*earlier, edge.incident.text])
            return say("Earlier events can make a failure worse: {} ({}).", events, joined("; ", worse))
    return None


def _severity(effect: Effect) -> tuple[int, int]:
    return SEVERITY[effect.status], -(effect.serving or 0)


def _single_failures(graph: Graph) -> list[Edge]:
    return [edge for edge in graph.edges if edge.source in graph.starts and not edge.incident.is_repair]


def _edges_by_row(graph: Graph) -> list[list[Edge]]:
    # Starts that differ only in names were merged, so symmetric failures share their outcomes.
    symmetric: dict[Hashable, list[Edge]] = {}
    for edge in _single_failures(graph):
        symmetric.setdefault(graph.symmetry_classes.get(edge.incident, edge.incident), []).append(edge)
    rows: dict[Hashable, list[Edge]] = {}
    for group in symmetric.values():
        wording = Text(group[0].incident.text).template
        cells = [(effect.status, effect.text, effect.serving) for effect in _effects(graph, group).values()]
        rows.setdefault((wording, *cells), []).extend(group)
    return list(rows.values())


def _effects(graph: Graph, edges: Sequence[Edge]) -> Mapping[str, Effect]:
    courses = []
    for edge in edges:
        assert edge.interim is not None
        target = graph.states[edge.target]
        unmet = {goal: failure.message for goal, failure in target.failures.items()}
        courses.append(
            Course(graph.states[edge.source].health, edge.interim.health, target.health, unmet, edge.part)
        )
    case = graph.case
    return failure_model_of(case).effects(courses, case.values)


def _row(graph: Graph, edges: Sequence[Edge], order: Sequence[Incident]) -> Row:
    incidents = sorted({edge.incident for edge in edges}, key=order.index)
    effects = _effects(graph, edges)
    texts = tuple(incident.text for incident in incidents)
    worst = _closest(graph, edges, effects)
    return Row(
        _label(texts), texts, effects, partial(_retrace, graph.restarted_at(worst.source), worst, effects)
    )


def _label(texts: Sequence[str]) -> str:
    """Join sentences with one template: "w1 or w2 dies"."""
    first = Text(texts[0])
    if len(texts) == 1:
        return first
    subjects = [Text(text).arguments for text in texts]
    if len(first.arguments) != 1 or (isinstance(first.arguments[0], Text) and first.arguments[0].arguments):
        if len(texts) <= MAX_LISTED:
            return joined("; ", texts)
        return say("{} (and {} more like it)", first, len(texts) - 1)
    *others, last = (subject for (subject,) in subjects)
    return say(first.template, say("{} or {}", joined(", ", others), last))


def _closest(graph: Graph, edges: Sequence[Edge], effects: Mapping[str, Effect]) -> Edge:
    """Return the edge whose own effects match `effects` in the most columns."""

    def shared(edge: Edge) -> int:
        own = _effects(graph, [edge])
        return sum(
            (effect.status, effect.serving) == (effects[column].status, effects[column].serving)
            for column, effect in own.items()
        )

    return max(edges, key=shared)


def _retrace(empty: Graph, edge: Edge, effects: Mapping[str, Effect]) -> Trace:
    """Return the trace for a row of the table, by searching the incident of `edge` again.

    The graph cannot supply it, since a merged state keeps only the run that reached it first.
    """
    graph = empty.restarted_at(0)
    worst = _closest(graph, graph.expand(0, only=edge.incident), effects)
    target = graph.states[worst.target]
    for state in (target, worst.interim):
        if state is not None and state.failures:
            return trace_of(state.run, next(iter(state.failures.values())), is_goal=True)[1]
    return trace_of(target.run, None, is_goal=False)[1]
