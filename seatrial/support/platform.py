"""Everything that differs between operating systems: memory, processors, directories, interruption and forks.

No function here fails because a platform lacks a facility; each documents its fallback.
"""

import os
import select
import shutil
import signal
import sys
import threading
import warnings
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import cache
from importlib import import_module
from itertools import starmap
from math import ceil
from pathlib import Path, PurePosixPath
from tempfile import TemporaryFile
from time import sleep
from typing import Any, TypeVar

T = TypeVar("T")

WINDOWS = sys.platform == "win32"
BROWSER = sys.platform == "emscripten"

ASSUMED_MEMORY = 4 * 2**30
"""The size of physical memory, in bytes, if the platform does not report it."""

PROC = Path("/proc/self")

POLL_SECONDS = 0.05
"""How often the watchdog evaluates its conditions."""


@cache
def _optional(name: str) -> Any:
    """Import a module on first use; return None if it does not work on this platform."""
    try:
        return import_module(name)
    except (ImportError, AttributeError, NotImplementedError, OSError):
        return None


@cache
def _process(pid: int) -> Any:
    return _optional("psutil").Process(pid)


def predates_process(path: Path) -> bool:
    """Return whether a file is known to be unchanged since this process started."""
    if psutil := _optional("psutil"):
        with suppress(psutil.Error, OSError):
            return bool(path.stat().st_mtime < psutil.Process().create_time())
    return False


def _memory_info() -> Any:
    """Return psutil's memory figures for this process, or None."""
    if psutil := _optional("psutil"):
        with suppress(psutil.Error, OSError):
            return _process(os.getpid()).memory_info()
    return None


def peak_bytes() -> int:
    """Return the peak resident memory of this process, or 0 if it is unknown."""
    if resource := _optional("resource"):
        peak: int = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
        return peak if sys.platform == "darwin" else peak * 1024
    info = _memory_info()
    return int(getattr(info, "peak_wset", info.rss)) if info else 0


def resident_bytes() -> int:
    """Return the resident memory of this process or, if that is unknown, the growth of its peak."""
    info = _memory_info()
    return int(info.rss) if info else max(0, peak_bytes() - _initial_peak())


@cache
def _initial_peak() -> int:
    # Linux hands a parent's peak on to the programs that it starts.
    return peak_bytes()


def usable_memory() -> int:
    """Return how many bytes this process may keep resident, given physical memory, cgroups and rlimits."""
    cgroups = (
        limit
        for directory in _cgroup_directories("memory")
        for name in ("memory.max", "memory.high", "memory.limit_in_bytes")
        for limit in _read_integers(directory / name)
    )
    return min([_physical_memory("total"), *cgroups, *_rlimits()])


def available_memory() -> int:
    """Return how many more bytes the machine can provide without swapping."""
    return _physical_memory("available")


def _physical_memory(field: str) -> int:
    if psutil := _optional("psutil"):
        with suppress(OSError):
            return int(getattr(psutil.virtual_memory(), field))
    return ASSUMED_MEMORY


def _rlimits() -> Iterator[int]:
    """Yield each memory rlimit, less the address space that counts against it without being resident."""
    if resource := _optional("resource"):
        for name, field in (("RLIMIT_AS", "vms"), ("RLIMIT_DATA", "data")):
            if not hasattr(resource, name):
                continue
            limit, _ = resource.getrlimit(getattr(resource, name))
            if limit != resource.RLIM_INFINITY:
                reserved = max(0, getattr(_memory_info(), field, 0) - resident_bytes())
                yield limit - reserved if reserved < limit else limit


def is_idle_poller(owner: object) -> bool:
    """Return whether ``owner.poll()`` only creates a polling object, or polls one that has no events."""
    if not hasattr(select, "poll"):
        return False
    return owner is select or (isinstance(owner, type(select.poll())) and not owner.poll(0))


def cpu_count() -> int:
    """Return how many processors this process may use, given its affinity and cgroup quotas."""
    counts = [len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1]
    for directory in _cgroup_directories("cpu"):
        names = ("cpu.max", "cpu.cfs_quota_us", "cpu.cfs_period_us")
        match [number for name in names for number in _read_integers(directory / name)]:
            case [quota, period] if quota and period:
                counts.append(ceil(quota / period))
    return min(counts)


