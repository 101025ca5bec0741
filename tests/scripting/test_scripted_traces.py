"""A scripted run is a trace: it saves, replays and displays, and a search can start from it."""

import json
import runpy
import xml.etree.ElementTree as ET

import pytest
from console import assert_usage_error, run_in_process

from seatrial import CheckFailed, Cluster, WrongUsage, check, replay
from seatrial.checker.search.runs import states_of
from seatrial.checker.trace.file import serialize
from seatrial.model.raft.rules import Raft
from seatrial.render import TRACE_FORMATS

pytestmark = [pytest.mark.slow, pytest.mark.stages("states", "random-runs")]

TITLE, FIRST, SECOND = "A <b>leader</b> & {0} votes", "the beginning", "Then *n1* is <cut> off\u202e"


@pytest.fixture
def story():
    cluster = Cluster("raft", terms=2, requests=1)
    cluster.phase(FIRST)
    cluster.elect("n1")
    cluster.phase(SECOND)
    cluster.partition(["n1"])
    cluster.phase("The end")
    return cluster


@pytest.fixture
def saved(story, tmp_path):
    story.save(tmp_path / "new" / "story.json", title=TITLE)
    return tmp_path / "new" / "story.json"


def test_a_title_and_captions_are_stored_but_not_part_of_the_id(story, saved):
    stored = json.loads(saved.read_bytes())
    assert (4, TITLE, story.trace.id) == (stored["format_version"], stored["title"], stored["id"])
    assert [[0, FIRST], [5, SECOND], [7, "The end"]] == [[*item.values()] for item in stored["captions"]]
    assert 3 == json.loads(serialize(replay("ST-2PAWDJDPDQ").trace))["format_version"]


@pytest.mark.parametrize("language", ["en", "zh-TW"])
@pytest.mark.parametrize(
    "options",
    ["", "--summary", "--format markdown", "--format svg", "--format svg --summary", "--format html"],
)
def test_the_users_text_is_shown_as_text(saved, options, language, capsys):
    result = run_in_process(capsys, "show", saved, "--lang", language, *options.split())
    text = " ".join(ET.fromstring(result.out).itertext()) if "svg" in options else result.out  # noqa: S314  # our own output
    assert (0, "") == (result.code, result.err)
    assert ("{0} votes" in text.replace("\\", ""), FIRST in text, "\u202e" in text) == (True, True, False)
    assert ("<b>leader" in result.out) == (options in {"", "--summary"})
    assert not any(word in text for word in ("Counterexample", "Reached", "scripted-run"))


@pytest.mark.parametrize("form", sorted({*TRACE_FORMATS} - {"html", "svg", "markdown"}))
def test_the_other_formats(saved, form, capsys):
    result = run_in_process(capsys, "show", saved, "--format", form)
    assert (0, True) == (result.code, "n1" in result.out), result
    if form == "pytest":
        (path := saved.with_name("test_story.py")).write_text(result.out, encoding="utf-8")
        (test,) = (value for name, value in runpy.run_path(str(path)).items() if name.startswith("test_"))
        test()


def test_replay_and_cite(story, saved, capsys):
    replayed, cited = (run_in_process(capsys, command, saved) for command in ("replay", "cite"))
    assert (0, 0) == (replayed.code, cited.code)
    assert "7 steps replayed, and no safety property is violated" in " ".join(replayed.out.split())
    assert f"{TITLE} (raft, 7 steps)" in cited.out
    assert f"seatrial replay {saved.name}" in cited.out


def test_jupyter_shows_a_panel_for_each_phase_that_changes_the_state(story):
    assert 2 == story._repr_svg_().count('class="panel"')
    story.crash("n2")
    assert 3 == story._repr_svg_().count('class="panel"')
    assert "<svg" in Cluster("raft")._repr_svg_()


@pytest.mark.parametrize(
    "captions", [[{"start": 8, "text": ""}], [{"start": -1, "text": ""}], [{"start": 1}], "text"]
)
def test_damaged_captions_are_refused(saved, captions):
    with pytest.raises(WrongUsage, match="damaged"):
        replay(json.loads(saved.read_bytes()) | {"captions": captions})


