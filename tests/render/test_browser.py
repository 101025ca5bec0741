"""The page of a trace in a real browser: stepping, keys, links, languages, themes, small screens, readers.

They need Playwright, which `make browser` installs, and a Chromium of the system (on Debian `apt-get
install chromium`), which may be named in ``SEATRIAL_BROWSER``. Where one of the two is missing they are
skipped.
"""

import os
import re
import shutil
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path
from threading import Thread
from typing import Any

import pytest
from narratives import committed
from pages import long_narrative, narrative_at, page_of, site
from postmen import letters_narrative
from prerequisites import missing

from seatrial.checker.case import make_case
from seatrial.checker.cli.server import PageServer
from seatrial.checker.render.html.page import trace_html
from seatrial.checker.render.html.play import LivePage, play_html, run_in_address
from seatrial.checker.trace.replay import replay

try:
    from playwright import sync_api as playwright
except ImportError:
    missing("Playwright is not installed: make browser")

BROWSER = os.environ.get("SEATRIAL_BROWSER") or next(
    filter(None, map(shutil.which, ("chromium", "chromium-browser", "google-chrome"))), None
)

if BROWSER is None:
    missing("there is no Chromium: apt-get install chromium, or name one in SEATRIAL_BROWSER")

HANG_MILLISECONDS = 600_000
"""Replaces Playwright's timeouts, which a busy machine can exceed."""

PLAIN, LASSO, CLUSTER = "vote-twice", "partial-connectivity-livelock", "trust-cache-after-restart"
USERS = "postmen"
ABSENT = "\u2013"
FIGURE_8 = "commit-old-term-by-count"
NAMES = (PLAIN, LASSO, CLUSTER, USERS)

