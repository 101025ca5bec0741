"""Browser tests of the HTML pages: navigation, languages, themes, layout and accessibility.

These tests need Playwright (`make browser`) and a system Chromium (`apt-get install chromium` on Debian, or
set ``SEATRIAL_BROWSER``). They are skipped if either is missing.
"""

import re
from collections.abc import Callable, Iterator
from contextlib import nullcontext
from itertools import pairwise
from pathlib import Path
from threading import Thread
from typing import Any

import pytest
from browser_tabs import Tab, blank_tab, make_moves, run_saved_test, saved, served
from browser_tabs import browser as browser  # noqa: PLC0414  # a fixture
from narratives import zoo_trace
from pages import long_narrative, page_of, site, zoo_narrative
from postmen import letters_narrative

from seatrial.checker.case import make_case
from seatrial.checker.trace.file import load
from seatrial.checker.trace.link import decode_link
from seatrial.checker.trace.replay import replay
from seatrial.cli.play import trace_from_link
from seatrial.render.bilingual import Bilingual
from seatrial.render.html.page import trace_html
from seatrial.teaching.play import Goal, LivePage, encode_run, play_html
from seatrial.teaching.server import PageServer
from seatrial.teaching.story_page import story_html

pytestmark = pytest.mark.slow

PLAIN, LASSO, CLUSTER = "vote-twice", "partial-connectivity-livelock", "trust-cache-after-restart"
USER_MODEL = "postmen"
ABSENT = "\u2013"
FIGURE_8 = "commit-old-term-by-count"
NAMES = (PLAIN, LASSO, CLUSTER, USER_MODEL)

each_screen = pytest.mark.parametrize(("width", "scheme"), [(390, "dark"), (1280, "light")])
"""The layout depends only on the width, and the colours only on the scheme."""


