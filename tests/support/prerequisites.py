"""Optional test tools that CI installs, so that their absence there is an error.

A test that needs a program is marked `slow`: the quick tier needs only Python.
"""

import os
import shutil
from importlib import import_module, metadata

import pytest

TEST_EXTRA = "pip install '.[test]'"


def missing(reason):
    """Skip the test; fail it if SEATRIAL_REQUIRE_TOOLS is set."""
    if os.environ.get("SEATRIAL_REQUIRE_TOOLS"):
        pytest.fail(reason, pytrace=False)
    pytest.skip(reason, allow_module_level=True)


def required_program(name, remedy):
    """Return the path of a program, or end the test."""
    return shutil.which(name) or missing(f"{name} is not installed: {remedy}")


def required_module(name, remedy=TEST_EXTRA):
    """Import a module, or end the test."""
    try:
        return import_module(name)
    except ImportError:
        return missing(f"{name} is not installed: {remedy}")


def require_build_backend():
    """End the test unless setuptools can build a wheel. The one in a new Python 3.11 environment cannot."""
    majors = [int(found.version.partition(".")[0]) for found in metadata.distributions(name="setuptools")]
    if max(majors, default=0) < 77:
        missing(f"setuptools 77 or newer is not installed: {TEST_EXTRA}")
