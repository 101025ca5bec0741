"""Let the rules of a mutant see the server whose step is running.

The view is a field of the rules, so a rule remains a pure function of `self` and its arguments, and a report
still blames the rule that deviated. It is opt-in, because the term-by-term search assumes that a rule reads
only its arguments.
"""

from collections.abc import Hashable

from seatrial.core.rule import rule
from seatrial.model.raft._server_view import NotInViewError, ServerView
from seatrial.model.raft.rules import Raft

__all__ = ["SeesServer"]


class SeesServer(Raft):
    """A base class that gives a mutant's rules `server`. List it in place of `Raft`, or after a feature.

    Example:
        A follower drops an AppendEntries that starts below its commit index::

            class DropsOldAppends(SeesServer):
                def ignores(self, payload, role, leader, current_term):
                    is_append = isinstance(payload, AppendEntries)
                    return is_append and payload.prev_log_index < self.server.commit_index
    """

    __slots__ = ()

    @property
    def server(self) -> ServerView:
        """The server that asks the rule, as it was when its step began."""
        if self.view_ is None:
            raise NotInViewError  # `Raft.__getattr__` explains it
        return self.view_

    @rule(cites="Raft paper, Figure 2 (state)")
    def memory_after_step(self, after: ServerView) -> Hashable:
        """A server has no variables other than those of the paper.

        Override this to keep a small, immutable value for each server, which every rule can read as
        ``self.server.memory``. It is called after each step of a server, with `after` as the view at the end
        of that step. After a crash ``after.role`` is ``"down"``, and the answer is what survives.
        """
        memory: Hashable = self.server.memory
        return memory


def with_view(rules: type) -> type:
    """Return a protocol class that has the rules of another, and derives from `SeesServer`."""
    if rules is Raft:
        return SeesServer
    # In the other order, attrs would put the fields of `Raft` after those of the variant.
    return type(rules.__name__, (rules, SeesServer), {"__module__": __name__, "__slots__": ()})
