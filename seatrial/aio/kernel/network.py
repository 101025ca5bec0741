"""The machines' names and addresses, and the links between them."""

import os
import re
from collections.abc import Callable
from contextvars import ContextVar
from pathlib import Path
from random import Random
from typing import Generic
from zlib import crc32

from seatrial.aio.kernel.json_text import compact
from seatrial.aio.kernel.machine import Loop, Machine
from seatrial.aio.kernel.world import World

SUBNET = "127.77.0."
"""Loopback addresses, so that native code that bypasses the simulation cannot reach another computer."""

MIN_LATENCY, MAX_LATENCY, LOCAL_LATENCY = 2e-4, 3e-3, 5e-5

PREVIEW = 200
"""The number of bytes of a message that a timeline keeps."""

_REMARK = r"(?P<remark>(?: \([^()]*\))?)"
_LONG_JSON = re.compile(rf"(?P<fields>.*) \([\d,]+ bytes, CRC \w{{8}}\){_REMARK}", re.DOTALL)
_ESCAPED = re.compile(rf"(?:\(\d+ bytes\) )?(?P<data>(?:[ -\[\]-~]|\\[nrt\\]|\\x[0-9a-f]{{2}})*?){_REMARK}")
"""The forms of a `preview`. The reason why a message was lost may follow in parentheses."""

IS_SERVING = ContextVar("serving a connection", default=False)
"""Whether the running task or callback was started, directly or indirectly, by accepting a connection."""


class Link(Generic[Loop]):
    """One direction between two machines, with the faults that are in force.

    Attributes:
        loss: The probability that a packet is lost.
        duplicate: The probability that a datagram arrives twice.
        delay: The most seconds that a packet is delayed.
        split: The probability that a write to a stream arrives in pieces.
    """

    __slots__ = ("delay", "destination", "duplicate", "is_cut", "loss", "random", "source", "split")

    def __init__(self, source: Machine[Loop], destination: Machine[Loop], random: Random) -> None:
        self.source = source
        self.destination = destination
        self.random = random
        self.repair()

    def repair(self) -> None:
        """Remove all faults."""
        self.is_cut = False
        self.loss = self.duplicate = self.delay = self.split = 0.0

    def latency(self) -> float:
        """Draw the seconds that a packet takes."""
        if self.source is self.destination:
            return LOCAL_LATENCY
        return MIN_LATENCY + (MAX_LATENCY - MIN_LATENCY + self.delay) * self.random.random()

    def drops(self) -> bool:
        """Draw whether a packet fails to arrive."""
        return (
            self.is_cut or self.destination.is_silent or (self.loss > 0 and self.random.random() < self.loss)
        )


class Network(Generic[Loop]):
    """All machines of a run, and the links between them.

    Attributes:
        messages: The number of messages that have passed from one machine to another.
        root: The run's directory with a trailing separator. The path of every file on a disk starts with it.
        describe: Returns the text of a message for the timeline.
        cuts_in_flight: Whether a datagram is lost if its link is cut while it is on its way.
    """

    def __init__(self, world: World[Loop], names: list[str], directory: Path) -> None:
        self.world = world
        self.messages = 0
        self.root = f"{directory}{os.sep}"
        self.describe: Callable[[bytes], str] = preview
        self.cuts_in_flight = False
        self.machines = {
            name: Machine(world, name, f"{SUBNET}{number}", directory / name)
            for number, name in enumerate(names, start=1)
        }
        self.by_address = {machine.address: machine for machine in self.machines.values()}
        self.links = {
            (source, destination): Link(
                source, destination, world.random(f"{source.name}>{destination.name}")
            )
            for source in self.machines.values()
            for destination in self.machines.values()
        }

    def loops(self) -> list[Loop]:
        """Return the event loops of all programs so far, including those that have crashed."""
        machines = self.machines.values()
        return [loop for machine in machines for loop in (*machine.earlier, machine.loop) if loop is not None]

    def resolve(self, name: str) -> str | None:
        """Return the address of a name, or None."""
        name = name.lower().removesuffix(".")
        if name == "localhost":
            return "127.0.0.1"
        return self.machines[name].address if name in self.machines else None

    def note_arrival(self, link: Link[Loop], data: bytes, sent: float) -> None:
        """Count a message, and add it to the timeline."""
        self.messages += link.source is not link.destination
        if self.world.timeline is not None:
            self.world.note("message", link.destination.name, self.describe(data), link.source.name, sent)


def preview(data: bytes) -> str:
    """Return the beginning of a message as escaped text, or the fields of a long message of JSON.

    A truncated message gets a checksum, so that comparing two timelines also covers the omitted bytes.
    """
    if len(data) > PREVIEW and (fields := compact(data)):
        return f"{fields} ({len(data):,} bytes, CRC {crc32(data):08x})"
    text = data[:PREVIEW].decode("latin-1").encode("unicode_escape").decode()
    if len(data) > PREVIEW:
        return f"({len(data):,} bytes) {text}… CRC {crc32(data):08x}"
    return f"({len(data)} bytes) {text}" if r"\x" in text else text


def brief_preview(text: str) -> str | None:
    """Return the `preview` of a message of JSON as its kind and values, or None for any other text."""
    if long := _LONG_JSON.fullmatch(text):
        return long["fields"] + long["remark"]
    short = _ESCAPED.fullmatch(text)
    fields = short and compact(short["data"].encode().decode("unicode_escape").encode("latin-1"))
    return fields + short["remark"] if short and fields else None


def fingerprint(text: str) -> str:
    """Reduce the `preview` of a long message to its checksum, which every release has stored."""
    return re.sub(r"^.* CRC (\w{8})\)?", r"\1", text, flags=re.DOTALL)
