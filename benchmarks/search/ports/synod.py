"""Paxos for a single value, with a set of all messages ever sent (Examples Paxos/Paxos.tla)."""

from dataclasses import dataclass
from itertools import combinations

from seatrial import Process, Shared, System, choose, may, require, scenario


@dataclass(frozen=True)
class Message:
    kind: str
    ballot: int
    acceptor: int | None = None
    voted_in: int = -1
    value: int | None = None


class Network(Shared):
    sent = set()


class Leader(Process):
    network: Network
    ballot: int
    values: int
    quorums: list

    @may
    def prepare(self):
        self.network.sent.add(Message("1a", self.ballot))

    @may
    def propose(self):
        sent = self.network.sent
        require(not any(m.kind == "2a" and m.ballot == self.ballot for m in sent))
        quorum = choose(self.quorums)
        promises = [m for m in sent if m.kind == "1b" and m.ballot == self.ballot and m.acceptor in quorum]
        require({m.acceptor for m in promises} == set(quorum))
        latest = max(promises, key=lambda m: m.voted_in)
        value = choose(range(self.values)) if latest.value is None else latest.value
        sent.add(Message("2a", self.ballot, value=value))


class Acceptor(Process):
    network: Network
    me: int
    promised = -1
    voted_in = -1
    value = None

    @may
    def promise(self):
        m = choose([m for m in self.network.sent if m.kind == "1a" and m.ballot > self.promised])
        self.promised = m.ballot
        self.network.sent.add(Message("1b", m.ballot, self.me, self.voted_in, self.value))

    @may
    def vote(self):
        m = choose([m for m in self.network.sent if m.kind == "2a" and m.ballot >= self.promised])
        self.promised = self.voted_in = m.ballot
        self.value = m.value
        self.network.sent.add(Message("2b", m.ballot, self.me, value=m.value))


def majorities(n):
    return list(combinations(range(n), n // 2 + 1))


@scenario
def synod(n=3, values=2, ballots=3):
    leaders = [Leader(ballot=ballot, values=values, quorums=majorities(n)) for ballot in range(ballots)]
    return System(network=Network(), leaders=leaders, acceptors=[Acceptor(me=me) for me in range(n)])


@synod.always
def messages_match_acceptors(network, acceptors):
    for acceptor in acceptors:
        assert acceptor.voted_in <= acceptor.promised
        assert (acceptor.voted_in == -1) == (acceptor.value is None)
    for m in network.sent:
        if m.kind == "1b":
            assert acceptors[m.acceptor].promised >= m.ballot
        if m.kind == "2b":
            assert Message("2a", m.ballot, value=m.value) in network.sent


@synod.always
def one_value_is_chosen(network, n, values, ballots):
    chosen = {
        value
        for value in range(values)
        for ballot in range(ballots)
        for quorum in majorities(n)
        if all(Message("2b", ballot, acceptor, value=value) in network.sent for acceptor in quorum)
    }
    return len(chosen) <= 1
