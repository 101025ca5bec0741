"""A lone server that commits an entry just before it saves it. Its test fails."""

import asyncio

from hypothesis import settings

from seatrial import FuzzAsyncio, operation


def entries(count):
    return [(term, "entry") for term in range(1, count + 1)]


class TestHastyRaft(FuzzAsyncio):
    hosts = 1
    faults = ["crash"]
    settings = settings(max_examples=500, derandomize=True, database=None)

    async def boot(self, host):
        path = host.disk / "term"
        term = int(path.read_text() or 0) if path.exists() else 0
        host.app = {"term": term, "role": "follower", "log": entries(term), "commit_index": 0}

    def raft_view(self, host):
        return host.app

    @operation
    async def lead(self, host):
        host.app.update(term=host.app["term"] + 1, role="leader")
        host.app["log"] = entries(host.app["term"])
        host.app["commit_index"] = host.app["term"]
        await asyncio.sleep(0.0001)
        (host.disk / "term").write_text(str(host.app["term"]))
