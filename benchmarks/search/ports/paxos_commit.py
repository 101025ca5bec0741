"""A transaction with one instance of Paxos for each vote (Examples transaction_commit/PaxosCommit.tla)."""

from itertools import combinations
from typing import NamedTuple

from seatrial import Process, Shared, System, choose, may, require, scenario


class Message(NamedTuple):
    kind: str
    instance: int | None = None
    ballot: int | None = None
    acceptor: int | None = None
    vote: tuple = (-1, None)


class Network(Shared):
    sent = frozenset()

    def post(self, *fields, **named):
        self.sent = self.sent | {Message(*fields, **named)}


class Manager(Process):
    network: Network
    me: int
    status = "working"

    @may
    def vote(self):
        require(self.status == "working")
        self.status = choose(["prepared", "aborted"])
        self.network.post("2a", self.me, 0, vote=(0, self.status))

    @may
    def learn(self):
        outcome = choose(["committed", "aborted"])
        require(Message(outcome) in self.network.sent)
        self.status = outcome


class Leader(Process):
    network: Network
    instances: int
    ballots: int
    quorums: list

    def _is_decided(self, instance, value):
        return any(
            all(Message("2b", instance, b, acceptor, (b, value)) in self.network.sent for acceptor in quorum)
            for b in range(self.ballots)
            for quorum in self.quorums
        )

    @may
    def prepare(self):
        self.network.post("1a", choose(range(self.instances)), choose(range(1, self.ballots)))

    @may
    def propose(self):
        instance, ballot = choose(range(self.instances)), choose(range(1, self.ballots))
        own = {m for m in self.network.sent if (m.instance, m.ballot) == (instance, ballot)}
        require(not any(m.kind == "2a" for m in own))
        quorum = choose(self.quorums)
        promises = {m for m in own if m.kind == "1b" and m.acceptor in quorum}
        require(len(promises) == len(quorum))
        _, value = max(m.vote for m in promises)
        self.network.post("2a", instance, ballot, vote=(ballot, value or "aborted"))

    @may
    def commit(self):
        require(all(self._is_decided(instance, "prepared") for instance in range(self.instances)))
        self.network.post("committed")

    @may
    def abort(self):
        require(any(self._is_decided(instance, "aborted") for instance in range(self.instances)))
        self.network.post("aborted")


class Acceptor(Process):
    network: Network

    def __init__(self, me, instances):
        self.me = me
        self.promised = [0] * instances
        self.votes = [(-1, None)] * instances

    @may
    def promise(self):
        m = choose(m for m in self.network.sent if m.kind == "1a")
        require(m.ballot > self.promised[m.instance])
        self.promised[m.instance] = m.ballot
        self.network.post("1b", m.instance, m.ballot, self.me, self.votes[m.instance])

    @may
    def accept(self):
        m = choose(m for m in self.network.sent if m.kind == "2a")
        require(m.ballot >= self.promised[m.instance])
        self.promised[m.instance] = m.ballot
        self.votes[m.instance] = m.vote
        self.network.post("2b", m.instance, m.ballot, self.me, m.vote)


@scenario
def paxos_commit(instances=2, n=3, ballots=2):
    quorums = list(combinations(range(n), n // 2 + 1))
    return System(
        network=Network(),
        managers=[Manager(me=me) for me in range(instances)],
        leader=Leader(instances=instances, ballots=ballots, quorums=quorums),
        acceptors=[Acceptor(me, instances) for me in range(n)],
    )


@paxos_commit.always
def type_ok(network, acceptors, instances, ballots):
    return all(
        m.kind in ("committed", "aborted") or (m.instance in range(instances) and m.ballot in range(ballots))
        for m in network.sent
    ) and all(
        promised in range(ballots) and value in (None, "prepared", "aborted")
        for acceptor in acceptors
        for promised, (_, value) in zip(acceptor.promised, acceptor.votes)
    )


@paxos_commit.always
def is_consistent(managers):
    return not {"committed", "aborted"} <= {manager.status for manager in managers}
