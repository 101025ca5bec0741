"""A process may be named `environment`."""

from seatrial import Process, System, may, scenario


class P(Process):
    x = 0

    @may
    def a(self):
        self.x = 1


@scenario
def s():
    return System(environment=P(), p=P())


@s.always
def small(environment):
    return environment.x == 0
