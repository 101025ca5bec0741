"""The etcd scenarios, which are defined in `seatrial.properties.kubernetes.scenarios`."""

from seatrial.properties.kubernetes.scenarios import DEPOSED, INTRUDER, PARTITION, RESTORE, RETRY, WRITES

__all__ = ["DEPOSED", "INTRUDER", "PARTITION", "RESTORE", "RETRY", "WRITES"]
