"""`check_history` against a checker that tries every order, and results that must not look like a pass."""

import re
from collections import Counter
from itertools import count
from math import inf
from pathlib import Path
from random import Random
from threading import Thread
from types import SimpleNamespace

import pytest

from seatrial import CheckFailed, History, RecordedHistory, WrongUsage, check_history, linearizable, require


class Store:
    def __init__(self):
        self.values = {}

    def get(self, key):
        return self.values.get(key, "")

    def put(self, key, value):
        self.values[key] = value

    def append(self, key, value):
        self.values[key] = self.get(key) + value

    def swap(self, key, value):
        old, self.values[key] = self.get(key), value
        return old

    def pop(self, key):
        return self.values.pop(key)


class SlottedStore(Store):
    """Its states are snapshots instead of pickles."""

    __slots__ = ("values",)


def by_key(_method, key, *_rest):
    return key


def recorded(*events):
    history = RecordedHistory()
    for kind, *arguments in events:
        getattr(history, kind)(*arguments)
    return history


def done(method, *arguments, result=None, client="a"):
    return ("call", client, method, *arguments), ("returns", client, result)


def report_of(history, specification=Store, **options):
    try:
        return check_history(history, specification, time_limit=None, **options)
    except CheckFailed as failure:
        return failure.report


def random_events(random):
    """Return up to eight operations of three clients, with every kind of outcome."""
    events, waiting, calls, keys = [], {}, random.randint(3, 8), random.choice(["x", "xy"])
    while calls or (waiting and random.random() < 0.8):
        client = random.choice("abc")
        if client in waiting:
            kind = random.choice(["returns"] * 4 + ["times_out", "times_out", "fails"])
            has_result = waiting.pop(client) in {"get", "swap", "pop"}
            result = random.choice(["", "1", "1", "2", "11", "12"]) if has_result else None
            events.append((kind, client, result) if kind == "returns" else (kind, client))
        elif calls:
            calls -= 1
            method = waiting[client] = random.choice(["get", "get", "put", "append", "append", "swap", "pop"])
            values = () if method in {"get", "pop"} else (random.choice("112"),)
            events.append(("call", client, method, random.choice(keys), *values))
    return events


def operations_of(events):
    operations, latest = [], {}
    for time, (kind, client, *rest) in enumerate(events):
        if kind == "call":
            latest[client] = SimpleNamespace(call=rest, begin=time, end=inf)
            operations.append(latest[client])
        elif kind == "returns":
            latest[client].end, latest[client].result = time, rest[0]
        elif kind == "fails":
            operations.remove(latest[client])
    return operations


def brute_force(events):
    """Return the verdict, by trying every order of every subset, without keys, memoization or pruning."""
    operations = operations_of(events)

    def can_finish(values, remaining):
        deadline = min((operation.end for operation in remaining), default=inf)
        if deadline == inf:
            return True
        for operation in remaining:
            store = Store()
            store.values = dict(values)
            try:
                result = getattr(store, operation.call[0])(*operation.call[1:])
            except KeyError:
                continue
            fits = operation.begin < deadline and (operation.end == inf or result == operation.result)
            if fits and can_finish(store.values, [other for other in remaining if other is not operation]):
                return True
        return False

    if all(operation.end == inf for operation in operations):
        return "vacuous"
    return "holds" if can_finish({}, operations) else "violated"


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(150), pytest.param(range(150, 2500), marks=pytest.mark.deep)])
def test_random_histories_agree_with_brute_force(seeds):
    seen = Counter()
    for seed in seeds:
        events = random_events(Random(seed))  # noqa: S311  # not used for security
        expected, history = brute_force(events), recorded(*events)
        specification = SlottedStore if seed % 4 == 0 else Store
        assert expected == report_of(history, specification).verdict, events
        assert expected == report_of(history, specification, key=by_key).verdict, events
        seen.update((expected, kind) for kind in {event[0] for event in events})
    assert all(
        seen[verdict, kind] > 5 for verdict in ("holds", "violated") for kind in ("fails", "times_out")
    )


