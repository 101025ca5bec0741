"""The play page on which a click runs a verb. `test_browser.py` clicks through it."""

import json
import re
from base64 import b64decode
from zlib import decompress

import pytest

from seatrial.checker.case import make_case
from seatrial.cli.main import main
from seatrial.cli.play import trace_from_link
from seatrial.core.errors import WrongUsage
from seatrial.teaching.play import Goal, LivePage
from seatrial.teaching.story_page import LiveStory, story_html

pytestmark = pytest.mark.slow


def after(page, *labels):
    """Return the state after clicking the controls with these labels."""
    moves = []
    for label in labels:
        controls = page.respond({"moves": moves})["controls"]
        moves.append(next(control["move"] for control in controls if control["text"][0] == label))
    return page.respond({"moves": moves})


def test_raft_commits_without_an_isolated_server():
    page = LiveStory(make_case("raft", {}))
    state = after(page, "elect n1", "isolate n3", "send a request to n1", "let time pass")
    assert state["events"][0] == "n1 commits v1; n2 stores v1; n2 commits v1"


def test_repairing_a_link_leaves_the_others_cut():
    state = after(LiveStory(make_case("raft", {})), "isolate n1", "reconnect n1 and n2")
    assert set(re.findall(r"\w+ cannot reach \w+", json.dumps(state["scene"]))) == {"n1 cannot reach n3"}


@pytest.mark.parametrize("move", ["copy", "restart:n1", "crash:n9", "take:nothing"])
def test_only_listed_moves_are_accepted(move):
    with pytest.raises(LookupError, match=move):
        LiveStory(make_case("raft", {})).respond({"moves": [move]})


@pytest.mark.parametrize("move", ["copy", "cut:n1"])
def test_link_with_an_invalid_move_is_refused(move):
    with pytest.raises(WrongUsage, match=f"{move} is not a move"):
        trace_from_link(f"#story/{move}", make_case("raft", {}))


def test_events_option_is_not_ignored(tmp_path, capsys):
    with pytest.raises(SystemExit, match="2"):
        main(["play", "raft", "--events", "1", "-o", str(tmp_path / "page.html")])
    assert "--events applies only" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("scenario", "shape"), [("kubernetes-stacked", {}), ("kubernetes-external", {"members": 1})]
)
def test_second_click_repairs_each_part_of_the_picture(scenario, shape):
    page = LiveStory(make_case(scenario, {"zones": 2, "control-planes": 2, "workers": 2, **shape}))
    start = after(page)
    labels = {control["target"]: control["text"][0] for control in start["controls"] if control["target"]}
    hosts = [host for row in start["scene"]["rows"] for host in row]
    targets = {part["target"] for part in (*hosts, *start["scene"]["zones"])}
    targets |= {f"{host['target']} {side}" for host in hosts for side in ("above", "below") if host[side]}
    assert labels.keys() == {target for target in targets if target and not target.startswith(" ")}
    for target, label in labels.items():
        (repair,) = (item["text"][0] for item in after(page, label)["controls"] if item["target"] == target)
        assert without_containers(start) == without_containers(after(page, label, repair))


def without_containers(state):
    """A host that restarts has lost its containers."""
    return [control for control in state["controls"] if not control["move"].startswith("fail_container")]


@pytest.mark.parametrize("scenario", ["kubernetes-stacked", "kubernetes-external"])
def test_each_host_has_one_card(scenario):
    names = [name for name, _ in LivePage(make_case(scenario, {})).data()["models"][0]["cards"]]
    assert "cp1" in names
    assert len(names) == len(set(names))


@pytest.mark.parametrize(
    ("size", "options", "verbs"),
    [(2, {}, {"crash", "crash_zone"}), (4, {"categories": ["partition"]}, {"partition"})],
)
def test_offline_moves_convert_to_traces(size, options, verbs):
    case = make_case("kubernetes-stacked", {"control-planes": size, "zones": 2, "workers": 1})
    page = story_html(case, depth=1, **options)
    data = json.loads(decompress(b64decode(re.search('id="packed">(.*?)<', page)[1])))
    command = f"seatrial play kubernetes-stacked --control-planes {size} --worker-nodes 1 --zones 2"
    assert command == data["command"]
    by_verb = {item["move"].partition(":")[0]: item["move"] for item in data["states"][0]["controls"]}
    assert verbs <= by_verb.keys()
    start = trace_from_link("#story/", case)
    for move in by_verb.values():
        assert len(trace_from_link(f"#story/{move}", case).actions) > len(start.actions)


def test_unreachable_goal_is_refused():
    with pytest.raises(WrongUsage, match="no outage within a depth of 1"):
        story_html(
            make_case("kubernetes-stacked", {}), depth=1, categories=["host"], goal=Goal("", "", "", "")
        )
