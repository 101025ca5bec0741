"""The Kubernetes course, its stories, and what lessons export. test_gallery.py has the Raft course."""

import json
import re
import runpy
import shutil
from base64 import b64decode
from functools import cache
from pathlib import Path
from xml.etree import ElementTree as ET
from zlib import decompress

import pytest
from attrs import evolve
from console import run_in_process
from narratives import TRACES, stored_replay, zoo_narrative
from pages import ParsedPage, build_gallery, course_files, without_trace_pages

from seatrial.checker.search.runs import states_of
from seatrial.checker.trace.file import load
from seatrial.checker.trace.library import find_trace
from seatrial.cli import screen
from seatrial.core.errors import WrongUsage
from seatrial.scenarios.kubernetes.display.picture import ClusterPicture
from seatrial.scenarios.kubernetes.whole.display.picture import WholeClusterPicture
from seatrial.teaching.course import find_course, load_courses, quiz_answer
from seatrial.teaching.gallery import CAPTIONS, CATALOGUE, INDEX, exercise_html
from seatrial.teaching.lesson import quiz_choices

# Other files share `site` and `exercise_page`.
pytestmark = [pytest.mark.slow, pytest.mark.xdist_group("course")]

SCRIPTS = runpy.run_path(str(Path(__file__).parents[2] / "examples" / "kubernetes_course.py"))

RAFT, KUBERNETES = (course for course in load_courses(TRACES) if course.lesson)

LESSONS = {lesson.name: lesson for lesson in (*RAFT.lesson, *KUBERNETES.lesson)}

FILE = "kubernetes.course.toml"


def copy_lessons(directory, *names):
    """Write both course files with only some of their lessons, and the traces that those need."""
    for file in ("course.toml", FILE):
        head, *lessons = (TRACES / file).read_text(encoding="utf-8").split("[[lesson]]")
        if kept := [text for text in lessons if text.split('"')[1] in names]:
            (directory / file).write_text("[[lesson]]".join([head, *kept]), encoding="utf-8")
    for path in {CAPTIONS, *(f"{trace}.json" for name in names for trace in LESSONS[name].traces)}:
        (directory / path).parent.mkdir(exist_ok=True)
        shutil.copy(TRACES / path, directory / path)


@cache
def site(name):
    """Return the files of one lesson."""
    return course_files(evolve(RAFT if LESSONS[name] in RAFT.lesson else KUBERNETES, lesson=(LESSONS[name],)))


@cache
def exercise_page(name):
    return exercise_html(LESSONS[name])


def packed_data(page):
    (packed,) = re.findall(r'id="packed">([^<]+)', page)
    return json.loads(decompress(b64decode(packed)))


def words(svg):
    """Return the text of an SVG file without spaces, since lines wrap."""
    texts = ET.fromstring(svg).iter("{http://www.w3.org/2000/svg}text")  # noqa: S314  # our own output
    return "".join("".join(text.text or "" for text in texts).split())


@pytest.mark.parametrize("name", SCRIPTS["STORIES"])
def test_story_gives_its_bundled_trace(name, tmp_path):
    """After an intended change, run examples/kubernetes_course.py."""
    trace = SCRIPTS["save"](name, tmp_path)
    assert trace == load(TRACES / "course" / f"{name}.json")
    assert find_trace(trace.id)["title"] == trace.title


def test_every_walkthrough_is_a_story():
    watched = {walkthrough.trace for lesson in KUBERNETES.lesson for walkthrough in lesson.watch}
    assert watched == {f"course/{name}" for name in SCRIPTS["STORIES"]}


def test_load_course_still_returns_the_raft_lessons():
    assert load_courses(TRACES)[0].lesson == RAFT.lesson


def test_every_text_is_translated():
    for lesson in KUBERNETES.lesson:
        pictures = [picture for walkthrough in lesson.watch for picture in walkthrough.pictures]
        texts = [lesson.title, lesson.simplified, *lesson.paragraphs, lesson.question.explanation]
        texts += [item.text for item in (lesson.task, lesson.question, *pictures, *lesson.proofs)]
        for text in filter(None, texts):
            assert text.english, lesson.name
            assert re.search("[\u4e00-\u9fff]", text.chinese), text.english


