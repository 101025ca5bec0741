"""Give the files of a run the timestamps of the hosts' clocks."""

import os
from typing import Any

from seatrial.aio.isolation.patches import Patches
from seatrial.aio.isolation.writes import as_kernel
from seatrial.aio.kernel.durability import Inode
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.storage import notice_native_write

_NANOSECONDS = 10**9


def _find(loop: HostLoop, file: Any, status: os.stat_result, dir_fd: int | None) -> Inode | None:
    machine = loop.machine
    inode = machine.storage.find(status)
    if dir_fd is not None or (inode is not None and not inode.is_native):
        return inode
    if not isinstance(file, int) and os.path.abspath(os.fsdecode(file)).startswith(loop.network.root):  # noqa: PTH100
        inode = machine.storage.adopt(status, machine.timestamp())
    if inode is not None and not isinstance(file, os.DirEntry):  # an entry caches its status
        notice_native_write(inode, file, status, machine.timestamp())
    return inode


def _stat(loop: HostLoop, original: Any, *args: Any, **options: Any) -> Any:
    status = original(*args, **options)
    file = args[0] if args else options.get("path", options.get("fd"))
    inode = _find(loop, file, status, options.get("dir_fd"))
    if inode is None:
        return status
    _, (items, fields) = status.__reduce__()
    times = {"st_atime": inode.accessed, "st_mtime": inode.modified, "st_ctime": inode.changed}
    for name, time in times.items():
        fields[name] = time / _NANOSECONDS
        fields[f"{name}_ns"] = time
    seconds = [time // _NANOSECONDS for time in times.values()]
    return os.stat_result((*items[: -len(seconds)], *seconds), fields)


def _utime(loop: HostLoop, original: Any, path: Any, times: Any = None, **options: Any) -> None:
    loop.begin_system_call()
    original(path, times, **options)
    is_explicit = options.pop("ns", times) is not None
    status = os.stat(path, **options)  # noqa: PTH116  # also a descriptor
    inode = _find(loop, path, status, options.get("dir_fd"))
    if inode is not None:
        inode.changed = loop.machine.timestamp()
        inode.accessed = status.st_atime_ns if is_explicit else inode.changed
        inode.modified = status.st_mtime_ns if is_explicit else inode.changed


def patch_timestamps(patches: Patches) -> None:
    """Patch the functions that read and set the times of a file."""
    for name in ("stat", "lstat", "fstat"):
        patches.function(os, name, as_kernel(_stat))
    patches.method(os.DirEntry, "stat", as_kernel(_stat))
    patches.function(os, "utime", as_kernel(_utime))
