"""Translated figures, errors in course files, and drawing code written against 0.4.0."""

import re

import pytest
from attrs import evolve
from console import run_in_process
from picture_files import picture_svg
from test_course import site, words

from seatrial.checker.trace.captions import SETTLING, with_generated_captions
from seatrial.checker.trace.file import Caption
from seatrial.checker.trace.library import SHIPPED
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import WrongUsage
from seatrial.core.incidents import FailureModel
from seatrial.core.picture import Host, Part, Picture
from seatrial.render.formats import render_in_format
from seatrial.teaching.course import load_courses

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("pattern", "new", "message"),
    [
        (r"goal = .*", "", "lesson 1, task, goal: this key is missing; add it"),
        ("recording =", "film =", "lesson 1: unknown key 'film'"),
        (r"title.*(\ntitle.*)?", 'title = "Raft"', "title: expected a table; write { english"),
    ],
)
def test_course_error_names_the_place_and_the_remedy(tmp_path, pattern, new, message):
    text = (SHIPPED / "course.toml").read_text(encoding="utf-8")
    (tmp_path / "course.toml").write_text(re.sub(f"(?m)^{pattern}", new, text), encoding="utf-8")
    with pytest.raises(WrongUsage, match=re.escape(message)):
        load_courses(tmp_path)


def test_row_labels_and_entries_are_translated():
    files = site("retried-writes") | site("membership")
    assert "clients" in words(files["lesson-retried-writes-1.en.svg"])
    assert "clients" not in words(files["lesson-retried-writes-1.zh-TW.svg"])
    assert "joint:" in words(files["lesson-membership-2.en.svg"])
    assert "joint:" not in words(files["lesson-membership-2.zh-TW.svg"])
    assert "joint:" not in words(render_in_format(replay("membership"), "svg", "zh-TW"))
    assert "用戶端</span></th>" in files["lesson-retried-writes.html"]


@pytest.mark.xdist_group("course")
def test_pictures_of_four_hosts_get_a_whole_row():
    assert '"pictures drawn wide"' in site("network-partition")["lesson-network-partition.html"]
    assert '"pictures drawn"' in site("worker-dies")["lesson-worker-dies.html"]


@pytest.mark.parametrize(
    ("arguments", "has_hint"),
    [("figure-8", True), ("figure-8 --summary", False), ("figure-8 --steps 1-3", False), ("election", False)],
)
def test_long_figure_points_to_the_summary(arguments, has_hint, capsys, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    result = run_in_process(capsys, "show", *arguments.split(), "-o", "f.svg")
    assert (0, has_hint) == (result.code, "--summary" in result.out.splitlines()[-1])


def test_picture_made_of_lists_is_drawn():
    with_lists = Picture([[Host("a", [Part("db", ["ready"])])]])
    with_tuples = Picture(((Host("a", (Part("db", ("ready",)),)),),))
    assert picture_svg(with_tuples) == picture_svg(with_lists)


def test_failure_model_needs_no_incident_texts(monkeypatch):
    class Released(FailureModel):
        pass

    replayed = replay("election")
    monkeypatch.setattr(type(replayed.scenario), "failure_model", lambda _: Released)
    trace = evolve(replayed.trace, captions=(Caption(start=0, text=SETTLING),))
    assert trace == with_generated_captions(trace, replayed.scenario, replayed.system, replayed.run)
