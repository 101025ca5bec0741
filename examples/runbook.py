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
        risks = [f"if {row.failure}, {harm}" for row in report.survival.table if (harm := lasting_harm(row))]
        if cluster.outcomes("write") != {"acknowledged"}:
            risks = [f"writes already fail: {cluster.outage or 'some time out'}"]
        up = sum(member.is_up for member in cluster.etcd.members)
        step = " ".join(map(str, [verb, *arguments]))
        yield (
            step,
            f"{up} of {len(cluster.etcd.members)} members up",
            "; ".join(risks) or "survives any one host",
        )


def lasting_harm(row):
    """Return the first cell of a row that does not recover by itself, if any."""
    lasting = (cell for cell in row.effects.values() if cell.status != "ok" and cell.seconds is None)
    return next((f"{cell.heading}: {cell.text}" for cell in lasting), None)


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
