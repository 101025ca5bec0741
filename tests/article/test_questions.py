"""`seatrial ask`: answers are derived from the model, change with its rules, and are translated."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from attrs import evolve
from console import assert_usage_error
from page_languages import FUNCTION_WORDS
from report_pages import assert_published, reports

from seatrial.article.claim import Search
from seatrial.article.evaluation import ClaimEvaluator
from seatrial.article.evidence import subjects
from seatrial.article.question import AnsweredQuestion, Question, answer
from seatrial.article.questions import QUESTIONS, find_question
from seatrial.article.render.answer import answer_page, command_of, sentences
from seatrial.article.render.formatter import Formatter
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.library import QUESTION_EVIDENCE
from seatrial.checker.trace.replay import replay
from seatrial.locale.zh_tw import CHINESE
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.registry.catalogue import find_protocol
from seatrial.support.text import say

pytestmark = pytest.mark.slow

BY_ID = {question.id: question for question in QUESTIONS}

english, chinese = Formatter(), Formatter("zh-TW")


@pytest.fixture(scope="module")
def answered(court: ClaimEvaluator) -> dict[str, AnsweredQuestion]:
    """Answer every question once."""
    return {question.id: answer(question, court) for question in QUESTIONS}


def test_correct_model_gives_expected_answers(answered: dict[str, AnsweredQuestion]) -> None:
    """The evidence supports every statement, and every trace replays."""
    for name, result in answered.items():
        assert [] == [statement.text for statement in (*result.short, *result.more) if not statement.holds], (
            name
        )
        assert all(
            replay(evidence.trace).finding == evidence.trace.finding
            for evidence in result.evidence_results
            if evidence.trace
        )


def test_every_search_has_its_command(answered: dict[str, AnsweredQuestion]) -> None:
    """Each search comes with a command that reproduces it, including its parameters."""
    commands = {command_of(result) for result in answered["two-datacentres"].evidence_results}
    assert "seatrial check raft-split --property entry-committed --split 2+3 --clients 2" in commands
    cases = [item.case for result in answered.values() for item in result.evidence_results if item.case]
    for case in cases:  # `play` must accept it
        assert case.scenario.complete(case.scenario.play_parameters).keys() == case.parameters.keys()
    assert all(
        command_of(item)
        for result in answered.values()
        for item in result.evidence_results
        if isinstance(item.evidence, Search)
    )


SITUATIONS = {
    "two-datacentres": subjects.PARTITION & subjects.WRITE,
    "three-datacentres": subjects.MEMBER_DOWN & subjects.WRITE,
    "timed-out-write": subjects.WRITE & subjects.TIMEOUT,
    "deposed-leader": subjects.PARTITION & subjects.ELECTION & subjects.READ,
    "two-failures": subjects.QUORUM_DOWN & subjects.WRITE,
    "three-to-five-members": subjects.LEARNER_ADDED & subjects.PROMOTION,
    "second-member": subjects.VOTER_ADDED & subjects.MEMBER_DOWN,
    "dead-member": subjects.MEMBER_DOWN & subjects.REMOVAL,
    "lost-quorum": subjects.QUORUM_DOWN,
    "wiped-disk": subjects.CRASH & subjects.RESTART,
    "returning-member": subjects.PARTITION & subjects.RECONNECTION,
    "restored-snapshot": subjects.WRITE & subjects.RESTORATION,
    "leaked-certificate": subjects.WRITE,
    "old-cache": subjects.CACHED_READ,
    "no-control-plane": subjects.CONTROL_PLANE_DOWN & subjects.CONTAINER_FAILURE,
    "stateful-pod": subjects.SILENT_NODE & subjects.POD_CREATION,
    "dead-apiserver": subjects.APISERVER_DOWN & subjects.TIMEOUT,
    "two-component-leaders": subjects.BINDING,
    "silent-nodes": subjects.SILENT_NODE,
    "dead-backend": subjects.POD_END,
    "too-many-pods": subjects.POD_CREATION,
    "first-endpoint": subjects.MEMBER_DOWN,
    "replace-control-planes": subjects.LEARNER_ADDED & subjects.PROMOTION,
}


@pytest.mark.parametrize("name", [name for name in BY_ID if name != "components"])
def test_the_trace_shows_the_situation_in_the_question(name, answered):
    result = answered[name]
    shown = next(item for item in result.evidence_results if item.trace and item.trace is result.trace)
    assert SITUATIONS[name].occurs(shown.case, shown.result)


def test_the_trace_for_silent_nodes_has_no_ready_node(answered):
    """The first trace in the evidence has Ready control-plane nodes, which the question excludes."""
    assert answered["silent-nodes"].trace.property == "no-execute-removed"


# Answers depend on the model


CHANGES: dict[str, tuple[int, str | dict[str, Any]]] = {
    "two-datacentres": (1, "commit-quorum-half"),
    "three-datacentres": (0, {"split": "2+3", "dead": "n1,n2"}),
    "timed-out-write": (1, "create-over"),
    "deposed-leader": (1, "read-without-quorum"),
    "two-failures": (1, {"members": 5}),
    "three-to-five-members": (2, {"dead": "none"}),
    "second-member": (0, {"starts": 1}),
    "dead-member": (0, {"dead": "n4"}),
    "lost-quorum": (3, {"dead": "n2"}),
    "wiped-disk": (0, {"crashes": 0}),
    "returning-member": (0, {"cuts": 0}),
    "restored-snapshot": (0, "restore-keeps-later-writes"),
    "leaked-certificate": (1, "no-authoriser"),
    "old-cache": (1, "last-write-wins"),
    "no-control-plane": (0, "leave-what-failed"),
    "stateful-pod": (1, {"returns": 1}),
    "dead-apiserver": (0, {"checks": 1}),
    "two-component-leaders": (0, "bind-without-precondition"),
    "silent-nodes": (0, "evict-when-all-are-silent"),
    "dead-backend": (1, "keep-old-backends"),
    "too-many-pods": (1, "delete-the-oldest"),
    "first-endpoint": (0, "first-endpoint-only"),
    "components": (1, "leave-what-failed"),
    "replace-control-planes": (1, {"dead": "n4"}),
}
"""Maps a question to the index of a statement in its answer, and a mutant or parameters that flip it."""


@pytest.mark.parametrize("question", QUESTIONS, ids=lambda evidence: evidence.id)
def test_mutant_or_parameters_change_the_answer(question: Question, court: ClaimEvaluator) -> None:
    index, change = CHANGES[question.id]
    statement = (*question.short, *question.more)[index]
    if isinstance(change, str):
        court = ClaimEvaluator(find_protocol(change))
    else:
        searches = (evidence for evidence in statement.evidence if isinstance(evidence, Search))
        statement = evolve(
            statement,
            evidence=tuple(
                evolve(evidence, parameters={**evidence.parameters, **change}) for evidence in searches
            ),
        )
    (result,) = answer(evolve(question, short=(statement,), more=()), court).short
    assert (result.holds, result.text) == (False, say(statement.no, *statement.arguments()))


class RunsNothing(Kubernetes):
    def should_run(self, pod, node):
        return False


def test_a_mutant_stops_the_pods_that_outlive_the_quorum() -> None:
    question = BY_ID["lost-quorum"]
    court = ClaimEvaluator(RunsNothing)
    (result,) = answer(evolve(question, short=(question.short[1],)), court).short
    assert (False, "Running pods do not always keep answering.") == (result.holds, result.text)


def test_numbers_are_computed(monkeypatch: pytest.MonkeyPatch, answered: dict[str, AnsweredQuestion]) -> None:
    """The required cluster size is derived from the model's quorum function."""
    statement = answered["two-failures"].short[0]
    assert statement.text.startswith("You need 3 apiservers and 5 etcd members, or 5 hosts")
    monkeypatch.setattr("seatrial.model.raft.quorum.majority", lambda _: 1)
    assert statement.text.startswith("You need 3 apiservers and 3 etcd members, or 3 hosts")


