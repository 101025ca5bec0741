"""`Fuzz` with parameters that are drawn from Hypothesis strategies."""

import os
import subprocess
import sys
import tarfile
from io import BytesIO
from itertools import count
from pathlib import Path
from random import Random
from types import SimpleNamespace

import pytest
from children import installed_copy
from hypothesis import Phase, seed, settings
from hypothesis import strategies as st
from hypothesis.database import InMemoryExampleDatabase
from reports import fuzz_details
from toys import below, counters

from seatrial import CheckFailed, Cluster, Fuzz, WrongUsage, replay
from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.execution import Execution
from seatrial.checker.fuzzing.explorer import Explorer
from seatrial.checker.fuzzing.table import Table
from seatrial.core import Parameter, Scenario
from seatrial.model.raft.rules import Raft
from seatrial.testing import models, shrink_size
from seatrial.testing.time_budget import TIME_BUDGET

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2]
QUICK = settings(max_examples=20, stateful_step_count=5, derandomize=True, database=None)

COUNTERS = Scenario(
    "counters",
    "Some counters count up to a limit, and must stay below 4.",
    (Parameter("group-size", "counters", 1, minimum=1), Parameter("limit", "the highest count", 3)),
    lambda values, _: counters(*[values["limit"]] * values["group-size"]),
    (below(4),),
    check_parameters=lambda values: "--group-size is too large" if values["group-size"] > 20 else None,
)


@pytest.fixture(autouse=True)
def _small_effort_in_a_temporary_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(shrink_size, "STEPS_PER_SIZE", 1000)


def statistics_of(parameters, decorator=lambda cls: cls, **members):
    members = {"scenario": COUNTERS, "parameters": parameters, "settings": QUICK, **members}
    test = decorator(type("TestMine", (Fuzz,), members))()
    test.test_keeps_its_properties()
    return test.fuzzed


def failure_of(parameters, **members):
    with pytest.raises(CheckFailed) as failed:
        statistics_of(parameters, **members)
    return failed.value


def test_the_summary_lists_the_sizes_and_the_rejected_draws():
    _, sizes, rejected, *_ = fuzz_details(
        statistics_of({"group_size": st.sampled_from([2, 21, 1]), "limit": 2})
    )
    assert "sizes tried: group_size = 1, 2" == sizes
    assert rejected.startswith("draws rejected: ")
    assert rejected.endswith("such as group_size=21 (group_size is too large)")


def test_the_summary_gives_a_range_for_many_values():
    stats = statistics_of({}) | {"sizes": {"terms": [*range(3, 30), None]}}
    assert "sizes tried: terms = 27 values from 3 to 29, None" in fuzz_details(stats)


@pytest.mark.parametrize(
    ("parameters", "message"),
    [
        ({"group_size": st.integers(0, 3)}, "invalid group_size: 0; use an integer ≥ 1"),
        ({"group-size": st.integers(0, 3)}, "invalid group-size: 0; use an integer ≥ 1"),
        ({"group_size": 0}, "invalid group_size: 0; use an integer ≥ 1"),
        ({"group_size": st.just(1), "limit": -1}, "invalid limit: -1; use an integer ≥ 0"),
        ({"limit": st.just([1])}, "invalid limit: [1]; use a strategy for integers or text"),
        ({"limt": st.just(1)}, "counters has no parameter 'limt'; did you mean limit?"),
        ({"group_size": 1, "group-size": st.just(1)}, "group_size and group-size are the same parameter"),
        ({"group_size": st.integers(21, 22)}, "no valid parameters were drawn; the first were group_size=21"),
        (st.integers(), "invalid parameters: 0; use a dictionary"),
    ],
)
def test_an_invalid_value_is_one_error(parameters, message):
    with pytest.raises(WrongUsage) as failed:
        statistics_of(parameters)
    assert str(failed.value).startswith(message)
    assert not hasattr(failed.value, "__notes__")


def test_a_misspelled_name_is_an_error_at_every_size():
    with pytest.raises(WrongUsage, match="no witness 'nothing'"):
        statistics_of({"limit": st.integers(1, 3)}, reaches=["nothing"])


@pytest.mark.parametrize(
    ("parameters", "smallest"),
    [
        ({"group_size": st.sampled_from([7, 5, 3]), "limit": st.sampled_from([9, 6, 2])}, (3, 6)),
        ({"limit": st.integers(0, 40).map(lambda number: 40 - number)}, (1, 4)),
        (st.sampled_from([6, 5, 2]).map(lambda number: {"group_size": number, "limit": number}), (5, 5)),
    ],
)
def test_a_failure_shrinks_within_the_strategies(parameters, smallest):
    failure = failure_of(parameters)
    assert smallest == tuple(failure.trace.parameters.values())
    assert 4 == len(failure.violation.actions) == replay(failure.trace).seen_after
    assert "(first found with " in failure.__notes__[0]


class HalfIsEnough(Raft):
    def vote_quorum(self):
        return (len(self.servers) + 1) // 2


