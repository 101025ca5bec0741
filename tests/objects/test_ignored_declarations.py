"""Constructor arguments, processes and faults are not ignored, and correct models are left alone.

test_declarations.py tries each decorator and annotation in each place.
"""

import copy
import warnings
from dataclasses import dataclass, make_dataclass, replace
from itertools import permutations

import pytest
from console import run_in_process
from hypothesis import settings
from searches import simulate
from source_models import load  # noqa: F401  # a fixture

from seatrial import (
    CheckFailed,
    Cluster,
    Durable,
    Fuzz,
    ModelWarning,
    Process,
    Shared,
    System,
    WrongUsage,
    check,
    may,
    replay,
    require,
    scenario,
)
from seatrial.checker.fuzzing.plan import Plan

pytestmark = pytest.mark.slow

# ruff: noqa: F811, FBT002, FBT003  # the fixture; positional arguments are the subject


@pytest.fixture(autouse=True)
def no_warning():
    """Fail on any warning that a test does not expect. An ``error`` filter lets these warnings pass."""
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always", ModelWarning)
        yield
    assert not [str(warning.message) for warning in caught]


class Store(Shared):
    count = 0


class Lock(Shared):
    free = True


class Writer(Process):
    store: Store
    atomic: bool = False
    done = False

    @may
    def write(self):
        require(not self.done)
        self.store.count += 1
        self.done = True


def model_of(make, limit=9):
    model = scenario(make)
    model.always(lambda store: store.count < limit)
    return model


# Positional arguments

FIELDS = {
    "store": (Store, Store),
    "lock": (Lock, Lock),
    "writers": (list[Writer], lambda: [Writer()]),
    "nobody": (list[Store], list),
    "atomic": (bool, lambda: True),
    "size": (int, lambda: 7),
}


ORDERS = [names for names in permutations(FIELDS, 3) if not {"writers", "nobody"} <= {*names}]


@pytest.mark.parametrize("names", ORDERS, ids="-".join)
def test_positional_arguments_bind_as_in_a_dataclass(names):
    hints = {name: FIELDS[name][0] for name in names}
    defaults = {name: hint() for name, hint in hints.items() if hint in {bool, int}}
    process = type("Sample", (Process,), {"__annotations__": hints, **defaults})
    plain = make_dataclass("Sample", hints.items())
    values = [FIELDS[name][1]() for name in names]
    assert vars(plain(*values)) == vars(process(*values))


def test_a_plain_value_skips_the_fields_that_system_fills_in():
    store = Store()
    assert vars(Writer(True, store=store)) == {"store": store, "atomic": True, "done": False}
    check(model_of(lambda: System(store=Store(), writer=Writer(True))))


def test_a_process_does_not_go_to_a_variable():
    class Reader(Process):
        store: Store
        seen = None

        @may
        def read(self):
            self.seen = self.store.count

    store = Store()
    assert vars(Reader(store)) == {"store": store, "seen": None}


def test_a_process_of_another_class_keeps_its_parameter():
    class Follower(Process):
        store: Store
        leader = None

    leader = Writer()
    assert Follower(leader).leader is leader


def test_an_argument_that_suits_two_fields_keeps_its_released_meaning():
    class Mirror(Process):
        primary: Store
        backup: Store | None = None

    first, second = Store(), Store()
    assert vars(Mirror(first, second)) == {"primary": first, "backup": second}
    assert vars(Mirror(second, primary=first)) == {"primary": first, "backup": second}
    with pytest.warns(ModelWarning, match=r"suits two fields.*by keyword \(test_\w+.py, line \d+\)"):
        assert Mirror(first).backup is first


# Processes that are not in the system


@pytest.mark.parametrize("create", [lambda store: Writer(store=store), lambda _: Writer()])
def test_a_wired_process_that_is_not_in_the_system_is_refused(create):
    def make():
        store = Store()
        create(store)
        return System(store=store, writer=Writer())

    with pytest.raises(WrongUsage, match=r"of Writer is created, but it is not in the System.*line \d+"):
        check(model_of(make))


