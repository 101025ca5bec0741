"""Availability, cost and latency by cluster size, checked against enumeration and sampling."""

from fractions import Fraction
from itertools import product
from random import Random

import pytest
from console import assert_usage_error, run_in_process

from seatrial.article.studies import practice
from seatrial.model.kubernetes.topology import Topology, external, stacked
from seatrial.model.raft.quorum import majority
from seatrial.scenarios.kubernetes import topology

PROBABILITIES = [Fraction(9, 10), Fraction(99, 100), Fraction(1, 3)]

SHAPES = [*map(stacked, range(1, 10)), external(1, 1), external(2, 3), external(3, 3), external(3, 5)]


def brute_force_availability(shape: Topology, up: Fraction) -> Fraction:
    """Compute availability by evaluating the model on every combination of failed hosts."""
    total = Fraction(0)
    for states in product((True, False), repeat=len(shape.hosts)):
        dead = frozenset(host for host, is_up in zip(shape.hosts, states, strict=True) if not is_up)
        probability = Fraction(1)
        for is_up in states:
            probability *= up if is_up else 1 - up
        total += probability * shape.is_manageable(dead)
    return total


@pytest.mark.slow
@pytest.mark.parametrize("up", PROBABILITIES, ids=str)
@pytest.mark.parametrize("shape", SHAPES, ids=str)
def test_availability_matches_brute_force(shape: Topology, up: Fraction) -> None:
    assert brute_force_availability(shape, up) == practice.availability(shape, up)


@pytest.mark.parametrize("up", PROBABILITIES, ids=str)
def test_availability_matches_topology_survey(up: Fraction) -> None:
    for shape in (stacked(3), external(2, 3)):
        assert topology.availability(shape, up) == practice.availability(shape, up)


def test_groups_at_ninety_nine_percent() -> None:
    """Three nodes at 99% lack a quorum for 8760 * 0.000298 = 2.61 hours a year."""
    row = practice.groups(Fraction(99, 100))[2]
    assert row["downtime_hours"] == 8760 * Fraction(298, 10**6)
    assert row["saved_hours_a_host"] == (Fraction(876, 10) - row["downtime_hours"]) / 2


@pytest.mark.parametrize("up", [Fraction(6, 10), Fraction(9, 10), Fraction(999, 1000)], ids=str)
def test_diminishing_returns(up: Fraction) -> None:
    """Growing to an even size adds downtime, and each odd size saves less than the previous one."""
    rows = practice.groups(up)
    saved = [row["saved_hours_a_host"] for row in rows[2::2]]
    assert saved == sorted(saved, reverse=True)
    assert all(row["saved_hours_a_host"] < 0 for row in rows[1::2])
    assert all(value > 0 for value in saved)


def test_external_topology_host_count() -> None:
    """Tolerating f failures takes (f + 1) + (2f + 1) hosts, and 3 + 3 tolerates no more than 2 + 3."""
    *equal, three_plus_three = practice.placements(Fraction(99, 100))
    for tolerated, row in enumerate(equal):
        assert row["tolerated"] == tolerated
        assert (row["stacked_hosts"], row["external_hosts"]) == (
            2 * tolerated + 1,
            (tolerated + 1) + (2 * tolerated + 1),
        )
    assert [row["times_the_hosts"] for row in (equal[0], equal[1], three_plus_three)] == [
        2,
        Fraction(5, 3),
        2,
    ]
    assert three_plus_three["tolerated"] == equal[1]["tolerated"] == 1


@pytest.mark.parametrize("up", [*PROBABILITIES, Fraction(999, 1000)], ids=str)
def test_each_size_is_cheapest_in_its_price_range(up: Fraction) -> None:
    rows, rng = practice.prices(up), Random(0)  # noqa: S311  # not cryptographic
    for row in rows:
        low = row["from_host_years"]
        high = row["to_host_years"] if row["to_host_years"] is not None else 2 * low + 1
        for price in (low, high, low + (high - low) * Fraction(rng.random())):
            costs = {n: n + price * practice.downtime(stacked(n), up) for n in range(1, 10)}
            assert costs[row["masters"]] == min(costs.values())
    assert [row["to_host_years"] for row in rows[:-1]] == [row["from_host_years"] for row in rows[1:]]