def _cgroup_directories(controller: str) -> Iterator[Path]:
    """Yield the directories of this process's cgroups (v1 and v2) and of their visible ancestors."""
    groups = {}
    for line in _read(PROC / "cgroup").splitlines():
        _, controllers, path = line.split(":", 2)
        if not controllers or controller in controllers.split(","):
            groups["cgroup" if controllers else "cgroup2"] = PurePosixPath(path)
    for line in _read(PROC / "mountinfo").splitlines():
        mount, _, filesystem = line.partition(" - ")
        kind, *options = filesystem.replace(",", " ").split(" ")
        if kind in groups and (kind == "cgroup2" or controller in options):
            root, mount_point = mount.split()[3:5]
            group = groups[kind].relative_to(root) if groups[kind].is_relative_to(root) else PurePosixPath()
            yield from (Path(mount_point, ancestor) for ancestor in (group, *group.parents))


def _read(path: Path) -> str:
    try:
        return path.read_text(encoding="utf-8", errors="replace")
    except OSError:
        return ""


def _read_integers(path: Path) -> list[int]:
    """Return the numbers in a cgroup file, without ``max`` and ``-1``, which mean no limit."""
    return [int(word) for word in _read(path).split() if word.isdecimal()]


def memory_directory() -> Path | None:
    """Return a directory for temporary files that is kept in memory and has room, if there is one."""
    path = Path("/dev/shm")  # noqa: S108  # the caller creates a private directory in it
    with suppress(OSError):
        if not WINDOWS and os.access(path, os.W_OK) and shutil.disk_usage(path).free >= 2**30:
            return path
    return None


def is_device(path: Path) -> bool:
    """Return whether a path names the null device or a standard stream."""
    return path.as_posix() in {"/dev/null", "/dev/stdout", "/dev/stderr"} or path.name == os.devnull


def sync_directory(path: Path) -> None:
    """Flush the entries of a directory to disk. Does nothing where that is impossible, as on Windows."""
    with suppress(OSError):
        descriptor = os.open(path, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


def _on_wakeup(*_: object) -> None:
    """Do nothing: entering any Python function delivers the pending exception."""


def _install_wakeup() -> None:
    """Handle SIGURG, which is ignored by default, unless the application uses it."""
    if hasattr(signal, "SIGURG") and signal.getsignal(signal.SIGURG) is signal.SIG_DFL:
        with suppress(ValueError):  # not the main interpreter
            signal.signal(signal.SIGURG, _on_wakeup)


def _wake(thread: int) -> None:
    """End a blocking system call, such as a sleep, in the main thread of a Unix process."""
    is_main = thread == threading.main_thread().ident
    if is_main and hasattr(signal, "SIGURG") and signal.getsignal(signal.SIGURG) is _on_wakeup:
        signal.pthread_kill(thread, signal.SIGURG)


class _Watchdog:
    """A daemon thread that raises exceptions in other threads. It exits when it has nothing to guard."""

    def __init__(self) -> None:
        self.guards: dict[object, tuple[int, Callable[[], bool], type[BaseException]]] = {}
        self.running = threading.Lock()
        self._has_seen_main_thread = False

    def start(self) -> None:
        if not self._has_seen_main_thread and threading.get_ident() == threading.main_thread().ident:
            self._has_seen_main_thread = True
            _install_wakeup()
        if self.running.acquire(blocking=False):
            try:
                _optional("ctypes")  # an import is slow in a thread that competes with a busy one
                threading.Thread(target=self._run, name="seatrial-watchdog", daemon=True).start()
            except RuntimeError:  # no thread can be started: the call runs unguarded
                self.running.release()

    def reset_after_fork(self) -> None:
        self.guards.clear()
        self.running = threading.Lock()

    def _run(self) -> None:
        try:
            sleep(POLL_SECONDS)
            while self.guards:
                with suppress(MemoryError):
                    self._poll()
                sleep(POLL_SECONDS)
        finally:
            self.running.release()
        if self.guards:  # registered while this thread was exiting
            self.start()

    def _poll(self) -> None:
        for key, (thread, condition, exception) in self.guards.copy().items():
            if condition() and (ctypes := _optional("ctypes")):
                interrupt = ctypes.pythonapi.PyThreadState_SetAsyncExc
                target, raised = ctypes.c_ulong(thread), ctypes.py_object(exception)
                if key in self.guards:  # CPython cannot switch threads between this test and the call
                    interrupt(target, raised)
                    _wake(thread)
                    return


_watchdog = _Watchdog()
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_watchdog.reset_after_fork)


