"""A machine: the address, clock, ports and disk that outlive the program that runs on it."""

from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path
from random import Random
from socket import SOCK_STREAM
from typing import Generic, Protocol, TypeVar

from seatrial.aio.kernel.current import as_no_host
from seatrial.aio.kernel.durability import Change, Inode, lose_unsynced
from seatrial.aio.kernel.process import Endpoint, Process
from seatrial.aio.kernel.storage import Storage
from seatrial.aio.kernel.world import World

UPTIME = 100_000.0
"""The monotonic clock at the start of a run. Programs often use 0 to mean "long ago"."""

EPOCH = datetime(2026, 1, 1, tzinfo=UTC).timestamp() - UPTIME
"""The wall clock minus the monotonic clock. Every run starts at the same moment."""

JOB_SECONDS = 0.002
"""The longest wait for a job of an executor, on a fast disk."""

EPHEMERAL_PORTS = range(32768, 61000)


class Program(Protocol):
    """The part of an event loop's interface that its machine uses."""

    process: Process
    is_alive: bool

    def wake(self) -> None: ...

    def abandon(self) -> None: ...


Loop = TypeVar("Loop", bound=Program)


class Machine(Generic[Loop]):
    """A simulated computer. Its monotonic clock reads ``world.now * rate + offset``.

    Attributes:
        skew: The error of its wall clock, in seconds.
        loop: The event loop of its program, or of the one that ran last.
        earlier: The loops of crashed programs. They are kept, because releasing one would run its ``finally``
            blocks.
        ports: The sockets that are bound to each socket type and port.
        is_silent: Whether it is switched off, so that it does not even refuse connections.
        storage: The files of the run, which all its machines share.
        changes: Its changes to directories since it started, if it `can_lose_power`.
        keeps_page_cache: Whether unsynced changes stay unsynced when only its program crashes.
        job_seconds: The longest delay before a job of an executor runs, and again before its result arrives.
        on_write: Called before its program changes a file or writes to a socket, if a crash is waiting for
            that.
    """

    def __init__(self, world: World[Loop], name: str, address: str, directory: Path) -> None:
        self.world = world
        self.name = name
        self.address = address
        self.rate = 1.0
        self.offset = UPTIME
        self.skew = 0.0
        self.is_silent = False
        self.directory = directory
        self.loop: Loop | None = None
        self.earlier: list[Loop] = []
        self.ports: dict[tuple[int, int], list[Endpoint]] = {}
        self._next_port = 0
        self._has_disk = False
        self._surviving: Inode | None = None
        self.storage = Storage()
        self.changes: list[Change] = []
        self.can_lose_power = False
        self.keeps_page_cache = False
        self.has_spared_native_files = False
        self.job_seconds = JOB_SECONDS
        self.has_exact_timers = False
        self.on_write: Callable[[str], None] | None = None

    @property
    def is_up(self) -> bool:
        """Whether a program is running."""
        return self.loop is not None and self.loop.is_alive

    @property
    def is_booted(self) -> bool:
        """Whether a program is running, and has finished starting."""
        return self.loop is not None and self.loop.is_alive and self.loop.process.is_booted

    def disk(self) -> Path:
        """Return the directory for its files. It is created on first use, because few programs need it."""
        if not self._has_disk:
            self._has_disk = True
            with as_no_host():
                self.directory.mkdir(parents=True)
                self.storage.add(self.directory.stat(), self.timestamp())
        return self.directory

    def timestamp(self) -> int:
        """Return its wall clock in nanoseconds, without counting as a reading by the program."""
        now = self.world.now * self.rate + self.offset
        if self.loop is not None:
            now = max(now, self.loop.process.last_reading)
        return round((EPOCH + self.skew + now) * 1e6) * 1000

    def sync(self) -> None:
        """Make everything on its disk durable."""
        self.changes.clear()
        if self._has_disk and self.can_lose_power:
            self.storage.read_tree(self.directory, self.timestamp()).sync_tree()

    def start(self, loop: Loop) -> None:
        """Give the machine a new event loop."""
        if self.loop is not None:
            self.earlier.append(self.loop)
        self.is_silent = False
        self.loop = loop

    def crash(self, *, is_silent: bool, is_running: bool = False, power: Random | None = None) -> None:
        """Kill the program.

        Args:
            is_silent: Whether the machine stops too. Otherwise, it closes the program's connections.
            is_running: Whether the program is inside a callback. Data that it has sent then still arrives.
                Call `restore_disk` once its stack has unwound, since native code can change files until then.
            power: For a power failure, the generator that chooses which unsynced changes are lost.
        """
        assert self.loop is not None
        self.is_silent = is_silent
        self.on_write = None
        self.loop.abandon()
        sockets = self.loop.process.sockets.values()
        # Peers learn of a crash only from the TCP connections that the machine closes.
        if is_silent or not any(sock.type == SOCK_STREAM and sock.remote for sock in sockets):
            self.world.last_silent_loss = self.world.now
        for sock in [*self.loop.process.sockets.values()]:
            if not is_silent:
                sock.close()
            elif is_running:
                sock.release()
            else:
                sock.vanish()
        self._read_surviving(power, is_durable=is_silent or not self.keeps_page_cache)
        if not is_running:
            self.restore_disk()

    def _read_surviving(self, power: Random | None, *, is_durable: bool) -> None:
        if self._has_disk:
            with as_no_host():
                root = self.storage.read_tree(self.directory, self.timestamp())
                if power is not None:
                    self.has_spared_native_files |= root.has_native_data()
                    for loss in dict.fromkeys(lose_unsynced(root, self.changes, power)):
                        self.world.note("fault", self.name, f"not synced, and lost: the {loss}")
            if is_durable:
                root.sync_tree()
            self._surviving = root
        if is_durable:
            self.changes.clear()

    def restore_disk(self) -> None:
        """Replace its files by those that survived the crash."""
        if self._surviving is not None:
            old = self.directory.with_name(f"{self.name}~{len(self.earlier)}")
            with as_no_host():
                self.storage.replace_tree(self.directory, self._surviving, old)
            self._surviving = None

    def set_clock_rate(self, rate: float) -> None:
        """Change the speed of the clocks, without a jump."""
        self.offset += self.world.now * (self.rate - rate)
        self.rate = rate
        if self.loop is not None:
            self.loop.wake()  # its timers are now due at other times

    def free_port(self, kind: int) -> int:
        """Return the next ephemeral port that no socket of this type is bound to."""
        while True:
            port = EPHEMERAL_PORTS[self._next_port % len(EPHEMERAL_PORTS)]
            self._next_port += 1
            if (kind, port) not in self.ports:
                return port
