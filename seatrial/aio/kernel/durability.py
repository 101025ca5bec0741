"""Track the changes to files that have not been synced, and choose which of them a power failure loses.

Hosts write to real files, which never lose data by themselves. To simulate a power failure, each file has an
`Inode` with its last synced content and the writes since then. Changes to directories are listed in the same
way. `lose_unsynced` then keeps a random part of both.

For example, a program writes ``state.tmp`` and renames it to ``state``, without calling ``fsync``. After a
power failure, ``state`` may have the old content, the new content, a part of the new content, or be empty.

The invariant is that synced data always survives. Files that native code such as SQLite writes also survive
whole, because its writes and syncs cannot be observed.
"""

from collections.abc import Iterator, Sequence
from random import Random
from stat import S_ISDIR
from typing import NamedTuple

from attrs import Factory, define

SECTOR = 512
"""The number of bytes that a disk overwrites atomically."""


@define
class Write:
    """Data written at an offset or, if `data` is None, a truncation to that length."""

    offset: int
    data: bytes | None = None
    is_synced: bool = False

    def apply(self, content: bytearray) -> None:
        """Change the content of a file."""
        content.extend(bytes(max(0, self.offset - len(content))))
        if self.data is None:
            del content[self.offset :]
        else:
            content[self.offset : self.offset + len(self.data)] = self.data

    def sectors(self) -> Iterator["Write"]:
        """Split the data at the boundaries of sectors."""
        data = self.data or b""
        start = 0
        while start < len(data):
            end = start + SECTOR - (self.offset + start) % SECTOR
            yield Write(self.offset + start, data[start:end])
            start = end


@define(eq=False)
class Inode:
    """A file, directory or symbolic link, whatever its names. Times are in nanoseconds of a host's clock.

    Attributes:
        is_native: Whether native code writes to it. Such writes and syncs cannot be observed.
        is_mapped: Whether it can be written through `mmap`.
        synced: The content that is certain to survive.
        writes: The writes since the last sync.
        changes: The unsynced changes to a directory.
        content: The content of the real file. It is read at a crash, or when the file loses a name.
        entries: The entries of the real directory. They are read at a crash.
    """

    mode: int
    accessed: int
    modified: int
    changed: int
    is_native: bool = False
    is_mapped: bool = False
    synced: bytearray = Factory(bytearray)
    writes: list[Write] = Factory(list)
    changes: list["Change"] = Factory(list)
    content: bytes = b""
    entries: dict[str, "Inode"] = Factory(dict)

    def add(self, write: Write) -> None:
        """Record a write. A synchronous one also makes the length of the file durable."""
        if write.is_synced:
            for earlier in self.writes:
                earlier.is_synced |= earlier.data is None
        self.writes.append(write)
        if write.is_synced and all(earlier.is_synced for earlier in self.writes):
            self.sync()

    def sync(self) -> None:
        """Make the data of a file durable, or the entries of a directory."""
        for write in self.writes:
            write.apply(self.synced)
        for change in self.changes:
            change.is_synced = True
        self.writes.clear()
        self.changes.clear()

    def sync_content(self) -> None:
        """Make `content` durable, however it was written."""
        self.sync()
        self.synced = bytearray(self.content)

    def sync_tree(self) -> None:
        """Make a directory durable, with the `content` of everything below it."""
        self.sync()
        for _, inode in self.walk():
            inode.sync_content()

    def expected(self) -> bytearray:
        """Return the content after all recorded writes."""
        content = self.synced.copy()
        for write in self.writes:
            write.apply(content)
        return content

    def has_native_data(self) -> bool:
        """Return whether native code has written this file, or one in this directory."""
        if S_ISDIR(self.mode):
            return any(entry.has_native_data() for entry in self.entries.values())
        return self.is_native or (not self.is_mapped and self.expected() != self.content)

    def walk(self, prefix: str = "") -> Iterator[tuple[str, "Inode"]]:
        """Yield everything below a directory, with its relative path."""
        for name, entry in sorted(self.entries.items()):
            yield prefix + name, entry
            yield from entry.walk(f"{prefix}{name}/")


class Edit(NamedTuple):
    """What a name in a directory referred to before a change, and after it."""

    directory: Inode
    name: str
    old: Inode | None
    new: Inode | None


@define
class Change:
    """A creation, link, removal or rename. Its edits survive together or not at all."""

    action: str
    edits: Sequence[Edit]
    is_synced: bool = False


def lose_unsynced(root: Inode, changes: Sequence[Change], random: Random) -> list[str]:
    """Undo all, some or none of the unsynced changes below `root`, and return a description of each loss.

    Only the inodes are changed. `Storage.replace_tree` writes them to the real files.
    """
    name_risk, data_risk = random.choice(((1, 1), (1, 1), (0, 1), (0, 0.5), (0.5, 0), (0.5, 0.5), (0, 0)))
    losses = [*_undo_changes(changes, name_risk, random)]
    losses.reverse()
    for inode, path in {inode: path for path, inode in root.walk()}.items():
        if not S_ISDIR(inode.mode) and not inode.has_native_data():
            content = _surviving_data(inode, data_risk, random)
            if content != inode.content:
                losses.append(f"data of {path} ({len(inode.content):,} bytes before, {len(content):,} after)")
                inode.content = content
    return losses


def _undo_changes(changes: Sequence[Change], risk: float, random: Random) -> Iterator[str]:
    """Undo each unsynced change to a directory with probability `risk`, and yield its description.

    Changes to the same name reach the disk in order, so a change survives if a later one to that name does.
    Changes to different names are independent.
    """
    settled: set[tuple[Inode, str]] = set()
    for change in reversed(changes):
        names = {(edit.directory, edit.name) for edit in change.edits}
        if change.is_synced or names & settled or _involves_native_code(change) or random.random() >= risk:
            settled |= names
            continue
        for edit in change.edits:
            if edit.old is None:
                del edit.directory.entries[edit.name]
            else:
                edit.directory.entries[edit.name] = edit.old
        yield f"{change.action} of {' to '.join(edit.name for edit in change.edits)}"


def _involves_native_code(change: Change) -> bool:
    return any(
        edit.directory.entries.get(edit.name) is not edit.new
        or (edit.new is not None and edit.new.has_native_data())
        for edit in change.edits
    )


def _surviving_data(inode: Inode, risk: float, random: Random) -> bytes:
    """Return the content of a file after a power failure.

    Appends and truncations survive in order, up to a random byte. Each overwritten sector is lost
    independently, with probability `risk`. A risk of 0 keeps all data, and a risk of 1 only the synced data.
    """
    writes = [*inode.writes, Write(0, inode.content)] if inode.is_mapped else inode.writes
    if not writes or risk == 0:
        return inode.content
    content = inode.synced.copy()
    cut = -1 if risk == 1 else random.randrange(len(writes) + 1)
    for index, write in enumerate(writes):
        is_overwrite = write.data is not None and write.offset < len(content)
        if write.is_synced or (index < cut and not is_overwrite):
            write.apply(content)
        elif write.data is None:
            break  # no later write is synchronous, or this truncation would be durable
        elif is_overwrite:
            for sector in write.sectors():
                if sector.offset <= len(content) and random.random() >= risk:
                    sector.apply(content)
                elif sector.offset + len(sector.data or b"") > len(content):
                    cut = -1  # a later append would leave a hole
        elif index == cut:
            Write(write.offset, write.data[: random.randint(0, len(write.data))]).apply(content)
    return bytes(content)
