"""The reference engine, on systems whose state graphs can be worked out by hand."""

from collections.abc import Callable, Sequence
from itertools import product
from typing import Any

import pytest
from attrs import evolve
from toys import (
    Count,
    below,
    counters,
    in_flight,
    never_back,
    never_to_anna,
    one_token,
    passing,
    reaches,
    ring,
    sum_below,
)

from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.reference import PROGRESS_INTERVAL, search
from seatrial.checker.search.verdict import DEADLOCK, Limits, Progress, Result, Verdict
from seatrial.core.process import Bound
from seatrial.core.property import Property, PropertyResult, Shape, always, sometimes
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.mutants.votes import QuorumHalf
from seatrial.model.raft.state import Server
from seatrial.properties.raft.safety import election_safety


def counts(result: Result) -> tuple[int, int, int]:
    return result.states, result.transitions, result.depth


def trace_of(result: Result) -> list[str]:
    assert result.violation is not None
    return [str(action) for action in result.violation.actions]


def interrupt_at(call: int) -> Callable[[Progress], None]:
    """Return a progress callback that raises KeyboardInterrupt on the given call."""
    calls = iter(range(1, call + 1))

    def on_progress(_: Progress) -> None:
        if next(calls) == call:
            raise KeyboardInterrupt

    return on_progress


# State counts


@pytest.mark.parametrize("size", [1, 2, 5, 60])
def test_ring(size: int) -> None:
    """A ring of n states has n transitions and depth n - 1."""
    result = search(ring(size), [below(size)])
    assert result.verdict is Verdict.HOLDS
    assert (size, size, size - 1) == counts(result)


@pytest.mark.parametrize(("m", "n"), [(0, 0), (1, 0), (1, 1), (2, 3), (7, 5)])
def test_grid(m: int, n: int) -> None:
    """Two independent counters form a grid. Each state is counted once, as is each transition."""
    result = search(counters(m, n), [sum_below(m + n + 1)])
    assert result.verdict is Verdict.HOLDS
    assert ((m + 1) * (n + 1), m * (n + 1) + n * (m + 1), m + n) == counts(result)


def test_token_passing() -> None:
    """The token is with Anna, in flight to Bert, with Bert, or in flight to Anna."""
    result = search(passing(), [one_token, in_flight])
    assert result.verdict is Verdict.HOLDS
    assert counts(result) == (4, 4, 3)
    assert result.witnesses == {"in-flight": "to Bert"}


def test_token_passing_with_copies() -> None:
    """The network is a set, so it holds at most one token in each direction: 6 states, 15 transitions.

    If Bert has no token, nothing or a token to Bert is in flight (1 and 2 transitions). If he has one,
    nothing, a token to Bert, a token to Anna or both are in flight (2, 3, 3 and 4 transitions).
    """
    result = search(passing(keeps=True), [in_flight])
    assert counts(result) == (6, 15, 4)


# Violations


def test_violation_has_property_message_and_shortest_trace() -> None:
    result = search(counters(3, 3), [below(2)])
    assert result.verdict is Verdict.VIOLATED
    assert result.exit_code == 12
    assert result.violation is not None
    assert (result.violation.property, result.violation.message) == ("below-limit", "a counter reached 2")
    assert trace_of(result) == ["c1 adds 1", "c1 adds 1"]


def test_ties_are_broken_by_the_order_of_actions() -> None:
    assert trace_of(search(counters(3, 3), [sum_below(3)])) == ["c1 adds 1"] * 3
    assert trace_of(search(counters(1, 1), [sum_below(2)])) == ["c1 adds 1", "c2 adds 1"]


def test_search_finishes_the_level_of_a_violation() -> None:
    """Six states are within two steps."""
    result = search(counters(3, 3), [below(2)])
    assert counts(result) == (6, 6, 2)


def test_all_violations_at_the_same_depth_are_listed() -> None:
    """The trace belongs to the first violation found."""
    sum_of_two, sum_of_three = sum_below(2), evolve(sum_below(3), name="later")
    result = search(counters(3, 3), [sum_of_three, sum_of_two, below(2)])
    assert result.violated == ("below-limit", "sum-below-limit")
    assert result.violation is not None
    assert result.violation.property == "sum-below-limit"


def test_violation_in_the_initial_state() -> None:
    result = search(counters(3), [below(0)])
    assert result.verdict is Verdict.VIOLATED
    assert counts(result) == (1, 0, 0)
    assert trace_of(result) == []


