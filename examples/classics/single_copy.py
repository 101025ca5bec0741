"""A register without replication, after ``single-copy-register.rs`` in Stateright.

It is linearizable with one server. With two, a client can read from a server that never saw its write.
"""

from register_client import Client, Register, RegisterServer

from seatrial import History, System, linearizable, scenario


class Server(RegisterServer):
    value = None

    # A server stores a value, and tells no other server.
    def put(self, client, value):
        self.value = value
        client.put_ok()

    # A server replies with its own copy.
    def get(self, client):
        client.get_ok(self.value)


@scenario
def single_copy(servers=1, clients=2):
    """Each client writes and then reads."""
    return System(
        servers=[Server() for _ in range(servers)],
        clients=[Client(index) for index in range(clients)],
        history=History(),
    )


single_copy.always(linearizable(Register))
