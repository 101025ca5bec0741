"""Compare the CPU time and the file size of Raft stories with 100 and 1,000 requests.

Exits with 1 if the longer story costs more than 20 times as much in any column.
"""

import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from time import process_time

from seatrial import Cluster

MAX_RATIO = 20


def measure(requests: int) -> tuple[float, float, float]:
    """Return the seconds to run a story, the seconds to save it, and the megabytes of its file."""
    cluster = Cluster("raft")
    cluster.elect("n1")
    started = process_time()
    for _ in range(requests):
        cluster.request()
        cluster.settle()
    finished = process_time()
    with TemporaryDirectory() as directory:
        file = Path(directory, "story.json")
        cluster.save(file)
        return finished - started, process_time() - finished, file.stat().st_size / 1e6


def main() -> int:
    measure(10)  # warm up
    short = measure(100)
    long = measure(1000)
    ratios = [large / small for small, large in zip(short, long, strict=True)]
    print(f"{'requests':10}{'run, s':>10}{'save, s':>10}{'file, MB':>10}")
    for label, row in (("100", short), ("1,000", long), ("ratio", ratios)):
        print(f"{label:10}" + "".join(f"{value:10.2f}" for value in row))
    return int(max(ratios) > MAX_RATIO)


if __name__ == "__main__":
    sys.exit(main())
