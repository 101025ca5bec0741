"""The controls of a whole cluster in ``seatrial play``, and the output of ``kubectl``."""

from collections.abc import Iterator, Sequence
from itertools import combinations

from attrs import evolve

from seatrial.core.console import HEAL, SETTLE, Call, Console, Control, Refusal, reconnecting
from seatrial.core.headline import Importance
from seatrial.core.picture import Host, Picture, Route, wire_target
from seatrial.model.kubernetes.control_plane.controllers import SERVICE
from seatrial.model.kubernetes.spec import BALANCER, USER, apiserver_on
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole.conditions import EXPIRY
from seatrial.model.kubernetes.whole.layout import INTRUDERS
from seatrial.model.kubernetes.whole.network import Network
from seatrial.model.kubernetes.whole.reachability import reachable_hosts
from seatrial.properties.kubernetes.view import KubernetesView
from seatrial.properties.kubernetes.view_parts import HostView
from seatrial.scenarios.kubernetes.display.explanation import state_of, store_in
from seatrial.scenarios.kubernetes.display.headlines import etcd_events, host_events, worker_events
from seatrial.scenarios.kubernetes.display.links import host_names
from seatrial.scenarios.kubernetes.display.routes import CLIENT
from seatrial.scenarios.kubernetes.whole.display.headlines import endpoint_events
from seatrial.scenarios.kubernetes.whole.display.picture import WholeClusterPicture
from seatrial.scenarios.kubernetes.whole.faults import VERBS, Situation, possible_verbs
from seatrial.scenarios.kubernetes.whole.health import reaches_api
from seatrial.support.text import Identifier, joined, say

CREATE_POD = Call("create_pod")


