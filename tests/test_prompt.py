"""The package at a Python prompt."""

import pydoc
import subprocess
import sys
from importlib.metadata import version

import pytest
from attrs import evolve
from console import ROOT, run_in_process

import seatrial
from seatrial.registry.catalogue import find_scenario, scenarios

pytestmark = pytest.mark.slow

TRACE = "ST-2PAWDJDPDQ"


@pytest.fixture(scope="module")
def replayed():
    return seatrial.replay(TRACE)


def test_the_package_has_a_version():
    assert version("seatrial") == seatrial.__version__


@pytest.mark.parametrize(
    ("name", "ending"),
    [
        ("zoo", "no attribute 'zoo'"),
        ("simulate", "use seatrial.Fuzz"),
        ("Network", "use seatrial.core.Network"),
    ],
)
def test_a_missing_name_points_only_to_a_module_that_has_it(name, ending):
    with pytest.raises(AttributeError, match=f"{ending}$"):
        getattr(seatrial, name)


def test_help_opens_with_an_example():
    """``test_docstrings.py`` runs the example."""
    assert ">>> import seatrial" in pydoc.plain(pydoc.render_doc(seatrial))[:400]


def test_a_replay_and_its_parts_have_short_reprs(replayed):
    assert f"<Replay of {TRACE}: {replayed.finding}>" == repr(replayed)
    assert f"<Trace {TRACE} of raft: election-safety, 6 steps>" == repr(replayed.trace)
    assert "<Scenario raft>" == repr(replayed.scenario)
    assert len(repr(replayed.system)) < 500


def test_every_scenario_has_a_short_repr():
    """A subclass needs ``@frozen(repr=False)`` to inherit it."""
    for scenario in (*scenarios(), *map(find_scenario, ("lease-lock", "kubernetes-audit"))):
        assert f"<Scenario {scenario.name}>" == repr(scenario)


def test_reports_have_a_short_repr_and_print_in_full():
    audit = seatrial.audit_cluster(ROOT / "examples/cluster.json", drain="north-1")
    assert "<AuditReport: holds, failures tried: 1>" == repr(audit)
    assert "north-1" in str(audit)
    history = seatrial.check_history(seatrial.RecordedHistory(), dict, expect="vacuous")
    assert "<HistoryReport: vacuous, 0 states>" == repr(history)


def test_a_trace_prints_its_steps(replayed):
    text = str(replayed.trace)
    assert "1. n1 times out and becomes a candidate" in text
    assert "as recorded" not in text


def test_a_trace_without_its_model_prints_the_recorded_steps(replayed):
    heading, first, *_, last = str(evolve(replayed.trace, scenario="removed")).splitlines()
    assert f"Trace {TRACE}, as recorded:" == heading
    assert "  1. n1 times out and becomes a candidate" == first
    assert replayed.finding == last


def test_a_saved_trace_replays(replayed, tmp_path):
    replayed.trace.save(tmp_path / "new" / "bug.json")
    assert replayed.trace == seatrial.replay(tmp_path / "new" / "bug.json").trace
    with pytest.raises(seatrial.WrongUsage, match="would contain JSON"):
        replayed.trace.save(tmp_path / "bug.svg")


def test_a_trace_is_cited_as_on_the_command_line(replayed, capsys):
    url = "https://example.org/"
    assert run_in_process(capsys, "cite", TRACE, "--url", url).out == f"{replayed.trace.cite(url=url)}\n"


def test_the_citation_of_a_script_names_its_file():
    cluster = seatrial.Cluster("raft")
    cluster.crash("n1")
    assert f"seatrial replay {cluster.trace.id}.json" in cluster.trace.cite()
    assert "seatrial replay crash.json" in cluster.trace.cite("crash.json")


@pytest.mark.parametrize("path", [None, "my traces/crash.json", "it's.json"])
def test_a_citation_says_how_to_write_its_missing_file(path, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    cluster = seatrial.Cluster("raft")
    cluster.crash("n1")
    trace = cluster.trace
    file = path or f"{trace.id}.json"
    assert trace.cite(path).endswith(f"Write it with trace.save({file!r}).")
    trace.save(file)
    assert "trace.save" not in trace.cite(path)


def test_violates_takes_a_property_and_not_a_bool():
    with pytest.raises(seatrial.WrongUsage, match="violates is True; pass the property"):
        seatrial.check("raft", mutant="vote-twice", violates=True)


def test_a_trace_from_a_prompt_opens_in_another_process_with_the_id_of_0_5(tmp_path):
    def python(*arguments):
        command = [sys.executable, *arguments]
        return subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    script = """
from seatrial import CheckFailed, check
from shop import Trusting, shop
try:
    check(shop, mutant=Trusting)
except CheckFailed as failure:
    failure.trace.save(f"{failure.trace.id}.json")
    print(failure.trace.cite())
"""
    python("-m", "seatrial", "new", "shop")
    command = "seatrial replay ST-YYA53HKDKW.json --import shop"
    assert f"  {command}\n" in python("-c", script).stdout
    assert "reproduced after 11 steps" in python("-m", *command.split()).stdout
    assert "add --import" in python("-m", "seatrial", "show", "ST-YYA53HKDKW.json").stderr
    for source in ("shop", "shop.py"):
        test = python(
            "-m", "seatrial", "show", "ST-YYA53HKDKW.json", "--import", source, "--format", "pytest"
        )
        (tmp_path / "test_trace.py").write_text(test.stdout)
        assert "1 passed" in python("-m", "pytest", "test_trace.py").stdout


def test_the_cited_command_replays_a_property_of_a_script(tmp_path):
    script = """
from seatrial import CheckFailed, check
def nobody_leads(cluster):
    assert cluster.leader is None
if __name__ == "__main__":
    try:
        check("raft", properties=[nobody_leads])
    except CheckFailed as failure:
        failure.trace.save(f"{failure.trace.id}.json")
        print(failure.trace.cite().splitlines()[2])
"""
    (tmp_path / "scripts").mkdir()
    (tmp_path / "scripts" / "mine.py").write_text(script)
    command = subprocess.check_output([sys.executable, "scripts/mine.py"], cwd=tmp_path, text=True).split()
    replayed = subprocess.run(
        [sys.executable, "-m", *command], cwd=tmp_path, capture_output=True, check=False
    )
    assert b"reproduced after" in replayed.stdout
