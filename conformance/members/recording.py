"""The recorded sequences: one line of JSON for each."""

import json
import threading
from pathlib import Path
from typing import Literal

from attrs import asdict, frozen

RECORDING = "members.jsonl"
HOSTS = (1, 2, 3, 4, 5, 6)

Verb = Literal["add", "add_learner", "promote", "remove", "crash", "restart", "write"]

_saving = threading.Lock()


@frozen
class Operation:
    """A verb and the number of its host. A write goes through the member on that host.

    Attributes:
        starts: Whether an added member starts at once. Otherwise, ``restart`` starts it.
        is_hurried: Whether the next operation follows this crash before the leader misses its quorum.
    """

    verb: Verb
    host: int
    starts: bool = False
    is_hurried: bool = False


@frozen
class Step:
    """An operation, etcd's error if it failed, and the cluster afterwards."""

    operation: Operation
    error: str
    leader: int | None
    voters: list[int]
    learners: list[int]


@frozen
class Sequence:
    """The steps of a cluster that began with `founders` voters, of which `leader` led."""

    seed: int
    version: str
    founders: int
    leader: int
    steps: list[Step]


def load(directory: Path) -> dict[int, Sequence]:
    """Return the sequences in a directory by their seeds."""
    path = directory / RECORDING
    lines = path.read_text(encoding="utf-8").splitlines() if path.exists() else []
    sequences = {}
    for fields in map(json.loads, lines):
        steps = [Step(Operation(**step.pop("operation")), **step) for step in fields.pop("steps")]
        sequences[fields["seed"]] = Sequence(**fields, steps=steps)
    return sequences


def save(sequence: Sequence, directory: Path) -> None:
    """Record a sequence, in place of an earlier one with its seed."""
    with _saving:
        sequences = load(directory) | {sequence.seed: sequence}
        lines = [_encode(sequences[seed]) for seed in sorted(sequences)]
        directory.mkdir(parents=True, exist_ok=True)
        (directory / RECORDING).write_text("".join(lines), encoding="utf-8")


def _encode(sequence: Sequence) -> str:
    fields = asdict(sequence, filter=lambda _, value: value is not False)
    return json.dumps(fields, separators=(",", ":")) + "\n"
