"""Execute runs: sequences of actions from the initial state.

With a quotient, a search visits one representative of each class of equivalent states. Corresponding actions
have the same index among the candidates of equivalent states, so a run between representatives can be lifted
to a concrete run by index.
"""

from collections.abc import Callable, Iterable, Sequence
from itertools import islice

from seatrial.core.system import Action, GlobalState, System

IN_FLIGHT = "in-flight"


def states_of(system: System, run: Iterable[Action]) -> list[GlobalState]:
    """Return the initial state and the state after each action. Every action must be enabled."""
    states = [system.initial()]
    for action in run:
        states.append(_successor(system, states[-1], action))
    return states


def usage(system: System, states: Sequence[GlobalState]) -> dict[str, int]:
    """Return, by parameter name, the smallest value of each bound that none of `states` would exceed.

    This includes ``in-flight``, the largest number of messages in one of the states.
    """
    local_states = {local for state in states for local in state.locals}
    used = {IN_FLIGHT: max(len(state.messages) for state in states)}
    for bound in system.bounds:
        name = bound.name.replace("_", "-")
        used[name] = max([used.get(name, 0), *map(bound.measured, local_states)])
    return used


def index_of(system: System, state: GlobalState, action: Action) -> int:
    """Return the index of an action among the candidates of a state."""
    return next(index for index, candidate in enumerate(system.candidates(state)) if candidate == action)


def take(system: System, state: GlobalState, index: int) -> tuple[Action, GlobalState]:
    """Execute the candidate at `index`, which must be enabled. Return it and the successor state."""
    action = next(islice(system.candidates(state), index, None))
    return action, _successor(system, state, action)


def _successor(system: System, state: GlobalState, action: Action) -> GlobalState:
    result = system.step(state, action)
    assert result is not None, f"not enabled: {action}"
    return result[0]


def normalizer(system: System) -> Callable[[GlobalState], GlobalState]:
    """Return the function that maps a state to its representative; the identity without a quotient."""
    return system.quotient.normalize if system.quotient is not None else lambda state: state


def lifted(system: System, actions: Iterable[Action]) -> tuple[Action, ...]:
    """Convert a run between representative states to a concrete run from the initial state."""
    if system.quotient is None:
        return tuple(actions)
    state, run = system.initial(), []
    for abstract_action in actions:
        action, state = take(
            system, state, index_of(system, system.quotient.normalize(state), abstract_action)
        )
        run.append(action)
    return tuple(run)
