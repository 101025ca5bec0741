"""Apply the arguments of ``@pytest.mark.parametrize``, as the plugin stored them, to a `Fuzz` test."""

from collections.abc import Collection, Mapping
from typing import Any

from seatrial.core.errors import WrongUsage
from seatrial.core.scenario import Scenario
from seatrial.core.view import warn_without_raising
from seatrial.testing.setting_types import fits_setting


def add_marked_parameters(test: Any, settings: Collection[str]) -> None:
    """Add the arguments that are not among the `settings` to the test's ``parameters``.

    Raises WrongUsage if an argument has the wrong type for its setting.
    """
    __tracebackhide__ = True
    for name in test._mark_arguments:  # noqa: SLF001  # private only to the user's subclass
        value = getattr(test, name)
        if name in settings:
            if not fits_setting(name, value):
                raise WrongUsage(
                    f"parametrize sets {name} to {value!r}, which has the wrong type; correct it"
                )
        elif isinstance(test.parameters, Mapping):
            test.parameters = {**test.parameters, name: value}
        else:
            raise WrongUsage(
                f"parametrize cannot set {name}, because parameters is not a dictionary; "
                'write @pytest.mark.parametrize("parameters", [...])'
            )


def warn_of_unused_arguments(test: Any, settings: Collection[str], scenario: Scenario) -> None:
    """Warn if a fixture has taken an argument with the name of a setting or a parameter, but not set it."""
    parameters = {parameter.name.replace("-", "_") for parameter in scenario.parameters}
    for name, value in test._fixture_arguments.items():  # noqa: SLF001  # as above
        if name in parameters and not _has_parameter(test, name, value):
            remedy = f"set {name} in self.parameters"
        elif name in settings and not _has_setting(test, name, value):
            remedy = f"set self.{name}"
        else:
            continue
        message = f"the argument {name}={value!r} goes only to the fixture that takes it; {remedy} there"
        warn_without_raising(message, 1)


def _has_parameter(test: Any, name: str, value: object) -> bool:
    if not isinstance(test.parameters, Mapping):  # a strategy, whose values are unknown
        return "parameters" in vars(test)
    given = {key.replace("-", "_"): other for key, other in test.parameters.items()}
    # A fixture may have translated a value such as "small".
    return name in given and (given[name] == value or not isinstance(value, int))


def _has_setting(test: Any, name: str, value: object) -> bool:
    current = getattr(test, name)
    if isinstance(value, Mapping) and isinstance(current, Mapping) and value.items() <= current.items():
        return True
    return name in vars(test) or current == value
