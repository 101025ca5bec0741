"""The events that claims and answers can be about, in the Raft and Kubernetes models."""

from collections.abc import Callable

from seatrial.article.subject import Event, Locals, Subject, Transition
from seatrial.checker.case import Case
from seatrial.model.kubernetes.api.objects import Lease, Node, Pod
from seatrial.model.kubernetes.api.requests import Ask, Bind, Create, Delete, Taint, Update
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.events import Restore
from seatrial.model.kubernetes.faults import Faults
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.store.state import Store
from seatrial.model.raft.events import ChangeRequest
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.state import Configuration, Server, ServerId
from seatrial.properties.kubernetes.pods import stored_pods
from seatrial.properties.kubernetes.store import instances


def _action(name: str, *kinds: str, matches: Callable[[Transition], bool] | None = None) -> Subject:
    return Subject((Event(name, kinds, matches),))


def _failure(name: str, holds: Callable[[Locals], bool]) -> Subject:
    """Return a subject that occurs if the local states satisfy `holds` initially, or after a crash."""
    event = Event(
        name, ("crash", "die"), lambda step: holds(step.after), lambda case: holds(case.system.initial_locals)
    )
    return Subject((event,))


# Failures and recovery


def _members_up(states: Locals) -> list[bool]:
    """Return whether each Raft server or etcd member is up."""
    servers = [server.volatile is not None for server in instances(Server, states)]
    return servers or [member.is_up for store in instances(Store, states) for member in store.members]


def _apiservers_up(states: Locals) -> list[bool]:
    return [apiserver.is_up for apiserver in instances(Apiserver, states)]


def _lacks_quorum(states: Locals) -> bool:
    up = _members_up(states)
    return sum(up) < majority(len(up))


def _is_node_down(states: Locals) -> bool:
    dead = {host for faults in instances(Faults, states) for host in faults.dead}
    return any(kubelet.node in dead for kubelet in instances(Kubelet, states))


def _leaders(states: Locals) -> set[str]:
    """Return the Raft servers and etcd members that lead."""
    members = [store.leading for store in instances(Store, states)]
    servers = {server.id for server in instances(Server, states) if server.leads()}
    return servers | {member.id for member in members if member is not None and member.is_up}


def _starts_partitioned(case: Case) -> bool:
    return bool(case.scenario.description.cuts(case.system.initial_locals))


MEMBER_DOWN = _failure("a member that is down", lambda states: not all(_members_up(states)))
QUORUM_DOWN = _failure("the loss of half or more of the members", _lacks_quorum)
APISERVER_DOWN = _failure("an apiserver that is down", lambda states: not all(_apiservers_up(states)))
CONTROL_PLANE_DOWN = _failure(
    "the loss of every apiserver", lambda states: set(_apiservers_up(states)) == {False}
)
NODE_DOWN = _failure("a node that is down", _is_node_down)
CRASH = _action("a crash", "crash", "die")
LEADER_CRASH = _action(
    "a crash of the leader",
    "crash",
    "die",
    matches=lambda step: bool(_leaders(step.before) - _leaders(step.after)),
)
RESTART = _action("a restart", "restart", "return")
PARTITION = Subject((Event("a partition", ("cut",), initially=_starts_partitioned),))
RECONNECTION = _action("a reconnection", "heal")

# Elections and requests

ELECTION = _action("an election", "time-out", "elect")
QUORUM_CHECK = _action("a leader's quorum check", "quorum")
WRITE = _action("a write request", "request", "submit")
READ = _action("a read request", "read")
TIMEOUT = _action("a client's timeout", "give-up")
REJECTION = _action("a rejected request", "turn-away")
HEALTH_CHECK = _action("a health check", "probe")
CACHED_READ = _action("a read from a cache", "list-cached")
RESTORATION = _action(
    "a restore",
    "operate",
    matches=lambda step: any(isinstance(event, Restore) for _, event in step.action.parts),
)

# Membership changes


def _change(
    name: str, test: Callable[[set[ServerId], frozenset[ServerId], Configuration], object]
) -> Subject:
    """Return a subject that matches the membership changes which `test` accepts.

    `test` gets the members before the change, the learners among them, and the target configuration.
    """

    def matches(step: Transition) -> bool:
        process, request = next(part for part in step.action.parts if isinstance(part[1], ChangeRequest))
        leader = next(server for server in instances(Server, step.before) if server.id == process)
        members = {leader.id, *(progress.peer for progress in leader.running().progress)}
        earlier = [entry.value for entry in leader.durable.log if isinstance(entry.value, Configuration)]
        return bool(test(members, earlier[-1].learners if earlier else frozenset(), request.target))

    return _action(name, "change", matches=matches)


LEARNER_ADDED = _change("the addition of a learner", lambda members, _, target: target.learners - members)
VOTER_ADDED = _change("the addition of a voter", lambda members, _, target: target.voters - members)
PROMOTION = _change("the promotion of a learner", lambda _, learners, target: target.voters & learners)
REMOVAL = _change(
    "the removal of a member", lambda members, _, target: members - target.voters - target.learners
)

# Pods and nodes


def _request_in(step: Transition) -> object:
    """Return the client request that a step handles, if any."""
    message = step.action.message
    return message.payload.request if message is not None and isinstance(message.payload, Ask) else None


def _request(name: str, test: Callable[[object], bool]) -> Subject:
    """Return a subject that occurs when an apiserver admits a request that satisfies `test`."""
    return _action(name, "admit", matches=lambda step: test(_request_in(step)))


def _has_silent_node(case: Case) -> bool:
    """Return whether a node with a lease has no kubelet that can renew it."""
    states = case.system.initial_locals
    cut = {client for faults in instances(Faults, states) for client in faults.cut}
    kubelets = instances(Kubelet, states)
    heard = {kubelet.node for kubelet in kubelets if kubelet.memory is not None and kubelet.id not in cut}
    data = instances(Store, states)[0].members[0].data
    leased = {lease.name for lease in data.values(Lease)}
    return any(node.name in leased - heard for node in data.values(Node))


def _is_node_controller(step: Transition) -> bool:
    """Return whether the node controller taints a node or evicts a pod, which it does only after silence."""
    message = step.action.message
    return (
        message is not None
        and message.source.startswith("nodelifecycle")
        and isinstance(_request_in(step), Taint | Delete)
    )


def _has_pending_pod(case: Case) -> bool:
    return any(pod.node is None for pod in stored_pods(case.system.initial_locals))


POD_CREATION = _request(
    "the creation of a pod", lambda request: isinstance(request, Create) and isinstance(request.value, Pod)
)
POD_DELETION = _request("the deletion of a pod", lambda request: isinstance(request, Delete))
BINDING = _request("the binding of a pod", lambda request: isinstance(request, Bind))
UPDATE = _request("a conditional update", lambda request: isinstance(request, Update))
POD_START = _action("the start of a container", "start")
POD_END = _action("the termination of a pod", "end")
CONTAINER_FAILURE = _action("a container's failure", "fail")
PENDING_POD = Subject((Event("a pending pod", (), initially=_has_pending_pod),))
SILENT_NODE = Subject((Event("a silent node", ("admit",), _is_node_controller, _has_silent_node),))