each_page = pytest.mark.parametrize("name", NAMES)


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Write the pages to a folder."""
    folder = tmp_path_factory.mktemp("pages")
    for name in (*NAMES, FIGURE_8):
        page = trace_html(letters_narrative()) if name == USERS else page_of(name)
        (folder / f"{name}.html").write_text(page, encoding="utf-8")
    (folder / "play.html").write_text(play_html(make_case("raft", {}, PLAIN)), encoding="utf-8")
    return folder


@pytest.fixture(scope="module")
def gallery(folder: Path) -> None:
    """Write the gallery beside the pages."""
    (folder / "site").mkdir()
    for name, page in site().items():
        (folder / "site" / name).write_text(page, encoding="utf-8")


@pytest.fixture(scope="module")
def browser() -> Iterator[Any]:
    """Start the browser, without a window."""
    with playwright.sync_playwright() as started:
        browser = started.chromium.launch(executable_path=BROWSER, timeout=HANG_MILLISECONDS)
        yield browser
        browser.close()


class Reader:
    """A reader with a browser window; whatever the page complains of, or would fetch, is noted."""

    def __init__(self, browser: Any, folder: Path, **wishes: Any) -> None:
        self.folder = folder
        self.complaints: list[str] = []
        self.context = browser.new_context(
            **{
                "viewport": {"width": 1280, "height": 900},
                "locale": "en-GB",
                "reduced_motion": "reduce",
                **wishes,
            }
        )
        self.context.set_default_timeout(HANG_MILLISECONDS)
        self.page = self.context.new_page()
        self.page.on("console", lambda said: self.complaints.append(said.text))
        self.page.on("pageerror", lambda error: self.complaints.append(str(error)))
        self.page.on("request", self._note)

    def _note(self, request: Any) -> None:
        if not request.url.startswith(self.folder.as_uri()):
            self.complaints.append(f"fetches {request.url}")

    def opens(self, name: str, fragment: str = "") -> Any:
        self.page.goto(f"{(self.folder / f'{name}.html').as_uri()}{fragment}")
        return self.page

    @property
    def step(self) -> int:
        """The step that is shown: one, and the slider, the counter and the diagram agree."""
        (number,) = self.page.locator(".step:visible h3 > :first-child").all_inner_texts()
        assert number == self.page.locator("#slider").input_value()
        assert self.page.locator("#where").inner_text().startswith(f"{number} /")
        assert number == self.page.locator(".stage .row.now b").text_content()
        return int(number)

    @property
    def sentence(self) -> str:
        return str(self.page.locator(".step.now .sentence").inner_text())


@pytest.fixture
def reader(browser: Any, folder: Path) -> Iterator[Reader]:
    """Open a window; at the end, nothing was complained of and nothing fetched."""
    reader = Reader(browser, folder)
    yield reader
    assert reader.complaints == []
    reader.context.close()


def window(browser: Any, folder: Path, **wishes: Any) -> Reader:
    """Open a window of another kind."""
    return Reader(browser, folder, **wishes)


# Stepping


@each_page
def test_from_the_first_step_to_the_last(reader: Reader, name: str) -> None:
    """The buttons lead through every step, in order, and each shows its own sentence; then they are off."""
    page = reader.opens(name)
    narrative = letters_narrative() if name == USERS else narrative_at(name)
    seen = []
    assert page.get_by_role("button", name="Previous step").is_disabled()
    for _ in narrative.moments[1:]:
        page.get_by_role("button", name="Next step").click()
        seen.append(reader.sentence)
    assert [moment.plain for moment in narrative.moments[1:]] == seen
    assert page.get_by_role("button", name="Next step").is_disabled()
    assert page.get_by_role("button", name="Last step").is_disabled()
    page.get_by_role("button", name="Previous step").click()
    assert len(narrative.moments) - 2 == reader.step
    page.get_by_role("button", name="First step").click()
    assert 0 == reader.step
    page.get_by_role("button", name="Last step").click()
    assert len(narrative.moments) - 1 == reader.step


def test_keys(reader: Reader) -> None:
    """The arrow keys, Home and End step, without a click before; beyond the ends nothing happens."""
    page = reader.opens(PLAIN)
    walked = []
    for key in ("ArrowRight", "ArrowRight", "ArrowLeft", "End", "ArrowRight", "Home", "ArrowLeft"):
        page.keyboard.press(key)
        walked.append(reader.step)
    assert [1, 2, 1, 6, 6, 0, 0] == walked
    page.keyboard.press("Control+ArrowRight")
    assert 0 == reader.step


def test_slider(reader: Reader) -> None:
    """The slider steps, by its own keys once each, and says where it is."""
    page = reader.opens(PLAIN)
    slider = page.get_by_role("slider", name="Step")
    slider.fill("4")
    assert 4 == reader.step
    slider.focus()
    page.keyboard.press("ArrowRight")
    assert 5 == reader.step
    page.keyboard.press("Home")
    assert 0 == reader.step
    assert "Step 0 of 6" == slider.get_attribute("aria-valuetext")


def test_links_to_a_step(reader: Reader) -> None:
    """A link to a step opens it; where one is, is in the address, and the way back is short."""
    page = reader.opens(PLAIN, "#step-4")
    assert 4 == reader.step
    page.keyboard.press("ArrowRight")
    assert page.url.endswith("#step-5")
    page.evaluate("location.hash = '#step-2'")
    page.wait_for_function("document.querySelector('#where').textContent.startsWith('2 ')")
    assert 2 == reader.step
    page.goto("about:blank")
    page.go_back()
    assert 2 == reader.step


@pytest.mark.parametrize("fragment", ["#step-", "#step-x", "#stage", "#step--1", "#nothing"])
def test_links_to_nothing(reader: Reader, fragment: str) -> None:
    """A link to no step opens the first."""
    reader.opens(PLAIN, fragment)
    assert 0 == reader.step


def test_links_beyond_the_end(reader: Reader) -> None:
    """A link to a step that is not there opens the last."""
    reader.opens(PLAIN, "#step-99")
    assert 6 == reader.step


def test_rows_of_the_diagram(reader: Reader) -> None:
    """A click on a row of the diagram goes there, and so does the link of a lasso to where it returns."""
    page = reader.opens(PLAIN)
    page.locator(".stage .row a").nth(5).click()
    assert 5 == reader.step
    narrative = narrative_at(LASSO)
    page = reader.opens(LASSO, "#step-34")
    page.locator(".step.now .loop a").click()
    assert narrative.loop == reader.step


@pytest.mark.parametrize("name", [LASSO, CLUSTER])
def test_the_row_is_in_view(reader: Reader, name: str) -> None:
    """However long the diagram, the row of the step that is shown is in view."""
    page = reader.opens(name)
    for key in ("End", "Home", "ArrowRight"):
        page.keyboard.press(key)
        box = page.locator(".stage .scroller").bounding_box()
        row = page.locator(".stage .row.now").bounding_box()
        assert box["y"] <= row["y"]
        assert row["y"] + row["height"] <= box["y"] + box["height"]


# What a step shows


def test_the_state(reader: Reader) -> None:
    """After each step, each process is in the state that it is in; what the step changed is marked."""
    narrative, page = narrative_at("vote-twice"), reader.opens(PLAIN)
    page.get_by_role("checkbox", name="show fields that never change").check()
    for moment in narrative.moments:
        for state in moment.states:
            place = [one.id for one in narrative.processes].index(state.process)
            head = page.locator(f'[data-head="{place}"]')
            assert narrative.name(state.process) == head.inner_text()
            cells = page.locator(f'td[data-cell^="{place}."]')
            shown = [text for text in cells.all_inner_texts() if text != ABSENT]
            assert sorted(shown) == sorted(state.values.values())
            marked = page.locator(f'td[data-cell^="{place}."] mark').all_inner_texts()
            changed = {field.value for field in state.fields if field.changed and not field.is_gone}
            assert changed <= set(marked)
        page.keyboard.press("ArrowRight")


def test_the_properties(reader: Reader) -> None:
    """A property holds until the step in which it breaks, which says why; a witness is reached when it is."""
    page = reader.opens(PLAIN)

    def standing(name: str) -> list[str]:
        return re.sub(r"\s+", " ", page.locator("li[data-property]", has_text=name).inner_text()).split(
            " ", 2
        )

    for expected in (True, True, True, True, True, True, False):
        assert ("✓" if expected else "✗") == standing("election-safety")[0]
        page.keyboard.press("ArrowRight")
    assert "n1 and n3 were both elected in term 1" in standing("election-safety")[2]
    assert ("✓", "✗") == (standing("log-matching")[0], standing("one-vote-per-term")[0])
    assert "✓" == standing("leader-elected")[0]
    page.keyboard.press("Home")
    assert "○" == standing("leader-elected")[0]


def test_the_mistake_is_told_where_it_is_made(reader: Reader) -> None:
    """The step in which the broken rule decides says what it was asked, and what was right."""
    page = reader.opens(PLAIN, "#step-5")
    told = page.locator(".step.now .callout:has(dl)").inner_text()
    for words in ("Here the mutated rule decides", "vote_is_free", "candidate", "n3", "True", "False"):
        assert words in told
    page.keyboard.press("ArrowLeft")
    assert 0 == page.locator(".step.now .callout").count()


def test_what_is_yet_to_come_is_pale(reader: Reader) -> None:
    """What has not happened yet is in the diagram, and pale."""
    page = reader.opens(PLAIN)
    arrows = page.locator(".stage .scroller .flight")
    assert arrows.count() == page.locator(".stage .scroller .flight.ahead").count() > 0
    page.keyboard.press("End")
    assert 0 == page.locator(".stage .scroller .ahead").count()


# Languages and themes


def test_languages(reader: Reader) -> None:
    """The page speaks English and Chinese, and says to a screen reader which; it remembers the choice."""
    page = reader.opens(PLAIN, "#step-3")
    assert "What the run shows" == page.locator("h2:visible").nth(1).inner_text()
    page.get_by_role("button", name="繁體中文").click()
    assert ("zh-Hant", "true") == (
        page.locator("html").get_attribute("lang"),
        page.get_by_role("button", name="繁體中文").get_attribute("aria-pressed"),
    )
    assert "這個執行過程說明什麼" == page.locator("h2:visible").nth(1).inner_text()
    assert page.get_by_role("button", name="下一步").is_enabled()
    assert "第 3 步\uff0c共 6 步" == page.locator("#slider").get_attribute("aria-valuetext")
    assert 0 == page.locator(".en:visible").count()
    english = page.locator("body [lang=en]:visible").all_inner_texts()
    assert not [text for text in english if re.search("[\u4e00-\u9fff]", text)]
    page.reload()
    assert "zh-Hant" == page.locator("html").get_attribute("lang")
    page.get_by_role("button", name="English").click()
    assert "What the run shows" == page.locator("h2:visible").nth(1).inner_text()
    assert 0 == page.locator(".zh:visible").count()


def test_a_chinese_browser(browser: Any, folder: Path) -> None:
    """Where the browser speaks Chinese, so does the page, from its first sight."""
    reader = window(browser, folder, locale="zh-TW")
    page = reader.opens(LASSO)
    assert "zh-Hant" == page.locator("html").get_attribute("lang")
    assert reader.complaints == []


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_themes(browser: Any, folder: Path, scheme: str) -> None:
    """The page is as dark as the system wants it; once a button was pressed, as the reader wants it."""
    reader = window(browser, folder, color_scheme=scheme)
    page = reader.opens(PLAIN)
    toggle = page.get_by_role("button", name="Dark")

    def is_dark() -> bool:
        colour = page.evaluate("getComputedStyle(document.body).backgroundColor")
        return sum(map(int, re.findall(r"\d+", colour)[:3])) < 200

    assert ((scheme == "dark"), str(scheme == "dark").lower()) == (
        is_dark(),
        toggle.get_attribute("aria-pressed"),
    )
    toggle.click()
    assert ((scheme != "dark"), str(scheme != "dark").lower()) == (
        is_dark(),
        toggle.get_attribute("aria-pressed"),
    )
    page.reload()
    assert (scheme != "dark") is is_dark()
    assert reader.complaints == []


# What is in sight


@pytest.mark.parametrize("size", [(1280, 720), (1400, 900)])
def test_it_is_all_on_one_screen(browser: Any, folder: Path, size: tuple[int, int]) -> None:
    """At each step of Figure 8 its sentence, its row and every log are in sight, without scrolling."""
    reader = window(browser, folder, viewport={"width": size[0], "height": size[1]})
    page = reader.opens(FIGURE_8)
    for number in range(27):
        assert number == reader.step
        for part in (".step.now h3", ".stage .row.now", ".figures li:last-child"):
            box = page.locator(part).bounding_box()
            assert box["y"] >= 0, (number, part)
            assert box["y"] + box["height"] <= size[1], (number, part)
        page.keyboard.press("ArrowRight")
    assert ["v1", "v2", "v1"] == page.locator(".figures .box").all_inner_texts()
    assert ["v1"] == page.locator(".figures .box.final").all_inner_texts()
    assert reader.complaints == []


def test_the_answer_comes_last(reader: Reader) -> None:
    """Until the last step the page says what there is to see; then what came of it."""
    page, finding = reader.opens(PLAIN), "n1 and n3 were both elected in term 1."
    assert "A server ignores that it has already voted in this term." == page.locator("h1").inner_text()
    assert not page.locator(".answer").is_visible()
    page.keyboard.press("End")
    assert finding == page.locator(".answer").inner_text()


def test_a_row_is_beside_its_marks(reader: Reader) -> None:
    """The row of a step is at the height of the dot that the step leaves on a lane."""
    page = reader.opens(FIGURE_8)
    rows = page.evaluate(
        """() => Array.from(document.querySelectorAll('.stage g.mark'), (mark) => {
            const [one, other] = [mark, document.querySelectorAll('.stage .row')[mark.dataset.at]]
                .map((each) => each.getBoundingClientRect());
            return one.top + one.height / 2 - other.top - other.height / 2;
        })"""
    )
    assert len(rows) > 20
    assert max(map(abs, rows)) < 1


def too_small(page: Any) -> list[str]:
    """Return what has letters of less than 24 pixels."""
    found: list[str] = page.evaluate(
        """() => Array.from(document.querySelectorAll('body *')).filter((one) =>
            one.checkVisibility() && !one.closest('.hidden, .skip, script, style')
            && Array.from(one.childNodes).some((node) => node.nodeType === 3 && node.data.trim())
            && parseFloat(getComputedStyle(one).fontSize) * (one.currentCSSZoom ?? 1) < 24
        ).map((one) => one.outerHTML.slice(0, 90))"""
    )
    return found


def test_a_lecture(reader: Reader) -> None:
    """A presenter's remote steps, every letter is of 24 pixels or more, and Escape leads back."""
    page = reader.opens(PLAIN)
    page.get_by_role("button", name="Lecture").click()
    for key in ("PageDown", "PageDown", "PageUp"):
        page.keyboard.press(key)
    assert "n1 times out and becomes a candidate" == reader.sentence
    assert [] == too_small(page)
    page.keyboard.press("Escape")
    page.wait_for_selector(":root:not(.lecture)")


