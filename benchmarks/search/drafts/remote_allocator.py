"""An allocator that exchanges messages with its clients (after tlaplus/Examples, AllocatorImplementation)."""

from itertools import combinations, permutations

from seatrial import Process, System, choose, may, require, scenario


def subsets(items):
    return [frozenset(part) for size in range(1, len(items) + 1) for part in combinations(items, size)]


class Allocator(Process):
    clients: list["Client"]

    def __init__(self, clients, resources):
        self.resources = resources
        self.wanted = [set() for _ in range(clients)]
        self.given = [set() for _ in range(clients)]
        self.queue = []

    def request(self, client, resources):
        require(not self.given[client])
        self.wanted[client] = set(resources)

    def take_back(self, client, resources):
        self.given[client] -= resources

    @may
    def schedule(self):
        new = {client for client, wanted in enumerate(self.wanted) if wanted and client not in self.queue}
        require(new)
        self.queue.extend(choose(permutations(new)))

    @may
    def allocate(self):
        client = choose(self.queue)
        free = set(self.resources)
        for given in self.given:
            free -= given
        for earlier in self.queue[: self.queue.index(client)]:
            free -= self.wanted[earlier]
        grant = choose(subsets(free & self.wanted[client]))
        self.given[client] |= grant
        self.wanted[client] -= grant
        if not self.wanted[client]:
            self.queue.remove(client)
        self.clients[client].granted(grant)


class Client(Process):
    allocator: Allocator

    def __init__(self, number, resources):
        self.number = number
        self.resources = resources
        self.awaited = set()
        self.held = set()

    @may
    def ask(self):
        require(not self.awaited and not self.held)
        resources = choose(subsets(self.resources))
        self.awaited = set(resources)
        self.allocator.request(self.number, resources)

    def granted(self, resources):
        for resource in resources:
            self.awaited.discard(resource)
            self.held.add(resource)

    @may
    def give_back(self):
        resources = choose(subsets(self.held))
        self.held -= resources
        self.allocator.take_back(self.number, resources)


@scenario
def remote_allocator(clients=3, resources=2):
    names = {f"r{i}" for i in range(resources)}
    return System(
        allocator=Allocator(clients, set(names)), users=[Client(i, set(names)) for i in range(clients)]
    )


@remote_allocator.always
def exclusive(a: Client, b: Client):
    return not a.held & b.held
