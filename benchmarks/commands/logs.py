"""Measure ``ask --logs`` on seven servers with up to twelve entries, from seeded random histories.

Exits with 1 if a question takes more than 5 CPU seconds, or is not fully answered.
"""

import resource
import subprocess
import sys
from random import Random

from seatrial.teaching.logs.question import Log, format_logs, holds, rank

MAX_SECONDS = 5
SERVERS = 7
ENTRIES = 12


def random_logs(random: Random, terms: int) -> list[Log]:
    """Return logs that can occur, the longest of which has `ENTRIES` entries."""
    logs: list[Log] = [()]
    while max(map(len, logs)) != ENTRIES:
        logs = [()] * SERVERS
        for term in range(1, terms + 1):
            logs.sort(key=rank)
            leader = random.randrange(SERVERS // 2, SERVERS)
            logs[leader] += (term,) * random.randrange(4)
            for follower in random.sample(range(SERVERS), random.randrange(SERVERS)):
                sent = logs[leader][: len(logs[leader]) - random.randrange(2)]
                if not holds(logs[follower], sent):
                    logs[follower] = sent
    return logs


def measure(logs: str) -> tuple[float, int]:
    """Return the CPU seconds and the exit code of the whole command."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    command = [sys.executable, "-m", "seatrial", "ask", "--logs", logs]
    result = subprocess.run(command, stdout=subprocess.DEVNULL, check=False)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime, result.returncode


def main() -> int:
    baseline, _ = measure("1")
    has_missed = False
    for terms in (7, 12, 20):
        for seed in range(3):
            seconds, code = measure(format_logs(random_logs(Random(seed), terms)))  # noqa: S311  # test data
            print(f"{terms} terms: {seconds:.1f} s, {seconds / baseline:.1f} times one entry, exit {code}")
            has_missed |= seconds > MAX_SECONDS or code != 0
    return int(has_missed)


if __name__ == "__main__":
    sys.exit(main())
