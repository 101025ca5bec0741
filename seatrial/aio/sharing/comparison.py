"""Decide whether a check passes only because it reads one shared variable through several apps."""

from collections.abc import Callable
from functools import partial
from heapq import nlargest

from attrs import frozen

from seatrial.aio.checking.failure import Failure
from seatrial.aio.checking.outcome import Result
from seatrial.aio.plan import Plan
from seatrial.aio.sharing.duplicator import Duplicator, DuplicatorControl, RecordDuplicator
from seatrial.aio.sharing.readings import Readings
from seatrial.aio.sharing.requests import RequestRelay
from seatrial.core.errors import WrongUsage

COMPARED_RUNS = 5
"""The runs that tell whether a check reads a variable through an app."""


@frozen
class Comparison:
    """Repeats the plans of a test that has passed, with a real copy of some variables for each host.

    Attributes:
        run: Runs a plan with a `kind` of `Separator` for the variables at some paths.
        refusal: Returns the error for some paths and a reason.
    """

    plans: list[Plan]
    run: Callable[..., Result]
    refusal: Callable[[list[str], str], WrongUsage]

    def judge_variables(self, paths: list[str], least_runs: int) -> list[str]:
        """Raise WrongUsage if a check needs the hosts to share a variable that it does not name.

        Returns a warning for each variable that may be the client's table of requests.
        """
        is_read = any(self._observe(paths, Duplicator, with_records=False))
        tables: set[str] = set()
        for plan in self.plans if is_read else self.plans[:least_runs]:
            run = partial(self.run, plan, with_records=False)
            failure = run(paths, kind=Duplicator).failure
            if failure is None:
                continue
            needed = _needed(run, paths)
            if culprits := [path for path in needed if not _is_request_table(run, path)]:
                raise self.refusal(culprits, reason_for(failure))
            tables.update(needed)
        return [
            f"A check and the methods of host.app exchange futures through {path}, which is one object on "
            "all hosts and can hide bugs. If it only holds the client's requests, set shared_globals = "
            f"{[path]!r}. Otherwise load the program in boot with host.import_private"
            for path in sorted(tables)
        ]

    def judge_record(self, path: str, read_from_apps: set[str]) -> str:
        """Return a warning if a variable that a check names may be a store or a fake service, or else "".

        Raises WrongUsage if a check compares it with itself.
        """
        is_exposed, affects_answers = self._observe([path], RecordDuplicator, with_records=True)
        is_exposed |= path in read_from_apps
        for plan in self.plans if is_exposed or affects_answers else ():
            run = partial(self.run, plan, [path], with_records=True)
            failure = run(kind=RecordDuplicator).failure
            if failure is None or run(kind=DuplicatorControl).failure:
                continue
            refusal = self.refusal([path], reason_for(failure))
            if is_exposed and run(kind=Duplicator).failure and not run().failure:
                raise refusal
            return str(refusal)
        if not is_exposed:
            return ""
        return (
            f"A check reads {path} through host.app, but it is one object on all hosts, which can hide bugs. "
            f"Load the program in boot with host.import_private, or set shared_globals = {[path]!r}"
        )

    def _observe(self, paths: list[str], kind: type[Duplicator], *, with_records: bool) -> tuple[bool, bool]:
        """Return whether a check gets a variable from an app, and whether sharing affects an answer."""
        for plan in nlargest(COMPARED_RUNS, self.plans, key=lambda plan: len(plan.calls)):
            run = partial(self.run, plan, paths, with_records=with_records)
            separate = Readings()
            shared = Readings()
            run(kind=partial(kind, readings=separate))
            if separate.answers and not separate.has_variable:
                run(kind=partial(DuplicatorControl, readings=shared))
            differs = separate.contradict(shared)
            if separate.has_variable or differs:
                return separate.has_variable, differs
        return False, False


def _needed(run: Callable[..., Result], paths: list[str]) -> list[str]:
    """Return the variables that make a run fail if each host has its own copy."""
    suspects = [path for path in paths if len(paths) == 1 or run([path], kind=Duplicator).failure]
    suspects = [path for path in suspects if not run([path], kind=DuplicatorControl).failure]
    if len(paths) == 1 or not suspects or run(paths).failure:
        return suspects
    # With two variables, a check may have mixed the copies of different hosts.
    return [path for path in suspects if not run([path]).failure]


def _is_request_table(run: Callable[..., Result], path: str) -> bool:
    """Return whether a run passes with separate hosts if each shares its open requests with the client."""
    loans: set[object] = set()
    result = run([path], kind=partial(RequestRelay, loans=loans))
    return bool(loans) and not result.failure


def reason_for(failure: Failure) -> str:
    """Return the sentence of a refusal that names the failure of a run with separate variables."""
    return f"If each has its own copy, as on real machines, {failure.title}"
