"""The command and the function: exit codes, reports, traces, and what must not appear in them."""

import json
import re
from contextlib import suppress
from functools import reduce
from itertools import cycle
from operator import getitem

import pytest
from audit_helpers import HARBOR, audit, two_nodes
from audit_mutation import paths, replaced
from audit_objects import HOST, REQUIRED, budget, container, node, term, workload, write_dump
from console import ROOT, assert_usage_error, run_in_process, start_subprocess, wait_for_exit
from trace_files import edited_trace

from seatrial import CheckFailed, NotPossible, WrongUsage, audit_cluster, replay
from seatrial.manifests.objects import DUMP_COMMAND

pytestmark = pytest.mark.slow

TRACE_FORMATS = ("text", "json", "markdown", "mermaid", "itf", "shiviz", "dot", "pytest", "html")
MARKER = "hunter2"


def order_matters(name="big", host="a", **spec):
    """Return a cluster in which the drain of `host` strands the big pod if the small one takes its place."""
    return [
        node(host, "x", cpu=5),
        node("b", "y", cpu=3),
        node("c", "y", cpu=2),
        *workload(name, [host], containers=[container(3, **spec)]),
        *workload("small", [host], containers=[container(2, **spec)]),
    ]


@pytest.fixture
def saved(capsys, tmp_path):
    """Return the path of a report with a bad order, whose dump no longer exists."""
    dump, report = write_dump(tmp_path, order_matters()), tmp_path / "report.json"
    result = run_in_process(capsys, "audit", dump, "--drain", "a", "-o", report)
    assert (12, True) == (result.code, "seatrial replay" in result.out)
    dump.unlink()
    return report


def every_output(capsys, directory, objects, host="a"):
    """Return the report and its trace in every format, by command and format."""
    report, outputs = directory / "report.json", {}
    arguments = ("audit", write_dump(directory, objects), "--drain", host, "--all")
    run_in_process(capsys, *arguments, "-o", report)
    commands = {
        **{
            ("audit", form): (*arguments, "--traces", directory / "traces")
            for form in ("text", "json", "html")
        },
        **{("show", form): ("show", report) for form in TRACE_FORMATS},
        **{(name, "text"): (name, report) for name in ("replay", "cite")},
    }
    for (name, form), command in commands.items():
        result = run_in_process(capsys, *command, "--format", form)
        assert result.code in {0, 12}, result.err
        outputs[name, form] = result.out
        outputs[f"errors of {name} as {form}", "text"] = result.err
    return outputs | {
        ("file", path.name): path.read_text("utf-8") for path in (directory / "traces").iterdir()
    }


@pytest.mark.parametrize(
    ("objects", "verdict", "code"),
    [
        (two_nodes(), "holds", 0),
        (order_matters(), "violated", 12),
        (two_nodes(schedulerName="x"), "undetermined", 20),
    ],
)
def test_exit_code_and_truth_value(capsys, tmp_path, objects, verdict, code):
    result = run_in_process(
        capsys,
        "audit",
        write_dump(tmp_path, objects),
        "--drain",
        "a",
        "--format",
        "json",
        "--accept",
        "dump:partial",
    )
    assert (code, verdict, "") == (result.code, result.json["verdict"], result.err)
    report = audit(tmp_path, objects, drain="a")
    assert (verdict, code == 0) == (report.verdict, bool(report))
    if code == 0:
        report.assert_survives()
    else:
        with pytest.raises(CheckFailed, match=re.escape(str(report))):
            report.assert_survives()


def test_default_cases_are_sorted_worst_first(tmp_path):
    cases = audit(tmp_path, order_matters()).cases
    names = {f"{verb} {name}" for verb in ("lose", "drain") for name in "abc"} | {
        "lose zone=x",
        "lose zone=y",
    }
    assert names == {case.name for case in cases}
    assert ["violated"] * 3 + ["holds"] * 5 == [case.verdict.value for case in cases]


@pytest.mark.parametrize(
    ("arguments", "fragment"),
    [
        (("--lose", "d"), "node"),
        (("--lose", "zone=q"), "zone"),
        (("--lose", "x"), "write zone=x"),
        (("--drain", "a,,b"), "empty name"),
        (("--drain", ""), "empty name"),
        (("--max-states", "0"), "--max-states"),
        (("-", "--etcd-members", "-"), "only once"),
    ],
)
def test_wrong_usage(capsys, tmp_path, arguments, fragment):
    assert_usage_error(
        run_in_process(capsys, "audit", write_dump(tmp_path, order_matters()), *arguments), fragment
    )


def test_output_never_overwrites_the_dump(capsys, tmp_path):
    dump = write_dump(tmp_path, two_nodes())
    before = dump.read_bytes()
    assert_usage_error(run_in_process(capsys, "audit", dump, "-o", dump), "would be overwritten")
    assert before == dump.read_bytes()


