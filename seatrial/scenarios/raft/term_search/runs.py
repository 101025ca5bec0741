"""Turn a path of the term-by-term search into a run of the plain model, within its fault budgets.

A finding of the search may be spurious, so only a violation in a real run is reported. But a path records
only the visible changes, such as "n1 becomes a candidate in term 1" and "n2 stores an entry". Each change
becomes a `Waypoint`, and `guided_run` fills in silent steps at random until the next one can be reached. An
attempt may fail, so the checker makes several.

In the search, a message stays in flight forever. An attempt imitates that: it keeps a message until it has an
effect, has it sent again, or turns an earlier delivery into a duplicate. Every step is taken by the plain
model, so the result is always a valid run.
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
"""The usual limit on the rounds of silent steps before a waypoint.

A leader needs up to three rounds to go back one index in a follower's log.
"""

UNNEEDED_KINDS = frozenset({"lose", "cut", "heal", "duplicate"})
"""The action kinds that an attempt does not pick from.

It loses a message by never delivering it, and duplicates one only once that is needed again.
"""

DISRUPTIVE_KINDS = frozenset({"crash", "time-out", "quorum"})
"""The action kinds that can end a server's role in a silent step. They are taken only on purpose."""


class Waypoint(NamedTuple):
    """An intermediate target of a guided run: `server` must change its visible part to `part`."""

    server: ServerId
    part: Visible
    allows_steps_before: bool
    """Whether optional silent steps may come first.

    It is False for all but the first candidate of a term, which must time out before they learn of that term.
    """


def guided_run(
    system: System, waypoints: Sequence[Waypoint], visible: Callable[[Server], Visible], random: RandomSource
) -> list[Action]:
    """Return the actions of a random run that reaches the waypoints in order, as far as it can.

    After the last waypoint that it reaches, the run goes on for a while, to let a violation show.
    """
    run = _GuidedRun(system, waypoints, visible, random)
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


class _GuidedRun:
    """One attempt to follow a list of waypoints on the plain model. `actions` has the steps so far."""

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
        """Take steps until the next waypoint is reached. Return False if the attempts run out first."""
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
            if (
                self._round()
                or self._duplicate({server}, part)
                or self._end_delays()
                or self._prepare_election()
            ):
                continue
            # The run is stuck, so try a random way out.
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
        """Let a server take one silent action of these kinds, such as a crash. Return whether it could."""
        actions = (action for action in self._candidates({server}) if action.kind in kinds)
        return any(self._try(action, _is_unchanged) for action in actions)

    def finish(self) -> None:
        """Extend the run past its waypoints, to expose a violation that needs a few more steps.

        Deliver the delayed messages, try a duplicate and a crash, and then try each enabled action once. The
        violating step may be one that the search could not follow.
        """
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
        """Take one step that clears the way for the next waypoint's term. Return whether there was one.

        With CheckQuorum, a leader of an older term steps down. With PreVote, the server asks for pre-votes.
        """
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
        """Turn an earlier delivery into a duplication, so that its message is in flight again.

        The message is picked at random among those that would now change one of `receivers`. With a `goal`,
        it must give the receiver that visible part. Return whether the run was rewritten.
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

    def _end_delays(self) -> bool:
        """Release each randomly delayed message with probability one half. Return whether any was delayed."""
        delayed = [action for action, is_delayed in self._is_delayed.items() if is_delayed]
        for action in delayed:
            self._is_delayed[action] = self._random.choice((False, True))
        return bool(delayed)

    def _release(self, actions: Sequence[Action]) -> None:
        """Exempt `actions` from all delays, and allow every silent step that was taken to be taken again."""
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
        """Take an action if it is silent, useful and not delayed. Return whether it was taken."""
        if action.kind in DISRUPTIVE_KINDS or action.kind == "request":
            return False
        before = self._local(action)
        outcome = self._outcome(action)
        if outcome is None or self._delays(action, before, outcome.local):
            return False
        if isinstance(outcome.local, Server) and _becomes_candidate(before, outcome.local):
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
        """Return whether to hold back a delivery that would change its receiver from `before` to `after`.

        Some are held back at random. So are refused votes, and messages that make a server step down in a
        term that it must win.
        """
        if action.message is None or action in self._released or not isinstance(after, Server):
            return False
        parts = (waypoint.part for waypoint in self._ahead if waypoint.server == before.id)
        will_lead = any(part.elections and part.term == after.durable.current_term for part in parts)
        steps_down = before.running().role is not Role.FOLLOWER and after.running().role is Role.FOLLOWER
        is_refused = after.running().votes_refused > before.running().votes_refused
        is_unlucky = self._is_delayed.setdefault(action, self._random.random() < self._delay_rate)
        return is_unlucky or is_refused or (steps_down and will_lead)

    def _is_silent(self, before: Visible, after: Visible) -> bool:
        """Return whether a delivery that changes the visible part from `before` to `after` counts as silent.

        Merely adopting a newer term does, because in the search the server has already adopted it. That is
        not allowed while another candidate has yet to time out into the term.
        """
        if after.term <= before.term:
            return after == before
        awaits_candidate = any(
            not waypoint.allows_steps_before and waypoint.part.term == after.term for waypoint in self._ahead
        )
        return not awaits_candidate and after == Visible(after.term, before.log, 0, None)

    def _try(self, action: Action, is_wanted: Callable[[Visible, Visible], bool]) -> bool:
        """Take an action if `is_wanted` accepts its server's visible parts before and after it.

        An action in which the server's code fails is always wanted. Return whether the action was taken.
        """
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


def _becomes_candidate(before: Server, after: Server) -> bool:
    """Return whether a step makes a server a candidate in a new term, as the deciding pre-vote does.

    If votes are not visible, such a step would otherwise be mistaken for adopting the term.
    """
    return after.durable.current_term > before.durable.current_term and after.durable.voted_for == after.id


def _is_unchanged(before: Visible, after: Visible) -> bool:
    return after == before
