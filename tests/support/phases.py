"""Record which searches a command or a `Fuzz` test runs, in which order, and what it then reports.

``test_recorded_phases.py`` compares the `KEPT` cases with ``phases.json``. Before you restructure the phases
of a check, record all cases, and compare the file afterwards:

    python tests/support/phases.py before.json
    python tests/support/phases.py before.json --compare [PATTERN ...]

Without a file, the script renews ``phases.json``. Every case is limited by states or runs, and the clock of
the time limits counts searches, so the recording does not depend on the machine.
"""

# ruff: noqa: T201  # it is also a script

import json
import os
import re
import shlex
import sys
import warnings
from collections import Counter
from contextlib import ExitStack, chdir, contextmanager, redirect_stderr, redirect_stdout
from difflib import unified_diff
from io import StringIO
from math import inf
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest import SkipTest
from unittest.mock import patch

from hypothesis import Phase, settings
from hypothesis import strategies as st

import seatrial
from seatrial.checker.fuzzing.recovery_check import RecoveryCheck
from seatrial.checker.fuzzing.samplers import Sampler
from seatrial.checker.fuzzing.state_machine import Machine
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits
from seatrial.cli.main import main
from seatrial.core.reduction import Exploration

RECORDING = Path(__file__).with_suffix(".json")

SECONDS_PER_SEARCH = 4.0
"""The time that a search of an engine takes, for the cases with a time limit. No other search takes any."""

MODELS = "phase_models"
MUTANTS = "raft_mutants"
LOCK = "seatrial.examples.lease_lock"

KEPT = [
    "check raft --mutant vote-twice",
    f"check raft --mutant {MUTANTS}:VotesTwice --max-states 100000",
    f"check raft --mutant {MUTANTS}:CommitsOnHalf --servers 5 --in-flight 4 --max-states 600000",
    f"check raft-election --mutant {MODELS}:NeverVotes --max-states 3000",
    f"check {LOCK}:lease_lock --mutant {LOCK}:Trusting",
    "simulate raft --runs 20",
    "fuzz raft examples=4",
]

