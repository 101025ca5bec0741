"""Pair each measured duration with its range in the model's table of failures."""

from functools import cache
from math import inf
from typing import Any

from attrs import frozen

from conformance.ha.durations import REPLICAS, ZONES, Measurement
from conformance.ha.hosts import CONTROL_PLANES, WORKERS
from seatrial import check
from seatrial.scenarios.kubernetes.whole.timers import POD_START_ALLOWANCE

EVENTS = {"leader": "cp1 dies", "worker": "w1 dies", "zone": "the zone a is lost"}
"""The model's name for each loss."""


@frozen
class Timing:
    subject: str
    seconds: float | None
    low: float
    high: float

    @property
    def agrees(self) -> bool:
        return self.seconds is not None and self.low <= self.seconds <= self.high

    def __str__(self) -> str:
        real = "never" if self.seconds is None else f"{self.seconds:.1f} s"
        return f"{self.subject}: really {real}; predicted {self.low:g} to {self.high:g} s"


def compare(measurement: Measurement) -> list[Timing]:
    """Return the timings of a loss. Where the table shows no interruption, there must be none."""
    (row,) = (row for row in _table() if EVENTS[measurement.loss] in row.events)
    writes, new_pods, web = row["writes"], row["new_pods"], row["web"]
    if writes.status == "ok" and not measurement.failed_writes:
        timings = [Timing("pause of writes", 0, 0, 0)]
    else:
        timings = [
            Timing("first write", measurement.first_write, *_range(writes)),
            Timing("every write", measurement.every_write, *_range(writes)),
        ]
    starting = (0, POD_START_ALLOWANCE) if new_pods.status == "ok" else _range(new_pods)
    timings.append(Timing("first new pod", measurement.first_pod, *starting))
    down = _range(web) if web.status == "down" else (0, 0)
    timings.append(Timing("first replica", measurement.first_replica, *down))
    timings.append(Timing("every replica", measurement.every_replica, *_range(web)))
    return timings


def _range(effect: Any) -> tuple[float, float]:
    if effect.status == "ok":
        return 0, 0
    if effect.seconds is None:  # until repair, which a measurement never does
        return inf, inf
    return effect.seconds.low, effect.seconds.high


@cache
def _table() -> Any:
    report: Any = check(
        "kubernetes-stacked",
        events=1,
        categories=["host", "zone"],
        api_endpoint="keepalived",  # it has the timers of haproxy, and survives the loss of a zone
        replicas=REPLICAS,
        control_plane_zones=",".join(ZONES[host] for host in CONTROL_PLANES),
        worker_zones=",".join(ZONES[host] for host in WORKERS),
    )
    return report.survival.table
