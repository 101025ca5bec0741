"""Decide whether a check passes only because it reads one shared variable through several apps.

For example, ``assert a.app.data == b.app.data`` can never fail if ``data`` is one global dictionary. To
detect this, `Comparison` repeats plans that have passed, with a `Duplicator` that gives each host its own
copy of the dictionary.

A failure of such a run is not yet proof, because the copying itself may have broken the program. The failure
is therefore compared with the control experiments in `experiments`. It leads to a refusal only if the same
experiment passes when all programs share one set of copies.
"""

from collections.abc import Callable, Iterator
from functools import partial
from heapq import nlargest

from attrs import frozen

from seatrial.aio.checking.failure import Failure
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
from seatrial.aio.sharing.retries import Experiment, in_each_scope
from seatrial.core.errors import WrongUsage

COMPARED_RUNS = 5
"""The number of plans that are repeated to find out whether a check reads a variable through an app."""


@frozen
class Comparison:
    """Repeats the plans of a test that has passed, with a real copy of some variables for each host.

    Attributes:
        plans: The plans that have passed.
        run: Runs a plan in which the variables at the given paths are separated. Its `kind` argument selects
            the `Separator` class.
        refusal: Builds the error that refuses the test, from the shared paths and a reason.
        unchecked: Collects the paths that could not be judged, because copying them already makes a run fail.
    """

    plans: list[Plan]
    run: Experiment
    refusal: Callable[[list[str], str], WrongUsage]
    unchecked: set[str]

    def judge_variables(self, paths: list[str], least_runs: int) -> set[str]:
        """Raise WrongUsage if a check passes only because the hosts share one of the variables at `paths`.

        These are variables that no check names directly. All plans are repeated if a check gets one of the
        variables from an app, and otherwise only the first `least_runs`.

        Returns:
            The paths for which the experiments are inconclusive.
        """
        is_read = any(self._observe(paths, Duplicator, with_records=False))
        unclear: set[str] = set()
        for plan in self.plans if is_read else self.plans[:least_runs]:
            unclear |= self._judge_plan(plan, paths)
        return unclear | self._behind_instances(paths, least_runs)

    def _judge_plan(self, plan: Plan, paths: list[str]) -> set[str]:
        """Do the work of `judge_variables` for one plan, and return the inconclusive paths.

        If copying alone makes the run fail, try again with fewer objects copied.
        """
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
        """Return the paths that a check may be comparing with themselves through a global instance.

        This experiment also copies the instances of the user's classes that hold the variables. A failure is
        inconclusive, because the check may only depend on the identity of such an instance.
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
        self, run: Experiment, failure: Failure, group: list[str], paths: list[str]
    ) -> bool:
        """Return whether `failure` shows that the hosts must share the variables in `group` with each other.

        The failure occurred when `group`, a subset of `paths`, was separated. This method rules out other
        causes: the separation of the client, copies that no longer compare equal, and the separation of only
        some of the variables that belong together.
        """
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
        """Judge a variable that a check names directly, which may be the program's store and not a record.

        Args:
            path: The variable.
            read_from_apps: The paths that checks are already known to read through ``host.app``.

        Returns:
            A warning if the variable may be a shared store or a fake service, and otherwise ``""``.

        Raises:
            WrongUsage: A check compares the variable with itself.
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
        """Repeat the plans with the most calls, and watch what the checks read from the apps.

        Returns:
            Whether a check gets one of the variables itself from an app, and whether separating the variables
                changes a value that a check reads. The search stops at the first finding, so at most one is
                true.
        """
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


def _failing_groups(run: Experiment, paths: list[str]) -> Iterator[tuple[list[str], Failure]]:
    """Yield minimal groups of variables whose separation makes a run fail, each with that failure.

    A group has several variables if the program can use one in place of another, such as a cache and the
    store behind it.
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
    """Return the sentence that tells the user how a run failed when each host had its own variables."""
    return f"If each has its own copy, as on real machines, {failure.title}"
