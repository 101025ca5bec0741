"""The parameters with which Raft's stories and recoveries run."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from seatrial.core.parameter import MAX_SIZE
from seatrial.core.scenario import Scenario
from seatrial.core.strategy import Generator, Source

GROUPS: tuple[Mapping[str, int], ...] = (
    {"servers": 3},
    {"servers": 4},
    {"servers": 5, "members": 3, "learners": 1},
    {"servers": 5},
)
"""With membership changes, the third can grow from three voters to five."""

SMALL_GROUPS = ({"servers": 2}, {"servers": 1})
SMALL_WEIGHT = 0.1
"""The groups in which a quorum is all servers. They have few runs, so they get a small share of the steps."""

SPARE_ACTIONS = {"requests": 10, "extra-clients": 10, "reads": 7}
"""These add requests to the model, so that a trace can name those of a recovery."""

FAULTS = {"crashes": 1, "losses": 1, "duplicates": 1}
"""These only turn the faults on, since a story ignores budgets."""


def sources(scenario: Scenario, given: Mapping[str, object]) -> list[Source]:
    """Return walks with faults, and stories for each of the `GROUPS` with the `FAULTS` turned on.

    Parameters that the scenario lacks, or that the user has set, are left out. A scenario with code of the
    user's gets only stories, and keeps its size.
    """
    free = {parameter.name for parameter in scenario.parameters} - given.keys()
    faults = {name: value for name, value in FAULTS.items() if name in free}
    if not takes_any_parameters(scenario):
        return [Source(Generator.SCRIPTS, faults, needs_control=True)]
    groups = (tuple(item for item in {**group, **FAULTS}.items() if item[0] in free) for group in GROUPS)
    stories = (Source(Generator.SCRIPTS, dict(group)) for group in dict.fromkeys(groups))
    small = (Source(Generator.SCRIPTS, {**group, **faults}, SMALL_WEIGHT) for group in SMALL_GROUPS)
    return [Source(Generator.FAULTY_WALKS), *stories, *(small if "servers" in free else ())]


def recovery_parameters(scenario: Scenario, values: Mapping[str, Any]) -> dict[str, int | None]:
    """Return parameter values that give the model spare requests, clients and candidates for a recovery."""
    if not takes_any_parameters(scenario):
        return {}
    values = scenario.with_defaults(values)
    raised: dict[str, int | None] = {}
    for parameter in scenario.parameters:
        if parameter.name in SPARE_ACTIONS:
            wanted = values[parameter.name] + SPARE_ACTIONS[parameter.name]
            raised[parameter.name] = min(wanted, parameter.maximum or MAX_SIZE)
    if "challengers" in values:
        raised["challengers"] = None
    return raised


def takes_any_parameters(scenario: Scenario) -> bool:
    """Return whether seatrial may choose a scenario's size and faults, because all of its code is built in.

    A user's own build function or property may rely on the size, or on faults that are off.
    """
    functions: list[object] = [
        scenario.build,
        *(prop.check for prop in scenario.properties if prop.source is None),
    ]
    modules = ((item.func if isinstance(item, partial) else item).__module__ for item in functions)
    return "@" not in scenario.name and all(module.startswith("seatrial.") for module in modules)
