"""An asyncio program that trusts a file which it finds after a crash, but has never synced. Its test fails."""

import asyncio
import os

from hypothesis import settings

from seatrial import FuzzAsyncio, operation


class TestPageCache(FuzzAsyncio):
    hosts = 1
    faults = ["crash", "power"]
    settings = settings(max_examples=2000, derandomize=True, database=None)

    def before_run(self):
        self.is_acknowledged = False

    async def boot(self, host):
        path = host.disk / "identity"
        if not path.exists() or not path.read_text():
            assert not self.is_acknowledged, "the identity was lost"
            with path.open("w") as file:
                file.write("one")
                file.flush()
                await asyncio.sleep(1)
                os.fsync(file.fileno())
            directory = os.open(host.disk, os.O_RDONLY)
            os.fsync(directory)
            os.close(directory)
        self.is_acknowledged = True

    @operation
    async def wait(self, host):
        await asyncio.sleep(0.5)
