"""`choose` in each kind of step: its options, its fairness, its traces and its misuse."""

from itertools import count

import pytest
from outcomes import counts, search, steps, text_of

from seatrial import (
    Process,
    Shared,
    System,
    UnorderedDict,
    WrongUsage,
    choose,
    may,
    require,
    timeout,
    will,
)

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]


def once(compute, mark=may):
    """Return a function that builds a process that stores the result of `compute` once."""

    class Picker(Process):
        value = "unset"

        @mark
        def pick(self):
            require(self.value == "unset")
            self.value = compute()

    return lambda: System(picker=Picker())


@pytest.mark.parametrize(
    ("compute", "outcomes"),
    [
        (lambda: choose(range(3)), 3),
        (lambda: choose("aab"), 2),
        (lambda: choose([1, True, 1.0, "1", None]), 5),
        (lambda: choose([(1,), (True,)]), 2),
        (lambda: choose({"x", "y", "z"}), 3),
        (lambda: choose({"x": 1, "y": 2}.items()), 2),
        (lambda: choose(UnorderedDict(x=1, y=2)), 2),
        (lambda: choose(n * n for n in range(-2, 3)), 3),
        (lambda: choose([[], [0], {0: []}]), 3),
        (lambda: choose([int, str, len]), 3),
        (lambda: (choose("ab"), choose("ab")), 4),
        (lambda: [choose("ab") for _ in range(choose(range(3)))], 1 + 2 + 4),
        (lambda: choose(choose([[1, 2], [3], []])), 3),
        (lambda: choose(choose("ab") + tail for tail in "x"), 2),
        (lambda: choose([]), 0),
    ],
)
def test_each_distinct_option_is_a_transition(compute, outcomes):
    assert (1 + outcomes, outcomes) == counts(search(once(compute)))


def test_a_step_without_options_never_occurs():
    assert "vacuous" == search(once(lambda: choose(()))).verdict


def test_the_trace_shows_the_choices():
    report = search(
        once(lambda: (choose("ab"), choose([1, 2]))), always=lambda picker: picker.value != ("b", 1)
    )
    assert ["picker picks, choosing b, then 1"] == steps(report)
    assert "1. picker picks, choosing b, then 1" in text_of(report)


