"""Compare and copy an opaque store as a whole."""

import sys
from collections.abc import Callable
from copy import deepcopy
from functools import partial
from importlib import import_module
from io import BytesIO, StringIO
from operator import methodcaller
from pickle import HIGHEST_PROTOCOL, Pickler
from typing import Any
from weakref import WeakKeyDictionary, WeakSet, WeakValueDictionary
from zlib import crc32

from attrs import define

STREAMS = (BytesIO, StringIO)
_WEAK_COLLECTIONS = (WeakKeyDictionary, WeakSet, WeakValueDictionary)

_FORMAT_VERSIONS = slice(18, 20)
"""The bytes of a SQLite header that select write-ahead logging, which needs a file."""

_ROLLBACK_JOURNAL = b"\1\1"

Snapshot = Callable[[], Any]
"""Returns a new copy of a store, as it was when the snapshot was taken."""


@define
class Digest:
    """The size of a store in bytes, and a value that changes with its content."""

    size: int = 0
    version: Any = 0

    def write(self, data: Any) -> None:
        """Add a part of a pickle."""
        self.size += memoryview(data).nbytes
        self.version = crc32(data, self.version)


def is_sqlite(value: object, class_name: str) -> bool:
    """Return whether a value has a class of sqlite3, without importing that optional module."""
    return issubclass(type(value), getattr(sys.modules.get("sqlite3"), class_name, ()))


def digest_of(store: Any) -> Digest:
    """Summarize a store. If its content cannot be read, the result equals no other."""
    if is_sqlite(store, "Connection"):
        return _digest_of_database(store)
    digest = Digest()
    try:
        Pickler(digest, HIGHEST_PROTOCOL).dump(store)
    except Exception:  # noqa: BLE001  # each class refuses in its own way
        return Digest(version=object())
    return digest


def is_database_file(store: Any) -> bool:
    """Return whether a store is an open connection to a file, which may hold the data of an earlier process."""
    if not is_sqlite(store, "Connection") or digest_of(store) == Digest():
        return False
    _, _, file = _pragma(store, "database_list")
    return bool(file)


def take_snapshot(store: Any) -> Snapshot | None:
    """Remember the content of a store. Return None if it cannot be copied."""
    try:
        if is_sqlite(store, "Connection"):
            return _snapshot_of_database(store)
        if hasattr(type(store), "__del__") and type(store) not in STREAMS:
            return None  # finalizing a copy would close what the original holds
        # Nothing would keep the deep copies of weakly held items alive.
        duplicate = methodcaller("copy") if isinstance(store, _WEAK_COLLECTIONS) else deepcopy
        return partial(duplicate, duplicate(store))
    except Exception:  # noqa: BLE001  # each class refuses in its own way
        return None


def _pragma(connection: Any, name: str) -> Any:
    cursor = import_module("sqlite3").Cursor(connection)  # it ignores the row factory
    row, *_ = cursor.execute(f"PRAGMA {name}").fetchall()
    return row


def _digest_of_database(connection: Any) -> Digest:
    sqlite3 = import_module("sqlite3")
    try:
        (pages,) = _pragma(connection, "page_count")
        (page_size,) = _pragma(connection, "page_size")
        versions = [_pragma(connection, name) for name in ("schema_version", "user_version")]
    except sqlite3.ProgrammingError:  # it is closed, or belongs to another thread
        return Digest()
    except sqlite3.Error:
        return Digest(version=object())
    return Digest(pages * page_size, (connection.total_changes, versions))


def _snapshot_of_database(connection: Any) -> Snapshot:
    sqlite3 = import_module("sqlite3")
    content = bytearray()
    if _pragma(connection, "page_count") != (0,):
        content += connection.serialize()
        content[_FORMAT_VERSIONS] = _ROLLBACK_JOURNAL
    names = ("isolation_level", "row_factory", "text_factory")
    settings = {name: getattr(connection, name) for name in names}
    closing = type("Connection", (sqlite3.Connection,), {"__del__": sqlite3.Connection.close})

    def connect() -> Any:
        new = closing(":memory:", check_same_thread=False)
        for name, value in settings.items():
            setattr(new, name, value)
        if content:
            new.deserialize(content)
        return new

    return connect
