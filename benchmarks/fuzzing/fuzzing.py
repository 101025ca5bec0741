"""Measure how many bugs `Fuzz` finds with bounds that were not chosen for them, and how fast it runs.

    python benchmarks/fuzzing/fuzzing.py zoo            31 built-in mutants, on which the explorer was tuned
    python benchmarks/fuzzing/fuzzing.py figure-8       the hardest Raft mutant, with more seeds and more time
    python benchmarks/fuzzing/fuzzing.py mistakes       the bugs of raft/mistakes.py, on 3 to 5 servers
    python benchmarks/fuzzing/fuzzing.py examples       the held-out mutants of the examples
    python benchmarks/fuzzing/fuzzing.py correct        the unmutated scenarios, in which nothing may be found
    python benchmarks/fuzzing/fuzzing.py correct-drawn  the same for Raft, with the bounds of `mistakes`
    python benchmarks/fuzzing/fuzzing.py speed          steps per CPU second, relative to --baseline
    python benchmarks/fuzzing/fuzzing.py invariant      steps per CPU second, with and without an invariant

Each trial is a fresh process with its own seed, which fuzzes until it fails or has used its CPU time. The
times include shrinking. The output is a Markdown table.
"""

import gc
import json
import os
import signal
import subprocess
import sys
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Callable, Mapping, Sequence
from compileall import compile_dir
from importlib import import_module
from itertools import product
from pathlib import Path
from pkgutil import iter_modules
from statistics import median
from tempfile import TemporaryDirectory
from time import process_time
from typing import Any, ClassVar, NamedTuple

from hypothesis import Verbosity, seed, settings
from hypothesis import strategies as st
from hypothesis.errors import Flaky
from hypothesis.stateful import invariant

import seatrial.examples

ROOT = Path(__file__).resolve().parents[2]
MISTAKES = ROOT / "benchmarks" / "raft"

RAFT_BOUNDS = {
    "servers": 3, "terms": 6, "entries": 4, "batch": 2, "down": 0, "requests": 6, "crashes": 3, "losses": 5,
    "duplicates": 5, "cuts": 3, "in-flight": None, "copies": 1,
}  # fmt: skip
"""Complete, because a mutant's own mutation test would supply the missing parameters."""

FIVE_SERVERS = RAFT_BOUNDS | {"servers": 5}
DRAWN_SERVERS = RAFT_BOUNDS | {"servers": [3, 5]}
"""A list stands for ``st.integers`` with those limits."""

NEED_FIVE_SERVERS = ("duplicate-votes-counted", "overwrite-without-truncate", "stale-term-ack-counted")

RAFT_SHORTEST = {
    "quorum-half": 2, "vote-twice": 6, "no-stepdown-on-higher-term": 8, "stale-term-vote-counted": 9,
    "vote-cleared-on-same-term-stepdown": 8, "duplicate-votes-counted": 8, "no-log-check-in-vote": 12,
    "compare-last-term-only": 19, "compare-length-only": 18, "match-index-too-high": 13,
    "truncate-without-conflict": 11, "match-index-regress": 12, "stale-term-append-accepted": 21,
    "no-prev-term-check": 18, "nack-treated-as-ack": 16, "overwrite-without-truncate": 20,
    "stale-term-ack-counted": 30, "commit-quorum-half": 9, "commit-index-regress": 13,
    "commit-old-term-by-count": 26, "vote-not-persisted": 8, "term-not-persisted": 8, "ack-before-fsync": 14,
}  # fmt: skip
"""The length of each mutant's trace in the zoo."""


class Subject(NamedTuple):
    """What a trial fuzzes. `shortest` is the length of a known counterexample."""

    scenario: str
    parameters: Mapping[str, int | list[int] | None]
    mutant: str | None = None
    shortest: int | None = None
    recovery_steps: int = 0
    has_invariant: bool = False
    examples: int = 10**6


class Trial(NamedTuple):
    """The result of a trial. `length` and `servers` are those of its counterexample, if it found one."""

    length: int | None
    steps: int
    seconds: float
    servers: int | None = None


RAFT = [
    Subject("raft", FIVE_SERVERS if mutant in NEED_FIVE_SERVERS else RAFT_BOUNDS, mutant, shortest)
    for mutant, shortest in RAFT_SHORTEST.items()
]
KUBERNETES = [
    Subject("kubernetes-writes", {"members": 5, "deaths": 8, "returns": 8}, "read-before-own-commit", 8),
    Subject("kubernetes-partition", {"members": 5, "deaths": 4, "cuts": 6}, "read-without-quorum", 8),
    Subject(
        "kubernetes-two-schedulers",
        {"revisions": 40, "schedulers": 3, "elect": 1, "nodes": 3, "pods": 3},
        "bind-without-precondition",
        8,
    ),
    Subject("kubernetes-stateful-set", {"revisions": 30, "crashes": 6}, "trust-cache-after-restart", 20),
    Subject("kubernetes-stateful-set-silent", {"revisions": 40, "cuts": 6}, "evict-by-force", 14),
    Subject("kubernetes-silent-node", {"revisions": 40, "cuts": 6}, "forget-expected", 11),
    Subject("kubernetes-addresses", {"revisions": 60, "requests": 12}, "take-name-for-pod", 22),
    Subject("kubernetes-proxy", {"revisions": 12, "cuts": 8}, "serve-from-the-ending", 13),
]
CORRECT = [
    Subject("raft", RAFT_BOUNDS),
    Subject("raft", FIVE_SERVERS),
    *(Subject(subject.scenario, subject.parameters) for subject in KUBERNETES),
    Subject("kubernetes-stacked", {}),
    Subject("kubernetes-external", {}),
]