@pytest.fixture(scope="module")
def directory(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Write the pages under test to a temporary directory."""
    directory = tmp_path_factory.mktemp("pages")
    for name in (*NAMES, FIGURE_8):
        page = trace_html(letters_narrative()) if name == USER_MODEL else page_of(name)
        (directory / f"{name}.html").write_text(page, encoding="utf-8")
    (directory / "play.html").write_text(play_html(make_case("raft", {}, PLAIN)), encoding="utf-8")
    return directory


@pytest.fixture(scope="module")
def gallery(browser: Any, directory: Path) -> None:
    """Write the gallery to the `site` subdirectory, unless there is no browser to show it."""
    (directory / "site").mkdir()
    for name, page in site().items():
        (directory / "site" / name).write_text(page, encoding="utf-8")


@pytest.fixture
def tab(browser: Any, directory: Path) -> Iterator[Tab]:
    """Return a blank tab, and check at teardown that it recorded no errors."""
    with blank_tab(browser, directory) as tab:
        yield tab
    assert tab.errors == []


@pytest.fixture
def new_tab(browser: Any, directory: Path) -> Iterator[Callable[..., Tab]]:
    """Return a function that opens a tab with options that cannot be changed later."""
    tabs = []

    def new_tab(**options: Any) -> Tab:
        tabs.append(Tab(browser, directory, **options))
        return tabs[-1]

    yield new_tab
    for tab in tabs:
        tab.context.close()
        assert tab.errors == []


# Navigation


def test_buttons_navigate_all_steps(tab: Tab) -> None:
    """Each step shows its description, and the buttons are disabled at either end."""
    page = tab.open(PLAIN)
    narrative = zoo_narrative(PLAIN)
    seen = []
    assert page.get_by_role("button", name="Previous step").is_disabled()
    for _ in narrative.moments[1:]:
        page.get_by_role("button", name="Next step").click()
        seen.append(tab.description)
    assert [moment.summary for moment in narrative.moments[1:]] == seen
    assert page.get_by_role("button", name="Next step").is_disabled()
    assert page.get_by_role("button", name="Last step").is_disabled()
    page.get_by_role("button", name="Previous step").click()
    assert len(narrative.moments) - 2 == tab.step
    page.get_by_role("button", name="First step").click()
    assert 0 == tab.step
    page.get_by_role("button", name="Last step").click()
    assert len(narrative.moments) - 1 == tab.step


def test_keyboard_navigation(tab: Tab) -> None:
    """Arrow keys, Home and End work without a prior click and stop at either end."""
    page = tab.open(PLAIN)
    visited = []
    for key in ("ArrowRight", "ArrowRight", "ArrowLeft", "End", "ArrowRight", "Home", "ArrowLeft"):
        page.keyboard.press(key)
        visited.append(tab.step)
    assert [1, 2, 1, 6, 6, 0, 0] == visited
    page.keyboard.press("Control+ArrowRight")
    assert 0 == tab.step


def test_slider(tab: Tab) -> None:
    """An arrow key on the focused slider moves one step, not two."""
    page = tab.open(PLAIN)
    slider = page.get_by_role("slider", name="Step")
    slider.fill("4")
    assert 4 == tab.step
    slider.focus()
    page.keyboard.press("ArrowRight")
    assert 5 == tab.step
    page.keyboard.press("Home")
    assert 0 == tab.step
    assert "Step 0 of 6" == slider.get_attribute("aria-valuetext")


def test_url_fragment_tracks_current_step(tab: Tab) -> None:
    page = tab.open(PLAIN, "#step-4")
    assert 4 == tab.step
    page.keyboard.press("ArrowRight")
    assert "#step-5" == tab.fragment
    page.evaluate("location.hash = '#step-2'")
    page.wait_for_function("document.querySelector('#where').textContent.startsWith('2 ')")
    assert 2 == tab.step
    page.goto("about:blank")
    page.go_back()
    assert 2 == tab.step


@pytest.mark.parametrize("fragment", ["#step-", "#step--1"])
def test_invalid_fragment_opens_first_step(tab: Tab, fragment: str) -> None:
    tab.open(PLAIN, fragment)
    assert 0 == tab.step


def test_out_of_range_fragment_opens_last_step(tab: Tab) -> None:
    tab.open(PLAIN, "#step-99")
    assert 6 == tab.step


def test_diagram_rows_and_loop_link_navigate(tab: Tab) -> None:
    page = tab.open(PLAIN)
    page.locator(".stage .row a").nth(5).click()
    assert 5 == tab.step
    narrative = zoo_narrative(LASSO)
    page = tab.open(LASSO, "#step-34")
    page.locator(".step.now .loop a").click()
    assert narrative.loop == tab.step


@pytest.mark.parametrize("name", [LASSO, CLUSTER])
def test_current_row_scrolls_into_view(tab: Tab, name: str) -> None:
    page = tab.open(name)
    for key in ("End", "Home", "ArrowRight"):
        page.keyboard.press(key)
        box = page.locator(".stage .scroller").bounding_box()
        row = page.locator(".stage .row.now").bounding_box()
        assert box["y"] <= row["y"]
        assert row["y"] + row["height"] <= box["y"] + box["height"]


# Step details


def test_state_table_shows_values_and_highlights_changes(tab: Tab) -> None:
    narrative, page = zoo_narrative("vote-twice"), tab.open(PLAIN)
    page.get_by_role("checkbox", name="show fields that never change").check()
    for moment in narrative.moments:
        for state in moment.states:
            index = [process.id for process in narrative.processes].index(state.process)
            head = page.locator(f'[data-head="{index}"]')
            assert narrative.name(state.process) == head.inner_text()
            cells = page.locator(f'td[data-cell^="{index}."]')
            shown = [text for text in cells.all_inner_texts() if text != ABSENT]
            assert sorted(shown) == sorted(state.values.values())
            marked = page.locator(f'td[data-cell^="{index}."] mark').all_inner_texts()
            changed = {field.value for field in state.fields if field.changed and not field.is_gone}
            assert changed <= set(marked)
        page.keyboard.press("ArrowRight")


def test_property_status_follows_current_step(tab: Tab) -> None:
    page = tab.open(PLAIN)

    def status(name: str) -> list[str]:
        return re.sub(r"\s+", " ", page.locator("li[data-property]", has_text=name).inner_text()).split(
            " ", 2
        )

    for expected in (True, True, True, True, True, True, False):
        assert ("✓" if expected else "✗") == status("election-safety")[0]
        page.keyboard.press("ArrowRight")
    assert "n1 and n3 were both elected in term 1" in status("election-safety")[2]
    assert ("✓", "✗") == (status("log-matching")[0], status("one-vote-per-term")[0])
    assert "✓" == status("leader-elected")[0]
    page.keyboard.press("Home")
    assert "○" == status("leader-elected")[0]


def test_mutation_callout_appears_at_its_step(tab: Tab) -> None:
    """The callout shows the mutated rule, its arguments, its result and the correct result."""
    page = tab.open(PLAIN, "#step-5")
    callout = page.locator(".step.now .callout:has(dl)").inner_text()
    for expected in (
        "The mutated rule takes effect here",
        "vote_is_free",
        "candidate",
        "n3",
        "True",
        "False",
    ):
        assert expected in callout
    page.keyboard.press("ArrowLeft")
    assert 0 == page.locator(".step.now .callout").count()


def test_future_messages_are_dimmed(tab: Tab) -> None:
    page = tab.open(PLAIN)
    arrows = page.locator(".stage .scroller .flight")
    assert arrows.count() == page.locator(".stage .scroller .flight.ahead").count() > 0
    page.keyboard.press("End")
    assert 0 == page.locator(".stage .scroller .ahead").count()


# Languages and themes


def test_language_switch(tab: Tab) -> None:
    """Switching language updates the text and accessibility attributes, and survives a reload."""
    page = tab.open(PLAIN, "#step-3")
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


def test_language_defaults_to_browser_locale(new_tab: Callable[..., Tab]) -> None:
    tab = new_tab(locale="zh-TW")
    page = tab.open(LASSO)
    assert "zh-Hant" == page.locator("html").get_attribute("lang")


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_theme_follows_system_until_toggled(tab: Tab, scheme: str) -> None:
    tab.page.emulate_media(color_scheme=scheme)
    page = tab.open(PLAIN)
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


# Layout and lecture mode


def at_each_step(tab: Tab, expression: str) -> list[Any]:
    """Go from the first step to the last within the page, and return an expression's value at each."""
    values: list[Any] = tab.page.evaluate(
        f"""() => Array.from({{length: +document.getElementById("slider").max + 1}}, () => {{
            const value = {expression};
            document.body.dispatchEvent(new KeyboardEvent("keydown", {{key: "ArrowRight", bubbles: true}}));
            return value;
        }})"""
    )
    assert len(values) - 1 == tab.step
    return values


def test_figure_8_fits_on_one_screen(tab: Tab) -> None:
    """At every step, the description, the diagram row and all logs are visible without scrolling."""
    tab.resize(1280, 720)
    page = tab.open(FIGURE_8)
    hidden = at_each_step(
        tab,
        """[".step.now h3", ".stage .row.now", ".figures tbody tr:last-child"].filter((selector) => {
            const box = document.querySelector(selector).getBoundingClientRect();
            return !box.height || box.top < 0 || box.bottom > innerHeight;
        })""",
    )
    assert [[]] * 27 == hidden
    assert ["v1", "v2", "v1"] == page.locator(".figures .box").all_inner_texts()
    assert ["v1"] == page.locator(".figures .box.final").all_inner_texts()


def test_picture_of_the_hosts_follows_the_step(tab: Tab) -> None:
    page = tab.open(CLUSTER)
    picture = page.locator(".step.now .pictures svg:visible")
    assert 1 == picture.text_content().count("db-0")
    page.keyboard.press("End")
    assert "API: on w2" in picture.text_content()
    page.click("[data-speak=zh-Hant]")
    assert "位於 w2" in picture.text_content()


def test_violation_is_hidden_until_last_step(tab: Tab) -> None:
    page, message = tab.open(PLAIN), "n1 and n3 were both elected in term 1."
    assert "A server ignores that it has already voted in this term." == page.locator("h1").inner_text()
    assert not page.locator(".answer").is_visible()
    page.keyboard.press("End")
    assert message == page.locator(".answer").inner_text()


def test_rows_align_with_diagram_marks(tab: Tab) -> None:
    page = tab.open(FIGURE_8)
    offsets = page.evaluate(
        """() => Array.from(document.querySelectorAll('.stage g.mark'), (mark) => {
            const [dot, row] = [mark, document.querySelectorAll('.stage .row')[mark.dataset.at]]
                .map((element) => element.getBoundingClientRect());
            return dot.top + dot.height / 2 - row.top - row.height / 2;
        })"""
    )
    assert len(offsets) > 20
    assert max(map(abs, offsets)) < 1


def small_text_elements(page: Any) -> list[str]:
    """Return the visible elements whose font size is below 24 pixels."""
    elements: list[str] = page.evaluate(
        """() => Array.from(document.querySelectorAll('body *')).filter((el) =>
            el.checkVisibility() && !el.closest('.hidden, .skip, script, style')
            && Array.from(el.childNodes).some((node) => node.nodeType === 3 && node.data.trim())
            && parseFloat(getComputedStyle(el).fontSize) * (el.currentCSSZoom ?? 1) < 24
        ).map((el) => el.outerHTML.slice(0, 90))"""
    )
    return elements


def test_lecture_mode(new_tab: Callable[..., Tab]) -> None:
    """Lecture mode responds to a presenter remote's keys, uses large text and exits on Escape."""
    tab = new_tab()  # the shared one has no full screen
    page = tab.open(PLAIN)
    page.get_by_role("button", name="Lecture").click()
    for key in ("PageDown", "PageDown", "PageUp"):
        page.keyboard.press(key)
    assert "n1 times out and becomes a candidate" == tab.description
    assert [] == small_text_elements(page)
    page.keyboard.press("Escape")
    page.wait_for_selector(":root:not(.lecture)")


def test_lecture_mode_keeps_current_row_in_view(tab: Tab) -> None:
    """The row stays visible on entering lecture mode, on the resize to full screen, and on leaving."""
    page = tab.open(LASSO, "#step-28")
    in_view = """() => {
      const rect = (selector) => document.querySelector(selector).getBoundingClientRect();
      const [row, box] = [".stage .row.now", ".stage .scroller"].map(rect);
      return box.top <= row.top && row.bottom <= box.bottom;
    }"""
    page.get_by_role("button", name="Lecture").click()
    for size in ((1280, 900), (1920, 1080), (1280, 500)):
        tab.resize(*size)
        page.wait_for_function(in_view)
    page.keyboard.press("Escape")
    page.wait_for_selector(":root:not(.lecture)")
    page.wait_for_function(in_view)


def test_autoplay(new_tab: Callable[..., Tab]) -> None:
    """Autoplay advances one step every four seconds and stops at the end."""
    tab = new_tab()  # its clock cannot be uninstalled
    page = tab.open(PLAIN, "#step-4")
    page.clock.install(time=0)
    page.clock.pause_at(24 * 3600)  # an installed clock keeps running
    page.get_by_role("button", name="Lecture").click()
    page.get_by_role("button", name="Play").click()
    page.clock.run_for(4100)
    assert "#step-5" == tab.fragment
    page.clock.run_for(12000)
    assert "#step-6" == tab.fragment
    assert "Play" == page.inner_text("#play")


# Small screens, accessibility and printing


@pytest.mark.parametrize(
    ("name", "widths"),
    [(PLAIN, (390, 800, 1280)), (CLUSTER, (390, 800)), (LASSO, (390,)), (USER_MODEL, (390,))],
)
def test_no_horizontal_overflow(tab: Tab, name: str, widths: tuple[int, ...]) -> None:
    """Every kind of trace is tried on the narrowest screen, and pictures also on a tablet."""
    page = tab.open(name)
    page.get_by_role("checkbox", name="show fields that never change").check()
    for width in widths:
        tab.resize(width, 844)
        page.locator("body").dispatch_event("keydown", {"key": "Home"})
        assert 0 == tab.step
        assert width >= max(at_each_step(tab, "document.documentElement.scrollWidth"))


def test_trace_of_seven_servers_has_no_horizontal_overflow(tab: Tab, directory: Path) -> None:
    (directory / "long.html").write_text(trace_html(long_narrative(30)), encoding="utf-8")
    page = tab.open("long", "#step-20")
    assert 20 == tab.step
    page.keyboard.press("End")
    assert 30 == tab.step
    for width in (1280, 390):
        tab.resize(width, 844)
        assert width >= page.evaluate("document.documentElement.scrollWidth")


def test_controls_stay_visible_and_tappable_on_phone(new_tab: Callable[..., Tab]) -> None:
    tab = new_tab(viewport={"width": 390, "height": 844}, has_touch=True)
    page = tab.open(PLAIN)
    page.evaluate("scrollTo(0, document.body.scrollHeight)")
    box = page.get_by_role("button", name="Next step").bounding_box()
    assert box["height"] >= 40
    assert box["width"] >= 40
    assert box["y"] + box["height"] <= 844
    page.get_by_role("button", name="Next step").tap()
    assert 1 == tab.step


def test_tab_order_and_focus_outline(tab: Tab) -> None:
    """The Tab key reaches every control in order, and the focused control is always outlined."""
    page = tab.open(PLAIN)
    reached = []
    for _ in range(60):
        page.keyboard.press("Tab")
        focused = page.evaluate(
            """() => {
                const el = document.activeElement;
                const style = getComputedStyle(el);
                const name = el.id || el.dataset.speak || el.matches("body") && "BODY" || el.className;
                return [name, style.outlineStyle, style.outlineWidth];
            }"""
        )
        if focused[0] == "BODY" or focused[0] in [name for name, *_ in reached[:1]]:
            break
        reached.append(focused)
    names = [name for name, *_ in reached]
    assert "skip" == names[0]
    for expected in ("en", "zh-Hant", "theme", "scroller", "on", "end", "slider", "unmoved"):
        assert expected in names
    assert names.index("scroller") < names.index("on") < names.index("unmoved")
    assert [name for name, style, size in reached if style == "none" or size == "0px"] == []
    page.get_by_role("button", name="Last step").focus()
    page.keyboard.press("Enter")
    assert 6 == tab.step
    assert "back" == page.evaluate("document.activeElement.id"), "focus moves off the disabled button"


def test_screen_reader_support(tab: Tab) -> None:
    """The page has landmarks, ordered headings and labelled controls, and announces each step."""
    page = tab.open(PLAIN)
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
        "Array.from(document.querySelectorAll('h1, h2, h3'), (el) => Number(el.tagName[1]))"
    )
    assert 1 == levels.count(1)
    assert all(after - before <= 1 for before, after in pairwise(levels))
    tree = page.locator("body").aria_snapshot()
    assert not re.findall(r"- (?:button|link|slider|checkbox)(?: \[[^\]]*\])*:?$", tree, re.MULTILINE)
    assert 'group "Step controls"' in tree
    assert "polite" == page.locator("#spoken").get_attribute("aria-live")
    page.keyboard.press("ArrowRight")
    assert "Step 1 of 6: n1 times out and becomes a candidate" == page.locator("#spoken").inner_text()


