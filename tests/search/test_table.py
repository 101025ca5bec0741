"""Tables: each row is confirmed by its lemma and its searches, and wrong rows are detected."""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
from attrs import evolve
from console import assert_usage_error, run_in_process

from seatrial.checker.search.stop import Stop, StopReason
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.checker.table import Confirmation, _mismatch, confirm
from seatrial.cli import prove, screen
from seatrial.core.errors import WrongUsage
from seatrial.core.lemma import Row, Table
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.model.raft.mutants.votes import QuorumHalf
from seatrial.properties.lemmas import tolerance
from seatrial.scenarios.raft.parameters import build_raft
from seatrial.scenarios.raft.scenarios import RAFT

pytestmark = pytest.mark.slow

TABLE = tolerance.table(RAFT)


def confirm_rows(*rows: Row) -> list[Confirmation]:
    return list(confirm(Table("a-table", "A description.", (), rows)))


def with_search(scenario: Scenario, parameters: Mapping[str, int | None], witness: str) -> Row:
    """Return a correct row whose only search expects `witness` to be unreachable."""
    return evolve(TABLE.rows[0], searches=((scenario, parameters, witness, False),))


def test_cells() -> None:
    """For 1 to 9 members: the quorum, the failures tolerated, and the failures that stop writes."""
    expected = [
        (1, 1, 0, 1),
        (2, 2, 0, 1),
        (3, 2, 1, 2),
        (4, 3, 1, 2),
        (5, 3, 2, 3),
        (6, 4, 2, 3),
        (7, 4, 3, 4),
        (8, 5, 3, 4),
        (9, 5, 4, 5),
    ]
    assert expected == [tuple(int(cell) for cell in row.cells) for row in TABLE.rows]
    assert {len(TABLE.columns)} == {len(row.cells) for row in TABLE.rows}


@pytest.fixture(scope="module")
def outcomes() -> list[Confirmation]:
    return list(confirm(TABLE))


def test_all_rows_are_confirmed(outcomes: list[Confirmation]) -> None:
    """Every row is proved, and groups of up to five members are also searched."""
    assert [outcome.mismatches for outcome in outcomes] == [()] * 9
    assert [outcome.confirmed_by for outcome in outcomes] == ["proved, searched"] * 5 + ["proved"] * 4
    assert TABLE.rows == tuple(outcome.row for outcome in outcomes)


def test_exhausted_beyond_tolerance(outcomes: list[Confirmation]) -> None:
    """With one failure too many, the search exhausts the state space without committing an entry."""
    for outcome in outcomes:
        assert [Verdict.INCOMPLETE, Verdict.HOLDS][: len(outcome.results)] == [
            result.verdict for result in outcome.results
        ]


def test_rows_are_confirmed_lazily() -> None:
    impossible = evolve(TABLE.rows[1], searches=((RAFT, {"servers": 0}, "entry-committed", True),))
    rows = confirm(Table("a-table", "A description.", (), (TABLE.rows[0], impossible)))
    assert not next(rows).mismatches
    with pytest.raises(WrongUsage, match="invalid --servers: 0"):
        next(rows)


def test_overstated_tolerance_is_refuted() -> None:
    """Four members do not tolerate two failures: the lemma is refuted and no entry is committed."""
    (outcome,) = confirm_rows(tolerance.row(RAFT, members=4, quorum_size=3, failures=2))
    refuted, never_reached = outcome.mismatches
    assert refuted == (
        "tolerance-of-4 is refuted: with 2 of 4 members down, 2 remain, and the quorum is 3, "
        "but the claimed tolerance is 2; expected it to be proved"
    )
    assert never_reached == (
        "in raft --servers 4 --down 2 --terms 1 --entries 1 --requests 1 "
        "entry-committed should be reachable, but is in none of 7 states"
    )
    assert outcome.confirmed_by == "mismatch"


def test_understated_tolerance_is_refuted() -> None:
    """Three members do tolerate a failure: the lemma is refuted and an entry is committed."""
    (outcome,) = confirm_rows(tolerance.row(RAFT, members=3, quorum_size=2, failures=0))
    assert len(outcome.mismatches) == 2
    assert "entry-committed should be unreachable, but: n" in outcome.mismatches[1]


