"""The lectures: what each sentence claims, the format's errors, and the way through it in a browser."""

import re
import runpy
import shutil
from functools import cache
from itertools import pairwise, product

import pytest
from browser_tabs import blank_tab
from browser_tabs import browser as browser  # noqa: PLC0414  # a fixture
from console import assert_usage_error, run_in_process
from live_sites import shares_bundle, static_server, with_shared_bundle, withhold_python
from narratives import TRACES, stored_replay
from pages import ParsedPage, course_files, stored_replays

from seatrial.checker.case import recorded_case
from seatrial.checker.trace.file import load
from seatrial.checker.trace.library import search_results
from seatrial.teaching import gallery
from seatrial.teaching.course import find_course
from seatrial.teaching.live.pyodide import pyodide_files
from seatrial.teaching.live.site import write_live
from seatrial.teaching.story import Story

pytestmark = pytest.mark.slow

SCRIPTS = runpy.run_path(str(TRACES.parents[1] / "examples" / "lecture_stories.py"))
COURSE = find_course(TRACES, "lecture")
LECTURE, RAFT = COURSE.lecture
SCREENS = {screen.name: screen for screen in LECTURE.screen}

PLAYED = ("course/three-masters", "course/raft-in-brief", "zoo/vote-twice")
"""A cluster, Raft and a counterexample. A deep test in `test_lecture_on_a_phone.py` plays all the traces."""


def writes(cluster):
    return cluster.outcomes("write") == {"acknowledged"}


def down(cluster):
    return [host.name for host in cluster.hosts if not host.is_up]


def pods(cluster):
    return {pod.name: pod.node for pod in cluster.pods}


def members(cluster):
    return {member.name: member.is_up for member in cluster.etcd.members}


def roles(cluster):
    return [server.role for server in cluster.servers]


def logs(cluster):
    return [[entry.value for entry in server.log] for server in cluster.servers]


def terms(cluster):
    return [server.term for server in cluster.servers]


def votes(cluster):
    return [server.vote for server in cluster.servers]


def leaders(cluster):
    return {server.name: server.term for server in cluster.leaders}


def holders(cluster, value):
    return [server.name for server in cluster.servers if value in server.log]


def committed(cluster, value):
    return [server.name for server in cluster.servers if value in server.committed]


def heartbeats(cluster):
    return [item.destination for item in cluster.in_flight if getattr(item.payload, "entries", None) == ()]


def replies(cluster, field):
    """Return a field of the replies in flight that have it, by sender."""
    return {
        item.source: getattr(item.payload, field)
        for item in cluster.in_flight
        if hasattr(item.payload, field)
    }


def last_step(cluster):
    return cluster.steps[-1]


def settled(cluster):
    later = cluster.copy()
    later.settle()
    return later


