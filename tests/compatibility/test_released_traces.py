"""Traces written by earlier releases open, replay and can be cited under the same id.

``traces/RELEASE.jsonl`` holds the traces that a release shipped. ``traces/RELEASE-walks.jsonl`` holds random
runs that it recorded of its scenarios, which cover more kinds of action. From 0.2.0 on, the first file
has only the new traces. ``-programs`` and ``-stories`` have those of the release's programs. In the runs of
``-removed-leaders``, a leader goes on leading after its removal is committed. ``-generated`` has the
traces that ``show --format pytest`` embedded in tests. Never regenerate these files.
"""

import json
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from console import run_in_process
from narratives import STORED, TRACES
from seatrial import replay
from seatrial.checker.citation import make_citation
from seatrial.checker.trace.file import load, read
from seatrial.checker.trace.library import find_trace
from seatrial.registry.modules import load_module

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent
SINCE_0_3 = ["0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "1.0.0"]


def stored(suffix, releases=("0.1.0-first", "0.1.0")):
    """Yield a case for each trace, unless an earlier release has written exactly the same."""
    seen = set()
    for release in releases:
        file = Path(__file__).with_name("traces") / f"{release}{suffix}.jsonl"
        for line in file.read_text(encoding="utf-8").splitlines():
            if line not in seen:
                seen.add(line)
                trace = json.loads(line)
                yield pytest.param(trace, id=f"{release}-{trace['scenario']}-{trace['id']}")


@pytest.fixture(scope="module")
def committed():
    """The traces that ``trace/test_citation.py`` cites."""
    return [json.loads((TRACES / f"{name}.json").read_bytes()) for name in STORED]


@pytest.mark.parametrize(
    "trace",
    list(stored("", ["0.1.0-first", "0.1.0", "0.2.0", *SINCE_0_3])),
)
def test_a_shipped_trace_can_be_cited(trace, committed):
    """Citing replays the trace and compares every step with the file."""
    assert trace in committed or make_citation(read(trace, "trace"), Path("trace")).id == trace["id"]
    assert find_trace(trace["id"])["actions"] == trace["actions"]


@pytest.mark.parametrize("trace", list(stored("-walks", ["0.1.0-first", "0.1.0", *SINCE_0_3])))
def test_a_recorded_run_replays(trace):
    result = replay(trace)
    assert (result.trace.id, len(result.run)) == (trace["id"], len(trace["actions"]))


@pytest.fixture
def load_programs(monkeypatch):
    """Return a function that imports the modules that a trace names, as a release had them."""
    monkeypatch.setattr(sys, "path", [*sys.path])
    monkeypatch.setattr("seatrial.registry.modules._directories", [])

    def load_named(trace, release):
        references = [name for name in (trace["scenario"], trace["mutant"] or "") if ":" in name]
        for module in {name.partition(":")[0] for name in references}:
            monkeypatch.setitem(sys.modules, module, None)  # so that it is restored afterwards
            del sys.modules[module]
            load_module(str(HERE / release / "programs" / f"{module}.py"), module)

    return load_named


@pytest.mark.parametrize(
    ("release", "trace"),
    [
        pytest.param(release, *case.values, id=case.id)
        for release in ("0.2.0", "1.0.0")
        for case in stored("-programs", [release])
    ],
)
def test_a_trace_of_a_program_can_be_cited(release, trace, load_programs):
    load_programs(trace, release)
    assert make_citation(read(trace, "trace"), Path("trace")).id == trace["id"]


@pytest.mark.parametrize("trace", list(stored("-generated", ["0.1.0-first", "0.1.0", "0.2.0", "0.6.0"])))
def test_the_trace_of_a_generated_test_has_its_finding(trace, load_programs):
    load_programs(trace, "0.2.0" if "format_version" in trace else "0.1.0")
    result = replay(trace)
    assert (trace["id"], trace["finding"]) == (result.trace.id, result.finding)


@pytest.mark.parametrize(
    "trace",
    [
        *stored("-stories", SINCE_0_3),
        *stored("-removed-leaders", ["0.3.0"]),
    ],
)
def test_a_story_replays_and_can_be_cited(trace, monkeypatch):
    story = read(trace, "trace")
    result = replay(story)
    monkeypatch.setattr("seatrial.checker.citation.replay", lambda _: result)
    assert (len(result.run), result.trace.property) == (len(story.actions), story.property)
    assert (result.trace.title, result.trace.captions) == (story.title, story.captions)
    assert make_citation(story, Path("trace")).id == trace["id"]


@pytest.mark.parametrize("release", ["0.2.0", *SINCE_0_3])
def test_an_audit_report_opens(release):
    file = Path(__file__).with_name(release) / "audit-report.json"
    report = json.loads(file.read_text(encoding="utf-8"))
    assert (1, 3) == (report["format_version"], report["trace"]["format_version"])
    assert report["trace"]["id"] == replay(file).trace.id == make_citation(load(file), file).id


@pytest.mark.parametrize("release", SINCE_0_3[1:])
def test_a_report_of_events_opens(release, capsys):
    file = HERE / release / "programs" / "events-report.json"
    trace = json.loads(file.read_bytes())["trace"]
    result = run_in_process(capsys, "replay", file, "--format", "json")
    assert (12, trace["id"], trace["finding"]) == (result.code, result.json["id"], result.json["finding"])
    assert trace["id"] == run_in_process(capsys, "cite", file, "--format", "json").json["id"]


@pytest.mark.parametrize("release", SINCE_0_3)
def test_an_asyncio_failure_opens_and_fails_again(release, tmp_path, capsys):
    shutil.copytree(HERE / release / "programs", tmp_path, dirs_exist_ok=True)
    file = tmp_path / "asyncio-failure.json"
    failure = json.loads(file.read_bytes())
    shown = run_in_process(capsys, "show", file, "--verbose")
    assert (0, True) == (shown.code, failure["id"] in shown.out)
    program = f"{failure['test'].partition(':')[0]}.py"
    command = [sys.executable, "-m", "seatrial", "replay", file.name, "--import", program]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, encoding="utf-8", check=False)
    assert (12, True) == (done.returncode, failure["id"] in done.stdout), done.stdout + done.stderr


def test_a_trace_with_numbered_messages_replays_without_merging():
    load_module(str(HERE / "ordered_pings.py"), "ordered_pings")
    result = replay(HERE / "traces" / "0.1.0-ordered-pings.json")
    assert (result.finding, result.seen_after) == ("server.pings is 2", 3)


@pytest.mark.parametrize("trace", list(stored("-payloads", ["0.1.0"])))
def test_a_trace_with_earlier_snapshots_replays_and_can_be_cited(trace):
    load_module(str(Path(__file__).with_name("payloads.py")), "payloads")
    result = replay(trace)
    assert (result.trace.id, result.seen_after) == (trace["id"], 2)
    assert make_citation(read(trace, "trace"), Path("trace")).id == trace["id"]