@pytest.mark.parametrize(("members", "quorum"), [(9, 4), (9, 6), (8, 4), (8, 6), (1, 0), (2, 1)])
def test_wrong_quorum_is_refuted(members: int, quorum: int) -> None:
    """An off-by-one quorum is refuted even in rows that have no search."""
    correct_row = TABLE.rows[members - 1]
    (outcome,) = confirm_rows(tolerance.row(RAFT, members, quorum, int(correct_row.cells[2])))
    assert f"the claimed quorum is {quorum}; expected it to be proved" in outcome.mismatches[0]


def test_violation_is_a_mismatch() -> None:
    def build_mutant(parameters: Mapping[str, Any], _: type | None) -> System:
        return build_raft(parameters, QuorumHalf)

    mutant = evolve(RAFT, build=build_mutant)
    parameters = {"servers": 2, "terms": 1, "in-flight": None}
    (outcome,) = confirm_rows(with_search(mutant, parameters, "leader-replaced"))
    (violated,) = outcome.mismatches
    assert violated == (
        "in raft --servers 2 --terms 1 --in-flight none "
        "election-safety is violated: n1 and n2 were both elected in term 1"
    )


@pytest.mark.parametrize("reached", [True, False])
def test_incomplete_search_confirms_nothing(*, reached: bool) -> None:
    result = Result(
        Verdict.INCOMPLETE, "any", 1200, 5000, 9, 60.0, stop=Stop.at_limit(StopReason.SECONDS, 60)
    )
    assert (
        _mismatch(result, "entry-committed", reached=reached)
        == "entry-committed is undecided: the limit of 60 seconds stopped the search at 1,200 states"
    )


def test_unknown_witness_is_rejected() -> None:
    """A misspelled witness would otherwise pass as unreachable."""
    with pytest.raises(WrongUsage, match="did you mean entry-committed"):
        confirm_rows(with_search(RAFT, {}, "entry-comitted"))


def test_unknown_parameter_is_rejected() -> None:
    with pytest.raises(WrongUsage, match="raft has no parameter 'members'"):
        confirm_rows(with_search(RAFT, {"members": 3}, "entry-committed"))


# Command line


def test_progress_shows_the_row_and_the_state_count(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(screen, "PLAIN_UPDATE_INTERVAL", 0.0)
    small = evolve(TABLE, rows=TABLE.rows[:2])
    monkeypatch.setattr(prove, "find_table", lambda _: small)
    result = run_in_process(capsys, "table", "tolerance")
    assert result.code == 0
    lines = result.err.splitlines()
    assert any(line.startswith("1 (1 of 2): depth 0: 1 state (") for line in lines)
    assert any(line.startswith("2 (2 of 2): depth ") for line in lines)


def test_output_file(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    """With -o, the table is still printed, and the file matches `--format json`."""
    proved = evolve(TABLE, rows=tuple(evolve(row, searches=()) for row in TABLE.rows[:2]))
    monkeypatch.setattr(prove, "find_table", lambda _: proved)
    file = tmp_path / "table.json"
    result = run_in_process(capsys, "table", "tolerance", "-o", file)
    assert f"The report is in {file}" in result.out
    assert "confirmed by" in result.out
    assert run_in_process(capsys, "table", "tolerance", "--format", "json").json == json.loads(
        file.read_text()
    )
    rejected = run_in_process(capsys, "table", "tolerance", "-o", tmp_path / "nowhere" / "table.json")
    assert_usage_error(rejected, "nowhere")


def test_misplaced_scenario_option_suggests_check(capsys: pytest.CaptureFixture[str]) -> None:
    assert_usage_error(
        run_in_process(capsys, "topology", "--dead", "cp1"),
        "seatrial topology has no option --dead; run seatrial topology alone, or use seatrial check raft-",
    )
    assert_usage_error(
        run_in_process(capsys, "prove", "--servers", 3),
        "seatrial prove has no option --servers; use seatrial check raft --servers",
    )
