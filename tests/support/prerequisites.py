"""Optional test tools that CI installs, so that their absence there is an error."""

import os

import pytest


def missing(reason):
    """Skip the test or module; fail it if SEATRIAL_REQUIRE_TOOLS is set."""
    if os.environ.get("SEATRIAL_REQUIRE_TOOLS"):
        pytest.fail(reason, pytrace=False)
    pytest.skip(reason, allow_module_level=True)
