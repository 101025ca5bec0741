"""A long search limits the other orders of a set that it tries, without hiding that or a late dependence."""

import json
import warnings
from functools import partial

import pytest

from seatrial import ModelWarning, Process, System, WrongUsage, check, choose, may, require, scenario
from seatrial.checker.check import check as run_search
from seatrial.checker.search.checkpoint import Checkpoint
from seatrial.checker.search.compiled import worker
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits
from seatrial.objects.runtime import budget
from seatrial.render.text.check_answer import answer_of

LAST = 40
PODS = frozenset({("a", 1, "x"), ("b", 2, "y"), ("c", 3, "x"), ("d", 4, "y")})

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore:In some states")]


@pytest.fixture(autouse=True)
def _small_budget(monkeypatch):
    monkeypatch.setattr(budget, "ALLOWANCE", 4000)
    monkeypatch.setattr(budget, "RESERVE", 4000)
    monkeypatch.setattr(budget, "FREE_RUNS", 30)
    monkeypatch.setattr(budget, "SHARE", 0)


def planning(step, late_pods=PODS, *, is_property=False, **options):
    """Return a model that calls a function in every state, and has other pods in the last one but one."""

    class Planner(Process):
        pods = PODS
        clock = 0
        result = None

        @may
        def plan(self):
            require(self.clock < LAST)
            if not is_property:
                self.result = self.clock, step(self.pods, self.clock == LAST - 1)
            self.clock += 1
            self.pods = late_pods if self.clock == LAST - 1 else PODS

    @scenario
    def model():
        return System(planner=Planner(), **options)

    @model.always
    def is_planned(planner):
        return not is_property or step(planner.pods, planner.clock == LAST - 1) != "y"

    return model


def total(pods, _is_late):
    print("run")  # noqa: T201
    cpu = 0
    for pod in pods:
        cpu = cpu + pod[1]  # unlike +=, this needs other orders
    return cpu


def cheapest(pods, _is_late):
    return min(pods, key=lambda pod: pod[1])[2]


def last_if_late(pods, is_late):
    last = list(pods)[-1]
    return last[2] if is_late else None


def second_on_another_line(pods, is_late):
    if is_late:
        return "y" if [pod[0] for pod in pods][:2] == ["b", "d"] else None
    return total(pods, is_late)


def fails_if_reversed(pods, is_late):
    first = next(iter(pods))
    assert not (is_late and first[0] == "d")


def middle_of_five(pods, _is_late):
    names = [pod[0] for pod in list(pods)]
    return "y" if len(names) == 5 and names[0] == "c" else None


LATE = {
    "first tie": (cheapest, {("a", 1, "x"), ("b", 1, "y"), ("c", 3, "x"), ("d", 4, "y")}),
    "tie with equal ends": (cheapest, {("a", 1, "x"), ("b", 1, "y"), ("c", 1, "x"), ("d", 4, "y")}),
    "same set": (last_if_late, PODS),
    "new line": (second_on_another_line, PODS),
    "failure": (fails_if_reversed, PODS),
    "new size": (middle_of_five, PODS | {("e", 5, "x")}),
}


@pytest.mark.parametrize("is_property", [False, True])
@pytest.mark.parametrize("name", LATE)
def test_a_dependence_in_one_late_state_is_refused(name, is_property):
    step, pods = LATE[name]
    with pytest.raises(WrongUsage, match=r"depends on the iteration order.*test_order_budget.py, line"):
        check(planning(step, frozenset(pods), is_property=is_property))


def test_a_spent_budget_leaves_one_more_run_and_a_caveat(capsys):
    line = f"test_order_budget.py, line {total.__code__.co_firstlineno + 3}"
    with pytest.warns(ModelWarning, match=f"{line} were tried in only a few orders"):
        report = check(planning(total))
    assert LAST + 1 == report.result.states
    assert capsys.readouterr().out.count("run") < 5 * LAST
    [caveat] = [caveat for caveat in answer_of(report).notes if caveat.kind.value == "set-orders"]
    assert line in caveat.text
    assert "compare_all_orders=True" in caveat.text


def test_a_budget_that_lasts_leaves_no_caveat(monkeypatch):
    monkeypatch.undo()
    with warnings.catch_warnings(action="error"):
        assert () == check(planning(total)).result.sampled_orders


def only_one_order(pods, is_late):
    return [pod[0] for pod in list(pods)] == ["b", "a", "d", "c"] and is_late