def test_saved_report_replays_without_the_dump(capsys, saved):
    result = run_in_process(capsys, "replay", saved)
    assert 12 == result.code
    assert "default/big has 0 of 1 pods ready" in result.out


@pytest.mark.parametrize("form", TRACE_FORMATS)
def test_show(capsys, saved, form):
    result = run_in_process(capsys, "show", saved, "--format", form)
    assert (0, "") == (result.code, result.err)
    assert "default/small-0" in result.out


def test_generated_regression_test_checks_the_finding(capsys, saved):
    namespace = {}
    exec(run_in_process(capsys, "show", saved, "--format", "pytest").out, namespace)  # noqa: S102
    (test,) = (value for name, value in namespace.items() if name.startswith("test_"))
    test()
    namespace["STILL_THERE"] = False
    with pytest.raises(AssertionError):
        test()


def test_cite(capsys, saved):
    result = run_in_process(capsys, "cite", saved)
    assert 0 == result.code
    assert json.loads(saved.read_text("utf-8"))["trace"]["id"] in result.out


def test_every_saved_trace_replays(capsys, tmp_path):
    run_in_process(capsys, "audit", HARBOR, "--drain", "north-1,north-2", "--traces", tmp_path)
    assert [12] * 5 == [run_in_process(capsys, "replay", path).code for path in tmp_path.iterdir()]


NOT_AN_AUDIT = "its steps are not those of an audit"
BEGIN = ("actions", 0, "parts", 0, 1)


@pytest.mark.parametrize(
    ("path", "value", "message"),
    [
        (("actions",), [], NOT_AN_AUDIT),
        (("actions", 0, "parts"), [], NOT_AN_AUDIT),
        ((*BEGIN, "problem", "nodes", "names"), [], NOT_AN_AUDIT),
        ((*BEGIN, "problem", "replicas", 0, "spec"), 99, NOT_AN_AUDIT),
        ((*BEGIN, "problem", "specs", 0, "candidates"), -7, NOT_AN_AUDIT),
        ((*BEGIN, "workload"), "unknown", NOT_AN_AUDIT),
        ((*BEGIN, "cordoned"), 99, NOT_AN_AUDIT),
        (("actions", -1, "parts", 0, 1), ["bind", 99, 0], NOT_AN_AUDIT),
        (("finding",), "all is well", "all is well"),
    ],
)
def test_damaged_trace(capsys, saved, path, value, message):
    trace = json.loads(saved.read_text("utf-8"))["trace"]
    saved.write_text(json.dumps(edited_trace(replaced(trace, path, value))), "utf-8")
    result = run_in_process(capsys, "replay", saved)
    assert_usage_error(result)
    assert message in result.err


def constrained():
    """Return a cluster whose blocked drain involves a budget, anti-affinity and a spread constraint."""
    spec = {
        "affinity": {"podAntiAffinity": {REQUIRED: [term(HOST, app="web")]}},
        "topologySpreadConstraints": [term(HOST, app="web") | {"maxSkew": 2}],
    }
    web = workload("web", ["a", "a"], kind="StatefulSet", **spec)
    return [node("a"), node("b", cpu=0), *web, budget("web", {"app": "web"}, maxUnavailable=1)]


NAMES = {"key", "name", "names", "resources"}
QUANTITIES = {"desired", "domains", "fixed", "free", "max_excess", "needed", "too_few_from"}


def describes_another_cluster(path, old, new):
    """Return whether an edit only renames something or changes an amount."""
    field = next(key for key in reversed(path) if isinstance(key, str))
    is_amount = field in QUANTITIES or (field == "requests" and path[-1] == 1)
    return type(old) is type(new) and not isinstance(old, list) and (field in NAMES or is_amount)


@pytest.mark.parametrize("value", [99, -7, "x", [[9]], 2**70], ids=str)
def test_no_damaged_field_of_a_trace_goes_unnoticed(tmp_path, value):
    """The id is recomputed, or its check would reject every edit before the audit reads it."""
    trace = json.loads(json.dumps(audit(tmp_path, constrained(), drain="a").trace.as_json()))
    reasons = f"{NOT_AN_AUDIT}|expected an object|unknown kind|there is no (such action|process)"
    for path in paths(trace["actions"], ("actions",)):
        damaged = edited_trace(replaced(trace, path, value))
        if describes_another_cluster(path, reduce(getitem, path, trace), value):
            with suppress(NotPossible):  # the steps need not be possible there
                replay(damaged)
        else:
            with pytest.raises(WrongUsage, match=reasons):
                replay(damaged)


