"""A machine: the address, clock, ports and disk that outlive the program that runs on it."""

from pathlib import Path
from shutil import copytree
from typing import TYPE_CHECKING

from seatrial.aio.kernel.current import current
from seatrial.aio.kernel.loop import HostLoop

if TYPE_CHECKING:
    from seatrial.aio.kernel.network import Network
    from seatrial.aio.kernel.sockets import Socket

UPTIME = 100_000.0
"""The monotonic clock at the start of a run. Programs often use 0 to mean "long ago"."""

EPHEMERAL_PORTS = range(32768, 61000)


class Machine:
    """A simulated computer. Its monotonic clock reads ``world.now * rate + offset``.

    Attributes:
        skew: The seconds by which its wall clock has been set wrong.
        loop: The event loop of its program, or of the one that ran last.
        earlier: The loops of crashed programs. Releasing one would run its ``finally`` blocks.
        ports: The sockets that are bound to each socket type and port.
        is_silent: Whether it is switched off, so that it does not even refuse connections.
    """

    def __init__(self, network: "Network", name: str, address: str, directory: Path) -> None:
        self.network, self.world, self.name, self.address = network, network.world, name, address
        self.rate, self.offset, self.skew, self.is_silent = 1.0, UPTIME, 0.0, False
        self.directory = directory
        self.loop: HostLoop | None = None
        self.earlier: list[HostLoop] = []
        self.ports: dict[tuple[int, int], list[Socket]] = {}
        self._next_port, self._has_disk = 0, False

    @property
    def is_up(self) -> bool:
        """Whether a program is running."""
        return self.loop is not None and self.loop.is_alive

    def disk(self) -> Path:
        """Return the directory for its files. It is created on first use, which few programs need."""
        if not self._has_disk:
            self._has_disk = True
            self.directory.mkdir(parents=True)
        return self.directory

    def start(self) -> HostLoop:
        """Give the machine a new event loop."""
        if self.loop is not None:
            self.earlier.append(self.loop)
        self.is_silent = False
        self.loop = HostLoop(self, f"{self.name}/{len(self.earlier)}")
        return self.loop

    def crash(self, *, is_silent: bool) -> None:
        """Kill the program. Unless the machine goes silent, it closes the program's connections."""
        assert self.loop is not None
        self.is_silent = is_silent
        self.loop.abandon()
        for sock in [*self.loop.process.sockets.values()]:
            sock.vanish() if is_silent else sock.close()
        if self._has_disk:
            # The dead program still has files open. It must not flush into them later, or keep its locks.
            program, current.loop = current.loop, None
            old = self.directory.rename(self.directory.with_name(f"{self.name}~{len(self.earlier)}"))
            copytree(old, self.directory, symlinks=True)
            current.loop = program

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
