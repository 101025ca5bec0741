"""Lets the reference engine ask a model to evaluate its steps and properties in the plainest way."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

FAST_PATHS = ContextVar("fast_paths", default=True)
"""Whether a model may use optimizations, such as loading only the fields that a step reads."""


@contextmanager
def fast_paths(*, enabled: bool) -> Iterator[None]:
    """Set `FAST_PATHS` within a block."""
    token = FAST_PATHS.set(enabled)
    try:
        yield
    finally:
        FAST_PATHS.reset(token)
