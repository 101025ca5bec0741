"""How objects react: an event calls a method of an object, which is made for it and frozen afterwards."""

from collections import Counter
from collections.abc import Coroutine, Generator, Iterable
from contextlib import nullcontext
from inspect import BoundArguments
from typing import Any

from attrs import evolve, frozen

from seatrial.core import faults
from seatrial.core.errors import Mistake
from seatrial.core.faults import ENVIRONMENT
from seatrial.core.guard import AGAIN_AT_FIRST, AGAIN_EVERY, Failure, raised
from seatrial.core.process import Event, Local, Message, Outcome, ProcessId, Receive
from seatrial.objects.message import Call, signature_of
from seatrial.objects.process import NotNow, Shared, durable_fields, no_field
from seatrial.objects.snapshot import Freezer
from seatrial.objects.system import State, System
from seatrial.objects.watch import call_method, watched


@frozen(cache_hash=True)
class Do(Call):
    """The event that a process does something of its own accord; the outside has chosen the arguments.

    The step of a thread is enabled only where the thread is `at` a place.
    """

    at: str | None = None


@frozen(cache_hash=True)
class Crash:
    """The event that a process crashes, and starts anew with what is durable."""


@frozen(cache_hash=True)
class Stop:
    """The event that a process stops for ever."""


@frozen(cache_hash=True)
class ReceiveOnce(Receive):
    """The event that a message arrives and will again: on an ordered link it stays the next one."""


@frozen(cache_hash=True)
class Miss:
    """The event that the next message of an ordered link is lost."""

    message: Message


@frozen(cache_hash=True)
class With:
    """An event together with the local states of the shared objects that a process reaches.

    They are `seen` one after the other, and passed on to the process.
    """

    event: Event
    seen: tuple[State, ...] = ()


@frozen(cache_hash=True)
class Become:
    """The event that shared objects get new local states; each takes the first, and passes on the rest."""

    states: tuple[State, ...]


Links = dict[tuple[str, ProcessId], int]
"""On ordered links, the number of the next message to or from another process."""


