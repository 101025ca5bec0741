"""Time ``seatrial prove`` on the named proofs, or on all lemmas and protocol proofs.

Ratios are to ``prove raft`` in the same run. Exits with 1 if a proof fails or takes over 60 CPU seconds.
"""

import os
import subprocess
import sys

from seatrial.registry.catalogue import inductions, lemmas

MAX_SECONDS = 60
BASELINE = "raft"


def children_seconds() -> float:
    times = os.times()
    return times.children_user + times.children_system


def main(names: list[str]) -> int:
    seconds = {}
    has_failed = False
    for name in dict.fromkeys([BASELINE, *names]):
        start = children_seconds()
        command = [sys.executable, "-m", "seatrial", "prove", name]
        code = subprocess.run(command, stdout=subprocess.DEVNULL, check=False).returncode
        seconds[name] = children_seconds() - start
        ratio = seconds[name] / seconds[BASELINE]
        print(f"{name:40} {seconds[name]:5.1f} CPU s {ratio:5.1f} x {BASELINE}  exit {code}", flush=True)
        has_failed |= code != 0 or seconds[name] > MAX_SECONDS
    return int(has_failed)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:] or [proof.name for proof in (*inductions(), *lemmas())]))
