"""Make the sandbox cheap to install, since these tests install it hundreds of times."""

import sys
from pathlib import Path

import pytest
from children import installed_copy
from simulated import frozen_heap

from seatrial.testing import stray_checks


@pytest.fixture(autouse=True)
def _frozen_heap():
    with frozen_heap():
        yield


@pytest.fixture(autouse=True)
def _brief_overtime(request, monkeypatch):
    """A stuck task is stuck after the minimum wait too. The guards against false passes keep the default."""
    if not any(map(request.node.get_closest_marker, ("quick", "deep"))):
        monkeypatch.setattr("seatrial.aio.liveness.overtime.IDLE_ITERATIONS", 200)


@pytest.fixture
def _installed_for_subprocesses(monkeypatch):
    monkeypatch.setenv("PYTHONPATH", installed_copy())


@pytest.fixture(autouse=True)
def _methods_may_be_replaced(monkeypatch):
    """These tests vary a class by appending methods to its source."""
    monkeypatch.setattr(stray_checks, "_replaced_methods", lambda *_: ())  # no setting allows it


@pytest.fixture(scope="module", autouse=True)
def _without_other_test_modules():
    """Hide the tests of other packages, whose source `FuzzAsyncio` would search for uses of a variable."""
    here = Path(__file__).parent
    with pytest.MonkeyPatch.context() as patch:
        for name in [name for name in sys.modules if name.startswith("test_")]:
            if not (here / f"{name}.py").exists():
                patch.delitem(sys.modules, name)
        yield


@pytest.fixture(scope="module", autouse=True)
def _without_setups_of_other_files():
    """Each `FuzzAsyncio` test compares its modules with those of all earlier ones."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("seatrial.aio.restoring.module_state._setups", [])
        patch.setattr("seatrial.aio.restoring.module_state._leftovers", [])
        yield
