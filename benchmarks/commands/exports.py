"""Measure the CPU time, peak memory and output of each command that reads a long Raft trace.

Usage: exports.py DIRECTORY {growing,steady} STEPS [ROW ...]

In the growing trace, a request is committed every ten steps. In the steady one, the leader only sends
heartbeats. The trace is kept in DIRECTORY for later runs. Each command runs in a process of its own, with an
empty cache, and is stopped at `MAX_SECONDS` of CPU time or `MAX_BYTES` of memory. Linux only.
"""

import os
import resource
import subprocess
import sys
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from tempfile import TemporaryDirectory

from seatrial import Cluster
from seatrial.render import TRACE_FORMATS

MAX_SECONDS = 120
MAX_BYTES = 4 * 2**30

ROWS = {
    "replay": ["replay"],
    "cite": ["cite"],
    **{form: ["show", "--format", form] for form in ("text", "json", *TRACE_FORMATS)},
    "summary": ["show", "--summary"],
}


def save_trace(file: Path, kind: str, steps: int) -> None:
    cluster = Cluster("raft")
    cluster.elect("n1")
    for _ in range(steps // (10 if kind == "growing" else 6)):
        if kind == "growing":
            cluster.request()
            cluster.settle()
        else:
            cluster.send()
            cluster.deliver(source="n1")
            cluster.deliver(to="n1")
    cluster.save(file)


def limit() -> None:
    resource.setrlimit(resource.RLIMIT_CPU, (MAX_SECONDS, MAX_SECONDS))
    resource.setrlimit(resource.RLIMIT_AS, (MAX_BYTES, MAX_BYTES))


def measure(row: str, trace: Path) -> str:
    """Run the command of a row, and return that row of a Markdown table."""
    with TemporaryDirectory() as directory, Path(directory, "output").open("wb") as output:
        process = subprocess.Popen(
            [sys.executable, "-m", "seatrial", *ROWS[row], trace],
            stdout=output,
            stderr=subprocess.DEVNULL,
            env={**os.environ, "SEATRIAL_CACHE_DIR": directory},
            preexec_fn=limit,  # noqa: PLW1509  # there are no threads
        )
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = code = os.waitstatus_to_exitcode(status)
        size = os.fstat(output.fileno()).st_size
    seconds, megabytes = usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6
    return f"| {row} | {seconds:.1f} | {megabytes:,.0f} | {size / 1e6:.2f} | {code} |"


def main(directory: str, kind: str, steps: str, *rows: str) -> None:
    trace = Path(directory, f"{kind}-{steps}.json")
    if not trace.exists():
        # A child process starts with its parent's peak memory, so this one must stay small.
        with ProcessPoolExecutor(1) as pool:
            pool.submit(save_trace, trace, kind, int(steps)).result()
    print("| Command | CPU s | Memory, MB | Output, MB | Exit code |\n|---|--:|--:|--:|--:|")
    for row in rows or ROWS:
        print(measure(row, trace), flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
