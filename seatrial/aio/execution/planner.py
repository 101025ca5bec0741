"""Draw a plan from a seed.

Each plan uses a random subset of the faults and of the argument values (Groce et al., "Swarm Testing", 2012),
and puts its steps in bursts, because most bugs need a fault in the few milliseconds that an operation takes.
"""

from collections.abc import Iterator, Sequence
from itertools import count
from random import Random

from attrs import evolve

from seatrial.aio.definition import Definition
from seatrial.aio.kernel.machine import JOB_SECONDS
from seatrial.aio.plan import CRASHES, SLOW_JOB_SECONDS, TRIGGERS, Call, Fault, Plan, Values

CRASH_THEN_POWER_PERIOD = 8
"""One plan in this many alternates crashes and power failures, if a test has both."""

CHURN_PERIOD = 3
"""In a test of Raft, one plan in this many has only partitions that isolate one leader after another."""


def draw_plan(definition: Definition, seed: int, values: Values) -> Plan:
    """Return the plan of a seed. Unless the seed is positive, it has no faults or slow disks."""
    planner = _Planner(definition, seed)
    slots = planner.slots()
    faults = [*planner.faults(slots)] if seed > 0 and definition.faults else []
    calls = tuple(planner.calls([*slots, *planner.probes(faults, len(slots) // 2)], values))
    faults = [planner.aim(fault, calls) for fault in faults]
    has_both = "crash" in definition.faults and "power" in definition.faults
    if has_both and calls and seed > 0 and (seed + 1) % CRASH_THEN_POWER_PERIOD == 0:
        faults, calls = planner.crash_then_power(calls)
    elif faults and calls:
        faults += planner.last_crash(calls)
    if definition.has_raft_view:
        is_churn = faults and "partition" in definition.faults and seed % CHURN_PERIOD == 0
        faults = planner.churn() if is_churn else planner.aim_at_raft(faults)
    faults.sort(key=lambda fault: fault.at)
    return Plan(
        abs(seed),
        tuple(faults),
        calls,
        planner.job_seconds() if seed > 0 else JOB_SECONDS,
        has_exact_timers=True,
        keeps_page_cache=any(fault.kind == "power" for fault in faults),
    )


Slot = tuple[float, str]
"""The time and the host of a call."""


class _Planner:
    def __init__(self, definition: Definition, seed: int) -> None:
        self._definition = definition
        self._random = Random(seed)  # noqa: S311  # it must be reproducible

    def slots(self) -> list[Slot]:
        """Draw the times and hosts of most calls, in bursts. `probes` draws the others."""
        definition = self._definition
        random = self._random
        slots = list[Slot]()
        total = round(definition.seconds * definition.operations_per_second * random.uniform(0.2, 1.1))
        most = random.choice((2, 4, 8))
        while len(slots) < max(total, len(definition.operations)):
            burst = self._burst(random.uniform(0, definition.seconds), most)
            slots += [(time, random.choice(definition.hosts)) for time in burst]
        return slots

    def probes(self, faults: Sequence[Fault], number: int) -> Iterator[Slot]:
        """Draw about `number` more slots during faults and just after their repair, to observe the damage."""
        random = self._random
        while faults and number > 0:
            fault = random.choice(faults)
            burst = self._burst(fault.at + fault.seconds * random.choice((0, random.random(), 1)), 3)
            yield from ((time, random.choice(self._definition.hosts)) for time in burst)
            number -= len(burst)

    def calls(self, slots: Sequence[Slot], values: Values) -> Iterator[Call]:
        """Yield a call for each slot, in order of time, with a random operation and random arguments."""
        definition = self._definition
        random = self._random
        unique = count(1)
        names = [name for name in definition.operations if definition.weight(name)]
        weights = [definition.weight(name) * random.choice((1, 3)) for name in names]
        subsets = {key: random.sample(items, random.randint(1, len(items))) for key, items in values.items()}
        if not names:
            return
        for at, host in sorted(slots):
            (name,) = random.choices(names, weights)
            arguments = {
                key: random.choice(subsets[name, key]) if (name, key) in subsets else str(next(unique))
                for key in definition.operations[name].drawn
            }
            yield Call(at, name, host, arguments)

    def faults(self, slots: Sequence[Slot]) -> Iterator[Fault]:
        """Yield bursts of faults of a few random kinds. Most bursts start close to one of the slots."""
        definition = self._definition
        random = self._random
        kinds = random.choices(
            definition.faults, [*map(definition.weight, definition.faults)], k=random.choice((1, 2, 3, 4, 8))
        )
        longest = definition.max_fault_seconds / random.choice((1, 1, 4))
        for _ in range(random.randint(1, max(3, round(1.5 * definition.seconds)))):
            start, host = random.choice(slots)
            if (draw := random.random()) < 0.3:
                start = random.uniform(0, definition.seconds)
            elif draw < 0.45:  # the call meets a fault that is already there
                start = max(0.0, start - self._log_uniform(1e-3, 0.3))
            for index, at in enumerate(self._burst(start, 3)):
                victim = host if index == 0 and random.random() < 0.6 else random.choice(definition.hosts)
                seconds = round(self._log_uniform(longest / 64, longest), 4)
                yield from self._fault(random.choice(kinds), at, victim, seconds)

    def aim(self, fault: Fault, calls: Sequence[Call]) -> Fault:
        """Return the fault, changed to wait for a write with probability one half if it is a crash.

        Such a crash is usually moved back to the start of the latest call before it.
        """
        random = self._random
        if fault.kind not in CRASHES or random.random() < 0.5:
            return fault
        at = fault.at
        if random.random() < 0.8:
            at = max((call.at for call in calls if call.at <= at), default=at)
        return evolve(fault, at=at, before_write=random.randint(1, random.choice((3, 6, 6, 12, 36))))

    def aim_at_raft(self, faults: Sequence[Fault]) -> list[Fault]:
        """Return the faults, with a trigger added to none, about half, or all of them."""
        random = self._random
        share = random.choice((0, 0.5, 1))
        triggers = random.choices(TRIGGERS, k=random.choice((1, 2, 4)))
        patience = float(self._definition.max_fault_seconds)  # a file's id depends on the type
        return [
            evolve(fault, trigger=random.choice(triggers), patience=patience, before_write=0)
            if random.random() < share
            else fault
            for fault in faults
        ]

    def churn(self) -> list[Fault]:
        """Return partitions that each isolate a server as it is elected, appends or commits.

        Many of those in one run make the logs diverge.
        """
        definition = self._definition
        random = self._random
        longest = definition.max_fault_seconds / random.choice((2, 4, 8))
        faults = []
        for _ in range(round(definition.seconds / longest * random.uniform(1, 3)) + 1):
            at = round(random.uniform(0, definition.seconds), 4)
            seconds = round(longest * random.uniform(0.2, 1), 4)
            trigger = random.choice(("election", "append", "append", "commit"))
            fault = next(self._fault("partition", at, random.choice(definition.hosts), seconds))
            faults.append(evolve(fault, trigger=trigger, patience=longest))
        return faults

    def last_crash(self, calls: Sequence[Call]) -> Iterator[Fault]:
        """Sometimes yield a crash during an operation's last call, whose damage no later call overwrites."""
        definition = self._definition
        random = self._random
        drawn = random.choices(definition.faults, [*map(definition.weight, definition.faults)], k=3)
        kinds = [kind for kind in drawn if kind in CRASHES]
        if kinds:
            call = random.choice([*{call.operation: call for call in calls}.values()])
            seconds = round(definition.max_fault_seconds * self._log_uniform(1 / 64, 1 / 4), 4)
            for fault in self._fault(kinds[0], call.at, call.host, seconds):
                yield evolve(fault, before_write=random.randint(2, random.choice((2, 4, 8, 16))))

    def crash_then_power(self, unused: Sequence[Call]) -> tuple[list[Fault], tuple[Call, ...]]:
        """Return new faults, and the calls in `unused` rearranged into rounds on one host each.

        A round has a call that crashes, a call after the restart, and a call after a power failure. This
        finds programs that serve data which they wrote before a crash but never synced. Independent faults
        rarely show that, because any write between the crash and the power failure syncs the data.
        """
        random = self._random
        pool = random.sample(unused, len(unused))
        faults: list[Fault] = []
        calls: list[Call] = []
        gap = self._definition.seconds / len(pool)
        seconds = round(min(gap, self._definition.max_fault_seconds) / 4, 4)
        while pool:
            first = pool.pop()
            start = len(calls) * gap
            calls.append(evolve(first, at=round(start, 4)))
            before_write = random.randint(2, 8)
            faults.append(Fault(round(start, 4), "crash", (first.host,), seconds, before_write=before_write))
            faults.append(Fault(round(start + 1.25 * gap, 4), "power", (first.host,), seconds))
            others = [call for call in pool if call.operation != first.operation] or [*pool]
            for call in others[:2]:
                pool.remove(call)
                calls.append(evolve(call, at=round(len(calls) * gap, 4), host=first.host))
        return faults, tuple(calls)

    def job_seconds(self) -> float:
        longest = float(self._definition.max_job_seconds)
        if self._random.random() >= 0.5:
            return JOB_SECONDS
        return min(self._random.choice((*SLOW_JOB_SECONDS, longest)), longest)

    def _fault(self, kind: str, at: float, host: str, seconds: float) -> Iterator[Fault]:
        definition = self._definition
        random = self._random
        others = [name for name in (definition.linked if kind == "cut" else definition.hosts) if name != host]
        if kind == "partition":
            yield Fault(
                at,
                kind,
                (host, *random.sample(others, random.randrange(len(definition.hosts) // 2))),
                seconds,
            )
        elif kind == "cut":
            yield Fault(at, kind, tuple(random.sample([host, random.choice(others)], 2)), seconds)
        else:
            amount = self._amount(kind)
            is_everywhere = kind not in {"drift", "skew"} and random.random() < 0.15
            for name in definition.hosts if is_everywhere else (host,):
                yield Fault(at, kind, (name,), 0.0 if kind == "reset" else seconds, amount)

    def _amount(self, kind: str) -> float:
        definition = self._definition
        random = self._random
        if kind in {"loss", "duplicate", "split"}:
            return random.choice((0.1, 0.3, 0.6))
        if kind == "delay":
            return round(definition.max_fault_seconds * self._log_uniform(1 / 400, 1 / 4), 4)
        if kind == "drift":
            return 1 + random.choice((-1, 1)) * definition.max_drift
        if kind == "skew":
            return round(random.choice((-1, 1)) * definition.max_skew * random.uniform(0.1, 1), 4)
        return 0.0

    def _burst(self, start: float, most: int) -> list[float]:
        size = self._random.randint(1, most)
        return [round(start + self._log_uniform(5e-4, 0.3), 4) for _ in range(size)]

    def _log_uniform(self, low: float, high: float) -> float:
        return float(low * (high / low) ** self._random.random())
