"""Control-plane topologies: the availability table agrees with model checking, and the CLI prints it."""

import json
from fractions import Fraction
from math import comb
from pathlib import Path
from shlex import quote

import pytest
from attrs import evolve
from console import assert_usage_error, run_in_process

from seatrial.checker.check import check
from seatrial.checker.proof.lemmas import ProofOutcome, prove
from seatrial.checker.search.compiled.search import search
from seatrial.checker.search.verdict import Verdict
from seatrial.checker.table import confirm
from seatrial.checker.trace.file import trace_id
from seatrial.core.lemma import lemmas_in
from seatrial.model.kubernetes.topology import Kind, Topology, external, stacked
from seatrial.model.raft.quorum import majority
from seatrial.properties.kubernetes.reachability import pod_runs
from seatrial.properties.lemmas import topology as topology_lemmas
from seatrial.registry.catalogue import find_table
from seatrial.scenarios.kubernetes.scenarios import TOPOLOGY
from seatrial.scenarios.kubernetes.topology import (
    TOPOLOGIES,
    availability,
    failure_classes,
    failure_sets,
    parameters_of,
    survived,
)

pytestmark = pytest.mark.slow

SEARCHED = [
    pytest.param(topology, id=str(topology), marks=[pytest.mark.deep] * (len(topology.hosts) > 3))
    for topology in TOPOLOGIES
    if len(topology.hosts) <= 7 and topology.kind is not Kind.SINGLE
]
"""Small enough to search every failure set. For larger ones, the table searches one set per class."""


@pytest.mark.parametrize("topology", SEARCHED)
def test_pod_can_run_iff_topology_is_manageable(topology: Topology) -> None:
    for dead in failure_sets(topology):
        system = TOPOLOGY.build(TOPOLOGY.complete(parameters_of(topology, dead)), None)
        result = search(system, [pod_runs], until=pod_runs.name)
        assert topology.is_manageable(dead) == (pod_runs.name in result.witnesses), sorted(dead)
        assert topology.is_manageable(dead) or result.verdict is Verdict.HOLDS


@pytest.mark.parametrize("topology", TOPOLOGIES, ids=str)
def test_tolerated_is_the_worst_case(topology: Topology) -> None:
    """Any `tolerated` hosts may fail, but some set with one more host is fatal."""
    by_size: dict[int, list[bool]] = {}
    for dead in failure_sets(topology):
        by_size.setdefault(len(dead), []).append(topology.is_manageable(dead))
    assert all(by_size[topology.tolerated])
    assert not all(by_size[topology.tolerated + 1])


@pytest.mark.parametrize("topology", SEARCHED)
def test_pod_runs_in_every_fair_run_iff_topology_is_manageable(topology: Topology) -> None:
    for dead in failure_classes(topology):
        result = check(TOPOLOGY, parameters_of(topology, dead)).result
        expected = Verdict.HOLDS if topology.is_manageable(dead) else Verdict.VIOLATED
        assert expected is result.verdict, sorted(dead)


@pytest.mark.parametrize("topology", TOPOLOGIES, ids=str)
def test_failure_classes_cover_all_failure_sets(topology: Topology) -> None:
    """Each failure set matches exactly one representative in its counts of dead apiservers and members."""

    def counts(dead: frozenset[str]) -> tuple[int, int]:
        return len(dead & set(topology.control_hosts)), len(dead & set(topology.member_hosts))

    classes = list(map(counts, failure_classes(topology)))
    assert len(classes) == len(set(classes))
    assert set(classes) == set(map(counts, failure_sets(topology)))


@pytest.mark.parametrize("lemma", lemmas_in(topology_lemmas), ids=lambda lemma: lemma.name)
def test_lemma_is_proved(lemma: object) -> None:
    assert prove(lemma).outcome is ProofOutcome.PROVED  # type: ignore[arg-type]


@pytest.mark.parametrize("count", [4, pytest.param(20, marks=pytest.mark.deep)])
def test_table_is_confirmed(count: int) -> None:
    """Each row is confirmed by both proof and search."""
    table = find_table("topology")
    rows = list(confirm(evolve(table, rows=table.rows[:count])))
    assert [row.confirmed_by for row in rows] == ["proved, searched"] * count


