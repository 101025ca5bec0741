"""A client broadcasts two words to servers. The state space is small enough to count under any fault."""

from collections.abc import Mapping
from typing import Literal

from seatrial import Durable, Process, System, may, require, timeout
from seatrial.objects.scenario import Scenario


class Server(Process):
    heard: list[str] = []
    written: Durable[list[str]] = []

    def say(self, word: str) -> None:
        self.heard.append(word)
        self.written.append(word)


class Client(Process):
    servers: list[Server]
    left = 2

    @may
    def say(self, word: Literal["a", "b"]) -> None:
        require(self.left)
        self.left -= 1
        for server in self.servers:
            server.say(word)


class Tired(Client):
    """A client that stops sending once no message can be delivered."""

    @timeout
    def fall_silent(self) -> None:
        self.left = 0


def hearsay(
    client: type[Client] = Client, servers: int = 1, limits: Mapping[str, int] | None = None, **faults: int
) -> Scenario:
    """Return the scenario with the given fault budgets."""

    def said() -> System:
        processes = [Server() for _ in range(servers)]
        return System(client=client(), servers=processes, limits=limits, **faults)

    return Scenario(said)
