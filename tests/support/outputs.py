"""Record every output of some checks, so that a change to the renderers can be shown to change none.

    python tests/support/outputs.py FILE                          record the cases that FILE lacks
    python tests/support/outputs.py FILE --compare [PATTERN ...]  compare today's outputs with FILE

A command is recorded in a pipe and on a terminal, in both languages, and as JSON. A check from Python is
recorded with its warnings, and a `Fuzz` test with its summary. `phases` records the order of the searches.
"""

# ruff: noqa: T201  # it is a script

import json
import re
import shlex
import sys
import warnings
from contextlib import ExitStack, chdir, redirect_stderr, redirect_stdout
from difflib import unified_diff
from io import StringIO
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch

from phases import LOCK, MODELS, MUTANTS, fuzz, observing, stable, steady

import seatrial
from seatrial.checker import plan
from seatrial.checker.fuzzing import related_runs
from seatrial.cli.main import main
from seatrial.testing.summary import details, row_of

STACKED = "kubernetes-stacked"
SMALL = f"{STACKED} --worker-nodes 1 --replicas 1 --events 1"
STORY = "ST-2PAWDJDPDQ"

CASES = [
    "check raft",
    "check raft --verbose --max-states 30000",
    "check raft --no-deepen --servers 2",
    "check raft --terms 1",
    "check raft --servers 5 --max-states 6000",
    "check raft --servers 5 --workers 2 --terms 1 --entries 0 --max-states 200000",
    "check raft --servers 5 --in-flight 4 --max-states 600000",
    "check raft --property leader-replaced",
    "check raft --time-limit 6 --max-states 30000",
    "check raft --mutant vote-twice",
    "check raft --mutant vote-twice --terms 1 --servers 1",
    f"check raft --start-from {STORY} --max-states 3000",
    f"check raft --start-from {STORY} --deepen",
    f"check raft --mutant {MUTANTS}:LosesVote --terms 1 --max-states 200000",
    f"check raft --mutant {MUTANTS}:LosesVote --no-deepen --crashes 0",
    f"check raft --mutant {MUTANTS}:CommitsOnHalf --servers 5 --in-flight 4 --max-states 600000",
    f"check raft --add-property {MODELS}:nobody_leads --servers 5 --in-flight 4",
    f"check raft-election --mutant {MODELS}:NeverVotes --max-states 3000",
    f"check {MODELS}:unsampled --mutant {MODELS}:NeverVotes --no-deepen",
    f"check raft --mutant {MODELS}:NeverPreVotes --max-states 3000",
    f"check raft --mutant {MODELS}:AlwaysPreVotes --no-deepen",
    f"check raft-prevote --mutant {MUTANTS}:LosesVote --no-deepen",
    "check raft+pre-vote+snapshots --compactions 0 --max-states 3000",
    "check raft-progress --max-states 3000",
    "check kubernetes --max-states 3000",
    "check kubernetes --control-planes 1 --no-deepen",
    "check kubernetes-failover --max-states 3000",
    "check kubernetes-topology",
    "check kubernetes-writes --mutant write-on-one-disk",
    f"check {STACKED}",
    f"check {STACKED} --zones 2",
    f"check {STACKED} --zones 3 --categories host",
    f"check {STACKED} --max-states 300",
    f"check {STACKED} --mutant {MODELS}:EvictsAsUsual --max-states 300",
    f"check {STACKED} --worker-nodes 0 --replicas 1 --intrusions 1 --cuts 0",
    f"check {SMALL} --add-property {MODELS}:a_pod_runs --property a-pod-runs",
    f"check {STACKED} --events 1 --add-property {MODELS}:etcd_has_a_leader",
    "check kubernetes-external",
    f"check {STACKED} --categories host --time-limit 5",
    f"check {STACKED} --toleration 60 --no-deepen",
    f"check {LOCK}:lease_lock",
    f"check {LOCK}:lease_lock --deepen --max-states 3000",
    f"check {LOCK}:lease_lock --mutant {LOCK}:Trusting",
    f"check {MODELS}:idle --deepen",
    f"check {MODELS}:described",
    "check peterson",
    "simulate raft --runs 20",
    f"simulate raft --mutant {MODELS}:NeverVotes --runs 20 --recovery-steps 2000",
    f"simulate raft --mutant {MODELS}:AlwaysPreVotes --runs 20",
    f"simulate raft --mutant {MODELS}:NeverPreVotes --runs 20 --recovery-steps 2000",
    "simulate raft --mutant vote-twice",
    "simulate raft-progress --runs 20 --recovery-steps 200",
    "simulate kubernetes --runs 5",
    f"simulate {STACKED} --runs 1 --steps 40",
    f"simulate {STACKED} --runs 1 --steps 40 --recovery-steps 0",
    f"simulate {MODELS}:described --runs 5",
    "table topology",
    "table tolerance",
    "python raft-election",
    "python raft seconds=6",
    "python raft-election deepen=True seconds=30",
    "python raft servers=5 terms=1 entries=0 deepen=True",
    f"python raft start_from='{STORY}' deepen=True",
    f"python raft mutant='{MUTANTS}:LosesVote' terms=1",
    f"python raft-election mutant='{MODELS}:NeverVotes' never=['leader-elected','leader-replaced']",
    f"python raft mutant='{MODELS}:NeverCatchesUp' deepen=False",
    f"python {STACKED} zones=1",
    f"python {STACKED} zones=3 categories=['host']",
    f"python {STACKED} categories=['host'] seconds=5",
    f"python {STACKED} toleration=60 deepen=False",
    f"python {STACKED} worker_nodes=0 replicas=1 intrusions=1 cuts=0 zones=1",
    f"python {STACKED} events=1 deepen=True properties=['{MODELS}:etcd_has_a_leader']",
    f"python {MODELS}:idle deepen=True",
    f"python {MODELS}:described",
    "fuzz raft examples=4",
    f"fuzz raft mutant='{MODELS}:NeverCatchesUp' examples=20",
    f"fuzz raft mutant='{MODELS}:AlwaysPreVotes' examples=4",
    f"fuzz {STACKED} examples=1",
    f"fuzz {MODELS}:described examples=2",
    "fuzz lease-lock examples=5",
]

