"""Give a trace the everyday names of its properties and faults, from ``topics.toml``, for the search."""

import tomllib
from collections.abc import Iterator
from functools import cache
from importlib.resources import files

from attrs import frozen
from cattrs import structure

from seatrial.checker.narration.narrative import Narrative
from seatrial.core.property import PropertyKind
from seatrial.stored.names import current_property


@frozen
class Topic:
    """Some names for one subject, and the marks by which a trace belongs to it."""

    english: tuple[str, ...]
    chinese: tuple[str, ...]
    properties: frozenset[str] = frozenset()
    actions: frozenset[str] = frozenset()
    states: frozenset[str] = frozenset()


@cache
def all_topics() -> tuple[Topic, ...]:
    """Return the built-in topics."""
    content = tomllib.loads((files(__package__) / "topics.toml").read_text(encoding="utf-8"))
    return structure(content["topic"], tuple[Topic, ...])


def topics_of(narrative: Narrative) -> list[Topic]:
    """Return the topics of a trace."""
    statuses = (
        status for status in narrative.moments[-1].statuses if status.kind is not PropertyKind.SOMETIMES
    )
    properties = {
        current_property(narrative.property),
        *(item.property for item in statuses if not item.holds),
    }
    actions = {moment.kind for moment in narrative.moments}
    states = set(_states_in(narrative))
    return [
        topic
        for topic in all_topics()
        if topic.properties & properties or topic.actions & actions or topic.states & states
    ]


def _states_in(narrative: Narrative) -> Iterator[str]:
    for picture in filter(None, (moment.picture for moment in narrative.moments)):
        if any(zone.is_down for zone in picture.zones):
            yield "lost-zone"
        if any(fact.is_lost_quorum for fact in picture.facts):
            yield "lost-quorum"
