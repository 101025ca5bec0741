"""Metrics, other registries and log handlers at module level neither fail a test nor get the blame."""

import logging
import sys
from importlib import import_module

import pytest
from simulated import booting, fuzzed, passing, run

from seatrial import CheckFailed, WrongUsage
from seatrial.aio.plan import Fault

pytestmark = pytest.mark.slow

METRICS = """
REGISTRY = {}
class Counter:
    def __init__(self, name):
        if name in REGISTRY:
            raise ValueError(f"{name} is already registered")
        REGISTRY[name] = self
        self.total = 0
    def inc(self): self.total += 1
def collect(): return {name: counter.total for name, counter in REGISTRY.items()}
"""

SERVICE = """
import plain_settings
from plain_metrics import Counter, collect
CALLS = Counter("calls")
"""

TEST = """
from seatrial import *

class Test(FuzzAsyncio):
    hosts = 2
    seconds = 2
    faults = ["crash"]
    never = ["message"]
    async def boot(self, host): return host.import_private("plain_service")
    @operation
    async def call(self, host):
        host.app.CALLS.inc()
        assert {"calls": host.app.CALLS.total} == host.app.collect()
"""

RESTART = Fault(1, "crash", ("n1",), 0.5)


@pytest.fixture
def write(tmp_path, monkeypatch):
    """Write the module ``plain_NAME``, either as the user's or as that of an installed package."""
    site = tmp_path / "site-packages"
    site.mkdir()

    def write(name, source, *, is_installed=False):
        ((site if is_installed else tmp_path) / f"plain_{name}.py").write_text(source)

    write("settings", "")
    write("service", SERVICE)
    write("test", TEST)
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.syspath_prepend(site)
    monkeypatch.chdir(tmp_path)
    yield write
    for name in [*sys.modules]:
        if name.startswith("plain_"):
            del sys.modules[name]


def importing(**settings):
    async def boot(self, host):
        return host.import_private("plain_service")

    return booting(boot, **settings)


@pytest.mark.parametrize("is_installed", [False, True])
@pytest.mark.parametrize(
    ("imported", "hosts"), [("plain_settings", 2), ("plain_metrics", 1), ("plain_service", 2)]
)
def test_each_program_has_its_own_metrics(write, imported, is_installed, hosts):
    write("metrics", METRICS, is_installed=is_installed)
    import_module(imported)
    for _ in range(2):
        summary = fuzzed(import_module("plain_test").Test, 3, hosts=hosts)
        assert "registries of which each host has a copy: plain_metrics" in summary


@pytest.mark.parametrize("is_installed", [False, True])
def test_only_the_registry_is_copied_and_its_original_stays_clean(write, is_installed):
    write("metrics", METRICS, is_installed=is_installed)
    settings = import_module("plain_settings")
    metrics = import_module("plain_metrics")

    async def boot(self, host):
        assert settings is host.import_private("plain_service").plain_settings

    passing(booting(boot), RESTART)
    assert {} == metrics.REGISTRY


def test_a_private_import_may_reach_several_registries_through_a_helper(write):
    write("metrics", METRICS, is_installed=True)
    write("plugins", METRICS)
    write("helper", "import plain_metrics\ndef counter(name): return plain_metrics.Counter(name)")
    write(
        "service", "import plain_helper, plain_plugins\nplain_helper.counter('a')\nplain_plugins.Counter('b')"
    )
    import_module("plain_helper")
    passing(importing(), RESTART)


@pytest.mark.parametrize("name", ["REGISTRY", "collect"])
def test_a_check_must_not_read_the_unused_original(write, name):
    write("metrics", METRICS, is_installed=True)
    write("test", f"from plain_metrics import {name}\n{TEST}")
    with pytest.raises(WrongUsage, match=rf"imports {name}\. .*host\.import_private\('plain_metrics'\)"):
        fuzzed(import_module("plain_test").Test)


def test_a_metric_that_one_program_registers_twice_fails(write):
    write("metrics", METRICS)
    write("service", f"{SERVICE}Counter('calls')")
    assert "calls is already registered" in run(importing()).failure.message


