"""Measure how closely commands respect their time and memory limits.

    python benchmarks/limits/overrun.py [--seconds 1 10] [--only TEXT]

Times cover the whole process, from start to exit. The exit code is 1 if a command overruns its time limit by
more than 10% or one second, whichever is larger, or its memory limit by more than 10%.
"""

import argparse
import subprocess
import sys
from contextlib import suppress
from pathlib import Path
from time import monotonic, sleep

import psutil

from seatrial.objects.runtime.watchdog import MAX_CALL_SECONDS

TIME_LIMITED = (
    "check runaway:endless_property",
    "check runaway:endless_property --engine reference",
    "check runaway:endless_goal",
    "check runaway:endless_construction",
    "check runaway:slow",
    "check runaway:slow --engine reference",
    "check runaway:counters",
    "check runaway:counters --engine reference",
    "check runaway:counters --count 1000",
    "check runaway:liveness",
    "check raft --servers 5 --requests 1000",
    "check raft --deepen",
    "simulate runaway:slow",
    "simulate raft --servers 5 --terms 3 --entries 2 --in-flight none --strategy macro-steps",
)
ENDLESS_CALLS = {"runaway:endless_property": 12, "runaway:endless_goal": 2}
"""The exit codes of these models if the limit on one call is reached before the time limit."""
REFUSED = ("check runaway:counters --count 100000", "check raft --requests 100000")
MEMORY_LIMITED = ("check runaway:counters", "check runaway:counters --count 1000", "check runaway:liveness")
MEMORY_MIB = 1000


def measure(command: str, timeout: float) -> tuple[int, float, float]:
    """Run a command; return its exit code, its duration in seconds and its peak memory in MiB."""
    start, peak = monotonic(), 0
    process = psutil.Popen(
        [sys.executable, "-m", "seatrial", *command.split()],
        cwd=Path(__file__).parent,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
    )
    while process.poll() is None:
        with suppress(psutil.NoSuchProcess):
            peak = max(peak, process.memory_info().rss)
            if monotonic() - start > timeout:
                process.kill()
        sleep(0.01)
    return process.returncode, monotonic() - start, peak / 2**20


def expected_codes(command: str, seconds: float) -> set[int]:
    """Return the exit codes that a command may have under a time limit."""
    model = command.split()[1]
    if model not in ENDLESS_CALLS:
        return {0, 20}
    return {20, ENDLESS_CALLS[model]} if seconds > MAX_CALL_SECONDS else {20}


def main() -> int:
    """Print one table row per command."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, nargs="*", default=[1, 10], help="the time limits to try")
    parser.add_argument("--only", default="", help="run only the commands that contain this text")
    options = parser.parse_args()
    for command in ("check raft-learner", "check raft --deepen --time-limit 15", "simulate raft --runs 1"):
        measure(command, 300)  # compile the kernels, which time limits exclude
    cases = [  # the command, its expected exit codes and the seconds allowed
        *(
            (
                f"{command} --time-limit {seconds:g}",
                expected_codes(command, seconds),
                seconds + max(1, seconds / 10),
            )
            for seconds in options.seconds
            for command in TIME_LIMITED
        ),
        *((command, {2}, 2) for command in REFUSED),
        *((f"{command} --max-memory {MEMORY_MIB}", {20}, 300) for command in MEMORY_LIMITED),
    ]
    misses = 0
    print("| command | exit code | seconds | peak MiB | target |\n|---|--:|--:|--:|---|")
    for command, codes, allowed in cases:
        if options.only in command:
            code, seconds, peak = measure(command, allowed + 20)
            fits = "--max-memory" not in command or peak <= 1.1 * MEMORY_MIB
            passed = code in codes and seconds <= allowed and fits
            misses += not passed
            print(f"| `{command}` | {code} | {seconds:.2f} | {peak:.0f} | {'met' if passed else 'MISSED'} |")
    return int(misses > 0)


if __name__ == "__main__":
    sys.exit(main())
