"""Leslie Lamport's single-decree Paxos as a write-once register, after ``paxos.rs`` in Stateright.

Each server is a proposer, an acceptor and a learner. As in the original, a message that a server has no use
for stays in flight, and only the client whose value is chosen gets a reply to its write.
"""

from typing import NamedTuple

from register_client import Client, Register, RegisterServer

from seatrial import History, System, UnorderedDict, linearizable, require, scenario


class Proposal(NamedTuple):
    client: Client
    value: str


class Vote(NamedTuple):
    ballot: tuple[int, int]
    proposal: Proposal


class Server(RegisterServer):
    peers: list["Server"]
    index: int

    ballot = (0, 0)  # the highest that the server has seen: a round, and the index of its leader
    vote = None  # the latest
    is_decided = False

    # Only a leader uses these.
    proposal = None
    promises = UnorderedDict()  # the latest vote of each server that has promised
    voters = set()

    # A server that has not yet led starts a ballot for a client's value.
    def put(self, client, value):
        require(not self.is_decided and self.proposal is None)
        self.proposal = Proposal(client, value)
        self.ballot = (self.ballot[0] + 1, self.index)
        self.promises[self] = self.vote
        for peer in self.peers:
            peer.prepare(self, self.ballot)

    # A server promises to ignore lower ballots, and reports its latest vote.
    def prepare(self, leader, ballot):
        require(not self.is_decided and ballot > self.ballot)
        self.ballot = ballot
        leader.promise(self, ballot, self.vote)

    # With promises from a majority, the leader proposes the value of their latest vote, or its own.
    def promise(self, sender, ballot, vote):
        require(not self.is_decided and ballot == self.ballot)
        self.promises[sender] = vote
        if len(self.promises) == self._majority():
            self.proposal = self._safe_proposal()
            self.vote = Vote(ballot, self.proposal)
            self.voters.add(self)
            for peer in self.peers:
                peer.accept(self, self.vote)

    # A server votes for a proposal, unless it has promised not to.
    def accept(self, leader, vote):
        require(not self.is_decided and vote.ballot >= self.ballot)
        self.ballot, self.vote = vote.ballot, vote
        leader.accepted(self, vote.ballot)

    # With votes from a majority, the leader announces the decision.
    def accepted(self, sender, ballot):
        require(not self.is_decided and ballot == self.ballot)
        self.voters.add(sender)
        if len(self.voters) == self._majority():
            self.is_decided = True
            for peer in self.peers:
                peer.learn(Vote(ballot, self.proposal))
            self.proposal.client.put_ok()

    # A server adopts the decision.
    def learn(self, vote):
        require(not self.is_decided)
        self.ballot, self.vote, self.is_decided = vote.ballot, vote, True

    # A server answers a read once it knows the decision.
    def get(self, client):
        require(self.is_decided)
        client.get_ok(self.vote.proposal.value)

    def _majority(self):
        return (len(self.peers) + 1) // 2 + 1

    def _safe_proposal(self):
        votes = [vote for vote in self.promises.values() if vote]
        return max(votes).proposal if votes else self.proposal


@scenario
def paxos(servers=3, clients=2):
    """Each client writes and then reads."""
    return System(
        servers=[Server(index) for index in range(servers)],
        clients=[Client(index) for index in range(clients)],
        history=History(),
    )


paxos.always(linearizable(Register))


class Impatient(Server):
    """A server answers a read before it knows the decision."""

    def get(self, client):
        client.get_ok(self.vote.proposal.value if self.vote else None)


MUTANTS = {Impatient: "linearizable"}
