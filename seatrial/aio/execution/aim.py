"""Hold back the faults that are aimed at Raft, until a server takes the step that they wait for."""

from collections.abc import Callable

from attrs import evolve

from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.world import World
from seatrial.aio.plan import Fault

LAGS = (0.0, 0.0, 0.001, 0.005)
"""The seconds from a step to its fault. With a lag, the server may first store and send the result."""


class AimedFaults:
    """The faults that wait for their triggers. Each step releases one, so that they follow each other.

    Attributes:
        released: The kind of each fault whose trigger has come.
    """

    def __init__(self, world: World[HostLoop], inject: Callable[[Fault], None]) -> None:
        self._world = world
        self._inject = inject
        self._waiting: list[Fault] = []
        self.released: list[str] = []

    def add(self, fault: Fault, leader: str | None) -> None:
        """Let a fault wait. One for the leader strikes at once if there is one, and otherwise the next."""
        if fault.trigger != "leader":
            self._waiting.append(fault)
        elif leader is None:
            self._waiting.append(evolve(fault, trigger="election"))
        else:
            self._strike(fault, leader, self._world.now)

    def on_event(self, trigger: str, host: str) -> None:
        """Release the oldest fault that waits for a step which a host has just taken."""
        for fault in self._waiting:
            deadline = fault.at + fault.patience
            if fault.trigger == trigger and self._world.now < deadline:
                self._waiting.remove(fault)
                lag = self._world.random(f"lag/{fault.at}").choice(LAGS)
                self._strike(fault, host, min(self._world.now + lag, deadline))
                return

    def _strike(self, fault: Fault, host: str, time: float) -> None:
        self.released.append(fault.kind)
        swapped = {fault.hosts[0]: host, host: fault.hosts[0]}
        hosts = tuple(swapped.get(name, name) for name in fault.hosts)
        self._world.at(time, self._inject, evolve(fault, at=time, hosts=hosts))
