"""Let a whole cluster settle in stages, so that a search can branch on the decisions in between.

A story's ``settle`` follows one run: it picks one new etcd leader, one successor for each lease and one node
for each pod. The check of failures (``--events``) must try the alternatives too, but cannot afford every
interleaving of messages. `StagedVerbs` therefore settles deterministically up to the next decision, and
returns its alternatives. The search takes each of them in turn, with `StagedVerbs.proceed`.

A *choice* is a tuple whose first item names the decision. After a failure, they come in this order:

- ``("elect", host)``: this etcd member wins the election.
- ``("hold", host)``: this host takes the virtual IP.
- ``("readyz", is_passed)``: the degraded API servers pass their health checks, or fail them.
- ``("lease", role, host)``: the scheduler or controller manager on this host takes the lease.
- ``("reconcile",)``: the controllers and kubelets begin their work.
- ``("place", scheduler, node, workload, overtakes)``: the next pod, of this workload, is bound to this node.
  It may overtake the pod that heads the scheduler's queue.

A decision that does not arise is skipped. For example, after the loss of cp1, which led etcd,
``proceed(None)`` may return ``[("elect", "cp2"), ("elect", "cp3")]``.

Two more choices vary a cluster that has already settled: ``("move", host)`` moves the virtual IP, and
``("lead", host)`` moves etcd's leadership.
"""

from collections.abc import Collection, Hashable, Sequence
from typing import Any

from seatrial.model.kubernetes.api.objects import Node, Pod, Role
from seatrial.model.kubernetes.api.requests import Ask, Bind
from seatrial.model.kubernetes.control_plane.decision import NextInQueue, Preferred
from seatrial.model.kubernetes.spec import component_on, host_of
from seatrial.model.kubernetes.whole.actions.failures import links_between
from seatrial.model.kubernetes.whole.events import CheckHealth, MissLeader
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.model.kubernetes.whole.survey import Query
from seatrial.model.kubernetes.workloads import workload_of
from seatrial.scenarios.kubernetes.whole.parameters import probes_readyz, uses_readyz
from seatrial.scenarios.kubernetes.whole.parts import current_parts
from seatrial.scenarios.kubernetes.whole.scripting.verbs import WholeClusterVerbs
from seatrial.scenarios.raft.scripting.verbs import MAX_ELECTIONS

STAGES = frozenset(
    {"elect", "hold", "readyz", "lease", Role.SCHEDULER, Role.REPLICA_SET, "reconcile", "place", "move"}
)
"""The items of a choice that name the decision. Its other items, such as hosts, name the alternative."""

RECONCILE = (("reconcile",),)
"""A decision with only one alternative. It lets the search merge equal states before the costly rounds."""


class _PlacementDue(Exception):  # noqa: N818  # not an error
    """Interrupts settling when a pod could go to several nodes. Its arguments are the ``place`` choices."""


