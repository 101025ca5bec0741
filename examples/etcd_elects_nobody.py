"""With etcd's rules, two of three voters are up and neither can be elected (etcd-io/etcd#12359).

Run this file to write the trace to ``seatrial/traces/course``.
"""

from pathlib import Path

import pytest

from seatrial import Cluster, NotPossible

TITLE = "A promotion that only the dead leader knows to be committed"


def story():
    cluster = Cluster("raft+etcd+single-change+learners", servers=3, members=2)
    cluster.phase("n1 leads n2, and adds n3 as a learner")
    cluster.elect("n1")
    cluster.request("n1")
    cluster.settle()
    cluster.add_learner("n3")
    cluster.settle()
    cluster.phase("n1 commits the promotion of n3, and crashes before it tells the others")
    cluster.promote("n3")
    cluster.send("n1")
    cluster.deliver(kind="AppendEntries")
    cluster.deliver(kind="AppendEntriesResponse")
    cluster.crash("n1")
    for name in ("n2", "n3"):  # n2 still needs the vote of n1, and n3 still takes itself for a learner
        with pytest.raises(NotPossible):
            cluster.elect(name)
    return cluster


if __name__ == "__main__":
    path = Path(__file__).parents[1] / "seatrial/traces/course/etcd-elects-nobody.json"
    print(story().save(path, title=TITLE).id)
