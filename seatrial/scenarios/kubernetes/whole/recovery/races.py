"""Scripted race conditions that a settled cluster must withstand. Random steps rarely produce them.

In a race, messages arrive late, or workers fail while they are busy. A race with goals of its own is a
generator, which yields each goal at the moment when it must hold.
"""

from collections.abc import Iterable, Iterator

from seatrial.core.property import Property
from seatrial.core.system import Action
from seatrial.model.kubernetes.api.objects import Role
from seatrial.model.kubernetes.api.requests import Delete, Resize
from seatrial.model.kubernetes.faults import Die
from seatrial.model.kubernetes.spec import KUBECTL, USER, component_on
from seatrial.model.kubernetes.whole.actions.failures import links_between
from seatrial.model.kubernetes.whole.events import Campaign, Order
from seatrial.model.kubernetes.whole.network import Choose, CutLinks
from seatrial.scenarios.kubernetes.whole.recovery import convergence
from seatrial.scenarios.kubernetes.whole.recovery.expectations import Expectations
from seatrial.scenarios.kubernetes.whole.recovery.settling import Settling
from seatrial.support.text import say

MAX_BURST = 5
"""The most pods that a race adds to the Deployment: one more than the default cluster has room for."""

TAKEOVER = say("the standbys take over")


class Races(Settling):
    """Scripts that provoke race conditions. Each assumes that writes, a scheduler and controllers work."""

    def read_from_new_leader(self, expected: Expectations) -> None:
        """Write an object, force an etcd election, and read through each API server and member.

        The new leader does not yet know that the write has committed, so a careless read would be stale.
        """
        self._recovery.begin(say("a user writes, and reads while etcd changes its leader"))
        self._request(USER)
        self._try(
            Campaign(self._recovery.random.choice(sorted(expected.members)), frozenset(self._store.hosts))
        )
        self._flush()
        for host, member in self._routes(expected.apiservers):
            self._route(host, host, member)
            self._read(host, host, cached=False)

    def delay_heartbeats(self, expected: Expectations) -> Iterator[Property]:
        """Make the heartbeats of most nodes late at once, and yield the goal that evictions then pause.

        Nothing happens if a node already has a NoExecute taint.
        """
        if any(node.no_execute for node in expected.nodes.values()):
            return
        random = self._recovery.random
        nodes = sorted(expected.reachable)
        punctual = random.sample(nodes, random.randint(0, len(nodes) // 2))
        self._recovery.begin(say("the heartbeats of most nodes are late"))
        for renewing in (nodes, punctual):
            for node in renewing:
                self._renew(node, self._serving_apiservers())
            self._commit()
            for monitor in self._components(expected, Role.NODE_LIFECYCLE, leads=True):
                self._list(monitor)
        self._commit()
        yield convergence.evictions_pause

    def delay_leaders(self, expected: Expectations) -> Iterator[Property]:
        """Hold back the leading scheduler's and controller's requests until their standbys have acted.

        Yield `nodes_converge` after the takeover, and `leases_move_forward` after the requests have arrived.
        """
        random = self._recovery.random
        self._recovery.begin(say("pods are wanted, but the leaders' requests are delayed"))
        self._request(KUBECTL.id)
        self._resize(expected.replicas[self._scaled] + 1)
        for scheduler in self._components(expected, Role.SCHEDULER, leads=True):
            self._prefer(scheduler, random.choice(expected.feasible or sorted(expected.kubelets)))
            self._list(scheduler)
        for controller in self._components(expected, Role.REPLICA_SET, leads=True):
            self._list(controller)
        self._delayed = self.script.in_flight
        self._recovery.begin(TAKEOVER)
        for role in (Role.SCHEDULER, Role.NODE_LIFECYCLE):
            if standbys := self._components(expected, role, leads=False):
                self._reconcile(random.choice(standbys))
        yield convergence.nodes_converge
        self.settle()
        self._recovery.begin(say("the delayed requests arrive"))
        self._delayed = ()
        self._commit()
        yield convergence.leases_move_forward

    def scale_in_a_burst(self, expected: Expectations) -> Iterator[Property]:
        """Scale the Deployment up in a burst, and down again before the new pods have started.

        The scheduler binds the pods before it sees its own earlier bindings. Yield `pods_fit` after the
        bindings and `pending_pods_go_first` after the deletions, where they apply.
        """
        replicas = expected.replicas[self._scaled]
        count = min(MAX_BURST, sum(map(expected.room_on, expected.feasible)) + 1)
        did_fit = self._holds(convergence.pods_fit)
        self._recovery.begin(say("the operator scales up in a burst"))
        if not self._resize(replicas + count):
            return
        for controller in self._components(expected, Role.REPLICA_SET, leads=True) * count:
            self._list(controller)
        self._commit(everywhere=True)
        for scheduler in self._components(expected, Role.SCHEDULER, leads=True) * count:
            self._list(scheduler)
        self._commit()
        if did_fit:
            yield convergence.pods_fit
        self._recovery.begin(say("the operator scales down again"))
        self._resize(replicas)
        started = {bool(pod.address) for pod in Expectations(self.script.locals).pods_of(self._scaled)}
        if started == {False, True} and self._holds(convergence.pending_pods_go_first):
            for controller in self._components(expected, Role.REPLICA_SET, leads=True):
                self._reconcile(controller)
            yield convergence.pending_pods_go_first

    def lose_busy_workers(self, expected: Expectations) -> None:
        """Scale up, and then crash or cut off one or two workers with pods, if the fault budgets allow."""
        random = self._recovery.random
        self._recovery.begin(say("the operator scales up in a burst"))
        if self._resize(expected.replicas[self._scaled] + random.randint(1, MAX_BURST)):
            self.pause()
        busy = {pod.node for pod in Expectations(self.script.locals).pods}
        workers = sorted(expected.reachable.intersection(busy).difference(self._control_hosts))
        for worker in random.sample(workers, min(len(workers), random.randint(1, 2))):
            if faults := self._deaths_of(worker) + self._cuts_of(worker):
                self._cause([random.choice(faults)])

    def delete_by_force(self, expected: Expectations) -> Iterator[Property]:
        """Delete a random pod by force, and yield the goal that it leaves the API at once.

        Sometimes the pod is first deleted normally, so that it is already Terminating.
        """
        if not expected.pods or not self.script.candidates("force-delete"):
            return
        pod = self._recovery.random.choice(expected.pods)
        self._recovery.begin(say("the operator deletes a pod by force"))
        for force in self._recovery.random.choice(([True], [False, True])):
            is_sent = self._try(Order(Delete(pod.key, force=force)))
            self._commit()
            if force and is_sent:
                yield convergence.forced_deletion_is_immediate

    def _deaths_of(self, host: str) -> list[Action]:
        """Return the actions that crash only this host, or none if the budget for host failures is spent."""
        if self._network.deaths >= self.script.parameters["deaths"]:
            return []
        deaths = self.script.with_event(Die(host))
        return [death for death in deaths if death.unit is None]  # the loss of a whole zone has a unit

    def _cuts_of(self, host: str) -> list[Action]:
        """Return the actions that cut this host off from all others, or none if the budget is spent."""
        if self._network.cuts >= self.script.parameters["cuts"]:
            return []
        return list(self.script.with_event(CutLinks(links_between([host], self._hosts))))

    def _cause(self, incidents: Iterable[Action]) -> bool:
        """Take the first enabled action of `incidents`, with a caption. Return whether there was one."""
        for incident in incidents:
            if self.script.system.is_fault(incident) and not self._has_room_for_a_fault():
                continue
            self._recovery.begin(str(incident))
            if self.script.try_take(incident):
                return True
        return False

    def _request(self, user: str) -> None:
        """Send and commit the next request of a user."""
        self._try(Choose(USER, None))
        self._try_first(self._at(user, "submit"))
        self._commit()

    @property
    def _scaled(self) -> str:
        """The workload that the races scale: the first Deployment, or else the first StatefulSet."""
        expected = Expectations(self.script.locals)
        return (expected.deployments or [*expected.replicas])[0]

    def _resize(self, replicas: int) -> bool:
        """Scale the `_scaled` workload, and return whether the cluster has an operator to do that."""
        has_operator = self._try(Order(Resize(self._scaled, replicas)))
        self._commit(everywhere=True)
        return has_operator

    def _components(self, expected: Expectations, role: Role, *, leads: bool) -> list[str]:
        """Return the ids of the running leaders, or standbys, of a role beside a working API server."""
        components = (self._local(component_on(host, role)) for host in expected.apiservers)
        return [item.id for item in components if item.memory is not None and item.leads == leads]
