"""Compare the default `Fuzz` test of a whole cluster with that of release 0.8.

    python benchmarks/fuzzing/fuzz_sequences.py OTHER_CHECKOUT [PART...] [--log FILE]

time      pytest takes at most 0.4 of the CPU time for each topology, with at least 100 examples.
known     Over three seeds, at least as many mutants, and bugs of cluster_pairs.py, are found.
held-out  The same counts for cluster_held_out.py. They have no target.
alarms    1,000 failure sequences of each correct topology pass, in at most 500 MiB.

Each trial is a process of its own. With --log, an interrupted run continues where it has stopped. The exit
code is 1 if a target is missed.
"""

import json
import os
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import cluster_held_out
import cluster_pairs
from cluster_held_out import EXTERNAL, STACKED

from seatrial.scenarios.kubernetes.whole import mutant_settings

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
SEEDS = (0, 1, 2)
MAX_RATIO = 0.4
MIN_EXAMPLES = 100
MAX_MIB = 500

DEFAULT_TEST = """
from seatrial import Fuzz

class TestIt(Fuzz):
    scenario = {!r}

def teardown_module():
    print(TestIt.fuzzed.get("sequences", {{}}).get("runs", 0), file=open("result", "w"))
"""

BUG_TEST = """
import os
from unittest.mock import patch
from hypothesis import seed, settings
from seatrial import CheckFailed, Fuzz
import cluster_held_out, cluster_pairs

def found(*_):
    print(1, file=open("result", "w"), flush=True)
    os._exit(0)

@seed({seed})
class TestIt(Fuzz):
    settings = settings(database=None)
    {settings}

try:
    with patch("seatrial.testing.fuzz.explain", found):
        TestIt().test_keeps_its_properties()
except CheckFailed as failure:
    if hasattr(failure, "violation"):
        found()
    raise
print(0, file=open("result", "w"), flush=True)
os._exit(0)
"""

LONG_TEST = """
from unittest.mock import patch
from seatrial import Fuzz

class TestIt(Fuzz):
    scenario = {!r}

with patch("seatrial.testing.fuzz.SEQUENCES", 1000):
    TestIt().test_keeps_its_properties()
print(TestIt.fuzzed["sequences"]["runs"], file=open("result", "w"))
"""


class Trials:
    """Runs programs with the package of a checkout, and remembers their results in a file."""

    def __init__(self, log: Path | None) -> None:
        self._log = log
        lines = log.read_text(encoding="utf-8").splitlines() if log and log.exists() else []
        self._known = dict(map(json.loads, lines))

    def run(self, checkout: Path, name: str, source: str, *command: str) -> dict[str, Any]:
        """Return the number that a program writes, with its CPU seconds and its peak MiB."""
        key = f"{checkout} {name}"
        if key not in self._known:
            self._known[key] = _measure(checkout, source, command)
            if self._log:
                with self._log.open("a", encoding="utf-8") as file:
                    print(json.dumps([key, self._known[key]]), file=file)
        result: dict[str, Any] = self._known[key]
        return result


