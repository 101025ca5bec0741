from seatrial import Process, System, may, require, scenario


class Lock(Process):
    free = True
    leases = 0

    def acquire(self, client):
        require(self.free)
        self.free = False
        self.leases += 1
        client.grant(self.leases)

    @may
    def let_the_lease_expire(self):
        self.free = True


class Store(Process):
    writes = []

    def write(self, lease):
        if lease >= max(self.writes, default=0):
            self.writes.append(lease)


class Client(Process):
    lock: Lock
    store: Store
    lease = 0

    @may
    def ask_for_the_lock(self):
        self.lock.acquire(self)

    def grant(self, lease):
        self.lease = lease

    @may
    def write(self):
        require(self.lease)
        self.store.write(self.lease)


@scenario
def lease_lock(leases=2):
    """Two clients share a lock with leases."""
    limits = {"lock.leases": leases, "store.writes": 3, "messages": 2, "copies": 1}
    return System(lock=Lock(), store=Store(), clients=[Client(), Client()], limits=limits)


@lease_lock.always
def no_stale_write(store):
    """After a write of a later lease, none of an earlier one is accepted."""
    return store.writes == sorted(store.writes)


@lease_lock.sometimes
def both_believe(a: Client, b: Client):
    """Two clients believe that they have the lock."""
    return a.lease and b.lease