CLAIMS = {
    "pod": lambda c: c.running == ("p1",),
    "node": lambda c: [host.name for host in c.workers] == ["w1", "w2"],
    "master": lambda c: [host.name for host in c.control_planes] == ["cp1"] and writes(c),
    "api-server": lambda c: pods(c) == {"p1": "w1"} and len(pods(settled(c))) == 2,
    "controller": lambda c: pods(c) == {"p1": "w1", "p2": None},
    "scheduler": lambda c: pods(c).get("p2") == "w2" and c.running == ("p1",),
    "kubelet": lambda c: c.running == ("p1", "p2"),
    "kube-proxy": lambda c: all(len(host.routes) == 2 for host in c.workers),
    "predict-master": lambda c: len(c.control_planes) == 1 and not down(c) and c.running == ("p1", "p2"),
    "master-dies": lambda c: down(c) == ["cp1"] and settled(c).running == ("p1", "p2") and not writes(c),
    "no-replacement": lambda c: (
        "w1" in down(c) and settled(c).running == ("p2",) and len(c["w2"].routes) == 2
    ),
    "three-masters": lambda c: c.balancer == ("cp1", "cp2", "cp3") and not down(c),
    "star": lambda c: {"etcd", "scheduler"} <= {part.name for part in c["cp1"].components if part.is_leader},
    "dead-backend": lambda c: down(c) == ["cp1"] and "cp1" in c.balancer and "gives up" in last_step(c),
    "health-check": lambda c: c.balancer == ("cp2", "cp3") and c.objects == ("b",),
    "stacked": lambda c: members(c) == {"cp1": False, "cp2": True, "cp3": True},
    "predict-stacked": lambda c: down(c) == ["cp1"] and writes(c),
    "no-quorum": lambda c: down(c) == ["cp1", "cp2"] and "gives up" in last_step(c) and not writes(c),
    "external": lambda c: [*members(c)] == ["db1", "db2", "db3"] and len(c.control_planes) == 3,
    "external-survives": lambda c: down(c) == ["cp1", "cp2"] and c.running == ("p1", "p2", "p3"),
    "followers": lambda c: roles(c) == ["follower"] * 3 and not c.steps,
    "timers": lambda c: roles(c) == ["follower"] * 3,
    "candidate": lambda c: roles(c) == ["candidate", "follower", "follower"] and len(c.in_flight) == 2,
    "leader": lambda c: leaders(c) == {"n1": 1} and votes(c) == ["n1", "n1", None],
    "heartbeat": lambda c: heartbeats(c) == ["n2", "n3"],
    "timers-restart": lambda c: replies(c, "success") == {"n2": True, "n3": True},
    "append": lambda c: roles(c)[0] == "leader" and logs(c) == [["v1"], [], []],
    "predict-commit": lambda c: logs(c) == [["v1"], ["v1"], []] and c["n1"].commit_index == 0,
    "commit": lambda c: logs(c) == [["v1"], ["v1"], []] and c["n1"].commit_index == 1,
    "leader-dies": lambda c: not c["n1"].is_up and committed(c, "v1") == ["n2"] and not c.in_flight,
    "refused": lambda c: c["n3"].term == 2 and replies(c, "vote_granted") == {"n2": False},
    "new-leader": lambda c: leaders(c) == {"n2": 3} and c["n3"].vote == "n2" and committed(c, "v1") == ["n2"],
    "predict-two": lambda c: len(members(c)) == 2 and not down(c) and writes(c),
    "two": lambda c: len(members(c)) == 2 and len(down(c)) == 1 and not writes(c),
    "predict-four": lambda c: len(members(c)) == 4 and len(down(c)) == 1 and writes(c),
    "four": lambda c: len(members(c)) == 4 and len(down(c)) == 2 and not writes(c),
    "table": lambda c: (len(members(c)), c.etcd.quorum) == (4, 3),
    "proof": lambda c: (len(members(c)), c.etcd.quorum) == (4, 3),
    "three": lambda c: len(members(c)) == 3 and len(down(c)) == 1 and writes(c),
    "bug": lambda c: roles(c) == ["leader", "follower", "follower"] and c.trace.mutant == "vote-twice",
    "predict-bug": lambda c: roles(c)[2] == "candidate" and c["n3"].term == c["n1"].term,
}
"""What the sentence of each screen of the first lecture says about its state."""

