"""Follow a path of the term-by-term search on the plain model, within its fault budgets.

A path has only the visible changes. Each attempt fills in silent steps at random. In the search, a message
stays in flight, so an attempt keeps each one until it has an effect, and may have it sent again.
"""

from collections.abc import Callable, Collection, Sequence
from functools import cache
from typing import NamedTuple

from seatrial.core.process import Outcome
from seatrial.core.reduction import RandomSource
from seatrial.core.system import Action, System
from seatrial.model.raft.state import Role, Server, ServerId
from seatrial.scenarios.raft.term_search.nodes import Visible

MAX_ROUNDS = 12
"""The rounds of silent steps on the way to one waypoint. A leader needs up to three to go back one index."""

UNNEEDED_KINDS = frozenset({"lose", "cut", "heal", "duplicate"})
"""A message is lost by never delivering it, and duplicated only once it is needed again."""

DISRUPTIVE_KINDS = frozenset({"crash", "time-out", "quorum"})
"""These may end a server's role in a silent step, so they are taken only on purpose."""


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
    run = _Run(system, waypoints, visible, random)
    eagerness = random.choice((0, 0.5, 1))
    term = 0
    for waypoint in waypoints:
        begins_term = waypoint.part.term > term
        term = waypoint.part.term
        if waypoint.allows_steps_before and random.random() < (0.9 if begins_term else eagerness):
            run.take_silent_steps()
        if not run.reach_next():
            break
    run.finish()
    return run.actions


