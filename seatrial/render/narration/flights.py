"""Track each copy of a message through a run, so that diagrams can connect sends to deliveries.

Equal messages in a state are indistinguishable. The tracker gives each copy an id and a `Flight` record, and
assumes that the oldest copy is consumed first.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from typing import Any, Literal

from attrs import evolve, frozen

from seatrial.core.process import ANONYMOUS, Message, ProcessId
from seatrial.core.system import Action, GlobalState
from seatrial.render.narration.narrative import Flight


@frozen
class MessageEvents:
    """The ids of the messages that one step affected. See `Moment` for the fields."""

    received: str | None = None
    lost: str | None = None
    duplicated: str | None = None
    read: str | None = None
    sent: tuple[str, ...] = ()
    resent: tuple[str, ...] = ()


class FlightTracker:
    """Collects the flights of a run in `all`, in the order of sending."""

    def __init__(self, label: Callable[[Message], str]) -> None:
        self.all: dict[str, Flight] = {}
        self._label = label
        self._in_flight: defaultdict[Message, list[str]] = defaultdict(list)

    def record_initial(self, messages: Sequence[Message]) -> tuple[str, ...]:
        """Record the messages that are in flight at the start, and return their ids."""
        return tuple(self._send(message, message.source, 0) for message in messages)

    def record_step(  # noqa: PLR0917  # all of them describe the step
        self,
        number: int,
        before: GlobalState,
        after: GlobalState,
        action: Action,
        status: str | None,
        sends: Sequence[tuple[ProcessId, Message]],
    ) -> MessageEvents:
        """Update the flights for step `number`, and return the ids of the messages that it affected.

        `status` is the result of `Describer.message_status`, and `sends` has (sender, message) pairs.
        """
        remaining, message = Counter(before.messages), action.message
        if message is not None and action.consumes:
            remaining[message] -= 1
        events = self._apply_status(number, action, status)
        new = Counter(after.messages) - remaining
        sent, resent = [], []
        for sender, outgoing in sends:
            if events.duplicated is not None and outgoing == message:
                continue  # duplicates are attributed to the network
            if new[outgoing] > 0:
                new[outgoing] -= 1
                sent.append(self._send(outgoing, sender, number))
            elif self._in_flight[outgoing]:
                resent.append(self._in_flight[outgoing][0])
        copied = list(new.elements())  # new messages without a sender are duplicates
        for duplicate in copied:
            self._in_flight[duplicate].append(self._copy(duplicate, number))
        if message is not None and events.duplicated is not None and not copied:
            # The duplicate is created and delivered in the same step.
            arrived = self._copy(message, number, ended_at=number, ending="received")
            events = evolve(events, received=arrived)
        for dropped in (remaining - Counter(after.messages)).elements():  # removed without being consumed
            self._end(dropped, number, "lost")
        return evolve(events, sent=tuple(sent), resent=tuple(dict.fromkeys(resent)))

    def _apply_status(self, number: int, action: Action, status: str | None) -> MessageEvents:
        """Record the effect of an action on its own message."""
        message = action.message
        if message is None:
            return MessageEvents()
        if not action.consumes:
            oldest = self._in_flight[message][0]
            return MessageEvents(read=oldest) if status == "read" else MessageEvents(duplicated=oldest)
        if status == "lost":
            return MessageEvents(lost=self._end(message, number, "lost"))
        return MessageEvents(received=self._end(message, number, "received"))

    def _send(self, message: Message, sender: ProcessId, number: int) -> str:
        ends = (
            str(sender if message.source == ANONYMOUS else message.source),
            str(message.destination),
            str(sender),
        )
        flight_id = self._add(Flight("", self._label(message), str(message.payload), *ends, number))
        self._in_flight[message].append(flight_id)
        return flight_id

    def _copy(self, message: Message, number: int, **end_fields: Any) -> str:
        """Add a flight that duplicates the oldest copy of a message, and return its id."""
        original = self.all[self._in_flight[message][0]]
        return self._add(
            evolve(original, copy_of=original.copy_of or original.id, copied_at=number, **end_fields)
        )

    def _add(self, flight: Flight) -> str:
        flight_id = f"m{len(self.all) + 1}"
        self.all[flight_id] = evolve(flight, id=flight_id)
        return flight_id

    def _end(self, message: Message, number: int, ending: Literal["received", "lost"]) -> str:
        """Mark the oldest copy of a message as received or lost in step `number`, and return its id."""
        flight_id = self._in_flight[message].pop(0)
        self.all[flight_id] = evolve(self.all[flight_id], ended_at=number, ending=ending)
        return flight_id
