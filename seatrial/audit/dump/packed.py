"""Search a compressed or binary file of a bundle for objects, which the audit would otherwise miss."""

import bz2
import gzip
import io
import lzma
import re
import tarfile
import zipfile
import zlib
from collections.abc import Callable, Iterator
from pathlib import PurePosixPath
from typing import IO, Any

from seatrial.audit.dump import relevance
from seatrial.audit.dump.bundles import BundleFile
from seatrial.audit.dump.members import is_member_list
from seatrial.audit.dump.recognition import may_replace_objects
from seatrial.audit.dump.tables import bare_names, named_objects
from seatrial.core.errors import WrongUsage
from seatrial.manifests import documents
from seatrial.manifests.objects import REFUSING_KINDS, built_in_items
from seatrial.support.files import decode_text

_DECOMPRESSORS: dict[bytes, Callable[[IO[bytes]], Any]] = {
    b"\x1f\x8b": gzip.open,
    b"BZh": bz2.open,
    b"\xfd7zXZ": lzma.open,
}
_ZIP = (b"PK\x03\x04", b"PK\x05\x06")
_UNSUPPORTED = (b"\x28\xb5\x2f\xfd", b"7z\xbc\xaf", b"Rar!\x1a")
_ERRORS = (
    OSError,
    EOFError,
    RuntimeError,
    ValueError,
    zlib.error,
    lzma.LZMAError,
    zipfile.BadZipFile,
    tarfile.TarError,
)
_MAX_DEPTH = 8


def is_packed(data: bytes) -> bool:
    return data.startswith((*_ZIP, *_DECOMPRESSORS, *_UNSUPPORTED)) or documents.is_tar(data)


def may_hold_objects(data: bytes, *, is_compressed: bool, name: str) -> bool:
    """Return whether a compressed or binary file may contain Kubernetes objects or etcd's members.

    The result is also True if the file cannot be unpacked or is too large, since objects cannot be ruled out.
    `is_compressed` says that the file's name indicates compression.
    """
    size = 0
    directory = PurePosixPath(name).name.partition(".")[0]
    try:
        for member, content in _unpacked(name, data, depth=0):
            size += len(content)
            file = _entry(member)
            if relevance.kind_of_resource(directory) and not relevance.kind_in_path(file):
                file = _entry(f"{directory}/{file.path.name}")  # an archive's name counts like a directory's
            is_unreadable = size > documents.MAX_BYTES or documents.is_other_unicode(content)
            if is_unreadable or _shows_objects(file, content):
                return True
    except _ERRORS:
        return True
    return is_compressed and not is_packed(data)


def _shows_objects(file: BundleFile, data: bytes) -> bool:
    if is_packed(data):
        return False  # its members are judged one by one
    try:
        text = documents.decode(data, file.label)
    except WrongUsage:  # no JSON or YAML has a NUL, so the damage stays visible
        text = decode_text(data, "replace").replace("\N{REPLACEMENT CHARACTER}", "\0")
    kind = relevance.promised_kind(file)  # a table may have its kind only in its path
    if kind and (any(named_objects(text, kind)) or any(bare_names(text, kind))):
        return True
    is_empty = relevance.says_none(text)
    may_refuse = kind in REFUSING_KINDS and not (is_empty or "items" in text)
    if may_refuse or may_replace_objects(file, text) or is_member_list(text):
        return True
    is_collected = relevance.is_data(file) or (relevance.looks_collected(text) and (kind or text.strip()))
    if not is_collected or relevance.is_null(text):
        return relevance.shows_objects(data)
    try:
        return bool(list(built_in_items(documents.parse_documents(text, file.label), file.label, set())))
    except WrongUsage as error:
        return relevance.is_damaged_part(file, text, error)


def _unpacked(name: str, data: bytes, depth: int) -> Iterator[tuple[str, bytes]]:
    """Yield ``(name, content)`` for a file and, recursively, for each file packed in it that is not a log."""
    if depth > _MAX_DEPTH or data.startswith(_UNSUPPORTED):
        raise ValueError("cannot be unpacked")
    yield name, data
    for member, stream in _members(name, data):
        head = stream.read(relevance.HEAD_BYTES)
        if not relevance.is_log(_entry(member), head):
            yield from _unpacked(member, head + stream.read(documents.MAX_BYTES), depth + 1)


def _members(name: str, data: bytes) -> Iterator[tuple[str, IO[bytes]]]:
    stream = io.BytesIO(data)
    if data.startswith(_ZIP):
        with zipfile.ZipFile(stream) as archive:
            yield from ((member.filename, archive.open(member)) for member in archive.infolist())
    elif documents.is_tar(data):
        with tarfile.open(mode="r:", fileobj=stream, ignore_zeros=True) as tar:
            for entry in tar:
                if entry.isfile() and (content := tar.extractfile(entry)):
                    yield entry.name, content
    for magic, unpack in _DECOMPRESSORS.items():
        if data.startswith(magic):
            yield re.sub(r"\.(?:gz|bz2|xz)$", "", name), unpack(stream)


def _entry(name: str) -> BundleFile:
    return BundleFile(name, PurePosixPath(name), name, size=0, open=lambda: None)