class _Run:
    def __init__(
        self,
        system: System,
        waypoints: Sequence[Waypoint],
        visible: Callable[[Server], Visible],
        random: RandomSource,
    ) -> None:
        self._system = system
        self._ahead = list(waypoints)
        self._visible = cache(visible)
        self._random = random
        self._state = system.initial()
        self._static = cache(self._list_static)
        self._for_message = {kind.name: cache(kind.for_message) for kind in system.kinds if kind.for_message}
        self._delay_rate = random.choice((0, 0, 0, 0.1, 0.3))
        self._sends_again = random.choice((False, True))
        self._is_delayed: dict[Action, bool] = {}
        self._released: set[Action] = set()
        self._taken: set[tuple[Server, Action]] = set()
        self.actions: list[Action] = []

    def reach_next(self) -> bool:
        """Take silent steps until a step to the next waypoint is possible, and take that."""
        server, part, _ = self._ahead[0]
        for attempt in range(3 * MAX_ROUNDS):
            own = sorted(self._candidates({server}), key=lambda action: action.kind == "crash")
            if any(self._try(action, lambda _, after: after == part) for action in own):
                del self._ahead[0]
                return True

            def catches_up(before: Visible, after: Visible) -> bool:
                return before.term < after.term < part.term and before.log == after.log

            if any(self._try(action, catches_up) for action in own) or any(map(self._try_silently, own)):
                continue
            if self._round() or self._duplicate({server}, part) or self._hurry() or self._prepare_election():
                continue
            remedy = self._random.choice(("release", "release", "duplicate", "disrupt"))
            if remedy == "duplicate":
                self._duplicate({server})
            elif remedy == "disrupt":
                self._disrupt(server, DISRUPTIVE_KINDS)
            else:
                self._release(own if attempt < MAX_ROUNDS else self._candidates())
        return False

    def take_silent_steps(self) -> None:
        for _ in range(MAX_ROUNDS):
            if not self._round():
                return

    def _disrupt(self, server: str, kinds: Collection[str]) -> bool:
        """Take one silent step of some kinds, and return whether there was one."""
        actions = (action for action in self._candidates({server}) if action.kind in kinds)
        return any(self._try(action, _is_unchanged) for action in actions)

    def finish(self) -> None:
        """Deliver the delayed messages. The last step may also be one that the search could not follow."""
        self._ahead.clear()
        self.take_silent_steps()
        self._release(self._candidates())
        self._delay_rate = 0
        self._duplicate(self._system.processes)
        self.take_silent_steps()
        self._disrupt(self._random.choice(self._system.processes), {"crash"})
        self.take_silent_steps()
        for action in sorted(self._candidates(), key=lambda action: action.kind != "deliver"):
            self._try(action, lambda *_: True)

    def _prepare_election(self) -> bool:
        """With CheckQuorum or PreVote, let the leaders of older terms step down, or ask for pre-votes."""
        server, part, _ = self._ahead[0]
        servers = (local for local in self._state.locals if isinstance(local, Server))
        behind = [local.id for local in servers if local.durable.current_term < part.term]
        if any(self._disrupt(other, {"quorum"}) for other in behind):
            return True
        has_asked = server in behind and self._disrupt(server, {"time-out"})
        if has_asked:
            self._release(self._candidates())
        return has_asked

    def _duplicate(self, receivers: Collection[str], goal: Visible | None = None) -> bool:
        """Rewrite an earlier delivery so that its message stays, if it would change its receiver now.

        With a `goal`, it must lead the receiver there. Return whether a delivery was rewritten.
        """
        duplicate = self._for_message.get("duplicate")
        if duplicate is None:
            return False
        options = []
        for index, action in enumerate(self.actions):
            if action.kind == "deliver" and action.message and action.message.destination in receivers:
                outcome = self._outcome(action)
                if outcome is None or outcome.local == self._local(action):
                    continue
                after = outcome.local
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

    def _hurry(self) -> bool:
        """End about half of the random delays, and return whether there were any."""
        delayed = [action for action, is_delayed in self._is_delayed.items() if is_delayed]
        for action in delayed:
            self._is_delayed[action] = self._random.choice((False, True))
        return bool(delayed)

    def _release(self, actions: Sequence[Action]) -> None:
        """Stop delaying some deliveries, and allow steps to be repeated."""
        self._released.update(actions)
        self._taken.clear()

    def _round(self) -> bool:
        """Try each silent step once, and return whether any was taken."""
        return sum(map(self._try_silently, self._candidates())) > 0

    def _candidates(self, servers: Collection[str] | None = None) -> list[Action]:
        """Return the deliveries and the enabled steps of some servers, or of all, in a random order."""
        servers = servers or self._system.processes
        actions = []
        for local in self._state.locals:
            if isinstance(local, Server) and local.id in servers:
                actions += self._static(local)
        messages = (message for message in self._state.messages if message.destination in servers)
        actions += filter(None, map(self._for_message["deliver"], messages))
        self._random.shuffle(actions)
        return actions

    def _list_static(self, server: Server) -> list[Action]:
        kinds = (kind for kind in self._system.kinds if kind.name not in UNNEEDED_KINDS)
        own = (action for kind in kinds for action in kind.static if action.parts[-1][0] == server.id)
        return [action for action in own if self._system.reaction(server.id, server, action.parts[-1][1])]

    def _try_silently(self, action: Action) -> bool:
        if action.kind in DISRUPTIVE_KINDS or action.kind == "request":
            return False
        before = self._local(action)
        outcome = self._outcome(action)
        if outcome is None or self._delays(action, before, outcome.local):
            return False
        if isinstance(outcome.local, Server) and _stands(before, outcome.local):
            return False
        if outcome.local == before:
            is_news = any(message not in self._state.messages for message in outcome.sends)
            frees_capacity = action.message is not None and self._system.network.capacity is not None
            if not is_news and not frees_capacity:
                return False
        may_repeat = self._sends_again and outcome.local == before
        if (before, action) in self._taken and not may_repeat:
            return False
        is_taken = self._try(action, self._is_silent if action.message else _is_unchanged)
        if is_taken:
            self._taken.add((before, action))
        return is_taken

    def _delays(self, action: Action, before: Server, after: object) -> bool:
        """Delay some messages at random, and those that may cost a server an election."""
        if action.message is None or action in self._released or not isinstance(after, Server):
            return False
        parts = (waypoint.part for waypoint in self._ahead if waypoint.server == before.id)
        will_lead = any(part.elections and part.term == after.durable.current_term for part in parts)
        steps_down = before.running().role is not Role.FOLLOWER and after.running().role is Role.FOLLOWER
        is_refused = after.running().votes_refused > before.running().votes_refused
        is_unlucky = self._is_delayed.setdefault(action, self._random.random() < self._delay_rate)
        return is_unlucky or is_refused or (steps_down and will_lead)

    def _is_silent(self, before: Visible, after: Visible) -> bool:
        """In the search, a server has already adopted the term that it learns of here."""
        if after.term <= before.term:
            return after == before
        awaits_candidate = any(
            not waypoint.allows_steps_before and waypoint.part.term == after.term for waypoint in self._ahead
        )
        return not awaits_candidate and after == Visible(after.term, before.log, 0, None)

    def _try(self, action: Action, is_wanted: Callable[[Visible, Visible], bool]) -> bool:
        """Take an action if its effect is wanted, or if it makes the server fail."""
        outcome = self._outcome(action)
        if outcome is None:
            return False
        before = self._local(action)
        after = outcome.local
        if isinstance(after, Server) and not is_wanted(self._visible(before), self._visible(after)):
            return False
        result = self._system.step(self._state, action)
        if result is None or result[1] or result[0] == self._state:
            return False
        self._state = result[0]
        self.actions.append(action)
        return True

    def _outcome(self, action: Action) -> Outcome | None:
        process, event = action.parts[-1]
        reaction = self._system.reaction(process, self._local(action), event)
        return None if reaction is None else reaction[0]

    def _local(self, action: Action) -> Server:
        server: Server = self._state.locals[self._system.processes.index(action.parts[-1][0])]
        return server


def _stands(before: Server, after: Server) -> bool:
    """Return whether pre-votes begin a term. Where votes are silent, that looks like adopting it."""
    return after.durable.current_term > before.durable.current_term and after.durable.voted_for == after.id


def _is_unchanged(before: Visible, after: Visible) -> bool:
    return after == before
