"""Compare the CPU time of a newcomer's first commands with that of another checkout.

    python benchmarks/commands/startup.py OTHER_CHECKOUT [--turns N] [--only TEXT]

The checkouts run in turns, with bytecode, as pip installs them. Each figure is the median CPU time of a whole
process and its children. Each turn begins with an empty kernel cache.
"""

import os
import subprocess
import sys
from argparse import ArgumentParser
from collections import defaultdict
from pathlib import Path
from shutil import copytree, ignore_patterns
from statistics import median
from tempfile import TemporaryDirectory, mkdtemp

ROOT = Path(__file__).parents[2]

COMMANDS = {
    "first `check raft`": "check raft",
    "second `check raft`": "check raft",
    "`show ID`": "show ST-2PAWDJDPDQ",
}


def install(checkout: Path, directory: Path) -> Path:
    """Copy a checkout's package to a directory, without cached kernels, and compile its bytecode."""
    copytree(checkout / "seatrial", directory / "seatrial", ignore=ignore_patterns("__pycache__"))
    subprocess.run([sys.executable, "-m", "compileall", "-q", directory], check=True)
    return directory


def cpu_seconds(command: str, directory: Path, cache: str) -> float:
    """Run a command with the package in a directory, and return its CPU time."""
    before = os.times()
    subprocess.run(
        [sys.executable, "-m", "seatrial", *command.split()],
        cwd=directory,
        env=os.environ | {"SEATRIAL_CACHE_DIR": cache},
        capture_output=True,
        check=True,
    )
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system


def main() -> None:
    """Print the table."""
    parser = ArgumentParser(description=(__doc__ or "").partition("\n")[0])
    parser.add_argument("other", type=Path, help="the root of the other checkout")
    parser.add_argument("--turns", type=int, default=3, help="number of runs per checkout")
    parser.add_argument("--only", default="", help="run only the commands that contain this text")
    args = parser.parse_args()
    commands = {label: command for label, command in COMMANDS.items() if args.only in command}
    seconds: dict[tuple[str, Path], list[float]] = defaultdict(list)
    with TemporaryDirectory() as temporary:
        theirs = install(args.other, Path(temporary, "other"))
        ours = install(ROOT, Path(temporary, "this"))
        for directory in [theirs, ours] * args.turns:
            cache = mkdtemp(dir=temporary)
            for label, command in commands.items():
                seconds[label, directory].append(cpu_seconds(command, directory, cache))
    print("| Command | Other, CPU s | This, CPU s | Speed-up |\n|---|--:|--:|--:|")
    for label in commands:
        before = median(seconds[label, theirs])
        after = median(seconds[label, ours])
        print(f"| {label} | {before:.2f} | {after:.2f} | {before / after:.2f} |")


if __name__ == "__main__":
    main()
