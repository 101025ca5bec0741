"""The committed traces, and the gallery and course that are built from them."""

import json
import re
import shutil
from base64 import b64decode
from collections.abc import Callable
from pathlib import Path
from zlib import decompress

import manifest
import pages
import pytest
from attrs import evolve
from console import CliResult, assert_usage_error
from narratives import TRACES, stored_replay, zoo_narrative, zoo_replay, zoo_trace
from pages import ParsedPage, build_gallery

from seatrial.checker.mutation.zoo import zoo_entries
from seatrial.checker.trace.file import load, trace_id
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import WrongUsage
from seatrial.locale import translated
from seatrial.render.bilingual import Bilingual
from seatrial.render.narration.narrator import narrate
from seatrial.support.text import plural
from seatrial.teaching.course import load_courses, match_pictures
from seatrial.teaching.gallery import CAPTIONS, CATALOGUE, exercise_html

pytestmark = pytest.mark.slow

Run = Callable[..., CliResult]

EXHIBITS = {exhibit.name: exhibit for exhibit in zoo_entries()}

CLAIM_TRACES = sorted(path.stem for path in (TRACES / "claims").iterdir())

COURSE = load_courses(TRACES)[0].lesson

RECORDINGS = ("lesson-election-recording.html", "lesson-leader-dies-recording.html")

PAPER_LOGS: dict[str, dict[str, tuple[str, ...]]] = {
    "figure-7": {
        "1.": ("1114455666", "111445566", "1114", "11144556666", "111445566677", "1114444", "11122233333")
    },
    "figure-8": {
        "(a)": ("12", "12", "1", "1", "1"),
        "(b)": ("12", "12", "1", "1", "13"),
        "(c)": ("124", "12", "12", "1", "13"),
        "(d)": ("13", "13", "13", "13", "13"),
        "(e)": ("124", "124", "124", "1", "13"),
    },
}
"""The logs in the Raft paper's figures, with one digit per entry for its term."""


# The traces


def test_every_mutant_has_exactly_one_trace() -> None:
    assert sorted(EXHIBITS) == sorted(path.stem for path in (TRACES / "zoo").iterdir())


@pytest.mark.parametrize("name", EXHIBITS)
def test_mutant_trace_matches_manifest_and_replays(name: str) -> None:
    trace, exhibit = zoo_trace(name), EXHIBITS[name]
    assert (exhibit.found_as, name, exhibit.test.killed_by) == (trace.scenario, trace.mutant, trace.property)
    if exhibit.is_exhaustible:
        assert manifest.read()[manifest.key_of(exhibit.found_as, name)]["trace"] == trace.id
    replayed = zoo_replay(name)
    assert replayed.finding is not None
    assert len(replayed.run) == replayed.seen_after
    assert replayed.trace == trace


@pytest.mark.parametrize("name", CLAIM_TRACES)
def test_claim_trace_replays(name: str) -> None:
    trace = load(TRACES / "claims" / f"{name}.json")
    assert stored_replay(f"claims/{name}").finding == trace.finding


# The site


@pytest.mark.xdist_group("gallery")
def test_gallery_command_writes_index_and_trace_pages(run: Run, tmp_path: Path) -> None:
    (tmp_path / "traces").mkdir()
    shutil.copy(TRACES / "zoo" / "vote-twice.json", tmp_path / "traces")
    result = run("gallery", "site")
    assert (0, "1 trace: site/index.html\n", "") == (result.code, result.out, result.err)
    written = {path.name: path.read_text(encoding="utf-8") for path in (tmp_path / "site").iterdir()}
    assert written["vote-twice.html"] == f"{pages.site()['vote-twice.html']}\n", "output is deterministic"
    assert {*written} == {"index.html", "vote-twice.html"}
    links = {
        link["href"] for name in ("index.html", CATALOGUE) for link in ParsedPage(pages.site()[name]).all("a")
    }
    assert links == {*pages.site(), "#traces"} - {*RECORDINGS}
    assert "index.html" in [link["href"] for link in ParsedPage(written["vote-twice.html"]).all("a")]


