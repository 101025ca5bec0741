"""Decide whether a check passes only because it reads one shared variable through several apps."""

from collections.abc import Callable, Iterator
from functools import partial
from heapq import nlargest

from attrs import frozen

from seatrial.aio.checking.failure import Failure
from seatrial.aio.checking.outcome import Result
from seatrial.aio.plan import Plan
from seatrial.aio.sharing.duplicator import Duplicator
from seatrial.aio.sharing.experiments import (
    DuplicatorControl,
    EqualCopies,
    RecordDuplicator,
    SharingHosts,
    SteadyClient,
    WithoutCopies,
)
from seatrial.aio.sharing.readings import Readings
from seatrial.aio.sharing.retries import in_each_scope
from seatrial.core.errors import WrongUsage

COMPARED_RUNS = 5
"""The runs that tell whether a check reads a variable through an app."""


@frozen
class Comparison:
    """Repeats the plans of a test that has passed, with a real copy of some variables for each host.

    Attributes:
        run: Runs a plan with a `kind` of `Separator` for the variables at some paths.
        refusal: Returns the error for some paths and a reason.
        unchecked: Collects the paths whose copying alone makes a run fail, so that a pass proves nothing.
    """

    plans: list[Plan]
    run: Callable[..., Result]
    refusal: Callable[[list[str], str], WrongUsage]
    unchecked: set[str]

    def judge_variables(self, paths: list[str], least_runs: int) -> set[str]:
        """Raise WrongUsage if a check needs the hosts to share a variable that it does not name.

        Returns the paths for which that is unclear.
        """
        is_read = any(self._observe(paths, Duplicator, with_records=False))
        unclear: set[str] = set()
        for plan in self.plans if is_read else self.plans[:least_runs]:
            unclear |= self._judge_plan(plan, paths)
        return unclear | self._behind_instances(paths, least_runs)

    def _judge_plan(self, plan: Plan, paths: list[str]) -> set[str]:
        """If copying alone makes a run fail, try again with fewer copies."""
        unclear: set[str] = set()
        unscoped = partial(self.run, plan, with_records=False)
        for run in in_each_scope(unscoped):
            spoiled = []
            for group, failure in _failing_groups(run, paths):
                if run(group, kind=DuplicatorControl).failure:
                    spoiled.append(group)
                elif self._is_between_hosts(run, failure, group, paths):
                    raise self.refusal(group, reason_for(failure))
                else:
                    unclear.update(group)
            self.unchecked.update(*spoiled)
            if not spoiled:
                break
        return unclear.union(*(group for group in spoiled if unscoped(group, kind=WithoutCopies).failure))

    def _behind_instances(self, paths: list[str], runs: int) -> set[str]:
        """Return the paths that a check may compare with themselves through a global instance.

        Such a failure proves nothing, because the check may only need the identity of that instance.
        """
        instances: set[int] = set()

        def fails(plan: Plan, group: list[str], kind: type[Duplicator]) -> bool:
            result = self.run(plan, group, with_records=False, kind=partial(kind, instances=instances))
            return result.failure is not None

        for plan in self.plans[:runs]:
            if (
                fails(plan, paths, Duplicator)
                and fails(plan, paths, EqualCopies)
                and not fails(plan, paths, DuplicatorControl)
                and not self.run(plan, paths, with_records=False, kind=Duplicator).failure
            ):
                return {path for path in paths if fails(plan, [path], Duplicator)} or {*paths}
            if not instances:
                break
        return set()

    def _is_between_hosts(
        self, run: Callable[..., Result], failure: Failure, group: list[str], paths: list[str]
    ) -> bool:
        """Return whether a failure with a separated group of variables shows that the hosts must share it."""
        client_failure = run(group, kind=SharingHosts).failure
        if failure.is_like(client_failure) or not run(group, kind=EqualCopies).failure:
            return False
        involves_client = client_failure or not run(group, kind=SteadyClient).failure
        if involves_client and not any(self._observe(group, Duplicator, with_records=False)):
            return False
        if group == paths:
            return True
        if run(group).failure and not run(paths).failure:
            return False  # the group must agree with a variable that stayed shared
        # A counter that numbers the client's requests fails like their table.
        is_of_client = failure.is_like(run(paths, kind=SharingHosts).failure)
        return not is_of_client or run(paths, kind=DuplicatorControl).failure is not None

    def judge_record(self, path: str, read_from_apps: set[str]) -> str:
        """Return a warning if a variable that a check names may be a store or a fake service, or else "".

        Raises WrongUsage if a check compares it with itself.
        """
        is_exposed, affects_answers = self._observe([path], RecordDuplicator, with_records=True)
        is_exposed |= path in read_from_apps
        for plan in self.plans if is_exposed or affects_answers else ():
            for run in in_each_scope(partial(self.run, plan, [path], with_records=True)):
                failure = run(kind=RecordDuplicator).failure
                if failure is None:
                    break
                if run(kind=DuplicatorControl).failure:
                    self.unchecked.add(path)
                    continue
                refusal = self.refusal([path], reason_for(failure))
                if is_exposed and run(kind=EqualCopies).failure and not run().failure:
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
        differs = False
        for plan in nlargest(COMPARED_RUNS, self.plans, key=lambda plan: len(plan.calls)):
            for run in in_each_scope(partial(self.run, plan, paths, with_records=with_records)):
                separate = Readings()
                shared = Readings()
                result = run(kind=partial(kind, readings=separate))
                if separate.has_variable:
                    return True, False
                if not (separate.answers or result.failure):
                    break
                control = run(kind=partial(DuplicatorControl, readings=shared))
                differs |= separate.contradict(shared)
                if not control.failure:
                    break
                if with_records:  # for other variables, `_judge_plan` finds which one is the cause
                    self.unchecked.update(paths)
            if differs:
                return False, True
        return False, False


def _failing_groups(run: Callable[..., Result], paths: list[str]) -> Iterator[tuple[list[str], Failure]]:
    """Yield minimal groups of variables whose separation makes a run fail, each with that failure.

    A group has several if one can replace another, as a cache can replace its store.
    """
    while paths and (failure := run(paths, kind=Duplicator).failure):
        group = paths
        for path in paths:
            rest = [other for other in group if other != path]
            if rest and (remaining_failure := run(rest, kind=Duplicator).failure):
                group = rest
                failure = remaining_failure
        yield group, failure
        paths = [path for path in paths if path not in group]


def reason_for(failure: Failure) -> str:
    """Return the sentence of a refusal that names the failure of a run with separate variables."""
    return f"If each has its own copy, as on real machines, {failure.title}"
