"""Render a trace as a Graphviz state graph, with the correct protocol's run beside a mutant's.

Equal states share a node, so a run that revisits a state is drawn as a cycle.
"""

import re
from collections.abc import Iterator

from seatrial.core.errors import WrongUsage
from seatrial.core.property import PropertyKind
from seatrial.render import phrases
from seatrial.render.narration.narrative import Moment, Narrative
from seatrial.support.printable import printable

MAX_STATES = 300
"""Larger graphs are unreadable and slow to lay out."""


def trace_dot(narrative: Narrative) -> str:
    """Return a trace in the DOT language. Raises WrongUsage if it has more than `MAX_STATES` states."""
    count = len(narrative.moments) + (len(narrative.divergence.moments) if narrative.divergence else 0)
    if count > MAX_STATES:
        raise WrongUsage(
            f"{narrative.id} has {count:,} states, but a graph can show at most {MAX_STATES}. Use "
            "a shorter trace, or another format (shiviz and itf have no limit)"
        )
    return "\n".join(_lines(narrative))


def _lines(narrative: Narrative) -> Iterator[str]:
    yield f"digraph {quoted(narrative.id)} {{"
    title, notice = phrases.title(narrative), phrases.stale_notice(narrative)
    heading = title if notice is None else f"{title}.\n{notice}"
    yield f"    label={quoted(heading)};"
    yield "    labelloc=t;"
    yield '    node [shape=box, fontname="monospace", fontsize=10];'
    yield '    edge [fontname="sans-serif", fontsize=10];'
    for moment in narrative.moments:
        if moment.same_as is None:
            style = _node_style(narrative, moment)
            yield f"    {_node(moment)} [label={_state_label(narrative, moment)}{style}];"
    for moment in narrative.steps():
        before = narrative.moments[moment.number - 1]
        color = ", color=red, fontcolor=red" if moment.deviations else ""
        yield f"    {_node(before)} -> {_node(moment)} [label={_step_label(moment)}{color}];"
    yield from _loop(narrative)
    yield from _correct_run(narrative)
    yield "}"


def _loop(narrative: Narrative) -> Iterator[str]:
    """Yield the back edge of a lasso, unless its steps already form a cycle."""
    if narrative.loop is None:
        return
    last, entry = narrative.moments[-1], narrative.moments[narrative.loop]
    label = phrases.describe_ending(narrative) or ""
    if _node(last) != _node(entry) or last is entry:
        yield f"    {_node(last)} -> {_node(entry)} [label={quoted(label)}, style=dashed];"


def _correct_run(narrative: Narrative) -> Iterator[str]:
    """Yield the run of the correct protocol from where it diverges, dashed."""
    divergence = narrative.divergence
    if divergence is None:
        return
    before = _node(narrative.moments[divergence.at - 1]) if divergence.at else None
    for moment in divergence.moments:
        node = f"h{moment.number}"
        yield f"    {node} [label={_state_label(narrative, moment)}, style=dashed, color=blue];"
        if before is not None:
            label = _step_label(moment)
            yield f"    {before} -> {node} [label={label}, style=dashed, color=blue, fontcolor=blue];"
        before = node
    if divergence.stopped_at is not None and before is not None:
        label = f"step {divergence.stopped_at} cannot be taken: {divergence.reason}"
        yield f"    stopped [label={quoted(label)}, shape=plaintext, fontcolor=blue];"
        yield f"    {before} -> stopped [style=dotted, color=blue, arrowhead=none];"


def _node(moment: Moment) -> str:
    return f"s{moment.number if moment.same_as is None else moment.same_as}"


def _state_label(narrative: Narrative, moment: Moment) -> str:
    """Return a label: each process on a line of its own, aligned to the left."""
    visible = [process for process in narrative.processes if not process.background] or list(
        narrative.processes
    )
    lines = [f"{process.name}: {moment.state(process.id).summary}" for process in visible]
    return quoted("\n".join(lines), "\\l")


def _node_style(narrative: Narrative, moment: Moment) -> str:
    if moment.number == 0:
        return ", penwidth=2"
    is_outcome = (
        moment is narrative.moments[-1]
        and narrative.loop is None
        and narrative.reproduces
        and not narrative.undetermined
    )
    if is_outcome and narrative.property_kind is PropertyKind.SOMETIMES:
        return ", color=darkgreen, penwidth=2"
    return ", color=red, penwidth=2" if is_outcome or any(phrases.new_violations(moment)) else ""


def _step_label(moment: Moment) -> str:
    label = [f"{moment.number}. {moment.description}", *map(phrases.describe_deviation, moment.deviations)]
    return quoted("\n".join(label))


def quoted(text: str, end: str = "") -> str:
    """Return a DOT string literal. `end` is the escape that terminates and aligns each line."""
    text = re.sub(r"&(?=#?\w+;)", "&amp;", text)  # Graphviz decodes HTML entities
    lines = [line.replace("\\", "\\\\").replace('"', '\\"') for line in printable(text).split("\n")]
    label = end.join(lines) + end if end else "\\n".join(lines)
    return f'"{label}"'
