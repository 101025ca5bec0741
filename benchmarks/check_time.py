"""Measure how long ``seatrial check raft`` takes to answer. Run this with two free cores.

    python benchmarks/check_time.py mutants [NAME...]       the command's CPU time, against that from Python
    python benchmarks/check_time.py samples OTHER_CHECKOUT  CPU time with the sampled searches, against 0.6.0
    python benchmarks/check_time.py cores OTHER_CHECKOUT    wall-clock time, against release 0.6.0

The exit code is 1 if a target is missed.
"""

import os
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Iterator, Sequence
from pathlib import Path
from statistics import median

import mistakes

from seatrial.model.raft.rules import Raft

HERE = Path(__file__).parent
MAX_CPU_RATIO = 1.5
MAX_WALL_RATIO = 0.65
MAX_SAMPLED_RATIO = 1.4
TURNS = 3
FEATURES = ("raft-single-change", "raft-snapshots", "raft-reads", "raft-etcd-server")

CHECK = ("-m", "seatrial", "check", "raft")
CALL = """
import sys, seatrial
try:
    seatrial.check("raft", mutant=sys.argv[1])
except seatrial.CheckFailed as error:
    sys.exit(error.report.exit_code)
"""


def measure(arguments: Sequence[str], directory: Path, code: int) -> tuple[float, float]:
    """Return the CPU seconds of a process and its children, and its wall-clock seconds."""
    before = os.times()
    process = subprocess.run([sys.executable, *arguments], cwd=directory, capture_output=True, check=False)
    after = os.times()
    if process.returncode != code:
        raise SystemExit(f"{arguments} ended with {process.returncode}: {process.stderr.decode()}")
    cpu = after.children_user + after.children_system - before.children_user - before.children_system
    return cpu, after.elapsed - before.elapsed


def compare_mutants(names: Sequence[str]) -> Iterator[bool]:
    classes = (item for item in vars(mistakes).values() if isinstance(item, type) and issubclass(item, Raft))
    for name in names or [item.__name__ for item in classes if item.__module__ == mistakes.__name__]:
        command, _ = measure([*CHECK, "--mutant", f"mistakes:{name}"], HERE, 12)
        call, _ = measure(["-c", CALL, f"mistakes:{name}"], HERE, 12)
        print(f"{name}: {command:.1f} s against {call:.1f} s, {command / call:.2f}", flush=True)
        yield command / call <= MAX_CPU_RATIO


def compare_cores(other: Path) -> Iterator[bool]:
    for checkout in (other, HERE.parent):
        measure([*CHECK, "--no-deepen"], checkout, 0)  # warms the caches
    for options in ([], ["--servers", "5"]):
        times: dict[Path, list[float]] = {other: [], HERE.parent: []}
        for _ in range(TURNS):
            for checkout, seconds in times.items():
                seconds.append(measure([*CHECK, *options], checkout, 0)[1])
        old, new = map(median, times.values())
        print(f"{' '.join(['check raft', *options])}: {new:.1f} s against {old:.1f} s, {new / old:.2f}")
        yield new / old <= MAX_WALL_RATIO


def compare_samples(other: Path) -> Iterator[bool]:
    def cpu_times(scenario: str) -> list[float]:
        return [measure(["-m", "seatrial", "check", scenario], path, 0)[0] for path in (other, HERE.parent)]

    unit, new = map(median, zip(*(cpu_times("raft") for _ in range(TURNS)), strict=True))
    print(f"check raft: {new:.1f} s against {unit:.1f} s, {new / unit:.2f}", flush=True)
    yield new / unit <= MAX_SAMPLED_RATIO
    for scenario in FEATURES:
        old, new = cpu_times(scenario)
        print(
            f"check {scenario}: {new:.1f} s against {old:.1f} s, adding {(new - old) / unit:.2f}", flush=True
        )
        yield new - old <= unit


def main() -> int:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("mutants").add_argument("names", nargs="*")
    commands.add_parser("cores").add_argument("other", type=Path)
    commands.add_parser("samples").add_argument("other", type=Path)
    arguments = parser.parse_args()
    if arguments.command == "cores":
        results = list(compare_cores(arguments.other))
    elif arguments.command == "samples":
        results = list(compare_samples(arguments.other))
    else:
        results = list(compare_mutants(arguments.names))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
