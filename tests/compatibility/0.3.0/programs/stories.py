"""Script a story in each family of scenarios. Save its trace, and print its id and its last state."""

import json

from seatrial import Cluster

FURTHER_STEPS = {
    "raft": [],
    "raft-heartbeats": [("heartbeat", "n3")],
    "raft-no-op": [],
    "raft-etcd": [],
    "raft-check-quorum": [("lease", "n3")],
    "raft-prevote": [("lease", "n3")],
    "raft-single-change": [("change", "voters {n2, n3}, learners {n1}")],
    "raft-joint": [("change", "voters {n2, n3}")],
    "raft-replace-one-member": [("change", "voters {n1, n2, n3, n4}")],
    "raft-snapshots": [("compact", "n3")],
    "raft-snapshots-joint": [("compact", "n3")],
    "raft-transfer": [("transfer", "n3")],
    "kubernetes-on-raft": [("acknowledge", "v3")],
}


def failover(scenario):
    cluster = Cluster(scenario)
    cluster.phase("A leader commits")
    if cluster.leader is None:
        cluster.elect("n1")
    cluster.request()
    cluster.settle()
    cluster.phase("It crashes with an entry that only it has")
    cluster.request()
    cluster.crash("n1")
    cluster.restart("n1")
    cluster.elect("n2")
    cluster.request("n2")
    cluster.settle()
    for words in FURTHER_STEPS[scenario]:
        cluster.take(*words)
        cluster.settle()
    return cluster


def one_request(scenario):
    cluster = Cluster(scenario)
    cluster.request()
    cluster.settle()
    cluster.crash("n3")
    cluster.restart("n3")
    cluster.settle()
    return cluster


def network(scenario):
    cluster = Cluster(scenario, servers=5)
    cluster.time_out("n1")
    cluster.drop("n1", "n5")
    cluster.deliver(kind="RequestVote")
    cluster.deliver(to="n1")
    cluster.partition(["n1", "n2"])
    cluster.request("n1")
    cluster.replicate("n1", to=["n2"])
    cluster.elect("n3", voters=["n4", "n5"])
    cluster.request("n3")
    cluster.heal()
    cluster.isolate("n5")
    cluster.cut("n1", "n2")
    cluster.settle()
    return cluster


def lost_hosts(scenario):
    cluster = Cluster(scenario)
    cluster.settle()
    cluster.phase("A control plane and a worker fail")
    cluster.crash("cp1", "w1")
    cluster.settle()
    cluster.restart("cp1", "w1")
    cluster.create_pod()
    cluster.settle()
    return cluster


def planned_request(scenario):
    cluster = Cluster(scenario)
    cluster.request()
    cluster.settle()
    return cluster


def last_state(cluster):
    if hasattr(cluster, "servers"):
        return {
            server.name: {
                "role": server.role,
                "term": server.term,
                "vote": server.vote,
                "log": ",".join(str(entry.term) for entry in server.log),
                "commit_index": server.commit_index,
            }
            for server in cluster.servers
        }
    return {pod.name: {"node": pod.node, "phase": pod.phase} for pod in cluster.pods}


STORIES = {
    failover: list(FURTHER_STEPS),
    one_request: ["raft-reads", "raft-reads-lease", "raft-clients", "raft-split"],
    network: ["raft-faults"],
    lost_hosts: ["kubernetes-stacked", "kubernetes-external"],
    planned_request: ["kubernetes"],
}

results = {}
for story, scenarios in STORIES.items():
    for scenario in scenarios:
        cluster = story(scenario)
        trace = cluster.save(f"stories/{scenario}.json", title=f"A story of {scenario}")
        results[scenario] = {"id": trace.id, "length": len(cluster.steps), "state": last_state(cluster)}
print(json.dumps(results))
