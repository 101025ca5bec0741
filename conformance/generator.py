"""Generate a small, tightly packed cluster and a failure from a seed.

The kind of failure and one trait rotate with the seed, so a few dozen consecutive seeds cover them all.
Each of OBSTACLE_SEEDS builds one of the clusters in `obstacles` instead.
"""

from random import Random

from attrs import Factory, frozen

from conformance import traits
from conformance.manifests import (
    COMPONENTS,
    HOSTNAME,
    NEVER_READY_IMAGE,
    ZONE,
    Json,
    Workload,
    container,
    control_plane_node,
    manifest,
    node,
    requirement,
    static_pod,
)
from conformance.obstacles import OBSTACLES, Setup
from conformance.traits import NAMESPACES, PRIORITIES, TRAITS, Draft, Trait

OBSTACLE_SEEDS = range(66, 66 + len(OBSTACLES))
DEFAULT_SEEDS = range(1, OBSTACLE_SEEDS.stop)

FAILURES = (
    *("nodes", "drain", "zone", "drains", "nodes", "drains", "most of a zone", "drain"),
    *("zone", "drains", "control plane", "rolling", "rolling"),
)
"""The length has no factor in common with that of TRAITS, so every failure meets every trait."""

ZONES = ("north", "east", "south")
NAMES = ("web", "api", "db", "cache", "queue", "search")
KINDS = (*["Deployment"] * 4, *["StatefulSet"] * 3, "ReplicaSet")

SIMPLE_TRAITS: list[Trait] = [
    traits.node_selector,
    traits.tolerates_control_plane,
    traits.tolerates_unreachable,
]
"""The traits of DaemonSets, Jobs and bare pods."""


@frozen
class Quota:
    """A limit on the pods of a namespace: as many as it has once it is loaded, and `headroom` more."""

    namespace: str
    resource: str
    headroom: int


@frozen
class Scenario:
    seed: int
    nodes: list[Json]
    prerequisites: list[Json]
    workloads: list[Json]
    """Controllers, bare pods and disruption budgets."""
    failing: str | None
    """A workload of which one running pod turns unready before the dump."""
    etcd_nodes: list[str]
    """The nodes that host an etcd member. A managed control plane has none."""
    lists_members: bool
    """Whether the audit is given etcd's member list."""
    lose: list[str]
    """Node names, or one `zone=NAME`."""
    drain: list[str]
    rolling: bool
    """Whether each node is uncordoned after its drain."""
    quota: Quota | None
    added: list[Json] = Factory(list)
    """Objects that are created once the pods run."""
    deleted: list[Json] = Factory(list)
    """Prerequisites that are deleted once the pods run."""

    @property
    def lost_nodes(self) -> list[str]:
        return [
            _name(item)
            for item in self.nodes
            if _name(item) in self.lose or f"zone={_zone(item)}" in self.lose
        ]


def generate(seed: int) -> Scenario:
    return _with_obstacle(seed) if seed in OBSTACLE_SEEDS else _packed(seed)


def _with_obstacle(seed: int) -> Scenario:
    setup = Setup(Random(seed))
    OBSTACLES[OBSTACLE_SEEDS.index(seed)](setup)
    return Scenario(
        seed=seed,
        nodes=setup.nodes,
        prerequisites=setup.prerequisites,
        workloads=[workload.to_manifest() for workload in setup.workloads],
        failing=None,
        etcd_nodes=[],
        lists_members=False,
        lose=setup.lose,
        drain=setup.drain,
        rolling=False,
        quota=None,
        added=setup.added,
        deleted=setup.deleted,
    )


def _packed(seed: int) -> Scenario:
    random = Random(seed)
    failure = FAILURES[seed % len(FAILURES)]
    zones = ZONES[: random.choice([2, 3, 3] if "zone" in failure else [0, 2, 3, 3])]
    members = random.choice([1, 3, 3, 3] if failure == "control plane" else [0, 0, 1, 3])
    control_nodes = _control_plane_nodes(random, zones, members)
    draft = Draft(random, _workers(random, zones, large_zone=failure == "most of a zone"))
    draining = failure in {"drain", "drains", "rolling"}

    _add_workloads(draft)
    _add_traits(draft, TRAITS[seed % len(TRAITS)])
    failing = random.choice(draft.workloads) if random.random() < 0.2 else None
    _size_workers(draft)
    _add_budgets(draft, 0.5 if draining else 0.15)
    if random.random() < (0.3 if draining else 0.1):
        _add_never_ready(draft)

    quota = _quota(draft) if random.random() < 0.3 else None

    etcd_nodes = [_name(item) for item in control_nodes]
    if failure == "rolling":
        schedulable = [_name(worker) for worker in draft.workers if "unschedulable" not in worker["spec"]]
        targets = random.sample(schedulable, min(len(schedulable), 4))
    else:
        targets = _targets(random, failure, draft.workers, etcd_nodes)
    if failure in {"nodes", "drain"} and len(targets) == 1 and random.random() < 0.7:
        _crowd(draft, targets[0])
    if failure == "rolling" and random.random() < 0.75:
        _relax_budgets(draft)
    return Scenario(
        seed=seed,
        nodes=control_nodes + draft.workers,
        prerequisites=[
            *(manifest("v1", "Namespace", name) for name in NAMESPACES[1:]),
            *(
                manifest("scheduling.k8s.io/v1", "PriorityClass", name, value=v)
                for name, v in PRIORITIES.items()
            ),
            *(static_pod(component, name) for name in etcd_nodes for component in COMPONENTS),
            *draft.prerequisites,
        ],
        workloads=[workload.to_manifest() for workload in draft.workloads] + draft.budgets,
        failing=f"{failing.namespace}/{failing.name}" if failing else None,
        etcd_nodes=etcd_nodes,
        lists_members=bool(members) and random.random() < 0.75,
        lose=[] if draining else targets,
        drain=targets if draining else [],
        rolling=failure == "rolling",
        quota=quota,
    )


