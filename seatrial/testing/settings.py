"""Read the settings of a test, wherever pytest lets a user put them."""

from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Any
from unittest import TestCase

from attrs import fields, frozen
from hypothesis import settings as Settings  # noqa: N812  # it is a class

from seatrial.core.errors import WrongUsage
from seatrial.core.scenario import Scenario
from seatrial.testing.attributes import assigned_in, is_read, own_classes
from seatrial.testing.unchecked import is_fixture

NOT_RUN_BY_PYTEST = ("setup", "setUp", "setUpClass", "setupClass", "setup_function")
"""Names of setup methods in other frameworks."""


@frozen
class FuzzSettings:
    """The attributes of a `Fuzz` test when it starts, except those that `members` reads."""

    scenario: Scenario | str | None
    parameters: Any
    mutant: type | str | None
    traces: Path | str
    never: Collection[str]
    reaches: Collection[str]
    weights: Mapping[str, float]
    recovery_steps: int | None
    rests: Mapping[str, int]
    bursts: Mapping[str, int]
    settings: Settings | None

    @classmethod
    def of(cls, test: object) -> "FuzzSettings":
        """Read the instance, since fixtures and ``setup_method`` set attributes there."""
        return cls(**{field.name: getattr(test, field.name) for field in fields(cls)})


def gather_settings(test: object, settings: Collection[str]) -> None:
    """Make every setting visible as an attribute of `test`. Raises WrongUsage for one that cannot be."""
    __tracebackhide__ = True
    cls = type(test)
    for name in settings:
        owner = next((base for base in own_classes(cls) if name in vars(base)), None)
        if owner is None or name in vars(test):
            continue
        value = vars(owner)[name]
        if is_fixture(value) and name not in {"properties", "start_from"}:  # see `members` for those
            raise WrongUsage(
                f"{owner.__name__}.{name} is a fixture, whose result the test does not get; rename it, "
                f"give it autouse=True, and set self.{name} in it"
            )
        if owner is not next(base for base in cls.__mro__ if name in vars(base)):
            setattr(cls, name, value)  # the default hides a mixin that is listed after the base class
    if isinstance(test, TestCase):  # its setup methods do run
        return
    for method in NOT_RUN_BY_PYTEST:
        unset = [name for name in assigned_in(cls, method) if name in settings and name not in vars(test)]
        if unset and not is_fixture(getattr(cls, method)) and not is_read(cls, method):
            raise WrongUsage(
                f"{cls.__name__}.{method} sets {unset[0]}, but pytest does not run it; name it setup_method"
            )
