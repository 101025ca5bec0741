"""The lecture: what each sentence claims, the format's errors, and the way through it in a browser."""

import re
import shutil
from functools import cache, partial
from http.server import ThreadingHTTPServer
from itertools import pairwise
from threading import Thread

import pytest
from console import assert_usage_error, run_in_process, start_subprocess, wait_for_exit
from narratives import TRACES
from pages import ParsedPage
from prerequisites import required_program
from test_browser import Tab
from test_browser import browser as browser  # noqa: PLC0414  # a fixture
from test_live_site import QuietHandler

from seatrial import replay
from seatrial.checker.case import recorded_case
from seatrial.checker.trace.file import load
from seatrial.checker.trace.library import search_results
from seatrial.teaching.course import find_course
from seatrial.teaching.story import Story

(LECTURE,) = find_course(TRACES, "lecture").lecture
SCREENS = {screen.name: screen for screen in LECTURE.screen}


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
    "no-replacement": lambda c: "w1" in down(c) and settled(c).running == ("p2",),
    "three-masters": lambda c: c.balancer == ("cp1", "cp2", "cp3") and not down(c),
    "dead-backend": lambda c: down(c) == ["cp1"] and "cp1" in c.balancer and "gives up" in last_step(c),
    "health-check": lambda c: c.balancer == ("cp2", "cp3") and c.objects == ("b",),
    "stacked": lambda c: members(c) == {"cp1": False, "cp2": True, "cp3": True},
    "predict-stacked": lambda c: down(c) == ["cp1"] and writes(c),
    "no-quorum": lambda c: down(c) == ["cp1", "cp2"] and c.etcd.quorum == 2 and not writes(c),
    "external": lambda c: [*members(c)] == ["db1", "db2", "db3"] and len(c.control_planes) == 3,
    "external-survives": lambda c: down(c) == ["cp1", "cp2"] and c.running == ("p1", "p2"),
    "followers": lambda c: roles(c) == ["follower"] * 3 and not c.steps,
    "candidate": lambda c: roles(c) == ["candidate", "follower", "follower"] and len(c.in_flight) == 2,
    "leader": lambda c: roles(c)[0] == "leader" and last_step(c).endswith("granted) from n2"),
    "append": lambda c: roles(c)[0] == "leader" and logs(c) == [["v1"], [], []],
    "predict-commit": lambda c: logs(c) == [["v1"], ["v1"], []] and c["n1"].commit_index == 0,
    "commit": lambda c: logs(c) == [["v1"], ["v1"], []] and c["n1"].commit_index == 1,
    "new-leader": lambda c: not c["n1"].is_up and roles(c)[1] == "leader" and logs(c)[1] == ["v1"],
    "predict-four": lambda c: len(members(c)) == 4 and len(down(c)) == 1 and writes(c),
    "four": lambda c: len(members(c)) == 4 and len(down(c)) == 2 and not writes(c),
    "proof": lambda c: (len(members(c)), c.etcd.quorum) == (4, 3),
    "three": lambda c: len(members(c)) == 3 and len(down(c)) == 1 and writes(c),
    "bug": lambda c: roles(c) == ["leader", "follower", "follower"] and c.trace.mutant == "vote-twice",
    "predict-bug": lambda c: roles(c)[2] == "candidate" and c["n3"].term == c["n1"].term,
}
"""What the sentence of each screen says about its state."""

AFTER_THE_VIOLATION = ("two-leaders", "citation")


@cache
def stories(trace):
    replayed = replay(TRACES / f"{trace}.json")
    run = replayed.run[:-1] if replayed.trace.mutant else replayed.run  # a story cannot pass a violation
    return Story.along(recorded_case(replayed.trace), run)


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    required_program("npm", "install Node.js")
    directory = tmp_path_factory.mktemp("lecture") / "some site"
    result = wait_for_exit(start_subprocess("gallery", directory, "--live", "--course", "lecture"))
    assert 0 == result.code, result.err
    return directory


