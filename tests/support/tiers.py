"""A pytest plugin for the test tiers: quick (unmarked), `slow` and `deep`. See ``tests/README.md``."""

from collections.abc import Sequence
from itertools import groupby
from pathlib import Path
from typing import Any

import pytest

QUICK_STATES = 1_000
"""The most states that the compiled engine may visit in a quick test."""

SLOW_STATES = 500_000
"""The most states that the compiled engine may visit in CI."""

SAMPLE_PERIOD = 7
"""A sample has every seventh case. The number is prime, so that no second parameter stays fixed."""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--sample", type=int, help="run one rotating sample of the cases of `sampled` tests")


def marks_for(
    states: float, *, quick: int = QUICK_STATES, slow: int = SLOW_STATES
) -> list[pytest.MarkDecorator]:
    """Return the marks of a search with this recorded state count."""
    return [] if states <= quick else [pytest.mark.slow if states <= slow else pytest.mark.deep]


def slow(*values: Any, **options: Any) -> Any:
    """Return one case of a parametrized test, marked `slow`."""
    return pytest.param(*values, marks=pytest.mark.slow, **options)


def mark_sweeps(items: Sequence[pytest.Item]) -> None:
    """Apply ``@pytest.mark.slow_except(*ids)``: the cases of the test with other ids are `slow`."""
    for item in items:
        marker = item.get_closest_marker("slow_except")
        if marker is not None and item.callspec.id not in marker.args:
            item.add_marker(pytest.mark.slow)


def stale_ids(items: Sequence[pytest.Item]) -> list[str]:
    """Return the ids in `slow_except` markers that match no case. Such a sweep may have no quick case."""
    listed, collected = set(), set()
    for item in items:
        if marker := item.get_closest_marker("slow_except"):
            test = f"{item.parent.nodeid}::{item.originalname}"
            listed.update(f"{test}[{case}]" for case in marker.args)
            collected.add(f"{test}[{item.callspec.id}]")
    return sorted(listed - collected)


def outside_sample(items: Sequence[pytest.Item], sample: int | None) -> set[pytest.Item]:
    """Return the cases of `sampled` tests that a sample omits. Consecutive samples cover them all."""
    if sample is None:
        return set()
    cases = (item for item in items if item.get_closest_marker("sampled"))
    return {
        item
        for _, group in groupby(cases, key=lambda item: (item.parent, item.originalname))
        for index, item in enumerate(group)
        if (index - sample) % SAMPLE_PERIOD
    }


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


@pytest.hookimpl(tryfirst=True)  # before pytest applies -m
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Deselect the slow and deep tests that the command line does not ask for."""
    is_complete = not config.getoption("lf", default=False) and not any(
        "[" in argument for argument in config.args
    )
    if is_complete and (stale := stale_ids(items)):
        raise pytest.UsageError(f"slow_except names cases that do not exist: {', '.join(stale)}")
    mark_sweeps(items)
    deselected = {item for item in items if not is_selected(item, config)}
    deselected |= outside_sample(items, config.getoption("sample"))
    config.hook.pytest_deselected(items=[item for item in items if item in deselected])
    items[:] = [item for item in items if item not in deselected]


def pytest_report_header(config: pytest.Config) -> list[str]:
    """Say how to run the other tiers."""
    if config.getoption("markexpr"):
        return []
    return ["tiers: slow tests run only in files named as arguments; select others with -m slow or -m deep"]
