from pathlib import Path

from seatrial import Cluster

cluster = Cluster("raft")
cluster.phase("n1 is elected")
cluster.elect("n1")
cluster.phase("n1 crashes")
cluster.crash("n1")
cluster.phase("n2 takes over")
cluster.elect("n2")
Path("lessons").mkdir(exist_ok=True)
cluster.save("lessons/failover.json", title="A failover")
