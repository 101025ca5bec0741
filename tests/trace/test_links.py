"""Links that hold a trace, the citations that give them, and the ids that commands print."""

import json
import re
import sys
import zlib
from base64 import urlsafe_b64encode

import pytest
from console import assert_usage_error

from seatrial import Cluster, WrongUsage, replay
from seatrial.checker.trace import recent
from seatrial.checker.trace.file import trace_id
from seatrial.checker.trace.link import MAX_LENGTH, encode_link, pack
from seatrial.teaching.running.page import RunningPage
from seatrial.teaching.running.setup import Setup

pytestmark = pytest.mark.slow

SITE = "https://example.org/course/"
VOTE_TWICE = "ST-2PAWDJDPDQ"


@pytest.fixture
def cache(run, tmp_path):
    return tmp_path / "cache" / "traces"


@pytest.fixture
def story(tmp_path):
    cluster = Cluster("raft")
    cluster.elect("n2")
    cluster.crash("n2")
    return cluster.save(tmp_path / "story.json", title="<b>n2</b> & {friends}")


def link_of(run, trace):
    return run("cite", trace, "--url", SITE, "--format", "json").json["link"]


def opened(link):
    return RunningPage(Setup({"servers": 5})).respond({"wants": "open", "link": link})


def test_built_in_trace_has_a_short_link(run):
    link = f"{SITE}#v1/trace={VOTE_TWICE}"
    assert link == link_of(run, VOTE_TWICE)
    assert f"\n  {link}\n" in run("cite", VOTE_TWICE, "--url", SITE).out


def test_link_holds_any_other_trace_of_a_built_in_model(run, story):
    link = link_of(run, "story.json")
    assert (story.id, story.title) == (replay(link).trace.id, replay(link).trace.title)
    assert story.title == opened(link)["script"]["title"][0]
    assert link == link_of(run, link)


def test_trace_of_a_users_mutant_becomes_a_page_instead(run, tmp_path):
    (tmp_path / "careless.py").write_text(
        "from seatrial.model.raft.rules import Raft\n"
        "class Careless(Raft):\n"
        "    def grants_vote(self, request, candidate, durable): return True\n"
    )
    run("check", "raft", "--mutant", "careless:Careless", "--no-deepen", "-o", "bug.json")
    result = run("cite", "bug.json", "--import", "careless", "--url", SITE)
    assert (0, False) == (result.code, "#v1" in result.out)
    assert "seatrial replay TRACE --play -o" in result.err
    assert 0 == run("replay", "bug.json", "--import", "careless", "--play", "-o", "bug.html").code
    assert 'class="player running"' in (tmp_path / "bug.html").read_text(encoding="utf-8")


def test_every_cut_or_changed_link_is_refused_or_unharmed(run, story):
    link = link_of(run, "story.json")
    start = link.index("=") + 1
    for index in range(start, len(link), 7):
        assert "damaged" in opened(link[:index])["refusal"][0]
        changed = link[:index] + ("A" if link[index] != "A" else "B") + link[index + 1 :]
        answer = opened(changed)
        assert "refusal" in answer or answer["script"]["steps"] == len(story.actions)


@pytest.mark.parametrize(
    ("link", "reason"),
    [
        ("#v4/trace=ST-2PAWDJDPDQ", "use a newer seatrial"),
        ("#v1/trace=ST-2PAWDJ", "no built-in trace"),
        ("#v1/trace=../story", "damaged"),
        ("#v1/trace=ST-2PAWDJDPDQ/colour=red", "damaged"),
        ("#v1/trace=ST-2PAWDJDPDQ/mutant=quorum-half", "damaged"),
        ("#v1/time=-1", "damaged"),
        ("#v1/seed=1/seed=2", "damaged"),
        ("#v1/mutant=this:s", "there is no mutant"),
        ("#elsewhere", "damaged"),
        pytest.param("#v1/trace=" + "A" * MAX_LENGTH, "at most 32,000 characters", id="long"),
        pytest.param(
            "#v1/trace=" + urlsafe_b64encode(zlib.compress(b" " * 10**7 + b"{}")).decode(),
            "damaged",
            id="bomb",
        ),
        *(
            (f"#v1/moves={pack(moves)}", "damaged")
            for moves in (
                3,
                [3],
                [[0, []]],
                [[0, ["fly"]]],
                [[0, ["restart", "n1"]]],
                [["0", ["split-vote"]]],
            )
        ),
    ],
)
def test_bad_link_gets_one_clear_message(link, reason):
    english, _ = opened(link)["refusal"]
    assert reason in english


