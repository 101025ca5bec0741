"""Look for a server that keeps resetting the election timers of all those that could lead.

Timeouts are random, so one server may have the shortest of them for any length of time. That is harmless as
long as the timers of the others run on. A server whose timer is reset in every round gets no turn.
"""

from collections.abc import Callable, Collection
from functools import partial

from seatrial.core.process import Event
from seatrial.model.raft import events
from seatrial.model.raft.snapshots.state import SendSnapshot
from seatrial.model.raft.state import Role, ServerId
from seatrial.scenarios.raft._recovery_steps import RecoverySteps, freshness
from seatrial.support.text import listed, say

ROUNDS = 5
SHOWN_ROUNDS = 2
"""The rounds without a leader after which the servers count as starved, and those that a trace keeps."""


class Starvation(RecoverySteps):
    """The steps with which a server that cannot lead disturbs the others."""

    def _starve(self) -> str | None:
        """Return why nobody is elected, and keep the steps that show it. Otherwise take no step."""
        start, names = self._script.length, self._names
        leaderless = (self._starve_with_old_log, self._starve_with_pre_votes)
        for starve in (self._starve_from_old_term,) if self._leader() else leaderless:
            if reason := starve():
                return reason
            self._script.rewind(start)
            self._names = names
        return None

    def _starve_with_old_log(self) -> str | None:
        """Let the server with the oldest log campaign first in every round."""
        hasty = min(self._servers.values(), key=freshness)
        voters = [name for name, server in self._servers.items() if freshness(server) > freshness(hasty)]
        starved = self._disturbed(lambda: self._time_out(hasty.id), voters)
        return starved and say(
            "{} cannot win, but each of its requests resets the timer of {}", hasty.id, starved
        )

    def _starve_with_pre_votes(self) -> str | None:
        """Let the server with the newest log ask for pre-votes in every round, while it hears nobody."""
        deaf = max(self._servers.values(), key=freshness).id
        others = [name for name in self._names if name != deaf]
        if not self._is_quorum(others) or not self._take(deaf, events.ElectionTimeout()):
            return None
        if self._servers[deaf].running().role is not Role.PRE_CANDIDATE:  # real votes rightly reset timers
            return None
        self._names = others

        def ask_again() -> None:
            self._take(deaf, events.ElectionTimeout())
            self._deliver()

        starved = self._disturbed(ask_again, others)
        return starved and say(
            "{} cannot win, but each of its requests resets the timer of {}", deaf, starved
        )

    def _starve_from_old_term(self) -> str | None:
        """Let the others split their votes in a new term, while they hear the leader but it hears nobody."""
        leader = next(name for name, server in self._servers.items() if server.leads())
        others = [name for name in self._names if name != leader]
        if "quorum" in self._setting.kinds or not self._is_quorum(others):  # it would step down
            return None
        term, self._names = self._term(leader), others
        for name in others:
            self._take(name, events.ElectionTimeout())
        self._deliver()

        def send(message: Callable[[ServerId], Event]) -> None:
            for name in others:
                self._take(leader, message(name))
            self._deliver()

        start = self._script.length
        victims = [name for name in others if self._term(name) > term]
        for message in (
            events.SendAppendEntries,
            *([SendSnapshot] if "compact" in self._setting.kinds else []),
        ):
            if starved := self._disturbed(partial(send, message), victims):
                return say("{} hears nobody, but its stale messages reset the timer of {}", leader, starved)
            self._script.rewind(start)
        return None

    def _disturbed(self, disturb: Callable[[], object], victims: Collection[ServerId]) -> str | None:
        """Return the `victims` that never campaign, if `disturb` begins each round and nobody is elected."""
        starved, ends = set(victims), []
        for _ in range(ROUNDS):
            start = self._script.length
            disturb()
            heard = {action.message.destination for action in self._script.actions[start:] if action.message}
            starved = {name for name in starved & heard if self._servers[name].has_reset_timer}
            for name in self._names:
                if starved and name not in starved and not self._leader():
                    self._campaign(name)
            if not starved or self._leader():
                return None
            ends.append(self._script.length)
        self._script.rewind(ends[SHOWN_ROUNDS - 1])
        return listed(sorted(starved))
