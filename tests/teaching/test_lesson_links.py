"""On a live site, a lesson opens a live player at its first picture. Elsewhere it opens the trace's page."""

import pytest
from narratives import TRACES, stored_replay
from pages import ParsedPage, course_files

from seatrial.teaching.course import Course, load_courses
from seatrial.teaching.gallery import NOT_LIVE, Live
from seatrial.teaching.origin import is_cluster_trace
from seatrial.teaching.running.setup import is_playable

pytestmark = pytest.mark.slow

LESSONS = {lesson.name: lesson for course in load_courses(TRACES) for lesson in course.lesson}


@pytest.mark.parametrize("name", LESSONS)
def test_a_live_player_can_play_a_run_of_the_lesson(name):
    replays = (stored_replay(walkthrough.trace) for walkthrough in LESSONS[name].watch)
    assert any(is_playable(replayed) or is_cluster_trace(replayed) for replayed in replays)


@pytest.mark.parametrize(
    ("live", "expected"),
    [
        (Live({}, {"ST-Y7WYVJ7OZR": "player#step="}), ["player#step=1", "player#step=1"]),
        (NOT_LIVE, ["election.html#step-1"]),
    ],
    ids=["live", "offline"],
)
def test_lesson_opens_its_run_after_the_initial_state(live, expected):
    lesson = LESSONS["election"]
    files = course_files(Course((lesson,)), live=live)
    links = ParsedPage(files[lesson.page]).all("a")
    buttons = [link["href"] for link in links if link.get("class") == "go"]
    assert [*expected, lesson.exercise_page] == buttons[: len(expected) + 1]
    assert "election.html" in [link["href"] for link in links], "the offline page stays within reach"
