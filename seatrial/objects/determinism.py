"""Run a model's code under the determinism guard."""

from collections.abc import Callable, Hashable
from typing import Any, TypeVar

from seatrial.objects.watch import call_method, calls_watched

T = TypeVar("T")


def evaluate(
    attempt: Callable[[Callable[..., Any]], T],
    key: Callable[[T], object] | None = None,
    *,
    question: Hashable = None,
    is_setup: bool = False,
) -> T:
    """Return ``attempt(call)``, which runs the model's code as ``call(function, *args, **kwargs)``."""
    del key

    def call(function: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
        results = []

        def run() -> None:
            with calls_watched():
                results.append(function(*args, **kwargs))

        if is_setup:
            return function(*args, **kwargs)
        call_method(object, (function, question), run)
        return results[0]

    return attempt(call)
