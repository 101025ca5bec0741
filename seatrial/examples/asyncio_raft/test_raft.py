"""Run the server on three simulated hosts, and check Raft's safety properties under random faults."""

import asyncio

from seatrial import FuzzAsyncio, Rejected, after_recovery, operation


class TestRaft(FuzzAsyncio):
    hosts = 3
    faults = [*FuzzAsyncio.faults, "power"]  # a power failure loses what has not been synced
    recovery_seconds = 3

    async def boot(self, host):
        raft = host.import_private("seatrial.examples.asyncio_raft.raft")
        server = raft.Server(host.address, [peer.address for peer in host.peers], host.disk)
        await server.start()
        host.app = server

    def raft_view(self, host):  # this method turns on the properties
        server = host.app
        return {
            "term": server.term,
            "role": server.role,
            "log": server.log,
            "commit_index": server.commit_index,
            "vote": server.voted_for,
        }

    @operation
    async def submit(self, host, command):  # each call gets a new command
        if host.app.role != "leader":
            raise Rejected
        return host.app.submit(command)

    @after_recovery
    async def every_server_commits_a_new_entry(self):
        leaders = [host for host in self.cluster if host.app.role == "leader"]
        assert len(leaders) == 1
        index = await self.submit(leaders[0], 0)
        await asyncio.sleep(1)
        assert all(host.app.commit_index >= index for host in self.cluster)
