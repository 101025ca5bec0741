"""Record the default of every parameter of every listed scenario. Run this with the Python of a release.

A default may depend on other parameters, so each of those also takes some other values.
"""

import json
import sys
from pathlib import Path

from seatrial.registry.catalogue import find_scenario

RECORDING = Path(__file__).with_name("released_defaults.json")

OTHER_VALUES = (0, 1, 2, 3, 4, 5)


def defaults_of(scenario):
    """Return the defaults under ``""``, and under ``"name=value"`` those that change with that value."""
    usual = scenario.with_defaults({})
    recorded = {"": usual}
    for parameter in scenario.parameters:
        for value in OTHER_VALUES:
            if value < parameter.minimum or (parameter.maximum is not None and value > parameter.maximum):
                continue
            values = scenario.with_defaults({parameter.name: value})
            changed = {name: other for name, other in values.items() if other != usual[name]}
            changed.pop(parameter.name, None)
            if changed:
                recorded[f"{parameter.name}={value}"] = changed
    return recorded


if __name__ == "__main__":
    # The names are on standard input, as from: seatrial list --format json
    names = [scenario["name"] for scenario in json.load(sys.stdin)["scenarios"]]
    lines = [f"{json.dumps(name)}: {json.dumps(defaults_of(find_scenario(name)))}" for name in names]
    RECORDING.write_text("{\n" + ",\n".join(lines) + "\n}\n")
