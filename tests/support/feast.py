"""Liveness scenarios: the dining philosophers (`dining`), and a race between two unbounded counters.

Under weak fairness a philosopher can starve: the fork is free infinitely often, but not continuously.
"""

from collections.abc import Mapping
from typing import Any

import dining
from attrs import evolve
from dining import Philosopher
from toys import Count, counters

from seatrial.core.liveness import (
    Fairness,
    GoalResult,
    always_eventually,
    eventually,
    eventually_always,
    leads_to,
)
from seatrial.core.parameter import Parameter
from seatrial.core.process import Bound, ProcessId
from seatrial.core.property import PropertyResult, Shape, sometimes
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, ActionKind, GlobalState, Quotient, System

WEAK = Fairness("weak on taking a fork and on eating", weak=("take", "eat"))
STRONG = Fairness("strong on taking a fork, weak on eating", weak=("eat",), strong=("take",))


def has_a_fork(philosophers: tuple[Philosopher, ...]) -> GoalResult:
    holding = [philosopher.id for philosopher in philosophers if philosopher.holds]
    return f"{' and '.join(holding)} has a fork in hand" if holding else None


@always_eventually(Philosopher, fairness=WEAK, cites="Dijkstra, EWD 310")
def somebody_eats_again(philosophers: tuple[Philosopher, ...]) -> GoalResult:
    """Again and again somebody eats."""
    return (
        None if any(len(philosopher.holds) == 2 for philosopher in philosophers) else "nobody has both forks"
    )


@leads_to(Philosopher, has_a_fork, fairness=WEAK, cites="Dijkstra, EWD 310")
def who_has_a_fork_eats(philosophers: tuple[Philosopher, ...]) -> GoalResult:
    """If somebody has a fork in hand, somebody eats."""
    return somebody_eats_again.unmet_goal(philosophers)


@always_eventually(Philosopher, fairness=WEAK, cites="Lamport, Specifying Systems, 8.9")
def the_last_eats_if_all_are_weak(philosophers: tuple[Philosopher, ...]) -> GoalResult:
    """Again and again the last philosopher eats, though free forks may be overlooked."""
    return None if len(philosophers[-1].holds) == 2 else f"{philosophers[-1].id} has not both forks"


@always_eventually(Philosopher, fairness=STRONG, cites="Lamport, Specifying Systems, 8.9")
def the_last_eats(philosophers: tuple[Philosopher, ...]) -> GoalResult:
    """Again and again the last philosopher eats."""
    return the_last_eats_if_all_are_weak.unmet_goal(philosophers)


@eventually_always(Philosopher, fairness=STRONG, cites="good manners")
def the_feast_ends(philosophers: tuple[Philosopher, ...]) -> GoalResult:
    """At some time all have put their forks back for good."""
    return has_a_fork(philosophers)


feast = evolve(
    dining.scenario,
    name="feast",
    liveness=(somebody_eats_again, who_has_a_fork_eats, the_last_eats),
)

hungry = evolve(feast, name="hungry", liveness=(the_last_eats_if_all_are_weak, the_last_eats))

endless = evolve(feast, name="endless", liveness=(the_feast_ends,))


# A race between two counters, limited by a bound.


@eventually(Count, fairness=Fairness("weak on adding", weak=("add",)), cites="")
def somebody_is_at_three(counts: tuple[Count, ...]) -> GoalResult:
    """At some time a counter is at three."""
    return None if any(counter.number == 3 for counter in counts) else "no counter is at three"


@sometimes(Shape.ONE, Count)
def somebody_adds(counter: Count) -> PropertyResult:
    """A counter goes on."""
    return "it went on" if counter.number else None


def race_up_to(parameters: Mapping[str, Any], _: type | None = None) -> System:
    return counters(
        None, None, bounds=(Bound("goal", parameters["goal"], Count, lambda counter: counter.number),)
    )


race = Scenario(
    name="race",
    summary="Two counters count.",
    parameters=(Parameter("goal", "how far they may go", 2),),
    build=race_up_to,
    properties=(somebody_adds,),
    liveness=(somebody_is_at_three,),
)


@eventually_always(Count, fairness=Fairness("weak on adding", weak=("add",)), cites="")
def all_stay_apart(counts: tuple[Count, ...]) -> GoalResult:
    """In the end the counters are never all at three."""
    return "all counters are at three" if all(counter.number == 3 for counter in counts) else None


@always_eventually(Count, fairness=Fairness("weak on adding", weak=("add",)), cites="")
def all_are_low_again(counts: tuple[Count, ...]) -> GoalResult:
    """Again and again no counter is above two."""
    high = [counter.number for counter in counts if counter.number > 2]
    return f"a counter is at {high[0]}" if high else None


def at_three(counts: tuple[Count, ...]) -> GoalResult:
    return "a counter is at three" if any(counter.number == 3 for counter in counts) else None


@leads_to(Count, at_three, fairness=Fairness("weak on adding", weak=("add",)), cites="")
def three_leads_back(counts: tuple[Count, ...]) -> GoalResult:
    """From three it goes back."""
    return at_three(counts)


apart = evolve(race, name="apart", liveness=(all_stay_apart, all_are_low_again, three_leads_back))

# The same race without an end: states are normalized to the difference between the counters.

BEHIND, AHEAD = ProcessId("c1"), ProcessId("c2")


def normalize_counts(state: GlobalState) -> GlobalState:
    lowest = min(counter.number for counter in state.locals)
    return GlobalState(tuple(Count(counter.number - lowest) for counter in state.locals), state.messages)


def describe_shift(before: GlobalState, after: GlobalState) -> str:
    start, end = (min(counter.number for counter in state.locals) for state in (before, after))
    return f"every count + {end - start}"


@eventually(Count, fairness=Fairness("weak on adding", weak=("add",)), cites="")
def one_is_two_ahead(counts: tuple[Count, ...]) -> GoalResult:
    """At some time a counter is two ahead of the other."""
    lead = abs(counts[0].number - counts[1].number)
    return None if lead >= 2 else f"the counters are {lead} apart"


def endless_race(parameters: Mapping[str, Any], _: type | None = None) -> System:
    system = race_up_to(parameters)
    (kind,) = system.kinds
    both = Action(
        "both", tuple(part for action in kind.static for part in action.parts), description="both add"
    )
    kinds = (kind, ActionKind("both", "both add", (both,)))
    return evolve(system, kinds=kinds, quotient=Quotient(normalize_counts, describe_shift))


race_for_ever = evolve(
    race,
    name="race-for-ever",
    build=endless_race,
    liveness=(one_is_two_ahead,),
)
