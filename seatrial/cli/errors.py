"""Turn usage errors and exceptions from a user's model into one-line messages.

The engines call user code in many places, so its exceptions are caught once, in the command line. The
traceback shows whether the last call out of the checker went to user code or to a library.
"""

import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from traceback import walk_tb
from types import FrameType

import click

from seatrial.cli.help import help_data
from seatrial.core.errors import WrongUsage, closest_match
from seatrial.registry.catalogue import find_mutant, find_scenario, scenarios

MIN_SIMILARITY = 0.7
MAX_COMMANDS = 2

TOOLS = {f"seatrial.{package}" for package in ("checker", "cli", "render", "teaching", "testing")}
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
        option = error.option_name
        suggestions = _close_options(option, error.possibilities or ())
        if option == "--lang" and context and not context.parent and isinstance(context.command, click.Group):
            return "--lang belongs after the command, as in seatrial show TRACE --lang zh-TW"
        if option == "--lang":
            return f"the output of {path} is in English only; remove --lang"
        if context:
            suggestions = _synonyms(option, context) or suggestions
        if scenario and (hint := scenario.parameter_hint(option.removeprefix("--"))):
            return f"{scenario.name} has no option {option}; {hint}"
        if context and not scenario and (elsewhere := _other_commands(option, context, suggestions)):
            return f"{path} has no option {option}; {elsewhere}"
        remedy = f"did you mean {suggestions[0]}?" if suggestions else f"see {path} --help"
        return f"no such option '{option}'; {remedy}"
    message = error.format_message().rstrip(".")
    remedy = f"see {path} --help"
    if context and type(error) is click.UsageError and _takes_only_options(context):
        remedy = f"this command takes only options, so run {path} alone, or {remedy}"
    return f"{message[0].lower()}{message[1:]}; {remedy}"


def _other_commands(option: str, context: click.Context, suggestions: Sequence[str]) -> str | None:
    """Return a remedy for an option that belongs to a scenario or, failing any suggestion, to ``show``."""
    accepting = {
        candidate.name: parameter.metavar
        for candidate in scenarios()
        for parameter in candidate.parameters
        if option in {parameter.option, f"--{parameter.name}"}
    }
    if accepting:
        starters = [name for names in help_data()["starters"].values() for name in names if name in accepting]
        names = (starters or list(accepting))[:MAX_COMMANDS]
        commands = [f"seatrial check {name} {option} {accepting[name]}" for name in names]
        remedy = f"use {' or '.join(commands)}"
        if _takes_only_options(context):
            return f"run {context.command_path} alone, or {remedy}"
        return remedy
    group = context.find_root().command
    if isinstance(group, click.Group) and context.command.name in {"replay", "cite"} and not suggestions:
        show = group.get_command(context, "show")
        if show and (usages := _synonyms(option, click.Context(show))):
            return f"use seatrial show TRACE {usages[0]}"
    return None


def _takes_only_options(context: click.Context) -> bool:
    if isinstance(context.command, click.Group):
        return False
    return not any(isinstance(item, click.Argument) for item in context.command.get_params(context))


def with_known_options(command: click.Command, arguments: list[str]) -> list[str]:
    """Replace each option that a command lacks by its synonym, so that a suggested command works."""
    try:
        context = command.make_context(command.name, [*arguments], resilient_parsing=True)
    except WrongUsage:  # the suggested command reports it
        return arguments
    known = {name for item in command.get_params(context) for name in item.opts}
    replaced = []
    for argument in arguments:
        option, equals, value = argument.partition("=")
        synonyms = [] if option in known else _synonyms(option, context)
        if synonyms and synonyms[0] in known:
            replaced.append(f"{synonyms[0]}{equals}{value}")
        elif synonyms and not equals and argument == arguments[-1]:  # no value of the user's follows
            replaced += synonyms[0].split()
        else:
            replaced.append(argument)
    return replaced


def _close_options(option: str, candidates: Sequence[str]) -> list[str]:
    """Keep those of Click's suggestions that are close without their dashes, or that contain the option."""
    name = option.lstrip("-")
    return [
        candidate
        for candidate in candidates
        if name in candidate or closest_match(name, [candidate.lstrip("-")], MIN_SIMILARITY)
    ]


def _synonyms(option: str, context: click.Context) -> list[str]:
    """Return the options of a command that mean what an unknown one usually does."""
    known = {name: item.type for item in context.command.get_params(context) for name in item.opts}
    choice = known.get("--format")
    formats = choice.choices if isinstance(choice, click.Choice) else ()
    if any(form not in formats for form in help_data()["required-formats"].get(option, ())):
        return []
    usages = [usage for usage in help_data()["option-synonyms"].get(option, ()) if usage.split()[0] in known]
    name = option.removeprefix("--")
    return [*usages, f"--format {name}"] if name in formats else usages


def describe_user_error(error: BaseException) -> str | None:
    """Describe an exception from user code and its location. Return None for a bug in seatrial."""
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
            rules = find_mutant(find_scenario(scenario), mutant)[0].rules
            error.add_note(f"the active mutant is {mutant}, which overrides {' and '.join(rules)}")
        raise


def _is_rule_wrapper(frame: FrameType) -> bool:
    """Return whether a frame belongs to the wrapper that records calls of a mutated rule."""
    return frame.f_globals.get("__name__") == "seatrial.checker.monitoring.monitor"


def _package(frame: FrameType) -> str:
    """Return a frame's top-level package or, within seatrial, its subpackage."""
    package, *inner = str(frame.f_globals.get("__name__", "")).split(".")
    return ".".join([package, *inner[:1]]) if package == "seatrial" else package
