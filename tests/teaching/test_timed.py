"""Timed runs take only steps that the model allows, and are reproducible from their seed."""

from collections.abc import Mapping
from typing import Any

import pytest

from seatrial.article.studies import elections
from seatrial.core.errors import WrongUsage
from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.mutants.votes import NoLogCheckInVote
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import ServerId
from seatrial.registry.catalogue import scenarios
from seatrial.teaching.timing import raft_time
from seatrial.teaching.timing.clock import MS, Experiment, Scheduler, TimedTrace, trial_random

pytestmark = pytest.mark.slow

RAFT_MUTANTS = sorted(
    {
        hunt.mutant.protocol
        for scenario in scenarios()
        for hunt in scenario.mutation_tests
        if issubclass(hunt.mutant.protocol, Raft)
    },
    key=lambda mutant: mutant.__name__,
)


def experiment(low: int, high: int, **settings: Any) -> Experiment:
    """Return the experiment of the Raft paper's Figure 16, with timeouts in milliseconds."""
    protocol = settings.pop("protocol", Raft)
    merged = {**elections.STUDY.defaults, **settings, "timeouts": ((low * MS, high * MS),)}
    (row,) = elections.rows(merged, protocol)
    return row


def run_trial(row: Experiment, trial: int = 0, seed: int = 0) -> TimedTrace:
    return Scheduler(row).run(trial_random(seed, row, trial))


@pytest.mark.parametrize("trial", range(5))
@pytest.mark.parametrize("settings", [{}, {"servers": 3}, {"servers": 6, "logs_differ": False}])
def test_timed_run_is_a_run_of_the_untimed_model(trial: int, settings: Mapping[str, Any]) -> None:
    row = experiment(150, 155, **settings)
    steps = run_trial(row, trial)
    state = row.system.initial()
    for _, action, after in steps:
        enabled = {
            candidate: (successor, exceeded) for candidate, successor, exceeded in row.system.actions(state)
        }
        assert (after, ()) == enabled[action]
        state = after
    assert row.is_over(state)
    assert any(server.leads() for server in state.locals[1 : len(row.system.processes) - 1])


def test_time_is_monotonic() -> None:
    times = [time for time, _, _ in run_trial(experiment(150, 151))]
    assert times == sorted(times)
    assert len(set(times)) > 1


def test_same_seed_makes_the_same_run() -> None:
    """A run depends only on the seed, the experiment and the trial number."""
    row = experiment(150, 155)
    scheduler = Scheduler(row)
    runs = [scheduler.run(trial_random(0, row, trial)) for trial in range(3)]
    assert [run_trial(row, trial) for trial in (2, 1, 0)] == runs[::-1]
    assert run_trial(row, 0, seed=1) != runs[0] != runs[1]


def winners(row: Experiment, trials: int = 60) -> set[str]:
    """Return the servers that win an election in any trial."""
    scheduler = Scheduler(row)
    return {row.observe(scheduler.run(trial_random(0, row, trial))).winner for trial in range(trials)}


def test_only_up_to_date_logs_win() -> None:
    """With five logs of decreasing length, only the two longest surviving ones can win (§5.4.1)."""
    assert winners(experiment(150, 300)) == {"n2", "n3"}
    assert winners(experiment(150, 300, logs_differ=False)) == {"n2", "n3", "n4", "n5"}


def test_runs_follow_the_rules_of_the_model() -> None:
    """Without the log check in votes, even the shortest log can win."""
    assert winners(experiment(150, 300, protocol=NoLogCheckInVote)) == {"n2", "n3", "n4", "n5"}


class NobodyVotes(Raft):
    """A server never grants its vote."""

    def vote_is_free(self, voted_for: ServerId | None, candidate: ServerId) -> bool:
        return False


def test_mutant_that_elects_no_leader_is_rejected() -> None:
    """The experiment needs a leader to crash."""
    with pytest.raises(ValueError, match="this protocol does not elect n1 even with every vote"):
        experiment(150, 300, protocol=NobodyVotes)


@pytest.mark.parametrize(
    "mutant",
    [
        pytest.param(mutant, marks=[] if index % 4 == 0 else pytest.mark.deep)
        for index, mutant in enumerate(RAFT_MUTANTS)
    ],
)
def test_every_mutant_runs_or_is_rejected_cleanly(mutant: type) -> None:
    if issubclass(mutant, AsyncWrites):
        with pytest.raises(WrongUsage, match="no disk that lags"):
            experiment(150, 200, protocol=mutant)
        return
    message = ""
    try:
        row = experiment(150, 200, protocol=mutant)
    except ValueError as error:
        message = str(error)
    assert message.startswith("this protocol ") or run_trial(row)


def test_staggered_timeouts() -> None:
    """Each server's timeout is longer than the previous server's, so they expire in server order."""
    row = experiment(150, 150, apart=10 * MS, logs_differ=False)
    moments = run_trial(row)
    (candidate,) = [action.parts[-1][0] for _, action, _ in moments if "ElectionTimeout" in str(action.parts)]
    assert candidate == "n2"
    shortest = [row.clock.timeouts_of(server) for server in ("n1", "n2", "n5")]  # type: ignore[attr-defined]
    assert shortest == [(150 * MS, 150 * MS), (160 * MS, 160 * MS), (190 * MS, 190 * MS)]


# Message latency


def brute_force_slowest(outbound: tuple[int, int], inbound: tuple[int, int], count: int) -> float:
    """Return the expected maximum of `count` round trips, by enumerating all pairs of integer delays."""
    frequencies = [0] * (outbound[1] + inbound[1] + 2)
    for first in range(outbound[0], outbound[1] + 1):
        for second in range(inbound[0], inbound[1] + 1):
            frequencies[first + second] += 1
    cumulative, total, mean = 0, sum(frequencies), 0.0
    for value, frequency in enumerate(frequencies):
        mean += value * (((cumulative + frequency) / total) ** count - (cumulative / total) ** count)
        cumulative += frequency
    return mean


@pytest.mark.parametrize("count", [1, 2, 4, 6])
@pytest.mark.parametrize(
    ("outbound", "inbound"),
    [((200, 400), (600, 900)), ((0, 0), (0, 300)), ((100, 300), (0, 0)), ((0, 90), (9, 99))],
)
def test_slowest_reply_matches_brute_force(
    outbound: tuple[int, int], inbound: tuple[int, int], count: int
) -> None:
    """The tolerance allows for the integer delays."""
    assert float(raft_time.expected_maximum(outbound, inbound, count)) == pytest.approx(
        brute_force_slowest(outbound, inbound, count), abs=1
    )


@pytest.mark.parametrize(("mean", "request_", "peers"), [(15, 2.5, 4), (15, 7.5, 2), (100, 1, 6)])
def test_broadcast_time_is_the_mean_slowest_round_trip(mean: int, request_: float, peers: int) -> None:
    """A single round trip is therefore shorter than the broadcast time (§5.6)."""
    outbound, inbound = raft_time.transit_ranges(mean * MS, round(request_ * MS), peers)
    assert float(raft_time.expected_maximum(outbound, inbound, peers)) == pytest.approx(mean * MS, abs=2)
    assert sum(outbound) / 2 == request_ * MS
    assert sum(outbound) / 2 + sum(inbound) / 2 < 0.97 * mean * MS
