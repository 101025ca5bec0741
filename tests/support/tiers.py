"""The test tiers: quick (unmarked), `slow` and `deep`. ``tests/README.md`` says what belongs in each."""

from collections.abc import Container, Iterable
from pathlib import Path
from typing import Any

import pytest

QUICK_STATES = 10_000
"""The most states that the compiled engine may visit in a quick test."""

SLOW_STATES = 5_000_000
"""The most states that the compiled engine may visit in CI."""


def marks_for(
    states: int, *, quick: int = QUICK_STATES, slow: int = SLOW_STATES
) -> list[pytest.MarkDecorator]:
    """Return the marks of a search with this recorded state count."""
    return [] if states <= quick else [pytest.mark.slow if states <= slow else pytest.mark.deep]


def slow(*values: Any, **options: Any) -> Any:
    """Return one case of a parametrized test, marked `slow`."""
    return pytest.param(*values, marks=pytest.mark.slow, **options)


def slow_except(quick: Container[Any], values: Iterable[Any]) -> list[Any]:
    """Return the cases of a sweep over one parameter. Those that are not in `quick` are marked `slow`."""
    return [value if value in quick else slow(value) for value in values]


def is_selected(item: pytest.Item, config: pytest.Config) -> bool:
    """Return whether the command line asks for the tier of this test.

    A slow test runs if its file or id is an argument, or if ``-m`` selects it. A deep test may install
    packages or start a cluster, so it runs only if its full id is an argument, or if ``-m`` mentions `deep`.
    """
    is_deep = item.get_closest_marker("deep") is not None
    if not is_deep and item.get_closest_marker("slow") is None:
        return True
    expression = config.getoption("markexpr")
    if "deep" in expression or (expression and not is_deep):
        return True  # pytest applies the expression
    own_name = "::".join(node.name for node in item.listchain() if node.nodeid.count("::"))
    return any(
        Path(config.invocation_params.dir, path).resolve() == item.path.resolve()
        for path, _, name in (argument.partition("::") for argument in config.args)
        if not is_deep or name == own_name
    )