def contrast_ratios(page: Any) -> list[tuple[float, str]]:
    """Return the WCAG contrast ratio of each visible text, lowest first."""
    ratios = page.evaluate(
        """() => {
            const canvas = document.createElement('canvas').getContext('2d', { willReadFrequently: true });
            const rgba = (colour) => {
                canvas.clearRect(0, 0, 1, 1);
                canvas.fillStyle = colour;
                canvas.fillRect(0, 0, 1, 1);
                return Array.from(canvas.getImageData(0, 0, 1, 1).data);
            };
            const luminance = ([r, g, b]) => [r, g, b].map((part) => part / 255)
                .map((part) => (part <= .04045 ? part / 12.92 : ((part + .055) / 1.055) ** 2.4))
                .reduce((sum, part, index) => sum + part * [.2126, .7152, .0722][index], 0);
            const background = (el) => {
                for (let node = el; node; node = node.parentElement) {
                    const colour = rgba(getComputedStyle(node).backgroundColor);
                    if (colour[3] === 255) return colour;
                }
                return [255, 255, 255];
            };
            const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
            const all = [];
            while (walker.nextNode()) {
                const el = walker.currentNode.parentElement;
                const excluded = el.closest('svg, script, style, :disabled, .hidden, .skip');
                const text = walker.currentNode.textContent.trim();
                if (!text || excluded || !el.checkVisibility()) continue;
                const [a, b] = [luminance(rgba(getComputedStyle(el).color)), luminance(background(el))];
                all.push([(Math.max(a, b) + .05) / (Math.min(a, b) + .05), text]);
            }
            return all;
        }"""
    )
    return sorted((ratio, text) for ratio, text in ratios)


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("name", [PLAIN, LASSO])
def test_text_contrast_meets_wcag_aa(tab: Tab, name: str, scheme: str) -> None:
    tab.page.emulate_media(color_scheme=scheme)
    page = tab.open(name)
    page.keyboard.press("End")
    lowest, text = contrast_ratios(page)[0]
    assert lowest >= 4.5, text