RAFT_CLAIMS = {
    "servers": lambda c: roles(c) == ["follower"] * 5,
    "two-candidates": lambda c: roles(c) == ["down", "candidate", "follower", "follower", "candidate"],
    "predict-split": lambda c: votes(c) == [None, "n2", "n2", "n5", "n5"],
    "split": lambda c: not leaders(c) and replies(c, "vote_granted") == {"n3": False, "n4": False},
    "random": lambda c: not leaders(c) and {message.destination for message in c.in_flight} == {"n1"},
    "head-start": lambda c: terms(c) == [0, 1, 1, 1, 2] and c["n5"].role == "candidate",
    "elected": lambda c: leaders(c) == {"n5": 2} and votes(c).count("n5") == 4,
    "predict-vote-twice": CLAIMS["predict-bug"],
    "heartbeats": lambda c: heartbeats(c) == ["n2", "n3", "n4", "n5"] and not c.trace.mutant,
    "timers-restart": lambda c: [*replies(c, "success").values()] == [True] * 4 and leaders(c) == {"n1": 1},
    "write": lambda c: logs(c) == [["v1"], [], [], [], []] and len(c.in_flight) == 4 and not heartbeats(c),
    "committed": lambda c: len(committed(c, "v1")) == 5,
    "partition": lambda c: {*c.cut_links} == {*product(("n1", "n2"), ("n3", "n4", "n5"))},
    "two-terms": lambda c: leaders(c) == {"n1": 1, "n5": 2} and votes(c).count("n5") == 3,
    "predict-minority": lambda c: holders(c, "v2") == ["n1", "n2"],
    "minority": lambda c: not committed(settled(c), "v2") and committed(c, "v3") == ["n3", "n4", "n5"],
    "predict-no-majority": lambda c: holders(c, "v1") == committed(c, "v1") == ["n1"],
    "heal": lambda c: not c.cut_links and replies(c, "success") == {"n4": False} and c["n1"].term == 1,
    "step-down": lambda c: (c["n1"].role, c["n1"].term) == ("follower", 2),
    "predict-no-step-down": lambda c: leaders(c) == {"n1": 1} and roles(c)[1] == "candidate",
    "predict-old-log": lambda c: (c["n1"].role, c["n1"].term, {*map(len, logs(c))}) == ("candidate", 3, {2}),
    "old-log": lambda c: replies(c, "vote_granted") == {"n2": True, "n3": False, "n4": False, "n5": False},
    "predict-no-log-check": lambda c: c["n3"].role == "candidate" and not c["n3"].log and committed(c, "v1"),
    "next-entry": lambda c: leaders(c) == {"n5": 4} and logs(c)[4] == ["v1", "v3", "v4"] and c.in_flight,
    "mismatch": lambda c: replies(c, "success") == {"n1": False} and logs(c)[0] == ["v1", "v2"],
    "repair": lambda c: logs(c) == [["v1", "v3", "v4"]] * 5,
    "predict-no-match": lambda c: leaders(c) == {"n1": 3, "n2": 2} and logs(c) == [["v1", "v3"], ["v2"], []],
    "figure-8-a": lambda c: leaders(c) == {"n1": 2} and holders(c, "v2") == ["n1", "n2"],
    "figure-8-b": lambda c: not c["n1"].is_up and leaders(c) == {"n5": 3} and logs(c)[4] == ["v1", "v3"],
    "predict-figure-8": lambda c: leaders(c) == {"n1": 4} and len(holders(c, "v2")) == 3,
    "figure-8-d": lambda c: (
        leaders(c) == {"n5": 5} and holders(c, "v2") == holders(c, "v4") == ["n1"] and not c["n1"].is_up
    ),
    "own-term": lambda c: len(holders(c, "v4")) == 3 and committed(c, "v2") == committed(c, "v4") == ["n1"],
    "figure-8-e": lambda c: replies(c, "vote_granted") == {"n2": False, "n3": False, "n4": True},
    "predict-old-term": lambda c: leaders(c) == {"n1": 3} and c["n1"].log[0].term == 1 and committed(c, "v1"),
}

TWO_LEADERS = "n1 and n3 were both elected in term 1"
FIGURE_8 = "n2 leads term 4 without v1 (term 1) at index 1, committed in term 3"
VIOLATIONS = {
    "two-leaders": TWO_LEADERS,
    "citation": TWO_LEADERS,
    "vote-twice": TWO_LEADERS,
    "no-majority": "n2 leads term 2 without v1 (term 1) at index 1, committed",
    "no-step-down": "n1 and n2 both lead term 2",
    "no-log-check": "n3 leads term 2 without v1 (term 1) at index 1, committed",
    "no-match": "the logs of n1 and n2 both have an entry of term 3 at index 2, but at index 1",
    "old-term": FIGURE_8,
    "editor": FIGURE_8,
}
"""The screens at the end of a counterexample, and the beginning of its finding."""

EACH_LECTURE = pytest.mark.parametrize("lecture", [LECTURE, RAFT], ids=["first", "raft"])


def each_screen(*, is_violation):
    screens = [
        pytest.param(lecture, screen, id=f"{lecture.name}/{screen.name}")
        for lecture in (LECTURE, RAFT)
        for screen in lecture.screen
        if (screen.name in VIOLATIONS) == is_violation
    ]
    return pytest.mark.parametrize(("lecture", "screen"), screens)


def claim(lecture, screen):
    return (CLAIMS if lecture is LECTURE else RAFT_CLAIMS)[screen.name]


@cache
def stories(trace):
    replayed = stored_replay(trace)
    run = replayed.run[:-1] if replayed.trace.mutant else replayed.run  # a story cannot pass a violation
    if trace == "zoo/commit-quorum-half":
        run = run[:6]  # the commit itself violates another property
    return Story.along(recorded_case(replayed.trace), run)


@cache
def items(site, name):
    """Return the HTML of each screen of a lecture, by its name."""
    page = (site / f"lecture-{name}.html").read_text(encoding="utf-8")
    return dict(re.findall(r'<li data-screen="([^"]+)"(.*?)</li>', page, re.DOTALL))


def steps_of(site, lecture):
    """Return the step that the page shows on each screen."""
    return {
        name: int(re.search(r'data-step="(\d+)', item)[1]) for name, item in items(site, lecture.name).items()
    }


