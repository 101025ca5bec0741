"""The scenarios beyond elections and replication: snapshots, clients, reads, transfer, disks and timers."""

from seatrial.scenarios.raft.combined.scenarios import ASYNC_WRITES_SCENARIO, ETCD_SERVER_SCENARIO
from seatrial.scenarios.raft.service.scenarios import SERVICE_SCENARIOS
from seatrial.scenarios.raft.snapshots.scenarios import SNAPSHOT_SCENARIOS
from seatrial.scenarios.raft.timer_scenarios import TIMER_SCENARIOS
from seatrial.scenarios.raft.transfer.scenarios import TRANSFER_SCENARIOS

EXTENSIONS = (
    *SNAPSHOT_SCENARIOS,
    *SERVICE_SCENARIOS,
    *TRANSFER_SCENARIOS,
    ASYNC_WRITES_SCENARIO,
    ETCD_SERVER_SCENARIO,
    *TIMER_SCENARIOS,
)
