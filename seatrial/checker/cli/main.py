"""The command line: ``seatrial``. Exit codes: see `seatrial.checker.search.verdict`; 2 for wrong usage.

Each command is in a file of its own, and loaded when it is used. The entry points ``seatrial.commands`` name
modules with more of them, in a mapping `COMMANDS` as the one here.
"""

import sys
from collections.abc import Mapping, Sequence
from functools import cache
from importlib import import_module

import click

from seatrial.checker.cli.streams import brief_warnings, complain, configure_streams
from seatrial.core.errors import WrongUsage, unknown

WRONG_USAGE, INCOMPLETE, INTERRUPTED = 2, 20, 130

COMMANDS: Mapping[str, tuple[str, str]] = {
    "new": (".new:new", "Write a small system and its test, to start from."),
    "check": (".check:check", "Search a scenario for violations of its properties."),
    "simulate": (".simulate:simulate", "Run a scenario at random, deep and fast."),
    "play": (".play:play", "Choose every step of a scenario yourself, on a page."),
    "status": (".folder:status", "Say how far a long run is, from another terminal."),
    "zoo": (".zoo:zoo", "Find and explain every known mutant."),
    "replay": (".replay:replay_command", "Run a trace again: is the violation still there?"),
    "show": (".replay:show", "Show a trace, step by step."),
    "cite": (".replay:cite", "Cite a trace: its id, the command that finds it, text and BibTeX."),
    "gallery": (".gallery:gallery", "Make a small web site of traces."),
    "prove": (".prove:prove", "Prove what holds for every number of members."),
    "table": (".prove:table_command", "Print a table, with each row proved."),
    "topology": (".prove:topology_command", "Print what each topology of a cluster costs and tolerates."),
    "driver": ("seatrial.real.command:driver", "Build or check a driver, which runs real code."),
    "list": (".list:list_command", "List scenarios, properties, mutants, lemmas and tables."),
}
"""Where each command is, and what it does: `seatrial --help` loads none of them."""


@cache
def _commands() -> dict[str, tuple[str, str]]:
    from importlib.metadata import entry_points  # noqa: PLC0415  # slow to load: only for what is not found here

    modules = [import_module(point.value) for point in entry_points(group="seatrial.commands")]
    return dict(COMMANDS) | {name: told for module in modules for name, told in module.COMMANDS.items()}


class Commands(click.Group):
    """A group whose commands are loaded when they are used."""

    def list_commands(self, ctx: click.Context) -> list[str]:  # noqa: ARG002  # click's own signature
        return list(_commands())

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command:  # noqa: ARG002  # as above
        known = COMMANDS if cmd_name in COMMANDS else _commands()
        if cmd_name not in known:
            raise unknown("command", cmd_name, known, "seatrial --help")
        module, _, name = known[cmd_name][0].partition(":")
        command: click.Command = getattr(import_module(module, __package__), name)
        return command

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:  # noqa: ARG002  # as above
        with formatter.section("Commands"):
            formatter.write_dl([(name, short) for name, (_, short) in _commands().items()])


def _print_version(ctx: click.Context, _: click.Parameter, is_asked: bool) -> None:  # noqa: FBT001  # click's signature
    if is_asked and not ctx.resilient_parsing:
        from seatrial.checker.search.folder import version  # noqa: PLC0415  # as above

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
    """Check replicated systems: search small ones, fuzz large ones, prove what holds for all."""


def main(arguments: Sequence[str] | None = None) -> None:
    """Run the command line and exit with its code; what is wrong with its usage is one sentence."""
    configure_streams()
    code = WRONG_USAGE
    try:
        with brief_warnings():
            code = seatrial.main(args=arguments, prog_name="seatrial", standalone_mode=False)
    except click.exceptions.NoArgsIsHelpError as error:
        sys.stderr.write(f"{error.format_message()}\n")
    except (click.exceptions.Abort, KeyboardInterrupt):
        complain("interrupted")
        code = INTERRUPTED
    except WrongUsage as error:
        complain(str(error))
    except MemoryError:
        complain("INCOMPLETE: out of memory; use smaller bounds")
        code = INCOMPLETE
    except BaseException as error:  # a model must not choose the exit code with SystemExit
        from seatrial.checker.cli.errors import blamed, refusal  # noqa: PLC0415  # only where something is wrong

        said = refusal(error) if isinstance(error, click.ClickException) else blamed(error)
        if said is None:  # the checker's own: whoever mends it wants all of it
            raise
        complain(said)
    sys.exit(code)
