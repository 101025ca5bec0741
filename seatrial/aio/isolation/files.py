"""Keep the changes that hosts make to files on their disks. Other files would outlive the run."""

import builtins
import os
import shutil
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from importlib import import_module
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.current import refuse
from seatrial.aio.kernel.loop import HostLoop
from seatrial.support.platform import is_device

_WRITING = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC | os.O_APPEND

_CHANGED = {
    **dict.fromkeys(("unlink", "remove", "rmdir", "truncate"), ("path",)),
    **dict.fromkeys(("rename", "replace"), ("src", "dst")),
    **dict.fromkeys(("link", "symlink"), ("", "dst")),
}
"""The leading parameters of functions in `os`, for the paths that they change."""


def _check_write(loop: HostLoop, file: object) -> None:
    if not isinstance(file, str | bytes | os.PathLike):
        return
    loop.require_alive()
    path = os.path.abspath(os.fsdecode(file))  # noqa: PTH100  # much faster
    if (
        not path.startswith(loop.machine.network.root)
        and "__pycache__" not in path
        and not is_device(Path(path))
    ):
        refuse(
            f"changes {path}, which is not on its disk",
            "configure a path under host.disk, or for a relative path call os.chdir(host.disk) in boot",
        )


def _change(names: tuple[str, ...], loop: HostLoop, original: Any, *args: Any, **options: Any) -> Any:
    if not any(value is not None for name, value in options.items() if name.endswith("dir_fd")):
        paths = {**options, **dict(zip(names, args, strict=False))}
        for name in filter(None, names):
            _check_write(loop, paths.get(name))
    return original(*args, **options)


def _mkdir(loop: HostLoop, original: Any, path: Any, *args: Any, **options: Any) -> Any:
    if options.get("dir_fd") is None and not os.path.exists(path):  # noqa: PTH110  # it may be bytes
        _check_write(loop, path)
    return original(path, *args, **options)


def _open(loop: HostLoop, original: Any, file: object, mode: str = "r", *args: Any, **options: Any) -> Any:
    if set(mode) - set("rbt") and options.get("opener") is None:  # an opener calls os.open
        _check_write(loop, file)
    return original(file, mode, *args, **options)


def _os_open(loop: HostLoop, original: Any, path: object, flags: int, *args: Any, **options: Any) -> Any:
    if flags & _WRITING and options.get("dir_fd") is None:
        _check_write(loop, path)
    return original(path, flags, *args, **options)


def _connect(loop: HostLoop, original: Any, database: Any, *args: Any, **options: Any) -> Any:
    name = os.fsdecode(database)
    if name and ":memory:" not in name and "mode=memory" not in name and "mode=ro" not in name:
        _check_write(loop, urlsplit(name).path if name.startswith("file:") else name)
    return original(database, *args, **options)


def _chdir(start: Path, loop: HostLoop, original: Callable[[Any], None], path: Any) -> None:
    """Give a program its own working directory, so that its relative paths can be on its disk."""
    if not any(other.process.cwd for other in loop.machine.network.loops()):
        loop.world.on_switch.append(
            lambda other: original(other.process.cwd if other.is_alive and other.process.cwd else start)
        )
    original(path)
    loop.process.cwd = str(Path.cwd())


def guard_files(patches: Patches) -> None:
    """Refuse to change a file outside the run's directory, and skip the waits for real disks."""
    # A patched function has another hash.
    capable = [
        function for function in os.supports_dir_fd if function.__name__ in {*_CHANGED, "open", "mkdir"}
    ]
    patches.function(builtins, "open", _open)
    patches.function(os, "open", _os_open)
    patches.function(os, "mkdir", _mkdir)
    patches.function(os, "chdir", partial(_chdir, Path.cwd()))
    patches.function(shutil, "rmtree", partial(_change, ("path",)))
    for name, parameters in _CHANGED.items():
        patches.function(os, name, partial(_change, parameters))
    patches.set(os, "supports_dir_fd", {*capable, *iter(os.supports_dir_fd)})
    with suppress(ImportError):
        patches.function(import_module("sqlite3"), "connect", _connect)
    for name in ("fsync", "fdatasync"):  # every write survives a crash anyway
        patches.function(os, name, lambda *_: None)
