"""The record of a declaration that has no effect."""

from enum import Enum, auto
from typing import NamedTuple


class Doubt(Enum):
    """Which verdicts are refused because of an ignored declaration."""

    NONE = auto()
    """It may be harmless, so it is only a warning."""
    SAFETY = auto()
    """It would only add steps, so a violation of a safety property stands, and no other verdict does."""
    ANY_VERDICT = auto()


class Ignored(NamedTuple):
    """A declaration without effect. `text` has the cause, the remedy and the line."""

    text: str
    doubt: Doubt = Doubt.NONE
