"""Format Raft states and messages for traces and diagrams: "leader of term 2, log [1:v1], commit 1"."""

from collections.abc import Sequence
from functools import lru_cache
from typing import Any

from seatrial.core.console import Console
from seatrial.core.encoding import format_value
from seatrial.core.faults import ENVIRONMENT, Carry, Environment, Link, OneWay
from seatrial.core.process import Message
from seatrial.core.scenario import Box, Description, Fields, Figure
from seatrial.core.verbs import Verbs
from seatrial.model.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    PreVoteResponse,
    RequestPreVote,
    RequestVote,
    RequestVoteResponse,
)
from seatrial.model.raft.state import (
    Configuration,
    Durable,
    Entry,
    Log,
    Role,
    Server,
    ServerId,
    Volatile,
    format_servers,
)
from seatrial.properties.raft.view import RaftView
from seatrial.scenarios.raft.display.console import RaftConsole, marked_log
from seatrial.scenarios.raft.display.deliveries import describe_delivery, describe_milestone
from seatrial.scenarios.raft.display.explanation import explain_violation, leaders_cut_off, majorities_lost
from seatrial.scenarios.raft.scripting.verbs import RaftVerbs
from seatrial.support.text import Text, clauses, joined, listed, say


@lru_cache(maxsize=2**16)  # the states of a long trace repeat each entry thousands of times
def format_entry(entry: Entry) -> Text:
    """Format an entry as ``term:value``."""
    return say("{}:{}", entry.term, entry.value)


def format_log(log: Log) -> Text:
    """Format a log as ``[1:v1 2:v2]``."""
    return say("[{}]", joined(" ", map(format_entry, log)))


class RaftDescription(Description):
    """Formats servers, messages and fault counters. `severed` links are always drawn as cut."""

    cluster_view = RaftView
    cluster_verbs: type[Verbs] = RaftVerbs

    def __init__(self, severed: tuple[Link, ...] = ()) -> None:
        self.severed = severed

    def is_background(self, identity: str) -> bool:
        return identity == ENVIRONMENT

    def summary(self, local: Any) -> str | None:
        if isinstance(local, Environment):
            return _summarize_environment(local)
        if not isinstance(local, Server):
            return None
        durable, volatile = local.durable, local.volatile
        if volatile is None:
            disk = say("down; on its disk term {}", durable.current_term)
            summary = clauses(disk, vote_of(durable), say("log {}", format_log(durable.log)))
        else:
            summary = summary_of(durable, volatile.role, volatile.votes_granted, volatile.commit_index)
        return _with_memory(summary, local)

    def fields(self, local: Any) -> Fields | None:
        if isinstance(local, Environment):
            return [*_counts(local), ("cut", _format_cut_links(local))]
        if not isinstance(local, Server):
            return None
        durable, history = local.durable, local.history
        fields: list[tuple[str, Any]] = [
            ("role", "down" if local.volatile is None else local.volatile.role),
            ("term", durable.current_term),
            ("voted for", durable.voted_for or "nobody"),
            ("log", format_log(durable.log)),
        ]
        if local.volatile is not None:
            fields += _volatile_fields(local.volatile)
        if local.memory is not None:
            fields.append((say("memory"), local.memory))
        if history.elected:
            fields.append(("elected in terms", history.elected))
        if history.committed:
            commits = [say("{} at {}", format_entry(item.entry), item.index) for item in history.committed]
            fields.append(("known committed", commits))
        if history.pre_votes_as_leader:
            fields.append(("pre-votes granted as leader, in terms", history.pre_votes_as_leader))
        return fields

    def figure(self, local: Any) -> Figure | None:
        if not isinstance(local, Server):
            return None
        durable, volatile = local.durable, local.volatile
        role = "down" if volatile is None else volatile.role
        note: str = vote_of(durable) or ""
        if volatile is not None and volatile.role in CANDIDATE_ROLES:
            note = say("votes of {}", format_servers(volatile.votes_granted))
        return Figure(
            role=say("{}", role),
            era=say("term {}", durable.current_term),
            epoch=durable.current_term,
            note=_with_memory(note, local),
            boxes=tuple(Box(*entry) for entry in marked_log(local)),
            stands_out=local.leads(),
        )

    def play_console(self, local_states: tuple[Any, ...]) -> type[Console] | None:
        return RaftConsole if any(isinstance(local, Server) for local in local_states) else None

    def epoch(self, message: Message) -> int:
        return int(getattr(message.payload, "term", 0))

    def projection(self, value: Any) -> Any:
        match value:
            case Server(durable=durable, volatile=volatile):
                terms = tuple(entry.term for entry in durable.log)
                configurations = tuple(
                    (index, len(new.voters), len(new.learners), len(new.outgoing), value.id in new.voters)
                    for index, entry in enumerate(durable.log)
                    if isinstance(new := entry.value, Configuration)
                )
                return volatile and value.leads(), durable.current_term, terms, *configurations
            case Environment():
                return value.cut_links
            case Message(payload=AppendEntries(term, entries=entries)):
                return "entries", term, len(entries)
            case Message(payload=AppendEntriesResponse(term, match_index=match_index)):
                return "response", term, match_index
            case _:
                return None

    def is_down(self, local: Any) -> bool:
        return isinstance(local, Server) and local.volatile is None

    def message(self, message: Message) -> str | None:  # noqa: PLR0911  # one return per message type
        match message.payload:
            case RequestVote(term):
                return say("RequestVote, term {}", term)
            case RequestPreVote(term):
                return say("RequestPreVote, term {}", term)
            case RequestVoteResponse(term, granted):
                return say("vote granted, term {}" if granted else "vote refused, term {}", term)
            case PreVoteResponse(term, granted):
                return say("pre-vote granted, term {}" if granted else "pre-vote refused, term {}", term)
            case AppendEntries(term, entries=entries):
                template = "append {1}, term {0}" if entries else "heartbeat, term {0}"
                return say(template, term, format_log(entries))
            case AppendEntriesResponse(term, success, match_index):
                return say("has up to {1}, term {0}" if success else "refused, term {0}", term, match_index)
        return None

    def delivery(self, message: Message, before: Any, after: Any, sent: Sequence[Message]) -> str | None:
        are_servers = isinstance(before, Server) and isinstance(after, Server)
        return describe_delivery(message, before, after, sent) if are_servers else None

    def milestone(self, identity: str, before: Any, after: Any) -> str | None:
        are_servers = isinstance(before, Server) and isinstance(after, Server)
        return describe_milestone(before, after) if are_servers else None

    def highlights(self, run: Sequence[tuple[Any, ...]]) -> dict[int, str]:
        return leaders_cut_off(run) | majorities_lost(run)

    def reword(self, text: str) -> str:
        if text == "again and again, for ever, no server leads a term that a majority is in":
            return say("leadership never settles: again and again, no leader has a majority in its term")
        return text

    def explain_violation(
        self, prop: str, run: Sequence[tuple[Any, ...]], actions: Sequence[Any]
    ) -> str | None:
        return explain_violation(prop, run, actions)

    def disabled_reason(self, process: str, local: Any, event: Any) -> str | None:
        if isinstance(event, Carry) and isinstance(event.link, OneWay):
            return "its direction is blocked; call heal() or drop()"
        return super().disabled_reason(process, local, event)

    def cuts(self, local_states: tuple[Any, ...]) -> Sequence[Link]:
        cut = [
            link for local in local_states if isinstance(local, Environment) for link in local.two_way_cuts
        ]
        return [*self.severed, *cut]


