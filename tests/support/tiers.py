"""A pytest plugin that selects the tiers of tests by their markers. See ``tests/README.md``."""

import re
from collections.abc import Collection, Sequence
from pathlib import Path

import pytest

OTHER_TIERS = "tiers: slow tests run only in files named as arguments; select others with -m slow or -m deep"

SLOW_STATES = 500_000
"""The most states that the compiled engine may visit outside the deep tier."""


def marks_for(states: float, *, slow: int = SLOW_STATES) -> list[pytest.MarkDecorator]:
    """Return the marks of a search with this recorded state count."""
    return [] if states <= slow else [pytest.mark.deep]


def quick_cases(names: Collection[str], *guards: str) -> list[object]:
    """Return the cases of a sweep, with the `guards` among them marked `quick`."""
    assert set(guards) <= set(names)
    return [pytest.param(name, marks=pytest.mark.quick if name in guards else ()) for name in names]


def is_marked(item: pytest.Item, name: str) -> bool:
    return item.get_closest_marker(name) is not None


def name_of(item: pytest.Item) -> str:
    """Return the name of a case within its file, without the group that pytest-xdist appends to its id."""
    return "::".join(node.name for node in item.listchain() if "::" in node.nodeid)


def cases_named(config: pytest.Config) -> set[tuple[Path, str]]:
    """Return the path of each argument, with the name of the case that follows it, if any."""
    parts = (argument.partition("::") for argument in config.args)
    return {(Path(config.invocation_params.dir, path).resolve(), name) for path, _, name in parts}


def unselected(items: Sequence[pytest.Item], config: pytest.Config) -> set[pytest.Item]:
    """Return the cases whose tier the command line does not ask for.

    A slow test runs if it is also marked `quick`, if its file or id is an argument, or if ``-m`` selects it.
    A deep test may install packages or start a cluster, so it runs only if its full id is an argument, or if
    ``-m`` mentions `deep`.
    """
    expression = config.getoption("markexpr")  # pytest applies it later
    real_paths = {path: path.resolve() for path in {item.path for item in items}}
    named_cases = cases_named(config)
    named_files = {path for path, _ in named_cases}

    def is_selected(item: pytest.Item) -> bool:
        if is_marked(item, "deep"):
            return "deep" in expression or (real_paths[item.path], name_of(item)) in named_cases
        is_quick = is_marked(item, "quick") or not is_marked(item, "slow")
        return is_quick or bool(expression) or real_paths[item.path] in named_files

    return {item for item in items if not is_selected(item)}


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Spare a run of the quick tests the files that have none. Importing those takes half a minute."""
    if config.getoption("markexpr") or not collection_path.match("test_*.py"):
        return None
    if any(path == collection_path.resolve() for path, _ in cases_named(config)):
        return None
    source = collection_path.read_text(encoding="utf-8")
    is_slow = re.search(r"^pytestmark = \[?\s*pytest\.mark\.slow\b", source, re.MULTILINE)
    return True if is_slow and not re.search(r"mark\.quick|quick_cases", source) else None


@pytest.hookimpl(tryfirst=True)  # before pytest applies -m
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Deselect the slow and deep tests that the command line does not ask for."""
    deselected = unselected(items, config)
    config.hook.pytest_deselected(items=[item for item in items if item in deselected])
    items[:] = [item for item in items if item not in deselected]


def pytest_report_header(config: pytest.Config) -> list[str]:
    return [] if config.getoption("markexpr") else [OTHER_TIERS]


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, exitstatus: int) -> None:
    if exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
        terminalreporter.line(OTHER_TIERS)