def _crowd(draft: Draft, target: str) -> None:
    """Put a large pod of high priority on the failing node, and fill the others, so that it must preempt."""
    preference = {"weight": 100, "preference": {"matchExpressions": [requirement(HOSTNAME, "In", target)]}}
    affinity = {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [preference]}}
    urgent = {
        "containers": [container("main", cpu="1500m")],
        "priorityClassName": "high",
        "affinity": affinity,
    }
    draft.workloads.insert(0, Workload("Deployment", "urgent", tier="urgent", pod=urgent))
    for number in range(len(draft.workers)):
        pod = {"containers": [container("main", cpu=draft.random.choice(["500m", "1", "1500m"]))]}
        priority = draft.random.choice([{}, {"priorityClassName": "low"}])
        draft.workloads.append(
            Workload("Deployment", f"filler-{number}", 2, tier="filler", pod=pod | priority)
        )


def _relax_budgets(draft: Draft) -> None:
    """Keep only budgets that can spare a pod, so that a rolling drain gets past its first node."""
    names = {
        workload.name for workload in draft.workloads if workload.kind in KINDS and workload.name in NAMES
    }
    draft.budgets = [
        item for item in draft.budgets if item["spec"]["selector"]["matchLabels"].get("app") in names
    ]
    for item in draft.budgets:
        item["spec"] = {"selector": item["spec"]["selector"], "maxUnavailable": 1}


def _quota(draft: Draft) -> Quota:
    for workload in draft.workloads:  # a quota counts a pod on a lost node for twice this time
        workload.pod["terminationGracePeriodSeconds"] = 2
    namespace = draft.random.choice(draft.workloads).namespace
    return Quota(
        namespace,
        draft.random.choice(["count/pods", "count/pods", "pods"]),
        draft.random.choice([0, 0, 1, -1]),
    )


def _name(item: Json) -> str:
    return str(item["metadata"]["name"])


def _zone(item: Json) -> str | None:
    labels: dict[str, str] = item["metadata"]["labels"]
    return labels.get(ZONE)


def _control_plane_nodes(random: Random, zones: tuple[str, ...], members: int) -> list[Json]:
    """With two zones, the first holds a majority of three members."""
    zoned = bool(zones) and random.random() < 0.85
    return [
        control_plane_node(f"cp{index + 1}", zones[index % len(zones)] if zoned else None)
        for index in range(members)
    ]


def _workers(random: Random, zones: tuple[str, ...], *, large_zone: bool) -> list[Json]:
    sizes: dict[str | None, int] = {zone: random.choice([1, 2, 2]) for zone in zones}
    if not zones:
        sizes[None] = random.randint(3, 5)
    elif large_zone:
        sizes[zones[0]] = random.randint(4, 5)
    elif sum(sizes.values()) < 3 or random.random() < 0.2:
        sizes[None] = 1
    workers = [node(f"{zone or 'plain'}-{n + 1}", zone) for zone, size in sizes.items() for n in range(size)]
    for index, worker in enumerate(workers):
        labels = worker["metadata"]["labels"]
        labels["generation"] = str(index % 3 + 1)
        if index == 0 or random.random() < 0.75:
            labels["disk"] = random.choice(["ssd", "ssd", "hdd"])
    if len(workers) > 4 and random.random() < 0.15:
        random.choice(workers)["spec"]["unschedulable"] = True
    return workers


def _add_workloads(draft: Draft) -> None:
    random = draft.random
    for name in NAMES[: random.randint(3, 5)]:
        kind = random.choice(KINDS)
        workload = _workload(
            random, kind, name, random.randint(1, 3), ["250m", "500m", "1", "1", "1500m", "2"]
        )
        if kind == "StatefulSet":
            workload.fields["podManagementPolicy"] = random.choice(["OrderedReady", "Parallel"])
        draft.workloads.append(workload)
    if random.random() < 0.4:
        draft.workloads.insert(0, _workload(random, "DaemonSet", "agent", 1, ["100m", "250m"]))
    if random.random() < 0.35:
        draft.workloads.append(_workload(random, "Pod", "solo", 1, ["250m", "1"]))
    if random.random() < 0.35:
        job = _workload(random, "Job", "report", random.choice([1, 1, 2]), ["250m", "500m"])
        job.fields = random.choice([{}, {}, {"backoffLimit": 0}, {"podReplacementPolicy": "Failed"}])
        draft.workloads.append(job)