def test_all_steps_are_listed_without_javascript(new_tab: Callable[..., Tab]) -> None:
    tab = new_tab(java_script_enabled=False)
    page = tab.open(PLAIN)
    assert 7 == page.locator(".step:visible").count()
    assert not page.locator("#slider").is_visible()
    assert not page.locator("#theme").is_visible()
    page.locator(".stage .row a").nth(5).click()
    assert "#step-5" == tab.fragment


def test_print_layout(tab: Tab) -> None:
    """Printing shows all steps on a white background, without the controls."""
    page = tab.open(CLUSTER)
    page.get_by_role("button", name="Dark").click()
    page.emulate_media(media="print")
    assert len(zoo_narrative(CLUSTER).moments) == page.locator(".step:visible").count()
    assert not page.locator(".controls").is_visible()
    assert "rgb(255, 255, 255)" == page.evaluate("getComputedStyle(document.body).backgroundColor")
    assert page.pdf().startswith(b"%PDF")


def property_row(page: Any, name: str) -> list[str]:
    """Return the icon, status and message that the panel shows for a property."""
    item = page.locator(".properties li", has_text=name)
    return [item.locator(selector).text_content() for selector in (".sign", ".standing", ".finding")]


@pytest.mark.parametrize("trigger", ["media", "events"])
def test_printed_panel_shows_final_status(tab: Tab, trigger: str) -> None:
    """The property panel switches to the last step for printing and is restored afterwards."""
    page = tab.open(PLAIN)
    before = property_row(page, "election-safety")
    assert ["✓", "holds", ""] == before
    assert "at the start" == page.locator(".moment").inner_text()
    if trigger == "media":
        page.emulate_media(media="print")
    else:
        page.evaluate("dispatchEvent(new Event('beforeprint'))")
    page.get_by_text("after step 6", exact=True).wait_for()
    assert ["✗", "violated", zoo_narrative(PLAIN).message] == property_row(page, "election-safety")
    if trigger == "media":
        page.emulate_media(media="screen")
    else:
        page.evaluate("dispatchEvent(new Event('afterprint'))")
    page.get_by_text("at the start", exact=True).wait_for()
    assert before == property_row(page, "election-safety")
    page.keyboard.press("ArrowRight")
    assert "after step 1" == page.locator(".moment").inner_text()


