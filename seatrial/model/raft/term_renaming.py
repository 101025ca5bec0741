"""Normalize terms, so that a cluster with unbounded elections has a finite state space.

Every election increments a term, so repeated elections never revisit a state and a liveness check would find
no cycle. However, the rules only compare terms and increment the current one. Two states are therefore
equivalent under any renaming of terms that preserves their order, term 0 and the successors of current terms.

Terms below the lowest current term, which no server can enter again, are renumbered 1, 2, … The others are
shifted down by a common offset. History variables are cleared, so properties must not read them, and may only
compare terms.
"""

from collections.abc import Mapping
from functools import cache
from typing import Any

import attrs

from seatrial.core.network import order_of
from seatrial.core.process import replace
from seatrial.core.system import GlobalState, Quotient
from seatrial.model.raft.state import History, Server
from seatrial.support.text import say

TERM_FIELDS = frozenset({"term", "current_term", "last_log_term", "prev_log_term", "hint_term"})
"""Names of the fields that hold a term, in any class."""


def normalize(state: GlobalState) -> GlobalState:
    """Return the representative of all states that differ from this one only by a renaming of terms."""
    local_states = tuple(
        replace(local, history=History()) if isinstance(local, Server) else local for local in state.locals
    )
    if not all(isinstance(getattr(local, "memory", None), bool | str | None) for local in local_states):
        return GlobalState(local_states, state.messages)  # any number in a memory may be a term
    renaming = _renaming(GlobalState(local_states, state.messages))
    if all(old == new for old, new in renaming.items()):
        return GlobalState(local_states, state.messages)
    messages = tuple(_rename_terms(message, renaming) for message in state.messages)
    return GlobalState(
        tuple(_rename_terms(local, renaming) for local in local_states), tuple(sorted(messages, key=order_of))
    )


def describe_difference(before: GlobalState, after: GlobalState) -> str:
    """Describe the term offset between two equivalent states. Replay compares this text exactly."""
    return say("every current term + {}", _lowest_term(after) - _lowest_term(before))


ENDLESS_TERMS = Quotient(normalize, describe_difference)


def _lowest_term(state: GlobalState) -> int:
    return min(local.durable.current_term for local in state.locals if isinstance(local, Server))


def _renaming(state: GlobalState) -> Mapping[int, int]:
    lowest = _lowest_term(state)
    terms = frozenset[int]().union(*map(_terms_in, (*state.locals, *state.messages)))
    past = {term: number for number, term in enumerate(sorted(terms - {0}), start=1) if term < lowest}
    # Term 0 never has a leader, so no other term may map to it.
    shift = lowest - len(past) - 1 if lowest else 0
    return {0: 0} | past | {term: term - shift for term in terms if term >= max(lowest, 1)}


@cache
def _terms_in(value: Any) -> frozenset[int]:
    """Return the terms in an immutable value. Memoized because many states share each value."""
    if attrs.has(type(value)):
        fields = [(field.name, getattr(value, field.name)) for field in attrs.fields(type(value))]
        own = frozenset(child for name, child in fields if name in TERM_FIELDS)
        return own.union(*(_terms_in(child) for name, child in fields if name not in TERM_FIELDS))
    if isinstance(value, tuple | frozenset):
        return frozenset[int]().union(*map(_terms_in, value))
    return frozenset()


def _rename_terms(value: Any, renaming: Mapping[int, int]) -> Any:
    if attrs.has(type(value)):
        fields = {
            field.name: renaming[child] if field.name in TERM_FIELDS else _rename_terms(child, renaming)
            for field in attrs.fields(type(value))
            for child in [getattr(value, field.name)]
        }
        return type(value)(**fields)
    if isinstance(value, tuple):
        return tuple(_rename_terms(child, renaming) for child in value)
    if isinstance(value, frozenset):
        return frozenset(_rename_terms(child, renaming) for child in value)
    return value
