"""A user's model: clients draw numbered tickets from a dispenser."""

# ruff: noqa: RUF012  # each process gets its own copy of a default

from seatrial import Process, System, may, require, scenario


class Dispenser(Process):
    issued = 0
    owners = {}

    def draw(self, client):
        self.issued += 1
        self.owners[self.issued] = client
        client.receive(self.issued)


class Client(Process):
    dispenser: Dispenser
    tickets = []

    @may
    def ask(self):
        require(len(self.tickets) < 3)
        self.dispenser.draw(self)

    def receive(self, ticket):
        self.tickets.append(ticket)


@scenario
def office():
    """Two clients draw four tickets."""
    limits = {"dispenser.issued": 4, "messages": 3}
    return System(clients=[Client(), Client()], dispenser=Dispenser(), limits=limits)


@office.always
def tickets_are_unique(a: Client, b: Client):
    """No two clients hold the same ticket."""
    return not set(a.tickets) & set(b.tickets)


@office.sometimes
def both_are_served(a: Client, b: Client):
    """Both clients hold a ticket."""
    return a.tickets and b.tickets
