"""Adapt a test's Hypothesis settings and decorators for the examples of `Fuzz` and `FuzzAsyncio`."""

import sys
from collections.abc import Callable, Iterable
from typing import Any, TypeVar

from hypothesis import HealthCheck, Phase, reproduce_failure, seed
from hypothesis import settings as Settings  # noqa: N812  # it is a class

from _seatrial_hypothesis import Unchosen
from seatrial.checker.hypothesis_internals import REPRODUCE_FAILURE, SEED
from seatrial.testing.time_budget import EXTRA_WORKER, SEED_OPTION

F = TypeVar("F", bound=Callable[..., Any])

SUPPRESSED_HEALTH_CHECKS = (HealthCheck.too_slow, HealthCheck.filter_too_much)
"""An example executes many steps, and rejecting an invalid combination of parameters costs little."""

SKIPPED_PHASES = (Phase.shrink, Phase.explain)
"""Hypothesis could only shrink seeds, whereas a short trace needs single steps removed."""


class OutOfTime(BaseException):
    """Ends a stage of examples early. It is no `Exception`, which Hypothesis would take for a failure."""


def decoration(test: Any, name: str) -> Any:
    """Return the attribute `name` that a Hypothesis decorator set on a test's method or class, or None."""
    return getattr(test.test_keeps_its_properties, name, getattr(type(test), name, None))


def with_decorators(test: object, target: F) -> F:
    """Apply a test's ``@seed`` and ``@reproduce_failure`` to the function or machine that Hypothesis runs."""
    number = decoration(test, SEED)
    if worker := EXTRA_WORKER.get():  # it must not repeat the examples of the first worker
        number = SEED_OPTION.get() if number is None else number
        number = None if number is None else f"{number}/{worker}"
    if number is not None:
        target = seed(number)(target)
    if (example := decoration(test, REPRODUCE_FAILURE)) is not None:
        target = reproduce_failure(*example)(target)
    return target


def is_chosen(settings: Settings) -> bool:
    """Return whether the user has set the number of examples, in the settings or in a profile."""
    return not isinstance(settings.max_examples, Unchosen)


def example_settings(
    own: Settings | None, seconds: float | None, suppressed: Iterable[HealthCheck] = ()
) -> Settings:
    """Return the Hypothesis settings for a test's examples, based on `own` or else on the active profile.

    They have no deadline and no shrinking, and suppress some health checks besides those in `suppressed`.
    With a time budget of `seconds`, the number of examples is unlimited and they are never derandomized. Nor
    are they with ``--hypothesis-seed``, which Hypothesis would then ignore.
    """
    current = own or Settings()
    is_seeded = SEED_OPTION.get() is not None
    return Settings(
        current,
        max_examples=current.max_examples if seconds is None else sys.maxsize,
        # With a time budget, each night would otherwise repeat the last.
        derandomize=current.derandomize and seconds is None and not is_seeded,
        deadline=None,
        suppress_health_check={*current.suppress_health_check, *SUPPRESSED_HEALTH_CHECKS, *suppressed},
        phases=[phase for phase in current.phases if phase not in SKIPPED_PHASES],
    )
