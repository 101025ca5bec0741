"""Trace export formats, each read back by a third-party parser or by a strict parser defined here."""

import json
import os
import re
import subprocess
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import dining
import pytest
from approved import assert_approved
from attrs import evolve
from console import ROOT, SUPPORT_DIR, CliResult, assert_usage_error
from hypothesis import given, settings
from hypothesis import strategies as st
from markdown_it import MarkdownIt
from narratives import (
    TRACES,
    ZOO_MUTANTS,
    each_trace,
    narrate_trace,
    replay_of_run,
    runs,
    trace_of,
    zoo_narrative,
    zoo_replay,
    zoo_trace,
)
from prerequisites import required_module, required_program

from seatrial import Cluster
from seatrial.checker.case import make_case
from seatrial.checker.trace.file import Trace, load, trace_id
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import WrongUsage
from seatrial.core.scenario import Description
from seatrial.render import TRACE_FORMATS, dot, markdown, mermaid, phrases
from seatrial.render.dot import trace_dot
from seatrial.render.formats import render_in_format
from seatrial.render.itf import trace_itf
from seatrial.render.markdown import trace_markdown
from seatrial.render.mermaid import trace_mermaid
from seatrial.render.narration.narrator import narrate
from seatrial.render.regression_test import trace_pytest
from seatrial.render.text.trace import render_trace

pytestmark = pytest.mark.slow

Run = Callable[..., CliResult]


MARKDOWN = MarkdownIt("commonmark")


@pytest.fixture
def file() -> Path:
    """Return the path of the vote-twice trace."""
    return TRACES / "zoo" / "vote-twice.json"


def write_trace(directory: Path, trace: Trace) -> Path:
    path = directory / "trace.json"
    path.write_text(json.dumps(trace.as_json()), encoding="utf-8")
    return path


@pytest.mark.parametrize(
    "format_name",
    ["text", *(format_name for format_name in TRACE_FORMATS if format_name not in {"itf", "html", "svg"})],
)
def test_output_matches_approved_files(run: Run, format_name: str) -> None:
    """Covers a safety violation and a lasso in each human-readable format."""
    outputs = []
    for name in ("vote-twice", "learner-refuses-vote"):
        result = run("show", TRACES / "zoo" / f"{name}.json", "--format", format_name)
        assert (result.code, result.err) == (0, "")
        outputs.append(result.out)
    assert_approved(f"trace.{format_name}.txt", "\n".join(outputs))


MINIMAL_PLUGINS = ("-p", "no:cacheprovider", "-p", "no:hypothesispytest", "-p", "no:xdist")
"""Options for nested pytest runs, whose time would otherwise be dominated by loading Hypothesis."""

SAMPLE_TRACES = ("vote-twice", "candidate-ignores-same-term-append", "write-on-one-disk")
"""A safety violation, a lasso and a Kubernetes trace: a small sample for slow parsers."""

# Mermaid, with a strict grammar for the subset that seatrial emits

TEXT = r"(?:[^#;<>\n]|#(?:35|59|lt|gt);)+"
ID = r"[A-Za-z_]\w*"
GRAMMAR = {
    "title": rf"title {TEXT}",
    "participant": rf"participant (?P<id>{ID}) as {TEXT}",
    "arrow": rf"(?P<from>{ID})(?P<shaft>->>|-->>|-x)(?P<to>{ID}): (?P<label>{TEXT})",
    "note": rf"Note over (?P<first>{ID})(?:,(?P<last>{ID}))?: (?P<label>{TEXT})",
    "loop": rf"loop {TEXT}",
    "end": "end",
}


def parse_mermaid(text: str) -> list[tuple[str, dict[str, str | None]]]:
    """Parse a sequence diagram, failing on invalid syntax or an undeclared participant."""
    head, *lines = text.split("\n")
    assert head == "sequenceDiagram"
    statements, declared, depth = [], set(), 0
    for line in lines:
        kind, match = next(
            (kind, match) for kind, rule in GRAMMAR.items() if (match := re.fullmatch(rule, line.strip()))
        )
        groups = match.groupdict()
        if kind == "participant":
            assert groups["id"] not in declared
            declared.add(groups["id"])
        referenced = {groups.get(name) for name in ("from", "to", "first", "last")} - {None}
        assert referenced <= declared
        depth += (kind == "loop") - (kind == "end")
        assert 0 <= depth <= 1
        statements.append((kind, groups))
    assert depth == 0
    assert not declared & mermaid.RESERVED_WORDS
    return statements


def step_numbers(statements: list[tuple[str, dict[str, str | None]]]) -> list[int]:
    labels = (groups["label"] for kind, groups in statements if kind in {"arrow", "note"})
    return [int(match[1]) for text in labels if (match := re.match(r"(\d+)\. ", text or ""))]


