import click

from seatrial import Process, System, may, require, scenario


class Node(Process):
    peers: list["Node"]
    has_sent = False
    received = 0

    @may
    def send_pings(self):
        require(not self.has_sent)
        self.has_sent = True
        for peer in self.peers:
            peer.ping()

    def ping(self):
        self.received += 1


@scenario
def ping(duplicates=0):
    """Two nodes ping each other."""
    return System(nodes=[Node(), Node()], duplicates=duplicates)


@ping.always
def at_most_once(node: Node):
    """No ping arrives twice."""
    return node.received <= 1


@click.command()
def hello():
    """Print a greeting."""
    click.echo("Hello from a plugin.")


SCENARIOS = [ping.as_scenario()]
COMMANDS = {"hello": ("seatrial_ping:hello", "Print a greeting.")}
