"""The failures that `Fuzz` and `FuzzAsyncio` store are replayed after an upgrade of Hypothesis."""

from unittest import SkipTest

import hypothesis.core
import pytest
from hypothesis import Phase, settings
from hypothesis import strategies as st
from hypothesis.database import InMemoryExampleDatabase
from seatrial import CheckFailed, Fuzz, FuzzAsyncio, operation
from seatrial.examples.lease_lock import Trusting, lease_lock
from seatrial.testing import fuzz as fuzz_module
from simulated import frozen_heap
from unshrunk import without_shrinking  # noqa: F401  # an autouse fixture

pytestmark = pytest.mark.slow


def nobody_campaigns(cluster):
    return all(server.term == 0 for server in cluster.servers)


def terms_are_few(cluster):
    return all(server.term <= 2 for server in cluster.servers)


class Election(Fuzz):
    scenario = "raft-election"
    properties = (nobody_campaigns,)


class Drawn(Election):
    parameters = st.fixed_dictionaries({"servers": st.integers(3, 4)})


class Wide(Fuzz):
    scenario = "raft"
    properties = (terms_are_few,)


class Steered(Fuzz):
    scenario = "raft"
    properties = (nobody_campaigns,)


class OwnModel(Fuzz):
    scenario = lease_lock
    mutant = Trusting


class Payments(FuzzAsyncio):
    hosts = 1

    async def boot(self, host):
        pass

    @operation(amount=st.integers(50, 100))
    async def pay(self, host, amount):
        assert amount < 50


KEYS = {
    Election: "b4c0b7548009",
    Drawn: "b7ad7117f107",
    Wide: "136f00f51a54",
    Steered: "6aab3fc46cc2",
    OwnModel: "ec28771afe74",
    Payments: "f695020c16cb",
}
"""The start of the key under which each failure is stored. Users' databases have such keys."""


@pytest.fixture
def database():
    return InMemoryExampleDatabase()


@pytest.fixture
def run_failing(database, tmp_path, monkeypatch):
    """Return a function that runs a failing test class with the database."""
    monkeypatch.chdir(tmp_path)
    get_random = hypothesis.core.get_random_for_wrapped_test

    def get_seeded_random(*arguments):
        """Hypothesis's public ways to fix the seed also turn the database off."""
        random = get_random(*arguments)
        random.seed(0)
        return random

    monkeypatch.setattr(hypothesis.core, "get_random_for_wrapped_test", get_seeded_random)

    def run_failing(base, phases=(Phase.reuse, Phase.generate)):
        chosen = settings(database=database, derandomize=False, max_examples=100, phases=phases)
        members = {"__module__": "test_stored", "settings": chosen}
        message = "nobody-campaigns|terms-are-few|no-stale-write|amount < 50"
        # If no example is stored, Hypothesis raises SkipTest, which must fail this test and not skip it.
        with pytest.raises((CheckFailed, SkipTest), match=message):
            type(base.__name__, (base,), members)().test_keeps_its_properties()

    with frozen_heap():
        yield run_failing


def upgrade_hypothesis(monkeypatch):
    """Change the key that Hypothesis derives from the source of a test, as a new release of it does."""
    digest = hypothesis.core.function_digest
    monkeypatch.setattr(hypothesis.core, "function_digest", lambda function: digest(function)[::-1])


def primary_keys(database):
    return {key.hex()[:12] for key, examples in database.data.items() if examples and len(key) == 48}


STAGES = {Wide: ["wide-examples"], Steered: ["steered-examples"]}
"""The stage that should fail, if an earlier one would fail too."""


@pytest.mark.parametrize(
    "test", [pytest.param(test, marks=pytest.mark.stages(*STAGES.get(test, ()))) for test in KEYS]
)
def test_a_failure_is_stored_under_a_fixed_key_and_replayed_after_an_upgrade(
    test, run_failing, database, monkeypatch
):
    run_failing(test)
    assert {KEYS[test]} == primary_keys(database)
    upgrade_hypothesis(monkeypatch)
    run_failing(test, phases=[Phase.reuse])


def test_a_failure_under_a_released_key_gets_the_fixed_one_when_it_is_replayed(run_failing, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(fuzz_module, "with_fixed_keys", lambda chosen, _: chosen)
        run_failing(Election)
    run_failing(Election, phases=[Phase.reuse])
    upgrade_hypothesis(monkeypatch)
    run_failing(Election, phases=[Phase.reuse])


def test_an_example_that_passes_is_not_replayed_again_from_any_key(run_failing, database, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(fuzz_module, "with_fixed_keys", lambda chosen, _: chosen)
        run_failing(Election)
    run_failing(Election, phases=[Phase.reuse])
    assert 2 == len(primary_keys(database))
    replaying = settings(database=database, derandomize=False, phases=[Phase.reuse])
    members = {"__module__": "test_stored", "settings": replaying, "properties": ()}
    corrected = type("Election", (Election,), members)
    corrected().test_keeps_its_properties()
    assert KEYS[Election] not in primary_keys(database)
    with pytest.raises(SkipTest):
        corrected().test_keeps_its_properties()