def test_the_setting_finds_what_the_caveat_warns_of():
    assert check(planning(only_one_order)).result.sampled_orders
    with pytest.raises(WrongUsage, match="depends on the iteration order"):
        check(planning(only_one_order, compare_all_orders=True))
    with pytest.raises(WrongUsage, match="depends on the iteration order"):
        run_search(planning(only_one_order), engine=Engine("reference"))


def test_the_setting_takes_only_a_truth_value():
    with pytest.raises(WrongUsage, match="compare_all_orders is 'yes'; pass True or False"):
        check(planning(total, compare_all_orders="yes"))


def test_a_lasting_dependence_that_reversing_hides_is_refused(monkeypatch):
    monkeypatch.undo()  # the default share
    monkeypatch.setattr(budget, "ALLOWANCE", 0)

    class Scheduler(Process):
        pods = frozenset({("a", "east"), ("b", "west"), ("c", "east")})
        tick = 0
        zone = None

        @may
        def plan(self):
            require(self.tick < 2000)
            zones = [zone for _, zone in list(self.pods)]
            self.zone = zones[0] if self.tick >= 500 else "east"
            self.tick += 1

    with pytest.raises(WrongUsage, match="depends on the iteration order"):
        check(scenario(lambda: System(scheduler=Scheduler())))


def test_a_dict_that_is_filled_from_a_set_stays_unordered():
    def by_name(pods, _is_late):
        return {pod[0]: pod[1] for pod in pods}

    result = check(planning(by_name)).result
    assert (LAST + 1, ()) == (result.states, result.sampled_orders)


def test_workers_change_nothing():
    engine = Engine(workers=2)
    expected = run_search(planning(total)).result
    actual = run_search(planning(total), engine=engine).result
    assert (expected.states, expected.sampled_orders) == (actual.states, actual.sampled_orders)
    with pytest.raises(WrongUsage, match="depends on the iteration order"):
        run_search(planning(last_if_late), engine=engine)


METER = """
from seatrial import Process, System, may, require, scenario


class Meter(Process):
    pods = {"a", "bb", "ccc"}
    billed = 0

    @may
    def bill(self):
        require(self.billed < 240)
        for pod in self.pods:
            self.billed += len(pod)


@scenario
def metering():
    return System(meter=Meter())
"""


def test_a_resumed_search_reports_what_its_first_part_has_skipped(tmp_path, run_json):
    path = tmp_path / "resumed_metering.py"
    path.write_text(METER)

    def report_of(*options):
        return run_json("check", path, *options).json

    whole = report_of()
    report_of("--checkpoint", str(tmp_path / "saved"), "--max-states", "40")
    resumed = report_of("--resume", str(tmp_path / "saved"))
    assert "set-orders" in json.dumps(whole["answer"]["caveats"])
    assert (whole["states"], whole["answer"]["caveats"]) == (resumed["states"], resumed["answer"]["caveats"])


def test_two_zipped_sets_are_not_only_reversed_together():
    def placed(pods, is_late):
        nodes = dict(zip(pods, {pod[0].upper() for pod in pods}, strict=True))
        return nodes["a", 1, "x"] if is_late else None

    with pytest.raises(WrongUsage, match="depends on the iteration order"):
        check(planning(placed))


WIDTH = 24


def fanning_out(step, rare_lane, late_pods):
    """Return a model with two wide levels. One state of the second can show a dependence on the order."""

    class Planner(Process):
        pods = PODS
        lane = None
        clock = 0
        result = None

        @may
        def start(self):
            require(self.lane is None)
            self.lane = choose(range(WIDTH))

        @may
        def plan(self):
            require(self.lane is not None and self.clock < 2)
            self.result = self.clock, self.lane, step(self.pods, (self.clock, self.lane) == (1, rare_lane))
            self.clock += 1
            self.pods = late_pods.get(self.lane, PODS)

    class Lamp(Process):
        is_on = False

        @may
        def switch_on(self):
            self.is_on = True

    return scenario(lambda: System(planner=Planner(), lamps=[Lamp(), Lamp()]))


def outcomes_of(model, directory):
    """Return what a search says of a model with the defaults, with workers, with symmetry and resumed."""

    def resumed():
        create = partial(Checkpoint, directory, resumes=False)
        run_search(model, limits=Limits(states=2 * WIDTH), open_checkpoint=create)
        return run_search(model, open_checkpoint=partial(Checkpoint, directory, resumes=True))

    engines = Engine(), Engine(workers=2), Engine(workers=3), Engine(symmetric=True)
    outcomes = []
    for search in (*(partial(run_search, model, engine=engine) for engine in engines), resumed):
        try:
            outcomes.append("caveat" if search().result.sampled_orders else "no caveat")
        except WrongUsage as error:
            outcomes.append("refused" if "depends on the iteration order" in str(error) else str(error))
    return outcomes


