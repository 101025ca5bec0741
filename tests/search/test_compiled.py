"""The compiled engine by itself: limits, interrupts, how it grows, and what it refuses."""

import signal
from itertools import count, pairwise
from resource import RUSAGE_SELF, getrusage
from threading import current_thread
from typing import Any

import numpy as np
import pytest
from attrs import evolve, frozen
from engines import built, comparable
from random_systems import Poke, State
from toys import Count, below, counters, never_back

from seatrial.checker.search import reference
from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.compiled.arrays import Visited
from seatrial.checker.search.compiled.kernels import interleave
from seatrial.checker.search.compiled.kernels.settle import Steps
from seatrial.checker.search.compiled.worker import Crew, Worker
from seatrial.checker.search.resources import with_large_stack
from seatrial.checker.search.verdict import Limits, Verdict
from seatrial.core.errors import WrongUsage
from seatrial.core.network import Network
from seatrial.core.process import Bound, Message, Outcome, ProcessId
from seatrial.core.property import Shape, always, each_step, sometimes
from seatrial.core.system import Action, ActionKind, System


@pytest.mark.parametrize(
    ("limits", "said"),
    [
        (Limits(states=1000), "the limit of 1,000 states"),
        (Limits(depth=5), "the limit of 5 actions"),
        (Limits(memory=1), "the limit of 0 MiB of memory"),
    ],
)
def test_limits_make_it_incomplete(limits: Limits, said: str) -> None:
    """A limit that is reached ends the search without a verdict on the rest."""
    system, stated = built("raft")
    result = compiled.search(system, stated, limits)
    assert result.verdict == Verdict.INCOMPLETE
    assert said == result.stopped_by
    assert result.states < 28_048


def test_a_violation_at_the_limit_ends_the_search() -> None:
    """It is the violation that ends it, and not the limit, which is reached with the same step."""
    found = [
        search(counters(3), [below(2)], Limits(depth=2)) for search in (reference.search, compiled.search)
    ]
    assert [(Verdict.VIOLATED, None)] * 2 == [(one.verdict, one.stopped_by) for one in found]


def test_an_interrupt_keeps_what_is_known() -> None:
    """Ctrl-C gives the verdict incomplete, with the counts so far."""
    system, stated = built("raft")

    def interrupt_at(progress: Any) -> None:
        if progress.depth == 10:
            raise KeyboardInterrupt

    result = compiled.search(system, stated, tell=interrupt_at)
    assert result.verdict == Verdict.INCOMPLETE
    assert result.interrupted
    assert result.depth == 10
    assert 0 < result.states < 28_048


@pytest.mark.parametrize("search", [reference.search, compiled.search], ids=["reference", "compiled"])
def test_counts_of_an_interrupted_search(search: Any) -> None:
    """What an interrupted search has counted is what one that goes on had told by then."""
    system, stated = built("raft-election")
    told: list[Any] = []
    search(system, stated, tell=told.append)
    for look in (1, 5, 15):
        calls = iter(range(1, look + 1))

        def interrupt(_: Any, calls: Any = calls, look: int = look) -> None:
            if next(calls) == look:
                raise KeyboardInterrupt

        result = search(system, stated, tell=interrupt)
        assert result.interrupted
        expected = told[look - 1]
        assert (expected.states, expected.transitions) == (result.states, result.transitions)
        assert expected.depth == result.depth


@pytest.mark.usefixtures("ctrl_c")
@pytest.mark.parametrize("press_at", [1, 10, 20])
def test_counts_of_a_search_interrupted_in_a_batch(press_at: int) -> None:
    """Ctrl-C in a batch leaves the counts as they are between two batches."""
    system, stated = built("raft")
    told: list[Any] = []
    compiled.search(system, stated, tell=told.append)
    searching = compiled.Exploration(system, stated, Limits(), lambda _: None, None, False, 1)  # noqa: FBT003
    append, appended = searching.origins.append, 0

    def press_and_append(*found: Any) -> None:
        nonlocal appended
        appended += 1
        if appended == press_at:
            signal.raise_signal(signal.SIGINT)  # the states are counted, their transitions not yet
        append(*found)

    searching.origins.append = press_and_append  # type: ignore[method-assign]
    result = searching.run()
    assert result.interrupted
    assert (result.states, result.transitions) in [(one.states, one.transitions) for one in told]


