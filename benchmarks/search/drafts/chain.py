"""Chain replication with a master that removes failed servers. Servers are objects with methods."""

from collections import deque
from enum import Enum

from seatrial import Process, System, choose, may, require, scenario


class Status(Enum):
    UP = "up"
    DOWN = "down"


class Server:
    def __init__(self, name):
        self.name = name
        self.status = Status.UP
        self.history = []
        self.inbox = deque()

    def apply(self, update, successor):
        self.history.append(update)
        if successor is not None:
            successor.inbox.append(update)


class Chain(Process):
    def __init__(self, servers, updates):
        self.servers = [Server(i) for i in range(servers)]
        self.left = updates

    def live(self):
        return choose([i for i, server in enumerate(self.servers) if server.status is Status.UP])

    def after(self, index):
        return self.servers[index + 1] if index + 1 < len(self.servers) else None

    @may
    def update(self):
        require(self.left > 0 and self.servers[0].status is Status.UP)
        self.left -= 1
        self.servers[0].apply((self.left, choose(["put", "delete"])), self.after(0))

    @may
    def receive(self):
        index = self.live()
        require(self.servers[index].inbox)
        self.servers[index].apply(self.servers[index].inbox.popleft(), self.after(index))

    @may
    def fail(self):
        require(sum(server.status is Status.UP for server in self.servers) > 2)
        self.servers[self.live()].status = Status.DOWN

    @may
    def remove(self):
        index = choose([i for i, server in enumerate(self.servers) if server.status is Status.DOWN])
        successor = self.after(index)
        del self.servers[index]
        if successor is not None:
            known = self.servers[index - 1].history if index else []
            successor.inbox = deque(known[len(successor.history) :])


@scenario
def chain(servers=4, updates=5):
    return System(chain=Chain(servers, updates))


@chain.always
def updates_propagate_in_order(chain):
    for earlier, later in zip(chain.servers, chain.servers[1:]):
        assert earlier.history[: len(later.history)] == later.history
