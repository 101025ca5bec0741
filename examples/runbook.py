"""Is a maintenance procedure safe? After each step, try the failure of every host. Copy it for your own."""

from seatrial import Cluster, check

GOALS = ["writes-succeed", "new-pod-runs", "replicas-restored"]


def runbook(steps, scenario="kubernetes-stacked", **parameters):
    """Take each step, which is a verb of `Cluster` with its arguments. Yield it with the risk after it."""
    cluster = Cluster(scenario, **parameters)
    for verb, *arguments in steps:
        options = {"start": False} if verb == "add_member" else {}  # starting it is a step of its own
        getattr(cluster, verb)(*arguments, **options)
        cluster.settle()
        # With no goal to meet, an outage raises no error, and the table still shows it.
        report = check(scenario, start_from=cluster, events=1, categories=["host"], never=GOALS)
        fatal = [row for row in report.survival.table if row["writes"].status == "fails"]
        if cluster.outage:
            risk = f"DOWN: {cluster.outage}"
        elif fatal:
            risk = "; ".join(f"writes stop if {row.failure}" for row in fatal)
        else:
            risk = "survives any one host"
        up = sum(member.is_up for member in cluster.etcd.members)
        yield " ".join([verb, *arguments]), f"{up} of {len(cluster.etcd.members)} members up", risk


ADD_CP4 = [("add_member", "cp4"), ("start", "cp4", "etcd")]
PROCEDURES = {
    "Replace cp3: remove, then add": [("remove_member", "cp3"), *ADD_CP4],
    "Replace cp3: add, then remove": [*ADD_CP4, ("remove_member", "cp3")],
    "Grow from three to five": [*ADD_CP4, ("add_member", "cp5"), ("start", "cp5", "etcd")],
    "Reboot in turn": [(verb, host) for host in ("cp1", "cp2", "cp3") for verb in ("crash", "restart")],
}

if __name__ == "__main__":
    for title, steps in PROCEDURES.items():
        print(title)
        for step, members, risk in runbook(steps):
            print(f"  {step:19}{members:19}{risk}")
