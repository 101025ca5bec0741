"""The hosts of a story. Each has a loopback address, and its processes have a group id of their own."""

CONTROL_PLANES = ("cp1", "cp2", "cp3")
WORKERS = ("w1", "w2", "w3")
BALANCER = "balancer"

MEMBERS = {"stacked": CONTROL_PLANES, "external": ("db1", "db2", "db3")}
"""The first etcd members of each topology."""

SPARE = {"stacked": "cp4", "external": "db4"}
"""The host of a further member."""

_HOSTS = (*CONTROL_PLANES, *MEMBERS["external"], *SPARE.values(), *WORKERS, BALANCER)
ADDRESS = {host: f"127.0.0.{number}" for number, host in enumerate(_HOSTS, 11)}
GROUP = {host: number for number, host in enumerate(_HOSTS, 20011)}
