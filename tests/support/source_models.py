"""Import a small model from source."""

import sys
from itertools import count

import pytest

from seatrial.registry.modules import load_module

_serial = count()


@pytest.fixture
def load(tmp_path):
    """Return a function that saves source code as a new module, and imports it."""
    names = []

    def load(source):
        names.append(name := f"model_{next(_serial)}")
        (path := tmp_path / f"{name}.py").write_text(source, encoding="utf-8")
        load_module(str(path), name)
        return sys.modules[name]

    yield load
    for name in names:
        sys.modules.pop(name, None)
