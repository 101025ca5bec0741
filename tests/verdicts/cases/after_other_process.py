"""A request at one process leads to a change at another."""

from seatrial import Process, System, may, require, scenario


class Server(Process):
    got = False

    def put(self):
        self.got = True


class Client(Process):
    server: Server
    asked = False

    @may
    def ask(self):
        require(not self.asked)
        self.asked = True
        self.server.put()


@scenario
def s():
    return System(server=Server(), client=Client())


@s.eventually(after=lambda client: client.asked)
def served(server):
    return server.got
