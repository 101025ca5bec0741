"""A random story in which one leader changes the members several times in a row.

A server that misses two changes has a quorum that need not overlap with the leader's. So between the changes,
the story leaves behind what could wake such a server: a TimeoutNow in flight, an entry that will be truncated
or a snapshot. At the end, the others act without the leader.
"""

from copy import copy

from attrs import evolve

from seatrial.core.recovery import Attempt
from seatrial.model.raft.state import Configuration, ServerId
from seatrial.model.raft.transfer.state import SendTimeoutNow, TimeoutNow, TransferRequest, TransferTimeout
from seatrial.scenarios.raft._stories import ROUNDS, Story

RATE = 0.15
"""How often such a story precedes the usual one, in a group whose members can change."""


def tell_story(initial: Configuration, attempt: Attempt) -> None:
    """Perform the usual random story. A `ChangingStory` may come first, and is undone if nothing fails."""
    script = attempt.script
    # With a copy of the generator, the usual stories stay those on which their rates were tuned.
    branch = evolve(attempt, random=copy(attempt.random))
    if any(kind.name == "change" for kind in script.system.kinds) and branch.random.random() < RATE:
        start = script.length
        ChangingStory(initial, branch).tell()
        script.rewind(start)
    Story(initial, attempt).tell()


class ChangingStory(Story):
    """Two or three changes of members, and then a bid for leadership by a server that has missed them."""

    def tell(self) -> None:
        random = self._random
        self._delay_rate = 0
        leader = random.choice(sorted(self._initial.voters))
        rival = random.choice([name for name in self._names if name != leader] or self._names)
        self._not_applying = {rival}
        self._reachable = set(self._names)
        if random.random() < 0.3:
            self._campaign(rival)
            self._write(rival)
        self._campaign(leader)
        self._commit(leader, self._names)
        self._side = {leader, *(name for name in self._names if name not in self._initial.voters)}
        for _ in range(random.choice((2, 2, 3))):
            if random.random() < 0.6:
                self._abandon_transfer(leader, rival)
            if random.random() < 0.2:
                self._compact(leader)
            self._change(leader)
            self._partition(leader, needs_quorum=True)
            self._reachable.update([rival] if random.random() < 0.7 else [])
            self._work(leader, max(ROUNDS))
        self._partition(leader, needs_quorum=True)
        self._commit(leader, self._reachable)
        self._held, self._delayed = set(), set()
        self._reachable = set(self._names) - {leader}
        self._deliver()
        self._try_stale_servers()

    def _abandon_transfer(self, leader: ServerId, target: ServerId) -> None:
        """Let a leader begin a transfer and give it up. Its TimeoutNow stays in flight until the end."""
        self._take(leader, TransferRequest(target))
        self._take(leader, SendTimeoutNow(target))
        self._take(leader, TransferTimeout())
        deliveries = self._script.candidates("deliver")
        self._held = {
            item for item in deliveries if item.message and type(item.message.payload) is TimeoutNow
        }