def picture(site, lecture, name):
    """Return the English words of a screen's still picture."""
    markup = re.search(r'</h2>(.*)<p class="source">', items(site, lecture.name)[name], re.DOTALL)[1]
    english = re.sub(r'<(t?span) class="zh".*?</\1>|<div class="zh">.*?</div>', "", markup, flags=re.DOTALL)
    return " ".join(re.sub(r"<[^>]+>", " ", english).split())


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    """Both lectures, with live players for the `PLAYED` traces."""
    directory = tmp_path_factory.mktemp("lecture") / "some site"
    with with_shared_bundle():
        live = write_live(
            directory, pyodide_files(), stored_replays(TRACES / f"{name}.json" for name in PLAYED)
        )
    for name, text in course_files(COURSE, live=live).items():
        (directory / name).write_text(text, encoding="utf-8")
    return directory


@pytest.fixture(scope="module")
def steps(site):
    return steps_of(site, LECTURE)


@pytest.fixture(scope="module")
def url(site):
    with static_server(site.parent) as root:
        yield f"{root}some%20site/"


@pytest.fixture
def open_page(browser, tmp_path):
    def open_page(address, width=1280, height=720, *, loads_python=False):
        tab.resize(width, height)
        if not loads_python:
            withhold_python(tab.page)
        tab.page.goto(address)
        return tab.page

    with blank_tab(browser, tmp_path) as tab:
        yield open_page
    own = ("external request: http://127.0.0.1:", "external request: blob:", "external request: file:")
    assert [] == [error for error in tab.errors if not error.startswith(own) and "404" not in error]


def with_site(test):
    return pytest.mark.slow(shares_bundle(test))


# The sentences


@EACH_LECTURE
def test_each_screen_is_one_short_sentence_in_both_languages(lecture):
    for screen in lecture.screen:
        assert len(screen.text.english.split()) <= 17, screen.name
        assert re.fullmatch(r"[^.?]+[.?]", screen.text.english), screen.name
        assert re.fullmatch(r"[^。？]*[\u4e00-\u9fff][^。？]*[。？]", screen.text.chinese), screen.name
        assert screen.predict == screen.text.english.endswith("?"), screen.name


@EACH_LECTURE
def test_class_predicts_at_least_five_results_before_they_are_shown(lecture):
    questions = [(screen, answer) for screen, answer in pairwise(lecture.screen) if screen.predict]
    assert len(questions) >= 5
    assert all(screen.trace == answer.trace for screen, answer in questions)


def test_released_links_keep_their_screens():
    names = """pod node master api-server controller scheduler kubelet kube-proxy predict-master master-dies
        no-replacement three-masters dead-backend health-check stacked predict-stacked no-quorum external
        external-survives followers candidate leader append predict-commit commit new-leader predict-four four
        proof three bug predict-bug two-leaders citation"""
    released = names.split()
    assert released == [name for name in SCREENS if name in released]


@pytest.mark.parametrize("name", SCRIPTS["STORIES"])
def test_story_gives_its_bundled_trace(name):
    """After an intended change, run examples/lecture_stories.py."""
    assert SCRIPTS["trace_of"](name) == load(TRACES / "course" / f"{name}.json")


@with_site
@each_screen(is_violation=False)
def test_sentence_is_true_of_the_state_on_its_screen(lecture, screen, site):
    assert claim(lecture, screen)(stories(screen.trace)[steps_of(site, lecture)[screen.name]])
    assert "Counterexample" not in picture(site, lecture, screen.name)


@with_site
@each_screen(is_violation=True)
def test_violation_is_the_end_of_a_counterexample_that_a_search_found(lecture, screen, site):
    replayed = stored_replay(screen.trace)
    assert replayed.finding.startswith(VIOLATIONS[screen.name])
    assert steps_of(site, lecture)[screen.name] == replayed.seen_after
    assert (replayed.trace.id, replayed.trace.property) in search_results()
    assert screen.exercise or replayed.trace.id in picture(site, lecture, screen.name)


@with_site
@EACH_LECTURE
def test_each_screen_changes_something_and_its_sentence_is_news(lecture, site):
    """This also shows that the claims can fail."""
    steps = steps_of(site, lecture)
    for before, screen in pairwise(lecture.screen):
        if before.trace != screen.trace:
            continue
        if steps[before.name] == steps[screen.name]:
            assert picture(site, lecture, before.name) != picture(site, lecture, screen.name) or (
                before.focus != screen.focus
            ), screen.name
        elif screen.name not in {*VIOLATIONS, "stacked"}:  # cp1 has died earlier
            assert steps[before.name] < steps[screen.name], screen.name
            assert not claim(lecture, screen)(stories(screen.trace)[steps[before.name]]), screen.name


