"""Install all patches for a series of runs, and clean up after each run."""

import asyncio
import gc
import logging
import os
import sys
import warnings
from collections.abc import AsyncGenerator, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from shutil import rmtree
from tempfile import TemporaryDirectory
from threading import RLock
from typing import Any

from seatrial.aio.isolation.anyio_threads import patch_anyio
from seatrial.aio.isolation.assertions import stored_assertions, watch_assertions
from seatrial.aio.isolation.determinism import patch_clocks, patch_randomness, reset_shared_state
from seatrial.aio.isolation.environment import environment
from seatrial.aio.isolation.exceptions import keep_exceptions
from seatrial.aio.isolation.files import guard_files
from seatrial.aio.isolation.generators import outside_generators
from seatrial.aio.isolation.guards import install_guards
from seatrial.aio.isolation.imports import imports
from seatrial.aio.isolation.names import patch_sockets
from seatrial.aio.isolation.output import capture_output, undo_log_additions
from seatrial.aio.isolation.patches import Patches
from seatrial.aio.isolation.polling import patch_polling
from seatrial.aio.isolation.signals import outside_signals, raise_if_interrupted
from seatrial.aio.isolation.time_travel import guard_time_travel
from seatrial.aio.isolation.waits import watch_waits
from seatrial.aio.kernel.current import refuse
from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.kernel.network import Network
from seatrial.aio.kernel.world import World
from seatrial.core.errors import ModelError
from seatrial.core.interpreter import require_tested_python
from seatrial.support.platform import memory_directory

MAX_CLOSE_ATTEMPTS = 10
"""How often to try to close a coroutine. It survives one attempt for each ``finally`` block that awaits."""

_lock = RLock()
"""The patches are process-wide, so tests in several threads take turns."""


class Stalled(BaseException):
    """Interrupts a callback that never returns, such as one that keeps reading a closed stream."""


@contextmanager
def sandbox() -> Iterator[Path]:
    """Install the patches, and undo all of them afterwards. Yield a directory for the hosts' disks."""
    if current.loop is not None:
        refuse("starts another simulation", "give it a test of its own")
    require_tested_python("FuzzAsyncio changes the interpreter's internals")
    with _lock, outside_signals(_patched, isolated_run), _patched() as directory:
        yield directory


@contextmanager
def _patched() -> Iterator[Path]:
    with TemporaryDirectory(prefix="seatrial-", dir=memory_directory()) as root, Patches() as patches:
        patches.callback(patches.rehash)
        for install in (
            imports.watch,
            environment.watch,
            guard_time_travel,
            patch_anyio,
            patch_clocks,
            patch_randomness,
            install_guards,
            guard_files,
            patch_sockets,
            patch_polling,
            capture_output,
            keep_exceptions,
            watch_assertions,
            watch_waits,
        ):
            install(patches)
        patches.rehash()
        outside_generators.forget()
        patches.callback(stored_assertions.forget)
        yield Path(root).resolve()


def _finalize_generator(generator: AsyncGenerator[Any, Any]) -> None:
    if current.loop is not None and not current.loop.is_closed():
        current.loop.create_task(generator.aclose())


def _on_unraisable(unraisable: Any) -> None:
    if current.loop is not None:
        error = unraisable.exc_value
        current.loop.world.on_error(current.loop, {"message": f"exception in a finalizer: {error!r}"})


@contextmanager
def isolated_run(directory: Path, seed: int) -> Iterator[None]:
    """Make a run independent of earlier ones, and remove its files afterwards."""
    with Patches() as patches:
        patches.callback(_empty, directory)
        patches.callback(os.chdir, Path.cwd())
        patches.callback(environment.end_run)
        patches.callback(asyncio._set_running_loop, asyncio._get_running_loop())  # noqa: SLF001
        patches.callback(sys.set_asyncgen_hooks, *sys.get_asyncgen_hooks())
        sys.set_asyncgen_hooks(None, _finalize_generator)
        patches.set(sys, "unraisablehook", _on_unraisable)
        outside_generators.seed(patches, seed)
        reset_shared_state(patches, str(directory))
        if gc.isenabled():  # the collector would run finalizers at moments that depend on earlier runs
            patches.callback(gc.enable)
            gc.disable()
        patches.callback(setattr, current, "loop", None)
        patches.callback(_collect_garbage, directory)
        stored_assertions.clear_tracebacks(patches)
        undo_log_additions(patches)
        raise_if_interrupted()
        yield
    raise_if_interrupted()


def dispose(loops: list[HostLoop]) -> None:
    """Close the coroutines of a finished run. Their ``finally`` blocks run now, and change no verdict."""
    with warnings.catch_warnings(action="ignore"):
        tasks = [(loop, asyncio.all_tasks(loop)) for loop in loops]
        for loop in loops:
            loop.close_for_good()
        for loop, unfinished in tasks:
            loop.enter()
            coroutines: list[Any] = [task.get_coro() for task in unfinished]
            for coroutine in coroutines:
                for _ in range(MAX_CLOSE_ATTEMPTS):
                    with suppress(Exception, ModelError, Stalled, SystemExit, asyncio.CancelledError):
                        coroutine.close()
                        break


def _collect_garbage(directory: Path) -> None:
    """Collect the garbage of a finished run.

    The finalizers run as a dummy host, so that the guards still keep them away from the real machine.
    """
    current.loop = None
    world: World[HostLoop] = World(0, logging.CRITICAL, is_recorded=False)
    world.is_stopped = True
    loop = HostLoop(Network(world, ["client"], directory), "client")
    loop.close_for_good()
    loop.enter()
    with warnings.catch_warnings(action="ignore"):
        gc.collect(0)  # the collector was off, so all objects of the run are young


def _empty(directory: Path) -> None:
    for entry in directory.iterdir():
        if entry.is_dir() and not entry.is_symlink():
            rmtree(entry)
        else:
            entry.unlink()
