"""The example locks, rewritten with one method per step instead of `yield`."""

from seatrial import Process, System, may, require, scenario, will
from seatrial.examples import peterson, ticket_lock


class Thread(Process):
    memory: peterson.Memory
    me: int
    at = "outside"

    @may
    def want_in(self) -> None:
        require(self.at == "outside")
        self.memory.wants[self.me] = True
        self.at = "door"

    @will
    def let_the_other_go_first(self) -> None:
        require(self.at == "door")
        self.memory.turn = 1 - self.me
        self.at = "waiting"

    @will
    def enter(self) -> None:
        require(self.at == "waiting")
        require(not self.memory.wants[1 - self.me] or self.memory.turn == self.me)
        self.at = "inside"

    @will
    def leave(self) -> None:
        require(self.at == "inside")
        self.memory.wants[self.me] = False
        self.at = "outside"


@scenario
def flags():
    """Peterson's lock."""
    return System(memory=peterson.Memory(), threads=[Thread(0), Thread(1)])


class Customer(Process):
    memory: ticket_lock.Memory
    mine: int | None = None
    is_inside = False

    @will
    def take_a_number(self) -> None:
        require(self.mine is None and not self.is_inside)
        self.mine = self.memory.next
        self.memory.next = (self.memory.next + 1) % ticket_lock.SIZE

    @will
    def enter(self) -> None:
        require(self.mine == self.memory.serving)
        self.mine, self.is_inside = None, True

    @will
    def leave(self) -> None:
        require(self.is_inside)
        self.is_inside = False
        self.memory.serving = (self.memory.serving + 1) % ticket_lock.SIZE


@scenario
def tickets():
    """The ticket lock."""
    return System(memory=ticket_lock.Memory(), customers=[Customer() for _ in range(3)])
