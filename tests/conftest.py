"""Hypothesis profiles, pytest-xdist scheduling and shared fixtures.

Select a profile with ``--hypothesis-profile`` or ``HYPOTHESIS_PROFILE``. The default is `ci` in CI, and `dev`
elsewhere.
"""

import gc
import os
import shlex
import signal
import sys
from collections.abc import Iterator
from importlib.util import find_spec
from math import inf
from typing import Any

import pytest
from console import run_in_process
from hypothesis import HealthCheck, settings
from prerequisites import missing

from seatrial.checker.search import budget
from seatrial.checker.search.verdict import Limits
from seatrial.registry import modules
from seatrial.support import clock, platform

pytest_plugins = ["tiers", "stages", "fuzz_first", "fuzz_machines"]

# Selecting a backend disables the fallback, which would hide a kernel that no longer compiles.
os.environ.setdefault("SEATRIAL_KERNELS", "numba" if platform.WINDOWS else "native")

# Imports, collected tests and cached models are millions of objects, so a full collection takes seconds.
gc.set_threshold(500_000)

COMMON = {
    # No test may depend on the machine's load.
    "deadline": None,
    "suppress_health_check": [HealthCheck.too_slow],
}

# Set derandomize explicitly, because Hypothesis changes its default in CI.
settings.register_profile("dev", max_examples=25, stateful_step_count=50, derandomize=False, **COMMON)
# Reproducible: fixed examples and no example database.
settings.register_profile(
    "ci", max_examples=25, stateful_step_count=50, derandomize=True, database=None, print_blob=True, **COMMON
)
settings.register_profile("deep", max_examples=1000, stateful_step_count=100, derandomize=False, **COMMON)

settings.load_profile(os.environ.get("HYPOTHESIS_PROFILE") or ("ci" if os.environ.get("CI") else "dev"))


def pytest_configure(config: pytest.Config) -> None:
    """Register the marker of pytest-xdist, which is optional."""
    if not config.pluginmanager.hasplugin("xdist"):
        config.addinivalue_line("markers", "xdist_group(name): with pytest-xdist, run on the same worker")


def pytest_sessionfinish() -> None:
    """Finalize the garbage of the last tests, and spare pytest and Python their full collections at exit."""
    gc.collect(0)
    gc.freeze()


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config: pytest.Config, log: Any) -> Any:
    """Install the scheduler, unless ``--dist`` asks for another."""
    if config.getoption("dist") == "worksteal":
        return None
    from scheduling import FileScheduling  # noqa: PLC0415  # needs pytest-xdist

    return FileScheduling(config, log)


@pytest.fixture(scope="session", autouse=True)
def no_default_deadlines() -> Iterator[None]:
    """Keep the product's default time limits, all five seconds or more, from expiring on a busy machine.

    Shorter limits are left alone, and so are all limits in a test that injects its own clock.
    """
    earliest = budget._earliest
    real_clock = clock.monotonic

    def postponed(seconds):
        if seconds is None or seconds < 5 or clock.monotonic is not real_clock:
            return earliest(seconds)
        return min(earliest(None), budget._Deadline(budget.clock.now() + seconds + 3600, seconds))

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(budget, "_earliest", postponed)
        yield


@pytest.fixture(scope="session", autouse=True)
def no_timed_notices() -> Iterator[None]:
    """Keep a busy machine from adding progress lines and warnings of long searches to standard error."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("seatrial.cli.forecast.PATIENCE", inf)
        patch.setattr("seatrial.cli.forecast.SMALL_PATIENCE", inf)
        patch.setattr("seatrial.cli.screen.PLAIN_UPDATE_INTERVAL", inf)
        yield


@pytest.fixture(scope="session", autouse=True)
def fewer_purity_checks() -> Iterator[None]:
    """Repeat only the very first steps of each new system. The tests build thousands of equal ones."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("seatrial.core.guard.INITIAL_PURITY_CHECKS", 20)
        yield


@pytest.fixture(autouse=True)
def brief_deepening(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """Spare each test of a surviving mutant a minute of deepening. Deep tests keep the default budget."""
    if not request.node.get_closest_marker("deep"):
        monkeypatch.setattr("seatrial.checker.plan.work.BUDGET", 2_000_000)


@pytest.fixture(scope="module", autouse=True)
def _forget_model_directories() -> Iterator[None]:
    """Keep the models that one test file loads by their paths from being importable in the next."""
    earlier = [*modules._directories]
    yield
    added = {*modules._directories} - {*earlier}
    modules._directories[:] = earlier
    sys.path[:] = [entry for entry in sys.path if entry not in added]


@pytest.fixture
def run(capsys, monkeypatch, tmp_path):
    """Return a function that runs a command in this process, in `tmp_path` and with no recent traces.

    The first argument is split as a shell would split it. Each further one is a single word.
    """
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", [*sys.path])
    monkeypatch.setattr("seatrial.checker.trace.recent.cache", lambda: tmp_path / "cache")
    return lambda command="", *words: run_in_process(capsys, *shlex.split(command), *words)


@pytest.fixture
def run_json(run):
    """Return `run` with ``--format json``."""
    return lambda *arguments: run(*arguments, "--format", "json")


@pytest.fixture
def brief_shortening(monkeypatch: pytest.MonkeyPatch) -> None:
    """Limit the search for a shorter trace by states. Without its deadline, a large model takes gigabytes."""
    monkeypatch.setattr("seatrial.checker.fuzzing.simulate.CONFIRM", Limits(states=10_000))


@pytest.fixture(scope="session")
def court():
    """Return a claim evaluator that caches its results for all tests."""
    from seatrial.article.evaluation import ClaimEvaluator  # noqa: PLC0415  # the first tests do not need it

    return ClaimEvaluator()


@pytest.fixture
def ray_installed() -> None:
    if find_spec("ray") is None:
        missing("Ray is not installed: pip install -c constraints.txt -e '.[cluster]'")


@pytest.fixture
def ctrl_c() -> Iterator[None]:
    """Restore the default SIGINT handler, which a shell disables in background jobs."""
    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    yield
    signal.signal(signal.SIGINT, before)


@pytest.fixture(scope="session")
def _memory_after_collection() -> list[int]:
    return [platform.resident_bytes()]


@pytest.fixture(autouse=True)
def _ignore_memory_of_earlier_tests(_memory_after_collection: list[int]) -> Iterator[None]:
    """Keep what earlier tests have left in a worker from counting towards a search's limit on memory."""
    if platform.resident_bytes() > _memory_after_collection[0] + 2**30:
        gc.collect()
        _memory_after_collection[0] = platform.resident_bytes()
    excess = platform.resident_bytes() - 3 * 2**30
    with pytest.MonkeyPatch.context() as patch:
        if excess > 0:
            patch.setattr(budget, "resident_bytes", lambda: platform.resident_bytes() - excess)
        yield
