"""Each cell of the table of failures agrees with the settled state of a story with the same failure.

The stories use only the public verbs and views, and none of the code that fills the table.
"""

import re
from random import Random

import pytest
from unrendered import report_of_check

from seatrial import Cluster, NotPossible

pytestmark = pytest.mark.slow

VERBS = {
    r"the load balancer dies": lambda cluster: cluster.crash("balancer"),
    r"(\w+) dies": lambda cluster, host: cluster.crash(host),
    r"the zone (\w) is lost": lambda cluster, zone: cluster.crash_zone(zone),
    r"the zone (\w) is cut off": lambda cluster, zone: cluster.isolate_zone(zone),
    r"the zones (\w) and (\w) lose their link": lambda cluster, *zones: cluster.cut_zones(*zones),
    r"(\w+) is cut off.*": lambda cluster, host: cluster.isolate(host),
    r"the container runtime on (\w+) stops": lambda cluster, host: cluster.stop(host, "runtime"),
    r"(?:the )?(\S+) on (\w+) stops": lambda cluster, program, host: cluster.stop(host, program),
}

IN_CI = {0, 41}
"""With seed 41, an isolated control plane replaces replicas that users still reach."""


def design(seed):
    """Return a scenario and a small layout, whose pods start on given nodes."""
    random = Random(seed)  # noqa: S311  # not for secrets
    zones = "abc"[: random.choice([2, 2, 3])]
    workers = [f"w{number}" for number in range(1, random.randint(2, 3) + 1)]

    def placed(count):
        return ",".join(random.choices(zones, k=count))

    scenario = random.choice(["kubernetes-stacked", "kubernetes-stacked", "kubernetes-external"])
    layout = {
        "control_plane_zones": placed(random.choice([1, 3, 3])),
        "worker_zones": placed(len(workers)),
        "first_nodes": ",".join(random.choices(workers, k=2)),
        "api_endpoint": random.choice(
            ["reliable", "reliable", "balancer", "vip", "fixed", "per-node", "keepalived"]
        ),
        "capacity": 3,
    }
    if scenario == "kubernetes-external":
        layout["member_zones"] = placed(3)
    return scenario, layout


def settled_after(event, start):
    cluster = start.copy()
    for text, verb in VERBS.items():
        if match := re.fullmatch(text, event):
            verb(cluster, *match.groups())
            cluster.settle()
            return cluster
    raise LookupError(event)


def disagreements(row, cluster):
    """Yield each column whose cell promises more than the cluster shows. A cell may show a worse case."""
    ready = {node.name for node in cluster.nodes if node.is_ready}
    running = [pod.name for pod in cluster.pods if pod.phase == "Running" and pod.node in ready]
    kept = len({"p1", "p2"}.intersection(running))
    web = row["web"]
    if web.serving > kept and cluster.outage is None and not re.search("stale routes|in part", web.text):
        yield "web"
    if web.text == "serves" and kept < 2:
        yield "web"
    if web.seconds and "then" not in web.text and len(running) < 2 and cluster.outage is None:
        yield "web"
    if row["writes"].status != "fails" and cluster.outcomes("write") != {"acknowledged"}:
        yield "writes"
    if row["new_pods"].status in {"ok", "pause"} and not runs_a_new_pod(cluster):
        yield "new_pods"


def runs_a_new_pod(cluster):
    try:
        cluster.create_pod()
    except NotPossible:
        return False
    cluster.settle()
    return any(pod.is_bare and pod.name in cluster.running for pod in cluster.pods)


@pytest.mark.parametrize(
    "seed", [seed if seed in IN_CI else pytest.param(seed, marks=pytest.mark.deep) for seed in range(42)]
)
def test_no_cell_promises_more_than_its_story(seed):
    scenario, layout = design(seed)
    stops = {"stops": 1} if seed % 8 == 7 else {}
    report = report_of_check(scenario, events=1, **layout, **stops)
    assert report.survival.table
    start = Cluster(scenario, **layout, user_pods=1)  # so that no copy builds the model again
    start.settle()
    wrong = [
        (event, column, row[column].text)
        for row in report.survival.table
        for event in row.events
        for column in disagreements(row, settled_after(event, start))
    ]
    assert [] == wrong, layout
