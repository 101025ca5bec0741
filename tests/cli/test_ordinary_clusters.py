"""The options for ordinary clusters are accepted, or their refusal names the real cause."""

import json
import shlex
from functools import partial
from xml.etree.ElementTree import fromstring

import pytest
from console import assert_usage_error, run_in_process

from seatrial import replay
from seatrial.render.formats import render_in_format
from seatrial.render.narration.narrator import narrate

STACKED = ("check", "kubernetes-stacked")
MARKUP = "<b>\"台北\" & 'x' {0}</b>"


@pytest.mark.slow
@pytest.mark.parametrize("zones", ["us-east-1a, us-east-1b, us-east-1a", "A,B,A", "1,2,1"])
def test_real_zone_names(zones, capsys):
    options = ("--control-plane-zones", zones, "--worker-zones", zones)
    assert 20 == run_in_process(capsys, *STACKED, "--events=1", "--max-states=1", *options).code


@pytest.mark.slow
@pytest.mark.parametrize("zone", [MARKUP, "n1"])
def test_a_zone_keeps_its_name_in_every_output(zone, capsys, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    zones = f"{zone},{zone},1"
    small = ("--worker-nodes=0", "--replicas=0", "--cuts=0")
    options = ("--control-plane-zones", zones, *small, "--property=writes-succeed")
    report = run_in_process(capsys, *STACKED, "--events=1", *options, "--format=json").out
    assert zones == json.loads(report)["parameters"]["control-plane-zones"]
    (tmp_path / "report.json").write_text(report, encoding="utf-8")
    replayed = replay("report.json")
    narrative = narrate(replayed)  # it costs more than any format
    monkeypatch.setattr("seatrial.render.formats.narrate", lambda _: narrative)
    shown = partial(render_in_format, replayed)

    lost = f"the zone {zone} is lost"
    assert lost in " ".join(run_in_process(capsys, "show", "report.json").out.split())
    assert lost in " ".join("".join(fromstring(shown("svg")).itertext()).split())  # noqa: S314  # our own
    assert all(MARKUP not in shown(form) for form in ("html", "mermaid", "markdown"))
    compile(shown("pytest"), "generated", "exec")
    citation = run_in_process(capsys, "cite", "report.json", "--format=json").out
    _, *words = shlex.split(json.loads(citation)["command"])
    assert replayed.trace.id in run_in_process(capsys, *words).out


def test_json_suggests_format(capsys):
    assert_usage_error(run_in_process(capsys, *STACKED, "--events=1", "--json"), "--format json")


def test_more_members_than_servers(capsys):
    result = run_in_process(capsys, "check", "raft+joint", "--servers=2", "--members=5")
    assert_usage_error(result, "--members", "at most 2")


@pytest.mark.parametrize("option", ["--worker-nodes=11", "--worker-zones=" + ",".join("a" * 11)])
def test_a_large_cluster_is_sent_to_audit(option, capsys):
    assert_usage_error(run_in_process(capsys, *STACKED, option), "seatrial audit")


@pytest.mark.parametrize("dump", ["dump.json", "./all.YAML", "dump.tar.gz", "bundle", "bundle/"])
def test_a_dump_is_sent_to_audit(dump, capsys, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "bundle").mkdir()
    (tmp_path / dump).touch()
    assert_usage_error(run_in_process(capsys, "check", dump, "--events=1"), f"seatrial audit {dump}")


def test_a_directory_does_not_hide_a_scenario(capsys, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "kubernetes-stacked").mkdir()
    assert 0 == run_in_process(capsys, *STACKED, "--help").code


@pytest.mark.parametrize("command", ["check --no-deepen", "simulate", "play"])
def test_toleration_needs_events(command, capsys):
    result = run_in_process(capsys, *command.split(), "kubernetes-stacked", "--toleration=60")
    assert_usage_error(result, "--toleration", "--events")


@pytest.mark.slow
def test_a_toleration_may_have_a_unit(capsys):
    tiny = ("--control-planes=1", "--worker-nodes=1", "--cuts=0")
    result = run_in_process(capsys, "check", "kubernetes-stacked", *tiny, "--events=1", "--toleration=2m")
    assert "120 s toleration" in " ".join(result.out.split())
