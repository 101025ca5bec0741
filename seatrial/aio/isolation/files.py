"""Observe how hosts create, rename and remove files.

A host can crash before each such change, and a power failure can undo it. Changes outside the run's directory
are refused, because they would outlast the run.
"""

import builtins
import io
import os
import shutil
import sys
from collections.abc import Callable
from contextlib import suppress
from functools import lru_cache, partial
from importlib import import_module
from pathlib import Path
from stat import S_ISDIR, S_ISLNK, S_ISREG
from typing import Any
from urllib.parse import urlsplit

from attrs import define

from seatrial.aio.isolation.patches import Patches
from seatrial.aio.isolation.timestamps import patch_timestamps
from seatrial.aio.isolation.writes import as_kernel, record_write, resize, watch_writes
from seatrial.aio.kernel.current import refuse
from seatrial.aio.kernel.durability import Change, Edit, Inode, Write
from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.kernel.storage import read_content
from seatrial.support.platform import is_device

_WRITING = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC | os.O_APPEND

_CAN_SYNC_DIRECTORIES = hasattr(os, "O_DIRECTORY")

_split: Callable[[str], tuple[str, str]] = lru_cache(maxsize=256)(os.path.split)


@define
class _Entry:
    """A name in a directory of the run, with the file that it refers to before a change."""

    path: str
    directory: Inode
    name: str
    status: os.stat_result | None
    inode: Inode | None


def _is_bytecode(path: str, *, is_directory: bool) -> bool:
    if "__pycache__" in path:
        return True
    if not sys.pycache_prefix:
        return False
    file = Path(path).resolve()
    prefix = Path(sys.pycache_prefix).resolve()
    if is_directory:
        return file.is_relative_to(prefix) or prefix.is_relative_to(file)
    return file.is_relative_to(prefix) and ".pyc" in file.suffixes


def _check_write(loop: HostLoop, file: object, *, is_directory: bool = False, keeps: bool = False) -> bool:
    """Return whether a path that a host is about to change is in the run's directory.

    Any other path is refused, unless it is a bytecode cache or a device. `keeps` tells whether the present
    content of the file remains.
    """
    if not isinstance(file, str | bytes | os.PathLike):
        return False
    loop.begin_system_call()
    path = os.fsdecode(file)
    if not path.startswith(loop.network.root) or os.pardir in path:
        path = os.path.abspath(path)  # noqa: PTH100  # much faster
    if (path + os.sep).startswith(loop.network.root):
        loop.world.on_change(loop, path.removeprefix(loop.network.root), keeps)
        return True
    if not _is_bytecode(path, is_directory=is_directory) and not is_device(Path(path)):
        current.loop = loop
        refuse(
            f"changes {path}, which is not on its disk",
            "configure a path under host.disk, or for a relative path call os.chdir(host.disk) in boot",
        )
    return False


def _note_read(loop: HostLoop, file: object) -> None:
    if isinstance(file, str | bytes | os.PathLike):
        path = os.path.abspath(os.fsdecode(file))  # noqa: PTH100  # much faster
        if path.startswith(loop.network.root):
            loop.world.on_read(loop, path.removeprefix(loop.network.root))


def _adopt(loop: HostLoop, status: os.stat_result) -> Inode:
    storage = loop.machine.storage
    return storage.find(status) or storage.adopt(status, loop.machine.timestamp())


def _look_up(loop: HostLoop, file: Any, dir_fd: int | None, **options: bool) -> _Entry | None:
    """Return the directory entry that a host is about to change.

    Return None if the path is outside the run's directory, or if its parent directory is missing or unknown.
    `options` are those of `_check_write`.
    """
    if dir_fd is None and not _check_write(loop, file, **options):
        return None
    path = os.fsdecode(file).rstrip(os.sep)
    parent, name = _split(path)
    try:
        status = os.stat(parent or os.curdir, dir_fd=dir_fd)
    except OSError:
        return None
    directory = _adopt(loop, status) if dir_fd is None else loop.machine.storage.find(status)
    if directory is None:
        return None
    try:
        status = os.lstat(path, dir_fd=dir_fd)
    except OSError:
        return _Entry(path, directory, name, None, None)
    return _Entry(path, directory, name, status, _adopt(loop, status))