COMMANDS = [
    "check raft",
    "check raft --no-deepen",
    "check raft --symmetry",
    "check raft --engine reference --max-states 5000",
    "check raft --max-depth 8",
    "check raft --terms 1",
    "check raft --crashes 1 --max-states 200000",
    "check raft --in-flight 1",
    "check raft --servers 2",
    "check raft --servers 5 --max-states 6000",
    "check raft --servers 5 --engine compiled --max-states 600000",
    "check raft --servers 5 --in-flight 4 --max-states 600000",
    "check raft --servers 0",
    "check raft --deepen --max-states 60000",
    "check raft --property leader-replaced",
    "check raft --coverage --max-states 30000",
    "check raft --time-limit 1000 --max-states 30000",
    "check raft --deadlock --max-states 30000",
    "check raft-election --deepen --max-states 30000",
    "check raft+pre-vote+snapshots --max-states 30000",
    f"check raft --add-property {MODELS}:first_term_only",
    f"check raft --add-property {MODELS}:commits_what_it_has --max-states 30000",
    f"check raft --add-property {MODELS}:nobody_leads --servers 5 --in-flight 4",
    f"check raft --add-property {MODELS}:commits_what_it_has --servers 5 --in-flight 4 --max-states 600000",
    f"check raft --mutant {MUTANTS}:LosesVote --servers 5 --in-flight 4 --max-states 600000",
    f"check raft --mutant {MUTANTS}:LosesLog --servers 5 --max-states 200000",
    f"check raft --mutant {MUTANTS}:LosesVote --deepen --max-states 200000",
    f"check raft --mutant {MUTANTS}:LosesVote --engine compiled --max-states 200000",
    f"check raft --mutant {MUTANTS}:LosesVote --terms 1 --max-states 200000",
    f"check raft --mutant {MUTANTS}:LosesVote --no-deepen",
    f"check raft --mutant {MUTANTS}:AlwaysTruncates --time-limit 1000 --max-states 200000",
    f"check raft --mutant {MUTANTS}:HalfVoteQuorum --terms 2",
    f"check raft-election --mutant {MUTANTS}:LosesVote --max-states 200000",
    f"check raft-faults --mutant {MUTANTS}:LosesLog --max-states 200000",
    f"check raft --mutant {MODELS}:NeverVotes --max-states 30000",
    f"check {MODELS}:unsampled --mutant {MODELS}:NeverVotes --no-deepen",
    f"check {MODELS}:unsampled --mutant {MUTANTS}:LosesVote --no-deepen",
    f"check {MODELS}:unsampled --mutant {MUTANTS}:LosesVote --max-states 100",
    f"check {MODELS}:unsampled --mutant {MUTANTS}:LosesVote --max-states 3000",
    "check raft --start-from ST-2PAWDJDPDQ --max-states 3000",
    "check kubernetes-stacked",
    "check kubernetes-stacked --zones 2",
    "check kubernetes-stacked --events 1 --capacity 2 --worker-nodes 2",
    f"check {LOCK}:lease_lock --deepen --max-states 3000",
    "check two-phase-commit --deepen --max-states 3000",
    "simulate raft --runs 60 --recovery-steps 2000",
    "simulate raft --runs 20 --strategy kinds",
    "simulate raft --mutant vote-twice --strategy macro-steps",
    "simulate raft --mutant vote-twice",
    f"simulate raft --mutant {MUTANTS}:LosesLog --runs 400",
    f"simulate raft --mutant {MUTANTS}:AlwaysTruncates --runs 400",
    f"simulate raft --mutant {MODELS}:NeverVotes --runs 20 --recovery-steps 2000",
    f"simulate raft+pre-vote --mutant {MODELS}:NeverVotes --runs 20",
    f"simulate raft --mutant {MUTANTS}:VotesTwice --runs 20 --steps 2 --recovery-steps 2000",
    f"simulate raft --mutant {MUTANTS}:SkipsOneEntry --runs 20 --recovery-steps 2000",
    "simulate raft --runs 20 --recovery-steps 3",
    "simulate raft-progress --runs 20 --recovery-steps 200",
    "simulate raft-progress --runs 20 --recovery-steps 2",
    "simulate kubernetes-stacked --mutant forward-across-cut --runs 40",
    f"simulate {LOCK}:lease_lock --mutant {LOCK}:Trusting",
    "python raft",
    "python raft-election mutant='vote-twice'",
    f"python raft mutant='{MUTANTS}:LosesVote'",
    f"python raft-election mutant='{MODELS}:NeverVotes'",
    "python kubernetes-stacked events=1 capacity=2 workers=2",
    "fuzz raft",
    "fuzz raft examples=30 replays=True",
    "fuzz raft examples=10 drawn=True",
    "fuzz raft mutant='vote-twice'",
    f"fuzz raft mutant='{MUTANTS}:LosesLog'",
    f"fuzz raft mutant='{MUTANTS}:AlwaysTruncates'",
    f"fuzz raft mutant='{MUTANTS}:HalfVoteQuorum' examples=20",
    f"fuzz raft mutant='{MUTANTS}:VotesTwice' drawn=True",
    f"fuzz raft mutant='{MUTANTS}:SkipsOneEntry' recovery_steps=2000",
    f"fuzz raft mutant='{MODELS}:NeverVotes' recovery_steps=2000",
    f"fuzz raft mutant='{MODELS}:NeverCatchesUp' examples=20",
    "fuzz raft-progress examples=5 recovery_steps=2",
    "fuzz kubernetes-stacked mutant='forward-across-cut'",
    "fuzz lease-lock",
    f"fuzz {LOCK}:lease_lock mutant='{LOCK}:Trusting'",
]


