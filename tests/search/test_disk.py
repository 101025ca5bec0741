"""The disk store gives the same result as the in-memory store, under memory pressure and after crashes."""

from functools import partial
from pathlib import Path
from random import Random
from typing import Any

import manifest
import pytest
from engine_oracles import build_from_catalogue, comparable

from seatrial.checker.search import checkpoint
from seatrial.checker.search.checkpoint import Checkpoint
from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.compiled.store.disk import DiskStore
from seatrial.checker.search.verdict import Limits, Result

pytestmark = pytest.mark.slow

AMPLE_MEMORY, MINIMAL_MEMORY = 2**40, 1
"""Memory limits in bytes: all fingerprints fit, or they spill to disk after the first batches."""


class Killed(Exception):  # noqa: N818  # not an error
    """Simulates the process being killed."""


def search_on_disk(
    path: Path, memory: int, *case: Any, kills: int = 0, seed: int = 0, **parameters: Any
) -> Result:
    """Search with checkpoints in `path`, stopping `kills` times and resuming from the files alone.

    Stops alternate between a kill and Ctrl-C, which writes a final checkpoint.
    """
    random = Random(seed)  # noqa: S311  # not used for security
    for attempt in range(kills + 1):
        remaining = random.randrange(1, 7) if attempt < kills else 10**9

        def on_progress(_: Any, exception: type = KeyboardInterrupt if attempt % 2 else Killed) -> None:
            nonlocal remaining
            remaining -= 1
            if not remaining:
                raise exception

        system, properties = build_from_catalogue(*case, **parameters)
        checkpoint = Checkpoint(path, {}, resumes=attempt > 0, min_interval=0)
        try:
            result = compiled.search(
                system, properties, on_progress=on_progress, store=DiskStore(checkpoint, memory)
            )
            checkpoint.record_verdict(result.verdict.value)
            if not result.interrupted:
                return result
        except Killed:
            continue
        finally:
            checkpoint.close()
    raise AssertionError("the last attempt must run to completion")


@pytest.mark.parametrize("memory", [AMPLE_MEMORY, MINIMAL_MEMORY])
@pytest.mark.parametrize(
    "case",
    [
        ("raft-faults", None, {"servers": 2}),
        ("raft", "vote-twice", {}),
        ("kubernetes-one-control-plane", None, {"revisions": 3, "failures": 0}),
    ],
    ids=["faults", "a violation", "joint actions"],
)
def test_matches_in_memory_search_after_two_kills(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    memory: int,
    case: tuple[str, str | None, dict[str, int | None]],
) -> None:
    monkeypatch.setattr(checkpoint, "INTERVAL_FACTOR", 0)  # save a checkpoint after every batch
    name, mutant, parameters = case
    expected = comparable(compiled.search(*build_from_catalogue(name, mutant, **parameters)))
    actual = search_on_disk(tmp_path / "run", memory, name, mutant, kills=2, **parameters)
    assert expected == comparable(actual)


@pytest.mark.deep
@pytest.mark.parametrize("memory", [AMPLE_MEMORY, MINIMAL_MEMORY])
@pytest.mark.parametrize(("scenario", "mutant", "killed_by"), manifest.one_of_each_kind())
def test_agrees_with_the_manifest(
    tmp_path: Path, scenario: str, mutant: str | None, killed_by: str | None, memory: int
) -> None:
    """Counts, verdict, witnesses and trace id match."""
    open_checkpoint = partial(Checkpoint, tmp_path / "run", resumes=False)
    report = manifest.search(
        scenario, mutant, killed_by, limits=Limits(memory=memory), open_checkpoint=open_checkpoint
    )
    assert manifest.read()[manifest.key_of(scenario, mutant)] == manifest.outcome_of(report)
