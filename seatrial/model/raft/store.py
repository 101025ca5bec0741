"""The key-value state machine, and its commands."""

from typing import TypeAlias

from attrs import frozen

from seatrial.support.text import say

GET, PUT, APPEND = "get", "put", "append"

Pairs: TypeAlias = tuple[tuple[str, str], ...]
"""The keys that have a value, and their values, in sorted order."""


@frozen(cache_hash=True)
class Command:
    """The operation with number `serial`, from 1, of a client. Its retries are equal to it."""

    client: str
    serial: int
    method: str
    key: str
    value: str = ""

    def __str__(self) -> str:
        if self.method == GET:
            return say("get {}", self.key)
        return say("{}={}" if self.method == PUT else "{}+={}", self.key, self.value)


@frozen(cache_hash=True)
class Write(Command):
    """A put of a numbered value, which is shown like the entries of plain Raft: ``v1``."""

    def __str__(self) -> str:
        return self.value


def numbered_write(number: int) -> Write:
    """Return the only command of the client wN, which sets x to vN."""
    return Write(f"w{number}", 1, PUT, "x", f"v{number}")


def numbered_read(number: int) -> Command:
    """Return the only command of the client rN, which reads x."""
    return Command(f"r{number}", 1, GET, "x")


@frozen(cache_hash=True)
class Session:
    """A client's latest command, and its result."""

    client: str
    serial: int
    result: str

    def __str__(self) -> str:
        return f"{self.client}.{self.serial} → {self.result!r}"


def execute(pairs: Pairs, method: str, key: str, value: str = "") -> tuple[Pairs, str]:
    """Return the store after a command, and the result: "ok" for a put, and otherwise the key's value."""
    store = dict(pairs)
    if method != GET:
        store[key] = store.get(key, "") + value if method == APPEND else value
    return tuple(sorted(store.items())), "ok" if method == PUT else store.get(key, "")
