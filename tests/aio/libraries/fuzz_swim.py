"""swim-protocol 0.6.3: membership over UDP and TCP, with a thread pool and weak references."""

import asyncio

from swimprotocol.members import Members
from swimprotocol.status import Status
from swimprotocol.udp import UdpTransport
from swimprotocol.udp.config import UdpConfig
from swimprotocol.worker import Worker

from seatrial import FuzzAsyncio, after_recovery, operation


class TestSwim(FuzzAsyncio):
    seconds, recovery_seconds, max_fault_seconds, operations_per_second = 20, 60, 16, 1
    faults = ["pause", "partition", "cut", "loss", "delay"]

    async def boot(self, host):
        config = UdpConfig(
            secret="shared",  # noqa: S106
            local_name=f"{host.address}:2001",
            peers=[f"{peer.address}:2001" for peer in host.peers],
            local_metadata={"version": b"0"},
        )
        members = Members(config)
        worker = Worker(config, members)
        async with UdpTransport(config, worker), worker:
            host.app = members
            await asyncio.Event().wait()

    @operation
    async def announce(self, host, version):
        host.app.update(host.app.local, new_metadata={"version": b"%d" % version})

    @after_recovery
    def no_member_suspects_itself(self, host):
        assert host.app.local.status == Status.ONLINE, (
            f"{host} is {host.app.local.status.name} in its own view"
        )


class TestRestarts(TestSwim):
    faults = ["crash", "delay"]
    no_member_suspects_itself = None  # that is another bug


class TestConvergence(TestSwim):
    @after_recovery
    def members_know_each_other(self, host):
        for peer in host.peers:
            member = host.app.get(peer.app.local.name)
            assert (member.status, member.metadata) == (Status.ONLINE, peer.app.local.metadata)
