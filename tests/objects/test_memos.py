"""A memo of steps or of step properties saves calls, and hides nothing that the reference engine finds."""

# ruff: noqa: RUF012  # a list as a default is safe in a process

import pytest
from outcomes import counts, search, steps

from seatrial import Process, Shared, System, choose, initially, may, remote, require
from seatrial.checker.search.compiled import footprints
from seatrial.checker.search.engines import COMPILED
from seatrial.core.errors import WrongUsage
from seatrial.objects.guard.runner import ProvenRunner

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]


@pytest.fixture
def calls(monkeypatch):
    """The names of the functions that the fast path has called."""
    names = []
    run = ProvenRunner.run

    def record(runner, call, *args):
        names.append(call[0].__name__)
        return run(runner, call, *args)

    monkeypatch.setattr(ProvenRunner, "run", record)
    return names


class Tape(Shared):
    cells = [0, 0, 0, 0]
    head = 0


class Machine(Process):
    tape: Tape

    @may
    def move(self):
        self.tape.head = (self.tape.head + 1) % len(self.tape.cells)

    @may
    def flip(self):
        self.tape.cells[self.tape.head] ^= 1


def test_a_step_depends_only_on_the_item_that_the_state_selects(calls):
    assert (64, 128) == counts(search(lambda: System(tape=Tape(), machine=Machine())))
    assert calls.count("flip") == 4 * 2


def test_a_step_depends_on_the_length_and_the_type_of_a_field():
    class Reader(Process):
        data = [0]
        last = 0

        @may
        def replace(self):
            self.data = choose([[0, 1], {-1: 2}, (0, 3), "04", [False]])

        @may
        def read(self):
            self.last = self.data[-1]

    assert counts(search(lambda: System(reader=Reader())))[0] == 1 + 5 * 6


def test_a_write_that_once_changed_nothing_is_not_memoized_as_idle():
    class Eraser(Process):
        cells = [0]
        flag = 0

        @may
        def erase_item(self):
            self.cells[0] = 0

        @may
        def erase_field(self):
            self.flag = 0

        @may
        def write(self):
            self.cells[0] = self.flag = 1

    assert (4, 7) == counts(search(lambda: System(eraser=Eraser())))


class Walker(Process):
    laps = 0

    @may
    def walk(self):
        while True:
            yield "a"
            yield "b"
            yield "c"
            yield "d"
            self.laps = 1


def walkers():
    return System(x=Walker(), y=Walker())


def label_before(before: System, after: System):
    return before.x.at != "c"


def labels_after(before: System, after: System):
    return after.y.at not in ("c", "d")


def two_tests(before: System, after: System):
    return after.y.at in {"a", "b"} or after.y.at == "c"


def label_then_value(before: System, after: System):
    return after.x.at == "a" or after.x.at.upper() != "D"


def order_of_labels(before: System, after: System):
    return before.y.at <= "b" or after.y.at > "b"


def substring(before: System, after: System):
    return after.x.at in "abc"


def late_field(before: System, after: System):
    return after.y.at != "b" or before.x.laps == after.x.laps


@pytest.mark.quick
@pytest.mark.parametrize("patterns", [1, footprints.MAX_PATTERNS])
@pytest.mark.parametrize(
    "claim", [label_before, labels_after, two_tests, label_then_value, order_of_labels, substring, late_field]
)
def test_a_step_property_is_violated_after_similar_steps_satisfied_it(claim, patterns, monkeypatch):
    monkeypatch.setattr(footprints, "MAX_PATTERNS", patterns)
    assert len(steps(search(walkers, each_step=claim))) > 1


def test_a_step_property_runs_once_for_each_result_of_its_comparisons(calls):
    def claim(before: System, after: System):
        return (before.x.at == "b") + (after.x.at == "b") <= 2

    assert steps(search(walkers, each_step=claim)) is None
    assert calls.count("claim") == 4


def test_a_misspelled_label_is_refused():
    def claim(before: System, after: System):
        return after.x.at != "e"

    with pytest.raises(WrongUsage, match="ever at 'e'"):
        search(walkers, each_step=claim, engines=[COMPILED])


def test_a_step_that_a_property_skips_hides_no_other():
    class Echo(Process):
        count = 0

        @initially
        def start(self):
            remote(self).relay()

        def relay(self):
            remote(self).finish()

        def finish(self):
            self.count = 1

    def claim(before: System, after: System):
        return after.echo.count == 0

    assert len(steps(search(lambda: System(echo=Echo(), ordered=True), each_step=claim))) == 2


def test_initial_states_that_start_a_process_alike_stay_distinct():
    class Die(Process):
        face = 0

        @initially
        def roll(self):
            self.face = choose(range(3))

        @may
        def turn(self):
            require(self.face == 2)
            self.face = 0

    assert (27, 27) == counts(search(lambda: System(dice=[Die(), Die(), Die()])))