# The pictures


@with_site
@pytest.mark.parametrize(
    ("lecture", "name", "shown", "absent"),
    [
        (LECTURE, "master", "★ acts as the leader", None),
        (LECTURE, "kubelet", "container runtime", None),
        (LECTURE, "kube-proxy", "kube-proxy", "container runtime"),
        (LECTURE, "three-masters", "load balancer", "acts as the leader"),
        (LECTURE, "star", "★ acts as the leader", None),
        (LECTURE, "stacked", "data: b", "data: empty"),
        (LECTURE, "no-quorum", "timed out", None),
        (LECTURE, "leader", "voted for n1 voted for n1", "n1 voted for n1 voted for n1"),
        (LECTURE, "predict-commit", "client write v1 no answer", "OK"),
        (LECTURE, "commit", "client write v1 ✓ OK", "no answer"),
        (LECTURE, "two", "1 of 2", None),
        (LECTURE, "table", "Members 1 2 3 4 5 Quorum 1 2 2 3 3 Failures survived 0 0 1 1 2", None),
        (LECTURE, "two-leaders", "voted for n1, n3", None),
        (RAFT, "minority", "write v2 no answer client write v3 ✓ OK", None),
        (RAFT, "editor", "def is_committed_by_counting", None),
    ],
    ids=lambda value: value if isinstance(value, str) and value.isascii() else "",
)
def test_picture_shows_what_its_sentence_names(site, lecture, name, shown, absent):
    words = picture(site, lecture, name)
    assert shown in words
    assert absent is None or absent not in words


@with_site
def test_no_worker_vanishes_and_no_election_is_skipped(site):
    pictures = [picture(site, LECTURE, name) for name in SCREENS]
    assert all("w2" in words for words in pictures if "w1" in words)
    assert {"0", "1", "2", "3"} == {term for words in pictures for term in re.findall(r"term (\d)", words)}


@with_site
def test_only_leaders_of_one_term_are_marked_as_rivals(site):
    screens = items(site, RAFT.name)
    assert {"vote-twice": 2, "no-step-down": 2} == {
        name: item.count('"rival"') for name, item in screens.items() if "rival" in item
    }


@with_site
def test_shortest_ring_runs_out_first_and_a_heartbeat_refills_a_ring(site):
    def rings(lecture, name):
        return [*map(float, re.findall(r'stroke-dasharray="(\S+) 1"', items(site, lecture.name)[name]))]

    for lecture, name, first in ((LECTURE, "timers", 0), (RAFT, "random", 4), (RAFT, "partition", 4)):
        shares = rings(lecture, name)
        assert min(filter(None, shares)) == shares[first]
        assert 1 == shares.count(shares[first])
    for lecture, name in ((LECTURE, "heartbeat"), (RAFT, "heartbeats")):
        leader, *followers = zip(rings(lecture, name), rings(lecture, "timers-restart"), strict=True)
        assert (0, 0) == leader
        assert all(0 < before < after for before, after in followers)


@with_site
@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("api-server", ["kubectl → apiserver (cp1)"]),
        ("no-replacement", ["w1: down, p1 (not running"]),
        ("timers", ["commit 0, 12% of its election timer left; n2"]),
        ("commit", ["client → n1: write v1, acknowledged"]),
        ("two-leaders", ["voted for n1 and n3"]),
        ("dead-backend", ["cp1: down", "load balancer → apiserver (cp1), stops here"]),
        ("no-quorum", ["→ etcd (cp3), stops here", "etcd has no quorum"]),
        ("refused", ["n1: down", "n3: candidate of term 2", "n2 → n3: vote refused"]),
    ],
)
def test_screen_reader_gets_the_state_in_words(site, name, words):
    description = items(site, LECTURE.name)[name].partition('class="hidden description"')[2]
    assert [] == [part for part in words if part not in description]


# A teacher's own lecture

OWN = """
[[lecture]]
name = "my lecture"
title.english = "Mine"

[[lecture.screen]]
name = "first"
text.english = "<b>n1</b> leads."
trace = "election"
when = { n1 = "leader" }
focus = ["n1"]
"""