def test_a_lecture_keeps_the_place(reader: Reader) -> None:
    """The row of the step stays in view when a lecture begins, fills the screen a moment later, and ends."""
    page = reader.opens(LASSO, "#step-28")
    in_view = """() => {
      const place = (one) => document.querySelector(one).getBoundingClientRect();
      const [row, box] = [".stage .row.now", ".stage .scroller"].map(place);
      return box.top <= row.top && row.bottom <= box.bottom;
    }"""
    page.get_by_role("button", name="Lecture").click()
    for size in ((1280, 900), (1920, 1080), (1280, 500)):
        page.set_viewport_size({"width": size[0], "height": size[1]})
        page.wait_for_function(in_view)
    page.keyboard.press("Escape")
    page.wait_for_selector(":root:not(.lecture)")
    page.wait_for_function(in_view)


def test_a_run_that_plays_by_itself(reader: Reader) -> None:
    """It goes on a step every four seconds, and stops at the end."""
    page = reader.opens(PLAIN, "#step-4")
    page.clock.install(time=0)
    page.clock.pause_at(24 * 3600)  # an installed clock keeps running
    page.get_by_role("button", name="Lecture").click()
    page.get_by_role("button", name="Play").click()
    page.clock.run_for(4100)
    assert page.url.endswith("#step-5")
    page.clock.run_for(12000)
    assert page.url.endswith("#step-6")
    assert "false" == page.locator("#play").get_attribute("aria-pressed")