def test_three_to_five_are_best_only_between_two_prices() -> None:
    """At 99%, 3 or 5 nodes are cheapest if an hour of downtime costs from 8.6 host-days to 24 host-years."""
    rows = {row["masters"]: row for row in practice.prices(Fraction(99, 100))}
    assert list(rows) == [1, 3, 5, 7, 9]
    assert 365 * rows[3]["from_host_years"] == pytest.approx(8.59, rel=0.001)
    assert rows[5]["to_host_years"] == pytest.approx(24.0, rel=0.01)


def test_one_node_is_best_if_hosts_are_mostly_down() -> None:
    assert [row["masters"] for row in practice.prices(Fraction(1, 3))] == [1]
    assert len(practice.prices(Fraction(1, 2))) == 1


@pytest.mark.slow
@pytest.mark.parametrize("masters", range(2, 10))
def test_quorum_latency_matches_sampling(masters: int) -> None:
    """The exact mean is within four standard errors of the sample mean."""
    rng, draws, needed = Random(masters), 4000, majority(masters) - 1  # noqa: S311  # not cryptographic
    for sample, exact in (
        (lambda: rng.expovariate(1), practice.exponential_wait(masters)),
        (lambda: 2 * rng.random(), practice.uniform_wait(masters)),
    ):
        waits = [sorted(sample() for _ in range(masters - 1))[needed - 1] for _ in range(draws)]
        mean = sum(waits) / draws
        error = (sum((wait - mean) ** 2 for wait in waits) / draws / draws) ** 0.5
        assert abs(mean - exact) < 4 * error


def test_writes_wait_longer_in_larger_groups() -> None:
    """Latency grows with odd sizes, and an even size is slower than the next odd one."""
    for wait in (practice.exponential_wait, practice.uniform_wait):
        odd = [wait(masters) for masters in (1, 3, 5, 7, 9)]
        assert odd == sorted(odd)
        assert all(wait(masters) > wait(masters + 1) for masters in (2, 4, 6, 8))


@pytest.mark.slow
def test_command_prints_tables_with_assumptions(capsys: pytest.CaptureFixture[str]) -> None:
    result = run_in_process(capsys, "sizing", "--host-availability", "0.999")
    assert result.code == 0
    assert "Each host is up with probability 999/1000." in result.out
    lines = [line.split() for line in result.out.splitlines()]
    assert ["1", "3", "2", "+", "3", "5", "1.67", "1.58", "min", "2.1", "min"] in lines
    assert ["3", "83.6", "host-days", "76.4", "host-years"] in lines
    assert result.out.count("Assumption:") == 4


@pytest.mark.slow
def test_json_is_exact(capsys: pytest.CaptureFixture[str]) -> None:
    """Each fraction appears both as a number and as an exact string."""
    report = run_in_process(capsys, "sizing", "--format", "json").json
    three = report["groups"][2]
    assert Fraction(three["downtime_hours_exact"]) == 8760 * Fraction(298, 10**6)
    assert three["downtime_hours"] == 2.61048
    assert {"groups", "placements", "prices", "waits"} <= set(report)
    assert report["prices"][-1]["to_host_years"] is None


@pytest.mark.parametrize(
    ("args", "message"),
    [
        (
            ("--host-availability", "1"),
            "invalid --host-availability: 1. Use a value strictly between 0 and 1",
        ),
        (("--host-availability", "0"), "invalid --host-availability: 0"),
        (
            ("--host-availability", "often"),
            "invalid --host-availability: often; use a number from 0 to 1",
        ),
    ],
)
def test_invalid_options_are_rejected(
    capsys: pytest.CaptureFixture[str], args: tuple[str, ...], message: str
) -> None:
    assert_usage_error(run_in_process(capsys, "sizing", *args), message)
