"""Every screen of both lectures is legible on a phone, as a still picture and with its live player."""

from pathlib import Path

import pytest
from attrs import evolve
from browser_tabs import Tab, blank_tab
from browser_tabs import browser as browser  # noqa: PLC0414  # a fixture
from live_sites import build_live_site, static_server, withhold_python
from pages import course_files, without_trace_pages
from test_lecture import LECTURE, RAFT, assert_right_arrow_goes_through, steps_of

from seatrial.checker.trace.library import SHIPPED
from seatrial.teaching.course import find_course

pytestmark = pytest.mark.xdist_group("phone")

FIND_FAULTS = Path(__file__).with_name("layout_faults.js").read_text(encoding="utf-8")

PHONE = {"width": 390, "height": 720}

CROWDED = [
    *(("raft", name) for name in ("vote-twice", "no-majority", "no-log-check", "no-match", "old-term")),
    *(
        ("raft", f"predict-{name}")
        for name in ("vote-twice", "no-majority", "no-log-check", "no-match", "old-term")
    ),
    *(("high-availability", name) for name in ("table", "bug", "predict-bug", "two-leaders", "citation")),
]
"""The screens that CI tests: those with a wide table, or with remarks beside logs, and their neighbours."""

PLAYER_IS_READY = """() => !document.querySelector(".waiting")
    && document.querySelector("iframe.current.loaded")
        ?.contentDocument.querySelector(":root:not([data-opening])")"""


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    directory = tmp_path_factory.mktemp("phone") / "site"
    with without_trace_pages():
        build_live_site(directory, "--course", "lecture")
    return directory


@pytest.fixture(scope="module")
def url(site):
    with static_server(site) as url:
        yield url


def faults_in(page, language):
    page.dispatch_event(f'[data-speak="{language}"]', "click")  # the current language's button is hidden
    page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")
    return page.evaluate(FIND_FAULTS)


@pytest.fixture(scope="module")
def crowded(browser, tmp_path_factory):
    """Return a phone's tab for a site whose lectures have only the `CROWDED` screens."""
    course = find_course(SHIPPED, "lecture")
    lectures = [
        evolve(lecture, screen=[item for item in lecture.screen if (lecture.name, item.name) in CROWDED])
        for lecture in course.lecture
    ]
    course = evolve(course, lecture=lectures)
    tab = Tab(browser, tmp_path_factory.mktemp("crowded"), viewport=PHONE)
    for name, text in course_files(course).items():
        (tab.directory / name).write_text(text, encoding="utf-8")
    yield tab
    tab.context.close()


@pytest.mark.slow
@pytest.mark.parametrize(("lecture", "screen"), CROWDED)
def test_a_crowded_screen_is_legible(crowded, lecture, screen):
    page = crowded.open(f"lecture-{lecture}", f"#{screen}")
    page.wait_for_selector(f'.current[data-screen="{screen}"]', state="attached")
    for language in ("zh-Hant", "en"):
        assert [] == faults_in(page, language), language


@pytest.mark.deep
@pytest.mark.parametrize("pictures", ["still", "live"])
@pytest.mark.parametrize("lecture", ["high-availability", "raft"])
def test_no_text_overflows_or_overlaps(browser, site, url, pictures, lecture):
    tab = Tab(browser, site, viewport=PHONE)
    name = f"lecture-{lecture}.html"
    page = tab.load(url + name if pictures == "live" else (site / name).as_uri())
    faults = {}
    count = page.locator("#screens > li").count()
    assert count > 40
    for number in range(1, count + 1):
        assert f"{number} / {count}" == page.inner_text("#where")
        if pictures == "live":
            page.wait_for_function(PLAYER_IS_READY)
        for language in ("zh-Hant", "en"):
            faults[number, language] = faults_in(page, language)
        page.keyboard.press("ArrowRight")
    tab.context.close()
    assert {} == {screen: found for screen, found in faults.items() if found}


@pytest.mark.deep
@pytest.mark.parametrize(
    "display", [(1280, 720, 18), (390, 780, 11), (844, 390, 8)], ids=["projector", "phone", "phone-sideways"]
)
@pytest.mark.parametrize("lecture", [LECTURE, RAFT], ids=["first", "raft"])
def test_every_player_fits_and_shows_its_screen(browser, site, url, lecture, display):
    width, height, smallest = display
    with blank_tab(browser, site, width, height) as tab:
        withhold_python(tab.page)
        tab.load(url).get_by_role("link", name=lecture.title.english).press("Enter")
        assert_right_arrow_goes_through(tab.page, lecture.screen, steps_of(site, lecture), smallest)