def mistakes() -> list[Subject]:
    """Return the Raft bugs, all with the same parameters."""
    sys.path.append(str(MISTAKES))
    import mistakes as module  # noqa: PLC0415  # the baseline cannot import it

    bugs = [bug for bug in module.Raft.__subclasses__() if bug.__module__ == module.__name__]
    return [Subject("raft", DRAWN_SERVERS, f"mistakes:{bug.__name__}") for bug in bugs]


def examples() -> list[Subject]:
    """Return the examples' mutants, with the default parameters. Liveness bugs get a recovery check."""
    from seatrial.checker.case import make_case  # noqa: PLC0415  # not needed in the baseline
    from seatrial.registry.catalogue import property_name  # noqa: PLC0415

    subjects = []
    for info in iter_modules(seatrial.examples.__path__):
        module = import_module(f"seatrial.examples.{info.name}")
        if not hasattr(module, "MUTANTS"):  # it is no model
            continue
        scenario = f"{module.__name__}:{info.name}"
        liveness = {prop.name for prop in make_case(scenario, {}).liveness}
        for bug, violated in module.MUTANTS.items():
            recovery_steps = 200 if any(name.startswith(property_name(violated)) for name in liveness) else 0
            subjects.append(Subject(scenario, {}, f"{module.__name__}:{bug.__name__}", None, recovery_steps))
    return subjects


class WithInvariant:
    """One simple invariant."""

    @invariant()
    def commits_are_in_the_log(self: Any) -> None:
        """No server commits more entries than it has."""
        for server in self.cluster.servers:
            assert server.commit_index <= len(server.log)


def fuzz(subject: Subject, seconds: float, number: int) -> Trial:
    """Run one trial in this process. Unless the subject asks for more, any release of `Fuzz` can do it."""

    def interrupt(*_: object) -> None:
        # The timer may be early on a busy machine. An AssertionError means that a failure is being shrunk.
        if process_time() - start >= seconds and not isinstance(sys.exception(), AssertionError):
            raise KeyboardInterrupt

    with TemporaryDirectory() as directory:

        @seed(number)
        class Test(seatrial.Fuzz, WithInvariant if subject.has_invariant else object):
            scenario, mutant, traces = subject.scenario, subject.mutant, directory
            parameters: ClassVar = {
                name: st.integers(*value) if isinstance(value, list) else value
                for name, value in subject.parameters.items()
            }
            recovery_steps = subject.recovery_steps

        Test.settings = settings(max_examples=subject.examples, database=None, verbosity=Verbosity.quiet)
        signal.signal(signal.SIGPROF, interrupt)
        signal.setitimer(signal.ITIMER_PROF, seconds, 0.2)
        start, length, servers = process_time(), None, None
        try:
            Test().test_keeps_its_properties()
        except (KeyboardInterrupt, Flaky):  # Flaky, if the time ran out while a failure was being replayed
            if process_time() - start < seconds * 0.8:
                raise
        except AssertionError as failure:
            length = len((getattr(failure, "violation", None) or vars(failure)["unmet"]).actions)
            servers = (trace := getattr(failure, "trace", None)) and trace.parameters.get("servers")
        finally:
            signal.setitimer(signal.ITIMER_PROF, 0)
    gc.collect()  # or a release would gain by postponing this work
    statistics: Any = Test.fuzzed
    return Trial(length, statistics["steps"], process_time() - start, servers)


def run_trial(subject: Subject, seconds: float, number: int, checkout: Path = ROOT) -> Trial:
    """Run one trial in a new process, with the seatrial in `checkout`."""
    path = os.pathsep.join(map(str, (checkout, ROOT / "examples" / "python", MISTAKES)))
    command = [sys.executable, __file__, "trial", json.dumps([subject, seconds, number])]
    output = subprocess.check_output(command, env=os.environ | {"PYTHONPATH": path})
    return Trial(*json.loads(output))


