"""Seeded generators of small, tight clusters, each with a failure."""

from copy import deepcopy
from random import Random

from audit_objects import (
    HOST,
    REQUIRED,
    ZONE,
    budget,
    container,
    mount,
    node,
    node_selector,
    pod,
    term,
    volume,
    workload,
)
from audit_oracle import EVICTING, SILENT, request, tolerates_for_ever

KINDS = ("ReplicaSet",) * 5 + ("StatefulSet",) * 3 + ("DaemonSet", "Pod")
TOLERATIONS = (
    {"key": "special", "operator": "Exists"},
    {"key": "special", "operator": "Exists"},
    {"key": "node.kubernetes.io/unschedulable", "operator": "Exists"},
    {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"},
    {"operator": "Exists"},
)


def pod_specs(objects):
    """Yield the name of the workload, and the spec, of each pod and template."""
    for item in objects:
        template = item if item["kind"] == "Pod" else item["spec"].get("template")
        if template:
            yield template["metadata"]["labels"]["app"], template["spec"]


class Generator(Random):
    """Each of the methods in `SHAPES` returns objects, and the failure as arguments of `audit_cluster`."""

    def chance(self, probability):
        return self.random() < probability

    def tangled(self):
        """Few nodes, and workloads with every kind of constraint."""
        names = [f"n{index}" for index in range(self.randint(2, 5))]
        apps = ["a", "b", "c"][: self.randint(1, 3)]
        zones, density = self.choice(["x", "xy", "xy", "xyz"]), self.choice([0.1, 0.2, 0.35])
        objects = [self.node(name, zones) for name in names]
        for app in apps:
            hosts = [None if self.chance(0.06) else self.choice(names) for _ in range(self.randint(1, 3))]
            objects += self.workload(app, hosts, names, self.constraints(app, apps, density))
        objects += self.budgets(apps)
        self.size_nodes(objects, [0, 0, 1, 1, 2, 3, 6])
        return objects, self.failure(objects, names)

    def packed(self):
        """More nodes than displaced pods, all nearly full, so that only capacity decides."""
        names = [f"n{index}" for index in range(self.randint(4, 8))]
        objects = [node(name, self.choice("xy"), labels={"disk": self.choice("sh")}) for name in names]
        apps = ["a", "b", "c"][: self.randint(2, 3)]
        for app in apps:
            spec = {"containers": [container(self.randint(1, 4), self.randint(0, 3))]}
            if self.chance(0.25):
                spec["nodeSelector"] = {"disk": "s"}
            hosts = self.choices(names[:2], k=self.choice([1, 1, 2])) + self.choices(names[2:], k=1)
            objects += workload(app, hosts, kind=self.choice(KINDS[:7]), **spec)
        objects += self.budgets(apps)
        self.size_nodes(objects, self.choice([[0, 1, 2, 3], [0, 0, 1, 4], [1, 2, 3, 4, 5], [2, 3]]))
        return objects, self.failure(objects, names[:2])

    def wide(self):
        """Many similar nodes, and few displaced pods that depend on each other."""
        names = [f"n{index}" for index in range(self.randint(6, 9))]
        zones, apps = self.choice(["xy", "xyz"]), ["a", "b"]
        objects = [self.node(name, zones) for name in names]
        for app in apps:
            hosts = [self.choice(names[:2]), *self.choices(names, k=self.randint(0, 4))]
            objects += self.workload(app, hosts, names, self.constraints(app, apps, 0.3))
        objects += self.budgets(apps)
        self.size_nodes(objects, self.choice([[0, 2], [0, 0, 0, 3], [2], [1, 2], [9]]))
        return objects, self.failure(objects, names[:3])

    def guarded(self):
        """Drains in turn, where budgets wait for replacements that compete for room."""
        names = [f"n{index}" for index in range(self.randint(3, 5))]
        objects = [node(name, self.choice("xy"), labels={"disk": self.choice("ssh")}) for name in names]
        for app, count in (("a", 2), ("b", self.randint(1, 2))):
            spec = self.constraints(app, "ab", 0.15) | {"containers": [container(self.randint(1, 3))]}
            objects += self.workload(app, self.choices(names[:3], k=count), names, spec)
        objects.append(budget("guard", self.choice([{"app": "a"}, {"tier": "t"}]), maxUnavailable=1))
        self.size_nodes(objects, [0, 1, 2, 3, 4])
        return objects, {"drain": self.sample(names[:3], self.choice([1, 2, 2, 3]))}

    def halted(self):
        """Most of a zone is lost, so that eviction stops."""
        names = [f"n{index}" for index in range(self.randint(4, 6))]
        objects = [node(name, "x" if index < 4 else self.choice("xy")) for index, name in enumerate(names)]
        for app in "ab":
            hosts = self.choices(names, k=self.randint(1, 3))
            objects += self.workload(app, hosts, names, self.constraints(app, "ab", 0.15))
        objects += self.budgets("ab")
        self.size_nodes(objects, [0, 1, 2, 4, 6])
        drain = [self.choice(names)] if self.chance(0.3) else []
        return objects, {"lose": names[:3], "drain": drain, "out_of_service": self.chance(0.15)}

    def damaged(self):
        """A node is already down, and some of its pods are terminating."""
        objects, failure = self.choice([self.tangled, self.guarded, self.wide])()
        down = self.choice([item for item in objects if item["kind"] == "Node"][:3])
        down["status"]["conditions"][0]["status"] = "Unknown"
        down["spec"]["taints"] = [*down["spec"].get("taints", ()), SILENT, EVICTING]
        for item in [item for item in objects if item["spec"].get("nodeName") == down["metadata"]["name"]]:
            item["status"]["conditions"][0]["status"] = "False"
            if tolerates_for_ever(item["spec"], EVICTING) or self.chance(0.3):
                continue
            if any(owner["kind"] == "ReplicaSet" for owner in item["metadata"]["ownerReferences"]):
                successor = deepcopy(item) | {"status": {"phase": "Pending"}}
                successor["metadata"]["name"] += "-new"
                del successor["spec"]["nodeName"]
                objects.append(successor)
            item["metadata"]["deletionTimestamp"] = "2025-01-01T00:00:00Z"
        return objects, failure

    def ranked(self):
        """Pods have priorities, so that some may preempt others."""
        objects, failure = self.choice([self.tangled, self.guarded, self.packed])()
        self.rank(objects)
        return objects, failure

    def crowded(self):
        """Full nodes, on which the scheduler has a choice of victims."""
        names = [f"n{index}" for index in range(self.randint(2, 4))]
        objects = [node(name, self.choice("xy")) for name in names]
        for app in "abc":
            spec = self.constraints(app, "abc", 0.06) | {"containers": [container(self.randint(1, 3))]}
            objects += self.workload(app, self.choices(names, k=self.randint(1, 2)), names, spec)
        objects += self.budgets("abc")
        self.size_nodes(objects, [0, 0, 1, 2])
        self.rank(objects)
        return objects, self.choice([{"lose": names[:1]}, {"drain": names[:1]}, self.failure(objects, names)])

    def displacing(self):
        """Large pods must preempt, and small nodes have room for only some of the possible victims."""
        names = [f"n{index}" for index in range(self.randint(4, 5))]
        sizes = dict.fromkeys(names, 6) | {
            f"spare{index}": self.randint(3, 5) for index in range(self.randint(1, 3))
        }
        objects = [
            node(name, self.choice("xy"), cpu=cpu, labels={"disk": "s"}) for name, cpu in sizes.items()
        ]
        spec = self.constraints("a", "a", 0.1) | {"containers": [container(6)], "priority": 2}
        objects += workload("a", ["n0", *[None] * self.chance(0.4)], **spec)
        for app, cpu, count in (("b", self.randint(2, 4), len(names) - 1), ("c", 2, self.randint(1, 2))):
            spec = self.constraints(app, app, 0.08) | {"containers": [container(cpu)]}
            spec["priority"] = self.choice([0, 1, 1])
            objects += workload(app, self.sample(names[1:], count), kind=self.choice(KINDS[:8]), **spec)
        objects += self.budgets("abc")
        return objects, self.choice([{"lose": ["n0"]}, {"drain": ["n0"]}])

    def layered(self):
        """As `displacing`, with three priorities, of which the ranking may spare the middle one."""
        names = [f"n{index}" for index in range(self.randint(4, 5))]
        objects = [node(name, self.choice("xy"), cpu=6) for name in names]
        objects += [node(f"s{index}", self.choice("xy"), cpu=self.randint(2, 5)) for index in range(3)]
        layers = [("a", 6, 2, ["n0"]), ("b", self.randint(2, 4), 0, names[2:]), ("c", 3, 1, ["n1"])]
        if self.chance(0.6):
            layers.append(("d", self.randint(1, 3), self.randint(0, 2), [None]))
        for app, cpu, priority, nodes in layers:
            spec = self.constraints(app, "abc", 0.06) | {"containers": [container(cpu)], "priority": priority}
            objects += workload(app, nodes, **spec)
        objects += self.budgets("abc") if self.chance(0.4) else []
        return objects, self.choice([{"lose": ["n0"]}, {"drain": ["n0"]}])

    def rolling(self):
        """Nodes are drained and uncordoned, or replaced, one or two at a time."""
        objects, failure = self.choice([self.tangled, self.guarded, self.guarded, self.crowded])()
        nodes = [item for item in objects if item["kind"] == "Node" and "unschedulable" not in item["spec"]]
        names = [item["metadata"]["name"] for item in nodes] or ["n0"]
        has_daemons = any(item["kind"] == "DaemonSet" for item in objects)  # the oracle gives new nodes none
        return objects, {
            "lose": failure.get("lose", [])[:1] if self.chance(0.2) else [],
            "drain": self.sample(names, min(self.randint(2, 3), len(names))),
            "rolling": True,
            "batch": self.choice([1, 1, 2]),
            "surge": self.chance(0.25) and not has_daemons,
        }

    def rank(self, objects):
        priorities = {app: self.choice([0, 0, 1, 2]) for app in "abc"}
        for app, spec in pod_specs(objects):
            spec["priority"] = priorities[app]
        for item in objects:
            if "nodeName" in item["spec"] and self.chance(0.9):
                item["status"]["startTime"] = f"2025-01-0{self.randint(1, 6)}T00:00:00Z"

    def doubtful(self):
        """One workload has a constraint that is not modelled."""
        objects, failure = self.choice([self.tangled, self.guarded, self.packed])()
        chosen = self.choice("ab")
        for app, spec in pod_specs(objects):
            if app == chosen:
                spec["resourceClaims"] = [{"name": "device"}]
        return objects, failure

    def node(self, name, zones):
        spec = {}
        if self.chance(0.12):
            spec["taints"] = [{"key": "special", "effect": self.choice(["NoSchedule", "PreferNoSchedule"])}]
        if self.chance(0.04):
            spec["unschedulable"] = True
        zone = None if self.chance(0.06) else self.choice(zones)
        return node(name, zone, labels={"disk": self.choice("ssh")}, **spec)

    def term(self, app, apps):
        labels = self.choice([{"app": app}, {"app": app}, {"app": self.choice(apps)}, {"tier": "t"}])
        return term(self.choice([HOST, ZONE]), **labels)

    def spread(self, app, apps):
        constraint = self.term(app, apps) | {"maxSkew": self.choice([1, 1, 1, 2])}
        constraint["whenUnsatisfiable"] = "ScheduleAnyway" if self.chance(0.05) else "DoNotSchedule"
        if self.chance(0.05):
            constraint["labelSelector"] = {}
        options = {
            "nodeTaintsPolicy": "Honor",
            "nodeAffinityPolicy": "Ignore",
            "minDomains": self.randint(2, 3),
        }
        for (name, value), probability in zip(options.items(), (0.5, 0.2, 0.2), strict=True):
            if self.chance(probability):
                constraint[name] = value
        return constraint

    def constraints(self, app, apps, density):
        spec = {"containers": [container(self.choice([0, 1, 1, 2, 3]), self.choice([0, 0, 1, 2]))]}
        affinity = spec["affinity"] = {}
        if self.chance(density / 2):
            address = self.choice([{}, {}, {"hostIP": "192.0.2.1"}, {"hostIP": "192.0.2.2"}])
            spec["containers"][0]["ports"] = [{"hostPort": 80, **address}]
        if self.chance(density / 2):
            spec["nodeSelector"] = {"disk": "s"}
        if self.chance(density / 2):
            selector = node_selector(ZONE, self.choice("xy"), operator=self.choice(["In", "NotIn"]))
            affinity["nodeAffinity"] = {REQUIRED: selector}
        if self.chance(density):
            spec["tolerations"] = [self.choice(TOLERATIONS)]
        for name in ("podAffinity", "podAntiAffinity"):
            if self.chance(density):
                affinity[name] = {REQUIRED: [self.term(app, apps) for _ in range(self.choice([1, 1, 1, 2]))]}
        if self.chance(density * 1.5):
            constraints = [self.spread(app, apps) for _ in range(self.choice([1, 1, 2]))]
            spec["topologySpreadConstraints"] = list({c["topologyKey"]: c for c in constraints}.values())
        return spec

    def workload(self, app, hosts, names, spec):
        kind, labels = self.choice(KINDS), {"app": app, "tier": self.choice("ttu")}
        namespace = "other" if self.chance(0.05) else "default"
        if kind == "Pod":
            return [pod(app, hosts[0], namespace=namespace, labels=labels, **spec)]
        if kind == "DaemonSet":
            hosts, spec = names, {"containers": spec["containers"]}
        unready = [index for index in range(len(hosts)) if self.chance(0.6)] if self.chance(0.15) else []
        parallel = kind == "StatefulSet" and self.chance(0.4)
        objects = workload(
            app,
            hosts,
            kind=kind,
            namespace=namespace,
            labels=labels,
            unready=unready,
            parallel=parallel,
            **spec,
        )
        if kind == "StatefulSet" and self.chance(0.4):
            objects[0]["spec"]["volumeClaimTemplates"] = [{"metadata": {"name": "data"}}]
            for member in objects[1:]:
                claim = f"data-{member['metadata']['name']}"
                member["spec"]["volumes"] = mount(claim)
                reach = node_selector(HOST, member["spec"].get("nodeName", "n0"), self.choice(names))
                objects += volume(claim, reach, namespace=namespace)
        return objects

    def budgets(self, apps):
        budgets = []
        for index in range(self.choice([0, 1, 1, 2])):
            labels = self.choice([{"app": self.choice(apps)}] * 3 + [{"tier": "t"}])
            spec = {
                self.choice(["minAvailable", "maxUnavailable"]): self.choice([0, 1, 1, 1, 2, "34%", "50%"])
            }
            if self.chance(0.2):
                spec["unhealthyPodEvictionPolicy"] = "AlwaysAllow"
            budgets.append(budget(f"budget-{index}", labels, **spec))
        return budgets

    def size_nodes(self, objects, slacks):
        """Make each node as large as its pods, plus one of `slacks`."""
        for item in objects:
            if item["kind"] == "Node":
                specs = [o["spec"] for o in objects if o["spec"].get("nodeName") == item["metadata"]["name"]]
                item["status"]["allocatable"] = {
                    "cpu": str(sum(request(spec, "cpu") for spec in specs) + self.choice(slacks)),
                    "memory": str(sum(request(spec, "memory") for spec in specs) + self.choice([*slacks, 9])),
                    "pods": str(len(specs) + self.choice([1, 2, 99, 99, 99])),
                }

    def failure(self, objects, names):
        def some(*counts):
            return self.sample(names, min(self.choice(counts), len(names)))

        labels = {o["metadata"]["name"]: o["metadata"]["labels"] for o in objects if o["kind"] == "Node"}
        zone = [name for name in labels if labels[name].get(ZONE) == labels[names[0]].get(ZONE)]
        lose, drain = self.choice([
            (some(1, 1, 2), []),
            (zone, []),
            ([], some(1)),
            ([], some(1, 2)),
            ([], some(2, 2, 3)),
            (some(1), some(1, 1, 2)),
        ])  # fmt: skip
        return {"lose": lose, "drain": drain, "out_of_service": bool(lose) and self.chance(0.3)}


SHAPES = (
    "tangled",
    "packed",
    "wide",
    "guarded",
    "halted",
    "damaged",
    "ranked",
    "crowded",
    "displacing",
    "layered",
    "rolling",
    "doubtful",
)


def generate(shape, seed):
    return getattr(Generator(f"{shape} {seed}"), shape)()
