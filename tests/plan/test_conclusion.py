"""The conclusion turns the outcomes of stages into a verdict. These are written out, so no search runs."""

from functools import reduce

import pytest
from attrs import evolve

from seatrial.checker.case import CaseSettings, build_case
from seatrial.checker.finding import Finding, FindingKind
from seatrial.checker.fuzzing.sampling import Sampling
from seatrial.checker.plan.conclusion import conclude
from seatrial.checker.plan.outcome import Outcome, of_limit, of_main_search
from seatrial.checker.plan.question import Question
from seatrial.checker.report import Report
from seatrial.checker.search.stop import CTRL_C, Stop, StopReason
from seatrial.checker.search.verdict import Limits, Result, Verdict, Violation
from seatrial.core.note import Note, NoteKind

LIMITS = Limits(states=100, seconds=60)
OUT_OF_TIME = Stop.at_limit(StopReason.SECONDS, 60)


@pytest.fixture(scope="module")
def question():
    return Question(CaseSettings.of("raft", {}))


@pytest.fixture(scope="module")
def outcomes(question):
    """Return the outcomes that the tests combine, by name."""
    case = build_case(question.settings)
    holds = Result(Verdict.HOLDS, "made-up", 10, 10, 3, 0.0)
    violated = evolve(holds, verdict=Verdict.VIOLATED, violated=("election-safety",))
    stall = Finding(FindingKind.STALL, Violation("a-leader-is-elected", "nobody leads", ()), case=case)

    def stopped_at(states):
        stop = Stop.at_limit(StopReason.STATES, states)
        return evolve(holds, verdict=Verdict.INCOMPLETE, states=states, stop=stop)

    def main(result):
        return of_main_search(Report(case, result, None), LIMITS)

    return {
        "pass": main(holds),
        "first states": main(stopped_at(10)),
        "main at the user's limit": main(stopped_at(100)),
        "violation": Outcome(found=Report(case, violated, None)),
        "stall": Outcome(sampling=Sampling(finding=stall)),
        "a stage's budget": of_limit(stopped_at(10), LIMITS),
        "the user's states": of_limit(stopped_at(100), LIMITS),
        "the user's time": of_limit(evolve(holds, stop=OUT_OF_TIME), LIMITS),
        "Ctrl-C": Outcome(stop=CTRL_C),
        "nothing": Outcome(),
    }


@pytest.mark.parametrize(
    ("stages", "verdict", "exit_code"),
    [
        (["pass", "nothing"], "holds", 0),
        (["pass", "a stage's budget"], "holds", 0),
        (["first states", "nothing", "pass"], "holds", 0),
        (["first states"], "incomplete", 20),
        (["main at the user's limit"], "incomplete", 20),
        (["pass", "the user's states", "nothing"], "incomplete", 20),
        (["pass", "the user's time"], "incomplete", 20),
        (["pass", "Ctrl-C"], "incomplete", 130),
        (["pass", "violation", "nothing"], "violated", 12),
        (["main at the user's limit", "violation"], "violated", 12),
        (["pass", "stall", "the user's time"], "violated", 13),
        (["pass", "stall", "violation"], "violated", 12),
        (["pass", "violation", "Ctrl-C"], "violated", 12),
    ],
    ids=lambda value: ", ".join(value) if isinstance(value, list) else None,
)
def test_the_verdict(question, outcomes, stages, verdict, exit_code):
    outcome = reduce(Outcome.then, (outcomes[name] for name in stages))
    report = conclude(question, outcome, LIMITS)
    assert (verdict, exit_code) == (report.verdict, report.exit_code)


def test_a_violation_is_the_verdict_even_if_a_limit_has_prevented_its_trace(question, outcomes):
    main = outcomes["main at the user's limit"].main
    main = evolve(main, result=evolve(main.result, violated=("election-safety",)))
    report = conclude(question, of_main_search(main, LIMITS), LIMITS)
    assert ("violated", 12) == (report.verdict, report.exit_code)


def test_a_limit_between_the_first_states_and_the_rest_is_the_reason(question, outcomes):
    report = conclude(question, outcomes["first states"].then(outcomes["the user's time"]), LIMITS)
    assert OUT_OF_TIME == report.result.stop


def test_the_notes_of_all_stages_are_kept_once(question, outcomes):
    first, second = (Note(NoteKind.REMARK, text) for text in ("first", "second"))
    outcome = outcomes["pass"].then(Outcome(notes=(first,))).then(Outcome(notes=(second, first)))
    assert (first, second) == conclude(question, outcome).case.notes
