"""Suggestions in reports work when followed, and messages name things as users see them."""

import json
import re

import pytest
from trace_files import edited_trace

pytestmark = pytest.mark.slow


@pytest.mark.stages("states")
def test_suggested_exemptions_suffice(run):
    arguments = ("check", "raft", "--terms", 1)
    result = run(*arguments)
    assert result.code == 14
    suggested = re.findall(r"--never\s+(\S+)", result.out)
    assert len(suggested) > 1
    assert run(*arguments, *(f"--never={name}" for name in suggested)).code == 0


def test_simulation_names_the_bounds_at_zero(run):
    text = " ".join(run("simulate", "raft", "--runs", 3, "--losses", 1).out.split())
    assert "Next raise the bounds that are 0 (--crashes, --duplicates, --cuts), try another" in text


def test_listing_aligns_each_section(run):
    for section in run("list", "--all").out.split("\n\n"):
        labels = re.findall(r"^  \S+ +(?=\S)", section, flags=re.MULTILINE)
        assert len(set(map(len, labels))) <= 1, section


def test_saved_figure_and_impossible_step(run, tmp_path):
    file, figure = tmp_path / "trace.json", tmp_path / "trace.svg"
    run("check", "raft", "--mutant", "vote-twice", "-o", file)
    assert run("show", file, "-o", figure).out.endswith(f"The figure is in {figure}\n")
    trace = json.loads(file.read_text("utf-8"))["trace"]
    first = next(index for index, action in enumerate(trace["actions"]) if action["kind"] == "deliver")
    file.write_text(
        json.dumps(edited_trace(trace, actions=trace["actions"][first:], steps=trace["steps"][first:]))
    )
    sentence = trace["steps"][first]["sentence"]
    assert f'not in flight: the step was recorded as "{sentence}"' in run("replay", file).err
