"""The state spaces of the comparison."""

from collections.abc import Mapping
from pathlib import PurePath
from typing import Literal

from attrs import evolve, field, frozen


@frozen
class Space:
    """A bounded scenario. `module` is the name of its TLA+ and Rust models.

    `checks` lists the properties for TLC; the Rust model defines its own. Without a module, only seatrial
    runs, with one worker and with two.
    """

    scenario: str
    limits: Mapping[str, int]
    module: str = ""
    checks: str = ""
    constants: Mapping[str, str] = field(factory=dict)
    """The TLA+ constant of each limit that is named differently there."""
    has_equal_transitions: bool = True
    """False if a step may change nothing. TLC counts such a step as a transition, and seatrial does not."""

    @property
    def name(self) -> str:
        """The scenario's name, or its file's name without directory and suffix."""
        return PurePath(self.scenario).name.replace(".py", "")

    @property
    def options(self) -> list[str]:
        """The limits as command-line arguments."""
        return [word for name, limit in self.limits.items() for word in (f"--{name}", str(limit))]

    def __str__(self) -> str:
        return " ".join([self.name, *self.options])


@frozen
class Model:
    """A Python model. seatrial searches `space`, and so does TLC if that has a module."""

    kind: Literal["port", "draft", "classic", "shape"]
    space: Space
    small_limits: Mapping[str, int]
    """The limits of a short search, which warms the kernel cache and tests the specification."""
    scales: bool = False
    """Whether to measure scaling. The short search must then have roughly a tenth of the states."""
    is_always_counted: bool = False
    """Whether the targets relative to TLC apply even if TLC is quick, as they do to every port."""
    is_held_out: bool = False
    """Whether seatrial was never tuned on it."""

    @property
    def small(self) -> Space:
        return evolve(self.space, limits={**self.space.limits, **self.small_limits})


LEASE_LOCK = "LeaseLock", "INVARIANT NoStaleWrite"
TWO_LEADERS = (
    "TwoLeaders",
    """INVARIANT LeadsByTheLease
    PROPERTIES BoundOnce NoUpdateIsLost LeaseIsTakenWhenExpired""",
)
ONGARO = (
    "Ongaro",
    """INVARIANTS ElectionSafety LogMatching CommitIndexWithinLog StateMachineSafety LeaderCompleteness
    PROPERTY LeaderAppendOnly""",
)

BY_HAND = Space("ongaro", {"servers": 3, "terms": 2, "entries": 1, "in-flight": 1}, *ONGARO)
"""The only state space that the special-purpose Rust checker supports."""

BUILT_IN = (
    Space("lease-lock", {"leases": 2, "writes": 2}, *LEASE_LOCK),  # mostly measures start-up
    Space("lease-lock", {"leases": 4, "writes": 3}, *LEASE_LOCK),
    Space("kubernetes-two-leaders", {"revisions": 8}, *TWO_LEADERS),
    BY_HAND,
    Space("raft", {"requests": 2, "entries": 2, "in-flight": 3}),
    Space("kubernetes-stateful-set", {}),
    Space("lease-lock", {"leases": 5, "writes": 4}),
)

SNAPSHOT_STORE = "SnapshotStore", "INVARIANT DifferencesAreTracked"
REGISTER_RING = "RegisterRing", "INVARIANTS SomeThreadSeesAWrite FinishedWritesAreStable"
FIFO_MUTEX = "FifoMutex", "INVARIANT MutualExclusion"
TWO_TURNSTILES = "TwoTurnstiles", "INVARIANTS OneHolder OneGateIsShut PROPERTY RefinesSimpleBarrier"
LIFE = "Life", "INVARIANT WellTyped"
QUEUED_LOCK = "QueuedLock", "INVARIANT Exclusive PROPERTIES Reads Writes StopsReading StopsWriting"
BEAN_CAN = "BeanCan", "PROPERTIES ShrinksAndKeepsParity OneIsLeft"
MEETING_PLACE = "MeetingPlace", "INVARIANT EachMeetingCountsTwice"
SAFRA = "Safra", "INVARIANT DetectionIsSound"
STABILIZING_RING = "StabilizingRing", "PROPERTY OneToken"
PAXOS_REGISTER = "PaxosRegister", "INVARIANT Linearizable"
COMMIT_VOTE = "CommitVote", "INVARIANT Consistent"
RESOURCE_POOL = "ResourcePool", "INVARIANT Exclusive PROPERTIES ResourcesAreReturned RequestsAreSatisfied"
BIT_OVER_BUFFERS = "BitOverBuffers", "PROPERTIES RefinesReliableTransfer ValueIsTransferred"
SLOT_PAXOS = "SlotPaxos", "INVARIANTS WellTyped Linearizable"
SYNOD = "Synod", "INVARIANTS MessagesMatchAcceptors OneValueIsChosen"
COMMIT_BY_PAXOS = "CommitByPaxos", "INVARIANTS WellTyped Consistent"
WHEEL_TREE = "WheelTree", "INVARIANTS WellTyped EndsWithShortestPaths"

