"""Whatever a release has rightly failed or refused within a CPU minute does not pass today.

The other compatibility tests replay what a release has recorded, so they cannot see that a search has become
too short to find a bug. These inputs are generated, and `answers.json` has the answers of the releases.
"""

import answers
import pytest

RELEASES = ["0.7.0", "0.8.0"]
FAILURES = {"violated", "vacuous", "refused"}
RECORDED = answers.recorded()
FAILED = [name for name in answers.QUESTIONS if FAILURES.intersection(RECORDED[name].values())]

SAMPLE_PERIOD = 5


def marks_of(index, name):
    """CI runs each input that one release has passed and another has failed, and a sample of the others."""
    is_sampled = "holds" in RECORDED[name].values() or index % SAMPLE_PERIOD == 0
    return pytest.mark.slow if is_sampled else pytest.mark.deep


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=marks_of(index, name)) for index, name in enumerate(FAILED)]
)
def test_input_that_a_release_failed_still_fails(name):
    assert answers.answer(name) in FAILURES


@pytest.mark.deep
@pytest.mark.parametrize(
    "name", [name for name in RECORDED if name.startswith("cluster:") and name not in FAILED]
)
def test_false_property_that_no_release_found_is_violated(name):
    assert "violated" == answers.answer(name)


def test_every_input_has_the_answer_of_each_release():
    assert dict.fromkeys(answers.QUESTIONS, RELEASES) == {name: sorted(row) for name, row in RECORDED.items()}


@pytest.mark.parametrize("family", ["cluster:", "python:"])
def test_release_0_8_fails_this_test(family):
    """The generators can see the faults for which they were written."""
    assert any(RECORDED[name]["0.8.0"] == "holds" for name in FAILED if name.startswith(family))
