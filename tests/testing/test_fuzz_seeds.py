"""Every example of a `Fuzz` test depends on its seed, and stored examples replay under any other."""

import os
import re
import subprocess
import sys

import pytest
from hypothesis import Phase, __version__, reproduce_failure, seed, settings
from hypothesis import strategies as st
from hypothesis.database import InMemoryExampleDatabase
from hypothesis.stateful import run_state_machine_as_test
from reports import fuzz_details

from seatrial import CheckFailed, Fuzz
from seatrial.testing import fuzz as fuzz_module
from seatrial.testing.coverage import Coverage
from seatrial.testing.time_budget import EXTRA_WORKER, SEED_OPTION, TIME_BUDGET

pytestmark = [pytest.mark.slow, pytest.mark.stages("examples", "wide-examples")]

BOUNDS = {"terms": 4, "entries": 3, "batch": 2, "requests": 4, "in_flight": None, "crashes": 2}
ONE = settings(max_examples=1, stateful_step_count=4, database=None, derandomize=False)


def fuzz_test(name="Trial", **members):
    return type(name, (Fuzz,), {"scenario": "raft", "parameters": BOUNDS, "settings": ONE, **members})


@pytest.fixture
def runs_of(monkeypatch):
    """Return a function that runs a test, and returns what each of its examples did."""
    runs = []
    add = Coverage.add

    def record(self, model, run, series):
        runs.append((run.actions, frozenset(run.taken.items())))
        add(self, model, run, series)

    def runs_of(test):
        runs.clear()
        test().test_keeps_its_properties()
        return list(runs)

    monkeypatch.setattr(Coverage, "add", record)
    return runs_of


@pytest.mark.parametrize(
    "members",
    [
        pytest.param({}, id="fixed"),
        pytest.param({"parameters": BOUNDS | {"servers": st.integers(3, 4)}}, id="drawn"),
        pytest.param({"parameters": {"crashes": 2}}, id="wide"),
        pytest.param({"settings": settings(ONE, max_examples=6, stateful_step_count=4)}, id="several"),
    ],
)
def test_two_seeds_share_no_example_and_one_seed_repeats_all(runs_of, members):
    first, second, again = (runs_of(seed(number)(fuzz_test(**members))) for number in (1, 2, 1))
    assert first
    assert first == again
    assert not set(first) & set(second)


def test_derandomized_tests_repeat_themselves_but_not_each_other(runs_of):
    fixed = settings(ONE, derandomize=True)
    first, second, again = (runs_of(fuzz_test(name, settings=fixed)) for name in "ABA")
    assert first == again != second


def test_timed_workers_begin_differently(runs_of):
    first_runs = set()
    budget = TIME_BUDGET.set(0)
    for number in (1, 2):
        worker, option = EXTRA_WORKER.set(number), SEED_OPTION.set("7")
        first_runs.add(runs_of(fuzz_test())[0])
        EXTRA_WORKER.reset(worker)
        SEED_OPTION.reset(option)
    TIME_BUDGET.reset(budget)
    assert 2 == len(first_runs)


def test_one_run_is_singular():
    test = seed(1)(fuzz_test(parameters={}))
    test().test_keeps_its_properties()
    text = "\n".join(fuzz_details(test.fuzzed))
    assert "(1 more run, " in text


def nobody_campaigns(cluster):
    return all(server.term == 0 for server in cluster.servers)


@pytest.mark.parametrize("is_simplest", [True, False])
def test_a_stored_example_replays(tmp_path, monkeypatch, is_simplest):
    """Releases up to 0.5 gave the machine to Hypothesis as it is, and so stored the simplest example too."""
    stored = settings(ONE, database=InMemoryExampleDatabase(), print_blob=True)
    runs = []
    notes = []
    add = Coverage.add
    explain = fuzz_module.explain

    def record_run(self, model, run, series):
        runs.append(run)
        add(self, model, run, series)

    def record_notes(failure, *arguments):
        notes.extend(getattr(failure, "__notes__", ()))
        explain(failure, *arguments)

    def failing_runs(chosen, decorate=lambda test: test):
        runs.clear()
        test = decorate(fuzz_test(properties=[nobody_campaigns], settings=chosen, traces=tmp_path))
        with pytest.raises(CheckFailed, match="nobody-campaigns"):
            test().test_keeps_its_properties()
        return list(runs)

    def run_plainly(_, machine, chosen, effort):
        run_state_machine_as_test(machine, settings=chosen)

    monkeypatch.setattr(Coverage, "add", record_run)
    monkeypatch.setattr(fuzz_module, "explain", record_notes)
    with monkeypatch.context() as patch:
        if is_simplest:
            patch.setattr(fuzz_module._Runner, "_run_examples", run_plainly)
        found = failing_runs(settings(stored, max_examples=50))[-1]
    blob = re.search(r"@reproduce_failure\(.*, b'(.*)'\)", "\n".join(notes))[1].encode()
    assert found == failing_runs(stored)[0]
    assert found == failing_runs(settings(stored, phases=[Phase.reuse]))[0]
    assert [found] == failing_runs(ONE, reproduce_failure(__version__, blob))


@pytest.mark.parametrize("is_ci", [True, False])
def test_the_packaged_examples_have_fixed_seeds_only_in_ci(is_ci):
    program = (
        "from seatrial.examples.tests import test_fuzz_raft as raft, test_fuzz_whole_cluster as cluster\n"
        "print(raft.TestRaft.settings.derandomize, cluster.TestCluster.settings.derandomize)"
    )
    environment = {name: os.environ[name] for name in ("PATH", "SYSTEMROOT") if name in os.environ}
    environment |= {"CI": "true"} if is_ci else {}
    output = subprocess.check_output([sys.executable, "-c", program], env=environment, text=True)
    assert f"{is_ci} {is_ci}\n" == output
