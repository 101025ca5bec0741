"""asyncio's own selector event loop, driven by virtual time and polling simulated sockets.

A real loop blocks in ``select`` until a socket or a timer is ready. Here, all hosts share one thread, so no
loop may block. `HostLoop.run` iterates while callbacks are ready, schedules an alarm in the `World` for its
next timer, and returns. An arriving message or that alarm makes it run again.

Each iteration takes a little virtual time, and a busy loop stops as soon as another event is due. A task that
spins on ``asyncio.sleep(0)`` therefore cannot starve the other hosts.

This module uses private attributes of `BaseEventLoop`. The differential tests compare it with an unmodified
loop on each supported version of Python.
"""

import asyncio
from asyncio import BaseEventLoop, Future, Handle, TimerHandle
from asyncio.selector_events import BaseSelectorEventLoop
from collections import deque
from collections.abc import Callable, Coroutine
from contextvars import Context
from functools import partialmethod
from heapq import heappop, heappush
from math import inf
from socket import AF_INET, AF_UNSPEC, IPPROTO_TCP, IPPROTO_UDP, SOCK_STREAM
from threading import get_ident
from types import SimpleNamespace
from typing import Any, Literal, NoReturn, TypeVar, cast
from weakref import ref

from seatrial.aio.kernel.current import ThreadState, refuse, this_thread
from seatrial.aio.kernel.executor import submit
from seatrial.aio.kernel.machine import Machine
from seatrial.aio.kernel.network import Network
from seatrial.aio.kernel.process import Endpoint, Process
from seatrial.aio.kernel.waits import call_site
from seatrial.aio.kernel.world import World

T = TypeVar("T")

ITERATION, MAX_ITERATION = 5e-6, 1e-3
"""The virtual seconds that an iteration takes. They grow while a loop stays busy, to make polling cheap."""

TICK = 1e-6
"""The least difference between two readings of a clock, so that no measured duration is zero."""

current = cast("ThreadState[HostLoop]", this_thread)  # only a HostLoop enters itself there
"""``current.loop`` is the event loop of the host that this thread is running, or None."""

_IPV4 = frozenset({AF_UNSPEC, AF_INET})

TLS = "uses TLS, which is not simulated", "configure plain TCP for the test"


class Task(asyncio.Task[Any]):
    """A task whose hash does not depend on its address, so that sets of tasks have a reproducible order."""

    __slots__ = ("seeded_hash",)
    seeded_hash: int

    def __hash__(self) -> int:
        return self.seeded_hash

    def exception(self) -> BaseException | None:
        error = super().exception()
        loop = current.loop
        if error is not None and loop is not None and asyncio.current_task(loop) is None:
            loop.world.on_retrieved(self)
        return error


class _Future(asyncio.Future[Any]):
    """A future whose hash does not depend on its address."""

    _hash: int | None = None

    def __hash__(self) -> int:
        if self._hash is None:
            self._hash = cast("HostLoop", self.get_loop()).process.scheduling.getrandbits(30)
        return self._hash


