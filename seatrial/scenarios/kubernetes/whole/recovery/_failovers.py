"""Series of failovers, in which each failure strikes the host that has just taken over.

A random failure strikes that host too rarely for several failovers in a row.
"""

from collections.abc import Callable, Iterator
from functools import partial
from itertools import permutations, product

from seatrial.core.system import Action
from seatrial.model.kubernetes.api.objects import Role
from seatrial.model.kubernetes.faults import Return
from seatrial.model.kubernetes.spec import host_of
from seatrial.model.kubernetes.whole.network import HealLinks
from seatrial.scenarios.kubernetes.whole.recovery.coincidences import Coincidences
from seatrial.scenarios.kubernetes.whole.recovery.expectations import Expectations

Holder = Callable[[], str | None]
"""Returns the host that has some role in the current state, if there is one."""


class Failovers(Coincidences):
    """Generates the failures and repairs for `Procedure.failovers`."""

    def series(self) -> Iterator[Iterator[Action]]:
        """Yield two series of actions for each role, such as the etcd leader or the active scheduler.

        One crashes each successive holder of the role, and then isolates each. The other isolates first.
        """
        holders: tuple[Holder, ...] = (
            self._etcd_leader,
            partial(self._lease_holder, Role.SCHEDULER),
            partial(self._lease_holder, Role.NODE_LIFECYCLE),
            lambda: self._backend,
            self._busy_node,
        )
        for holder, (first, second) in product(holders, permutations((self._crashes, self._isolations))):
            yield (action for method in (first, second) for action in method(holder))

    def _crashes(self, holder: Holder) -> Iterator[Action]:
        """Crash the holder of a role and restart it, for as long as the budget allows."""
        while (host := holder()) and (deaths := self._deaths_of(host)):
            yield deaths[0]
            if self._network.returns < self.script.parameters["returns"]:
                yield from (action for action in self.script.with_event(Return(host)) if action.unit is None)

    def _isolations(self, holder: Holder) -> Iterator[Action]:
        """Cut the holder of a role off and reconnect it, for as long as the budget allows."""
        while (host := holder()) and (cuts := self._cuts_of(host)):
            yield cuts[0]
            yield from self.script.with_event(HealLinks())

    def _etcd_leader(self) -> str | None:
        leader = self._survey().leader
        return leader.host if leader else None

    def _lease_holder(self, role: Role) -> str | None:
        return next(map(host_of, self._leaders(role)), None)

    def _busy_node(self) -> str | None:
        expected = Expectations(self.script.locals)
        return next((pod.node for pod in expected.pods if pod.node in expected.reachable), None)
