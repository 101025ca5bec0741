"""How long a group is without a leader: the study of the paper's Figure 16 (§9.3).

The leader sends a heartbeat to all, and crashes before the next is due. Measured is the time from the crash
to the moment at which another leads; and beside it, who stood first, and whether it won.
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction
from math import ceil
from typing import Any

from attrs import frozen

from seatrial.article.studies.clock import MS, SECOND, Due, Experiment, Moments, Span
from seatrial.article.studies.led_group import LedGroup, led_group
from seatrial.article.studies.raft_time import THIRD, RaftClock, around, slowest, spans_of
from seatrial.article.studies.study import Row, Study
from seatrial.core.system import World
from seatrial.model.raft.events import Crash, ElectionTimeout
from seatrial.model.raft.state import Server, ServerId

CAP = 10 * SECOND
"""Where a trial ends that has no leader: the paper's elections without randomness took longer."""

FEW = 100
"""Trials without randomness, as in the paper."""

PANELS = {
    "randomness": ((150, 150), (150, 151), (150, 155), (150, 175), (150, 200), (150, 300)),
    "scale": ((12, 24), (25, 50), (50, 100), (100, 200), (150, 300)),
}
"""The two panels of Figure 16, the upper one first: time-outs in milliseconds. The last are in both."""

PAPER = tuple(dict.fromkeys((*PANELS["randomness"][:-1], *PANELS["scale"])))
"""The time-outs of both panels."""


@frozen
class Election:
    """What was observed in a trial; `downtime` is None where nobody led before its end.

    `first` is the server whose timer ended first after the crash, and `first_can_win` says whether its log
    is good enough for a quorum. An election is a term in which somebody stood; a vote was split if several
    did, and nobody won.
    """

    downtime: int | None
    first: ServerId | None
    first_can_win: bool
    winner: ServerId | None
    elections: int
    split_votes: int


def rows(settings: Mapping[str, Any], protocol: type) -> tuple[Experiment, ...]:
    """Return an experiment for each span of time-outs.

    The settings: `servers`; `timeouts`, spans in microseconds; `apart`, how many more microseconds each
    server's are than those of the one before; `broadcast`, microseconds from sending requests to all others
    until they all have answered, and `request`, those that one is on its way, both on average; `logs_differ`;
    `vary`, the fraction of its mean by which a transit time varies.
    """
    group = led_group(settings["servers"], protocol, logs_differ=settings["logs_differ"])
    broadcast, request = settings["broadcast"], settings["request"]
    if slowest(around(request, settings["vary"]), (0, 0), len(group.followers)) > broadcast:
        raise ValueError(
            f"invalid --request: {request / MS:g} (expected a part of --broadcast, which is "
            f"{broadcast / MS:g} ms, so that all requests are heard by then)"
        )
    return tuple(_experiment(group, span, settings) for span in settings["timeouts"])