@pytest.mark.stages("examples")
def test_a_failure_moves_to_a_group_that_needs_another_run():
    """The bug needs an even number of servers."""
    parameters = {"servers": st.sampled_from([6, 4, 3]), "terms": 1, "in_flight": None}
    members = {
        "scenario": "raft",
        "mutant": HalfIsEnough,
        "settings": settings(QUICK, stateful_step_count=50),
    }
    for number in range(20):
        (note, _) = failure_of(parameters, decorator=seed(number), **members).__notes__
        if note != "Drawn parameters: servers=4":
            break
    assert "Drawn parameters: servers=4 (first found with servers=6)" == note


def test_a_seed_determines_the_sizes():
    random = settings(QUICK, derandomize=False, max_examples=4)
    first, again, other = (
        statistics_of({"group_size": st.integers(1, 20)}, seed(n), settings=random) for n in (1, 1, 2)
    )
    assert first == again != other


def test_the_database_replays_the_size():
    stored = settings(QUICK, derandomize=False, database=InMemoryExampleDatabase(), max_examples=500)
    first, again = (
        failure_of({"limit": st.integers(0, 50)}, settings=settings(stored, phases=[phase])).__notes__
        for phase in (Phase.generate, Phase.reuse)
    )
    assert first == again


def test_a_long_test_keeps_few_models(monkeypatch):
    """The clock advances by a second with each example."""
    monkeypatch.setattr("seatrial.testing.fuzz.clock", SimpleNamespace(now=count().__next__))
    monkeypatch.setattr(models, "MAX_MODELS", 2)
    kept, select = [], models.Models.select

    def recording(self, size):
        model = select(self, size)
        kept.append(len(self._kept))
        return model

    monkeypatch.setattr(models.Models, "select", recording)
    token = TIME_BUDGET.set(40)
    try:
        stats = statistics_of({"group_size": st.integers(1, 20)})
        with pytest.raises(WrongUsage, match="no valid parameters"):
            statistics_of({"group_size": st.integers(min_value=21)})
    finally:
        TIME_BUDGET.reset(token)
    assert (40, 2) == (stats["runs"], max(kept))
    assert len(stats["sizes"]["group_size"]) > 2


def test_a_test_is_vacuous_only_if_it_is_at_every_size():
    assert ["add"] == statistics_of({"limit": st.integers(0, 1)})["taken"]
    assert "this never occurred: add" in str(failure_of({"limit": 0, "group_size": st.integers(1, 2)}))


@pytest.mark.stages("examples")
@pytest.mark.stages("vacuity")
def test_a_test_without_an_example_still_searches_for_a_violation():
    with pytest.raises(CheckFailed, match="below-limit"):
        statistics_of({"limit": 4})


def test_a_bound_that_the_starting_run_exceeds_is_rejected():
    cluster = Cluster("raft")
    cluster.elect("n1")
    cluster.elect("n2")
    few = settings(QUICK, max_examples=10)
    stats = statistics_of({"terms": st.integers(1, 2)}, scenario="raft", start_from=cluster, settings=few)
    assert {"terms": [2]} == stats["sizes"]
    assert "exceeds the bound" in stats["first rejected"]


FETCHED_KEYS = """
from hypothesis import settings
from hypothesis.database import InMemoryExampleDatabase
from seatrial import CheckFailed, Fuzz

fetched = set()

class WatchedDatabase(InMemoryExampleDatabase):
    def fetch(self, key):
        fetched.add(key.hex())
        return super().fetch(key)

class TestStored(Fuzz):
    scenario, mutant = "lease-lock", "trusting"
    settings = settings(database=WatchedDatabase(), derandomize=False)

try:
    TestStored().test_keeps_its_properties()
except CheckFailed:
    print(*fetched)
"""


def test_without_strategies_the_keys_of_release_0_2_are_read(tmp_path):
    """The release is run, because its keys depend on the version of Hypothesis."""
    archive = ["git", "archive", "2a64200", "seatrial"]
    git = subprocess.run(archive, cwd=ROOT, capture_output=True, check=False)
    if git.returncode:
        pytest.skip("needs the history of the repository")
    with tarfile.open(fileobj=BytesIO(git.stdout)) as archive:
        archive.extractall(tmp_path / "site-packages", filter="data")
    released, current = (
        subprocess.check_output(
            [sys.executable, "-c", FETCHED_KEYS],
            env=os.environ | {"PYTHONPATH": str(path)},
            text=True,
        )
        for path in (tmp_path / "site-packages", installed_copy())
    )
    # New failures are stored under fixed keys, but those of the release must still be looked up.
    assert set() < set(released.splitlines()[-1].split()) <= set(current.splitlines()[-1].split())


def test_duels_take_only_steps_of_the_model_and_find_no_false_alarm():
    case = make_case("raft", {"servers": 5, "terms": 4, "crashes": 2, "duplicates": 2, "in-flight": None})
    execution = Execution(Table(case.system, case.checked))
    explorer = Explorer(execution, Random(1))  # noqa: S311  # not for secrets
    for _ in range(8):
        explorer.duel()
        state, actions = case.system.initial(), [move.action for move in execution.moves()]
        for action in actions:
            state, exceeded = case.system.step(state, action)
            assert not exceeded
        assert len({action.parts[0][0] for action in actions if action.kind == "time-out"}) <= 2
    assert "entry-committed" in execution.table.witnesses(execution.ever_reached)
