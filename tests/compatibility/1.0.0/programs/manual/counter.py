import random

from seatrial import Process, System, may, scenario


class Counter(Process):
    count = 0

    @may
    def add(self):
        self.count += 1


class Die(Process):
    face = 1

    @may
    def roll(self):
        self.face = random.randint(1, 6)


@scenario
def counter():
    return System(counter=Counter())


@scenario
def die():
    return System(die=Die())