def test_step_property_is_checked_on_steps_to_visited_states() -> None:
    result = search(ring(3), [never_back])
    assert result.violation is not None
    assert result.violation.message == "from 2 to 0"
    assert trace_of(result) == ["tick"] * 3
    assert counts(result) == (3, 3, 2)


def test_message_property_is_checked_on_messages_in_flight() -> None:
    result = search(passing(), [never_to_anna])
    assert result.violation is not None
    assert result.violation.message == "Bert sends it to Anna"
    assert trace_of(result) == ["Anna passes the token", "Bert receives the token", "Bert passes the token"]


def test_property_of_all_processes() -> None:
    result = search(passing(keeps=True), [one_token])
    assert trace_of(result) == ["Anna passes the token", "Bert receives the token"]


def test_steps_beyond_a_bound_are_not_checked() -> None:
    result = search(counters(None, bounds=[Bound("small", 2, Count, lambda local: local.number)]), [below(3)])
    assert (result.verdict, result.bounds_reached) == (Verdict.HOLDS, ("small",))
    assert counts(result) == (3, 2, 2)


def test_trace_leads_to_the_violation() -> None:
    system = raft_group(RaftBounds(terms=1, requests=0), QuorumHalf)
    result = search(system, [election_safety])
    assert result.violation is not None
    inspector = Inspector([election_safety])
    observations = inspector.of_run(system, result.violation.actions)
    assert result.violation.message == observations[0].message
    assert inspector.of_run(system, result.violation.actions[:-1]) == ()


# Deadlocks


def test_state_without_enabled_actions_is_a_deadlock() -> None:
    result = search(counters(2, 1), [below(9)], Limits(deadlock=True))
    assert result.verdict is Verdict.DEADLOCK
    assert result.exit_code == 11
    assert result.violation is not None
    assert (result.violation.property, result.violation.message) == (DEADLOCK, "no action is enabled")
    assert trace_of(result) == ["c1 adds 1", "c1 adds 1", "c2 adds 1"]


def test_deadlock_is_not_checked_by_default() -> None:
    assert search(counters(2, 1), [below(9)]).verdict is Verdict.HOLDS


def test_cycles_and_bounds_are_not_deadlocks() -> None:
    bounded = counters(None, bounds=[Bound("small", 2, Count, lambda local: local.number)])
    for system in (ring(3), bounded):
        assert search(system, [below(9)], Limits(deadlock=True)).verdict is Verdict.HOLDS


def test_deadlock_before_a_violation() -> None:
    """A deadlocked state is one step closer than the successors of its level, so it is reported first."""

    def one_way(process: Any, local: Count, event: Any) -> Any:
        return None if local.number == 1 else count(process, local, event)

    count = counters(9).react
    fork = evolve(counters(9, amounts=(1, 2)), react=one_way)
    result = search(fork, [below(4)], Limits(deadlock=True))
    assert (result.verdict, trace_of(result)) == (Verdict.DEADLOCK, ["c1 adds 1"])
    assert result.violated == ("below-limit", DEADLOCK)


# Witnesses


def test_witness_keeps_its_first_message() -> None:
    result = search(counters(3), [reaches(2)])
    assert result.verdict is Verdict.HOLDS
    assert result.witnesses == {"reaches-limit": "a counter reached 2"}


def test_unreached_witness_is_not_a_violation() -> None:
    result = search(counters(3), [reaches(4)])
    assert (result.verdict, result.witnesses) == (Verdict.HOLDS, {})


def test_step_witness() -> None:
    @sometimes(Shape.STEP, Count)
    def wraps_around(before: Count, after: Count) -> PropertyResult:
        """The counter wraps around."""
        return f"after {before.number}" if after.number < before.number else None

    assert search(ring(4), [wraps_around]).witnesses == {"wraps-around": "after 3"}


def test_until_stops_after_the_level_of_the_witness() -> None:
    result = search(counters(9, 9), [reaches(2), below(9)], until="reaches-limit")
    assert result.verdict is Verdict.INCOMPLETE
    assert result.stopped_by == "reaches-limit was reached"
    assert counts(result) == (6, 6, 2)


def test_until_stops_in_the_initial_state() -> None:
    result = search(counters(9), [reaches(0)], until="reaches-limit")
    assert (result.stopped_by, counts(result)) == ("reaches-limit was reached", (1, 0, 0))


def test_until_an_unreachable_witness_exhausts_the_space() -> None:
    result = search(counters(3), [reaches(4)], until="reaches-limit")
    assert (result.verdict, result.stopped_by) == (Verdict.HOLDS, None)


# Limits


