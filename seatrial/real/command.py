"""The command ``seatrial driver``, for drivers of one's own and for those of etcd's Raft library."""

from collections.abc import Sequence

import click

from seatrial.real.build import NEWEST, etcd
from seatrial.real.conformance import Nonconformity, conformity
from seatrial.real.driver import join_command, words_of

VIOLATED = 12


@click.group()
def driver() -> None:
    """Drivers put real implementations in the place of a model's processes (docs/real-code.md)."""


@driver.command(short_help="Check whether a driver keeps to the protocol.")
@click.argument("command")
def check(command: str) -> int:
    """Check whether the driver that COMMAND starts keeps to the protocol."""
    try:
        for sentence in conformity(words_of(command)):
            click.echo(sentence)
    except Nonconformity as found:
        click.echo(str(found))
        return VIOLATED
    return 0


@driver.command(short_help="Build the driver of etcd's Raft library.")
@click.argument("versions", nargs=-1)
def build(versions: Sequence[str]) -> None:
    """Build the drivers for VERSIONS of etcd's Raft library, by default the newest, and say where they are.

    The first use of a version does the same; afterwards, neither Go nor the network is needed.
    """
    for version in versions or (NEWEST,):
        click.echo(join_command(etcd(version)))
