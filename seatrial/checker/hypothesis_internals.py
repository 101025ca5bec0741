"""The undocumented names of Hypothesis that seatrial relies on, and a probe for each.

If a release of Hypothesis renamed one, an invariant or a seed would be ignored without a word. So
`check_internals` tries them all on dummy functions before a test runs. Importing this module does not import
Hypothesis.
"""

from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import cache
from types import SimpleNamespace
from typing import Any, TypeVar

from seatrial.core.errors import WrongUsage

F = TypeVar("F", bound=Callable[..., None])

# The attributes that Hypothesis's decorators set.
INVARIANT = "hypothesis_stateful_invariant"
PRECONDITIONS = "hypothesis_stateful_preconditions"
RULE = "hypothesis_stateful_rule"
INITIALIZE = "hypothesis_stateful_initialize_rule"
SEED = "_hypothesis_internal_use_seed"
REPRODUCE_FAILURE = "_hypothesis_internal_use_reproduce_failure"
IS_TEST = "is_hypothesis_test"

DIGEST = "_hypothesis_internal_add_digest"
"""The attribute of a test function that Hypothesis adds to its database key and its derandomized seed."""

CONTROL_MODULE = "hypothesis.control"
"""The module that defines ``assume``, ``note`` and ``event``."""

SUPPORTED_VERSION = "6.170.15"


def hypothesis_test(function: F) -> F:
    """Make Hypothesis's pytest plugin report the statistics of a test that calls Hypothesis itself."""
    # For a parametrized test, the plugin stores a database key in `inner_test`.
    vars(function).update({IS_TEST: True, "hypothesis": SimpleNamespace(inner_test=SimpleNamespace())})
    return function


def parameter_key(function: Any) -> bytes:
    """Remove and return the database key that Hypothesis's pytest plugin gave a parametrized test case.

    The result is empty for a test that is not parametrized.
    """
    return bytes(vars(function.hypothesis.inner_test).pop(DIGEST, b""))


def check_internals() -> None:
    """Raise WrongUsage if the installed Hypothesis lacks a name that seatrial relies on."""
    __tracebackhide__ = True
    import hypothesis  # noqa: PLC0415  # slow to import

    if missing := [name for name, works in _probe() if not works]:
        raise WrongUsage(
            f"Hypothesis {hypothesis.__version__} has changed {', '.join(missing)}, so seatrial could skip "
            f"checks or settings; upgrade seatrial, or run: pip install hypothesis=={SUPPORTED_VERSION}"
        )


def _probe() -> Iterator[tuple[str, bool]]:
    """Yield each name, and whether it works as seatrial expects."""
    import hypothesis  # noqa: PLC0415  # slow to import
    from hypothesis import stateful, strategies  # noqa: PLC0415

    invariant = stateful.invariant()
    precondition = stateful.precondition(bool)
    yield INVARIANT, hasattr(invariant(_dummy()), INVARIANT)
    yield PRECONDITIONS, hasattr(precondition(_dummy()), PRECONDITIONS)
    yield RULE, hasattr(stateful.rule()(_dummy()), RULE)
    yield INITIALIZE, hasattr(stateful.initialize()(_dummy()), INITIALIZE)
    both_orders = invariant(precondition(_dummy())), precondition(invariant(_dummy()))
    marks = [getattr(method, INVARIANT, None) for method in both_orders]
    yield "Invariant.preconditions", all(bool in getattr(mark, "preconditions", ()) for mark in marks)
    yield SEED, getattr(hypothesis.seed(1)(_dummy()), SEED, None) == 1
    reproducing = hypothesis.reproduce_failure("1", b"")(_dummy())
    yield REPRODUCE_FAILURE, getattr(reproducing, REPRODUCE_FAILURE, None) == ("1", b"")
    yield IS_TEST, hypothesis.is_hypothesis_test(hypothesis_test(_dummy()))
    test = hypothesis.given(strategies.none())(_dummy())
    yield "hypothesis.inner_test", hasattr(getattr(test, "hypothesis", None), "inner_test")
    controls = hypothesis.assume, hypothesis.note, hypothesis.event
    yield CONTROL_MODULE, all(function.__module__ == CONTROL_MODULE for function in controls)
    yield DIGEST, _changes_database_key(DIGEST)


def _dummy() -> Any:
    def dummy(_: object) -> None:
        pass

    return dummy


@cache
def _changes_database_key(attribute: str) -> bool:
    """Return whether equal tests that differ in an attribute store their failures under different keys."""
    from hypothesis import Verbosity, given, settings, strategies  # noqa: PLC0415  # slow to import
    from hypothesis.database import InMemoryExampleDatabase  # noqa: PLC0415

    database = InMemoryExampleDatabase()
    keys = set()
    database.add_listener(lambda event: keys.add(event[1][0]))
    options = settings(database=database, derandomize=False, verbosity=Verbosity.quiet)
    for value in (b"a", b"b"):

        def fail(_: None) -> None:
            raise LookupError

        setattr(fail, attribute, value)
        test: Any = options(given(strategies.none())(fail))
        with suppress(LookupError):
            test.hypothesis.fuzz_one_input(b"")  # unlike a call, it uses the database with any seed
    return len(keys) > 1