class HostLoop(BaseSelectorEventLoop):
    """The event loop of one program, from its start until it crashes or the run ends.

    Keep further state in `process`. With 30 attributes or more, of which asyncio has 22, CPython takes a slow
    path for every method call on the loop.
    """

    # These are not in asyncio's type stubs.
    _ready: deque[Handle]
    _scheduled: list[TimerHandle]
    _timer_cancelled_count: int
    _closed: bool
    _task_factory: object
    _default_executor: object
    _transports: dict[int, Any]
    _run_once: Callable[[], None]

    def __init__(self, network: Network["HostLoop"], name: str) -> None:
        """Start a program on the machine with this name."""
        # `run` polls the sockets just before each iteration, so the selector can be any cheap function.
        super().__init__(SimpleNamespace(select=bool))  # type: ignore[arg-type]
        self.network = network
        self.machine: Machine[HostLoop] = network.machines[name]
        self.world: World[HostLoop] = network.world
        self.is_alive = True
        self.machine.start(self)
        self.process: Process = Process(self.world, f"{name}/{len(self.machine.earlier)}")
        self._alarm = inf
        self._busy_until = 0.0
        self._transports = {}
        self._thread_id = get_ident()
        self._debug = False
        self._clock_resolution = 1e-9
        self.world.loops.append(self)

    # Running

    def time(self) -> float:
        """Return the machine's monotonic clock.

        With exact timers, this is later than the program's last reading through the `time` module, which can
        run slightly ahead of virtual time.
        """
        machine = self.machine
        now = self.world.now * machine.rate + machine.offset
        earliest = self.process.last_reading + TICK
        return earliest if earliest > now and machine.has_exact_timers else now

    def enter(self, *, has_loop: bool = True) -> None:
        """Make this the running program, and call the `World.on_switch` hooks.

        If `has_loop` is false, the code runs as in a worker thread, where asyncio has no running loop.
        """
        current.loop = self
        self.world.running = self.machine.name
        asyncio._set_running_loop(self if has_loop else None)  # documented for event loops
        for switch in self.world.on_switch:
            switch(self)

    def call_as_host(self, function: Callable[[], T]) -> T:
        """Call a function as this program, and then switch back to the caller's program, if any."""
        previous = current.loop
        running = asyncio._get_running_loop()
        self.enter()
        try:
            return function()
        finally:
            if isinstance(running, HostLoop):
                running.enter()
            elif previous is not None:  # a worker thread
                previous.enter(has_loop=False)
            current.loop = previous
            if self._ready or self._scheduled:
                self.wake()

    def call_soon(self, callback: Any, *args: Any, context: Context | None = None) -> Handle:  # type: ignore[override]
        """Queue a callback, without the checks of debug mode."""
        handle = Handle(callback, args, self, context)
        self._ready.append(handle)
        return handle

    def call_at(self, when: float, callback: Any, *args: Any, context: Context | None = None) -> TimerHandle:  # type: ignore[override]
        """Set a timer, without the checks of debug mode."""
        if when is None or self._closed:
            return super().call_at(when, callback, *args, context=context)  # it raises
        timer: Any = TimerHandle(when, callback, args, self, context)
        timer._scheduled = True
        heappush(self._scheduled, timer)
        return timer  # type: ignore[no-any-return]

    def timer_delays(self) -> list[float]:
        """Return the seconds until each pending timer is due."""
        return [timer.when() - self.time() for timer in self._scheduled if not timer.cancelled()]

    def wake(self) -> None:
        """Schedule this loop to run after the current event, or when its pause ends."""
        self._set_alarm(max(self.world.now, self._busy_until))

    def pause_until(self, time: float) -> None:
        """Run none of this program's code before `time`. The machine still receives data."""
        self._busy_until = max(self._busy_until, time)
        self.process.paused_until = max(self.process.paused_until, time)

    def abandon(self) -> None:
        """Mark the program as crashed, so that this loop never runs again."""
        self.is_alive = False
        self._busy_until = inf
        self._alarm = inf
        self.world.loops.remove(self)
        # Closing a socket drops its callbacks, and releasing those could run the program's finalizers.
        self.process.remains += [(sock.reader, sock.writer) for sock in self.process.sockets.values()]

    def require_alive(self) -> None:
        """Raise SystemExit if the program has crashed or exited.

        This stops code that still runs, such as a ``finally`` block, before it has an effect.
        """
        if not self.is_alive:
            raise SystemExit

    def crash_point(self, action: str) -> None:
        """Mark a point at which a fault that waits for a write may crash the program.

        `action` describes the write for the timeline. This raises SystemExit if the program is dead.
        """
        if self.machine.on_write is not None:
            self.machine.on_write(action)
        self.require_alive()

    def begin_system_call(self) -> None:
        """Like `require_alive`, but a dead program's attempt is first reported to `Machine.on_write`."""
        if not self.is_alive:
            self.crash_point("a system call")

    def run(self) -> None:  # noqa: C901, PLR0912  # the hot loop, written without calls
        """Iterate until the loop is idle or another event is due. Call this only from a `World` event."""
        world = self.world
        ready = self._ready
        machine = self.machine
        process = self.process
        if world.now < self._busy_until:
            self._set_alarm(self._busy_until)
            return
        has_run = False
        duration = process.iteration_seconds
        events = world.events
        while True:
            if process.changed:
                self._poll()
            if not ready:
                timers: list[Any] = self._scheduled
                while timers and timers[0]._cancelled:  # as the next iteration would
                    self._timer_cancelled_count -= 1
                    heappop(timers)._scheduled = False
                due = (timers[0]._when - machine.offset) / machine.rate if timers else inf
                if due > world.now:
                    duration = 0.0
                    break
            if not has_run:
                has_run = True
                self.enter()
            try:
                self._run_once()
            except SystemExit as error:
                world.on_exit(self, error)
            world.iterations += 1
            if world.after_iteration is not None:
                world.after_iteration()
            if duration < MAX_ITERATION:
                duration += ITERATION
            due = world.now + duration
            if due >= events[0][0] or world.is_stopped or not self.is_alive:
                due = self._busy_until = max(self._busy_until, due)
                break
            world.now = due
        process.iteration_seconds = duration
        self._set_alarm(due)
        if has_run:
            current.loop = None
            for other in world.loops:  # a test may call one host's objects from another host
                if other._ready and other is not self:
                    other.wake()

    def _set_alarm(self, time: float) -> None:
        if time < self._alarm:
            self._alarm = time
            self.world.at(time, self._on_alarm, time)

    def _on_alarm(self, time: float) -> None:
        # An event cannot be cancelled, so an alarm that an earlier one has replaced is ignored here.
        if time == self._alarm:
            self._alarm = inf
            self.run()

    # Sockets

    def forget(self, descriptor: int) -> None:
        """Release a socket that has been closed."""
        self.process.sockets.pop(descriptor, None)
        if self.is_alive:
            self._transports.pop(descriptor, None)

    def _poll(self) -> None:
        """Queue the callbacks of the sockets that are ready. Like ``select``, this is level-triggered."""
        candidates = self.process.changed
        self.process.changed = {}
        for sock in candidates:
            if sock.reader is not None and sock.is_readable():
                self._ready.append(sock.reader)
                self.process.changed[sock] = None
            if sock.writer is not None and sock.is_writable():
                self._ready.append(sock.writer)
                self.process.changed[sock] = None

    async def _ensure_resolved(self, address: Any, **options: Any) -> Any:
        """Skip the parsing of an address that is known to be numeric."""
        if (
            address[0] in self.network.by_address
            and type(address[1]) is int
            and options.get("family", 0) in _IPV4
        ):
            kind = options.get("type", SOCK_STREAM)
            return [(AF_INET, kind, IPPROTO_TCP if kind == SOCK_STREAM else IPPROTO_UDP, "", address[:2])]
        return await super()._ensure_resolved(address, **options)  # type: ignore[misc]

    def _find(self, descriptor: Any) -> Endpoint | None:
        return self.process.sockets.get(descriptor if isinstance(descriptor, int) else descriptor.fileno())

    def socket_of(self, descriptor: Any) -> Endpoint:
        """Return the socket for a descriptor, or for an object that has one."""
        sock = self._find(descriptor)
        if sock is None:
            refuse(
                "watches a file descriptor that is not one of its simulated sockets",
                "use asyncio's streams, or replace the library that owns it with a fake",
            )
        return sock

    def _watch(
        self,
        role: Literal["reader", "writer"],
        descriptor: Any,
        callback: Callable[..., object],
        *arguments: Any,
        context: Context | None = None,
    ) -> Handle:
        sock = self.socket_of(descriptor)
        self._unwatch(role, descriptor)
        is_ready = sock.is_readable() if role == "reader" else sock.is_writable()
        if is_ready:
            self.process.changed[sock] = None
        handle = Handle(callback, arguments, self, context)
        setattr(sock, role, handle)
        return handle

    def _unwatch(self, role: Literal["reader", "writer"], descriptor: Any) -> bool:
        sock = self._find(descriptor)
        if sock is None or (handle := getattr(sock, role)) is None:
            return False
        handle.cancel()
        setattr(sock, role, None)
        return True

    _add_reader = partialmethod(_watch, "reader")
    _add_writer = partialmethod(_watch, "writer")
    _remove_reader = partialmethod(_unwatch, "reader")
    _remove_writer = partialmethod(_unwatch, "writer")

    def _do_nothing(self, *_: object) -> None:
        pass

    def _process_events(self, _events: object) -> None:
        pass

    # There is no other thread to wake the loop, no signal is ever sent, and an abandoned loop is not closed.
    _make_self_pipe = _write_to_self = __del__ = _do_nothing
    add_signal_handler = remove_signal_handler = _do_nothing  # type: ignore[assignment]

    # The base class makes sendfile fall back to ordinary writes.
    _sendfile_native = BaseEventLoop._sendfile_native  # type: ignore[attr-defined]

    # Tasks and threads

    def create_task(self, coro: Any, **options: Any) -> "asyncio.Task[Any]":
        """Create a task with a seeded hash."""
        if self._task_factory is None:
            task = self._new_task(coro, options)
        else:
            task = super().create_task(coro, **options)
        is_helper = getattr(coro, "cr_code", None) is asyncio.Lock.acquire.__code__
        if is_helper and (caller := asyncio.current_task(self)):
            self.world.waits.callers[ref(task)] = ref(caller), call_site()
        self.world.on_task(self, task)
        return task

    def spawn(self, coroutine: Coroutine[Any, Any, T], context: Context | None = None) -> "asyncio.Task[T]":
        """Start a task on behalf of the simulator.

        This bypasses the program's task factory, which might run the task at once. By default, the task
        inherits the context variables of the task that boots the program.
        """
        self.wake()
        return self._new_task(
            coroutine, {"context": self.process.context.copy() if context is None else context}
        )

    def _new_task(self, coro: Any, options: dict[str, Any]) -> "asyncio.Task[Any]":
        task = Task.__new__(Task)
        task.seeded_hash = self.process.scheduling.getrandbits(30)  # the constructor already needs it
        Task.__init__(task, coro, loop=self, **options)
        return task

    def run_in_executor(  # type: ignore[override]
        self, executor: object, func: Callable[..., Any], *args: Any
    ) -> Future[Any]:
        """Run a function as a simulated job after a random delay, and return a future for its result."""
        future = _Future(loop=self)
        submit(self, executor or self._default_executor, (future, func, args))
        return future

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        """Report an uncaught exception to the test, and to the program's own handler if it has one."""
        self.world.on_error(self, context)
        if self.get_exception_handler() is not None and not self.is_closed():
            super().call_exception_handler(context)

    def stop(self) -> None:
        """End the program after this iteration, as the return from ``run_forever`` would."""
        self.call_soon(_exit)

    def set_debug(self, enabled: bool) -> None:  # noqa: FBT001  # asyncio's signature
        """Stay out of debug mode, whose log lines would differ between runs."""

    get_debug = staticmethod(bool)  # always False, and cheaper than a method for every handle and future

    # Refusals

    def create_connection(self, *args: Any, **options: Any) -> Coroutine[Any, Any, Any]:
        """Open a connection, unless it uses TLS."""
        if options.get("ssl"):
            refuse(*TLS)
        return super().create_connection(*args, **options)

    def create_server(self, *args: Any, **options: Any) -> Coroutine[Any, Any, Any]:
        """Start a server, unless it uses TLS."""
        if options.get("ssl"):
            refuse(*TLS)
        return super().create_server(*args, **options)

    def _refuse_nesting(self, *_: object) -> NoReturn:
        refuse("runs the event loop, which is already running", "await the coroutine in boot instead")

    def _refuse_process(self, *_: object, **__: object) -> NoReturn:
        refuse("starts a subprocess or uses a pipe", "replace that part with a fake for the test")

    def _refuse_unix_socket(self, *_: object, **__: object) -> NoReturn:
        refuse("uses a Unix socket, which is not simulated", "configure TCP for the test")

    run_forever = run_until_complete = _refuse_nesting  # type: ignore[assignment]
    subprocess_exec = subprocess_shell = connect_read_pipe = connect_write_pipe = _refuse_process
    create_unix_connection = create_unix_server = _refuse_unix_socket

    # The end of a run

    def close_for_good(self) -> None:
        """Close the loop and its transports without running a callback."""
        self._closed = True
        for transport in self._transports.values():
            transport._sock = None  # or its finalizer would warn
            transport._closing = True


def _exit() -> NoReturn:
    raise SystemExit("the program stopped its event loop")
