"""Figure 10 of the Raft paper: a group grows from three servers to five without joint consensus.

Run this file to write the trace of the lesson on membership to ``seatrial/traces/course``.
"""

from pathlib import Path

import pytest

from seatrial import CheckFailed, Cluster

TITLE = "Two disjoint majorities elect two leaders"


def story():
    cluster = Cluster("raft-joint", mutant="direct-config-switch", servers=5, members=3)
    cluster.phase("n3 leads the old group of n1, n2 and n3")
    cluster.elect("n3")
    cluster.phase("n3 adds n4 and n5, but only n4 learns of it")
    cluster.change_configuration(["n1", "n2", "n3", "n4", "n5"])
    cluster.replicate("n3", to=["n4"])
    cluster.phase("n3, n4 and n5 are a majority of the new group")
    cluster.partition(["n1", "n2"], ["n3", "n4", "n5"])
    cluster.elect("n4")
    cluster.phase("n1 and n2 are a majority of the old group")
    with pytest.raises(CheckFailed, match="election-safety"):
        cluster.elect("n1")
    return cluster


if __name__ == "__main__":
    path = Path(__file__).parents[1] / "seatrial/traces/course/two-majorities.json"
    print(story().save(path, title=TITLE).id)
