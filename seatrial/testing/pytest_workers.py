"""A pytest plugin that gives every pytest-xdist worker something to fuzz during ``--fuzz-time``."""

from itertools import cycle, islice
from typing import Any

import pytest

from seatrial.testing.time_budget import REPLICA, FuzzTest, Replica

_MODE = "seatrial-dist"
"""The key under which a worker learns the value of ``--dist``."""

_REPLICA_NAME = pytest.StashKey[str]()


def is_fuzz_test(item: pytest.Item) -> bool:
    cls = getattr(item, "cls", None)
    is_fuzz_class = cls is not None and issubclass(cls, FuzzTest)
    return is_fuzz_class and getattr(item, "originalname", None) == "test_keeps_its_properties"


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node: Any) -> None:
    node.workerinput[_MODE] = node.config.getoption("dist")


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Repeat the selected fuzz tests until there is one per worker. They come last, to get all the time."""
    worker = getattr(config, "workerinput", {})
    tests = list(filter(is_fuzz_test, items))
    if worker.get(_MODE) == "each" and worker["workerid"] != "gw0":
        for test in tests:
            test.stash[_REPLICA_NAME] = worker["workerid"]
    # The other modes would keep a test and its copies on one worker.
    elif worker.get(_MODE) in {"load", "worksteal"} and len(tests) < worker["workercount"]:
        repeated = islice(cycle(tests), worker["workercount"] - len(tests))
        copies = [_copy(test, number) for number, test in enumerate(repeated, 1)]
        items.sort(key=is_fuzz_test)
        items.extend(filter(None, copies))


def _copy(test: pytest.Item, number: int) -> pytest.Item | None:
    """Collect a test again. Return None if another plugin has renamed it."""
    assert isinstance(test.parent, pytest.Collector)
    for copy in test.parent.collect():
        if isinstance(copy, pytest.Item) and copy.name == test.name:
            copy.own_markers = list(test.own_markers)  # a hook may have added some
            copy.stash[_REPLICA_NAME] = str(number)
            return copy
    return None


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    name = item.stash.get(_REPLICA_NAME, None)
    REPLICA.set(Replica(name, item.config.getoption("hypothesis_seed", None)) if name else None)
