"""Repeat an experiment with fewer copies, if the program depends on the identity of a holder."""

from collections.abc import Callable, Iterator
from functools import partial

from seatrial.aio.checking.outcome import Result
from seatrial.aio.sharing.duplicator import Duplicator
from seatrial.aio.sharing.holders import Scope


def in_each_scope(run: Callable[..., Result]) -> Iterator[Callable[..., Result]]:
    """Yield versions of `run` whose `kind` of `Duplicator` copies fewer and fewer holders.

    Take the next one only if copying alone has spoiled an experiment, since fewer copies reveal less.
    """
    for scope in Scope:
        yield partial(_run_in_scope, run, scope)


def _run_in_scope(
    run: Callable[..., Result], scope: Scope, *args: object, kind: Callable[..., Duplicator] | None = None
) -> Result:
    return run(*args) if kind is None else run(*args, kind=partial(kind, scope=scope))
