"""Measure the time without a leader after a crash, as in Figure 16 of the Raft paper (§9.3).

The leader broadcasts a heartbeat and crashes before the next one. Each trial records the time until a new
leader is elected, which server timed out first, and whether that server won.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from fractions import Fraction
from math import ceil
from typing import Any

from attrs import frozen

from seatrial.article.studies.led_group import LedGroup, led_group
from seatrial.article.studies.study import Cell, Row, Study, column
from seatrial.core.system import GlobalState
from seatrial.model.raft.events import Crash, ElectionTimeout
from seatrial.model.raft.state import Server, ServerId
from seatrial.teaching.timing.clock import MS, SECOND, Experiment, ScheduledAction, Span, TimedTrace
from seatrial.teaching.timing.raft_time import (
    DEFAULT_VARIATION,
    RaftClock,
    around,
    expected_maximum,
    transit_ranges,
)

TIME_LIMIT = 10 * SECOND
"""A trial ends after this long without a leader. The paper's non-random elections took longer."""

FIXED_TIMEOUT_TRIALS = 100
"""The number of trials for timeouts without randomness, as in the paper."""

PANELS = {
    "randomness": ((150, 150), (150, 151), (150, 155), (150, 175), (150, 200), (150, 300)),
    "scale": ((12, 24), (25, 50), (50, 100), (100, 200), (150, 300)),
}
"""Timeout ranges in ms for the upper and lower panels of Figure 16. The last is in both."""

PAPER_TIMEOUTS = tuple(dict.fromkeys((*PANELS["randomness"][:-1], *PANELS["scale"])))
"""The distinct timeout ranges of both panels."""


@frozen
class ElectionTrial:
    """The measurements of one trial. `downtime` is None if no leader was elected in time.

    `first` is the first server to time out, and `first_can_win` is whether its log is up to date enough for a
    quorum. `elections` counts terms with a candidate, and `split_votes` those with several and no winner.
    """

    downtime: int | None
    first: ServerId | None
    first_can_win: bool
    winner: ServerId | None
    elections: int
    split_votes: int


def rows(settings: Mapping[str, Any], protocol: type) -> tuple[Experiment, ...]:
    """Return an experiment for each timeout range.

    Settings, with times in microseconds:
        servers: The group size.
        timeouts: The election timeout ranges.
        apart: The offset between successive servers' timeouts.
        broadcast: The mean time from broadcasting a request until all peers have responded.
        request: The mean transit time of a request.
        vary: The variation of a transit time, as a fraction of its mean.
        logs_differ: Whether each server's log is shorter than the previous server's.
    """
    group = led_group(settings["servers"], protocol, logs_differ=settings["logs_differ"])
    broadcast = settings["broadcast"]
    request = settings["request"]
    if expected_maximum(around(request, settings["vary"]), (0, 0), len(group.followers)) > broadcast:
        raise ValueError(
            f"invalid --request: {request / MS:g}. All requests must arrive within --broadcast "
            f"({broadcast / MS:g} ms). Lower --request or raise --broadcast."
        )
    return tuple(_experiment(group, span, settings) for span in settings["timeouts"])