@pytest.mark.parametrize("hosts", range(1, 6))
def test_availability_of_stacked_hosts(hosts: int) -> None:
    """Availability is the probability that a majority of the hosts is up."""
    up = Fraction(9, 10)
    quorum_sizes = range(majority(hosts), hosts + 1)
    expected = sum(comb(hosts, count) * up**count * (1 - up) ** (hosts - count) for count in quorum_sizes)
    assert expected == availability(stacked(hosts), up)


@pytest.mark.parametrize(("control", "members"), [(1, 1), (2, 3), (3, 5)])
def test_availability_of_external(control: int, members: int) -> None:
    """With external etcd, the apiservers and the etcd cluster fail independently."""
    up = Fraction(99, 100)
    any_apiserver_up = 1 - (1 - up) ** control
    assert any_apiserver_up * availability(stacked(members), up) == availability(
        external(control, members), up
    )


def test_sets_survived() -> None:
    """Three stacked hosts survive 4 failure sets; 2 apiservers with 3 etcd hosts survive 3 x 4."""
    assert (4, 12) == (survived(stacked(3)), survived(external(2, 3)))


def test_two_stacked_are_worse_than_one() -> None:
    """Two stacked hosts are less available than one, and tolerate no more failures."""
    up = Fraction(99, 100)
    assert availability(stacked(2), up) < availability(stacked(1), up)
    assert stacked(2).tolerated == stacked(1).tolerated == 0


def test_three_etcd_hosts_tolerate_one_failure() -> None:
    """Two control-plane hosts are enough for this, and a third does not raise the tolerance."""
    assert [1, 1] == [external(control, 3).tolerated for control in (2, 3)]


def test_impossible_topology() -> None:
    """A stacked topology has as many etcd members as apiservers."""
    with pytest.raises(ValueError, match="one etcd member per control-plane node; set members to 3, not 2"):
        Topology(Kind.STACKED, 3, 2)


def test_dead_hosts_are_named(capsys: pytest.CaptureFixture[str]) -> None:
    """The option, the report and the command that reproduces a trace all use host names."""
    args = (
        "check",
        "kubernetes-topology",
        "--control-planes",
        "1",
        "--members",
        "3",
        "--engine",
        "reference",
    )
    result = run_in_process(capsys, *args, "--dead", "cp1,db2", "--property", "the-pod-runs", "--verbose")
    assert result.code == 13
    assert "parameters: control-planes 1, members 3, dead cp1,db2" in result.out
    page = run_in_process(
        capsys, *args, "--dead", "cp1,db2", "--property", "the-pod-runs", "--format", "markdown"
    ).out
    assert "dead cp1,db2" in page
    assert "--control-planes 1 --members 3 --dead cp1,db2" in page


@pytest.mark.parametrize("value", ["99", "1", "w1", "db1", "cp1,cp9", "cp2,cp1,cp2", "cp1;cp9", ""])
def test_unknown_or_repeated_dead_host_is_rejected(value: str, capsys: pytest.CaptureFixture[str]) -> None:
    """The error lists the valid hosts."""
    result = run_in_process(capsys, "check", "kubernetes-topology", f"--dead={value}")
    assert_usage_error(
        result, f"invalid --dead: {quote(value)}; use a comma-separated subset of cp1, cp2, cp3, or none"
    )


