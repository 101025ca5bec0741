"""Steps that do real computation: a write-ahead log whose pages are protected by a pure-Python CRC-32.

Each record's checksum continues that of the previous one, and recovery verifies them all. This is the cost of
a model that calls production code. There is no TLA+ equivalent.
"""

from typing import Literal

from seatrial import Process, System, may, require, scenario

PAGE_BYTES = 128


def checksum(value: int, previous: int) -> int:
    """Return the CRC-32 of a page that is filled with one value, continuing from another."""
    crc = previous ^ 0xFFFFFFFF
    for byte in [value] * PAGE_BYTES:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0xEDB88320 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


class Log(Process):
    capacity: int
    pages: tuple[tuple[int, int], ...] = ()
    """The value and the checksum of each page."""
    committed: int = 0
    is_torn: bool = False

    @may
    def append(self, value: Literal[1, 2, 3], *, tears: bool) -> None:
        """Write a page. A torn write stores the checksum but not the value."""
        require(not self.is_torn and len(self.pages) < self.capacity)
        crc = checksum(value, self.pages[-1][1] if self.pages else 0)
        self.pages += ((0 if tears else value, crc),)
        self.is_torn = tears
        self.committed += not tears

    @may
    def recover(self) -> None:
        """Truncate the log at the first page with a wrong checksum."""
        valid = previous = 0
        for value, crc in self.pages:
            if checksum(value, previous) != crc:
                break
            valid, previous = valid + 1, crc
        self.pages, self.is_torn = self.pages[:valid], False


@scenario
def checksummed_log(pages: int = 7) -> System:
    """The log starts empty."""
    return System(log=Log(capacity=pages))


@checksummed_log.always
def exactly_the_committed_pages_survive(log: Log) -> bool:
    """Recovery removes a torn page, and no other."""
    return len(log.pages) == log.committed + log.is_torn
