import subprocess
import sys

from seatrial import replay

exercise = ["play", "raft", "--mutant", "vote-twice"]
saved = subprocess.run([sys.executable, "-m", "seatrial", *exercise, "--run", sys.argv[1], "-o", "run.json"])
if saved.returncode != 0 or replay("run.json").trace.property != "election-safety":
    sys.exit("Not solved")
print("Solved")
