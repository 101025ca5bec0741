"""Notice hosts that communicate through files, which they can only because they run on one computer."""

import os
from collections import defaultdict

from seatrial.aio.checking.outcome import Result
from seatrial.aio.checking.tolerance import IN_CHECK
from seatrial.aio.definition import Definition
from seatrial.aio.kernel.loop import HostLoop

REMEDY = (
    "Keep the files of each host under its host.disk. If a module has stored the path, load it in boot with "
    "host.import_private. If the files stand for an external service, set shared_globals = ['tempfile']"
)


class SharedFiles:
    """Watches which host writes and reads each file in one run.

    The client and the checks may use any file. Hosts may also write to one temporary file, such as a log.
    """

    def __init__(self, definition: Definition, result: Result) -> None:
        self._hosts = definition.hosts
        self._result = result
        self._writers = defaultdict[str, set[str]](set)

    def on_change(self, loop: HostLoop, path: str, keeps_content: bool) -> None:  # noqa: FBT001  # a callback
        """Record who has contributed to a file, and report a write to the disk of another host."""
        if not keeps_content:
            self._writers[path].clear()
        self._writers[path].add(loop.machine.name)
        owner = path.partition(os.sep)[0]
        self._report(loop, owner, f"writes to the disk of {owner}")

    def on_read(self, loop: HostLoop, path: str) -> None:
        """Report a read of a file that another host has written."""
        for writer in sorted(self._writers[path]):
            self._report(loop, writer, f"reads the file {path} that {writer} has written")

    def _report(self, loop: HostLoop, other: str, action: str) -> None:
        host = loop.machine.name
        if host != other and {host, other}.issubset(self._hosts) and not IN_CHECK.get():
            self._result.shared_store = f"{host} {action}, as real machines cannot. {REMEDY}"