def _record(loop: HostLoop, action: str, *updates: tuple[_Entry, Inode | None]) -> None:
    """Record one atomic change in which each entry gets a new inode, or is removed if that is None."""
    machine = loop.machine
    now = machine.timestamp()
    for entry, inode in updates:
        entry.directory.modified = entry.directory.changed = now
        if inode is not None:
            inode.changed = now
    if machine.can_lose_power and _CAN_SYNC_DIRECTORIES:
        change = Change(
            action, [Edit(entry.directory, entry.name, entry.inode, new) for entry, new in updates]
        )
        machine.changes.append(change)
        for edit in change.edits:
            edit.directory.changes.append(change)


def _displace(loop: HostLoop, entry: _Entry, dir_fd: int | None, call: Callable[[], object]) -> None:
    """Make a call that removes or replaces the file at an entry.

    The content of the file is saved first if a power failure could bring it back.
    """
    if entry.inode is not None and loop.machine.can_lose_power:
        entry.inode.entries.clear()
        read_content(entry.inode, entry.path, dir_fd)
    call()
    if entry.status is not None and (entry.status.st_nlink == 1 or S_ISDIR(entry.status.st_mode)):
        loop.machine.storage.forget(entry.status)


def _remove(loop: HostLoop, original: Any, path: Any, *, dir_fd: int | None = None) -> None:
    call = partial(original, path, dir_fd=dir_fd)
    entry = _look_up(loop, path, dir_fd)
    if entry is None:
        call()
        return
    loop.crash_point(f"removing {entry.name}")
    _displace(loop, entry, dir_fd, call)
    _record(loop, "removal", (entry, None))


def _rename(loop: HostLoop, original: Any, src: Any, dst: Any, **options: Any) -> None:
    call = partial(original, src, dst, **options)
    source = _look_up(loop, src, options.get("src_dir_fd"))
    target = _look_up(loop, dst, options.get("dst_dir_fd"))
    if source is None or target is None or source.inode is target.inode:
        call()
        return
    loop.crash_point(f"renaming {source.name} to {target.name}")
    _displace(loop, target, options.get("dst_dir_fd"), call)
    _record(loop, "rename", (source, None), (target, source.inode))


def _create(loop: HostLoop, entry: _Entry | None, dir_fd: int | None, call: Callable[[], Any]) -> Any:
    if entry is None:
        return call()
    machine = loop.machine
    loop.crash_point(f"creating {entry.name}")
    result = call()
    status = os.lstat(entry.path, dir_fd=dir_fd)
    is_hard_link = status.st_nlink > 1 and not S_ISDIR(status.st_mode)
    register = machine.storage.adopt if is_hard_link else machine.storage.add
    _record(loop, "creation", (entry, register(status, machine.timestamp())))
    return result


def _link(loop: HostLoop, original: Any, src: Any, dst: Any, *args: Any, **options: Any) -> None:
    dir_fd = options.get("dst_dir_fd", options.get("dir_fd"))
    _create(loop, _look_up(loop, dst, dir_fd), dir_fd, partial(original, src, dst, *args, **options))


def _mkdir(loop: HostLoop, original: Any, path: Any, mode: int = 0o777, *, dir_fd: int | None = None) -> None:
    exists = dir_fd is None and os.path.exists(path)  # noqa: PTH110  # it may be bytes
    entry = None if exists else _look_up(loop, path, dir_fd, is_directory=True)
    _create(loop, entry, dir_fd, partial(original, path, mode, dir_fd=dir_fd))


@as_kernel
def _open_to_write(
    loop: HostLoop, file: Any, dir_fd: int | None, call: Callable[[], Any], *, truncates: bool
) -> Any:
    entry = _look_up(loop, file, dir_fd, keeps=not truncates)
    if entry is not None and entry.inode is not None and S_ISLNK(entry.inode.mode):
        entry = _look_up(loop, os.path.realpath(file), None) if dir_fd is None else None
    if entry is None or entry.inode is None:
        return _create(loop, entry, dir_fd, call)
    if not truncates:
        return call()
    loop.crash_point(f"truncating {entry.name}")
    result = call()
    record_write(loop, entry.inode, Write(0))
    return result


