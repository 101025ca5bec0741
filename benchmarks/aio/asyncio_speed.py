"""Measure how fast `FuzzAsyncio` simulates, and how its cost grows with the length of a run.

    build/libraries/bin/python benchmarks/aio/asyncio_speed.py

`make libraries` creates that Python. Release 0.4.0 runs the same plans, in turns with this checkout.
"""

import gc
import os
import subprocess
import sys
import tracemalloc
from collections.abc import Callable, Iterable
from concurrent.futures import ProcessPoolExecutor
from contextlib import ExitStack
from functools import cache
from importlib import import_module
from itertools import product
from multiprocessing import get_context
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from time import process_time
from unittest.mock import patch

from attrs import asdict, evolve
from hypothesis import settings

from seatrial.aio.definition import Definition
from seatrial.aio.fuzz import define
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.plan import Call, Fault, Plan
from seatrial.examples.replicated_store.test_store import TestStore

try:
    from seatrial.aio.execution.planner import draw_plan
    from seatrial.aio.execution.run import run_plan
except ModuleNotFoundError:  # the baseline imports this file too
    from seatrial.aio.planner import draw_plan
    from seatrial.aio.run import run_plan

ROOT = Path(__file__).parents[2]

BASELINE = "9f2ad9a3"

sys.path.append(str(ROOT / "tests" / "aio" / "libraries"))

PROGRAMS = {
    "swim-protocol": "fuzz_swim:TestConvergence",
    "aiocluster": "fuzz_aiocluster:TestSmallValues",
    "aiocluster, 25 kB values": "fuzz_aiocluster:TestLargeValues",
    "the template": "seatrial.examples.replicated_store.test_store:TestStore",
    "the template without history_key": f"{__name__}:WithoutKey",
}

OLD_TEMPLATE = "old_template.test_store:TestStore"

COMPARED = {
    **{name: reference for name, reference in PROGRAMS.items() if reference.startswith("fuzz_")},
    "the template of 0.4": OLD_TEMPLATE,
}

PLANS = 15

ROUNDS = 5

STACK = ExitStack()

Timing = tuple[float, float]
"""The simulated and the CPU seconds of a run."""


class WithoutKey(TestStore):
    history_key = None


def load(reference: str) -> type:
    module, _, name = reference.partition(":")
    return getattr(import_module(module), name)


@cache
def disks() -> Path:
    """Install the patches once for the process, as a test does for all its runs."""
    return STACK.enter_context(sandbox())


@cache
def definition_of(reference: str) -> Definition:
    return define(load(reference)())


def timed(run: Callable[[], float]) -> Timing:
    start = process_time()
    seconds = run()
    gc.collect(1)
    return seconds, process_time() - start


def time_plan(reference: str, plan: Plan) -> Timing:
    directory = disks()
    definition = definition_of(reference)
    return timed(lambda: run_plan(directory, definition, plan).seconds)


def draw_steps(reference: str, seed: int) -> tuple[list[dict], list[dict]]:
    """Return the faults and the calls of a plan, in a form that both releases read."""
    definition = definition_of(reference)
    plan = draw_plan(definition, seed, definition.values)
    return [asdict(fault, recurse=False) for fault in plan.faults], [*map(asdict, plan.calls)]


def time_steps(reference: str, seed: int, faults: list[dict], calls: list[dict]) -> Timing:
    steps = [*(Fault(**fault) for fault in faults), *(Call(**call) for call in calls)]
    return time_plan(reference, Plan(seed).with_steps(steps))


def time_test() -> float:
    """Return the CPU seconds of a whole test with 100 runs, which draws its own plans."""
    test = load(OLD_TEMPLATE)
    test.settings = settings(derandomize=True, database=None)
    start = process_time()
    test().test_keeps_its_properties()
    return process_time() - start


def speed(timings: Iterable[Timing]) -> float:
    simulated, used = map(sum, zip(*timings, strict=True))
    return simulated / used


def worker(checkout: Path, baseline: Path) -> ProcessPoolExecutor:
    """Return a new process that imports seatrial from a checkout."""
    pool = ProcessPoolExecutor(1, get_context("spawn"))
    with patch.object(sys, "path", [str(checkout), str(baseline), *sys.path]):
        assert pool.submit(location).result().is_relative_to(checkout)
    return pool