# Other readers


@each_page
@pytest.mark.parametrize("width", [390, 800, 1280])
def test_nothing_overflows(browser: Any, folder: Path, name: str, width: int) -> None:
    """On a telephone, a tablet, a desk: no step makes the page wider than the screen."""
    reader = window(browser, folder, viewport={"width": width, "height": 844})
    page = reader.opens(name)
    page.get_by_role("checkbox", name="show fields that never change").check()
    for _ in range(int(page.locator("#slider").get_attribute("max") or 0) + 1):
        assert width >= page.evaluate("document.documentElement.scrollWidth")
        page.keyboard.press("ArrowRight")
    assert reader.complaints == []


@pytest.mark.parametrize("width", [390, 1280])
def test_a_long_run_overflows_nothing(browser: Any, folder: Path, width: int) -> None:
    """A run of 200 steps of seven servers is no wider than the screen, and is stepped through at once."""
    (folder / "long.html").write_text(trace_html(long_narrative(200)), encoding="utf-8")
    reader = window(browser, folder, viewport={"width": width, "height": 844})
    page = reader.opens("long", "#step-150")
    assert 150 == reader.step
    page.keyboard.press("End")
    assert 200 == reader.step
    assert width >= page.evaluate("document.documentElement.scrollWidth")
    assert reader.complaints == []


