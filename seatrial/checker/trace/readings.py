"""Warn about a stored run whose meaning depends on the release that saved it; see `Choices`."""

from seatrial.checker.trace.file import Trace
from seatrial.core.parameter import Values
from seatrial.core.scenario import Scenario
from seatrial.core.view import warn_without_raising


def warn_of_reading(
    trace: Trace, scenario: Scenario, values: Values, name: str, value: int, *, verdict: str = ""
) -> None:
    """Warn that an older trace may have been saved with `value` for the parameter `name`.

    `values` are the parameter values that are assumed instead. `verdict` is the result with `value`, if it is
    known.
    """
    other = scenario.display_values({name: value})[name]
    assumed = scenario.display_values(scenario.with_defaults(values))[name]
    keyword = name.replace("-", "_")
    consequence = f"; with the other, the verdict is {verdict}" if verdict else ""
    warn_without_raising(
        f"{trace.id} was saved by an earlier release, and does not say whether it had {keyword}={other!r}. "
        f"This assumes {keyword}={assumed!r}{consequence}. Give the right one, as in --{name} {other}, or as "
        f"the parameter {keyword}={other!r} in Python. For an unambiguous file, run its script again",
        2,
    )