def location() -> Path:
    return Path(run_plan.__code__.co_filename)


def race(reference: str, baseline: Path) -> tuple[float, float]:
    """Return the speeds of this checkout and of the baseline, which take turns."""
    pairs = []
    with worker(ROOT, baseline) as new, worker(baseline, baseline) as old:
        for seed in (0, *range(PLANS)):
            steps = old.submit(draw_steps, reference, seed).result()
            pairs.append([pool.submit(time_steps, reference, seed, *steps).result() for pool in (new, old)])
        for pool in (new, old):
            pool.submit(restore).result()
    ours, theirs = zip(*pairs[1:], strict=True)  # the first pair warms up
    return speed(ours), speed(theirs)


def extract_baseline(directory: Path) -> None:
    archive = subprocess.check_output(["git", "archive", BASELINE, "seatrial"], cwd=ROOT)  # noqa: S607
    subprocess.run(["tar", "-x"], input=archive, cwd=directory, check=True)  # noqa: S607
    (directory / "old_template").mkdir()
    for file in (directory / "seatrial" / "examples" / "replicated_store").glob("*.py"):
        source = file.read_text().replace("seatrial.examples.replicated_store", "old_template")
        (directory / "old_template" / file.name).write_text(source)


def restore() -> None:
    """Undo the patches. A worker process exits without doing so."""
    STACK.close()


def compare(baseline: Path) -> None:
    print("| Simulated seconds per CPU second | now | 0.4 | ratio (range) |\n|---|---|---|---|")
    for name, reference in COMPARED.items():
        rounds = [race(reference, baseline) for _ in range(ROUNDS)]
        ratios = sorted(ours / theirs for ours, theirs in rounds)
        ours, theirs = map(median, zip(*rounds, strict=True))
        spread = f"{median(ratios):.2f} ({ratios[0]:.2f} to {ratios[-1]:.2f})"
        print(f"| {name} | {ours:.0f} | {theirs:.0f} | {spread} |", flush=True)
    ratios = []
    for _ in range(3):
        with worker(ROOT, baseline) as new, worker(baseline, baseline) as old:
            ratios.append(new.submit(time_test).result() / old.submit(time_test).result())
    print(f"\nThe whole test of that template takes {median(ratios):.2f} times the CPU time.\n", flush=True)


def repeat(plan: Plan, period: float) -> Plan:
    """Return a plan ten times in a row. Integer arguments stay unique."""
    steps: list[Fault | Call] = []
    for turn, step in product(range(10), plan.steps):
        steps.append(evolve(step, at=step.at + turn * period))
        if isinstance(step, Call):
            arguments = {
                key: str(10 * int(text) + turn) if text.isdecimal() else text
                for key, text in step.arguments.items()
            }
            steps[-1] = evolve(steps[-1], arguments=arguments)
    return plan.with_steps(steps)


def peak_memory(reference: str, plan: Plan) -> int:
    tracemalloc.start()
    time_plan(reference, plan)
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    return peak


def growth() -> None:
    print(
        "| Each plan ten times in a row | Simulated seconds per CPU second | Simulated time | CPU time "
        "| Peak memory | MiB |\n|---|---|---|---|---|---|"
    )
    for name, reference in PROGRAMS.items():
        definition = definition_of(reference)
        time_plan(reference, Plan(0))
        rows = []
        for seed in range(1, 1 + ROUNDS):
            short = draw_plan(definition, seed, definition.values)
            long = repeat(short, short.end + definition.recovery_seconds)
            rows.append(
                [(*time_plan(reference, plan), peak_memory(reference, plan)) for plan in (short, long)]
            )
        before, after = ([*map(sum, zip(*costs, strict=True))] for costs in zip(*rows, strict=True))
        ratios = " | ".join(
            f"{second / first:.1f} times" for first, second in zip(before, after, strict=True)
        )
        print(
            f"| {name} | {before[0] / before[1]:.0f} | {ratios} | {after[2] / ROUNDS / 2**20:.1f} |",
            flush=True,
        )


if __name__ == "__main__":
    if hasattr(os, "sched_setaffinity"):  # the cores of a shared machine differ in speed
        os.sched_setaffinity(0, {max(os.sched_getaffinity(0))})
    with TemporaryDirectory() as directory:
        extract_baseline(Path(directory))
        compare(Path(directory))
    with STACK:
        growth()
