"""The links at the top of a clone, through which ``model`` is another name of ``seatrial.model``."""

import sys
from importlib import import_module

LINKS = ("model", "properties", "checker")


def follow_link(package: str) -> None:
    """Replace a package that is being imported through its link, which would be a second copy."""
    if package in LINKS:
        sys.modules[package] = import_module(f"seatrial.{package}")


def is_below_link(module: str) -> bool:
    """Return whether a name such as ``model.raft`` starts at a link, and not at the user's own package."""
    top, dot, _ = module.partition(".")
    return bool(dot) and top in LINKS and getattr(sys.modules.get(top), "__name__", "") == f"seatrial.{top}"