def test_last_lesson_lists_exactly_the_false_claims():
    captions = json.loads((TRACES / CAPTIONS).read_text(encoding="utf-8"))
    false = [path.removesuffix(".json") for path, caption in captions.items() if caption["colour"] == "false"]
    assert false == [*KUBERNETES.lesson[-1].claims]
    assert len(false) == 7, "the lesson's title and text give the number"


@pytest.mark.parametrize("name", [lesson.name for lesson in KUBERNETES.lesson])
def test_lesson_has_panels_figures_links_and_one_answer(name):
    lesson, files = LESSONS[name], site(name)
    page = ParsedPage(files[lesson.page])
    pictures = sum(len(walkthrough.pictures) for walkthrough in lesson.watch)
    assert len(page.all("svg")) == 2 * (pictures + len(lesson.watch)), "each panel and legend, twice"
    assert not re.search(r'(src|style)="', files[lesson.page]), "the content policy would block it"
    targets = {link["href"].partition("#")[0] for link in page.all("a")}
    assert targets <= {"", INDEX, CATALOGUE, lesson.exercise_page, *files}
    answers = [answer["class"] for answer in page.all("details")]
    assert answers.count("right") == 1 < len(answers) <= 5
    assert not re.search(r"<summary>.*Step \d", files[lesson.page]), "choices are in words"
    ids = re.findall(r"seatrial show (ST-\w+)", page.text)
    assert len([find_trace(identifier) for identifier in ids]) == len(lesson.watch) + len(lesson.claims)
    for number, walkthrough in enumerate(lesson.watch, start=1):
        english, chinese = (words(files[lesson.figure_file(number, tag)]) for tag in ("en", "zh-TW"))
        for picture in walkthrough.pictures:
            assert "".join(picture.text.english.split()) in english
            assert "".join(picture.text.chinese.split()) in chinese


@pytest.mark.stages("states")
@pytest.mark.parametrize("name", [lesson.name for lesson in KUBERNETES.lesson if not lesson.task.events])
def test_exercise_can_be_solved(name, capsys):
    task = LESSONS[name].task
    options = [f"--set={key}={value}" for key, value in task.parameters.items()]
    result = run_in_process(capsys, "check", task.scenario, *options, "--property", task.goal)
    assert f"{task.scenario}: REACHED: {task.goal}" in result.out
    assert 'id="packed"' in exercise_page(name)


FEWEST_FAILURES = {
    "components": 1,
    "stacked-or-external": 2,
    "three-members": 2,
    "network-partition": 1,
    "two-zones": 1,
    "replace-member": 1,
}


@pytest.mark.parametrize("name", [lesson.name for lesson in KUBERNETES.lesson if lesson.task.events])
def test_exercise_starts_healthy_and_not_every_failure_solves_it(name):
    page = packed_data(exercise_page(name))
    start = page["states"][0]
    assert not start["outage"]
    assert not all(page["states"][control["to"]]["outage"] for control in start["controls"])
    assert page["fewest"] == FEWEST_FAILURES[name]


@pytest.mark.parametrize(
    "identifier",
    [
        "ST-UBVZS6BNXD",
        "ST-BRU2JBQ33M",
        "ST-ZODLEPB7QF",
        "ST-3OGCK32GDE",
        "ST-JYHWXJHQXL",
        "ST-646UZYIMYK",
        "ST-WMWNAGVBDE",
        "ST-MWMLGTQIRM",
    ],
)
def test_trace_of_an_earlier_lesson_can_still_be_cited(identifier, capsys):
    assert f"Trace {identifier}" in " ".join(run_in_process(capsys, "cite", identifier).out.split())


def test_trace_stored_without_its_steps_is_cited_with_their_number(capsys):
    trace = load(TRACES / "course" / "balancer-without-checks.json")
    assert not trace.steps
    assert f"{len(trace.actions)} steps" in run_in_process(capsys, "cite", trace.id).out


def test_gallery_counts_its_pages(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr(screen, "PLAIN_UPDATE_INTERVAL", 0)
    copy_lessons(tmp_path, "election")
    result = run_in_process(capsys, "gallery", str(tmp_path / "site"), "--traces", str(tmp_path))
    assert re.findall(r"(\d+) of 4 pages done", result.err) == ["1", "2", "3", "4"]
    assert "depth" not in result.err


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("events = 1", "events = 0", "has 0 events; use 1 or more"),
        ("events = 1", "", "add their number"),
        ('"writes-succeed"', '"pod-runs"', 'set goal = "outage"'),
        ('["zone"]', '["rack"]', "is damaged.*categories"),
    ],
)
def test_invalid_failure_exercise_is_rejected(tmp_path, old, new, message):
    text = (TRACES / FILE).read_text(encoding="utf-8")
    (tmp_path / FILE).write_text(text.replace(old, new), encoding="utf-8")
    with pytest.raises(WrongUsage, match=message):
        load_courses(tmp_path)


