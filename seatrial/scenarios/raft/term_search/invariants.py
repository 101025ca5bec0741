"""Evaluate users' invariants on the states of the term-by-term search.

The search reorders the steps of different servers, and renames servers and client values. An arbitrary
invariant could notice that, so only two forms are supported:

- An invariant *of each server*, such as ``all(s.commit_index <= len(s.log) for s in cluster.servers)``, is
  recognized by its syntax. It is evaluated on each local state alone.
- An invariant *of logs* may compare servers, but reads only names, logs and commit indexes. It is recognized
  by recording the fields that it reads.

Both are tried under every renaming that could affect them. Any other invariant raises `NotCoveredError`. This
is stage 8 of the argument in seatrial/scenarios/raft/term_search/README.md.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import permutations, product
from typing import Any, NewType

from attrs import asdict

from seatrial.core.property import Property, Shape
from seatrial.core.view import Items, NeedsMessages, ViewFunction
from seatrial.model.raft.state import Durable, Entry, Log, Role, Server, Volatile
from seatrial.properties.raft.view import RaftView, server_view, with_progress
from seatrial.scenarios.raft.term_search.numbering import Locals, Numbering, memoized
from seatrial.scenarios.raft.term_search.quantifiers import is_about_each_server
from seatrial.scenarios.raft.term_search.steps import Steps
from seatrial.scenarios.raft.term_search.symmetry import renaming
from seatrial.scenarios.raft.term_search.watched import WatchedEntryView, WatchedRaftView, WatchedServerView
from seatrial.support.text import Identifier, joined, say

MAX_EVALUATIONS = 20_000
"""The limit on the calls of one invariant. Logs of one entry among five servers need about a tenth of it."""

LogState = tuple[Log, frozenset[int]]
"""A server's log, and the commit indexes that it may have."""

LogStateId = NewType("LogStateId", int)


class NotCoveredError(Exception):
    """Raised if the search cannot decide a property. Its argument is the explanation for the report."""

    def __init__(self, prop: Property, reason: str) -> None:
        super().__init__(say("it does not cover the property {}, because {}", Identifier(prop.name), reason))


class Invariant:
    """Evaluates a user's invariant on the search's states, under every renaming of servers and values.

    Raises NotCoveredError, at construction or later, if the invariant does not have a supported form.
    """

    def __init__(self, prop: Property, steps: Steps) -> None:
        if not isinstance(prop.check, ViewFunction) or prop.check.view is not RaftView:
            raise NotCoveredError(prop, say("it is not a function of the cluster's view"))
        if prop.shape is not Shape.ALL:
            raise NotCoveredError(prop, say("it compares two states"))
        self.prop = prop
        self._steps = steps
        self._log_states: Numbering[LogState, LogStateId] = steps.numbers
        self._is_local = is_about_each_server(prop.check.function)
        example = RaftView.of((), [RaftView.project(server) for server in steps.initial]).servers[0]
        self._members = {name: getattr(example, name) for name in ("voters", "outgoing", "learners")}
        self._evaluations = 0

    def may_fail(self, row: Sequence[Locals]) -> bool:
        """Return whether the invariant fails for some choice of one local state from each server's set."""
        if self._is_local:
            return any(map(self._fails_in, row))
        return self._fails_with(tuple(sorted(map(self._log_state, row))))

    @memoized
    def _fails_in(self, states: Locals) -> bool:
        """Return whether an invariant of each server fails for one of these local states alone."""
        for local in states:
            server = self._steps.locals.of[local]
            volatile = server.volatile and Volatile(server.volatile.role, server.volatile.commit_index)
            if self._fails_for(Server(server.id, server.durable, volatile)):
                return True
        return False

    @memoized
    def _fails_for(self, server: Server) -> bool:
        """Return whether the invariant fails for this server alone, under any names for it and its vote."""
        servers = self._steps.servers
        used = [name for name in servers if name in {server.id, server.durable.voted_for}]
        renamings = (
            renaming(dict(zip(used, names, strict=True))) for names in permutations(servers, len(used))
        )
        return any(self._outcome((rename(server),))[0] for rename in renamings)

    @memoized
    def _log_state(self, states: Locals) -> LogStateId:
        servers = [self._steps.locals.of[local] for local in states]
        indexes = {server.volatile.commit_index if server.volatile else 0 for server in servers}
        if self._steps.exploration.values["crashes"]:  # it may be down since an earlier term
            indexes.add(0)
        return self._log_states[servers[0].durable.log, frozenset(indexes)]

    @memoized
    def _fails_with(self, row: tuple[LogStateId, ...]) -> bool:
        """Return whether the invariant fails for these logs, in any order and with any of their commits."""
        for order in dict.fromkeys(permutations(row)):
            states = [self._log_states.of[number] for number in order]
            choices = [
                [Server(name, Durable(log=log), Volatile(Role.FOLLOWER, index)) for index in indexes]
                for name, (log, indexes) in zip(self._steps.servers, states, strict=True)
            ]
            for servers in product(*choices):
                fails, read = self._outcome(servers)
                if others := sorted(read - {"value", "commit_index"}):
                    error = NotCoveredError(
                        self.prop,
                        say(
                            "it reads {}, and is more than one plain loop or all() over cluster.servers",
                            joined(", ", map(Identifier, others)),
                        ),
                    )
                    if not fails:
                        raise error
                    # Only the message of the failure may have read them, so let a run try to confirm it.
                    self._steps.exploration.mark_undecided(error.args[0])
                if fails:
                    return True
                # The other commit indexes would give the same result.
                if "commit_index" not in read:
                    break
        return False

    @memoized
    def _outcome(self, servers: tuple[Server, ...]) -> tuple[bool, set[str]]:
        """Return whether the invariant fails under some renaming of client values, and the fields it read."""
        read: set[str] = set()
        for renamed in self._with_any_values(servers):
            self._evaluations += 1
            if self._evaluations > MAX_EVALUATIONS:
                raise NotCoveredError(self.prop, say("it would have to be tried on too many combinations"))
            stored = {entry for server in renamed for entry in server.durable.log}
            entries = {
                entry: WatchedEntryView(entry.term, str.__str__(str(entry.value)), read, entry)
                for entry in stored
            }
            view = WatchedRaftView(
                Items([self._view(server, entries, read) for server in renamed]), read=read
            )
            try:
                fails = not (self.prop.skips and self.prop.skips(view)) and self.prop.check(view)
            except NeedsMessages:
                raise NotCoveredError(self.prop, say("it reads the messages in flight")) from None
            if read & {"next_index", "match_index"}:
                raise NotCoveredError(self.prop, say("it reads a leader's next_index or match_index"))
            if fails:
                return True, read
            # The other renamings would give the same result.
            if "value" not in read:
                break
        return False, read

    def _with_any_values(self, servers: tuple[Server, ...]) -> Iterator[tuple[Server, ...]]:
        yield servers
        stored = {entry.value for server in servers for entry in server.durable.log}
        used = [value for value in self._steps.values if value in stored]
        for values in permutations(self._steps.values, len(used)):
            yield renaming(dict(zip(used, values, strict=True)))(servers)

    def _view(
        self, server: Server, entries: Mapping[Entry, WatchedEntryView], read: set[str]
    ) -> WatchedServerView:
        log = Items([entries[entry] for entry in server.durable.log])
        return with_progress(WatchedServerView(**self._fields(server), log=log, read=read), ())

    @memoized
    def _fields(self, server: Server) -> dict[str, Any]:
        """Return the fields of a server's view, except its log."""
        fields = asdict(server_view(server), recurse=False, filter=lambda field, _: field.name != "log")
        return fields | self._members
