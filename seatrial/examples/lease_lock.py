"""A lock with leases and fencing tokens: a client that was paused cannot write after its lease has expired.

A paused client cannot know that it has lost the lock. Each lease therefore has a number, its fencing token,
and the storage rejects writes with an older token than the newest it has seen.
"""

from seatrial import Process, System, may, require, scenario


class Lock(Process):
    free = True
    leases = 0

    def acquire(self, client):
        require(self.free)
        self.free = False
        self.leases += 1
        client.grant(self.leases)

    def release(self, token):
        if token == self.leases:
            self.free = True

    @may
    def let_the_lease_expire(self):
        self.free = True


class Store(Process):
    writes = []

    def write(self, token):
        if token >= max(self.writes, default=0):
            self.writes.append(token)


class Client(Process):
    lock: Lock
    store: Store
    asked = False
    token = 0

    @may
    def ask_for_the_lock(self):
        require(not self.asked)
        self.asked = True
        self.lock.acquire(self)

    def grant(self, token):
        self.token = token

    @may
    def write(self):
        require(self.token)
        self.store.write(self.token)

    @may
    def give_the_lock_back(self):
        require(self.token)
        self.lock.release(self.token)
        self.asked, self.token = False, 0


@scenario
def lease_lock(leases=2, writes=2):
    """Two clients share a lock with leases; the storage checks the tokens."""
    limits = {"lock.leases": leases, "store.writes": writes, "copies": 1}
    return System(clients=[Client(), Client()], lock=Lock(), store=Store(), limits=limits)


@lease_lock.always
def no_stale_write(store):
    """No write of an earlier lease is accepted after one of a later lease."""
    return store.writes == sorted(store.writes)


@lease_lock.sometimes
def both_believe(a: Client, b: Client):
    """Two clients believe that they have the lock."""
    return a.token and b.token


class Trusting(Store):
    """The storage accepts every write."""

    def write(self, token):
        self.writes.append(token)


lease_lock.wide = {"leases": 5, "writes": 5}  # fuzzing also tries these bounds

MUTANTS = {Trusting: no_stale_write}