def build(directory, text, capsys):
    shutil.copy(TRACES / "course" / "election.json", directory)
    (directory / "course.toml").write_text(text, encoding="utf-8")
    return run_in_process(capsys, "gallery", directory / "site", "--traces", directory)


def test_own_lecture_is_the_first_link_and_its_text_stays_text(tmp_path, capsys):
    assert 0 == build(tmp_path, OWN, capsys).code
    index = ParsedPage((tmp_path / "site" / "index.html").read_text(encoding="utf-8"))
    assert "lecture-my%20lecture.html" == index.all("a")[0]["href"]
    page = ParsedPage((tmp_path / "site" / "lecture-my lecture.html").read_text(encoding="utf-8"))
    assert "<b>n1</b> leads." in page.text
    assert [("3", None)] == [(item["data-step"], item.get("data-player")) for item in page.all("li")]


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ('["n1"]', '["log"]', "did you mean logs"),
        ('"election"', '"elections"', "did you mean election"),
        ('n1 = "leader"', 'n2 = "leader"', "has no state"),
        ("focus =", "fokus =", "fokus"),
        ("focus =", 'predict = "false"\nfocus =', "predict"),
        ('focus = ["n1"]', 'lemma = "no-such-lemma"', "the screen first: there is no lemma"),
        ("focus =", "cite = true\nfocus =", "only one of focus, lemma and cite"),
        ("focus =", "members = [3]\nfocus =", "or else members or exercise"),
        ('focus = ["n1"]', "members = [0]", "use 1 or more"),
        ('focus = ["n1"]', 'exercise = "comit"', "did you mean commit"),
        ('"my lecture"', '"../up"', "cannot be part of a file name"),
        (OWN, OWN + OWN, "two lectures are named"),
        (OWN, OWN + OWN[OWN.index("[[lecture.screen]]") :], "two screens are named"),
        (OWN[OWN.index("[[lecture.screen]]") :], "screen = []", "has no screen"),
        (OWN, "", "add a [[lesson]] or a [[lecture]]"),
    ],
    ids=range(15),
)
def test_mistake_in_a_lecture_is_one_error(old, new, message, tmp_path, capsys):
    assert_usage_error(build(tmp_path, OWN.replace(old, new), capsys), message)


def test_focus_on_a_process_of_raft_that_is_no_server_builds_as_in_release_0_8(tmp_path, capsys):
    shutil.copy(TRACES / "course" / "retried-write.json", tmp_path)
    text = OWN.replace('"election"', '"retried-write"').replace('["n1"]', '["clients"]')
    assert 0 == build(tmp_path, text, capsys).code


@pytest.fixture
def builds(monkeypatch):
    """A list that gets an item for each full build."""
    calls = []
    original = gallery.draw_slides
    monkeypatch.setattr(gallery, "draw_slides", lambda *given: calls.append(given) or original(*given))
    return calls


def test_edited_sentence_rewrites_only_its_page_as_a_full_build_would(tmp_path, capsys, builds):
    edited = OWN.replace("leads.", "has won.")
    (tmp_path / "fresh").mkdir()
    build(tmp_path, OWN, capsys)
    assert 0 == build(tmp_path, edited, capsys).code
    assert 1 == len(builds)
    page = (tmp_path / "site" / "lecture-my lecture.html").read_bytes()
    build(tmp_path / "fresh", edited, capsys)
    assert b"has won." in page
    assert page == (tmp_path / "fresh" / "site" / "lecture-my lecture.html").read_bytes()


@pytest.mark.parametrize(
    "change", ["state", "title", "trace", "deleted page", "edited page", "damaged record"]
)
def test_any_other_change_builds_everything(change, tmp_path, capsys, builds, monkeypatch):
    cache_directory = tmp_path.with_name(f"{tmp_path.name}-cache")
    monkeypatch.setenv("SEATRIAL_CACHE_DIR", str(cache_directory))
    build(tmp_path, OWN, capsys)
    (record,) = cache_directory.glob("site-*")
    if change == "trace":
        shutil.copy(TRACES / "course" / "restart.json", tmp_path)
    elif change == "deleted page":
        (tmp_path / "site" / "election.html").unlink()
    elif change == "edited page":
        page = tmp_path / "site" / "election.html"
        page.write_bytes(page.read_bytes().replace(b"n1", b"n9"))
    elif change == "damaged record":
        record.write_text("[1]", encoding="utf-8")
    edits = {"state": OWN.replace('"leader"', '"candidate"'), "title": OWN.replace("Mine", "Ours")}
    assert 0 == build(tmp_path, edits.get(change, OWN), capsys).code
    assert 2 == len(builds)


