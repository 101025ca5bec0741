"""Measure how fast `FuzzAsyncio` simulates, and how its cost grows with the length of a run.

    build/libraries/bin/python benchmarks/asyncio_speed.py [--prototype DIRECTORY]

`make libraries` creates that Python. With `--prototype`, the simulator that preceded `seatrial.aio` runs the
same faults and operations, in turns with seatrial. It has its own harnesses, and simplified transports.
"""

import argparse
import gc
import logging
import os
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
from time import process_time

from attrs import evolve

from seatrial.aio.definition import Definition
from seatrial.aio.fuzz import define
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.plan import Call, Fault, Plan, draw_plan
from seatrial.aio.run import run_plan
from seatrial.examples.replicated_store.test_store import TestStore

sys.path.append(str(Path(__file__).parents[1] / "tests" / "aio" / "libraries"))

PROGRAMS = {
    "swim-protocol": ("fuzz_swim:TestConvergence", "test_swim:Swim"),
    "aiocluster": ("fuzz_aiocluster:TestSmallValues", "test_aiocluster:Aiocluster"),
    "aiocluster, 25 kB values": ("fuzz_aiocluster:TestLargeValues", "test_aiocluster:LargeValues"),
    "the template": ("seatrial.examples.replicated_store.test_store:TestStore", None),
    "the template without history_key": (f"{__name__}:WithoutKey", None),
}

PLANS, ROUNDS = 15, 7

STACK = ExitStack()

Timing = tuple[float, float]
"""The simulated and the CPU seconds of a run."""


class WithoutKey(TestStore):
    history_key = None


def load(reference: str) -> type:
    module, _, name = reference.partition(":")
    return getattr(import_module(module), name)


def convert(plan) -> Plan:  # noqa: ANN001  # the prototype's plan
    """Return the same steps as a plan of seatrial."""
    steps: list[Fault | Call] = []
    for step in plan.steps:
        at, host, other, seconds = (
            step.at / 1000,
            f"n{step.host + 1}",
            f"n{step.other + 1}",
            step.length / 1000,
        )
        key, number = {"key": repr("abc"[step.other])}, str(step.at)
        calls = {"announce": {"version": number}, "put": {**key, "value": number}, "delete": key}
        faults = {
            "isolate": ("partition", (host,), 0),
            "partition": ("partition", tuple(dict.fromkeys((host, other))), 0),
            "cut": ("cut", (host, other), 0),
            "lossy": ("loss", (host,), 0.3),
            "slow": ("delay", (host,), 0.4),
        }
        kind, hosts, amount = faults.get(step.kind, (step.kind, (host,), 0))
        steps.append(
            Call(at, kind, host, calls[kind]) if kind in calls else Fault(at, kind, hosts, seconds, amount)
        )
    return Plan(plan.seed).with_steps(steps)


@cache
def disks() -> Path:
    """Install the patches once for the process, as a test does for all its runs."""
    return STACK.enter_context(sandbox())


@cache
def definition_of(name: str) -> Definition:
    return define(load(PROGRAMS[name][0])())


def timed(run: Callable[[], float]) -> Timing:
    start = process_time()
    seconds = run()
    gc.collect(1)
    return seconds, process_time() - start


def time_own(name: str, plan: Plan) -> Timing:
    directory, definition = disks(), definition_of(name)
    return timed(lambda: run_plan(directory, definition, plan).seconds)


def time_prototype(name: str, seed: int) -> Timing:
    logging.disable(logging.CRITICAL)
    cls = load(PROGRAMS[name][1])
    simulation = cls(cls.random_plan(seed))
    return timed(lambda: simulation.run().now)


def speed(timings: Iterable[Timing]) -> float:
    simulated, used = map(sum, zip(*timings, strict=True))
    return simulated / used


def race(name: str) -> tuple[float, float]:
    """Return the speeds of seatrial and the prototype. They take turns, each in a new process."""
    cls, context = load(PROGRAMS[name][1]), get_context("spawn")
    with ProcessPoolExecutor(1, context) as own, ProcessPoolExecutor(1, context) as other:
        pairs = [
            (
                own.submit(time_own, name, convert(cls.random_plan(seed))).result(),
                other.submit(time_prototype, name, seed).result(),
            )
            for seed in (0, *range(PLANS))
        ]
        own.submit(restore).result()
    ours, theirs = zip(*pairs[1:], strict=True)  # the first pair warms up
    return speed(ours), speed(theirs)


def restore() -> None:
    """Undo the patches. A worker process exits without doing so."""
    STACK.close()


def compare() -> None:
    print("| Simulated seconds per CPU second | seatrial | prototype | ratio (range) |\n|---|---|---|---|")
    for name in (name for name, (_, other) in PROGRAMS.items() if other):
        rounds = [race(name) for _ in range(ROUNDS)]
        ratios = sorted(ours / theirs for ours, theirs in rounds)
        ours, theirs = map(median, zip(*rounds, strict=True))
        spread = f"{median(ratios):.2f} ({ratios[0]:.2f} to {ratios[-1]:.2f})"
        print(f"| {name} | {ours:.0f} | {theirs:.0f} | {spread} |", flush=True)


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


def peak_memory(name: str, plan: Plan) -> int:
    tracemalloc.start()
    time_own(name, plan)
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    return peak


def growth() -> None:
    print(
        "| Each plan ten times in a row | Simulated seconds per CPU second | Simulated time | CPU time "
        "| Peak memory | MiB |\n|---|---|---|---|---|---|"
    )
    for name in PROGRAMS:
        definition = definition_of(name)
        time_own(name, Plan(0))
        rows = []
        for seed in range(1, 1 + ROUNDS):
            short = draw_plan(definition, seed, definition.values)
            long = repeat(short, short.end + definition.recovery_seconds)
            rows.append([(*time_own(name, plan), peak_memory(name, plan)) for plan in (short, long)])
        before, after = ([*map(sum, zip(*costs, strict=True))] for costs in zip(*rows, strict=True))
        ratios = " | ".join(
            f"{second / first:.1f} times" for first, second in zip(before, after, strict=True)
        )
        print(
            f"| {name} | {before[0] / before[1]:.0f} | {ratios} | {after[2] / ROUNDS / 2**20:.1f} |",
            flush=True,
        )


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--prototype", metavar="DIRECTORY")
    if hasattr(os, "sched_setaffinity"):  # the cores of a shared machine differ in speed
        os.sched_setaffinity(0, {max(os.sched_getaffinity(0))})
    if prototype := parser.parse_args().prototype:
        sys.path.append(prototype)
        compare()
        print()
    with STACK:
        growth()
