"""Number the part of a global state that is not in fields: messages, the order of links, and fault counters.

That part is called a *setting*. A row stores only its number.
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
    """A global state without the fields of its processes: the messages, the links and the fault counters.

    `links` has an item for each process, and `environment` is None in a system without faults.
    """

    messages: Messages
    links: tuple[Any, ...]
    environment: Local


class Offer(NamedTuple):
    """An action that is possible in a `NetworkState`, with the number of the setting that results.

    That result includes the delivery, loss or fault, but not the messages that the process's method sends.
    """

    action: Action
    network_state: int
    is_branch: bool


class NetworkTable:
    """Numbers the `NetworkState` values of a system, and computes how actions change them.

    Attributes:
        settings: By number.
        exceeded: The names of the bounds that each exceeds.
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
        """Return the number of a global state's setting."""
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
        """Yield the actions that a setting allows, in the order of `System.candidates`."""
        network_state = self.network_states[number]
        for action in self._compiled.listed(network_state.messages):
            if not action.starts:
                results = self._before_step(network_state, action)
                for position, after in results.items():
                    is_branch = len(results) > 1
                    offered = self._losing(action, position) if is_branch else action
                    yield Offer(offered, number if after is network_state else self._number(after), is_branch)

    def _losing(self, action: Action, position: int) -> Action:
        """Return the branch that loses the copy of a message at one position of its link."""
        process, event = action.parts[0]
        return self._system.reactions.branch_of(process, event, (position,))  # type: ignore[no-any-return]

    def _before_step(self, network_state: NetworkState, action: Action) -> dict[int, NetworkState]:
        """Return the settings after an action's delivery, loss or fault, before any method runs.

        The key is the position of the lost copy of a message, and otherwise 0. A disabled action gives an
        empty dict.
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
        """Return the number of the setting that results from sending messages in setting `number`."""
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