def test_liveness_violation_appears_when_loop_closes(tab: Tab) -> None:
    narrative = zoo_narrative(LASSO)
    page = tab.open(LASSO, f"#step-{narrative.moments[-1].number}")
    assert ["✗", "violated", "The loop never satisfies it."] == property_row(page, narrative.property)
    page.keyboard.press("ArrowLeft")
    assert "✗" not in property_row(page, narrative.property)


def test_explicit_language_overrides_browser_locale(tab: Tab, directory: Path) -> None:
    html = trace_html(letters_narrative(), language="zh-Hant")
    (directory / "chinese.html").write_text(html, encoding="utf-8")
    page = tab.open("chinese")
    assert "zh-Hant" == page.evaluate("document.documentElement.lang")
    page.get_by_role("button", name="English").click()
    assert "en" == page.evaluate("document.documentElement.lang")


def test_reduced_motion_disables_transitions(tab: Tab) -> None:
    page = tab.open(PLAIN)
    duration = "getComputedStyle(document.querySelector('.stage .flight')).transitionDuration"
    assert "0s" == page.evaluate(duration)
    page.emulate_media(reduced_motion="no-preference")
    assert "0.15s" == page.evaluate(duration)


def test_user_model_shows_lost_message(tab: Tab) -> None:
    page = tab.open(USER_MODEL, "#step-4")
    assert "lost: hello 2 from anna to bert" == tab.description
    assert 1 == page.locator(".stage .scroller .cross.now").count()
    assert ["anna", "bert"] == page.locator(".stage .heads .name").all_text_contents()


