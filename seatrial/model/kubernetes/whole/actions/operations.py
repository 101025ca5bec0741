"""An operator's actions: scaling, deleting, changing etcd's members, and restoring a backup."""

from collections.abc import Iterator
from itertools import permutations, product

from seatrial.core.process import Passed
from seatrial.core.system import Action, Parts
from seatrial.model.kubernetes.api.objects import Scale
from seatrial.model.kubernetes.api.requests import Create, Delete, Request, Resize
from seatrial.model.kubernetes.events import Save, StandBy
from seatrial.model.kubernetes.faults import FAULTS, IsDead, Lives, Spend
from seatrial.model.kubernetes.spec import BALANCER, USER, apiserver_on, kubelet_on, proxy_on
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.model.kubernetes.whole import events
from seatrial.model.kubernetes.whole.actions.failures import programs
from seatrial.model.kubernetes.whole.actions.parts import PASSED, ask_store, survey, through_servers
from seatrial.model.kubernetes.whole.conditions import RestoreAlarm, SaveAlarm
from seatrial.model.kubernetes.whole.layout import OPERATOR, Layout
from seatrial.model.kubernetes.whole.network import Choose, Linked
from seatrial.model.kubernetes.whole.servers import Group
from seatrial.support.text import say


def scalings(layout: Layout) -> Iterator[Action]:
    workloads = [value.name for value in layout.spec.stored if isinstance(value, Scale)]
    for name, replicas in product(workloads, range(layout.largest_scale + 1)):
        yield _order("scale", Resize(name, replicas))


def deletions(layout: Layout) -> Iterator[Action]:
    for pod in layout.pods:
        yield _order("delete", Delete(("pod", pod)))
    for node in map(str, layout.spec.nodes):
        yield _order("delete", Delete(("node", node)), ((FAULTS, IsDead(node)),))
    for request in layout.spec.plan:
        assert isinstance(request, Create)
        yield _order("delete", Delete(request.value.key), ((USER, events.Forget(request.value.name)),))


def forced_deletions(layout: Layout) -> Iterator[Action]:
    for pod in layout.pods:
        yield _order("force-delete", Delete(("pod", pod), force=True), counter="forced_deletions")


def _order(kind: str, request: Request, guards: Parts = (), counter: str = "operations") -> Action:
    parts = ((OPERATOR.id, events.Order(request)), *guards, (FAULTS, Spend(counter)))
    return Action(kind, parts, description=say("{} asks {}: {}", OPERATOR.id, BALANCER, request))


def pins(layout: Layout) -> Iterator[Action]:
    for worker, host in product(
        () if layout.endpoint.is_distributed else layout.workers, layout.control_hosts
    ):
        parts = ((FAULTS, Choose(worker, host)), (FAULTS, Spend("operations")))
        yield Action(
            "pin", parts, description=say("{} keeps its connections to {}", worker, apiserver_on(host))
        )


def member_changes(group: Group, *, has_learners: bool = False) -> Iterator[Action]:
    for leader, host in product(group.hosts, group.hosts):
        server = group.server_on(leader)
        texts: dict[events.MemberChange, str] = {
            events.ChangeMembers(leader, host, adds=False): say(
                "the operator asks {} to remove the member on {}", server, host
            ),
            events.ChangeMembers(leader, host, adds=True): say(
                "the operator asks {} to add a member on {}", server, host
            ),
        }
        if has_learners:
            texts[events.AddLearner(leader, host)] = say(
                "the operator asks {} to add a learner on {}", server, host
            )
            texts[events.Promote(leader, host)] = say(
                "the operator asks {} to promote the learner on {}", server, host
            )
        for change, text in texts.items():
            parts = (*survey(group, change), (server, PASSED), (FAULTS, Spend("member_changes")))
            yield Action("change", parts, description=text)


def joins(group: Group) -> Iterator[Action]:
    for host, source in permutations(group.hosts, 2):
        parts = (
            (FAULTS, Lives(host)),
            (FAULTS, Linked(host, source)),
            (group.server_on(source), events.Join(host, source)),
            (ETCD, PASSED),
            (group.server_on(host), PASSED),
        )
        yield Action(
            "join", parts, description=say("a new member starts on {}, with the data of {}", host, source)
        )


def retirements(group: Group) -> Iterator[Action]:
    for host in group.hosts:
        parts = ((ETCD, events.Retire(host)), (group.server_on(host), PASSED))
        yield Action("retire", parts, description=say("the member on {} has been removed, and exits", host))


def backups(group: Group, *, has_conditions: bool = False) -> Iterator[Action]:
    for host in group.hosts:
        text = say("the operator saves a snapshot of the member on {}", host)
        parts: Parts = ((ETCD, Save(host)),)
        if has_conditions:
            parts += ((FAULTS, SaveAlarm(host)),)
        yield Action("backup", parts, description=text)


def halts(layout: Layout, group: Group) -> Iterator[Action]:
    stops = (
        (process, event if isinstance(event, Passed) else events.IfPossible(event))
        for _, name, stop, _ in programs(layout, group)
        if name != "kubelet"
        for process, event in stop
    )
    parts = ((ETCD, events.HasBackup()), *stops, (FAULTS, Spend("halts")))
    yield Action("halt", parts, description=say("the operator stops the control plane and etcd"))


def restores(layout: Layout, group: Group) -> Iterator[Action]:
    texts = {
        False: say("the operator restores the store from the snapshot"),
        True: say("the operator restores the store from the snapshot, with a higher revision"),
    }
    for bumps_revision, text in texts.items():
        parts: Parts = (
            *((apiserver_on(host), StandBy()) for host in layout.control_hosts),
            *ask_store(events.RestoreBackup(bumps_revision)),
            *through_servers(group),
            *((kubelet_on(node), PASSED) for node in layout.spec.nodes),
            *((proxy_on(node), PASSED) for node in layout.spec.nodes),
            (USER, PASSED),
            (FAULTS, Spend("restores")),
        )
        if layout.conditions:
            parts += ((FAULTS, RestoreAlarm()),)
        yield Action("restore", parts, description=text)