def test_a_forgotten_list_of_processes_is_refused():
    def make():
        _ = [Writer() for _ in range(2)]
        return System(store=Store(), writer=Writer())

    with pytest.raises(WrongUsage, match="of Writer is created"):
        check(model_of(make))


def forgotten(count=2):
    store = Store()
    _late = Writer(store)
    return System(store=store, writers=[Writer() for _ in range(count)])


def forgotten_list(crashes=1):
    _late = [Writer() for _ in range(2)]
    return System(store=Store(), writer=Writer(), crashes=crashes)


def forgotten_after_wiring(atomic=True):
    store, late = Store(), Writer()
    late.store = store
    return System(store=store, writer=Writer(atomic=True) if atomic else Writer())


def forgotten_in_helper(count=2):
    return forgotten(count)


@pytest.mark.parametrize("make", [forgotten, forgotten_list, forgotten_after_wiring, forgotten_in_helper])
def test_no_parameter_excuses_a_process_in_an_unused_variable(make):
    with pytest.raises(WrongUsage, match="of Writer is created"):
        check(model_of(make))


def switched(spare=False):
    writers = [Writer(), Writer()]
    return System(store=Store(), writers=writers if spare else writers[:1])


def sliced(count=1):
    return System(store=Store(), writers=[Writer(), Writer(), Writer()][:count])


def exchanged(atomic=True):
    plain, careful = Writer(), Writer(atomic=True)
    return System(store=Store(), writer=[plain, careful][atomic])


def repeated(spares=0):
    spare = Writer()
    return System(store=Store(), writers=[Writer()] + [spare] * spares)


def looked_up(kind=1):
    writers = {kind: Writer() for kind, _ in enumerate("ab")}
    return System(store=Store(), writer=writers.get(kind))


def sliced_by_constant():
    return System(store=Store(), writers=[Writer(), Writer()][:1])


def overwritten():
    writers = [Writer(), Writer()]
    writers[0] = Writer(atomic=True)
    return System(store=Store(), writers=writers)


def replaced():
    store = Store()
    return System(store=store, writer=replace(Writer(store), atomic=True))


def copied():
    template = Writer()
    return System(store=Store(), writers=[copy.copy(template), copy.deepcopy(template)])


@pytest.mark.parametrize(
    "make", [switched, sliced, exchanged, repeated, looked_up, sliced_by_constant, overwritten]
)
def test_a_scenario_may_select_among_its_processes(make):
    check(model_of(make))


@pytest.mark.parametrize("make", [copied, replaced])
def test_a_template_need_not_be_in_the_system(make):
    check(model_of(make))


def test_a_spare_process_is_no_mistake():
    has_spare = False

    def by_flag():
        spare = Writer()
        return System(store=Store(), writers=[Writer(), spare] if has_spare else [Writer()])

    def without_actions():
        Lock()
        return System(store=Store(), writer=Writer())

    for make in (by_flag, without_actions):
        check(model_of(make))


# Faults


class Clock(Shared):
    @may
    def tick(self):
        self.count = 1

    count = 0


class Fragile(Process):
    crashes: int = 0

    @may
    def fail(self):
        self.crashes = max(self.crashes - 1, 0)


IDLE_FAULTS = {
    "crashes, no process": lambda crashes=1: System(store=Clock(), crashes=crashes),
    "stops, no process": lambda stops=1: System(store=Clock(), stops=stops),
    "losses, no message": lambda losses=1: System(store=Store(), writer=Writer(), losses=losses),
    "duplicates, no message": lambda duplicates=1: System(store=Clock(), duplicates=duplicates),
    "cuts, no link": lambda cuts=1: System(store=Store(), writer=Writer(), cuts=cuts),
    "partitions, no link": lambda partitions=1: System(store=Store(), writer=Writer(), partitions=partitions),
}


