"""The text report gives the answer, its limits and the next step, in English and in Chinese."""

import ast
import pickle
import re
import sys

import pytest
from audit_helpers import DATA, audit, two_nodes
from audit_objects import HOST, budget, node, workload
from console import ROOT, assert_usage_error, run_in_process

from seatrial import audit_cluster
from seatrial.audit.cause import Cause
from seatrial.audit.text import render_text
from seatrial.cli.audit import SAMPLE
from seatrial.registry.catalogue import phrases

pytestmark = pytest.mark.slow

COMMANDS = re.compile(r"(kubectl|etcdctl|seatrial)( [a-z,]+)+")
ENGLISH = re.compile(r"\b(the|an?|is|are|of|and|or|not|no|its?|to|in|with|pods?|nodes?)\b(?![-=./])")


def text_of(report):
    return " ".join(render_text(report.findings).split())


@pytest.mark.parametrize(
    ("options", "opening"),
    [
        (
            {},
            (
                "VIOLATED. Nothing stays down, but 7 of the 21 failures tried can leave workloads with fewer "
                "pods. Having fewer pods fails the audit. With --fail-on down, only an outage fails it."
            ),
        ),
        (
            {"lose": "north-1", "fail_on": "down"},
            (
                "HOLDS. Nothing stays down, but the failure tried (lose north-1) can leave workloads "
                "with fewer pods. The audit passes, because"
            ),
        ),
        ({"drain": "north-1"}, "HOLDS. The cluster survives the failure tried (drain north-1)."),
        (
            {"drain": "north-1,north-2"},
            "VIOLATED. A drain can get stuck in the failure tried (drain north-1,north-2).",
        ),
        (
            {"lose": "cp1,cp2"},
            "VIOLATED. The cluster does not survive the failure tried (lose cp1,cp2). The control plane",
        ),
    ],
)
def test_the_report_starts_with_the_answer(options, opening):
    text = text_of(audit_cluster(SAMPLE, **options))
    assert text.startswith(opening)
    assert text.index(" Not checked: - ") < text.index(" Next: - ")


@pytest.mark.quick
def test_unknown_answer_is_not_a_pass(tmp_path):
    text = text_of(audit(tmp_path, two_nodes(schedulerName="x"), drain="a"))
    assert text.startswith("UNDETERMINED. The audit cannot tell whether")
    assert "This is not a pass." in text


def test_outage_is_not_denied_while_a_workload_is_unknown(tmp_path):
    short = workload("pair", "ab", nodeSelector={"none": "such"})
    text = text_of(audit(tmp_path, [*two_nodes(schedulerName="x"), *short], lose="a"))
    assert "An outage could not be ruled out." in text
    assert "Nothing stays down" not in text


def test_ignored_workloads_are_not_said_to_stay_up():
    text = text_of(audit_cluster(SAMPLE, lose="north-1", ignore="default/db"))
    assert "These results leave out default/db (--ignore), which may go down." in text
    assert "Nothing stays down" not in text


def test_the_remedy_for_losing_two_voters_is_to_have_five():
    assert "to survive the loss of 2 voters, run 5" in text_of(audit_cluster(SAMPLE, lose="cp1,cp2"))


def test_a_terminal_a_file_and_print_have_the_same_report(capsys, monkeypatch, tmp_path):
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    file = tmp_path / "report.txt"
    shown = run_in_process(capsys, "audit", "--sample", "-o", file).out
    assert shown.startswith("VIOLATED. ")
    assert shown.startswith(file.read_text("utf-8"))
    assert f"{audit_cluster(SAMPLE)}\n" == file.read_text("utf-8")


