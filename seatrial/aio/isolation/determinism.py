"""Virtual clocks and seeded randomness."""

import _random
import asyncio
import os
import random
import tempfile
import time
import uuid
from collections.abc import Callable
from datetime import UTC, date, datetime, tzinfo
from functools import partial
from types import BuiltinFunctionType, ModuleType
from typing import Any

from seatrial.aio.isolation.imports import imports, value_dispatcher
from seatrial.aio.isolation.patches import Patches, Replacement
from seatrial.aio.kernel.current import refuse
from seatrial.aio.kernel.loop import TICK, HostLoop, current
from seatrial.aio.kernel.machine import EPOCH

MAX_SPIN = 1.0
"""The seconds by which clock readings may run ahead of virtual time before that counts as busy-waiting."""

SHARED_GENERATOR: Any = random.random.__self__  # type: ignore[attr-defined]

_UNMOCKED = {module: dict(vars(module)) for module in (time, os, random)}
"""The functions of these modules before a fixture can replace them."""


def monotonic(loop: HostLoop, _original: object = None) -> float:
    """Read a host's monotonic clock. Each reading is at least `TICK` later than the previous one.

    Virtual time stands still during a callback, so a program that polls the clock in a loop is refused.
    """
    machine = loop.machine
    now = loop.world.now * machine.rate + machine.offset
    if now < loop.process.last_reading + TICK:
        if loop.process.last_reading > now + MAX_SPIN:
            refuse("waits for its clock without awaiting anything", "use await asyncio.sleep(…)")
        now = loop.process.last_reading + TICK
    loop.process.last_reading = now
    return now


def _wall_clock(loop: HostLoop, _original: object = None) -> float:
    return EPOCH + loop.machine.skew + monotonic(loop)


def _by_clock_id(loop: HostLoop, _: object, clock: int) -> float:
    is_wall = clock in {getattr(time, name, None) for name in ("CLOCK_REALTIME", "CLOCK_TAI")}
    return _wall_clock(loop) if is_wall else monotonic(loop)


def _in_nanoseconds(read: Replacement) -> Replacement:
    return lambda *arguments: round(read(*arguments) * 1e6) * 1000


def _defaults_to(read: Callable[[HostLoop], object], position: int = 0) -> Replacement:
    """Return a replacement for a function whose argument at `position` defaults to the current time."""

    def replacement(loop: HostLoop, original: Callable[..., Any], *args: Any) -> Any:
        has_time = len(args) > position and args[position] is not None
        return original(*args) if has_time else original(*args[:position], read(loop))

    return replacement


def _virtual_now(original: Callable[..., datetime]) -> Callable[..., datetime]:
    def now(cls: type[datetime], tz: tzinfo | None = None) -> datetime:  # too frequent for `dispatcher`
        loop = current.loop
        return (
            original(cls, tz)
            if loop is None or (imports.running and imports.running[-1])
            else cls.fromtimestamp(EPOCH + loop.machine.skew + monotonic(loop), tz)
        )

    return now


def _utcnow(_loop: HostLoop, _original: object, cls: type[datetime]) -> datetime:
    return cls.now(UTC).replace(tzinfo=None)


def _today(loop: HostLoop, _original: object, cls: type[date]) -> date:
    return cls.fromtimestamp(_wall_clock(loop))


def _sleep(_loop: HostLoop, _original: object, seconds: float) -> None:
    if seconds:
        in_job = "a job of an executor runs in one piece, so set the delay to 0 for the test"
        has_loop = asyncio._get_running_loop() is not None  # noqa: SLF001  # documented for event loops
        refuse(
            "calls time.sleep, which would stop every host",
            "use await asyncio.sleep(…)" if has_loop else in_job,
        )


def patch_clocks(patches: Patches) -> None:
    """Make every clock of the standard library read the running host's virtual time."""
    clocks: dict[str, Replacement] = {"time": _wall_clock, "clock_gettime": _by_clock_id}
    clocks |= dict.fromkeys(("monotonic", "perf_counter", "process_time", "thread_time"), monotonic)
    for name, read in clocks.items():
        _patch_value(patches, time, name, read)
        _patch_value(patches, time, f"{name}_ns", _in_nanoseconds(read))
    for name in ("gmtime", "localtime", "ctime"):
        _patch_value(patches, time, name, _defaults_to(_wall_clock))
    _patch_value(patches, time, "asctime", _defaults_to(lambda _: time.localtime()))
    _patch_value(patches, time, "strftime", _defaults_to(lambda _: time.localtime(), position=1))
    is_mocked = time.sleep is not _UNMOCKED[time]["sleep"]
    if is_mocked:  # the mock stays in effect, and a call that bypasses it is refused
        _patch_unmocked(patches, time, "sleep", _sleep)
    else:
        patches.function(time, "sleep", _sleep)
    _patch_class(
        patches, datetime, {"now": _virtual_now, "utcnow": partial(value_dispatcher, replacement=_utcnow)}
    )
    _patch_class(patches, date, {"today": partial(value_dispatcher, replacement=_today)})


