"""Each bug of ``benchmarks/cluster_pairs.py`` is harmful with the default parameters."""

from importlib import import_module
from pathlib import Path

import pytest

from seatrial import CheckFailed, Cluster


@pytest.mark.slow
@pytest.mark.parametrize("index", range(12))
def test_a_story_passes_with_the_correct_rules_and_fails_with_its_bug(index, monkeypatch):
    monkeypatch.syspath_prepend(Path(__file__).parents[2] / "benchmarks")
    stories = import_module("cluster_pairs").STORIES
    assert len(stories) == 12
    bug = list(stories)[index]
    stories[bug](Cluster("kubernetes-stacked"))
    with pytest.raises((AssertionError, CheckFailed)):
        stories[bug](Cluster("kubernetes-stacked", mutant=bug))
