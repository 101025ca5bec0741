"""``make trial``: run the main uses of seatrial, and print the key lines of each result."""

import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from tempfile import TemporaryDirectory

from seatrial.cli.streams import configure_streams

FUZZED = r"test +runs|Test\w+ +\d|Not covered|\d+ passed"
VERDICT = r"\S+: HOLDS|  Every state"
ANSWER = r"  (It takes|The cluster survives) |  one failure, at worst.*(\n  .+)*"

CONCLUSION = """
All five steps gave the expected result. Step 3 found that the cluster survives any one failure, but
not every pair. Step 4 found the bug that it had planted. The other steps found nothing wrong.

What they did not check:
  - Step 1 tried only some runs, and no lost or duplicated messages or cut links.
  - Steps 2 and 3 tried every state, but only of small models. No real cluster was involved.
  - Step 5 holds for every cluster size, but is only about arithmetic.

Next, run source .venv/bin/activate. Then repeat a command above for its whole report, or follow
docs/start/your-own-system.md to check a model of your own."""


def run(command: str, directory: Path | str, *, keep: str = ".", exit_code: int = 0) -> str:
    """Return a command and the lines of its output that match `keep`. Exit with all of them if it fails."""
    result = subprocess.run(  # noqa: S603  # the commands below
        [sys.executable, "-X", "utf8", "-m", *command.split()],
        cwd=directory,
        capture_output=True,
        encoding="utf-8",
        errors="replace",
        check=False,
    )
    if result.returncode != exit_code:
        output = result.stdout + result.stderr
        sys.exit(f"\n$ {command}\n{output}exit code {result.returncode}, expected {exit_code}")
    matches = re.finditer(f"^(?:{keep}).*", result.stdout, re.MULTILINE)
    return "\n".join([f"\n$ {command}", *(match.group() for match in matches)])


def cite_counterexample(directory: str) -> str:
    """Find the counterexample of a mutant, and cite its trace."""
    check = "seatrial check raft --mutant vote-twice --property election-safety -o trace.json"
    found = run(check, directory, keep=r".*VIOLATED|Counterexample| +\d+\. ", exit_code=12)
    return f"{found}\n{run('seatrial cite trace.json', directory, keep='The seatrial authors')}"


def main() -> None:
    """Run the tour two commands at a time, and print the results in order."""
    configure_streams()
    root = Path(__file__).parents[1]
    with TemporaryDirectory() as scratch, ThreadPoolExecutor(2) as pool:
        fuzz = pool.submit(run, "pytest -q examples/test_fuzz_raft.py", root, keep=FUZZED)
        raft = pool.submit(run, "seatrial check raft", scratch, keep=VERDICT)
        proof = pool.submit(run, "seatrial prove even-member-adds-nothing", scratch)
        kubernetes = pool.submit(run, "seatrial check kubernetes-writes", scratch, keep=VERDICT)
        cluster = pool.submit(
            run, "seatrial check kubernetes-stacked --zones 3 --events 2", scratch, keep=ANSWER, exit_code=12
        )
        citation = pool.submit(cite_counterexample, scratch)
        sections = {
            "Fuzz Raft with random crashes and late messages, in pytest": [fuzz],
            "Check every state of a small Raft cluster and of an HA Kubernetes control plane": [
                raft,
                kubernetes,
            ],
            "Ask which failures a Kubernetes cluster in three zones survives": [cluster],
            "Plant a bug that lets a server vote twice, get the shortest counterexample, and cite it": [
                citation
            ],
            "Prove with Z3 that an even number of etcd members adds no fault tolerance": [proof],
        }
        for number, (title, commands) in enumerate(sections.items(), 1):
            print(f"\n{number}. {title}", flush=True)
            for command in commands:
                print(command.result(), flush=True)
    print(CONCLUSION)


if __name__ == "__main__":
    main()
