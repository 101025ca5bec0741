"""Suggest a replacement for an option that a command does not have."""

from collections.abc import Sequence

import click

from seatrial.cli.help import help_data
from seatrial.core.errors import WrongUsage, closest_match
from seatrial.registry.catalogue import scenarios

MIN_SIMILARITY = 0.7
MAX_COMMANDS = 2


def describe_unknown_option(error: click.NoSuchOption, path: str) -> str:
    """Return the message and the remedy. The `path` is the command as typed, with its scenario."""
    context = error.ctx
    scenario = context.obj if context else None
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
        if takes_only_options(context):
            return f"run {context.command_path} alone, or {remedy}"
        return remedy
    group = context.find_root().command
    if isinstance(group, click.Group) and context.command.name in {"replay", "cite"} and not suggestions:
        show = group.get_command(context, "show")
        if show and (usages := _synonyms(option, click.Context(show))):
            return f"use seatrial show TRACE {usages[0]}"
    return None


def takes_only_options(context: click.Context) -> bool:
    """Return whether a command has neither arguments nor subcommands."""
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