@pytest.fixture(scope="module")
def steps(site):
    """The step that the page shows on each screen."""
    items = ParsedPage((site / LECTURE.page).read_text(encoding="utf-8")).all("li")
    return {item["data-screen"]: int(item["data-step"]) for item in items}


@pytest.fixture(scope="module")
def url(site):
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(QuietHandler, directory=site.parent)) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/some%20site/"
        server.shutdown()


@pytest.fixture
def open_page(browser, tmp_path):
    tabs = []

    def open_page(address, width=1280, height=720, **options):
        tabs.append(Tab(browser, tmp_path, viewport={"width": width, "height": height}, **options))
        tabs[-1].page.goto(address)
        return tabs[-1].page

    yield open_page
    own = ("external request: http://127.0.0.1:", "external request: blob:", "external request: file:")
    for tab in tabs:
        assert [] == [error for error in tab.errors if not error.startswith(own) and "404" not in error]
        tab.context.close()


def with_site(test):
    return pytest.mark.slow(pytest.mark.xdist_group("lecture")(test))


# The sentences


def test_each_screen_is_one_short_sentence_in_both_languages():
    for screen in LECTURE.screen:
        assert len(screen.text.english.split()) <= 17, screen.name
        assert re.fullmatch(r"[^.?]+[.?]", screen.text.english), screen.name
        assert re.fullmatch(r"[^。？]*[\u4e00-\u9fff][^。？]*[。？]", screen.text.chinese), screen.name
        assert screen.predict == screen.text.english.endswith("?"), screen.name


def test_class_predicts_at_least_five_results_before_they_are_shown():
    questions = [(screen, answer) for screen, answer in pairwise(LECTURE.screen) if screen.predict]
    assert len(questions) >= 5
    assert all(screen.trace == answer.trace for screen, answer in questions)


@with_site
@pytest.mark.parametrize("name", [name for name in SCREENS if name not in AFTER_THE_VIOLATION])
def test_sentence_is_true_of_the_state_on_its_screen(name, steps):
    assert CLAIMS[name](stories(SCREENS[name].trace)[steps[name]])


@with_site
@pytest.mark.parametrize("name", AFTER_THE_VIOLATION)
def test_last_screens_show_the_two_leaders_that_a_search_found(name, steps):
    trace = SCREENS[name].trace
    replayed = replay(TRACES / f"{trace}.json")
    assert ("n1 and n3 were both elected in term 1", steps[name]) == (replayed.finding, replayed.seen_after)
    assert "n3" == stories(trace)[-1]["n1"].vote
    assert (replayed.trace.id, "election-safety") in search_results()


@with_site
def test_each_screen_changes_something_and_its_sentence_is_news(steps):
    """This also shows that the claims can fail."""
    for before, screen in pairwise(LECTURE.screen):
        if before.trace != screen.trace:
            continue
        if steps[before.name] == steps[screen.name]:
            assert before.focus != screen.focus, screen.name
        elif screen.name not in AFTER_THE_VIOLATION:
            assert steps[before.name] < steps[screen.name], screen.name
            assert not CLAIMS[screen.name](stories(screen.trace)[steps[before.name]]), screen.name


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
        ('"my lecture"', '"../up"', "cannot be part of a file name"),
        (OWN, OWN + OWN, "two lectures are named"),
        (OWN, OWN + OWN[OWN.index("[[lecture.screen]]") :], "two screens are named"),
        (OWN[OWN.index("[[lecture.screen]]") :], "screen = []", "has no screen"),
        (OWN, "", "add a [[lesson]] or a [[lecture]]"),
    ],
    ids=range(12),
)
def test_mistake_in_a_lecture_is_one_error(old, new, message, tmp_path, capsys):
    assert_usage_error(build(tmp_path, OWN.replace(old, new), capsys), message)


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


CRASHES = {
    "predict-stacked": ("[data-name=cp3] > button", "[data-name=cp3].down"),
    "proof": ("[data-name=cp4] > button", "[data-name=cp4].down"),
    "leader": ("[data-server=n1]", "[data-server=n1][data-role=down]"),
}
"""For some screens, the selectors of a control that crashes a machine, and of that machine afterwards."""


