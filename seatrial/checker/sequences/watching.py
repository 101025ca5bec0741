"""Watch what the user's properties read during a search, which decides how far states may be merged."""

from collections.abc import Callable, Hashable, Sequence
from functools import partial
from typing import Any

from attrs import evolve

from seatrial.checker.case import Case
from seatrial.checker.view_property import ViewCheck
from seatrial.core.errors import WrongUsage
from seatrial.core.incidents import FailureModel, Merging, Reader
from seatrial.core.property import Property
from seatrial.core.system import GlobalState


class Watch:
    """Shows each state in which a user's property is evaluated to a `Reader` of the failure model.

    Args:
        has_parts: Whether the search leaves out combinations of parts, so that `is_separable` matters.

    Attributes:
        case: The case to search. Its properties report to this object.
    """

    def __init__(self, case: Case, model: type[FailureModel], merging: Merging, *, has_parts: bool) -> None:
        self._model = model
        self._has_parts = has_parts
        self._is_blind = False
        self._requirements = case.requirements
        self._first = merging
        self._readers: list[tuple[Reader, list[Sequence[Any]]]] = []
        """Each reader, with the views that it has seen if the system has parts."""
        checked, goals = (tuple(map(self._watched, group)) for group in (case.checked, case.goals))
        self.case = evolve(case, checked=checked, goals=goals)

    @property
    def merging(self) -> Merging:
        """The coarsest merging that hides nothing from the properties, as far as the states so far show."""
        merging = self._first
        for reader, _ in self._readers:
            merging |= reader.merging
        return merging

    @property
    def is_outdated(self) -> bool:
        """Whether a property needs a finer merging than the first one, so that the search must restart."""
        return self.merging != self._first

    def is_separable(self) -> bool:
        """Return whether the properties, which have passed, do so in every combination of the parts."""
        if not self._has_parts:
            return True
        return not self._is_blind and all(reader.is_separable(views) for reader, views in self._readers)

    def _watched(self, prop: Property) -> Property:
        if not isinstance(prop.check, ViewCheck) or Merging.HISTORY in self._first:
            self._is_blind |= prop in self._requirements
            return prop
        reader = self._model.reader(self._first, partial(_passes, prop))
        observed: list[Sequence[Any]] = []
        self._readers.append((reader, observed))

        def observe(views: Sequence[Any]) -> None:
            reader.observe(views)
            if self._has_parts:
                observed.append(views)

        show = partial(_show_and_call, prop.check, observe, set())
        if prop.skips:  # it is called first, and also in the states that it rules out
            return evolve(prop, skips=partial(show, prop.skips))
        return evolve(prop, check=partial(show, prop.check))


def _show_and_call(
    check: ViewCheck,
    observe: Callable[..., None],
    seen: set[Hashable],
    function: Callable[..., Any],
    *states: Any,
) -> Any:
    """Pass the views of some states to `observe`, unless it has seen them. Return ``function(*states)``."""
    local_states = [state.locals if isinstance(state, GlobalState) else state for state in states]
    key = tuple(map(check.projections, local_states))
    if key not in seen:
        seen.add(key)
        views = [check.new_view(state) for state in local_states]
        if all(view is not None for view in views):
            observe(views)
    return function(*states)


def _passes(prop: Property, *views: Any) -> bool:
    try:
        return bool(prop.skips and prop.skips(*views)) or prop(*views) is None
    except WrongUsage:  # if a real state causes it too, the search reports it there
        return False
