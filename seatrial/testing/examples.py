"""How Hypothesis generates the examples of a `Fuzz` or `FuzzAsyncio` test."""

import sys
from collections.abc import Callable, Iterable
from types import SimpleNamespace
from typing import Any, TypeVar

from hypothesis import HealthCheck, Phase
from hypothesis import settings as Settings  # noqa: N812  # it is a class

F = TypeVar("F", bound=Callable[..., None])

SUPPRESSED_HEALTH_CHECKS = (HealthCheck.too_slow, HealthCheck.filter_too_much)
"""An example executes many steps, and rejecting an invalid combination of parameters costs little."""

SKIPPED_PHASES = (Phase.shrink, Phase.explain)
"""Hypothesis could only shrink seeds, whereas a short trace needs single steps removed."""


class OutOfTime(BaseException):
    """Ends a test at its time budget. Hypothesis would take an `Exception` for a failure."""


def hypothesis_test(function: F) -> F:
    """Make Hypothesis's pytest plugin report the statistics of a test that calls Hypothesis itself."""
    # For a parametrized test, the plugin stores a database key in `inner_test`.
    vars(function).update(is_hypothesis_test=True, hypothesis=SimpleNamespace(inner_test=SimpleNamespace()))
    return function


def parameter_key(function: Any) -> bytes:
    """Take the key that tells apart the cases of a parametrized `hypothesis_test`. Other tests have none."""
    return bytes(vars(function.hypothesis.inner_test).pop("_hypothesis_internal_add_digest", b""))


def example_settings(
    own: Settings | None, seconds: float | None, suppressed: Iterable[HealthCheck] = ()
) -> Settings:
    """Return a test's settings, or the active profile, adapted to a time budget if there is one."""
    current = own or Settings()
    return Settings(
        current,
        max_examples=current.max_examples if seconds is None else sys.maxsize,
        derandomize=current.derandomize and seconds is None,  # or each night would repeat the last
        deadline=None,
        suppress_health_check={*current.suppress_health_check, *SUPPRESSED_HEALTH_CHECKS, *suppressed},
        phases=[phase for phase in current.phases if phase not in SKIPPED_PHASES],
    )
