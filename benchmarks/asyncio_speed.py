"""Measure how fast `FuzzAsyncio` simulates, and how its cost grows with the length of a run.

    build/libraries/bin/python benchmarks/asyncio_speed.py [--prototype DIRECTORY]

`make libraries` creates that Python. With `--prototype`, the simulator that preceded `seatrial.aio` runs the
same faults and operations, in turns with seatrial. It has its own harnesses, and simplified transports.
"""

import argparse
import gc
import logging
import sys
import tracemalloc
from collections.abc import Iterable
from importlib import import_module
from pathlib import Path
from statistics import median
from time import process_time

from seatrial.aio.definition import Definition
from seatrial.aio.fuzz import define
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.plan import Call, Fault, Plan, draw_plan
from seatrial.aio.run import run_plan

sys.path.append(str(Path(__file__).parents[1] / "tests" / "aio" / "libraries"))

PROGRAMS = {
    "swim-protocol": ("fuzz_swim:TestSwim", "test_swim:Swim"),
    "aiocluster": ("fuzz_aiocluster:TestSmallValues", "test_aiocluster:Aiocluster"),
    "aiocluster, 25 kB values": ("fuzz_aiocluster:TestLargeValues", "test_aiocluster:LargeValues"),
    "the template": ("seatrial.examples.replicated_store.test_store:TestStore", None),
}

PLANS, ROUNDS = 15, 5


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


def time_own(definition: Definition, plan: Plan) -> tuple[float, float]:
    """Return the simulated and the CPU seconds of a run. A test installs the patches only once."""
    with sandbox() as directory:
        start = process_time()
        seconds = run_plan(directory, definition, plan).seconds
        gc.collect(1)
        return seconds, process_time() - start


def time_prototype(cls: type, seed: int) -> tuple[float, float]:
    start = process_time()
    seconds = cls(cls.random_plan(seed)).run().now
    gc.collect(1)
    return seconds, process_time() - start


def speed(timings: Iterable[tuple[float, float]]) -> float:
    simulated, used = map(sum, zip(*timings, strict=True))
    return simulated / used


def compare(*, has_prototype: bool) -> None:
    print("| Simulated seconds per CPU second | seatrial | prototype | ratio (range) |\n|---|---|---|---|")
    logging.disable(logging.CRITICAL)  # for the prototype
    for name, (own, other) in PROGRAMS.items():
        definition = define(load(own)())
        if other is None or not has_prototype:
            plans = [draw_plan(definition, seed, definition.values) for seed in range(PLANS)]
            speeds = [speed(time_own(definition, plan) for plan in plans) for _ in range(ROUNDS)]
            print(f"| {name} | {median(speeds):.0f} | | |")
            continue
        cls, rounds = load(other), []
        for _ in range(ROUNDS + 1):  # the first one warms up
            pairs = [
                (time_own(definition, convert(cls.random_plan(seed))), time_prototype(cls, seed))
                for seed in range(PLANS)
            ]
            rounds.append([*map(speed, zip(*pairs, strict=True))])
        ratios = sorted(ours / theirs for ours, theirs in rounds[1:])
        ours, theirs = map(median, zip(*rounds[1:], strict=True))
        spread = f"{median(ratios):.2f} ({ratios[0]:.2f} to {ratios[-1]:.2f})"
        print(f"| {name} | {ours:.0f} | {theirs:.0f} | {spread} |")


def cost(cls: type, seconds: int) -> tuple[float, float, float]:
    """Return the simulated seconds, CPU seconds and mean peak of allocated bytes of three plans."""
    definition = define(type(cls.__name__, (cls,), {"seconds": seconds})())
    plans, peaks = [draw_plan(definition, seed, definition.values) for seed in (1, 2, 3)], []
    with sandbox() as directory:
        run_plan(directory, definition, Plan(0))
        start = process_time()
        simulated = sum(run_plan(directory, definition, plan).seconds for plan in plans)
        used = process_time() - start
        for plan in plans:
            tracemalloc.start()
            run_plan(directory, definition, plan)
            peaks.append(tracemalloc.get_traced_memory()[1])
            tracemalloc.stop()
    return simulated, used, sum(peaks) / len(peaks)


def growth() -> None:
    print(
        "\n| From `seconds` = 40 to 400 | Simulated time | CPU time | Peak memory | MiB at 400 |"
        "\n|---|---|---|---|---|"
    )
    for name, (own, _) in PROGRAMS.items():
        short, long = cost(load(own), 40), cost(load(own), 400)
        ratios = " | ".join(f"{after / before:.1f} times" for before, after in zip(short, long, strict=True))
        print(f"| {name} | {ratios} | {long[2] / 2**20:.1f} |")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--prototype", metavar="DIRECTORY")
    directory = parser.parse_args().prototype
    sys.path += [directory] if directory else []
    compare(has_prototype=directory is not None)
    growth()
