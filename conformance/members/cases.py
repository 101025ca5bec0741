"""Every change of members, for each number of voters and of dead voters.

Random sequences seldom reach the larger clusters with just enough dead members to decide a refusal.
"""

from collections.abc import Iterator
from itertools import product
from typing import Literal

from attrs import frozen

from conformance.members.recording import HOSTS, Operation, Verb

FIRST_NUMBER = 1001
MAX_VOTERS = 5

Target = Literal["new host", "leader", "live follower", "dead follower", "learner"]
Learner = Literal["none", "running", "dead", "unstarted"]

CHANGES: tuple[tuple[Verb, Target, Learner], ...] = (
    ("add", "new host", "none"),
    ("add", "new host", "running"),
    ("add_learner", "new host", "none"),
    ("add_learner", "new host", "running"),
    ("promote", "learner", "running"),
    ("promote", "learner", "dead"),
    ("promote", "learner", "unstarted"),
    ("remove", "learner", "running"),
    ("remove", "leader", "none"),
    ("remove", "live follower", "none"),
    ("remove", "live follower", "running"),
    ("remove", "dead follower", "none"),
)
"""A verb, the member to which it applies, and the state of a learner that was added beforehand."""


@frozen
class Case:
    """One change in a cluster of `voters`, of which `dead` followers have crashed."""

    voters: int
    dead: int
    verb: Verb
    target: Target
    learner: Learner

    def hosts(self, leader: int) -> dict[Target, list[int]]:
        """Return the hosts of each kind."""
        followers = [host for host in HOSTS[: self.voters] if host != leader]
        spares = list(HOSTS[self.voters :])
        learners = [] if self.learner == "none" else [spares.pop(0)]
        return {
            "leader": [leader],
            "dead follower": followers[: self.dead],
            "live follower": followers[self.dead :],
            "learner": learners,
            "new host": spares,
        }

    def operations(self, leader: int) -> Iterator[Operation]:
        """Yield the operations that prepare the cluster, then the change, and then a write."""
        hosts = self.hosts(leader)
        for host in hosts["learner"]:
            yield Operation("add_learner", host, starts=self.learner != "unstarted")
            if self.learner == "dead":
                yield Operation("crash", host)
        for count, host in enumerate(hosts["dead follower"], 1):
            yield Operation("crash", host, is_hurried=2 * count >= self.voters)
        yield Operation(self.verb, hosts[self.target][0], starts=self.target == "new host")
        if self.target != "leader":
            yield Operation("write", leader)


def _cases() -> Iterator[Case]:
    for voters in range(1, MAX_VOTERS + 1):
        # The last number of dead voters costs the quorum. With more, there would be no leader to ask.
        for dead, change in product(range(min(voters - 1, (voters + 1) // 2) + 1), CHANGES):
            case = Case(voters, dead, *change)
            if case.hosts(leader=1)[case.target]:
                yield case


CASES = dict(enumerate(_cases(), FIRST_NUMBER))
"""The cases by their numbers, which take the place of seeds."""