def _patch_class(patches: Patches, cls: type, methods: dict[str, Callable[..., Any]]) -> None:
    if cls.__module__ != "datetime":  # freezegun has put its subclass in every module, including this one
        for name, make in methods.items():
            patches.set(cls, name, classmethod(make(getattr(cls, name).__func__)))
    patches.class_methods(next(base for base in cls.__mro__ if base.__module__ == "datetime"), methods)


def _patch_value(patches: Patches, module: ModuleType, name: str, read: Replacement) -> None:
    _patch_unmocked(patches, module, name, read)
    patches.function(module, name, read, value_dispatcher)


def _patch_unmocked(patches: Patches, module: ModuleType, name: str, replacement: Replacement) -> None:
    """Also replace the real function if a mock hides it, since the program may have imported it earlier."""
    function = _UNMOCKED[module].get(name)
    if isinstance(function, BuiltinFunctionType) and function is not getattr(module, name, None):
        patches.builtin(function, replacement, value_dispatcher)


def _generator(loop: HostLoop, generator: Any) -> Any:
    return loop.process.random if generator is SHARED_GENERATOR else generator


def _seed(loop: HostLoop, original: Callable[..., None], generator: Any, value: object = None) -> None:
    original(_generator(loop, generator), loop.process.entropy.getrandbits(128) if value is None else value)


def _on_own_generator(loop: HostLoop, original: Callable[..., Any], generator: Any, *args: Any) -> Any:
    return original(_generator(loop, generator), *args)


def _as_completed(loop: HostLoop, original: Callable[..., Any], fs: Any, **options: Any) -> Any:
    """Start the coroutines in a seeded order. asyncio's own order depends on their addresses."""
    if asyncio.isfuture(fs) or asyncio.iscoroutine(fs):
        return original(fs, **options)  # a TypeError
    awaitables = [*dict.fromkeys(fs)]
    loop.process.scheduling.shuffle(awaitables)
    return original([*map(asyncio.ensure_future, awaitables)], **options)


def patch_randomness(patches: Patches) -> None:
    """Give each host its own state of the `random` module, and seeded entropy for everything else."""
    patches.builtin(
        _UNMOCKED[random]["random"], lambda loop, _: loop.process.random.random(), value_dispatcher
    )
    patches.builtin(
        _UNMOCKED[random]["getrandbits"],
        lambda loop, _, bits: loop.process.random.getrandbits(bits),
        value_dispatcher,
    )
    for name in ("random", "getrandbits"):  # the module's other functions are methods that call these
        patches.set(SHARED_GENERATOR, name, _UNMOCKED[random][name])
    patches.method(_random.Random, "seed", _seed, value_dispatcher)
    patches.method(_random.Random, "getstate", _on_own_generator, value_dispatcher)
    patches.method(_random.Random, "setstate", _on_own_generator, value_dispatcher)
    for name in ("urandom", "getrandom"):
        _patch_value(patches, os, name, lambda loop, _, size, flags=0: loop.process.entropy.randbytes(size))  # noqa: ARG005
    _patch_value(patches, os, "getpid", lambda loop, _: loop.process.pid)
    patches.function(
        uuid, "getnode", lambda loop, _: int.from_bytes(loop.machine.address.encode()[-6:]), value_dispatcher
    )
    patches.function(
        tempfile, "gettempdir", lambda _, original: original(), value_dispatcher
    )  # it is the run's
    patches.function(asyncio, "as_completed", _as_completed)


def reset_shared_state(patches: Patches, temporary: str) -> None:
    """Clear what the standard library remembers from earlier runs, for the duration of one run."""
    patches.set(SHARED_GENERATOR, "gauss_next", None)
    patches.set(tempfile, "_name_sequence", None)
    patches.set(tempfile, "tempdir", temporary)
    for name in ("_generate_time_safe", "_last_timestamp", "_last_timestamp_v6", "_last_timestamp_v7"):
        if hasattr(uuid, name):
            patches.set(uuid, name, None)
