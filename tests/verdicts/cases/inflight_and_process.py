"""A property takes both a message and a process."""

from seatrial import InFlight, Process, System, may, scenario


class B(Process):
    def put(self, term):
        pass


class A(Process):
    b: B
    term = 1

    @may
    def go(self):
        self.b.put(self.term)


@scenario
def s():
    return System(a=A(), b=B(), limits={"messages": 1})


@s.always
def not_ahead(message: InFlight, a):
    return message.arguments["term"] <= a.term