def _add_traits(draft: Draft, featured: Trait) -> None:
    random = draft.random
    replicated = [workload for workload in draft.workloads if workload.kind in KINDS]
    featured_only = {traits.priority, traits.several_priorities, traits.oversized, traits.across_namespaces}
    common = [trait for trait in TRAITS if trait not in featured_only]
    for workload in draft.workloads:
        if workload not in replicated:
            chosen = random.sample(SIMPLE_TRAITS, random.randint(0, 1))
        elif workload is replicated[0]:
            extra = random.choice(common)
            chosen = [featured, extra] if extra is not featured and random.random() < 0.4 else [featured]
        else:
            chosen = random.sample(common, random.choice([0, 1, 1, 2]))
        if workload.kind == "StatefulSet" and random.random() < 0.3:
            chosen.append(traits.zonal_volumes)
        for trait in chosen:
            trait(draft, workload)
    if random.random() < 0.3:
        random.choice([traits.priority, traits.several_priorities])(draft, replicated[-1])


def _workload(random: Random, kind: str, name: str, replicas: int, cpu_choices: list[str]) -> Workload:
    main = container("main", cpu=random.choice(cpu_choices), memory=random.choice(["256Mi", "1Gi", "2G"]))
    namespace = NAMESPACES[random.random() < 0.3]
    return Workload(kind, name, replicas, namespace, random.choice(["front", "back"]), {"containers": [main]})


def _size_workers(draft: Draft) -> None:
    """Give the workers little more CPU than the workloads ask for, in unequal shares."""

    def millicores(item: Json) -> int:
        cpu: str = item["resources"].get("requests", {}).get("cpu", "0")
        return int(cpu[:-1]) if cpu.endswith("m") else 1000 * int(cpu)

    demand = 0
    for workload in draft.workloads:
        pods = {"DaemonSet": len(draft.workers), "Pod": 1}.get(workload.kind, workload.replicas)
        demand += pods * max(
            map(millicores, workload.pod["containers"] + workload.pod.get("initContainers", []))
        )
    preempting = any("priorityClassName" in workload.pod for workload in draft.workloads)
    headroom = 1.15 if preempting else draft.random.choice([1.25, 1.5, 1.8, 2.5])
    share = demand * headroom / len(draft.workers)
    for worker in draft.workers:
        cpu = 500 * max(3, round(share * draft.random.uniform(0.7, 1.3) / 500))
        resources = {
            "cpu": f"{cpu}m",
            "memory": draft.random.choice(["4Gi", "8Gi", "8Gi", "16Gi"]),
            "pods": draft.random.choice(["4", *["110"] * 7]),
        }
        worker["status"] = {"capacity": resources, "allocatable": resources}


def _add_budgets(draft: Draft, probability: float) -> None:
    """Add per-workload or shared budgets. Overlaps are kept rare, because they always block a drain."""
    random = draft.random
    sharing = random.choice(draft.workloads) if random.random() < 0.7 * probability else None
    if sharing:
        traits.shared_budget(draft, sharing)
    for workload in draft.workloads:
        covered = sharing and (sharing.namespace, sharing.tier) == (workload.namespace, workload.tier)
        if random.random() < probability * (0.4 if covered or workload.replicas == 1 else 1):
            traits.own_budget(draft, workload)


def _add_never_ready(draft: Draft) -> None:
    """Add it first and without constraints, so that its pods run and the dump shows that they are unready."""
    pod = {"containers": [container("main") | {"image": NEVER_READY_IMAGE}]}
    workload = Workload("Deployment", "broken", draft.random.randint(2, 3), tier="broken", pod=pod)
    draft.workloads.insert(0, workload)
    if draft.random.random() < 0.8:
        traits.own_budget(draft, workload)


def _targets(random: Random, failure: str, workers: list[Json], etcd_nodes: list[str]) -> list[str]:
    names = [_name(worker) for worker in workers]
    match failure:
        case "zone":
            return [f"zone={random.choice(sorted(set(filter(None, map(_zone, workers)))))}"]
        case "most of a zone":
            return random.sample([_name(worker) for worker in workers if _zone(worker) == ZONES[0]], 3)
        case "control plane":
            return [
                *random.sample(etcd_nodes, min(len(etcd_nodes), random.choice([1, 2, 2]))),
                random.choice(names),
            ]
        case "nodes":
            return random.sample(names, random.choice([1, 1, 1, 2, 2, 2, 3, len(names)]))
        case "drains":
            return random.sample(names + etcd_nodes[:1], random.choice([2, 2, 3]))
        case _:
            return [random.choice(names)]
