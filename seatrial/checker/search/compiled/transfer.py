"""Send values from a forked child to its parent, preserving the identity of objects from before the fork."""

import pickle
from collections.abc import Iterable
from enum import Enum
from io import BytesIO
from operator import getitem
from typing import Any

import attrs

from seatrial.core.process import ProcessId


class Transfer:
    """Serializes plain values, attrs records, `copied` classes and references to `shared` objects."""

    def __init__(self, shared: Iterable[object], copied: tuple[type, ...]) -> None:
        self._copied = copied
        self._shared = {id(value): value for value in shared}

    def dumps(self, value: object) -> bytes:
        """Serialize a value. Raises PicklingError if a copy of it might behave differently."""
        stream = BytesIO()
        _Pickler(stream, self._shared, self._copied).dump(value)
        return stream.getvalue()

    def loads(self, data: bytes) -> Any:
        """Return the value that a child of this process serialized."""
        return _Unpickler(BytesIO(data), self._shared).load()


class _Pickler(pickle.Pickler):
    def __init__(self, stream: BytesIO, shared: dict[int, object], copied: tuple[type, ...]) -> None:
        super().__init__(stream, pickle.HIGHEST_PROTOCOL)
        self._shared, self._copied = shared, copied

    def persistent_id(self, obj: Any) -> int | None:
        return id(obj) if id(obj) in self._shared else None

    def reducer_override(self, obj: Any) -> Any:
        cls = type(obj)
        if isinstance(obj, Enum) and type(obj).__members__.get(obj.name) is obj:
            return getitem, (cls, obj.name)
        if cls is ProcessId:
            return cls, (str(obj),)
        if attrs.has(cls) or cls in self._copied or isinstance(obj, type) or obj is getitem:
            return NotImplemented
        raise pickle.PicklingError(f"cannot send an instance of {cls.__name__}")


class _Unpickler(pickle.Unpickler):
    def __init__(self, stream: BytesIO, shared: dict[int, object]) -> None:
        super().__init__(stream)
        self._shared = shared

    def persistent_load(self, pid: Any) -> Any:
        return self._shared[pid]
