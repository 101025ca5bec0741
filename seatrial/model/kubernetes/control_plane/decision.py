"""The input and output types of the reconcile functions of schedulers and controllers."""

from collections.abc import Callable

from attrs import frozen

from seatrial.model.kubernetes.api.data import Item
from seatrial.model.kubernetes.api.objects import Lease, NodeName
from seatrial.model.kubernetes.api.requests import Request
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.support.text import say


@frozen(cache_hash=True)
class Assumed:
    """An assumed pod: a binding that the scheduler has requested but not yet observed."""

    pod: str
    uid: int
    node: NodeName

    def __str__(self) -> str:
        return say("pod {} on {}", self.pod, self.node)


@frozen(cache_hash=True)
class Preferred:
    """The node that scores highest for a scheduler's next pod, and the event that makes it so."""

    node: str

    def __str__(self) -> str:
        return say("{} scores highest", self.node)


@frozen(cache_hash=True)
class NextInQueue:
    """The workload whose pod a scheduler tries next, and the event that makes it so."""

    workload: str

    def __str__(self) -> str:
        return say("{} is next in the queue", self.workload)


@frozen(cache_hash=True)
class Expected:
    """A controller expectation: a pod whose creation was requested but not yet observed."""

    pod: str

    def __str__(self) -> str:
        return say("pod {}, asked for", self.pod)


@frozen(cache_hash=True)
class ExpectedDeletion:
    """A controller expectation: a pod whose deletion was requested but not yet observed."""

    pod: str
    uid: int

    def __str__(self) -> str:
        return say("pod {}, to be deleted", self.pod)


@frozen(cache_hash=True)
class FullDisruption:
    """The state in which no node is Ready. `spared` holds the nodes that lost NoExecute when it began."""

    spared: frozenset[NodeName] = frozenset()

    def __str__(self) -> str:
        return say("full disruption")


Remembered = frozenset[
    Assumed | Preferred | NextInQueue | Expected | ExpectedDeletion | Lease | FullDisruption
]
"""State kept between reconciliations: assumed pods, expectations, or observed node leases and disruption."""


@frozen(cache_hash=True)
class View:
    """A reconcile function's input: the listed objects and the state from earlier calls.

    `newest_first` is the order of the scheduling queue, which may differ between schedulers.
    """

    items: frozenset[Item]
    remembered: Remembered = frozenset()
    newest_first: bool = False


Decision = tuple[Remembered, tuple[Request, ...]]
"""A reconcile function's output: the state to keep and the requests to send."""

Reconciler = Callable[[Kubernetes, View], Decision]
