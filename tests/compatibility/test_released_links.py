"""A link shows the same run in every release. `links-v1.json` has the role, term and log of each server."""

import json
from pathlib import Path

import pytest
from seatrial import replay
from seatrial.teaching.running.page import RunningPage
from seatrial.teaching.running.setup import Setup

LINKS = json.loads(Path(__file__).with_name("links-v1.json").read_text(encoding="utf-8"))
SHORT = json.loads(Path(__file__).with_name("links-v2.json").read_text(encoding="utf-8"))
CITED = {
    identifier: link
    for file in sorted(Path(__file__).parent.glob("*/links.json"))
    for identifier, link in json.loads(file.read_text(encoding="utf-8")).items()
}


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
def test_a_cited_link_replays_its_trace(identifier):
    replayed = replay(CITED[identifier])
    assert identifier == replayed.trace.id
    assert replayed.finding is not None
