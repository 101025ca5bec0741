"""A pytest plugin that sorts the cases into tiers by their recorded cost. See ``tests/README.md``."""

from collections.abc import Collection, Sequence
from pathlib import Path
from zlib import crc32

import pytest
from costs import Costs, file_of, name_of

ALWAYS_QUICK = "tests/fuzz/"
IN_EVERY_SAMPLE = "tests/compatibility/"

SLOW_STATES = 500_000
"""The most states that the compiled engine may visit outside the deep tier."""

ROTATION = 23
"""The number of samples among which the expensive slow cases are divided."""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--sample", type=int, help="run one rotating part of the expensive cases")


def marks_for(states: float, *, slow: int = SLOW_STATES) -> list[pytest.MarkDecorator]:
    """Return the marks of a search with this recorded state count."""
    return [] if states <= slow else [pytest.mark.deep]


def quick_cases(names: Collection[str], *guards: str) -> list[object]:
    """Return the cases of a sweep, with the `guards` among them marked `quick`."""
    assert set(guards) <= set(names)
    return [pytest.param(name, marks=pytest.mark.quick if name in guards else ()) for name in names]


def is_marked(item: pytest.Item, name: str) -> bool:
    return item.get_closest_marker(name) is not None


def mark_by_cost(items: Sequence[pytest.Item], costs: Costs) -> None:
    for item in items:
        is_pinned = (
            is_marked(item, "quick") or is_marked(item, "deep") or item.nodeid.startswith(ALWAYS_QUICK)
        )
        if not is_pinned and costs.is_slow(item):
            item.add_marker(pytest.mark.slow)


def waits_for_its_turn(item: pytest.Item, costs: Costs, sample: int | None) -> bool:
    """Return whether an expensive case belongs to another sample. Only its id decides which."""
    if sample is None or not is_marked(item, "slow") or is_marked(item, "deep"):
        return False
    if not costs.is_expensive(item) or item.nodeid.startswith(IN_EVERY_SAMPLE):
        return False
    turn = crc32(f"{file_of(item)}::{name_of(item)}".encode()) % ROTATION
    return turn != sample % ROTATION and not costs.has_changed(file_of(item))


def unselected(items: Sequence[pytest.Item], config: pytest.Config) -> set[pytest.Item]:
    """Return the cases whose tier the command line does not ask for.

    A slow test runs if its file or id is an argument, or if ``-m`` selects it. A deep test may install
    packages or start a cluster, so it runs only if its full id is an argument, or if ``-m`` mentions `deep`.
    """
    expression = config.getoption("markexpr")  # pytest applies it later
    real_paths = {path: path.resolve() for path in {item.path for item in items}}
    named_cases = set()
    for argument in config.args:
        path, _, name = argument.partition("::")
        named_cases.add((Path(config.invocation_params.dir, path).resolve(), name))
    named_files = {path for path, _ in named_cases}

    def is_selected(item: pytest.Item) -> bool:
        if is_marked(item, "deep"):
            return "deep" in expression or (real_paths[item.path], name_of(item)) in named_cases
        return bool(expression) or not is_marked(item, "slow") or real_paths[item.path] in named_files

    return {item for item in items if not is_selected(item)}


def unmeasured(items: Sequence[pytest.Item], config: pytest.Config, costs: Costs) -> set[pytest.Item]:
    """Return the cases that ``--record-costs`` leaves out."""
    files = {file_of(item) for item in items}
    if config.args_source is not pytest.Config.ArgsSource.ARGS:
        files = set(filter(costs.has_changed, files))
    return {item for item in items if is_marked(item, "deep") or file_of(item) not in files}


@pytest.hookimpl(tryfirst=True)  # before pytest applies -m
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Deselect the slow and deep tests that the command line does not ask for."""
    costs = Costs(config.rootpath)
    sample = config.getoption("sample")
    mark_by_cost(items, costs)
    if config.getoption("record_costs"):
        deselected = unmeasured(items, config, costs)
    else:
        deselected = unselected(items, config)
        deselected |= {item for item in items if waits_for_its_turn(item, costs, sample)}
    config.hook.pytest_deselected(items=[item for item in items if item in deselected])
    items[:] = [item for item in items if item not in deselected]


def pytest_report_header(config: pytest.Config) -> list[str]:
    """Say how to run the other tiers, or to repeat a sample."""
    if (sample := config.getoption("sample")) is not None:
        return [f"tiers: a sample of the expensive cases; to repeat, pass SAMPLE={sample} to make"]
    if config.getoption("markexpr") or config.getoption("record_costs"):
        return []
    return ["tiers: slow tests run only in files named as arguments; select others with -m slow or -m deep"]
