"""Fast Paxos with four replicas, without symmetry (after tlaplus/Examples, SimplifiedFastPaxos)."""

from collections import Counter
from dataclasses import dataclass
from itertools import combinations

from seatrial import Process, System, choose, may, require, scenario

REPLICAS = ["r1", "r2", "r3", "r4"]
QUORUMS = list(combinations(REPLICAS, 3))


@dataclass(frozen=True)
class Proposal:
    ballot: int
    value: str


@dataclass(frozen=True)
class Vote:
    ballot: int
    replica: str
    value: str


class Group(Process):
    def __init__(self, values, ballots):
        self.values = [f"v{i}" for i in range(values)]
        self.fast = [ballot for ballot in range(ballots + 1) if ballot % 2]
        self.classic = [ballot for ballot in range(ballots + 1) if not ballot % 2]
        self.proposals = set()
        self.votes = set()
        self.accepted = {replica: (0, None) for replica in REPLICAS}
        self.recovered = None
        self.decision = None

    def tally(self, ballot):
        quorum = choose(QUORUMS)
        counts = Counter()
        for vote in self.votes:
            if vote.ballot == ballot and vote.replica in quorum:
                counts[vote.value] += 1
        require(counts.total() == len(quorum))
        return counts

    def cast(self, replica, ballot, value):
        require(self.accepted[replica][0] <= ballot)
        self.accepted[replica] = (ballot, value)
        self.votes.add(Vote(ballot, replica, value))

    @may
    def open_a_fast_round(self):
        self.proposals.add(Proposal(choose(self.fast), "any"))

    @may
    def vote_fast(self):
        ballot = choose([proposal.ballot for proposal in self.proposals if proposal.value == "any"])
        replica = choose(REPLICAS)
        require(not any(vote.ballot == ballot and vote.replica == replica for vote in self.votes))
        self.cast(replica, ballot, self.accepted[replica][1] or choose(self.values))

    @may
    def recover(self):
        ballot = choose(self.classic)
        require(all(proposal.ballot != ballot for proposal in self.proposals))
        counts = self.tally(choose([fast for fast in self.fast if fast < ballot]))
        require(len(counts) > 1)
        majority = [value for value, count in counts.items() if count > counts.total() // 2]
        value = choose(majority or sorted(counts))
        require(self.recovered in (None, value))
        self.recovered = value
        self.proposals.add(Proposal(ballot, value))

    @may
    def vote_classic(self):
        proposal = choose([proposal for proposal in self.proposals if proposal.value != "any"])
        self.cast(choose(REPLICAS), proposal.ballot, proposal.value)

    @may
    def decide(self):
        counts = self.tally(choose(self.fast + self.classic))
        require(len(counts) == 1)
        self.decision = next(iter(counts))


@scenario
def fast_paxos(values=4, ballots=2):
    return System(group=Group(values, ballots))


@fast_paxos.always
def the_decision_was_proposed(group):
    proposed = {vote.value for vote in group.votes if vote.ballot in group.fast}
    return group.decision is None or group.decision in proposed
