"""An action may return the result of sending a message."""

from seatrial import Process, System, may, scenario


class B(Process):
    def no(self):
        pass


class A(Process):
    b: B

    @may
    def go(self):
        return self.b.no()


@scenario
def s():
    return System(a=A(), b=B(), limits={"messages": 1})
