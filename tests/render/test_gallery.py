"""The committed traces: each replays, and is as short as its hunt; and the gallery that is made of them."""

import json
import re
import shutil
from base64 import b64decode
from collections.abc import Callable
from functools import partial
from pathlib import Path
from zlib import decompress

import manifest
import pages
import pytest
from attrs import evolve
from console import Ran, assert_refused, typed
from narratives import TRACES, committed
from pages import Read

from seatrial.checker.render.html.course import course_in, moments_of
from seatrial.checker.render.html.site import CAPTIONS, site_of, to_play
from seatrial.checker.render.html.words import Said
from seatrial.checker.render.text.lines import counted
from seatrial.checker.trace.file import load, trace_id
from seatrial.checker.trace.narrator import narrate
from seatrial.checker.trace.replay import replay
from seatrial.checker.zoo import exhibits
from seatrial.core.errors import WrongUsage
from seatrial.locale import translated

Run = Callable[..., Ran]

EXHIBITS = {exhibit.name: exhibit for exhibit in exhibits()}

CLAIMED = sorted(path.stem for path in (TRACES / "claims").iterdir())

COURSE = course_in(TRACES)

PAPER: dict[str, dict[str, tuple[str, ...]]] = {
    "figure-7": {
        "": ("1114455666", "111445566", "1114", "11144556666", "111445566677", "1114444", "11122233333")
    },
    "figure-8": {
        "(a)": ("12", "12", "1", "1", "1"),
        "(b)": ("12", "12", "1", "1", "13"),
        "(c)": ("124", "12", "12", "1", "13"),
        "(d)": ("13", "13", "13", "13", "13"),
        "(e)": ("124", "124", "124", "1", "13"),
    },
}
"""The logs in the paper's figures, by the terms of their entries."""