def all_cases():
    """Return the chosen cases, and three small ones for each listed scenario and for a sample of mutants."""
    scenarios = run_command(["list", "--format", "json"])["output"]["scenarios"]
    cases = [*KEPT, *COMMANDS]
    for scenario in scenarios:
        name = scenario["name"]
        runs = 1 if name in {"kubernetes-stacked", "kubernetes-external"} else 8
        cases.append(f"check {name} --max-states 3000")
        cases.append(f"simulate {name} --runs {runs} --steps 60")
        cases.append(f"fuzz {name} examples=1")
    own = re.findall(r"^class (\w+)", Path(__file__).with_name(f"{MUTANTS}.py").read_text(), re.MULTILINE)
    cases += [f"check raft --mutant {MUTANTS}:{name} --max-states 100000" for name in own]
    return list(dict.fromkeys(cases))


def record(case):
    """Run a case in an empty directory. Return its searches and its result, without any durations."""
    kind, *arguments = shlex.split(case, posix=case.startswith(("check", "simulate")))
    with TemporaryDirectory() as directory, chdir(directory), observing() as searches, steady(searches):
        if kind in {"check", "simulate"}:
            result = run_command([kind, *arguments, "--format", "json"])
        else:
            scenario, *assignments = arguments
            keywords = eval(f"dict({', '.join(assignments)})")  # noqa: S307  # from the lists above
            result = run_in_python({"python": seatrial.check, "fuzz": fuzz}[kind], scenario, keywords)
    return {"searches": [f"{search} x{count}" for search, count in searches], **stable(result)}


def run_command(arguments):
    output = StringIO()
    errors = StringIO()
    with redirect_stdout(output), redirect_stderr(errors):
        try:
            main(arguments)
        except SystemExit as stop:
            code = stop.code
    notices = [line for line in errors.getvalue().splitlines() if "compiling" not in line.lower()]
    return {"exit code": code, "notices": notices, "output": json.loads(output.getvalue() or "null")}


def run_in_python(function, scenario, keywords):
    with warnings.catch_warnings(record=True) as caught, redirect_stdout(StringIO()):
        warnings.simplefilter("always", seatrial.ModelWarning)
        try:
            returned = function(scenario, **keywords)
            result = {"output": returned if isinstance(returned, dict) else returned.as_json()}
        except (AssertionError, seatrial.WrongUsage) as error:
            lines = "\n".join([str(error), *getattr(error, "__notes__", ())]).splitlines()
            result = {"raised": type(error).__name__, "text": lines}
    return {**result, "warnings": [str(warning.message) for warning in caught]}


def fuzz(scenario, *, examples=100, drawn=False, replays=False, **attributes):
    """Run a `Fuzz` test with a fixed seed, and return its statistics."""
    phases = [Phase.reuse] if replays else list(Phase)
    attributes["settings"] = settings(max_examples=examples, derandomize=True, database=None, phases=phases)
    if drawn:
        attributes["parameters"] = {"servers": st.integers(3, 5)}
    test = type("TestRecorded", (seatrial.Fuzz,), {"scenario": scenario, **attributes})
    try:
        test().test_keeps_its_properties()
    except SkipTest:
        return {"skipped": True}
    return dict(test.fuzzed)


@contextmanager
def steady(searches):
    """Remove what depends on the machine: the clock, the number of CPUs and the traces in the cache."""

    def now():
        return SECONDS_PER_SEARCH * sum(
            count for search, count in list(searches) if search.startswith("engine")
        )

    with ExitStack() as stack:
        stack.enter_context(patch("seatrial.support.clock.monotonic", now))
        stack.enter_context(patch("seatrial.checker.fuzzing.simulate.CONFIRM", Limits(states=2_000)))
        stack.enter_context(patch("seatrial.checker.plan.work.BUDGET", 2_000_000))
        stack.enter_context(patch("seatrial.cli.check.cpu_count", lambda: 1))
        stack.enter_context(patch("seatrial.checker.trace.recent.cache", Path.cwd))
        for name in ("forecast.PATIENCE", "forecast.SMALL_PATIENCE", "screen.PLAIN_UPDATE_INTERVAL"):
            stack.enter_context(patch(f"seatrial.cli.{name}", inf))
        yield


