"""Run a saved failure again, with the current code."""

import sys

from seatrial.aio.checking.outcome import Result
from seatrial.aio.definition import Definition
from seatrial.aio.fuzz import FuzzAsyncio, define
from seatrial.aio.reporting.saved import SavedFailure
from seatrial.aio.reporting.worker import own_hash_seed, run_recorded, run_with_hash_seed
from seatrial.checker.trace.trust import check_names
from seatrial.core.errors import WrongUsage


def find_test(reference: str) -> Definition:
    """Return the definition of the test that ``module:Class`` names. The module must be imported already."""
    module, _, path = reference.partition(":")
    found: object = sys.modules[module]
    for name in path.split("."):
        found = getattr(found, "__dict__", {}).get(name)
    if not (isinstance(found, type) and issubclass(found, FuzzAsyncio)):
        raise WrongUsage(
            f"{reference} is not a FuzzAsyncio class at the top level of its module; was it renamed?"
        )
    return define(found())


def replay_failure(saved: SavedFailure, source: str) -> Result:
    """Run the plan of a saved failure, with its hash seed. The user must have imported the test's module."""
    module, _, path = saved.test.partition(":")
    if "<locals>" in path:
        raise WrongUsage(f"{source} is of a class inside a function; define it at the top level of a module")
    check_names(source, f"{module}:{path.partition('.')[0]}", None)
    definition = find_test(saved.test)
    if definition.hosts != saved.hosts:
        raise WrongUsage(
            f"{source} needs the hosts {', '.join(saved.hosts)}; restore {definition.name}.hosts"
        )
    for call in saved.plan.calls:
        operation = definition.operations.get(call.operation)
        if operation is None or {*operation.drawn} != {*call.arguments}:
            parameters = ", ".join(["self", "host", *call.arguments])
            raise WrongUsage(f"{source} needs the operation {call.operation}({parameters}); was it changed?")
    if saved.hash_seed is not None and saved.hash_seed != own_hash_seed():
        return run_with_hash_seed(definition, saved.plan, saved.hash_seed).result
    return run_recorded(definition, saved.plan).result