def test_play_option_links_traces_to_playgrounds(run: Run, tmp_path: Path) -> None:
    """The link must work even if the file name needs URL escaping."""
    (tmp_path / "traces").mkdir()
    shutil.copy(TRACES / "zoo" / "vote-twice.json", tmp_path / "traces" / "run #1.json")
    assert 0 == run("gallery", "site", "--play").code
    page = (tmp_path / "site" / "run #1.html").read_text(encoding="utf-8")
    assert 'href="play-run%20%231.html#0/"' in page
    assert '"play":["play-run%20%231.html","0.0.1.4.1.1"]' in page
    assert (tmp_path / "site" / "play-run #1.html").stat().st_size < 1_000_000


@pytest.mark.xdist_group("gallery")
def test_index_lists_mutants() -> None:
    """Each entry has a thumbnail, the mutant's description, the violation, the property and a step count."""
    site = pages.site()
    page = site[CATALOGUE]
    index = ParsedPage(page)
    thumbnails = [svg for svg in index.all("svg") if "thumbnail" in (svg.get("class") or "")]
    assert len(site) - len(COURSE) - len(RECORDINGS) - 2 == len(thumbnails)
    shown = [name for name in EXHIBITS if f"{name}.html" in site]
    assert len(shown) > 10
    for name in shown:
        trace, exhibit = zoo_trace(name), EXHIBITS[name]
        assert exhibit.test.mutant.description in index.text
        label = f"{trace.property} {translated(trace.property, 'zh-TW')}"
        assert f"{label} · {plural(len(trace.actions), 'step')}" in index.text
        assert zoo_narrative(name).headline[1:] in index.text, "the first letter may be capitalized"
    sections = re.findall(r'<h2 id="topic-\d+">(?:<span [^>]*>)?([^<]+)', page)
    assert "Bugs in granting and counting Raft votes" == sections[0]
    assert {"Claims", "Course"} == {*sections[-2:]}
    assert "quorum-half" in page.partition("</article>")[0]
    assert not re.search(r'(src|style)="|url\(|@import', page)


@pytest.mark.xdist_group("gallery")
def test_claim_captions_appear_in_both_languages() -> None:
    site, captions = pages.site(), json.loads((TRACES / CAPTIONS).read_text(encoding="utf-8"))
    assert sorted(captions) == [f"claims/{name}.json" for name in CLAIM_TRACES]
    index = ParsedPage(site[CATALOGUE]).text
    shown = {path: caption for path, caption in captions.items() if f"{Path(path).stem}.html" in site}
    assert len(shown) > 3
    for path, caption in shown.items():
        text = ParsedPage(site[f"{Path(path).stem}.html"]).text
        verdict, statement = (" ".join(caption[name].values()) for name in ("verdict", "statement"))
        assert f"{verdict} {statement}" in index, path
        assert f"{verdict} " in text.partition("Step by step")[0], path
        parts = [caption[name] for name in ("statement", "why", "correct") if caption[name] is not None]
        assert [
            translation for part in parts for translation in part.values() if translation not in text
        ] == [], path


@pytest.mark.xdist_group("gallery")
def test_claim_page_shows_only_the_checked_property() -> None:
    page = pages.site()["must-be-odd.html"]
    text = ParsedPage(page).text
    assert "This violates" not in text
    assert "Witnesses" not in text
    assert "The property that was checked" in text
    items = re.findall(r'data-property="\d+">.*?<span class="what"><span class="en" lang="en">([\w-]+)', page)
    assert ["entry-committed"] == items
    assert '<body class="player claim">' in page
    assert '<body class="player claim">' not in pages.site()["vote-twice.html"]


def test_missing_and_malformed_captions(tmp_path: Path) -> None:
    """A trace without a caption shows no verdict, and a malformed captions file is rejected."""
    (tmp_path / "claims").mkdir()
    shutil.copy(TRACES / "claims" / "must-be-odd.json", tmp_path / "claims")
    page = build_gallery(tmp_path)["must-be-odd.html"]
    assert 'class="verdict' not in page
    assert '<body class="player">' in page
    for malformed in ("[]", "{", '{"claims/must-be-odd.json": {"verdict": "perhaps"}}'):
        (tmp_path / CAPTIONS).write_text(malformed, encoding="utf-8")
        with pytest.raises(WrongUsage, match=f"{CAPTIONS} is damaged"):
            build_gallery(tmp_path)