def test_a_metric_that_a_shared_helper_also_registers_fails(write):
    write("metrics", METRICS, is_installed=True)
    write("settings", "import plain_metrics\nplain_metrics.Counter('calls')")
    import_module("plain_settings")
    assert "calls is already registered" in run(importing()).failure.message


def test_an_import_that_raises_only_once_fails(write):
    vars(logging.getLogger("plain.once"))["is_broken"] = True
    write(
        "service",
        "import logging, plain_settings\nif vars(logging.getLogger('plain.once')).pop('is_broken', 0): 1 / 0",
    )
    assert "boot raises ZeroDivisionError" == run(importing()).failure.title


@pytest.mark.parametrize(
    ("header", "body"),
    [
        ("from plain_helper import total", "total()"),
        ("", "import plain_metrics; plain_metrics.collect()"),
        ("from plain_lazy import total", "total()"),
    ],
)
def test_a_check_must_not_read_the_original_indirectly(write, header, body):
    write("metrics", METRICS, is_installed=True)
    write("helper", "from plain_metrics import collect\ndef total(): return sum(collect().values())")
    write("lazy", "def total():\n    import plain_metrics\n    return plain_metrics.collect()")
    write("test", f"{header}\n{TEST}    @after_recovery\n    def is_low(self): {body}")
    with pytest.raises(WrongUsage, match=r"host\.import_private\('plain_metrics'\)"):
        fuzzed(import_module("plain_test").Test)


def test_a_registry_that_is_shared_on_purpose_is_not_copied(write):
    write("metrics", METRICS)
    assert "boot raises ValueError" == run(importing(shared_globals=["plain_metrics"])).failure.title


def counting(write, check):
    """Return a test whose hosts share a counter and a list, and whose operation ends with a check."""
    write("metrics", METRICS)
    write("service", f"{SERVICE}HOSTS = set()")
    write(
        "test",
        f"""import asyncio, plain_service{TEST}
    async def boot(self, host): plain_service.HOSTS.add(host.name)
    @operation
    async def call(self, host):
        plain_service.CALLS.inc()
        started = self.now
        await asyncio.sleep(0.2)
        assert {check}
""",
    )
    return import_module("plain_test").Test


def test_a_counter_is_not_blamed_for_a_bug_that_does_not_need_it(write):
    with pytest.raises(CheckFailed) as failed:
        fuzzed(counting(write, "self.now - started < 0.3"), 20, faults=["pause"])
    assert "CALLS" not in str(failed.value)
    assert "The cause may be" not in str(failed.value)


def test_only_the_global_that_a_failure_needs_is_blamed(write):
    with pytest.raises(CheckFailed, match=r"The cause may be globals .*\): plain_service\.HOSTS\.$"):
        fuzzed(counting(write, "len(plain_service.HOSTS) == 1"))


LOGGING = """
import logging
LOGGER = logging.getLogger("plain")
LOGGER.addHandler(logging.StreamHandler())
LOGGER.addFilter(logging.Filter())
LOGGER.handlers[0].addFilter(logging.Filter())
"""


@pytest.fixture
def logger():
    logger = logging.getLogger("plain")
    logger.addHandler(logging.NullHandler())
    yield logger
    logger.handlers.clear()
    logger.filters.clear()


def sizes(logger):
    return len(logger.handlers), len(logger.filters), len(logger.handlers[0].filters)


def test_log_handlers_and_filters_do_not_pile_up(write, logger):
    write("service", LOGGING)

    async def boot(self, host):
        host.import_private("plain_service")
        logger.addHandler(logger.handlers[0])
        logger.addHandler(hdlr=logging.NullHandler())
        assert (3, 1, 1) == sizes(logger)

    passing(booting(boot), RESTART)
    assert (1, 0, 0) == sizes(logger)


def test_the_log_handler_of_a_shared_import_lasts(write, logger):
    write("service", LOGGING)

    async def boot(self, host):
        import_module("plain_service")

    passing(booting(boot), RESTART)
    assert (2, 1, 1) == sizes(logger)
