"""An override of a renamed rule takes effect under either name, however it is made."""

import abc
import inspect
import pickle
import sys
import typing
from contextlib import nullcontext
from types import ModuleType
from unittest import mock

import pytest
from attrs import evolve, field, frozen
from seatrial import CheckFailed, check
from seatrial.core.rule import mutant, mutant_of, overridden, rules_of
from seatrial.core.scenario import Description
from seatrial.model.raft.rules import Raft
from seatrial.stored.table import RULES

SOURCE = '''
from attrs import frozen
from seatrial.stored.rules import RenamedRules
from seatrial.core.rule import rule

@frozen
class Voting(metaclass=RenamedRules):
    size: int = 3

    @rule(cites="")
    def quorum(self, votes):
        """A majority wins."""
        return votes > self.size // 2

    @rule(cites="")
    def outcome(self, votes):
        """It calls the renamed rule, as a model does."""
        return self.quorum(votes)

class Veto(Voting):
    def quorum(self, votes):
        return votes != 99 and super().quorum(votes)

    def veto(self):
        return 99
'''


@pytest.fixture
def model(monkeypatch):
    """A protocol whose rule ``quorum`` was called ``wins``, and a variant whose ``veto`` was ``nay``."""
    module = ModuleType("seatrial.voting")
    monkeypatch.setitem(sys.modules, module.__name__, module)
    monkeypatch.setitem(RULES, module.__name__, {"Voting": {"wins": "quorum", "nay": "veto"}})
    exec(SOURCE, vars(module))  # noqa: S102
    return module


@pytest.fixture(params=["wins", "quorum"])
def name(request):
    return request.param


def always(self, votes):
    return "overridden"


def answers(protocol):
    rules = protocol()
    return {rules.outcome(1), rules.quorum(1), rules.wins(1)}


def test_calls_are_plain_method_calls(model):
    assert model.Voting.__getattribute__ is object.__getattribute__
    assert vars(model.Voting)["quorum"].__code__.co_name == "quorum"


def test_the_copied_classes_work(model):
    assert issubclass(model.Veto, model.Voting)
    assert [model.Veto().wins(votes) for votes in (1, 2, 99)] == [False, True, False]
    assert pickle.loads(pickle.dumps(model.Voting(5))) == evolve(model.Voting(), size=5)  # noqa: S301
    assert not hasattr(model.Voting(), "__dict__")


@pytest.mark.parametrize("wrap", [always, staticmethod(lambda votes: "overridden"), classmethod(always)])
@pytest.mark.parametrize("form", ["subclass", "attrs", "mixin", "abc", "protocol"])
def test_override(model, name, form, wrap):
    if form in {"subclass", "attrs"}:
        mine = type("Mine", (model.Veto,), {name: wrap})
        mine = frozen(mine) if form == "attrs" else mine
    else:
        base = {"mixin": object, "abc": abc.ABC, "protocol": typing.Protocol}[form]
        mine = type("Mine", (type(base)("Mixin", (base,), {name: wrap}), model.Veto), {})
    assert answers(mine) == {"overridden"}
    assert answers(model.Veto) == {False}
    assert list(rules_of(mine)) == ["quorum", "outcome"]
    assert overridden(mine, model.Veto) == ("quorum",)


@pytest.mark.parametrize("is_mixin", [False, True])
def test_super_reaches_every_class_once(model, is_mixin):
    base = object if is_mixin else model.Voting

    class Old(base):
        def wins(self, votes):
            return ["old", super().wins(votes)]

    class New(base):
        def quorum(self, votes):
            return ["new", super().quorum(votes)]

    assert type("A", (Old, New, model.Veto), {})().outcome(2) == ["old", ["new", True]]
    assert type("B", (New, Old, model.Veto), {})().wins(2) == ["new", ["old", True]]


def test_mutant_counts_one_rule(model, name):
    mine = mutant("mine", cites="")(type("Mine", (model.Voting,), {name: always}))
    rule = pickle.loads(pickle.dumps(mine.__mutant__.rule))  # noqa: S301
    assert (f"{rule}", rule, rule) == ("quorum", "quorum", "wins")
    assert rule != "outcome"
    mixed = type("Mixed", (type("Mixin", (), {name: always}), model.Voting), {})
    assert mutant_of(mixed, name="", correct=model.Voting).rule == "quorum"


@pytest.mark.parametrize("autospec", [None, True])
@pytest.mark.parametrize("owner", ["root", "variant", "subclass"])
def test_patch(model, name, owner, autospec):
    mine = type("Mine", (model.Veto,), {})
    rules = mine()
    target = {"root": model.Voting, "variant": model.Veto, "subclass": mine}[owner]
    with mock.patch.object(target, name, autospec=autospec, return_value="overridden"):
        assert {rules.outcome(1), *answers(mine)} == {"overridden"}
    assert answers(mine) == {False}
    assert overridden(mine) == ()


def test_assignment_to_a_mixin(model, name):
    mixin = type("Mixin", (), {})
    mine = type("Mine", (mixin, model.Voting), {})
    assert answers(mine) == {False}
    for result in ("first", "second"):
        with mock.patch.object(mixin, name, create=True, return_value=result):
            assert answers(mine) == {result}
        assert answers(mine) == {False}


def test_a_mixin_keeps_its_abstract_methods(model):
    class Mixin(abc.ABC):
        @abc.abstractmethod
        def extra(self): ...

    assert type("Mine", (Mixin, model.Voting), {}).__abstractmethods__ == {"extra"}


