"""Whatever a release has rightly failed or refused within a CPU minute does not pass today.

The other compatibility tests replay what a release has recorded, so they cannot see that a search has become
too short to find a bug. These inputs are generated, and `answers.json` has the answers of the releases.
"""

import answers
import pytest

RELEASES = ["0.7.0", "0.8.0", "1.0.0"]
FAILURES = {"violated", "vacuous", "refused"}
RECORDED = answers.recorded()
FAILED = [name for name in answers.QUESTIONS if FAILURES.intersection(RECORDED[name].values())]

SAMPLE = [
    "cluster:stacked-some_api_server_runs",
    "raft:raft-vote_is_free-always_true",
    "raft:raft-servers=5-commit_quorum-one_less",
    "python:stale_quorum-3-6",
    "python:overcommitted_node-6-500",
    "python:step-first_two-12-300",
    "python:step-zipped-5-100",
    "python:step-first_in_dict-5-100",
    "python:property-tie_of_min-4-150",
    "python:property-last_in_loop-4-150",
    "python:forgotten_vote-3-2",
    "python:payments-crashes-1",
    "python:philosophers-3",
]
"""The inputs that CI runs. Only one is a cluster, because those take much longer than the others."""


def marks_of(name):
    if name not in SAMPLE:
        return [pytest.mark.deep]
    if name.startswith("cluster:"):  # the stage that finds it, with its default effort
        return [pytest.mark.slow, pytest.mark.stages("recoveries")]
    return [pytest.mark.slow]


@pytest.mark.parametrize("name", [pytest.param(name, marks=marks_of(name)) for name in FAILED])
def test_input_that_a_release_failed_still_fails(name):
    """A refusal counts only if a release has refused too. Otherwise any usage error would pass."""
    expected = {"violated", *FAILURES.intersection(RECORDED[name].values())}
    assert answers.answer(name) in expected


@pytest.mark.deep
@pytest.mark.parametrize(
    "name", [name for name in RECORDED if name.startswith("cluster:") and name not in FAILED]
)
def test_false_property_that_no_release_found_is_violated(name):
    assert "violated" == answers.answer(name)


def test_every_input_has_the_answer_of_each_release():
    assert dict.fromkeys(answers.QUESTIONS, RELEASES) == {name: sorted(row) for name, row in RECORDED.items()}


@pytest.mark.parametrize("family", ["cluster:", "python:"])
def test_release_0_8_fails_even_the_sample(family):
    assert set(SAMPLE) <= set(FAILED)
    assert any(RECORDED[name]["0.8.0"] == "holds" for name in SAMPLE if name.startswith(family))
