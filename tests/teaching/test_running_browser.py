"""Browser tests of the cluster that runs by itself, and of the pages' fit on a projector."""

from contextlib import contextmanager
from threading import Thread

import pytest
from browser_tabs import blank_tab, run_saved_test
from browser_tabs import browser as browser  # noqa: PLC0414  # a fixture
from prerequisites import required_module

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
    with blank_tab(browser, tmp_path, height=720) as tab:
        yield tab
    assert [] == [error for error in tab.errors if "request: http://127.0.0.1" not in error]


@contextmanager
def served(tab, scenario="raft", route="live"):
    case = make_case(scenario, {})
    with make_server(LivePage(case), LiveStory(case), running=RunningPage(Setup({"servers": 5}))) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield tab.load(server.address + route)
        finally:
            tab.leave()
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
        assert "Play" == page.inner_text("#play")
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
            for (let step = 0; step < 8; step++) document.querySelector("#on").click();
            document.querySelector("#request").click();
        }""")
        page.get_by_text("A client asks n1").wait_for()
        assert "" == page.inner_text("#notice")


def test_space_pauses_wherever_a_click_has_left_the_focus(tab):
    with served(tab) as page:
        for selector in ('[data-server="n1"]', "#split", "#checks summary"):
            page.click(selector)
            page.keyboard.press("Space")
            page.get_by_role("button", name="Pause").wait_for()
            page.keyboard.press("Space")
            page.get_by_role("button", name="Play").wait_for()
        assert "down" == page.get_attribute('[data-server="n1"]', "data-role")
        assert 1 == run_saved_test(page).count("n1 crashes")


def test_right_arrow_advances_after_a_bug_was_chosen(tab):
    with served(tab) as page:
        page.focus("#mutant")
        page.select_option("#mutant", "vote-twice")
        page.get_by_text("already voted").first.wait_for()
        page.keyboard.press("ArrowRight")
        page.locator('[data-role="candidate"]').wait_for()
        assert "vote-twice" == page.input_value("#mutant")


def test_reloading_keeps_the_run(tab):
    with served(tab) as page:
        page.get_by_role("button", name="Time out n2").click()
        for _ in range(7):
            page.keyboard.press("ArrowRight")
        page.locator(LEADER).wait_for()
        page.click("#request")
        page.get_by_text("A client asks n2").wait_for()  # a click is lost if the page is redrawn during it
        page.click('[data-server="n4"]')
        page.locator('[data-role="down"]').wait_for()
        before = sorted(page.inner_text("main").splitlines())
        page.reload()
        page.locator('[data-role="down"]').wait_for()
        assert before == sorted(page.inner_text("main").splitlines())


def test_show_me_plays_the_counterexample_of_a_planted_bug(tab):
    with served(tab) as page:
        page.click("#list-bugs")
        row = page.locator("#bugs li", has_text="commit-old-term-by-count")
        assert "counting replicas" in row.inner_text()
        row.get_by_role("button", name="Show me").click()
        page.get_by_text("0 / 26").wait_for()
        page.keyboard.press("End")
        page.locator("#checks summary", has_text="leader-completeness").wait_for()
        assert page.locator("#log-table .next").count() == 2


def test_inspector_shows_a_server_and_blocks_one_direction(tab):
    with served(tab) as page:
        page.click("#inspect")
        page.locator("[data-cut]").first.press("Enter")
        page.get_by_role("button", name="Block n1 → n2").click()
        page.get_by_text("Messages from n1 to n2 are blocked. Messages from n2 to n1 arrive.").wait_for()
        page.click('[data-server="n1"]')
        page.locator("#inspector").get_by_role("button", name="n1 times out").click()
        page.locator("#inspector dd", has_text="candidate").wait_for()
        page.locator(".packet").first.press("Enter")
        page.locator("#inspector p", has_text="RequestVote(term 1").wait_for()
        assert "messages from n1 to n2 are blocked" in run_saved_test(page)


def test_damaged_link_is_explained_and_left_in_the_address(tab):
    with served(tab) as page:
        address, _, _ = page.url.partition("#")
        page.goto("about:blank")
        page.goto(f"{address}#v1/trace=eNqrVkrLz1eyUkpKLFKqBQ")
        page.get_by_text("This link is damaged or incomplete").wait_for()
        assert page.url.endswith("KqBQ")
        page.get_by_role("link", name="Start a new run").click()
        page.locator('[data-server="n5"]').wait_for()


def test_the_address_opens_again_unless_it_is_cut(tab):
    with served(tab) as page:
        page.click('[data-server="n1"]')
        page.wait_for_url(lambda url: "/moves=" in url)
        address = page.url
        page.goto("about:blank")
        page.goto(address)
        page.locator('[data-server="n1"][data-role="down"]').wait_for()
        page.goto("about:blank")
        page.goto(address.partition("/moves=")[0])
        page.get_by_text("This link is damaged or incomplete").wait_for()


def test_tab_leaves_the_picture_and_a_phone_shows_short_logs(tab):
    tab.resize(390, 844)
    with served(tab, route="live#v1/trace=ST-6EB5ZGRGYS/step=26") as page:
        shape = page.locator("#cluster [role=button]").first
        shape.focus()
        page.keyboard.press("Tab")
        assert not shape.evaluate("shape => shape === document.activeElement")
        entry = page.locator("#log-table .box").first.bounding_box()
        name = page.locator("#log-table th[scope=row]").first.bounding_box()
        assert entry["x"] >= name["x"] + name["width"]


def test_the_step_at_which_the_planted_bug_acts_is_marked(tab):
    with served(tab, route="live#v1/trace=ST-2PAWDJDPDQ/step=4") as page:
        assert (False, 1) == (page.is_visible("#bug"), page.locator("#marks i").count())
        page.keyboard.press("ArrowRight")
        page.get_by_text("vote_is_free returned True; the correct rule returns False").wait_for()
        page.keyboard.press("ArrowRight")
        page.get_by_text("The planted bug acted in step 5").wait_for()


def test_recorded_failover_plays_offline(tab):
    (tab.directory / "failover.html").write_text(recording_html("failover"), encoding="utf-8")
    page = tab.open("failover")
    page.fill("#slider", "790")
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
