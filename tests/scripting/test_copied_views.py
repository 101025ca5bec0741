"""A copy of a view answers as the view does."""

from copy import copy, deepcopy

import pytest

from seatrial import Cluster


@pytest.mark.parametrize("duplicate", [copy, deepcopy])
def test_a_copy_has_the_messages_in_flight(duplicate):
    cluster = Cluster("raft")
    cluster.time_out("n1")
    view = cluster.view
    assert len(view.in_flight) == 2
    assert duplicate(view).in_flight == view.in_flight
