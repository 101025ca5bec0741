"""The compiled engine: limits, interrupts, buffer growth and unsupported models."""

import signal
from itertools import count, pairwise
from resource import RUSAGE_SELF, getrusage
from threading import current_thread
from typing import Any

import numpy as np
import pytest
from attrs import evolve, frozen
from engine_oracles import build_from_catalogue, comparable
from random_systems import Poke, State
from toys import Count, below, counters, never_back

from seatrial.checker.search import reference
from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.compiled.arrays import Visited
from seatrial.checker.search.compiled.kernels import interleave
from seatrial.checker.search.compiled.kernels.deduplicate import StepBuffer
from seatrial.checker.search.compiled.worker import Worker, WorkerPool
from seatrial.checker.search.verdict import Limits, Verdict
from seatrial.core.errors import WrongUsage
from seatrial.core.network import Network
from seatrial.core.process import Bound, Message, Outcome, ProcessId
from seatrial.core.property import Shape, always, each_step, sometimes
from seatrial.core.system import Action, ActionKind, System
from seatrial.support.resources import with_large_stack

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("limits", "reason"),
    [
        (Limits(states=1000), "the limit of 1,000 states"),
        (Limits(depth=5), "the limit of 5 actions"),
        (Limits(memory=1), "the limit of 0 MiB of memory"),
    ],
)
def test_reaching_a_limit_is_incomplete(limits: Limits, reason: str) -> None:
    system, properties = build_from_catalogue("raft")
    result = compiled.search(system, properties, limits)
    assert result.verdict == Verdict.INCOMPLETE
    assert reason == result.stopped_by
    assert result.states < 28_048


def test_violation_takes_precedence_over_a_limit() -> None:
    """The same step violates the property and reaches the depth limit."""
    results = [
        search(counters(3), [below(2)], Limits(depth=2)) for search in (reference.search, compiled.search)
    ]
    assert [(Verdict.VIOLATED, None)] * 2 == [(result.verdict, result.stopped_by) for result in results]


def test_interrupt_returns_partial_counts() -> None:
    system, properties = build_from_catalogue("raft")

    def interrupt_at(progress: Any) -> None:
        if progress.depth == 10:
            raise KeyboardInterrupt

    result = compiled.search(system, properties, on_progress=interrupt_at)
    assert result.verdict == Verdict.INCOMPLETE
    assert result.interrupted
    assert result.depth == 10
    assert 0 < result.states < 28_048


@pytest.mark.parametrize("search", [reference.search, compiled.search], ids=["reference", "compiled"])
def test_interrupted_counts_match_the_progress_report(search: Any) -> None:
    system, properties = build_from_catalogue("raft-election")
    reports: list[Any] = []
    search(system, properties, on_progress=reports.append)
    for stop_at in (1, 5, 15):
        calls = iter(range(1, stop_at + 1))

        def interrupt(_: Any, calls: Any = calls, stop_at: int = stop_at) -> None:
            if next(calls) == stop_at:
                raise KeyboardInterrupt

        result = search(system, properties, on_progress=interrupt)
        assert result.interrupted
        expected = reports[stop_at - 1]
        assert (expected.states, expected.transitions) == (result.states, result.transitions)
        assert expected.depth == result.depth


@pytest.mark.usefixtures("ctrl_c")
@pytest.mark.parametrize("interrupt_at", [1, 10, 20])
def test_interrupt_during_a_batch_leaves_consistent_counts(interrupt_at: int) -> None:
    system, properties = build_from_catalogue("raft")
    reports: list[Any] = []
    compiled.search(system, properties, on_progress=reports.append)
    exploration = compiled.Exploration(system, properties, Limits(), lambda _: None, None, False, 1)  # noqa: FBT003
    append, appended = exploration.predecessors.append, 0

    def interrupt_and_append(*args: Any) -> None:
        nonlocal appended
        appended += 1
        if appended == interrupt_at:
            signal.raise_signal(signal.SIGINT)  # the states are counted, their transitions not yet
        append(*args)

    exploration.predecessors.append = interrupt_and_append  # type: ignore[method-assign]
    result = exploration.run()
    assert result.interrupted
    assert (result.states, result.transitions) in [(report.states, report.transitions) for report in reports]


