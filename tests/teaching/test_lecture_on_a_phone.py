"""Every screen of both lectures is legible on a phone, as a still picture and with its live player."""

from functools import partial
from http.server import ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest
from browser_tabs import Tab
from browser_tabs import browser as browser  # noqa: PLC0414  # a fixture
from console import start_subprocess, wait_for_exit
from prerequisites import required_program
from test_live_site import QuietHandler

pytestmark = [pytest.mark.deep, pytest.mark.xdist_group("phone")]

FIND_FAULTS = Path(__file__).with_name("layout_faults.js").read_text(encoding="utf-8")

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


@pytest.mark.parametrize("pictures", ["still", "live"])
@pytest.mark.parametrize("lecture", ["high-availability", "raft"])
def test_no_text_overflows_or_overlaps(browser, site, tmp_path, pictures, lecture):
    tab = Tab(browser, tmp_path, viewport={"width": 390, "height": 720})
    page = tab.load(f"{site[pictures]}/lecture-{lecture}.html")
    faults = {}
    count = page.locator("#screens > li").count()
    assert count > 40
    for number in range(1, count + 1):
        assert f"{number} / {count}" == page.inner_text("#where")
        if pictures == "live":
            page.wait_for_function(PLAYER_IS_READY)
        for language in ("zh-Hant", "en"):
            page.click(f'[data-speak="{language}"]')
            page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")
            faults[number, language] = page.evaluate(FIND_FAULTS)
        page.keyboard.press("ArrowRight")
    tab.context.close()
    assert {} == {screen: found for screen, found in faults.items() if found}
