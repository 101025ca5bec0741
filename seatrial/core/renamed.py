"""Refuse the override of a rule or hook under a former name.

Nothing calls such a method, so a mutant would lose its bug and pass. ``renamed.json`` maps the former names
of each base class to the current ones.
"""

import json
from pathlib import Path

from seatrial.core.errors import WrongUsage

RENAMED: dict[str, dict[str, str]] = json.loads(Path(__file__).with_suffix(".json").read_bytes())


def refuse_former_names(cls: type) -> None:
    """Raise WrongUsage if a user's class, or one of its mixins, has a former name of a method it inherits.

    A class that also defines the current name has made its override, and may use the other for a helper.
    """
    built_in = [base for base in cls.__mro__ if str(base.__module__).startswith("seatrial.")]
    renamed = {old: new for base in built_in for old, new in RENAMED.get(base.__name__, {}).items()}
    for owner in cls.__mro__:
        if owner in built_in:
            continue
        for old in sorted(renamed.keys() & vars(owner).keys()):
            new = renamed[old]
            if new not in vars(owner) and any(new in vars(base) for base in built_in):
                raise WrongUsage(
                    f"{owner.__name__}.{old} overrides nothing, because {old} is now called {new}. "
                    f"Rename it to {new}, or choose another name if it is your own helper."
                )
