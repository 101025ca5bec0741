"""The timeouts that follow the loss of a quorum, for a cluster on the abstract etcd.

They only take roles away, so a search for safety violations can leave them out. A story that lets time pass
needs them.
"""

from collections.abc import Iterator

from attrs import evolve, frozen

from seatrial.core.process import Event, Local, Outcome, ProcessId, replace
from seatrial.core.system import Action, ActionKind, System
from seatrial.model.kubernetes.events import Probe
from seatrial.model.kubernetes.spec import BALANCER, Spec, apiserver_on
from seatrial.model.kubernetes.store.state import ETCD, Store
from seatrial.model.raft.quorum import is_quorum
from seatrial.support.text import say

KIND = "quorum"


@frozen(cache_hash=True)
class LacksQuorum:
    """Guard: no quorum is connected, or the member on this host is not part of it."""

    host: str


@frozen(cache_hash=True)
class StepDown:
    """The member on this host stops acting as the leader."""

    host: str


def with_quorum_checks(system: System, spec: Spec) -> System:
    """Return a system in which leaders without a quorum give up, and their API servers fail ``/readyz``."""

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        match event:
            case LacksQuorum(host):
                return Outcome(local) if _lacks_quorum(local, host) else None
            case StepDown(host):
                leader = None if local.leader == host else local.leader
                after = replace(local, leader=leader, unaware=local.unaware - {host})
                return None if after == local else Outcome(after)
        return system.react(process, local, event)

    kind = ActionKind(KIND, "a leader checks whether a quorum is active", tuple(_actions(spec)))
    return evolve(system, react=react, kinds=(*system.kinds, kind))


def _lacks_quorum(store: Store, host: str) -> bool:
    if len(store.members) == 1:
        return not store.members[0].is_up
    member = store.member(host)
    is_outside = member is not None and member not in store.connected
    return is_outside or not is_quorum(len(store.connected), len(store.members))


def _actions(spec: Spec) -> Iterator[Action]:
    for host in spec.topology.member_hosts:
        yield _action(host, ETCD, StepDown(host), say("{} hears from no quorum, and steps down", host))
    for host in spec.entrances if spec.balancer and spec.checks_health else ():
        apiserver = apiserver_on(host)
        text = say("{} fails the check of the {}", apiserver, BALANCER)
        yield _action(host, BALANCER, Probe(apiserver, passed=False, answers=False), text)


def _action(host: str, process: ProcessId, event: Event, description: str) -> Action:
    return Action(KIND, ((ETCD, LacksQuorum(host)), (process, event)), description=description)
