"""``seatrial list``: print the catalogue."""

from pathlib import Path

import click

from seatrial.cli.options import FORMATS, report_options
from seatrial.cli.output import publish
from seatrial.render.text.catalogue import listing_json, render_listing


@click.command("list")
@click.argument("name", required=False)
@click.option(
    "-v", "--verbose", is_flag=True, help="Add full descriptions, default parameters, sources and fairness."
)
@report_options(FORMATS)
def list_command(name: str | None, form: str | None, output: Path | None, *, verbose: bool) -> int:
    """List scenarios, properties, mutants, lemmas and tables, one per line.

    NAME restricts the list to one scenario (a name or my_module:scenario) or to the scenarios in a module.
    """
    return publish(listing_json(name), lambda _: render_listing(name, verbose=verbose), form, output)
