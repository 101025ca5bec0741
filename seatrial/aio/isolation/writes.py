"""Observe how hosts write to open files and sync them. A host can crash before each such call."""

import io
import mmap
import os
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from importlib import import_module
from pathlib import Path
from typing import Any, Self

from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.durability import Inode, Write
from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.kernel.storage import read_content

_SYNCHRONOUS = getattr(os, "O_SYNC", 0) | getattr(os, "O_DSYNC", 0)


def as_kernel(function: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a replacement so that it runs outside any host, and its own calls reach the real functions."""

    def replacement(loop: HostLoop, /, *args: Any, **options: Any) -> Any:
        previous = current.loop
        current.loop = None
        try:
            return function(loop, *args, **options)
        finally:
            current.loop = previous

    return replacement


def record_write(loop: HostLoop, inode: Inode, write: Write | None) -> None:
    """Set the timestamps of a file, and remember a write that a power failure could lose."""
    machine = loop.machine
    inode.modified = inode.changed = machine.timestamp()
    if write is not None and machine.storage.records_writes:
        write.is_synced |= not machine.can_lose_power
        inode.add(write)


def _descriptor(file: Any) -> Any:
    return file.fileno() if hasattr(file, "fileno") else file


def _find(loop: HostLoop, file: Any) -> Inode | None:
    try:
        return loop.machine.storage.find(os.stat(_descriptor(file)))  # noqa: PTH116  # also a descriptor
    except (OSError, TypeError, ValueError):
        return None  # the original function reports it


def _is_synchronous(descriptor: int) -> bool:
    if not _SYNCHRONOUS:
        return False
    fcntl = import_module("fcntl")
    return bool(fcntl.fcntl(descriptor, fcntl.F_GETFL) & _SYNCHRONOUS)


def _start(descriptor: int, size: int, offset: int | None) -> int:
    """Return where the last read or write began."""
    return os.lseek(descriptor, 0, os.SEEK_CUR) - size if offset is None else offset


def _transfer(
    loop: HostLoop, file: Any, offset: int | None, call: Callable[[], int], data: Callable[[int], bytes]
) -> int:
    """Make a call that writes to a file, record the write, and return the number of bytes written.

    `data` takes that number and returns the bytes. An `offset` of None means the file's own position.
    """
    inode = _find(loop, file)
    if inode is None:
        return call()
    loop.crash_point("writing to a file")
    size = call()
    if size:
        write = None
        if loop.machine.storage.records_writes:
            descriptor = _descriptor(file)
            write = Write(_start(descriptor, size, offset), data(size), _is_synchronous(descriptor))
        record_write(loop, inode, write)
    return size


def _write(loop: HostLoop, original: Any, file: Any, data: Any, *rest: int) -> int:
    call = partial(original, file, data, *rest)
    return _transfer(loop, file, rest[0] if rest else None, call, lambda size: bytes(data)[:size])


def _writev(loop: HostLoop, original: Any, file: int, buffers: Any, *rest: int) -> int:
    call = partial(original, file, buffers, *rest)
    size = _transfer(loop, file, rest[0] if rest else None, call, lambda size: b"".join(buffers)[:size])
    if len(rest) > 1 and rest[1] & (getattr(os, "RWF_SYNC", 0) | getattr(os, "RWF_DSYNC", 0)):
        _fsync(loop, None, file)
    return size


def _copied(source: int, offset: int | None, size: int) -> bytes:
    position = os.lseek(source, 0, os.SEEK_CUR)
    os.lseek(source, _start(source, size, offset), os.SEEK_SET)
    data = os.read(source, size)
    os.lseek(source, position, os.SEEK_SET)
    return data


def _sendfile(
    loop: HostLoop, original: Any, out_fd: int, in_fd: int, offset: int | None, *args: Any, **options: Any
) -> int:
    call = partial(original, out_fd, in_fd, offset, *args, **options)
    return _transfer(loop, out_fd, None, call, partial(_copied, in_fd, offset))


def _copy_file_range(loop: HostLoop, original: Any, *args: Any, **options: Any) -> int:
    given = dict(zip(("src", "dst", "count", "offset_src", "offset_dst"), args, strict=False)) | options
    data = partial(_copied, given["src"], given.get("offset_src"))
    return _transfer(loop, given["dst"], given.get("offset_dst"), partial(original, *args, **options), data)


def resize(loop: HostLoop, original: Any, file: Any, *args: Any) -> Any:
    """Call `original`, which sets the length of a file, and record the new length as a write."""
    inode = _find(loop, file)
    if inode is None:
        return original(file, *args)
    loop.crash_point("resizing a file")
    result = original(file, *args)
    record_write(loop, inode, Write(os.stat(_descriptor(file)).st_size))  # noqa: PTH116
    return result


def _fsync(loop: HostLoop, _original: object, fd: Any) -> None:
    """Sync in the simulation only, without the wait for a real disk."""
    machine = loop.machine
    inode = machine.storage.find(os.fstat(_descriptor(fd)))
    loop.crash_point("fsync")
    if inode is None or not machine.storage.records_writes:
        return
    inode.sync()
    if inode.is_mapped:  # the descriptor may not be readable
        for path in Path(loop.network.root).rglob("*"):
            if machine.storage.find(path.lstat()) is inode:
                read_content(inode, path)
                inode.sync_content()


def _fcntl(full_sync: int, loop: HostLoop, original: Any, file: Any, command: int, *args: Any) -> Any:
    if command != full_sync:
        return original(file, command, *args)
    _fsync(loop, None, file)
    return 0


def _sync(loop: HostLoop, _original: object) -> None:
    loop.crash_point("sync")
    loop.machine.sync()


class _Map(mmap.mmap):
    """A memory map that knows its file. Writes to it are found by comparing contents."""

    _inode: Inode | None = None
    _offset = 0

    def __new__(cls, fileno: int, length: int, *args: Any, **options: Any) -> Self:
        self = super().__new__(cls, fileno, length, *args, **options)
        given = dict(zip(("flags", "prot", "access", "offset"), args, strict=False)) | options
        is_private = given.get("access") == mmap.ACCESS_COPY or given.get("flags") == getattr(
            mmap, "MAP_PRIVATE", -1
        )
        if current.loop is not None and not is_private and not memoryview(self).readonly:
            self._inode = _find(current.loop, fileno)
            self._offset = given.get("offset", 0)
        if self._inode is not None:
            self._inode.is_mapped = True
        return self

    def flush(self, offset: int = 0, size: int = -1, /) -> None:
        """Sync the pages that hold a range of bytes."""
        size = len(self) - offset if size == -1 else size
        super().flush(offset, size)
        loop = current.loop
        if loop is not None and self._inode is not None:
            loop.crash_point("flushing a memory map")
            end = offset + size + -size % mmap.PAGESIZE
            record_write(loop, self._inode, Write(self.size()))
            record_write(loop, self._inode, Write(self._offset + offset, self[offset:end], is_synced=True))


def watch_writes(patches: Patches) -> None:
    """Patch the functions that write to an open file, or sync it. Buffered files call those of `FileIO`."""
    patches.method(io.FileIO, "write", as_kernel(_write))
    patches.method(io.FileIO, "truncate", as_kernel(resize))
    replacements: dict[str, Callable[..., Any]] = {
        "write": _write,
        "pwrite": _write,
        "writev": _writev,
        "pwritev": _writev,
        "sendfile": _sendfile,
        "copy_file_range": _copy_file_range,
        "ftruncate": resize,
        "posix_fallocate": resize,
        "fsync": _fsync,
        "fdatasync": _fsync,
        "sync": _sync,
    }
    for name, replacement in replacements.items():
        patches.function(os, name, as_kernel(replacement))
    patches.set(mmap, "mmap", _Map)
    with suppress(ImportError, AttributeError):  # only macOS has it
        fcntl = import_module("fcntl")
        patches.function(fcntl, "fcntl", as_kernel(partial(_fcntl, fcntl.F_FULLFSYNC)))
