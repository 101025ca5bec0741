"""Objects that invent attributes on demand do not send the search for constants into an endless loop."""

from unittest.mock import MagicMock, Mock

import pytest

from seatrial import Process, System, WrongUsage, check, may, scenario


@pytest.mark.parametrize("make_mock", [Mock, MagicMock])
def test_a_mock_in_a_field_is_rejected(make_mock):
    class Node(Process):
        transport: object

        @may
        def go(self):
            self.transport.send(1)

    with pytest.raises(WrongUsage, match=r"write a small class .*test_mocks.py, line \d+"):
        check(scenario(lambda: System(node=Node(make_mock()))))
