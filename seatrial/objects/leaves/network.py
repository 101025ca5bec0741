"""Number the part of a global state that is not in fields: the messages in flight and the fault counters.

That part is a `NetworkState`. A row stores only its number.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

from seatrial.core import system as core
from seatrial.core.network import Messages
from seatrial.core.process import ANONYMOUS, Event, Local, Message, Passed, exceeded
from seatrial.core.system import Action, GlobalState
from seatrial.objects.steps.branches import handled_events
from seatrial.objects.steps.events import Dequeue, Drop, without_choices
from seatrial.objects.steps.links import dequeue, drop, enqueue, longest_queue
from seatrial.objects.system import System


class NetworkState(NamedTuple):
    """A global state without the fields of its processes.

    Attributes:
        messages: The messages in flight.
        links: For each process, its own queues of those messages, if the system records them.
        environment: The fault counters and the cut links, or None in a system without faults.
    """

    messages: Messages
    links: tuple[Any, ...]
    environment: Local


class Offer(NamedTuple):
    """An action that the messages in flight and the fault budgets allow. Its method may still be disabled.

    Attributes:
        action: The action.
        network_state: The number of the `NetworkState` after its delivery, loss or fault, but before the
            process's method sends anything.
        is_branch: Whether it is one of several actions that lose different copies of a message.
    """

    action: Action
    network_state: int
    is_branch: bool


class NetworkTable:
    """Gives each distinct `NetworkState` of a system a number, and computes how actions change them.

    Attributes:
        network_states: The network state with each number.
        exceeded: For each number, the names of the search bounds that it exceeds.
    """

    def __init__(self, compiled: core.System, system: System) -> None:
        self._compiled = compiled
        self._system = system
        self._positions = {name: index for index, name in enumerate(system.participants)}
        self._link_limit = system.limits.get("link") if system.records_messages else None
        self._numbers: dict[NetworkState, int] = {}
        self.network_states: list[NetworkState] = []
        self.exceeded: list[tuple[str, ...]] = []

    def of(self, state: GlobalState) -> int:
        """Return the number for the messages in flight and the fault counters of a global state."""
        count = len(self._positions)
        links = tuple(local.links_ for local in state.locals[:count])
        return self._number(NetworkState(state.messages, links, next(iter(state.locals[count:]), None)))

    def _number(self, network_state: NetworkState) -> int:
        number = self._numbers.setdefault(network_state, len(self.network_states))
        if number == len(self.network_states):
            names = self._compiled.network.exceeded(network_state.messages)
            if (
                self._link_limit is not None
                and max(map(longest_queue, network_state.links)) > self._link_limit
            ):
                names += ("link",)
            if network_state.environment is not None:
                names += exceeded(self._compiled.bounds, network_state.environment)
            self.network_states.append(network_state)
            self.exceeded.append(names)
        return number

    def step_of(self, action: Action) -> tuple[str, Event] | None:
        """Return the process whose method an action calls, and the event. Return None if it calls none."""
        for process, event in handled_events(action):
            if process in self._positions and not isinstance(without_choices(event), Dequeue | Drop | Passed):
                return process, event
        return None

    def offers(self, number: int) -> Iterator[Offer]:
        """Yield the actions that the messages and fault counters in ``network_states[number]`` allow.

        They come in the order in which the reference search tries them.
        """
        network_state = self.network_states[number]
        for action in self._compiled.listed(network_state.messages):
            if not action.starts:
                results = self._before_step(network_state, action)
                for position, after in results.items():
                    is_branch = len(results) > 1
                    offered = self._losing(action, position) if is_branch else action
                    yield Offer(offered, number if after is network_state else self._number(after), is_branch)

    def _losing(self, action: Action, position: int) -> Action:
        """Return the variant of a message-loss action that loses the copy at one position of its queue."""
        process, event = action.parts[0]
        return self._system.reactions.branch_of(process, event, (position,))  # type: ignore[no-any-return]

    def _before_step(self, network_state: NetworkState, action: Action) -> dict[int, NetworkState]:
        """Apply an action's delivery, loss or fault to a network state, without running any method.

        Return the possible results by the queue position of the lost message, or under the key 0 if none is
        lost from a queue. A disabled action gives an empty dict.
        """
        messages, links, environment = network_state
        variants = {0: links}
        ordered = self._system.ordered
        for process, event in action.parts:
            if process == self._system.environment:
                outcome = self._compiled.react(process, environment, event)
                if outcome is None:
                    return {}
                environment = outcome.local
            elif type(event) is Dequeue:
                own = dequeue(links[self._positions[process]], event, ordered=ordered)
                if own is None:
                    return {}
                variants = {0: self._with_own(links, process, own)}
            elif type(event) is Drop:
                results = drop(links[self._positions[process]], event.message, ordered=ordered)
                variants = {
                    position: self._with_own(links, process, own) for position, own in results.items()
                }
        if action.message is None:
            return {
                0: network_state
                if environment is network_state.environment
                else NetworkState(messages, links, environment)
            }
        messages = self._compiled.network.after(messages, action.message if action.consumes else None, ())
        return {
            position: NetworkState(messages, variant, environment) for position, variant in variants.items()
        }

    def after_sending(self, number: int, sends: Messages) -> int:
        """Add messages to those in flight in ``network_states[number]``, and return the result's number."""
        system = self._system
        messages, links, environment = self.network_states[number]
        if system.anonymous_messages:
            sends = tuple([Message(ANONYMOUS, message.destination, message.payload) for message in sends])
        elif system.records_messages:
            sender = sends[0].source
            own = links[self._positions[sender]]
            own = enqueue(own, sends, ordered=system.ordered, merges=system.merge_messages)
            links = self._with_own(links, sender, own)
        return self._number(
            NetworkState(self._compiled.network.after(messages, None, sends), links, environment)
        )

    def _with_own(self, links: tuple[Any, ...], process: str, own: Any) -> tuple[Any, ...]:
        changed = list(links)
        changed[self._positions[process]] = own
        return tuple(changed)