def test_a_story_that_a_changed_model_violates_says_so(monkeypatch):
    cluster = Cluster("raft")
    cluster.time_out("n1")
    cluster.time_out("n2")
    trace = json.loads(serialize(cluster.trace))
    monkeypatch.setattr(Raft, "vote_quorum", lambda _: 1)
    assert replay(trace).trace.property == "election-safety"


# Starting from a run


def count_states(replayed):
    """Count the states after a run, by a plain search."""
    system = replayed.system
    found = [states_of(system, replayed.run)[-1]]
    seen = {*found}
    for state in found:
        new = {after for _, after, pruned in system.actions(state) if not pruned} - seen
        seen |= new
        found += new
    return len(seen)


def test_a_search_visits_the_states_after_the_run(story, saved):
    report = check("raft", start_from=story)
    assert (
        count_states(replay(saved)) == report.result.states == check("raft", start_from=saved).result.states
    )
    assert [f"only runs that continue {story.trace.id} after step 7 were checked"] == report.as_json()[
        "remarks"
    ]


def n1_stays(cluster):
    return cluster.leader is None or cluster.leader.name == "n1"


def test_a_counterexample_begins_with_the_run(story):
    with pytest.raises(CheckFailed) as failed:
        check("raft", start_from=story, properties=[n1_stays], crashes=1)
    replayed = replay(json.loads(serialize(failed.value.trace)))
    assert (story.steps, 10) == ([*map(str, replayed.run[:7])], replayed.seen_after)
    assert [0, 5, 7] == [caption.start for caption in replayed.trace.captions]
    assert "<svg" in failed.value.report._repr_svg_()


def test_a_violation_within_the_run_is_found(story):
    with pytest.raises(CheckFailed) as failed:
        check("raft", start_from=story, properties=[lambda cluster: cluster["n1"].role != "candidate"])
    assert 1 == len(failed.value.trace.actions)
    with pytest.raises(CheckFailed):
        check("raft", start_from="ST-2PAWDJDPDQ")


def test_a_lasso_begins_with_the_run():
    cluster = Cluster("kubernetes-topology", dead="cp1,cp2")
    cluster.take(cluster.enabled()[0])
    with pytest.raises(CheckFailed) as failed:
        check("kubernetes-topology", start_from=cluster)
    assert replay(json.loads(serialize(failed.value.trace))).finding == failed.value.trace.finding


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"cuts": 1}, "exceeds the bound on cuts; raise it"),
        ({"cuts": 0}, "step 6 .* is not possible"),
        ({"scenario": "raft-prevote"}, "that is a run of raft"),
        ({"start_from": [1]}, "pass a Cluster, a trace"),
        ({"symmetry": True}, "symmetr"),
    ],
)
def test_a_run_that_does_not_fit_is_refused(story, arguments, message):
    with pytest.raises(WrongUsage, match=message):
        check(**{"scenario": "raft", "start_from": story, **arguments})


def test_the_command_line(saved, tmp_path, capsys):
    start, checkpoint = ("raft", "--start-from", saved), tmp_path / "run"
    assert 20 == run_in_process(capsys, "simulate", *start, "--runs", "5").code
    assert (
        20 == run_in_process(capsys, "check", *start, "--max-states", "50", "--checkpoint", checkpoint).code
    )
    assert_usage_error(
        run_in_process(capsys, "check", "raft", "--requests=1", "--cuts=2", "--resume", checkpoint)
    )
    assert 0 == run_in_process(capsys, "check", *start, "--resume", checkpoint).code


def test_a_story_is_not_credited_to_seatrial(tmp_path, capsys):
    cluster = Cluster("raft")
    cluster.elect("n2")
    cluster.save(tmp_path / "mine.json", title="Mine")
    assert "authors" not in run_in_process(capsys, "cite", str(tmp_path / "mine.json")).out
    assert "The seatrial authors" in run_in_process(capsys, "cite", "ST-ZODLEPB7QF").out
