"""An override under a former name is refused. Ignoring it would let a mutant survive without its bug."""

import sys

import pytest
from console import assert_usage_error, run_in_process
from seatrial import WrongUsage, check, core, scenario
from seatrial.core.renamed import RENAMED
from seatrial.examples.lease_lock import Trusting, lease_lock
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.raft.etcd_extensions import EtcdReads
from seatrial.model.raft.rules import Raft
from seatrial.registry.catalogue import scenarios

BASES = {
    base.__name__: base
    for base in (Raft, Kubernetes, core.Description, core.Scenario, core.Parameter, core.System)
}

MUTANT = """
from seatrial.model.raft.rules import Raft

class Forgets(Raft):
    def {rule}(self, voted_for, candidate):
        return None

    def log_is_up_to_date(self, last_log_index, last_log_term, log):
        return super().log_is_up_to_date(last_log_index, last_log_term, log)
"""
"""It also overrides a current rule, so it would count as a mutant without the first."""


def forget_vote(self, voted_for, candidate):
    return None


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "old", "new"), [(base, *pair) for base, names in RENAMED.items() for pair in names.items()]
)
def test_a_method_is_refused_with_its_current_name(base, old, new):
    owners = [BASES[base], EtcdReads, *(known.protocol for known in scenarios())]
    owner = next(cls for cls in owners if cls and issubclass(cls, BASES[base]) and hasattr(cls, new))
    with pytest.raises(WrongUsage, match=f"Mine.{old} overrides nothing, because {old} is now called {new}"):
        type("Mine", (owner,), {old: lambda self: None, "__module__": __name__})


def test_a_mixin_is_refused():
    class Forgetting:
        vote_recorded = forget_vote

    with pytest.raises(WrongUsage, match=r"Forgetting\.vote_recorded overrides nothing"):

        class Mine(Forgetting, Raft):
            pass


def test_a_later_assignment_is_refused():
    class Mine(Raft):
        def log_is_up_to_date(self, last_log_index, last_log_term, log):
            return True

    Mine.vote_recorded = forget_vote
    with pytest.raises(WrongUsage, match="vote_recorded is now called vote_after_grant"):
        check("raft-election", mutant=Mine)


@pytest.mark.slow
def test_properties_assigned_under_the_former_name_are_refused():
    copy = scenario(lease_lock.make)
    with pytest.raises(WrongUsage, match="statements is now called definitions"):
        copy.statements = lease_lock.definitions
    copy.definitions = lease_lock.definitions
    assert "violated" == check(copy, mutant=Trusting, violates="no-stale-write").verdict


def test_a_helper_may_have_a_former_name_beside_the_current_one():
    class Mine(Raft):
        vote_recorded = forget_vote

        def vote_after_grant(self, voted_for, candidate):
            return self.vote_recorded(voted_for, candidate)

    assert "violated" == check("raft-election", mutant=Mine, violates="election-safety").verdict


def test_the_command_refuses_a_former_name_and_finds_the_bug_of_its_twin(tmp_path, monkeypatch, capsys):
    monkeypatch.syspath_prepend(tmp_path)
    results = []
    for rule in ("vote_recorded", "vote_after_grant"):
        (tmp_path / f"{rule}.py").write_text(MUTANT.format(rule=rule), encoding="utf-8")
        results.append(run_in_process(capsys, "check", "raft-election", "--mutant", f"{rule}:Forgets"))
        sys.modules.pop(rule, None)
    assert_usage_error(results[0], "Rename it to vote_after_grant")
    assert 12 == results[1].code