@pytest.mark.parametrize(
    "members",
    [
        {"quorum": 2},
        {"quorum": property(lambda self: 2)},
        {"quorum": lambda self: 2},
        {"quorum": lambda self, votes: 2, "wins": always},
        {"quorum": lambda self, size: 2, "outcome": lambda self, votes: self.quorum(3)},
        {"quorum": lambda self, votes: 2, "outcome": lambda self, votes: self.wins(self.quorum(votes))},
    ],
)
def test_own_member_under_the_new_name_is_refused(model, members):
    with pytest.raises(TypeError, match=r"Mine\.quorum would override the rule wins.*rename it"):
        type("Mine", (model.Voting,), members)


def test_names_of_another_variant_are_free(model):
    mine = type("Mine", (model.Voting,), {"veto": 1, "nay": 2})
    assert (mine.veto, mine.nay) == (1, 2)


@pytest.mark.parametrize("module", RULES)
def test_no_old_name_is_a_new_one(module):
    for renames in RULES[module].values():
        assert len({*renames, *renames.values()}) == 2 * len(renames)


@pytest.mark.parametrize("form", ["mutant", "mixin", "patch"])
def test_search_finds_a_bug_that_is_planted_under_an_old_name(form):
    """A candidate counts the votes of all servers from the start."""
    bug = {"votes_to_begin_with": lambda self, *_: frozenset(self.servers)}
    mine = {
        "mutant": type("Mine", (Raft,), bug),
        "mixin": type("Mine", (type("Mixin", (), bug), Raft), {}),
        "patch": None,
    }[form]
    patch = mock.patch.multiple(Raft, **bug) if form == "patch" else nullcontext()
    with patch, pytest.raises(CheckFailed, match="election-safety"):
        check("raft", mutant=mine)


def test_a_class_made_by_type_belongs_to_its_caller(model):
    assert type("Mine", (model.Voting,), {}).__module__ == __name__


def test_override_on_the_instance_during_construction(model, name):
    class Bug(model.Voting):
        def __init__(self):
            super().__init__()
            object.__setattr__(self, name, lambda votes: "overridden")

    assert Bug().outcome(1) == "overridden"


def test_override_on_the_instance_by_a_later_method(model):
    class Bug(model.Voting):
        def plant(self):
            object.__setattr__(self, "wins", lambda votes: not super(Bug, self).wins(votes))

    rules = Bug()
    assert rules.outcome(1) is False
    rules.plant()
    assert rules.outcome(1) is True


def test_override_by_getattribute(model, name):
    class Bug(model.Voting):
        def __getattribute__(self, key):
            return (lambda votes: "overridden") if key == name else super().__getattribute__(key)

    assert Bug().outcome(1) == "overridden"


@pytest.mark.parametrize("slots", [True, False])
@pytest.mark.parametrize("declare", [lambda default: default, lambda default: field(default=default)])
def test_override_by_a_field(model, slots, declare):
    @frozen(slots=slots)
    class Bug(model.Voting):
        wins: object = declare(lambda votes: "default")

    assert Bug().outcome(1) == "default"
    assert Bug(wins=lambda votes: "given").outcome(1) == "given"


def test_the_constructor_keeps_its_signature():
    assert list(inspect.signature(Raft).parameters) == ["servers", "batch", "view_"]


@pytest.mark.parametrize(
    "force", [object.__setattr__, lambda rules, key, rule: vars(rules).update({key: rule})]
)
def test_override_on_a_finished_instance(model, name, force):
    mine = type("Mine", (model.Voting,), {})
    rules = mine()
    force(rules, name, lambda votes: "overridden")
    assert (rules.outcome(1), mine().outcome(1)) == ("overridden", False)


def test_getattribute_of_a_later_base(model):
    class Bug(model.Voting):
        def __getattribute__(self, key):
            return (lambda votes: "overridden") if key == "wins" else super().__getattribute__(key)

    plain = type("Plain", (model.Voting,), {})
    assert type("Mine", (plain, Bug), {})().outcome(1) == "overridden"


@pytest.mark.parametrize("decorate", [frozen, lambda cls: cls])
@pytest.mark.parametrize(
    ("helper", "use"),
    [
        (1, lambda self, votes: votes >= self.quorum),
        (property(lambda self: 1), lambda self, votes: votes >= self.quorum),
        (lambda self: 1, lambda self, votes: votes >= self.quorum()),
    ],
)
def test_helper_under_the_new_name_is_no_override(model, helper, use, decorate):
    correct = decorate(type("Correct", (model.Voting,), {"quorum": helper, "is_enough": use}))
    assert (correct().is_enough(1), correct().outcome(1), overridden(correct)) == (True, False, ())
    bug = decorate(type("Bug", (model.Voting,), {"quorum": helper, "wins": use}))
    assert (bug().outcome(0), bug().outcome(1), overridden(bug)) == (False, True, ("quorum",))
    with pytest.raises(TypeError, match="both your helper and the new name of wins"):
        type("Unclear", (correct,), {"quorum": always})


def test_search_finds_a_bug_whose_helper_has_the_new_name():
    class Boastful(Raft):
        def last_entry_id(self):
            return 9, 9

        def log_told(self, *_):
            return self.last_entry_id()

    assert check("raft", mutant=Boastful, violates="leader-completeness").rule_calls.deviations


def test_description_keeps_a_helper_under_a_hooks_new_name():
    class Mine(Description):
        def projection(self):
            return "helper"

        def look(self, value):
            return self.projection(), value

    in_seatrial = {"__name__": "seatrial.caller", "description": Mine()}
    assert eval("description.projection(1)", in_seatrial) == ("helper", 1)  # noqa: S307


def test_autospec_has_both_names(model, name):
    rules = mock.create_autospec(model.Voting, instance=True)
    getattr(rules, name)(1)
    getattr(rules, name).assert_called_once_with(1)
