"""Uses of the arguments and results that this release added."""

import math

import pytest

from seatrial import CheckFailed, check, check_lemma, lemma, replay


def test_a_lemma_is_a_plain_function():
    @lemma()
    def doubles_are_even(n):
        return 2 * n % 2 == 0

    @lemma()
    def all_are_small(n):
        return n < 7

    check_lemma(doubles_are_even, seconds=math.inf)
    with pytest.raises(CheckFailed):
        check_lemma(all_are_small)


def test_a_report_has_its_total_time_and_samples():
    report = check("raft", servers=1)
    assert report.total_seconds >= 0
    assert report.samples is None or report.samples.finding is None


def test_categories_select_the_failures_of_a_story_with_a_fixed_capacity():
    with pytest.raises(CheckFailed):
        check("kubernetes-stacked", start_from="stories/fixed_capacity.json", events=1, categories=["host"])


def test_an_outage_has_a_short_link():
    assert "https://example.org/#v" in replay("events-report.json").trace.cite(url="https://example.org/")
