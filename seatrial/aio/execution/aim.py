"""Delay a fault that has a trigger until a Raft server takes the step that the trigger names.

For example, a crash with the trigger ``"commit"`` strikes the next server whose commit index advances.
"""

from collections.abc import Callable

from attrs import evolve

from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.world import World
from seatrial.aio.plan import Fault

LAGS = (0.0, 0.0, 0.001, 0.005)
"""The possible delays from a step to its fault. With one, the server may first store and send its result."""


class AimedFaults:
    """The faults that are waiting for their triggers.

    Each step of a server releases at most one fault, so faults with the same trigger strike one after
    another.

    Attributes:
        released: The kind of each fault that has been triggered.
    """

    def __init__(self, world: World[HostLoop], inject: Callable[[Fault], None]) -> None:
        self._world = world
        self._inject = inject
        self._waiting: list[Fault] = []
        self.released: list[str] = []

    def add(self, fault: Fault, leader: str | None) -> None:
        """Make a fault wait for its trigger. `leader` is the present leader, if there is one.

        A fault with the trigger ``"leader"`` strikes that host at once, or else waits for the next election.
        """
        if fault.trigger != "leader":
            self._waiting.append(fault)
        elif leader is None:
            self._waiting.append(evolve(fault, trigger="election"))
        else:
            self._strike(fault, leader, self._world.now)

    def on_event(self, trigger: str, host: str) -> None:
        """Release the oldest unexpired fault that waits for `trigger`, a step that `host` has just taken."""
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
