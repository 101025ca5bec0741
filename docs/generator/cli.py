"""Generate the command reference and the lists of JSON fields in docs/reference/cli.md."""

import json
import re
from collections.abc import Iterator
from contextlib import chdir
from copy import copy
from tempfile import TemporaryDirectory

import click
from generator.transcripts import printed

from seatrial.cli.help import help_data
from seatrial.cli.main import seatrial

JSON_SAMPLES = (
    "simulate raft --mutant vote-twice",
    "zoo vote-twice",
    "zoo --scenario lease-lock",
    "status run",
    "list",
    "show trace.json",
    "replay trace.json",
    "cite trace.json",
    "prove majorities-intersect",
    "topology",
)

WIDTH = 90
"""The number of columns that fit in a code block of the site."""

BRIEF_COMMANDS = {"claims", "election", "sizing", "topology"}
"""The commands that reproduce the article's studies. Their options are only named."""

Described = dict[tuple[str, str], str]
"""The first command that has an option, by the option's usage and help."""


def commands() -> Iterator[str]:
    """Yield the help of every command, in the order of ``seatrial --help``."""
    root = click.Context(seatrial, info_name="seatrial", terminal_width=WIDTH, **seatrial.context_settings)
    described: Described = {}
    for title, names in help_data()["commands"].items():
        yield f"## {title}\n"
        for name in names:
            yield from _help(root, name, described)


def _help(parent: click.Context, name: str, described: Described) -> Iterator[str]:
    command = copy(parent.command.get_command(parent, name))
    context = command.context_class(command, parent, name)
    if name in BRIEF_COMMANDS:
        options = (f"`{max(option.opts, key=len)}`" for option in _options(context))
        footer = f"`--help` describes its options: {', '.join(options)}."
        command.params = [parameter for parameter in command.params if isinstance(parameter, click.Argument)]
    else:
        repeated = _remove_repeated_options(context, described)
        footer = f"Shared options: {', '.join(repeated)}." if repeated else ""
    # Every command has --help. Click caches its spelling from the first context, so it is left out.
    text = re.sub(r"^ +(-h, )?--help .*\n?", "", context.get_help(), flags=re.MULTILINE)
    text = re.sub(r"^Available examples:\n( .*\n)+\n", "", text, flags=re.MULTILINE)  # see models/examples.md
    text = re.sub(r"^Examples:\n( .*\n?)+", "", text, flags=re.MULTILINE)  # the guides have examples
    if context.command_path == "seatrial check":  # the page begins with a table of these
        text = re.sub(r"^  Exit codes:\n( .*\n)+\n", "", text, flags=re.MULTILINE)
    text = re.sub(r"^\w+:\n(\n|\Z)", "", text, flags=re.MULTILINE).rstrip()
    yield f"### {context.command_path}\n\n```text\n{text}\n```\n"
    if footer:
        yield f"{footer}\n"
    if isinstance(command, click.Group):
        for subcommand in command.list_commands(context):
            yield from _help(context, subcommand, described)


def _options(context: click.Context) -> list[click.Option]:
    return [
        option for option in context.command.params if isinstance(option, click.Option) and not option.hidden
    ]


def _remove_repeated_options(context: click.Context, described: Described) -> list[str]:
    """Remove the options whose help an earlier command has shown, and return a link to that for each."""
    kept = []
    links = []
    for parameter in context.command.params:
        # An argument must stay, or the usage line would lack it.
        record = parameter.get_help_record(context) if isinstance(parameter, click.Option) else None
        if record is not None and described.setdefault(record, context.command_path) != context.command_path:
            anchor = described[record].replace(" ", "-")
            links.append(f"[`{max(parameter.opts, key=len)}`](#{anchor})")
        else:
            kept.append(parameter)
    context.command.params = kept
    return links


def json_fields() -> list[str]:
    """Run sample commands and tabulate the top-level keys of their JSON output."""
    lines = ["| Command | Fields |", "|---|---|"]
    with TemporaryDirectory() as directory, chdir(directory):
        printed("seatrial check raft --mutant vote-twice --checkpoint run -o trace.json")
        for sample in JSON_SAMPLES:
            keys = json.loads(printed(f"seatrial {sample} --format json"))
            lines.append(f"| `{sample}` | {', '.join(f'`{key}`' for key in keys)} |")
    return lines
