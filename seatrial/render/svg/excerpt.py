"""Select a range of a run's steps for a figure."""

from attrs import evolve

from seatrial.core.errors import WrongUsage
from seatrial.render.narration.narrative import Narrative
from seatrial.render.pictures.diagram import DiagramRun, lanes_of, whole_run
from seatrial.support.text import plural

StepRange = tuple[int, int | None]
"""The first and the last step, counted from 1. None is the end of the trace."""


def excerpt(narrative: Narrative, steps: StepRange | None = None) -> DiagramRun:
    """Return the given steps, preceded by the state before them.

    All excerpts of a trace have the same lanes. A message that arrives after the range is still in flight.

    Raises:
        WrongUsage: The trace has no such steps.
    """
    count = len(narrative.steps())
    whole = whole_run(narrative)
    if steps is None:
        return whole
    first, last = steps[0], count if steps[1] is None else steps[1]
    if not 1 <= first <= last <= count:
        remedy = f"use a range within 1-{count}" if count else "remove --steps"
        raise WrongUsage(f"invalid --steps: {narrative.id} has {plural(count, 'step')}; {remedy}")
    flights = [
        flight if (flight.ended_at or 0) <= last else evolve(flight, ended_at=None, ending="still")
        for flight in narrative.flights
        if (flight.ended_at is None or flight.ended_at >= first) and (flight.copied_at or 0) <= last
    ]
    before = evolve(narrative.moments[first - 1], read=None, duplicated=None, deviations=())
    moments = (before, *narrative.moments[first : last + 1])
    return evolve(whole, processes=lanes_of(whole), moments=moments, flights=flights, shows_idle=True)
