"""How often a follower starts an election although the leader is alive (Raft paper §5.2).

Every message takes the same time here, so only timers and losses are random, and each measured share can be
compared with an exact probability.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from typing import Any

from attrs import evolve, frozen

from seatrial.article.studies.led_group import LedGroup, led_group
from seatrial.article.studies.study import Row, Study, column
from seatrial.core.process import Message
from seatrial.core.system import GlobalState
from seatrial.model.raft.events import ElectionTimeout, SendHeartbeat
from seatrial.model.raft.state import Role, ServerId
from seatrial.support.text import say
from seatrial.teaching.timing.clock import MS, Experiment, ScheduledAction, TimedTrace
from seatrial.teaching.timing.raft_time import RaftClock

ROUNDS = 20
"""Heartbeat intervals in a trial whose fault affects all followers."""


def rows(settings: Mapping[str, Any], protocol: type) -> tuple[Experiment, ...]:
    """Return an experiment for each heartbeat interval and fault.

    The settings are `servers`, `timeouts` (one range), `every` (the intervals) and `request` (the transit
    time of a message). Times are in microseconds.
    """
    if len(settings["timeouts"]) != 1:
        raise ValueError("--study heartbeats takes one range of timeouts. Give --timeouts only once.")
    (timeouts,) = settings["timeouts"]
    transit = settings["request"]
    for interval in settings["every"]:
        if not transit < interval < timeouts[0]:
            raise ValueError(
                f"invalid --heartbeat-interval: {interval / MS:g}. Choose an interval longer than --request "
                f"({transit / MS:g} ms) and shorter than the shortest timeout ({timeouts[0] / MS:g} ms)."
            )
    group = led_group(settings["servers"], protocol, logs_differ=False)
    clock = RaftClock(group.system, timeouts, (transit, transit), (transit, transit))
    return tuple(
        row
        for interval in settings["every"]
        for row in FaultExperiments(group, clock, interval).experiments()
    )


@frozen
class FaultExperiments:
    """Builds the experiments on lost and late heartbeats for one heartbeat `interval`."""

    group: LedGroup
    clock: RaftClock
    interval: int

    def experiments(self) -> Iterator[Experiment]:
        """Yield one experiment per fault. A fault's name seeds its trials: rewording it changes results."""
        yield self._random_losses("nothing", Fraction(0))
        duration = ROUNDS * self.interval
        no_timeout = (1 - self._expires_within(duration)) ** len(self.group.followers)
        yield self._experiment("none is sent", (), duration, 1 - no_timeout)
        yield self._one_follower("1 is lost", lost=1)
        yield self._one_follower("2 in a row are lost", lost=2)
        shortest = self.clock.timeouts[0]
        for delay in (round(shortest / 2), shortest):
            yield self._one_follower(say("1 is {} ms late", f"{delay / MS:g}"), delay=delay)
        for percent in (1, 5):
            yield self._random_losses(say("of all, {} % are lost", percent), Fraction(percent, 100))

    def _random_losses(self, fault: str, rate: Fraction) -> Experiment:
        wait = (self.interval, self.interval)
        beats = [
            self.clock.schedule_heartbeat(self.group.leader, peer, wait) for peer in self.group.followers
        ]
        no_timeout = self._never_expires(rate) ** len(self.group.followers)
        experiment = self._experiment(fault, beats, ROUNDS * self.interval, 1 - no_timeout)
        return evolve(experiment, clock=evolve(self.clock, heartbeat=self.interval, loss_rate=rate))

    def _one_follower(self, fault: str, *, delay: int = 0, lost: int = 0) -> Experiment:
        victim, *others = self.group.followers
        schedule = list[ScheduledAction]()
        for number in range(1, lost + 2):
            time = number * self.interval
            schedule += [*(self._send(peer, time) for peer in others), self._send(victim, time + delay)]
            if number <= lost:
                schedule.append(
                    ScheduledAction(
                        self.clock.message_action("lose", self._heartbeat(victim)), (time + 1, time + 1)
                    )
                )
        gap = (lost + 1) * self.interval + delay
        return self._experiment(fault, schedule, gap, self._expires_within(gap))

    def _expires_within(self, gap: int) -> Fraction:
        """Return the probability that an election timer expires in a gap between two heartbeats."""
        low, high = self.clock.timeouts
        return Fraction(min(max(gap - low + 1, 0), high - low + 1), high - low + 1)

    def _never_expires(self, rate: Fraction) -> Fraction:
        """Return the probability that one follower's timer expires in no round, at this loss rate.

        The recurrence is over the first heartbeat that arrives: it resets the timer, with fewer rounds left.
        """
        outlasts = [1 - self._expires_within(gap * self.interval) for gap in range(ROUNDS + 1)]
        survives = list[Fraction]()
        for rounds in range(ROUNDS + 1):
            after_reset = sum(
                rate ** (gap - 1) * (1 - rate) * outlasts[gap] * survives[rounds - gap]
                for gap in range(1, rounds + 1)
            )
            survives.append(rate**rounds * outlasts[rounds] + after_reset)
        return survives[ROUNDS]

    def _experiment(
        self, fault: str, schedule: Iterable[ScheduledAction], duration: int, exact: Fraction
    ) -> Experiment:
        low, high = self.clock.timeouts
        transit = self.clock.request[0]
        timers = (  # as if a heartbeat had been sent at time 0
            ScheduledAction(
                self.clock.action(peer, ElectionTimeout()),
                (low + transit, high + transit),
                ("election", peer),
            )
            for peer in self.group.followers
        )
        return Experiment(
            name=f"every {self.interval / MS:g} ms, {fault}",
            system=self.group.system,
            clock=self.clock,
            initial_schedule=(*timers, *schedule),
            is_over=_has_candidate,
            until=duration + transit,
            observe=_timed_out,
            metadata={
                "every_ms": self.interval / MS,
                "wrong": fault,
                "for_ms": duration / MS,
                "expected": float(exact),
            },
        )

    def _send(self, peer: ServerId, time: int) -> ScheduledAction:
        return ScheduledAction(self.clock.action(self.group.leader, SendHeartbeat(peer)), (time, time))

    def _heartbeat(self, peer: ServerId) -> Message:
        system = self.group.system
        leader = self.group.leader
        reaction = system.reaction(leader, self.group.server(system.initial(), leader), SendHeartbeat(peer))
        assert reaction is not None, "a leader sends heartbeats"
        return reaction[0].sends[0]


