"""Apply a property function to local states, and memoize it by the fields that it reads."""

from collections.abc import Callable, Hashable, Iterable, Sequence
from functools import cache, partial, reduce
from itertools import product
from operator import attrgetter, call, or_
from typing import Any

from seatrial.core.fast_paths import FAST_PATHS
from seatrial.core.property import PropertyResult
from seatrial.objects.predicates.binding import AFTER, BEFORE, MESSAGE, MESSAGES, NETWORKS, Binding
from seatrial.objects.predicates.footprint import LINKS, UNSEEN, describe_state, describe_step, fields_read
from seatrial.objects.predicates.inflight import messages_of
from seatrial.objects.predicates.predicate import Predicate, Result, States
from seatrial.objects.predicates.views import CachedViews, NeedsAllFields, Side, Views
from seatrial.objects.runtime.attempt import NeedsSlowPathError
from seatrial.objects.system import Read, State, System

_Describe = Callable[[States, Result, Sequence[Read]], PropertyResult]

MAX_RESULTS = 1 << 18
"""The number of results at which a memo is emptied, which bounds the memory of long runs."""


class Check:
    """A property function with fixed processes as its arguments, callable with a mapping of their states.

    Results are memoized by the values of the fields that the function has read in any state so far.
    """

    def __init__(
        self,
        predicate: Predicate,
        binding: Binding,
        sides: Sequence[Side],
        describe: _Describe,
        *,
        linked: bool,
    ) -> None:
        self.predicate, self.binding, self._describe = predicate, binding, describe
        self.sides, self.is_linked = sides, linked
        predicate.bind(binding)
        self.keys = [key for side in sides for key in side]
        self._assigned = [*product(self.keys, predicate.preflight.assigned)]
        names = (name for side in sides for name in side.values())
        # An ordinary assignment is noticed when it happens. Most never happen: the preflight finds methods
        # by name, so it takes the field ``record.commit`` for a call of the action `commit`.
        may_write_unnoticed = "__dict__" in predicate.preflight.assigned
        self.can_cache = not may_write_unnoticed and all(map(predicate.system.has_plain_fields, names))
        self._views: dict[tuple[System, bool], CachedViews] = {}
        self._footprint: dict[Any, list[str]] = {}
        self._getters: list[Callable[[Any], Hashable]] = []
        self._mask = 0
        self._memo: dict[Hashable, tuple[Result, int]] = {}
        """Each result, with a bit mask of the fields that it depends on."""

    def __call__(self, states: States) -> PropertyResult:
        """Return a message if the property is violated, or a `sometimes` property is reached; else None."""
        result = self.result(states)
        if result[0] != self.predicate.is_condition:
            return None
        if result[1] or self.predicate.is_condition:
            return self._describe(states, result, ())
        views = Views(self._system_of(states), self.sides, linked=self.is_linked)
        reads = self.predicate.evaluate(self.binding, states, views)[1]
        return self._describe(states, result, [read for read in reads if read[1] != UNSEEN])

    def result(self, states: States) -> Result:
        """Return whether the function is satisfied in these states, and the message that it gave, if any."""
        if not FAST_PATHS.get():
            return self._evaluate(states, can_cache=False)[0]
        has_aliases = any(map(_has_aliases, states.values()))
        key = self._key(states, has_aliases)
        if (found := self._memo.get(key)) is None:
            found = self._evaluate(states, can_cache=self.can_cache and not has_aliases)
            if found[1] & ~self._mask or not self._memo:
                self._extend(states, found[1])
                key = self._key(states, has_aliases)
            if len(self._memo) >= MAX_RESULTS:
                self._memo.clear()
            self._memo[key] = found
        self.predicate.footprint.used |= found[1]
        return found[0]

    def _key(self, states: States, has_aliases: bool) -> Hashable:  # noqa: FBT001  # private
        if has_aliases:  # a field may refer to an object in another
            return frozenset(states.items())
        return tuple(map(call, self._getters, map(states.__getitem__, self._footprint)))

    def _system_of(self, states: States) -> System:
        return states[self.keys[0]].system_ if self.keys else self.predicate.system

    def _evaluate(self, states: States, *, can_cache: bool) -> tuple[Result, int]:
        """Call the property on some states. Return its result, and a bit mask of the fields that it read.

        With `can_cache`, first try the faster way, which reuses process objects and loads fields lazily.
        """
        predicate, system = self.predicate, self._system_of(states)
        if can_cache:
            runner = predicate.runner(system)
            key = system, runner.shares_values
            if key not in self._views:
                self._views[key] = CachedViews(
                    system, self.sides, predicate.footprint, linked=self.is_linked, shares=key[1]
                )
            views = self._views[key]
            views.used = LINKS if self.binding.has_messages else 0
            try:
                if runner.is_open:
                    result = runner.batch(
                        partial(predicate.evaluate_on_fast_path, self.binding, states, views, runner)
                    )
                    return result, views.used
            except NeedsSlowPathError:
                views.is_abandoned = True  # it may have changed a copy
            except NeedsAllFields:
                self.can_cache = False
        result, reads = predicate.evaluate(
            self.binding, states, Views(system, self.sides, linked=self.is_linked)
        )
        bits = map(predicate.footprint.bit, fields_read(states, [*reads, *self._assigned]))
        return result, reduce(or_, bits, LINKS if self.binding.has_messages else 0)

    def _extend(self, states: States, mask: int) -> None:
        """Make the memo's key include the fields in the bit mask `mask` too, and clear the memo."""
        self._mask |= mask
        self._footprint = {key: ["messages"] for key in NETWORKS if key in states}
        for key, name in self.predicate.footprint.reads(self._mask):
            self._footprint.setdefault(key, []).append("at" if type(name) is frozenset else name)
        self._getters = [attrgetter(*dict.fromkeys(names)) for names in self._footprint.values()]
        self._memo.clear()