PYTHON_MODELS = (
    Model(
        "port", Space("benchmarks/search/ports/barrier.py", {"n": 6}, *TWO_TURNSTILES), {"n": 4}, scales=True
    ),
    Model(
        "port",
        Space("benchmarks/search/ports/life.py", {"size": 4}, *LIFE, has_equal_transitions=False),
        {"size": 3},
    ),
    Model(
        "port",
        Space("benchmarks/search/ports/readers_writers.py", {"actors": 3}, *QUEUED_LOCK),
        {"actors": 2},
    ),
    Model("port", Space("benchmarks/search/ports/coffee_can.py", {"beans": 100}, *BEAN_CAN), {"beans": 10}),
    Model(
        "port",
        Space("benchmarks/search/ports/chameneos.py", {"creatures": 4, "meetings": 4}, *MEETING_PLACE),
        {"creatures": 3, "meetings": 2},
    ),
    Model("port", Space("benchmarks/search/ports/ewd998.py:anonymous", {"n": 3}, *SAFRA), {"n": 2}),
    Model("port", Space("benchmarks/search/ports/ewd998.py:ring", {"n": 3}, *SAFRA), {"n": 2}),
    Model(
        "port",
        Space(
            "benchmarks/search/ports/multi_paxos.py",
            {"n": 2, "writes": 1, "reads": 1, "ballots": 3},
            *SLOT_PAXOS,
        ),
        {"ballots": 2},
    ),
    Model(
        "port",
        Space(
            "benchmarks/search/ports/synod.py",
            {"n": 3, "values": 2, "ballots": 3},
            *SYNOD,
            has_equal_transitions=False,
        ),
        {"ballots": 2},
        is_held_out=True,
    ),
    Model(
        "port",
        Space(
            "benchmarks/search/ports/paxos_commit.py",
            {"instances": 2, "n": 2, "ballots": 2},
            *COMMIT_BY_PAXOS,
            has_equal_transitions=False,
        ),
        {"instances": 1},
        is_held_out=True,
    ),
    Model(
        "port",
        Space("benchmarks/search/ports/spanning_tree.py", {"n": 6, "far": 8}, *WHEEL_TREE),
        {"n": 4},
        is_held_out=True,
    ),
    Model(
        "draft",
        Space(
            "benchmarks/search/ports/operator_model.py",
            {"revisions": 8, "link": 3},
            "Operator",
            "INVARIANT Safe",
        ),
        {"revisions": 6},
        scales=True,
    ),
    Model(
        "draft",
        Space(
            "benchmarks/search/ports/own_raft.py",
            {"terms": 2, "entries": 1, "messages": 3},
            "OwnRaft",
            "INVARIANT Safe",
        ),
        {"terms": 1},
    ),
    Model(
        "classic",
        Space("examples/classics/kv_store.py", {"values": 2}, *SNAPSHOT_STORE),
        {"values": 1},
        scales=True,
        is_always_counted=True,
    ),
    Model(
        "classic",
        Space(
            "examples/classics/lamport_mutex.py", {"nodes": 3, "clock": 6}, *FIFO_MUTEX, {"clock": "MaxClock"}
        ),
        {"clock": 3},
    ),
    Model("classic", Space("examples/classics/regular.py", {"threads": 8}, *REGISTER_RING), {"threads": 4}),
    Model(
        "classic",
        Space("examples/classics/token_ring.py", {"nodes": 6, "values": 6}, *STABILIZING_RING),
        {"nodes": 5, "values": 5},
        scales=True,
    ),
    Model(
        "classic",
        Space("examples/classics/paxos.py", {"servers": 3, "clients": 2}, *PAXOS_REGISTER),
        {"servers": 2},
    ),
    Model(
        "classic",
        Space("examples/classics/two_phase.py", {"participants": 5}, *COMMIT_VOTE),
        {"participants": 3},
    ),
    Model(
        "classic",
        Space("examples/classics/allocator.py", {"clients": 3, "resources": 2}, *RESOURCE_POOL),
        {"clients": 2},
    ),
    Model(
        "classic",
        Space("examples/classics/alternating_bit.py:over_buffers", {"capacity": 2}, *BIT_OVER_BUFFERS),
        {"capacity": 1},
    ),
    Model(
        "shape",
        Space("benchmarks/search/shapes/snapshot_store.py", {"values": 2}, *SNAPSHOT_STORE),
        {"values": 1},
        scales=True,
        is_always_counted=True,
    ),
    Model(
        "shape",
        Space("benchmarks/search/shapes/register_ring.py", {"threads": 8}, *REGISTER_RING),
        {"threads": 6},  # seven threads have a fifth of the states, too many to show a tenfold growth
        scales=True,
    ),
    Model(
        "shape",
        Space("benchmarks/search/shapes/fifo_mutex.py", {"nodes": 3, "max-clock": 6}, *FIFO_MUTEX),
        {"max-clock": 4},
        scales=True,
    ),
)