def test_controls_on_a_telephone(browser: Any, folder: Path) -> None:
    """On a telephone the controls stay in sight, large enough for a thumb."""
    reader = window(browser, folder, viewport={"width": 390, "height": 844}, has_touch=True)
    page = reader.opens(PLAIN)
    page.evaluate("scrollTo(0, document.body.scrollHeight)")
    box = page.get_by_role("button", name="Next step").bounding_box()
    assert box["height"] >= 40
    assert box["width"] >= 40
    assert box["y"] + box["height"] <= 844
    page.get_by_role("button", name="Next step").tap()
    assert 1 == reader.step


def test_keyboard_only(reader: Reader) -> None:
    """With the Tab key alone one comes to everything, sees where one is, and is caught nowhere."""
    page = reader.opens(PLAIN)
    reached = []
    for _ in range(60):
        page.keyboard.press("Tab")
        told = page.evaluate(
            """() => {
                const one = document.activeElement;
                const style = getComputedStyle(one);
                const name = one.id || one.dataset.speak || one.className || one.tagName;
                return [name, style.outlineStyle, style.outlineWidth];
            }"""
        )
        if told[0] == "BODY" or told[0] in [name for name, *_ in reached[:1]]:
            break
        reached.append(told)
    names = [name for name, *_ in reached]
    assert "skip" == names[0]
    for wanted in ("en", "zh-Hant", "theme", "scroller", "on", "end", "slider", "unmoved"):
        assert wanted in names
    assert names.index("scroller") < names.index("on") < names.index("unmoved")
    assert [name for name, style, size in reached if style == "none" or size == "0px"] == []
    page.get_by_role("button", name="Last step").focus()
    page.keyboard.press("Enter")
    assert 6 == reader.step
    assert "back" == page.evaluate("document.activeElement.id"), "the focus is not lost with the button"


def test_a_screen_reader(reader: Reader) -> None:
    """Landmarks, headings, names of controls; and each step is spoken."""
    page = reader.opens(PLAIN)
    for role in ("banner", "main", "contentinfo"):
        assert 1 == page.get_by_role(role).count()
    for name in (
        "What the run shows",
        "Step by step",
        "Where the correct protocol diverges",
        "Properties",
    ):
        assert 1 == page.get_by_role("region", name=name, exact=True).count()
    levels = page.evaluate(
        "Array.from(document.querySelectorAll('h1, h2, h3'), (one) => Number(one.tagName[1]))"
    )
    assert 1 == levels.count(1)
    assert all(after - before <= 1 for before, after in pairwise(levels))
    tree = page.locator("body").aria_snapshot()
    assert not re.findall(r"- (?:button|link|slider|checkbox)(?: \[[^\]]*\])*:?$", tree, re.MULTILINE)
    assert 'group "Step controls"' in tree
    assert "polite" == page.locator("#spoken").get_attribute("aria-live")
    page.keyboard.press("ArrowRight")
    assert "Step 1 of 6: n1 times out and becomes a candidate" == page.locator("#spoken").inner_text()


def contrasts(page: Any) -> list[tuple[float, str]]:
    """Return how each text that is shown stands out from what is behind it, as WCAG has it, least first."""
    found = page.evaluate(
        """() => {
            const canvas = document.createElement('canvas').getContext('2d', { willReadFrequently: true });
            const rgba = (colour) => {
                canvas.clearRect(0, 0, 1, 1);
                canvas.fillStyle = colour;
                canvas.fillRect(0, 0, 1, 1);
                return Array.from(canvas.getImageData(0, 0, 1, 1).data);
            };
            const light = ([r, g, b]) => [r, g, b].map((part) => part / 255)
                .map((part) => (part <= .04045 ? part / 12.92 : ((part + .055) / 1.055) ** 2.4))
                .reduce((sum, part, at) => sum + part * [.2126, .7152, .0722][at], 0);
            const behind = (one) => {
                for (let at = one; at; at = at.parentElement) {
                    const colour = rgba(getComputedStyle(at).backgroundColor);
                    if (colour[3] === 255) return colour;
                }
                return [255, 255, 255];
            };
            const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
            const all = [];
            while (walker.nextNode()) {
                const one = walker.currentNode.parentElement;
                const apart = one.closest('svg, script, style, :disabled, .hidden, .skip');
                const text = walker.currentNode.textContent.trim();
                if (!text || apart || !one.checkVisibility()) continue;
                const [a, b] = [light(rgba(getComputedStyle(one).color)), light(behind(one))];
                all.push([(Math.max(a, b) + .05) / (Math.min(a, b) + .05), text]);
            }
            return all;
        }"""
    )
    return sorted((ratio, text) for ratio, text in found)


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("name", [PLAIN, LASSO])
def test_contrast(browser: Any, folder: Path, name: str, scheme: str) -> None:
    """Every text stands out from its ground by 4.5 to 1, in both themes, at the step in which it breaks."""
    reader = window(browser, folder, color_scheme=scheme)
    page = reader.opens(name)
    page.keyboard.press("End")
    least, text = contrasts(page)[0]
    assert least >= 4.5, text


