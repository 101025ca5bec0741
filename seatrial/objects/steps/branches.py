"""Create the *branches* of an action: one action for each result of the `choose` calls in its step."""

from collections.abc import Hashable, Iterator, Mapping, Sequence
from functools import cache, cached_property
from typing import Any

from attrs import evolve

from seatrial.core.encoding import format_value
from seatrial.core.process import Event, ProcessId
from seatrial.core.system import Action, ActionKind, Branch, Stutter
from seatrial.objects.steps.events import Chosen, Drop, Offer, With


class Branches:
    """Creates the variants of an action in which the results of `choose` are fixed.

    ``branch_of(process, event, choices)`` returns the variant for some results, and caches it.
    """

    def __init__(self, kinds: Sequence[ActionKind], stutters: Mapping[Hashable, Stutter]) -> None:
        self._kinds, self._stutters = kinds, stutters
        self.branch_of = cache(self._make_branch)

    @cached_property
    def _static(self) -> dict[tuple[ProcessId, Event], Action]:
        actions = (action for kind in self._kinds for action in kind.static)
        return {key: action for action in actions for key in handled_events(action)}

    def _base(self, process: ProcessId, event: Event) -> Action:
        """Return the action in which a process handles an event, before any result of `choose` is fixed."""
        if not hasattr(event, "message"):
            return self._static[process, event]
        actions = (kind.for_message(event.message) for kind in self._kinds if kind.for_message)
        return next(action for action in actions if action and (process, event) in handled_events(action))

    def _make_branch(self, process: ProcessId, event: Event, choices: tuple[Any, ...]) -> Action:
        base, chosen = self._base(process, event), Chosen(event, choices)
        replacements = {event: chosen, With(event): With(chosen), Offer(event): Offer(chosen)}
        label = ", then ".join(map(format_value, choices))
        label = f"at position {label} of its link" if isinstance(event, Drop) else f"choosing {label}"
        return evolve(
            base,
            parts=tuple((name, replacements.get(part, part)) for name, part in base.parts),
            description=f"{base}, {label}",
            unit=base.unit or base,
            stutter=self._stutters.get(base.unit),  # another choice may have no effect
            branch=Branch(base, choices, label),
        )


def handled_events(action: Action) -> Iterator[tuple[ProcessId, Event]]:
    """Yield each event of an action, with the name of the process or shared object that handles it.

    That can differ from the name in ``action.parts``: a `With` event is addressed to a shared object, which
    only forwards it.
    """
    names = [name for name, _ in action.parts]
    for index, (process, event) in enumerate(action.parts):
        if type(event) is With:
            # The handler is listed just before the part that writes back this shared object: see `parts_of`.
            write_back = names.index(process, index + 1)
            yield names[write_back - 1], event.event
        elif type(event) is Offer:
            yield process, event.event
        else:
            yield process, event