@pytest.mark.parametrize(("outcome", "expected"), [("times_out", "holds"), ("fails", "violated")])
def test_only_a_timed_out_write_can_take_effect_later(outcome, expected):
    events = [("call", "a", "put", "x", "1"), (outcome, "a"), *done("get", "x", result="")]
    assert expected == report_of(recorded(*events, *done("get", "x", result="1"))).verdict


@pytest.mark.parametrize(("appends", "expected"), [(1, "violated"), (2, "holds"), (3, "holds")])
def test_each_identical_pending_operation_takes_effect_at_most_once(appends, expected):
    events = [("call", client, "append", "x", "1") for client in range(appends)]
    assert expected == report_of(recorded(*events, *done("get", "x", result="11"))).verdict


@pytest.mark.slow
def test_pending_writes_are_not_tried_in_every_subset():
    events = [*(("call", n, "put", "x", str(n)) for n in range(30)), *done("get", "x", result="?")]
    assert "violated" == report_of(recorded(*events), max_states=100).verdict
    history = History()
    for kind, *arguments in events:
        getattr(history, kind)(*arguments)
    assert linearizable(Store)(history).endswith("a saw get('x') → '?', but at first it returns ''")


def test_the_example_in_the_guide():
    page = (Path(__file__).parents[2] / "docs/guides/histories.md").read_text(encoding="utf-8")
    code, output = re.findall(r"```\w+\n(.*?)\n```", page, re.DOTALL)
    with pytest.raises(CheckFailed) as failure:
        exec(code, {"__name__": "guide"})  # noqa: S102  # our own page
    report = failure.value.report
    assert (output, "x", 8, False) == (str(failure.value), report.key, report.event, bool(report))


def test_a_long_history_has_a_short_explanation():
    events = [("call", n, "get", "x") for n in range(20)]
    events += [event for n in range(300) for event in done("put", "x", f"{n}\n\x1b" * 100)]
    report = report_of(recorded(*events, *done("get", "x", result="stale"), *done("get", "x", result="too")))
    assert 622 == report.event
    assert "No order explains get('x') → 'stale' (client 'a', events 621 to 622)." in report.message
    assert 15 == len(report.message.splitlines())
    assert len(report.message) < 1500


@pytest.mark.parametrize("outcome", [None, "pending", "fails", "times_out"])
def test_a_history_without_returns_is_vacuous(outcome):
    events = [("call", "a", "get", "x"), (outcome, "a")][: {None: 0, "pending": 1}.get(outcome, 2)]
    with pytest.raises(CheckFailed, match="VACUOUS"):
        check_history(recorded(*events), Store)


def hard(key):
    return [*(("call", n, "append", key, str(n)) for n in range(12)), *done("get", key, result="?")]


def test_a_limit_is_not_a_pass(monkeypatch):
    with pytest.raises(CheckFailed, match=r"INCOMPLETE.*max_states=50, with 1 key undecided, such as 'x'"):
        check_history(recorded(*done("put", "y", "1"), *hard("x")), Store, key=by_key, max_states=50)
    monkeypatch.setattr("seatrial.histories.check.monotonic", count().__next__)
    report = check_history(recorded(*hard("x")), Store, time_limit=5, expect="incomplete")
    assert not report
    assert "time_limit=5" in report.message


def test_a_hard_key_does_not_hide_a_violation():
    report = report_of(recorded(*hard("x"), *done("get", "y", result="?")), key=by_key, max_states=50)
    assert ("violated", "y") == (report.verdict, report.key)


def test_expect():
    history = recorded(*done("put", "x", "1"))
    assert check_history(history, Store)
    with pytest.raises(CheckFailed, match="expected violated, but got HOLDS"):
        check_history(history, Store, expect="violated")


def test_a_specification_that_raises_or_blocks_is_a_violation():
    class Broken(Store):
        def put(self, key, value):
            self.valeus[key] = value

        def lock(self):
            require(self.values)

    assert (
        "the specification raises AttributeError"
        in report_of(recorded(*done("put", "x", "1")), Broken).message
    )
    assert "the specification cannot run" in report_of(recorded(*done("lock")), Broken).message
    report = report_of(recorded(("call", "b", "put", "x", "1"), *done("get", "x", result="1")), Broken)
    assert "violated" == report.verdict
    assert "put('x', '1') (client 'b', event 1, pending) raises AttributeError" in report.message