@pytest.mark.parametrize("case", IDLE_FAULTS)
def test_a_fault_that_cannot_occur_is_refused(case):
    fault = case.partition(",")[0]
    with pytest.raises(WrongUsage, match=rf"{fault} cannot occur without .*; .*line \d+"):
        check(model_of(IDLE_FAULTS[case]))
    check(model_of(IDLE_FAULTS[case]), **{fault: 0})


UNREAD = {
    "crashes": lambda crashes=1: System(store=Store(), writer=Writer()),
    "stops": lambda stops=2: System(store=Store(), writer=Writer(), stops=1),
    "losses": lambda losses=1: System(store=Store(), writer=Writer()),
    "duplicates": lambda duplicates=1: System(store=Store(), writer=Writer()),
    "cuts": lambda cuts=True: System(store=Store(), writer=Writer()),
    "partitions": lambda partitions=4: System(store=Store(), writer=Writer()),
}


@pytest.mark.parametrize("fault", UNREAD)
def test_an_unread_parameter_is_refused_unless_it_is_zero(fault):
    model = model_of(UNREAD[fault])
    for run in (check, Cluster):
        with pytest.raises(WrongUsage, match=rf"without System\({fault}={fault}\).*rename {fault}"):
            run(model)
        run(model, **{fault: 0})


def test_random_runs_refuse_an_unread_parameter():
    model = model_of(UNREAD["crashes"])
    with pytest.raises(WrongUsage, match="crashes=crashes"):
        simulate(model.as_scenario(), {}, Plan(runs=2, steps=5))
    with pytest.raises(WrongUsage, match="crashes=crashes"):
        type("Test", (Fuzz,), {"scenario": model})().test_keeps_its_properties()


def test_a_field_of_the_same_name_does_not_stand_for_the_parameter():
    model = model_of(lambda crashes=1: System(store=Store(), node=Fragile(1)))
    model.always(lambda node: node.crashes <= 1)
    with pytest.raises(WrongUsage, match="crashes=crashes"):
        check(model)


OWN_MEANINGS = {
    "crashes": lambda crashes=1: System(store=Store(), node=Fragile(crashes)),
    "partitions": lambda partitions=2: System(store=Store(), writers=[Writer() for _ in range(partitions)]),
    "losses": lambda losses=1: System(store=Store(), nodes=[Fragile(losses) for _ in "ab"]),
    "cuts": lambda cuts=1, size=1: System(store=Store(), writers=[Writer() for _ in range(size)], cuts=cuts),
}


@pytest.mark.parametrize("fault", OWN_MEANINGS)
def test_a_parameter_may_have_its_own_meaning_or_need_a_larger_size(fault):
    Cluster(model_of(OWN_MEANINGS[fault]))
    report = check(model_of(OWN_MEANINGS[fault]))
    assert fault not in " ".join(report.as_json()["answer"]["checked"])


def test_a_report_claims_a_fault_that_can_occur():
    model = model_of(lambda crashes=1: System(store=Store(), writer=Writer(), crashes=crashes))
    assert "Every state  crashes 1" in str(check(model))


def test_only_a_fault_that_can_occur_is_suggested():
    def make(crashes=0, losses=0):
        return System(store=Store(), writer=Writer(), crashes=crashes, losses=losses)

    case = check(model_of(make)).case
    assert [parameter.name for parameter in case.parameters_at_zero()] == ["crashes"]


def test_the_scenario_function_gets_only_the_given_parameters():
    seen = set()

    def make(crashes=1, count=1):
        seen.add((crashes, count))
        return System(store=Store(), writers=[Writer(), Writer()][:count])

    str(check(model_of(make), deepen=False))
    assert seen == {(1, 1)}


def test_durable_and_restart_need_no_crashes():
    class Careful(Writer):
        done: Durable[bool] = False

        def restart(self):
            pass

    check(model_of(lambda crashes=0: System(store=Store(), writer=Careful(), crashes=crashes)))


# Mutants, and models that share a module


class Extra:
    @may
    def overwrite(self):
        self.store.count = 9


class Overwriting(Writer):
    @may
    def overwrite(self):
        self.store.count = 9


class MixedIn(Extra, Writer):
    pass


