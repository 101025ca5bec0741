"""A register with several initial states, choices, lossy FIFO links and each shape of property."""

from seatrial import (
    History,
    InFlight,
    Process,
    System,
    choose,
    initially,
    linearizable,
    require,
    scenario,
    will,
)


class Register:
    value = None

    def write(self, value):
        self.value = value

    def read(self):
        return self.value


class Server(Process):
    value = None

    def put(self, client, value):
        self.value = value
        client.done(None)

    def get(self, client):
        client.done(self.value)

    def ping(self):
        pass


class Client(Process):
    history: History
    server: Server
    calls_left: int
    is_waiting = False

    @initially
    def begin(self):
        if choose([False, True]):
            self._write("a")

    @will
    def ask(self):
        require(self.calls_left and not self.is_waiting)
        if choose(["read", "write"]) == "write":
            self._write(choose("ab"))
        else:
            self._call("read")
            self.server.ping()  # equal messages around another, so that the position of a loss matters
            self.server.get(self)
            self.server.ping()

    def _write(self, value):
        self._call("write", value)
        self.server.put(self, value)

    def _call(self, *operation):
        self.is_waiting, self.calls_left = True, self.calls_left - 1
        self.history.call(self, *operation)

    def done(self, result):
        self.is_waiting = False
        self.history.returns(self, result)


class Stale(Server):
    """Violates `linearizable`."""

    def get(self, client):
        client.done(choose([self.value, None]))


class Eager(Client):
    """Violates `replies_are_awaited`."""

    @will
    def ask(self):
        super().ask()
        self.is_waiting = choose([True, False])


class Forgetful(Server):
    """Violates `only_puts_write`."""

    def ping(self):
        self.value = choose([self.value, None])


@scenario
def register(clients=1, calls=2, losses=1, link=3):
    return System(
        server=Server(),
        clients=[Client(calls) for _ in range(clients)],
        history=History(),
        ordered=True,
        losses=losses,
        limits={"link": link},
    )


register.always(linearizable(Register))


@register.always
def replies_are_awaited(message: InFlight, client: Client):
    return message.destination != client or client.is_waiting


@register.each_step
def only_puts_write(before: System, after: System):
    puts = [message.arguments["value"] for message in before.in_flight if message.method == "put"]
    return after.server.value in {before.server.value, *puts}


answered = scenario(register.make)


@answered.eventually_always
def all_is_quiet(messages: list[InFlight], clients):
    """It holds only without losses, and if the links are long enough."""
    return not messages and not any(client.is_waiting for client in clients)
