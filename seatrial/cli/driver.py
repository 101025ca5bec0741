"""The ``seatrial driver`` commands: test a custom driver, or build the one for etcd's Raft library."""

from collections.abc import Sequence

import click

from seatrial.real.build import NEWEST, etcd
from seatrial.real.conformance import ConformanceError, check_conformance
from seatrial.real.driver import join_command, split_command
from seatrial.support.printable import printable

VIOLATED = 12


@click.group()
def driver() -> None:
    """Build and test drivers for real Raft implementations.

    A driver is a program that lets a search run real code instead of the model.

    See docs/guides/real-code.md.
    """


@driver.command(short_help="Test that a driver conforms to the protocol.")
@click.argument("command")
def check(command: str) -> int:
    """Test that the driver started by COMMAND conforms to the protocol. Exit with 12 if it does not.

    Example: seatrial driver check "python my_driver.py"
    """
    try:
        for line in check_conformance(split_command(command)):
            click.echo(printable(line))
    except ConformanceError as error:
        click.echo(printable(str(error)))
        return VIOLATED
    return 0


@driver.command(short_help="Build the driver for etcd's Raft library.")
@click.argument("versions", nargs=-1)
def build(versions: Sequence[str]) -> None:
    """Build drivers for VERSIONS of etcd's Raft library (default: the newest) and print their paths.

    Drivers are also built on first use. Once built, they need neither Go nor network access.
    """
    for version in versions or (NEWEST,):
        click.echo(join_command(etcd(version)))
