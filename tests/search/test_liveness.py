"""Liveness checking on small examples: fairness, bounds, quotients and counterexample output."""

import json
from pathlib import Path

import post
import pytest
from attrs import evolve
from feast import feast, hungry, race

from seatrial.checker.case import make_case
from seatrial.checker.check import check
from seatrial.checker.report import Report
from seatrial.checker.search.engines import COMPILED, REFERENCE, Engine
from seatrial.checker.search.liveness.validation import validate_lasso
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import WrongUsage
from seatrial.core.liveness import Fairness, eventually
from seatrial.core.process import Outcome, ProcessId
from seatrial.core.system import Action, ActionKind, System

pytestmark = pytest.mark.slow

REFERENCE_ENGINE = Engine(REFERENCE)

each_engine = pytest.mark.parametrize(
    "engine",
    [REFERENCE_ENGINE, Engine(COMPILED), Engine(COMPILED, workers=2)],
    ids=["reference", "compiled", "two workers"],
)


def trace_of(report: Report) -> Trace:
    assert report.trace is not None
    return report.trace


@each_engine
def test_holds_under_its_declared_fairness(engine: Engine) -> None:
    """Every philosopher eats if free forks are eventually taken. The report lists the assumption."""
    report = check("feast:feast", engine=engine)
    assert report.result.exit_code == 0
    assert report.property_statuses() == {
        "no-fork-in-two-hands": "holds",
        "no-fork-is-snatched": "holds",
        "somebody-eats-again": "holds",
        "who-has-a-fork-eats": "holds",
        "the-last-eats": "holds",
    }
    assert report.fairness()["the-last-eats"] == "strong on taking a fork, weak on eating"


@each_engine
def test_weak_fairness_allows_starvation(engine: Engine) -> None:
    """Under weak fairness, a fork that is only intermittently free may never be taken, so p2 starves."""
    report = check("feast:hungry", engine=engine)
    assert report.result.exit_code == 13
    assert report.result.liveness == {"the-last-eats-if-all-are-weak": "violated", "the-last-eats": "holds"}
    trace = trace_of(report)
    assert (trace.property, trace.loop) == ("the-last-eats-if-all-are-weak", 0)
    assert [step.sentence for step in trace.steps] == ["p1 takes f1", "p1 takes f2", "p1 eats"]


@each_engine
def test_without_fairness_the_empty_run_is_a_counterexample(engine: Engine) -> None:
    report = check("feast:feast", engine=engine, fair=False)
    trace = trace_of(report)
    assert (trace.property, trace.loop, trace.steps) == ("somebody-eats-again", 0, ())
    assert trace.finding == "from some time on and for ever, nobody has both forks"
    assert set(report.fairness().values()) == {"none: any action may be postponed forever"}


@each_engine
def test_deadlock_violates_liveness(engine: Engine) -> None:
    """With no action enabled, stuttering forever is fair."""
    report = check("feast:feast", mutant="dining:LeftFirst", property="somebody-eats-again", engine=engine)
    trace = trace_of(report)
    assert [step.sentence for step in trace.steps] == ["p1 takes f1", "p2 takes f2"]
    assert trace.loop == 2


@each_engine
def test_leads_to_violation_names_the_trigger_step(engine: Engine) -> None:
    report = check("feast:feast", mutant="dining:LeftFirst", property="who-has-a-fork-eats", engine=engine)
    assert trace_of(report).finding == (
        "after step 1 p1 has a fork in hand, and from then on and for ever, nobody has both forks"
    )


@each_engine
def test_eventually_always(engine: Engine) -> None:
    """The loop passes through a state in which the goal is false."""
    report = check("feast:endless", engine=engine)
    trace = trace_of(report)
    assert report.result.liveness == {"the-feast-ends": "violated"}
    assert trace.finding == "again and again, for ever, p1 has a fork in hand"
    assert len(trace.steps) > (trace.loop or 0)


# Bounds


@each_engine
def test_undetermined_at_the_bound(engine: Engine) -> None:
    """The property is undetermined if a bound prunes a fair action before the goal is reached."""
    report = check("feast:race", engine=engine)
    assert (report.result.verdict.value, report.result.exit_code) == ("undetermined", 20)
    assert report.property_statuses() == {"somebody-is-at-three": "undetermined"}
    assert report.result.bounds_reached == ("goal",)
    trace = trace_of(report)
    assert ([step.sentence for step in trace.steps], trace.loop) == (["c1 adds 1", "c1 adds 1"], None)
    assert trace.finding == (
        "after step 2 no counter is at three, and what comes next is unknown: the bound on goal prunes "
        "a fair action (c1 adds 1)"
    )