def _open(loop: HostLoop, original: Any, file: object, mode: str = "r", *args: Any, **options: Any) -> Any:
    call = partial(original, file, mode, *args, **options)
    if set(mode) & set("rx"):  # these learn at least whether the file exists, as for a lock
        _note_read(loop, file)
    if set(mode) - set("rbt") and options.get("opener") is None:  # an opener calls os.open
        return _open_to_write(loop, file, None, call, truncates="w" in mode)
    return call()


def _read(loop: HostLoop, original: Any, file: io.FileIO, *args: Any) -> Any:
    _note_read(loop, file.name)
    return original(file, *args)


def _os_open(loop: HostLoop, original: Any, path: object, flags: int, *args: Any, **options: Any) -> Any:
    call = partial(original, path, flags, *args, **options)
    if flags & os.O_EXCL or not flags & (os.O_WRONLY | os.O_TRUNC):
        _note_read(loop, path)
    if flags & _WRITING:
        return _open_to_write(loop, path, options.get("dir_fd"), call, truncates=bool(flags & os.O_TRUNC))
    return call()


def _truncate(loop: HostLoop, original: Any, path: Any, length: int) -> None:
    _check_write(loop, path)
    resize(loop, original, path, length)


def _rmtree(loop: HostLoop, original: Any, path: Any, *args: Any, **options: Any) -> None:
    if options.get("dir_fd") is None:
        _check_write(loop, path)
    original(path, *args, **options)


def _connect(loop: HostLoop, original: Any, database: Any, *args: Any, **options: Any) -> Any:
    name = os.fsdecode(database)
    path = urlsplit(name).path if name.startswith("file:") else name
    _note_read(loop, path)
    if "cache=shared" in name and "memory" in name:  # all connections of the process see this database
        loop.world.on_read(loop, name)
        loop.world.on_change(loop, name, False)  # noqa: FBT003  # a callback has no keywords
    if name and ":memory:" not in name and "mode=memory" not in name and "mode=ro" not in name:
        entry = as_kernel(_look_up)(loop, path, None)
        if entry is not None and entry.inode is not None:
            entry.inode.is_native = S_ISREG(entry.inode.mode)
    return original(database, *args, **options)


def _call_database(loop: HostLoop, original: Any, *args: Any, **options: Any) -> Any:
    if loop.is_alive:  # a dead program may roll back, which releases its locks
        loop.crash_point("a call of sqlite3")
    return original(*args, **options)


def _chdir(start: Path, loop: HostLoop, original: Callable[[Any], None], path: Any) -> None:
    """Give a program its own working directory, so that its relative paths can be on its disk."""
    if not any(other.process.cwd for other in loop.network.loops()):
        loop.world.on_switch.append(
            as_kernel(lambda other: os.chdir((other.is_alive and other.process.cwd) or start))
        )
    original(path)
    loop.process.cwd = str(Path.cwd())


def guard_files(patches: Patches) -> None:
    """Observe the changes to files in the run's directory, and refuse those outside."""
    patches.function(builtins, "open", _open)
    patches.function(os, "open", _os_open)
    for name in ("read", "readall", "readinto"):  # a mode such as "a+" does not tell whether a host reads
        patches.method(io.FileIO, name, _read)
    for name in ("chdir", "fchdir"):
        patches.function(os, name, partial(_chdir, Path.cwd()))
    patches.function(shutil, "rmtree", _rmtree)
    replacements: dict[str, Callable[..., None]] = {
        "mkdir": _mkdir,
        "link": _link,
        "symlink": _link,
        "rename": _rename,
        "replace": _rename,
        "unlink": _remove,
        "remove": _remove,
        "rmdir": _remove,
        "truncate": _truncate,
    }
    for name, replacement in replacements.items():
        patches.function(os, name, as_kernel(replacement))
    watch_writes(patches)
    patch_timestamps(patches)
    for name in ("supports_dir_fd", "supports_fd", "supports_follow_symlinks"):
        patches.set(os, name, {*iter(getattr(os, name))})  # a patched function has another hash
    with suppress(ImportError):
        sqlite = import_module("sqlite3")
        patches.function(sqlite, "connect", _connect)
        for name in ("execute", "executemany", "executescript", "commit", "__exit__"):
            patches.method(sqlite.Connection, name, _call_database)
            patches.method(sqlite.Cursor, name, _call_database)