class Reactions:
    """The reactions of a system's objects: its `react` is what the engines ask."""

    def __init__(self, system: System) -> None:
        self._system = system
        self._asked = 0

    def react(self, process: ProcessId, local: Local, event: Event) -> Outcome | None:
        """React as every process does."""
        if process == ENVIRONMENT:
            return faults.react(local, event)
        if isinstance(event, Become):
            return Outcome(event.states[0], passes=Become(event.states[1:]))
        if isinstance(event, Miss):
            links = _links_of(local)
            is_next = self._is_next(event, links)
            return Outcome(evolve(local, links_=_sorted(links))) if is_next else None
        if not isinstance(event, With):
            return self._answer(local, event, ())
        if isinstance(self._system.places[process], Shared):
            return Outcome(local, passes=With(event.event, (*event.seen, local)))
        return self._answer(local, event.event, event.seen)

    def _answer(self, local: State, event: Event, seen: tuple[State, ...]) -> Outcome | None:
        """Take an event on objects that are made for it; None if it is not enabled, or changes nothing."""
        if isinstance(event, Do) and event.at not in {None, getattr(local, "at", None)}:
            return None
        links = _links_of(local)
        if local.is_stopped_ or not self._is_next(event, links):
            return None
        self._asked += 1
        is_sampled = self._asked <= AGAIN_AT_FIRST or self._asked % AGAIN_EVERY == 0
        here = {one.place_: one for one in (local, *seen)}
        if not is_sampled:
            return self._noted(local, event, self._ask(here, event, links))
        outcome = self._noted(local, event, self._ask(here, event, dict(links), is_watched=True))
        if outcome is not None and isinstance(outcome.local, Failure):
            return outcome
        if _is_same(outcome, self._ask(here, event, links, is_watched=True, backward=True)):
            return outcome
        return _failure(here, event, UNSURE)

    def _noted(self, local: State, event: Event, outcome: Outcome | None) -> Outcome | None:
        """Note which message was received."""
        if outcome is not None and isinstance(event, Receive):
            self._system.received.add((type(self._system.places[local.place_]), call_of(event).method))
        return outcome

    def _ask(
        self,
        here: dict[ProcessId, State],
        event: Event,
        links: Links,
        *,
        is_watched: bool = False,
        backward: bool = False,
    ) -> Outcome | None:
        """Call the method for the first of some local states; `backward` reverses sets and dicts."""
        name, *_ = here
        objects = self._system.thaw(here.values(), backward=backward, acts=True)
        self._system.outbox.clear()
        asked = type(self._system.places[name]), (event, *here.values())

        def take() -> None:
            with watched(*asked) if is_watched else nullcontext():
                self._take(objects, objects[name], event)

        try:
            call_method(*asked, take)
            frozen_by: dict[str, Freezer] = {}
            after = [self._system.freeze(objects[its], one, frozen_by) for its, one in here.items()]
            if self._system.common:
                self._check_common(here.values(), after)
        except NotNow:
            return None
        except (Exception, Mistake) as error:  # noqa: BLE001  # whatever a method raises is a counterexample
            return _failure(here, event, raised(no_field(error)))
        sends = tuple([self._message(name, to, call, links) for to, call in self._system.outbox])
        if isinstance(event, Do) and not sends and after == list(here.values()):
            return None
        mine, *left = after
        if links:
            mine = evolve(mine, links_=_sorted(links))
        return Outcome(mine, sends, Become(tuple(left)))

    def _is_next(self, event: Event, links: Links) -> bool:
        """Return whether a message is the next of its link, if links are ordered; then count it."""
        if not self._system.numbers or not isinstance(event, Receive | Miss):
            return True
        way = ("from", event.message.source)
        expected, call = links.get(way, 0), event.message.payload
        if not isinstance(event, ReceiveOnce):
            links[way] = (expected + 1) % self._system.numbers
        return isinstance(call, Call) and call.number == expected

    def _take(self, objects: dict[str, Any], one: Any, event: Event) -> None:
        """Call the method that an event stands for."""
        thawer = self._system.thawer(objects, acts=True)
        if isinstance(event, Stop):
            one.is_stopped = True
            return
        if isinstance(event, Crash):
            start, kept = self._system.start[one.name_], durable_fields(type(one))
            anew = {name: thawer.thaw(getattr(start, name)) for name in start.names_}
            vars(one).update({name: value for name, value in anew.items() if name not in kept})
            getattr(one, "restart", lambda: None)()
            return
        call = call_of(event)
        method = getattr(type(one), call.method)
        given = {name: thawer.thaw(value) for name, value in call.arguments}
        bound = BoundArguments(signature_of(method), {"self": one, **given}) if given else None
        answer = method(*bound.args, **bound.kwargs) if bound else method(one)
        if isinstance(answer, Coroutine | Generator):
            answer.close()
            raise Mistake("it has async or yield, so that calling it does nothing (expected a plain method)")
        if answer is not None:
            raise Mistake(f"it returns {answer!r}, and nobody gets that (expected a message that says it)")

    def _message(self, name: ProcessId, to: ProcessId, call: Call, links: Links) -> Message:
        """Return what is sent as a message; on an ordered link with its number."""
        if self._system.numbers:
            number = links.get(("to", to), 0)
            links["to", to] = (number + 1) % self._system.numbers
            call = evolve(call, number=number)
        return Message(name, to, call)

    def _check_common(self, before: Iterable[State], after: Iterable[State]) -> None:
        """Raise Mistake if a field has changed whose object another process has, too."""
        for old, new in zip(before, after, strict=True):
            for (name, field), other in self._system.common.items():
                if name == old.place_ and getattr(old, field) != getattr(new, field):
                    raise Mistake(
                        f"{name}.{field} changes, and {other} has the same object (expected one for each, or "
                        "a subclass of Shared where they really share memory)"
                    )


UNSURE = (
    "it does not always do the same (expected a method that depends on its process and its arguments alone, "
    "and not on the order of a set or a dict)"
)


def _failure(here: dict[ProcessId, State], event: Event, what: str) -> Outcome:
    """Return the outcome that a method has failed."""
    name, *_ = here
    _, *seen = here.values()
    return Outcome(Failure(f"{name} fails in {call_of(event).method}: {what}"), passes=Become(tuple(seen)))


def _is_same(one: Outcome | None, other: Outcome | None) -> bool:
    """Return whether two outcomes are the same, whatever was sent first."""
    if one is None or other is None:
        return one is other
    return (one.local, one.passes, Counter(one.sends)) == (other.local, other.passes, Counter(other.sends))


def _links_of(local: State) -> Links:
    return {(way, other): number for way, other, number in local.links_}


def _sorted(links: Links) -> tuple[tuple[str, ProcessId, int], ...]:
    return tuple(sorted((*way, number) for way, number in links.items() if number))


def call_of(event: Event) -> Call:
    """Return the call that an event stands for."""
    call: Any = event.message.payload if isinstance(event, Receive) else event
    return call if isinstance(call, Call) else Call("restart")
