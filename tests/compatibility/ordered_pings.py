"""A model with both `ordered` and `merge_messages`. Release 34ba862 ignored the latter."""

from seatrial import Process, System, may, scenario


class Server(Process):
    pings = 0

    def ping(self):
        self.pings += 1


class Client(Process):
    server: Server

    @may
    def ping_twice(self):
        self.server.ping()
        self.server.ping()


@scenario
def pings():
    return System(client=Client(), server=Server(), ordered=True, merge_messages=True, limits={"messages": 2})


@pings.always
def at_most_one(server):
    return server.pings < 2
