"""aiocluster 1.1.0: gossip over TCP streams, with protobuf, `datetime.now` and its own `Random()`."""

from aiocluster import Cluster, Config, NodeId

from seatrial import FuzzAsyncio, after_recovery, operation

KEYS = ["a", "b", "c"]


def visible(state):
    entries = {} if state is None else state.key_values
    return {key: entry.value.strip() for key, entry in entries.items() if not entry.is_deleted()}


class TestSmallValues(FuzzAsyncio):
    seconds, recovery_seconds, max_fault_seconds = 20, 15, 8
    weights = {"put": 2}
    size = 0

    async def boot(self, host):
        node = NodeId(host.name, gossip_advertise_addr=(host.address, 7000))
        cluster = Cluster(Config(node, seed_nodes=[(peer.address, 7000) for peer in host.peers]))
        await cluster.start()
        return cluster

    @operation(key=KEYS)
    async def put(self, host, key, value):
        host.app.set(key, str(value).ljust(self.size))

    @operation(key=KEYS)
    async def delete(self, host, key):
        host.app.delete(key)

    @after_recovery
    def every_host_has_every_key(self, host):
        for owner in host.peers:
            truth = visible(owner.app.self_node_state())
            copy = visible(host.app.snapshot().node_states.get(owner.app.self_node_id))
            assert copy == truth, f"{owner} has {truth}, but {host} sees {copy}"
            assert owner.app.self_node_id in host.app.live_nodes()


class TestLargeValues(TestSmallValues):
    """Each value fits in a message, but three do not."""

    size = 25_000
