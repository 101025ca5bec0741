"""A citation's command reproduces the cited trace, however that trace was found."""

import json
import shlex
import sys
from pathlib import Path

import manifest
import pytest
from console import ROOT

from seatrial import Cluster, Fuzz, replay
from seatrial.checker import reproduction
from seatrial.checker.trace.file import SCRIPTED
from seatrial.checker.trace.library import (
    CLAIM_EVIDENCE,
    QUESTION_EVIDENCE,
    SHIPPED,
    search_results,
    traces_in,
)

pytestmark = pytest.mark.slow


def reproduce(run, source, *options):
    """Run the command in a trace's citation, assert that it gives that trace, and return its name."""
    cited = run("cite", source, *options, "--format", "json")
    assert cited.code == 0, cited.err
    trace = replay(source).trace
    _, verb, *arguments = shlex.split(cited.json["command"])
    if verb == "play":
        assert run(verb, *arguments).code == 0
        found = json.loads(Path(arguments[-1]).read_text(encoding="utf-8"))
    else:
        report = run(verb, *arguments, "--format", "json").json
        found = report if verb == "replay" else report["trace"]
    assert (trace.id, trace.finding) == (found["id"], found["finding"])
    return verb


@pytest.mark.parametrize(
    ("origin", "verb"),
    [
        ("check raft --mutant vote-twice", "check"),
        ("check raft --mutant vote-twice --servers 4", "check"),
        ("check raft --property leader-elected --servers 2", "check"),
        ("check kubernetes-topology --members 3 --dead db2,db3", "check"),
        ("check dining:scenario --mutant dining:LeftFirst --deadlock --seats 3", "check"),
        ("check feast:race_for_ever --no-fairness", "check"),
        ("check feast:race", "check"),
        ("zoo quorum-half", "check"),
        ("simulate raft --mutant vote-twice --servers 5 --terms 3 --seed 1", None),
        ("zoo vote-twice --by simulation", None),
        ("check raft --mutant vote-twice --symmetry", None),
        ("check raft --mutant vote-twice --engine reference", None),
        ("play raft-partition --cuts 2 --run #0/0.0.0.0.0.5.6.3.0.0.7.8.3.0.0", "play"),
    ],
)
def test_a_trace_from_a_command(run, origin, verb):
    run(*origin.split(), "-o", "mine.json")
    used = reproduce(run, "mine.json")
    assert verb in {used, None}


def test_a_link_overrides_the_defaults_of_play(run):
    """Without options, ``play`` uses other parameters than ``check``."""
    run("play", "raft", "--servers", "3", "--run", "#0/1.0.0", "-o", "mine.json")
    assert "play" == reproduce(run, "mine.json")


def test_a_long_search_is_cited_by_its_steps(run, monkeypatch):
    monkeypatch.setattr(reproduction, "MAX_STATES", 5)
    run("check", "raft", "--mutant", "vote-twice", "--servers", "4", "-o", "mine.json")
    assert "play" == reproduce(run, "mine.json")


def test_a_fuzzed_run(run):
    class TestVotes(Fuzz):
        scenario, mutant = "raft", "vote-twice"
        parameters = {"servers": 5, "terms": 3, "in_flight": None}  # noqa: RUF012

    with pytest.raises(AssertionError):
        TestVotes().test_keeps_its_properties()
    (file,) = Path("seatrial-traces").glob("*.json")
    reproduce(run, file.stem)


def test_a_script_and_a_search_that_starts_from_it(run):
    cluster = Cluster("raft", mutant="vote-twice")
    cluster.time_out("n2")
    cluster.save("my story.json", title="n2 goes first")
    assert "replay" == reproduce(run, "my story.json")
    run("check", "raft", "--start-from", "my story.json", "-o", "rest.json")
    assert "replay" == reproduce(run, Path("rest.json").absolute())


def test_an_added_property(run, monkeypatch):
    monkeypatch.setattr(sys, "path", [*sys.path])
    Path("cited.py").write_text(
        "def leaderless(cluster):\n    assert not cluster.leaders\n", encoding="utf-8"
    )
    run("check", "raft", "--add-property", "cited.py:leaderless", "-o", "mine.json")
    assert "replay" == reproduce(run, "mine.json", "--import", "cited.py")
    del sys.modules["cited"]


def test_a_witness_before_the_last_step(run):
    """``play`` would report the last step's finding instead."""
    assert "replay" == reproduce(run, "ST-TKWXIYTSDQ")


def test_a_title_on_the_steps_of_a_built_in_trace(run):
    titled = {**json.loads(run("show", "ST-2PAWDJDPDQ", "--format", "json").out), "title": "Two leaders"}
    Path("mine.json").write_text(json.dumps(titled), encoding="utf-8")
    assert "seatrial replay mine.json" == run("cite", "mine.json", "--format", "json").json["command"]


def test_an_audit(run):
    run("audit", ROOT / "examples" / "cluster.json", "--traces", "found")
    assert "replay" == reproduce(run, min(Path("found").iterdir()))


def test_a_page_names_the_same_command(run):
    run("play", "raft", "--servers", "3", "--run", "#0/1.0.0", "-o", "mine.json")
    assert (
        run("cite", "mine.json", "--format", "json").json["command"]
        in run("show", "mine.json", "--format", "markdown").out
    )


def traces_to_reproduce():
    """Return a built-in trace of each scenario, and those from searches that the manifest does not repeat."""
    files = sorted([*SHIPPED.glob("*/**/*.json"), *SHIPPED.glob("*.jsonl")])
    first = {}
    for trace in (trace for file in files for trace in traces_in(file)):
        first.setdefault(trace["scenario"], trace["id"])
    repeated = {outcome["trace"] for outcome in manifest.read().values()}
    return sorted({identifier for identifier, _ in search_results()} - repeated | {*first.values()})


def evidence(*, is_scripted):
    traces = [*traces_in(CLAIM_EVIDENCE), *traces_in(QUESTION_EVIDENCE)]
    return sorted({trace["id"] for trace in traces if (trace["property"] == SCRIPTED) == is_scripted})


@pytest.mark.parametrize("identifier", evidence(is_scripted=False)[::8])
def test_some_evidence(run, identifier):
    assert "check" == reproduce(run, identifier)


def test_scripted_evidence_is_replayed(run):
    assert "replay" == reproduce(run, evidence(is_scripted=True)[0])


@pytest.mark.deep
@pytest.mark.parametrize("identifier", traces_to_reproduce())
@pytest.mark.usefixtures("brief_shortening")
def test_a_built_in_trace(run, identifier):
    reproduce(run, identifier)


def test_a_built_in_trace_under_an_old_property_name_needs_no_file(run):
    """Its file has ``no-static-pod-runs``, which is now called ``static-pod-runs``."""
    assert "Readers need" not in run("cite", "ST-WS7XTD34MW").out
    reproduce(run, "ST-WS7XTD34MW")