@pytest.mark.parametrize("wrapped", [False, True])
@pytest.mark.parametrize("module", ["this", "json", "seatrial.cli.play"])
@pytest.mark.parametrize("key", ["scenario", "mutant", "property_source"])
def test_link_names_no_module(story, key, module, wrapped):
    """A file may name a module that is already imported. A link may not."""
    content = {**story.as_json(), key: f"{module}:loads"}
    content["id"] = trace_id(
        content["scenario"], content["parameters"], content["mutant"], content["actions"]
    )
    link = encode_link({"trace": pack({"verdict": "violated", "trace": content} if wrapped else content)})
    with pytest.raises(WrongUsage, match="damaged" if wrapped else "only the models"):
        replay(link)
    assert "this" not in sys.modules


def test_link_starts_no_driver(story):
    link = encode_link({"trace": pack({**story.as_json(), "scenario": "raft@etcd"})})
    assert "only the models" in opened(link)["refusal"][0]


@pytest.mark.parametrize(
    ("command", "name", "beginning"),
    [
        ("show", "a.html", "<!doctype html>"),
        ("show", "a.MD", "#"),
        ("show", "a.txt", "Counterexample"),
        ("show", "a.dot", "digraph"),
        ("show", "a.py", '"""'),
        ("show", "a.json", "{"),
        ("show", "a", "{"),
        ("cite", "a.bib", "@misc{"),
        ("cite", "a.txt", VOTE_TWICE),
        ("cite", "a.json", "{"),
    ],
)
def test_suffix_selects_the_format(run, tmp_path, command, name, beginning):
    assert 0 == run(command, VOTE_TWICE, "-o", name).code
    assert (tmp_path / name).read_text(encoding="utf-8").startswith(beginning)


@pytest.mark.parametrize(
    ("command", "name"), [("show", "a.tex"), ("show", "a.bib"), ("cite", "a.md"), ("cite", "a.svg")]
)
def test_suffix_of_another_format_is_refused(run, tmp_path, command, name):
    assert_usage_error(run(command, VOTE_TWICE, "-o", name), "has no format for", "or add --format")
    assert not (tmp_path / name).exists()


@pytest.mark.parametrize("command", ["cite", "show", "replay"])
def test_the_id_of_a_link_can_be_cited(run, cache, story, command):
    link = link_of(run, "story.json")
    (cache / f"{story.id}.json").unlink()
    for _ in range(2):
        assert 0 == run(command, link).code
        assert 0 == run("cite", story.id).code


@pytest.mark.parametrize("damage", [{"steps": []}, {"actions": []}, {"steps": None}, {"parameters": None}])
def test_a_damaged_trace_counts_as_missing_and_is_never_stored(run, cache, story, damage):
    run("show", "story.json")
    recent.remember(story.as_json() | damage)
    assert 0 == run("cite", story.id).code
    (cache / f"{story.id}.json").write_text(json.dumps(story.as_json() | damage))
    assert_usage_error(run("cite", story.id), "no recent command printed it")


def test_title_names_the_faults(run):
    assert "after the zone a is lost" in run("cite", "ST-7M3BDLCELN", "--format", "json").json["text"]


def test_long_words_of_a_citation_can_be_broken(run, story):
    bibtex = run("cite", "story.json", "--url", SITE, "--format", "bibtex").out
    (note,) = re.findall(r"note += \{(.*)\},", bibtex)
    _, _, printed = note.replace(r"\symbol{95}", "_").partition(r"\else")
    pieces = re.split(r" |\\allowbreak\{\}", printed)
    assert len(note) > 400
    assert max(map(len, pieces)) < 30


@pytest.mark.parametrize(
    "command",
    [
        "check raft --mutant vote-twice --servers 4 --no-deepen",
        "simulate raft --mutant vote-twice --seed 3",
        "check kubernetes-stacked --control-planes 1 --worker-nodes 1 --events 1",
        "claims no-leader-all-candidates --mutant vote-twice",
        "zoo quorum-half --by simulation",
    ],
)
def test_every_printed_id_opens(run, cache, command):
    printed = set(re.findall(r"ST-\w{10}", run(*command.split()).out))
    assert printed
    for identifier in printed:
        assert 0 == run("show", identifier).code
        assert 0 == run("cite", identifier).code


def test_cache_drops_its_oldest_traces_and_nothing_else(run, cache, story, monkeypatch):
    run("replay", "story.json")
    (cache / "ST-NOTES.json").write_text("my notes")
    assert story.id == replay(story.id).trace.id
    monkeypatch.setattr(recent, "MAX_BYTES", 10)
    other = Cluster("raft")
    other.crash("n1")
    recent.remember({"results": [{"trace": other.trace.as_json()}]})
    assert {"ST-NOTES.json", f"{other.trace.id}.json"} == {file.name for file in cache.iterdir()}
