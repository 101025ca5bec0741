"""Turn usage errors and exceptions from a user's model into one-line messages.

The engines call user code in many places, so its exceptions are caught once, in the command line. The
traceback shows whether the last call out of the checker went to user code or to a library.
"""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from traceback import walk_tb
from types import FrameType

import click

from seatrial.cli._unknown_options import describe_unknown_option, takes_only_options
from seatrial.core.errors import WrongUsage
from seatrial.core.strategy import strategy_of
from seatrial.registry.catalogue import find_mutant, find_scenario

TOOLS = {
    f"seatrial.{package}"
    for package in ("checker", "cli", "histories", "render", "scripting", "teaching", "testing")
}
"""The packages that call a model. An exception that they raise themselves is a bug in seatrial."""

LIBRARIES = frozenset({"attr", "attrs", "cattr", "cattrs", "click", "hypothesis", "llvmlite", "numba"}) | {
    *("numpy", "ray", "rich", "typeguard", "z3"),
    *sys.stdlib_module_names,
}
"""The checker's dependencies. An exception from a direct call to one of these is a bug in seatrial."""


def format_click_error(error: click.ClickException) -> str:
    """Format a Click error in the style of seatrial's other usage errors."""
    context = error.ctx if isinstance(error, click.UsageError) else None
    scenario = context.obj if context else None
    path = " ".join([context.command_path if context else "seatrial", *([scenario.name] if scenario else [])])
    if isinstance(error, click.NoSuchOption):
        return describe_unknown_option(error, path)
    message = error.format_message().rstrip(".")
    remedy = f"see {path} --help"
    if context and type(error) is click.UsageError and takes_only_options(context):
        remedy = f"this command takes only options, so run {path} alone, or {remedy}"
    return f"{message[0].lower()}{message[1:]}; {remedy}"


def describe_user_error(error: BaseException) -> str | None:
    """Describe a usage error, or an exception from user code and its location.

    Returns None for a bug in seatrial.
    """
    if isinstance(error, WrongUsage):
        return str(error)
    frames = [(frame, line) for frame, line in walk_tb(error.__traceback__) if not _is_rule_wrapper(frame)]
    last = max(
        (index for index, (frame, _) in enumerate(frames) if _package(frame) in TOOLS),
        default=-1,
    )
    outside = frames[last + 1 :]
    if not outside or _package(outside[0][0]) in LIBRARIES:
        return None
    candidates = [entry for entry in outside if _package(entry[0]) not in LIBRARIES]
    callers = [entry for entry in candidates if _package(entry[0]) != "seatrial.support"]
    frame, line = (callers or candidates)[-1]
    message = " ".join(f"{type(error).__name__}: {error}".split())
    code = frame.f_code
    raised = f"{code.co_qualname} ({Path(code.co_filename).name}, line {line}) raised {message.rstrip(': ')}"
    return "; ".join([raised, *getattr(error, "__notes__", ())])


@contextmanager
def mentioning_mutant(scenario: str, mutant: str | None) -> Iterator[None]:
    """Add the active mutant to any exception, since a bad return value can cause a failure elsewhere."""
    try:
        yield
    except WrongUsage:
        raise
    except Exception as error:
        if mutant is not None:
            first = strategy_of(find_scenario(scenario)).scenarios_for(mutant)[0]
            rules = find_mutant(first, mutant)[0].rules
            error.add_note(f"the active mutant is {mutant}, which overrides {' and '.join(rules)}")
        raise


def _is_rule_wrapper(frame: FrameType) -> bool:
    """Return whether a frame belongs to the wrapper that records calls of a mutated rule."""
    return frame.f_globals.get("__name__") == "seatrial.checker.monitoring.monitor"


def _package(frame: FrameType) -> str:
    """Return a frame's top-level package or, within seatrial, its subpackage."""
    package, *inner = str(frame.f_globals.get("__name__", "")).split(".")
    return ".".join([package, *inner[:1]]) if package == "seatrial" else package
