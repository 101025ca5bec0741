"""A mutant is vacuous if none of its rules or methods ever runs, in any stage of a check."""

import functools

import attrs
import pytest
from hypothesis import settings
from tiers import quick_cases

from seatrial import CheckFailed, Fuzz, Process, System, check, may, require, scenario
from seatrial.model.raft.rules import Raft
from seatrial.objects.guard.runner import Runner

pytestmark = pytest.mark.slow


def logged(method):
    @functools.wraps(method)
    def wrapper(self):
        return method(self)

    return wrapper


class Store(Process):
    size = 0
    step = 1

    @may
    def grow(self):
        require(self.size < min(self.limit(), self.room, self.most(), *self.sizes()))
        self.size += self.step
        if self.size == 3:
            self.trim()

    def limit(self):
        return 5

    @property
    def room(self):
        return 5

    @staticmethod
    def most():
        return 5

    def sizes(self):
        yield 5

    def trim(self):
        self.size = 0

    def unused(self):
        return 0


class Walker(Process):
    @may
    def walk(self):
        yield "start"
        yield from self.stride()

    def stride(self):
        yield "left"

    def _limp(self):
        yield "right"


@scenario
def store():
    return System(store=Store(), walker=Walker())


@store.always
def is_small(store):
    return store.size <= 5


class Unused(Store):
    def unused(self):
        return 1


class Late(Store):
    def trim(self):
        self.size = 1


class Mixin:
    def limit(self):
        return 4


def walk(self):
    yield "begin"


def stride(self):
    yield "hop"


UNUSED = {"unused": lambda self: 1}

EFFECTIVE = {
    "method": ((Store,), {"limit": lambda self: 4}),
    "field": ((Store,), {"size": 1}),
    "field and unused method": ((Store,), {"size": 1, **UNUSED}),
    "property": ((Store,), {"room": property(lambda self: 4)}),
    "static method": ((Store,), {"most": staticmethod(lambda: 4)}),
    "class method": ((Store,), {"most": classmethod(lambda cls: 4)}),
    "cached method": ((Store,), {"most": staticmethod(functools.cache(lambda: 4))}),
    "generator": ((Store,), {"sizes": lambda self: (yield 4)}),
    "decorated action": ((Store,), {"grow": logged(Store.grow)}),
    "mixin": ((Mixin, Store), UNUSED),
    "thread": ((Walker,), {"walk": walk, "_limp": stride}),
    "helper of a thread": ((Walker,), {"stride": stride}),
}

IDLE = {
    "method": ((Store,), UNUSED),
    "property": ((Store,), {"unused": property(lambda self: 1)}),
    "static method": ((Store,), {"unused": staticmethod(lambda: 1)}),
    "decorated method": ((Store,), {"unused": logged(lambda self: 1)}),
    "new field": ((Store,), {"spare": 0, **UNUSED}),
    "helper of a thread": ((Walker,), {"_limp": stride}),
}


def mutant_of(bases, members):
    return type("Mutant", bases, {"__module__": __name__, **members})


@pytest.mark.parametrize("case", EFFECTIVE)
def test_a_harmless_mutant_that_runs_passes(case):
    assert "holds" == check(store, mutant=mutant_of(*EFFECTIVE[case]), deepen=False).verdict


@pytest.mark.parametrize("case", quick_cases(IDLE, "method"))
def test_a_mutant_that_never_runs_is_vacuous(case):
    with pytest.raises(
        CheckFailed, match=r"(?s)VACUOUS.*nothing\s+called\s+(unused|_limp).*override something"
    ):
        check(store, mutant=mutant_of(*IDLE[case]), deepen=False)


def test_observing_keeps_the_proof_of_purity_and_the_code(monkeypatch):
    """Only code without a proof goes through `Runner.run` itself."""
    monkeypatch.setattr(Runner, "run", lambda *_: pytest.fail("the proof has failed"))
    code = Late.trim.__code__
    check(store, mutant=Late, deepen=False)
    assert code is Late.trim.__code__


def test_a_later_stage_counts_but_an_earlier_check_does_not():
    @scenario
    def bounded(size=2):
        return System(store=Store(), limits={"store.size": size})

    class Greedy(Store):
        def trim(self):
            self.size = 2

    bounded.always(is_small)
    check(bounded, mutant=Greedy, size=1, deepen=True)
    with pytest.raises(CheckFailed, match="VACUOUS"):
        check(bounded, mutant=Greedy, size=1)


@pytest.fixture
def outcome_of(run_json):
    """Return a function that gives a command's exit code, and what never occurred."""

    def outcome(command, *options):
        result = run_json(command.replace("HERE", __name__), *options)
        return result.code, result.json["never_occurred"]

    return outcome


@pytest.mark.parametrize("options", ["--engine reference", "--workers 2"])
def test_each_engine_observes_the_mutant(outcome_of, options):
    assert (0, []) == outcome_of(f"check HERE:store --mutant HERE:Late {options}")
    assert (14, ["unused"]) == outcome_of(f"check HERE:store --mutant HERE:Unused {options}")


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("check HERE:store --mutant HERE:Late", (0, [])),
        ("check HERE:store --mutant HERE:Unused", (14, ["unused"])),
        ("check raft --mutant HERE:KeepsVote --crashes 1 --no-deepen --method states", (0, [])),
        ("simulate HERE:store --mutant HERE:Late --runs 5", (20, [])),
    ],
)
def test_a_resumed_run_has_the_same_verdict(outcome_of, tmp_path, command, expected):
    assert expected == outcome_of(command, "--checkpoint", tmp_path / "saved")
    assert expected == outcome_of(command, "--resume", tmp_path / "saved")


class KeepsVote(Raft):
    def persisted_state(self, durable):
        return attrs.evolve(durable)


@pytest.mark.parametrize(
    ("model", "mutant", "given", "uncalled"),
    [
        ("HERE:store", Unused, {}, ["unused"]),
        ("HERE:store", Late, {}, []),
        ("raft", KeepsVote, {"crashes": 0}, ["persisted_state"]),
        ("raft", KeepsVote, {"crashes": 1}, []),
    ],
)
@pytest.mark.stages("random-runs", "examples", "vacuity")
def test_random_runs_observe_the_mutant(outcome_of, model, mutant, given, uncalled):
    options = [f"--{name}={value}" for name, value in given.items()]
    code, missing = outcome_of(f"simulate {model} --mutant HERE:{mutant.__name__} --runs 20", *options)
    assert (14 if uncalled else 20) == code
    assert {*uncalled} <= {*missing}
    members = {"scenario": model.replace("HERE", __name__), "mutant": mutant, "parameters": given}
    test = type("Test", (Fuzz,), {**members, "settings": settings(max_examples=5, database=None)})()
    if uncalled:
        with pytest.raises(CheckFailed, match=f"vacuous: no run called the mutant's {uncalled[0]}"):
            test.test_keeps_its_properties()
    else:
        test.test_keeps_its_properties()