def test_an_exception_after_one_choice_is_a_violation():
    report = search(once(lambda: 1 // choose([1, 0])))
    assert ("no-failure", ["picker picks, choosing 0"]) == (report.trace.property, steps(report))


def test_catching_everything_loses_no_option():
    def compute():
        try:
            return choose("ab")
        except BaseException:  # noqa: BLE001  # the point of the test
            return choose("xyz")

    report = search(once(compute), always=lambda picker: picker.value in {"unset", "a", "b"})
    assert ("holds", (3, 2)) == (report.verdict, counts(report))


def test_equal_mutable_options_are_the_objects_themselves():
    class Filler(Process):
        def __init__(self):
            self.boxes = [[], []]

        @may
        def fill(self):
            box = choose(self.boxes)
            require(not box)
            box.append(1)

    assert (4, 4) == counts(search(lambda: System(filler=Filler())))
    report = search(lambda: System(filler=Filler()), always=lambda filler: filler.boxes != [[], [1]])
    assert "(copy 2)" in text_of(report)


class Log(Shared):
    entries = ()

    def add(self, *options):
        self.entries += (choose(options),)


class Everywhere(Process):
    log: Log
    peers: list["Everywhere"]

    def __init__(self, *, is_active):
        self.is_active = is_active

    @may
    def run(self):
        require(self.is_active)
        kept = choose("ab")
        yield
        self.log.add(kept, "c")
        choose(self.peers).handle()

    def handle(self):
        self.log.add("d", "e")

    def restart(self):
        self.log.add("f", "g")


def test_threads_handlers_restarts_and_shared_objects_choose():
    def build():
        return System(
            first=Everywhere(is_active=True),
            others=[Everywhere(is_active=False), Everywhere(is_active=False)],
            log=Log(),
            crashes={"other1": 1},
        )

    assert [
        "first continues: require(self.is_active), choosing b",
        "first continues: self.log.add(kept, 'c'), choosing b, then other1",
        "other1 gets handle() from first, choosing e",
        "other1 crashes and restarts, choosing g",
    ] == steps(search(build, always=lambda log: log.entries != ("b", "e", "g")))


@pytest.mark.parametrize(("options", "verdict"), [([1, 2], "holds"), ([1, "unset"], "violated")])
@pytest.mark.parametrize("mark", [will, will(strong=True), timeout])
def test_an_option_without_effect_satisfies_fairness(mark, options, verdict):
    report = search(once(lambda: choose(options), mark), eventually=lambda picker: picker.value != "unset")
    assert verdict == report.verdict


def test_fairness_does_not_demand_each_option():
    class Spinner(Process):
        side, has_won = 0, False

        @will(strong=True)
        def spin(self):
            self.side, self.has_won = 1 - self.side, choose([False, True])

    report = search(lambda: System(spinner=Spinner()), eventually=lambda spinner: spinner.has_won)
    assert ["spinner spins, choosing no"] * 2 == steps(report)


@pytest.mark.parametrize("mark", [may, will])
def test_an_option_without_effect_is_not_a_step(mark):
    """The only option that changes something exceeds the limit, so the action never occurs."""

    class Counter(Process):
        n = 0

        @mark
        def grow(self):
            self.n += choose([0, 1])

    report = search(lambda: System(counter=Counter(), limits={"counter.n": 0}), always=lambda counter: True)
    assert ("vacuous", (1, 0)) == (report.verdict, counts(report))


def test_a_timeout_waits_for_a_handler_only_if_it_has_an_option():
    class Waiter(Process):
        has_sent = has_timed_out = False

        def __init__(self, options):
            self.options = options

        @may
        def begin(self):
            require(not self.has_sent)
            self.has_sent = True
            self.send(self, None)

        def receive(self, _value, _sender):
            self.has_sent = choose(self.options)

        @timeout
        def give_up(self):
            require(self.has_sent is True)
            self.has_timed_out = True

    def verdict(*options):
        return search(lambda: System(w=Waiter(options)), always=lambda w: not w.has_timed_out).verdict

    assert ("violated", "vacuous") == (verdict(), verdict(1, 2))


def endless_loop():
    while choose([False, True]):
        pass


@pytest.mark.parametrize(
    ("compute", "message"),
    [
        (lambda: choose(count()), "more than 1,000,000 options"),
        (endless_loop, r"calls choose\(\) more than 20 times.*bound its loop"),
        (lambda: choose([(n for n in "ab")]), r"an option of choose\(\)"),
    ],
)
def test_unbounded_or_unsupported_options_are_refused(monkeypatch, compute, message):
    monkeypatch.setattr("seatrial.objects.steps.step.MAX_CHOICES", 20)
    with pytest.raises(WrongUsage, match=message):
        search(once(compute))


def test_choose_outside_a_step_is_refused():
    class Early(Process):
        def __init__(self):
            self.value = choose("ab")

    with pytest.raises(WrongUsage, match="call it in an @initially method"):
        search(lambda: System(early=Early()))
    with pytest.raises(WrongUsage, match=r"in a property use any\(\) or all\(\)"):
        search(once(int), always=lambda picker: picker.value != choose("ab"))


def test_the_order_of_an_unordered_dict_adds_no_states():
    class Tally(Process):
        def __init__(self, votes):
            self.votes = votes

        @may
        def vote(self):
            self.votes[choose({"x", "y", "z"} - set(self.votes))] = True

    assert (8, 12) == counts(search(lambda: System(tally=Tally(UnorderedDict()))))
    assert (1 + 3 + 6 + 6, 15) == counts(search(lambda: System(tally=Tally({}))))
    with pytest.raises(WrongUsage, match="order"):
        search(
            lambda: System(tally=Tally(UnorderedDict())), always=lambda tally: [*tally.votes] != ["y", "x"]
        )


def test_a_choice_can_bring_a_field_within_its_limit():
    class Settler(Process):
        n = 5

        @may
        def settle(self):
            require(self.n == 5)
            self.n = choose([0, 1, 3])

    def build():
        return System(settler=Settler(), limits={"settler.n": 2})

    report = search(build, always=lambda settler: settler.n != 1)
    assert ["settler settles, choosing 1"] == steps(report)
    assert (3, 2) == counts(report)
