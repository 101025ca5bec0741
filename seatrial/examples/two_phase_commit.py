"""Two-phase commit: all participants commit a transaction or none does, even if processes crash.

The coordinator persists its decision before announcing it. If it restarts undecided, it aborts, because it
has lost the votes.
"""

from seatrial import Durable, Process, System, may, require, scenario, will


class Participant(Process):
    state: Durable[str] = "working"

    @may
    def give_up(self):
        require(self.state == "working")
        self.state = "aborted"

    def prepare(self, coordinator):
        if self.state == "working":
            self.state = "prepared"
        coordinator.vote(self, self.state == "prepared")

    def finish(self, decision):
        self.state = decision


class Coordinator(Process):
    participants: list[Participant]
    decision: Durable[str] = ""
    asked = False
    votes = set()

    @will
    def ask_for_votes(self):
        require(not self.asked and not self.decision)
        self.asked = True
        for participant in self.participants:
            participant.prepare(self)

    def vote(self, participant, yes):
        if yes:
            self.votes.add(participant)
        if not yes or len(self.votes) == len(self.participants):
            self._decide("committed" if yes else "aborted")

    def _decide(self, decision):
        self.decision = self.decision or decision
        for participant in self.participants:
            participant.finish(self.decision)

    def restart(self):
        self._decide("aborted")


@scenario
def two_phase_commit(participants=2, crashes=1):
    """Participants commit a transaction together; any process may crash."""
    group = [Participant() for _ in range(participants)]
    return System(coordinator=Coordinator(), participants=group, crashes=crashes)


@two_phase_commit.always
def all_or_nobody(a: Participant, b: Participant):
    """No participant commits if another aborts."""
    return not (a.state == "committed" and b.state == "aborted")


@two_phase_commit.sometimes
def committed(participants):
    """All participants commit."""
    return all(participant.state == "committed" for participant in participants)


@two_phase_commit.eventually
def everybody_knows(participants):
    """Every participant eventually commits or aborts."""
    return all(participant.state in {"committed", "aborted"} for participant in participants)


class Forgetful(Coordinator):
    """The decision is lost in a crash."""

    decision: str = ""


class Hasty(Coordinator):
    """The coordinator decides after the first vote."""

    def vote(self, participant, yes):
        self._decide("committed" if yes else "aborted")


class Silent(Coordinator):
    """A restarted coordinator keeps waiting for the votes that it has lost."""

    asked: Durable[bool] = False

    def restart(self):
        pass


MUTANTS = {Forgetful: all_or_nobody, Hasty: all_or_nobody, Silent: everybody_knows}
