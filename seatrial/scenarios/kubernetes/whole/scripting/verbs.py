"""All the verbs of a whole cluster. This module adds those for workloads, etcd's members and backups."""

from collections.abc import Callable
from functools import partial
from itertools import product

from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.verbs import Script
from seatrial.manifests.limits import MAX_PODS
from seatrial.model.kubernetes.api.objects import Scale
from seatrial.model.kubernetes.api.requests import Delete, Request, Resize, Result
from seatrial.model.kubernetes.events import Save
from seatrial.model.kubernetes.spec import BALANCER
from seatrial.model.kubernetes.whole import events
from seatrial.model.kubernetes.whole.actions.failures import links_between
from seatrial.model.kubernetes.whole.conditions import EXPIRY, STALL, Condition, EndCondition
from seatrial.model.kubernetes.whole.maintenance import plan_change
from seatrial.model.kubernetes.whole.survey import Query
from seatrial.model.kubernetes.workloads import STATEFUL_SET
from seatrial.scenarios.kubernetes.whole.parameters import (
    MAX_REPLICAS,
    MAX_SPARE_HOSTS,
    REVISION,
    placement_of,
    zones_in,
    zones_in_turn,
)
from seatrial.scenarios.kubernetes.whole.scripting.fault_verbs import FaultVerbs, Program
from seatrial.scenarios.kubernetes.whole.scripting.request_verbs import RequestVerbs

Change = Callable[[str, str], events.MemberChange]
"""Returns the request for a change of members, given the leader and the host that it concerns."""


