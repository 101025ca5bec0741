"""Follow a path of the term-by-term search on the plain model, within its fault budgets.

A path has only the visible changes. Each attempt fills in silent steps at random, and delays other messages.
"""

from collections.abc import Callable, Collection, Sequence
from typing import NamedTuple

from seatrial.core.reduction import RandomSource
from seatrial.core.system import Action, System
from seatrial.model.raft.messages import RequestVoteResponse
from seatrial.model.raft.state import Server, ServerId
from seatrial.properties.raft.term_search.nodes import Visible

MAX_ROUNDS = 12
"""The rounds of silent steps on the way to one waypoint. A leader needs up to three to go back one index."""

UNNEEDED_KINDS = frozenset({"lose", "cut", "heal", "duplicate"})
"""A message is lost by never delivering it, and duplicated only once it is needed again."""


class Waypoint(NamedTuple):
    """The next visible part of a server."""

    server: ServerId
    part: Visible
    allows_steps_before: bool
    """False for all but the first candidate of a term, since they must not learn of it."""


def guided_run(
    system: System, waypoints: Sequence[Waypoint], visible: Callable[[Server], Visible], random: RandomSource
) -> list[Action]:
    """Return a run that passes as many of the waypoints as it can, in order."""
    run = _Run(system, visible, random)
    eagerness = random.choice((0, 0.5, 1, 1))
    crash_at = random.randrange(2 * len(waypoints) + 1)
    for index, waypoint in enumerate(waypoints):
        if waypoint.allows_steps_before and random.random() < eagerness:
            run.take_silent_steps()
        if not run.reach(waypoint):
            break
        if index == crash_at:
            run.crash(random.choice(waypoints).server)
    run.finish()
    return run.actions


class _Run:
    def __init__(self, system: System, visible: Callable[[Server], Visible], random: RandomSource) -> None:
        self._system = system
        self._visible = visible
        self._random = random
        self._state = system.initial()
        self._delay_rate = random.choice((0, 0.1, 0.3, 0.5))
        self._delays_refusals = random.choice((False, True))  # they may end a candidacy
        self._is_delayed: dict[Action, bool] = {}
        self._taken: set[tuple[Server, Action]] = set()
        self.actions: list[Action] = []

    def reach(self, waypoint: Waypoint) -> bool:
        """Take silent steps until a step to the waypoint is possible, and take that."""
        for attempt in range(3 * MAX_ROUNDS):
            own = [action for action in self._candidates() if action.parts[-1][0] == waypoint.server]
            own.sort(key=lambda action: action.kind == "crash")
            if any(self._try(action, lambda _, after: after == waypoint.part) for action in own):
                return True

            def catches_up(before: Visible, after: Visible) -> bool:
                return before.term < after.term < waypoint.part.term and before.log == after.log

            if any(self._try(action, catches_up) for action in own) or any(map(self._try_silently, own)):
                continue
            if self._round() or self._duplicate({waypoint.server}, waypoint.part):
                continue
            remedy = self._random.choice(("release", "release", "duplicate", "crash"))
            if remedy == "duplicate":
                self._duplicate({waypoint.server})
            elif remedy == "crash":
                self.crash(waypoint.server)
            else:
                self._release(own if attempt < MAX_ROUNDS else self._candidates())
        return False

    def take_silent_steps(self) -> None:
        for _ in range(MAX_ROUNDS):
            if not self._round():
                return

    def crash(self, server: ServerId) -> None:
        for action in self._candidates():
            if action.kind == "crash" and action.parts[-1][0] == server:
                self._try(action, _is_silent)

    def finish(self) -> None:
        """Deliver the delayed messages. The last step may also be one that the search could not follow."""
        self.take_silent_steps()
        self._release(self._candidates())
        self._delay_rate = 0
        self._duplicate(self._system.processes)
        self.take_silent_steps()
        for action in self._candidates():
            self._try(action, lambda *_: True)

    def _duplicate(self, receivers: Collection[str], goal: Visible | None = None) -> bool:
        """Rewrite an earlier delivery so that its message stays, if it would change its receiver now.

        With a `goal`, it must lead the receiver there. Return whether a delivery was rewritten.
        """
        duplicate = next((kind.for_message for kind in self._system.kinds if kind.name == "duplicate"), None)
        if duplicate is None:
            return False
        options = []
        for index, action in enumerate(self.actions):
            process, event = action.parts[-1]
            if action.kind == "deliver" and process in receivers:
                reaction = self._system.reaction(process, self._local(action), event)
                if not action.message or not reaction or reaction[0].local == self._local(action):
                    continue
                after = reaction[0].local
                if goal is None or (isinstance(after, Server) and self._visible(after) == goal):
                    options.append((index, duplicate(action.message) or action))
        if not options:
            return False
        index, replacement = self._random.choice(options)
        actions = self.actions.copy()
        actions[index] = replacement
        state = self._system.initial()
        for action in actions:
            result = self._system.step(state, action)
            if result is None or result[1]:
                return False
            state = result[0]
        self._state = state
        self.actions = actions
        return True

    def _release(self, actions: Sequence[Action]) -> None:
        """Stop delaying some deliveries, and allow steps to be repeated."""
        self._is_delayed.update(dict.fromkeys(actions, False))
        self._taken.clear()

    def _round(self) -> bool:
        """Try each silent step once, and return whether any was taken."""
        return sum(map(self._try_silently, self._candidates())) > 0

    def _candidates(self) -> list[Action]:
        actions = [item for item in self._system.candidates(self._state) if item.kind not in UNNEEDED_KINDS]
        self._random.shuffle(actions)
        return actions

    def _try_silently(self, action: Action) -> bool:
        chance = self._random.random()
        is_skipped = action.kind == "crash"
        if action.kind == "deliver":
            assert action.message is not None
            payload = action.message.payload
            is_refusal = isinstance(payload, RequestVoteResponse) and not payload.vote_granted
            is_delayed = chance < self._delay_rate or (is_refusal and self._delays_refusals)
            is_skipped = self._is_delayed.setdefault(action, is_delayed)
        situation = (self._local(action), action)
        if is_skipped or situation in self._taken:
            return False
        is_taken = self._try(action, _is_silent if action.message else lambda before, after: before == after)
        if is_taken:
            self._taken.add(situation)
        return is_taken

    def _try(self, action: Action, is_wanted: Callable[[Visible, Visible], bool]) -> bool:
        """Take an action if its effect is wanted, or if it makes the server fail."""
        process, event = action.parts[-1]
        before = self._local(action)
        reaction = self._system.reaction(process, before, event)
        if reaction is None:
            return False
        after = reaction[0].local
        if isinstance(after, Server) and not is_wanted(self._visible(before), self._visible(after)):
            return False
        result = self._system.step(self._state, action)
        if result is None or result[1]:
            return False
        self._state = result[0]
        self.actions.append(action)
        return True

    def _local(self, action: Action) -> Server:
        server: Server = self._state.locals[self._system.processes.index(action.parts[-1][0])]
        return server


def _is_silent(before: Visible, after: Visible) -> bool:
    """In the search, a server has already adopted the term that it learns of here."""
    return after == before or (after.term > before.term and after == Visible(after.term, before.log, 0, None))