def test_without_a_script(browser: Any, folder: Path) -> None:
    """Without a script the page is the list of all steps, each in full, and the links lead to them."""
    reader = window(browser, folder, java_script_enabled=False)
    page = reader.opens(PLAIN)
    assert 7 == page.locator(".step:visible").count()
    assert not page.locator("#slider").is_visible()
    assert not page.locator("#theme").is_visible()
    page.locator(".stage .row a").nth(5).click()
    assert page.url.endswith("#step-5")


def test_on_paper(reader: Reader) -> None:
    """Printed, every step is there, whatever step was shown, on white, without the controls."""
    page = reader.opens(CLUSTER)
    page.get_by_role("button", name="Dark").click()
    page.emulate_media(media="print")
    assert len(narrative_at(CLUSTER).moments) == page.locator(".step:visible").count()
    assert not page.locator(".controls").is_visible()
    assert "rgb(255, 255, 255)" == page.evaluate("getComputedStyle(document.body).backgroundColor")
    assert page.pdf().startswith(b"%PDF")


def panel(page: Any, name: str) -> list[str]:
    """Return what the panel says of a property: its sign, how it stands, and what is said of it."""
    item = page.locator(".properties li", has_text=name)
    return [item.locator(part).text_content() for part in (".sign", ".standing", ".finding")]


@pytest.mark.parametrize("how", ["medium", "events"])
def test_the_panel_on_paper(reader: Reader, how: str) -> None:
    """Printed, the panel tells how things stand after the last step, and says so; then it is as before."""
    page = reader.opens(PLAIN)
    before = panel(page, "election-safety")
    assert ["✓", "holds", ""] == before
    assert "at the start" == page.locator(".moment").inner_text()
    if how == "medium":
        page.emulate_media(media="print")
    else:
        page.evaluate("dispatchEvent(new Event('beforeprint'))")
    page.get_by_text("after step 6", exact=True).wait_for()
    assert ["✗", "violated", narrative_at(PLAIN).finding] == panel(page, "election-safety")
    if how == "medium":
        page.emulate_media(media="screen")
    else:
        page.evaluate("dispatchEvent(new Event('afterprint'))")
    page.get_by_text("at the start", exact=True).wait_for()
    assert before == panel(page, "election-safety")
    page.keyboard.press("ArrowRight")
    assert "after step 1" == page.locator(".moment").inner_text()


def test_a_liveness_property_that_a_loop_violates(reader: Reader) -> None:
    """Where the loop closes the panel says that the liveness property is violated."""
    narrative = narrative_at(LASSO)
    page = reader.opens(LASSO, f"#step-{narrative.moments[-1].number}")
    assert ["✗", "violated", "The loop never satisfies it."] == panel(page, narrative.property)
    page.keyboard.press("ArrowLeft")
    assert "✗" not in panel(page, narrative.property)


def test_the_language_that_a_page_opens_in(reader: Reader, folder: Path) -> None:
    """A page that was made in Chinese opens in Chinese, whatever the browser speaks; and can be changed."""
    made = trace_html(letters_narrative(), language="zh-Hant")
    (folder / "chinese.html").write_text(made, encoding="utf-8")
    page = reader.opens("chinese")
    assert "zh-Hant" == page.evaluate("document.documentElement.lang")
    page.get_by_role("button", name="English").click()
    assert "en" == page.evaluate("document.documentElement.lang")


def test_what_moves(browser: Any, folder: Path) -> None:
    """Who wants no motion gets none."""
    page = window(browser, folder, reduced_motion="reduce").opens(PLAIN)
    duration = "getComputedStyle(document.querySelector('.stage .flight')).transitionDuration"
    assert "0s" == page.evaluate(duration)
    assert "0.15s" == window(browser, folder, reduced_motion="no-preference").opens(PLAIN).evaluate(duration)


def test_a_user_s_own_system(reader: Reader) -> None:
    """In a system of a user of two processes the loss is told, and drawn, at its step."""
    page = reader.opens(USERS, "#step-4")
    assert "lost: hello 2 from anna to bert" == reader.sentence
    assert 1 == page.locator(".stage .scroller .cross.now").count()
    assert ["anna", "bert"] == page.locator(".stage .heads .name").all_text_contents()


# The gallery


