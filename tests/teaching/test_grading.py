"""`grade` gives the verdict of an exercise's page, and that page gives no verdict for another run."""

import tomllib
from pathlib import Path
from urllib.parse import unquote

import pytest
from attrs import evolve
from browser_tabs import blank_tab
from browser_tabs import browser as browser  # noqa: PLC0414  # a fixture
from pages import stored_replays
from test_course import LESSONS, copy_lessons, exercise_page, packed_data

from seatrial import WrongUsage, grade
from seatrial.teaching.course import load_courses
from seatrial.teaching.gallery import course_trace_files, gallery_files
from seatrial.teaching.step_link import StepLink

pytestmark = [pytest.mark.slow, pytest.mark.xdist_group("course")]

RUNS = tomllib.loads(Path(__file__).with_name("handed_in.toml").read_text(encoding="utf-8"))

OUTAGE = RUNS["replace-member"]["solved"]


def address(lesson, link):
    return f"https://example.org/course/lesson-{lesson}-play.html{link}"


def test_every_exercise_has_runs():
    assert LESSONS.keys() == RUNS.keys()


@pytest.mark.parametrize("name", RUNS)
def test_a_solved_an_unsolved_and_a_prolonged_run(name, monkeypatch):
    """The graph of failures is taken from the page. `test_an_address_that_does_not_count` computes one."""
    monkeypatch.setattr("seatrial.teaching.grading._graph_of", lambda _: packed_data(exercise_page(name)))
    runs = RUNS[name]
    if LESSONS[name].task.events is not None:  # it has a needless failure, or more moves than the page allows
        runs = {"prolonged": f"#story/{_moves(runs['solved'])}/crash:w1+settle", **runs}
    verdicts = {kind: bool(grade(address(name, link), name)) for kind, link in runs.items()}
    assert {"solved": True, "unsolved": False, "prolonged": LESSONS[name].task.events is None} == verdicts


def _moves(link):
    return unquote(link.partition("story=")[2])


@pytest.mark.parametrize(
    "text",
    [
        " https://example.org/lesson-election-play.html#0/0.0.1\r\n",
        "<https://example.org/lesson-election-play?from=mail#0/0.0.1>",
        "< https://example.org/lesson-election-play.html#0/0.0.1 >",
        "[My answer](https://example.org/lesson-election-play.html#0/0.0.1)",
        "答案：https://example.org/lesson-election-play.html#0/0.0.1。",
        "\u00a0https://example.org/lesson-election-play.html#0/0.0.1\u200b",
        "file:///C:/My%20course/lesson-election-play.html#0/0.0.1.",
        '"C:\\course\\lesson-election-play.html#0/0.0.1"',
    ],
)
def test_an_address_as_students_send_it(text):
    assert "Solved (election): step 3 meets the goal leader-elected" == str(grade(text))


@pytest.mark.parametrize(
    ("lesson", "text", "reason"),
    [
        ("split-vote", address("election", "#0/0.0.1"), "the address of the exercise election"),
        ("election", "#0/0.0.1", "not the whole address"),
        ("election", address("election", ""), "has no run"),
        ("election", address("election", "#0/0.0.1.zz"), "damaged"),
        ("election", address("election", "#0/0.0.1/shown"), "Show me"),
        ("election", address("election", OUTAGE), "damaged"),
        ("restart", address("restart", "#1/0"), "the correct protocol"),
        ("figure-7", address("figure-7", "#0/0.3"), "does not allow its steps"),
        ("replace-member", address("replace-member", OUTAGE[:-3]), "damaged"),
        ("replace-member", address("replace-member", "#0/0.0.1"), "damaged"),
        ("replace-member", address("replace-member", "#v1/trace=ST-7M3BDLCELN"), "a recorded trace"),
        ("replace-member", address("replace-member", "#story/crash:cp1:cp2+settle"), "does not allow move 1"),
        (
            "replace-member",
            address("replace-member", "#story/crash:cp1+settle/restart:cp1+settle"),
            "does not have",
        ),
    ],
)
def test_an_address_that_does_not_count(lesson, text, reason):
    result = grade(text, lesson)
    assert not result
    assert reason in result.reason


def test_a_mistake_of_the_teacher_is_an_error(tmp_path):
    with pytest.raises(WrongUsage, match="did you mean election"):
        grade(address("election", "#0/"), "elections")
    with pytest.raises(WrongUsage, match="has no lessons"):
        grade(address("election", "#0/"), traces=tmp_path)


