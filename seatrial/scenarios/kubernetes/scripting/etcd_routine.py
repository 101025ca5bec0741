"""The steps with which a healthy etcd elects a leader and commits requests, for scripted runs."""

from collections.abc import Iterable
from typing import Any

from seatrial.core.system import Action
from seatrial.core.verbs import Verbs
from seatrial.properties.kubernetes.view import KubernetesView


class EtcdRoutine(Verbs):
    """Helpers with which the verbs make the abstract etcd model elect a leader and commit requests."""

    _viewed: tuple[tuple[Any, ...], KubernetesView] | None = None
    """A cache for `_view`: the latest local states for which a view was built, and that view."""

    @property
    def _view(self) -> KubernetesView:
        states = self.script.locals
        if self._viewed is None or self._viewed[0] != states:
            self._viewed = states, self.script.view
        return self._viewed[1]

    def _local(self, process: str) -> Any:
        return self.script.local(process)

    def _deliveries(self) -> Iterable[Action]:
        return self.script.message_actions("deliver", "admit", "turn-away")

    def _try_first(self, actions: Iterable[Action]) -> bool:
        """Take the first enabled action, and return whether there was one."""
        return any(map(self.script.try_take, actions))

    def _take_all(self, *kinds: str) -> bool:
        """Try each action of these kinds once, in order. Return whether at least one was taken."""
        return sum(map(self.script.try_take, self.script.candidates(*kinds))) > 0

    def _commit(self, *, everywhere: bool = False) -> None:  # every member is brought up to date
        """Deliver all messages and, if etcd has a quorum, commit the requests among them."""
        self._drain()
        while self._take_all("elect", "replicate"):
            self._drain()
