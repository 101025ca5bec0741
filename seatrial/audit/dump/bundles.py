"""List the files of a directory, or of a ``.tar.gz`` archive without unpacking it."""

import gzip
import os
import sys
import tarfile
import zlib
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path, PurePath, PurePosixPath
from typing import NamedTuple

from seatrial.audit.dump import documents
from seatrial.audit.dump.documents import Source, decode, name_of, read_source, too_large
from seatrial.core.errors import WrongUsage

MAX_EXPANSION = 16
"""An archive, with its logs, may unpack to this many times the size limit of its objects."""

MAX_FILES = 1_000_000

_GZIP = b"\x1f\x8b"


class BundleFile(NamedTuple):
    """An entry of a directory or an archive.

    Attributes:
        name: Its path within the bundle.
        path: Its path with the directories around the bundle, whose names may tell its kind.
        label: Its name in error messages.
        read: Returns its text, until the next entry is listed. None if it is no regular file.
    """

    name: str
    path: PurePath
    label: str
    size: int
    read: Callable[[], str] | None


def directory_files(directory: Path) -> Iterator[BundleFile]:
    """Yield the entries below a directory. Links to directories are not followed."""

    def refuse(error: OSError) -> None:
        raise WrongUsage(f"{error.filename} cannot be read: {error.strerror}") from error

    for parent, directories, files in os.walk(directory, onerror=refuse):
        directories[:] = sorted(name for name in directories if not name.startswith("."))
        links = [name for name in directories if Path(parent, name).is_symlink()]
        for name in sorted(files + links):
            path = Path(parent, name)
            size = path.stat().st_size if path.is_file() else 0
            read = partial(read_source, path) if path.is_file() else None
            yield BundleFile(path.relative_to(directory).as_posix(), path.absolute(), str(path), size, read)


def is_compressed(source: Source) -> bool:
    """Return whether a regular file or standard input is in gzip's format."""
    try:
        if source == "-":
            peek = getattr(sys.stdin.buffer, "peek", None)
            return peek is not None and bool(peek(len(_GZIP)).startswith(_GZIP))
        if not Path(source).is_file():
            return False  # a pipe can be read only once
        with Path(source).open("rb") as file:
            return file.read(len(_GZIP)) == _GZIP
    except OSError:
        return False


class _LimitedGzip(gzip.GzipFile):
    """Refuses an extended header of any size, which `tarfile` would read into memory."""

    def read(self, size: int | None = -1) -> bytes:
        if size is None or not 0 <= size <= documents.MAX_BYTES + tarfile.RECORDSIZE:
            raise tarfile.ReadError
        return super().read(size)


@contextmanager
def archive_files(source: Source) -> Iterator[Iterator[BundleFile]]:
    """Open an archive and give its entries. Raises WrongUsage if any part of it is damaged."""
    name = name_of(source)
    try:
        with (
            _LimitedGzip(mode="rb", fileobj=sys.stdin.buffer)
            if source == "-"
            else _LimitedGzip(source) as stream,
            tarfile.open(mode="r:", fileobj=stream) as archive,
        ):
            yield _members(archive, name)
            # tarfile takes a damaged header for the end. Reading the rest also verifies the checksum.
            padding = stream.read(min(2**24, documents.MAX_BYTES) + tarfile.RECORDSIZE)
            is_whole = bool(padding) and not any(padding) and not stream.read(1)
    except (OSError, EOFError, RecursionError, zlib.error, tarfile.TarError):
        is_whole = False
    if not is_whole:
        raise WrongUsage(
            f"{name} is not a whole .tar.gz archive; copy it again or, if it is one file, decompress it"
        )


def _members(archive: tarfile.TarFile, name: str) -> Iterator[BundleFile]:
    limit = MAX_EXPANSION * documents.MAX_BYTES
    size = 0
    for number, member in enumerate(archive, start=1):
        size += member.size
        if max(size, member.offset_data) > limit or number > MAX_FILES:
            raise WrongUsage(
                f"{name} unpacks to more than {limit // 2**20:,} MiB or {MAX_FILES:,} files; "
                "unpack only the directory with its objects, and name that"
            )
        path = PurePosixPath(member.name)
        is_hidden = any(part.startswith(".") and part != ".." for part in path.parent.parts)
        if not member.isdir() and not is_hidden:
            label = f"{path} in {name}"
            yield BundleFile(str(path), path, label, member.size, partial(_read, archive, member, label))


def _read(archive: tarfile.TarFile, member: tarfile.TarInfo, label: str) -> str:
    file = archive.extractfile(member) if member.isfile() else None
    if file is None:
        raise WrongUsage(f"{label} is a link or a device; unpack the archive, and name its directory")
    if member.size > documents.MAX_BYTES:
        raise too_large(label)
    return decode(file.read(), label)