def _timed_out(trace: TimedTrace) -> bool:
    """Return whether an election timer expired. The last part of an action is the server's event."""
    return any(isinstance(action.parts[-1][1], ElectionTimeout) for _, action, _ in trace)


def _has_candidate(state: GlobalState) -> bool:
    servers = state.locals[:-1]  # the last process is not a server
    return any(server.volatile.role is Role.CANDIDATE for server in servers)


def summary(experiment: Experiment, trials: Sequence[bool]) -> Row:
    """Count the trials in which a follower started an election."""
    elections = sum(trials)
    return {
        **experiment.metadata,
        "trials": len(trials),
        "stood": elections,
        "share": elections / len(trials),
    }


STUDY = Study(
    name="heartbeats",
    description="How often a follower starts an election although the leader is alive (Raft paper §5.2).",
    defaults={
        "servers": 5,
        "timeouts": ((150 * MS, 300 * MS),),
        "every": (75 * MS, 100 * MS, 140 * MS),
        "request": 3 * MS,
    },
    assumptions=(
        "Every message takes the same time. A timeout is drawn uniformly whenever a timer is set.",
        "Single losses and delays affect one follower. A loss rate applies to each message independently.",
    ),
    notes=(
        "elections: trials in which a follower started one. exact value: the probability of that.",
        "A heartbeat that arrives in the microsecond in which a timer expires is too late.",
    ),
    rows=rows,
    summary=summary,
    columns={
        "interval, ms": lambda row: f"{row['every_ms']:g}",
        "duration, ms": lambda row: f"{row['for_ms']:,g}",
        "heartbeat fault": column("wrong"),
        "elections": lambda row: f"{row['stood']}/{row['trials']}",
        "measured": lambda row: f"{100 * row['share']:.1f} %",
        "exact value": lambda row: f"{100 * row['expected']:.1f} %",
    },
)