# In a browser

MEASURE = """() => {
  const page = document.querySelector("iframe.current").contentDocument;
  const roots = [document.documentElement, page.documentElement];
  const areas = [...roots, document.querySelector("#screens"), ...page.querySelectorAll("#stage")];
  const excess = (area) => [area.scrollHeight - area.clientHeight, area.scrollWidth - area.clientWidth];
  const size = (element) => parseFloat(getComputedStyle(element).fontSize);
  return {
    overflow: Math.max(...areas.flatMap(excess)),
    sentence: size(document.querySelector(".current h2")),
    picture: size(page.querySelector(".rows, #cluster text")),
    lit: Array.from(page.querySelectorAll(".lit"), (element) => element.dataset.name),
  };
}"""

SMALLEST_POINTS = """() => {
  const texts = [...document.querySelectorAll("#screens :is(text, p, td, pre)")];
  const scale = (element) => element.getScreenCTM?.().a ?? 1;
  const points = (element) => 0.75 * scale(element) * parseFloat(getComputedStyle(element).fontSize);
  return Math.min(...texts.filter((element) => element.getBoundingClientRect().width > 1).map(points));
}"""

OVERFLOWING_VOTES = """() => [...document.querySelectorAll(".ballot")]
  .filter(({ children: [box, text] }) => text.getBBox().width > box.getBBox().width - 8)
  .map((ballot) => ballot.textContent)"""

REMEMBER_PLAYING = """(button) => new MutationObserver(() => {
  if (button.matches(".playing")) button.dataset.played = "";
}).observe(button, { attributeFilter: ["class"] })"""
"""Marks a player's button, because a busy test may not look while it plays."""

CRASHES = {
    "predict-stacked": ("[data-name=cp3] > button", "[data-name=cp3].down"),
    "leader": ("[data-server=n1]", "[data-server=n1][data-role=down]"),
}
"""For a screen of each player, selectors of a control that crashes a machine, and of that machine then."""


def wait_for_step(page, step):
    """Wait until the current player shows a step, and return its frame."""
    frame = page.frame_locator("iframe.current.loaded")
    frame.locator("#where", has_text=re.compile(rf"^(step )?{step} (of|/) ")).wait_for(state="attached")
    return frame


def assert_right_arrow_goes_through(page, screens, steps, smallest):
    """Check consecutive screens and their players. `smallest` is the least size of a picture's text."""
    for screen in screens:
        page.wait_for_url(f"**#{screen.name}")
        assert screen.text.english in page.locator(".current h2").inner_text()
        frame = wait_for_step(page, steps[screen.name])
        if screen.lemma or screen.cite or screen.members or screen.exercise:
            assert page.locator(".current .sheet").is_visible()
        else:
            page.wait_for_function(f"() => ({MEASURE})().overflow <= 1")
            measured = page.evaluate(MEASURE)
            named = {name.rpartition("/")[2] for name in screen.focus} - {"votes", "client", "timers"}
            assert named == {*measured["lit"]}, screen.name
            marks = page.locator(".current .marks text").all_text_contents()
            assert marks == frame.locator(".marks text:visible").all_text_contents(), screen.name
            assert measured["picture"] >= smallest, screen.name
            assert measured["sentence"] >= 1.8 * smallest
        page.keyboard.press("ArrowRight")


@with_site
@pytest.mark.parametrize(
    ("first", "last"), [("three-masters", "no-quorum"), ("leader", "commit"), ("bug", "citation")]
)
def test_right_arrow_goes_through_the_lecture_before_python_has_loaded(open_page, url, steps, first, last):
    start, end = map([*SCREENS].index, (first, last))
    page = open_page(f"{url}{LECTURE.page}#{first}")
    assert_right_arrow_goes_through(page, LECTURE.screen[start : end + 1], steps, smallest=18)
    page.keyboard.press("ArrowLeft")
    assert f"#{LECTURE.screen[min(end, len(SCREENS) - 2)].name}" == page.evaluate("location.hash")