@each_trace(ZOO_MUTANTS)
def test_mermaid_for_every_mutant(name: str) -> None:
    """Each step appears once, in order, and each delivered, lost or read message is an arrow."""
    narrative = zoo_narrative(name)
    statements = parse_mermaid(trace_mermaid(narrative))
    assert step_numbers(statements) == list(range(1, len(narrative.steps()) + 1))
    arrows = [groups for kind, groups in statements if kind == "arrow"]
    message_steps = [moment for moment in narrative.steps() if moment.received or moment.lost or moment.read]
    assert len(arrows) == len(message_steps)
    loops = [kind for kind, _ in statements if kind == "loop"]
    assert bool(loops) == (narrative.loop is not None and narrative.loop < len(narrative.steps()))


@pytest.mark.parametrize("limit", [1500, 2500, 3500])
@pytest.mark.parametrize("name", ["ST-P6KATNTTCZ", "vote-twice"])
def test_mermaid_leaves_out_the_first_steps_to_fit(
    monkeypatch: pytest.MonkeyPatch, name: str, limit: int
) -> None:
    narrative = narrate(replay(load(Path(name)))) if name.startswith("ST-") else zoo_narrative(name)
    whole = trace_mermaid(narrative)
    monkeypatch.setattr(mermaid, "MAX_CHARACTERS", limit)
    diagram = trace_mermaid(narrative)
    assert len(diagram) <= limit
    first, *_ = numbers = step_numbers(parse_mermaid(diagram))
    assert list(range(first, len(narrative.steps()) + 1)) == numbers
    assert diagram == whole if len(whole) <= limit else f"Steps 1 to {first - 1} are left out" in diagram
    assert ("loop forever" in whole) == ("loop forever" in diagram)


