"""The state of a running program, apart from its event loop."""

from asyncio import Handle, Task
from collections import deque
from contextvars import Context
from socket import SocketKind
from typing import Any, ClassVar, Protocol

from seatrial.aio.kernel.world import Loop, World

FIRST_DESCRIPTOR = 2**30
"""Above any real file descriptor, so that passing one to the operating system fails."""

FIRST_PID = 5_000_000
"""Above any real process id."""

Variables = dict[str, str | None]
"""Values of environment variables. None stands for one that is not set."""


class Endpoint(Protocol):
    """The part of a socket's interface that a machine and an event loop use."""

    type: ClassVar[SocketKind]
    descriptor: int
    remote: tuple[str, int] | None
    reader: Handle | None
    writer: Handle | None

    def is_readable(self) -> bool: ...

    def is_writable(self) -> bool: ...

    def is_shared(self) -> bool: ...

    def listens_on(self, host: str) -> bool: ...

    def close(self) -> None: ...

    def release(self) -> None: ...

    def vanish(self) -> None: ...


class Process:
    """One life of a program, from its start until it crashes or the run ends.

    Attributes:
        random: The program's state of the `random` module.
        entropy: The source of ``os.urandom``, and of the seeds of other generators.
        scheduling: The simulator's randomness for this program.
        sockets: The open sockets, by descriptor.
        changed: The sockets that may be ready.
        last_reading: The last time that the program read from a clock.
        iteration_seconds: How long its last iteration took, or 0 if it is idle.
        main: The task that boots the program, and may go on to run it.
        context: The context variables of that task.
        app: The value of ``host.app``.
        is_interrupted: Whether it has crashed inside a callback or job.
        has_waited_for_disk: Whether the timeline already says that its disk is slow.
        cwd: The working directory, if the program has changed it.
        environment: The environment variables that the program has changed.
        pools: The thread pools that it has used, with the queue of jobs of each that has one worker.
        remains: Objects to keep after a crash, because releasing them could run the program's finalizers.
    """

    def __init__(self, world: World[Loop], name: str) -> None:
        self.random = world.random(name)
        self.entropy = world.random(f"{name}/entropy")
        self.scheduling = world.random(f"{name}/scheduling")
        self.pid = FIRST_PID + self.scheduling.randrange(1_000_000)
        self.sockets: dict[int, Endpoint] = {}
        self.changed: dict[Endpoint, None] = {}
        self.last_descriptor = FIRST_DESCRIPTOR
        self.last_reading = self.paused_until = 0.0
        self.iteration_seconds = 0.0
        self.main: Task[None] | None = None
        self.context = Context()
        self.app: Any = None
        self.is_booted = False
        self.is_interrupted = False
        self.has_waited_for_disk = False
        self.cwd: str | None = None
        self.environment: Variables = {}
        self.pools: dict[object, deque[Any] | None] = {}
        self.remains: list[object] = []
