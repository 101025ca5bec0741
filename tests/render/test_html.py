"""The HTML page of a trace: self-contained, small, well-formed, escaped and deterministic."""

import json
import os
import re
import subprocess
import sys
from base64 import b64encode
from hashlib import sha256
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest
from attrs import evolve
from console import ROOT, SUPPORT_DIR
from narratives import narrate_trace, trace_of
from page_languages import FUNCTION_WORDS, HAN, texts_by_language
from pages import TRACES, ParsedPage, long_narrative, page_of, site, zoo_narrative
from postmen import letters_narrative

from seatrial.checker.search.verdict import Violation
from seatrial.checker.trace.file import load, make_trace
from seatrial.checker.trace.replay import Replay, replay
from seatrial.properties.raft.liveness import a_leader_is_elected
from seatrial.registry.catalogue import find_scenario
from seatrial.render.bilingual import Bilingual, to_bilingual
from seatrial.render.html.page import trace_html
from seatrial.render.html.view import Page
from seatrial.render.narration.narrative import Narrative
from seatrial.render.narration.narrator import narrate
from seatrial.render.steps import MIN_ELIDED_LENGTH, elide_common_text

pytestmark = pytest.mark.slow

LONGEST = "partial-connectivity-livelock"
"""The trace with the most steps, 34; it is a lasso."""

NAMES = (
    "vote-twice",  # a plain violation
    LONGEST,
    "candidate-ignores-same-term-append",  # another lasso
    "duplicate-votes-counted",  # with duplicates
    "ack-before-fsync",  # with a crash
    "trust-cache-after-restart",  # Kubernetes, with a crash
    "remove-without-kubelet",  # Kubernetes, with a partitioned worker
    "prevote-raises-term",  # a single step
)

HOSTILE = (
    """</script><script>alert(1)</script><b onclick='x'>"&amp;{{ 7 * 7 }}{% raw %}<!--\u2028\x00\x1b[31m"""
)


def embedded_data(page: str) -> dict[str, object]:
    """Return the JSON data that is embedded for the page's script."""
    match = re.search(r'<script type="application/json" id="narrative">(.*?)</script>', page, re.DOTALL)
    assert match is not None
    content = json.loads(match[1])
    assert isinstance(content, dict)
    return content


@pytest.mark.parametrize("name", NAMES)
def test_page_is_small(name: str) -> None:
    """A cluster's page has a picture in two languages for each step that moves a request."""
    page = page_of(name)
    assert len(page.encode()) < (400_000 if '"hosts":true' in page else 300_000)


def test_seven_server_page_is_under_300_kb() -> None:
    assert len(trace_html(long_narrative(30)).encode()) < 300_000


@pytest.mark.parametrize("name", NAMES)
def test_page_is_well_formed(name: str) -> None:
    """Elements are closed, ids are unique, and links and ARIA references resolve."""
    parsed = ParsedPage(page_of(name))
    for _, attributes in parsed.elements:
        for label in (attributes.get("aria-labelledby") or "").split():
            assert label in parsed.ids
        target = attributes.get("href")
        if target is not None:
            assert target.startswith("#")
            assert target[1:] in parsed.ids


@pytest.mark.parametrize("name", NAMES)
def test_page_is_self_contained(name: str) -> None:
    """The page references no other file, and its CSP allows only its own inline script and style."""
    page = page_of(name)
    parsed = ParsedPage(page)
    loading = {"src", "srcset", "data", "action", "background", "poster", "xlink:href", "style"}
    assert set() == {name for _, attributes in parsed.elements for name in attributes} & loading
    assert {"link", "img", "iframe", "object", "base", "form"} & {tag for tag, _ in parsed.elements} == set()
    (style,) = re.findall(r"<style>(.*?)</style>", page, re.DOTALL)
    assert not re.search(r"url\(|@import", style)
    (policy,) = [meta["content"] for meta in parsed.all("meta") if meta.get("http-equiv")]
    assert policy is not None
    assert policy.startswith("default-src 'none'; ")
    for text in (style, re.findall(r"<script>(.*?)</script>", page, re.DOTALL)[0]):
        assert f"'sha256-{b64encode(sha256(text.encode()).digest()).decode()}'" in policy


