"""Retry an experiment with fewer objects copied, for programs that depend on the identity of a holder."""

from collections.abc import Callable, Iterator
from functools import partial

from seatrial.aio.checking.outcome import Result
from seatrial.aio.sharing.duplicator import Duplicator
from seatrial.aio.sharing.holders import Scope

Experiment = Callable[..., Result]
"""A function that repeats a plan with separate variables. Its `kind` argument is the `Separator` class."""


def in_each_scope(run: Experiment) -> Iterator[Experiment]:
    """Yield a version of `run` for each `Scope`, from the widest to the narrowest.

    Each version passes its scope to the `Duplicator` class in its `kind` argument. Take the next version only
    if copying alone has made the experiment fail, because fewer copies reveal less.
    """
    for scope in Scope:
        yield partial(_run_in_scope, run, scope)


def _run_in_scope(
    run: Experiment, scope: Scope, *args: object, kind: Callable[..., Duplicator] | None = None
) -> Result:
    return run(*args) if kind is None else run(*args, kind=partial(kind, scope=scope))