# The gallery


@pytest.mark.xdist_group("gallery")
@pytest.mark.usefixtures("gallery")
def test_gallery_navigation(tab: Tab) -> None:
    page = tab.open("site/index")
    assert page.locator(".hero svg:visible").count() == 1
    page.get_by_role("link", name="All traces").click()
    page.wait_for_url("**/index-of-traces.html")  # its script moves the cards
    page.locator("article", has_text="duplicate-votes-counted").click()
    page.wait_for_url("**/duplicate-votes-counted.html")
    page.keyboard.press("End")
    assert 8 == tab.step
    page.get_by_role("link", name="seatrial").click()
    page.wait_for_url("**/index.html")
    page.get_by_role("button", name="繁體中文").click()
    assert page.get_by_role("heading", level=1).inner_text() == "看分散式系統如何故障"
    page.click("#traces")
    page.wait_for_url("**/index-of-traces.html")  # a card that moves loses the focus
    page.get_by_role("link", name="vote-twice", exact=True).focus()
    page.keyboard.press("Enter")
    page.wait_for_url("**/vote-twice.html")
    assert "zh-Hant" == page.locator("html").get_attribute("lang"), "the language persists across pages"


@pytest.mark.xdist_group("gallery")
@pytest.mark.usefixtures("gallery")
@each_screen
@pytest.mark.parametrize("name", ["index", "index-of-traces", "lesson-figure-7", "lesson-restart"])
def test_gallery_layout_and_contrast(tab: Tab, name: str, width: int, scheme: str) -> None:
    """Pages fit the screen, thumbnails fit their frames, and text has enough contrast."""
    tab.resize(width, 844)
    tab.page.emulate_media(color_scheme=scheme)
    page = tab.open(f"site/{name}")
    page.evaluate("document.querySelectorAll('details').forEach((el) => { el.open = true; })")
    assert width >= page.evaluate("document.documentElement.scrollWidth")
    count_overflows = """() => Array.from(document.querySelectorAll('.picture'), (frame) => {
        const [outer, inner] = [frame, frame.firstElementChild].map((el) => el.getBoundingClientRect());
        return inner.top < outer.top || inner.bottom > outer.bottom || inner.width > outer.width;
    }).filter(Boolean).length"""
    assert 0 == page.evaluate(count_overflows)
    lowest, text = contrast_ratios(page)[0]
    assert lowest >= 4.5, text


@pytest.mark.xdist_group("gallery")
@pytest.mark.usefixtures("gallery")
def test_gallery_filters(tab: Tab) -> None:
    """Only traces that match every filter remain, and empty sections are hidden."""
    page = tab.open("site/index-of-traces")
    page.get_by_label("Property").select_option("leader-completeness")
    page.get_by_label("Source").select_option(index=1)
    page.get_by_label("Search").fill("etcd# disk")
    assert ["ack-before-fsync"] == page.locator(".pieces h3:visible").all_inner_texts()
    assert (page.locator("#found").inner_text(), page.locator(".topic:visible").count()) == ("1", 1)
    page.get_by_label("Search").fill("")
    assert page.locator(".pieces h3:visible").count() > 1


@pytest.mark.xdist_group("gallery")
@pytest.mark.usefixtures("gallery")
def test_lesson_question_gives_feedback(tab: Tab) -> None:
    page = tab.open("site/lesson-election")
    page.locator("summary", has_text="n3 times out").click()
    assert "Not yet." in page.locator("details[open]").inner_text()
    page.locator("summary", has_text="n1 votes for n3").click()
    assert "Yes, this step." in page.locator("details[open]").inner_text()
    page.get_by_role("link", name="The leader replicates client writes").click()
    page.wait_for_url("**/lesson-replication.html")


# The playground


def test_try_it_from_here_resumes_in_playground(tab: Tab, directory: Path) -> None:
    replayed = replay(zoo_trace(PLAIN))
    html = trace_html(zoo_narrative(PLAIN), play=("play.html", encode_run(replayed)))
    (directory / "resumable.html").write_text(html, encoding="utf-8")
    page = tab.open("resumable", "#step-5")
    page.get_by_role("link", name="Try it from here").click()
    page.wait_for_selector("#said.broken")
    assert violated_properties(page) == ["one-vote-per-term"]
    page.click("text=n1 → vote granted, term 1")
    assert page.inner_text("#said h2") == "n1 and n3 were both elected in term 1"


def violated_properties(page: Any) -> list[str]:
    return [
        text.strip("✗").split()[0] for text in page.locator("#statements .fails button").all_inner_texts()
    ]