@each_engine
@pytest.mark.parametrize("name", ["all-stay-apart", "all-are-low-again", "three-leads-back"])
def test_undetermined_if_it_could_be_violated_beyond_the_bound(name: str, engine: Engine) -> None:
    report = check("feast:apart", property=name, engine=engine)
    assert report.property_statuses()[name] == "undetermined"
    assert "the bound on goal prunes a fair action" in trace_of(report).finding


@each_engine
def test_undetermined_even_if_the_goal_is_reached_within_the_bounds(engine: Engine) -> None:
    report = check("feast:apart", engine=engine)
    assert report.property_statuses()["all-stay-apart"] == "undetermined"
    assert trace_of(report).finding == (
        "after step 2 the goal holds, and whether it keeps holding is unknown: the bound on goal prunes "
        "a fair action (c1 adds 1)"
    )


@each_engine
def test_holds_with_a_larger_bound(engine: Engine) -> None:
    assert check("feast:race", {"goal": 3}, engine=engine).property_statuses() == {
        "somebody-is-at-three": "holds"
    }


@each_engine
def test_without_fairness_it_is_violated_despite_the_bound(engine: Engine) -> None:
    """A run with no fairness obligations is a counterexample at any bound."""
    report = check("feast:race", engine=engine, fair=False)
    assert report.property_statuses() == {"somebody-is-at-three": "violated"}


# Quotients and fairness to messages


def test_loop_with_growing_counters() -> None:
    """The loop returns to the same state, except that every counter has increased."""
    report = check("feast:race_for_ever")
    trace = trace_of(report)
    assert (report.result.engine, report.result.states) == ("reference", 5)
    assert [step.sentence for step in trace.steps] == ["c1 adds 1", "c2 adds 1"]
    assert (trace.loop, trace.returns) == (0, "every count + 1")


def test_bounds_measure_the_normal_form() -> None:
    """Under a quotient, the bound limits the difference between the counters, not their values."""
    report = check("feast:race_for_ever", {"goal": 1})
    assert report.result.states == 3
    assert report.result.bounds_reached == ("goal",)


def test_fairness_applies_to_each_message() -> None:
    """A run is unfair if one letter never arrives, even if other letters of its class do."""
    report = check("post:first_arrives")
    assert report.property_statuses() == {"the-first-arrives": "unchecked"}
    assert (report.result.verdict.value, report.result.exit_code) == ("incomplete", 20)
    assert report.result.stopped_by is not None
    assert report.result.stopped_by.startswith("the-first-arrives: fairness to individual messages")


def test_fair_run_may_always_have_a_message_in_flight() -> None:
    """A run in which every letter eventually arrives is fair, although the network is never empty."""
    report = check("post:all_arrive", {"letters": 3})
    assert report.property_statuses() == {"all-have-arrived": "violated"}
    trace = trace_of(report)
    assert replay(trace).finding == trace.finding == "from some time on and for ever, a letter is on its way"
    assert trace.returns == "2 more letters sent"


def test_starved_message_is_named() -> None:
    """`validate_lasso` tracks a letter across loop iterations and names the one that never arrives."""
    case = make_case("post:first_arrives", {}, None, None)
    run = post.run_of(case.system, "send", "send", 2)
    judgement = validate_lasso(case.system, post.the_first_arrives, run, 1)
    assert judgement.reason == "it is not fair: it never takes the step “letter 1 arrives”"
    assert judgement.starves


def test_message_delivered_in_the_next_iteration_is_not_starved() -> None:
    system = make_case("post:all_arrive", {"letters": 3}, None, None).system
    run = post.run_of(system, "send", 1, "send", "send", 2)
    assert validate_lasso(system, post.all_have_arrived, run, 3).status == "violated"


def test_weak_fairness_applies_only_to_messages_that_stay_in_flight() -> None:
    weak = Fairness("weak on the arrival of each letter", weak=("arrive",))
    case = make_case("post:first_arrives", {}, None, None)
    judgement = validate_lasso(
        case.system,
        evolve(post.the_first_arrives, fairness=weak),
        post.run_of(case.system, "send", "send", 2),
        1,
    )
    assert judgement.reason == "it is not fair: it never takes the step “letter 1 arrives”"
    lossy = make_case("post:all_may_be_lost", {}, None, None).system
    assert (
        validate_lasso(
            lossy, evolve(post.a_letter_arrives, fairness=weak), post.run_of(lossy, "send", "lose"), 0
        ).status
        == "violated"
    )


