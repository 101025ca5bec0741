"""The process that `reproduction.run_with_hash_seed` starts. It replaces a request file by the answer."""

import pickle
import sys
from pathlib import Path

from attrs import evolve

from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.replay import find_test
from seatrial.aio.reproduction import Request, Response
from seatrial.aio.run import run_plan
from seatrial.core.errors import WrongUsage
from seatrial.registry.modules import load_module

MAX_SEEDS, MAX_ITERATIONS = 30, 100_000
"""The effort to make the same steps fail with another seed, if the order of a set has changed the run."""


def answer(request: Request) -> Response:
    """Run the requested plan."""
    module = load_module(request.module, request.qualified_name)
    test, plan, iterations = f"{module.__name__}:{request.qualified_name}", request.plan, 0
    definition = find_test(test)
    with sandbox() as box:
        run_plan(box, definition, plan.with_steps(()))  # does the imports, which may log or draw numbers
        for attempt in range(MAX_SEEDS):
            plan = evolve(plan, seed=request.plan.seed + attempt)
            result = run_plan(box, definition, plan, is_recorded=True)
            iterations += result.iterations
            if (
                request.wanted is None
                or request.wanted.is_like(result.failure)
                or iterations > MAX_ITERATIONS
            ):
                break
    return Response(test, plan, result)


if __name__ == "__main__":
    file = Path(sys.argv[1])
    try:
        file.write_bytes(pickle.dumps(answer(pickle.loads(file.read_bytes()))))  # noqa: S301  # from the parent
    except WrongUsage as error:
        file.write_bytes(pickle.dumps(str(error)))
