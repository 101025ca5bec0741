"""A cluster whose control planes run the pods, as in k3s, stays safe, and recovers whenever it can."""

import pytest
from hypothesis import settings

from seatrial import Fuzz

pytestmark = pytest.mark.slow


@pytest.mark.stages("events")
class TestCompactCluster(Fuzz):
    scenario = "kubernetes-stacked"
    parameters = {"workers": 0, "control_plane_zones": "dc1,dc2,witness"}  # noqa: RUF012  # as users write it
    settings = settings(max_examples=3, stateful_step_count=20)
