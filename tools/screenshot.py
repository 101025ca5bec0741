"""Redraw the README's picture of the running Raft cluster: ``python -m tools.screenshot``.

It needs the `browser` extra and Chromium. The pixels depend on the installed fonts, so no test compares them.
"""

import shutil
from pathlib import Path

from playwright.sync_api import sync_playwright

from seatrial.teaching.recordings import recording_html

PICTURE = Path(__file__).parents[1] / "docs" / "running.png"

AFTER_FAILOVER_MS = 790
"""A moment of the recording at which the old leader is down and another leads."""


def main() -> None:
    """Save one moment of the recorded failover."""
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=shutil.which("chromium"))
        page = browser.new_page(viewport={"width": 1280, "height": 720}, reduced_motion="reduce")
        page.set_content(recording_html("failover"))
        page.fill("#slider", str(AFTER_FAILOVER_MS))
        page.locator("#slider").blur()
        page.screenshot(path=PICTURE)


if __name__ == "__main__":
    main()
