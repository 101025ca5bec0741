"""Summarize the coverage of a test's runs, and fail the test if it has passed only vacuously."""

from collections import Counter
from collections.abc import Iterator
from itertools import chain
from typing import NamedTuple

from seatrial.aio.checking.outcome import Result
from seatrial.aio.definition import MESSAGE, Definition
from seatrial.aio.plan import CRASHES, OPTIONAL_FAULTS, Plan
from seatrial.aio.raft.properties import SAFETY, WITNESSES
from seatrial.core.errors import CheckFailed
from seatrial.support.text import plural
from seatrial.testing.summary import Row

MAX_UNDECIDED = 0.1
"""The largest share of histories that may be too hard to check before the test counts as vacuous."""

DECLINE = 10
"""The factor by which the first run may exceed the later runs' average of messages or successes.

A larger decline causes a warning, because it suggests that state outlives a run.
"""

MIN_LATER_RUNS = 4
"""The number of later runs that `DECLINE` needs. The average of fewer depends too much on their faults."""


class _Fact(NamedTuple):
    text: str
    is_caveat: bool = False


class Coverage:
    """Accumulates the statistics of a test's runs.

    Attributes:
        shared: The part of the summary that is about shared global variables.
        unchecked: The part of the summary that names the variables whose sharing could not be judged.
        advice: The sentences to add to the message of a failure.
    """

    def __init__(self, definition: Definition) -> None:
        self._definition = definition
        self.runs = 0
        self.seconds = 0.0
        self._counts = Counter[tuple[str, str]]()
        self._faults = Counter[str]()
        self._errors: dict[str, str] = {}
        self._warnings: dict[str, str] = {}
        self._first_counts = Counter[tuple[str, str]]()
        self._faults_off = [kind for kind in OPTIONAL_FAULTS if kind not in definition.faults]
        self.shared = ""
        self.unchecked = ""
        self.advice: list[str] = []

    def add(self, plan: Plan, result: Result) -> None:
        """Count a run."""
        self.runs += 1
        self.seconds += result.seconds
        if self.runs == 1:
            self._first_counts = result.counts
        self._counts += result.counts
        self._faults.update(fault.kind for fault in plan.faults if not fault.trigger)
        self._faults += Counter({kind: result.counts[kind, "aimed"] for kind in self._definition.faults})
        self._errors = result.errors | self._errors  # the first run has no faults, so its errors tell most
        self._warnings = result.warnings | self._warnings

    def warn(self) -> None:
        """Issue a warning for each remark that may be true of a correct program."""
        for message in (*self._warnings.values(), *self._declines()):
            self._definition.warn(message)

    def _declines(self) -> Iterator[str]:
        later_runs = self.runs - 1
        measures = {
            "message": [("", "messages")],
            "successful operation": [(name, "succeeded") for name in self._definition.operations],
        }
        for noun, keys in measures.items():
            first = sum(self._first_counts[key] for key in keys)
            later = sum(self._counts[key] for key in keys) - first
            if later_runs >= MIN_LATER_RUNS and first * later_runs > DECLINE * later:
                yield (
                    f"later runs do far less than the first: it had {plural(first, noun)}, and the other "
                    f"{later_runs:,} had {later:,} in all. If state outlives a run, reset it in before_run. "
                    f"Look at {self.shared or 'fixtures and installed libraries'}"
                )

    def assert_not_vacuous(self) -> None:
        """Raise CheckFailed if the runs may have passed only because nothing happened."""
        __tracebackhide__ = True
        if problem := next(chain(self._problems(), self._raft_problems()), None):
            raise CheckFailed(f"vacuous: {problem}")

    def _problems(self) -> Iterator[str]:
        definition = self._definition
        counts = self._counts
        is_checked = definition.has_raft_view or any(
            counts[check.name, "evaluated"] for check in definition.invariants
        )
        if not definition.operations and not definition.recovery_checks and not is_checked:
            yield (
                "no operation succeeded, because there is none, and no check was evaluated; add a method "
                "with @operation, @invariant() or @after_recovery"
            )
        if not definition.operations and definition.specification is not None:
            yield "the specification has no history to check; add a method with @operation"
        idle = [name for name in definition.operations if not counts[name, "succeeded"]]
        if idle and len(idle) == len(definition.operations):
            yield f"no operation succeeded in {plural(self.runs, 'run')}; {self._why(idle[0])}"
        for name in idle:
            if name not in definition.never and definition.weight(name):
                yield (
                    f"{name} never succeeded; {self._why(name)}. If that is intended, {self._exemption(name)}"
                )
        for check in definition.invariants:
            if not counts[check.name, "evaluated"] and check.name not in definition.never:
                exemption = self._exemption(check.name)
                yield f"no run evaluated {check.name}; weaken its precondition, or {exemption}"
        if len(definition.linked) > 1 and not counts["", "messages"] and MESSAGE not in definition.never:
            yield (
                "no message passed between two machines, so no network fault had an effect; give the program "
                f"host.address and those of host.peers instead of localhost, or {self._exemption(MESSAGE)}"
            )
        if counts["history", "incomplete"] > MAX_UNDECIDED * self.runs:
            yield (
                f"{counts['history', 'incomplete']} of {self.runs} histories were too hard to check; set "
                "history_key, or lower seconds or operations_per_second"
            )

    def _raft_problems(self) -> Iterator[str]:
        definition = self._definition
        if not definition.has_raft_view:
            return
        if not self._counts["", "views"]:
            yield "raft_view always returned None. Return the state of the server"
        required = {
            "leader-elected": "no server ever became the leader. Check the role that raft_view returns",
            "entry-committed": (
                "no entry was ever committed. Add an operation that submits a command, and check the "
                "commit_index that raft_view returns"
            ),
        }
        if len(definition.hosts) > 1 and {*definition.faults} & {*CRASHES, "pause", "partition"}:
            required["leader-replaced"] = (
                "no leader was ever replaced. Do more runs, and set max_fault_seconds to several election "
                "timeouts"
            )
        for name, problem in required.items():
            if not self._counts[name, "reached"] and name not in definition.never:
                yield f"{problem}. If that is intended, {self._exemption(name)}"
        behind = [host for host in definition.hosts if not self._counts[host, "committed its log"]]
        if behind and "entry-committed" not in definition.never:
            yield (
                f"the commit index of {behind[0]} never reached the end of its log. raft_view must return "
                "the index of the last committed entry. If indexes start at 0, that is -1 while there is none"
            )

    def _unreached(self) -> list[str]:
        witnesses = WITNESSES if self._definition.has_raft_view else ()
        return [prop.name for prop in witnesses if not self._counts[prop.name, "reached"]]

    def _raft_facts(self) -> Iterator[_Fact]:
        unchecked = {*self._definition.raft_unchecked}
        if not self._counts["", "votes"]:
            unchecked.add("one-vote-per-term")
        yield _Fact(f"Raft properties checked: {len(SAFETY) - len(unchecked)}")
        if self._counts["", "snapshots"]:
            unchecked.add("the content of snapshots")
        if unchecked:
            yield _Fact(f"NOT checked: {', '.join(sorted(unchecked))}", is_caveat=True)
        if unreached := self._unreached():
            yield _Fact(f"not reached: {', '.join(unreached)}")

    def _exemption(self, name: str) -> str:
        return f"set never = {sorted({*self._definition.never, name})}"

    def _why(self, name: str) -> str:
        if name in self._errors:
            return f"{name} ended with {self._errors[name]}"
        return f"{name} never {'ended' if self._counts[name, 'started'] else 'started on a host that was up'}"

    def summary(self) -> str:
        """Return the line for pytest's summary."""
        return "; ".join(fact.text for fact in self._facts() if fact.text)

    def row(self) -> Row:
        """Return the row for pytest's table. A step is an operation, a message or a fault."""
        operations = sum(self._counts[name, "started"] for name in self._definition.operations)
        return Row(
            runs=self.runs,
            steps=operations + self._counts["", "messages"] + self._faults.total(),
            gaps=[*self._unreached(), *self._untried()],
            faults_off=self._faults_off,
            limits=["bugs that an object shared between hosts hides"],
            notes=[fact.text for fact in self._facts() if fact.text and fact.is_caveat],
        )

    def _untried(self) -> list[str]:
        return [kind for kind in self._definition.faults if not self._faults[kind]]

    def _facts(self) -> Iterator[_Fact]:
        definition = self._definition
        counts = self._counts
        duration = plural(round(self.seconds), "simulated second")
        yield _Fact(f"{definition.name}: {plural(self.runs, 'run')}, {duration}")
        faults = self._faults.total()
        yield _Fact(
            f"{plural(faults, 'fault')}, {plural(counts['', 'messages'], 'message')}", is_caveat=not faults
        )
        yield from self._operation_facts()
        if untried := self._untried():
            yield _Fact(f"never injected: {', '.join(untried)}")
        if self._faults_off:
            yield _Fact(f"faults that are off: {', '.join(self._faults_off)}")
        if counts["", "native files"]:
            yield _Fact("NOT tested under power: files that C code such as sqlite3 writes", is_caveat=True)
        yield _Fact(self.shared)
        yield _Fact(self.unchecked, is_caveat=True)
        if definition.has_raft_view:
            yield from self._raft_facts()
        if definition.specification is not None:
            undecided = counts["history", "incomplete"]
            note = f" ({undecided:,} more undecided)" if undecided else ""
            if empty := counts["history", "vacuous"]:
                note += f" ({empty:,} more in which no operation returned)"
            yield _Fact(f"linearizable histories: {counts['history', 'holds']:,}{note}", is_caveat=bool(note))
        if tolerated := counts["", "tolerated"]:
            yield _Fact(f"uncaught but tolerated: {tolerated:,}, such as {self._errors['']}", is_caveat=True)
        if self._warnings:
            first = next(iter(self._warnings))
            yield _Fact(f"{plural(len(self._warnings), 'warning')}, such as {first}")

    def _operation_facts(self) -> Iterator[_Fact]:
        counts = self._counts
        if names := self._definition.operations:
            shares = (
                f"{name} {counts[name, 'succeeded']:,} of {counts[name, 'started']:,}" for name in names
            )
            has_idle = not all(counts[name, "succeeded"] for name in names)
            yield _Fact(f"succeeded: {', '.join(shares)}", is_caveat=has_idle)
        if waiting := counts["", "unfinished"]:
            yield _Fact(f"still waiting after recovery: {plural(waiting, 'operation')}", is_caveat=True)
