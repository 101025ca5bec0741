"""A link shows the same run in every release. `links-v1.json` has the role, term and log of each server."""

import json
import shlex
from pathlib import Path

import pytest
from console import run_in_process
from seatrial import replay
from seatrial.checker.stepping.short_link import shortest_field
from seatrial.checker.trace.link import decode_link, encode_link
from seatrial.teaching.running.page import RunningPage
from seatrial.teaching.running.setup import Setup
from seatrial.teaching.story_page import LiveStory

pytestmark = pytest.mark.slow

LINKS = json.loads(Path(__file__).with_name("links-v1.json").read_text(encoding="utf-8"))
SHORT = json.loads(Path(__file__).with_name("links-v2.json").read_text(encoding="utf-8"))
CITED = {
    identifier: link
    for file in sorted(Path(__file__).parent.glob("*/links.json"))
    for identifier, link in json.loads(file.read_text(encoding="utf-8")).items()
}
RUNS = json.loads(Path(__file__).with_name("played-runs.json").read_text(encoding="utf-8"))
RELEASE_0_8 = Path(__file__).with_name("0.8.0")
PLAYED = json.loads((RELEASE_0_8 / "played-links.json").read_text(encoding="utf-8"))
RUNNING = json.loads((RELEASE_0_8 / "running-links.json").read_text(encoding="utf-8"))

WRITTEN_AGAIN = {
    "ST-C3Y5PYSGU3": "needs an earlier model, and a correction must not lengthen its link",
    "ST-SUIKW7H2VR": "a story",
    "ST-E7AKWK6ECA": "an outage with external etcd",
    "ST-ZLMB2YCQT7": "a mutant",
    "ST-7W3LSUYZYM": "a story of a later release",
}
"""A short link of each kind. Writing a link takes twice as long as opening it."""


@pytest.mark.parametrize("link", LINKS, ids=range(len(LINKS)))
def test_link_of_version_1_shows_the_same_run(link):
    page = RunningPage(Setup({"servers": 5}))
    opened = page.respond({"wants": "open", "link": link})
    stretch = page.respond({"wants": "frames", "run": opened["run"], "time": opened["time"]})
    servers = [stretch["servers"][number] for number in stretch["frames"][0]["servers"]]
    assert LINKS[link] == [[server["role"][0], server["term"], server["log"]] for server in servers]


@pytest.mark.parametrize("identifier", SHORT)
def test_a_short_link_of_version_2_replays_its_trace(identifier):
    assert identifier == replay(SHORT[identifier]).trace.id


@pytest.mark.parametrize("identifier", CITED)
def test_a_cited_link_replays_its_trace_and_stays_short(identifier):
    replayed = replay(CITED[identifier])
    assert identifier == replayed.trace.id
    assert replayed.finding is not None
    if identifier in WRITTEN_AGAIN:
        link = encode_link({"trace": shortest_field(replayed.trace)})
        assert len(link) < 1.2 * len(CITED[identifier])  # versions of zlib differ a little
        if decode_link(link)["trace"] != decode_link(CITED[identifier])["trace"]:
            assert identifier == replay(link).trace.id


@pytest.mark.parametrize("identifier", PLAYED)
def test_a_link_of_version_3_repeats_the_moves_in_a_cluster(identifier):
    fields = decode_link(PLAYED[identifier])
    request = {**fields, "step": int(fields.get("step", 0)), "moves": fields["story"].split("/")}
    saved = LiveStory.of("kubernetes-stacked").respond({**request, "wants": "trace"})
    assert identifier == json.loads(saved["trace"])["id"]


@pytest.mark.parametrize("arguments", RUNS)
def test_play_saves_the_run_of_a_link_under_its_id(arguments, tmp_path, capsys):
    assert 0 == run_in_process(capsys, "play", *shlex.split(arguments), "-o", tmp_path / "run.json").code
    assert RUNS[arguments] == json.loads((tmp_path / "run.json").read_bytes())["id"]


@pytest.mark.parametrize("identifier", RUNNING)
def test_a_link_of_version_3_repeats_the_moves_in_the_running_raft(identifier):
    page = RunningPage(Setup({"servers": 5}))
    opened = page.respond({"wants": "open", "link": RUNNING[identifier]})
    saved = page.respond({"wants": "trace", "run": opened["run"], "time": opened["time"]})
    assert f"{identifier}.json" == saved["name"]
