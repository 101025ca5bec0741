"""Generate stories. A seed chooses the topology, the plot, the health check and each host's role."""

import random
from collections.abc import Callable
from itertools import combinations
from typing import Any

from attrs import evolve, frozen

from conformance.ha.hosts import BALANCER, CONTROL_PLANES, MEMBERS, SPARE, WORKERS

Step = tuple[Any, ...]
"""A verb and its arguments."""

SETTLE = ("settle",)
HEAL = ("heal",)
WRITE = ("write", BALANCER)


@frozen
class Story:
    seed: int
    plot: str
    topology: str
    health_check: str | None
    """None if there is no balancer."""
    steps: list[Step]
    api_endpoint: str = "reliable"
    workers: int = len(WORKERS)
    """Without workers, the control planes run the pods."""


class Roles:
    """The random choices of a story."""

    def __init__(self, rng: random.Random, topology: str) -> None:
        self.rng = rng
        self.stacked = topology == "stacked"
        self.members = rng.sample(MEMBERS[topology], 3)
        self.leader, self.follower, self.third = self.members
        self.member = rng.choice(self.members)
        self.others = [host for host in self.members if host != self.member]
        self.spare = SPARE[topology]
        self.server = self.leader if self.stacked else rng.choice(CONTROL_PLANES)
        """An API server that uses the leader."""
        self.worker = rng.choice(("w1", "w2"))
        """A worker that runs a pod."""


def leader_crashes(roles: Roles) -> list[Step]:
    return [WRITE, ("crash", roles.leader), SETTLE, WRITE, ("restart", roles.leader), SETTLE]


def leader_is_isolated(roles: Roles) -> list[Step]:
    return [("isolate", roles.leader), SETTLE, HEAL, SETTLE]


def write_dies_with_its_host(roles: Roles) -> list[Step]:
    followers = (roles.follower, roles.third)
    return [
        *(WRITE, ("crash", *followers), ("write", roles.server), ("crash", roles.leader)),
        *(("restart", *followers), SETTLE, ("restart", roles.leader), SETTLE),
    ]


def dead_member_is_replaced(roles: Roles) -> list[Step]:
    successor = roles.member if roles.stacked else roles.spare
    return [
        *(WRITE, ("crash", roles.member), SETTLE),
        *(("add_member", roles.spare), ("remove_member", roles.rng.choice(roles.others))),
        *(("replace_member", roles.member, successor), SETTLE),
    ]


def backup_is_restored(roles: Roles) -> list[Step]:
    return [WRITE, ("backup",), WRITE, ("scale", roles.rng.choice((1, 3))), SETTLE, ("restore",), SETTLE]


def quorum_is_lost(roles: Roles) -> list[Step]:
    return [("crash", *roles.others), SETTLE, ("write", roles.server), ("restart", *roles.others), SETTLE]


def leader_loses_one_link(roles: Roles) -> list[Step]:
    return [("cut", roles.leader, roles.follower), SETTLE]


def minority_is_cut_off(roles: Roles) -> list[Step]:
    side = sorted({roles.leader, roles.server, roles.worker})
    return [("partition", side), SETTLE, ("write", roles.server), HEAL, SETTLE]


def workers_crash(roles: Roles) -> list[Step]:
    return [("crash", *WORKERS), SETTLE, ("restart", roles.worker), SETTLE]


def worker_is_isolated(roles: Roles) -> list[Step]:
    return [("isolate", roles.worker), SETTLE, ("scale", 3), HEAL, SETTLE]


def lease_holder_is_cut_off(_: Roles) -> list[Step]:
    return [("partition", ["cp1"]), SETTLE, ("write", "cp1"), ("write", "cp2"), HEAL, SETTLE]


def member_leaves_and_returns(roles: Roles) -> list[Step]:
    return [WRITE, ("remove_member", roles.member), SETTLE, ("add_member", roles.member), SETTLE]


def survivor_is_restored(roles: Roles) -> list[Step]:
    return [WRITE, ("backup",), WRITE, ("crash", *roles.others), ("restore",), SETTLE, WRITE]


def new_member_never_starts(roles: Roles) -> list[Step]:
    return [("announce_member", roles.spare), WRITE, ("crash", roles.member), SETTLE]


def members_are_separated(roles: Roles) -> list[Step]:
    return [*(("cut", *link) for link in combinations(roles.members, 2)), SETTLE, HEAL, SETTLE]


def pod_is_deleted_without_its_kubelet(roles: Roles) -> list[Step]:
    return [
        *(("stop", roles.worker, "kubelet"), ("delete", roles.worker, "grace"), SETTLE),
        *(("delete", roles.worker, "force"), ("scale", roles.rng.choice((1, 3))), SETTLE),
    ]


