"""Is a maintenance procedure safe? After each step, try the loss of every host and zone. Copy this file."""

from textwrap import fill

from seatrial import CheckFailed, Cluster, NotPossible, check

ASSUMPTIONS = [
    "The cluster settles after each step, so a failure in the middle of a step is not tried.",
    "kubeadm's own checks are not modelled. It may stop at an unhealthy member before etcd refuses.",
    "etcd is 3.5.30, 3.6.11 or later. A step that an older one refuses says so.",
    "An upgrade only restarts programs. Versions, their skew and the drain of the node are not modelled.",
]

NEEDS_NEWER_ETCD = (
    "only etcd 3.5.30, 3.6.11 or later accepts this: that of kubeadm 1.36.4 and earlier refuses a join "
    "while a voter is down, so remove that voter first"
)


def runbook(steps, scenario="kubernetes-stacked", **parameters):
    """Take each step, which is a verb of `Cluster` with its arguments. Yield it with the risk after it.

    A step that is refused ends the procedure. In a cluster with zones, a step that adds a host can end with
    its zone: ``("add_learner", "cp4", "c")``.
    """
    cluster = Cluster(scenario, **parameters)
    for verb, *arguments in steps:
        step = " ".join(str(word) for word in (verb, *arguments) if word is not None)
        is_join = verb in ("add_member", "add_learner")
        caveats = [NEEDS_NEWER_ETCD] if is_join and lacks_a_voter(cluster) else []
        try:
            if is_join:
                add(cluster, verb, *arguments)
            else:
                getattr(cluster, verb)(*arguments)
        except NotPossible as refusal:
            yield step, members_of(cluster), f"refused, so the procedure ends: {refusal}"
            return
        cluster.settle()
        yield step, members_of(cluster), "; ".join([*caveats, risk_of(cluster, scenario)])


def lacks_a_voter(cluster):
    """Return whether a voter is down or cut off."""
    connected = {member.name for member in cluster.etcd.connected}
    return any(member.name not in connected for member in cluster.etcd.voters)


def add(cluster, verb, host, zone=None):
    """Add a member that does not run yet. Starting it is a step of its own."""
    getattr(cluster, verb)(host, start=False, zone=zone)


def members_of(cluster):
    up = sum(member.is_up for member in cluster.etcd.voters)
    members = f"{up} of {len(cluster.etcd.voters)} members up"
    return f"{members} + learner" if cluster.etcd.learners else members


def risk_of(cluster, scenario):
    """Describe the outage that has begun, or else each failure that would cause one."""
    if cluster.outcomes("write") != {"acknowledged"}:
        return f"writes already fail: {cluster.outage or 'some time out'}"
    survival = survival_of(cluster, scenario)
    if survival.outage == ():
        return f"already failing: {survival.cause}"
    risks = [f"if {row.failure}, {harm}" for row in survival.table if (harm := lasting_harm(row))]
    return "; ".join(risks) or f"survives any one {' or '.join(categories_of(cluster))}"


def categories_of(cluster):
    return ["host", "zone"] if any(host.zone for host in cluster.hosts) else ["host"]


def survival_of(cluster, scenario):
    """Try each further failure. An outage is an answer, but any other failed check is raised."""
    try:
        return check(scenario, start_from=cluster, events=1, categories=categories_of(cluster)).survival
    except CheckFailed as failure:
        survival = failure.report.survival
        if survival.violation or survival.outage is None:
            raise
        return survival


def lasting_harm(row):
    """Return the first cell of a row that does not recover by itself, if any."""
    lasting = (cell for cell in row.effects.values() if cell.status != "ok" and cell.seconds is None)
    return next((f"{cell.heading}: {cell.text}" for cell in lasting), None)


def assumptions(scenario="kubernetes-stacked", **parameters):
    """Return what the rows for this cluster assume, and what they leave out."""
    cluster = Cluster(scenario, **parameters)
    cluster.settle()
    survival = survival_of(cluster, scenario)
    return [*ASSUMPTIONS, *survival.assumptions, *survival.remarks]


def kubeadm_join(host, zone=None):
    """Return the steps of `kubeadm join --control-plane`, which uses a learner since Kubernetes 1.29."""
    return [("add_learner", host, zone), ("start", host, "etcd"), ("promote", host)]


def kubeadm_upgrade(host):
    """Return the restarts of `kubeadm upgrade` on a control plane, and then that of its kubelet."""
    programs = ("etcd", "apiserver", "controller-manager", "scheduler", "kubelet")
    return [(verb, host, program) for program in programs for verb in ("stop", "start")]


def replace(old, new, zone=None):
    """Return the steps that join a host, and then retire another."""
    return [*kubeadm_join(new, zone), ("remove_member", old), ("crash", old)]


CP3_DIES = ("crash", "cp3")
REMOVE_CP3 = ("remove_member", "cp3")  # `kubeadm reset` on cp3 or, if it is dead, `etcdctl member remove`

PROCEDURES = {
    "Replace a dead cp3: remove, then kubeadm join": [CP3_DIES, REMOVE_CP3, *kubeadm_join("cp4")],
    "Replace a dead cp3 in the wrong order: kubeadm join, then remove": [
        CP3_DIES,
        *kubeadm_join("cp4"),
        REMOVE_CP3,
    ],
    "Replace cp3: kubeadm join, then remove": [*kubeadm_join("cp4"), REMOVE_CP3],
    "Replace cp3 with a voter, which current kubeadm never adds": [
        ("add_member", "cp4"),
        ("start", "cp4", "etcd"),
        REMOVE_CP3,
    ],
    "Replace all three in turn": [*replace("cp1", "cp4"), *replace("cp2", "cp5"), *replace("cp3", "cp6")],
    "Upgrade one host at a time: cp1, and then likewise the others": kubeadm_upgrade("cp1"),
    "Upgrade in the wrong order: cp2 and cp3 at once, up to their first restart": [
        (verb, host, "etcd") for verb in ("stop", "start") for host in ("cp2", "cp3")
    ],
    "Grow from three to five": [*kubeadm_join("cp4"), *kubeadm_join("cp5")],
    "Reboot in turn": [(verb, host) for host in ("cp1", "cp2", "cp3") for verb in ("crash", "restart")],
}

if __name__ == "__main__":
    for title, steps in PROCEDURES.items():
        print(title)
        for step, members, risk in runbook(steps):
            print(f"  {step:30}{members:29}{risk}")
    print("Assumptions")
    for assumption in assumptions():
        print(fill(assumption, 110, initial_indent="  ", subsequent_indent="    "))