def test_incomplete_evidence_replaces_the_answer() -> None:
    result = answer(BY_ID["deposed-leader"], ClaimEvaluator(limits=Limits(states=5)))
    assert result.is_inconclusive
    assert sentences(result.short, english).startswith("Undecided, because the evidence is incomplete: ")


# Translations and generated documentation


def texts_of(question: Question) -> Iterator[str]:
    yield from filter(
        None, (question.question, question.documented, question.background, question.limitations)
    )
    yield from (text for line in (*question.short, *question.more) for text in (line.yes, line.no))


@pytest.mark.parametrize("question", QUESTIONS, ids=lambda question: question.id)
def test_chinese_is_complete(question: Question) -> None:
    """Every string is translated, for both outcomes of each statement."""
    assert [] == [text for text in texts_of(question) if text not in CHINESE]


def test_chinese_pages_have_no_english_prose(answered: dict[str, AnsweredQuestion]) -> None:
    page = "\n".join(answer_page(result, chinese) for result in answered.values())
    lines = [re.sub("`[^`]*`", "", line) for line in page.splitlines()]
    assert [] == [line for line in lines if FUNCTION_WORDS.search(line)]


def test_generated_pages_are_current(answered: dict[str, AnsweredQuestion]) -> None:
    answers, recorded = list(answered.values()), Path(__file__).with_name("questions_figures.json")
    assert_published(reports.question_pages(answers), answers, QUESTION_EVIDENCE, recorded)


