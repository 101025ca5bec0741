"""The ``seatrial`` command group, and the mapping from exceptions to exit codes.

Commands are imported on first use. A plugin adds commands by registering a module with its own `COMMANDS`
mapping under the ``seatrial.commands`` entry point.
"""

import shlex
import sys
from collections.abc import Mapping, Sequence
from functools import cache
from importlib import import_module

import click

from seatrial.cli.exit_codes import INCOMPLETE, INTERRUPTED, WRONG_USAGE, final_exit_code
from seatrial.cli.help import ExamplesContext, help_data, write_sections
from seatrial.cli.streams import brief_warnings, configure_streams, print_error
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.support.files import INPUTS

COMMANDS: Mapping[str, tuple[str, str]] = {
    "new": (".new:new", "Create a starter model and its tests."),
    "check": (".check:check", "Search every reachable state for a property violation."),
    "simulate": (".simulate:simulate", "Look for violations with long random runs."),
    "play": (".play:play", "Step through a scenario interactively in a browser."),
    "status": (".checkpoint:status", "Show the progress of a checkpointed run."),
    "zoo": (".zoo:zoo", "Run the mutation tests, or explain one mutant."),
    "replay": (".replay:replay_command", "Check whether a trace still reproduces its violation."),
    "show": (".replay:show", "Print a trace, or convert it to another format."),
    "cite": (".replay:cite", "Print a citation for a trace, as text and BibTeX."),
    "gallery": (".gallery:gallery", "Build a static website from traces."),
    "prove": (".prove:prove", "Prove a lemma or protocol for any cluster size, with Z3."),
    "table": (".prove:table_command", "Print a fault-tolerance table and prove each row."),
    "topology": (".prove:topology_command", "Compare the cost and availability of cluster topologies."),
    "audit": ("seatrial.cli.audit:audit", "Predict what failures and drains do to your own cluster."),
    "driver": ("seatrial.cli.driver:driver", "Build or test an adapter for a real implementation."),
    "list": (".list:list_command", "List scenarios to start with, or everything with --all."),
}
"""The import path and summary of each command, so that ``seatrial --help`` need not import any."""


@cache
def _commands() -> dict[str, tuple[str, str]]:
    from importlib.metadata import entry_points  # noqa: PLC0415  # slow to import

    plugins = [point.value for point in entry_points(group="seatrial.commands")]
    modules = map(import_module, ["seatrial.cli.article", *plugins])
    return dict(COMMANDS) | {name: entry for module in modules for name, entry in module.COMMANDS.items()}


class Commands(click.Group):
    """A group whose commands are loaded when they are used."""

    context_class = ExamplesContext

    def list_commands(self, ctx: click.Context) -> list[str]:  # noqa: ARG002  # click's own signature
        return list(_commands())

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        name, *rest = args
        synonym = None if name in COMMANDS else help_data()["command-synonyms"].get(name)
        if synonym and name not in self.list_commands(ctx):
            from seatrial.cli._unknown_options import with_known_options  # noqa: PLC0415  # slow to import
            from seatrial.cli.names import expand_synonym  # noqa: PLC0415  # as above

            if name == "help" and rest and not rest[0].startswith("-"):
                self.get_command(ctx, rest[0])  # raises for an unknown command
            words = expand_synonym(synonym, rest)
            if words[0] in COMMANDS:
                words = [words[0], *with_known_options(self.get_command(ctx, words[0]), words[1:])]
            raise WrongUsage(f"there is no command {name!r}; use seatrial {shlex.join(words)}")
        return super().resolve_command(ctx, args)

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command:  # noqa: ARG002  # as above
        known = COMMANDS if cmd_name in COMMANDS else _commands()
        if cmd_name not in known:
            error = unknown_name("command", cmd_name, known, "seatrial --help")
            error.topic = cmd_name
            raise error
        reference, _ = known[cmd_name]
        module, _, name = reference.partition(":")
        command: click.Command = getattr(import_module(module, __package__), name)
        command.context_class = ExamplesContext
        return command

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:  # noqa: ARG002  # as above
        rows = {name: (name, summary) for name, (_, summary) in _commands().items()}
        write_sections(formatter, "commands", rows)


def _print_version(ctx: click.Context, _: click.Parameter, requested: bool) -> None:  # noqa: FBT001  # click's signature
    if requested and not ctx.resilient_parsing:
        from seatrial.checker.search.checkpoint import version  # noqa: PLC0415  # slow to import

        click.echo(f"seatrial, version {version()}")
        ctx.exit()


@click.group(cls=Commands, context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 100})
@click.option(
    "--version",
    is_flag=True,
    expose_value=False,
    is_eager=True,
    callback=_print_version,
    help="Show the version and exit.",
)
def seatrial() -> None:
    """A model checker, fuzzer and prover for distributed protocols.

    Run `seatrial COMMAND --help` for a command's options and examples.
    """
    INPUTS.clear()


seatrial.result_callback()(final_exit_code)


def main(arguments: Sequence[str] | None = None) -> None:
    """Run the command line and exit. Usage errors are printed as one line, without a traceback."""
    configure_streams()
    code = WRONG_USAGE
    try:
        with brief_warnings():
            code = seatrial.main(args=arguments, prog_name="seatrial", standalone_mode=False)
    except click.exceptions.NoArgsIsHelpError as error:
        sys.stderr.write(f"{error.format_message()}\n")
    except (click.exceptions.Abort, KeyboardInterrupt):
        print_error("interrupted")
        code = INTERRUPTED
    except WrongUsage as error:
        from seatrial.cli.names import related_commands, with_other_use  # noqa: PLC0415  # slow to import

        print_error(with_other_use(error), related_commands(error.topic))
    except MemoryError:
        print_error("INCOMPLETE: out of memory; use smaller bounds")
        code = INCOMPLETE
    except BaseException as error:  # a model must not choose the exit code with SystemExit
        from seatrial.cli.errors import describe_user_error, format_click_error  # noqa: PLC0415  # slow to import

        message = (
            format_click_error(error)
            if isinstance(error, click.ClickException)
            else describe_user_error(error)
        )
        if message is None:  # a bug in seatrial: keep the traceback
            raise
        print_error(message)
    sys.exit(code)
