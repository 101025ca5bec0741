"""Moved modules and renamed names resolve through the alias table, and renamed members keep working."""

import pickle
from importlib import import_module
from unittest import mock

import pytest
from attrs import evolve
from console import run_in_process
from seatrial import CheckFailed, check, core, scenario
from seatrial.examples.lease_lock import Trusting, lease_lock
from seatrial.properties.raft.description import RaftDescription
from seatrial.stored.aliases import MODULES, NAMES


@pytest.mark.quick
@pytest.mark.parametrize("old", [name for name in MODULES if "ray" not in name])
def test_moved_module_is_its_successor(old):
    assert import_module(old) is import_module(MODULES[old])
    assert import_module(old).__spec__.name == MODULES[old]


@pytest.mark.quick
@pytest.mark.parametrize("module", [name for name in NAMES if "ray" not in name])
def test_old_names_resolve(module):
    current = import_module(module)
    for old, new in NAMES[module].items():
        source, _, name = new.rpartition(":")
        assert old not in vars(current), "the alias is shadowed"
        assert getattr(current, old) is getattr(import_module(source or module), name)
    with pytest.raises(AttributeError, match="no attribute 'nonexistent'"):
        _ = current.nonexistent


def test_the_released_aliases_stay():
    """The tests above see only the aliases that are still in the tables. Release 0.8 had so many."""
    assert len(MODULES) >= 473
    assert sum(map(len, NAMES.values())) >= 764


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


HOOKS = {
    "look": "projection",
    "plainly": "delivery",
    "account": "explain_violation",
    "refusal": "disabled_reason",
    "fate": "message_status",
}


@pytest.mark.parametrize(("old", "new"), HOOKS.items())
@pytest.mark.parametrize("base", [core.Description, RaftDescription])
@pytest.mark.parametrize("target", ["instance", "class", "base"])
def test_hook_assigned_under_its_old_name(old, new, base, target):
    description = object.__new__(type("Mine", (base,), {}))
    original = getattr(description, new)
    owner = {"instance": description, "class": type(description), "base": base}[target]
    with mock.patch.object(owner, old, return_value="assigned"):
        assert "assigned" == getattr(description, new)()
    assert original == getattr(description, new)


def test_hook_of_an_instance_explains_a_violation(monkeypatch):
    description = core.Description()
    description.account = lambda *_: "The store trusts an old lease."
    monkeypatch.setattr(lease_lock, "description", description)
    with pytest.raises(CheckFailed, match="The store trusts an old lease"):
        check(lease_lock, mutant=Trusting)


def test_hook_of_an_instance_can_wrap_an_override():
    class New(core.Description):
        def disabled_reason(self, process, local, event):
            return super().disabled_reason(process, local, event) or "not now"

    description = New()
    inner = description.refusal
    description.refusal = lambda *arguments: inner(*arguments).upper()
    assert "NOT NOW" == description.disabled_reason("p", None, None)


def test_data_under_an_old_name_is_no_hook():
    description = core.Description()
    description.account = "savings"
    assert ("savings", None) == (description.account, description.explain_violation("p", [], []))


@pytest.mark.parametrize("strategy", ["failures", "kinds"])
def test_simulation_reports_the_default_weights(strategy, capsys):
    """The text mentions them only if they were used."""
    command = "simulate", "raft", "--runs", 1, "--steps", 5, "--strategy", strategy
    assert {"time-out": 0.1} == run_in_process(capsys, *command, "--format", "json").json["every_other_run"]
    assert (strategy == "kinds") == ("other run" in " ".join(run_in_process(capsys, *command).out.split()))


def test_old_members_of_a_report():
    report = check("raft", mutant="vote-twice", violates="election-safety")
    assert report.standing()["election-safety"] == "violated"
    assert report.result.violation.finding == report.trace.finding
    assert report.tally.otherwise > 0


def test_properties_shared_under_the_old_name():
    copy = scenario(lease_lock.make)
    copy.statements = lease_lock.statements
    assert check(copy, mutant=Trusting, violates="no-stale-write").verdict == "violated"
