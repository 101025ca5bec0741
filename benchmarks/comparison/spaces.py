"""The state spaces of the comparison."""

from collections.abc import Mapping
from pathlib import PurePath

from attrs import evolve, frozen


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

    @property
    def name(self) -> str:
        """The scenario's name, or its file's name without directory and suffix."""
        return PurePath(self.scenario).stem

    @property
    def options(self) -> list[str]:
        """The limits as command-line arguments."""
        return [word for name, limit in self.limits.items() for word in (f"--{name}", str(limit))]

    def __str__(self) -> str:
        return " ".join([self.name, *self.options])


@frozen
class Shape:
    """A kind of Python model. TLC and seatrial search `space`; it has no Rust model."""

    title: str
    space: Space
    smaller_limits: Mapping[str, int]
    """The limits that give about a tenth of the states, to measure scaling."""
    has_two_workers: bool = False

    @property
    def smaller(self) -> Space:
        return evolve(self.space, limits={**self.space.limits, **self.smaller_limits})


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

SHAPES = (
    Shape(
        "One large process",
        Space("benchmarks/shapes/snapshot_store.py", {"values": 2}, *SNAPSHOT_STORE),
        {"values": 1},
        has_two_workers=True,
    ),
    Shape(
        "Shared memory",
        Space("benchmarks/shapes/register_ring.py", {"threads": 8}, *REGISTER_RING),
        {"threads": 6},  # seven threads have a fifth of the states, too many to show a tenfold growth
    ),
    Shape(
        "FIFO links",
        Space("benchmarks/shapes/fifo_mutex.py", {"nodes": 3, "max-clock": 6}, *FIFO_MUTEX),
        {"max-clock": 4},
    ),
)
