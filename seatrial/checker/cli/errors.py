"""Errors in a sentence: a word that was typed wrong, and what a model, a property or a scenario raises.

An engine calls others' code in many places. What that raises is caught in one, the command line, and known by
its traceback: the last function that was called out of the checker is no library of it.
"""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from traceback import walk_tb
from types import FrameType

import click

from seatrial.core.catalogue import find_mutant, find_scenario, scenarios
from seatrial.core.errors import WrongUsage

LIBRARIES = frozenset({"attr", "attrs", "cattr", "cattrs", "click", "hypothesis", "llvmlite", "numba"}) | {
    *("numpy", "rich", "scipy", "typeguard", "z3"),
    *sys.stdlib_module_names,
}
"""What the checker is made with: an error there that nobody else had a part in is the checker's own."""


def refusal(error: click.ClickException) -> str:
    """Return what click objects to in the form of the other objections."""
    context = error.ctx if isinstance(error, click.UsageError) else None
    scenario = context.obj if context else None
    path = " ".join([context.command_path if context else "seatrial", *([scenario.name] if scenario else [])])
    if isinstance(error, click.NoSuchOption):
        option, near = error.option_name, error.possibilities
        have = [one.name for one in scenarios() if any(f"--{each.name}" == option for each in one.parameters)]
        if have and not scenario:
            named = have[0] if len(have) == 1 else "SCENARIO"
            return f"{path} has no option {option} (expected it in seatrial check {named} {option})"
        if near:
            return f"no such option '{option}'; did you mean {near[0]}?"
    said = error.format_message().rstrip(".")
    return f"{said[0].lower()}{said[1:]}; see {path} --help"


def blamed(error: BaseException) -> str | None:
    """Say in a sentence who raised an error: a rule, a property, …; None if it is the checker's own."""
    frames = [(frame, line) for frame, line in walk_tb(error.__traceback__) if not _watches(frame)]
    last = max(
        (number for number, (frame, _) in enumerate(frames) if _room(frame) == "seatrial.checker"), default=-1
    )
    beyond = frames[last + 1 :]
    if not beyond or _room(beyond[0][0]) in LIBRARIES:
        return None
    frame, line = next(one for one in reversed(beyond) if _room(one[0]) not in LIBRARIES)
    said = " ".join(f"{type(error).__name__}: {error}".split())
    code = frame.f_code
    raised = f"{code.co_qualname} ({Path(code.co_filename).name}, line {line}) raised {said.rstrip(': ')}"
    return "; ".join([raised, *getattr(error, "__notes__", ())])


@contextmanager
def suspecting(scenario: str, mutant: str | None) -> Iterator[None]:
    """Note with an error which mutant was at work: what a wrong rule returns may fail far from it."""
    try:
        yield
    except WrongUsage:
        raise
    except Exception as error:
        if mutant is not None:
            rule = find_mutant(find_scenario(scenario), mutant)[0].rule
            error.add_note(f"this is with the mutant {mutant}, which overrides {rule}")
        raise


def _watches(frame: FrameType) -> bool:
    """Return whether a frame watches a rule: it calls a protocol, of which it is no part."""
    return frame.f_globals.get("__name__") == "seatrial.checker.trace.mutant"


def _room(frame: FrameType) -> str:
    """Return the outermost package that a frame's module is in; of our own, the room in it."""
    package, *inner = str(frame.f_globals.get("__name__", "")).split(".")
    return ".".join([package, *inner[:1]]) if package == "seatrial" else package
