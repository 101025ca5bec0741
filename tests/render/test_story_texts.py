"""The title and the captions of a story stay text in every format."""

import json

import pytest

from seatrial import Cluster
from seatrial.render import TRACE_FORMATS, markdown, mermaid


@pytest.fixture
def run_on_story(run, tmp_path):
    def run_on_story(command, title, caption="a phase"):
        cluster = Cluster("raft", servers=1)
        cluster.elect("n1")
        content = {**cluster.trace.as_json(), "title": title, "captions": [{"start": 0, "text": caption}]}
        file = tmp_path / "story.json"
        file.write_text(json.dumps(content), encoding="utf-8")
        return run(command, file)

    return run_on_story


@pytest.mark.slow
@pytest.mark.parametrize(
    "command", ["cite", "show --summary --format svg", *(f"show --format {name}" for name in TRACE_FORMATS)]
)
def test_a_blank_title_is_no_title(run_on_story, command):
    result = run_on_story(command, " \n")
    assert (0, run_on_story(command, None).out) == (result.code, result.out)


def test_a_blank_caption_is_refused(run_on_story):
    result = run_on_story("show --summary", "a title", caption=" ")
    assert 2 == result.code
    assert "captions is blank" in result.err


@pytest.mark.parametrize(
    ("command", "title", "expected"),
    [
        ("cite", "a } b", r"a \textbraceright{} b"),
        ("cite", "a <\n{", r"a \csname textless\endcsname{} \textbraceleft{}"),
        ("show --format mermaid", "%%{init}%% $$x$$ &lt", "#37;#37;{init}#37;#37; #36;#36;x#36;#36; #38;lt"),
        ("show --format markdown", "a $x^2$", r"a \$x^2\$"),
        ("show --summary --format markdown", "a $x^2$", r"a \$x^2\$"),
        ("show --format dot", "a &lt; b", "a &amp;lt; b"),
    ],
)
def test_syntax_is_escaped(run_on_story, command, title, expected):
    assert expected in run_on_story(command, title).out


def test_mermaid_options_are_escaped():
    assert "wrap#58; x" == mermaid.escaped("wrap: x")
    assert "style#58;#35;1" == mermaid.escaped("style:#1")


def test_a_code_span_stays_on_one_line():
    assert "`a # b`" == markdown.code("a\n# b")
