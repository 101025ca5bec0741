"""Fuzz snapshots and leadership transfer with bounds too large for exhaustive search."""

from hypothesis import settings

from seatrial import Fuzz

LARGE = {"terms": 5, "entries": 4, "requests": 6, "duplicates": 5, "in-flight": None}
FAULTS = {"crashes": 3, "losses": 5, "cuts": 2}
SETTINGS = settings(max_examples=6, stateful_step_count=50, derandomize=True)


class TestSnapshots(Fuzz):
    scenario = "raft-snapshots"
    parameters = LARGE | FAULTS | {"batch": 2}
    settings = SETTINGS
    reaches = frozenset({"snapshot-installed", "restart-from-snapshot", "elected-with-snapshot"})


class TestUnbatchedSnapshots(Fuzz):
    scenario = "raft-snapshots-unbatched"
    parameters = LARGE | FAULTS
    settings = SETTINGS
    reaches = frozenset({"snapshot-installed"})


class TestJointSnapshots(Fuzz):
    scenario = "raft-snapshots-joint"
    parameters = LARGE | FAULTS | {"servers": 4}
    settings = SETTINGS
    reaches = frozenset({"configuration-installed"})


class TestAbandonedChange(Fuzz):
    scenario = "raft-snapshots-abandoned-change"
    parameters = LARGE | FAULTS | {"entries": 6}
    settings = SETTINGS
    reaches = frozenset({"snapshot-replaces-conflict"})


class TestTransfer(Fuzz):
    scenario = "raft-transfer"
    parameters = LARGE | FAULTS
    settings = SETTINGS
    reaches = frozenset({"leadership-transferred", "lease-overridden", "transfer-aborted"})


class TestTimelyTransfer(Fuzz):
    scenario = "raft-transfer-timely"
    parameters = LARGE | {"servers": 4}
    settings = SETTINGS
    reaches = frozenset({"leadership-transferred", "lease-overridden"})
