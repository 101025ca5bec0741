"""Messages merge on ordered links too."""

from seatrial import Process, System, may, scenario


class B(Process):
    def ping(self):
        pass


class A(Process):
    b: B

    @may
    def go(self):
        self.b.ping()


@scenario
def s(ordered=True):
    return System(
        a=A(),
        b=B(),
        ordered=ordered,
        merge_messages=True,
        limits={"messages": 2, "copies": 1},
    )