VARIANTS = {
    "pipe": ([], False),
    "terminal": ([], True),
    "pipe, zh-TW": (["--lang", "zh-TW"], False),
    "terminal, zh-TW": (["--lang", "zh-TW"], True),
    "json": (["--format", "json"], False),
}


def record(case):
    """Run a case in an empty directory, and return its outputs without any durations."""
    kind, *arguments = shlex.split(case, posix=not case.startswith(("python", "fuzz")))
    with TemporaryDirectory() as directory, chdir(directory), observing() as searches, steady(searches):
        if kind not in {"python", "fuzz"}:
            return stable(command_outputs([kind, *arguments]))
        scenario, *assignments = arguments
        keywords = eval(f"dict({', '.join(assignments)})")  # noqa: S307  # from the list above
        return stable(python_outputs(check_outputs if kind == "python" else fuzz_outputs, scenario, keywords))


def command_outputs(arguments):
    """Run a command in each variant. Only the first one searches, and the others reuse its report."""
    with ExitStack() as stack:
        stack.enter_context(patch("seatrial.cli.check.run_check", once(plan.run_check)))
        simulate = once(related_runs.simulate_with_related)
        stack.enter_context(patch.object(related_runs, "simulate_with_related", simulate))
        return {
            name: run_command([*arguments, *options], is_terminal)
            for name, (options, is_terminal) in VARIANTS.items()
        }


def once(function):
    results = []

    def call(*arguments, **keywords):
        if not results:
            results.append(function(*arguments, **keywords))
        return results[0]

    return call


def run_command(arguments, is_terminal):
    output = StringIO()
    output.isatty = lambda: is_terminal
    errors = StringIO()
    with redirect_stdout(output), redirect_stderr(errors):
        try:
            main(arguments)
        except SystemExit as stop:
            code = stop.code
    notices = [line for line in errors.getvalue().splitlines() if "compiling" not in line.lower()]
    text = output.getvalue()
    printed = json.loads(text) if text.startswith("{") else without_seconds(text)
    return {"exit code": code, "notices": notices, "output": printed}


def without_seconds(text):
    return re.sub(r"\d+\.\d+ ?(s\b|秒)|(?<=每秒 )[\d,]+", "TIME", text).splitlines()


def python_outputs(function, scenario, keywords):
    with warnings.catch_warnings(record=True) as caught, redirect_stdout(StringIO()):
        warnings.simplefilter("always", seatrial.ModelWarning)
        try:
            result = function(scenario, **keywords)
        except (AssertionError, seatrial.WrongUsage) as error:
            text = "\n".join([str(error), *getattr(error, "__notes__", ())])
            result = {"raised": type(error).__name__, "text": without_seconds(text)}
    return {**result, "warnings": [f"{Path(item.filename).name}: {item.message}" for item in caught]}


def check_outputs(scenario, **keywords):
    report = seatrial.check(scenario, **keywords)
    texts = {language: without_seconds(report.as_text(language)) for language in ("en", "zh-TW")}
    return {"json": report.as_json(), **texts}


def fuzz_outputs(scenario, **keywords):
    statistics = json.loads(json.dumps(fuzz(scenario, **keywords)))
    return {"fuzzed": statistics, "row": row_of(statistics), "details": list(details(statistics))}


def compare(file, selected):
    """Print how today's outputs differ from those in a file. Return the number of cases that differ."""
    differing = 0
    for case, before in json.loads(file.read_text()).items():
        if not re.search(selected, case):
            continue
        texts = [
            json.dumps(item, indent=1, ensure_ascii=False).splitlines() for item in (before, record(case))
        ]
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
        case [file]:
            recordings = json.loads(Path(file).read_text()) if Path(file).exists() else {}
            for case in [case for case in CASES if case not in recordings]:
                print(case, flush=True)
                recordings[case] = record(case)
                Path(file).write_text(json.dumps(recordings, indent=1))
        case [file, "--compare", *selected]:
            sys.exit(min(1, compare(Path(file), "|".join(selected))))
        case _:
            sys.exit(__doc__)