def _experiment(group: LedGroup, timeouts: Span, settings: Mapping[str, Any]) -> Experiment:
    low, high = timeouts
    apart = settings["apart"]
    peers = settings["servers"] - 1
    request, response = transit_ranges(settings["broadcast"], settings["request"], peers, settings["vary"])
    clock = RaftClock(group.system, timeouts, request, response, apart=apart)
    crash = clock.action(group.leader, Crash())
    heartbeats = tuple(clock.schedule_heartbeat(group.leader, peer, (0, 0)) for peer in group.followers)
    label = f"{low / MS:g}-{high / MS:g}" + (f" + {apart / MS:g}" if apart else "")
    return Experiment(
        name=f"{label} ms",
        system=group.system,
        clock=clock,
        initial_schedule=(*heartbeats, ScheduledAction(crash, (1, max(1, low // 2)))),
        is_over=_has_new_leader,
        until=TIME_LIMIT + low // 2,
        observe=lambda trace: observe(group, trace),
        trials=FIXED_TIMEOUT_TRIALS if low == high and not apart else None,
        metadata={
            "timeouts": label,
            "panels": tuple(
                name for name, panel in PANELS.items() if (low / MS, high / MS) in panel and not apart
            ),
        },
    )


def observe(group: LedGroup, trace: TimedTrace) -> ElectionTrial:
    """Extract a trial's measurements from its trace."""
    crash_time = 0
    first = None
    first_can_win = False
    by_term: dict[int, list[ServerId]] = {}
    for time, action, state in trace:
        server, event = action.parts[-1]
        if isinstance(event, Crash):
            crash_time = time
        elif isinstance(event, ElectionTimeout):
            candidate = ServerId(server)
            if first is None:
                first = candidate
                first_can_win = group.can_win(state, candidate)
            by_term.setdefault(group.server(state, candidate).durable.current_term, []).append(candidate)
    end_time, _, last = trace[-1]
    winner = next((local for local in last.locals if isinstance(local, Server) and local.leads()), None)
    winning_term = None if winner is None else winner.durable.current_term
    return ElectionTrial(
        downtime=None if winner is None or end_time - crash_time > TIME_LIMIT else end_time - crash_time,
        first=first,
        first_can_win=first_can_win,
        winner=None if winner is None else winner.id,
        elections=len(by_term),
        split_votes=sum(len(candidates) > 1 and term != winning_term for term, candidates in by_term.items()),
    )


def summary(experiment: Experiment, trials: Sequence[ElectionTrial]) -> Row:
    """Return a table row with the downtime statistics, split votes and winners of an experiment's trials.

    A time above `TIME_LIMIT` is None.
    """
    downtimes = sorted(TIME_LIMIT + 1 if trial.downtime is None else trial.downtime for trial in trials)
    leaderless = sum(trial.downtime is None for trial in trials)
    eligible = [trial for trial in trials if trial.first is not None and trial.first_can_win]
    behind = [trial for trial in trials if trial.first is not None and not trial.first_can_win]
    others = [trial for trial in trials if trial.winner is not None and trial.winner != trial.first]
    return {
        **experiment.metadata,
        "trials": len(trials),
        "mean_ms": None if leaderless else round(sum(downtimes) / len(downtimes)) / MS,
        "median_ms": quantile(downtimes, Fraction(1, 2)),
        "p99_ms": quantile(downtimes, Fraction(99, 100)),
        "worst_ms": quantile(downtimes, Fraction(1)),
        "without_leader": leaderless,
        "share_without_leader": leaderless / len(trials),
        "elections": sum(trial.elections for trial in trials),
        "split_votes": sum(trial.split_votes for trial in trials),
        "trials_with_split_vote": sum(trial.split_votes > 0 for trial in trials),
        "first_can_win": len(eligible),
        "first_can_win_and_wins": sum(trial.winner == trial.first for trial in eligible),
        "first_is_behind": len(behind),
        "first_is_behind_and_wins": sum(trial.winner == trial.first for trial in behind),
        # Wins by servers that were not the first to time out.
        "others_win": dict(sorted(Counter(trial.winner for trial in others).items())),
    }


def quantile(downtimes: Sequence[int], share: Fraction) -> float | None:
    """Return a quantile of the sorted downtimes in ms, or None if it is above the limit."""
    value = downtimes[max(ceil(share * len(downtimes)), 1) - 1]
    return value / MS if value <= TIME_LIMIT else None


def _has_new_leader(state: GlobalState) -> bool:
    """Return whether the initial leader has crashed and another server has been elected."""
    first, *others = state.locals[:-1]  # the last process is not a server
    return first.volatile is None and any(server.leads() for server in others)


def _time(name: str) -> Cell:
    """Return a cell formatter for a time."""
    return lambda row: f"> {TIME_LIMIT / MS:,.0f}" if row[name] is None else f"{row[name]:,.0f}"


def _ratio(name: str, total: str) -> Cell:
    """Return a cell formatter for ``count/total``."""
    return lambda row: f"{row[name]}/{row[total]}" if row[total] else "-"


STUDY = Study(
    name="election",
    description="Time without a leader after the leader crashes (Raft paper §9.3, Figure 16).",
    defaults={
        "servers": 5,
        "timeouts": tuple((low * MS, high * MS) for low, high in PAPER_TIMEOUTS),
        "apart": 0,
        "broadcast": 15 * MS,
        "request": 15 * MS // 6,
        "vary": DEFAULT_VARIATION,
        "logs_differ": True,
    },
    assumptions=(
        (
            "The heartbeat interval is half the minimum timeout. The leader crashes at a random time "
            "between two heartbeats."
        ),
        "Each time a timer is reset, its timeout is drawn uniformly from the range.",
        (
            "As in §5.6 of the paper, the broadcast time is the mean time until all peers have "
            "responded to a request. Request and response times vary uniformly by up to a third of "
            "their mean; --jitter changes that fraction. Messages to a crashed server are lost."
        ),
    ),
    departures=(
        (
            "The paper gives only the broadcast time, about 15 ms. Here a request takes a sixth of it. "
            "That fraction and the variation of a third are not measured, but fitted to bring the "
            "median close to the paper's."
        ),
        (
            "The paper measured an implementation on a real network. Here all clocks run at the same "
            "speed, and disk latency is included in the response time."
        ),
        "A trial ends 10 s after the crash.",
    ),
    notes=(
        "mean, median, 99 % and worst: milliseconds from the crash to the next leader.",
        "timeouts 150-150 + 10: each server's timeout is 10 ms longer than the previous server's.",
        "no leader: trials that have no leader 10 s after the crash.",
        (
            "elections: terms with a candidate, per trial. split votes: terms with several candidates and "
            "no winner."
        ),
        (
            "first wins: how often the first server to time out is elected when its log is up to date "
            "enough for a majority. behind wins: how often when it is not."
        ),
    ),
    columns={
        "timeouts": column("timeouts"),
        "mean": _time("mean_ms"),
        "median": _time("median_ms"),
        "99 %": _time("p99_ms"),
        "worst": _time("worst_ms"),
        "no leader": _ratio("without_leader", "trials"),
        "elections": lambda row: f"{row['elections'] / row['trials']:.1f}",
        "split votes": column("split_votes"),
        "first wins": _ratio("first_can_win_and_wins", "first_can_win"),
        "behind wins": _ratio("first_is_behind_and_wins", "first_is_behind"),
    },
    rows=rows,
    summary=summary,
)
