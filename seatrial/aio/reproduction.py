"""Shrink a failing plan, compare runs, and repeat a run in a process with a known hash seed.

The order of a set of strings depends on ``PYTHONHASHSEED``, and a process cannot learn a seed that Python
chose at random. So a failure is tried in new processes, until one with a fixed seed reproduces it.
"""

import os
import pickle
import subprocess
import sys
from collections.abc import Sequence
from itertools import zip_longest
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from seatrial.aio.definition import Definition
from seatrial.aio.failure import Failure
from seatrial.aio.isolation.sandbox import Sandbox
from seatrial.aio.kernel.world import Event
from seatrial.aio.plan import Plan
from seatrial.aio.run import STALLED, Result, run_plan
from seatrial.aio.timeline import describe_event
from seatrial.checker.fuzzing.chunks import chunks_to_remove
from seatrial.core.errors import WrongUsage

MAX_SHRINK_RUNS, MAX_STALLED_RUNS = 600, 6
"""The effort of shrinking. A run that stalls takes seconds."""


def shrink(box: Sandbox, definition: Definition, plan: Plan, failure: Failure) -> Plan:
    """Delete steps while the run still fails in the same way, until no single step can be deleted."""
    steps, runs, stalls = [step for step in plan.steps if step.at <= failure.time], 0, 0

    def fails(candidate: Plan) -> bool:
        nonlocal runs, stalls
        if runs >= MAX_SHRINK_RUNS or stalls >= MAX_STALLED_RUNS:
            return False
        found = run_plan(box, definition, candidate).failure
        runs, stalls = runs + 1, stalls + (found is not None and found.title == STALLED)
        return failure.is_like(found)

    if len(steps) < len(plan.steps) and not fails(plan.with_steps(steps)):
        steps = plan.steps  # the later steps made the run long enough
    length = len(steps) + 1
    while len(steps) < length:
        length = len(steps)
        for start, size in chunks_to_remove(lambda: len(steps)):  # noqa: B023  # it must see each change
            rest = [*steps[:start], *steps[start + size :]]
            if fails(plan.with_steps(rest)):
                steps = rest
    return plan.with_steps(steps)


def first_divergence(first: Sequence[Event], second: Sequence[Event], names: tuple[str, str]) -> str | None:
    """Describe the first event at which two timelines differ."""
    for number, pair in enumerate(zip_longest(first, second), start=1):
        if pair[0] != pair[1]:
            width, texts = (
                max(map(len, names)) + 1,
                [describe_event(event) if event else "(the run ends)" for event in pair],
            )
            lines = (f"  {f'{name}:':{width}} {text}" for name, text in zip(names, texts, strict=True))
            return "\n".join([f"The first difference is event {number}:", *lines])
    return None


def own_hash_seed() -> int | None:
    """Return the hash seed that the environment sets for this process, if any."""
    text = "" if sys.flags.ignore_environment else os.environ.get("PYTHONHASHSEED", "")
    return int(text) if text.isdecimal() else None


class Request(NamedTuple):
    """A run for another process. If `wanted` is set, other seeds are tried until the plan fails like that."""

    module: str
    qualified_name: str
    plan: Plan
    wanted: Failure | None = None


class Response(NamedTuple):
    """A recorded run, with the ``module:Class`` that the test has when it is imported by its file."""

    test: str
    plan: Plan
    result: Result


def run_with_hash_seed(cls: type, plan: Plan, hash_seed: int, wanted: Failure | None = None) -> Response:
    """Run a plan in a new process. Raises WrongUsage if the test cannot run there."""
    module = getattr(sys.modules.get(cls.__module__), "__file__", None) or cls.__module__
    path = os.pathsep.join(entry or str(Path.cwd()) for entry in sys.path)
    with TemporaryDirectory() as directory:
        file = Path(directory, "exchange")
        file.write_bytes(pickle.dumps(Request(module, cls.__qualname__, plan, wanted)))
        child = subprocess.run(  # noqa: S603  # this interpreter
            [sys.executable, "-P", "-m", "seatrial.aio.worker", file],
            env={**os.environ, "PYTHONHASHSEED": str(hash_seed), "PYTHONPATH": path},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            check=False,
        )
        answer = pickle.loads(file.read_bytes())  # noqa: S301  # written by this process or its child
    if isinstance(answer, Response):
        return answer
    last_words = child.stderr.decode(errors="replace").strip().rpartition("\n")[2]
    raise WrongUsage(
        answer if isinstance(answer, str) else f"the test cannot run outside pytest: {last_words}"
    )