@contextmanager
def observing():
    """Yield a list that gets a description of each search, and how often it was repeated in a row."""
    searches = []

    def watch(owner, method, describe):
        original = getattr(owner, method)

        def watched(*arguments, **keywords):
            result = original(*arguments, **keywords)
            description = describe(result, *arguments)
            if searches and searches[-1][0] == description:
                searches[-1][1] += 1
            else:
                searches.append([description, 1])
            return result

        return patch.object(owner, method, watched)

    def engine(result, _, system, *__):
        result = result[0] if isinstance(result, tuple) else result
        return f"engine ({size_of(system)}): {result.verdict.value}, {result.states} states"

    with (
        watch(Engine, "search", engine),
        watch(Engine, "explore", engine),
        watch(Exploration, "__init__", lambda _, self, *__: f"reduction ({size_of(self.system)})"),
        watch(Sampler, "run", lambda _, self, *__: f"random run ({size_of(self.table.system)})"),
        watch(RecoveryCheck, "sample", lambda _, self, *__: f"story ({size_of(self.run.system)})"),
        watch(Machine, "teardown", lambda _, self: f"example of {type(self).__name__.partition('.')[2]}"),
    ):
        yield searches


def size_of(system):
    limits = Counter({bound.name: bound.limit for bound in system.bounds})
    bounds = ", ".join(f"{name} {limit}" for name, limit in limits.items() if limit)
    return f"{len(system.processes)} processes, in-flight {system.network.capacity}, {bounds}"


def stable(value, key=None):
    """Remove durations, and replace each trace by its id."""
    if isinstance(value, dict):
        if key == "trace":
            return {name: value.get(name) for name in ("id", "property", "finding", "captions", "fixed")}
        return {name: stable(item, name) for name, item in value.items() if not name.endswith("seconds")}
    if isinstance(value, list | tuple):
        return [stable(item) for item in value]
    if isinstance(value, str):
        return re.sub(r"[\d.,]+ m?s\b|[\d.,]+[kM]? (states|steps)/s", "TIME", value)
    return value


def summary(recording):
    """Return the part of a recording that is kept: the searches, the verdict, the caveats and the trace."""
    output = recording.get("output") or {}
    kept = {key: output[key] for key in ("verdict", "states", "runs", "remarks") if key in output}
    return {
        "searches": recording["searches"],
        **kept,
        "caveats": [caveat["kind"] for caveat in output.get("answer", {}).get("caveats", ())],
        "trace": (output.get("trace") or {}).get("id"),
    }


def compare(file, selected):
    """Print how today's recordings differ from those in a file. Return the number of cases that differ."""
    differing = 0
    for case, before in json.loads(file.read_text()).items():
        if not re.search(selected, case):
            continue
        texts = [json.dumps(item, indent=1).splitlines() for item in (before, record(case))]
        if difference := list(unified_diff(*texts, n=1, lineterm="")):
            differing += 1
            print(case, *difference, sep="\n", flush=True)
    print(f"{differing} cases differ")
    return differing


if __name__ == "__main__":
    from hypothesis.internal.conjecture import providers

    # Hypothesis would also draw the constants that it finds in the source of the modules imported so far.
    providers._get_local_constants = providers.Constants
    match sys.argv[1:]:
        case []:
            RECORDING.write_text(json.dumps({case: summary(record(case)) for case in KEPT}, indent=1) + "\n")
        case [file]:
            recordings = json.loads(Path(file).read_text()) if Path(file).exists() else {}  # to continue
            for case in [case for case in all_cases() if case not in recordings]:
                started = os.times().user
                recordings[case] = record(case)
                print(f"{os.times().user - started:5.1f} s  {case}", flush=True)
                Path(file).write_text(json.dumps(recordings, indent=1))
        case [file, "--compare", *selected]:
            sys.exit(min(1, compare(Path(file), "|".join(selected))))
