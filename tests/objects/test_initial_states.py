"""`initially` methods: several initial states, and messages that are in flight at the start."""

import pytest
from outcomes import counts, search, steps, text_of

from seatrial import (
    InFlight,
    Process,
    Shared,
    System,
    WrongUsage,
    choose,
    initially,
    may,
    require,
    scenario,
    will,
)
from seatrial.checker.check import check
from seatrial.checker.search.verdict import Limits

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]


class Countdown(Process):
    n = 0

    def __init__(self, *options):
        self.options = options

    @initially
    def begin(self):
        self.n = choose(self.options)

    @will
    def tick(self):
        require(self.n > 0)
        self.n -= 1


def countdown(*options, **more):
    return lambda: System(clock=Countdown(*options), **more)


class Greeter(Process):
    peer: "Greeter"
    heard = 0

    @initially
    def greet(self):
        self.peer.hello()

    def hello(self):
        self.heard += 1


def greeters(**options):
    return lambda: System(a=Greeter(), b=Greeter(), **options)


@pytest.mark.parametrize("options", [(2,), (2, 2), (1, 2), (0, 1, 2)])
def test_choosing_an_initial_state_is_not_counted(options):
    assert (3, 2) == counts(search(countdown(*options)))


def test_the_choices_of_processes_multiply():
    assert (9, 12) == counts(search(lambda: System(clocks=[Countdown(0, 1, 2), Countdown(0, 1, 2)])))


def test_an_invariant_sees_each_initial_state_and_no_earlier_one():
    assert "holds" == search(countdown(1, -1), always=lambda clock: clock.n <= 1).verdict
    assert "vacuous" == search(countdown(-1, -2), always=lambda clock: clock.n != 0).verdict
    assert [] == steps(search(countdown(-1), always=lambda clock: clock.n >= 0))
    report = search(countdown(1, -1), always=lambda clock: clock.n >= 0)
    assert ["the system starts: clock chooses -1"] == steps(report)
    assert "clock: not started → " in text_of(report)


def test_step_properties_do_not_see_the_start():
    def of_process(before: Countdown, after: Countdown):
        return after.n == before.n - 1

    def of_system(before: System, after: System):
        return after.clock.n == before.clock.n - 1

    for function in (of_process, of_system):
        assert "holds" == search(countdown(1, 2), each_step=function).verdict


@pytest.mark.parametrize("kind", ["eventually", "always_eventually", "eventually_always"])
def test_liveness_holds_from_each_initial_state(kind):
    goal = {kind: lambda clock: clock.n == 0}
    assert "holds" == search(countdown(1, 2), **goal).verdict
    assert ["the system starts: clock chooses -1"] == steps(search(countdown(1, -1), **goal))


def test_an_initial_state_is_no_deadlock_unless_it_is_stuck():
    report = check(scenario(countdown(1, 2)), limits=Limits(deadlock=True))
    assert ["the system starts: clock chooses 1", "clock ticks"] == steps(report)


def test_an_initial_state_beyond_a_limit_is_reported():
    report = search(countdown(1, 5, limits={"clock.n": 2}), eventually=lambda clock: clock.n == 0)
    assert "undetermined" == report.verdict


def test_a_crash_does_not_repeat_the_method():
    """Fields return to the values that the constructor gave them."""

    def only_falls(before: Countdown, after: Countdown):
        return after.n <= before.n

    assert "holds" == search(countdown(1, 2, crashes=1), each_step=only_falls).verdict


@pytest.mark.parametrize("ordered", [False, True])
def test_messages_are_in_flight_from_the_start(ordered):
    def conserved(messages: list[InFlight], a, b):
        return len(messages) + a.heard + b.heard == 2

    def is_from_b(message: InFlight):
        return message.source == "b"

    report = search(greeters(ordered=ordered), always=conserved)
    assert ("holds", (4, 4)) == (report.verdict, counts(report))
    assert [] == steps(search(greeters(ordered=ordered), always=is_from_b))


def test_methods_run_in_order_with_arguments_and_conditions():
    class Names(Shared):
        taken = ()

    class Node(Process):
        names: Names
        is_loud = False

        @initially
        def claim(self):
            name = choose("xyz")
            require(name not in self.names.taken)
            self.names.taken += (name,)

        @initially
        def tune(self, *, is_loud: bool):
            self.is_loud = is_loud and self.names.taken[-1] == "x"

    # Six pairs of names, four of them with an x whose owner may be loud.
    assert (6 + 4, 0) == counts(search(lambda: System(names=Names(), nodes=[Node(), Node()])))


def test_a_mutant_overrides_the_method():
    class Late(Countdown):
        def begin(self):
            self.n = choose([3, 4])

    assert (5, 4) == counts(check(scenario(countdown(1)), mutant=Late))


class Failing(Countdown):
    def begin(self):
        self.n = 1 // choose(self.options)


class Caller(Process):
    clock: Countdown

    @may
    def call(self):
        self.clock.begin()


@pytest.mark.parametrize(
    ("build", "message"),
    [
        (countdown(), "there is no initial state"),
        (lambda: System(clock=Failing(0)), "cannot compute the initial state.*ZeroDivisionError"),
        (lambda: System(clock=Failing(1, 2, 3, 0)), "cannot compute the initial state.*ZeroDivisionError"),
        (greeters(limits={"messages": 1}), "the 2 messages that @initially methods send exceed a limit"),
        (lambda: System(clock=Countdown(1), caller=Caller()), "begin"),
    ],
)
def test_misuse_is_refused(build, message):
    with pytest.raises(WrongUsage, match=message):
        search(build)


def test_a_thread_cannot_be_initial():
    def begin(_self):
        yield

    with pytest.raises(WrongUsage, match="remove its yield"):
        initially(begin)


@pytest.mark.parametrize("limit", ["link", "sender.n"])
def test_a_sender_cannot_start_beyond_a_limit(limit):
    """The limit would prune every delivery of its messages."""

    class Receiver(Process):
        def put(self):
            pass

    class Sender(Process):
        receiver: Receiver
        n = 2

        @initially
        def begin(self):
            self.receiver.put()
            self.receiver.put()

    with pytest.raises(
        WrongUsage, match=f"sender starts with messages in flight, beyond the limit on {limit}"
    ):
        search(lambda: System(sender=Sender(), receiver=Receiver(), ordered=True, limits={limit: 1}))
