"""The answer of a search over sequences of failures."""

from collections.abc import Mapping

from attrs import frozen

from seatrial.core.encoding import Json
from seatrial.support.text import joined, say


@frozen
class Survival:
    """What a cluster survives, within a number of events.

    Attributes:
        events: The length of the sequences that were all searched.
        tolerated: For each category, the most failures of it alone after which every goal is met. It is
            empty if a goal was left out.
        outage: The incidents of the shortest sequence after which a goal fails, or None if there is none.
        cause: Why that goal fails.
        goals: The status of each goal, as for a property.
    """

    events: int
    tolerated: Mapping[str, int]
    outage: tuple[str, ...] | None
    cause: str | None
    goals: Mapping[str, str]

    @property
    def sentence(self) -> str:
        """The answer, such as "survives any 1 host; the shortest outage is …"."""
        if self.outage == ():
            return say("fails before any event: {}", self.cause)
        survived = [_any(category, count) for category, count in self.tolerated.items() if count]
        parts = [say("survives {}", survived)] if survived else []
        if self.outage is not None:
            parts.append(say("the shortest outage is: {} ({})", joined(", ", self.outage), self.cause))
        elif self.tolerated and self.events:
            template = "no outage within {} event" if self.events == 1 else "no outage within {} events"
            parts.append(say(template, self.events))
        else:
            parts.append(say("an outage is not ruled out"))
        return joined("; ", parts)

    def as_json(self) -> Json:
        """Return ``survival`` of the JSON report."""
        return {
            "events": self.events,
            "tolerated": dict(self.tolerated),
            "outage": None if self.outage is None else list(self.outage),
            "cause": self.cause,
            "sentence": self.sentence,
        }


def _any(category: str, count: int) -> str:
    phrases = {
        "host": say("any {} host" if count == 1 else "any {} hosts", count),
        "zone": say("any {} zone" if count == 1 else "any {} zones", count),
        "partition": say("any {} isolated host" if count == 1 else "any {} isolated hosts", count),
    }
    return phrases[category]
