"""Browser tests of the cluster that runs by itself, and of the pages' fit on a projector."""

from contextlib import contextmanager
from threading import Thread

import pytest
from prerequisites import required_module
from test_browser import Tab, run_saved_test
from test_browser import browser as browser  # noqa: PLC0414  # a fixture

from seatrial.checker.case import make_case
from seatrial.cli.play import make_server
from seatrial.teaching.play import LivePage
from seatrial.teaching.recordings import recording_html
from seatrial.teaching.running.page import RunningPage
from seatrial.teaching.running.timeline import Setup
from seatrial.teaching.story_page import LiveStory

pytestmark = pytest.mark.slow

LEADER = '[data-role="leader"]'


@pytest.fixture
def tab(browser, tmp_path):
    tab = Tab(browser, tmp_path, viewport={"width": 1280, "height": 720})
    yield tab
    assert [] == [error for error in tab.errors if "request: http://127.0.0.1" not in error]
    tab.context.close()


@contextmanager
def served(tab, scenario="raft", route="live"):
    case = make_case(scenario, {})
    with make_server(LivePage(case), LiveStory(case), running=RunningPage(Setup({"servers": 5}))) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield tab.load(server.address + route)
        finally:
            tab.page.close()
            server.shutdown()


def test_one_click_kills_the_leader_and_another_takes_over(tab):
    tab.page.emulate_media(reduced_motion="no-preference")
    with served(tab) as page:
        page.select_option("#speed", "16")
        old = page.get_attribute(LEADER, "data-server")
        page.click(LEADER)
        assert old == page.get_attribute('[data-role="down"]', "data-server")
        assert old != page.get_attribute(LEADER, "data-server")
        assert f"{old} crashes" in run_saved_test(page)


def test_reduced_motion_starts_paused_and_keys_make_moves(tab):
    with served(tab) as page:
        assert "Play" == page.inner_text("#pause")
        page.get_by_role("button", name="Time out n1").press("Enter")
        page.locator(".packet").nth(3).press("Enter")
        page.locator(".packet").nth(3).wait_for(state="detached")
        for _ in range(6):
            page.keyboard.press("ArrowRight")
        assert "n1" == page.get_attribute(LEADER, "data-server")
        page.keyboard.press("ArrowLeft")
        assert "n1" == page.get_attribute('[data-role="candidate"]', "data-server")


def test_page_pauses_at_each_new_violation(tab):
    with served(tab) as page:
        page.select_option("#mutant", "vote-twice")
        page.click("#split")
        for name in ("one-vote-per-term", "election-safety"):
            page.get_by_role("button", name="Play").click()
            page.locator("#checks summary", has_text=name).wait_for()
        assert 2 == page.locator(LEADER).count()


def test_request_waits_for_earlier_commands(tab):
    with served(tab) as page:
        page.get_by_role("button", name="Time out n1").click()
        page.evaluate("""() => {
            for (let step = 0; step < 8; step++) document.querySelector("#advance").click();
            document.querySelector("#request").click();
        }""")
        page.get_by_text("A client asks n1").wait_for()
        assert "" == page.inner_text("#notice")


def test_cluster_picture_has_the_height_of_a_projector(tab):
    with served(tab, "kubernetes-stacked", "story") as page:
        picture = page.locator("#stage svg").bounding_box()
        assert picture["height"] > 690
        assert picture["x"] + picture["width"] <= page.locator("header").bounding_box()["x"]


def test_recorded_failover_plays_offline(tab):
    (tab.directory / "failover.html").write_text(recording_html("failover"), encoding="utf-8")
    page = tab.open("failover")
    page.fill("#time", "790")
    assert page.get_attribute('[data-role="down"]', "data-server") != page.get_attribute(
        LEADER, "data-server"
    )


@pytest.mark.parametrize(("scenario", "route"), [("raft", "live"), ("kubernetes-stacked", "story")])
def test_page_fits_a_projector_and_passes_axe(tab, scenario, route):
    axe = required_module("axe_playwright_python.sync_playwright", "make browser").Axe()
    with served(tab, scenario, route) as page:
        for language in ("en", "zh-Hant"):
            page.click(f'[data-speak="{language}"]')
            assert [1280, 720] == page.locator("html").evaluate(
                "root => [root.scrollWidth, root.scrollHeight]"
            )
            assert [] == axe.run(page).response["violations"]
            page.click("#theme")