@pytest.mark.parametrize("name", NAMES)
def test_steps_are_readable_without_javascript(name: str) -> None:
    """The static HTML has each step's description, changed values and sent messages."""
    narrative, parsed = zoo_narrative(name), ParsedPage(page_of(name))
    assert [f"step-{moment.number}" for moment in narrative.moments] == [
        attributes["id"] for attributes in parsed.all("li") if attributes.get("id")
    ]
    for previous, moment in pairwise(narrative.moments):
        assert moment.description in parsed.text
        for state in moment.states:
            changed = [field.value for field in state.fields if field.changed and not field.is_gone]
            if state.is_raw and state.summary != previous.state(state.process).summary:
                changed = [state.summary]
            assert [
                value for value in changed if value not in parsed.text and len(value) < MIN_ELIDED_LENGTH
            ] == []
        for flight in map(narrative.flight, moment.sent):
            assert flight.text in parsed.text
        for call in moment.deviations:
            assert call.rule in parsed.text
            assert call.correct in parsed.text
    assert narrative.headline[1:] in parsed.text
    assert narrative.property_description in parsed.text
    assert narrative.command in parsed.text
    assert narrative.bug is not None
    assert narrative.bug in parsed.text


def test_diagram() -> None:
    """One lane per active process, one arrow per message, one row per step, and a mark at the mutation."""
    page, narrative = page_of("vote-twice"), zoo_narrative("vote-twice")
    drawing = page[page.index('<section class="stage"') : page.index('<ul class="legend">')]
    assert ["n1", "n2", "n3"] == re.findall(r'<text class="name"[^>]*>(\w+)', drawing)
    assert len(narrative.flights) == drawing.count('<g class="flight ')
    assert len(narrative.moments) == drawing.count('<li class="row')
    assert ['data-at="5"'] == re.findall(r'class="mark wrong" (data-at="\d+")', drawing)
    assert 1 == drawing.count('class="row breaking"')


@pytest.mark.parametrize(
    ("name", "markup"),
    [
        ("duplicate-votes-counted", 'class="flight copy"'),
        ("ack-before-fsync", 'class="lane down"'),
        ("ack-before-fsync", 'class="mark cross"'),
        (LONGEST, 'class="returns"'),
        (LONGEST, 'class="row looped"'),
    ],
)
def test_duplicates_crashes_and_loops_are_drawn_only_if_present(name: str, markup: str) -> None:
    assert markup in page_of(name)
    assert markup not in page_of("vote-twice")


def test_lost_message_is_drawn_and_described() -> None:
    page = trace_html(letters_narrative())
    assert 'class="flight lost"' in page
    assert 'class="mark cross" data-at="4"' in page
    assert "lost: hello 2 from anna to bert" in ParsedPage(page).text


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        (None, "x " * 40, (None, "x " * 40)),
        ("short", "shorter", ("short", "shorter")),
        (f"{'x ' * 30}a {'y ' * 30}", f"{'x ' * 30}b c {'y ' * 30}", ("… x a y …", "… x b c y …")),
        (f"a {'x ' * 30}", f"b {'x ' * 30}", ("a x …", "b x …")),
        (f"{'x ' * 30}a", f"{'x ' * 30}a b", ("… a", "… a b")),
        (f"{'x ' * 30}, a b c", f"{'x ' * 30}, d b e", ("… , a b c", "… , d b e")),
    ],
)
def test_long_values_are_abbreviated_to_their_difference(
    before: str | None, after: str | None, expected: tuple[str | None, str | None]
) -> None:
    assert expected == elide_common_text(before, after)