def test_other_traces_are_grouped_by_directory_after_mutants(tmp_path: Path) -> None:
    (tmp_path / "what-is-claimed").mkdir()
    shutil.copy(TRACES / "zoo" / "vote-twice.json", tmp_path)
    shutil.copy(TRACES / "claims" / "heartbeats.json", tmp_path / "what-is-claimed")
    _, last = re.findall(
        r'<h2 id="topic-\d+">.*?</section>', build_gallery(tmp_path)["index.html"], re.DOTALL
    )
    assert "What is claimed" in last
    assert 'href="heartbeats.html"' in last


@pytest.mark.parametrize(
    ("traces", "title", "introduction"),
    [
        (("zoo/vote-twice",), "A gallery of mutants", "A mutant is a protocol"),
        (("claims/must-be-odd",), "A gallery of claims", "A claim is a statement"),
        (
            ("zoo/vote-twice", "claims/must-be-odd"),
            "A gallery of mutants and claims",
            "A claim is a statement",
        ),
        (("runs/must-be-odd",), "A gallery of traces", "Open one to step through it"),
    ],
    ids=["mutants", "claims", "both", "runs"],
)
def test_heading_reflects_gallery_contents(
    tmp_path: Path, traces: tuple[str, ...], title: str, introduction: str
) -> None:
    for path in traces:
        directory, name = path.split("/")
        (tmp_path / directory).mkdir()
        (source,) = TRACES.glob(f"*/{name}.json")
        shutil.copy(source, tmp_path / directory)
    shutil.copy(TRACES / CAPTIONS, tmp_path)
    index = build_gallery(tmp_path)["index.html"]
    assert f"<title>{title}</title>" in index
    text = ParsedPage(index).text
    assert introduction in text
    assert ("A mutant is" in text) == ("zoo/vote-twice" in traces)


# The course


@pytest.mark.xdist_group("gallery")
def test_course_has_thirteen_complete_lessons() -> None:
    """Each lesson is on the index, is translated, has working links and has exactly one right answer."""
    site = pages.site()
    links = [link["href"] for link in ParsedPage(site["index.html"]).all("a")]
    assert len(COURSE) == 13
    assert links[:16] == [COURSE[0].page, CATALOGUE, "election.html", *(lesson.page for lesson in COURSE)]
    for lesson in COURSE:
        page = ParsedPage(site[lesson.page])
        answers = [answer["class"] for answer in page.all("details")]
        assert answers.count("right") == 1 < len(answers) <= 5, lesson.name
        missing = {link["href"] for link in page.all("a") if link["href"][0] != "#"} - {
            lesson.exercise_page,
            *(link["href"] for link in page.all("a") if "download" in link),  # see test_course.py
            *site,
        }
        assert {link for link in missing if link.partition("#")[0] not in site} == set()
        texts = (lesson.title, lesson.text, lesson.task.text, lesson.question.text)
        assert None not in [text.chinese for text in texts]


@pytest.mark.xdist_group("gallery")
@pytest.mark.parametrize(("name", "step"), [("figure-8", 27), ("even-numbers", 3), ("restart", 11)])
def test_the_answer_is_where_the_correct_protocol_diverges(name: str, step: int) -> None:
    """That step can be later than the first one in which the mutated rule returns a different result."""
    page = pages.site()[f"lesson-{name}.html"]
    assert re.findall(r'(?s)class="right">.*?#step-(\d+)', page) == [str(step)]


@pytest.mark.parametrize("name", PAPER_LOGS)
def test_labelled_steps_match_raft_paper_figures(name: str) -> None:
    (lesson,) = (lesson for lesson in COURSE if lesson.name == name)
    drawn: dict[str, tuple[str, ...]] = {}
    for watch in lesson.watch:
        for picture, moment in match_pictures(watch, narrate(replay(TRACES / f"{watch.trace}.json"))):
            figures = [state.figure for state in moment.states if state.figure is not None]
            logs = ("".join(str(box.epoch) for box in figure.boxes) for figure in figures)
            drawn.setdefault(picture.label, tuple(logs))
    assert PAPER_LOGS[name].items() <= drawn.items()


def test_untranslated_lesson_keeps_all_paragraphs() -> None:
    lesson = evolve(COURSE[0], text=Bilingual("One.\n\nTwo."))
    assert [Bilingual("One."), Bilingual("Two.")] == [*lesson.paragraphs]


