"""Headless Chromium, and the ways in which several test files drive seatrial's pages in it."""

import os
import runpy
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from threading import Thread
from typing import Any

import pytest
from prerequisites import missing, required_module

from seatrial.cli.play import make_server
from seatrial.teaching.play import LivePage
from seatrial.teaching.story_page import LiveStory

PROGRAMS = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
"""In order of preference. The headless shell has no user interface, and loads a page in half the time."""

BROWSER = os.environ.get("SEATRIAL_BROWSER") or next(filter(None, map(shutil.which, PROGRAMS)), None)

HANG_MILLISECONDS = 600_000
"""Replaces Playwright's timeouts, which a busy machine can exceed."""


STEP_NUMBERS = """() => [
  [...document.querySelectorAll(".step")]
    .filter((step) => step.checkVisibility({ visibilityProperty: true }))
    .map((step) => step.querySelector("h3 > :first-child").innerText),
  document.querySelector("#slider").value,
  document.querySelector("#where").innerText,
  document.querySelector(".stage .row.now b").textContent,
]"""


@pytest.fixture(scope="module")
def browser() -> Iterator[Any]:
    """Launch headless Chromium."""
    playwright = required_module("playwright.sync_api", "make browser")
    if BROWSER is None:
        missing("Chromium is not installed: apt-get install chromium-headless-shell, or set SEATRIAL_BROWSER")
    with playwright.sync_playwright() as driver:
        browser = driver.chromium.launch(
            executable_path=BROWSER, args=["--disable-gpu"], timeout=HANG_MILLISECONDS
        )
        yield browser
        browser.close()


class Tab:
    """A browser tab that records console messages, script errors and external requests in `errors`."""

    def __init__(self, browser: Any, directory: Path, **options: Any) -> None:
        self.directory = directory
        self.errors: list[str] = []
        self.context = browser.new_context(
            **{
                "viewport": {"width": 1280, "height": 900},
                "locale": "en-GB",
                "reduced_motion": "reduce",
                **options,
            }
        )
        self.context.set_default_timeout(HANG_MILLISECONDS)
        self.page = self.context.new_page()
        self.page.on("console", lambda message: self.errors.append(message.text))
        self.page.on("pageerror", lambda error: self.errors.append(str(error)))
        self.page.on("request", self._check_request)

    def _check_request(self, request: Any) -> None:
        if not request.url.startswith(self.directory.as_uri()):
            self.errors.append(f"external request: {request.url}")

    def resize(self, width: int, height: int) -> None:
        self.page.set_viewport_size({"width": width, "height": height})

    def open(self, name: str, fragment: str = "") -> Any:
        return self.load(f"{(self.directory / f'{name}.html').as_uri()}{fragment}")

    def load(self, url: str) -> Any:
        """Load a page and wait until it accepts input, which a play page does only after the load event."""
        self.page.goto(url)
        self.page.wait_for_selector("#said:empty", state="detached")
        return self.page

    def leave(self) -> None:
        """Stop the current page, and forget what it has stored."""
        if self.page.url != "about:blank":
            self.page.evaluate("localStorage.clear()")
            self.page.goto("about:blank")

    @property
    def fragment(self) -> str:
        """The URL's fragment. Playwright's `page.url` is a copy, which can lag behind the page."""
        return str(self.page.evaluate("location.hash"))

    @property
    def step(self) -> int:
        """The current step number, after checking that the slider, counter and diagram agree on it."""
        (number,), slider, counter, row = self.page.evaluate(STEP_NUMBERS)
        assert number == slider == counter.partition(" /")[0] == row
        return int(number)

    @property
    def description(self) -> str:
        return str(self.page.locator(".step.now .sentence").inner_text())


@cache
def _shared_tab(browser: Any) -> Tab:
    tab = Tab(browser, Path.cwd())
    # A window enters and leaves full screen in its own time, and cannot be resized meanwhile.
    tab.context.add_init_script("delete Element.prototype.requestFullscreen")
    return tab


@contextmanager
def blank_tab(browser: Any, directory: Path, width: int = 1280, height: int = 900) -> Iterator[Tab]:
    """Lend the tab that a module's tests share, because a new one costs more than most tests do.

    Its size, media, storage and routes are reset. A test that changes anything else needs its own `Tab`.
    """
    tab = _shared_tab(browser)
    tab.directory, tab.errors = directory, []
    tab.resize(width, height)
    tab.page.emulate_media(media="null", color_scheme="light", reduced_motion="reduce")
    try:
        yield tab
    finally:
        tab.leave()
        tab.context.unroute_all()
        tab.page.unroute_all()


@contextmanager
def served(tab, case, route="story"):
    with make_server(LivePage(case), LiveStory(case)) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield tab.load(server.address + route)
        finally:
            server.shutdown()
    tab.errors = [error for error in tab.errors if server.address not in error]


def make_moves(page, *names):
    for name in names:
        count = page.locator("#moves li").count()
        page.get_by_role("button", name=name).click()
        page.locator("#moves li").nth(count).wait_for()


def saved(page, button):
    with page.expect_download() as download:
        page.get_by_role("button", name=button).click()
    return Path(download.value.path())


def run_saved_test(page):
    path = saved(page, "Save as a test")
    runpy.run_path(str(path))["test_story"]()
    return path.read_text(encoding="utf-8")