@with_site
def test_teacher_takes_over_and_returns_with_the_keyboard(open_page, url, steps):
    """Every player loads Python while the first screen is shown. That is slow, so all takeovers share it."""
    page = open_page(f"{url}{LECTURE.page}", loads_python=True)
    for index in range(2):
        frame = page.frame_locator("iframe").nth(index)
        frame.locator("#loading[hidden]:not(:has([value='0']))").wait_for(state="attached")
    assert "#pod" == page.evaluate("location.hash")

    def take_over(name):
        page.evaluate("name => { location.hash = name; }", name)
        page.wait_for_selector(f'.current[data-screen="{name}"]', state="attached")
        frame = wait_for_step(page, steps[name])
        page.keyboard.press("t")
        return frame

    # Single steps end with the takeover.
    frame = take_over("star")
    frame.locator("#single").press("Enter")
    frame.locator("#single[aria-pressed=true]").wait_for()
    page.keyboard.press("Escape")
    page.keyboard.press("ArrowRight")
    wait_for_step(page, steps["dead-backend"])
    assert "false" == frame.locator("#single").get_attribute("aria-pressed")
    assert ["1", "2"] == frame.locator(".badge text").all_text_contents()

    for name, (control, result) in CRASHES.items():
        frame = take_over(name)
        frame.locator(control).press("Enter")
        frame.locator(result).wait_for()
        page.keyboard.press("Escape")
        frame.locator(result).wait_for(state="detached")
        wait_for_step(page, steps[name])
        page.keyboard.press("ArrowRight")
        assert f"#{[*SCREENS][[*SCREENS].index(name) + 1]}" == page.evaluate("location.hash")


@with_site
@EACH_LECTURE
def test_handout_has_legible_text_and_ends_a_page_after_each_question(open_page, site, lecture):
    page = open_page((site / lecture.page).as_uri(), width=688)  # A4 without its margins
    page.emulate_media(media="print")
    smallest = page.evaluate(SMALLEST_POINTS)
    assert smallest >= 7
    assert 688 == page.evaluate("document.documentElement.scrollWidth")  # or else the browser shrinks it
    assert [] == page.evaluate(OVERFLOWING_VOTES)
    breaks = page.eval_on_selector_all(
        "#screens > li",
        "all => all.map(li => getComputedStyle(li)).map(style => [style.breakBefore, style.breakAfter])",
    )
    assert [screen.predict for screen in lecture.screen] == [pair == ["avoid", "page"] for pair in breaks]


@with_site
def test_messages_travel_to_the_next_screen_and_stop_there(open_page, url, steps):
    page = open_page(f"{url}{LECTURE.page}#candidate")
    page.emulate_media(reduced_motion="no-preference")
    frame = wait_for_step(page, steps["candidate"])
    frame.locator("#play").evaluate(REMEMBER_PLAYING)
    page.keyboard.press("ArrowRight")
    frame.locator("#play[data-played]:not(.playing)").wait_for(state="attached")
    assert f"{steps['leader']} / 25" == frame.locator("#where").text_content()


@with_site
def test_player_that_waits_for_python_does_not_stay_below_the_next_sentence(open_page, url, steps):
    page = open_page(f"{url}{LECTURE.page}#predict-stacked")
    frame = wait_for_step(page, steps["predict-stacked"])
    assert not page.locator(".current .still").is_visible()
    page.keyboard.press("t")
    frame.locator("[data-name=cp3] > button").press("Enter")
    page.keyboard.press("Escape")
    page.keyboard.press("ArrowRight")
    page.locator("[data-screen=no-quorum] .still").wait_for()


@with_site
def test_every_still_picture_of_the_cluster_differs_from_the_one_before(site):
    page = (site / LECTURE.page).read_text(encoding="utf-8")
    pictures = re.findall(r'<div class="still"><div class="en">(.*?)</div>', page, re.DOTALL)
    assert len(pictures) > 20
    assert all(picture != before for before, picture in pairwise(pictures))


@with_site
def test_player_follows_the_language_of_the_lecture(open_page, url, steps):
    page = open_page(f"{url}{LECTURE.page}#three-masters")
    frame = wait_for_step(page, steps["three-masters"])
    page.get_by_role("button", name="繁體中文").click()
    frame.locator(".lit", has_text="負載平衡器").wait_for()
    assert SCREENS["three-masters"].text.chinese == page.locator(".current h2").inner_text()


@with_site
def test_without_a_server_the_lecture_has_still_pictures_and_prints_every_id(open_page, site):
    page = open_page(f"{(site / LECTURE.page).as_uri()}#four")
    assert page.locator(".current .still svg").first.is_visible()
    assert not page.locator("#take-over").is_visible()
    page.emulate_media(media="print")
    identifiers = page.locator(".source:visible a").all_inner_texts()
    assert [load(TRACES / f"{screen.trace}.json").id for screen in LECTURE.screen] == identifiers
