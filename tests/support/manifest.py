"""The expected search result of every scenario and mutation test, stored in `manifest.json`.

`controls.json` has the state counts of the controls: the correct protocol with a mutation test's parameters.

``python tests/support/manifest.py`` regenerates both files in two or three minutes. Only a change to a model
may alter them, and the commit must explain why.
"""

import json
from collections.abc import Iterator
from pathlib import Path
from time import process_time
from typing import Any

from seatrial.checker.check import check
from seatrial.checker.mutation.zoo import Controls, ZooEntry, zoo_entries
from seatrial.checker.report import Report
from seatrial.checker.search.checkpoint import CheckpointOpener
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits, Verdict
from seatrial.registry.catalogue import scenarios

FILE = Path(__file__).with_name("manifest.json")
CONTROLS_FILE = Path(__file__).with_name("controls.json")

MAX_CONTROL_STATES = 200_000
"""Larger controls are recorded as null: some have many millions of states."""


def outcome_of(report: Report) -> dict[str, Any]:
    """Return the parts of a report that do not depend on timing or the engine."""
    result = report.result
    return {
        "verdict": result.verdict.value,
        "states": result.states,
        "transitions": result.transitions,
        "depth": result.depth,
        "violated": sorted(result.violated),
        "bounds": sorted(result.bounds_reached),
        "witnesses": sorted(result.witnesses),
        "liveness": dict(sorted(result.liveness.items())),
        "trace": report.trace and report.trace.id,
    }


def search(
    scenario: str,
    mutant: str | None = None,
    killed_by: str | None = None,
    engine: Engine = Engine(),  # frozen
    *,
    limits: Limits = Limits(),  # frozen
    open_checkpoint: CheckpointOpener | None = None,
) -> Report:
    """Search a scenario with its default parameters, or run a mutation test."""
    return check(
        scenario,
        {},
        mutant=mutant,
        property=killed_by,
        limits=limits,
        engine=engine,
        open_checkpoint=open_checkpoint,
    )


def searches() -> Iterator[tuple[str, str | None, str | None]]:
    """Yield (scenario, mutant, killing property) for every scenario and then every mutation test.

    Mutants that only a macro-step search finds are omitted: at their bounds, the correct protocol cannot be
    searched exhaustively.
    """
    yield from ((scenario.name, None, None) for scenario in scenarios() if scenario.expected != "incomplete")
    yield from (
        (entry.found_as, entry.name, entry.test.killed_by) for entry in zoo_entries() if entry.is_exhaustible
    )


def key_of(scenario: str, mutant: str | None) -> str:
    """Return the manifest key of a search."""
    return scenario if mutant is None else f"{scenario} {mutant}"


def one_of_each_kind() -> list[tuple[str, str | None, str | None]]:
    """Return the searches to repeat on disk and on a cluster, which see only the rows of a model."""
    keys = {
        "raft-faults",  # losses, duplicates and crashes
        "raft-partition",  # cut links
        "raft-etcd-server",  # many features at once
        "kubernetes-topology",  # liveness
        "kubernetes-proxy keep-old-backends",  # a violation of liveness
        "raft vote-twice",  # a violation in an early level
        "raft commit-old-term-by-count",  # a violation in a late level
        "raft commit-index-regress",  # a violation by a step
        "raft-joint direct-config-switch",  # a violation after a setup
        "kubernetes-partition",  # joint actions
        "kubernetes-partition read-without-quorum",  # a violation with joint actions
    }
    found = [search for search in searches() if key_of(*search[:2]) in keys]
    assert len(found) == len(keys)
    return found


def read() -> dict[str, dict[str, Any]]:
    """Return the stored outcomes by key."""
    outcomes: dict[str, dict[str, Any]] = json.loads(FILE.read_text(encoding="utf-8"))
    return outcomes


def entries_with_controls() -> list[ZooEntry]:
    """Return the mutation tests that need a control. The others use their scenario's own search."""
    return [
        entry
        for entry in zoo_entries()
        if entry.is_exhaustible and entry.parameters != entry.scenario.complete({})
    ]


def read_controls() -> dict[str, int | None]:
    """Return the stored state count of each mutant's control."""
    return json.loads(CONTROLS_FILE.read_text(encoding="utf-8"))


def record_controls() -> None:
    """Count the states of each control, and store them."""
    controls = Controls(Limits(states=MAX_CONTROL_STATES))
    results = {entry.name: controls.result_for(entry) for entry in entries_with_controls()}
    counts = {
        name: None if result.verdict is Verdict.INCOMPLETE else result.states
        for name, result in results.items()
    }
    CONTROLS_FILE.write_text(json.dumps(counts, indent=0) + "\n", encoding="utf-8")


if __name__ == "__main__":
    outcomes = {}
    for scenario, mutant, killed_by in searches():
        start = process_time()
        outcomes[key_of(scenario, mutant)] = outcome_of(search(scenario, mutant, killed_by))
        print(f"{process_time() - start:6.1f} s  {key_of(scenario, mutant)}", flush=True)  # noqa: T201
    lines = [f"{json.dumps(key)}: {json.dumps(outcome)}" for key, outcome in outcomes.items()]
    FILE.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
    record_controls()
