"""List the files of a *bundle*: a directory, or a ``.tar.gz`` archive, which is not unpacked to disk."""

import gzip
import os
import sys
import tarfile
import zlib
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path, PurePath, PurePosixPath
from typing import IO, NamedTuple

from seatrial.core.errors import WrongUsage
from seatrial.manifests import documents
from seatrial.manifests.documents import Source, name_of

MAX_EXPANSION = 16
"""An archive, with its logs, may unpack to this many times the size limit of its objects."""

MAX_FILES = 1_000_000

_GZIP = b"\x1f\x8b"


class BundleFile(NamedTuple):
    """An entry of a directory or an archive.

    Attributes:
        name: Its path within the bundle.
        path: Its full path, including any directories above the bundle. Their names may indicate the kind of
            its objects.
        label: Its name in error messages.
        open: Returns a binary stream, or None if the entry is not a regular file. It may be called only until
            the next entry is listed.
    """

    name: str
    path: PurePath
    label: str
    size: int
    open: Callable[[], IO[bytes] | None]


def directory_files(directory: Path) -> Iterator[BundleFile]:
    """Yield the entries below a directory. Hidden and linked directories are not entered."""

    def refuse(error: OSError) -> None:
        raise WrongUsage(f"{error.filename} cannot be read: {error.strerror}") from error

    for parent, directories, files in os.walk(directory, onerror=refuse):
        closed = [name for name in directories if name.startswith(".") or Path(parent, name).is_symlink()]
        directories[:] = sorted(set(directories).difference(closed))
        for name in sorted(files + closed):
            path = Path(parent, name)
            size = path.stat().st_size if path.is_file() else 0
            opener = partial(_open_file, path, directory)
            yield BundleFile(path.relative_to(directory).as_posix(), path.absolute(), str(path), size, opener)


def _open_file(path: Path, directory: Path) -> IO[bytes] | None:
    if path.is_dir() and not path.resolve().is_relative_to(directory.resolve()):
        raise WrongUsage(f"{path} is a link to another directory; replace it with a copy")
    return path.open("rb") if path.is_file() else None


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
    """A gzip file that refuses a single read of more than about `documents.MAX_BYTES`.

    `tarfile` reads an extended header into memory in one call, whatever size the archive claims for it.
    """

    def read(self, size: int | None = -1) -> bytes:
        if size is None or not 0 <= size <= documents.MAX_BYTES + tarfile.RECORDSIZE:
            raise tarfile.ReadError
        return super().read(size)


@contextmanager
def archive_files(source: Source) -> Iterator[Iterator[BundleFile]]:
    """Open a ``.tar.gz`` archive as a context manager that provides an iterator over its entries.

    Raises WrongUsage if any part of the archive is damaged, which may be detected only on exit.
    """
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
        if not member.isdir():
            opener = partial(archive.extractfile, member) if member.isfile() else lambda: None
            yield BundleFile(str(path), path, f"{path} in {name}", member.size, opener)
