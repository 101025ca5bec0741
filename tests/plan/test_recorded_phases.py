"""Checks, simulations and `Fuzz` run the searches that `phases.json` records, with the same results."""

import json

import phases
import pytest

pytestmark = pytest.mark.slow

RECORDED = json.loads(phases.RECORDING.read_text(encoding="utf-8"))


@pytest.mark.parametrize("case", phases.KEPT)
def test_the_phases_are_as_recorded(case):
    assert RECORDED[case] == phases.summary(phases.record(case))