def test_a_step_beyond_several_bounds() -> None:
    """What is beyond a bound on local states shows the bounds on messages, too, if only it is beyond them."""
    one, payload = ProcessId("one"), "hello"

    def react(_: ProcessId, local: Count, event: Any) -> Outcome:
        return Outcome(Count(local.number + 1), (Message(one, one, payload),))

    kind = ActionKind("go", "it goes on", (Action("go", ((one, "go"),)),))
    bounds = (Bound("small", 1, Count, lambda local: local.number),)
    system = System((one,), (Count(),), react, (kind,), Network(bag=True, capacity=1, copies=1), bounds)
    for search in (reference.search, compiled.search):
        assert search(system, ()).bounds_reached == ("copies", "in-flight", "small")


@pytest.mark.parametrize("room", [1, 3])
def test_more_is_missing_than_there_is_room_for(room: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """What the model was not asked for want of room, it is asked the next time."""
    monkeypatch.setattr("seatrial.checker.search.compiled.worker.MISSING_ROOM", room)
    system, stated = built("raft-election")
    assert comparable(compiled.search(system, stated)) == comparable(reference.search(system, stated))


def test_many_steps_to_the_same_states(monkeypatch: pytest.MonkeyPatch) -> None:
    """Each step is noted for the properties, also where there are far more of them than of states."""
    one, many = ProcessId("one"), 60

    def react(_: ProcessId, local: Count, event: int) -> Outcome | None:
        if event == 0:
            return Outcome(local)
        return Outcome(Count((local.number > 0) * many + event)) if local.number <= many else None

    twice = (Action("go", ((one, 0), (one, to)), sentence=f"to {to}") for to in range(1, many + 1))
    kind = ActionKind("go", "it goes on", tuple(twice))
    system = System((one,), (Count(),), react, (kind,))
    searching = compiled.Exploration(system, [never_back], Limits(), lambda _: None, None, False, 1)  # noqa: FBT003
    searching.keeps_rows = True
    assert searching.run().states == 1 + 2 * many

    monkeypatch.setattr("seatrial.checker.search.compiled.worker.ROWS", 50)
    another = Worker(1, 0)
    another.begin(0, many)
    while not another.is_done:
        another.expand(searching.tables.program, searching.levels[1].block(0))
    assert len(another.watched.take()[0]) == many * many == another.taken.sum()
    assert another.found < many * many


@pytest.mark.parametrize("sizes", [(1, 62, 1), (63, 2, 64), (64, 64, 1), (3, 130, 5)])
def test_places_among_many_actions(sizes: tuple[int, ...]) -> None:
    """Static actions are bits of words; kinds about messages stand between them, wherever a word ends."""
    one = ProcessId("one")

    def react(_: ProcessId, local: Count, event: Any) -> Outcome | None:
        if event == local.number:  # each static action has its turn
            return Outcome(Count(event + 1), (Message(one, one, event % 3),))
        return Outcome(local) if event == "take" else None

    def taking(payload: int) -> ActionKind:
        def about(message: Message) -> Action | None:
            return (
                Action(f"take-{payload}", ((one, "take"),), message) if message.payload == payload else None
            )

        return ActionKind(f"take-{payload}", "it takes one", about=about)

    kinds = []
    for at, size in enumerate(sizes):
        static = (Action(f"go-{at}", ((one, sum(sizes[:at]) + event),)) for event in range(size))
        kinds += [ActionKind(f"go-{at}", "it goes on", tuple(static)), taking(at)]
    system = System((one,), (Count(),), react, tuple(kinds), Network(bag=True, capacity=3))
    expected = comparable(reference.search(system, [below(sum(sizes))]))
    assert Verdict.VIOLATED == expected["verdict"]
    assert expected == comparable(compiled.search(system, [below(sum(sizes))]))


def test_a_slow_worker_gets_less(monkeypatch: pytest.MonkeyPatch) -> None:
    """Shares follow how fast the workers are, and nothing that is found depends on them."""
    system, stated = built("raft")
    expected = comparable(compiled.search(system, stated))
    monkeypatch.setattr("seatrial.checker.search.compiled.worker.ROWS", 128)
    monkeypatch.setattr("seatrial.checker.search.compiled.worker.KEYS_AT_ONCE", 1)
    ticks = count()  # by this clock, the last worker is done at once, and the others much later
    monkeypatch.setattr(
        "seatrial.checker.search.compiled.worker.perf_counter",
        lambda: next(ticks) + 1000 * (current_thread() is not here),
    )
    here = current_thread()
    searching = compiled.Exploration(system, stated, Limits(), lambda _: None, None, False, 3)  # noqa: FBT003
    assert expected == comparable(searching.run())
    *slow, fast = (end - begin for begin, end in searching.crew.shares(0, 1000))
    assert 0 < min(slow) <= max(slow) < fast / 4


def test_a_limit_on_states_does_not_depend_on_the_shares() -> None:
    """Batches get small before a limit, by the steps of a row: each worker sifts out others of these."""
    one = ProcessId("one")
    kind = ActionKind("go", "it goes anywhere", tuple(Action("go", ((one, to),)) for to in range(50)))

    def react(_: ProcessId, local: Count, to: int) -> Outcome | None:
        if local.number == 0:
            return Outcome(Count(1 + to)) if to < 2 else None
        return Outcome(Count(50 + to if local.number < 50 else 50 * local.number + to))

    system = System((one,), (Count(),), react, (kind,))
    assert {553} == {compiled.search(system, (), Limits(states=553), workers=n).states for n in (1, 2, 3)}


def test_a_witness_of_a_joint_action() -> None:
    """It is told by the first pair in the order of the processes, whatever the order of the parts."""

    @sometimes(Shape.PAIR, Count)
    def differ(a: Count, b: Count) -> str | None:
        return None if a == b else f"{a.number} and {b.number}"

    ids = ProcessId("a"), ProcessId("b")
    kind = ActionKind("go", "both go on", (Action("go", ((ids[1], 2), (ids[0], 1))),))
    system = System(ids, (Count(), Count()), lambda _, __, to: Outcome(Count(to)), (kind,))
    for search in (reference.search, compiled.search):
        assert {"differ": "1 and 2"} == search(system, [differ]).witnesses


def test_many_processes_and_kinds_have_room_on_the_stack() -> None:
    """The list of a row's candidates grows with its messages, not with its processes."""
    ids = tuple(ProcessId(f"p{number}") for number in range(600))
    kinds = tuple(ActionKind(f"k{number}", "nothing", about=lambda _: None) for number in range(1000))
    assert 1 == compiled.search(System(ids, (0,) * 600, lambda *_: None, kinds), ()).states


def test_no_kind_waits_for_itself() -> None:
    """The engines would not agree on which of its actions wait."""
    with pytest.raises(WrongUsage, match="the kind go is urgent and patient"):
        ActionKind("go", "it goes on", urgent=True, patient=True)


def test_no_static_action_is_about_a_message() -> None:
    """A search would take it where the message is not in flight."""
    one = ProcessId("one")
    kind = ActionKind("go", "it goes on", (Action("go", ((one, 0),), Message(one, one, 0)),))
    with pytest.raises(WrongUsage, match="a static action of the kind go has a message"):
        System((one,), (0,), lambda *_: None, (kind,))


def test_a_search_stops_before_the_visited_set_outgrows_the_memory(monkeypatch: pytest.MonkeyPatch) -> None:
    """The next table would have 32 MiB; and batches are small where memory is."""
    monkeypatch.setattr("seatrial.checker.search.budget.resident_bytes", lambda: 70 << 20)
    system, stated = built("ongaro")
    told: list[Any] = []
    searching = compiled.Exploration(system, stated, Limits(memory=100 << 20), told.append, None, False, 1)  # noqa: FBT003
    table = searching.store.visited.table
    assert searching.run().stopped_by == "the limit of 100 MiB of memory"
    assert searching.store.visited.table is table
    assert searching.states > 0.6 * table.size
    assert max(b.transitions - a.transitions for a, b in pairwise(told)) < 60_000


@pytest.mark.parametrize("workers", [1, 3])
def test_levels_of_many_blocks_get_wider(workers: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """Some blocks are freed by then, some are full, and the last is not."""
    system, stated = built("raft", in_flight=None, duplicates=2)
    expected = comparable(reference.search(system, stated, Limits(depth=5)))
    monkeypatch.setattr("seatrial.checker.search.compiled.store.levels.CHUNK", 8)
    assert expected == comparable(compiled.search(system, stated, Limits(depth=5), workers=workers))


def test_a_local_state_that_is_a_tuple_is_seen_whole() -> None:
    @always(Shape.PAIR, tuple, cites="", sees=lambda local: local[:1])
    def shows(a: Any, b: Any) -> str:
        """It says what it is given."""
        return repr(a + b)

    assert shows(("ab", "cd"), ("ef", "gh")) == "('ab', 'ef')"


def test_calls_cost_no_memory_at_any_depth() -> None:
    """Wherever on the stack a loop runs, its calls are not given a new page each."""

    def faults_at(depth: int) -> int:
        if depth:
            return faults_at(depth - 1)
        before = getrusage(RUSAGE_SELF).ru_minflt
        sum(map(lambda one: one, range(500)))  # noqa: C417  # the calls are the point
        return getrusage(RUSAGE_SELF).ru_minflt - before

    assert max(map(with_large_stack(faults_at), range(600))) < 250


def test_wide_worlds() -> None:
    """Worlds with more messages than a row has room for at first are kept whole."""
    system, stated = built("raft", servers=5, terms=1, entries=0, requests=0, in_flight=None)
    expected = comparable(reference.search(system, stated, Limits(states=3000)))
    result = comparable(compiled.search(system, stated, Limits(depth=4)))
    again = comparable(reference.search(system, stated, Limits(depth=4)))
    assert expected["verdict"] == Verdict.INCOMPLETE
    assert again == result


def test_keys_that_wait_are_kept_when_buffers_grow() -> None:
    """A batch with more than its buffers hold loses nothing: all is as with buffers that never grow."""
    system, stated = built("raft", servers=5, terms=2, duplicates=3, in_flight=None, crashes=1, requests=1)
    enough = 1 << 20

    def searching() -> compiled.Exploration:
        limits = Limits(states=150_000)
        return compiled.Exploration(system, stated, limits, lambda _: None, None, False, 1)  # noqa: FBT003

    growing, large = searching(), searching()
    few = len(growing.crew.workers[0].steps.prints)
    for worker in large.crew.workers:
        worker._make_room_for(enough)
        for keys in (worker.watched, worker.pairs, worker.alls):
            keys.make_room(enough)
    expected = comparable(large.run())
    assert expected["states"] >= 150_000
    assert expected == comparable(growing.run())
    assert any(few < len(worker.steps.prints) for worker in growing.crew.workers), "they grew"
    assert all(enough == len(worker.steps.prints) for worker in large.crew.workers), "they did not"


def many_at_once(processes: int) -> System:
    """Return a system in which one joint action changes every process."""
    ids = tuple(ProcessId(f"p{number}") for number in range(processes))
    everyone = Action("all", tuple((process, Poke(0)) for process in ids), sentence="all at once")

    def react(process: ProcessId, local: Any, event: Any) -> Outcome | None:
        return Outcome(State(local.number + 1)) if local.number < 5 else None

    kinds = (ActionKind("all", "all", (everyone,)),)
    return System(ids, tuple(State(0) for _ in ids), react, kinds)


@pytest.mark.parametrize("processes", [7, 40, 64])
def test_one_action_may_change_every_process(processes: int) -> None:
    """A joint action of all processes makes keys of all pairs of them, and each has its place."""

    @always(Shape.PAIR, State, cites="")
    def same(a: State, b: State) -> str | None:
        """All processes are in the same state."""
        return None if a == b else "two differ"

    system = many_at_once(processes)
    expected = comparable(reference.search(system, (same,)))
    assert expected == comparable(compiled.search(system, (same,)))
    assert expected["states"] == 6


def test_too_many_candidates_are_refused() -> None:
    """More actions in a world than can be numbered are refused with a sentence, not searched wrongly."""
    process = ProcessId("p")
    static = tuple(Action("poke", ((process, Poke(number)),), sentence="") for number in range(70_000))
    system = System((process,), (State(0),), lambda *_: None, (ActionKind("poke", "poke", static),))
    with pytest.raises(WrongUsage, match="a state offers up to 70,000 actions"):
        compiled.search(system, ())


def bounded(count: int) -> System:
    """Return a counter that each of so many bounds keeps from its second step."""
    bounds = (Bound(f"bound-{number}", 1, Count, lambda local: local.number) for number in range(count))
    return counters(None, bounds=bounds)


def test_as_many_bounds_as_there_is_room_for() -> None:
    """With in-flight and copies, 31 bounds have room, and each that was reached is named."""
    expected = comparable(reference.search(bounded(29), ()))
    assert 29 == len(expected["bounds_reached"])
    assert expected == comparable(compiled.search(bounded(29), ()))


def test_too_many_bounds_are_refused() -> None:
    """More bounds than there are bits for are refused with a sentence, not with an overflow."""
    with pytest.raises(WrongUsage, match="steps go beyond 42 different bounds; the compiled engine takes 31"):
        compiled.search(bounded(40), ())


def test_nothing_can_happen() -> None:
    """A system without a single kind of action has one world."""
    expected = comparable(reference.search(System((), (), lambda *_: None, ()), ()))
    assert 1 == expected["states"]
    assert expected == comparable(compiled.search(System((), (), lambda *_: None, ()), ()))


def test_values_that_look_the_same_are_refused() -> None:
    """Two classes of one name would have one fingerprint: they are refused with a sentence."""

    def record() -> type:
        @frozen
        class Idle:
            """A local state."""

        return Idle

    one, other = record(), record()
    process = ProcessId("p")
    poke = Action("poke", ((process, Poke(0)),), sentence="poke")
    system = System(
        (process,),
        (one(),),
        lambda _, local, __: Outcome(other()) if isinstance(local, one) else None,
        (ActionKind("poke", "poke", (poke,)),),
    )
    with pytest.raises(WrongUsage, match="look the same when written down"):
        compiled.search(system, ())


def test_an_interrupt_keeps_a_violation_that_was_found() -> None:
    """Ctrl-C in the level of a violation loses nothing of it."""
    system, stated = built("raft", "vote-twice")
    found = compiled.search(system, stated)

    def interrupt(_: Any) -> None:
        if searching.watch.violated:
            raise KeyboardInterrupt

    searching = compiled.Exploration(system, stated, Limits(), interrupt, None, False, 1)  # noqa: FBT003
    searching._batch = lambda: 1  # type: ignore[method-assign]  # a row at a time
    result = searching.run()
    assert result.interrupted
    assert Verdict.VIOLATED == result.verdict
    assert found.violation == result.violation


def test_a_step_that_waits_is_not_seen() -> None:
    """A patient step that never is taken, as another always hurries, is shown to no property."""

    @each_step(State, cites="")
    def stays_below_ten(_: State, after: State) -> str | None:
        return f"it is at {after.number}" if after.number >= 10 else None

    def react(_: ProcessId, local: State, __: Poke) -> Outcome:
        return Outcome(State(10 if local.number >= 9 else (local.number + 1) % 9))

    hurried, patient = ids = ProcessId("hurried"), ProcessId("patient")
    tick, wait = (Action("poke", ((one, Poke(0)),), sentence=f"{one} goes on") for one in ids)
    kinds = (
        ActionKind("tick", "one hurries", (evolve(tick, kind="tick"),), urgent=True),
        ActionKind("wait", "one waits", (evolve(wait, kind="wait"),), patient=True),
    )
    system = System((hurried, patient), (State(0), State(9)), react, kinds)
    result = compiled.search(system, [stays_below_ten])
    assert comparable(reference.search(system, [stays_below_ten])) == comparable(result)
    assert (Verdict.HOLDS, 9, ()) == (result.verdict, result.states, result.violated)


def _put(visited: Visited, prints: list[int], buckets: list[int], threads: int = 1) -> list[bool]:
    """Return what is new of some states, which two workers found."""
    marks = []
    half = len(prints) // 2
    for share in (slice(half), slice(half, None)):
        found = np.array(prints[share], np.uint64), np.array(buckets[share], np.uint16)
        marks.append((*found, np.zeros(len(found[0]), np.bool_)))
    visited.admit(marks, Crew(threads, 1, 0).shares(0, 4096))
    return [bool(mark) for *_, fresh in marks for mark in fresh]


@pytest.mark.parametrize("threads", [1, 3])
def test_a_state_is_told_by_its_bucket_too(threads: int) -> None:
    """One fingerprint in two buckets is two states; the first of the same ones is new."""
    visited = Visited()
    assert _put(visited, [7, 7, 8, 7, 8], [1, 4095, 1, 1, 1], threads) == [True, True, True, False, False]
    assert _put(visited, [8, 8], [1, 2], threads) == [False, True]
    assert visited.states == 4


def test_what_comes_later_may_be_first() -> None:
    """Of equal states the one with the least key is new, though it comes behind the early ones."""
    prints, keys = np.array([5, 6, 7, 6, 5, 8], np.uint64), np.array([1, 3, 5, 2, 4, 6])
    steps = Steps(prints, np.zeros(6, np.uint16), keys.copy(), np.zeros(6, np.int32))
    interleave(steps, 3, Steps(*(one[3:].copy() for one in steps)), np.zeros(1, np.int64))
    fresh = np.isin(keys, steps.keys[Visited().put(steps.prints, steps.buckets)])
    assert fresh.tolist() == [1, 0, 1, 1, 0, 1]


def test_late_steps_are_put_in_order() -> None:
    """Steps that were found late are put among the early ones, each with all that is known of it."""

    def steps(*keys: int) -> Steps:
        return Steps(*(np.array(keys, one.dtype) for one in Worker(1, 0).steps))

    found, taken = steps(1, 3, 4, 0, 0, 0), np.zeros(6, np.int64)
    interleave(found, 3, steps(0, 2, 5), taken)
    assert [[0, 1, 2, 3, 4, 5]] * 4 == [one.tolist() for one in found]
    assert [1, 0, 1, 0, 0, 1] == taken.tolist()


def test_one_bucket_gets_full() -> None:
    """The table grows, and what was in it and what is put in then is known."""
    visited = Visited()
    prints = [1 + number * 0x9E3779B97F4A7C15 % 2**64 for number in range(500)]
    assert _put(visited, prints, [3] * 500) == [True] * 500
    assert _put(visited, prints, [3] * 500) == [False] * 500
    assert visited.states == 500
