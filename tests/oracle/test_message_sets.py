"""With a set of messages, each search agrees with the oracle, and refuses a result that needs an order."""

import sys
from functools import cache
from textwrap import indent
from types import SimpleNamespace

import differential
import pytest
from differential import ENGINES, run_engines, run_oracle
from set_programs import ORDER_DEPENDENT, set_program

from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.compiled.leaves import checks
from seatrial.checker.search.compiled.leaves.search import LeafSearch
from seatrial.objects.copying.sets import TrackedSet, _Scan
from seatrial.objects.predicates._conjuncts import _Splitter

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]


@pytest.fixture
def finished(monkeypatch):
    """Has the verdict of each leaf search with a large set that did not give up."""
    verdicts = []
    run = LeafSearch.run

    def recorded(search, *arguments):
        result = run(search, *arguments)
        if search._expander.columns.sets:
            verdicts.append(result.verdict.value)
        return result

    monkeypatch.setattr(LeafSearch, "run", recorded)
    return verdicts


def program(source):
    return SimpleNamespace(source=source, deadlock=False)


@cache
def by_oracle(source):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(differential, "MAX_STATES", 80)
        return run_oracle(program(source))


def with_invariant(clauses, statement="pass"):
    imports = "from collections import defaultdict\nfrom itertools import groupby\n"
    return imports + set_program(0, statement).partition("    known =")[0] + indent(clauses, "    ")


def by_leaves(source, depth):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(compiled, "MIN_LOCAL_STATES", 0)
        patch.setattr(checks, "MAX_RUNS_UNSPLIT", 0)
        return run_engines(program(source), depth, ENGINES[1:])[0]


@pytest.mark.parametrize("seeds", [(0, 11), pytest.param(range(1, 40), marks=pytest.mark.deep)])
def test_random_programs_agree(seeds, finished):
    """The first two programs have a set of named tuples, and a frozen set of dataclasses."""
    for seed in seeds:
        source = set_program(seed)
        expected, depth = by_oracle(source)
        assert [expected] * 3 == [*run_engines(program(source), depth), by_leaves(source, depth)], seed
    assert len(finished) > 0.7 * len(seeds)


@pytest.mark.parametrize("statement", ORDER_DEPENDENT)
def test_a_result_that_depends_on_the_order_is_refused(statement):
    """The engines share the analysis of loops, which test_simple_loops.py tries in the other searches."""
    outcome = by_leaves(with_invariant("return len(net.sent) < 9", statement), 3)
    assert "depends on the iteration order of a set" in outcome.detail


def test_the_other_searches_refuse_it_too():
    source = with_invariant("return len(net.sent) < 9", ORDER_DEPENDENT[0])
    for outcome in run_engines(program(source), 3):
        assert "depends on the iteration order of a set" in outcome.detail


@pytest.mark.skipif(sys.version_info < (3, 15), reason="older comprehensions cannot unpack")
def test_a_comprehension_that_unpacks_reads_every_member_in_every_order():
    source = set_program(0, "self.n = len({*[m.n] for m in sent})")
    expected, depth = by_oracle(source)
    assert expected == by_leaves(source, depth)
    outcome = by_leaves(set_program(0, "self.n = [*[*[m.n] for m in sent], 0][0]"), 3)
    assert "depends on the iteration order of a set" in outcome.detail


# Bugs in the recording of reads. Each takes the correct function, and returns a wrong one.


def skips_every_member(_keep):
    return lambda _scan: None


def forgets_a_member(_read_member):
    return lambda _field, _member: None


def forgets_a_whole_set(_read_all):
    return lambda _field: None


def drops_a_conjunct(is_wanted):
    return lambda splitter, first: is_wanted(splitter, first + 1)


@pytest.mark.parametrize(
    ("owner", "name", "bug", "seed"),
    [
        (_Scan, "keep", skips_every_member, 0),
        (TrackedSet, "read_member", forgets_a_member, 0),
        (TrackedSet, "read_all", forgets_a_whole_set, 0),
        (_Splitter, "_is_wanted", drops_a_conjunct, 10),
    ],
)
def test_the_comparison_catches_a_planted_bug(owner, name, bug, seed, monkeypatch):
    source = set_program(seed)
    expected, depth = by_oracle(source)
    monkeypatch.setattr(owner, name, bug(getattr(owner, name)))
    assert expected != by_leaves(source, depth)


@pytest.mark.parametrize(
    ("statement", "is_large"),
    [
        ("sent.add(Msg('c', self, 0)); self.n = choose(m for m in sent if m.who == self).n + 1", True),
        ("sent.add(Msg('a', self.me, True)); self.n = sum(m.n is True for m in sent)", False),
        ("sent.add(Msg('a', 0, -1 - self.n)); self.n = 1", False),
        ("self.net.sent = frozenset(sent)", False),
    ],
    ids=["a process", "equal members", "equal hashes", "another class"],
)
def test_unusual_members_keep_their_states_apart(statement, is_large, finished):
    source = set_program(0, statement).replace("assert ", "assert True or ")
    expected, depth = by_oracle(source)
    assert expected == by_leaves(source, depth)
    assert bool(finished) == is_large


@pytest.mark.parametrize(
    "clauses",
    [
        "rest = iter([1, 0])\nassert not net.sent or any(rest)\nassert any(rest)",
        "rest = [0, 1]\nassert not net.sent or rest.pop()\nassert rest[-1]",
        "seen = []\nassert not net.sent or is_first(seen)\nassert not seen",
        "size = 0\nfor size in [len(net.sent)]:\n    assert size < 9\nassert not size",
        "assert (size := len(net.sent)) < 9 and not size",
        "assert not net.sent or is_first(nodes) or True\nassert len(nodes) == 2",
        "for _, run in groupby([1]):\n    assert not net.sent or any(run)\n    assert any(run)",
        "assert all((not net.sent or any(run)) and any(run) for _, run in groupby([1]))",
        "counts = defaultdict(int)\nassert not net.sent or not counts[0]\nassert not counts",
    ],
)
def test_conjuncts_that_affect_each_other_are_not_checked_apart(clauses):
    outcome = by_leaves(with_invariant(clauses), 2)
    assert (outcome.verdict, outcome.length) == ("violated", 1)


def test_a_conjunct_does_not_skip_the_members_that_another_skips():
    clauses = "return all(m.n < 3 for m in net.sent) and not any(is_a(m) for m in net.sent)"
    outcome = by_leaves(with_invariant(clauses), 2)
    assert (outcome.verdict, outcome.length) == ("violated", 1)


@pytest.mark.parametrize("quorum", [(0, 1, 3), (1, 3, 4), (0, 2, 4, 5), (0, 2, 4, 6)])
def test_any_majority_may_come_first(quorum):
    names = "abcdefg"[: max(5, max(quorum) + 1)]
    chosen = [names[index] for index in quorum]
    statement = f"self.n = int(sorted(list(set({names!r}))[:{len(quorum)}]) == {chosen})"
    outcome = run_engines(program(with_invariant("return len(net.sent) < 9", statement)), 1, ENGINES[1:])[0]
    assert "depends on the iteration order of a set" in outcome.detail
