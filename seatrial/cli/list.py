"""``seatrial list``: print the catalogue."""

from pathlib import Path

import click

from seatrial.cli.help import help_data
from seatrial.cli.options import FORMATS, report_options
from seatrial.cli.output import publish
from seatrial.render.text.catalogue import listing_json, render_listing, render_starters


@click.command("list")
@click.argument("name", required=False)
@click.option(
    "--all", "is_complete", is_flag=True, help="List every scenario, property, mutant, lemma and table."
)
@click.option(
    "-v",
    "--verbose",
    is_flag=True,
    help="Like --all, with full descriptions, default parameters, sources and fairness.",
)
@report_options(FORMATS)
def list_command(
    name: str | None, form: str | None, output: Path | None, *, is_complete: bool = False, verbose: bool
) -> int:
    """List the scenarios to start with, or everything with --all.

    With NAME, list the properties, mutants and rules of one scenario (a name or my_module:scenario), or of
    the scenarios in a module. JSON output is always complete.
    """

    def text(_: object) -> str:
        if name is not None or is_complete or verbose:
            return render_listing(name, verbose=verbose)
        data = help_data()
        return render_starters(data["starters"], data["suggestions"], data["starter-notes"])

    return publish(listing_json(name), text, form, output)
