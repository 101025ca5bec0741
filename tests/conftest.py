"""How hard Hypothesis tries, and how tests are dealt to the workers of pytest-xdist.

Hypothesis has three profiles, by ``--hypothesis-profile`` or ``HYPOTHESIS_PROFILE``. Where nobody says, it is
`ci` under continuous integration, else `dev`. A test that says how many examples it wants keeps to that.
"""

import os
import signal
import time
from collections.abc import Iterator
from typing import Any

import pytest
from hypothesis import HealthCheck, settings
from xdist.scheduler import LoadGroupScheduling

from seatrial.article.settle import Court
from seatrial.checker.search import budget
from seatrial.core import platform

# Selecting a backend disables the fallback, which would hide a kernel that no longer compiles.
os.environ.setdefault("SEATRIAL_KERNELS", "numba" if platform.WINDOWS else "native")

COMMON = {
    # How long one example takes depends on what else the machine does; no test is about that.
    "deadline": None,
    # The same goes for drawing it, which for a fuzz takes steps of the model.
    "suppress_health_check": [HealthCheck.too_slow],
}

# Hypothesis's own default is derandomized where it sees CI: what differs is said here.
settings.register_profile("dev", max_examples=25, stateful_step_count=50, derandomize=False, **COMMON)
# The same examples every time, whatever was found before: what fails here fails everywhere.
settings.register_profile(
    "ci", max_examples=25, stateful_step_count=50, derandomize=True, database=None, print_blob=True, **COMMON
)
settings.register_profile("deep", max_examples=1000, stateful_step_count=100, derandomize=False, **COMMON)

settings.load_profile(os.environ.get("HYPOTHESIS_PROFILE") or ("ci" if os.environ.get("CI") else "dev"))


ONE_BY_ONE = ("test_manifest.py", "test_fuzz.py", "test_docs.py", "test_versions.py", "test_differential.py")
"""The files whose tests take long and share nothing."""


class Dealing(LoadGroupScheduling):
    """Deals whole files, whose tests share what is cached in a process, and groups as they are marked.

    The tests of `ONE_BY_ONE` come last, one at a time, so that no worker is left alone with a long file.
    """

    def _split_scope(self, nodeid: str) -> str:
        scope = super()._split_scope(nodeid)
        file = nodeid.partition("::")[0]
        return file if scope == nodeid and not file.endswith(ONE_BY_ONE) else scope


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_make_scheduler(config: pytest.Config, log: Any) -> Dealing:
    """Return what deals the tests."""
    return Dealing(config, log)


@pytest.fixture(scope="session", autouse=True)
def no_default_deadlines() -> Iterator[None]:
    """Keep the product's default time limits, all five seconds or more, from expiring on a busy machine.

    Shorter limits are left alone, and so are all limits in a test that injects its own clock.
    """
    earliest = budget._earliest

    def postponed(seconds):
        if seconds is None or seconds < 5 or budget.monotonic is not time.monotonic:
            return earliest(seconds)
        return min(earliest(None), budget._Deadline(budget.clock.now() + seconds + 3600, seconds))

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(budget, "_earliest", postponed)
        yield


@pytest.fixture(scope="session")
def court() -> Court:
    """Return a court of the correct protocols: what it has settled once, it knows."""
    return Court()


@pytest.fixture
def ctrl_c() -> Iterator[None]:
    """Let Ctrl-C be raised: what a shell starts in the background ignores it, and so would the test."""
    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    yield
    signal.signal(signal.SIGINT, before)
