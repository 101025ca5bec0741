from seatrial import Process, System, may, require, scenario


class Lock(Process):
    def acquire(self, client):
        client.grant()  # the bug: it never checks that the lock is free


class Client(Process):
    lock: Lock
    state = "idle"

    @may  # an action that can happen at any moment; one with @will must happen eventually
    def ask(self):
        require(self.state == "idle")
        self.state = "waiting"
        self.lock.acquire(self)

    def grant(self):
        self.state = "holding"


@scenario
def mutex():
    return System(lock=Lock(), clients=[Client(), Client()])


@mutex.always
def one_holder(clients):
    return sum(client.state == "holding" for client in clients) <= 1
