"""Display traces in Jupyter."""

from pkgutil import resolve_name

from seatrial.core.errors import WrongUsage
from seatrial.registry.components import COMPONENTS


def figure_of(run: object) -> str | None:
    """Return the SVG figure of a `Trace` or a `Replay`, or None if the model no longer allows its steps."""
    try:
        return str(resolve_name(COMPONENTS["notebook"])(run))
    except WrongUsage:
        return None
