"""Snapshots and leadership transfer, as refinements of the proof of Raft.

Neither needs a new step or conjunct. Compaction, pre-votes and TimeoutNow leave the abstract state unchanged,
and `refinement` maps InstallSnapshot to an AppendEntries. That mapping is checked only within bounds.
"""

from collections.abc import Mapping
from typing import Any

from attrs import evolve

from seatrial.core.system import System
from seatrial.model.raft.group import make_bounds
from seatrial.model.raft.transfer.group import transfer_group
from seatrial.model.raft.transfer.rules import PreVoteTransfer
from seatrial.properties.raft.proof import RAFT_IS_SAFE
from seatrial.properties.raft.snapshots import properties as snapshots
from seatrial.properties.raft.transfer import properties as transfer

SNAPSHOTS_ARE_SAFE = evolve(
    RAFT_IS_SAFE,
    name="raft-snapshots",
    scenario="raft-snapshots",
    extends="raft",
    description="Raft's steps are safe for any number of servers, terms and log entries. Within the bounds "
    "below, compaction and InstallSnapshot take only those steps.",
    limitations="snapshots in chunks or with membership changes, a commit index that goes back, reads, "
    "client sessions and liveness.",
    arguments=(
        *RAFT_IS_SAFE.arguments,
        (
            "A snapshot stands for the log prefix that it replaces, which the abstract log keeps. "
            "Compaction is no step, and InstallSnapshot is an AppendEntries of a committed prefix."
        ),
    ),
    conformance="tests check that unsafe snapshot rules fail the refinement check",
    refinements=(
        # A snapshot overtakes a batch that matches it.
        {"terms": 1, "entries": 2, "batch": 2, "crashes": 0, "duplicates": 0},
        # A server restarts from its snapshot, and a snapshot arrives twice.
        {"terms": 1, "entries": 1, "requests": 1, "crashes": 1, "duplicates": 1},
        # A snapshot replaces a conflicting log that is longer than it.
        {"terms": 2, "entries": 2, "requests": 3, "crashes": 0, "duplicates": 0},
    ),
    witnesses=(
        snapshots.snapshot_installed,
        snapshots.snapshot_replaces_conflict,
        snapshots.snapshot_keeps_suffix,
        snapshots.restart_from_snapshot,
        snapshots.elected_with_snapshot,
    ),
)


def _build_without_leader(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
    """Start in the proof's initial state. The scenario starts after an election."""
    return transfer_group(make_bounds(parameters), protocol or PreVoteTransfer)


TRANSFER_IS_SAFE = evolve(
    RAFT_IS_SAFE,
    name="raft-transfer",
    scenario="raft-transfer",
    extends="raft",
    description="Raft's steps are safe for any number of servers, terms and log entries. Within the bounds "
    "below, leadership transfer with PreVote and CheckQuorum takes only those steps.",
    limitations="whether a transfer succeeds, membership changes, reads (a transfer overrides leases), "
    "client sessions and liveness.",
    arguments=(
        *RAFT_IS_SAFE.arguments,
        (
            "Pre-votes, leases and TimeoutNow only decide when a server stands for election or ignores a "
            "message. The proof allows both at any time."
        ),
    ),
    conformance="tests check that unsafe transfer and pre-vote rules fail the refinement check",
    build=_build_without_leader,
    refinements=(
        {"servers": 2, "crashes": 1},
        # With two messages in flight, the first election can begin only if a pre-vote message is lost.
        {"servers": 3, "losses": 1},
    ),
    witnesses=(
        transfer.leadership_transferred,
        transfer.transferred_with_entries,
        transfer.lease_overridden,
        transfer.transfer_aborted,
    ),
)
