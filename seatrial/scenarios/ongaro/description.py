"""Format the states of the ``ongaro`` scenario for traces, in the style of the main Raft model."""

from collections.abc import Iterable, Sequence
from typing import Any

from seatrial.core.scenario import Fields
from seatrial.core.system import Action
from seatrial.core.verbs import Verbs
from seatrial.model.ongaro.state import Server, Volatile
from seatrial.model.raft.state import format_servers
from seatrial.scenarios.raft.display.description import RaftDescription, format_log, summary_of
from seatrial.support.text import say

MESSAGE_STATUSES = {
    "drop": "lost",
    "duplicate": "duplicated",
    "update-term": "read",
    "return-to-follower": "read",
    "remove-conflict": "read",
    "append-entry": "read",
}
"""The effect of each action kind on its message. The default is "received"."""


class OngaroVerbs(Verbs):
    """The scripting verbs of the ``ongaro`` scenario.

    In ``raft.tla``, asking for votes, becoming the leader and committing are separate actions, so `settle`
    takes those too.
    """

    def _routine(self) -> Iterable[Action]:
        return self.script.candidates("ask-vote", "become-leader", "send", "advance-commit")


class OngaroDescription(RaftDescription):
    """Formats the specification's servers. Message formatting is inherited."""

    cluster_verbs = OngaroVerbs

    def summary(self, local: Any) -> str | None:
        if not isinstance(local, Server):
            return None
        volatile = local.volatile
        return summary_of(local.durable, volatile.role, volatile.votes_granted, volatile.commit_index)

    def fields(self, local: Any) -> Fields | None:
        if not isinstance(local, Server):
            return None
        durable, volatile = local.durable, local.volatile
        return [
            ("role", volatile.role),
            ("term", durable.current_term),
            ("voted for", durable.voted_for or "nobody"),
            ("log", format_log(durable.log)),
            ("commit index", volatile.commit_index),
            ("votes", format_servers(volatile.votes_granted)),
            ("responses", format_servers(volatile.votes_responded)),
            *_indexes(volatile),
        ]

    def is_down(self, local: Any) -> bool:
        """Return False, because a restart is a single step."""
        return False

    def explain_violation(
        self, prop: str, run: Sequence[tuple[Any, ...]], actions: Sequence[Any]
    ) -> str | None:
        """Return None, because explanations need history variables that this model lacks."""
        return None

    def message_status(self, action: Any) -> str | None:
        return MESSAGE_STATUSES.get(action.kind, "received")


def _indexes(volatile: Volatile) -> Fields:
    peers = sorted(volatile.progress, key=lambda progress: progress.peer)
    return [
        (
            say("progress of {}", progress.peer),
            say("next {}, match {}", progress.next_index, progress.match_index),
        )
        for progress in peers
    ]


ONGARO_DESCRIPTION = OngaroDescription()
