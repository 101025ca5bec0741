"""Optional test tools that CI installs, so that their absence there is an error.

A test that needs one is marked `slow`: the quick tier needs only Python.
"""

import os
import shutil
from importlib import import_module

import pytest


def missing(reason):
    """Skip the test; fail it if SEATRIAL_REQUIRE_TOOLS is set."""
    if os.environ.get("SEATRIAL_REQUIRE_TOOLS"):
        pytest.fail(reason, pytrace=False)
    pytest.skip(reason)


def required_program(name, remedy):
    """Return the path of a program, or end the test."""
    return shutil.which(name) or missing(f"{name} is not installed: {remedy}")


def required_module(name, remedy):
    """Import a module, or end the test."""
    try:
        return import_module(name)
    except ImportError:
        return missing(f"{name} is not installed: {remedy}")
