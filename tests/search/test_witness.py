"""Selecting a witness with --property reports the shortest run that reaches it, or that none does."""

from pathlib import Path

import pytest
from console import assert_usage_error

from seatrial import Process, System, may, scenario
from seatrial.checker.case import make_case
from seatrial.checker.check import check
from seatrial.checker.search.engines import NAMES, Engine
from seatrial.checker.trace.file import load
from seatrial.render.text.summary import render_report

pytestmark = pytest.mark.slow


def test_the_shortest_run_is_shown(run, tmp_path: Path) -> None:
    file = tmp_path / "witness.json"
    result = run("check", "raft", "--property", "leader-elected", "-o", file)
    assert (result.code, result.err) == (0, "")
    assert result.out.startswith("raft: REACHED: leader-elected.\n")
    assert "Reached: n1 leads term 1." in result.out
    assert "  reaches leader-elected: “A leader is elected.”" in result.out
    assert "Counterexample" not in result.out
    assert "violates" not in result.out
    assert len(load(file).actions) == 3
    replayed = run("replay", file)
    assert (replayed.code, replayed.err) == (0, "")
    assert replayed.out.endswith(": reproduced after 3 steps: n1 leads term 1.\n")
    assert run("replay", file, "--format", "json").json["reached"] is True
    assert "Reached: " in run("show", file).out


def test_all_engines_find_the_same_run() -> None:
    traces = [
        check("kubernetes-proxy", property="dead-backend-kept", engine=Engine(name)).trace for name in NAMES
    ]
    assert traces[0] is not None
    assert traces[0].id == traces[1].id


def test_unreachable_witness_is_a_failure(run) -> None:
    result = run("check", "kubernetes-balancer-unchecked", "--property", "retry-succeeds")
    assert result.code == 12
    assert "NOT REACHED: retry-succeeds. Every run within the" in result.out
    report = run(
        "check", "kubernetes-balancer-unchecked", "--property", "retry-succeeds", "--format", "json"
    ).json
    assert (report["verdict"], report["witnesses"], report["trace"]) == ("not reached", [], None)


def test_limit_before_the_witness_is_incomplete(run) -> None:
    result = run("check", "raft", "--property", "leader-elected", "--max-depth", 2)
    assert result.code == 20
    assert "INCOMPLETE" in result.out
    assert "leader-elected was not reached in the states visited so far." in " ".join(result.out.split())


def test_json_names_the_witness(run) -> None:
    """The witness is reported as reached, and no property as violated."""
    report = run("check", "raft", "--property", "leader-elected", "--format", "json").json
    assert (report["verdict"], report["witnesses"]) == ("reached", ["leader-elected"])
    assert set(report["properties"].values()) == {"unchecked"}
    assert report["trace"]["property"] == "leader-elected"


def test_witness_in_a_mutant() -> None:
    report = check("raft", mutant="vote-twice", property="leader-elected")
    assert report.verdict == "reached"
    assert "with the mutant vote-twice: REACHED: leader-elected." in render_report(report)


@pytest.mark.parametrize("name", ["leader-elected", "leader-replaced"])
def test_negated_witness_keeps_its_metadata(name: str) -> None:
    """The search checks the witness's negation, which has the same name, description and shape."""
    case = make_case("raft", {}, property=name)
    negation, *_ = case.checked
    witness = case.witness
    assert witness is not None
    assert (witness.name, witness.description, witness.shape) == (
        negation.name,
        negation.description,
        negation.shape,
    )
    assert witness.is_witness
    assert not negation.is_witness


def test_simulate_rejects_a_selected_witness(run) -> None:
    """A simulation always counts the runs that reach each witness."""
    result = run("simulate", "raft", "--property", "leader-elected")
    assert_usage_error(result, "leader-elected is a witness, and simulate only counts the runs that reach it")


def test_an_exception_is_not_reported_as_reaching_the_witness():
    class Broken(Process):
        done = False

        @may
        def run(self):
            raise ValueError

    @scenario
    def broken():
        return System(broken=Broken())

    @broken.sometimes
    def finishes(broken: Broken):
        return broken.done

    text = render_report(check(broken, property="finishes"))
    assert "VIOLATED: no-failure" in text
    assert "REACHED" not in text