CANDIDATE_ROLES = {Role.CANDIDATE, Role.PRE_CANDIDATE}
ROLES_OF_A_TERM = {Role.LEADER, Role.CANDIDATE}


def summary_of(durable: Durable, role: Role, votes: frozenset[ServerId], commit_index: int) -> Text:
    """Return a one-line summary of a running server."""
    return clauses(
        say("{} of term {}" if role in ROLES_OF_A_TERM else "{} in term {}", role, durable.current_term),
        say("votes of {}", format_servers(votes)) if role in CANDIDATE_ROLES else None,
        vote_of(durable) if role is Role.FOLLOWER else None,
        say("log {}", format_log(durable.log)),
        say("commit {}", commit_index),
    )


def vote_of(durable: Durable) -> Text | None:
    """Format votedFor, or return None if the server has not voted in its term."""
    return say("voted for {}", durable.voted_for) if durable.voted_for else None


def _with_memory(text: str, server: Server) -> str:
    """Append the value that a mutant keeps for a server, if there is one."""
    if server.memory is None:
        return text
    return clauses(text, say("memory {}", format_value(server.memory)))


def _volatile_fields(volatile: Volatile) -> Fields:
    """Return the volatile fields that are relevant to the server's role."""
    fields: list[tuple[str, Any]] = [("commit index", volatile.commit_index)]
    if volatile.votes_granted or volatile.role in CANDIDATE_ROLES:
        fields.append(("votes", format_servers(volatile.votes_granted)))
    if volatile.votes_refused:
        fields.append(("refused by", format_servers(volatile.votes_refused)))
    if volatile.leader is not None:
        fields.append(("follows", volatile.leader))
    peers = sorted(volatile.progress, key=lambda progress: progress.peer)
    fields += [
        (
            say("progress of {}", progress.peer),
            say("next {}, match {}", progress.next_index, progress.match_index),
        )
        for progress in peers
    ]
    return fields


def _counts(environment: Environment) -> Fields:
    """Return the nonzero request and fault counters."""
    names = ("requests", "crashes", "losses", "duplicates", "cuts", "changes")
    return [(name, count) for name in names if (count := getattr(environment, name))]


def _format_cut_links(environment: Environment) -> str:
    links = sorted(listed(sorted(link)) for link in environment.two_way_cuts)
    directions = [say("from {} to {}", *ends) for ends in environment.one_way_cuts]
    return joined("; ", [*links, *directions]) or "nothing"


def _summarize_environment(environment: Environment) -> str:
    counts = joined(", ", (say(f"{name} {{}}", count) for name, count in _counts(environment)))
    cut = [say("cut: {}", _format_cut_links(environment))] if environment.cut_links else []
    return joined("; ", [counts, *cut] if counts else cut) or "nothing yet"


RAFT_DESCRIPTION = RaftDescription()
