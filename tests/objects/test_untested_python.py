"""Python models are refused on an interpreter whose bytecode may be misread."""

import pytest
from outcomes import counts, search

from seatrial import Process, System, may
from seatrial.core import interpreter
from seatrial.core.errors import WrongUsage


class Lamp(Process):
    is_on = False

    @may
    def toggle(self):
        self.is_on = not self.is_on


def test_an_untested_python_needs_the_override(monkeypatch):
    monkeypatch.setattr(interpreter, "NEWEST_TESTED", (3, 10))
    monkeypatch.delenv(interpreter.OVERRIDE, raising=False)
    with pytest.raises(WrongUsage, match=f"untested on .* set {interpreter.OVERRIDE}=1"):
        search(lambda: System(lamp=Lamp()))
    monkeypatch.setenv(interpreter.OVERRIDE, "1")
    assert (2, 2) == counts(search(lambda: System(lamp=Lamp())))