class StagedVerbs(WholeClusterVerbs):
    """The verbs of a whole cluster, with a form of `settle` that stops at each decision for a search."""

    _stops_for_placements = False
    _ignored: Collection[str] = ()
    """The workloads whose pods go to the default node, without a decision."""

    def begin(self) -> Sequence[Hashable]:
        """Let the initial cluster settle, and return a ``move`` choice for each host that serves the API.

        There are no choices unless the endpoint is a virtual IP and links can be cut, because only then does
        it matter which host holds the address.
        """
        self.settle()
        self._reveal()
        if self._network.endpoint is not Endpoint.VIP or not self.script.candidates("cut"):
            return ()
        can_move = uses_readyz(self.script.parameters) or self.script.candidates("die")
        return [("move", host) for host in self._view.serving if can_move]

    def proceed(self, choice: Any) -> Sequence[Hashable]:  # noqa: C901, PLR0911  # one return per case
        """Apply a choice, settle up to the next decision, and return the choices for that decision.

        Pass None to begin settling after a failure or a repair. An empty result means that the cluster has
        settled.
        """
        match choice:
            case None:
                return self._elections() or self._after_election()
            case ("elect", host):
                self._campaign(host)
                return self._after_election()
            case ("hold", host):
                self._check(host, passed=True)
                return self._after_election()
            case ("readyz", is_passed):
                if not is_passed:
                    self._fail_health_checks()
                return self._after_health_checks()
            case ("lease", role, host):
                self._reconcile(component_on(host, role))
                return (self._leases(Role.REPLICA_SET) if role is Role.SCHEDULER else ()) or RECONCILE
            case ("reconcile",):
                return self._placements()
            case ("place", scheduler, node, workload, overtakes):
                if overtakes:
                    self._tell(scheduler, NextInQueue(workload))
                self._prefer(scheduler, node)
                self._reconcile(scheduler)
                return self._placements()
            case ("move", host):
                with self._preparing():
                    self._move_virtual_ip(host)
            case ("lead", host):
                with self._preparing():
                    self.elect(host)
            case _:
                raise ValueError(f"unknown choice: {choice!r}")
        return ()

    def _placements(self) -> Sequence[Hashable]:
        """Let time pass until a pod could go to several nodes. Return those choices, or none if at rest."""
        self._stops_for_placements = True
        try:
            self._pass_time()
        except _PlacementDue as due:
            return due.args
        finally:
            self._stops_for_placements = False
        return ()

    def _move_virtual_ip(self, host: str) -> None:
        """Move the virtual IP to `host`: its holder misses a health check, and `host` passes one first."""
        for holder in set(self._pool) - {host}:
            if uses_readyz(self.script.parameters):
                self._set_cuts(links_between([holder], self._store.hosts))
                self._check(holder, passed=False)
                self.heal()
            else:  # its port must close
                self.crash(holder)
                self._check(holder, passed=False)
                self.restart(holder)
            self._check(host, passed=True)
            self.settle()

    def _elections(self) -> Sequence[Hashable]:
        """Return an ``elect`` choice for each etcd member that could win, or none if etcd has a leader."""
        self._flush()
        self._take_all("quorum")
        if (leader := self._survey().leader) is not None:
            self._propose(leader)  # a member that returns with a higher term deposes it
        survey = self._survey()
        start = self.script.length
        winners = []
        for status in survey.statuses if survey.leader is None else ():
            if self._campaign(status.host):
                winners.append(("elect", status.host))
            self.script.rewind(start)
        return winners

    def _campaign(self, host: str) -> bool:
        for _ in range(MAX_ELECTIONS):
            if not self._try(Query(MissLeader(host))):
                break
            self._flush()
        return self._server(host).leads()

    def _holders(self) -> Sequence[Hashable]:
        """Return a ``hold`` choice for each host that can take the virtual IP, or none if it is held.

        First, etcd commits its pending requests, and a holder that is unhealthy loses the address.
        """
        self._commit()
        self._steer()
        for host in self._pool:
            self._check(host, passed=False)
        start = self.script.length
        holders = []
        for host in () if self._pool else self._control_hosts:
            if self._check(host, passed=True):
                holders.append(("hold", host))
            self.script.rewind(start)
        return holders

    def _check(self, host: str, *, passed: bool) -> bool:
        """Take a health check of `host` with the result `passed`. Return whether that was possible."""
        return self._try(Query(CheckHealth(host, passed, uses_readyz(self.script.parameters))))

    def _after_election(self) -> Sequence[Hashable]:
        if self._network.endpoint is Endpoint.VIP and (holders := self._holders()):
            return holders
        self._prepare()
        if probes_readyz(self.script.parameters) and self._view.degraded:
            return [("readyz", True), ("readyz", False)]
        return self._after_health_checks()

    def _after_health_checks(self) -> Sequence[Hashable]:
        self._take_all("exit")
        return self._leases(Role.SCHEDULER) or self._leases(Role.REPLICA_SET) or RECONCILE

    def _leases(self, role: Role) -> Sequence[Hashable]:
        """Return a ``lease`` choice for each standby of this role that could take over from a lost leader."""
        hosts = sorted(map(host_of, self._serving_apiservers()))
        components = {host: self._local(component_on(host, role)) for host in hosts}
        if self._network.is_over_quota or any(component.leads for component in components.values()):
            return ()
        return [
            ("lease", role, host) for host, component in components.items() if component.memory is not None
        ]

    def _turn(self, client: str) -> None:
        may_bind = self._stops_for_placements and not self._network.is_over_quota
        if may_bind and client == component_on(host_of(client), Role.SCHEDULER):
            choices = self._bindings(client)
            if len(choices) > 1:
                raise _PlacementDue(*choices)
        super()._turn(client)

    def _bindings(self, scheduler: str) -> list[Hashable]:
        """Return a ``place`` choice for each node to which the scheduler's rules would bind the next pod.

        If related workloads have pending pods, any of them may be next.
        """
        pending = {workload_of(pod.name) for pod in self._store.latest.values(Pod) if not pod.node}
        if pending <= {*self._ignored}:
            return []
        usual = self._next_bindings(scheduler)
        choices: list[Hashable] = [("place", scheduler, *binding, False) for binding in usual]
        owners = {owner for _, owner in usual}
        start = self.script.length
        for part in current_parts(self.script.locals) if len(pending) > 1 else ():
            for rival in sorted(part & pending - owners) if part & owners else ():
                if self._tell(scheduler, NextInQueue(rival)):
                    own = (binding for binding in self._next_bindings(scheduler) if binding[1] == rival)
                    choices += [("place", scheduler, *binding, True) for binding in own]
                self.script.rewind(start)
        return choices

    def _next_bindings(self, scheduler: str) -> list[tuple[str, str | None]]:
        """Return each node that the next pod could get, with its workload. An ignored workload has none."""
        start = self.script.length
        owners: dict[str, str | None] = {}
        for node in self._store.latest.values(Node):
            if self._prefer(scheduler, node.name) and self._list(scheduler):
                asks = (
                    message.payload for message in self.script.in_flight if isinstance(message.payload, Ask)
                )
                binds = (ask.request for ask in asks if isinstance(ask.request, Bind))
                owners |= {bind.node: workload_of(bind.pod) for bind in binds}
            self.script.rewind(start)
            if any(owner in self._ignored for owner in owners.values()):
                return []
        return sorted(owners.items())

    def _prefer(self, scheduler: str, node: str) -> bool:
        return self._tell(scheduler, Preferred(node))

    def _tell(self, scheduler: str, event: Preferred | NextInQueue) -> bool:
        actions = (action for action in self.script.with_event(event) if scheduler in dict(action.parts))
        return self._try_first(actions)
