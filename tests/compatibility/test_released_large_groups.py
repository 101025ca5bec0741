"""``--symmetry`` and ``--max-states`` keep their meaning for groups that are searched term by term."""

import pytest
from seatrial import check
from seatrial.model.raft.rules import Raft

pytestmark = pytest.mark.slow

ONE_ELECTION = "check raft --servers 5 --terms 1 --entries 0 --requests 0"


class CountsOldEntries(Raft):
    def is_committed_by_counting(self, entry, current_term):
        return True


@pytest.mark.stages("states")
@pytest.mark.parametrize("options", ["", "--max-states 20000"])
def test_symmetry_gives_the_counts_of_0_4(run_json, options):
    report = run_json(f"{ONE_ELECTION} --symmetry --no-deepen {options}").json
    assert ("compiled", 220, 14636) == (report["engine"], report["states"], report["stands_for"])


@pytest.mark.stages("states")
def test_symmetry_in_python_unreduced_states_the_states_of_a_plain_search():
    never = ["leader-replaced"]
    given = {"servers": 5, "terms": 1, "entries": 0, "requests": 0, "never": never}
    plain = check("raft", **given, deepen=False).result.states
    assert plain == check("raft", **given, symmetry=True, deepen=False).result.unreduced_states


def test_symmetry_keeps_the_search_term_by_term(run_json):
    report = run_json(f"{ONE_ELECTION} --symmetry --max-states 100").json
    assert ("vacuous", "term-by-term", None) == (
        report["verdict"],
        report["engine"],
        report["stands_for"],
    )


def test_a_limit_keeps_the_violation_that_0_5_found(run_json):
    mutant = f"{__name__}:CountsOldEntries"
    report = run_json(f"check raft --servers 5 --down 1 --mutant {mutant} --max-states 20000").json
    assert "violated" == report["verdict"]


def test_a_limit_that_suffices_keeps_the_pass(run_json):
    report = run_json("check raft-election --servers 5 --max-states 20000").json
    assert ("holds", "term-by-term") == (report["verdict"], report["engine"])
