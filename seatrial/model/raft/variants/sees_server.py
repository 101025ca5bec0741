"""Let the rules of a mutant see the server whose step is running.

The view is a field of the rules, so a rule remains a pure function of `self` and its arguments, and a report
still blames the rule that deviated. It is opt-in, because the term-by-term search assumes that a rule reads
only its arguments.
"""

from seatrial.core.errors import WrongUsage
from seatrial.model.raft._server_view import ServerView
from seatrial.model.raft.rules import Raft


class SeesServer(Raft):
    """A base class that gives a mutant's rules `server`. Combine it with any variant.

    Example:
        A follower drops an AppendEntries that starts below its commit index::

            class DropsOldAppends(SeesServer, Raft):
                def ignores(self, payload, role, leader, current_term):
                    is_append = isinstance(payload, AppendEntries)
                    return is_append and payload.prev_log_index < self.server.commit_index
    """

    __slots__ = ()

    @property
    def server(self) -> ServerView:
        """The server that asks the rule, as it was when its step began."""
        if self.view_ is None:
            name = type(self).__name__
            raise WrongUsage(f"{name} reads self.server outside a server's step; read it only in a rule")
        return self.view_