@pytest.mark.usefixtures("gallery")
def test_the_gallery(reader: Reader) -> None:
    """From the index a click on a card leads to its page, and from there a link back."""
    page = reader.opens("site/index")
    page.locator("article", has_text="duplicate-votes-counted").click()
    page.wait_for_url("**/duplicate-votes-counted.html")
    page.keyboard.press("End")
    assert 8 == reader.step
    page.get_by_role("link", name="All traces").click()
    page.wait_for_url("**/index.html")
    page.get_by_role("button", name="繁體中文").click()
    assert page.get_by_role("heading", level=1).inner_text() == "十堂課"
    page.get_by_role("link", name="vote-twice", exact=True).focus()
    page.keyboard.press("Enter")
    page.wait_for_url("**/vote-twice.html")
    assert "zh-Hant" == page.locator("html").get_attribute("lang"), "the choice goes with the reader"


@pytest.mark.usefixtures("gallery")
@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("width", [390, 1280])
@pytest.mark.parametrize("name", ["index", "lesson-figure-7", "lesson-restart"])
def test_the_gallery_can_be_read(browser: Any, folder: Path, name: str, width: int, scheme: str) -> None:
    """No page is wider than the screen, the pictures stay in their frames, and the texts stand out."""
    reader = window(browser, folder, viewport={"width": width, "height": 844}, color_scheme=scheme)
    page = reader.opens(f"site/{name}")
    page.evaluate("document.querySelectorAll('details').forEach((one) => { one.open = true; })")
    assert width >= page.evaluate("document.documentElement.scrollWidth")
    spills = """() => Array.from(document.querySelectorAll('.picture'), (frame) => {
        const [outer, inner] = [frame, frame.firstElementChild].map((one) => one.getBoundingClientRect());
        return inner.top < outer.top || inner.bottom > outer.bottom || inner.width > outer.width;
    }).filter(Boolean).length"""
    assert 0 == page.evaluate(spills)
    least, text = contrasts(page)[0]
    assert least >= 4.5, text
    assert reader.complaints == []


@pytest.mark.usefixtures("gallery")
def test_filters(reader: Reader) -> None:
    """Filters leave the traces that match all of them, and no room without any."""
    page = reader.opens("site/index")
    page.get_by_label("Property").select_option("leader-completeness")
    page.get_by_label("Source").select_option(index=1)
    page.get_by_label("Search").fill("etcd# disk")
    assert ["ack-before-fsync"] == page.locator(".pieces h3:visible").all_inner_texts()
    assert (page.locator("#found").inner_text(), page.locator(".room:visible").count()) == ("1", 1)
    page.get_by_label("Search").fill("")
    assert page.locator(".pieces h3:visible").count() > 1


@pytest.mark.usefixtures("gallery")
def test_a_question(reader: Reader) -> None:
    """A lesson's question is answered by a click on a step: the model says whether it is this one."""
    page = reader.opens("site/lesson-election")
    page.locator("summary", has_text="n3 times out").click()
    assert "Not yet." in page.locator("details[open]").inner_text()
    page.locator("summary", has_text="n1 votes for n3").click()
    assert "Yes, this step." in page.locator("details[open]").inner_text()
    page.get_by_role("link", name="The leader copies what clients store").click()
    page.wait_for_url("**/lesson-replication.html")


# The page to play with


def test_to_go_on_from_a_step(reader: Reader, folder: Path) -> None:
    """“Try it from here” leads to the page to play with, after the same steps; there one goes on."""
    again = replay(committed(PLAIN))
    made = trace_html(narrative_at(PLAIN), play=("play.html", run_in_address(again)))
    (folder / "tried.html").write_text(made, encoding="utf-8")
    page = reader.opens("tried", "#step-5")
    page.get_by_role("link", name="Try it from here").click()
    page.wait_for_selector("#said.broken")
    assert fails(page) == ["one-vote-per-term"]
    page.click("text=n1 → vote granted, term 1")
    assert page.inner_text("#said h2") == "n1 and n3 were both elected in term 1"


def fails(page: Any) -> list[str]:
    """Return the properties that are violated on the page."""
    return [
        text.strip("✗").split()[0] for text in page.locator("#statements .fails button").all_inner_texts()
    ]


def test_play_to_a_violation_by_clicks(reader: Reader) -> None:
    """Two servers time out, and one that votes twice makes both leaders; the link leads there again."""
    page = reader.opens("play")
    page.click("[data-place='0'] >> text=time out")
    page.click("text=n1 → RequestVote, term 1 >> nth=0")
    page.click("text=n2 → vote granted, term 1")
    page.click("[data-place='2'] >> text=time out")
    assert fails(page) == []
    page.click("text=n3 → RequestVote, term 1")
    assert fails(page) == ["one-vote-per-term"]
    assert "Here the mutated rule decides" in page.inner_text("#said")
    page.click("text=n1 → vote granted, term 1")
    assert page.inner_text("#said h2") == "n1 and n3 were both elected in term 1"
    link = page.url.partition("#")[2]
    page.click("#again")
    assert page.inner_text("#said h2") != "n1 and n3 were both elected in term 1"
    assert reader.opens("play", f"#{link}").inner_text("#said h2") == "n1 and n3 were both elected in term 1"
    page.click("[data-model='1']")
    assert fails(page) == []
    assert "not possible" in page.text_content("#notice")


