"""Render the page of the exercises. The rules on it are the model's own source."""

import inspect
from collections.abc import Callable, Iterator, Mapping
from textwrap import dedent
from typing import Any

from seatrial.model.raft.rules import Raft
from seatrial.render.bilingual import to_bilingual
from seatrial.render.html.page import render
from seatrial.support.text import say
from seatrial.teaching._exercises.catalogue import EXERCISES, Exercise
from seatrial.teaching.running.html import recording_from
from seatrial.teaching.running.setup import Setup

ASSETS = ("format.js", "connection.js", "exercises.js", "exercises.css")

PLAYER = "counterexample.html"
"""The page of a recorded run. In a frame, it plays the run that ``exercises.js`` gives it instead."""


def exercise_pages(
    name: str, site: Mapping[str, Any], *, is_homework: bool = False
) -> Iterator[tuple[str, bytes]]:
    """Yield the name and the content of the page and of its player. ``connection.js`` reads `site`."""
    page = render(
        "exercises.html.jinja",
        to_bilingual(say("Edit a rule of Raft")),
        assets=ASSETS,
        allow_fetch=True,
        allow_frames=True,
        exercises=EXERCISES,
        starter=starter,
        solution=solution,
        is_homework=is_homework,
        site={**site, "player": PLAYER},
    )
    yield name, page.encode()
    yield PLAYER, recording_from(Setup({"servers": 1})).encode()


def starter(exercise: Exercise) -> str:
    """Return the code with which an exercise begins."""
    return _source(getattr(exercise.mutant, exercise.rule))


def solution(exercise: Exercise) -> str:
    """Return Raft's rule, with the functions that it needs."""
    return "\n".join(map(_source, (*exercise.helpers, getattr(Raft, exercise.rule))))


def _source(function: Callable[..., Any]) -> str:
    lines = dedent(inspect.getsource(function)).splitlines(keepends=True)
    return "".join(line for line in lines if not line.startswith("@"))
