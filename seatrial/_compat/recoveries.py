"""`Recovery.run` for a recovery that is now a `Procedure`. It takes a state, and checks no property."""

from collections.abc import Callable, Collection
from random import Random
from typing import Any

from seatrial.core.recovery import Attempt, OutOfStepsError, Stall
from seatrial.core.system import Action, GlobalState, System


class _UncheckedScript:
    """The part of `Script` that Raft's recovery uses."""

    def __init__(self, system: System, state: GlobalState, max_steps: int) -> None:
        self.system = system
        self.actions: list[Action] = []
        self._states = [system.global_state(state.locals, state.messages)]
        self._max_steps = max_steps
        self.rewind(0)

    def rewind(self, length: int) -> None:
        del self.actions[length:]
        del self._states[length + 1 :]
        self.length = length
        self.locals = self._states[-1].locals
        self.in_flight = self._states[-1].messages

    def local(self, process: Any) -> Any:
        return self.locals[self.system.processes.index(process)]

    def candidates(self, *kinds: str) -> list[Action]:
        return [action for action in self.system.candidates(self._states[-1]) if action.kind in kinds]

    def with_event(self, event: Any) -> list[Action]:
        static = (action for kind in self.system.kinds for action in kind.static)
        return [action for action in static if any(own == event for _, own in action.parts)]

    def try_take(self, action: Action) -> bool:
        result = self.system.step(self._states[-1], action)
        if result is None:
            return False
        if self.length >= self._max_steps:
            raise OutOfStepsError
        self.actions.append(action)
        self._states.append(result[0])
        self.rewind(self.length + 1)
        return True


def from_a_state(
    recover: Callable[[Attempt], Stall | None], system: System, goals: Collection[str]
) -> Callable[[GlobalState, Random, int], Stall | None]:
    """Return a recovery in the form of `Recovery.run`."""

    def run(state: GlobalState, random: Random, max_steps: int) -> Stall | None:
        script: Any = _UncheckedScript(system, state, max_steps)
        return recover(Attempt(script, random, goals))

    return run