def partition_narrative() -> Narrative:
    """Return a correct Raft run with a cut link, a lost message and a crash, followed by recovery."""
    scenario = find_scenario("raft-partition")
    parameters = scenario.complete({"cuts": 1, "losses": 1, "crashes": 1, "in-flight": None})
    system = scenario.build(parameters, None)
    state, run = system.initial(), list[Any]()
    for prefix in (
        "n1 times out",
        "the link between n1 and n3 is cut",
        "lost: ",
        "n2 crashes",
        "the link",
        "n2 re",
    ):
        action, state, _ = next(
            transition for transition in system.actions(state) if str(transition[0]).startswith(prefix)
        )
        run.append(action)
    violation = Violation("election-safety", "nothing is wrong", tuple(run))
    trace = make_trace("raft-partition", parameters, None, system, violation)
    return narrate(Replay(trace, scenario, system, tuple(run), "nothing is wrong", len(run)))


def test_partition_and_recovery_are_drawn() -> None:
    page = trace_html(partition_narrative())
    assert 'class="mark cut" data-at="2"' in page
    assert 'class="mark healed" data-at="5"' in page
    assert ["2", "3", "4"] == sorted(re.findall(r'class="mark cross" data-at="(\d)"', page))
    assert "n1 \u2013 n3 cut off from each other" in ParsedPage(page).text
    assert "n1 \u2013 n3 reconnected" in ParsedPage(page).text
    assert "n2 is up again" in ParsedPage(page).text


def test_initial_partition_is_drawn() -> None:
    page = page_of(LONGEST)
    assert 'class="mark cut" data-at="0"' in page
    assert "link cut" in ParsedPage(page).text
    assert "n1 and n2 cannot reach each other. n1 與 n2 無法互相連線。" in ParsedPage(page).text
    assert "cannot reach" not in ParsedPage(page_of("vote-twice")).text


def test_lasso_marks_start_and_end_of_loop() -> None:
    text = ParsedPage(page_of(LONGEST)).text
    assert "↻ The following steps repeat forever." in text
    assert re.search(r"↻ \d+ The state is the same as after step \d+ but for every current term \+ 2", text)


def test_static_panel_shows_final_status() -> None:
    """Without JavaScript the panel describes the last step, where a lasso violates its liveness property."""
    assert "after step 6" in ParsedPage(page_of("vote-twice")).text
    text = ParsedPage(page_of(LONGEST)).text
    assert "The loop never satisfies it." in text
    assert (
        "The loop never satisfies it."
        not in ParsedPage(trace_html(evolve(zoo_narrative(LONGEST), loop=None))).text
    )


def test_lasso_is_translated() -> None:
    assert re.search("此時的狀態與第 [0-9]+ 步之後相同，只差任期加 2，如此永遠循環。", page_of(LONGEST))
    assert "最後會選出 Leader。" == to_bilingual(a_leader_is_elected.description).chinese


def test_single_step_count_is_singular() -> None:
    narrative = narrate(replay(load(TRACES / "claims" / "heartbeats.json")))
    assert "· 1 step 1 步" in ParsedPage(trace_html(narrative)).text


def test_stuttering_lasso_draws_no_loop() -> None:
    narrative = zoo_narrative(LONGEST)
    page = trace_html(evolve(narrative, loop=narrative.moments[-1].number))
    assert "The system stops here: no fairness assumption requires another step." in ParsedPage(page).text
    assert "The state is the same as" not in ParsedPage(page).text
    assert 'class="returns" d="M14' not in page


def test_deadlock_is_reported_at_last_step() -> None:
    """This model sends no messages, so the legend shows none either."""
    page = trace_html(narrate_trace(trace_of("dining:scenario", "dining:LeftFirst", deadlock=True, seats=2)))
    last = page[page.index('id="step-2"') :]
    assert "deadlock" in last
    assert "No action is enabled." in ParsedPage(page).text
    assert "↻" not in page
    assert '<g class="flight' not in page


def test_stale_trace_is_not_presented_as_a_violation() -> None:
    narrative = evolve(zoo_narrative("vote-twice"), reproduces=False)
    text = ParsedPage(trace_html(narrative)).text
    assert "Originally recorded: n1 and n3 were both elected in term 1." in text
    assert "With the current model, election-safety holds." in text
    assert "This violates" not in text
    assert 'class="row breaking"' not in trace_html(narrative)


