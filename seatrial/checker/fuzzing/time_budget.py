"""The time budget that ``pytest --fuzz-time`` gives to a `Fuzz` test."""

from contextvars import ContextVar

TIME_BUDGET: ContextVar[float | None] = ContextVar("fuzz time", default=None)
"""Seconds for the current test, or None to run the number of examples in the Hypothesis settings."""