def test_losing_every_message_is_fair() -> None:
    """Some letter is deliverable infinitely often, but each only once, so losing all of them is fair."""
    report = check("post:all_may_be_lost")
    assert report.property_statuses() == {"a-letter-arrives": "violated"}
    assert [step.sentence for step in trace_of(report).steps] == ["a letter is sent", "1 is lost"]


def test_resent_message_keeps_its_fairness() -> None:
    """A letter that is lost and resent under the same name counts as the same letter."""
    assert check("post:in_turn", {"renamed": 0}, engine=REFERENCE_ENGINE).property_statuses() == {
        "letter-one-arrives": "holds"
    }
    assert check("post:in_turn").property_statuses() == {"letter-one-arrives": "unchecked"}


# Reports and replay


def test_text_report_of_a_lasso(run, tmp_path: Path) -> None:
    """The report shows the fairness assumptions, the unmet goal and the loop."""
    file = tmp_path / "trace.json"
    result = run("check", "feast:hungry", "--engine", "reference", "-o", file, "--verbose")
    assert result.code == 13
    for line in (
        "  fairness assumed for the-last-eats: strong on taking a fork, weak on eating\n",
        "\nCounterexample: from some time on and for ever, p2 has not both forks.\n",
        "  violates the liveness property the-last-eats-if-all-are-weak: “Again and again the last",
        "\n  ↻ the state is the same as at the start: this repeats forever\n",
    ):
        assert line in result.out
    replayed = run("replay", file)
    trace = json.loads(file.read_text(encoding="utf-8"))["trace"]
    assert replayed.code == 13
    assert replayed.out == f"{trace['id']}: reproduced after 3 steps: {trace['finding']}.\n"


def test_text_report_of_an_undetermined_property(run, tmp_path: Path) -> None:
    """Both the check and the replay of its trace exit with 20."""
    file = tmp_path / "trace.json"
    result = run("check", "feast:race", "--engine", "reference", "-o", file)
    assert result.code == 20
    assert result.out.startswith("feast:race: UNDETERMINED at the bound: somebody-is-at-three.\n")
    assert "\nUndetermined: after step 2 no counter is at three, and what comes next is unknown" in result.out
    assert "\n  leaves undetermined the liveness property somebody-is-at-three: “At some time" in result.out
    replayed = run("replay", file)
    assert replayed.code == 20
    assert ": still undetermined after 2 steps: " in replayed.out


def test_json_report_has_the_loop_and_the_fairness(run) -> None:
    result = run("check", "feast:race_for_ever", "--format", "json")
    assert result.json["verdict"] == "violated"
    assert result.json["fairness"] == {"one-is-two-ahead": "weak on adding"}
    assert result.json["properties"] == {"one-is-two-ahead": "violated"}
    trace = result.json["trace"]
    assert (trace["loop"], trace["returns"], trace["fair"]) == (0, "every count + 1", True)


@pytest.mark.parametrize(
    ("loop", "reason"),
    [
        (1, "its loop does not close"),
        (3, "it is not fair: it never takes the step “p1 takes f1”"),
    ],
)
def test_replay_explains_an_open_or_unfair_loop(loop: int, reason: str) -> None:
    trace = trace_of(check("feast:hungry", engine=REFERENCE_ENGINE))
    replayed = replay(evolve(trace, loop=loop))
    assert (replayed.finding, replayed.why_gone) == (None, reason)


def test_weakly_fair_lasso_is_not_strongly_fair() -> None:
    trace = trace_of(check("feast:hungry", engine=REFERENCE_ENGINE))
    replayed = replay(evolve(trace, property="the-last-eats"))
    assert replayed.why_gone == "it is not fair: it never takes the step “p2 takes f1”"


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"loop": 9}, "its loop returns to step 9, outside the range 0 to 3"),
        ({"property": "no-fork-in-two-hands"}, "no-fork-in-two-hands is not a liveness property"),
    ],
)
def test_malformed_lasso_is_rejected(changes: dict[str, object], message: str) -> None:
    trace = trace_of(check("feast:hungry", engine=REFERENCE_ENGINE))
    with pytest.raises(WrongUsage, match=message):
        replay(evolve(trace, **changes))