@pytest.mark.slow
def test_state_limit() -> None:
    result = search(counters(99, 99), [sum_below(999)], Limits(states=1000))
    assert result.verdict is Verdict.INCOMPLETE
    assert result.exit_code == 20
    assert result.stopped_by == "the limit of 1,000 states"
    assert 1000 <= result.states < 1000 + 2 * PROGRESS_INTERVAL


def test_time_limit() -> None:
    result = search(counters(9), [below(99)], Limits(seconds=0))
    assert (result.verdict, result.stopped_by) == (Verdict.INCOMPLETE, "the limit of 0 seconds")
    assert counts(result) == (1, 0, 0)


def test_depth_limit() -> None:
    """States at the maximum depth are checked but not expanded."""
    result = search(counters(9, 9), [reaches(3), below(4)], Limits(depth=3))
    assert (result.verdict, result.stopped_by) == (Verdict.INCOMPLETE, "the limit of 3 actions")
    assert counts(result) == (10, 12, 3)
    assert "reaches-limit" in result.witnesses


def test_memory_limit() -> None:
    """The limit is below current usage, so the search stops immediately."""
    result = search(counters(9), [below(99)], Limits(memory=2**20))
    assert (result.verdict, result.stopped_by) == (Verdict.INCOMPLETE, "the limit of 1 MiB of memory")


def test_limits_that_are_not_reached() -> None:
    limits = Limits(states=99, seconds=99, depth=99)
    assert search(counters(3, 3), [below(9)], limits).verdict is Verdict.HOLDS


def test_violation_within_limits() -> None:
    assert search(counters(9), [below(3)], Limits(depth=3)).verdict is Verdict.VIOLATED


def test_interrupt_returns_partial_counts() -> None:
    reports: list[Progress] = []

    def on_progress(progress: Progress) -> None:
        reports.append(progress)
        if len(reports) == 4:
            raise KeyboardInterrupt

    result = search(counters(9, 9), [below(99)], on_progress=on_progress)
    assert result.verdict is Verdict.INCOMPLETE
    assert result.interrupted
    assert result.exit_code == 130
    assert result.stopped_by == "the search was interrupted"
    assert (reports[-1].states, reports[-1].transitions, reports[-1].depth) == counts(result) == (10, 12, 3)


def test_interrupt_before_the_first_step() -> None:
    assert counts(search(ring(3), [below(9)], on_progress=interrupt_at(1))) == (1, 0, 0)


def test_progress_is_reported_at_each_level() -> None:
    reports: list[Progress] = []
    search(counters(2, 1), [below(9)], on_progress=reports.append)
    assert [(report.states, report.transitions, report.depth, report.frontier) for report in reports] == [
        (1, 0, 0, 1),
        (3, 2, 1, 2),
        (5, 5, 2, 2),
        (6, 7, 3, 1),
    ]


@pytest.mark.slow
def test_progress_is_reported_within_a_large_level() -> None:
    reports: list[Progress] = []
    search(counters(*[1] * 12), [below(9)], on_progress=reports.append)
    widest = [report.frontier for report in reports if report.depth == 6]
    assert widest == [924, 924 - PROGRESS_INTERVAL]


# Properties


def test_property_is_not_called_for_other_process_classes() -> None:
    shapes = (Shape.ONE, Shape.PAIR, Shape.ALL, Shape.STEP)

    def fail(*_: object) -> PropertyResult:
        raise AssertionError("must not be called")

    properties = [Property(shape.value, "", "", never_back.kind, shape, Server, fail) for shape in shapes]
    assert search(ring(2), properties).verdict is Verdict.HOLDS


def test_pair_property_is_called_in_both_orders() -> None:
    """Each process is also paired with itself."""
    calls = []

    @always(Shape.PAIR, Count, cites="")
    def recorder(a: Count, b: Count) -> PropertyResult:
        """Record the arguments."""
        calls.append((a.number, b.number))
        return None

    search(counters(1, 1), [recorder])
    assert sorted(calls) == sorted(product((0, 1), repeat=2))


def test_all_property_receives_its_class_in_process_order() -> None:
    calls = []

    @always(Shape.ALL, Server, cites="")
    def recorder(servers: Sequence[Server]) -> PropertyResult:
        """Record the arguments."""
        calls.append([str(server.id) for server in servers])
        return None

    search(raft_group(RaftBounds(terms=0)), [recorder])
    assert calls == [["n1", "n2", "n3"]]


@pytest.mark.slow
def test_search_is_deterministic() -> None:
    system = raft_group(RaftBounds(servers=2, terms=1))
    first, second = (search(system, [election_safety]) for _ in range(2))
    assert evolve(first, seconds=0) == evolve(second, seconds=0)
