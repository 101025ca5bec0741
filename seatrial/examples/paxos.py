"""Single-decree Paxos: competing proposers agree on one value, even if acceptors crash.

A proposer first gets a majority to promise that they will ignore lower ballots. It then proposes the value of
their latest vote, or its own if they have none. Any two majorities overlap, so a chosen value stays chosen.
"""

from seatrial import Durable, Process, System, UnorderedDict, may, require, scenario


class Acceptor(Process):
    promised: Durable[int] = 0
    vote: Durable[tuple | None] = None  # the latest ballot and value that it has accepted

    def prepare(self, proposer, ballot):
        if ballot > self.promised:
            self.promised = ballot
            proposer.promise(self, self.vote)

    def accept(self, proposer, ballot, value):
        if ballot >= self.promised:
            self.promised, self.vote = ballot, (ballot, value)
            proposer.accepted(self)


class Proposer(Process):
    acceptors: list[Acceptor]
    ballot: int  # a proposer that tries again with a higher ballot behaves like another proposer
    value: str
    phase = "idle"
    replies = UnorderedDict()  # in this phase, by acceptor

    @may
    def start_a_ballot(self):
        require(self.phase == "idle")
        self.phase = "preparing"
        for acceptor in self.acceptors:
            acceptor.prepare(self, self.ballot)

    def promise(self, acceptor, vote):
        if self.phase == "preparing" and self._has_majority_with(acceptor, vote):
            self.value = self._safe_value()
            self._begin("proposing")
            for other in self.acceptors:
                other.accept(self, self.ballot, self.value)

    def accepted(self, acceptor):
        if self.phase == "proposing" and self._has_majority_with(acceptor, None):
            self._begin("decided")

    def _begin(self, phase):
        self.phase = phase
        self.replies.clear()

    def _has_majority_with(self, acceptor, reply):
        self.replies[acceptor] = reply
        return len(self.replies) > len(self.acceptors) // 2

    def _safe_value(self):
        votes = [vote for vote in self.replies.values() if vote]
        return max(votes)[1] if votes else self.value


@scenario
def paxos(acceptors=3, proposers=2, crashes=1):
    """Each proposer tries to get a value of its own chosen."""
    return System(
        acceptors=[Acceptor() for _ in range(acceptors)],
        proposers=[Proposer(ballot, f"v{ballot}") for ballot in range(1, proposers + 1)],
        crashes={"acceptors": crashes},
    )


@paxos.always
def agreement(a: Proposer, b: Proposer):
    """No two proposers decide on different values."""
    return not (a.phase == b.phase == "decided") or a.value == b.value


@paxos.sometimes
def both_decide(a: Proposer, b: Proposer):
    """Two ballots succeed."""
    return a.phase == b.phase == "decided"


@paxos.sometimes
def a_value_is_adopted(proposer: Proposer):
    """A proposer decides on the value of another."""
    return proposer.phase == "decided" and proposer.value != f"v{proposer.ballot}"


class Stubborn(Proposer):
    """A proposer proposes its own value, whatever the acceptors have voted for."""

    def _safe_value(self):
        return self.value


class Faithless(Acceptor):
    """An acceptor votes in a ballot that it has promised to ignore."""

    def accept(self, proposer, ballot, value):
        self.vote = (ballot, value)
        proposer.accepted(self)


class Forgetful(Acceptor):
    """An acceptor loses its promise in a crash."""

    promised: int = 0


MUTANTS = {Stubborn: agreement, Faithless: agreement, Forgetful: agreement}
