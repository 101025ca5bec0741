"""Two-phase commit, after ``TwoPhase`` by Jim Gray and Leslie Lamport in the TLA+ examples.

As in the original, a message that was sent can be read at any later time, any number of times. So the network
is a shared object that only grows.
"""

from seatrial import Process, Shared, System, choose, may, require, scenario


class Network(Shared):
    prepared = set()  # the participants that have voted to commit
    decision = None


class Participant(Process):
    network: Network
    state = "working"

    # A participant votes to commit.
    @may
    def prepare(self):
        require(self.state == "working")
        self.state = "prepared"
        self.network.prepared.add(self)

    # A participant that has not voted aborts on its own.
    @may
    def abort(self):
        require(self.state == "working")
        self.state = "aborted"

    # A participant adopts the coordinator's decision.
    @may
    def learn(self):
        require(self.network.decision)
        self.state = self.network.decision


class Coordinator(Process):
    network: Network
    participants: list[Participant]
    votes = set()

    # The coordinator receives the vote of a prepared participant.
    @may
    def count_vote(self):
        require(self.network.decision is None)
        self.votes.add(choose(self.network.prepared))

    # The coordinator commits once it has every vote.
    @may
    def commit(self):
        require(self.network.decision is None and self.votes == set(self.participants))
        self.network.decision = "committed"

    # The coordinator can abort until it has decided.
    @may
    def abort(self):
        require(self.network.decision is None)
        self.network.decision = "aborted"


@scenario
def two_phase(participants=3):
    """A coordinator and its participants decide on one transaction."""
    group = [Participant() for _ in range(participants)]
    return System(network=Network(), coordinator=Coordinator(), participants=group)


@two_phase.always
def consistent(a: Participant, b: Participant):
    """No participant commits if another aborts."""
    return (a.state, b.state) != ("committed", "aborted")


@two_phase.sometimes
def all_commit(participants):
    """Every participant commits."""
    return all(participant.state == "committed" for participant in participants)


class Hasty(Coordinator):
    """The coordinator commits after one vote."""

    def commit(self):
        require(self.network.decision is None and self.votes)
        self.network.decision = "committed"


MUTANTS = {Hasty: consistent}
