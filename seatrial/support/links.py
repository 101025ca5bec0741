"""Support the symbolic links at the top of a clone, which make ``model`` an alias of ``seatrial.model``."""

import sys
from importlib import import_module


def follow_link(package: str) -> None:
    """If a package was imported by a top-level name such as ``model``, put ``seatrial.model`` in its place.

    This changes ``sys.modules``, so that seatrial's import hook finds the package's modules.
    """
    if "." not in package:
        sys.modules[package] = import_module(f"seatrial.{package}")
