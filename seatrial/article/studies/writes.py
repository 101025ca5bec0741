"""Commit latency measured on the model, as a check of the formula in `practice.uniform_wait` (§5.3)."""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from math import comb, sqrt
from statistics import fmean, pstdev
from typing import Any

from seatrial.article.studies.led_group import led_group
from seatrial.article.studies.study import Row, Study, column
from seatrial.model.raft.events import ClientRequest, SendAppendEntries
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.state import Value
from seatrial.teaching.timing.clock import MS, SECOND, Experiment, ScheduledAction, Span
from seatrial.teaching.timing.raft_time import RaftClock


def rows(settings: Mapping[str, Any], protocol: type) -> tuple[Experiment, ...]:
    """Return an experiment for each size in `servers`; `answer` is the range of a round trip, in µs."""
    return tuple(_experiment(servers, settings["answer"], protocol) for servers in settings["servers"])


def _experiment(servers: int, round_trip: Span, protocol: type) -> Experiment:
    group = led_group(servers, protocol, logs_differ=False)
    clock = RaftClock(group.system, (SECOND, SECOND), request=(0, 0), response=round_trip)
    events = (ClientRequest(Value("v1")), *map(SendAppendEntries, group.followers))
    expected = _mean_order_statistic(majority(servers) - 1, servers - 1, round_trip)
    return Experiment(
        name=f"{servers} servers",
        system=group.system,
        clock=clock,
        initial_schedule=tuple(
            ScheduledAction(clock.action(group.leader, event), (0, 0)) for event in events
        ),
        is_over=lambda state: bool(state.locals[0].volatile.commit_index),
        until=round_trip[1],
        observe=lambda trace: trace[-1][0],  # the time of the last step
        metadata={"masters": servers, "expected_ms": float(expected / MS)},
    )


def _mean_order_statistic(k: int, n: int, span: Span) -> Fraction:
    """Return the mean of the k-th smallest of n integers drawn uniformly from a range.

    It is the sum, over all x, of the probability that fewer than k of them are at most x.
    """
    low, high = span
    width = high - low + 1
    fewer = sum(comb(n, j) * x**j * (width - x) ** (n - j) for x in range(width) for j in range(k))
    return low - 1 + Fraction(fewer, width**n)


def summary(experiment: Experiment, latencies: Sequence[int]) -> Row:
    """Return the mean latency and its standard error."""
    return {
        **experiment.metadata,
        "trials": len(latencies),
        "mean_ms": fmean(latencies) / MS,
        "error_ms": pstdev(latencies) / sqrt(len(latencies)) / MS,
    }


STUDY = Study(
    name="writes",
    description="How long a write takes to commit, measured on the model (Raft paper §5.3).",
    defaults={"servers": (3, 4, 5, 6, 7), "answer": (0, 20 * MS)},
    assumptions=("A follower's response arrives 0 to 20 ms after the write is sent, uniformly distributed.",),
    notes=("measured: the mean of the trials and its standard error, in ms.",),
    rows=rows,
    summary=summary,
    columns={
        "control-plane nodes": column("masters"),
        "measured": lambda row: f"{row['mean_ms']:.2f} ± {row['error_ms']:.2f}",
        "exact value": lambda row: f"{row['expected_ms']:.2f}",
    },
)