def report_bugs(subjects: Sequence[Subject], seconds: float, trials: int) -> None:
    """Print how often and how fast each subject fails, and the lengths of its counterexamples."""
    print("| subject | found | CPU seconds | shrunk length | servers | length in the zoo |\n|" + "---|" * 6)
    total, ratios = 0, []
    for subject in subjects:
        results = [run_trial(subject, seconds, number) for number in range(trials)]
        lengths = [trial.length for trial in results if trial.length is not None]
        total += len(lengths)
        if subject.shortest is not None:
            ratios += [length / min(subject.shortest, *lengths) for length in lengths]
        times = " ".join(f"{trial.seconds:.1f}" for trial in results)
        servers = [trial.servers for trial in results if trial.servers]
        cells = (
            subject.mutant or subject.scenario,
            len(lengths),
            times,
            lengths,
            servers,
            subject.shortest or "",
        )
        print(f"| {' | '.join(map(str, cells))} |", flush=True)
    print(f"\nFound {total / trials:.1f} of {len(subjects)} in the mean of {trials} trials.")
    if ratios:
        print(f"Shrunk length over the shortest known: median {median(ratios):.2f}, worst {max(ratios):.2f}.")


def report_speed(baseline: str, seconds: float, trials: int) -> None:
    """Print the median step rates of this checkout and of an earlier commit, measured in turn."""
    whole_tests = [
        Subject("raft", RAFT_BOUNDS, examples=100),
        Subject("raft", FIVE_SERVERS, examples=100),
        Subject("kubernetes-stacked", {}, examples=10),
        Subject("synced_five:synced_five", {}, examples=1),
    ]
    short_runs = [Subject(subject.scenario, subject.parameters) for subject in KUBERNETES]
    print("| scenario | steps per CPU second | baseline | ratio |\n|---|---|---|---|")
    with TemporaryDirectory() as directory:
        archive = subprocess.check_output(["git", "archive", baseline, "seatrial"], cwd=ROOT)  # noqa: S607
        subprocess.run(["tar", "-x"], input=archive, cwd=directory, check=True)  # noqa: S607
        for checkout in (ROOT, Path(directory)):
            compile_dir(checkout / "seatrial", quiet=1)
        for subject in whole_tests + short_runs:
            rates: dict[Path, list[float]] = {ROOT: [], Path(directory): []}
            is_whole = subject in whole_tests
            for number, checkout in product(range(trials if is_whole else 1), rates):
                trial = run_trial(subject, 3600 if is_whole else seconds, number, checkout)
                rates[checkout].append(trial.steps / trial.seconds)
            new, old = map(median, rates.values())
            name = f"{subject.scenario} {subject.parameters.get('servers', '')}"
            print(f"| {name} | {new:,.0f} | {old:,.0f} | {new / old:.2f} |", flush=True)


def report_invariant(trials: int) -> None:
    """Print the step rates of Raft with and without an invariant, for equal seeds and numbers of examples."""
    print("| servers | steps per CPU second | with an invariant | ratio |\n|---|---|---|---|")
    for bounds in (RAFT_BOUNDS, FIVE_SERVERS):
        rates: dict[bool, list[float]] = {False: [], True: []}
        for number, has_invariant in product(range(trials), rates):
            trial = run_trial(Subject("raft", bounds, has_invariant=has_invariant, examples=15), 600, number)
            rates[has_invariant].append(trial.steps / trial.seconds)
        plain, checked = map(median, rates.values())
        print(f"| {bounds['servers']} | {plain:,.0f} | {checked:,.0f} | {checked / plain:.2f} |", flush=True)


SUITES: Mapping[str, tuple[Callable[[], Sequence[Subject]], float, int]] = {
    "zoo": (lambda: RAFT + KUBERNETES, 10, 3),
    "figure-8": (lambda: [Subject("raft", RAFT_BOUNDS, "commit-old-term-by-count", 26)], 60, 10),
    "mistakes": (mistakes, 30, 1),
    "examples": (examples, 10, 1),
    "correct": (lambda: CORRECT, 10, 1),
    "correct-drawn": (lambda: [Subject("raft", DRAWN_SERVERS)], 30, 2),
}
"""The subjects, the CPU seconds of a trial, and the number of trials."""


def main() -> None:
    """Run the suite named on the command line."""
    if sys.argv[1:2] == ["trial"]:
        subject, seconds, number = json.loads(sys.argv[2])
        print(json.dumps(fuzz(Subject(*subject), seconds, number)))
        return
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("suite", choices=[*SUITES, "speed", "invariant"])
    parser.add_argument(
        "names", nargs="*", help="only the subjects whose mutant has one of these in its name"
    )
    parser.add_argument("--seconds", type=float, help="CPU seconds for each trial")
    parser.add_argument("--trials", type=int, help="trials for each subject")
    parser.add_argument("--baseline", default="c1399734", help="a commit (default: %(default)s)")
    options = parser.parse_args()
    if options.suite == "speed":
        report_speed(options.baseline, options.seconds or 5, options.trials or 3)
    elif options.suite == "invariant":
        report_invariant(options.trials or 3)
    else:
        subjects, seconds, trials = SUITES[options.suite]
        chosen = [s for s in subjects() if any(name in str(s.mutant) for name in options.names or [""])]
        report_bugs(chosen, options.seconds or seconds, options.trials or trials)


if __name__ == "__main__":
    main()