def _experiment(group: LedGroup, timeouts: Span, settings: Mapping[str, Any]) -> Experiment:
    low, high = timeouts
    apart, peers = settings["apart"], settings["servers"] - 1
    request, answer = spans_of(settings["broadcast"], settings["request"], peers, settings["vary"])
    clock = RaftClock(group.system, timeouts, request, answer, apart=apart)
    crash = clock.action(group.leader, Crash())
    heartbeats = tuple(clock.beat(group.leader, peer, (0, 0)) for peer in group.followers)
    said = f"{low / MS:g}-{high / MS:g}" + (f" + {apart / MS:g}" if apart else "")
    return Experiment(
        name=f"{said} ms",
        system=group.system,
        clock=clock,
        opening=(*heartbeats, Due(crash, (1, max(1, low // 2)))),
        is_over=_leads_again,
        until=CAP + low // 2,
        observe=lambda moments: observe(group, moments),
        trials=FEW if low == high and not apart else None,
        facts={
            "timeouts": said,
            "panels": tuple(
                name for name, panel in PANELS.items() if (low / MS, high / MS) in panel and not apart
            ),
        },
    )


def observe(group: LedGroup, moments: Moments) -> Election:
    """Read a trial: when the leader crashed, who stood in which term, and who led."""
    crashed, first, first_can_win = 0, None, False
    stood: dict[int, list[ServerId]] = {}
    for time, action, world in moments:
        server, event = action.parts[-1]
        if isinstance(event, Crash):
            crashed = time
        elif isinstance(event, ElectionTimeout):
            candidate = ServerId(server)
            if first is None:
                first, first_can_win = candidate, group.can_win(world, candidate)
            stood.setdefault(group.server(world, candidate).durable.current_term, []).append(candidate)
    ended, _, last = moments[-1]
    winner = next((one for one in last.locals if isinstance(one, Server) and one.leads()), None)
    won_in = None if winner is None else winner.durable.current_term
    return Election(
        downtime=None if winner is None or ended - crashed > CAP else ended - crashed,
        first=first,
        first_can_win=first_can_win,
        winner=None if winner is None else winner.id,
        elections=len(stood),
        split_votes=sum(len(candidates) > 1 and term != won_in for term, candidates in stood.items()),
    )


def summary(experiment: Experiment, observed: Sequence[Election]) -> Row:
    """Return what the trials of a row say; a time that is above the cap is None."""
    downtimes = sorted(CAP + 1 if one.downtime is None else one.downtime for one in observed)
    without = sum(one.downtime is None for one in observed)
    able = [one for one in observed if one.first is not None and one.first_can_win]
    behind = [one for one in observed if one.first is not None and not one.first_can_win]
    others = [one for one in observed if one.winner is not None and one.winner != one.first]
    return {
        **experiment.facts,
        "trials": len(observed),
        "mean_ms": None if without else round(sum(downtimes) / len(downtimes)) / MS,
        "median_ms": quantile(downtimes, Fraction(1, 2)),
        "p99_ms": quantile(downtimes, Fraction(99, 100)),
        "worst_ms": quantile(downtimes, Fraction(1)),
        "without_leader": without,
        "share_without_leader": without / len(observed),
        "elections": sum(one.elections for one in observed),
        "split_votes": sum(one.split_votes for one in observed),
        "trials_with_split_vote": sum(one.split_votes > 0 for one in observed),
        "first_can_win": len(able),
        "first_can_win_and_wins": sum(one.winner == one.first for one in able),
        "first_is_behind": len(behind),
        "first_is_behind_and_wins": sum(one.winner == one.first for one in behind),
        # How often each server won though another's timer ended first, where any did.
        "others_win": dict(sorted(Counter(one.winner for one in others).items())),
    }


def quantile(downtimes: Sequence[int], share: Fraction) -> float | None:
    """Return the least downtime, in ms, that this share of the trials does not exceed; None above the cap."""
    found = downtimes[max(ceil(share * len(downtimes)), 1) - 1]
    return found / MS if found <= CAP else None


def _leads_again(world: World) -> bool:
    """Return whether the first leader has crashed, and another leads; the last local state is no server's."""
    first, *others = world.locals[:-1]
    return first.volatile is None and any(server.leads() for server in others)


def _time(name: str) -> Callable[[Row], str]:
    """Return how a column words a time."""
    return lambda row: f"> {CAP / MS:,.0f}" if row[name] is None else f"{row[name]:,.0f}"


def _of(name: str, whole: str) -> Callable[[Row], str]:
    """Return how a column words how many of how many."""
    return lambda row: f"{row[name]}/{row[whole]}" if row[whole] else "-"


STUDY = Study(
    name="election",
    sentence="How long a group has no leader after its leader has crashed (§9.3, Figure 16).",
    defaults={
        "servers": 5,
        "timeouts": tuple((low * MS, high * MS) for low, high in PAPER),
        "apart": 0,
        "broadcast": 15 * MS,
        "request": 15 * MS // 6,
        "vary": THIRD,
        "logs_differ": True,
    },
    assumptions=(
        (
            "The leader sends heartbeats to all whenever half the shortest time-out has passed, and crashes "
            "at a random moment between two of these."
        ),
        "A time-out is drawn anew whenever a timer is set, uniformly from its range.",
        (
            "The broadcast time is that of the paper's §5.6: the mean time until all others have answered a "
            "request. A request and an answer each take up to a third more or less than their mean, drawn "
            "uniformly; --vary changes that share. What is sent to a server that is down is lost."
        ),
    ),
    departures=(
        (
            "The paper gives only the broadcast time, about 15 ms. Here a request takes a sixth of it. That "
            "share, and the third by which messages differ, are fitted, not measured: with them the median "
            "comes near the paper's."
        ),
        (
            "The paper measured a program on a network. Here all clocks run at the same speed, and the time "
            "of a disk is part of the time that an answer takes."
        ),
        "A trial ends 10 s after the crash.",
    ),
    notes=(
        "mean, median, 99 % and worst: milliseconds from the crash to the next leader.",
        "time-outs 150-150 + 10: each server's are 10 ms longer than those of the server before it.",
        "no leader: trials that have no leader 10 s after the crash.",
        "elections: terms with a candidate, per trial. split votes: terms with several, and no winner.",
        (
            "first wins: how often the server whose timer ended first is elected, if its log is up to date "
            "enough for a majority; behind wins: if it is not."
        ),
    ),
    columns={
        "time-outs": lambda row: row["timeouts"],
        "mean": _time("mean_ms"),
        "median": _time("median_ms"),
        "99 %": _time("p99_ms"),
        "worst": _time("worst_ms"),
        "no leader": _of("without_leader", "trials"),
        "elections": lambda row: f"{row['elections'] / row['trials']:.1f}",
        "split votes": lambda row: str(row["split_votes"]),
        "first wins": _of("first_can_win_and_wins", "first_can_win"),
        "behind wins": _of("first_is_behind_and_wins", "first_is_behind"),
    },
    rows=rows,
    summary=summary,
)
