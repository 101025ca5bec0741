"""A mutant of a base class also affects the subclasses."""

from seatrial import Process, System, may, scenario


class Node(Process):
    x = 0

    @may
    def put(self):
        self.x = 1


class Primary(Node):
    pass


class Sloppy(Node):
    """Puts 2."""

    def put(self):
        self.x = 2


@scenario
def s():
    return System(primary=Primary(), backup=Node())


@s.always
def small(primary):
    return primary.x < 2
