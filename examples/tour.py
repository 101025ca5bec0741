"""``make trial``: run the main uses of seatrial, and print the key lines of each result."""

import re
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from seatrial.checker.cli.streams import configure_streams


def run(command: str, directory: Path | str, *, keep: str = ".", exit_code: int = 0) -> None:
    """Run a command and print the lines that match `keep`. Exit with its full output if it fails."""
    print(f"\n$ {command}", flush=True)
    result = subprocess.run(  # noqa: S603  # the commands below
        [sys.executable, "-X", "utf8", "-m", *command.split()],
        cwd=directory,
        capture_output=True,
        encoding="utf-8",
        errors="replace",
        check=False,
    )
    if result.returncode != exit_code:
        sys.exit(f"{result.stdout}{result.stderr}exit code {result.returncode}, expected {exit_code}")
    for line in result.stdout.splitlines():
        if match := re.match(keep, line):
            print(match.groupdict().get("part") or line)


def main() -> None:
    """Run the tour."""
    configure_streams()
    verdict = r"\S+: HOLDS|(?P<part>.* distinct states, .* depth \d+)"
    with TemporaryDirectory() as scratch:
        print("\n1. Fuzz crashes and partitions with pytest and Hypothesis")
        run("pytest -q examples/test_fuzz_raft.py", Path(__file__).parents[1], keep=r"raft:|\d+ passed")

        print("\n2. Check every state of a small Raft cluster and of an HA Kubernetes control plane")
        run("seatrial check raft", scratch, keep=verdict)
        run("seatrial check kubernetes-writes", scratch, keep=verdict)

        print("\n3. Let a server vote twice, get the shortest counterexample, and cite it")
        check = "seatrial check raft --mutant vote-twice --property election-safety -o trace.json"
        run(check, scratch, keep=r".*VIOLATED|Counterexample| +\d+\. ", exit_code=12)
        run("seatrial cite trace.json", scratch, keep="The seatrial authors")

        print("\n4. Prove with Z3 that an even number of etcd members adds no fault tolerance")
        run("seatrial prove even-member-adds-nothing", scratch)
    print("\nThese are excerpts. For the full output, run a command after: source .venv/bin/activate")


if __name__ == "__main__":
    main()
