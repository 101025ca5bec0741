"""With nested containers, the memo of leaves and the leaf search agree with the reference engine."""

from collections import Counter
from functools import cache
from pathlib import Path

import pytest
from differential import fresh_model
from nested_programs import live_program, nested_program

from seatrial import Process, System, WrongUsage, may, scenario
from seatrial.checker.check import check
from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.compiled.leaves.search import LeafSearch
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.search.verdict import Limits
from seatrial.objects.copying.interning import Interner
from seatrial.objects.copying.tracking import Node
from seatrial.objects.leaves import properties
from seatrial.objects.leaves.columns import Columns
from seatrial.objects.leaves.steps import StepLearner

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]

DEPTH = 5


def outcome(seed, engine=Engine(), min_local_states=10**9, program=nested_program, depth=DEPTH):
    with fresh_model(program(seed)) as model, pytest.MonkeyPatch.context() as patch:
        patch.setattr(compiled, "MIN_LOCAL_STATES", min_local_states)
        patch.setattr(compiled, "MAX_RUNS_PER_REACTION", 10**9)
        report = check(model, engine=engine, limits=Limits(depth=depth, deadlock=seed % 3 == 0))
    result = report.result
    return {
        "verdict": result.verdict.value,
        "counts": (result.states, result.transitions, result.depth),
        "trace": report.trace and report.trace.id,
        "violated": result.violated,
        "liveness": dict(result.liveness),
        "witnesses": sorted(result.witnesses),
        "bounds": result.bounds_reached,
        "taken": +Counter(result.taken),
    }


@cache
def expected(seed):
    return outcome(seed, Engine(REFERENCE))


@pytest.fixture
def finished(monkeypatch):
    """The verdict of each leaf search that did not give up."""
    verdicts = []
    run = LeafSearch.run

    def recorded(*arguments, **options):
        result = run(*arguments, **options)
        verdicts.append(result.verdict.value)
        return result

    monkeypatch.setattr(LeafSearch, "run", recorded)
    return verdicts


@pytest.mark.parametrize(
    "seeds",
    [range(7), pytest.param(range(7, 300), marks=pytest.mark.deep)],
)
def test_random_programs_agree(seeds, finished):
    for seed in seeds:
        assert expected(seed) == outcome(seed), seed
        assert expected(seed) == outcome(seed, min_local_states=0), seed
    assert len(finished) > 0.7 * len(seeds)
    assert {"violated", "incomplete"} <= set(finished)


@pytest.mark.parametrize(
    "seeds",
    [range(6), pytest.param(range(6, 200), marks=pytest.mark.deep)],
)
def test_random_programs_agree_on_liveness(seeds, finished):
    statuses = set()
    for seed in seeds:
        correct = outcome(seed, Engine(REFERENCE), program=live_program, depth=None)
        assert correct == outcome(seed, min_local_states=0, program=live_program, depth=None), seed
        statuses.update(correct["liveness"].values())
    assert finished.count("holds") > 0.25 * len(seeds)
    assert {"holds", "violated"} <= statuses


def test_a_search_with_symmetry_stands_for_the_same_states():
    seeds = [seed for seed in range(7) if "Shared):" in nested_program(seed)]
    pairs = [(expected(seed), outcome(seed, Engine(symmetric=True))) for seed in seeds]
    assert any(reduced["counts"] < full["counts"] for full, reduced in pairs)
    for full, reduced in pairs:
        assert (full["verdict"], full["counts"][2]) == (reduced["verdict"], reduced["counts"][2])


# Bugs in the recording of reads and changes. Each takes the correct function, and returns a wrong one.


def forgets_a_leaf(load):
    def wrong(node, subscript):
        _, key = node.unread[subscript]
        load(node, subscript)
        if type(node._loaded[key]) is not Node:
            index, path = node._read
            node._reads.pop((index, (*path, key)))

    return wrong


def forgets_a_shape(init):
    def wrong(node, interner, interned, reads, read):
        is_new = read not in reads
        init(node, interner, interned, reads, read)
        if is_new and interned.shape.cls is list:
            del reads[read]

    return wrong


def drops_a_write_of_the_old_value(change_of):
    def wrong(node, key, value):
        is_old = key in node._interned.items and type(value) is int and node._interned.items[key] == value
        return [] if is_old else change_of(node, key, value)

    return wrong


def misses_an_alias(_reserve):
    return lambda *_: None


def keeps_removed_keys(has_key):
    return lambda *arguments: [True] * len(has_key(*arguments))


def reads_only_the_top_of_a_whole_field(_below):
    return lambda _columns, column, _row: [column.number]


def forgets_the_last_read_of_a_step(learn):
    def wrong(*arguments):
        summary = learn(*arguments)
        return summary._replace(reads=summary.reads[:-1])

    return wrong


def forgets_a_nested_read_of_a_property(read):
    def wrong(reader):
        value = read(reader)
        if reader._column.parent is not None and type(value) is int:
            del reader._learner.reads[reader._read]
        return value

    return wrong


@pytest.mark.parametrize(
    ("owner", "name", "bug", "seed"),
    [
        (Node, "load", forgets_a_leaf, 1),
        (Node, "__init__", forgets_a_shape, 7),
        (Node, "_change_of", drops_a_write_of_the_old_value, 6),
        (Interner, "reserve", misses_an_alias, 28),
        (Columns, "has_key", keeps_removed_keys, 7),
        (Columns, "_below", reads_only_the_top_of_a_whole_field, 13),
        (StepLearner, "learn", forgets_the_last_read_of_a_step, 0),
        (properties._Reader, "read", forgets_a_nested_read_of_a_property, 9),
    ],
)
def test_the_comparison_catches_a_planted_bug(owner, name, bug, seed, monkeypatch):
    correct = expected(seed)
    monkeypatch.setattr(owner, name, bug(getattr(owner, name)))
    assert correct != outcome(seed, min_local_states=0)
    monkeypatch.undo()
    assert correct == outcome(seed, min_local_states=0)


OPERATOR = str(Path(__file__).parents[2] / "benchmarks" / "search" / "ports" / "operator_model.py")


def test_a_first_draft_of_an_operator_is_searched_by_leaves_and_has_the_states_that_tlc_counts(finished):
    assert check(OPERATOR, {"revisions": 7}).result.states == 44_113
    assert finished == ["holds"]


def test_a_limit_ends_the_leaf_search(finished):
    result = check(OPERATOR, limits=Limits(states=15_000)).result
    assert (result.stopped_by, finished) == ("the limit of 15,000 states", ["incomplete"])
    assert result.states < 15_010


class Queue(Process):
    items = [0, 2]  # noqa: RUF012  # a list as a default is safe in a process

    @may
    def count(self):
        self.items[1] = (self.items[1] + 1) % 4


def queue_with(kind, function):
    model = scenario(lambda: System(queue=Queue()))
    getattr(model, kind)(function)
    return model


def test_a_property_sees_its_own_passing_changes(finished, monkeypatch):
    def last_is_not_zero(queue):
        queue.items.reverse()
        holds = queue.items[0] > 0
        queue.items.reverse()
        return holds

    monkeypatch.setattr(compiled, "MIN_LOCAL_STATES", 0)
    check(queue_with("always", last_is_not_zero))
    assert finished == ["violated"]


def test_a_witness_is_still_evaluated_after_it_was_reached(monkeypatch):
    def is_inverse(queue):
        return 3 // queue.items[1] == 1

    monkeypatch.setattr(compiled, "MIN_LOCAL_STATES", 0)
    with pytest.raises(WrongUsage, match="ZeroDivisionError"):
        check(queue_with("sometimes", is_inverse))
