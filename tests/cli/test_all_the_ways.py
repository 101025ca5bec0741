"""A terminal, a pipe, JSON, Python and pytest give the same answer, and readers can reproduce its trace."""

import re
import shlex
import shutil
import subprocess
import sys

import pytest
from proof_notes import omit_proof_notes

from seatrial import CheckFailed, check

pytestmark = pytest.mark.slow

MODEL = """
from seatrial import Process, System, may, require, scenario

class Counter(Process):
    value = 0

    def __init__(self, limit):
        self.limit = limit

    @may
    def add(self):
        require(self.value < self.limit)
        self.value += 1

@scenario
def counting(limit=2):
    return System(counter=Counter(limit=limit))

@counting.always
def small(counter):
    return counter.value < 3
"""

TEST = """
import pytest
from seatrial import check

@pytest.mark.parametrize("limit", [2, 3])
def test_it(limit):
    print(check("all_ways.py", limit=limit))
"""


TINY = "--control-planes 1 --worker-nodes 1 --replicas 1 --cuts 0"
SMALL = {"events": 1, "cuts": 0, "worker-nodes": 0, "replicas": 1}

QUESTIONS = [
    ("raft-election", {}, "holds"),
    ("raft", {"mutant": "vote-twice"}, "violated"),
    ("kubernetes-topology", {}, "holds"),
    ("kubernetes-stacked", SMALL, "holds"),
    ("kubernetes-stacked", {**SMALL, "control-planes": 1}, "violated"),
    ("all_ways.py", {}, "holds"),
    ("all_ways.py", {"limit": 3}, "violated"),
]
"""One for each kind of report: safety, liveness, sequences of events, and a user's model."""


def unwrapped(text):
    return " ".join(re.sub(r"(?m)^E ", "", text).split())


def python(*arguments, cwd=None):
    command = [sys.executable, "-m", *arguments]
    return subprocess.run(command, cwd=cwd, capture_output=True, text=True, check=False).stdout


@pytest.fixture(autouse=True)
def _model_file(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.delitem(sys.modules, "all_ways", raising=False)
    monkeypatch.setenv("NO_COLOR", "1")
    monkeypatch.setenv("COLUMNS", "100")
    omit_proof_notes(monkeypatch)
    (tmp_path / "all_ways.py").write_text(MODEL)


@pytest.fixture
def on_terminal(run, monkeypatch):
    """Return a function that gives the output of a command on a terminal."""

    def output(*arguments):
        with monkeypatch.context() as patch:
            patch.setattr(sys.stdout, "isatty", lambda: True)
            return run(*arguments).out

    return output


def report_of(name, settings):
    try:
        return check(name, deepen=False, **settings)
    except CheckFailed as error:
        return error.report


def assert_shows(answer, text):
    """Every form has the verdict, the remarks and the coverage, and a row for each kind of caveat."""
    assert answer["caveats"]
    coverage = [row.partition(": ")[2] for row in answer["checked"]]
    for sentence in (answer["headline"], *answer["findings"], *coverage):
        assert unwrapped(sentence) in unwrapped(text)
    for caveat in answer["caveats"]:
        if caveat["kind"] in {"bounds", "liveness", "other-bugs", "other-runs", "unfinished"}:
            assert caveat["text"] in unwrapped(text).partition("Not checked")[2]


def reproduce(run, trace_id, tmp_path, monkeypatch):
    """Run a citation's command with an empty cache and only the files that it names. Return those."""
    citation = run("cite", trace_id, "--import", "all_ways", "--format", "json").json
    reader = tmp_path / "reader"
    reader.mkdir()
    if f"{trace_id}.json" in citation["files"]:
        run("show", trace_id, "--import", "all_ways", "-o", f"{trace_id}.json")
    for file in citation["files"]:
        assert file in citation["text"].partition("Readers need")[2].partition("Trace")[0]
        shutil.copy(file, reader)
    if citation["files"]:  # this process has imported the model already
        monkeypatch.setenv("SEATRIAL_CACHE_DIR", str(reader / "cache"))
        assert trace_id in python(*shlex.split(citation["command"]), cwd=reader)
    else:
        monkeypatch.setattr("seatrial.checker.trace.recent.cache", lambda: reader / "cache")
        monkeypatch.chdir(reader)
        assert trace_id in run(citation["command"].removeprefix("seatrial ")).out
    return citation["files"]


@pytest.mark.parametrize("question", QUESTIONS, ids=lambda question: f"{question[0]} {question[2]}")
def test_every_way_gives_the_same_answer(question, run, on_terminal, tmp_path, monkeypatch):
    name, settings, verdict = question
    command = ["check", name, "--no-deepen", *(f"--{key}={value}" for key, value in settings.items())]
    printed = run(*command, "--format", "json").json
    report = report_of(name, settings)
    texts = [on_terminal(*command), run(*command).out, str(report)]
    assert verdict == printed["verdict"] == report.verdict
    assert printed["answer"] == report.as_json()["answer"]
    for text in (*texts, report.as_text(verbose=True)):
        assert_shows(printed["answer"], text)
        assert report.trace is None or report.trace.id in text
    assert "未檢查" in report.as_text("zh-TW")
    if report.trace:
        files = reproduce(run, report.trace.id, tmp_path, monkeypatch)
        assert files == ([name] if name.endswith(".py") else [])


def test_pytest_shows_the_answer_of_a_pass_and_of_a_failure(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "test_it.py").write_text(TEST)
    passed, _, failed = python("pytest", "-s").partition("= FAILURES =")
    assert_shows(report_of("all_ways.py", {"limit": 2}).as_json()["answer"], passed)
    report = report_of("all_ways.py", {"limit": 3})
    assert_shows(report.as_json()["answer"], failed)
    assert report.trace.id in failed


@pytest.mark.stages("random-runs")
@pytest.mark.parametrize("arguments", ["raft", "raft --mutant vote-twice", "kubernetes", "all_ways.py"])
def test_every_form_of_a_simulation_gives_the_same_answer(arguments, run, on_terminal):
    command = ["simulate", *arguments.split(), "--runs", "20", "--steps", "30"]
    answer = run(*command, "--format", "json").json["answer"]
    for text in (run(*command).out, on_terminal(*command), run(*command, "--verbose").out):
        assert_shows(answer, text)


@pytest.mark.parametrize(
    "options",
    [
        f"{TINY} --property new-pod-runs",
        "--control-plane-zones north --worker-zones north,south --capacity 2",
        "--control-planes 1 --worker-nodes 2 --first-nodes w2,w2 --cuts 0 --property keeps-serving",
        f"{TINY} --quota-alarms 1 --host-failures 0",
    ],
)
def test_an_outage_is_cited_without_a_file(options, run, tmp_path, monkeypatch):
    report = run("check", "kubernetes-stacked", "--events", "1", *options.split(), "--format", "json").json
    assert [] == reproduce(run, report["trace"]["id"], tmp_path, monkeypatch)


def test_a_citation_names_the_trace_file_if_nothing_else_reproduces_it(run, tmp_path, monkeypatch):
    (tmp_path / "all_ways.py").write_text("def no_leader(cluster):\n    return not cluster.leaders\n")
    trace = run("check", "raft", "--add-property", "all_ways:no_leader", "--format", "json").json["trace"]
    assert [f"{trace['id']}.json", "all_ways.py"] == reproduce(run, trace["id"], tmp_path, monkeypatch)