def test_correct_run_is_shown_from_divergence() -> None:
    text = ParsedPage(page_of("vote-twice")).text
    _, _, comparison = text.partition("Where the correct protocol diverges")
    assert "RequestVoteResponse(term 1, granted)" in comparison
    assert "RequestVoteResponse(term 1, refused)" in comparison
    assert "This step is not possible" in comparison
    assert "Where the correct protocol diverges" not in ParsedPage(trace_html(letters_narrative())).text


def test_embedded_data_has_every_state() -> None:
    narrative, content = zoo_narrative("ack-before-fsync"), embedded_data(page_of("ack-before-fsync"))
    drawn, states = content["drawn"], content["states"]
    for moment, numbers in zip(narrative.moments, states, strict=True):  # type: ignore[arg-type]
        for state, number in zip(moment.states, numbers, strict=True):
            values = [value for value in drawn[number][0] if value is not None]  # type: ignore[index]
            assert sorted(values) == sorted(state.values.values())


def test_model_text_is_escaped() -> None:
    """Names from a model cannot inject elements, scripts or template syntax."""
    narrative = letters_narrative(f"a{HOSTILE}", f"b{HOSTILE}", f"t{HOSTILE}")
    page = trace_html(narrative)
    parsed = ParsedPage(page)
    assert 2 == len(parsed.all("script"))
    assert [] == parsed.all("b onclick") + [
        attributes for _, attributes in parsed.elements if "onclick" in attributes
    ]
    assert "{{ 7 * 7 }}" in parsed.text
    assert "</script><script>alert(1)" in parsed.text
    assert not re.search("[\x00-\x08\x0b\x0c\x0e-\x1f]", page)
    assert "\u2028" not in page[page.index('id="narrative"') :]
    assert embedded_data(page)["title"]


def test_lone_surrogate_is_replaced() -> None:
    page = trace_html(evolve(letters_narrative(), headline="half \ud800 of it"))
    assert "Half \ufffd of it" in page
    page.encode()


def digest() -> str:
    """Return a hash of two rendered pages."""
    html = page_of("ack-before-fsync") + page_of("remove-without-kubelet")
    return sha256(html.encode()).hexdigest()


def test_page_is_independent_of_hash_seed() -> None:
    output = subprocess.run(
        [sys.executable, "-c", "from test_html import digest; print(digest())"],
        cwd=Path(__file__).parent,
        env={
            **os.environ,
            "PYTHONHASHSEED": "1",
            "PYTHONPATH": os.pathsep.join([str(ROOT), str(SUPPORT_DIR)]),
        },
        capture_output=True,
        text=True,
        check=True,
    ).stdout
    assert f"{digest()}\n" == output


@pytest.mark.deep
@pytest.mark.xdist_group("gallery")
def test_no_text_mixes_languages() -> None:
    """Chinese text has no English words except names and code, and English text has no Chinese.

    The title and captions in a trace file are its author's text, which is never translated.
    """
    traces = [json.loads(path.read_bytes()) for path in TRACES.glob("course/*.json")]
    stories = [trace for trace in traces if "title" in trace]
    own = {story["title"] for story in stories} | {
        part["text"] for story in stories for part in story["captions"]
    }
    for name, page in site().items():
        chinese, english = ([text for text in texts if text not in own] for texts in texts_by_language(page))
        assert [] == sorted({text for text in chinese if FUNCTION_WORDS.search(text)}), name
        assert [] == sorted({text for text in english if HAN.search(text)}), name
        assert len(chinese) > 50, name
        assert {text for text in english if not re.search(r"[()=→]|^(none|no-op)$", text)} == {"English"}, (
            name
        )


@pytest.mark.parametrize(
    ("text", "is_mixed"),
    [
        ("n1 stands in term 2, while n2 是任期 1 的 Leader", True),
        ("n1 是任期 1 and n2 leads term 2 at the same time 的 Leader", True),
        ("a 已回覆確認，b-with-the-log 也是", False),
        ("Follower 收到 a", False),
        ("a server 當選", True),
    ],
)
def test_mixed_language_detection(text: str, is_mixed: bool) -> None:  # noqa: FBT001  # a test parameter
    """English function words are detected in Chinese text, but names such as "a" are not."""
    assert is_mixed is bool(FUNCTION_WORDS.search(text))
    (chinese, english) = texts_by_language(
        f'<html lang="en"><p><span class="en" lang="en">so</span>{text}</p></html>'
    )
    assert (chinese, english) == ([text], [])


