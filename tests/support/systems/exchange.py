"""A model around an unmodified library: h11, a sans-I/O HTTP/1.1 implementation. Bytes arrive in chunks."""

from typing import Literal

import h11

from seatrial import Process, System, may, require, scenario, will

Size = Literal[7, 20]


class Server(Process):
    connection: h11.Connection
    heard: list[str] = []

    def data(self, piece: bytes, client: "Client") -> None:
        self.connection.receive_data(piece)
        while (event := self.connection.next_event()) not in (h11.NEED_DATA, h11.PAUSED):
            self.heard.append(type(event).__name__)
            if isinstance(event, h11.EndOfMessage):
                response = h11.Response(status_code=200, headers=[("content-length", "0")])
                client.data(self.connection.send(response) + self.connection.send(h11.EndOfMessage()))


class Client(Process):
    server: Server
    connection: h11.Connection
    rest = b""
    answered = False

    @may
    def ask(self) -> None:
        require(self.connection.our_state is h11.IDLE)
        request = h11.Request(method="POST", target="/", headers=[("host", "x"), ("content-length", "4")])
        parts = (request, h11.Data(data=b"ping"), h11.EndOfMessage())
        self.rest = b"".join(map(self.connection.send, parts))

    @will
    def send_a_piece(self, size: Size) -> None:
        require(self.rest)
        self.server.data(self.rest[:size], self)
        self.rest = self.rest[size:]

    def data(self, piece: bytes) -> None:
        self.connection.receive_data(piece)
        self.answered = isinstance(self.connection.next_event(), h11.Response)


@scenario
def exchange(in_flight=12, ordered=True):
    """A client asks, and a server answers, however the bytes are cut into pieces."""
    return System(
        server=Server(h11.Connection(h11.SERVER)),
        client=Client(h11.Connection(h11.CLIENT)),
        ordered=ordered,
        limits={"messages": in_flight},
    )


@exchange.always
def heard_in_order(server):
    """The server hears a request, its data, and its end."""
    others = [event for event in server.heard if event != "Data"]
    return others == ["Request", "EndOfMessage"][: len(others)]


@exchange.eventually(after=lambda client: client.rest)
def answered(client):
    """Who asks is answered in the end."""
    return client.answered
