from seatrial import FuzzAsyncio, Rejected, operation


class TestMyRaft(FuzzAsyncio):
    async def boot(self, host):  # at the start, and after each crash
        raft = host.import_private("my_raft")
        host.app = raft.Server(host.address, [peer.address for peer in host.peers], host.disk)
        await host.app.start()

    def raft_view(self, host):
        server = host.app
        return {
            "term": server.term,
            "role": server.role,
            "log": server.log,
            "commit_index": server.commit_index,
        }

    @operation
    async def submit(self, host, command):  # each call gets a new integer
        if host.app.role != "leader":
            raise Rejected
        host.app.submit(command)