def wait_for_step(page, step):
    """Wait until the current player shows a step, and return its frame."""
    frame = page.frame_locator("iframe.current.loaded")
    frame.locator("#where", has_text=re.compile(rf"^(step )?{step} (of|/) ")).wait_for(state="attached")
    return frame


@with_site
@pytest.mark.parametrize(
    "display", [(1280, 720, 18), (390, 780, 11), (844, 390, 8)], ids=["projector", "phone", "phone-sideways"]
)
def test_right_arrow_goes_through_the_lecture_before_python_has_loaded(open_page, url, steps, display):
    width, height, smallest = display
    page = open_page(url, width, height)
    page.context.route("**/worker.js", lambda route: route.fulfill(body="", content_type="text/javascript"))
    page.locator("a").first.press("Enter")
    for screen in LECTURE.screen:
        page.wait_for_url(f"**#{screen.name}")
        assert screen.text.english in page.locator(".current h2").inner_text()
        wait_for_step(page, steps[screen.name])
        if screen.lemma or screen.cite:
            assert page.locator(".current pre").is_visible()
        else:
            page.wait_for_function(f"() => ({MEASURE})().overflow <= 1")
            measured = page.evaluate(MEASURE)
            assert {name.rpartition("/")[2] for name in screen.focus} == {*measured["lit"]}, screen.name
            assert measured["picture"] >= smallest, screen.name
            assert measured["sentence"] >= 1.8 * smallest
        page.keyboard.press("ArrowRight")
    page.keyboard.press("ArrowLeft")
    assert f"#{LECTURE.screen[-2].name}" == page.evaluate("location.hash")


@with_site
@pytest.mark.parametrize("name", CRASHES)
def test_teacher_takes_over_and_returns_with_the_keyboard(open_page, url, steps, name):
    control, result = CRASHES[name]
    page = open_page(f"{url}{LECTURE.page}#{name}")
    frame = wait_for_step(page, steps[name])
    page.keyboard.press("t")
    frame.locator(control).press("Enter")
    frame.locator(result).wait_for()
    page.keyboard.press("Escape")
    frame.locator(result).wait_for(state="detached")
    wait_for_step(page, steps[name])
    page.keyboard.press("ArrowRight")
    assert f"#{[*SCREENS][[*SCREENS].index(name) + 1]}" == page.evaluate("location.hash")


@with_site
def test_messages_travel_to_the_next_screen_and_stop_there(open_page, url, steps):
    page = open_page(f"{url}{LECTURE.page}#candidate", reduced_motion="no-preference")
    frame = wait_for_step(page, steps["candidate"])
    page.keyboard.press("ArrowRight")
    frame.locator("#play.playing").wait_for(state="attached")
    frame.locator("#play:not(.playing)").wait_for(state="attached")
    assert f"{steps['leader']} / 20" == frame.locator("#where").text_content()


@with_site
def test_player_that_waits_for_python_does_not_stay_below_the_next_sentence(open_page, url, steps):
    page = open_page(url)
    page.context.route("**/worker.js", lambda route: route.fulfill(body="", content_type="text/javascript"))
    page.goto(f"{url}{LECTURE.page}#predict-stacked")
    frame = wait_for_step(page, steps["predict-stacked"])
    assert not page.locator(".current .still").is_visible()
    page.keyboard.press("t")
    frame.locator("[data-name=cp3] > button").press("Enter")
    page.keyboard.press("Escape")
    page.keyboard.press("ArrowRight")
    page.locator("[data-screen=no-quorum] .still").wait_for()


@with_site
def test_single_steps_end_with_the_takeover(open_page, url, steps):
    page = open_page(f"{url}{LECTURE.page}#master")
    frame = wait_for_step(page, steps["master"])
    page.keyboard.press("t")
    frame.locator("#single").press("Enter")
    frame.locator("#single[aria-pressed=true]").wait_for()
    page.keyboard.press("Escape")
    page.keyboard.press("ArrowRight")
    wait_for_step(page, steps["api-server"])
    assert ["1", "2"] == frame.locator(".badge text").all_text_contents()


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
