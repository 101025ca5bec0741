"""Make the sandbox cheap to install, since these tests install it hundreds of times."""

import gc
import warnings

import pytest


@pytest.fixture(autouse=True)
def _frozen_heap():
    """Hide the suite's objects from the search for clocks and generators. A test that needs it unfreezes."""
    warnings.filterwarnings("ignore", "It looks like `register_random`")  # Hypothesis searches the heap too
    gc.freeze()
    yield
    gc.unfreeze()