def test_no_damaged_field_of_a_dump_crashes_or_is_quoted(tmp_path):
    objects, errors = constrained(), []
    for path, value in zip(paths(objects), cycle([[MARKER], None, {"x": [MARKER]}, -1, ""]), strict=False):
        try:
            audit(tmp_path, replaced(objects, path, value), drain="a")
        except WrongUsage as error:
            errors.append(str(error))
    assert len(errors) > 20
    assert [] == [error for error in errors if MARKER in error or "\n" in error]


def test_secrets_are_in_no_output(capsys, tmp_path):
    objects = order_matters(env=[{"name": "KEY", "value": MARKER}], args=[MARKER], command=[MARKER])
    for item in objects:
        item["metadata"]["annotations"] = {"kubectl.kubernetes.io/last-applied-configuration": MARKER}
    objects.append({"kind": "Secret", "metadata": {"name": "key"}, "stringData": {"key": MARKER}})
    assert [] == [key for key, text in every_output(capsys, tmp_path, objects).items() if MARKER in text]
    assert MARKER not in repr(audit(tmp_path, objects).cases)


@pytest.mark.parametrize(
    "text", ['{"env": "%s" x}', "env: %s: x", "env: *%s", "env: !%s! x", 'env: "%s\\q"', "%s"]
)
def test_secrets_are_in_no_syntax_error(capsys, tmp_path, text):
    (tmp_path / "bad").write_text(text % MARKER, encoding="utf-8")
    for arguments in ((tmp_path / "bad",), (HARBOR, "--etcd-members", tmp_path / "bad")):
        result = run_in_process(capsys, "audit", *arguments)
        assert_usage_error(result)
        assert MARKER not in result.err


def test_names_stay_text_in_html(capsys, tmp_path):
    markup = '"></script><img src=x>'
    outputs = every_output(capsys, tmp_path, order_matters(f"big{markup}", f"a{markup}"), f"a{markup}")
    for command in ("audit", "show"):
        assert "<img src=x" not in outputs[command, "html"]
        assert "img src=x" in outputs[command, "html"]


def test_names_stay_text_in_the_terminal(capsys, tmp_path):
    controls = "\x1b]0;title\x07\x9b2J\rz"
    outputs = every_output(capsys, tmp_path, order_matters(f"big{controls}", f"a{controls}"), f"a{controls}")
    assert [] == [
        key for key, text in outputs.items() if key[1] == "text" and re.search("[\x1b\x07\x9b\r]", text)
    ]


def test_report_does_not_depend_on_the_hash_seed():
    arguments = ("audit", HARBOR, "--lose", "east-1", "--drain", "north-1,north-2", "--format", "json")
    first, second = (wait_for_exit(start_subprocess(*arguments, PYTHONHASHSEED=seed)) for seed in "12")
    assert first == second
    assert audit_cluster(HARBOR, lose="east-1", drain="north-1,north-2").trace.id == first.json["trace"]["id"]


def test_help_and_guide_give_the_dump_command(capsys):
    assert "api-resources --api-group=admissionregistration.k8s.io" in DUMP_COMMAND
    guide = (ROOT / "docs/guides/audit.md").read_text(encoding="utf-8")
    kinds = re.findall(r"kinds=(?:\$kinds)?(.*)", run_in_process(capsys, "audit", "--help").out)
    assert f"kubectl get {''.join(kinds)} -A -o json" == DUMP_COMMAND
    assert DUMP_COMMAND in guide.replace("\\\n", "")  # as a shell joins the lines


def test_page_states_assumptions_below_its_heading(tmp_path, capsys):
    page = run_in_process(
        capsys, "audit", write_dump(tmp_path, two_nodes()), "--format", "html", "--accept", "dump:partial"
    ).out
    assert "<h1>HOLDS: 4 failures tried: 4 survived, with assumptions</h1>" in page
    assert "<li>the control plane (not found) keeps working</li>" in page


def tightly_packed(directory, nodes, **options):
    """Return the answer for pods that always fit, which only a complete search shows."""
    objects = [node("a", cpu=999), *(node(f"n{number}", cpu=5) for number in range(nodes))]
    objects += workload("small", "a" * nodes, containers=[container(2)])
    objects += workload("large", "a" * nodes, containers=[container(3)])
    return audit(directory, objects, lose="a", **options).cases[0].workloads["default/small"]


def test_more_states_are_suggested_where_they_decide(tmp_path):
    assert "raise --max-states" == tightly_packed(tmp_path, 3, max_states=1).remedy
    assert "always" == tightly_packed(tmp_path, 3).recovery


def test_more_states_are_not_suggested_for_a_search_beyond_reach(tmp_path):
    answer = tightly_packed(tmp_path, 24, max_states=1)
    assert "too many orders" in answer.reason
    assert "--max-states" not in answer.remedy