def test_playground_reaches_violation_by_mouse(tab: Tab) -> None:
    """Two servers time out and a third votes for both. The resulting URL reproduces the run."""
    page = tab.open("play")
    page.click("[data-place='0'] >> text=time out")
    page.click("text=n1 → RequestVote, term 1 >> nth=0")
    page.click("text=n2 → vote granted, term 1")
    page.click("[data-place='2'] >> text=time out")
    assert violated_properties(page) == []
    page.click("text=n3 → RequestVote, term 1")
    assert violated_properties(page) == ["one-vote-per-term"]
    assert "The mutated rule takes effect here" in page.inner_text("#said")
    page.click("text=n1 → vote granted, term 1")
    assert page.inner_text("#said h2") == "n1 and n3 were both elected in term 1"
    link = tab.fragment
    page.click("#first")
    assert page.inner_text("#said h2") != "n1 and n3 were both elected in term 1"
    tab.open("play", link).wait_for_selector("#said.broken")  # only the fragment changes, so nothing loads
    assert page.inner_text("#said h2") == "n1 and n3 were both elected in term 1"
    page.click("[data-model='1']")
    assert violated_properties(page) == []
    assert "cannot continue with this step" in page.text_content("#notice")


def test_playground_reaches_violation_by_keyboard(tab: Tab) -> None:
    """Hints lead to a violation from the current state, and a different step forks the history."""
    page = tab.open("play")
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
    assert page.locator("#past .ahead").count() > 1, "the step has not been taken yet"
    page.keyboard.press("ArrowRight")
    page.keyboard.press("ArrowLeft")
    assert page.locator("#past .fork").inner_text() == "2/2"
    page.click("#past .fork")
    assert page.inner_text("#said h2") == "n1 times out and becomes a candidate"


def test_served_playground_is_unbounded(tab: Tab) -> None:
    """A served page can exceed the bounds of a static one, and reports when the server has stopped."""
    live = LivePage(make_case("raft", {}, PLAIN))
    with PageServer(live.html, live.respond) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        page = tab.load(server.address)
        for term in range(1, 6):
            page.click("[data-place='0'] >> text=time out")
            page.locator("[data-place='0']", has_text=f"term {term}").wait_for()
        assert 0 == page.locator("[aria-disabled]").count()
        page.click("#first")
        page.click("#show")
        page.wait_for_selector(".hint")
        while page.locator("#stage .hint").count():
            page.keyboard.press("ArrowRight")
        assert "both elected in term" in page.inner_text("#said h2")
        server.shutdown()
    page.click("[data-place='1'] >> text=time out")
    page.locator("#notice", has_text="has stopped").wait_for(state="attached")
    assert "has stopped" in page.text_content("#notice")
    tab.errors.clear()  # its requests to the server, and their failure


def test_playground_by_touch_in_chinese(new_tab: Callable[..., Tab]) -> None:
    """On a phone, "Ask first" delays a step until it is revealed, and the model can be switched."""
    tab = new_tab(viewport={"width": 390, "height": 844}, has_touch=True, locale="zh-TW")
    page = tab.open("play", "#0/0.0.1.4")
    assert "選舉安全性" in page.inner_text("#statements")
    page.tap("#ask")
    page.tap("[data-message] button >> nth=0")
    assert page.inner_text("#said h2").endswith("會怎麼做？")
    before = tab.fragment
    page.tap("#answer")
    assert before != tab.fragment
    page.tap("[data-model='1']")
    assert tab.fragment.startswith("#1/")


def test_show_me_does_not_earn_the_praise(tab: Tab) -> None:
    goal = Goal("election-safety", Bilingual("Elect two."), Bilingual("Lesson"), "lesson.html")
    html = play_html(make_case("raft", {}, PLAIN), goal=goal)
    (tab.directory / "goal.html").write_text(html, encoding="utf-8")
    page = tab.open("goal")
    page.click("#show")
    page.get_by_text("6 steps from here").wait_for()
    for _ in range(6):
        page.keyboard.press("ArrowRight")
    page.get_by_text("That was the solution").wait_for()
    assert "You did it" not in page.inner_text("#said")
    page.goto("about:blank")
    assert "You did it" in tab.open("goal", "#0/0.0.1.4.1.1").inner_text("#said")


def test_ask_first_in_lecture_mode(tab: Tab) -> None:
    """Lecture mode hides the introduction, but keeps the button that reveals the first step."""
    page = tab.open("play")
    page.get_by_role("button", name="Lecture").click()
    assert "Each button is an enabled action" not in page.inner_text("#said")
    page.get_by_role("button", name="Ask first").click()
    page.locator("#stage [data-action]").first.click()
    page.get_by_role("button", name="Show it").click()
    assert "#0/0" == tab.fragment


def test_playground_lecture_mode(tab: Tab) -> None:
    """Text is large, the whole cluster is visible, and a presenter remote's keys work."""
    page = tab.open("play", "#0/0.0.1.4.1.1")
    page.get_by_role("button", name="Lecture").click()
    for _ in range(3):
        assert [] == small_text_elements(page)
        hidden = page.locator("#stage").evaluate("(stage) => stage.scrollHeight - stage.clientHeight")
        assert hidden <= 1
        page.keyboard.press("PageUp")
    assert "#0/0.0.1" == tab.fragment
    page.keyboard.press("Escape")
    page.wait_for_selector(":root:not(.lecture)")


