"""A limit measures the len() of any object."""

from collections import UserList

from seatrial import Process, System, may, scenario


class P(Process):
    log = UserList()

    @may
    def add(self):
        self.log.append(1)


@scenario
def s():
    return System(p=P(), limits={"p.log": 2})
