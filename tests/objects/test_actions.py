"""Actions through subclasses, decorators and annotations; their fairness; deadlocks; symmetry."""

from enum import Enum
from functools import partialmethod, wraps
from typing import Annotated, Literal, Optional, Self

import pytest

from seatrial import Process, Shared, System, may, require, scenario, timeout, will
from seatrial.checker.check import check
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import WrongUsage

pytestmark = pytest.mark.slow


def model(options=None, **classes):
    """Return a scenario with one process for each class, or a list of them for a list."""

    @scenario
    def example():
        processes = {
            name: [c() for c in cls] if isinstance(cls, list) else cls() for name, cls in classes.items()
        }
        return System(**processes, **(options or {}))

    return example


def check_on_both_engines(example, *args, **options):
    """Assert that both engines agree, and return the report."""
    first, second = (
        check(example, *args, engine=engine, **options) for engine in (Engine(), Engine(REFERENCE))
    )
    assert (first.verdict, first.result.states) == (second.verdict, second.result.states)
    assert first.result.violation == second.result.violation
    return first


def eventually_done(**classes):
    """Return a scenario with the liveness property that process `p` finishes."""
    example = model(**classes)

    @example.eventually
    def finishes(p):
        return p.done

    return example


class Worker(Process):
    done = False

    @will
    def finish(self):
        self.done = True


class Listener(Worker):
    """It sends a message, so that the faults of links can occur."""

    @will
    def tell(self, other: "Listener"):
        require(not self.done)
        self.done = True
        other.hear()

    def hear(self):
        pass


class Lazy(Worker):
    finish = may(Worker.finish)


class Retired(Worker):
    finish = None


@pytest.mark.parametrize(
    ("classes", "verdict"),
    [
        ({"p": Lazy, "q": Worker}, "violated"),
        ({"q": Worker, "p": Lazy}, "violated"),
        ({"p": Worker, "q": Lazy}, "holds"),
        ({"q": Lazy, "p": Worker}, "holds"),
        ({"p": Retired, "q": Worker}, "violated"),
    ],
)
def test_fairness_is_per_class(classes, verdict):
    """A subclass changes only its own fairness, and the action keeps its name."""
    report = check_on_both_engines(eventually_done(**classes))
    assert (verdict, ["finish"]) == (report.verdict, list(report.result.taken))


lone_worker = eventually_done(p=Worker)


def test_a_mutant_can_drop_fairness():
    """Fairness comes from the mutated system."""
    assert 13 == check_on_both_engines(lone_worker, mutant=Lazy).exit_code


@pytest.mark.parametrize(
    ("first", "second", "verdict"), [(may, timeout, "violated"), (timeout, may, "holds")]
)
def test_timeouts_in_classes_of_the_same_name(first, second, verdict):
    """Only the class that has the timeout waits for messages."""

    def node(decorator):
        class Node(Process):
            state = "new"

            @may
            def ask(self, other: Process):
                require(self.state == "new")
                self.state = "waiting"
                other.ping(self)

            def ping(self, sender):
                sender.pong()

            def pong(self):
                self.state = "answered"

            @decorator
            def expire(self):
                self.state = "early" if self.state in {"waiting", "early"} else "late"

        return Node

    example = model(p=node(first), q=node(second))

    @example.always
    def waits(p):
        return p.state != "early"

    assert verdict == check_on_both_engines(example).verdict


def opaque(function):
    def inner(*args, **kwargs):
        return function(*args, **kwargs)

    return inner


def transparent(function):
    return wraps(function)(opaque(function))


def positional(function):
    return lambda self, *args: function(self, *args)  # noqa: PLW0108  # the wrapper under test


@pytest.mark.parametrize("decorator", [opaque, transparent, positional])
@pytest.mark.parametrize("order", [1, -1])
def test_decorated_actions(decorator, order):
    """`@may` and the parameters are found whether the wrapper is inside or outside."""
    outer, inner = [may, decorator][::order]

    class Cell(Process):
        value = 0

        @outer
        @inner
        def put(self, value: Literal[1, 2]):
            self.value = value

    report = check_on_both_engines(model(p=Cell))
    assert ("holds", 3) == (report.verdict, report.result.states)


class Disk(Process):
    value = "empty"

    @may
    def write(self, value: Literal[1, 2], *, torn: bool = False, scale: int = 1):
        self.value = (value * scale, torn)


class Forwarding(Disk):
    def write(self, *args, **kwargs):
        super().write(*args, **kwargs)


class Unannotated(Disk):
    def write(self, value):
        super().write(value)


class Wider(Disk):
    def write(self, number: Literal[1, 2, 3]):
        super().write(number)


class Partial(Disk):
    write = partialmethod(Disk.write, 1, torn=True)


@pytest.mark.parametrize(
    ("cls", "values"), [(Disk, 4), (Forwarding, 4), (Unannotated, 2), (Wider, 3), (Partial, 1)]
)
def test_signatures(cls, values):
    """The parameters are those of the method that is called."""
    report = check_on_both_engines(model(p=cls))
    assert ("holds", 1 + values) == (report.verdict, report.result.states)


@pytest.mark.parametrize(
    ("hint", "values"),
    [
        (bool | None, 3),
        (Literal[1, True] | Optional["bool"], 4),
        (Annotated[bool, "flag"], 2),
        (Optional["Worker"], 2),
        ("Colour", 3),
        ("Worker | Self", 2),
        (Self, 1),
        ("Cell", 0),
    ],
    ids=str,
)
def test_parameter_types(hint, values):
    """Every value of the type is chosen once. An action without any choice gets a remark."""

    class Colour(Enum):
        RED, GREEN, BLUE = range(3)

    class Cell(Process):
        value = "empty"

        @may
        def put(self, value: hint):
            require(isinstance(self.value, str))
            self.value = [value]

    report = check_on_both_engines(model(p=Cell, q=Retired))
    assert ("holds" if values else "vacuous", values) == (report.verdict, report.result.transitions)
    assert bool(values) != bool(report.as_json()["remarks"])


