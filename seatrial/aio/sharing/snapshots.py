"""Compare and copy an opaque store as a whole."""

import sys
from collections.abc import Callable
from contextlib import closing, suppress
from copy import deepcopy
from functools import partial
from importlib import import_module
from io import BytesIO, StringIO
from operator import methodcaller
from pickle import HIGHEST_PROTOCOL, Pickler, PicklingError
from typing import Any
from weakref import WeakKeyDictionary, WeakSet, WeakValueDictionary
from zlib import crc32

from attrs import define

STREAMS = (BytesIO, StringIO)

_BYTES_PER_ENTRY = 5000
"""Comparing an entry of a weak collection takes about as long as comparing this many bytes."""

_MAX_PAGES = 500
"""The maximum number of pages that are read from a database. A larger database gets no snapshot."""

_FORMAT_VERSIONS = slice(18, 20)
"""The bytes of a SQLite header that select write-ahead logging, which needs a file."""

_ROLLBACK_JOURNAL = b"\1\1"

Snapshot = Callable[[], Any]
"""A function that returns a new copy of a store, as it was when the snapshot was taken."""


@define
class Digest:
    """The size of a store in bytes, and a value that changes with its content."""

    size: int = 0
    version: Any = 0

    def write(self, data: Any) -> None:
        """Add a chunk of a pickle to the digest. This method lets a `Pickler` use the digest as its file."""
        self.size += memoryview(data).nbytes
        self.version = crc32(data, self.version)


class _Uncommitted(Exception):  # noqa: N818  # not an error
    """SQLite refuses a backup while its source has uncommitted changes."""


class _CarefulPickler(Pickler):
    """Refuses an object with a finalizer, since finalizing a copy would close what the original holds."""

    def reducer_override(self, obj: object) -> Any:
        if hasattr(type(obj), "__del__") and type(obj) not in STREAMS:
            raise PicklingError
        return NotImplemented


def is_sqlite(value: object, class_name: str) -> bool:
    """Return whether a value is an instance of ``sqlite3.<class_name>``, without importing that module."""
    return issubclass(type(value), getattr(sys.modules.get("sqlite3"), class_name, ()))


def digest_of(store: Any) -> Digest:
    """Return a digest that changes with the content of a store.

    If a store other than a database cannot be pickled, its digest equals no other, so it counts as changed.
    """
    if is_sqlite(store, "Connection"):
        return _digest_of_database(store)
    try:
        return _digest_of_pickle(store)
    except Exception:  # noqa: BLE001  # each class refuses in its own way
        return Digest(version=object())


def take_snapshot(store: Any) -> Snapshot | None:
    """Remember the content of a store. Return None if it cannot be copied."""
    if is_sqlite(store, "Connection"):
        return _snapshot_of_database(store)
    # Nothing would keep the deep copies of weakly held items alive.
    is_shallow = isinstance(store, WeakSet | WeakValueDictionary)
    duplicate = methodcaller("copy") if is_shallow else deepcopy
    try:
        _digest_of_pickle(store)  # refuses an object with a finalizer
        return partial(duplicate, duplicate(store))
    except Exception:  # noqa: BLE001  # each class refuses in its own way
        return None


def may_have_rows(snapshot: Snapshot) -> bool:
    """Return whether the snapshot of a database has any rows, or cannot be queried.

    Such rows were there before the first run, so an earlier process may have written them.
    """
    sqlite3 = import_module("sqlite3")
    database = snapshot()
    database.text_factory = str
    cursor = sqlite3.Cursor(database)  # it ignores the row factory
    try:
        tables = cursor.execute("SELECT name FROM sqlite_master WHERE type = 'table'").fetchall()
        quoted = (name.replace('"', '""') for (name,) in tables)
        return any(cursor.execute(f'SELECT 1 FROM "{name}"').fetchone() for name in quoted)  # noqa: S608
    except sqlite3.Error:  # the copy lacks a collation or an extension
        return True


def _digest_of_pickle(store: Any) -> Digest:
    """Return the size and checksum of a store's pickle.

    Weak collections cannot be pickled, so a list of their items is used. Weakly held items belong to other
    objects, so only their ids count.
    """
    digest = Digest()
    content = store
    if isinstance(store, WeakKeyDictionary):
        content = [(id(key), value) for key, value in store.items()]
    elif isinstance(store, WeakValueDictionary):
        content = [(id(key), id(value)) for key, value in store.items()]
    elif isinstance(store, WeakSet):
        content = [*map(id, store)]
    if content is not store:
        digest.size = len(content) * _BYTES_PER_ENTRY
    _CarefulPickler(digest, HIGHEST_PROTOCOL).dump(content)
    return digest


def _database_content(connection: Any) -> bytearray | None:
    """Return the serialized content of a database, or None if it cannot be read now.

    This uses the backup API, because the connection's trace callback and authorizer would see SQL statements.
    Only a database with uncommitted changes is serialized directly.
    """
    sqlite3 = import_module("sqlite3")

    def require_completion(status: int, _remaining: int, _total: int) -> None:
        if status == sqlite3.SQLITE_BUSY and connection.in_transaction:
            raise _Uncommitted
        if status != sqlite3.SQLITE_DONE:
            raise sqlite3.OperationalError("the database is locked or too large")

    with closing(sqlite3.connect(":memory:")) as target:
        try:
            source = connection
            with suppress(_Uncommitted):
                connection.backup(target, pages=_MAX_PAGES, progress=require_completion)
                source = target
            content = bytearray(source.serialize())
        except (sqlite3.Error, AttributeError):  # older versions of SQLite cannot serialize
            return None
    content[_FORMAT_VERSIONS] = _ROLLBACK_JOURNAL
    return content


def _digest_of_database(connection: Any) -> Digest:
    try:
        changes = connection.total_changes
    except import_module("sqlite3").ProgrammingError:  # it is closed
        return Digest()
    content = _database_content(connection) or b""
    return Digest(len(content), (changes, crc32(content)))


def _snapshot_of_database(connection: Any) -> Snapshot | None:
    sqlite3 = import_module("sqlite3")
    try:
        content = _database_content(connection)
    except sqlite3.ProgrammingError:  # it is closed
        return None
    if content is None:
        return None
    names = ("isolation_level", "row_factory", "text_factory")
    settings = {name: getattr(connection, name) for name in names}
    self_closing = type("Connection", (sqlite3.Connection,), {"__del__": sqlite3.Connection.close})

    def connect() -> Any:
        new = self_closing(":memory:", check_same_thread=False)
        for name, value in settings.items():
            setattr(new, name, value)
        new.deserialize(content)
        return new

    return connect