def test_lesson_exercise() -> None:
    """The playground shows the task and links back to the lesson. An unavailable goal is rejected."""
    lesson = COURSE[0]
    packed = re.findall(r'id="packed">([^<]+)', exercise_html(lesson))[0]
    page = json.loads(decompress(b64decode(packed)))
    assert (page["goal"]["property"], page["goal"]["back"]) == (lesson.task.goal, lesson.page)
    assert page["texts"][page["goal"]["description"]] == [lesson.task.text.english, lesson.task.text.chinese]
    with pytest.raises(WrongUsage, match="raft-election has no property or witness 'entry-committed'"):
        exercise_html(evolve(lesson, task=evolve(lesson.task, goal="entry-committed")))


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("course/election", "course/elections", "there is no trace for the lesson election"),
        (
            'n1 = "leader of term 1"',
            'n1 = "leader of term 9"',
            "(n1 has “leader of term 1, log [], commit 0.”)",
        ),
        ('n1 = "leader of term 1"', 'n9 = "leader of term 1"', "(n9 has no state in these steps)"),
        ("zoo/vote-twice", "course/election", "has no step at which the correct protocol diverges"),
        ('recording = "election"', 'recording = "vote"', "there is no recording 'vote'"),
        ("goal =", "aim =", "course.toml is damaged"),
        ("[lesson.task]", "[lesson.task", "course.toml cannot be read"),
    ],
    ids=["trace", "step", "process", "answer", "recording", "key", "syntax"],
)
def test_invalid_lesson_is_rejected(tmp_path: Path, old: str, new: str, message: str) -> None:
    for path in ("course/election", "zoo/vote-twice"):
        (tmp_path / path).parent.mkdir()
        shutil.copy(TRACES / f"{path}.json", tmp_path / f"{path}.json")
    text = (TRACES / "course.toml").read_text(encoding="utf-8")
    first = "[[lesson]]".join(text.split("[[lesson]]")[:2])
    (tmp_path / "course.toml").write_text(first, encoding="utf-8")
    assert "lesson-election.html" in build_gallery(tmp_path)
    (tmp_path / "course.toml").write_text(first.replace(old, new), encoding="utf-8")
    with pytest.raises(WrongUsage, match=re.escape(message)):
        build_gallery(tmp_path)


def test_stale_trace_is_rejected(run: Run, tmp_path: Path) -> None:
    """The error names the file, and nothing is written."""
    trace = zoo_trace("vote-twice")
    actions = trace.actions[:-1]
    new_id = trace_id(trace.scenario, trace.parameters, trace.mutant, actions)
    (tmp_path / "traces").mkdir()
    stale = evolve(trace, id=new_id, actions=actions, steps=())
    (tmp_path / "traces" / "stale.json").write_text(json.dumps(stale.as_json()), encoding="utf-8")
    result = run("gallery", "site")
    assert_usage_error(
        result, "traces/stale.json", "no longer reproduces: election-safety holds", "Remove it"
    )
    assert not (tmp_path / "site").exists()


def test_invalid_input_and_output_directories_are_rejected(run: Run, tmp_path: Path) -> None:
    assert_usage_error(
        run("gallery", "site", "--traces", "traces"), "traces is not a directory", "pass a directory"
    )
    (tmp_path / "traces").mkdir()
    assert_usage_error(run("gallery", "site"), "there are no traces in traces", "must end in .json")
    (tmp_path / "file").write_text("", encoding="utf-8")
    assert_usage_error(run("gallery", "file", "--traces", TRACES), "file (it is not a directory)")
    missing = tmp_path / "nowhere" / "site"
    for args in (
        ("gallery", missing, "--traces", TRACES),
        ("gallery", "site", "--traces", missing, "--regenerate"),
    ):
        assert_usage_error(run(*args), f"{missing} (the directory {missing.parent} does not exist)")
    assert not missing.parent.exists()
    for name in ("a", "b"):
        (tmp_path / "traces" / name).mkdir()
        shutil.copy(TRACES / "zoo" / "vote-twice.json", tmp_path / "traces" / name)
    assert_usage_error(run("gallery", "site"), "vote-twice.html", "rename one of them")
