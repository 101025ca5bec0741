"""The record of one call of a scenario function, which the review reads."""

from collections.abc import Mapping
from contextvars import ContextVar
from typing import Any, NamedTuple

from seatrial.core.errors import IgnoredDeclaration


class Build(NamedTuple):
    """A call of a scenario function."""

    scenario: Any
    parameters: Mapping[str, Any]
    created: dict[int, tuple[Any, str]]
    """The processes that it has created, by id, each with its file and line."""
    ambiguous: list[IgnoredDeclaration]
    """The positional arguments that may have been meant for another field."""


BUILD: ContextVar[Build | None] = ContextVar("build", default=None)
"""The call that is running."""