def middle_of_five_if_late(pods, is_late):
    result = middle_of_five(pods, is_late)
    return result if is_late else None


@pytest.mark.parametrize(
    ("step", "rare_lane", "expected"),
    [
        pytest.param(last_if_late, 13, "refused", id="shown by reversing"),
        pytest.param(middle_of_five_if_late, 13, "refused", id="in a rare kind of set"),
        pytest.param(only_one_order, 2, "caveat", id="in one order of a usual set"),
    ],
)
def test_apart_from_the_share_the_verdict_on_a_rare_state_does_not_depend_on_the_options(
    step, expected, rare_lane, tmp_path, monkeypatch
):
    # Workers change the order of the runs only in a level that needs more reactions than they can report.
    monkeypatch.setattr(worker, "MAX_MISSES", 4)
    larger = dict.fromkeys([2, 13], PODS | {("e", 5, "x")})
    model = fanning_out(step, rare_lane, larger if step is middle_of_five_if_late else {})
    assert {expected} == set(outcomes_of(model, tmp_path / "saved"))


@pytest.mark.parametrize("is_property", [False, True])
def test_a_small_search_compares_every_order_in_every_state(is_property, monkeypatch):
    def in_one_order(pods, is_late):
        return "y" if only_one_order(pods, is_late) else None

    model = planning(in_one_order, is_property=is_property)
    assert check(model).result.sampled_orders
    monkeypatch.undo()
    with pytest.raises(WrongUsage, match="depends on the iteration order"):
        check(model)


def replicated(versions, primary):
    """Return a store whose last write reaches only the primary, and whose reads ask any two of three."""

    class Replicas(Process):
        def __init__(self):
            self.names = {"n1", "n2", "n3"}
            self.data = {name: dict.fromkeys("xyz", 0) for name in sorted(self.names)}
            self.committed = dict.fromkeys("xyz", 0)
            self.is_fresh = None

        @may
        def write(self):
            key = choose("xyz")
            require(self.committed[key] < versions)
            self.committed[key] += 1
            is_full = min(self.committed.values()) == versions
            receivers = [primary] if is_full else sorted(self.names)
            for name in receivers:
                self.data[name][key] = self.committed[key]

        @may
        def read(self):
            quorum = list(self.names)[:2]
            seen = {key: max(self.data[name][key] for name in quorum) for key in "xyz"}
            self.is_fresh = seen == self.committed

    return scenario(lambda: System(store=Replicas()))


@pytest.mark.parametrize(("versions", "primary"), [(4, "n1"), (4, "n3"), (6, "n2")])
def test_neither_a_bound_nor_a_name_hides_a_stale_quorum(versions, primary, monkeypatch):
    monkeypatch.undo()
    with pytest.raises(WrongUsage, match="depends on the iteration order"):
        check(replicated(versions, primary))


@pytest.mark.filterwarnings("ignore:.*has no properties")
def test_beyond_the_allowance_other_orders_cost_at_most_twice_the_search(monkeypatch, capsys):
    """The model reports its own runs. Only the limit on work applies, since every run counts as rare."""
    monkeypatch.setattr(budget, "RARE_RUNS", 10**9)
    size, loops, steps = 10, 40, 150

    class Meter(Process):
        pods = frozenset(range(size))
        clock = 0

        @may
        def bill(self):
            require(self.clock < steps)
            print("run")  # noqa: T201
            for _ in range(loops):
                sorted(self.pods)
            self.clock += len(list(self.pods)[:1])

    assert check(scenario(lambda: System(meter=Meter()))).result.sampled_orders
    extra_runs = capsys.readouterr().out.count("run") - steps
    allowed = budget.ALLOWANCE / (size * loops) + 2 * size  # the last comparison is not cut short
    assert steps <= extra_runs <= 2 * steps * 1.1 + allowed  # the search also stores each result


def test_an_expensive_line_leaves_a_budget_for_a_later_one(monkeypatch):
    monkeypatch.setattr(budget, "RARE_RUNS", 10**9)
    monkeypatch.setattr(budget, "ALLOWANCE", 20_000)
    monkeypatch.setattr(budget, "RESERVE", 20_000)
    assert check(planning(total)).result.sampled_orders
    with pytest.raises(WrongUsage, match="depends on the iteration order"):
        check(planning(second_on_another_line))
