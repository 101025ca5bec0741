"""What a user of TLA+ or Stateright tries first. One scenario each."""

import random

from seatrial import InFlight, Process, System, may, require, scenario, will


class Server(Process):
    got = 0

    def ping(self):
        self.got += 1


class Client(Process):
    server: Server
    sent = 0

    @will
    def go(self):
        require(not self.sent)
        self.sent = 1
        self.server.ping()


def two(**more):
    return System(server=Server(), client=Client(), **more)


@scenario
def leads_to():
    return two()


@leads_to.eventually(after=lambda client: client.sent == 1)
def served(server):
    return server.got == 1


@scenario
def message_and_process():
    return two()


@message_and_process.always
def was_sent(message: InFlight, client):
    return client.sent == 1


@scenario
def all_messages():
    return two()


@all_messages.always
def conserved(messages: list[InFlight], client, server):
    return client.sent == server.got + len(messages)


@scenario
def message_liveness():
    return two()


@message_liveness.eventually
def pinged(message: InFlight):
    return message.method == "ping"


@scenario
def global_step():
    return two()


@global_step.each_step
def grows(before: list[Server], after: list[Server]):
    return after[0].got >= before[0].got


@scenario
def step_and_other():
    return two()


@step_and_other.each_step
def caused(before: Server, after: Server, client):
    return client.sent == 1


@scenario
def lossy():
    return two(losses=None)


@lossy.eventually
def arrives(server):
    return server.got == 1


@scenario
def lossy_true():
    return two(losses=True)


lossy_true.eventually(arrives)


@scenario
def who_crashes():
    return two(crashes=["server"])


@scenario
def many_starts():
    return [two(), two()]


class Eager(Process):
    server: Server

    def __init__(self):
        self.server.ping()


@scenario
def send_at_start():
    return System(server=Server(), client=Eager())


class Picky(Server):
    def ping(self, ok: bool):
        self.got = int(ok)


@scenario
def choice_in_handler():
    return System(server=Picky(), client=Client())


class Dice(Server):
    def ping(self):
        self.got = random.choice([0, 1])


@scenario
def chance():
    return System(server=Dice(), client=Client())


class Voter(Process):
    selfish = False
    voted = False

    @may
    def vote(self, whom: "Voter"):
        self.voted, self.selfish = True, whom == self


@scenario
def not_oneself():
    return System(voters=[Voter(), Voter()])


@not_oneself.always
def nobody_votes_for_itself(v: Voter):
    return not v.selfish


@scenario
def one_and_all():
    return System(voters=[Voter(), Voter()])


@one_and_all.always
def among(v: Voter, voters):
    return v in voters


class Echo(Process):
    peers: list["Echo"]
    n = 0

    @may
    def go(self):
        require(not self.n)
        self.n = 1
        for p in [self, *self.peers]:
            p.hear()

    def hear(self):
        require(self.n != 1)


@scenario
def to_oneself():
    return System(es=[Echo(), Echo()])


class Ringed(Process):
    next: "Ringed"

    @may
    def go(self):
        pass


@scenario
def ring():
    return System(nodes=[Ringed() for _ in range(3)])


class Ball(Process):
    other: list["Ball"]
    has: bool

    @may
    def throw(self):
        require(self.has)
        self.has = False
        self.other[0].catch()

    def catch(self):
        self.has = True


@scenario
def fifo(ordered=1, flying=10):
    return System(ps=[Ball(True), Ball(False)], ordered=bool(ordered), limits={"messages": flying})
