"""Memory and processor limits of the platform, and the watchdog."""

import signal
import time
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import pytest

from seatrial.support import platform

V1 = "4:cpu,memory:/a/b", "1 1 0:1 / {} rw - cgroup cgroup rw,cpu,memory"
V2 = "0::/a/b", "1 1 0:1 / {} rw shared:9 - cgroup2 cgroup2 rw"
CONTAINER = "4:cpu,memory:/docker/x", "1 1 0:1 /docker/x {} rw - cgroup cgroup rw,cpu,memory"
QUOTA = {"cpu.cfs_quota_us": "150", "cpu.cfs_period_us": "100"}


@pytest.mark.parametrize(
    ("layout", "files", "cpus"),
    [
        (V2, {"a/b/memory.max": "max", "a/memory.max": "5000", "a/cpu.max": "300 100"}, 3),
        (V2, {"a/b/memory.high": "5000", "a/b/memory.max": "6000", "cpu.max": "max 100"}, 8),
        (V1, {"a/b/memory.limit_in_bytes": "9000", "a/memory.limit_in_bytes": "5000", **QUOTA}, 2),
        (CONTAINER, {"memory.limit_in_bytes": "5000", **QUOTA, "cpu.cfs_quota_us": "-1"}, 8),
    ],
)
def test_cgroups(monkeypatch, tmp_path, layout, files, cpus):
    """The tightest limit of a cgroup and its ancestors applies."""
    (tmp_path / "a/b").mkdir(parents=True)
    for name, text in {"cgroup": layout[0], "mountinfo": layout[1].format(tmp_path), **files}.items():
        (tmp_path / name).write_text(f"{text}\n", encoding="utf-8")
    monkeypatch.setattr(platform, "PROC", tmp_path)
    monkeypatch.setattr("os.sched_getaffinity", lambda _: range(8), raising=False)
    assert (5000, cpus) == (platform.usable_memory(), platform.cpu_count())


def test_rlimits(monkeypatch):
    """Address space that is mapped but not resident counts against ``ulimit -v``."""
    resource = pytest.importorskip("resource")
    monkeypatch.setattr(resource, "getrlimit", lambda _: (5000, 5000))
    monkeypatch.setattr(platform, "_memory_info", lambda: SimpleNamespace(rss=1000, vms=3000))
    assert platform.usable_memory() == 3000


def test_fallbacks(monkeypatch, tmp_path):
    """Nothing fails without psutil, resource and /proc."""
    monkeypatch.setattr(platform, "_optional", lambda _: None)
    monkeypatch.setattr(platform, "PROC", tmp_path)
    assert (platform.ASSUMED_MEMORY, 0) == (platform.usable_memory(), platform.resident_bytes())


def test_watchdog_off_the_main_thread():
    """An infinite loop is interrupted in any thread, and its guard is removed."""

    def spin():
        while True:
            pass

    with ThreadPoolExecutor(1) as pool, pytest.raises(TimeoutError):
        pool.submit(platform.call_with_watchdog, spin, lambda: True, TimeoutError).result()
    assert not platform._watchdog.guards


@pytest.mark.skipif(not hasattr(signal, "SIGURG"), reason="needs Unix signals")
def test_watchdog_interrupts_sleep():
    """A blocking call in the main thread is interrupted."""
    with pytest.raises(TimeoutError):
        platform.call_with_watchdog(lambda: time.sleep(1e6), lambda: True, TimeoutError)
