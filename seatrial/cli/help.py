"""Lay out ``--help``: commands and options under headings, followed by examples.

The headings and examples are in ``seatrial/help.toml``, because they mention specific protocols.
"""

from collections.abc import Mapping
from functools import cache
from pkgutil import get_data
from typing import Any

import click


@cache
def help_data() -> dict[str, Any]:
    """Return the contents of ``help.toml``."""
    import tomllib  # noqa: PLC0415  # only needed for help and hints

    return tomllib.loads((get_data("seatrial", "help.toml") or b"").decode())


def write_sections(formatter: click.HelpFormatter, kind: str, rows: Mapping[str, tuple[str, str]]) -> None:
    """Write help rows under the headings for `kind`, "commands" or "options". Unlisted rows come last."""
    remaining = dict(rows)
    for title, names in {**help_data()[kind], f"Other {kind}": list(rows)}.items():
        if section := [remaining.pop(name) for name in names if name in remaining]:
            with formatter.section(title):
                formatter.write_dl(section, col_max=24)


def _long_name(option: click.Option) -> str:
    """Return the name under which ``help.toml`` lists an option. Click 8.4 puts -h before or after --help."""
    names = [name for name in option.opts if name.startswith("--")] or option.opts
    return names[-1]


class GroupedCommand(click.Command):
    """A command whose help groups the options by topic."""

    def format_options(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        options = (param for param in self.get_params(ctx) if isinstance(param, click.Option))
        rows = {_long_name(option): row for option in options if (row := option.get_help_record(ctx))}
        names = help_data()["common"].get(self.name or "", ())
        if common := [rows.pop(name) for name in names if name in rows]:
            with formatter.section("Common options"):
                formatter.write_dl(common, col_max=24)
        write_sections(formatter, "options", rows)


class ExamplesContext(click.Context):
    """A context that appends the command's examples to its help."""

    def get_help(self) -> str:
        examples = help_data()["examples"].get(self.info_name or "")
        return super().get_help() + ("\n  ".join(["\n\nExamples:", *examples]) if examples else "")
