"""Time the table of components and each step of a procedure, as multiples of ``check --events 1``.

The table is timed as a command, and the steps within one process. A step is compared with the search of a
cluster that has as many control-plane hosts. The script exits with 1 if a target is missed.
"""

import resource
import runpy
import subprocess
import sys
from pathlib import Path
from statistics import median
from time import process_time

from seatrial import check

TABLE_TARGET = 2.0
STEP_TARGET = 1.5
REPETITIONS = 3

GOALS = ["writes-succeed", "new-pod-runs", "replicas-restored"]

RUNBOOK = Path(__file__).parents[2] / "examples" / "runbook.py"


def command_seconds(*arguments: str) -> float:
    """Return the CPU time of a command of seatrial."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run([sys.executable, "-m", "seatrial", *arguments], check=True, stdout=subprocess.DEVNULL)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def check_seconds(control_planes: int, goals: list[str]) -> float:
    """Return the CPU time of the search of a cluster without a story, once its modules are loaded."""
    times = []
    for _ in range(REPETITIONS):
        start = process_time()
        check("kubernetes-stacked", control_planes=control_planes, events=1, never=goals)
        times.append(process_time() - start)
    return median(times)


def main() -> int:
    """Print the ratios."""
    table = median(
        command_seconds("ask", "components") / command_seconds("check", "kubernetes-stacked", "--events", "1")
        for _ in range(REPETITIONS)
    )
    print(f"ask components: {table:.2f} (target {TABLE_TARGET})")
    example = runpy.run_path(str(RUNBOOK))
    plain = {size: check_seconds(size, GOALS) for size in (3, 4, 5, 6)}
    ratios = []
    of_default = []
    for title, steps in example["PROCEDURES"].items():
        size = 3
        start = process_time()
        # A step that is refused ends its procedure.
        for (verb, *_), (step, _, _) in zip(steps, example["runbook"](steps), strict=False):
            seconds = process_time() - start
            size += verb in {"add_member", "add_learner"}
            ratios.append(seconds / plain[size])
            of_default.append(seconds / plain[3])
            print(f"{title}, {step}: {ratios[-1]:.2f}, and {of_default[-1]:.2f} of three control planes")
            start = process_time()
    print(f"a step: median {median(ratios):.2f}, at most {max(ratios):.2f} (target {STEP_TARGET})")
    print(f"against three control planes: median {median(of_default):.2f}, at most {max(of_default):.2f}")
    return int(table > TABLE_TARGET or max(ratios) > STEP_TARGET)


if __name__ == "__main__":
    sys.exit(main())
