"""The ABD register (Attiya, Bar-Noy, Dolev): a linearizable register on three replicas.

A reader queries a majority, and writes the newest value back to a majority before it returns. A later read
therefore never returns an older value. `Finished` is a history variable that exists only for the property.
"""

from seatrial import Process, Shared, System, may, require, scenario


class Finished(Shared):
    newest = 0  # the newest value of any completed read or write


class Replica(Process):
    value = 0

    def read(self, client, phase):
        client.answer(phase, self.value)

    def write(self, client, phase, value):
        self.value = max(self.value, value)
        client.answer(phase, value)


class Client(Process):
    replicas: list[Replica]
    finished: Finished
    does = "nothing"  # the operation in progress
    phase = 0  # numbers the requests, so that stale replies are ignored
    answers = 0
    value = 0
    at_least = 0  # `finished.newest` when the read began

    def _begin(self, operation):
        self.does, self.phase, self.answers = operation, self.phase + 1, 0

    def _write_to_all(self):
        self._begin("writes")
        for replica in self.replicas:
            replica.write(self, self.phase, self.value)

    def answer(self, phase, value):
        if phase == self.phase and self.does != "nothing":
            self.answers += 1
            self.value = max(self.value, value)
            if self.answers > len(self.replicas) // 2:
                self._finish()

    def _finish(self):
        if self.does == "reads":
            self._write_to_all()
        else:
            self.does = "nothing"
            self.finished.newest = max(self.finished.newest, self.value)


class Writer(Client):
    @may
    def write(self):
        require(self.value == 0)
        self.value = 1
        self._write_to_all()


class Reader(Client):
    @may
    def read(self):
        require(self.does == "nothing")
        self._begin("reads")
        self.value, self.at_least = 0, self.finished.newest
        for replica in self.replicas:
            replica.read(self, self.phase)


@scenario
def register(replicas=3, reads=2, messages=5):
    """One client writes while another reads repeatedly."""
    group = [Replica() for _ in range(replicas)]
    limits = {"reader.phase": 2 * reads, "messages": messages}
    return System(replicas=group, writer=Writer(), reader=Reader(), finished=Finished(), limits=limits)


register.enables = {"reads": ["read", "the-old-value-is-read"]}


@register.always
def linearizable(client: Client):
    """A read never returns an older value than an operation that completed before it began."""
    return client.does != "nothing" or client.value >= client.at_least


@register.sometimes
def the_old_value_is_read(reader, writer):
    """A read returns the old value although a write has begun."""
    return writer.value and reader.phase and reader.does == "nothing" and reader.value == 0


class Hurried(Reader):
    """A reader skips the write-back phase."""

    def _write_to_all(self):
        self.does = "writes"
        self._finish()


class Hasty(Reader):
    """A reader accepts the first reply instead of waiting for a majority."""

    def answer(self, phase, value):
        self.answers += 1
        super().answer(phase, value)


register.wide = {"reads": 3, "messages": 20}  # fuzzing also tries these bounds

MUTANTS = {Hurried: linearizable, Hasty: linearizable}