def test_text_is_classified_by_language() -> None:
    """Text is English if it has `lang="en"` or is untranslated script data. Code is ignored."""
    data = {
        "messages": {},
        "translations": {"up": "好", "so so": None},
        "statuses": [["always", "0", {"0": ["it is", "是"]}]],
    }
    page = (
        '<html lang="en"><cite lang="en">it <b>is</b></cite><code>of the</code><span lang="zh-Hant">好</span>'
        '<script type="application/json" id="narrative">'
        f"{json.dumps(data, separators=(',', ':'))}</script></html>"
    )
    assert (["好", "好", "是"], ["it", "is", "so so"]) == texts_by_language(page)


def test_template_strings_are_translated() -> None:
    pattern = re.compile(r'(?:say|gettext|button|key|legend|filter)\((?:"[\w-]+", )?"([^"]+)"')
    directory = ROOT / "seatrial/render/templates"
    strings = {text for file in directory.iterdir() for text in pattern.findall(file.read_text("utf-8"))}
    assert len(strings) > 120
    assert [text for text in sorted(strings) if to_bilingual(text).chinese is None] == []


# State changes


DIVERGING_TRACES = ("vote-twice", "no-log-check-in-vote", "last-write-wins", "take-lease-at-once")


def changes_at(page: Page, number: int) -> list[tuple[str, str, str | None, str | None]]:
    """Return a step's changes as (process, field, before, after), in English."""
    return [
        (
            change.process,
            change.field,
            change.before and change.before.english,
            change.after and change.after.english,
        )
        for change in page.steps[number].changes
    ]


def test_removed_field_is_reported_at_its_step() -> None:
    """A candidate's `votes` field disappears in the step that elects it, not in the next."""
    page = Page(zoo_narrative("vote-twice"))
    votes = [
        (number, change)
        for number in range(7)
        for change in changes_at(page, number)
        if change[:2] == ("n1", "votes")
    ]
    assert votes == [(1, ("n1", "votes", None, "{n1}")), (3, ("n1", "votes", "{n1}", None))]


@pytest.mark.parametrize("name", DIVERGING_TRACES)
def test_unchanged_process_shows_no_changes(name: str) -> None:
    replayed = replay(load(TRACES / "zoo" / f"{name}.json"))
    page = Page(narrate(replayed))
    global_states: list[Any] = [replayed.system.initial()]
    for action in replayed.run:
        global_states.append(replayed.system.step(global_states[-1], action)[0])  # type: ignore[index]  # the step is enabled
    names, states = [process.name for process in page.narrative.processes], page.data("")["states"]
    for number, (before, after) in enumerate(pairwise(global_states), start=1):
        unchanged = {
            n for n, pair in enumerate(zip(before.locals, after.locals, strict=True)) if pair[0] == pair[1]
        }
        assert not {names[n] for n in unchanged} & {change[0] for change in changes_at(page, number)}, number
        assert [] == [n for n in unchanged if states[number][n] != states[number - 1][n]], number


def test_pending_request_is_shown_as_a_summary() -> None:
    page = Page(zoo_narrative("create-over"))
    assert changes_at(page, 1) == [("user", "", "no requests yet", "waits for: delete pod db-0")]
    (change,) = page.steps[1].changes
    assert (change.before, change.after) == (
        Bilingual("no requests yet", "尚未提出任何請求"),
        Bilingual("waits for: delete pod db-0", "等待中：刪除 Pod db-0"),
    )
    (user,) = [table for table in page.states.tables() if "user" in [name for _, name in table.processes]]
    fields = {row[0] for row in user.rows}
    assert "pending request" in fields
    assert not {"key", "uid", "force", "evict"} & fields, "a request's fields are not listed"


def test_fields_are_shown_when_summary_is_unchanged() -> None:
    page = Page(zoo_narrative("read-without-quorum"))
    assert ("user", "reads", "none", "no") in changes_at(page, 7)