def test_play_to_a_violation_by_keys(reader: Reader) -> None:
    """The page shows the way from anywhere; another way taken stays beside the first."""
    page = reader.opens("play")
    page.keyboard.press("1")
    page.click("#show")
    page.wait_for_selector(".hint")
    while page.locator("#stage .hint").count():
        page.keyboard.press("ArrowRight")
    assert page.inner_text("#said h2").endswith("both elected in term 1")
    page.keyboard.press("Home")
    page.click("#ask")
    page.keyboard.press("2")
    assert "What will n2 do?" == page.inner_text("#said h2")
    assert page.locator("#past .ahead").count() > 1, "nothing was done yet"
    page.keyboard.press("ArrowRight")
    page.keyboard.press("ArrowLeft")
    assert page.locator("#past .fork").inner_text() == "2/2"
    page.click("#past .fork")
    assert page.inner_text("#said h2") == "n1 times out and becomes a candidate"


def test_play_without_bounds(browser: Any, folder: Path) -> None:
    """A page that is served goes on where a file ends; once its program has ended, it says so."""
    live = LivePage(make_case("raft", {}, PLAIN))
    reader = window(browser, folder)
    with PageServer(live.html, live.answer) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        page = reader.page
        page.goto(server.address)
        for _ in range(5):
            page.click("[data-place='0'] >> text=time out")
        page.locator("[data-place='0']", has_text="term 5").wait_for()
        assert 0 == page.locator("[aria-disabled]").count()
        page.click("#again")
        page.click("#show")
        page.wait_for_selector(".hint")
        while page.locator("#stage .hint").count():
            page.keyboard.press("ArrowRight")
        assert "both elected in term" in page.inner_text("#said h2")
        server.shutdown()
    page.click("[data-place='1'] >> text=time out")
    page.locator("#notice", has_text="has ended").wait_for(state="attached")
    assert "has ended" in page.text_content("#notice")
    reader.context.close()


def test_play_by_touch_in_chinese(browser: Any, folder: Path) -> None:
    """On a telephone, a class is asked before a step is shown; then the rules are changed."""
    reader = window(browser, folder, viewport={"width": 390, "height": 844}, has_touch=True, locale="zh-TW")
    page = reader.opens("play", "#0/0.0.1.4")
    assert "選舉安全性" in page.inner_text("#statements")
    page.tap("#ask")
    page.tap("[data-message] button >> nth=0")
    assert page.inner_text("#said h2").endswith("會怎麼做？")
    before = page.url
    page.tap("#answer")
    assert before != page.url
    page.tap("[data-model='1']")
    assert "#1/" in page.url
    assert reader.complaints == []
    reader.context.close()


def test_a_lecture_that_asks_first(reader: Reader) -> None:
    """At the first step, too, the question has its answer beside it; only the introduction is left out."""
    page = reader.opens("play")
    page.get_by_role("button", name="Lecture").click()
    assert "Each button is a step" not in page.inner_text("#said")
    page.get_by_role("button", name="Ask first").click()
    page.locator("#stage [data-action]").first.click()
    page.get_by_role("button", name="Show it").click()
    assert not page.url.endswith("#0/")


def test_a_lecture_that_drives(reader: Reader) -> None:
    """On the page to play with, too: large letters, the whole cluster in sight, and the remote's keys."""
    page = reader.opens("play", "#0/0.0.1.4.1.1")
    page.get_by_role("button", name="Lecture").click()
    for _ in range(3):
        assert [] == too_small(page)
        hidden = page.locator("#stage").evaluate("(stage) => stage.scrollHeight - stage.clientHeight")
        assert hidden <= 1
        page.keyboard.press("PageUp")
    assert page.url.endswith("#0/0.0.1")
    page.keyboard.press("Escape")
    page.wait_for_selector(":root:not(.lecture)")


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("width", [390, 1280])
def test_the_page_to_play_with_can_be_read(browser: Any, folder: Path, width: int, scheme: str) -> None:
    """It is no wider than the screen, and every text stands out from what is behind it."""
    reader = window(browser, folder, viewport={"width": width, "height": 844}, color_scheme=scheme)
    page = reader.opens("play", "#0/0.0.1.4.1.1")
    page.wait_for_selector("#said.broken")
    assert width >= page.evaluate("document.documentElement.scrollWidth")
    least, text = contrasts(page)[0]
    assert least >= 4.5, text
    assert reader.complaints == []
