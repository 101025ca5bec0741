"""The earlier models of the scenarios, on which old traces and links still play.

A model's number is the count of the `CORRECTIONS` that it has. Links store that number.
"""

from typing import Any

from seatrial.stored.history import history_of

CORRECTIONS: list[Any] = [
    lambda scenario: history_of(scenario).earlier_model(),  # all corrections up to release 0.7
    # etcd adopts a configuration when it applies the entry
    lambda scenario: history_of(scenario).with_append_time_changes(),
    # kube-vip ignores the link to users, and kube-proxy falls back on terminating pods
    lambda scenario: history_of(scenario).with_earlier_endpoints(),
]
"""For each correction, oldest first, a function that undoes it. Only ever append to this list.

The function returns a scenario with the rules and verbs that it had before, or None if it is not affected.
Its argument already lacks all later corrections.
"""

MODEL_OF_UNNUMBERED_LINKS = "1"
"""The model of release 0.7, the last one whose links have moves but no model number."""


def current_model() -> int:
    """Return the number of the model that has every correction."""
    return len(CORRECTIONS)


def earlier_models(scenario: Any) -> list[int]:
    """Return the numbers of the models after which a scenario was corrected, newest first."""
    numbers = reversed(range(current_model()))
    return [number for number in numbers if CORRECTIONS[number](as_in_model(scenario, number + 1))]


def as_in_model(scenario: Any, number: int) -> Any:
    """Return a scenario as it was in the model with this number."""
    for undo in reversed(CORRECTIONS[number:]):
        scenario = undo(scenario) or scenario
    return scenario