@pytest.mark.parametrize(
    ("dump", "options"),
    [
        (SAMPLE, {}),
        (SAMPLE, {"rolling": True, "batch": 2, "surge": True}),
        (SAMPLE, {"lose": "cp1,cp2", "drain": "north-1"}),
        *(
            (DATA / "cases" / f"{name}.json", {})
            for name in (
                *("cnpg-three", "karpenter", "kube-system-only", "microk8s", "own-webhook"),
                *("preempts-placeholder", "quota", "rwo-attached", "stuck-terminating"),
            )
        ),
    ],
)
def test_chinese_report_has_no_english(dump, options):
    findings = audit_cluster(dump, **options).findings
    for is_full in (False, True):
        text = render_text(findings, is_complete=is_full, language="zh-TW")
        prose = re.sub(r"\S*(--|/)[\w/.-]+", "", COMMANDS.sub("", text))
        assert [] == [line for line in prose.splitlines() if ENGLISH.search(line)]


def test_every_literal_cause_is_translated():
    """The catalogue's tool sees only the arguments of `say`, so it would not report these."""
    literals = {
        argument.value
        for path in (ROOT / "seatrial" / "audit").rglob("*.py")
        for call in ast.walk(ast.parse(path.read_text("utf-8")))
        if isinstance(call, ast.Call) and ast.unparse(call.func) in {"Cause", "Doubt"}
        for argument in call.args
        if isinstance(argument, ast.Constant) and argument.value
    }
    assert set() == literals - phrases("zh-TW").keys()


def test_names_are_not_translated(tmp_path):
    assert {"any", "none"} <= phrases("zh-TW").keys()
    pinned = workload("web", ["any"], nodeSelector={HOST: "any"})
    objects = [
        node("any", "down"),
        node("none", "never"),
        *pinned,
        budget("web", {"app": "web"}, minAvailable=1),
    ]
    findings = audit(tmp_path, objects).findings
    text = render_text(findings, is_complete=True, language="zh-TW")
    for fragment in ("失去 any", "排空 none", "失去 zone=down", "default/web 無法離開 any"):
        assert fragment in text
    rolling = audit(tmp_path, objects, drain="any", rolling=True).findings
    assert re.search(r"未排空.none", render_text(rolling, language="zh-TW"))


def test_causes_compare_hash_and_pickle_as_plain_text():
    (cause,) = audit_cluster(SAMPLE, drain="north-1,north-2").cases[0].causes
    plain = Cause(*("".join(text) for text in (cause.reason, cause.remedy, cause.summary, cause.subject)))
    assert {plain} == {cause, pickle.loads(pickle.dumps(cause))}  # noqa: S301


@pytest.mark.parametrize("options", [("--format", "json"), ("--format", "html"), ("-o", "report.html")])
def test_language_is_refused_where_it_has_no_effect(capsys, monkeypatch, tmp_path, options):
    monkeypatch.chdir(tmp_path)
    result = run_in_process(capsys, "audit", "--sample", "--lang", "zh-TW", *options)
    assert_usage_error(result, "report is in English only")


def test_language_applies_to_the_screen_but_not_to_saved_json(capsys, tmp_path):
    command = ("audit", "--sample", "--lose", "north-1", "-o")
    english, chinese = tmp_path / "en.json", tmp_path / "zh.json"
    run_in_process(capsys, *command, english)
    assert "報告已存到" in run_in_process(capsys, *command, chinese, "--lang", "zh-TW").out
    assert english.read_bytes() == chinese.read_bytes()


def test_a_node_that_was_already_cordoned_should_be_uncordoned(tmp_path):
    objects = [node("a"), node("b", unschedulable=True), *workload("web", ["a"])]
    report = audit(tmp_path, objects, lose="a")
    answer = report.cases[0].workloads["default/web"]
    assert "uncordon a node, or add one" == answer.remedy
    assert "no node fits: 1 down, 1 already cordoned" == answer.reason
    assert "ST-GAACHOHGOX" == report.trace.id


def test_old_and_new_cordons_share_one_count(tmp_path):
    """A stored trace replays only if the numbers in its message stay the same."""
    objects = [node("a"), node("b", unschedulable=True), *workload("web", ["a"])]
    answer = audit(tmp_path, objects, drain="a").cases[0].workloads["default/web"]
    assert "no node fits: 2 cordoned" == answer.reason
    assert "add a node that it can use before the drain" == answer.remedy
