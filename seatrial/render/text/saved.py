"""The last line of a report that was also written to a file."""

from collections.abc import Iterator
from pathlib import Path
from shlex import quote

from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.trust import trust_options
from seatrial.render.language import ENGLISH, localize
from seatrial.render.text.answer import replay_command
from seatrial.support.text import say

MAX_SLIDE_STEPS = 10
"""A figure of more steps is too tall for a slide."""


def describe_saved(path: Path, trace: Trace | None, language: str, form: str | None = None) -> str:
    """Say where a report or figure is, and how to replay its trace if the file has one."""
    # Paths are inserted after translation, which adjusts the spaces around Chinese characters.
    if form == "svg":
        return localize(say("The figure is in {}", "{}"), language).format(path)
    if trace is None:
        return localize(say("The report is in {}", "{}"), language).format(path)
    template = localize(say("The report is in {}; to replay its trace: {}", "{}", "{}"), language)
    return template.format(path, replay_command(trace, path.as_posix()))


def describe_other_figure(path: Path, trace: Trace, language: str) -> Iterator[str]:
    """Yield a hint with the command for another figure of the same trace, if one would help.

    A figure of phases gets the command for every step. A figure too tall for a slide gets the one for a
    summary.
    """
    options = trust_options(trace.scenario, trace.mutant, trace.property_source)
    if language != ENGLISH:
        options += f" --lang {language}"
    command = f"seatrial show {trace.id}{options} -o {quote(path.as_posix())}"
    if trace.captions:
        yield localize(say("It shows the phases. For every step: {}", "{}"), language).format(command)
    elif len(trace.actions) > MAX_SLIDE_STEPS:
        hint = say("It covers {} steps. For panels that fit a slide: {}", len(trace.actions), "{}")
        yield localize(hint, language).format(f"{command} --summary")
