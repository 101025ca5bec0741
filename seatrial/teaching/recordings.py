"""Recorded runs with timers, for lessons. `running` makes them, since the gallery knows no protocol."""

from pkgutil import resolve_name

from seatrial.core.errors import unknown_name
from seatrial.registry.components import COMPONENTS

RECORDINGS = ("election", "failover")


def recording_html(name: str, *, lesson_url: str = "") -> str:
    """Render an offline page that plays one of `RECORDINGS`. Raises WrongUsage for any other name."""
    if name not in RECORDINGS:
        raise unknown_name("recording", name, RECORDINGS)
    return str(resolve_name(COMPONENTS["recordings"])(name, lesson_url))
