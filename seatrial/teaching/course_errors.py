"""Explain why a course file does not fit the classes of `course`."""

import re

from cattrs import BaseValidationError, ForbiddenExtraKeysError, transform_error
from cattrs.v import format_exception

from seatrial.render.bilingual import Bilingual


def describe_invalid(error: BaseValidationError) -> str:
    """Describe the first problem and its place, such as ``lesson 2, task, goal``, counting from 1."""
    problem, _, path = transform_error(error, format_exception=_problem)[0].rpartition(" @ $")
    numbered = re.sub(r"\[(\d+)\]", lambda index: f" {int(index[1]) + 1}", path)
    place = numbered.removeprefix(".").replace(".", ", ") or "the top level"
    section = "Give the lecture" if place.startswith("lecture") else "Write a lesson"
    return f'{place}: {problem} (see "{section}" in the teaching guide)'


def _problem(error: BaseException, kind: type | None) -> str:
    if isinstance(error, KeyError):
        return "this key is missing; add it"
    if isinstance(error, ForbiddenExtraKeysError):
        return f"unknown key {min(error.extra_fields)!r}; correct or remove it"
    if kind is Bilingual:
        return 'expected a table; write { english = "..." }'
    if isinstance(error, AttributeError):
        return "expected a table; write { key = value }"
    return format_exception(error, kind)
