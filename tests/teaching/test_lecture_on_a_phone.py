"""Every screen of both lectures is legible on a phone, as a still picture and with its live player."""

from functools import partial
from http.server import ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest
from attrs import evolve
from browser_tabs import Tab
from browser_tabs import browser as browser  # noqa: PLC0414  # a fixture
from console import start_subprocess, wait_for_exit
from prerequisites import required_program
from test_live_site import QuietHandler

from seatrial.checker.trace.library import SHIPPED
from seatrial.teaching.course import find_course
from seatrial.teaching.gallery import course_trace_files, gallery_files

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
    required_program("npm", "install Node.js")
    directory = tmp_path_factory.mktemp("phone") / "site"
    result = wait_for_exit(start_subprocess("gallery", directory, "--live", "--course", "lecture"))
    assert 0 == result.code, result.err
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(QuietHandler, directory=directory)) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield {"still": directory.as_uri(), "live": f"http://127.0.0.1:{server.server_port}"}
        server.shutdown()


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
    paths = course_trace_files(SHIPPED, course)
    tab = Tab(browser, tmp_path_factory.mktemp("crowded"), viewport=PHONE)
    for name, text in gallery_files(SHIPPED, paths, [course], {}, (), on_page=lambda: None):
        (tab.directory / name).write_text(text, encoding="utf-8")
    yield tab
    tab.context.close()


@pytest.mark.slow
@pytest.mark.parametrize("language", ["zh-Hant", "en"])
@pytest.mark.parametrize(("lecture", "screen"), CROWDED)
def test_a_crowded_screen_is_legible(crowded, lecture, screen, language):
    page = crowded.open(f"lecture-{lecture}", f"#{screen}")
    page.wait_for_selector(f'.current[data-screen="{screen}"]', state="attached")
    assert [] == faults_in(page, language)


@pytest.mark.deep
@pytest.mark.parametrize("pictures", ["still", "live"])
@pytest.mark.parametrize("lecture", ["high-availability", "raft"])
def test_no_text_overflows_or_overlaps(browser, site, tmp_path, pictures, lecture):
    tab = Tab(browser, tmp_path, viewport=PHONE)
    page = tab.load(f"{site[pictures]}/lecture-{lecture}.html")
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
