"""Time what users do: test a property, a mutant or a model of their own, in each of three ways.

    python benchmarks/commands/users_work.py [WORD...] [--checkout DIRECTORY] [--seconds N]

Each row is the CPU time of one whole process, in which everything holds. The command line runs ``check``,
and pytest a default `Fuzz`. Python runs a story of ten failures or, for a model of the user's, ``check``. The
last column divides by the same work without the user's code. With words, such as ``raft small``, only the
rows that have them all are run. The exit code is 1 if a process fails.
"""

import os
import resource
import signal
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Iterator, Mapping
from itertools import product
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]

OWN_CODE = '''
from seatrial.examples.paxos import paxos
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.raft.rules import Raft

def commits_are_in_the_log(cluster):
    return all(server.commit_index <= len(server.log) for server in cluster.servers)

def terms_never_fall(before, after):
    return all(old.term <= new.term for old, new in zip(before.servers, after.servers))

def pods_are_on_workers(cluster):
    workers = [worker.name for worker in cluster.workers]
    return all(pod.node in workers for pod in cluster.pods if pod.node)

def pods_appear_in_small_numbers(before, after):
    return len(after.pods) <= len(before.pods) + 8

class RewordedRaft(Raft):
    """The correct rule in other words."""

    def campaign_term(self, current_term):
        return 1 + current_term

class RewordedCluster(Kubernetes):
    """The correct rule in other words."""

    def may_evict(self, not_ready, nodes):
        return nodes > not_ready
'''

FUZZ = """
from seatrial import Fuzz
import mine

class TestIt(Fuzz):
    scenario = {scenario!r}
    parameters = {parameters}
    properties = [{property}]
    mutant = {mutant}
"""

STORY = """
from seatrial import Cluster
import mine

cluster = Cluster({scenario!r}, properties=[{property}], mutant={mutant}, **{parameters})
for name in {victims} * 5:
    cluster.crash(name)
    cluster.settle()
    cluster.restart(name)
    cluster.settle()
"""

CHECK = """
from seatrial import check

check({scenario!r}, **{parameters})
"""

NONE = "none"
WAYS = ("command", "python", "pytest")


class Use(NamedTuple):
    """A scenario with its sizes, the names of the user's code in `OWN_CODE`, and the victims of a story."""

    scenario: str
    sizes: Mapping[str, Mapping[str, int]]
    code: Mapping[str, str]
    victims: tuple[str, ...] = ()


USES = {
    "raft": Use(
        "raft",
        {"small": {"servers": 3}, "large": {"servers": 5}},
        {
            NONE: "",
            "invariant": "commits_are_in_the_log",
            "steps": "terms_never_fall",
            "mutant": "RewordedRaft",
        },
        ("n1", "n2"),
    ),
    "kubernetes": Use(
        "kubernetes-stacked",
        {"small": {}, "large": {"control_planes": 5, "zones": 3}},
        {
            NONE: "",
            "invariant": "pods_are_on_workers",
            "steps": "pods_appear_in_small_numbers",
            "mutant": "RewordedCluster",
        },
        ("cp1", "w1"),
    ),
    "paxos": Use("mine:paxos", {"small": {"acceptors": 2}, "large": {"acceptors": 3}}, {"model": ""}),
}


def program(use: Use, size: str, code: str, way: str) -> tuple[str, list[str]]:
    """Return the text of ``test_it.py``, and the arguments of Python."""
    name = use.code[code]
    parameters = use.sizes[size]
    if way == "command":
        options = [f"--{key.replace('_', '-')}={value}" for key, value in parameters.items()]
        if name:
            options += ["--mutant" if code == "mutant" else "--add-property", f"mine:{name}"]
        return "", ["-m", "seatrial", "check", use.scenario, *options]
    template = FUZZ if way == "pytest" else STORY if use.victims else CHECK
    source = template.format(
        scenario=use.scenario,
        parameters=parameters,
        property=f"mine.{name}" if name and code != "mutant" else "",
        mutant=f"mine.{name}" if code == "mutant" else None,
        victims=use.victims,
    )
    return source, ["-m", "pytest", "-q", "--hypothesis-seed=0"] if way == "pytest" else ["test_it.py"]


def measure(checkout: Path, source: str, arguments: list[str], limit: int) -> float | None:
    """Return the CPU seconds of a program, or None if it has reached the limit."""
    with TemporaryDirectory() as directory:
        Path(directory, "mine.py").write_text(OWN_CODE, encoding="utf-8")
        Path(directory, "test_it.py").write_text(source, encoding="utf-8")
        command = [sys.executable, *arguments]
        environment = os.environ | {"PYTHONPATH": str(checkout)}
        with subprocess.Popen(command, cwd=directory, env=environment, stdout=sys.stderr) as process:
            resource.prlimit(process.pid, resource.RLIMIT_CPU, (limit, limit))
            _, status, usage = os.wait4(process.pid, 0)
    if os.waitstatus_to_exitcode(status) == -signal.SIGKILL and usage.ru_utime + usage.ru_stime > limit - 1:
        return None
    if status:
        raise SystemExit(f"{' '.join(arguments)} has failed:\n{source}")
    return usage.ru_utime + usage.ru_stime


def rows() -> Iterator[tuple[str, str, str, str]]:
    """Yield the use, the size, the way and the user's code of each row."""
    for name, use in USES.items():
        yield from product([name], use.sizes, WAYS, use.code)


def main() -> None:
    """Print the table."""
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("words", nargs="*", metavar="WORD")
    parser.add_argument("--checkout", type=Path, default=ROOT, help="measure another release")
    parser.add_argument("--seconds", type=int, default=600, help="the CPU time at which a row is ended")
    options = parser.parse_args()
    chosen = [row for row in rows() if {*options.words} <= {*row}]
    if not chosen:
        parser.error(f"no row has all those words; one row is: {' '.join(next(rows()))}")
    print("| Use | Size | Way | Own code | CPU s | Against none |\n|---|---|---|---|--:|--:|")
    plain: dict[tuple[str, str, str], float | None] = {}
    for name, size, way, code in chosen:
        seconds = measure(options.checkout.resolve(), *program(USES[name], size, code, way), options.seconds)
        base = plain.get((name, size, way))
        if code == NONE:
            plain[name, size, way] = seconds
        shown = f"over {options.seconds}" if seconds is None else f"{seconds:.1f}"
        ratio = f"{seconds / base:.1f}" if seconds and base else ""
        print(f"| {name} | {size} | {way} | {code} | {shown} | {ratio} |", flush=True)


if __name__ == "__main__":
    main()