@pytest.mark.parametrize("mutant", [Overwriting, MixedIn])
def test_a_mutant_may_only_add_an_action(mutant):
    model = model_of(lambda: System(store=Store(), writer=Writer()))
    with pytest.raises(CheckFailed, match="writer overwrites") as failure:
        check(model, mutant=mutant)
    assert replay(failure.value.trace).finding


SEVERAL = """
from seatrial import *

class First(Process):
    count = 0
    @may
    def step(self):
        self.count = 1

class Lease:
    @may
    def expire(self):
        pass

class Holder(First):
    lease = Lease()

class Slipped(Process):
    count = 0
    @may
    def step(self):
        self.count = 1
@may
def slipped(self):
    pass

class Last(Process):
    count = 0
    @may
    def step(self):
        self.count = 1

def model_of(cls, limit=2):
    model = scenario(lambda crashes=1: System(node=cls()))
    model.always(lambda node: node.count < limit)
    return model

holder, first = model_of(Holder), model_of(First)
"""


def test_only_the_faulty_models_of_a_module_are_refused(load):
    module = load(SEVERAL)
    for cls, name in ((module.Holder, "expire"), (module.Slipped, "slipped")):
        with pytest.raises(WrongUsage, match=f"@may has no effect on {name}"):
            check(module.model_of(cls), crashes=0)
    for cls in (module.First, module.Last):
        check(module.model_of(cls), crashes=0)


def test_a_test_may_replace_an_action(monkeypatch):
    def finish(self):
        self.done = True

    model = model_of(lambda: System(store=Store(), writer=Writer()))
    with monkeypatch.context() as patch:
        patch.setattr(Writer, "write", may(finish))
        check(model)
    check(model)


def test_a_corrected_notebook_cell_is_accepted():
    cell = """
class Node(Writer):
    @may
    def first(self): self.done = True
    @may
    def {}(self): require(False)
"""
    namespace = {"Writer": Writer, "may": may, "require": require, "__name__": "notebook"}
    model = model_of(lambda: System(store=Store(), node=namespace["Node"]()))
    model.never = ["second"]
    exec(cell.format("first"), namespace)  # noqa: S102  # as a notebook does
    with pytest.raises(WrongUsage, match="no effect on first"):
        check(model)
    exec(cell.format("second"), namespace)  # noqa: S102  # as above
    check(model)


def test_a_counterexample_stands_although_an_action_is_ignored(load):
    module = load(SEVERAL)
    with pytest.warns(ModelWarning, match="no effect on expire"), pytest.raises(CheckFailed) as failure:
        check(module.model_of(module.Holder, limit=1), crashes=0)
    assert replay(failure.value.trace).finding


def test_a_liveness_counterexample_does_not_stand(load):
    module = load(SEVERAL)
    module.holder.eventually(lambda node: node.count == 2)
    with pytest.raises(WrongUsage, match="no effect on expire"):
        check(module.holder, crashes=0)


def test_an_unused_class_may_have_an_action():
    @dataclass
    class Unused:
        @may
        def step(self):
            pass

    class Node(Writer):
        pass

    check(model_of(lambda: System(store=Store(), node=Node())))


def test_fuzz_refuses_a_pass(load):
    members = {"scenario": load(SEVERAL).holder, "settings": settings(max_examples=2, database=None)}
    with pytest.raises(WrongUsage, match="no effect on expire"):
        type("TestHolder", (Fuzz,), members)().test_keeps_its_properties()


@pytest.mark.parametrize("command", [["check"], ["simulate", "--runs", "2"]], ids=["check", "simulate"])
def test_the_command_line(load, capsys, command):
    name = load(SEVERAL).__name__
    result = run_in_process(capsys, *command, f"{name}:holder")
    (error,) = result.err.splitlines()
    assert result.code == 2
    assert "@may has no effect on expire" in error
    output = run_in_process(capsys, *command, f"{name}:first", "--crashes", "2")
    assert output.code == 2
    assert "the fault crashes cannot occur" in output.err