def balancer_loses_links(roles: Roles) -> list[Step]:
    hosts = [*roles.rng.sample(CONTROL_PLANES, roles.rng.randint(1, 2)), roles.worker]
    return [*(("cut", BALANCER, host) for host in hosts), SETTLE]


def follower_is_isolated(roles: Roles) -> list[Step]:
    return [("isolate", roles.follower), SETTLE, ("crash", roles.third), SETTLE]


def components_stop(roles: Roles) -> list[Step]:
    component = roles.rng.choice(("scheduler", "controller-manager"))
    stops = [("stop", host, component) for host in CONTROL_PLANES]
    return [*stops, ("scale", 3), ("stop", roles.server, "apiserver"), SETTLE]


def random_links_are_cut(roles: Roles) -> list[Step]:
    clients = WORKERS if roles.stacked else CONTROL_PLANES
    links = [(client, member) for client in clients for member in roles.members]
    cuts = [("cut", *link) for link in roles.rng.sample(links, 4)]
    return [("cut", roles.follower, roles.third), *cuts, SETTLE]


def random_hosts_crash(roles: Roles) -> list[Step]:
    hosts = sorted({roles.server, roles.leader, roles.rng.choice(WORKERS)})
    return [("crash", *hosts), SETTLE, ("scale", roles.rng.choice((0, 3))), ("restart", *hosts), SETTLE]


def random_partition(roles: Roles) -> list[Step]:
    hosts = sorted({*CONTROL_PLANES, *roles.members, *WORKERS})
    return [("partition", sorted(roles.rng.sample(hosts, len(hosts) // 2))), SETTLE]


def balancer_dies(roles: Roles) -> list[Step]:
    return [WRITE, ("crash", BALANCER), SETTLE, WRITE, ("write", roles.server), ("restart", BALANCER), SETTLE]


def fixed_server_dies(_: Roles) -> list[Step]:
    return [WRITE, ("crash", "cp1"), SETTLE, WRITE, ("write", "cp2"), ("restart", "cp1"), SETTLE]


def compact_host_dies(roles: Roles) -> list[Step]:
    host = roles.rng.choice(("cp1", "cp2"))  # each runs a pod
    return [WRITE, ("crash", host), SETTLE, ("scale", 3), ("restart", host), SETTLE]


def cold_start(roles: Roles) -> list[Step]:
    hosts = sorted({*CONTROL_PLANES, *roles.members})
    first = sorted({roles.server, roles.leader})
    rest = [host for host in hosts if host not in first]
    return [WRITE, ("crash", *hosts), ("restart", *first), SETTLE, ("restart", *rest), SETTLE]


Plot = Callable[[Roles], list[Step]]

PLOTS: tuple[Plot, ...] = (
    leader_crashes,
    leader_is_isolated,
    write_dies_with_its_host,
    dead_member_is_replaced,
    backup_is_restored,
    quorum_is_lost,
    leader_loses_one_link,
    minority_is_cut_off,
    workers_crash,
    worker_is_isolated,
    lease_holder_is_cut_off,
    member_leaves_and_returns,
    survivor_is_restored,
    new_member_never_starts,
    members_are_separated,
    pod_is_deleted_without_its_kubelet,
    balancer_loses_links,
    follower_is_isolated,
    components_stop,
    random_links_are_cut,
    random_hosts_crash,
    random_partition,
)
"""The plots of seeds below `FIRST_FURTHER_SEED`. A change would give those seeds other stories."""

FURTHER_PLOTS: dict[Plot, dict[str, Any]] = {
    balancer_dies: {"api_endpoint": "balancer"},
    fixed_server_dies: {"api_endpoint": "fixed", "health_check": None},
    compact_host_dies: {"workers": 0},
    cold_start: {},
}
"""Further plots, each with the parameters of its cluster."""

FIRST_FURTHER_SEED = 1001

DEFAULT_STORIES = (
    *range(1, 1 + len(PLOTS) * len(MEMBERS)),
    *range(FIRST_FURTHER_SEED, FIRST_FURTHER_SEED + len(FURTHER_PLOTS) * len(MEMBERS)),
)
"""Every plot on both topologies."""


def generate(seed: int) -> Story:
    rng = random.Random(seed)
    topology = "stacked" if seed % 2 else "external"
    first, plots = (1, PLOTS) if seed < FIRST_FURTHER_SEED else (FIRST_FURTHER_SEED, tuple(FURTHER_PLOTS))
    plot = plots[(seed - first) // 2 % len(plots)]
    roles = Roles(rng, topology)
    health_check = rng.choice(("readyz", "tcp"))
    steps = [("elect", roles.leader), *plot(roles)]
    story = Story(seed, plot.__name__.replace("_", " "), topology, health_check, steps)
    return evolve(story, **FURTHER_PLOTS.get(plot, {}))
