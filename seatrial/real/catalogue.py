"""Register the real implementations with `seatrial.registry.catalogue`."""

from seatrial.registry.catalogue import COMMAND

REAL = {"etcd": "seatrial.real.scenarios:on_etcd", COMMAND: "seatrial.real.scenarios:on_command"}
"""Real implementations by name: see `seatrial.registry.catalogue.real_implementations`."""
