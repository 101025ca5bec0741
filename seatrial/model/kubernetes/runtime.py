"""The container runtime: pod sandboxes and their containers.

A sandbox holds the address that the pod's containers share. It keeps running while the kubelet is down.
"""

from attrs import frozen

from seatrial.core.process import ArgumentEnum, replace
from seatrial.model.kubernetes.api.objects import Address, NodeName
from seatrial.support.text import joined, say


class State(ArgumentEnum):
    """The state of a container."""

    STARTING = "starting"
    RUNNING = "running"
    FAILED = "failed"


@frozen(cache_hash=True)
class Sandbox:
    """A pod sandbox. `is_ending` is true while it is terminating."""

    pod: str
    uid: int
    address: Address
    containers: tuple[State, ...]
    is_ending: bool = False

    @property
    def is_running(self) -> bool:
        return not self.is_ending and all(state is State.RUNNING for state in self.containers)

    def with_container(self, number: int, state: State) -> "Sandbox":
        """Return the sandbox with one container in another state."""
        before, after = self.containers[:number], self.containers[number + 1 :]
        return replace(self, containers=(*before, state, *after))

    def __str__(self) -> str:
        states = "ending" if self.is_ending else joined(", ", self.containers)
        return say("{} at {} ({})", self.pod, self.address, states)


Sandboxes = frozenset[Sandbox]


def in_order(sandboxes: Sandboxes) -> list[Sandbox]:
    """Return the sandboxes in a deterministic order."""
    return sorted(sandboxes, key=lambda sandbox: (sandbox.pod, sandbox.uid, sandbox.address))


def sandbox_of(sandboxes: Sandboxes, pod: str) -> Sandbox | None:
    """Return the named pod's sandbox, preferring one that is not terminating."""
    matches = [sandbox for sandbox in sandboxes if sandbox.pod == pod]
    return min(matches, key=lambda sandbox: (sandbox.is_ending, sandbox.uid), default=None)


def addresses_of(node: NodeName, count: int) -> tuple[Address, ...]:
    """Return a node's first addresses, in order: ``w1/2`` before ``w1/10``."""
    return tuple(Address(f"{node}/{number}") for number in range(1, count + 1))
