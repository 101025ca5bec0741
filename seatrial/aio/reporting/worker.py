"""Run a plan in a new process, with a given ``PYTHONHASHSEED``.

The order of a set of strings depends on that seed, and a process cannot learn one that Python chose at
random. So a failure is tried in new processes, until one with a known seed reproduces it.
"""

import os
import pickle
import subprocess
import sys
from collections.abc import Collection
from functools import reduce
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from attrs import evolve

from seatrial.aio.checking.failure import Failure
from seatrial.aio.checking.outcome import Result
from seatrial.aio.definition import Definition
from seatrial.aio.execution.run import run_plan
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.plan import Plan
from seatrial.aio.sharing.one_time import OneTimeSetup
from seatrial.core.errors import WrongUsage
from seatrial.registry.modules import load_module

MAX_SEEDS, MAX_ITERATIONS = 30, 100_000
"""The limits on retrying the same steps with other plan seeds, if the order of a set has changed the run."""


IN_WORKER = "SEATRIAL_ASYNCIO_WORKER"


class Request(NamedTuple):
    """A request to a new process to run a plan.

    If `wanted` is set, other seeds are tried for the plan until it has a failure like that one.
    """

    module: str
    qualified_name: str
    settings: Collection[str]
    plan: Plan
    wanted: Failure | None


class Response(NamedTuple):
    """The recorded run that answers a `Request`.

    Attributes:
        plan: The plan that was run last. Its seed may differ from the requested one.
        first_failure: The failure of the very first run in the process, if any.
        test: The ``module:Class`` that the test has when it is imported by its file.
    """

    plan: Plan
    result: Result
    first_failure: Failure | None
    test: str = ""


def own_hash_seed() -> int | None:
    """Return the hash seed that the environment sets for this process, if any."""
    text = "" if sys.flags.ignore_environment else os.environ.get("PYTHONHASHSEED", "")
    return int(text) if text.isdecimal() else None


def run_with_hash_seed(
    definition: Definition, plan: Plan, hash_seed: int, wanted: Failure | None = None
) -> Response:
    """Run a plan in a new process. Raises WrongUsage if the test cannot run there."""
    if IN_WORKER in os.environ:
        raise WrongUsage("importing the test's module runs the test")
    cls = type(definition.test)
    module = getattr(sys.modules.get(cls.__module__), "__file__", None) or cls.__module__
    path = os.pathsep.join(entry or str(Path.cwd()) for entry in sys.path)
    with TemporaryDirectory() as directory:
        file = Path(directory, "exchange")
        file.write_bytes(pickle.dumps(Request(module, cls.__qualname__, definition.settings, plan, wanted)))
        child = subprocess.run(  # noqa: S603  # this interpreter
            [sys.executable, "-P", "-c", f"from {__name__} import main; main()", file],
            env={**os.environ, "PYTHONHASHSEED": str(hash_seed), "PYTHONPATH": path, IN_WORKER: "1"},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            check=False,
        )
        answer = pickle.loads(file.read_bytes())  # noqa: S301  # written by this process or its child
    if isinstance(answer, Response):
        return answer
    last_line = child.stderr.decode(errors="replace").strip().rpartition("\n")[2]
    raise WrongUsage(
        answer if isinstance(answer, str) else f"the test cannot run outside pytest: {last_line}"
    )


def run_recorded(definition: Definition, plan: Plan, wanted: Failure | None = None) -> Response:
    """Run a plan once to warm up, and again with a timeline.

    Use this in a process that has not run the program before. If `wanted` is given, other seeds are tried for
    the plan until it fails like that, or a limit is reached.
    """
    iterations = 0
    with sandbox() as directory:
        setup = OneTimeSetup(directory, definition)
        first = setup.run(plan)  # it does the imports, which may log or draw numbers
        setup.repair_ending(plan, first.failure)
        for attempt in range(MAX_SEEDS):
            varied = evolve(plan, seed=plan.seed + attempt)
            result = run_plan(directory, definition, varied, is_recorded=True)
            iterations += result.iterations
            if wanted is None or wanted.is_like(result.failure) or iterations > MAX_ITERATIONS:
                break
    return Response(varied, result, first.failure)


def main() -> None:
    """Replace the request in the file that is the first argument by a response, or by an error message."""
    file = Path(sys.argv[1])
    request: Request = pickle.loads(file.read_bytes())  # noqa: S301  # written by the parent
    try:
        module = load_module(request.module, request.qualified_name)
        cls: Any = reduce(getattr, request.qualified_name.split("."), module)
        response = run_recorded(Definition(cls(), request.settings), request.plan, request.wanted)
        file.write_bytes(pickle.dumps(response._replace(test=f"{module.__name__}:{request.qualified_name}")))
    except WrongUsage as error:
        file.write_bytes(pickle.dumps(str(error)))