@each_screen
def test_playground_layout_and_contrast(tab: Tab, width: int, scheme: str) -> None:
    tab.resize(width, 844)
    tab.page.emulate_media(color_scheme=scheme)
    page = tab.open("play", "#0/0.0.1.4.1.1")
    page.wait_for_selector("#said.broken")
    assert width >= page.evaluate("document.documentElement.scrollWidth")
    lowest, text = contrast_ratios(page)[0]
    assert lowest >= 4.5, text


# Playing with verbs


def test_two_clicks_replace_the_pod_of_a_dead_worker(tab):
    case = make_case("kubernetes-stacked", {"zones": 3})
    with served(tab, case) as page:
        assert re.search("p1 +Running +w1", page.inner_text("#terminal"))
        make_moves(page, "crash w1", "Let time pass")
        assert re.search("(?s)w1 +NotReady.*p3 +Running +w3", page.inner_text("#terminal"))
        assert "w3 starts p3" in page.inner_text("#said")

        make_moves(page, "Create a pod", "isolate cp2")
        page.get_by_role("button", name="crash zone c").press("Enter")
        page.locator("#terminal", has_text="timed out").wait_for()
        assert "assert cluster.outage is not None" in run_saved_test(page)
        trace = load(saved(page, "Save as a trace"))
        assert len(replay(trace).run) == len(trace.actions)
        assert trace.id == trace_from_link(tab.fragment, case).id
        page.reload()
        page.locator("#terminal", has_text="timed out").wait_for()
        page.get_by_role("button", name="Previous step").click()
        page.locator("#terminal", has_text="Running").wait_for()


@pytest.mark.parametrize("is_offline", [False, True])
def test_a_story_opens_from_a_new_or_a_released_link_but_not_from_a_cut_one(tab, is_offline):
    case = make_case("kubernetes-stacked", {"control-planes": 1, "workers": 2})
    if is_offline:
        (tab.directory / "cut.html").write_text(story_html(case, categories=["host"]), encoding="utf-8")
    with nullcontext(tab.open("cut")) if is_offline else served(tab, case) as page:
        make_moves(page, "crash w1", "crash w2")
        link = tab.fragment
        moves = decode_link(link)["story"]
        page.evaluate("link => { location.hash = link; }", link.partition("%2Fcrash:w2")[0])
        page.get_by_text("This link is damaged or incomplete").wait_for()
        for intact in (link, f"#story/{moves}"):
            page.get_by_role("button", name="Start over").click()
            page.wait_for_selector(":root:not([data-opening]):not(:has(#moves li))")
            page.evaluate("link => { location.hash = link; }", intact)
            page.locator("#moves li").nth(1).wait_for()
            # A link without a model's number plays on the first model, and the address keeps that.
            expected = decode_link(link) | ({} if intact == link or is_offline else {"model": "1"})
            assert expected == decode_link(tab.fragment)


def test_verbs_and_single_steps_save_a_violation_as_a_test(tab):
    with served(tab, make_case("raft", {}, PLAIN), route="") as page:
        page.get_by_role("link", name="High-level actions").click()
        page.get_by_text("More network failures").click()
        make_moves(page, "disconnect n1 and n2", "elect n1")
        page.get_by_role("button", name="Single steps").click()
        page.get_by_text("time-out", exact=True).click()
        make_moves(page, "n2 times out", "Let time pass")
        assert "one-vote-per-term is violated" in page.inner_text("#said")
        assert "pytest.raises" in run_saved_test(page)


def test_offline_page_says_whether_fewer_failures_suffice(tab):
    case = make_case("kubernetes-stacked", {"control-planes": 1})
    goal = Goal("writes-succeed", Bilingual("Stop it."), Bilingual("Lesson"), "lesson.html")
    html = story_html(case, categories=["host"], goal=goal)
    (tab.directory / "story.html").write_text(html, encoding="utf-8")
    page = tab.open("story")
    make_moves(page, "crash w1")
    assert "outage" not in page.inner_text("#said")
    make_moves(page, "crash cp1")
    assert re.search("(?s)An outage.*Fewer are enough.*ends here", page.inner_text("#said"))
    assert 'cluster.crash("w1")' in run_saved_test(page)
    page.get_by_role("button", name="Start over").click()
    page.get_by_text("You choose what fails.").wait_for()
    make_moves(page, "crash cp1")
    assert "You did it." in page.inner_text("#said")


@pytest.mark.stages("events")
def test_a_review_has_room_for_the_name_of_each_failure(tab, run):
    run(
        "check kubernetes-stacked --worker-nodes=1 --categories=host --events=1 --format=html -o",
        tab.directory / "review.html",
    )
    page = tab.open("review")
    for width in (390, 1280):
        tab.resize(width, 844)
        assert width >= page.evaluate("document.documentElement.scrollWidth")
        assert page.locator("tbody th").first.bounding_box()["width"] > 150
