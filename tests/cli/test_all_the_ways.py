"""A terminal, a pipe, JSON, Python and pytest give the same answer, and readers can reproduce its trace."""

import re
import shlex
import shutil
import subprocess
import sys

import pytest
from console import run_in_process

from seatrial import CheckFailed, check
from seatrial.cli.help import help_data
from seatrial.registry.catalogue import find_scenario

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
from seatrial import check

def test_it():
    print(check({!r}, deepen=False, **{!r}))
"""


def questions():
    """Yield each scenario that ``seatrial list`` shows, with settings that hold and with ones that fail."""
    for names in help_data()["starters"].values():
        for name in names:
            scenario = find_scenario(name)
            if scenario.failure_model():
                yield name, {"events": 1, "cuts": 0}, "holds"
                yield name, {"events": 1, "control-planes": 2}, "violated"
                continue
            yield name, {}, "holds"
            if test := next((test for test in scenario.mutation_tests if test.is_exhaustible), None):
                yield name, {"mutant": test.mutant.name}, "violated"
    yield "all_ways.py", {}, "holds"
    yield "all_ways.py", {"limit": 3}, "violated"


def unwrapped(text):
    return " ".join(re.sub(r"(?m)^E ", "", text).split())


def python(*arguments, cwd=None):
    command = [sys.executable, "-m", *arguments]
    return subprocess.run(command, cwd=cwd, capture_output=True, text=True, check=False).stdout


@pytest.fixture
def run(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.delitem(sys.modules, "all_ways", raising=False)
    monkeypatch.setenv("NO_COLOR", "1")
    monkeypatch.setenv("COLUMNS", "100")
    (tmp_path / "all_ways.py").write_text(MODEL)

    def run(*arguments, is_terminal=False):
        monkeypatch.setattr(sys.stdout, "isatty", lambda: is_terminal)
        return run_in_process(capsys, *arguments)

    return run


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
    run("show", trace_id, "--import", "all_ways", "-o", f"{trace_id}.json")
    reader = tmp_path / "reader"
    reader.mkdir()
    for file in citation["files"]:
        assert file in citation["text"].partition("Readers need")[2].partition("Trace")[0]
        shutil.copy(file, reader)
    monkeypatch.setenv("SEATRIAL_CACHE_DIR", str(reader / "cache"))
    assert trace_id in python(*shlex.split(citation["command"]), cwd=reader)
    return citation["files"]


@pytest.mark.parametrize("question", list(questions()), ids=lambda question: f"{question[0]} {question[2]}")
def test_every_way_gives_the_same_answer(question, run, tmp_path, monkeypatch):
    name, settings, verdict = question
    command = ["check", name, "--no-deepen", *(f"--{key}={value}" for key, value in settings.items())]
    printed = run(*command, "--format", "json").json
    try:
        report = check(name, deepen=False, **settings)
    except CheckFailed as error:
        report = error.report
    (tmp_path / "test_it.py").write_text(TEST.format(name, settings))
    texts = [run(*command, is_terminal=True).out, run(*command).out, str(report), python("pytest", "-s")]
    assert verdict == printed["verdict"] == report.verdict
    assert printed["answer"] == report.as_json()["answer"]
    for text in (*texts, report.as_text(verbose=True)):
        assert_shows(printed["answer"], text)
        assert report.trace is None or report.trace.id in text
    assert "未檢查" in report.as_text("zh-TW")
    if report.trace:
        files = reproduce(run, report.trace.id, tmp_path, monkeypatch)
        assert files == ([name] if name.endswith(".py") else [])


@pytest.mark.parametrize("arguments", ["raft", "raft --mutant vote-twice", "kubernetes", "all_ways.py"])
def test_every_form_of_a_simulation_gives_the_same_answer(arguments, run):
    command = ["simulate", *arguments.split(), "--runs", "20"]
    answer = run(*command, "--format", "json").json["answer"]
    for result in (run(*command), run(*command, is_terminal=True), run(*command, "--verbose")):
        assert_shows(answer, result.out)


@pytest.mark.parametrize(
    "options",
    [
        "--control-planes 1 --cuts 0 --property new-pod-runs",
        "--control-plane-zones north,north,south --worker-zones north,south --capacity 2",
        "--zones 3 --worker-nodes 4 --property keeps-serving",
        "--quota-alarms 1 --cuts 0 --host-failures 0",
    ],
)
def test_an_outage_is_cited_without_a_file(options, run, tmp_path, monkeypatch):
    report = run("check", "kubernetes-stacked", "--events", "1", *options.split(), "--format", "json").json
    assert [] == reproduce(run, report["trace"]["id"], tmp_path, monkeypatch)


def test_a_citation_names_the_trace_file_if_nothing_else_reproduces_it(run, tmp_path, monkeypatch):
    (tmp_path / "all_ways.py").write_text("def no_leader(cluster):\n    return not cluster.leaders\n")
    trace = run("check", "raft", "--add-property", "all_ways:no_leader", "--format", "json").json["trace"]
    assert [f"{trace['id']}.json", "all_ways.py"] == reproduce(run, trace["id"], tmp_path, monkeypatch)
