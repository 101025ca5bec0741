"""Plain-text reports, proofs and listings: approved output and line wrapping."""

import os
import sys
from collections.abc import Mapping
from fractions import Fraction
from typing import Any

import dining
import feast
import pytest
from approved import assert_approved
from attrs import evolve
from narratives import trace_of, zoo_replay

from seatrial.checker.case import Case
from seatrial.checker.proof.lemmas import Proof, ProofOutcome
from seatrial.checker.report import Report
from seatrial.checker.search.stop import Stop, StopReason
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.step import FieldChange, Step
from seatrial.core.lemma import Lemma
from seatrial.core.scenario import Scenario
from seatrial.registry import catalogue
from seatrial.render import lines as text_lines
from seatrial.render.lines import WIDTH, paragraph
from seatrial.render.phrases import sentence
from seatrial.render.text.catalogue import listing_json, render_listing
from seatrial.render.text.summary import render_report
from seatrial.render.text.tables import proofs_json, render_proof, render_summary
from seatrial.render.text.trace import render_trace


@pytest.fixture(autouse=True)
def no_terminal(monkeypatch: pytest.MonkeyPatch) -> None:
    """Use the default width even if the tests run in a terminal."""
    monkeypatch.setattr(sys.stdout, "isatty", lambda: False)


TRACE = Trace(
    id="ST-AAAAAAAAAA",
    scenario="dining:scenario",
    parameters={"seats": 2},
    mutant=None,
    property="no-fork-is-snatched",
    finding="p2 snatched f1 from p1",
    actions=(),
    steps=(
        Step(
            "p1 takes f1",
            (FieldChange("p1", "hands.holds", "{}", "{f1}"), FieldChange("p1", "mood", "sad", "glad")),
        ),
        Step("p1 says that the soup is hot", (), ("“hot” from p1 to p2", "“soup” from p1 to p2")),
        Step(
            "p2 hears it",
            (FieldChange("p2", "", "idle", "warned"), FieldChange("f1", "at", "none", "p1")),
            (),
        ),
        Step("p2 sleeps", ()),
    ),
)


def make_report(
    verdict: Verdict,
    *,
    scenario: Scenario = dining.scenario,
    mutant: str | None = None,
    selected: str | None = None,
    trace: Trace | None = None,
    parameters: Mapping[str, int | None] | None = None,
    **overrides: Any,
) -> Report:
    """Build a report for the dining philosophers without running a search."""
    evaluated = frozenset(prop.name for prop in scenario.properties)
    defaults = {
        "engine": "steam",
        "states": 1,
        "transitions": 1,
        "depth": 1,
        "seconds": 0.0,
        "evaluated": evaluated,
    }
    checked = tuple(prop for prop in scenario.properties if selected in {None, prop.name} or prop.is_witness)
    system = scenario.build({"seats": 2}, None)
    values = {"seats": 2} if parameters is None else parameters
    case = Case(scenario, "dining:scenario", values, mutant, checked, system, liveness=scenario.liveness)
    return Report(case, Result(verdict, **defaults | overrides), trace)


REPORTS = {
    "everything holds": make_report(
        Verdict.HOLDS,
        states=28_048,
        transitions=75_918,
        depth=30,
        seconds=2.0,
        witnesses={"somebody-eats": "p1 eats"},
        bounds_reached=("meals", "years"),
        parameters={"seats": 3, "spoons": None},
    ),
    "one property holds, and the others were not checked": make_report(
        Verdict.HOLDS, selected="no-fork-is-snatched", witnesses={"everybody-eats": ""}
    ),
    "a mutant survives": make_report(Verdict.HOLDS, mutant="dining:JustAsGood"),
    "a limit ended the search": make_report(
        Verdict.INCOMPLETE, stop=Stop.at_limit(StopReason.SECONDS, 7), seconds=7.0, states=700
    ),
    "with symmetry, workers and fingerprints": make_report(
        Verdict.HOLDS, states=10, unreduced_states=25, workers=4, collision_probability=0.00012
    ),
    "a violation": make_report(
        Verdict.VIOLATED,
        trace=TRACE,
        violated=("no-fork-is-snatched",),
        witnesses={"somebody-eats": "p1 eats"},
    ),
    "two violations at the same depth": make_report(
        Verdict.VIOLATED, trace=TRACE, violated=("no-fork-in-two-hands", "no-fork-is-snatched")
    ),
    "a deadlock beside a violation": make_report(
        Verdict.DEADLOCK,
        trace=evolve(TRACE, property="deadlock", finding="no action is enabled", steps=TRACE.steps[:1]),
        violated=("deadlock", "no-fork-is-snatched"),
    ),
    "liveness properties, one of them vacuous": make_report(
        Verdict.UNDETERMINED,
        scenario=feast.hungry,
        liveness=dict(
            zip([prop.name for prop in feast.hungry.liveness], ("holds", "undetermined"), strict=False)
        ),
        untriggered=(feast.hungry.liveness[0].name,),
    ),
}


def test_reports() -> None:
    rendered = (f"# {name}\n\n{render_report(report)}\n" for name, report in REPORTS.items())
    assert_approved("reports.txt", "\n".join(rendered))


def test_deadlock_trace() -> None:
    """Both philosophers take their left fork first."""
    trace = trace_of("dining:scenario", "dining:LeftFirst", deadlock=True)
    assert_approved("deadlock.txt", render_trace(trace, dining.scenario))


