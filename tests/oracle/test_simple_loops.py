"""A loop over a set is taken in one order only if plain Python gives the same result in every order."""

from functools import cache
from itertools import combinations, permutations, product

import pytest
from differential import fresh_model
from loop_programs import COMPARED, POOL, SIMILAR, SIMPLE, loop_program

from seatrial import WrongUsage
from seatrial.checker.check import check
from seatrial.checker.search.compiled import search as compiled
from seatrial.objects.copying import footprint
from seatrial.objects.guard import determinism
from seatrial.objects.guard.runner import Runner
from seatrial.objects.runtime import accumulators, shortcuts
from seatrial.objects.runtime.attempt import Attempt

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]

SEARCHES = {
    "memo": [],
    "direct": [(footprint, "JUDGED_MISSES", 1)],
    "leaves": [(compiled, "MIN_LOCAL_STATES", 0), (compiled, "MAX_RUNS_PER_REACTION", 10**9)],
}


FORMS = ("n += ", ".append(", ".add(", "Counter(", "] = ", "require(", "|  return ", "next(", "key=")
"""The ways in which a loop can build its result."""


def with_searches(bodies):
    """All searches share the analysis of a body. So one takes every body, and the others one of each form."""
    typical = dict.fromkeys(next(body for body in bodies if form in body) for form in FORMS)
    return [*product(bodies, ["memo"]), *product(typical, ["direct", "leaves"])]


class DisabledError(Exception):
    pass


def plain_require(condition):
    if not condition:
        raise DisabledError


def plain_result(compute, pods):
    try:
        result = compute(pods)
    except DisabledError:
        return None
    except ZeroDivisionError:
        return "error"
    return repr(sorted(result) if isinstance(result, set) else result)


@cache
def by_plain_python(body):
    """Return the number of states of a body's model, or "refused" if it depends on the order."""
    namespace = {}
    exec(loop_program(body), namespace)  # noqa: S102
    namespace["require"] = plain_require
    subsets = [frozenset(pods) for size in range(len(POOL) + 1) for pods in combinations(POOL, size)]
    states = {(pods, None) for pods in subsets}
    for pods in subsets:
        result, *others = {plain_result(namespace["compute"], order) for order in permutations(pods)}
        if others:
            return "refused"
        states |= {(later, result) for later in subsets if pods <= later}
    return len(states)


def by_seatrial(body, search):
    with fresh_model(loop_program(body)) as model, pytest.MonkeyPatch.context() as patch:
        for setting in SEARCHES[search]:
            patch.setattr(*setting)
        try:
            return check(model).result.states
        except WrongUsage as error:
            return "refused" if "iteration order" in str(error) else error


@pytest.mark.parametrize(("body", "search"), with_searches(SIMPLE))
def test_a_simple_loop_needs_no_other_order(body, search, monkeypatch):
    comparisons = []
    monkeypatch.setattr(Runner, "compare_orders", lambda *arguments, **_: comparisons.append(arguments))
    monkeypatch.setattr(Attempt, "abandon_shortcuts", comparisons.append)
    assert by_plain_python(body) == by_seatrial(body, search) != "refused"
    assert [] == comparisons


@pytest.mark.parametrize(("body", "search"), with_searches(SIMILAR))
def test_a_similar_loop_is_refused_if_it_depends_on_the_order(body, search):
    assert by_plain_python(body) == by_seatrial(body, search)


@pytest.mark.parametrize("body", COMPARED)
def test_a_correct_loop_that_is_not_simple_stays_on_the_fast_path(body, monkeypatch):
    slow_comparisons, other_plans = [], determinism.other_plans

    def record(latest, subject):
        slow_comparisons.append(subject)
        return other_plans(latest, subject)

    monkeypatch.setattr(determinism, "other_plans", record)
    assert by_plain_python(body) == by_seatrial(body, "memo") != "refused"
    assert slow_comparisons.count("record") <= 1


@pytest.mark.parametrize(
    ("owner", "name", "wrong", "form"),
    [
        (accumulators, "_integer", lambda value: value, "+= "),
        (accumulators._List, "result", accumulators.Recorder.result, ".append("),
        (accumulators._Dict, "result", accumulators.Recorder.result, "load["),
        (accumulators, "note_item", lambda item: item, "+= "),
        (shortcuts, "_has_no_tie", lambda *_: True, "key="),
    ],
    ids=["any sum", "ordered list", "ordered dict", "unread member", "any key"],
)
def test_the_comparison_finds_a_planted_bug(monkeypatch, owner, name, wrong, form):
    monkeypatch.setattr(owner, name, wrong)
    bodies = (body for body in (*SIMPLE[:1], *SIMILAR) if form in body)
    assert any(by_plain_python(body) != by_seatrial(body, "leaves") for body in bodies)
