"""Evaluate the model's properties of Raft on the servers of a program."""

from collections.abc import Iterator, Sequence

from attrs import evolve

from seatrial.aio.raft.history import RaftHistory
from seatrial.core.property import Property, PropertyResult, Shape, always
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.state import Server
from seatrial.properties.raft.reachability import (
    entry_committed,
    entry_overwritten,
    leader_elected,
    leader_replaced,
)
from seatrial.properties.raft.safety import (
    committed_on_majority,
    election_safety,
    has_entry,
    leader_completeness,
    log_matching,
    state_machine_safety,
)
from seatrial.properties.raft.steps import (
    commit_index_never_goes_back,
    leader_append_only,
    one_vote_per_term,
    term_never_goes_back,
)
from seatrial.scenarios.raft.display.explanation import explain_elections
from seatrial.support.text import listed


@always(Shape.ONE, Server, cites="Raft paper, Figure 2 (state: commitIndex)")
def commit_index_within_log(server: Server) -> PropertyResult:
    """A server commits only entries that it has."""
    commit_index = server.running().commit_index
    length = len(server.durable.log)
    if commit_index <= length:
        return None
    return f"{server.id} has the commit index {commit_index}, but its log ends at index {length}"


@always(Shape.ALL, Server, cites="Raft paper §5.4.2, Figure 8")
def commit_is_final(servers: tuple[Server, ...]) -> PropertyResult:
    """No server that lacks a committed entry can win an election.

    It fails before Leader Completeness does, so a run need not also hit that election.
    """
    known = [server for server in servers if server.volatile is not None]
    committed = max((server.history.committed for server in servers), key=len)
    if not committed:
        return None
    last = committed[-1]
    for candidate in known:
        voters = [server.id for server in known if _log_rank(server) <= _log_rank(candidate)]
        if len(voters) >= majority(len(servers)) and not has_entry(
            candidate.durable.log, last.index, last.entry
        ):
            return (
                f"{candidate.id} lacks {last}, but its log is up to date enough for the votes of "
                f"{listed(voters)}. As the leader, it would overwrite that entry"
            )
    return None


def _log_rank(server: Server) -> tuple[int, int]:
    log = server.durable.log
    return log[-1].term if log else 0, len(log)


_DURABLE = (one_vote_per_term, term_never_goes_back)

SAFETY = (
    election_safety,
    leader_append_only,
    log_matching,
    leader_completeness,
    state_machine_safety,
    committed_on_majority,
    commit_is_final,
    commit_index_within_log,
    commit_index_never_goes_back,
    *_DURABLE,
)

WITNESSES = (leader_elected, entry_committed, leader_replaced, entry_overwritten)


class RaftProperties:
    """Checks each change of a server in one run."""

    def __init__(self, history: RaftHistory, unchecked: Sequence[str]) -> None:
        self._history = history
        self._safety = [prop for prop in SAFETY if prop.name not in unchecked]
        self._forgotten: list[tuple[Property, str, Server]] = []

    def violations(
        self, before: Server, after: Server, *, has_restarted: bool
    ) -> Iterator[tuple[Property, str]]:
        """Yield each property that a change violates, with the reason."""
        down = evolve(before, volatile=None) if has_restarted else before
        for prop in self._safety:
            # A program that stores its role may restart as the leader of the same term.
            message = self.evaluate(prop, before if prop is leader_append_only else down, after)
            if message and has_restarted and prop in _DURABLE:
                self._forgotten.append((prop, message, before))
            elif message:
                yield prop, self._explained(prop, message)
        yield from self._broken_promises()

    def evaluate(self, prop: Property, before: Server, after: Server) -> PropertyResult:
        """Evaluate a property after one server has changed from `before` to `after`.

        A property of one server, a step or a pair is evaluated only for arguments that include this server.
        """
        servers = self._history.states[-1]
        if prop.shape is Shape.ONE:
            return prop(after)
        if prop.shape is Shape.STEP:
            return prop(before, after)
        if prop.shape is Shape.PAIR:
            results = (prop(other, after) or prop(after, other) for other in servers)
            return next(filter(None, results), None)
        if prop is not committed_on_majority:
            return prop(servers)
        # A server may have stored anything since its last view.
        longest = max((server.history.committed_log or () for server in servers), key=len)
        return prop(
            tuple(
                server if server.volatile else evolve(server, durable=evolve(server.durable, log=longest))
                for server in servers
            )
        )

    def _broken_promises(self) -> Iterator[tuple[Property, str]]:
        """Yield a violation for a term or vote lost in a crash, once no majority remembers an election.

        Until then, the loss is not a violation: a correct server may crash after changing its term or vote in
        memory, and before storing or sending it.
        """
        servers = self._history.states[-1]
        for prop, message, before in self._forgotten:
            for election in self._history.elections:
                (leader,) = (
                    item for item in self._history.states[election.step] if item.id == election.leader
                )
                aware = [server.id for server in servers if not server.volatile or _remembers(server, leader)]
                if (
                    len(aware) < majority(len(servers))
                    and before.id not in aware
                    and _remembers(before, leader)
                ):
                    elected = f"{election.leader} was elected in term {election.term}"
                    yield (
                        prop,
                        f"after a crash, {message}\n{elected}, and no majority remembers that any more",
                    )

    def _explained(self, prop: Property, message: str) -> str:
        elections = self._history.elections
        size = len(self._history.servers)
        if not all(len(election.voters) >= majority(size) for election in elections):
            return message  # the views lack some votes
        explanation = explain_elections(prop.name, elections, self._history.states)
        return message if explanation is None else f"{message}\n{explanation}"


def _remembers(server: Server, leader: Server) -> bool:
    """Return whether a server's term and vote would stop it from electing a rival in the term of `leader`."""
    durable = server.durable
    term = leader.durable.current_term
    has_vote = leader.durable.voted_for in {None, durable.voted_for}
    return durable.current_term > term or (durable.current_term == term and has_vote)