def test_dead_hosts_in_json(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    """A report has the host names and its trace has a bit mask. Replay accepts both."""
    args = ("check", "kubernetes-topology", "--format", "json", "--dead")
    assert run_in_process(capsys, *args, "none").json["parameters"]["dead"] == "none"
    report = run_in_process(capsys, *args, "cp1,cp2").json
    assert report["parameters"] == {"control-planes": 3, "members": 0, "dead": "cp1,cp2"}
    assert report["trace"]["parameters"]["dead"] == 3
    file = tmp_path / "trace.json"
    for trace in (report, report["trace"], {**report["trace"], "parameters": report["parameters"]}):
        file.write_text(json.dumps(trace), encoding="utf-8")
        assert run_in_process(capsys, "replay", file).code == 13
    wrong = {**report["trace"], "parameters": {**report["parameters"], "dead": "cp1,cp1"}}
    file.write_text(json.dumps(wrong), encoding="utf-8")
    assert_usage_error(run_in_process(capsys, "replay", file), "is damaged: invalid --dead: ")


def test_trace_of_dead_hosts_replays(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    """Trace files store the set as a bit mask, so older files replay and keep their ids."""
    args = ("check", "kubernetes-topology", "--dead", "cp1,cp2", "--engine", "reference")
    file = tmp_path / "trace.json"
    run_in_process(capsys, *args, "-o", file)
    trace = json.loads(file.read_text(encoding="utf-8"))["trace"]
    assert trace["parameters"] == {"control-planes": 3, "members": 0, "dead": 3}
    assert run_in_process(capsys, "replay", file).code == 13
    out_of_range = {**trace, "parameters": {**trace["parameters"], "dead": 99}}
    out_of_range["id"] = trace_id(
        out_of_range["scenario"], out_of_range["parameters"], None, out_of_range["actions"]
    )
    file.write_text(json.dumps(out_of_range), encoding="utf-8")
    assert_usage_error(
        run_in_process(capsys, "replay", file),
        "invalid --dead: 99; use a comma-separated subset of cp1, cp2, cp3",
    )


def test_command_in_json(capsys: pytest.CaptureFixture[str]) -> None:
    """Each row has the availability both as a float and as an exact fraction."""
    result = run_in_process(capsys, "topology", "--host-availability", "9/10", "--format", "json").json
    rows = {(row["kind"], row["control_planes"], row["etcd"]): row for row in result["topologies"]}
    assert len(rows) == 21
    assert rows["stacked", 3, 3] == {
        "kind": "stacked",
        "control_planes": 3,
        "etcd": 3,
        "hosts": 3,
        "tolerated": 1,
        "failure_sets_survived": 4,
        "failure_sets": 8,
        "availability": 0.972,
        "availability_exact": "243/250",
    }


@pytest.mark.parametrize("value", ["2", "x", "1/0", "-0.1"])
def test_command_rejects_invalid_probability(value: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert_usage_error(
        run_in_process(capsys, "topology", f"--host-availability={value}"),
        f"invalid --host-availability: {value}; use a number from 0 to 1",
    )


def test_command_prints_a_table(capsys: pytest.CaptureFixture[str]) -> None:
    """The default output is a table for a host availability of 99%."""
    out = run_in_process(capsys, "topology").out
    assert "each host is up independently with probability 99/100" in out
    rows = [line.split() for line in out.splitlines()]
    assert ["external", "2", "3", "5", "1", "12", "32", "0.999602029"] in rows


def test_table_fits_a_terminal(capsys: pytest.CaptureFixture[str]) -> None:
    """The table is at most 80 columns wide, and its header wraps between words."""
    out = run_in_process(capsys, "topology").out
    table = out[out.index("\n\n") :].splitlines()
    assert max(map(len, table)) <= 80
    header = " ".join(table[: next(n for n, line in enumerate(table) if "──" in line)])
    words = ["control", "planes", "failure", "sets", "survived", "tolerated", "availability"]
    assert set(words) < set(header.split())


def test_command_writes_a_file(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    """With -o the table is still printed, and the file has the JSON output."""
    file = tmp_path / "topologies.json"
    result = run_in_process(capsys, "topology", "-o", file)
    assert result.code == 0
    assert f"The report is in {file}" in result.out
    assert "external" in result.out
    as_json = run_in_process(capsys, "topology", "--format", "json").json
    assert as_json == json.loads(file.read_text(encoding="utf-8"))


@pytest.mark.parametrize("path", ["nowhere/topologies.json", "."])
def test_unwritable_output_path_is_rejected(
    path: str, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    assert_usage_error(
        run_in_process(capsys, "topology", "-o", tmp_path / path), f"invalid --output: {tmp_path / path} ("
    )


def test_usage_error_leaves_output_file_untouched(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    file = tmp_path / "topologies.json"
    file.write_text("mine", encoding="utf-8")
    assert_usage_error(
        run_in_process(capsys, "topology", "--host-availability", "2", "-o", file),
        "invalid --host-availability: 2",
    )
    assert file.read_text(encoding="utf-8") == "mine"


def test_availability_is_rounded_down(capsys: pytest.CaptureFixture[str]) -> None:
    """Only a probability of exactly 1 is printed as 1."""
    out = run_in_process(capsys, "topology", "--host-availability", "0.9999").out
    assert "1.000000000" not in out
    assert "0.999999999" in out
    assert "1.000000000" in run_in_process(capsys, "topology", "--host-availability", "1").out


def test_a_single_topology_has_one_node() -> None:
    with pytest.raises(ValueError, match="one control-plane node, not 3"):
        Topology(Kind.SINGLE, 3, 3)
