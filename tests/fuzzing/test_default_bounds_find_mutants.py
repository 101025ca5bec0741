"""`Fuzz` finds the built-in safety mutants as a user would write them: without bounds of their own."""

import pytest
from hypothesis import seed, settings
from hypothesis import strategies as st

from seatrial import Fuzz
from seatrial.checker.fuzzing.execution import Violated
from seatrial.registry.catalogue import scenarios
from seatrial.testing import fuzz

pytestmark = pytest.mark.slow

README_PARAMETERS = {"servers": st.integers(3, 5), "crashes": 2, "duplicates": 2}

SAMPLE = {
    "vote-twice",
    "ack-before-fsync",
    "prevote-skipped",
    "direct-config-switch",
    "compact-uncommitted",
    "no-session-dedup",
    "request-during-transfer",
    "write-on-one-disk",
    "ignore-room",
}
"""The mutants outside the deep tier, one for each family of scenarios. `Fuzz` treats all of them alike."""

HARD = {
    "forget-deletion",
    "read-before-own-commit",
    "trust-cache-after-restart",
    "compare-last-term-only",
    "compare-length-only",
    "last-write-wins",
    "local-read",
    "one-certificate-for-all",
    "forget-expected",
    "no-prev-term-check",
    "readindex-before-own-term-commit",
    "reconfig-before-own-term-commit",
    "reply-by-index",
    "restore-keeps-later-writes",
    "snapshot-keeps-conflicting-suffix",
    "snapshot-keeps-stale-config",
    "stale-snapshot-installed",
    "stale-term-append-accepted",
    "truncate-without-conflict",
}
"""Mutants that take seconds to find. Some are missed with about one seed in four."""

HARD_SEEDS = range(5)
"""A lucky seed cannot be pinned: Hypothesis also draws the literals of whichever modules are imported."""

OFTEN_MISSED = {
    "commit-old-term-by-count",
    "conf-change-at-apply-lag",
    "dedup-latest-only",
    "duplicate-votes-counted",
    "lease-with-clock-drift",
    "overwrite-without-truncate",
    "promise-lost-in-restart",
    "read-before-applied",
    "readindex-context-reused",
    "snapshot-discards-matching-suffix",
    "stale-term-ack-counted",
    "stale-term-vote-counted",
    "take-name-for-pod",
}
"""Mutants that a test of the default length may miss."""


def safety_mutants():
    """Yield each mutant with the first scenario that tests it."""
    seen = set()
    for scenario in scenarios():
        for test in scenario.mutation_tests:
            name = test.mutant.name
            if name in seen or any(prop in scenario.liveness for prop in scenario.named(test.killed_by)):
                continue
            seen.add(name)
            marks = [] if name in SAMPLE else [pytest.mark.deep]
            if name in OFTEN_MISSED:
                marks.append(pytest.mark.xfail(reason="needs a longer test", strict=False))
            yield pytest.param(scenario, test, id=name, marks=marks)


def finds_a_bug(scenario, examples, number=0, **members):
    members["settings"] = settings(max_examples=examples, database=None, report_multiple_bugs=False)
    test = seed(number)(type("TestMine", (Fuzz,), {"scenario": scenario.name, **members}))()
    try:
        test.test_keeps_its_properties()
    except Violated:
        return True
    return False


@pytest.mark.parametrize(("scenario", "test"), list(safety_mutants()))
def test_a_mutant_is_found_without_its_size_bounds(scenario, test, monkeypatch):
    """To save time, the wide examples are tried on their own first, and nothing is shrunk."""
    sizes = {parameter.name for parameter in scenario.parameters if parameter.wide != 0}
    faults_and_layout = {name: value for name, value in test.parameters.items() if name not in sizes}
    monkeypatch.setattr(fuzz, "explain", lambda *_: None)
    protocol = test.mutant.protocol
    members = {
        "mutant": f"{protocol.__module__}:{protocol.__name__}",  # unlike its name, this brings no parameters
        "parameters": README_PARAMETERS if scenario.name == "raft" else faults_and_layout,
    }
    with monkeypatch.context() as patch:
        patch.setattr(fuzz, "WIDE_SHARE", 100 * fuzz.WIDE_SHARE)
        is_found = finds_a_bug(scenario, 1, **members)
    seeds = HARD_SEEDS if test.mutant.name in HARD else [0]
    assert is_found or any(finds_a_bug(scenario, 100, number, **members) for number in seeds)


@pytest.mark.deep
@pytest.mark.parametrize(
    "scenario",
    [scenario for scenario in scenarios() if any(parameter.wide != 0 for parameter in scenario.parameters)],
    ids=lambda scenario: scenario.name,
)
def test_a_correct_model_passes_with_wide_bounds(scenario, tmp_path):
    never = ["leader-elected", "send"] if scenario.name == "raft-split-votes" else []  # it elects nobody
    assert not finds_a_bug(scenario, 100, traces=tmp_path, never=never)