def test_links_point_to_upstream_issues_and_docs() -> None:
    sources = [source for question in QUESTIONS for source in question.sources]
    issue = r"https://github\.com/(etcd-io/etcd|kubernetes/kubernetes)/issues/\d+"
    assert [] == [source for source in sources if not re.fullmatch(issue, source)]
    official = r"https://(etcd\.io/docs|kubernetes\.io/(docs|blog)|pkg\.go\.dev/k8s\.io)/.+"
    assert [] == [
        page for question in QUESTIONS for page in question.pages if not re.fullmatch(official, page)
    ]


# The command


def test_no_arguments_lists_questions(run) -> None:
    result = run("ask")
    assert (result.code, result.err) == (0, "")
    assert "deposed-leader: A leader was deposed" in result.out
    assert [question["id"] for question in run("ask", "--format", "json").json["questions"]] == list(BY_ID)


def test_answer_layout(run) -> None:
    """The answer comes first, then the evidence, the trace and the command to play it."""
    result = run("ask", "deposed", "read")
    output = " ".join(result.out.split())
    positions = [
        output.index(part)
        for part in (
            "Yes, if the read is serializable",
            "Possible: a was acknowledged by db2, and db1, which led before, does not show it",
            "seatrial check kubernetes-deposed-leader --property deposed-leader-answers",
            "1 user asks apiserver-cp1: create test object a",
            "seatrial play kubernetes-deposed-leader",
        )
    ]
    assert (result.code, positions) == (0, sorted(positions))
    assert run("ask", "deposed-leader", "--format", "mermaid").out.startswith("sequenceDiagram\n")


def test_question_lookup(run) -> None:
    """A question is found by id, number, or unambiguous keywords in either language."""
    assert find_question(["deposed-leader"]) is find_question(["DEPOSED"])
    assert find_question(["2"]) is QUESTIONS[1]
    assert (
        find_question(["wiped disk"]) is find_question(["the", "disk", "was", "wiped"]) is BY_ID["wiped-disk"]
    )
    assert find_question(["no leader"]) is find_question(["lost quorum"]) is BY_ID["lost-quorum"]
    assert find_question(["第四個成員"], "zh-TW") is BY_ID["two-failures"]
    assert_usage_error(run("ask", "deposed-leeder"), "did you mean deposed-leader")
    for keywords in ("banana", "what is the"):
        result = run("ask", keywords)
        assert_usage_error(result, f"no question matches '{keywords}': `seatrial ask` lists all")
        assert "did you mean" not in result.err
    assert_usage_error(run("ask", "0"), f"Choose a number from 1 to {len(QUESTIONS)}")
    assert_usage_error(run("ask", "write"), "questions match write. Choose one of ")
    assert_usage_error(run("ask", "--format", "dot"), "shows a single trace. Name a question")
    assert_usage_error(
        run("ask", "two-failures", "--mutant", "vote-twice"), "vote-twice does not affect the evidence"
    )


