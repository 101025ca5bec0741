from hypothesis.stateful import invariant

from seatrial import FuzzAsyncio, Rejected, after_recovery, operation


class Register:  # what clients must observe
    value = None

    def write(self, value):
        self.value = value

    def read(self):
        return self.value


class TestNodes(FuzzAsyncio):
    hosts = 3
    specification = Register

    async def boot(self, host):  # at the start, and after each crash
        program = host.import_private("my_node")  # with its own global variables
        node = program.Node(host.address, [peer.address for peer in host.peers], host.disk)
        await node.start()
        host.app = node

    @operation
    async def write(self, host, value):
        if not host.app.is_leader:
            raise Rejected
        await host.app.write(value)

    @operation
    async def read(self, host):
        return await host.app.read()

    @invariant()
    def one_leader_per_term(self):
        terms = [host.app.term for host in self.live if host.app.is_leader]
        assert len(terms) == len(set(terms))

    @after_recovery
    def there_is_a_leader(self):
        assert any(host.app.is_leader for host in self.cluster)
