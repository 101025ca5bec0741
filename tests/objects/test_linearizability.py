"""`linearizable` against a checker that tries every permutation, and the timeline of a history."""

from collections import Counter
from itertools import combinations, permutations
from math import inf
from random import Random
from types import SimpleNamespace

import pytest
from outcomes import counts, search, text_of
from systems.registers import Register

import seatrial
from seatrial import History, Process, System, WrongUsage, linearizable, may, require

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]


class Queue:
    def __init__(self):
        self.items = []

    def put(self, item):
        self.items.append(item)

    def take(self):
        return self.items.pop(0)


CALLS = {Register: [("write", 1), ("write", 2), ("read",)], Queue: [("put", 1), ("put", 2), ("take",)]}


def random_events(random, specification):
    """Return calls and returns of three clients. A client that calls while it waits abandons an operation."""
    events, waiting = [], {}
    while sum(event[0] == "call" for event in events) < 5 or (waiting and random.random() < 0.8):
        client = random.choice("xyz")
        if client in waiting and random.random() < 0.85:
            has_result = waiting.pop(client) in {"read", "take"}
            results = [1, 2, None] if specification is Register else [1, 2]
            events.append(("returns", client, random.choice(results) if has_result else None))
        elif sum(event[0] == "call" for event in events) < 6:
            events.append(("call", client, *random.choice(CALLS[specification])))
            waiting[client] = events[-1][2]
    return events


def record(events, history):
    for method, *arguments in events:
        getattr(history, method)(*arguments)


def is_linearizable(events, specification):
    """Apply the definition of Herlihy and Wing (1990, section 2.2) to the times of the events."""
    operations, latest = [], {}
    for time, (kind, client, *rest) in enumerate(events):
        if kind == "call":
            latest[client] = SimpleNamespace(call=rest, begin=time, end=inf)
            operations.append(latest[client])
        else:
            latest[client].end, latest[client].result = time, rest[0]

    def is_legal(order):
        instance = specification()
        for operation in order:
            try:
                result = getattr(instance, operation.call[0])(*operation.call[1:])
            except IndexError:
                return False
            if operation.end < inf and result != operation.result:
                return False
        return all(first.begin < second.end for first, second in combinations(order, 2))

    returned = [operation for operation in operations if operation.end < inf]
    pending = [operation for operation in operations if operation.end == inf]
    subsets = (subset for size in range(len(pending) + 1) for subset in combinations(pending, size))
    return any(is_legal(order) for subset in subsets for order in permutations([*returned, *subset]))


@pytest.mark.parametrize("specification", [Register, Queue])
def test_random_histories_agree_with_brute_force(specification):
    random, verdicts = Random(0), Counter()  # noqa: S311  # not used for security
    for _ in range(300):
        events, history = random_events(random, specification), History()
        record(events, history)
        expected = is_linearizable(events, specification)
        assert expected == (linearizable(specification)(history) is True), events
        kinds = [[kind for kind, owner, *_ in events if owner == client] for client in "xyz"]
        verdicts[expected, any("call call" in " ".join(own) for own in kinds)] += 1
    assert 4 == sum(number > 15 for number in verdicts.values()), "with and without abandoned operations"


class Player(Process):
    history: History
    events = ()

    @may
    def play(self):
        require(self.events)
        record(self.events[:1], self.history)
        self.events = self.events[1:]


def played(events, specification=Register):
    """Check a history that a process records, one event in each step."""
    return search(
        lambda: System(player=Player(events=tuple(events)), history=History()),
        always=linearizable(specification),
    )


@pytest.mark.parametrize("specification", [Register, Queue])
def test_a_search_stops_at_the_first_prefix_that_is_not_linearizable(specification):
    random = Random(1)  # noqa: S311  # not used for security
    for _ in range(3):
        events = random_events(random, specification)
        lengths = (n for n in range(len(events) + 1) if not is_linearizable(events[:n], specification))
        violation = played(events, specification).result.violation
        assert next(lengths, None) == (violation and len(violation.actions)), events


def test_the_timeline_shows_finished_pending_and_abandoned_operations():
    events = [
        ("call", "x", "write", 1),
        ("call", "y", "write", 2),
        ("returns", "x"),
        ("call", "y", "read"),
        ("returns", "y", None),
    ]
    assert """
  Operations in history:
  step  1 2                3 4                5
  x     ├ write(1) → None ─┤
  y       ├ write(2) ┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄
  y                          ├ read() → None ─┤
""" in text_of(played(events))


def test_the_message_names_the_operation_that_cannot_be_explained():
    message = played([("call", "x", "take"), ("returns", "x", 1)], Queue).result.violation.message
    assert message.endswith("x saw take() → 1, but at first it raises IndexError: pop from empty list")


def test_a_specification_can_block_with_require():
    class Lock:
        is_held = False

        def acquire(self):
            require(not self.is_held)
            self.is_held = True

    events = [("call", "x", "acquire"), ("returns", "x"), ("call", "y", "acquire"), ("returns", "y")]
    assert "holds" == played(events[:3], Lock).verdict
    assert played(events, Lock).result.violation.message.endswith("it cannot run")


def test_arguments_and_results_are_copied():
    history, value = History(), [1]
    record([("call", "x", "write", value), ("returns", "x"), ("call", "x", "read")], history)
    value.append(2)
    result = [1]
    history.returns("x", result)
    result.clear()
    assert linearizable(Register)(history) is True


def test_the_order_of_concurrent_calls_adds_no_states():
    def build():
        return System(players=[Player(events=(("call", name, "read"),)) for name in "xyz"], history=History())

    assert (8, 12) == counts(search(build))


def test_a_history_without_returns_is_vacuous():
    assert "vacuous" == played([("call", "x", "read")]).verdict


@pytest.mark.parametrize("before", [[], [("call", "x", "read"), ("returns", "x")]])
def test_a_return_without_a_call_is_a_failure(before):
    violation = played([*before, ("returns", "x")]).result.violation
    assert "no-failure" == violation.property
    assert "x has no operation in progress" in violation.message


def test_misuse_is_refused():
    with pytest.raises(WrongUsage, match="takes a class, not an instance; pass Register"):
        linearizable(Register())
    with pytest.raises(WrongUsage, match=r"Register has no method reed, which x calls \(did you mean read"):
        played([("call", "x", "reed")])
    with pytest.raises(WrongUsage, match="takes a client and a method name"):
        played([("call", "write", 1)])
    with pytest.raises(WrongUsage, match="no process matches the annotation of history"):
        search(lambda: System(idle=Process()), always=linearizable(Register))


class Stack:
    items = []  # noqa: RUF012  # it is copied

    def push(self, item):
        self.items.append(item)
        return len(self.items)


def pushing(*arguments):
    class Pusher(seatrial.Process):
        history: History
        pushed = 0

        @seatrial.may
        def push(self):
            seatrial.require(self.pushed < 2)
            self.pushed += 1
            self.history.call(self, "push", *arguments)
            self.history.returns(self, self.pushed)

    return lambda: seatrial.System(history=History(), pusher=Pusher())


def test_a_list_in_the_class_body_is_copied():
    assert "holds" == search(pushing("a"), always=linearizable(Stack)).verdict
    assert [] == Stack.items


def test_wrong_arguments_are_a_usage_error():
    with pytest.raises(seatrial.WrongUsage, match=r"Stack\.push cannot take the arguments of push\(\)"):
        search(pushing(), always=linearizable(Stack))
    with pytest.raises(seatrial.WrongUsage, match="linearizable needs a specification"):
        search(pushing("a"), always=linearizable)
