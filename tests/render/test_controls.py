"""No output contains a raw control character, and data formats still preserve them."""

import ast
import json
import re
import unicodedata
from base64 import b64decode
from zlib import decompress

import pytest
from console import ROOT, run_in_process
from hypothesis import example, given, settings
from hypothesis import strategies as st
from systems.controls import CONTROLS, controls

from seatrial import CheckFailed, Fuzz, audit_cluster, check
from seatrial.checker.trace.file import load, serialize
from seatrial.render import TRACE_FORMATS
from seatrial.support.printable import display_json, printable, printable_json

pytestmark = pytest.mark.slow

MODULE = "systems.controls"
SCENARIO = f"{MODULE}:controls"
EXPLICIT = {"LRE", "RLE", "LRO", "RLO", "PDF", "LRI", "RLI", "FSI", "PDI"}


def raw_controls(text):
    """Return the offending characters, by the Unicode database."""
    return {
        char
        for char in set(text) - {"\n", "\t"}
        if unicodedata.category(char) in {"Cc", "Cs", "Zl", "Zp"}
        or unicodedata.bidirectional(char) in EXPLICIT
        or re.search("(LEFT-TO-RIGHT|RIGHT-TO-LEFT|ARABIC LETTER) MARK$", unicodedata.name(char, ""))
    }


@pytest.fixture(scope="module")
def failure():
    with pytest.raises(CheckFailed) as failed:
        check(controls)
    return failed.value


@pytest.fixture
def trace_file(failure, tmp_path):
    path = tmp_path / "trace.json"
    path.write_text(serialize(failure.trace), encoding="utf-8")
    return path


@settings(derandomize=True, deadline=None)
@given(st.text())
@example(CONTROLS + "\ud800 \\u202e \\\x1b \r\b\f")
def test_escaping(text):
    assert not raw_controls(printable(text) + printable_json(text) + display_json(text))
    assert {text: text} == json.loads(printable_json({text: text}))
    assert [printable(text)] == json.loads(display_json([text]))


def test_scripts_and_emoji_are_unchanged():
    text = "שלום مرحبا می\u200cخواهم 👩\u200d💻 中文\t\n"
    assert text == printable(text)


@pytest.mark.parametrize("form", ["text", "json", *TRACE_FORMATS])
def test_every_format(form, trace_file, tmp_path, capsys):
    arguments = ["show", trace_file, "--import", MODULE, "--format", form]
    redirected = run_in_process(capsys, *arguments).out
    beside = run_in_process(capsys, *arguments, "-o", tmp_path / "out").out
    for text in (redirected, beside, (tmp_path / "out").read_text(encoding="utf-8")):
        assert "evil" in text
        assert not raw_controls(text)
    if form in {"json", "itf"}:
        assert json.dumps(CONTROLS) in json.dumps(json.loads(redirected))
    if form == "pytest":
        assert ascii(CONTROLS) in ast.dump(ast.parse(redirected))
    if form == "dot":  # Graphviz would drop a single backslash
        assert r"\\u202e" in redirected


def test_a_saved_trace_is_unchanged(failure, trace_file):
    assert not raw_controls(trace_file.read_text(encoding="utf-8"))
    assert ("ST-KPSYFG52BR", f"the box has {CONTROLS}") == (load(trace_file).id, load(trace_file).finding)


@pytest.mark.parametrize(
    "command",
    [
        ["check", SCENARIO],
        ["check", SCENARIO, "--format", "text", "--lang", "zh-TW"],
        ["simulate", SCENARIO, "--runs", "2"],
        ["replay", "TRACE", "--import", MODULE],
        ["cite", "TRACE", "--import", MODULE],
        ["show", "TRACE", "--import", MODULE, "--summary", "--format", "markdown"],
        ["show", "TRACE", "--import", MODULE, "--summary", "--format", "svg"],
        ["check", SCENARIO, "--property", f"evil{CONTROLS}"],
        ["replay", CONTROLS],
    ],
)
def test_commands(command, trace_file, tmp_path, capsys):
    output = tmp_path / "out"
    output.touch()
    result = run_in_process(
        capsys, *(trace_file if word == "TRACE" else word for word in command), "-o", output
    )
    text = result.out + result.err + output.read_text(encoding="utf-8")
    assert "evil" in text
    assert not raw_controls(text)


def test_data_that_a_play_page_displays(tmp_path, capsys):
    run_in_process(capsys, "play", SCENARIO, "-o", tmp_path / "play.html")
    page = (tmp_path / "play.html").read_text(encoding="utf-8")
    data = json.loads(decompress(b64decode(re.search(r"eN[\w+/=]{200,}", page)[0])))
    shown = json.dumps(data, ensure_ascii=False)
    assert json.dumps(printable(CONTROLS))[1:-1] in shown
    assert not raw_controls(page + shown)


def test_what_pytest_prints(failure, tmp_path):
    with pytest.raises(CheckFailed) as failed:
        type("TestMine", (Fuzz,), {"scenario": controls, "traces": tmp_path})().test_keeps_its_properties()
    for text in (str(failure), str(failed.value), *failed.value.__notes__):
        assert r"\u202e" in text
        assert not raw_controls(text)


@pytest.mark.parametrize("form", ["text", "json", "html"])
def test_audit(form, tmp_path, capsys):
    dump, output = tmp_path / "cluster.json", tmp_path / "out"
    sample = (ROOT / "examples" / "cluster.json").read_text(encoding="utf-8")
    dump.write_text(sample.replace("north-1", f"north{json.dumps(CONTROLS)[1:-1]}"), encoding="utf-8")
    node = f"north{CONTROLS}"
    result = run_in_process(capsys, "audit", dump, "--drain", node, "--format", form, "-o", output)
    for text in (result.out, output.read_text(encoding="utf-8"), str(audit_cluster(dump, drain=node))):
        assert "evil" in text
        assert not raw_controls(text)