def test_a_wrong_key_cannot_cause_a_pass():
    history = recorded(*done("put", "x", "1"), *done("get", "x", result=""))
    with pytest.raises(WrongUsage, match="leave out key"):
        check_history(history, Store, key=lambda method, *_: method)


def test_state_outside_the_instance_cannot_cause_a_pass():
    numbers = count()

    class Tickets:
        def take(self):
            return next(numbers)

    with pytest.raises(WrongUsage, match="keep all its state in the instance"):
        check_history(recorded(*done("take", result=0)), Tickets)


@pytest.mark.parametrize("empty", [object(), ["nothing"]])
def test_sets_aliases_and_sentinels(empty):
    class Members:
        def __init__(self):
            self.last, self.log = empty, []
            self.alias, self.names = self.log, None

        def add(self, name):
            self.last, self.names = name, {*(self.names or ()), name}
            self.log.append(name)

        def read(self):
            return self.last is empty, len(self.alias), sorted(name for name in self.names or ())

    events = [*done("read", result=(True, 0, [])), *done("add", "q"), *done("add", "p")]
    assert check_history(recorded(*events, *done("read", result=(False, 2, ["p", "q"]))), Members)


def test_arguments_and_results_are_copied():
    value = [1]
    history = recorded(*done("put", "x", value), *done("get", "x", result=value), *done("put", "y", value))
    value.append(2)
    history.call("a", "get", "y")
    history.returns("a", [1])
    assert check_history(history, Store)


def test_threads_share_a_history():
    history = RecordedHistory()

    def client(name):
        for value in range(50):
            history.call(name, "swap", name, value)
            history.returns(name, value - 1 if value else "")

    threads = [Thread(target=client, args=[name]) for name in "abcd"]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert "200 operations on 4 keys" in check_history(history, Store, key=by_key).message


@pytest.mark.parametrize(
    ("events", "message"),
    [
        ([("returns", "a")], "event 3: client 'a' has no operation in progress"),
        ([("fails", "b")], "client 'b' has no operation in progress"),
        ([("call", "a", "get", "x"), ("times_out", "a"), ("returns", "a")], "late and duplicate replies"),
        ([("call", "a", "get", "x")] * 2, "while its get of event 3 is in progress"),
        ([("call", "get", 1)], "1 is not a method name"),
        ([("call", [], "get")], "not hashable"),
        ([("call", "a", "get", (n for n in "x"))], "cannot be copied"),
    ],
)
def test_a_malformed_history_stays_refused(events, message):
    history = recorded(*done("put", "x", "1"))
    *valid, (kind, *arguments) = events
    for name, *rest in valid:
        getattr(history, name)(*rest)
    with pytest.raises(WrongUsage, match=message):
        getattr(history, kind)(*arguments)
    with pytest.raises(WrongUsage, match=f"the history is malformed: .*{message}"):
        check_history(history, Store)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"history": []}, "takes a RecordedHistory first, not list"),
        ({"history": recorded(*done("gett", "x"))}, "did you mean get"),
        ({"history": recorded(("call", "a", "put", "x"))}, "cannot take the arguments"),
        ({"specification": Store()}, "pass Store"),
        ({"specification": lambda: 1 / 0}, "creating the specification raised ZeroDivisionError"),
        ({"key": 0}, "invalid key"),
        ({"key": lambda _: 0}, "cannot find the key of put"),
        ({"key": lambda *call: [call]}, "unhashable"),
        ({"expect": "hold"}, "did you mean holds"),
        ({"time_limit": float("nan")}, "invalid time_limit"),
        ({"max_states": 0}, "invalid max_states"),
    ],
)
def test_misuse_is_refused(options, message):
    with pytest.raises(WrongUsage, match=message):
        check_history(**{"history": recorded(*done("put", "x", "1")), "specification": Store, **options})


def test_a_violation_that_the_specification_does_not_repeat_is_refused():
    answers = count()

    class Forgetful:
        def get(self):
            return min(next(answers), 1)

    with pytest.raises(WrongUsage, match=r"Forgetful\.get gave two results in one state"):
        check_history(recorded(*done("get", result=1)), Forgetful)