@pytest.mark.parametrize(
    ("query", "question", "claim"),
    [
        ("what happens if the only control plane dies?", "no-control-plane", "single-master-down"),
        ("only control plane", "no-control-plane", "single-master-down"),
        ("唯一的控制平面掛了會怎樣", "no-control-plane", "single-master-down"),
        ("Why are four members no better than three?", "two-failures", "even-stops-at-one-loss"),
        ("Stacked or external, two hosts dead?", "two-failures", "stacked-loses-both"),
        ("stacked", "two-failures", "stacked-three"),
        ("even", "two-failures", "even-stops-at-one-loss"),
        ("兩個可用區夠嗎", "three-datacentres", ""),
        ("寫入超時可以重送嗎", "timed-out-write", ""),
        ("硬碟壞了可以直接重啟嗎", "wiped-disk", ""),
        ("etcd要幾台", "two-failures", ""),
        ("服務連到死掉的Pod", "dead-backend", ""),
        ("偶數", "two-failures", "even-stops-at-one-loss"),
        ("how do I back up and restore etcd", "restored-snapshot", "backup-rebuilds"),
        ("節點故障後 Pod 為什麼沒有被取代", "stateful-pod", ""),
    ],
)
def test_the_nearest_questions_are_offered_but_not_answered(run, query, question, claim):
    result = run("ask", query)
    assert (result.code, result.out) == (2, "")
    assert f"\n  seatrial claims {claim}" in result.err
    assert re.findall(r"(?m)^  seatrial ask ([\w-]+)", result.err)[0] == question
    formatter = english if query.isascii() else chinese
    assert formatter(BY_ID[question].question) in result.err


def test_a_question_selected_by_keywords_is_named(run):
    """A diagram does not quote the question, so the reader could take it for the answer to another."""
    result = run("ask", "deposed", "read", "--format", "mermaid")
    assert (0, True) == (result.code, BY_ID["deposed-leader"].question in result.err)
    assert "" == run("ask", "deposed-leader", "--format", "mermaid").err


def test_chinese_keywords_need_no_language_option():
    assert find_question(["第四個成員"]) is BY_ID["two-failures"]


def test_a_page_begins_with_the_question(run) -> None:
    """The question and answer precede the trace, in both languages."""
    page = run("ask", "deposed-leader", "--format", "html").out
    question = BY_ID["deposed-leader"]
    texts = [
        text for source in (question.question, question.short[0].yes) for text in (source, CHINESE[source])
    ]
    positions = [page.index(text, page.index("<h1>")) for text in texts]
    assert positions == sorted(positions)
    assert positions[-1] < page.index("<main>")


def test_answer_without_trace_rejects_html_but_allows_markdown(
    run, answered: dict[str, AnsweredQuestion], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    whole = answered["two-failures"]
    without_trace = evolve(whole, short=whole.short[:1])
    monkeypatch.setattr("seatrial.cli.article.ask.answer", lambda *_: without_trace)
    file = tmp_path / "answer"
    result = run("ask", "two-failures", "--format", "html", "-o", str(file))
    assert_usage_error(result, "has no trace to show as html. Use --format text, json or markdown")
    assert not file.exists()
    assert run("ask", "two-failures", "--format", "markdown", "-o", str(file)).code == 0
    assert "| 2 | 5 | 3 + 5 |" in file.read_text(encoding="utf-8")


def test_evidence_from_a_mutant_is_marked_conditional(answered: dict[str, AnsweredQuestion]) -> None:
    """A mutant's behaviour must not be presented as that of every cluster."""
    page = answer_page(answered["stateful-pod"], english)
    rule = "Pods on an unreachable node are force-deleted, although they may still be running."
    assert f"- Assumption: {rule} Possible: db-0 runs on w1 and on w2 at once" in page


def test_markdown_puts_each_command_on_its_own_line(answered: dict[str, AnsweredQuestion]) -> None:
    page = answer_page(answered["deposed-leader"], english)
    assert re.search(r"8 steps\*\)\\\n  `seatrial check kubernetes-deposed-leader ", page)