def test_mermaid_file_fits_with_its_embedded_trace(
    run: Run, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    cluster = Cluster("raft")
    cluster.elect("n1")
    cluster.save(tmp_path / "trace.json")
    run("show", str(tmp_path / "trace.json"), "-o", str(tmp_path / "whole.mmd"))
    limit = len((tmp_path / "whole.mmd").read_text(encoding="utf-8")) - 100
    monkeypatch.setattr(mermaid, "MAX_CHARACTERS", limit)
    run("show", str(tmp_path / "trace.json"), "-o", str(tmp_path / "cut.mmd"))
    assert len((tmp_path / "cut.mmd").read_text(encoding="utf-8").rstrip()) <= limit
    assert load(tmp_path / "trace.json").id == load(tmp_path / "cut.mmd").id


@pytest.mark.parametrize("name", ["details", "par_over", "accTitle", "accDescr", "END", "endé"])
def test_mermaid_keyword_is_no_participant_id(name: str) -> None:
    narrative = zoo_narrative("vote-twice")
    processes = (*narrative.processes, evolve(narrative.processes[0], id=name))
    assert "participant p4 as " in trace_mermaid(evolve(narrative, processes=processes))


def test_itf_has_no_loop_if_terms_grow_in_each_round() -> None:
    replayed = replay(load(Path("ST-P6KATNTTCZ")))
    document = json.loads(json.dumps(trace_itf(replayed)))
    assert "loop" not in document
    assert replayed.trace.loop == document["#meta"]["repeats-from"]
    assert "current term + 1" in document["#meta"]["repeats-but-for"]


def test_mermaid_shows_faults() -> None:
    """A lost message ends in a cross, a duplicate is dotted, and crashes and cut links are notes."""
    case = make_case("raft-faults", {})
    narrative = narrate(
        replay_of_run(
            "raft-faults", run_of_kinds(case.system, "time-out", "lose", "duplicate", "crash", "restart")
        )
    )
    statements = parse_mermaid(trace_mermaid(narrative))
    assert [groups["shaft"] for kind, groups in statements if kind == "arrow"] == ["-x", "-->>"]
    notes = [groups["label"] or "" for kind, groups in statements if kind == "note"]
    assert any(re.fullmatch(r"4\. n\d crashes", text) for text in notes)
    assert any(text.startswith("down#59; on its disk term") for text in notes)
    narrative = narrate(
        replay_of_run("raft-partition", run_of_kinds(make_case("raft-partition", {}).system, "cut"))
    )
    notes = [
        groups["label"] or "" for kind, groups in parse_mermaid(trace_mermaid(narrative)) if kind == "note"
    ]
    assert "1. the link between n1 and n2 is cut" in notes
    assert narrative.moments[1].cuts == (("n1", "n2"),)


def run_of_kinds(system: Any, *kinds: str) -> list[Any]:
    """Return a run that takes the first enabled action of each kind in turn."""
    state, run = system.initial(), []
    for kind in kinds:
        action, state = next(
            (action, after)
            for action, after, exceeded in system.actions(state)
            if action.kind == kind and not exceeded
        )
        run.append(action)
    return run


def test_mermaid_escapes_special_characters() -> None:
    assert "a#59; b#35;1 #lt;c#gt; d" == mermaid.escaped("a; b#1\n <c>  d")


def test_mermaid_aliases_invalid_participant_names() -> None:
    """A name that is a keyword or not an identifier gets an alias, and is still displayed."""
    narrative = zoo_narrative("write-on-one-disk")
    diagram = trace_mermaid(narrative)
    assert "participant p2 as apiserver-cp1\n" in diagram
    assert "participant etcd as etcd\n" in diagram
    renamed = [evolve(process, id=f"{process.id}", name="end") for process in narrative.processes]
    assert "as end\n" in trace_mermaid(evolve(narrative, processes=tuple(renamed)))


def test_mermaid_cli_accepts_output(tmp_path: Path) -> None:
    tool = required_program("mmdc", "npm install -g @mermaid-js/mermaid-cli")
    chromium = required_program("chromium", "apt-get install chromium")
    is_root = hasattr(os, "geteuid") and os.geteuid() == 0  # Chromium refuses to sandbox itself as root
    browser = tmp_path / "browser.json"
    browser.write_text(
        json.dumps({"executablePath": chromium, "args": ["--no-sandbox"] * is_root, "timeout": 0})
    )
    source, figure = tmp_path / "trace.mmd", tmp_path / "trace.svg"
    source.write_text(trace_mermaid(zoo_narrative("vote-twice")), encoding="utf-8")
    subprocess.run([tool, "-p", browser, "-i", source, "-o", figure], check=True)
    assert "n1 times out" in figure.read_text(encoding="utf-8")


# DOT

STRING = r'"(?:[^"\\]|\\.)*"'
NODE = re.compile(rf"    (?P<id>\w+) \[label=(?P<label>{STRING})(?:, \w+=\w+)*\];")
EDGE = re.compile(rf"    (?P<from>\w+) -> (?P<to>\w+) \[(?:label={STRING})?(?:(?:, )?\w+=\w+)*\];")


def parse_dot(text: str) -> tuple[list[str], list[tuple[str, str]]]:
    """Return the nodes and edges of a graph, failing on any unexpected line."""
    lines = text.split("\n")
    assert re.fullmatch(rf"digraph {STRING} {{", lines[0])
    assert lines[-1] == "}"
    assert [line.split(" ")[4].partition("=")[0] for line in lines[1:5]] == [
        *("label", "labelloc=t;".partition("=")[0], "node", "edge")
    ]
    nodes, edges = [], []
    for line in lines[5:-1]:
        if match := EDGE.fullmatch(line):
            edges.append((match["from"], match["to"]))
        else:
            match = NODE.fullmatch(line)
            assert match is not None, line
            nodes.append(match["id"])
    return nodes, edges


@each_trace(ZOO_MUTANTS)
def test_dot_for_every_mutant(name: str) -> None:
    """Nodes are unique, edges join declared nodes, and each step is an edge."""
    narrative = zoo_narrative(name)
    nodes, edges = parse_dot(trace_dot(narrative))
    assert len(nodes) == len(set(nodes))
    assert {node for edge in edges for node in edge} <= set(nodes)
    distinct_states = [moment for moment in narrative.moments if moment.same_as is None]
    assert len([node for node in nodes if node.startswith("s") and node != "stopped"]) == len(distinct_states)
    step_edges = [edge for edge in edges if edge[0][0] == edge[1][0] == "s" and edge[1] != "stopped"]
    assert len(step_edges) in {len(narrative.steps()), len(narrative.steps()) + (narrative.loop is not None)}


def test_dot_draws_lasso_as_cycle() -> None:
    narrative = narrate_trace(trace_of("feast:race_for_ever"))
    nodes, edges = parse_dot(trace_dot(narrative))
    assert narrative.loop == 0
    assert (edges[0][0], edges[-1][1]) == ("s0", "s0")
    assert len(nodes) in {len(narrative.moments), len(narrative.moments) - 1}


def test_dot_rejects_too_many_states() -> None:
    narrative = zoo_narrative("vote-twice")
    long = evolve(narrative, moments=narrative.moments[:1] * (dot.MAX_STATES + 1), divergence=None)
    with pytest.raises(WrongUsage, match=f"has {dot.MAX_STATES + 1} states, but .* at most {dot.MAX_STATES}"):
        trace_dot(long)


def test_dot_escapes_special_characters() -> None:
    assert r'"a\"b\\c\nd"' == dot.quoted('a"b\\c\nd')
    assert r'"a\lb\l"' == dot.quoted("a\nb", "\\l")


@pytest.mark.filterwarnings("ignore:.* deprecated - use:DeprecationWarning")  # pydot's use of pyparsing
@pytest.mark.parametrize("name", SAMPLE_TRACES)
def test_pydot_reads_nodes_edges_and_labels(name: str) -> None:
    narrative = zoo_narrative(name)
    source = trace_dot(narrative)
    (graph,) = required_module("pydot").graph_from_dot_data(source) or ()
    nodes, edges = parse_dot(source)
    parsed_nodes = [node for node in graph.get_nodes() if node.get_name() not in {"node", "edge"}]
    assert nodes == [node.get_name() for node in parsed_nodes]
    assert sorted(edges) == sorted((edge.get_source(), edge.get_destination()) for edge in graph.get_edges())
    labels = {edge.get("label") for edge in graph.get_edges()}
    for moment in narrative.steps():
        label = "\n".join(
            [f"{moment.number}. {moment.description}", *map(phrases.describe_deviation, moment.deviations)]
        )
        assert dot.quoted(label) in labels
    correct = narrative.divergence.moments if narrative.divergence else ()
    dashed = [node.get_name() for node in parsed_nodes if node.get("style") == "dashed"]
    assert [f"h{moment.number}" for moment in correct] == dashed


@pytest.mark.parametrize("name", SAMPLE_TRACES)
def test_graphviz_reads_all_nodes_and_edges(name: str) -> None:
    tool = required_program("dot", "apt-get install graphviz")
    source = trace_dot(zoo_narrative(name))
    result = subprocess.run([tool, "-Tplain"], input=source, capture_output=True, text=True, check=True)
    assert result.stderr == ""
    nodes, edges = parse_dot(source)
    lines = [line.partition(" ")[0] for line in result.stdout.splitlines()]
    assert (lines.count("node"), lines.count("edge")) == (len(nodes), len(edges))


# Markdown


def inline_texts(tokens: list[Any]) -> list[str]:
    """Return the rendered text of each inline token, with soft line breaks as spaces."""
    return [
        "".join(" " if child.type == "softbreak" else child.content for child in token.children or [])
        for token in tokens
        if token.type == "inline"
    ]


@each_trace(ZOO_MUTANTS)
def test_markdown_for_every_mutant(name: str) -> None:
    """Each step appears once, in order and verbatim, and the diagram is in a fenced block."""
    narrative, replayed = zoo_narrative(name), zoo_replay(name)
    document = trace_markdown(narrative, replayed)
    tokens = MARKDOWN.parse(document)
    heading, *rest = inline_texts(tokens)
    assert heading == " ".join(f"{narrative.id}: {narrative.headline}".split())
    steps = [" ".join(moment.description.split()) for moment in narrative.steps()]
    assert [text for text in rest if text in set(steps)] == steps
    (ordered,) = [token for token in tokens if token.type == "ordered_list_open"]
    assert ordered.attrs == {}
    items = [token for token in tokens if token.type == "list_item_open" and token.level == 1]
    assert len(items) >= len(steps)
    fences = {token.info: token.content for token in tokens if token.type == "fence"}
    assert fences["mermaid"] == f"{trace_mermaid(narrative)}\n"
    html = [token for token in tokens if token.type in {"html_block", "html_inline"}]
    assert html == []
    assert document.count(narrative.command) == 1


@settings(max_examples=100, deadline=None)
@given(st.text(st.characters(codec="utf-8", categories=["L", "N", "P", "S", "Zs"]), min_size=1, max_size=40))
def test_markdown_escaping_round_trips(text: str) -> None:
    """Any text renders verbatim in a heading, a bullet list, a numbered list and a paragraph."""
    plain = " ".join(text.split())
    escaped = markdown.escaped(text)
    for prefix in ("# ", "- ", "1. ", ""):
        tokens = MARKDOWN.parse(f"{prefix}x {escaped}")
        assert [f"x {plain}".strip()] == inline_texts(tokens)


@given(st.text(st.sampled_from("`ab -"), max_size=12))
def test_markdown_code_span_preserves_backticks(text: str) -> None:
    if text.strip():
        tokens = MARKDOWN.parse(f"x {markdown.code(text)}")
        code = [child for token in tokens for child in token.children or [] if child.type == "code_inline"]
        assert [child.content.strip() for child in code] == [text.strip()]


# ITF

ITF_TAGS = {"#bigint", "#tup", "#set", "#map"}


def assert_itf_value(value: Any) -> None:
    """Assert that a value is valid ITF: integers use `#bigint`, and no field name starts with `#`."""
    if isinstance(value, bool | str):
        return
    if isinstance(value, list):
        for item in value:
            assert_itf_value(item)
        return
    assert isinstance(value, dict), f"{value!r} is not an ITF value"
    special = ITF_TAGS & set(value)
    if special:
        assert len(value) == 1
        (kind,), (content,) = special, value.values()
        if kind == "#bigint":
            assert re.fullmatch(r"-?\d+", content)
            return
        assert isinstance(content, list)
        for item in content:
            if kind == "#map":
                assert len(item) == 2
            assert_itf_value(item)
        keys = [json.dumps(item[0] if kind == "#map" else item, sort_keys=True) for item in content]
        assert kind == "#tup" or len(keys) == len(set(keys))
        return
    for name, item in value.items():
        assert not name.startswith("#")
        assert_itf_value(item)


def assert_itf_trace(document: Any) -> None:
    """Assert that a document is a valid ITF trace, as specified in Apalache's ADR 015."""
    assert set(document) <= {"#meta", "params", "vars", "states", "loop"}
    assert len(document["vars"]) == len(set(document["vars"]))
    for number, state in enumerate(document["states"]):
        assert state["#meta"]["index"] == number
        assert set(state) - {"#meta"} == set(document["vars"])
        for name in document["vars"]:
            assert_itf_value(state[name])
    if "loop" in document:
        assert 0 <= document["loop"] < len(document["states"])
        first, last = document["states"][document["loop"]], document["states"][-1]
        assert all(first[name] == last[name] for name in document["vars"] if name != "mbt::actionTaken")


@each_trace(ZOO_MUTANTS)
def test_itf_for_every_mutant(name: str) -> None:
    replayed = zoo_replay(name)
    document = json.loads(json.dumps(trace_itf(replayed)))
    assert_itf_trace(document)
    assert len(document["states"]) == len(replayed.run) + 1
    meta = document["#meta"]
    assert replayed.trace.loop == document.get("loop", meta.get("repeats-from"))
    assert ("repeats-from" in meta) == bool(meta.get("repeats-but-for"))


def normalize_itf(value: Any) -> Any:
    """Sort the sets and maps in an ITF value, whose order is not significant."""
    if isinstance(value, list):
        return [normalize_itf(item) for item in value]
    if not isinstance(value, dict):
        return value
    ordered = {name: normalize_itf(item) for name, item in value.items()}
    for kind in ("#set", "#map"):
        if kind in ordered:
            ordered[kind] = sorted(ordered[kind], key=lambda item: json.dumps(item, sort_keys=True))
    return ordered


@pytest.mark.parametrize("name", SAMPLE_TRACES)
def test_itf_round_trips_through_itf_py(name: str) -> None:
    itf_py = pytest.importorskip("itf_py", reason="itf-py is not installed")
    document = json.loads(json.dumps(trace_itf(zoo_replay(name))))
    round_tripped = itf_py.trace_to_json(itf_py.trace_from_json(document))
    assert normalize_itf(round_tripped) == normalize_itf({"params": [], "loop": None, **document})


# Generated regression tests


def test_generated_regression_tests(tmp_path: Path) -> None:
    """Generated tests pass for any model, and fail if the expectation or the trace is edited."""
    votes = trace_pytest(zoo_replay("vote-twice"))
    tests = {
        "votes": votes,
        "writes": trace_pytest(zoo_replay("write-on-one-disk")),
        "lasso": trace_pytest(replay(trace_of("feast:race_for_ever"))),
        "forks": trace_pytest(replay(trace_of("dining:scenario", "dining:Grabs", "no-fork-is-snatched"))),
        "fixed": votes.replace("STILL_THERE = True", "STILL_THERE = False"),
        "edited": votes.replace("'last_log_index': 0", "'last_log_index': 1", 1),
    }
    assert len({*tests.values()}) == len(tests)
    for name, content in tests.items():
        (tmp_path / f"test_{name}.py").write_text(content, encoding="utf-8")
    result = subprocess.run(
        [sys.executable, "-m", "pytest", "-q", *MINIMAL_PLUGINS, str(tmp_path)],
        cwd=SUPPORT_DIR,
        env={**os.environ, "PYTHONPATH": os.pathsep.join([str(ROOT), str(SUPPORT_DIR)])},
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.returncode == 1
    failed = re.findall(r"^FAILED \S*/test_(\w+)\.py", result.stdout, re.MULTILINE)
    assert sorted(failed) == ["edited", "fixed"], result.stdout


CORE_MODEL = '''
from attrs import frozen
from seatrial.core import *

A, B, LOCK = processes = ProcessId("a"), ProcessId("b"), ProcessId("lock")


@frozen
class {name}:
    to: str


@always(Shape.PAIR, str, cites="")
def mutual_exclusion(a, b):
    """At most one client holds the lock."""
    return "both have it" if a == b == "has it" else None


def scenario(make_grant):
    def react(process, local, event):
        match event:
            case "ask", client if local == "free" or {buggy}:
                return Outcome("taken", (Message(LOCK, client, make_grant(client)),))
            case Receive():
                return Outcome("has it")

    def build(parameters, protocol):
        ask = tuple(Action("ask", ((LOCK, ("ask", c)),), description=c + " asks") for c in (A, B))
        deliver = lambda m: Action("deliver", ((m.destination, Receive(m)),), m, description="it arrives")
        kinds = ActionKind("deliver", "it arrives", for_message=deliver), ActionKind("ask", "one asks", ask)
        return System(processes, ("waits", "waits", "free"), react, kinds)

    return Scenario("lock", "A lock.", (), build, (mutual_exclusion,))


records, texts = scenario({name}), scenario(lambda client: "{name}")
'''
"""A two-client lock with an optional bug, using the core API. Messages are records or strings."""

OBJECT_MODEL = """
from seatrial import Process, System, may, require, scenario


class Lock(Process):
    is_free = True

    def ask(self, client):
        require(self.is_free or {buggy})
        self.is_free = False
        client.{name}()
        self.send(client, "{name}")


class Client(Process):
    lock: Lock
    has_asked = has_it = is_notified = False

    @may
    def ask(self):
        require(not self.has_asked)
        self.has_asked = True
        self.lock.ask(self)

    def {name}(self):
        self.has_it = True

    def receive(self, message, sender):
        self.is_notified = True


@scenario
def calls():
    return System(lock=Lock(), clients=[Client(), Client()], merge_messages=True)


@calls.always
def mutual_exclusion(a: Client, b: Client):
    return "both have it" if a.has_it and b.has_it else True


@scenario
def values():
    return calls.make()


@values.always
def single_notification(a: Client, b: Client):
    return "both have it" if a.is_notified and b.is_notified else True
"""
"""The same lock using `Process` objects. Messages are method calls or sent values."""


@pytest.mark.stages("states")
def test_generated_regression_test_tracks_a_fix(
    run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The test fails while the bug exists, passes after the fix, and fails if a message is renamed."""
    monkeypatch.setattr(sys, "path", [str(tmp_path), *sys.path])

    def write(name: str, *, buggy: bool) -> None:
        for module, text in {"grants": CORE_MODEL, "granting": OBJECT_MODEL}.items():
            Path(f"{module}.py").write_text(text.format(name=name, buggy=buggy), encoding="utf-8")

    def run_pytest() -> tuple[int, str]:
        result = subprocess.run(
            [sys.executable, "-B", "-m", "pytest", "-q", "-rN", *MINIMAL_PLUGINS],
            env={**os.environ, "PYTHONPATH": str(ROOT)},
            capture_output=True,
            text=True,
            check=False,
        )
        return result.returncode, result.stdout

    write("granted", buggy=True)
    for name in ("grants:records", "grants:texts", "granting:calls", "granting:values"):
        assert run("check", name, "-o", "trace.json", "--engine", "reference").code == 12
        source = run("show", "trace.json", "--format", "pytest").out
        imported = re.findall(r"^(?:from|import) .*", source, re.MULTILINE)
        assert imported == ["from importlib import import_module", "from seatrial import NotPossible, replay"]
        corrected = source.replace("STILL_THERE = True", "STILL_THERE = False")
        Path(f"test_{name.partition(':')[2]}.py").write_text(corrected, encoding="utf-8")
    code, out = run_pytest()
    assert (code, out.count("AssertionError: assert 'both have it' == None")) == (1, 4), out
    write("granted", buggy=False)
    assert run_pytest()[0] == 0
    write("given", buggy=False)
    code, out = run_pytest()
    unknown = ["client1 has no handler", *["the model sends no message like this one"] * 3]
    errors = re.findall(rf"^E .*WrongUsage: ST-.* ({'|'.join(unknown[:2])}).*granted", out, re.MULTILINE)
    assert (code, sorted(errors)) == (1, unknown), out


# Random runs


@pytest.mark.parametrize(
    ("scenario", "parameters"),
    [("raft-faults", {}), ("ongaro", {"copies": 2, "in-flight": 3}), ("kubernetes-writes", {})],
)
def test_random_runs_are_well_formed_in_each_format(scenario: str, parameters: dict[str, int]) -> None:
    system = make_case(scenario, parameters).system

    @settings(max_examples=5, deadline=None)
    @given(st.data())
    def draw(data: st.DataObject) -> None:
        replayed = replay_of_run(scenario, data.draw(runs(system, 25)), **parameters)
        narrative = evolve(narrate(replayed, has_pictures=False), find_command=lambda: "no search")
        assert step_numbers(parse_mermaid(trace_mermaid(narrative))) == list(range(1, len(replayed.run) + 1))
        parse_dot(trace_dot(narrative))
        assert_itf_trace(json.loads(json.dumps(trace_itf(replayed))))
        MARKDOWN.parse(trace_markdown(narrative, replayed))

    draw()


# CLI


@pytest.mark.parametrize("format_name", TRACE_FORMATS)
def test_show_prints_renderer_output(run: Run, file: Path, format_name: str) -> None:
    assert run("show", file, "--format", format_name) == CliResult(
        0, f"{render_in_format(zoo_replay('vote-twice'), format_name)}\n", ""
    )


@pytest.mark.parametrize(
    ("args", "code"),
    [
        ("check raft --mutant vote-twice --property election-safety", 12),
        ("zoo vote-twice", 0),
        ("simulate raft --mutant vote-twice --property election-safety --runs 200", 12),
    ],
)
def test_format_option_prints_only_the_trace(run: Run, args: str, code: int) -> None:
    result = run(args, "--format", "mermaid")
    assert (code, f"{render_in_format(zoo_replay('vote-twice'), 'mermaid')}\n") == (result.code, result.out)


def test_format_option_with_output_file(run: Run, tmp_path: Path) -> None:
    """The requested format goes to the file, and the text report to stdout."""
    args = ["check", "raft", "--mutant", "quorum-half", "--property", "election-safety"]
    report, diagram = tmp_path / "report.json", tmp_path / "diagram.mmd"
    text_result = run(*args, "-o", report)
    assert json.loads(report.read_text(encoding="utf-8"))["verdict"] == "violated"
    mermaid_source = run(*args, "--format", "mermaid").out
    for code, command in ((12, args), (0, ["show", report])):
        result = run(*command, "--format", "mermaid", "-o", diagram)
        assert (result.code, result.err) == (code, "")
        assert "Counterexample: n1 and n2 were both elected in term 1." in result.out
        assert result.out.endswith(f"\n\nThe report is in {diagram}\n")
        assert diagram.read_text(encoding="utf-8") == mermaid_source
        diagram.unlink()
    assert text_result.out.endswith(f"; to replay its trace: seatrial replay {report}\n")


@pytest.mark.stages("states")
def test_output_file_is_not_written_without_a_trace(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "graph.dot"
    result = run("check", "dining:scenario", "--format", "dot", "-o", file, "--engine", "reference")
    assert (result.code, result.err) == (
        0,
        "seatrial: there is no trace to show as dot: the verdict is holds\n",
    )
    assert result.out.startswith("dining:scenario: HOLDS.")
    assert not file.exists()


@pytest.mark.stages("states", "random-runs")
@pytest.mark.parametrize(
    ("args", "code", "verdict"),
    [
        ("check raft --servers 2 --terms 1 --requests 0 --entries 0", 14, "vacuous"),
        ("check raft --max-states 100", 20, "incomplete"),
        ("simulate raft --runs 2 --strategy swarm", 20, "incomplete"),
    ],
)
def test_format_option_without_a_trace(run: Run, args: str, code: int, verdict: str) -> None:
    """Stdout is empty, stderr explains why, and the exit code reflects the verdict."""
    result = run(args, "--format", "mermaid")
    message = f"there is no trace to show as mermaid: the verdict is {verdict}"
    assert (code, "") == (result.code, result.out)
    assert f"seatrial: {message}\n" in result.err


@pytest.mark.parametrize(
    ("args", "message"),
    [
        ("show {file} --format yaml", "'yaml' is not one of 'text', 'json', 'markdown', 'mermaid'"),
        ("check raft --format png", "'png' is not one of 'text', 'json', 'markdown', 'mermaid'"),
        ("zoo --format mermaid", "--format mermaid shows a single trace; add the name of a mutant"),
        ("zoo --by simulation --format dot", "--format dot shows a single trace"),
        ("list --format mermaid", "'mermaid' is not one of 'text', 'json'"),
    ],
)
def test_unsupported_format_is_rejected(run: Run, file: Path, args: str, message: str) -> None:
    assert_usage_error(run(*args.format(file=file).split()), message)


class FailingDescription(Description):
    def summary(self, local: Any) -> str | None:
        raise ValueError(f"cannot describe {local.id}")


FAILING_SCENARIO = evolve(dining.scenario, description=FailingDescription())


def test_counterexample_survives_failing_description(run: Run) -> None:
    """The steps are still printed, and stderr names the method that raised."""
    args = ("test_formats:FAILING_SCENARIO", "--mutant", "dining:Grabs", "--property", "no-fork-is-snatched")
    result = run("check", *args)
    assert result.code == 12
    assert "  2. p2 takes f1" in result.out
    assert "the mutated rule" not in result.out
    assert result.err.startswith(
        "seatrial: the trace is shown without explanations: FailingDescription.summary ("
    )
    assert_usage_error(run("check", *args, "--format", "mermaid"), "raised ValueError: cannot describe p1")


STALE_TRACES = {
    "violation": (partial(zoo_trace, "vote-twice"), 3, "election-safety holds"),
    "deadlock": (
        partial(trace_of, "dining:scenario", "dining:LeftFirst", deadlock=True),
        1,
        "there is no deadlock",
    ),
    "witness": (
        partial(trace_of, "raft", property_name="leader-elected"),
        2,
        "leader-elected is not reached",
    ),
    "lasso": (partial(trace_of, "feast:race_for_ever"), 1, "its loop does not close"),
}
"""For each case: a function that returns a trace, the length to truncate it to, and the resulting outcome."""


@pytest.mark.parametrize("format_name", ["text", *TRACE_FORMATS])
@pytest.mark.parametrize("name", STALE_TRACES)
def test_stale_trace_is_not_presented_as_a_violation(
    run: Run, tmp_path: Path, name: str, format_name: str
) -> None:
    """If a trace no longer reproduces, every format quotes its message as a claim made by the file."""
    make_trace, length, outcome = STALE_TRACES[name]
    trace = make_trace()
    actions = trace.actions[:length]
    new_id = trace_id(trace.scenario, trace.parameters, trace.mutant, actions)
    stale = evolve(trace, id=new_id, actions=actions, steps=(), finding="n1 ate n2")
    result = run("show", write_trace(tmp_path, stale), "--format", format_name)
    assert (0, "") == (result.code, result.err)
    output = re.sub(r"(?s)<(style|script|ul class=\"legend\").*?</\1>", "", result.out)
    if format_name == "pytest":
        output, _, _ = output.partition("TRACE = {")
    plain = " ".join(re.sub(r"<[^>]*>", " ", output).replace("\\n", " ").split())
    quotation = r"[Oo]riginally recorded: n1 ate n2"
    assert re.search(
        rf"{quotation}\W+(?:Note over \S+ )?With the current model, {outcome}\.", strip_participants(plain)
    )
    assert plain.count("n1 ate n2") == len(re.findall(quotation, plain))
    assert not re.search(
        rf"Counterexample|[Tt]his (violates|reaches)|violates {trace.property}|forever", plain
    )
    assert "loop" not in (json.loads(result.out) if format_name == "itf" else {})
    assert "color=red" not in plain


def strip_participants(diagram: str) -> str:
    """Remove Mermaid participant declarations, which separate the title from the first note."""
    return re.sub(r"participant \S+ as \S+ ", "", diagram)


# Witnesses, nested state and partitions


def test_witness_is_not_presented_as_a_violation(run: Run, tmp_path: Path) -> None:
    file = write_trace(tmp_path, trace_of("raft", property_name="leader-elected"))
    for format_name in ("text", *TRACE_FORMATS):
        result = run("show", file, "--format", format_name)
        assert (0, "") == (result.code, result.err)
        output = re.sub(r"<(style|script).*?</\1>", "", result.out, flags=re.DOTALL)
        assert not re.search(
            r"violat|Counterexample|color=red|[Tt]he (mistake|bug|mutant|mutated rule)", output
        ), format_name
    assert "ok" == run("show", file, "--format", "itf").json["#meta"]["status"]
    assert "color=darkgreen" in run("show", file, "--format", "dot").out
    assert "breaking" not in re.sub(r"(?s)<style.*?</style>", "", run("show", file, "--format", "html").out)


def test_only_changed_etcd_members_are_listed() -> None:
    replayed = zoo_replay("write-on-one-disk")
    text = render_trace(replayed.trace, replayed.scenario, narrate(replayed))
    assert "       etcd: db1 revision 0 → 1; db1 items {} → {test object a @1}\n" in text
    assert "       etcd: db1 is_up yes → no; leader db1 → none\n" in text
    assert "members" not in text.partition("Trace ST-")[2].replace("(members 3)", "")


def test_initial_partition_is_reported() -> None:
    name = "partial-connectivity-livelock"
    diagram_lines = trace_mermaid(zoo_narrative(name)).splitlines()
    assert "    Note over n1,n2: n1 and n2 cannot reach each other" in diagram_lines
    lines = trace_markdown(zoo_narrative(name), zoo_replay(name)).splitlines()
    assert "- From the start, n1 and n2 cannot reach each other." in lines
