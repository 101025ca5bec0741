"""Small Python models, each with a real fault. A check must report a violation, or refuse the model.

`CASES` maps a stable id to a function that returns a scenario. The answers of releases are recorded by that
id, so never change what an id stands for. This file also runs on release 0.7, and uses only its public names.
"""

# ruff: noqa: RUF012  # a container as a default is safe in a process

from functools import partial
from itertools import product

from seatrial import Durable, Process, Shared, System, choose, may, require, scenario, will

# Reads that ask whichever replicas come first in a set. Each is stale in some order of that set.


def first_in_loop(names, version):
    for name in names:
        return version[name]
    return None


def last_in_loop(names, version):
    seen = None
    for name in names:
        seen = version[name]
    return seen


def popped(names, version):
    return version[set(names).pop()]


def tie_of_min(names, version):
    return version[min(names, key=len)]


def first_in_dict(names, version):
    answers = {name: version[name] for name in names}
    return next(iter(answers.values()))


def first_two(names, version):
    return max(version[name] for name in list(names)[:2])


def zipped(names, version):
    routes = dict(zip({"east", "north", "west"}, names, strict=False))
    return version[routes["east"]]


READS = (first_in_loop, last_in_loop, popped, tie_of_min, first_in_dict, first_two, zipped)


def replicas(size):
    return [f"n{number:02}" for number in range(1, size + 1)]


def missed_by(read, size):
    """Return replicas that make a read stale, though neither in sorted order nor in its reverse."""
    return {"n01", f"n{size:02}"} if read is first_two else {"n02"}


def stale_read(read, size, writes, *, in_property=False):
    """The last write misses some replicas, and a step or the property may read only those."""
    missed = missed_by(read, size)

    class Store(Process):
        names = set(replicas(size))
        version = dict.fromkeys(replicas(size), 0)
        written = 0
        last_read = None

        @may
        def write(self):
            require(self.written < writes)
            self.written += 1
            for name in sorted(self.names):
                if self.written < writes or name not in missed:
                    self.version[name] = self.written

        @may
        def get(self):
            is_fresh = in_property or read(self.names, self.version) == self.written
            self.last_read = "fresh" if is_fresh else "stale"

    @scenario
    def model():
        return System(store=Store())

    @model.always
    def reads_are_fresh(store):
        if in_property:
            return read(store.names, store.version) == store.written
        return store.last_read != "stale"

    return model


def stale_quorum(size, versions):
    """The write that fills a store of three keys misses two replicas, and a read asks any two."""
    missed = missed_by(first_two, size)

    class Store(Process):
        names = set(replicas(size))
        data = {name: dict.fromkeys("xyz", 0) for name in replicas(size)}
        committed = dict.fromkeys("xyz", 0)
        last_read = None

        @may
        def write(self):
            key = choose("xyz")
            require(self.committed[key] < versions)
            self.committed[key] += 1
            is_full = min(self.committed.values()) == versions
            for name in sorted(self.names - missed if is_full else self.names):
                self.data[name][key] = self.committed[key]

        @may
        def get(self):
            quorum = list(self.names)[:2]
            seen = {key: max(self.data[name][key] for name in quorum) for key in "xyz"}
            self.last_read = "fresh" if seen == self.committed else "stale"

    @scenario
    def model():
        return System(store=Store())

    @model.always
    def reads_are_fresh(store):
        return store.last_read != "stale"

    return model


def overcommitted_node(size, ticks):
    """A scheduler takes the first node of a set without asking for room. One node is full for one tick."""

    class Node(Process):
        pods = 0

        def start(self, has_room):
            assert has_room, "the node is full"
            self.pods = 1

    class Scheduler(Process):
        node: Node
        names = set(replicas(size))
        tick = 0
        has_placed = False

        @may
        def wait(self):
            require(self.tick < ticks and not self.has_placed)
            self.tick += 1

        @may
        def place(self):
            require(not self.has_placed)
            self.has_placed = True
            full = {"n02"} if self.tick == ticks - 2 else set()
            first, *_ = self.names
            self.node.start(first not in full)

    @scenario
    def model():
        return System(scheduler=Scheduler(), node=Node())

    return model


# Faults that have nothing to do with the order of a set.