class WholeClusterVerbs(RequestVerbs, FaultVerbs):
    """These methods manage workloads, etcd's members and backups."""

    def __init__(self, script: Script) -> None:
        if script.parameters["revision"] != REVISION:
            raise WrongUsage("a script needs the current model; remove revision")
        super().__init__(script)

    # Workloads

    def scale(self, name: str, replicas: int) -> None:
        """Set the replicas of a workload, such as the Deployment ``"web"`` or the StatefulSet ``"db"``."""
        known = [scale.name for scale in self._store.latest.values(Scale)]
        if name == STATEFUL_SET and name not in known and not self._network.workloads:
            raise WrongUsage("the cluster has no StatefulSet; pass stateful_replicas=1 or more")
        if name not in known:
            raise unknown_name("workload", str(name), known, owner="the cluster")
        limit = MAX_PODS if self._network.workloads else MAX_REPLICAS
        if type(replicas) is not int or not 0 <= replicas <= limit:
            raise WrongUsage(f"invalid replicas: {replicas!r}; use an integer from 0 to {limit}")
        self._allow("pods", f"scale {name}", 2 * replicas)
        self._order(Resize(name, replicas))

    def delete(self, name: str, *, force: bool = False) -> None:
        """Delete a pod, an object, or the Node of a host that is down. A Node's pods are deleted by force.

        A pod is Terminating until its kubelet has stopped it. With `force`, it leaves the API at once.
        """
        view = self._view
        kinds = dict.fromkeys(view.objects, "thing")
        kinds |= {node.name: "node" for node in view.nodes} | {pod.name: "pod" for pod in view.pods}
        if name not in list(kinds):
            raise unknown_name("pod, Node or object", str(name), kinds, owner="the cluster")
        if force and kinds[name] != "pod":
            raise WrongUsage(f"only a pod can be deleted by force, and {name} is none; remove force")
        if kinds[name] == "node" and view[name].is_up:
            raise self.script.impossible(f"delete {name}", f"its host is up; call crash({name!r}) first")
        has_collector = any(view[host].runs("controller-manager") for host in view.serving)
        if view.serving and any(pod.node == name for pod in view.pods):
            if not has_collector:
                raise self.script.impossible(
                    f"delete {name}", "no controller manager runs to delete its pods"
                )
            if self._network.is_over_quota:
                raise self.script.impossible(f"delete {name}", "etcd is too full to delete its pods")
        self._order(Delete((kinds[name], name), force=force), "forced-deletions" if force else "operations")
        for pod in self._view.pods:
            if pod.node == name:  # as the pod garbage collector does
                self.delete(pod.name, force=True)

    def _order(self, request: Request, parameter: str = "operations") -> None:
        """Send an operator's request, which `parameter` enables. Raises NotPossible unless it succeeds."""
        what = str(request)
        if not (isinstance(request, Delete) and self._network.is_over_quota and self._view.serving):
            self._require_api(what)
        self._allow(parameter, what)
        if self._submit(self.script.with_event(events.Order(request)), what) is Result.REFUSED:
            raise self.script.impossible(what, "the API server refuses it")

    # etcd's members

    def remove_member(self, host: str) -> None:
        """Remove an etcd member, which then exits. Raises NotPossible with etcd's error if that refuses."""
        self._known([host], "remove_member", self._store.hosts)
        self._change(partial(events.ChangeMembers, adds=False), host, f"remove the member on {host}")

    def add_member(self, host: str, *, start: bool = True, zone: str | None = None) -> None:
        """Add a voting member with an empty disk, on a former member's host or on the next new one.

        The host comes up if it is down. Without `start`, the member counts towards the quorum, but does not
        run until ``start(host, "etcd")``. If the cluster has zones, a new host goes into `zone`, which need
        not have a host yet, or by default into a working zone.

        Raises NotPossible with etcd's error if that refuses.
        """
        change = partial(events.ChangeMembers, adds=True)
        what = f"add a member on {host}"
        self._provide_host(change, host, zone, "add_member", what)
        self._change(change, host, what, joins=start)

    def add_learner(self, host: str, *, start: bool = True, zone: str | None = None) -> None:
        """Like `add_member`, but the member has no vote until `promote`. This is how kubeadm joins a host.

        etcd allows one learner at a time. It does not count towards the quorum, and serves no API server.
        """
        what = f"add a learner on {host}"
        self._provide_host(events.AddLearner, host, zone, "add_learner", what)
        self._allow("member-changes", what)
        self._allow("learners", what)
        self._change(events.AddLearner, host, what, joins=start)

    def promote(self, host: str) -> None:
        """Give a learner a vote. Raises NotPossible with etcd's error unless it has caught up."""
        self._known([host], "promote", self._store.hosts)
        self._change(events.Promote, host, f"promote the member on {host}")

    def replace_member(self, old: str, new: str | None = None) -> None:
        """Remove a member, and then add one: on the host `new`, or by default on the same host.

        If the addition is refused, the removal is undone too.
        """
        self.remove_member(old)
        self.add_member(old if new is None else new)

    def start(self, host: str, program: Program) -> None:
        """Start a program that was stopped, or a member that was added."""
        if program == "etcd" and host in self._store.hosts and self._store.is_vacant(host):
            self._join(host)
        else:
            super().start(host, program)

    def _provide_host(self, change: Change, host: str, zone: str | None, verb: str, what: str) -> None:
        """Check that etcd would accept a new member on `host`, and create that host if it is a new one."""
        hosts = self._store.hosts
        spares = self.script.parameters["spare-hosts"]
        following = hosts[0].removesuffix("1") + str(len(hosts) + 1)
        self._known([host], verb, [*hosts, following] if spares < MAX_SPARE_HOSTS else hosts)
        if host != following and zone not in (None, self._view[host].zone):
            raise WrongUsage(f"{host} exists, and stays in its zone; remove zone, or add {following}")
        leader = self._require_change(change, host, what)
        if host == following:
            self._create_host(host, leader, zone, what)

    def _create_host(self, host: str, leader: str, zone: str | None, what: str) -> None:
        """Add the spare host `host` to the model. It is cut off from whatever `leader` is cut off from."""
        network = self._network
        spares = self.script.parameters["spare-hosts"]
        if network.zones or zone is not None:
            zones = dict(network.zones)
            earlier = [
                zones[name] for name in self._store.hosts if name in zones.keys() - self._store.founders
            ]
            planned = dict(enumerate(zones_in(self.script.parameters["spare-zones"]))).get(spares)
            chosen = self._zone_for(leader, planned if zone is None else zone, what)
            if chosen != planned:
                if chosen not in zones_in_turn(self.script.parameters):
                    self._name_zones(what)
                self.script.grow("spare-zones", placement_of([*earlier, chosen]), what)
        self._allow("spare-hosts", what, spares + 1)
        beyond = [name for name in (*self._hosts, BALANCER) if not network.are_linked(leader, name)]
        self._set_cuts(network.links | links_between([host], beyond))

    def _name_zones(self, what: str) -> None:
        """Record each existing host's zone in the parameters, so that adding a zone does not move any.

        Without that, the hosts are distributed over the zones round-robin.
        """
        zones = dict(self._network.zones)
        groups = {
            "control-plane-zones": self._control_hosts[: self.script.parameters["control-planes"]],
            "worker-zones": [worker.name for worker in self._view.workers],
            "member-zones": [host for host in self._store.hosts if host in self._store.founders],
        }
        for parameter, hosts in groups.items():
            self.script.grow(parameter, placement_of([zones[host] for host in hosts]), what)

    def _zone_for(self, leader: str, wanted: str | None, what: str) -> str:
        """Return the zone of a new host: `wanted` if it is valid, or the working zone with fewest members."""
        hosts = self._view.hosts
        working = {
            str(host.zone) for host in hosts if host.is_up and self._network.are_linked(leader, host.name)
        }
        if wanted is None:
            taken = [host.zone for host in hosts if host.member is not None]
            return min(sorted(working), key=taken.count)
        if not isinstance(wanted, str) or not wanted or "," in wanted or wanted != wanted.strip():
            raise WrongUsage(f"invalid zone: {wanted!r}; pass the name of one zone, such as 'c'")
        if self._network.zones and all(host.zone != wanted for host in hosts):
            return wanted
        self._zone(wanted)
        if wanted not in working:
            raise self.script.impossible(what, f"the zone {wanted} is down or cut off")
        return wanted

    def _require_change(self, change: Change, host: str, what: str) -> str:
        """Return the etcd leader's host. Raises NotPossible if etcd would refuse this change of members."""
        self._require_certificates(what)
        self._commit(everywhere=True)
        survey = self._survey()
        leader = survey.leader
        if leader is None:
            raise self.script.impossible(what, f"etcd has no quorum: {self._view.etcd.health}")
        reason, _, _ = plan_change(self._store, survey, leader, change(leader.host, host))
        if reason:
            raise self.script.impossible(what, reason)
        return leader.host

    def _require_certificates(self, what: str) -> None:
        if self._network.has(EXPIRY):
            raise self.script.impossible(what, "etcd's certificates have expired; call renew_certificates()")

    def _change(self, change: Change, host: str, what: str, *, joins: bool = False) -> None:
        leader = self._require_change(change, host, what)
        self._allow("member-changes", what)
        self.script.take_first(self.script.with_event(Query(change(leader, host))), what)
        # In the model of release 0.7, on which old links play, a change can cost the quorum at once.
        survey = self._survey()
        if survey.leader is not None:
            self._commit(everywhere=True)
        elif status := survey.status_of(leader):
            self._propose(status)  # as in etcd, the members that it reaches get the change
        if joins:
            self._join(host)
        self._commit(everywhere=True)

    def _join(self, host: str) -> None:
        if host in self._network.dead:
            zone = self._view[host].zone
            neighbours = [other for other in self._view.hosts if other.zone == zone and other.name != host]
            if zone and neighbours and not any(other.is_up for other in neighbours):
                reason = f"the zone {zone} is down; restart the host, or add a new one"
                raise self.script.impossible(f"start a new member on {host}", reason)
            self._boot(host)
        self._try(EndCondition(Condition(STALL.name, host)))  # a new member has a new disk
        self._take_all("reset")
        if not any(self._try(events.Join(host, source)) for source in self._store.hosts):
            reason = "it reaches no running member that has it in its configuration"
            raise self.script.impossible(f"start a new member on {host}", reason)

    # Backups

    def backup(self, host: str | None = None) -> None:
        """Save a snapshot of a running member: by default, of one with the latest data."""
        self._require_certificates("back up etcd")
        self._allow("restores", "back up etcd")
        self._commit(everywhere=True)
        members = sorted(self._store.members, key=lambda member: -member.data.revision)
        hosts = (
            [member.id for member in members]
            if host is None
            else self._known([host], "backup", self._store.hosts)
        )
        if not any(self._try(Save(name)) for name in hosts):
            if stalled := [name for name in hosts if self._network.has(STALL, name)]:
                raise self.script.impossible("back up etcd", STALL.onset(stalled[0]))
            raise self.script.impossible("back up etcd", f"no member is running on {host or 'any host'}")

    def restore(self, *, bump_revision: bool = False) -> None:
        """Stop the control plane, restore the last backup on the members whose hosts are up, and start it.

        Those members form a new cluster. Without `bump_revision`, a kubelet that is not restarted keeps
        running the pods that the backup lacks. The quota alarm is as it was at the time of the backup.
        """
        if self._store.snapshot is None:
            raise self.script.impossible("restore etcd", "there is no backup; call backup() first")
        self._take_all("halt")
        self._take_all("reset")
        if not self._try(Query(events.RestoreBackup(bool(bump_revision)))):
            raise self.script.impossible("restore etcd", "the hosts of all members are down")
        on_nodes = set(product(self._hosts, ("kubelet", "kube-proxy", "runtime")))
        for action in self.script.candidates("resume"):
            if action.unit not in on_nodes:
                self.script.try_take(action)
