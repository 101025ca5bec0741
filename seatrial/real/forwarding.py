"""Forwarded and retried reads: the part of the etcd server that surrounds the library's ReadIndex.

A client can ask any server. Until that server has a read index, it may time out and ask the library again,
with the same request context or, as etcd has done since etcd#21399, with a fresh one.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from attrs import asdict, evolve, frozen

from seatrial.core.faults import ENVIRONMENT, Spend, budget
from seatrial.core.parameter import Parameter
from seatrial.core.process import Event, Local, Message, Outcome, ProcessId
from seatrial.core.system import Action, ActionKind, System
from seatrial.model.raft.state import ServerId
from seatrial.real.group import FIRST_LEADER
from seatrial.real.operations import Attempt, Read, Requests, observe_commit
from seatrial.real.server import RealServer
from seatrial.scenarios.raft.display.clients import ServiceDescription
from seatrial.scenarios.raft.display.description import RaftDescription
from seatrial.support.text import say

FORWARDING = (
    Parameter("retries", "reads that a server requests again after a timeout", 1),
    Parameter("fresh-contexts", "1 gives a retry a new request context, 0 repeats the old one", 0, maximum=1),
    Parameter("paused", "1 hides later terms from n1, and stops all heartbeat timers", 0, maximum=1),
)


@frozen(cache_hash=True)
class ReadingServer(RealServer):
    """A real node, with the latest attempt of each read for which its clients are waiting."""

    waiting_: tuple[Attempt, ...] = ()


@frozen(cache_hash=True)
class RetriedRequests(Requests):
    """The environment process's state, with a counter for retries."""

    retries: int = 0


@frozen(cache_hash=True)
class RetryRead:
    """A server has waited too long for the index of a read."""

    number: int


class ReadDescription(RaftDescription):
    """Describes servers as in basic Raft, and messages as in the model of reads."""

    def message(self, message: Message) -> str | None:
        return ServiceDescription().message(message)


def with_forwarding(system: System, parameters: Mapping[str, int]) -> System:
    """Return a system of real nodes in which clients read through any server, which may retry the read."""

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if process == ENVIRONMENT or (isinstance(event, Read) and event.at != process):
            return system.react(process, local, event)
        waiting = {attempt.number: attempt for attempt in local.waiting_}
        if isinstance(event, Read):
            read = observe_commit(local, event)
            event = waiting[read.number] = Attempt(read.number, read.committed)
        elif isinstance(event, RetryRead):
            if (last := waiting.get(event.number)) is None:
                return None
            event = waiting[last.number] = evolve(last, serial=last.serial + parameters["fresh-contexts"])
        outcome = system.react(process, local, event)
        if outcome is None:
            return None
        # A read that is forwarded again still names its first sender.
        sends = (evolve(message, source=process) for message in outcome.sends)
        arriving = (message for message in sends if not (parameters["paused"] and _deposes(message)))
        return Outcome(_with_waiting(outcome.local, waiting), tuple(arriving))

    *servers, _ = system.initial_locals
    retries = _retries([server.id for server in servers], parameters["reads"])
    kinds = [kind for kind in system.kinds if not (parameters["paused"] and kind.name == "heartbeat")]
    if parameters["retries"]:
        kinds.append(ActionKind("retry", "a server requests a read index again", retries))
    return evolve(
        system,
        react=react,
        initial_locals=(*(_with_waiting(server, {}) for server in servers), RetriedRequests()),
        kinds=tuple(kinds),
        bounds=(*system.bounds, budget("retries", parameters["retries"])),
    )


def _with_waiting(server: RealServer, waiting: Mapping[int, Attempt]) -> ReadingServer:
    """Return the server with the reads in `waiting` that it has not yet answered.

    An answer to a read that is not waiting is dropped, so each is answered at most once. A crash ends all
    reads.
    """
    answered = {read.number: read for read in reversed(server.answered) if read.number in waiting}
    remaining = tuple(attempt for number, attempt in waiting.items() if number not in answered)
    changes = {"answered": tuple(answered.values()), "waiting_": remaining if server.volatile else ()}
    fields: dict[str, Any] = asdict(server, recurse=False) | changes
    return ReadingServer(**fields)


def _deposes(message: Message) -> bool:
    return message.destination == FIRST_LEADER and getattr(message.payload, "term", 0) > 1


def _retries(servers: Sequence[ServerId], reads: int) -> tuple[Action, ...]:
    return tuple(
        Action(
            "retry",
            ((server, RetryRead(number)), (ENVIRONMENT, Spend("retries"))),
            description=say("{} times out waiting for read {}, and requests it again", server, number),
        )
        for number in range(1, reads + 1)
        for server in servers
    )