def _measure(checkout: Path, source: str, command: tuple[str, ...]) -> dict[str, Any]:
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join([str(checkout), str(HERE)])}
    with TemporaryDirectory() as directory:
        Path(directory, "test_it.py").write_text(source, encoding="utf-8")
        arguments = [sys.executable, *command, "test_it.py"]
        with subprocess.Popen(arguments, cwd=directory, env=environment, stdout=sys.stderr) as process:
            _, status, usage = os.wait4(process.pid, 0)
        if status:
            raise SystemExit(f"this program has failed with {checkout}:\n{source}")
        result = int(Path(directory, "result").read_text(encoding="utf-8"))
    return {"result": result, "seconds": usage.ru_utime + usage.ru_stime, "mib": usage.ru_maxrss // 1024}


def known_bugs() -> dict[str, dict[str, str]]:
    """Return the settings of a test for each bug, by its group and name."""
    mutants = {
        name: f"scenario = {STACKED!r}; mutant = {name!r}; parameters = {dict(known.parameters)}"
        for name, known in mutant_settings.STACKED.items()
        if known.obstacle is None
    }
    mutants |= {
        name: f"scenario = {STACKED!r}; mutant = {name!r}"
        for name in ("forward-across-cut", "requests-outlive-host")
    }
    pairs = {
        bug.__name__: f"scenario = {STACKED!r}; mutant = cluster_pairs.{bug.__name__}"
        for bug in cluster_pairs.STORIES
    }
    return {"Mutants": mutants, "Pairs": pairs}


def held_out_bugs() -> dict[str, dict[str, str]]:
    """Like `known_bugs`, for those on which nothing was tuned."""
    bugs = {
        bug.__name__: f"scenario = {topology!r}; mutant = cluster_held_out.{bug.__name__}"
        for bug, (topology, _) in cluster_held_out.BUGS.items()
    }
    claims = {
        claim.__name__: f"scenario = {STACKED!r}; properties = [cluster_held_out.{claim.__name__}]"
        for claim in cluster_held_out.FALSE_PROPERTIES
    }
    return {"Reported bugs": bugs, "False properties": claims}


def compare_bugs(trials: Trials, other: Path, groups: dict[str, dict[str, str]]) -> bool:
    """Print how many trials of each group fail, and return whether this checkout finds at least as many."""
    counts: dict[tuple[Path, str], int] = {}
    print("| Checkout | Bugs | Trials | Found | CPU s | Missed, with the seed |\n|---|---|--:|--:|--:|---|")
    for checkout in (other, ROOT):
        for group, bugs in groups.items():
            results = {
                f"{name} {seed}": trials.run(
                    checkout, f"{name} {seed}", BUG_TEST.format(seed=seed, settings=settings)
                )
                for name, settings in bugs.items()
                for seed in SEEDS
            }
            missed = [name for name, trial in results.items() if not trial["result"]]
            counts[checkout, group] = len(results) - len(missed)
            seconds = sum(trial["seconds"] for trial in results.values())
            cells = [checkout.name, group, len(results), counts[checkout, group], round(seconds)]
            print(f"| {' | '.join(map(str, cells))} | {', '.join(missed)} |", flush=True)
    return all(counts[ROOT, group] >= counts[other, group] for group in groups)


def compare_time(trials: Trials, other: Path) -> bool:
    print("| Topology | Other, CPU s | This, CPU s | Ratio | Failure sequences |\n|---|--:|--:|--:|--:|")
    is_met = True
    for topology in (STACKED, EXTERNAL):
        arguments = (topology, DEFAULT_TEST.format(topology), "-m", "pytest", "-q", "--hypothesis-seed=0")
        before = trials.run(other, *arguments)["seconds"]
        after = trials.run(ROOT, *arguments)
        ratio = after["seconds"] / before
        print(f"| `{topology}` | {before:.1f} | {after['seconds']:.1f} | {ratio:.2f} | {after['result']} |")
        is_met &= ratio <= MAX_RATIO and after["result"] >= MIN_EXAMPLES
    return is_met


def seek_alarms(trials: Trials) -> bool:
    print("| Topology | Failure sequences | CPU s | MiB |\n|---|--:|--:|--:|")
    is_met = True
    for topology in (STACKED, EXTERNAL):
        trial = trials.run(ROOT, f"{topology} long", LONG_TEST.format(topology))
        print(f"| `{topology}` | {trial['result']:,} | {trial['seconds']:.0f} | {trial['mib']} |", flush=True)
        is_met &= trial["mib"] <= MAX_MIB
    return is_met


def main() -> int:
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("other", type=lambda path: Path(path).resolve())
    parser.add_argument("parts", nargs="*", metavar="PART")
    parser.add_argument("--log", type=Path)
    options = parser.parse_args()
    trials = Trials(options.log)
    parts = {
        "time": lambda: compare_time(trials, options.other),
        "known": lambda: compare_bugs(trials, options.other, known_bugs()),
        "held-out": lambda: compare_bugs(trials, options.other, held_out_bugs()) or True,
        "alarms": lambda: seek_alarms(trials),
    }
    if unknown := [name for name in options.parts if name not in parts]:
        parser.error(f"unknown part: {unknown[0]}; use one of {', '.join(parts)}")
    results = [parts[name]() for name in options.parts or parts]
    return int(not all(results))


if __name__ == "__main__":
    sys.exit(main())
