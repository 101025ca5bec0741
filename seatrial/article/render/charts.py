"""The charts that ``--plot`` draws for ``election``, ``sizing`` and ``claims``."""

from collections.abc import Callable, Iterable
from fractions import Fraction

from seatrial.article.render.plot import Axis, Chart, Curve, Panel, fitted_panel
from seatrial.article.studies import practice
from seatrial.article.studies.study import ExperimentResult, Row, StudyResult
from seatrial.support.text import say
from seatrial.teaching.timing.clock import MS

PANELS = {
    "randomness": "Varying the randomness",
    "scale": "Varying the minimum timeout",
    None: "Custom timeouts",
}
"""Panel titles by name. Rows that are in neither of the paper's panels get a separate one."""

DOWNTIME = Axis(
    "time without a leader, ms", (5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000), is_log=True
)
SHARE = Axis("share of trials, %", range(0, 101, 20))


def election_chart(result: StudyResult) -> Chart:
    """Return the paper's Figure 16: the cumulative distribution of the time without a leader."""
    panels = []
    for name, title in PANELS.items():
        curves = [_distribution(row) for row in result.rows if name in (row.summary["panels"] or [None])]
        if curves:
            panels.append(Panel(title, DOWNTIME, SHARE, curves, "timeouts, ms"))
    return Chart("Time without a leader after a crash", panels)


def _distribution(row: ExperimentResult) -> Curve:
    times = sorted(trial.downtime / MS for trial in row.observed if trial.downtime is not None)
    points = [(times[0] if times else 0.0, 0.0)]
    points += [(time, 100 * count / len(row.observed)) for count, time in enumerate(times, start=1)]
    if len(times) < len(row.observed):  # the other trials ended without a leader
        points.append((DOWNTIME.ticks[-1], points[-1][1]))
    median = row.summary["median_ms"]
    description = "median above the time limit" if median is None else say("median {}", f"{median:,.0f}")
    return Curve(row.summary["timeouts"], points, description, is_stepped=True)


def practice_chart(up: Fraction) -> Chart:
    """Return a chart of downtime and write latency by cluster size, if a host is up with probability `up`."""
    downtimes = [
        _curve_from_rows("stacked", practice.groups(up), "masters", "downtime_hours"),
        _curve_from_rows("external", _smallest_placements(up), "external_hosts", "external_downtime_hours"),
    ]
    waits = [
        _curve_from_rows(f"if {distribution}", practice.waits(up), "masters", distribution)
        for distribution in ("exponential", "uniform")
    ]
    return Chart(
        "Availability and write latency by cluster size",
        [
            fitted_panel(_availability_title(up), "hosts", "hours of downtime a year", downtimes, log_y=True),
            fitted_panel("Write latency", "control-plane nodes", "mean response times of a follower", waits),
        ],
    )


def _cost_chart(up: Fraction) -> Chart:
    days = [*(digit * 10**power for power in range(5) for digit in (1, 2, 5)), 10**5]
    curves = [
        _curve(
            say("cluster size: {}", size),
            ((price, practice.cost(size, Fraction(price, practice.DAYS_PER_YEAR), up)) for price in days),
        )
        for size in (1, 3, 5, 7)
    ]
    axes = "price of an hour without a quorum, in host-days", "total cost, in hosts"
    panel = fitted_panel(_availability_title(up), *axes, curves, log_x=True, log_y=True)
    return Chart("Total cost by the price of an outage", [panel])


def _hosts_chart(up: Fraction) -> Chart:
    rows = [row for row in _smallest_placements(up) if row["tolerated"]]
    curves = [_curve_from_rows(kind, rows, "tolerated", f"{kind}_hosts") for kind in ("stacked", "external")]
    curves.append(_curve("twice stacked", ((x, 2 * y) for x, y in curves[0].points)))
    return Chart(
        "Hosts needed to tolerate a number of failures", [fitted_panel("", "tolerated", "hosts", curves)]
    )


CLAIM_CHARTS: dict[str, Callable[[Fraction], Chart]] = {
    "external-double-cost": _hosts_chart,
    "three-to-five": _cost_chart,
}
"""The claims that have a chart, as a function of the probability that a host is up."""


def _availability_title(up: Fraction) -> str:
    return say("Each host is up with probability {}.", up)


def _smallest_placements(up: Fraction) -> list[Row]:
    return [row for row in practice.placements(up) if row["external_control_planes"] == row["tolerated"] + 1]


def _curve_from_rows(label: str, rows: Iterable[Row], x: str, y: str) -> Curve:
    return _curve(label, ((row[x], row[y]) for row in rows))


def _curve(label: str, values: Iterable[tuple[float, float | Fraction]]) -> Curve:
    points = [(x, float(y)) for x, y in values]
    return Curve(label, points, " ".join(f"({x:g}, {y:.3g})" for x, y in points))
