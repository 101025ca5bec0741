"""A resource allocator, after ``SimpleAllocator`` by Stephan Merz in the TLA+ examples.

Other clients may take a resource whenever it is free, so a waiting client can acquire it only now and then.
Weak fairness would let that client starve; strong fairness does not.
"""

from itertools import combinations

from seatrial import Process, Shared, System, choose, may, require, scenario, will


def choose_some(resources):
    """Return any nonempty subset."""
    sizes = range(1, len(resources) + 1)
    return choose(frozenset(subset) for size in sizes for subset in combinations(sorted(resources), size))


class Pool(Shared):
    resources: set[int]
    taken = set()


class Client(Process):
    pool: Pool
    wanted = set()
    held = set()

    # A client that neither wants nor holds anything asks for some resources.
    @may
    def request(self):
        require(not self.wanted and not self.held)
        self.wanted |= choose_some(self.pool.resources)

    # A client gets some of the free resources that it wants.
    @will(strong=True)
    def acquire(self):
        granted = choose_some(self.wanted - self.pool.taken)
        self.wanted -= granted
        self.held |= granted
        self.pool.taken |= granted

    # A client can return resources at any time, even before it has all that it wants.
    @may
    def release_some(self):
        released = choose_some(self.held)
        self.held -= released
        self.pool.taken -= released

    # A client eventually returns all that it holds.
    @will
    def release_all(self):
        require(self.held)
        self.pool.taken -= self.held
        self.held.clear()


@scenario
def allocator(clients=3, resources=2):
    """Clients compete for sets of resources."""
    return System(pool=Pool(set(range(resources))), clients=[Client() for _ in range(clients)])


@allocator.always
def exclusive(a: Client, b: Client):
    """No two clients hold the same resource."""
    return a.held.isdisjoint(b.held)


@allocator.eventually(after=lambda client: not client.wanted)
def resources_are_returned(client: Client):
    """A satisfied client eventually holds nothing."""
    return not client.held


@allocator.always_eventually
def requests_are_satisfied(client: Client):
    """Every request is eventually granted in full."""
    return not client.wanted


class WeaklyFair(Client):
    """A client is only sure to get a resource that stays free."""

    @will
    def acquire(self):
        super().acquire()


MUTANTS = {WeaklyFair: requests_are_satisfied}
