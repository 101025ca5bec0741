"""Read the name of a combined scenario: a preset, followed by ``+feature`` for each feature to add."""

from seatrial.core.errors import WrongUsage
from seatrial.scenarios.raft.features.selection import CHANGES, NAMES, Features

ETCD_SERVER = "raft-etcd-server"
ASYNC_WRITES = "raft-async-writes"

PRESETS = {
    "raft": "",
    "raft-no-op": "no-op",
    "raft-etcd": "etcd",
    "raft-check-quorum": "check-quorum",
    "raft-prevote": "pre-vote check-quorum",
    "raft-single-change": "single-change learners",
    "raft-single-change-no-op": "single-change learners no-op",
    "raft-joint": "joint",
    "raft-snapshots": "snapshots",
    "raft-snapshots-joint": "snapshots joint",
    "raft-reads": "read-index sessions",
    "raft-clients": "sessions",
    "raft-transfer": "transfer pre-vote check-quorum",
    ASYNC_WRITES: "async-writes",
    ETCD_SERVER: "etcd pre-vote check-quorum single-change learners snapshots read-index transfer",
}
"""The features of the scenarios to which more can be added."""


def features_of(name: str) -> Features:
    """Return the features that a name selects. Raises WrongUsage if they make no sense together."""
    preset, *added = name.split("+")
    if preset == "raft-reads-lease":
        raise WrongUsage(
            f"{preset} takes no further features: its leases assume fixed voters and no transfer, either of "
            "which could elect a leader during a lease; use raft+read-index"
        )
    if preset not in PRESETS:
        raise WrongUsage(f"features cannot be added to {preset}; begin with one of {', '.join(PRESETS)}")
    for word in added:
        if word not in NAMES:
            raise WrongUsage(f"there is no Raft feature {word!r}; use one of {', '.join(NAMES)}")
    features = frozenset([*PRESETS[preset].split(), *added])
    if "learners" in features and not features & CHANGES:
        raise WrongUsage(
            f"{name} has learners, but only a membership change can add or promote one; "
            "add +single-change or +joint"
        )
    return features
