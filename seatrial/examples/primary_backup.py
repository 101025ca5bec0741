"""Primary-backup replication: clients see one register, even if the backup replaces a live primary.

The primary sends every operation through the backup, reads too, before it replies. A backup that has taken
over ignores the old primary, which therefore cannot complete anything else. Links are FIFO, so both servers
apply operations in the same order.
"""

from seatrial import History, Process, System, choose, linearizable, may, require, scenario


class Register:
    """The replicated state machine, and also the specification."""

    value = None

    def write(self, value):
        self.value = value

    def read(self):
        return self.value


class Server(Process):
    register = Register()

    def _apply(self, operation):
        method, *arguments = operation
        return getattr(self.register, method)(*arguments)


class Primary(Server):
    backup: "Backup"

    def request(self, client, operation):
        self.backup.replicate(client, operation)

    def replicated(self, client, operation):
        client.reply(self, self._apply(operation))


class Backup(Server):
    primary: Primary
    clients: list["Client"]
    has_taken_over = False

    def replicate(self, client, operation):
        if not self.has_taken_over:
            self._apply(operation)
            self.primary.replicated(client, operation)

    @may
    def take_over(self):  # at any time, because a slow primary looks like a dead one
        require(not self.has_taken_over)
        self.has_taken_over = True
        for client in self.clients:
            client.redirect()

    def request(self, client, operation):
        client.reply(self, self._apply(operation))


class Client(Process):
    primary: Primary
    backup: Backup
    history: History
    remaining: int
    is_redirected = False
    is_waiting = False

    @may
    def send_a_request(self):
        require(self.remaining and not self.is_waiting)
        operation = choose([("read",), ("write", f"{self}-{self.remaining}")])
        self.remaining, self.is_waiting = self.remaining - 1, True
        self.history.call(self, *operation)
        self._server().request(self, operation)

    def reply(self, server, result):
        if server is self._server():
            self.is_waiting = False
            self.history.returns(self, result)

    def redirect(self):
        # An operation in progress stays pending in the history: it may or may not have taken effect.
        self.is_redirected, self.is_waiting = True, False

    def _server(self):
        return self.backup if self.is_redirected else self.primary


@scenario
def primary_backup(clients=2, operations=2):
    """One client performs several operations and the others one each, while the backup may take over."""
    group = [Client(operations if index == 0 else 1) for index in range(clients)]
    return System(primary=Primary(), backup=Backup(), clients=group, history=History(), ordered=True)


is_linearizable = linearizable(Register)
primary_backup.always(is_linearizable)


@primary_backup.sometimes
def split_brain(a: Client, b: Client):
    """One client waits for the old primary while another waits for the new one."""
    return a.is_waiting and b.is_waiting and a.is_redirected != b.is_redirected


class Hasty(Primary):
    """The primary replies before the backup has the operation."""

    def request(self, client, operation):
        super().request(client, operation)
        client.reply(self, self._apply(operation))

    def replicated(self, client, operation):
        pass


class Confident(Primary):
    """The primary answers reads without asking the backup."""

    def request(self, client, operation):
        if operation == ("read",):
            client.reply(self, self._apply(operation))
        else:
            super().request(client, operation)


class Obedient(Backup):
    """The backup still serves the old primary after taking over."""

    def replicate(self, client, operation):
        self._apply(operation)
        self.primary.replicated(client, operation)


primary_backup.wide = {"operations": 3}  # fuzzing also tries these bounds

MUTANTS = {Hasty: is_linearizable, Confident: is_linearizable, Obedient: is_linearizable}
