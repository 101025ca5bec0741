"""The verbs for disks that lag.

`request` and `deliver` leave writes pending. A hold outlasts a restart. A leader sends a held follower only
one batch, and then waits for its acknowledgement.
"""

from collections.abc import Callable, Sequence
from typing import Any

from seatrial.scenarios.raft.scripting.basic_verbs import BasicVerbs


class DiskVerbs(BasicVerbs):
    """The methods for disks need ``async-writes``.

    `elect`, `replicate` and `settle` complete all writes that are not held.
    """

    _held: frozenset[str] = frozenset()

    def hold_writes(self, *names: str) -> None:
        """Stall the disks of some servers. Only `complete_write` completes their writes from now on."""
        self._held |= set(self._with_disks(names, "hold_writes"))

    def release_writes(self, *names: str) -> None:
        """End `hold_writes` for some servers, and complete their writes. Acknowledgements stay in flight."""
        self._held -= set(self._with_disks(names, "release_writes"))
        for name in names:
            while self._try_write(name):
                pass

    def complete_write(self, name: str) -> None:
        """Complete a server's oldest pending write, held or not. An acknowledgement stays in flight."""
        self._with_disks([name], "complete_write")
        if not self._try_write(name):
            raise self.script.impossible(f"complete a write of {name}", "none is pending")

    def _with_disks(self, names: Sequence[str], verb: str) -> Sequence[str]:
        self._require("sync", "async-writes", verb.replace("_", " "))
        return self._known(names, verb, self._view.members())

    def _try_write(self, name: str) -> bool:
        return any(map(self.script.try_take, self._own(name, "sync")))

    def _drain(self, is_selected: Callable[[Any], bool] | None = None) -> None:
        super()._drain(is_selected)
        syncs = [act for act in self.script.candidates("sync") if act.parts[0][0] not in self._held]
        while sum(map(self.script.try_take, syncs)):
            super()._drain(is_selected)
