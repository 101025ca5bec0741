"""Exact availability, cost and write latency for each control-plane size.

The best size depends on an objective, not on Raft alone. Here it minimizes the cost of the hosts plus the
cost of downtime. Availability comes from the model's own quorum rule (see
`seatrial.properties.lemmas.availability`). Throughout, `up` is the probability that a host is up.
"""

from collections.abc import Callable
from fractions import Fraction

from attrs import field, frozen

from seatrial.article.studies.study import Cell, Columns, Row, column
from seatrial.model.kubernetes.topology import Topology, external, stacked
from seatrial.model.raft.quorum import majority, tolerated
from seatrial.properties.lemmas.availability import available
from seatrial.support.text import say

MAX_SIZE = 9
"""The largest size in the tables."""

DAYS_PER_YEAR, HOURS_PER_YEAR = 365, 365 * 24
"""Days and hours per year."""


def availability(topology: Topology, up: Fraction) -> Fraction:
    """Return the probability that an etcd quorum and at least one apiserver are up."""
    quorum_is_up: Fraction = available(topology.members, up)
    if topology.control_hosts == topology.member_hosts:
        return quorum_is_up
    return quorum_is_up * (1 - (1 - up) ** topology.control_planes)


def downtime(topology: Topology, up: Fraction) -> Fraction:
    """Return the expected control-plane downtime in hours per year."""
    return HOURS_PER_YEAR * (1 - availability(topology, up))


def groups(up: Fraction) -> tuple[Row, ...]:
    """Return a table row for each size of a stacked control plane, up to `MAX_SIZE`.

    A row has the quorum, the tolerated failures, the annual downtime, and the downtime saved per extra host
    compared with the best smaller size.
    """
    down = {hosts: downtime(stacked(hosts), up) for hosts in range(1, MAX_SIZE + 1)}
    rows = []
    for hosts, hours in down.items():
        smaller = min(range(1, hosts), key=lambda size: down[size], default=None)
        saved = None if smaller is None else (down[smaller] - hours) / (hosts - smaller)
        rows.append(
            {
                "masters": hosts,
                "quorum": majority(hosts),
                "tolerated": tolerated(hosts),
                "availability": availability(stacked(hosts), up),
                "downtime_hours": hours,
                "best_smaller": smaller,
                "saved_hours_a_host": saved,
            }
        )
    return tuple(rows)


def placements(up: Fraction) -> tuple[Row, ...]:
    """Return table rows that compare the hosts and downtime of stacked and external etcd topologies.

    There is a row for each of 0 to 4 tolerated failures. The last compares 3 stacked with 3 + 3 external
    hosts.
    """
    equal = [(stacked(2 * failures + 1), external(failures + 1, 2 * failures + 1)) for failures in range(5)]
    return tuple(
        {
            "tolerated": separate.tolerated,
            "stacked_hosts": len(colocated.hosts),
            "external_control_planes": separate.control_planes,
            "external_members": separate.members,
            "external_hosts": len(separate.hosts),
            "times_the_hosts": Fraction(len(separate.hosts), len(colocated.hosts)),
            "stacked_downtime_hours": downtime(colocated, up),
            "external_downtime_hours": downtime(separate, up),
        }
        for colocated, separate in (*equal, (stacked(3), external(3, 3)))
    )


def cost(hosts: int, price: Fraction, up: Fraction) -> Fraction:
    """Return the annual cost of hosts and downtime, where an hour of downtime costs `price`.

    Costs are in host-years: the cost of running one host for a year.
    """
    return hosts + price * downtime(stacked(hosts), up)


def cheapest(price: Fraction, up: Fraction) -> int:
    """Return the number of stacked hosts with the lowest `cost`, preferring the smaller in a tie."""
    return min(range(1, MAX_SIZE + 1), key=lambda hosts: cost(hosts, price, up))


def prices(up: Fraction) -> tuple[Row, ...]:
    """Return the range of downtime prices for which each size is cheapest, omitting empty ranges.

    `cost` is linear in the price, so this is the lower envelope of one line per size.
    """
    down = {hosts: downtime(stacked(hosts), up) for hosts in range(1, MAX_SIZE + 1)}
    rows = []
    size = 1
    price = Fraction(0)
    while True:
        crossovers = {
            larger: (larger - size) / (down[size] - down[larger])
            for larger in range(size + 1, MAX_SIZE + 1)
            if down[larger] < down[size]
        }
        upper = min(crossovers.values(), default=None)
        rows.append({"masters": size, "from_host_years": price, "to_host_years": upper})
        if upper is None:
            return tuple(rows)
        size = max(larger for larger, crossover in crossovers.items() if crossover == upper)
        price = upper


