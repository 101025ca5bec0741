"""Moved modules and renamed names resolve through the alias table, and renamed members keep working."""

import pickle
from importlib import import_module

import pytest
from attrs import evolve
from seatrial import check, core
from seatrial.aliases import MODULES, NAMES


@pytest.mark.parametrize("old", [name for name in MODULES if "ray" not in name])
def test_moved_module_is_its_successor(old):
    assert import_module(old) is import_module(MODULES[old])
    assert import_module(old).__spec__.name == MODULES[old]


@pytest.mark.parametrize("module", [name for name in NAMES if "ray" not in name])
def test_old_names_resolve(module):
    current = import_module(module)
    for old, new in NAMES[module].items():
        source, _, name = new.rpartition(":")
        assert old not in vars(current), "the alias is shadowed"
        assert getattr(current, old) is getattr(import_module(source or module), name)
    with pytest.raises(AttributeError, match="no attribute 'nonexistent'"):
        _ = current.nonexistent


def test_pickle_of_a_renamed_class_loads():
    assert pickle.loads(b"cseatrial.core.system\nWorld\n.") is core.system.GlobalState  # noqa: S301


def test_old_keywords_and_attributes():
    action = core.Action("tick", (("clock", "tick"),), sentence="it ticks")
    assert action.description == action.sentence == "it ticks"
    assert evolve(action, sentence="it tocks").description == "it tocks"


def test_hook_overridden_under_its_old_name():
    class Old(core.Description):
        def refusal(self, process, local, event):
            return super().refusal(process, local, event) or "not now"

    assert Old().disabled_reason("p", None, None) == "not now"


def test_old_members_of_a_report():
    report = check("raft", mutant="vote-twice", violates="election-safety")
    assert report.standing()["election-safety"] == "violated"
    assert report.result.violation.finding == report.trace.finding
    assert report.tally.otherwise > 0
