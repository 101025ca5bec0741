from seatrial import History, Process, System, choose, initially, linearizable, scenario


class Register:
    value = 0

    def write(self, value):
        self.value = value

    def read(self):
        return self.value


class Replica(Process):
    value = 0

    def put(self, value, client):
        self.value = value
        client.written()

    def get(self, client):
        client.got(self.value)


class Client(Process):
    history: History
    replicas: list[Replica]

    @initially
    def write(self):
        self.history.call(self, "write", 1)
        self.replicas[0].put(1, self)

    def written(self):
        self.history.returns(self)
        self.history.call(self, "read")
        choose(self.replicas).get(self)

    def got(self, value):
        self.history.returns(self, value)


@scenario
def cached():
    return System(history=History(), replicas=[Replica(), Replica()], client=Client())


cached.always(linearizable(Register))