_has_aliases = attrgetter("has_aliases_")


def with_checks(
    function: Callable[..., PropertyResult], checks: Callable[[], Iterable[Check]]
) -> Callable[..., PropertyResult]:
    """Return a copy of a property's function that carries its `Check` objects, for `checks_of` to get.

    A wrapper around the result does not inherit them.
    """
    function = partial(function)
    vars(function)["checks"] = checks
    return function


def checks_of(function: Callable[..., PropertyResult]) -> Iterable[Check] | None:
    """Return the `Check` objects that `with_checks` has attached to a function, or None."""
    checks = vars(function).get("checks") if type(function) is partial else None
    return checks and checks()


def state_check(predicate: Predicate, binding: Binding) -> Check:
    """Return a memoized check of a property in one state. It takes the local states by process name.

    If the property has a parameter for messages, they go under the key `MESSAGE` or `MESSAGES`, as a
    `MessageList`.
    """
    processes = binding.processes
    sides: list[Side] = [{name: name for name in predicate.preflight.scope(processes)}]

    def describe(states: States, result: Result, reads: Sequence[Read]) -> PropertyResult:
        parts = [*map(str, states[MESSAGE].messages)] if MESSAGE in binding.names else []
        subject = ", ".join([*parts, *processes]) or "the messages in flight"
        return predicate.message(result, subject, lambda: _describe_with_messages(states, binding, reads))

    return Check(predicate, binding, sides, describe, linked=True)


def step_check(
    predicate: Predicate, binding: Binding, processes: Iterable[str]
) -> Callable[[State, State], PropertyResult]:
    """Return a memoized function that checks a property on one process's states before and after a step.

    `processes` are the names of those that it applies to.
    """

    def describe(states: States, result: Result, reads: Sequence[Read]) -> PropertyResult:
        before, after = states[BEFORE], states[AFTER]
        own = [(after.place_, field) for _, field in reads]
        return predicate.message(
            result, f"a step of {after.place_}", lambda: describe_step(before, after, own)
        )

    @cache
    def check_of(name: str) -> Check:
        # The process exists twice, so its references to itself point to neither copy.
        return Check(predicate, binding, [{BEFORE: name}, {AFTER: name}], describe, linked=False)

    def check(before: State, after: State) -> PropertyResult:
        return check_of(after.place_)({BEFORE: before, AFTER: after})

    return with_checks(check, lambda: map(check_of, sorted(processes)))


def transition_check(
    predicate: Predicate, binding: Binding
) -> Callable[[Sequence[State], Sequence[State]], PropertyResult]:
    """Return a memoized function that checks a property on all processes' states before and after a step."""
    names, has_messages = [*predicate.system.participants], MESSAGES in binding.names
    sides: list[Side] = [{(side, name): name for name in names} for side in (BEFORE, AFTER)]

    def describe(states: States, result: Result, reads: Sequence[Read]) -> PropertyResult:
        own = [(name, field) for (_, name), field in reads if name != MESSAGES]
        parts = (
            describe_step(
                states[BEFORE, name], states[AFTER, name], [read for read in own if read[0] == name]
            )
            for name in names
        )
        return predicate.message(result, "a step", lambda: ", ".join(filter(None, parts)))

    # As in `step_check`, so that a reference is the same process on both sides, whatever its fields are.
    memoized = Check(predicate, binding, sides, describe, linked=False)

    def check(before: Sequence[State], after: Sequence[State]) -> PropertyResult:
        if len(before) < len(names):  # a step has failed, which no-failure reports
            return None
        states: dict[Any, Any] = dict(zip(memoized.keys, (*before, *after), strict=True))
        if has_messages:
            states |= {(BEFORE, MESSAGES): messages_of(before), (AFTER, MESSAGES): messages_of(after)}
        return memoized(states)

    return with_checks(check, lambda: [memoized])


def _describe_with_messages(states: States, binding: Binding, reads: Sequence[Read]) -> str:
    """Describe the messages that a property was given, and the fields that it read."""
    parts = [describe_state(states, [read for read in reads if read[0] not in {MESSAGE, MESSAGES}])]
    for key in {MESSAGE, MESSAGES}.intersection(binding.names):
        listed = "; ".join(map(str, states[key].messages))
        parts.append(f"in flight: {listed or 'nothing'}")
    return ", ".join(filter(None, parts))


def only_links_differ(before: object, after: object) -> bool:
    """Return whether two states of a process differ, but only in its record of messages in flight."""
    if not isinstance(before, State) or not isinstance(after, State):
        return False
    return before.links_ != after.links_ and _visible(before) == _visible(after)


def _visible(state: State) -> tuple[Any, ...]:
    return state.is_stopped_, state.field_order_, *state.snapshots_of_()