def overflow(capacity, batch):
    """A queue asks whether it has any room, and then takes a whole batch."""

    class Queue(Process):
        length = 0

        @may
        def put(self):
            require(self.length < capacity)
            self.length += choose([1, batch])

    @scenario
    def model():
        return System(queue=Queue())

    @model.always
    def fits(queue):
        return queue.length <= capacity

    return model


def lost_update(writers, increments):
    """Writers read a counter in one step and write it in the next, so two can read the same value."""

    class Counter(Shared):
        value = 0

    class Writer(Process):
        counter: Counter
        done = 0

        @may
        def increment(self):
            require(self.done < increments)
            seen = self.counter.value
            yield
            self.counter.value = seen + 1
            self.done += 1

    @scenario
    def model():
        return System(counter=Counter(), writers=[Writer() for _ in range(writers)])

    @model.always
    def counts_every_increment(counter, writers):
        return counter.value == sum(writer.done for writer in writers)

    return model


def forgotten_vote(candidates, crashes):
    """A voter forgets its vote in a crash, and can then elect a second candidate."""

    class Voter(Process):
        has_voted = False

        def request(self, candidate):
            if not self.has_voted:
                self.has_voted = True
                candidate.grant()

    class Candidate(Process):
        voter: Voter
        has_asked: Durable[bool] = False
        leads: Durable[bool] = False

        @may
        def ask(self):
            require(not self.has_asked)
            self.has_asked = True
            self.voter.request(self)

        def grant(self):
            self.leads = True

    @scenario
    def model():
        return System(voter=Voter(), candidates=[Candidate() for _ in range(candidates)], crashes=crashes)

    @model.always
    def one_leader(candidates):
        return sum(candidate.leads for candidate in candidates) <= 1

    return model


def payments(fault, count):
    """A payment is sent once and booked on arrival, so a loss, a duplicate or a crash spoils the balance."""

    class Account(Process):
        balance = 0

        def pay(self):
            self.balance += 1

    class Payer(Process):
        account: Account
        sent: Durable[int] = 0

        @will
        def send(self):
            require(self.sent < count)
            self.sent += 1
            self.account.pay()

    @scenario
    def model():
        return System(account=Account(), payer=Payer(), **{fault: 1})

    @model.eventually_always
    def is_settled(account):
        return account.balance == count

    return model


def philosophers(count):
    """Everybody takes the left fork first, so all can hold one fork and wait for ever."""

    class Table(Shared):
        taken = set()

    class Philosopher(Process):
        table: Table
        seat = 0
        forks = 0
        has_eaten = False

        @will
        def take(self):
            fork = (self.seat + self.forks) % count
            require(not self.has_eaten and fork not in self.table.taken)
            self.table.taken.add(fork)
            self.forks += 1
            if self.forks == 2:
                self.has_eaten = True
                self.table.taken -= {self.seat, fork}

    @scenario
    def model():
        return System(table=Table(), diners=[Philosopher(seat=seat) for seat in range(count)])

    @model.eventually
    def everybody_eats(diners):
        return all(diner.has_eaten for diner in diners)

    return model


def _cases():
    for read, (size, writes) in product(READS, [(3, 3), (3, 400), (5, 100)]):
        yield f"step-{read.__name__}-{size}-{writes}", partial(stale_read, read, size, writes)
    for read in READS:
        yield f"property-{read.__name__}-4-150", partial(stale_read, read, 4, 150, in_property=True)
    for size, writes in [(3, 3000), (4, 1000), (7, 300), (12, 300)]:
        yield f"step-first_two-{size}-{writes}", partial(stale_read, first_two, size, writes)
    templates = {
        stale_quorum: [(3, 4), (3, 6), (3, 12), (4, 4), (5, 6)],
        overcommitted_node: product([3, 6], [5, 500]),
        overflow: product([5, 2000], [2, 7]),
        lost_update: product([2, 3], [1, 3]),
        forgotten_vote: product([2, 3], [1, 2]),
        payments: product(["losses", "duplicates", "crashes"], [1, 4]),
        philosophers: [(2,), (3,), (5,)],
    }
    for template, rows in templates.items():
        for values in rows:
            yield "-".join(map(str, [template.__name__, *values])), partial(template, *values)


CASES = dict(_cases())
