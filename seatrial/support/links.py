"""The links at the top of a clone, through which ``model`` is another name of ``seatrial.model``."""

import sys
from importlib import import_module


def follow_link(package: str) -> None:
    """Replace a package that is imported through its link. seatrial's import hook then finds its modules."""
    if "." not in package:
        sys.modules[package] = import_module(f"seatrial.{package}")