class WholeClusterConsole(Console):
    """The picture, buttons and terminal output of one whole-cluster state in ``seatrial play``.

    A failure takes effect at once, but the cluster reacts only when the player lets time pass.
    """

    view: KubernetesView
    verbs = (
        *dict.fromkeys(verb.name for verb in VERBS),
        *("cut", "create_pod", "settle", "stop", "start", "fail_container", "write_as"),
    )
    opening = (SETTLE,)
    is_default = True

    @property
    def _network(self) -> Network:
        """The state of the `Network` process, with the clients' choices of an API server cleared."""
        network = state_of(Network, self.locals)
        return evolve(network, choices=frozenset())

    def picture(self) -> Picture:
        picture = WholeClusterPicture(self.locals).picture()
        rows = tuple(tuple(map(self._with_target, row)) for row in picture.rows)
        zones = tuple(evolve(zone, target=f"zone {zone.name}") for zone in picture.zones)
        return evolve(picture, rows=rows, zones=zones)

    def _with_target(self, host: Host) -> Host:
        is_machine = host.name in self.view or host.name == BALANCER
        return evolve(host, target=str(host.name)) if is_machine else host

    def controls(self) -> Iterator[Control]:
        yield Control(say("let time pass"), (SETTLE,))
        yield Control(say("create a pod"), (CREATE_POD,))
        if self.view.cut_links:
            yield Control(say("restore all links"), (HEAL,))
        yield from self._fault_controls()
        yield from map(self._isolation, self.view.hosts)
        for host in self.view.control_planes:
            yield evolve(self._link(host.name, BALANCER), target=wire_target(host.name, "above"))
        for first, second in combinations(self.view.etcd.members, 2):
            yield evolve(self._link(first.name, second.name), group=say("More network failures"))
        for pod in dict.fromkeys(self.view.running):
            call = Call("fail_container", (str(pod),))
            yield Control(say("a container of {} fails", pod), (call,), group=say("Other failures"))
        yield from self._program_controls()
        for user in (str(intruder.id) for intruder in INTRUDERS):
            call = Call("write_as", (user,))
            yield Control(
                say("write as {}", Identifier(user)), (call,), group=say("Users without permission")
            )

    def _program_controls(self) -> Iterator[Control]:
        for host in (host for host in self.view.hosts if host.is_up):
            programs = ["etcd"] if host.member is not None else []
            if host.api is not None:
                programs += ["apiserver", "scheduler", "controller-manager"]
            if host.api is not None or host in self.view.workers:
                programs += ["kubelet", "kube-proxy", "runtime"]
            for program in programs:
                is_up = host.runs(program)
                text = say("stop {} on {}" if is_up else "start {} on {}", Identifier(program), host.name)
                call = Call("stop" if is_up else "start", (str(host.name), program))
                yield Control(text, (call,), group=say("Stop or start a program"))

    def _fault_controls(self) -> Iterator[Control]:
        store = state_of(ReplicatedStore, self.locals)
        situation = Situation(self.view, self._network, store)
        for fault, verb, arguments in possible_verbs(situation):
            if verb.button is None:
                continue
            control = Control(verb.button(situation, *arguments), (Call(verb.name, arguments),))
            if fault.category == "condition":
                yield evolve(control, group=say("Other failures"))
            elif fault.shape is None:
                yield evolve(control, group=say("More network failures"))
            else:
                yield evolve(control, target=fault.shape(*arguments))

    def _isolation(self, host: HostView) -> Control:
        """Return the control that isolates a host, or reconnects it if it is cut off.

        The control is attached to the host's wire in the picture.
        """
        members = self.view.etcd.members
        is_external = host.api is None and host not in self.view.workers
        target = wire_target(host.name, "above" if is_external else "below")
        if host.member is not None and len(members) > 1:
            peers = [member.name for member in members]
        else:
            peers = [BALANCER, *(other.name for other in self.view.hosts)]
        cut = [(host.name, peer) for peer in peers if (host.name, peer) in self.view.cut_links]
        is_alone = all((host.name, peer) in cut for peer in peers if peer not in {host.name, BALANCER})
        if cut and (host.is_cut_off or is_alone):
            return Control(say("reconnect {}", host.name), reconnecting(cut, self.view.cut_links), target)
        return Control(say("isolate {}", host.name), (Call("isolate", (host.name,)),), target)

    def _link(self, *ends: str) -> Control:
        endpoint = self._network.endpoint
        names = host_names(ends, endpoint) if not endpoint.has_balancer else ends
        if ends in self.view.cut_links:
            return Control(say("reconnect {} and {}", *names), reconnecting([ends], self.view.cut_links))
        return Control(say("disconnect {} and {}", *names), (Call("cut", ends),))

    def refusal(self, calls: Sequence[Call]) -> Refusal | None:
        outage = self.view.outage
        if tuple(calls) != (CREATE_POD,) or outage is None:
            return None
        stops = [CLIENT, BALANCER]
        for host in self._reached_apiservers()[:1]:
            stops.append(apiserver_on(host))
            members = [member.name for member in self.view.etcd.members if member.is_up]
            if not self._network.has(EXPIRY):
                stops += [f"etcd-{member}" for member in ([host] if host in members else members[:1])]
        route = Route(stops, label=say("create a pod"), is_refused=True)
        return Refusal(say("No pod is created, because {}.", outage), route)

    def _reached_apiservers(self) -> list[str]:
        """Return the hosts of the running API servers at which a user's request can arrive."""
        reached = reachable_hosts(self._network, USER, (), self.view.balancer or ())
        return [host for host in reached if self.view[host].runs("apiserver")]

    def events(self, old: KubernetesView) -> Iterator[str]:
        new = self.view
        for headline in (*host_events(old, new), *etcd_events(old, new, store_in(self.locals))):
            yield headline.text
        for was, host in zip(old.hosts, new.hosts, strict=True):
            if was.is_up and host.is_up and was.is_cut_off != host.is_cut_off:
                yield say("{}: {}", host.name, say("cut off") if host.is_cut_off else say("reconnected"))
        yield from (headline.text for headline in endpoint_events(old, new))
        if writes := list(self._writes(old)):
            yield say("{}: {}", say("etcd commits"), joined(", ", writes))
        for was, host in zip(old.hosts, new.hosts, strict=True):
            yield from (item.text for item in worker_events(was, host) if item.importance > Importance.MINOR)

    def _writes(self, old: KubernetesView) -> Iterator[str]:
        ready = {node.name for node in old.nodes if node.is_ready}
        for node in self.view.nodes:
            if node.is_ready != (node.name in ready):
                yield say("mark {} as reachable" if node.is_ready else "mark {} as unreachable", node.name)
        yield from (say("remove {}", pod.name) for pod in old.pods if pod.name not in self.view)
        for pod in self.view.pods:
            was = next((item for item in old.pods if item.name == pod.name), None)
            if was is None:
                yield say("create {}", pod.name)
            if pod.node and (was is None or was.node != pod.node):
                yield say("bind {} to {}", pod.name, pod.node)
            if pod.phase == "Terminating" and (was is None or was.phase != pod.phase):
                yield say("mark {} for deletion", pod.name)

    def terminal(self) -> list[str]:
        return [*self._kubectl(), *self._requests_of_a_pod()]

    def _requests_of_a_pod(self) -> Iterator[str]:
        """Yield ``curl`` lines that show which pods answer the first running pod.

        One request goes to the first Service, and one to another pod's address.
        """
        for source in self.view.running[:1]:
            others = [pod.address for pod in self.view.pods if pod.address and pod.name != source]
            yield ""
            own = self._network.workloads
            for target in (own[0].name if own else SERVICE, *others[:1]):
                names = (name or say("no answer") for name in self.view.responders(source, target))
                yield say("{}  # {}", Identifier(f"{source}$ curl {target}"), joined(", ", names))

    def _kubectl(self) -> list[str]:
        command = Identifier("$ kubectl get nodes,pods")
        outage = self.view.outage
        if outage and not (self._network.is_over_quota and reaches_api(self.view, self._network)):
            if self._network.has(EXPIRY):
                error = "Unable to connect to the server: x509: certificate has expired"
            elif self._reached_apiservers():
                error = "Error from server: etcdserver: request timed out"
            else:
                error = "Unable to connect to the server: i/o timeout"
            return [command, Identifier(error), "", outage]
        roles = {host.name: "control-plane" for host in self.view.control_planes}
        nodes = [
            (f"node/{node.name}", "Ready" if node.is_ready else "NotReady", roles.get(node.name, "<none>"))
            for node in self.view.nodes
        ]
        pods = [(f"pod/{pod.name}", str(pod.phase), pod.node or "<none>") for pod in self.view.pods]
        return [command, *_table("ROLES", nodes), "", *_table("NODE", pods)]

    def assertions(self, *, is_exact: bool) -> Iterator[str]:
        down = [str(host.name) for host in self.view.hosts if not host.is_up]
        yield f"[host.name for host in cluster.hosts if not host.is_up] == {down!r}"
        if not self.view.is_balancer_up:
            yield "not cluster.is_balancer_up"
        yield "cluster.outage is not None" if self.view.outage else "cluster.outage is None"
        if is_exact:
            yield f"cluster.running == {[str(pod) for pod in self.view.running]!r}"


def _table(last_column: str, rows: Sequence[tuple[str, str, str]]) -> Iterator[str]:
    if rows:
        width = max(9, *(len(name) for name, _, _ in rows))
        for name, status, last in (("NAME", "STATUS", last_column), *rows):
            yield Identifier(f"{name:{width}} {status:12} {last}")
