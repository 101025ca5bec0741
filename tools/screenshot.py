"""Redraw the manual's picture of ``seatrial play raft``: ``python -m tools.screenshot``.

It needs the `browser` extra and Chromium. The pixels depend on the installed fonts, so no test compares them.
"""

import shutil
from pathlib import Path
from threading import Thread

from playwright.sync_api import Locator, Page, sync_playwright

from seatrial.checker.case import make_case
from seatrial.cli.play import make_server
from seatrial.teaching.play import LivePage
from seatrial.teaching.running.page import RunningPage
from seatrial.teaching.running.timeline import Setup
from seatrial.teaching.story_page import LiveStory

PICTURE = Path(__file__).parents[1] / "docs" / "running.png"


def step_until_visible(page: Page, element: Locator) -> None:
    """Advance the paused run until the page shows an element."""
    while not element.count():
        page.keyboard.press("ArrowRight")
        page.wait_for_timeout(100)


def show_failover(page: Page) -> None:
    """Let a leader replicate a request, crash it, and wait for its successor."""
    leader = page.locator('[data-role="leader"]')
    page.locator("#cluster").wait_for()
    step_until_visible(page, leader)
    page.click("#request")
    step_until_visible(page, page.locator("#log-table .final").nth(2))
    leader.click()
    page.locator('[data-role="down"]').wait_for()
    step_until_visible(page, leader)


def main() -> None:
    """Serve the page on loopback, and save one moment of a failover."""
    case = make_case("raft", {})
    running = RunningPage(Setup({"servers": 5}))
    with (
        make_server(LivePage(case), LiveStory(case), running=running) as server,
        sync_playwright() as playwright,
    ):
        Thread(target=server.serve_forever, daemon=True).start()
        browser = playwright.chromium.launch(executable_path=shutil.which("chromium"))
        page = browser.new_page(viewport={"width": 1280, "height": 720}, reduced_motion="reduce")
        page.goto(f"{server.address}live")
        show_failover(page)
        page.screenshot(path=PICTURE)
        server.shutdown()


if __name__ == "__main__":
    main()