def test_panels_show_the_state_at_the_end_of_their_phase():
    page = site("stacked-or-external")["lesson-stacked-or-external.html"]
    panels = re.findall(r'<div class="en">(<svg.*?</svg>)', page, re.DOTALL)
    assert ["noquorum" in words(panel) for panel in panels] == [False, False, True, False, False, False, True]
    assert [words(panel).count("DOWN") for panel in panels] == [0, 1, 2, 0, 2, 3, 4]
    assert [words(panel).count("★") for panel in panels] == [3, 3, 0, 3, 3, 3, 0]
    assert "acknowledged" not in words(panels[2])
    for name in (
        "apiserver",
        "etcd",
        "scheduler",
        "controllermgr",
        "kubelet",
        "containerruntime",
        "kube-proxy",
    ):
        assert all(words(panel).count(name) >= 3 for panel in panels), name


def test_index_names_both_courses_and_numbers_each_from_one(tmp_path):
    copy_lessons(tmp_path, "election", "load-balancer")
    with without_trace_pages():
        files = build_gallery(tmp_path)
    headings = re.findall(r'<h2 class="title course">(\w+)', files["index.html"])
    assert headings == ["Raft", "Kubernetes"]
    assert "Kubernetes · Lesson 1 of 1" in ParsedPage(files["lesson-load-balancer.html"]).text


def test_figure_8_exports_the_papers_labels():
    files = site("figure-8")
    assert '<tr class="down">' in files["lesson-figure-8.html"]
    first, second = (words(files[f"lesson-figure-8-{number}.en.svg"]) for number in (1, 2))
    assert "(c)n5hascrashed" in first
    assert "(e)Insteadof(d)" in second
    assert "(a)" not in second


def test_raft_lesson_draws_its_links_only_if_one_is_cut():
    assert site("pre-vote")["lesson-pre-vote.html"].count('<div class="ring">') == 4
    assert '<div class="ring">' not in site("election")["lesson-election.html"]


def test_true_claim_is_not_shown_as_violated(tmp_path):
    """Its trace violates the opposite statement."""
    (tmp_path / "claims").mkdir()
    shutil.copy(TRACES / "claims" / "stacked-loses-both.json", tmp_path / "claims")
    shutil.copy(TRACES / CAPTIONS, tmp_path)
    text = ParsedPage(build_gallery(tmp_path)["stacked-loses-both.html"]).text
    assert "The claim is true. This run refutes a different statement" in text
    assert "is violated here" not in text


QUESTION = 'phase = "cp1 fails the health check"\nexplanation'
NAME = 'name = "load-balancer"'
PROOF = NAME + '\nproofs = [{{ lemma = "{}", text.english = "It holds." }}]'


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("The retry times out too", "The retry timed out", "no phase of course/balancer-without-checks"),
        ("The retry times out too", "The request goes to cp1 and times out", "reorder the pictures"),
        ('{ phase = "cp1 fails the health check",', "{", "add a picture of it"),
        (QUESTION, f'property = "retry-succeeds"\n{QUESTION}', "has a phase and a property"),
        (NAME, f'{NAME}\nclaims = ["course/balancer-with-checks"]', f"add it to {CAPTIONS}"),
        (NAME, PROOF.format("two-added-keep-intersection"), "two-added-keep-intersection is refuted"),
        (NAME, PROOF.format("this:s"), "there is no lemma 'this:s'"),
    ],
    ids=["phase", "order", "choice", "two answers", "claim", "false lemma", "module"],
)
def test_invalid_lesson_is_rejected(tmp_path, old, new, message):
    copy_lessons(tmp_path, "load-balancer")
    text = (tmp_path / FILE).read_text(encoding="utf-8")
    (tmp_path / FILE).write_text(text.replace(old, new), encoding="utf-8")
    with without_trace_pages(), pytest.raises(WrongUsage, match=re.escape(message)):
        build_gallery(tmp_path)


