"""Give a trace the everyday names of its properties and faults, from ``topics.toml``, for the search."""

import tomllib
from collections.abc import Iterator
from functools import cache
from importlib.resources import files

from attrs import frozen
from cattrs import structure

from seatrial.core.property import PropertyKind
from seatrial.render.narration.narrative import Narrative
from seatrial.stored.names import current_property


@frozen
class Topic:
    """Some names for one subject, and the marks by which a trace belongs to it.

    The trace that is named as its `example` is found as if its title had those names.
    """

    english: tuple[str, ...]
    chinese: tuple[str, ...]
    marks: frozenset[str]
    example: str | None = None

    @property
    def names(self) -> tuple[str, ...]:
        return self.english + self.chinese


@cache
def all_topics() -> tuple[Topic, ...]:
    """Return the built-in topics."""
    content = tomllib.loads((files(__package__) / "topics.toml").read_text(encoding="utf-8"))
    return structure(content["topic"], tuple[Topic, ...])


def topics_of(narrative: Narrative) -> list[Topic]:
    """Return the topics of a trace."""
    marks = set(_marks_of(narrative))
    return [topic for topic in all_topics() if topic.marks & marks]


def _marks_of(narrative: Narrative) -> Iterator[str]:
    """Yield a trace's own and violated properties, the kinds of its steps, and the losses that it shows."""
    yield current_property(narrative.property)
    for status in narrative.moments[-1].statuses:
        if not status.holds and status.kind is not PropertyKind.SOMETIMES:
            yield status.property
    for moment in narrative.moments:
        yield moment.kind
        if moment.picture and any(zone.is_down for zone in moment.picture.zones):
            yield "lost-zone"
        if moment.picture and any(fact.is_lost_quorum for fact in moment.picture.facts):
            yield "lost-quorum"
