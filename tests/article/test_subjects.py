"""Evidence must contain the events that its sentence is about; other facts are labelled as quoted."""

import re

import pytest
from attrs import evolve
from console import run_in_process

from seatrial.article.claim import Search, always, never, some_run
from seatrial.article.claims import CLAIMS, find_claim
from seatrial.article.evaluation import ClaimVerdict, exit_code, missing_subject
from seatrial.article.evidence import subjects
from seatrial.article.evidence.growth import GROWTH, quorum_is_up, write_after_change
from seatrial.article.question import answer
from seatrial.article.questions import QUESTIONS, find_question
from seatrial.article.render.answer import answer_page, caption, question_json
from seatrial.article.render.formatter import Formatter
from seatrial.article.render.page import claim_page
from seatrial.article.render.report import claim_json, correction_json
from seatrial.properties.kubernetes import traffic
from seatrial.properties.raft.reachability import entry_committed
from seatrial.properties.raft.safety import election_safety
from seatrial.registry.catalogue import find_scenario
from seatrial.scenarios.kubernetes.scenarios import PROXY
from seatrial.scenarios.raft.liveness_scenarios import PROGRESS
from seatrial.scenarios.raft.scenarios import CHANGE, RAFT

pytestmark = pytest.mark.slow

LINES = [line for question in QUESTIONS for line in (*question.short, *question.more)]
LABELS = {"en": "Quoted, not computed", "zh-TW": "引述，未經計算"}

english = Formatter()


@pytest.mark.parametrize(
    ("name", "index", "evidence", "missing"),
    [
        (
            "three-to-five-members",
            0,
            some_run(CHANGE, entry_committed, servers=4, members=3, changes=0, learners=0, down=2),
            "the addition of a learner",
        ),
        ("second-member", 3, never(PROGRESS, entry_committed, servers=2, down=1), "the removal of a member"),
        ("no-control-plane", 2, some_run(PROXY, traffic.dead_backend_kept), "the loss of every apiserver"),
    ],
)
def test_unrelated_evidence_leaves_a_sentence_undecided(name, index, evidence, missing, court):
    """Each search comes out as expected, but lacks the events of the sentence."""
    question = find_question([name])
    line = evolve((*question.short, *question.more)[index], evidence=(evidence,))
    result = answer(evolve(question, short=(line,), more=()), court)
    assert [item.supports_claim for item in result.evidence_results] == [True]
    report = question_json(result, english)
    assert report["verdict"] == "unsettled"
    assert report["answer"].startswith("Undecided, because the evidence is incomplete: no search contains ")
    assert missing in report["answer"]
    assert not re.search(
        "contains|addition|removal|loss", question_json(result, Formatter("zh-TW"))["answer"]
    )


def test_unrelated_evidence_leaves_a_claim_unsettled(court):
    """No acknowledged write is lost if no member fails, which says nothing about failures."""
    claim = find_claim("etcd-copies")
    search = claim.as_said[0]
    as_said = (evolve(search, parameters={**search.parameters, "deaths": 0}),)
    result = court.evaluate(evolve(claim, as_said=as_said, as_corrected=(search,)))
    assert all(item.supports_claim for item in result.evidence_results)
    assert (result.verdict, exit_code([result])) == (ClaimVerdict.UNSETTLED, 20)
    assert "no search contains a write request + a crash" in english.reason(result)
    assert correction_json(result)["correct_holds"] is None


@pytest.mark.parametrize(
    ("evidence", "subject", "is_present"),
    [
        (always(RAFT, election_safety, terms=1, requests=0, crashes=1), subjects.LEADER_CRASH, True),
        (always(RAFT, election_safety, terms=1, requests=0), subjects.CRASH, False),
        (always(RAFT, election_safety, terms=1, requests=0, down=1), subjects.MEMBER_DOWN, True),
        (always(RAFT, election_safety, terms=1, requests=0, down=1), subjects.QUORUM_DOWN, False),
        # The scenario allows a crash, but the shortest trace has none.
        (some_run(RAFT, entry_committed, terms=1, requests=1, crashes=1), subjects.CRASH, False),
        # The kind of action occurs, but never as the event.
        (always(GROWTH, quorum_is_up, servers=4, changes=1, fails="n2"), subjects.LEADER_CRASH, False),
        (always(GROWTH, quorum_is_up, servers=4, learners=0), subjects.PROMOTION, False),
        (some_run(GROWTH, write_after_change, servers=4), subjects.PROMOTION, True),
        (some_run(GROWTH, write_after_change, servers=4), subjects.VOTER_ADDED, False),
        (some_run(GROWTH, write_after_change, servers=4), subjects.REMOVAL, False),
    ],
)
def test_events_are_found_in_traces_searches_and_initial_states(evidence, subject, is_present, court):
    assert (missing_subject([subject], [court.run_evidence(evidence)]) is None) is is_present


