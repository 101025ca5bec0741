"""Check each whole cluster with one option at a time, and measure how long the answer takes.

    python benchmarks/cluster/cluster_options.py [--scenario NAME] [--only OPTION ...]

Each parameter gets its smallest value other than the default. The exit code is 1 if a command needs more than
`MAX_SECONDS` of CPU time, or ends with neither a verdict nor a refusal.
"""

import resource
import subprocess
import sys
from argparse import ArgumentParser
from collections.abc import Iterator
from tempfile import TemporaryDirectory

from seatrial.core.scenario import Scenario
from seatrial.registry.catalogue import find_scenario

MAX_SECONDS = 60

OUTCOMES = {0: "holds", 2: "refused", 12: "violated", 14: "vacuous", 20: "incomplete"}

NAMED_VALUES = {
    "control-plane-zones": "a,a,a",
    "worker-zones": "a,a,a",
    "member-zones": "a,a,a",
    "spare-zones": "a",
    "first-nodes": "w1,w1",
    "api-endpoint": "balancer",
    "health-check": "tcp",
}

OTHER_OPTIONS = (
    "",
    "--events 2",
    "--time-limit 10m",
    "--engine compiled",
    "--categories host",
    "--mutant no-authoriser",
    "--mutant take-name-for-pod",
    "--property new-pod-runs",
    "--property election-safety",
    "--property pod-replaced-after-failover",
    "--never new-pod-runs",
    "--deadlock",
    "--symmetry",
    "--no-fairness",
    "--coverage",
    "--workers 2",
    "--max-states 1",
    "--max-depth 1",
    "--max-memory 1M",
    "--time-limit 1",
)
"""``--engine``, ``--deepen``, ``--checkpoint``, ``--cluster`` and ``--revision 1`` are left out. They ask for
the search of all states, which does not end."""


def options_of(scenario: Scenario) -> Iterator[str]:
    """Yield each option with its value."""
    yield from OTHER_OPTIONS
    defaults = scenario.with_defaults(scenario.complete({}))
    for parameter in scenario.parameters:
        smallest = parameter.minimum + (parameter.minimum == defaults[parameter.name])
        if parameter.name != "revision":
            yield f"{parameter.option} {NAMED_VALUES.get(parameter.name, smallest)}"


def limit_cpu_time() -> None:
    resource.setrlimit(resource.RLIMIT_CPU, (2 * MAX_SECONDS, 2 * MAX_SECONDS))


def measure(scenario: str, option: str) -> tuple[str | None, float]:
    """Return the outcome of a check, or None if it has none, and its CPU seconds."""
    command = [sys.executable, "-m", "seatrial", "check", scenario, *option.split()]
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    with TemporaryDirectory() as directory:
        result = subprocess.run(
            command, cwd=directory, capture_output=True, check=False, preexec_fn=limit_cpu_time
        )
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return OUTCOMES.get(
        result.returncode
    ), after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def main() -> int:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--scenario", action="append")
    parser.add_argument("--only", nargs="+", metavar="OPTION", help="names without their dashes")
    arguments = parser.parse_args()
    misses = 0
    for name in arguments.scenario or ("kubernetes-stacked", "kubernetes-external"):
        for option in options_of(find_scenario(name)):
            if arguments.only and option.removeprefix("--").partition(" ")[0] not in arguments.only:
                continue
            outcome, seconds = measure(name, option)
            is_missed = outcome is None or seconds > MAX_SECONDS
            misses += is_missed
            print(
                f"{name} {option:45} {outcome or 'no answer':10} {seconds:5.1f} s",
                "MISSED" * is_missed,
                flush=True,
            )
    return int(misses > 0)


if __name__ == "__main__":
    sys.exit(main())