def test_two_lessons_cannot_share_a_page(tmp_path):
    for name in ("course.toml", FILE):
        shutil.copy(TRACES / FILE, tmp_path / name)
    with pytest.raises(WrongUsage, match="two lessons are named 'pods-and-nodes'"):
        load_courses(tmp_path)


def test_a_walkthrough_without_pictures_has_no_figure(tmp_path):
    copy_lessons(tmp_path, "election")
    text = (tmp_path / "course.toml").read_text(encoding="utf-8")
    (tmp_path / "course.toml").write_text(
        re.sub(r"(?ms)^pictures = \[.*?^\]", "pictures = []", text), encoding="utf-8"
    )
    files = build_gallery(tmp_path)
    assert ".svg" not in "".join([*files, files["lesson-election.html"]])


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"property": "absent"}, "no property 'absent'"),
        ({"property": "log-matching"}, "has no step that violates or reaches log-matching"),
        ({"phase": "absent"}, "phase of zoo/vote-twice 'absent'"),
    ],
)
def test_a_question_needs_an_answer(fields, message):
    with pytest.raises(WrongUsage, match=message):
        quiz_answer(evolve(LESSONS["election"].question, **fields), zoo_narrative("vote-twice"))


def test_a_lesson_name_cannot_be_a_path(tmp_path):
    text = (TRACES / "course.toml").read_text(encoding="utf-8")
    (tmp_path / "course.toml").write_text(text.replace('"election"', '"../election"'), encoding="utf-8")
    with pytest.raises(WrongUsage, match="cannot be part of a file name"):
        load_courses(tmp_path)


def test_a_trace_cannot_replace_the_index(tmp_path):
    shutil.copy(TRACES / "zoo" / "vote-twice.json", tmp_path / "index.json")
    with pytest.raises(WrongUsage, match="would replace the index"):
        build_gallery(tmp_path)


def test_a_course_is_found_by_its_file_name_or_title(tmp_path):
    assert find_course(TRACES, "raft") == RAFT
    with pytest.raises(WrongUsage, match=r"has no course\.toml"):
        find_course(tmp_path, "raft")
    shutil.copy(TRACES / FILE, tmp_path / "week-2.course.toml")
    assert find_course(tmp_path, "week-2") == find_course(tmp_path, "Kubernetes") == KUBERNETES
    with pytest.raises(WrongUsage, match=r"no course 'raft'.*week-2"):
        find_course(tmp_path, "raft")


def test_one_course_is_built_alone_with_its_recording_and_no_dead_link(tmp_path, capsys):
    copy_lessons(tmp_path, "election", "load-balancer")
    output = tmp_path / "site"
    result = run_in_process(capsys, "gallery", str(output), "--traces", str(tmp_path), "--course", "raft")
    assert result.code == 0
    assert not list(output.glob("*balancer*"))
    index, lesson = (
        ParsedPage((output / name).read_text("utf-8")) for name in ("index.html", "lesson-election.html")
    )
    (frame,) = lesson.all("iframe")
    for url in (frame["src"], *(link["href"] for link in (*index.all("a"), *lesson.all("a")))):
        assert (output / url.partition("#")[0]).exists(), url


def test_lessons_are_written_before_other_traces_are_read(tmp_path, capsys):
    copy_lessons(tmp_path, "split-vote")
    (tmp_path / "a-damaged-trace.json").write_text("{", encoding="utf-8")
    assert run_in_process(capsys, "gallery", str(tmp_path / "site"), "--traces", str(tmp_path)).code == 2
    assert (tmp_path / "site" / "lesson-split-vote.html").exists()


def test_a_long_run_gives_five_distinct_choices_with_the_answer():
    choices = quiz_choices(LESSONS["leader-dies"], zoo_narrative("no-log-check-in-vote"))
    texts = [text.english for _, text in choices]
    assert len(texts) == len({*texts}) == 5
    assert "n1 votes for n3 in term 2" in texts


@pytest.mark.parametrize(
    ("name", "kind"), [("worker-dies", ClusterPicture), ("three-members", WholeClusterPicture)]
)
def test_cached_pictures_equal_fresh_ones(name, kind):
    replayed = stored_replay(f"course/{name}")
    for state in states_of(replayed.system, replayed.run):
        assert kind(state.locals).picture() == replayed.scenario.description.picture(state.locals)
