"""The record of one call of a scenario function, for finding declarations that have no effect."""

from collections.abc import Mapping
from contextvars import ContextVar
from typing import Any, NamedTuple


class Build(NamedTuple):
    """The record of one call of a scenario function: its parameters, and what it did while it ran."""

    scenario: Any
    parameters: Mapping[str, Any]
    created: dict[int, tuple[Any, str]]
    """The processes that it has created, by id, each with its file and line."""


BUILD: ContextVar[Build | None] = ContextVar("build", default=None)
"""The record of the scenario function that is running now, or None."""