@pytest.fixture
def run(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Run:
    """Run a command in this process, in an empty folder."""
    monkeypatch.chdir(tmp_path)
    return partial(typed, capsys)


# The traces


def test_every_mutant_has_one() -> None:
    """There is one trace for each mutant that is hunted, and no other."""
    assert sorted(EXHIBITS) == sorted(path.stem for path in (TRACES / "zoo").iterdir())


@pytest.mark.parametrize("name", EXHIBITS)
def test_it_is_of_the_hunt(name: str) -> None:
    """It is the trace that the hunt ends with, as the manifest says, and a replay tells the same."""
    trace, exhibit = committed(name), EXHIBITS[name]
    assert (exhibit.found_as, name, exhibit.hunt.killed_by) == (trace.scenario, trace.mutant, trace.property)
    if exhibit.is_exhausted:
        assert manifest.read()[manifest.key_of(exhibit.found_as, name)]["trace"] == trace.id
    again = replay(trace)
    assert again.finding is not None
    assert len(again.run) == again.seen_after
    assert again.trace == trace


@pytest.mark.parametrize("name", CLAIMED)
def test_the_trace_of_a_claim_replays(name: str) -> None:
    """Each trace that decides a claim still shows what it says."""
    trace = load(TRACES / "claims" / f"{name}.json")
    assert replay(trace).finding == trace.finding


# The site


@pytest.mark.xdist_group("gallery")
def test_the_command_writes_the_site(run: Run, tmp_path: Path) -> None:
    """The command writes an index, and a page for each trace; every link leads to one of them."""
    (tmp_path / "traces").mkdir()
    shutil.copy(TRACES / "zoo" / "vote-twice.json", tmp_path / "traces")
    ran = run("gallery", "site")
    assert (0, "1 trace: site/index.html\n", "") == (ran.code, ran.out, ran.err)
    written = {path.name: path.read_text(encoding="utf-8") for path in (tmp_path / "site").iterdir()}
    assert written["vote-twice.html"] == f"{pages.site()['vote-twice.html']}\n", "the same each time"
    assert {*written} == {"index.html", "vote-twice.html"}
    links = {one["href"] for one in Read(pages.site()["index.html"]).all("a")}
    assert links == {*pages.site(), "#rooms"} - {"index.html"}
    assert "index.html" in [one["href"] for one in Read(written["vote-twice.html"]).all("a")]


def test_pages_to_play_with(run: Run, tmp_path: Path) -> None:
    """With --play a trace's page leads to one on which its run can be taken further, whatever its name."""
    (tmp_path / "traces").mkdir()
    shutil.copy(TRACES / "zoo" / "vote-twice.json", tmp_path / "traces" / "run #1.json")
    assert 0 == run("gallery", "site", "--play").code
    page = (tmp_path / "site" / "run #1.html").read_text(encoding="utf-8")
    assert 'href="play-run%20%231.html#0/"' in page
    assert '"play":["play-run%20%231.html","0.0.1.4.1.1"]' in page
    assert (tmp_path / "site" / "play-run #1.html").stat().st_size < 1_000_000


@pytest.mark.xdist_group("gallery")
def test_the_index() -> None:
    """Each mutant is there with its picture, its mistake, what goes wrong, the property and the steps."""
    site = pages.site()
    page = site["index.html"]
    index = Read(page)
    pictures = [one for one in index.all("svg") if "thumbnail" in (one.get("class") or "")]
    assert len(site) - len(COURSE) - 1 == len(pictures)
    shown = [name for name in EXHIBITS if f"{name}.html" in site]
    assert len(shown) > 10
    for name in shown:
        trace, exhibit = committed(name), EXHIBITS[name]
        assert exhibit.hunt.mutant.sentence in index.text
        named = f"{trace.property} {translated(trace.property, 'zh-TW')}"
        assert f"{named} · {counted(len(trace.actions), 'step')}" in index.text
        assert trace.finding[1:] in index.text, "its first letter may be a capital"
    rooms = re.findall(r'<h2 id="room-\d+">(?:<span [^>]*>)?([^<]+)', page)
    assert ("Mistakes in voting and in counting votes", "Claims") == (rooms[0], rooms[-2])
    assert "quorum-half" in page.partition("</article>")[0]
    assert not re.search(r'(src|style)="|url\(|@import', page)


@pytest.mark.xdist_group("gallery")
def test_a_claim_has_its_caption() -> None:
    """Of a claim, index and page say the statement, the verdict and what is so, in both languages."""
    site, captions = pages.site(), json.loads((TRACES / CAPTIONS).read_text(encoding="utf-8"))
    assert sorted(captions) == [f"claims/{name}.json" for name in CLAIMED]
    index = Read(site["index.html"]).text
    shown = {place: one for place, one in captions.items() if f"{Path(place).stem}.html" in site}
    assert len(shown) > 3
    for place, caption in shown.items():
        text = Read(site[f"{Path(place).stem}.html"]).text
        verdict, statement = (" ".join(caption[name].values()) for name in ("verdict", "statement"))
        assert f"{verdict} {statement}" in index, place
        assert f"{verdict} " in text.partition("Step by step")[0], place
        told = [caption[name] for name in ("statement", "why", "correct") if caption[name] is not None]
        assert [words for one in told for words in one.values() if words not in text] == [], place


@pytest.mark.xdist_group("gallery")
def test_the_page_of_a_claim_tells_what_is_asked() -> None:
    """It shows the one property that is asked, cites nobody for it, and does not call it violated."""
    page = pages.site()["must-be-odd.html"]
    text = Read(page).text
    assert "This violates" not in text
    assert "Witnesses" not in text
    assert "The property that was checked" in text
    items = re.findall(r'data-property="\d+">.*?<span class="what"><span class="en" lang="en">([\w-]+)', page)
    assert ["entry-committed"] == items
    assert '<body class="claim">' in page
    assert '<body class="claim">' not in pages.site()["vote-twice.html"]


def test_a_trace_without_a_caption(tmp_path: Path) -> None:
    """Without a caption no verdict is shown; a file of captions that has others is refused."""
    (tmp_path / "claims").mkdir()
    shutil.copy(TRACES / "claims" / "must-be-odd.json", tmp_path / "claims")
    page = site_of(tmp_path)["must-be-odd.html"]
    assert 'class="verdict' not in page
    assert '<body class="claim">' not in page
    for wrong in ("[]", "{", '{"claims/must-be-odd.json": {"verdict": "perhaps"}}'):
        (tmp_path / CAPTIONS).write_text(wrong, encoding="utf-8")
        with pytest.raises(WrongUsage, match=f"{CAPTIONS} is damaged"):
            site_of(tmp_path)


def test_other_traces_have_a_room_of_their_own(tmp_path: Path) -> None:
    """A trace without its mutant's name is in a room that has the name of its folder, after the mutants."""
    (tmp_path / "what-is-claimed").mkdir()
    shutil.copy(TRACES / "zoo" / "vote-twice.json", tmp_path)
    shutil.copy(TRACES / "claims" / "heartbeats.json", tmp_path / "what-is-claimed")
    _, last = re.findall(r'<h2 id="room-\d+">.*?</section>', site_of(tmp_path)["index.html"], re.DOTALL)
    assert "What is claimed" in last
    assert 'href="heartbeats.html"' in last


@pytest.mark.parametrize(
    ("hung", "title", "said"),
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
    ids=["mistakes", "claims", "both", "runs"],
)
def test_the_heading_says_what_is_there(tmp_path: Path, hung: tuple[str, ...], title: str, said: str) -> None:
    """A gallery speaks of mutants where there are some, of claims where there are some, and else of runs."""
    for place in hung:
        folder, name = place.split("/")
        (tmp_path / folder).mkdir()
        (found,) = TRACES.glob(f"*/{name}.json")
        shutil.copy(found, tmp_path / folder)
    shutil.copy(TRACES / CAPTIONS, tmp_path)
    index = site_of(tmp_path)["index.html"]
    assert f"<title>{title}</title>" in index
    text = Read(index).text
    assert said in text
    assert ("A mutant is" in text) == ("zoo/vote-twice" in hung)


# The course


@pytest.mark.xdist_group("gallery")
def test_a_course_in_ten_lessons() -> None:
    """Each lesson is on the index and has a page, on which one step answers the question."""
    site = pages.site()
    links = [one["href"] for one in Read(site["index.html"]).all("a")]
    assert len(COURSE) == 10
    assert links[1:11] == [lesson.page for lesson in COURSE], "they come first"
    for lesson in COURSE:
        page = Read(site[lesson.page])
        answers = [one["class"] for one in page.all("details")]
        assert answers.count("right") == 1 < len(answers), lesson.name
        missing = {one["href"] for one in page.all("a") if one["href"][0] != "#"} - {lesson.to_play, *site}
        assert {one for one in missing if one.partition("#")[0] not in site} == set()
        texts = (lesson.title, lesson.text, lesson.task.text, lesson.question.text)
        assert None not in [one.chinese for one in texts]


@pytest.mark.xdist_group("gallery")
@pytest.mark.parametrize(("name", "step"), [("figure-8", 27), ("even-numbers", 3), ("restart", 11)])
def test_the_answer_is_where_the_correct_protocol_diverges(name: str, step: int) -> None:
    """It is not the first step at which the mutated rule only returns something else."""
    answers = [one["class"] for one in Read(pages.site()[f"lesson-{name}.html"]).all("details")]
    assert answers.index("right") + 1 == step


@pytest.mark.parametrize("name", PAPER)
def test_a_figure_is_as_the_paper_draws_it(name: str) -> None:
    """The labels stand where all logs are those of the paper's figure."""
    (lesson,) = (one for one in COURSE if one.name == name)
    drawn: dict[str, tuple[str, ...]] = {}
    for watch in lesson.watch:
        for picture, moment in moments_of(watch, narrate(replay(TRACES / f"{watch.trace}.json"))):
            figures = [state.figure for state in moment.states if state.figure is not None]
            logs = ("".join(str(box.epoch) for box in figure.boxes) for figure in figures)
            drawn.setdefault(picture.label, tuple(logs))
    assert PAPER[name].items() <= drawn.items()


def test_a_lesson_in_english_only() -> None:
    """It has all its paragraphs, and they are shown whatever language the page speaks."""
    lesson = evolve(COURSE[0], text=Said("One.\n\nTwo."))
    assert [Said("One."), Said("Two.")] == [*lesson.paragraphs]


def test_a_run_to_do() -> None:
    """The page to play with says what to do, and leads back; a goal that is out of reach there is refused."""
    lesson = COURSE[0]
    packed = re.findall(r'id="packed">([^<]+)', to_play(lesson))[0]
    page = json.loads(decompress(b64decode(packed)))
    assert (page["goal"]["property"], page["goal"]["back"]) == (lesson.task.goal, lesson.page)
    assert page["texts"][page["goal"]["says"]] == [lesson.task.text.english, lesson.task.text.chinese]
    with pytest.raises(
        WrongUsage, match="no property to reach on the page of raft-election 'entry-committed'"
    ):
        to_play(evolve(lesson, task=evolve(lesson.task, goal="entry-committed")))


@pytest.mark.parametrize(
    ("was", "now", "said"),
    [
        ("course/election", "course/elections", "there is no trace for the lesson election"),
        (
            'n1 = "leader of term 1"',
            'n1 = "leader of term 9"',
            "(n1 has “leader of term 1, log [], commit 0.”)",
        ),
        ('n1 = "leader of term 1"', 'n9 = "leader of term 1"', "(n9 has no line there)"),
        ("zoo/vote-twice", "course/election", "has no step at which the correct protocol diverges"),
        ("goal =", "aim =", "course.toml is damaged"),
        ("[lesson.task]", "[lesson.task", "course.toml cannot be read"),
    ],
    ids=["trace", "moment", "process", "answer", "key", "syntax"],
)
def test_what_is_not_so_is_refused(tmp_path: Path, was: str, now: str, said: str) -> None:
    """A lesson that says of a run what is not so is refused, with what is wrong."""
    for place in ("course/election", "zoo/vote-twice"):
        (tmp_path / place).parent.mkdir()
        shutil.copy(TRACES / f"{place}.json", tmp_path / f"{place}.json")
    text = (TRACES / "course.toml").read_text(encoding="utf-8")
    first = "[[lesson]]".join(text.split("[[lesson]]")[:2])
    (tmp_path / "course.toml").write_text(first, encoding="utf-8")
    assert "lesson-election.html" in site_of(tmp_path)
    (tmp_path / "course.toml").write_text(first.replace(was, now), encoding="utf-8")
    with pytest.raises(WrongUsage, match=re.escape(said)):
        site_of(tmp_path)


def test_a_trace_that_shows_nothing_any_more(run: Run, tmp_path: Path) -> None:
    """A trace that no longer violates its property is refused, by its file, and nothing is written."""
    short = committed("vote-twice")
    actions = short.actions[:-1]
    identity = trace_id(short.scenario, short.parameters, short.mutant, actions)
    (tmp_path / "traces").mkdir()
    gone = evolve(short, id=identity, actions=actions, steps=())
    (tmp_path / "traces" / "gone.json").write_text(json.dumps(gone.as_json()), encoding="utf-8")
    ran = run("gallery", "site")
    assert_refused(ran, "traces/gone.json", "shows nothing any more: election-safety holds", "expected")
    assert not (tmp_path / "site").exists()


def test_wrong_usage(run: Run, tmp_path: Path) -> None:
    """What is no folder of traces, and what is no folder to write to, is refused in a sentence."""
    assert_refused(run("gallery", "site", "--traces", "traces"), "traces is no folder", "expected")
    (tmp_path / "traces").mkdir()
    assert_refused(run("gallery", "site"), "there is no trace in traces", "expected")
    (tmp_path / "file").write_text("", encoding="utf-8")
    assert_refused(run("gallery", "file", "--traces", TRACES), "file (expected a folder)")
    nowhere = tmp_path / "nowhere" / "site"
    for words in (
        ("gallery", nowhere, "--traces", TRACES),
        ("gallery", "site", "--traces", nowhere, "--hunt"),
    ):
        assert_refused(run(*words), f"{nowhere} (there is no folder {nowhere.parent})")
    assert not nowhere.parent.exists()
    for name in ("a", "b"):
        (tmp_path / "traces" / name).mkdir()
        shutil.copy(TRACES / "zoo" / "vote-twice.json", tmp_path / "traces" / name)
    assert_refused(run("gallery", "site"), "vote-twice.html", "different names")
