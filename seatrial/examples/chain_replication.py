"""Chain replication: writes travel from the head of a chain of servers to its tail, which confirms them.

A confirmed write is on every server, so a failed server can be removed without losing data, and the tail can
safely serve reads. The client retries each write until it is confirmed.
"""

from seatrial import Process, Shared, System, may, require, scenario, will


class Chain(Shared):
    servers: list  # the live servers, from head to tail


class Server(Process):
    chain: Chain
    client: "Client"
    version = 0

    def store(self, version):
        if self in self.chain.servers:
            self.version = max(self.version, version)
            self._pass_on()

    def _pass_on(self):
        successors = self.chain.servers[self.chain.servers.index(self) + 1 :]
        if successors:
            successors[0].store(self.version)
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
    """Every server in the chain has every confirmed write."""
    return all(server.version >= client.confirmed for server in servers if server in chain.servers)


@chain_replication.always
def nobody_is_ahead(chain, servers):
    """No server has a newer version than its predecessor."""
    versions = [server.version for server in servers if server in chain.servers]
    return versions == sorted(versions, reverse=True)


@chain_replication.eventually
def every_write_is_confirmed(client):
    """Every write is eventually confirmed."""
    return client.confirmed == client.writes


class Hasty(Server):
    """Every server confirms writes, not just the tail."""

    def store(self, version):
        super().store(version)
        self.client.confirm(version)


class Terse(Server):
    """A server does not forward retries, although its successor may have failed."""

    def store(self, version):
        if version > self.version:
            super().store(version)


class Backward(Client):
    """The client writes to the tail."""

    def write(self):
        require(self.confirmed < self.writes)
        self.chain.servers[-1].store(self.confirmed + 1)


chain_replication.wide = {"writes": 4}  # fuzzing also tries these bounds

MUTANTS = {
    Hasty: what_is_confirmed_is_everywhere,
    Terse: every_write_is_confirmed,
    Backward: nobody_is_ahead,
}