def call_with_watchdog(
    function: Callable[[], T], condition: Callable[[], bool], exception: type[BaseException]
) -> T:
    """Call `function`, and raise `exception` inside it whenever `condition` returns true.

    Another thread evaluates `condition` every `POLL_SECONDS`, so a short call costs only a dictionary entry.
    Calls may be nested and made from any thread. The exception arrives between two bytecode instructions: a
    call into C finishes first, except for a blocking system call in the main thread on Unix.

    This is not a context manager, because the exception could arrive in ``__exit__`` before it disarms.
    """
    key, guards = object(), _watchdog.guards
    try:
        guards[key] = threading.get_ident(), condition, exception
        _watchdog.start()
        return function()
    finally:
        guards.pop(key, None)


def affordable_forks() -> int:
    """Return how many `ForkedChild` objects fit in memory even if each copies all pages; 0 except on Linux.

    Windows has no fork, and the system libraries of macOS do not survive one. An application that handles
    SIGCHLD might reap a child, whose id could then be reused before `ForkedChild.close` kills it.
    """
    if sys.platform != "linux" or not hasattr(os, "fork"):
        return 0
    if signal.getsignal(signal.SIGCHLD) is not signal.SIG_DFL:
        return 0
    resident = max(1, resident_bytes())
    return max(0, min(available_memory(), usable_memory() - resident) // resident)


class ForkedChild:
    """A forked child process that runs a function and sends byte messages to its parent, without blocking.

    The child has no output, runs no exit handlers and ignores Ctrl-C. It is killed by `close`, or when the
    thread that started it ends. If it cannot be started, or fails, it just sends nothing more.
    """

    _HEADER = 8
    _PR_SET_PDEATHSIG = 1

    def __init__(self) -> None:
        self._parent, self._offset = os.getpid(), 0
        self._pids: list[int] = []
        self._files: list[int] = []

    def start(self, function: Callable[[Callable[[bytes], None]], object]) -> None:
        """Fork, and call ``function(send)`` in the child. ``send(data)`` passes a message to the parent."""
        ctypes = _optional("ctypes")
        try:
            # Python 3.12 warns that a child may inherit a held lock. Nobody waits for this one.
            with suppress(OSError, RuntimeError), warnings.catch_warnings():
                warnings.filterwarnings("ignore", ".*multi-threaded", DeprecationWarning)
                prctl = ctypes and ctypes.CDLL(None).prctl
                with TemporaryFile() as file:  # conda's Python has no os.memfd_create
                    self._files.append(os.dup(file.fileno()))
                self._pids.extend(starmap(os.fork, [()]))  # in C, so that no interruption can lose the id
            if self._pids == [0]:
                signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())
                if prctl:
                    prctl(self._PR_SET_PDEATHSIG, ctypes.c_ulong(signal.SIGKILL))
                for descriptor in {1, 2} - {*self._files}:
                    os.dup2(os.open(os.devnull, os.O_WRONLY), descriptor)
                if os.getppid() == self._parent:
                    function(self._send)
        finally:
            if self._pids == [0]:
                os._exit(0)

    def _send(self, message: bytes) -> None:
        with open(self._files[0], "wb", closefd=False) as file:
            file.write(len(message).to_bytes(self._HEADER) + message)

    def receive(self) -> Iterator[bytes]:
        """Yield the new messages that have arrived completely."""
        for file in self._files:
            while len(header := os.pread(file, self._HEADER, self._offset)) == self._HEADER:
                message = os.pread(file, size := int.from_bytes(header), self._offset + self._HEADER)
                if len(message) < size:
                    return
                self._offset += self._HEADER + size
                yield message

    def is_running(self) -> bool:
        """Return whether the child may still send a message."""
        flags = os.WEXITED | os.WNOHANG | os.WNOWAIT
        return any(os.waitid(os.P_PID, pid, flags) is None for pid in self._pids)

    def close(self) -> None:
        """Kill the child, and release its resources."""
        if os.getpid() != self._parent:
            return
        while self._pids:
            with suppress(ProcessLookupError, ChildProcessError):
                os.kill(self._pids[0], signal.SIGKILL)
                os.waitpid(self._pids.pop(), 0)
            self._pids.clear()
        while self._files:
            os.close(self._files.pop())

    __del__ = close  # the watchdog may interrupt a ``finally`` block
