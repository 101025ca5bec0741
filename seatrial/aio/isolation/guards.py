"""Refuse whatever would leave the simulation, or make it depend on the real machine."""

import asyncio
import gc
import os
import sys
from collections.abc import Callable
from contextlib import suppress
from functools import partial, reduce
from importlib import import_module
from types import ModuleType
from typing import Any, NamedTuple, NoReturn

from seatrial.aio.isolation.imports import imports
from seatrial.aio.isolation.patches import Patches, Replacement
from seatrial.aio.kernel.current import refuse
from seatrial.aio.kernel.loop import TLS, HostLoop

FAKE = "replace that part with a fake for the test"


class Guard(NamedTuple):
    """A group of functions and methods that a host must not call.

    Attributes:
        action: What a caller does, for the message of the refusal.
        remedy: What to do instead.
        targets: Strings of the form ``module:names``. The names are separated by spaces, and each is a
            function or ``Class.method``.
    """

    action: str
    remedy: str
    targets: tuple[str, ...]


GUARDS = (
    Guard(
        "starts a thread",
        f"use a task, loop.run_in_executor or asyncio.to_thread, which are simulated, or {FAKE}",
        ("threading:Thread.start", "_thread:start_new_thread start_new start_joinable_thread"),
    ),
    Guard(
        "waits for another thread, which would stop every host",
        f"use asyncio's locks, events and queues. A job of an executor cannot wait at all: {FAKE}",
        ("threading:Condition.wait",),
    ),
    Guard(
        "waits for a coroutine in a worker thread, whose job runs in one piece",
        "make the calling function async, and await the coroutine",
        ("anyio.from_thread:run",),
    ),
    Guard(
        "starts a subprocess or sends a signal",
        FAKE,
        (
            "subprocess:Popen.__init__",
            "_posixsubprocess:fork_exec",
            "os:fork forkpty system posix_spawn posix_spawnp execv execve startfile kill killpg",
            "multiprocessing.process:BaseProcess.start",
            "signal:raise_signal alarm setitimer",
        ),
    ),
    Guard(
        "uses a real socket",
        "create each socket in boot or in an operation, so that it is simulated",
        (
            "socket:socket.accept socket.bind socket.connect socket.connect_ex socket.listen socket.recv",
            "socket:socket.recv_into socket.recvfrom socket.send socket.sendall socket.sendmsg socket.sendto",
        ),
    ),
    Guard(
        "creates a pair of real sockets, or a selector",
        f"use asyncio's streams or transports, or {FAKE}",
        ("socket:socketpair", "selectors:DefaultSelector.__init__"),
    ),
    Guard(
        "creates an event loop of its own",
        "await the coroutine in boot instead: each host already has a loop",
        ("asyncio:run set_event_loop_policy BaseEventLoop.__init__",),
    ),
    Guard(*TLS, ("ssl:SSLContext.wrap_bio SSLContext.wrap_socket",)),
    Guard(
        "uses uvloop, whose sockets and timers are real",
        "leave it out in the test: each host already has a loop",
        ("uvloop:run install new_event_loop Loop.__init__",),
    ),
    Guard(
        "uses gRPC, whose threads and sockets are real",
        "use a transport that is written on asyncio, such as grpclib, or give the test a fake channel",
        (
            "grpc._channel:Channel.__init__",
            "grpc._server:_Server.__init__",
            "grpc.aio._channel:Channel.__init__",
            "grpc.aio._server:Server.__init__",
        ),
    ),
    Guard("uses ZeroMQ, whose threads and sockets are real", FAKE, ("zmq.sugar.context:Context.socket",)),
    Guard(
        "inspects a real process with psutil",
        f"turn that feature off, or {FAKE}",
        ("psutil:Process.__init__",),
    ),
    Guard(
        "uses c-ares, which sends real DNS queries",
        "use asyncio's resolver; for aiohttp, pass TCPConnector(resolver=aiohttp.ThreadedResolver())",
        ("pycares:Channel.__init__",),
    ),
)


def _refusing(guard: Guard) -> Replacement:
    def replacement(*_: object, **__: object) -> NoReturn:
        refuse(guard.action, guard.remedy)

    return replacement


def _guard_module(patches: Patches, module: ModuleType, name: str) -> None:
    for guard in GUARDS:
        for owner, _, paths in (target.partition(":") for target in guard.targets):
            for *classes, attribute in (path.split(".") for path in paths.split() if owner == name):
                with suppress(AttributeError):  # another version of the library
                    patch = patches.method if classes else patches.function
                    patch(reduce(getattr, classes, module), attribute, _refusing(guard))


def _exit(loop: HostLoop, _original: object, status: int = 1) -> NoReturn:
    """Replace ``os._exit`` and ``os.abort``: end the host's program, and raise SystemExit.

    The program is killed first, so that the code that runs while its stack unwinds has no effect.
    """
    try:
        raise SystemExit(status)  # noqa: TRY301  # for its traceback
    except SystemExit as error:
        loop.world.on_exit(loop, error)
        raise


def _collect(loop: HostLoop, original: Callable[..., int], *args: Any, **options: Any) -> int:
    """Replace ``gc.collect``, and do nothing until the run has stopped.

    A collection would move the run's objects out of the youngest generation, in which the simulator looks for
    them.
    """
    return original(*args, **options) if loop.world.is_stopped else 0


def _ignore_handler(_loop: HostLoop, _original: object, number: int, _handler: object) -> Callable[..., Any]:
    return import_module("_signal").getsignal(number)  # type: ignore[no-any-return]


def install_guards(patches: Patches) -> None:
    """Refuse threads, processes, real sockets and other event loops."""
    names = {target.partition(":")[0] for guard in GUARDS for target in guard.targets}
    for name in sorted(names):
        if name.partition(".")[0] in sys.stdlib_module_names:
            with suppress(ImportError):
                import_module(name)
        imports.when_imported(name, partial(_guard_module, patches, name=name))
    patches.function(asyncio, "set_event_loop", lambda *_: None)
    patches.function(gc, "collect", _collect)
    for name in ("enable", "freeze"):
        patches.function(gc, name, lambda *_: None)
    for name in ("_exit", "abort"):
        patches.function(os, name, _exit)
    patches.function(import_module("_signal"), "signal", _ignore_handler)
