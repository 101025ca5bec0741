"""Messages and actions whose snapshots have changed since release 34ba862."""

from collections import Counter, deque
from dataclasses import dataclass
from enum import Enum

from seatrial import Process, System, may, require, scenario


class Config:
    def __init__(self):
        self.sizes = [1]


@dataclass(frozen=True, slots=True)
class Pay:
    amount: int


class Request:
    class Kind(Enum):
        READ = 1


class Reply:
    class Kind(Enum):
        OK = 2


class Tally(Counter):
    pass


STOP, CONFIG, ORIGIN = object(), Config(), (0, 1)


def payload(index):
    items, error = [1, 2], OSError(1)
    error.__cause__ = KeyError(2)
    return [
        STOP,
        (CONFIG, items, CONFIG, items),
        iter(items),
        {Request.Kind.READ: {Reply.Kind.OK}},
        object(),
        Pay(1),
        ORIGIN if index is not ORIGIN else None,
        (error, Tally("a"), deque([1.5, b"a", True])),
        iter({"a": 1}),
    ][index]


class Server(Process):
    value = None

    def put(self, value):
        self.value = value


class Client(Process):
    server: Server
    index: int = 0
    kinds = ()

    @may
    def go(self, request: Request.Kind, reply: Reply.Kind):
        require(not self.kinds)
        self.kinds = request, reply
        self.server.put(payload(self.index))


@scenario
def sends(index=0):
    return System(client=Client(index=index), server=Server())


@sends.always
def empty(server):
    return server.value is None
