"""Model checking an unmodified third-party library: the HTTP parser h11."""

import pytest
from prerequisites import required_module

pytestmark = pytest.mark.slow

h11 = required_module("h11")

from systems.exchange import exchange

from seatrial import check


def test_every_fragmentation_of_a_request() -> None:
    """However a request is split, it is received in order and eventually answered."""
    report = check(exchange)
    assert {"heard-in-order": "holds", "answered": "holds"} == report.property_statuses()
    assert (179, 358) == (report.result.states, report.result.transitions)


def test_parser_rejects_reordered_fragments() -> None:
    with pytest.raises(
        AssertionError, match=rf"in data:\s+{h11.RemoteProtocolError.__name__}: illegal"
    ) as excinfo:
        check(exchange, ordered=False)
    assert ", 5 steps:" in str(excinfo.value)


def test_small_link_capacity_is_undetermined() -> None:
    """When the capacity blocks a send, liveness is reported as undetermined rather than as holding."""
    with pytest.raises(AssertionError, match="UNDETERMINED at the bound: answered"):
        check(exchange, in_flight=3)