@pytest.mark.parametrize("hint", [int, "Missing", bool | str])
def test_unsupported_parameter_types(hint):
    """The error names the action, the parameter and the line."""

    class Cell(Process):
        @may
        def put(self, value: hint):
            pass

    with pytest.raises(WrongUsage, match=r"Cell.put has a parameter value .*test_actions.py, line \d+"):
        check(model(p=Cell))


class Memory(Shared):
    bit = False


class Flipper(Process):
    memory: Memory

    @will
    def flip(self):
        self.memory.bit = not self.memory.bit


@pytest.mark.parametrize(("may_idle", "code"), [(True, 13), (False, 0)])
def test_no_op_choice_satisfies_fairness(may_idle, code):
    """Being enabled in one state of the loop is enough. A disabled choice does not count."""

    class Trier(Process):
        memory: Memory
        done = False

        @will
        def attempt(self, *, succeeds: bool):
            require(succeeds or (may_idle and self.memory.bit))
            self.done |= succeeds

    assert code == check_on_both_engines(eventually_done(p=Trier, memory=Memory, flipper=Flipper)).exit_code


@pytest.mark.parametrize(("decorator", "code"), [(will, 0), (timeout, 0), (may, 13)])
def test_fairness_of_an_inherited_thread(decorator, code):
    """The subclass's decorator applies to every step of the thread."""

    class Thread(Worker):
        def finish(self):
            yield
            yield
            self.done = True

    class Redecorated(Thread):
        finish = decorator(Thread.finish)

    assert (
        code
        == check_on_both_engines(
            eventually_done(p=Redecorated, q=Thread, memory=Memory, flipper=Flipper)
        ).exit_code
    )


FAULTS = ("crashes", "stops", "losses", "duplicates", "cuts", "partitions")


class Caller(Process):
    called = False

    @will
    def call(self, other: "Caller"):
        require(not self.called)
        self.called = True
        other.answer()

    def answer(self):
        require(not self.called)


@scenario
def callers(fault=0):
    return System(callers=[Caller(), Caller()], **{FAULTS[fault]: 1})


@pytest.mark.parametrize("fault", FAULTS)
def test_faults_are_not_progress(fault):
    """The deadlock is as short as without faults, and replays."""
    report = check_on_both_engines(callers, {"fault": FAULTS.index(fault)}, limits=Limits(deadlock=True))
    assert ("deadlock", 2) == (report.verdict, replay(report.trace).seen_after)


class Counter(Process):
    count = 0

    @will
    def add(self):
        self.count += 1


def test_a_limit_is_not_a_deadlock():
    """A step beyond a limit is enabled."""
    example = model({"limits": {"p.count": 1}, "crashes": 1}, p=Counter)
    assert "holds" == check_on_both_engines(example, limits=Limits(deadlock=True)).verdict


@pytest.mark.parametrize("fault", ["crashes", "cuts", "partitions"])
@pytest.mark.parametrize(("cls", "code"), [(Worker, 0), (Lazy, 13)])
def test_exhausted_fault_budget_does_not_affect_liveness(fault, cls, code):
    """A fault that exceeds its budget is not a fairness obligation."""
    assert (
        code == check_on_both_engines(eventually_done(options={fault: 1}, p=cls, q=[Listener] * 2)).exit_code
    )


@pytest.mark.parametrize(("limits", "verdict"), [({}, "holds"), ({"p.done": 0}, "undetermined")])
def test_a_delivery_beyond_a_limit(limits, verdict):
    """The delivery remains a fairness obligation, and the report names the limit."""

    class Receiver(Process):
        done = False

        def answer(self):
            self.done = True

    class Sender(Caller):
        def call(self, other: Receiver):
            super().call(other)

    report = check_on_both_engines(eventually_done(options={"limits": limits}, p=Receiver, q=Sender))
    assert (verdict, tuple(limits)) == (report.verdict, report.result.bounds_reached)


class FirstPeer(Process):
    peers: list["FirstPeer"]
    choice = None

    @may
    def pick(self):
        self.choice = self.peers[0]


class Highest(FirstPeer):
    def pick(self):
        self.choice = all(peer < self for peer in self.peers)


def model_with_asymmetric_property():
    example = model(nodes=[Worker] * 3, memory=Memory)

    @example.always
    def last_is_not_first(node2, node3):
        return node2.done or not node3.done

    return example


@pytest.mark.parametrize(
    "example",
    [
        model(nodes=[Worker, Retired]),
        model(nodes=[FirstPeer] * 3),
        model(nodes=[Highest] * 4),
        model({"limits": {"node1.count": 1, "node2.count": 2}}, nodes=[Counter] * 2),
        model_with_asymmetric_property(),
    ],
)
def test_symmetry_is_rejected_for_asymmetric_models(example):
    """Classes, positions, order, limits and properties can all distinguish processes."""
    with pytest.raises(WrongUsage, match=r"invalid --symmetry|--symmetry does not apply"):
        check(example, engine=Engine(symmetric=True))


def test_symmetry_preserves_state_count_and_failures():
    """A failure names its process, which is not an asymmetry."""

    class Failing(Counter):
        def add(self):
            raise ValueError

    symmetric = Engine(symmetric=True)
    result = check(model(nodes=[Worker] * 3), engine=symmetric).result
    assert (4, 8) == (result.states, result.unreduced_states)
    assert ("no-failure",) == check(model(nodes=[Failing] * 3), engine=symmetric).result.violated
