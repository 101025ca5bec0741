"""Check the generated faulty inputs, and record the answers of a release in `answers.json`.

    RELEASE_PYTHON tests/compatibility/faulty/answers.py

Each input that the installed release has not answered yet is checked in a process of its own. An input that
needs more than a CPU minute gets the answer "unfinished". An id always stands for the same input, so add new
inputs under new ids.
"""

# ruff: noqa: T201  # a script

import json
import subprocess
import sys
import warnings
from functools import partial
from importlib.metadata import version
from pathlib import Path

import changed_rules
import false_properties
import python_models
from seatrial import CheckFailed, WrongUsage, check

RECORDING = Path(__file__).with_name("answers.json")
CPU_SECONDS = 60


def _check_model(build):
    return check(build())


def _questions():
    for name, (scenario, parameters, claim) in false_properties.CASES.items():
        yield f"cluster:{name}", partial(check, scenario, properties=[claim], **parameters)
    for name, (scenario, parameters, mutant) in changed_rules.CASES.items():
        yield f"raft:{name}", partial(check, scenario, mutant=mutant, **parameters)
    for name, build in python_models.CASES.items():
        yield f"python:{name}", partial(_check_model, build)


QUESTIONS = dict(_questions())


def answer(name):
    """Return the verdict of a default check of an input, or "refused"."""
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        try:
            return str(QUESTIONS[name]().verdict)
        except CheckFailed as failure:
            return str(failure.report.verdict)
        except WrongUsage:
            return "refused"


def recorded():
    """Return the answers by input and then by release."""
    return json.loads(RECORDING.read_text())


def _answer_in_time(name):
    import resource  # noqa: PLC0415  # the tests import this file on Windows too

    process = subprocess.run(
        [sys.executable, __file__, name],
        capture_output=True,
        text=True,
        check=False,
        preexec_fn=partial(resource.setrlimit, resource.RLIMIT_CPU, (CPU_SECONDS, CPU_SECONDS)),
    )
    if process.returncode > 0:
        raise SystemExit(f"{name} has crashed:\n{process.stderr}")
    return "unfinished" if process.returncode else process.stdout.strip()


def record():
    release = version("seatrial")
    answers = recorded()
    for name in QUESTIONS:
        if release not in answers.setdefault(name, {}):
            answers[name][release] = _answer_in_time(name)
            print(name, answers[name][release], flush=True)
            rows = [f" {json.dumps(key)}: {json.dumps(value)}" for key, value in sorted(answers.items())]
            RECORDING.write_text("{\n" + ",\n".join(rows) + "\n}\n")


if __name__ == "__main__":
    if len(sys.argv) > 1:
        print(answer(sys.argv[1]))
    else:
        record()
