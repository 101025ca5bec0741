"""vars(self) has the order of __init__, so the first free seat is "front"."""

from seatrial import Process, System, may, require, scenario


class Car(Process):
    def __init__(self):
        self.front = None
        self.back = None

    @may
    def seat_child(self):
        require(self.back is None and self.front is None)
        free = next(name for name, who in vars(self).items() if who is None)
        if free == "front":
            self.front = "child"
        else:
            self.back = "child"


@scenario
def s():
    return System(car=Car())


@s.always
def no_child_in_front(car):
    return car.front is None
