"""Report a failing run to pytest: shrink it, run it twice, save it, and say how to replay it."""

import sys
from os.path import relpath
from pathlib import Path
from shlex import quote

from attrs import evolve

from seatrial.aio.checking.outcome import Result
from seatrial.aio.definition import Definition
from seatrial.aio.execution.run import run_plan
from seatrial.aio.isolation.signals import until_ctrl_c
from seatrial.aio.liveness.watchdog import STALLED
from seatrial.aio.plan import Plan
from seatrial.aio.reporting.saved import SavedFailure
from seatrial.aio.reporting.shrink import shrink
from seatrial.aio.reporting.timeline import first_divergence, render_timeline
from seatrial.aio.reporting.worker import own_hash_seed, run_with_hash_seed
from seatrial.core.errors import WrongUsage
from seatrial.support.atomic import write_file

HASH_SEEDS = 12
"""How many hash seeds are tried for a replay."""

LEAK = (
    "In a new process it fails only the second time, so state may outlive a run. "
    "Reset it in before_run, or use host.import_private."
)

CAUSES = (
    "Usual causes are global state that outlives a run (reset it in before_run, or use host.import_private), "
    "a set of objects that are hashed by their address, and native code with its own clock or randomness."
)


def report_failure(disks: Path, definition: Definition, plan: Plan, found: Result) -> str:
    """Shrink a failing plan, save it to a file, and return the message with which the test fails.

    The shrunk plan is run twice more, to record its timeline and to detect nondeterminism. If neither run
    fails in the same way, the original plan is used.
    """
    failure = found.failure
    cls = type(definition.test)
    assert failure is not None
    runs: list[Result] = []
    failed: list[Result] = []
    for chosen in (shrink(disks, definition, plan, failure), plan):
        with until_ctrl_c():
            runs = [run_plan(disks, definition, chosen, is_recorded=True) for _ in range(2)]
        failed = [run for run in runs if failure.is_like(run.failure)]
        if failed:
            break
    python = f"{sys.version_info.major}.{sys.version_info.minor}"
    saved = SavedFailure(
        f"{cls.__module__}:{cls.__qualname__}", definition.hosts, None, python, chosen, failure, ()
    )
    notes = []
    divergence = (
        first_divergence(runs[0].events, runs[1].events, ("first run", "second run")) if runs else None
    )
    if failed:
        saved = evolve(saved, failure=failed[0].failure or failure).with_events(failed[0].events)
    if divergence or len(failed) < len(runs):
        outcome = ("neither failed", "one failed", "both failed, but they differ")[len(failed)]
        notes += [
            f"The program is not deterministic: the plan was run twice more, and {outcome}.",
            divergence,
            CAUSES,
        ]
    if "<locals>" in saved.test or cls.__module__ == "__main__" or vars(definition.test):
        notes.append("For a file that replays, use a top-level class of a test module, without fixtures.")
    elif failed:
        with until_ctrl_c():
            saved, problem = _pin_hash_seed(definition, saved)
            notes.append(problem)
    notes.append(_save(saved, Path(definition.test.traces), cls))
    return "\n\n".join([render_timeline(saved), "\n".join(filter(None, notes))])


def _pin_hash_seed(definition: Definition, saved: SavedFailure) -> tuple[SavedFailure, str | None]:
    """Look for a ``PYTHONHASHSEED`` with which a new process reproduces a failure.

    Return the failure, with that seed if there is one, and a note for the user if the replay has a problem.
    """
    own = [seed for seed in (own_hash_seed(),) if seed is not None]
    for hash_seed in own or range(1 if saved.failure.title == STALLED else HASH_SEEDS):
        try:
            plan, result, first_failure, test = run_with_hash_seed(
                definition, saved.plan, hash_seed, saved.failure
            )
        except WrongUsage as error:
            return saved, f"It does not replay in a new process: {error}"
        saved = evolve(saved, test=test)
        if result.failure is not None and saved.failure.is_like(result.failure):
            pinned = evolve(saved, hash_seed=hash_seed, plan=plan).with_events(result.events)
            if pinned.events != saved.events:  # else keep pytest's explanation of a failed assertion
                pinned = evolve(pinned, failure=result.failure)
            return pinned, LEAK if plan == saved.plan and not saved.failure.is_like(first_failure) else None
    cause = "" if own else ", or the order of a set: then run pytest with PYTHONHASHSEED=0"
    return (
        saved,
        (
            f"It does not replay in a new process. It may depend on a fixture or on global state (reset it "
            f"in before_run, or use host.import_private){cause}."
        ),
    )


def _save(saved: SavedFailure, directory: Path, cls: type) -> str:
    path = directory / f"{saved.id}.json"
    try:
        directory.mkdir(parents=True, exist_ok=True)
        write_file(path, saved.serialize().encode())
    except OSError as error:
        return f"It could not be saved in {directory}: {error.strerror}; set traces to a writable directory."
    lines = [f"To see every event: seatrial show {quote(path.as_posix())} --verbose"]
    if saved.failure.moments:
        lines.append(f"To draw the logs: seatrial show {quote(path.as_posix())} -o logs.svg")
    file = getattr(sys.modules.get(cls.__module__), "__file__", None)
    if file and saved.hash_seed is not None:
        module = Path(relpath(file) if Path(file).is_relative_to(Path.cwd()) else file).as_posix()
        lines.append(f"To replay it: seatrial replay {quote(path.as_posix())} --import {quote(module)}")
    return "\n".join(lines)
