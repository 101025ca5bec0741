"""Update the value that a mutant keeps for each server. See `SeesServer.memory_after_step`."""

from collections.abc import Hashable
from typing import Any

from seatrial.core.encoding import arguments_of, encode
from seatrial.core.errors import WrongUsage
from seatrial.core.process import replace
from seatrial.model.raft._server_view import ServerView
from seatrial.model.raft.rules import Rules
from seatrial.model.raft.state import Role
from seatrial.model.raft.variants.sees_server import SeesServer, with_view

MAX_VALUES = 20
"""A memory counts as endless if repeating one step gives it more values than this."""


def has_memory(protocol: type) -> bool:
    """Return whether a protocol keeps a value of its own."""
    return issubclass(protocol, SeesServer) and protocol.memory_after_step is not SeesServer.memory_after_step


def next_memory(rules: SeesServer, after: ServerView) -> Hashable:
    """Return the memory after a step. Raises WrongUsage if no state can hold it, or it grows without end."""
    before = rules.server
    rules = rules.with_active_configuration(before.log, before.commit_index)
    memory = rules.memory_after_step(after)
    if memory != before.memory:
        _check_storable(rules, memory)
        if _progress(before) == _progress(after):
            _check_finite(rules, after, memory)
    return memory


def _check_storable(rules: SeesServer, memory: Hashable) -> None:
    try:
        encode(frozenset([memory]))  # it must be hashable too
    except TypeError:
        raise WrongUsage(
            f"memory_after_step of {type(rules).__name__} returned {memory!r:.100}, which cannot be part of "
            "a state; return None, a number, a string, or a tuple, frozenset or frozen record of those"
        ) from None


def _progress(server: ServerView) -> tuple[object, ...]:
    """Return the parts of a server that the bounds of a search let change only a finite number of times."""
    return (
        (server.current_term, server.voted_for, server.log),
        (server.commit_index, server.snapshot_index, server.synced_index, server.applied_index),
        (server.role == "down", server.role is Role.LEADER),
        server.votes if server.role is Role.CANDIDATE else None,
        {(progress.peer, progress.match_index) for progress in server.progress},
    )


def _check_finite(rules: SeesServer, after: ServerView, memory: Hashable) -> None:
    """Repeat a step that no bound limits, until the memory has a value for the second time.

    Waiting for a search to meet that many values would take too long, since each multiplies its states.
    """
    values = [rules.server.memory]
    while memory not in values:
        values.append(memory)
        if len(values) > MAX_VALUES + 1:  # the first is from before the step
            raise WrongUsage(
                f"the memory of {type(rules).__name__} grows without end, so no search could finish: a step "
                f"that {after.id} can repeat takes it through {', '.join(map(repr, values[:4])):.200} and "
                f"more than {MAX_VALUES} values in all; limit it in memory_after_step, as in min(count, 3)"
            )
        repeated = replace(rules, view_=replace(rules.server, memory_=memory))
        memory = repeated.memory_after_step(replace(after, memory_=memory))


def with_memory_of(correct: type[Rules], mutant: type | None) -> type[Rules]:
    """Return the rules `correct`, extended to keep the memory of `mutant`, if it has one.

    The steps that prepare an initial state need them. A server would otherwise begin a search with a term
    and a log of which its memory knows nothing.
    """
    if mutant is None or not has_memory(mutant):
        return correct

    def memory_after_step(rules: Any, after: ServerView) -> Any:
        fields = {argument: getattr(rules, name) for argument, name in arguments_of(correct)}
        return mutant(**fields).memory_after_step(after)

    members = {"__slots__": (), "memory_after_step": memory_after_step}
    return type(mutant.__name__, (with_view(correct),), members)
