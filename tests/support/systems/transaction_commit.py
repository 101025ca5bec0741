"""Abstract transaction commit, as in Gray and Lamport (2004), module TCommit: no messages, no manager.

A resource manager reads the states of all the others atomically. Committing and aborting are therefore joint
actions, in which the other resource managers take part only as guards.
"""

from attrs import evolve, frozen
from systems.two_phase_commit import PROPERTIES, Resource, ResourceId

from seatrial.core.process import Event, Local, Outcome, ProcessId
from seatrial.core.system import Action, ActionKind, System

__all__ = ["PROPERTIES", "transaction_commit"]


@frozen(cache_hash=True)
class Become:
    """Move to `state`. Enabled only in the states in `before`."""

    state: str
    before: frozenset[str]


@frozen(cache_hash=True)
class Be:
    """A guard: enabled only in these states."""

    states: frozenset[str]


def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
    match event:
        case Become(state, before) if local.state in before:
            return Outcome(evolve(local, state=state))
        case Be(states) if local.state in states:
            return Outcome(local)
    return None


CHANGES = {
    "prepared": ({"working"}, {"working", "prepared", "committed", "aborted"}),
    "committed": ({"prepared"}, {"prepared", "committed"}),
    "aborted": ({"working", "prepared"}, {"working", "prepared", "aborted"}),
}
"""For each target state: the allowed source states, and the allowed states of the other managers."""


def transaction_commit(count: int) -> System:
    """Return a transaction among `count` resource managers."""
    resources = tuple(ResourceId(f"r{number}") for number in range(1, count + 1))

    def change(resource: ResourceId, state: str) -> Action:
        before, others = map(frozenset, CHANGES[state])
        rest = tuple((other, Be(others)) for other in resources if other != resource)
        parts = ((resource, Become(state, before)), *rest)
        return Action(state, parts, description=f"{resource} has {state}")

    return System(
        processes=resources,
        initial_locals=tuple(map(Resource, resources)),
        react=react,
        kinds=tuple(
            ActionKind(state, f"a resource manager has {state}", tuple(change(r, state) for r in resources))
            for state in CHANGES
        ),
        symmetries=(resources,),
    )
