"""A reference to a process is an instance of its class."""

from seatrial import Process, System, may, scenario


class Store(Process):
    wiped = False

    def wipe(self, sender):
        if isinstance(sender, Admin):
            self.wiped = True


class Admin(Process):
    store: Store

    @may
    def ask(self):
        self.store.wipe(self)


@scenario
def s():
    return System(store=Store(), admin=Admin(), limits={"messages": 1})


@s.always
def kept(store):
    return not store.wiped
