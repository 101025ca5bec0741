"""Simulate ``select`` and ``poll`` with a zero timeout, which HTTP clients use to test idle connections."""

from collections.abc import Iterable
from importlib import import_module
from typing import Any

from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.current import refuse
from seatrial.aio.kernel.loop import HostLoop

READABLE, WRITABLE = 0x1, 0x4
"""``POLLIN`` and ``POLLOUT``."""


def _require_immediate(timeout: float | None) -> None:
    if timeout != 0:
        refuse("waits in select or poll, which would stop every host", "use asyncio's streams or transports")


def _select(  # the function's signature
    loop: HostLoop,
    _: object,
    readers: Iterable[Any],
    writers: Iterable[Any],
    _errors: object,
    timeout: Any = None,
) -> tuple[list[Any], list[Any], list[Any]]:
    _require_immediate(timeout)
    readable = [item for item in readers if loop.socket_of(item).is_readable()]
    return readable, [item for item in writers if loop.socket_of(item).is_writable()], []


class _Poll:
    def __init__(self, loop: HostLoop, _original: object) -> None:
        self._loop = loop
        self._masks = dict[int, int]()

    def register(self, descriptor: Any, eventmask: int = READABLE | WRITABLE) -> None:
        self._masks[self._loop.socket_of(descriptor).descriptor] = eventmask

    modify = register

    def unregister(self, descriptor: Any) -> None:
        del self._masks[descriptor if isinstance(descriptor, int) else descriptor.fileno()]

    def poll(self, timeout: float | None = None) -> list[tuple[int, int]]:
        _require_immediate(timeout)
        events = []
        for descriptor, mask in self._masks.items():
            sock = self._loop.socket_of(descriptor)
            ready = (READABLE if sock.is_readable() else 0) | (WRITABLE if sock.is_writable() else 0)
            if mask & ready:
                events.append((sock.descriptor, mask & ready))
        return events


def patch_polling(patches: Patches) -> None:
    """Make the `select` module look at simulated sockets."""
    module = import_module("select")
    patches.function(module, "select", _select)
    patches.function(module, "poll", _Poll)