def test_joint_events_must_be_in_one_search(court):
    results = [
        court.run_evidence(always(RAFT, election_safety, terms=1, requests=0, down=1)),
        court.run_evidence(some_run(RAFT, entry_committed, terms=1, requests=1)),
    ]
    assert missing_subject([subjects.MEMBER_DOWN, subjects.WRITE], results) is None
    assert missing_subject([subjects.MEMBER_DOWN & subjects.WRITE], results) is not None


def test_every_sentence_with_a_search_declares_its_subjects():
    lines = [line for line in LINES if any(isinstance(item, Search) for item in line.evidence)]
    assert [line.yes for line in lines if not line.about] == []
    searched = [claim for claim in CLAIMS if any(isinstance(item, Search) for item in claim.evidence)]
    assert [claim.id for claim in searched if not claim.about + claim.also_about] == []


DOWN = ("MEMBER_DOWN", "QUORUM_DOWN", "APISERVER_DOWN", "CONTROL_PLANE_DOWN", "NODE_DOWN", "SILENT_NODE")
MENTIONS = {
    r"\blearner": ("LEARNER_ADDED",),
    r"\bpromote": ("PROMOTION",),
    r"\bremoval|\bRemove\b": ("REMOVAL",),
    r"\brestor(e|ing)": ("RESTORATION",),
    r"\breconnects|\breturns\b": ("RECONNECTION", "RESTART"),
    r"\bis cut|\bare cut|\bisolated|\bpartitioned follower": ("PARTITION",),
    r"\bfails\b|\bis down|\bcrash|\bdead\b": (*DOWN, "CRASH", "LEADER_CRASH"),
    r"\bsilent": ("SILENT_NODE",),
}
"""Words in a sentence, and the subjects of which it must then declare one."""


def computed_texts():
    """Yield each text that is presented as computed, with its subjects."""
    yield from ((line.yes, line.about) for line in LINES)
    for claim in CLAIMS:
        yield claim.statement, claim.about or claim.also_about
        yield f"{claim.reason} {claim.correction}", claim.about + claim.also_about


def test_subjects_cover_the_events_that_a_sentence_names():
    uncovered = []
    for text, about in computed_texts():
        declared = {event for subject in about for event in subject.events}
        for pattern, names in MENTIONS.items():
            expected = {event for name in names for event in getattr(subjects, name).events}
            if about and re.search(pattern, text) and not declared & expected:
                uncovered.append((pattern, text))
    assert uncovered == []


def test_computed_sentences_state_nothing_about_releases_or_documentation():
    pattern = r"(etcd|Kubernetes|apiserver) \d+\.\d+|documentation|\bdefault\b"
    assert [text for text, _ in computed_texts() if re.search(pattern, text)] == []


@pytest.mark.parametrize("language", LABELS)
def test_quoted_facts_are_labelled_in_every_output(language, court):
    formatter, label = Formatter(language), LABELS[language]

    def is_labelled(output, facts):
        return re.search(f"{label}\\W+{re.escape(formatter(facts)[:10])}", output) is not None

    result = answer(find_question(["leaked-certificate"]), court)
    question, report, page = result.question, question_json(result, formatter), answer_page(result, formatter)
    for output in (page, report["answer"], repr(caption(result).answer)):
        assert is_labelled(output, question.documented)
    assert is_labelled(page, question.background)
    assert is_labelled(report["more"], question.background)

    verdict = court.evaluate(find_claim("node-parts"))
    assert is_labelled(claim_page(verdict, formatter), verdict.claim.quoted)
    assert is_labelled(claim_json(verdict, formatter)["correct"], verdict.claim.quoted)


def test_every_scenario_in_an_answer_can_be_named_in_a_command():
    searches = [item for question in QUESTIONS for item in question.evidence if isinstance(item, Search)]
    assert [
        item.scenario.name for item in searches if find_scenario(item.scenario.name) is not item.scenario
    ] == []


def test_growth_adds_and_promotes_each_learner_in_turn(court):
    result = court.run_evidence(find_question(["three-to-five-members"]).short[0].evidence[0])
    changes = [str(action).partition("change to ")[2] for action in result.result.violation.actions]
    assert list(filter(None, changes)) == [
        "voters {n1, n2, n3}, learners {n4}",
        "voters {n1, n2, n3, n4}",
        "voters {n1, n2, n3, n4}, learners {n5}",
        "voters {n1, n2, n3, n4, n5}",
    ]


@pytest.mark.parametrize(
    ("options", "code"),
    [
        ("--learners 0 --dead n4 --fails n3 --property quorum-is-up", 12),
        ("--changes 3", 2),
        ("--members 4", 2),
    ],
)
def test_growth_on_the_command_line(options, code, capsys):
    assert run_in_process(capsys, "check", "article-growth", "--servers", "4", *options.split()).code == code
