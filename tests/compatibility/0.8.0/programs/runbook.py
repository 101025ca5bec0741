"""Is a maintenance procedure safe? After each step, try the loss of every host and zone. Copy this file."""

from seatrial import Cluster, check

GOALS = ["writes-succeed", "new-pod-runs", "replicas-restored"]


def runbook(steps, scenario="kubernetes-stacked", **parameters):
    """Take each step, which is a verb of `Cluster` with its arguments. Yield it with the risk after it.

    In a cluster with zones, a step that adds a host can end with its zone: ``("add_learner", "cp4", "c")``.
    """
    cluster = Cluster(scenario, **parameters)
    for verb, *arguments in steps:
        if verb in ("add_member", "add_learner"):
            add(cluster, verb, *arguments)
        else:
            getattr(cluster, verb)(*arguments)
        cluster.settle()
        categories = ["host", "zone"] if any(host.zone for host in cluster.hosts) else ["host"]
        # With no goal to meet, an outage raises no error, and the table still shows it.
        report = check(scenario, start_from=cluster, events=1, categories=categories, never=GOALS)
        risks = [f"if {row.failure}, {harm}" for row in report.survival.table if (harm := lasting_harm(row))]
        if cluster.outcomes("write") != {"acknowledged"}:
            risks = [f"writes already fail: {cluster.outage or 'some time out'}"]
        up = sum(member.is_up for member in cluster.etcd.voters)
        members = f"{up} of {len(cluster.etcd.voters)} members up"
        if cluster.etcd.learners:
            members += " + learner"
        verdict = "; ".join(risks) or f"survives any one {' or '.join(categories)}"
        yield " ".join(str(word) for word in (verb, *arguments) if word is not None), members, verdict


def add(cluster, verb, host, zone=None):
    """Add a member that does not run yet. Starting it is a step of its own."""
    getattr(cluster, verb)(host, start=False, zone=zone)


def lasting_harm(row):
    """Return the first cell of a row that does not recover by itself, if any."""
    lasting = (cell for cell in row.effects.values() if cell.status != "ok" and cell.seconds is None)
    return next((f"{cell.heading}: {cell.text}" for cell in lasting), None)


def kubeadm_join(host, zone=None):
    """Return the steps of `kubeadm join --control-plane`, which uses a learner since Kubernetes 1.29."""
    return [("add_learner", host, zone), ("start", host, "etcd"), ("promote", host)]


def replace(old, new, zone=None):
    """Return the steps that join a host, and then retire another."""
    return [*kubeadm_join(new, zone), ("remove_member", old), ("crash", old)]


ADD_CP4 = [("add_member", "cp4"), ("start", "cp4", "etcd")]
PROCEDURES = {
    "Replace cp3: remove, then add": [("remove_member", "cp3"), *ADD_CP4],
    "Replace cp3: add, then remove": [*ADD_CP4, ("remove_member", "cp3")],
    "Replace cp3: kubeadm join, then remove": [*kubeadm_join("cp4"), ("remove_member", "cp3")],
    "Replace all three in turn": [*replace("cp1", "cp4"), *replace("cp2", "cp5"), *replace("cp3", "cp6")],
    "Grow from three to five": [*ADD_CP4, ("add_member", "cp5"), ("start", "cp5", "etcd")],
    "Reboot in turn": [(verb, host) for host in ("cp1", "cp2", "cp3") for verb in ("crash", "restart")],
}

if __name__ == "__main__":
    for title, steps in PROCEDURES.items():
        print(title)
        for step, members, risk in runbook(steps):
            print(f"  {step:19}{members:29}{risk}")
