import subprocess
import sys

from seatrial import replay

exercise = "play kubernetes-stacked --control-planes 4 --worker-nodes 2 --replicas 1".split()
saved = subprocess.run([sys.executable, "-m", "seatrial", *exercise, "--run", sys.argv[1], "-o", "run.json"])
if saved.returncode != 0:
    sys.exit("Not solved")
replayed = replay("run.json")
failures = [action.kind for action in replayed.run if replayed.system.is_fault(action)]
if failures != ["die", "die"] or replayed.trace.property != "writes-succeed":
    sys.exit("Not solved")
print("Solved")