def test_edited_lessons_are_found_where_the_gallery_finds_them(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    solved = address("election", "#0/0.0.1")
    assert grade(solved)
    (tmp_path / "traces").mkdir()
    copy_lessons(tmp_path / "traces", "election")
    course = tmp_path / "traces" / "course.toml"
    course.write_text(course.read_text("utf-8").replace('"leader-elected"', '"split-vote"'), "utf-8")
    assert not grade(solved)


def test_a_second_election_can_follow_the_crash_of_the_leader():
    system = LESSONS["leader-dies"].task.case().system
    *_, (_, crash, state) = StepLink.read("#0/0.0.1.5.0").steps(system)
    allowed = [str(action) for action, _, exceeded in system.actions(state) if not exceeded]
    assert any(text.startswith("n2 times out") for text in allowed), crash


def test_a_write_that_is_committed_before_the_user_gives_up_refutes_nothing():
    system = LESSONS["refuted"].task.case().system
    solution = [action for _, action, _ in StepLink.read(RUNS["refuted"]["solved"]).steps(system)]
    state, indices = system.initial(), []
    for action in sorted(solution, key=lambda action: action.kind == "give-up"):
        enabled = [*system.actions(state)]
        indices.append([step[0] for step in enabled].index(action))
        state = enabled[indices[-1]][1]
    assert "is not met" in grade(address("refuted", "#0/" + ".".join(map(str, indices)))).reason


@pytest.mark.parametrize(
    ("name", "solution", "has_question"),
    [
        ("stacked-or-external", "db2 dies", True),
        ("components", "The scheduler has stopped", False),
    ],
)
def test_homework_has_no_picture_and_no_page_with_the_solution(name, solution, has_question, tmp_path):
    """The question of the second lesson would give its solution away."""
    copy_lessons(tmp_path, name)
    assert solution in (tmp_path / "kubernetes.course.toml").read_text(encoding="utf-8")
    (course,) = (course for course in load_courses(tmp_path) if course.lesson)
    course = evolve(course, lesson=(evolve(LESSONS[name], claims=(), proofs=()),))  # those take seconds
    paths = course_trace_files(tmp_path, course)
    replays = stored_replays(paths)
    pages = dict(
        gallery_files(
            tmp_path, paths, [course], {}, (), on_page=lambda: None, replays=replays, is_homework=True
        )
    )
    (trace,) = (f"{Path(trace).name}.html" for trace in dict(LESSONS[name].solutions))
    assert [] == [
        file for file, text in pages.items() if solution in text or f'"{trace}' in text or file == trace
    ]
    assert has_question == ("One question" in pages[f"lesson-{name}.html"])


@pytest.fixture
def exercise(browser, tmp_path):
    """Return a function that opens an exercise's page with a link."""

    def open_exercise(name, link=""):
        (tmp_path / LESSONS[name].exercise_page).write_text(exercise_page(name), encoding="utf-8")
        return tab.open(f"lesson-{name}-play", link)

    with blank_tab(browser, tmp_path) as tab:
        yield open_exercise
    assert [] == tab.errors


def test_a_damaged_link_clears_the_verdict_and_the_next_move_is_recorded(exercise):
    page = exercise("replace-member")
    for damaged in (OUTAGE[:-3], "#story/crash:cp1+settle/crash:nobody", "#0/0.1"):
        page.evaluate("link => { location.hash = link; }", OUTAGE)
        page.get_by_text("You did it").wait_for()
        page.evaluate("link => { location.hash = link; }", damaged)
        page.wait_for_selector("#refusal:not(:empty)")
        page.get_by_text("You choose what fails").wait_for()
    page.click('[title="crash cp2"]')
    page.get_by_text("You did it").wait_for()
    assert grade(page.evaluate("location.href"), "replace-member")


def test_a_damaged_link_of_single_steps_is_no_solution(exercise):
    page = exercise("election", "#0/0.0.1.zz")
    page.get_by_text("not possible in this model").wait_for()
    assert "You did it" not in page.inner_text("#said")


def test_a_pasted_link_has_none_of_the_previous_links_steps(exercise):
    page = exercise("election")
    for link, position in (("#0/0.0.1", 3), ("#0/0.0", 2), ("#0/0.0.1.0", 4), ("#0/0.0.1.zz", 0)):
        page.evaluate("link => { location.hash = link; }", link)
        page.locator("#where", has_text=f"{position} /").wait_for()
        assert f"{position} / {position}" == page.inner_text("#where")


def test_a_solution_that_was_shown_stays_shown_after_a_reload(exercise):
    page = exercise("refuted")
    page.click("#show")
    page.get_by_text("steps from here").wait_for()
    for _ in StepLink.read(RUNS["refuted"]["solved"]).indices:
        page.keyboard.press("ArrowRight")
    page.get_by_text("That was the solution").wait_for()
    page.reload()
    page.get_by_text("That was the solution").wait_for()
    assert not grade(page.evaluate("location.href"))


def test_the_page_invites_only_clicks_that_work(exercise):
    assert "Click a zone to make it fail." in exercise("two-zones").inner_text("#said")
