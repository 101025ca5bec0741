"""Lets the reference engine ask a model to evaluate its steps and properties in the plainest way."""

from contextlib import AbstractContextManager
from contextvars import ContextVar

from seatrial.support.context import set_variable

FAST_PATHS = ContextVar("fast_paths", default=True)
"""Whether a model may use optimizations, such as loading only the fields that a step reads."""


def fast_paths(*, enabled: bool) -> AbstractContextManager[None]:
    """Set `FAST_PATHS` within a block."""
    return set_variable(FAST_PATHS, enabled)
