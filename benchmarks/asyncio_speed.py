"""Measure how fast `FuzzAsyncio` simulates, and how its cost grows with the length of a run.

    build/libraries/bin/python benchmarks/asyncio_speed.py [--prototype DIRECTORY]

`make libraries` creates that Python. With `--prototype`, the simulator that preceded `seatrial.aio` runs the same
faults and operations, in turns with seatrial. It has its own harnesses, and replaces asyncio's transports.
"""

import argparse
import gc
import logging
import sys
import tracemalloc
from importlib import import_module
from pathlib import Path
from statistics import median
from time import process_time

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

PLANS, ROUNDS = 15, 7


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


def own_speed(cls: type, plans: list[Plan]) -> float:
    definition = define(cls())
    with sandbox() as box:
        start = process_time()
        seconds = sum(run_plan(box, definition, plan).seconds for plan in plans)
        gc.collect(1)
        return seconds / (process_time() - start)


def prototype_speed(cls: type) -> float:
    logging.disable(logging.CRITICAL)
    start = process_time()
    seconds = sum(cls(cls.random_plan(seed)).run().now for seed in range(PLANS))
    gc.collect(1)
    return seconds / (process_time() - start)


def compare(*, has_prototype: bool) -> None:
    print("| Simulated seconds per CPU second | seatrial | prototype | ratio (range) |\n|---|---|---|---|")
    for name, (own, other) in PROGRAMS.items():
        cls, definition = load(own), define(load(own)())
        if other is None or not has_prototype:
            plans = [draw_plan(definition, seed, definition.values) for seed in range(PLANS)]
            print(f"| {name} | {median(own_speed(cls, plans) for _ in range(ROUNDS)):.0f} | | |")
            continue
        plans = [convert(load(other).random_plan(seed)) for seed in range(PLANS)]
        pairs = [(own_speed(cls, plans), prototype_speed(load(other))) for _ in range(ROUNDS + 1)][1:]
        ratios = [ours / theirs for ours, theirs in pairs]
        ours, theirs = map(median, zip(*pairs, strict=True))
        print(
            f"| {name} | {ours:.0f} | {theirs:.0f} | {median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f}) |"
        )


def cost(cls: type, seconds: int) -> tuple[float, float, float]:
    """Return the simulated seconds, CPU seconds and mean peak of allocated bytes of three plans."""
    definition = define(type(cls.__name__, (cls,), {"seconds": seconds})())
    plans, peaks = [draw_plan(definition, seed, definition.values) for seed in (1, 2, 3)], []
    with sandbox() as box:
        run_plan(box, definition, Plan(0))
        start = process_time()
        simulated = sum(run_plan(box, definition, plan).seconds for plan in plans)
        used = process_time() - start
        for plan in plans:
            tracemalloc.start()
            run_plan(box, definition, plan)
            peaks.append(tracemalloc.get_traced_memory()[1])
            tracemalloc.stop()
    return simulated, used, sum(peaks) / len(peaks)


def growth() -> None:
    print(
        "\n| From `seconds` = 40 to 400 | Simulated time | CPU time | Peak memory | MiB at 400 |\n|---|---|---|---|---|"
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
