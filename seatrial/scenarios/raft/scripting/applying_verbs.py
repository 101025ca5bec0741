"""The verbs for state machines that lag. `deliver` applies nothing, and a hold outlasts a restart."""

from collections.abc import Callable, Sequence
from typing import Any

from seatrial.scenarios.raft.scripting.basic_verbs import BasicVerbs


class ApplyingVerbs(BasicVerbs):
    """The methods for state machines need ``async-apply``.

    `elect`, `replicate` and `settle` apply all committed entries, except at the servers that are held.
    """

    _not_applying: frozenset[str] = frozenset()

    def hold_applying(self, *names: str) -> None:
        """Stall the state machines of some servers. Only `apply_entry` applies their entries from now on."""
        self._not_applying |= set(self._with_state_machines(names, "hold_applying"))

    def release_applying(self, *names: str) -> None:
        """End `hold_applying` for some servers, and apply their committed entries."""
        self._not_applying -= set(self._with_state_machines(names, "release_applying"))
        for name in names:
            while self._try_applying(name):
                pass

    def apply_entry(self, name: str) -> None:
        """Apply a server's next committed entry, whether its state machine is held or not."""
        self._with_state_machines([name], "apply_entry")
        if not self._try_applying(name):
            raise self.script.impossible(f"apply an entry at {name}", "it has no committed entry left")

    def _with_state_machines(self, names: Sequence[str], verb: str) -> Sequence[str]:
        self._require("apply", "async-apply", verb.replace("_", " "))
        return self._known(names, verb, self._view.members())

    def _try_applying(self, name: str) -> bool:
        return any(map(self.script.try_take, self._own(name, "apply")))

    def _drain(self, is_selected: Callable[[Any], bool] | None = None) -> None:
        super()._drain(is_selected)
        steps = [act for act in self.script.candidates("apply") if act.parts[0][0] not in self._not_applying]
        while sum(map(self.script.try_take, steps)):
            super()._drain(is_selected)
