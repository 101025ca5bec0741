"""The checker as a library."""

from pathlib import Path

import lock
import pytest
from attrs import evolve
from hypothesis import settings
from lamps import Overshoot, lamps

from checker.catalogue import complete, find_lemma, find_scenario
from checker.check import check
from checker.compiled.simulate import Plan
from checker.engines import Engine
from checker.errors import WrongUsage
from checker.machine import Violated
from checker.reference import search
from checker.render.trace import render_trace
from checker.replay import replay
from checker.simulation import run_simulation
from checker.smt import prove
from checker.stateful import Fuzz
from checker.story import Story
from checker.storyteller import story_of
from checker.trace import load
from checker.verdict import BROKEN_PROMISE, Limits, Verdict
from model.raft.mutants.votes import VoteTwice
from model.raft.rules import Raft
from model.rules import mutant_of
from properties import raft_safety
from properties.raft import RAFT
from properties.statement import Scenario, properties_in


class TestWitnessesOutOfReach(Fuzz):
    scenario = "raft"
    parameters = {"servers": 2, "terms": 1, "requests": 0}
    settings = settings(max_examples=3)


def test_fuzz_finds_a_mutant():
    class Broken(Fuzz):
        scenario = lamps
        mutant = Overshoot
        settings = settings(derandomize=True)

    with pytest.raises(Violated):
        Broken().test_keeps_its_properties()


def test_check():
    report = check("raft", {"terms": 1, "requests": 0}, engine=Engine("reference"), notice=print)
    assert (report.verdict, report.exit_code) == ("holds", 0)
    with pytest.raises(WrongUsage):
        check("raft", {"servers": 0})


def test_witness():
    report = check("lamps:lamps", property="lit")
    assert (report.verdict, report.exit_code, report.as_json()["witnesses"]) == ("seen", 0, ["lit"])
    report = check("lamps:lamps", {"stuck": "a,b"}, property="lit")
    assert (report.verdict, report.exit_code) == ("never seen", 12)


def test_promises():
    assert evolve(lock.weak, promises=lock.strong.promises).promises == lock.strong.promises
    assert "a-leader-stays" in [promise.name for promise in find_scenario("raft-partial").promises]
    report = check("lock:weak")
    assert report.exit_code == BROKEN_PROMISE
    assert report.result.promises == {"who-waits-gets-it": "violated"}


def test_reference_search():
    assert isinstance(RAFT, Scenario)
    system = RAFT.build(complete(RAFT, {"terms": 1, "requests": 0, "in-flight": 3}), VoteTwice)
    result = search(system, properties_in(raft_safety), Limits())
    assert (result.verdict, len(result.violation.actions)) == (Verdict.VIOLATED, 6)


def test_simulation():
    report = run_simulation("lamps:lamps", {}, Plan(runs=10, steps=10), mutant="overshoot", notice=print)
    assert len(report.trace.actions) == 3


def test_story():
    again = replay(load(Path("trace.json")))
    story = story_of(again)
    assert isinstance(story, Story)
    assert not again.is_sight
    assert "ST-2PAWDJDPDQ" in render_trace(again.trace, again.scenario, story)


def test_lemma():
    assert prove(find_lemma("majorities-intersect")).as_expected


def test_mutant_of():
    assert mutant_of(VoteTwice, name="mine", healthy=Raft).rule == "vote_is_free"