def test_proofs() -> None:
    """A proof shows its outcome, the lemma, and a counterexample or the reason it is undecided."""
    lemma = Lemma("halves-meet", "Two halves meet.", "§5.2", bool, str)
    proofs = [
        Proof(
            lemma,
            ProofOutcome.REFUTED,
            0.0,
            {"N": 2, "p": Fraction(1, 3), "b": True},
            explanation="with N = 2 they need not",
        ),
        Proof(evolve(lemma, expected="refuted"), ProofOutcome.REFUTED, 0.0),
        Proof(lemma, ProofOutcome.UNKNOWN, 0.0, reason="there was no time"),
    ]
    assert_approved("proofs.txt", "\n\n".join([*map(render_proof, proofs), render_summary(proofs)]))
    lemma_json = proofs_json(proofs)["lemmas"][0]
    assert lemma_json["counterexample"] == {"N": 2, "p": "1/3", "b": True}, "fractions become strings"


def test_listing_groups_scenarios_by_shared_properties(monkeypatch: pytest.MonkeyPatch) -> None:
    other_property = evolve(dining.no_fork_in_two_hands, description="Forks are not shared.")
    base = dining.scenario
    scenarios = (
        base,
        evolve(base, name="lunch"),
        evolve(base, name="breakfast", properties=(other_property,)),
    )
    monkeypatch.setattr(catalogue, "scenarios", lambda: scenarios)
    monkeypatch.setattr(catalogue, "lemmas", lambda: ())
    monkeypatch.setattr(catalogue, "tables", lambda: ())
    monkeypatch.setattr(catalogue, "examples", dict)
    assert_approved("list.txt", render_listing(verbose=True))
    assert_approved("list.brief.txt", render_listing())
    assert [(prop["name"], prop["scenarios"]) for prop in listing_json()["properties"]] == [
        ("no-fork-in-two-hands", ["dining", "lunch"]),
        ("no-fork-is-snatched", ["dining", "lunch"]),
        ("somebody-eats", ["dining", "lunch"]),
        ("everybody-eats", ["dining", "lunch"]),
        ("no-fork-in-two-hands", ["breakfast"]),
    ]


def test_property_status_in_json() -> None:
    """Each property is holds, violated or unchecked. Witnesses and deadlock are not listed."""
    shared, snatched = "no-fork-in-two-hands", "no-fork-is-snatched"
    assert make_report(Verdict.HOLDS).property_statuses() == {shared: "holds", snatched: "holds"}
    assert make_report(Verdict.HOLDS, selected=snatched).property_statuses() == {
        shared: "unchecked",
        snatched: "holds",
    }
    assert make_report(Verdict.INCOMPLETE).property_statuses() == {shared: "unchecked", snatched: "unchecked"}
    assert make_report(Verdict.VIOLATED, violated=(snatched,)).property_statuses() == {
        shared: "unchecked",
        snatched: "violated",
    }
    deadlock = make_report(Verdict.DEADLOCK, violated=("deadlock",))
    assert deadlock.property_statuses() == {shared: "unchecked", snatched: "unchecked"}


# Line wrapping


@pytest.mark.slow
def test_lines_fit_width_without_trailing_whitespace() -> None:
    replayed = zoo_replay("vote-twice")
    lines = [
        *render_trace(replayed.trace, replayed.scenario).splitlines(),
        *render_listing(verbose=True).splitlines(),
    ]
    assert max(map(len, lines)) in range(WIDTH - 10, WIDTH + 1)
    assert [line for line in lines if line != line.rstrip()] == []


@pytest.mark.slow
def test_brief_listing_is_truncated_to_terminal_width(monkeypatch: pytest.MonkeyPatch) -> None:
    piped = render_listing().splitlines()
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    monkeypatch.setattr(text_lines, "get_terminal_size", lambda: os.terminal_size((WIDTH, 24)))
    lines = render_listing().splitlines()
    assert len(lines) == len(piped)
    assert max(map(len, lines)) in range(WIDTH - 10, WIDTH + 1)
    assert [line for line in (*lines, *piped) if line != line.rstrip()] == []


def test_long_words_are_not_broken() -> None:
    """Long hyphenated names stay on one line so that they can be searched for."""
    word = "-".join(["leader"] * 20)
    assert paragraph(f"a {word} b", "  ") == ["  a", f"    {word}", "    b"]


def test_continuation_indent() -> None:
    """Continuation lines are indented two spaces more than the first line, unless overridden."""
    text = "word " * 30
    for rest, indent in ((None, "..  "), ("", ""), ("    ", "    ")):
        first, *others = paragraph(text, "..", rest)
        assert first.startswith("..word")
        assert all(other.startswith(f"{indent}word") for other in others)


@pytest.mark.parametrize(("terminal", "width"), [(60, 60), (200, WIDTH)])
def test_width_is_limited_by_terminal(monkeypatch: pytest.MonkeyPatch, terminal: int, width: int) -> None:
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    monkeypatch.setattr(text_lines, "get_terminal_size", lambda: os.terminal_size((terminal, 24)))
    report = make_report(Verdict.HOLDS, parameters=dict.fromkeys(map(str, range(99)), 0))
    assert max(map(len, render_report(report).splitlines())) in range(width - 10, width + 1)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("n1 was elected", "n1 was elected."),
        ("election-safety holds", "election-safety holds."),
        ("the bug: it", "The bug: it."),
        ("a deadlock, in it", "A deadlock, in it."),
    ],
)
def test_sentence_is_capitalized_unless_it_starts_with_an_identifier(text: str, expected: str) -> None:
    assert expected == sentence(text)
