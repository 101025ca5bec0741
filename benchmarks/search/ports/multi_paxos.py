"""Multi-Paxos with a set of all messages ever sent (after Examples MultiPaxos-SMR, without symmetry)."""

from dataclasses import dataclass
from itertools import permutations
from typing import NamedTuple

from seatrial import Process, Shared, System, choose, may, require, scenario


class Msg(NamedTuple):
    kind: str
    src: int | None = None
    ballot: int | None = None
    slot: int | None = None
    body: object = None


@dataclass
class Slot:
    status: str = "empty"
    command: str | None = None
    vote: tuple = (0, None)


class World(Shared):
    todo: list
    sent = set()
    events = []

    def record(self, *event):
        if event not in self.events:
            self.events.append(event)


class Replica(Process):
    world: World

    def __init__(self, me, majority, ballots, slots):
        self.me, self.majority, self.ballots = me, majority, ballots
        self.log = [Slot() for _ in range(slots)]
        self.leader = self.value = None
        self.committed = self.prepared = self.ballot = 0
        self.finished = False

    def _promise(self, leader, ballot):
        self.leader, self.ballot = leader, ballot
        for slot in self.log:
            if slot.status == "accepting":
                slot.status = "preparing"
        self.world.sent.add(Msg("promise", self.me, ballot, body=tuple(slot.vote for slot in self.log)))

    def _vote(self, ballot, index, command):
        self.log[index] = Slot("accepting", command, (ballot, command))
        self.world.sent.add(Msg("accepted", self.me, ballot, index))

    def _next_slot(self):
        require(self.committed < len(self.log) and self.log[self.committed].status == "accepting")
        return self.log[self.committed]

    def _apply(self, slot):
        slot.status = "committed"
        self.committed += 1
        if slot.command.startswith("w"):
            self.value = slot.command

    @may
    def campaign(self):
        require(self.world.todo and self.leader != self.me)
        ballot = choose(range(self.ballot + 1, self.ballots + 1))
        require(not any(m.kind == "prepare" and m.ballot == ballot for m in self.world.sent))
        self.prepared = 0
        self.world.sent.add(Msg("prepare", self.me, ballot))
        self._promise(self.me, ballot)

    @may
    def follow(self):
        require(self.world.todo)
        m = choose(m for m in self.world.sent if m.kind == "prepare" and m.ballot > self.ballot)
        self._promise(m.src, m.ballot)

    @may
    def take_over(self):
        require(self.world.todo and self.leader == self.me and not self.prepared)
        promises = {m for m in self.world.sent if m.kind == "promise" and m.ballot == self.ballot}
        require(len(promises) >= self.majority)
        self.prepared = self.ballot
        for index, slot in enumerate(self.log):
            _, slot.command = max(m.body[index] for m in promises)
            if slot.status == "preparing" or (slot.status == "empty" and slot.command):
                slot.status = "accepting"
            if slot.status == "accepting":
                self.world.sent.add(Msg("accept", self.me, self.ballot, index, slot.command))

    @may
    def propose(self):
        require(self.leader == self.me and self.prepared == self.ballot)
        free = [index for index, slot in enumerate(self.log) if slot.status == "empty"]
        new = [c for c in self.world.todo if all(slot.command != c for slot in self.log)]
        require(free and new)
        self.world.sent.add(Msg("accept", self.me, self.ballot, free[0], new[0]))
        self._vote(self.ballot, free[0], new[0])
        self.world.record("call", new[0], None)

    @may
    def accept(self):
        require(self.world.todo)
        m = choose(m for m in self.world.sent if m.kind == "accept" and m.ballot >= self.ballot)
        require(m.ballot > self.log[m.slot].vote[0])
        self.leader, self.ballot = m.src, m.ballot
        self._vote(m.ballot, m.slot, m.body)

    @may
    def commit(self):
        require(self.world.todo and self.leader == self.me and self.prepared == self.ballot)
        slot = self._next_slot()
        votes = [
            m
            for m in self.world.sent
            if m.kind == "accepted" and (m.ballot, m.slot) == (self.ballot, self.committed)
        ]
        require(len(votes) >= self.majority)
        self.world.record("return", slot.command, self.value)
        self.world.todo = [c for c in self.world.todo if c != slot.command]
        self.world.sent.add(Msg("commit", slot=self.committed))
        self._apply(slot)

    @may
    def learn(self):
        require(self.world.todo and self.leader != self.me)
        slot = self._next_slot()
        require(Msg("commit", slot=self.committed) in self.world.sent)
        self._apply(slot)

    @may
    def finish(self):
        require(not self.world.todo)
        self.finished = True


def commands(writes, reads):
    return [f"w{i}" for i in range(writes)] + [f"r{i}" for i in range(reads)]


@scenario
def multi_paxos(n=2, writes=1, reads=1, ballots=3):
    replicas = [Replica(i, n // 2 + 1, ballots, writes + reads) for i in range(n)]
    return System(world=World(todo=commands(writes, reads)), replicas=replicas)


@multi_paxos.always
def type_ok(world, replicas, n, writes, reads, ballots):
    known = [None, *commands(writes, reads)]
    for m in world.sent:
        assert m.kind in ("prepare", "promise", "accept", "accepted", "commit")
        assert m.kind == "commit" or (m.src in range(n) and 1 <= m.ballot <= ballots)
        assert m.slot is None or m.slot in range(writes + reads)
    for r in replicas:
        assert r.leader in (None, *range(n)) and r.value in known
        assert r.committed <= len(r.log) and r.prepared <= ballots and r.ballot <= ballots
        for slot in r.log:
            assert slot.status in ("empty", "preparing", "accepting", "committed")
            assert slot.command in known and slot.vote[0] <= ballots and slot.vote[1] in known
    assert len(set(world.todo)) == len(world.todo) and all(c in known for c in world.todo)
    assert len(set(world.events)) == len(world.events) <= 2 * (writes + reads)


def explains(order, events):
    value, kinds = None, [event[:2] for event in events]
    for i, c in enumerate(order):
        if ("return", c, value) not in events:
            return False
        if any(kinds.index(("return", later)) < kinds.index(("call", c)) for later in order[i:]):
            return False
        value = c if c.startswith("w") else value
    return True


@multi_paxos.always
def is_linearizable(world, writes, reads):
    return bool(world.todo) or any(
        explains(order, world.events) for order in permutations(commands(writes, reads))
    )
