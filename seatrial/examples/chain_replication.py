"""Chain replication: writes go from the head of a chain of servers to its tail, which confirms them.

So what is confirmed is on every server, and the chain loses nothing when one fails: it is taken out, and its
neighbours are joined. The tail can answer reads, as it has nothing that could be lost. The client repeats a
write until it is confirmed.
"""

from seatrial import Process, Shared, System, may, require, scenario, will


class Chain(Shared):
    servers: list  # that have not failed, from the head to the tail


class Server(Process):
    chain: Chain
    client: "Client"
    version = 0

    def store(self, version):
        if self in self.chain.servers:
            self.version = max(self.version, version)
            self._pass_on()

    def _pass_on(self):
        behind = self.chain.servers[self.chain.servers.index(self) + 1 :]
        if behind:
            behind[0].store(self.version)
        else:
            self.client.confirm(self.version)

    @may
    def fail(self):
        require(self in self.chain.servers and len(self.chain.servers) > 1)
        self.chain.servers.remove(self)


class Client(Process):
    chain: Chain
    writes: int
    confirmed = 0

    @will
    def write(self):
        require(self.confirmed < self.writes)
        self.chain.servers[0].store(self.confirmed + 1)

    def confirm(self, version):
        self.confirmed = max(self.confirmed, version)


@scenario
def chain_replication(servers=3, writes=2):
    """A client writes to a chain, and all servers but one may fail."""
    group = [Server() for _ in range(servers)]
    return System(chain=Chain(group), servers=group, client=Client(writes), merge_messages=True)


chain_replication.enables = {"writes": ["write", "deliver"]}


@chain_replication.always
def what_is_confirmed_is_everywhere(client, chain, servers):
    """Every server of the chain has what was confirmed."""
    return all(one.version >= client.confirmed for one in servers if one in chain.servers)


@chain_replication.always
def nobody_is_ahead(chain, servers):
    """No server has a newer version than one before it in the chain."""
    versions = [one.version for one in servers if one in chain.servers]
    return versions == sorted(versions, reverse=True)


@chain_replication.eventually
def every_write_is_confirmed(client):
    """In the end every write is confirmed."""
    return client.confirmed == client.writes


class Hasty(Server):
    """Each server confirms what it has stored."""

    def store(self, version):
        super().store(version)
        self.client.confirm(version)


class Terse(Server):
    """A server passes on only what is new to it, though the next one may have failed before it had it."""

    def store(self, version):
        if version > self.version:
            super().store(version)


class Backward(Client):
    """The client writes to the tail."""

    def write(self):
        require(self.confirmed < self.writes)
        self.chain.servers[-1].store(self.confirmed + 1)


MUTANTS = {
    Hasty: what_is_confirmed_is_everywhere,
    Terse: every_write_is_confirmed,
    Backward: nobody_is_ahead,
}
