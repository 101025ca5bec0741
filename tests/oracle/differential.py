"""Run a program in the oracle and in seatrial. As a script, count their disagreements by feature."""

import importlib.util
import os
import pickle
import subprocess
import sys
from collections import Counter
from contextlib import contextmanager
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from types import ModuleType

from hypothesis import HealthCheck, given, seed, settings
from oracle_api import load
from oracle_search import EXHAUSTIVE, Outcome, Search
from program_features import FEATURES
from random_programs import ENVIRONMENTS, programs

from seatrial.checker.check import check
from seatrial.checker.search.engines import COMPILED, REFERENCE, Engine
from seatrial.checker.search.verdict import Limits
from seatrial.core.errors import WrongUsage

ENGINES = (Engine(REFERENCE), Engine(COMPILED))
MAX_STATES = 50
"""Larger programs are compared down to the depth at which they exceed this."""

_serial = count()


def examples(number):
    return settings(
        max_examples=number, database=None, deadline=None, suppress_health_check=list(HealthCheck)
    )


def sample(strategy, number, random_seed=0):
    """Return up to `number` examples, the same in every run."""
    found = []

    @seed(random_seed)
    @examples(number)
    @given(strategy)
    def collect(example):
        found.append(example)

    collect()
    return found


@contextmanager
def fresh_model(source):
    """Compile a program as a new module, and yield its scenario `model`.

    Code that was checked before would remember which of its loops need every order.
    """
    module = sys.modules["generated"] = ModuleType("generated")
    try:
        exec(compile(source, __file__, "exec"), vars(module))  # noqa: S102
        yield module.model
    finally:
        del sys.modules["generated"]


@contextmanager
def _saved(program):
    with TemporaryDirectory() as directory:
        path = Path(directory, f"program_{next(_serial)}.py")
        path.write_text(program.source)
        yield path
        sys.modules.pop(path.stem, None)


def run_oracle(program):
    """Return the outcome, and the depth limit to give to seatrial."""
    with _saved(program) as path:
        search = Search(load(path).s)
        outcome = search.run(deadlock=program.deadlock, max_states=MAX_STATES)
    return outcome, search.depth if outcome.verdict == "incomplete" else None


def run_engines(program, depth, engines=ENGINES):
    """Return the outcome on each engine, with the program's class `Mutant` if it has one."""
    limits = Limits(states=1000 * MAX_STATES, depth=depth, deadlock=program.deadlock)
    with _saved(program) as path:
        spec = importlib.util.spec_from_file_location(path.stem, path)
        module = sys.modules[path.stem] = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(module)
        return [_check(module, limits, engine) for engine in engines]


def run_engines_elsewhere(jobs, **environment):
    """Return the results of `run_engines` for some tuples of arguments, from a new process."""
    script = """
import pickle, sys
from differential import run_engines
pickle.dump([run_engines(*job) for job in pickle.load(sys.stdin.buffer)], sys.stdout.buffer)"""
    output = subprocess.check_output(
        [sys.executable, "-c", script],
        input=pickle.dumps(jobs),
        cwd=Path(__file__).parent,
        env=os.environ | environment,
    )
    return pickle.loads(output)  # noqa: S301  # the output of the script above


def run_seatrial(program, depth=None, engine=ENGINES[1]):
    return run_engines(program, depth, [engine])[0]


def _check(module, limits, engine):
    try:
        report = check(module.s, mutant=vars(module).get("Mutant"), limits=limits, engine=engine)
    except WrongUsage as error:
        return Outcome("refused", detail=str(error))
    result = report.result
    verdict = "liveness violated" if result.exit_code == 13 else report.verdict
    return Outcome(
        verdict,
        None if "no-failure" in result.violated else result.states,
        len(result.violation.actions) if verdict in {"violated", "deadlock"} else None,
        () if verdict == "deadlock" else _function_names(result.violated),
        _function_names(result.witnesses),
        result.violation.message if result.violation else " ".join(report.unexercised),
        result.transitions if verdict in EXHAUSTIVE else None,
    )


def _function_names(properties):
    """Drop the process names that seatrial appends to the instances of a liveness property."""
    return tuple(sorted({name.replace("no-", "no_").partition("-")[0] for name in properties}))


def classify(program):
    expected, depth = run_oracle(program)
    try:
        actual = run_seatrial(program, depth)
    except WrongUsage:  # on import
        return "refusal"
    except (Exception, SystemExit):  # noqa: BLE001  # an old release may fail in any way
        return "crash"
    if expected.verdict == actual.verdict:
        return "agree" if expected == actual else "wrong count, length or property"
    return {"holds": "wrong HOLDS", "refused": "refusal"}.get(actual.verdict, "other wrong verdict")


if __name__ == "__main__":
    strategies = {name: programs([name], [{}]) for name in FEATURES}
    for name, strategy in (strategies | {"faults": programs(["plain"], ENVIRONMENTS[1:])}).items():
        counts = Counter(map(classify, sample(strategy, int(sys.argv[1]), name)))
        print(f"{name:20}", dict(sorted(counts.items())), flush=True)  # noqa: T201  # the script's output
