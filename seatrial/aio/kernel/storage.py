"""Map the real files of a run to their simulated inodes.

Call these functions only while no host is running, so that they use the unpatched file operations.
"""

import os
from pathlib import Path
from stat import S_IMODE, S_ISDIR, S_ISLNK, S_ISREG

from seatrial.aio.kernel.durability import Inode, Write


class Storage:
    """The inodes of all disks and of the temporary directory, between which files can move.

    Attributes:
        records_writes: Whether the run has a power failure. Otherwise, only timestamps are kept.
    """

    def __init__(self) -> None:
        self.records_writes = False
        self._inodes: dict[tuple[int, int], Inode] = {}

    def find(self, status: os.stat_result) -> Inode | None:
        """Return the inode of a real file, if it is known."""
        return self._inodes.get((status.st_dev, status.st_ino))

    def add(self, status: os.stat_result, now: int) -> Inode:
        """Register a new file."""
        inode = Inode(status.st_mode, now, now, now)
        self._inodes[status.st_dev, status.st_ino] = inode
        return inode

    def adopt(self, status: os.stat_result, now: int) -> Inode:
        """Return the inode of a real file, and register it if it is unknown.

        An unknown regular file must have been created by native code, and is marked as native.
        """
        inode = self.find(status)
        if inode is None:
            inode = self.add(status, now)
            inode.is_native = S_ISREG(status.st_mode)
        return inode

    def forget(self, status: os.stat_result) -> None:
        """Drop a deleted file, whose number may be used again."""
        self._inodes.pop((status.st_dev, status.st_ino), None)

    def read_tree(self, path: Path, now: int) -> Inode:
        """Read a real file or directory into its inode."""
        status = path.lstat()
        inode = self.adopt(status, now)
        inode.mode = status.st_mode
        if S_ISDIR(inode.mode):
            inode.entries = {entry.name: self.read_tree(entry, now) for entry in path.iterdir()}
        else:
            read_content(inode, path)
            notice_native_write(inode, path, status, now)
        return inode

    def replace_tree(self, path: Path, root: Inode, old: Path) -> None:
        """Move a directory to `old`, and write a tree in its place.

        A dead program still has files open. It must not flush into the new ones, or keep its locks on them.
        """
        path.rename(old)
        inodes = {root, *(inode for _, inode in root.walk())}
        self._inodes = {key: inode for key, inode in self._inodes.items() if inode not in inodes}
        self._write(path, root, {})

    def _write(self, path: Path, inode: Inode, written: dict[Inode, Path]) -> None:
        if S_ISLNK(inode.mode):
            path.symlink_to(os.fsdecode(inode.content))
        elif S_ISDIR(inode.mode):
            path.mkdir()
            for name, entry in inode.entries.items():
                self._write(path / name, entry, written)
        elif inode in written:
            path.hardlink_to(written[inode])
        else:
            path.write_bytes(inode.content)
            written[inode] = path
        status = path.lstat()
        if status.st_mode != inode.mode:
            path.chmod(S_IMODE(inode.mode))
        if inode.is_native:
            os.utime(path, (0, 0))
        if inode.is_mapped and inode.expected() != inode.content:
            inode.add(Write(0, inode.content))
        inode.is_mapped = False
        self._inodes[status.st_dev, status.st_ino] = inode


def read_content(inode: Inode, path: Path | str, dir_fd: int | None = None) -> None:
    """Read the data of a file, or the target of a symbolic link, which needs no sync of its own."""
    if S_ISLNK(inode.mode):
        inode.content = os.fsencode(os.readlink(path, dir_fd=dir_fd))
        inode.sync_content()
    elif S_ISREG(inode.mode):
        with open(path, "rb", 0, opener=lambda name, flags: os.open(name, flags, dir_fd=dir_fd)) as file:
            inode.content = file.read()


def notice_native_write(inode: Inode, file: Path | str | int, status: os.stat_result, now: int) -> None:
    """Set the simulated timestamps of a file to `now` if native code has written to it since the last call.

    The real modification time is then reset to zero, so that any other value reveals a new write.
    """
    if inode.is_native and status.st_mtime_ns:
        inode.modified = inode.changed = now
        os.utime(file, (0, 0))