def test_step_that_exceeds_several_bounds_reports_all() -> None:
    """A step pruned by a bound on local states also reports the message bounds that it exceeds."""
    process, payload = ProcessId("p"), "hello"

    def react(_: ProcessId, local: Count, event: Any) -> Outcome:
        return Outcome(Count(local.number + 1), (Message(process, process, payload),))

    kind = ActionKind("go", "advance", (Action("go", ((process, "go"),)),))
    bounds = (Bound("small", 1, Count, lambda local: local.number),)
    system = System((process,), (Count(),), react, (kind,), Network(bag=True, capacity=1, copies=1), bounds)
    for search in (reference.search, compiled.search):
        assert search(system, ()).bounds_reached == ("copies", "in-flight", "small")


@pytest.mark.parametrize("capacity", [1, 3])
def test_cache_miss_buffer_overflow(capacity: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """Misses that do not fit in the buffer are evaluated in the next round."""
    monkeypatch.setattr("seatrial.checker.search.compiled.worker.MAX_MISSES", capacity)
    system, properties = build_from_catalogue("raft-election")
    assert comparable(compiled.search(system, properties)) == comparable(reference.search(system, properties))


def test_many_steps_to_the_same_states(monkeypatch: pytest.MonkeyPatch) -> None:
    """Every step is queued for the step properties, even if steps far outnumber states."""
    process, many = ProcessId("p"), 60

    def react(_: ProcessId, local: Count, event: int) -> Outcome | None:
        if event == 0:
            return Outcome(local)
        return Outcome(Count((local.number > 0) * many + event)) if local.number <= many else None

    actions = (
        Action("go", ((process, 0), (process, to)), description=f"to {to}") for to in range(1, many + 1)
    )
    kind = ActionKind("go", "advance", tuple(actions))
    system = System((process,), (Count(),), react, (kind,))
    exploration = compiled.Exploration(system, [never_back], Limits(), lambda _: None, None, False, 1)  # noqa: FBT003
    exploration.keeps_rows = True
    assert exploration.run().states == 1 + 2 * many

    monkeypatch.setattr("seatrial.checker.search.compiled.worker.ROWS", 50)
    worker = Worker(1, 0)
    worker.begin(0, many)
    while not worker.is_done:
        worker.expand(exploration.tables.program, exploration.levels[1].block(0))
    assert len(worker.watched.drain()[0]) == many * many == worker.taken.sum()
    assert worker.found < many * many


@pytest.mark.parametrize("sizes", [(1, 62, 1), (63, 2, 64), (64, 64, 1), (3, 130, 5)])
def test_action_order_across_word_boundaries(sizes: tuple[int, ...]) -> None:
    """Static actions are stored in 64-bit masks; kinds on messages may fall anywhere between them."""
    process = ProcessId("p")

    def react(_: ProcessId, local: Count, event: Any) -> Outcome | None:
        if event == local.number:  # the static actions are enabled one after another
            return Outcome(Count(event + 1), (Message(process, process, event % 3),))
        return Outcome(local) if event == "take" else None

    def taking(payload: int) -> ActionKind:
        def about(message: Message) -> Action | None:
            return (
                Action(f"take-{payload}", ((process, "take"),), message)
                if message.payload == payload
                else None
            )

        return ActionKind(f"take-{payload}", "receive a message", for_message=about)

    kinds = []
    for index, size in enumerate(sizes):
        static = (Action(f"go-{index}", ((process, sum(sizes[:index]) + event),)) for event in range(size))
        kinds += [ActionKind(f"go-{index}", "advance", tuple(static)), taking(index)]
    system = System((process,), (Count(),), react, tuple(kinds), Network(bag=True, capacity=3))
    expected = comparable(reference.search(system, [below(sum(sizes))]))
    assert Verdict.VIOLATED == expected["verdict"]
    assert expected == comparable(compiled.search(system, [below(sum(sizes))]))


def test_slow_worker_gets_a_smaller_share(monkeypatch: pytest.MonkeyPatch) -> None:
    """Shares follow the workers' speed and do not affect the result."""
    system, properties = build_from_catalogue("raft")
    expected = comparable(compiled.search(system, properties))
    monkeypatch.setattr("seatrial.checker.search.compiled.worker.ROWS", 128)
    monkeypatch.setattr("seatrial.checker.search.compiled.worker.SPARE_KEYS", 1)
    ticks = count()  # on this clock, the last worker finishes long before the others
    monkeypatch.setattr(
        "seatrial.checker.search.compiled.worker.perf_counter",
        lambda: next(ticks) + 1000 * (current_thread() is not main_thread),
    )
    main_thread = current_thread()
    exploration = compiled.Exploration(system, properties, Limits(), lambda _: None, None, False, 3)  # noqa: FBT003
    assert expected == comparable(exploration.run())
    *slow, fast = (end - begin for begin, end in exploration.pool.split_range(0, 1000))
    assert 0 < min(slow) <= max(slow) < fast / 4


def test_state_limit_is_independent_of_the_worker_count() -> None:
    """Batches shrink near the limit by the number of steps per row before per-worker deduplication."""
    process = ProcessId("p")
    kind = ActionKind("go", "jump", tuple(Action("go", ((process, to),)) for to in range(50)))

    def react(_: ProcessId, local: Count, to: int) -> Outcome | None:
        if local.number == 0:
            return Outcome(Count(1 + to)) if to < 2 else None
        return Outcome(Count(50 + to if local.number < 50 else 50 * local.number + to))

    system = System((process,), (Count(),), react, (kind,))
    assert {553} == {compiled.search(system, (), Limits(states=553), workers=n).states for n in (1, 2, 3)}


def test_witness_of_a_joint_action_uses_process_order() -> None:
    """The message comes from the first pair in process order, not in the order of the action's parts."""

    @sometimes(Shape.PAIR, Count)
    def differ(a: Count, b: Count) -> str | None:
        return None if a == b else f"{a.number} and {b.number}"

    ids = ProcessId("a"), ProcessId("b")
    kind = ActionKind("go", "both advance", (Action("go", ((ids[1], 2), (ids[0], 1))),))
    system = System(ids, (Count(), Count()), lambda _, __, to: Outcome(Count(to)), (kind,))
    for search in (reference.search, compiled.search):
        assert {"differ": "1 and 2"} == search(system, [differ]).witnesses


def test_many_processes_and_kinds_fit_on_the_stack() -> None:
    """A row's candidate list grows with the number of messages, not of processes."""
    ids = tuple(ProcessId(f"p{number}") for number in range(600))
    kinds = tuple(ActionKind(f"k{number}", "nothing", for_message=lambda _: None) for number in range(1000))
    assert 1 == compiled.search(System(ids, (0,) * 600, lambda *_: None, kinds), ()).states


def test_urgent_kind_cannot_wait_for_urgent() -> None:
    """The engines would disagree on which of its actions are enabled."""
    with pytest.raises(WrongUsage, match="the kind go sets both urgent and waits_for_urgent"):
        ActionKind("go", "advance", urgent=True, waits_for_urgent=True)


def test_static_action_cannot_have_a_message() -> None:
    """A search would take the action even when the message is not in flight."""
    process = ProcessId("p")
    kind = ActionKind("go", "advance", (Action("go", ((process, 0),), Message(process, process, 0)),))
    with pytest.raises(WrongUsage, match="a static action of the kind go has a message"):
        System((process,), (0,), lambda *_: None, (kind,))


def test_stops_before_the_visited_set_exceeds_the_memory_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    """The next table would need 32 MiB. Batches also shrink when memory is low."""
    monkeypatch.setattr("seatrial.checker.search.budget.resident_bytes", lambda: 70 << 20)
    system, properties = build_from_catalogue("ongaro")
    reports: list[Any] = []
    limits = Limits(memory=100 << 20)
    exploration = compiled.Exploration(system, properties, limits, reports.append, None, False, 1)  # noqa: FBT003
    table = exploration.store.visited.table
    assert exploration.run().stopped_by == "the limit of 100 MiB of memory"
    assert exploration.store.visited.table is table
    assert exploration.states > 0.6 * table.size
    assert max(b.transitions - a.transitions for a, b in pairwise(reports)) < 60_000


@pytest.mark.parametrize("workers", [1, 3])
def test_widening_rows_in_a_level_of_many_blocks(workers: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """When the rows widen, some blocks are already freed, some are full, and the last is partly filled."""
    system, properties = build_from_catalogue("raft", in_flight=None, duplicates=2)
    expected = comparable(reference.search(system, properties, Limits(depth=5)))
    monkeypatch.setattr("seatrial.checker.search.compiled.levels.CHUNK", 8)
    assert expected == comparable(compiled.search(system, properties, Limits(depth=5), workers=workers))


def test_tuple_local_state_is_not_unpacked() -> None:
    @always(Shape.PAIR, tuple, cites="", projection=lambda local: local[:1])
    def echo(a: Any, b: Any) -> str:
        """Return the arguments as the violation message."""
        return repr(a + b)

    assert echo(("ab", "cd"), ("ef", "gh")) == "('ab', 'ef')"


def test_calls_cause_no_page_faults_at_any_stack_depth() -> None:
    """A loop must not allocate a new stack page for each call, whatever its depth."""

    def faults_at(depth: int) -> int:
        if depth:
            return faults_at(depth - 1)
        before = getrusage(RUSAGE_SELF).ru_minflt
        sum(map(lambda value: value, range(500)))  # noqa: C417  # the calls are the point
        return getrusage(RUSAGE_SELF).ru_minflt - before

    assert max(map(with_large_stack(faults_at), range(600))) < 250


def test_states_wider_than_the_initial_row() -> None:
    """A state with more messages than a row initially holds is stored completely."""
    system, properties = build_from_catalogue(
        "raft", servers=5, terms=1, entries=0, requests=0, in_flight=None
    )
    limited = comparable(reference.search(system, properties, Limits(states=3000)))
    result = comparable(compiled.search(system, properties, Limits(depth=4)))
    reference_result = comparable(reference.search(system, properties, Limits(depth=4)))
    assert limited["verdict"] == Verdict.INCOMPLETE
    assert reference_result == result


def test_growing_buffers_preserves_queued_keys() -> None:
    """The result is the same as with buffers so large that they never grow."""
    system, properties = build_from_catalogue(
        "raft", servers=5, terms=2, duplicates=3, in_flight=None, crashes=1, requests=1
    )
    capacity = 1 << 20

    def new_exploration() -> compiled.Exploration:
        limits = Limits(states=150_000)
        return compiled.Exploration(system, properties, limits, lambda _: None, None, False, 1)  # noqa: FBT003

    growing, large = new_exploration(), new_exploration()
    initial_capacity = len(growing.pool.workers[0].steps.fingerprints)
    for worker in large.pool.workers:
        worker._grow_buffers(capacity)
        for keys in (worker.watched, worker.pairs, worker.combinations):
            keys.reserve(capacity)
    expected = comparable(large.run())
    assert expected["states"] >= 150_000
    assert expected == comparable(growing.run())
    assert any(initial_capacity < len(worker.steps.fingerprints) for worker in growing.pool.workers), (
        "the buffers grew"
    )
    assert all(capacity == len(worker.steps.fingerprints) for worker in large.pool.workers), (
        "the buffers did not grow"
    )


def many_at_once(processes: int) -> System:
    """Return a system in which one joint action changes every process."""
    ids = tuple(ProcessId(f"p{number}") for number in range(processes))
    everyone = Action("all", tuple((process, Poke(0)) for process in ids), description="all at once")

    def react(process: ProcessId, local: Any, event: Any) -> Outcome | None:
        return Outcome(State(local.number + 1)) if local.number < 5 else None

    kinds = (ActionKind("all", "all", (everyone,)),)
    return System(ids, tuple(State(0) for _ in ids), react, kinds)


@pytest.mark.parametrize("processes", [7, 40, 64])
def test_one_action_may_change_every_process(processes: int) -> None:
    """A joint action of all processes queues a key for every pair, and all of them must fit."""

    @always(Shape.PAIR, State, cites="")
    def same(a: State, b: State) -> str | None:
        """All processes are in the same state."""
        return None if a == b else "two differ"

    system = many_at_once(processes)
    expected = comparable(reference.search(system, (same,)))
    assert expected == comparable(compiled.search(system, (same,)))
    assert expected["states"] == 6


def test_too_many_candidate_actions_are_rejected() -> None:
    process = ProcessId("p")
    static = tuple(Action("poke", ((process, Poke(number)),), description="") for number in range(70_000))
    system = System((process,), (State(0),), lambda *_: None, (ActionKind("poke", "poke", static),))
    with pytest.raises(WrongUsage, match="a state has up to 70,000 actions"):
        compiled.search(system, ())


def bounded(count: int) -> System:
    """Return a counter with `count` bounds, each of which prunes its second step."""
    bounds = (Bound(f"bound-{number}", 1, Count, lambda local: local.number) for number in range(count))
    return counters(None, bounds=bounds)


def test_maximum_number_of_bounds() -> None:
    """The maximum is 31, including in-flight and copies. Every bound that was reached is reported."""
    expected = comparable(reference.search(bounded(29), ()))
    assert 29 == len(expected["bounds_reached"])
    assert expected == comparable(compiled.search(bounded(29), ()))


def test_too_many_bounds_are_rejected() -> None:
    with pytest.raises(WrongUsage, match=r"steps exceed 42 different bounds, but .* supports at most 31"):
        compiled.search(bounded(40), ())


def test_system_without_actions_has_one_state() -> None:
    expected = comparable(reference.search(System((), (), lambda *_: None, ()), ()))
    assert 1 == expected["states"]
    assert expected == comparable(compiled.search(System((), (), lambda *_: None, ()), ()))


def test_classes_with_the_same_name_are_rejected() -> None:
    """Their instances would have the same fingerprint."""

    def make_class() -> type:
        @frozen
        class Idle:
            """A local state."""

        return Idle

    first, second = make_class(), make_class()
    process = ProcessId("p")
    poke = Action("poke", ((process, Poke(0)),), description="poke")
    system = System(
        (process,),
        (first(),),
        lambda _, local, __: Outcome(second()) if isinstance(local, first) else None,
        (ActionKind("poke", "poke", (poke,)),),
    )
    with pytest.raises(WrongUsage, match="differ but have the same serialization"):
        compiled.search(system, ())


def test_interrupt_preserves_a_violation() -> None:
    system, properties = build_from_catalogue("raft", "vote-twice")
    expected = compiled.search(system, properties)

    def interrupt(_: Any) -> None:
        if exploration.monitor.violated:
            raise KeyboardInterrupt

    exploration = compiled.Exploration(system, properties, Limits(), interrupt, None, False, 1)  # noqa: FBT003
    exploration._batch_size = lambda: 1  # type: ignore[method-assign]  # a row at a time
    result = exploration.run()
    assert result.interrupted
    assert Verdict.VIOLATED == result.verdict
    assert expected.violation == result.violation


def test_step_blocked_by_an_urgent_action_is_not_checked() -> None:
    """An urgent action is always enabled, so the waiting step is never passed to a property."""

    @each_step(State, cites="")
    def stays_below_ten(_: State, after: State) -> str | None:
        return f"it is at {after.number}" if after.number >= 10 else None

    def react(_: ProcessId, local: State, __: Poke) -> Outcome:
        return Outcome(State(10 if local.number >= 9 else (local.number + 1) % 9))

    urgent, waiting = ids = ProcessId("urgent"), ProcessId("waiting")
    tick, wait = (Action("poke", ((process, Poke(0)),), description=f"{process} advances") for process in ids)
    kinds = (
        ActionKind("tick", "urgent step", (evolve(tick, kind="tick"),), urgent=True),
        ActionKind("wait", "waiting step", (evolve(wait, kind="wait"),), waits_for_urgent=True),
    )
    system = System((urgent, waiting), (State(0), State(9)), react, kinds)
    result = compiled.search(system, [stays_below_ten])
    assert comparable(reference.search(system, [stays_below_ten])) == comparable(result)
    assert (Verdict.HOLDS, 9, ()) == (result.verdict, result.states, result.violated)


def _put(visited: Visited, fingerprints: list[int], buckets: list[int], threads: int = 1) -> list[bool]:
    """Insert states as if two workers had each found half, and return which of them are new."""
    marks = []
    half = len(fingerprints) // 2
    for share in (slice(half), slice(half, None)):
        arrays = np.array(fingerprints[share], np.uint64), np.array(buckets[share], np.uint16)
        marks.append((*arrays, np.zeros(len(arrays[0]), np.bool_)))
    visited.insert_batches(marks, WorkerPool(threads, 1, 0).split_range(0, 4096))
    return [bool(mark) for *_, fresh in marks for mark in fresh]


@pytest.mark.parametrize("threads", [1, 3])
def test_bucket_is_part_of_a_states_identity(threads: int) -> None:
    """One fingerprint in two buckets is two states. Of duplicates, only the first is new."""
    visited = Visited()
    assert _put(visited, [7, 7, 8, 7, 8], [1, 4095, 1, 1, 1], threads) == [True, True, True, False, False]
    assert _put(visited, [8, 8], [1, 2], threads) == [False, True]
    assert visited.states == 4


def test_duplicate_with_the_smallest_key_is_new() -> None:
    """This holds even if it was generated after the other duplicates."""
    fingerprints, keys = np.array([5, 6, 7, 6, 5, 8], np.uint64), np.array([1, 3, 5, 2, 4, 6])
    steps = StepBuffer(fingerprints, np.zeros(6, np.uint16), keys.copy(), np.zeros(6, np.int32))
    interleave(steps, 3, StepBuffer(*(array[3:].copy() for array in steps)), np.zeros(1, np.int64))
    fresh = np.isin(keys, steps.keys[Visited().put(steps.fingerprints, steps.buckets)])
    assert fresh.tolist() == [1, 0, 1, 1, 0, 1]


def test_late_steps_are_merged_in_key_order() -> None:
    def steps(*keys: int) -> StepBuffer:
        return StepBuffer(*(np.array(keys, array.dtype) for array in Worker(1, 0).steps))

    merged, taken = steps(1, 3, 4, 0, 0, 0), np.zeros(6, np.int64)
    interleave(merged, 3, steps(0, 2, 5), taken)
    assert [[0, 1, 2, 3, 4, 5]] * 4 == [array.tolist() for array in merged]
    assert [1, 0, 1, 0, 0, 1] == taken.tolist()


def test_full_bucket_grows_the_table() -> None:
    visited = Visited()
    fingerprints = [1 + number * 0x9E3779B97F4A7C15 % 2**64 for number in range(500)]
    assert _put(visited, fingerprints, [3] * 500) == [True] * 500
    assert _put(visited, fingerprints, [3] * 500) == [False] * 500
    assert visited.states == 500
