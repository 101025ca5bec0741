"""Make the sandbox cheap to install, since these tests install it hundreds of times."""

import gc
import sys
import warnings
from pathlib import Path

import pytest

from seatrial.testing import stray_checks


@pytest.fixture(autouse=True)
def _frozen_heap():
    """Hide the suite's objects from the search for clocks and generators. A test that needs it unfreezes."""
    warnings.filterwarnings("ignore", "It looks like `register_random`")  # Hypothesis searches the heap too
    gc.freeze()
    yield
    gc.collect()  # while it is cheap. Each run lists all tasks, even those that earlier tests have dropped
    gc.unfreeze()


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