def test_symmetry_is_rejected() -> None:
    """Symmetry reduction loses track of which process has a fairness obligation."""
    with pytest.raises(WrongUsage, match="--symmetry cannot check liveness"):
        check("feast:feast", engine=Engine(COMPILED, symmetric=True))


def test_liveness_needs_an_exhausted_state_space() -> None:
    """Liveness stays unchecked after a limit or a safety violation."""
    report = check("feast:feast", limits=Limits(depth=1), engine=REFERENCE_ENGINE)
    assert report.property_statuses()["the-last-eats"] == "unchecked"
    report = check("feast:feast", mutant="dining:Grabs", engine=REFERENCE_ENGINE)
    assert (report.result.exit_code, report.property_statuses()["the-last-eats"]) == (12, "unchecked")


def test_selecting_a_property_by_name(run) -> None:
    """A misspelled name gets suggestions."""
    report = check("feast:feast", property="the-last-eats", engine=REFERENCE_ENGINE)
    assert report.property_statuses()["somebody-eats-again"] == "unchecked"
    assert report.property_statuses()["the-last-eats"] == "holds"
    result = run("check", "feast:feast", "--property", "the-last-eat")
    assert result.code == 2
    assert result.err.endswith("'the-last-eat'; did you mean the-last-eats or who-has-a-fork-eats?\n")


def test_example_scenarios_match_the_assumptions_of_these_tests() -> None:
    assert [prop.name for prop in feast.liveness][-1] == "the-last-eats"
    assert hungry.liveness[0].fairness.strong == ()
    assert race.parameters[0].default == 2


def test_lasso_as_itf(run, tmp_path: Path) -> None:
    """Every state has every variable, integers are `#bigint`, and a growing loop is only in `#meta`."""
    file = tmp_path / "trace.json"
    run("check", "feast:race_for_ever", "-o", file)
    itf = run("show", file, "--format", "itf").json
    assert (itf["vars"], itf["#meta"]["repeats-from"]) == (["c1", "c2", "messages", "mbt::actionTaken"], 0)
    assert [state["mbt::actionTaken"] for state in itf["states"]] == ["init", "add", "add"]
    assert itf["states"][1] == {
        "#meta": {"index": 1},
        "c1": {"number": {"#bigint": "1"}},
        "c2": {"number": {"#bigint": "0"}},
        "messages": {"#map": []},
        "mbt::actionTaken": "add",
    }


def test_safety_trace_as_itf(run, tmp_path: Path) -> None:
    """There is no `loop`, and in-flight messages map to their counts."""
    file = tmp_path / "trace.json"
    run("check", "raft", "--mutant", "vote-twice", "--property", "election-safety", "-o", file)
    itf = run("show", file, "--format", "itf").json
    assert "loop" not in itf
    assert all(set(itf["vars"]) | {"#meta"} == set(state) for state in itf["states"])
    (message, count), *_ = itf["states"][1]["messages"]["#map"]
    assert (message["payload"]["term"], count) == ({"#bigint": "1"}, {"#bigint": "1"})


@each_engine
@pytest.mark.parametrize(("enabled_in", "status"), [({0}, "violated"), ({0, 1}, "holds")])
def test_duplicate_action_counts_once_for_weak_fairness(
    engine: Engine, enabled_in: set[int], status: str
) -> None:
    """An action enabled twice in one of two states is not continuously enabled."""
    process = ProcessId("p")

    def react(_: ProcessId, local: int, event: str) -> Outcome | None:
        if event == "end":
            return Outcome(2) if local in enabled_in else None
        return Outcome(1 - local) if local < 2 else None

    @eventually(int, fairness=Fairness("weak on all", weak=("flip", "end")), cites="")
    def it_ends(local_states: tuple[int, ...]) -> str | None:
        """It ends."""
        return None if local_states == (2,) else "it is still running"

    flip = ActionKind("flip", "it flips", (Action("flip", ((process, "flip"),), description="it flips"),))
    duplicates = tuple(
        Action("end", ((process, "end"),), description=text) for text in ("it ends", "it stops")
    )
    system = System((process,), (0,), react, (flip, ActionKind("end", "it ends", duplicates)))
    scenario = evolve(hungry, build=lambda *_, **__: system, properties=(), liveness=(it_ends,))
    assert check(scenario, engine=engine).result.liveness == {"it-ends": status}