def waits(up: Fraction) -> tuple[Row, ...]:  # `up` is unused: every table takes it
    """Return each size's mean wait for a quorum, in units of a follower's mean response time."""
    return tuple(
        {
            "masters": members,
            "quorum": majority(members),
            "waits_for": majority(members) - 1,
            "followers": members - 1,
            "messages": 2 * (members - 1),
            "exponential": exponential_wait(members),
            "uniform": uniform_wait(members),
        }
        for members in range(1, MAX_SIZE + 1)
    )


def exponential_wait(members: int) -> Fraction:
    """Return the mean wait for a quorum if response times are exponential with mean 1.

    The first of n responses takes 1/n on average. The distribution is memoryless, so the next takes
    1/(n - 1), and so on.
    """
    followers = members - 1
    responses = range(majority(members) - 1)
    return sum((Fraction(1, followers - received) for received in responses), start=Fraction(0))


def uniform_wait(members: int) -> Fraction:
    """Return the mean wait for a quorum if response times are uniform on [0, 2].

    On average, n responses divide that interval into n + 1 equal parts.
    """
    return Fraction(2 * (majority(members) - 1), members)


def _format_number(number: Fraction) -> str:
    """Format a number to three significant digits, or as an integer from 1,000 up."""
    return f"{round(number):,}" if number >= 1000 else f"{float(number):.3g}"


def _hours(hours: Fraction) -> str:
    for unit, length in (("h", Fraction(1)), ("min", Fraction(1, 60)), ("s", Fraction(1, 3600))):
        if hours >= length:
            return f"{_format_number(hours / length)} {unit}"
    return f"{_format_number(hours * 3600 * 1000)} ms"


def format_price(years: Fraction) -> str:
    """Format a price in host-years, or in host-days if it is less than one host-year."""
    if years >= 1:
        return say("{} host-years", _format_number(years))
    return say(
        "{} host-day" if DAYS_PER_YEAR * years == 1 else "{} host-days", _format_number(DAYS_PER_YEAR * years)
    )


def _time(name: str) -> Cell:
    return lambda row: _hours(row[name])


def _number(name: str) -> Cell:
    return lambda row: f"{float(row[name]):.3f}"


def _saved(row: Row) -> str:
    saved = row["saved_hours_a_host"]
    smaller = row["best_smaller"]
    if saved is None:
        return "-"
    return say("{}, compared with {}", _hours(saved) if saved > 0 else "nothing", smaller)


@frozen
class ExactTable:
    """A table of exact values, computed from the probability that a host is up."""

    description: str
    assumption: str
    rows: Callable[[Fraction], tuple[Row, ...]] = field(eq=False)
    columns: Columns = field(eq=False)


EXACT_TABLES = {
    "groups": ExactTable(
        "Annual time without a quorum, and the downtime saved by each additional host.",
        "Hosts fail independently of each other; a year has 365 days.",
        groups,
        {
            "control-plane nodes": column("masters"),
            "quorum": column("quorum"),
            "tolerated": column("tolerated"),
            "unavailable": lambda row: f"{float(1 - row['availability']):.2e}",
            "downtime/year": _time("downtime_hours"),
            "saved per extra host": _saved,
        },
    ),
    "placements": ExactTable(
        "Hosts that stacked and external topologies need for equal fault tolerance (last row: 3 + 3).",
        "All hosts cost the same.",
        placements,
        {
            "tolerated": column("tolerated"),
            "stacked": column("stacked_hosts"),
            "external": lambda row: f"{row['external_control_planes']} + {row['external_members']}",
            "hosts": column("external_hosts"),
            "host ratio": lambda row: f"{float(row['times_the_hosts']):.2f}",
            "stacked, downtime/year": _time("stacked_downtime_hours"),
            "external, downtime/year": _time("external_downtime_hours"),
        },
    ),
    "prices": ExactTable(
        "The cheapest number of control-plane nodes, by the cost of an hour without a quorum.",
        (
            "Total cost is host cost plus downtime cost. A host-day is the cost of one host for a day, and "
            "a host-year its cost for a year."
        ),
        prices,
        {
            "control-plane nodes": column("masters"),
            "cheapest from": lambda row: format_price(row["from_host_years"]),
            "up to": lambda row: format_price(row["to_host_years"]) if row["to_host_years"] else "any price",
        },
    ),
    "waits": ExactTable(
        "Mean wait for a write quorum, in units of a follower's mean response time.",
        (
            "Response times are independent, and either exponential or uniform from 0 to twice the mean. "
            "The leader's own disk is no slower than the last response that it needs."
        ),
        waits,
        {
            "control-plane nodes": column("masters"),
            "waits for": lambda row: f"{row['waits_for']}/{row['followers']}",
            "messages per write": column("messages"),
            "if exponential": _number("exponential"),
            "if uniform": _number("uniform"),
        },
    ),
}
"""The tables that ``seatrial sizing`` prints, by JSON key."""
