"""Replaying traces: reproduced and fixed violations, and rejected files and steps."""

import json
import os
import shlex
import subprocess
import sys
from collections.abc import Callable, Iterator
from importlib import import_module
from pathlib import Path

import pytest
from console import ROOT, CliResult, assert_usage_error
from trace_files import (
    DEADLOCK_TRACE,
    STOLEN_FORK_TRACE,
    VOTE_TWICE_TRACE,
    TraceJson,
    action_json,
    edited_trace,
    id_of,
    trace_of,
    write,
)

from seatrial.article import catalogue as plugin
from seatrial.checker.check import check
from seatrial.checker.search.engines import Engine
from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import WrongUsage
from seatrial.core.property import PropertyKind
from seatrial.registry.catalogue import scenarios
from seatrial.stored.names import current_property

pytestmark = pytest.mark.slow

Run = Callable[..., CliResult]


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """Return a path for a trace file."""
    return tmp_path / "trace.json"


def load_json(path: Path) -> TraceJson:
    content: TraceJson = json.loads(path.read_text(encoding="utf-8"))
    return content


@pytest.mark.parametrize(
    ("scenario", "mutant"),
    [
        ("raft", "quorum-half"),
        ("raft", "vote-twice"),
        ("raft", "ack-before-fsync"),
        ("dining:scenario", "dining:Grabs"),
    ],
)
def test_round_trip(run: Run, file: Path, scenario: str, mutant: str) -> None:
    """A trace written by `check` replays to an identical trace and violation message."""
    report = check(scenario, mutant=mutant, engine=Engine("reference"))
    assert report.trace is not None
    write(file, report.trace.as_json())
    replayed = replay(load(file))
    assert replayed.trace == report.trace
    assert (replayed.finding, replayed.seen_after) == (report.trace.finding, len(report.trace.actions))
    assert run("replay", file).code == 12
    assert run("show", file, "--format", "json").json == json.loads(json.dumps(report.trace.as_json()))


def test_trace_of_a_renamed_property_uses_the_new_name(run: Run, file: Path) -> None:
    written = load_json(ROOT / "seatrial" / "traces" / "claims" / "backup-rebuilds.json")
    write(file, written | {"property": "a-restore-loses-nothing"})
    replayed = replay(file)
    assert (replayed.trace.property, replayed.kind) == ("restore-loses-write", PropertyKind.SOMETIMES)
    assert replayed.finding == written["finding"]
    assert "reaches restore-loses-write" in run("show", file).out


def test_renamed_properties_exist() -> None:
    """Every rename points to a property of a built-in or plugin scenario."""
    names = {prop.name for scenario in (*scenarios(), *plugin.SCENARIOS) for prop in scenario.all_properties}
    table = load_json(ROOT / "seatrial" / "stored" / "names.json")
    assert set(map(current_property, table["negated_witnesses"])) <= names


def test_step_descriptions_are_regenerated_from_actions(run: Run, file: Path) -> None:
    edit = {"steps": [{"sentence": "nothing happens", "changes": [], "sent": []}]}
    write(file, edited_trace(STOLEN_FORK_TRACE, **edit))
    assert run("show", file, "--format", "json").json == STOLEN_FORK_TRACE
    shown = run("show", file).out
    assert "Counterexample: p2 snatched f1 from p1.\n" in shown
    assert "  2. p2 takes f1\n" in shown
    assert "nothing happens" not in shown


@pytest.mark.parametrize("command", ["show", "replay", "cite"])
@pytest.mark.parametrize(
    ("edit", "message"),
    [
        (
            {"finding": "all is well"},
            "finding: the file has 'all is well', the replay 'p2 snatched f1 from",
        ),
        (
            {"property": "deadlock", "finding": "p2 snatched f1 from p1"},
            "property: the file has 'deadlock', the replay 'no-fork",
        ),
    ],
)
def test_edited_violation_or_property_is_rejected(
    run: Run, file: Path, command: str, edit: TraceJson, message: str
) -> None:
    assert_usage_error(
        run(command, write(file, {**STOLEN_FORK_TRACE, **edit})),
        f"{file}",
        message,
        "the file was edited, or",
    )


def test_reworded_violation_message_is_accepted(run: Run, file: Path) -> None:
    """An older file replays if its message mentions the same processes."""
    write(file, {**STOLEN_FORK_TRACE, "finding": "f1 of p1 was taken by p2"})
    assert "p2 snatched f1 from p1" in run("replay", file).out


def test_fixed_violation_exits_with_zero(run: Run, file: Path) -> None:
    """Every step is still enabled, but the property now holds."""
    violating = trace_of("raft", "quorum-half", "election-safety")
    correct = edited_trace(violating, mutant=None)
    write(file, correct)
    result = run("replay", file)
    message = f"{correct['id']}: no longer reproduces: every step is possible, and election-safety holds.\n"
    assert (result.code, result.out, result.err) == (0, message, "")
    assert run("replay", file, "--format", "json").json == {
        "id": correct["id"],
        "violated": False,
        "finding": None,
        "why_gone": "election-safety holds",
    }


def test_show_marks_a_fixed_violation(run: Run, file: Path) -> None:
    """The output quotes the stored violation and says that it no longer occurs."""
    write(file, edited_trace(trace_of("raft", "quorum-half", "election-safety"), mutant=None))
    result = run("show", file)
    assert (result.code, result.err) == (0, "")
    assert result.out.startswith(
        "Originally recorded: n1 and n2 were both elected in term 1.\n"
        "With the current model, election-safety holds.\n"
        "  it is about election-safety: “"
    )
    assert "role follower → candidate" in result.out
    assert "role follower → leader" not in result.out


def test_fixed_deadlock(run: Run, file: Path) -> None:
    """The final state now has an enabled action."""
    write(file, edited_trace(DEADLOCK_TRACE, actions=DEADLOCK_TRACE["actions"][:1]))
    result = run("replay", file)
    assert (result.code, result.out) == (
        0,
        (
            f"{id_of(load_json(file))}: no longer reproduces: "
            "every step is possible, and there is no deadlock.\n"
        ),
    )


def test_violation_before_the_last_step_counts(run: Run, file: Path) -> None:
    p2_releases = action_json(
        "eat", ("p2", {"type": "PutBack"}), ("f2", {"type": "PutBack"}), ("f1", {"type": "PutBack"})
    )
    p2_takes_f2 = action_json(
        "take", ("p2", {"type": "Take", "fork": "f2"}), ("f2", {"type": "TakenBy", "philosopher": "p2"})
    )
    write(
        file,
        edited_trace(STOLEN_FORK_TRACE, actions=[*STOLEN_FORK_TRACE["actions"], p2_takes_f2, p2_releases]),
    )
    result = run("replay", file)
    assert result.code == 12
    assert result.out.endswith(": reproduced after 2 steps: p2 snatched f1 from p1.\n")


def test_violation_in_the_initial_state(run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The trace has no steps and still replays."""
    (tmp_path / "hopeless.py").write_text(
        "import dining, attrs\n"
        "from seatrial.core import Shape, always\n"
        "@always(Shape.ONE, dining.Fork, cites='')\n"
        "def no_forks(fork):\n"
        "    '''There are no forks.'''\n"
        "    return f'there is {fork.id}'\n"
        "scenario = attrs.evolve(dining.scenario, properties=(no_forks,))\n",
        encoding="utf-8",
    )
    monkeypatch.syspath_prepend(tmp_path)
    file = tmp_path / "report.json"
    result = run("check", "hopeless:scenario", "-o", file, "--engine", "reference")
    assert result.code == 12
    assert "Counterexample: there is f1.\n  violates no-forks: “There are no forks.”\n" in result.out
    assert ", 0 steps (the initial state)\n" in result.out
    replayed = run("replay", file)
    assert (replayed.code, replayed.out.partition(": ")[2]) == (
        12,
        "reproduced after 0 steps: there is f1.\n",
    )


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"scenario": "rafd"}, "there is no scenario 'rafd'; did you mean raft"),
        ({"scenario": "json:raft"}, "the module 'json' has no 'raft'"),
        ({"mutant": "vote-thrice"}, "raft has no mutant 'vote-thrice'; did you mean vote-twice?"),
        ({"mutant": ""}, "raft has no mutant ''; expected one of 23, such as "),
        ({"property": "safety"}, "raft has no property 'safety'; did you mean "),
        ({"parameters": {"servers": 99}}, "invalid --servers: 99; use an integer from 1 to 7"),
        ({"parameters": {"servers": None}}, "invalid --servers: none; use an integer"),
        ({"parameters": {"seats": 2}}, "raft has no parameter 'seats'"),
        ({"parameters": {"in-flight": 1}}, "invalid --in-flight: 1. Use at least 2, or none "),
    ],
)  # fmt: skip
def test_unknown_names_and_invalid_parameters_are_rejected(
    run: Run, file: Path, fields: TraceJson, message: str
) -> None:
    content = edited_trace(VOTE_TWICE_TRACE, **fields)
    assert_usage_error(
        run("replay", write(file, content)), f"{file if 'scenario' in fields else content['id']}: {message}"
    )


@pytest.fixture
def untrusted_trace(run: Run, tmp_path: Path) -> Iterator[Path]:
    """Return a trace that names a module which creates a marker file when imported."""
    tmp_path.joinpath("untrusted_model.py").write_text(
        "import pathlib\npathlib.Path('imported').touch()\nfrom dining import Grabs, scenario\n",
        encoding="utf-8",
    )
    content = edited_trace(
        STOLEN_FORK_TRACE, scenario="untrusted_model:scenario", mutant="untrusted_model:Grabs"
    )
    tmp_path.joinpath("traces").mkdir()
    yield write(tmp_path / "traces" / "trace.json", content)
    sys.modules.pop("untrusted_model", None)


@pytest.mark.parametrize("template", ["replay {}", "show {}", "cite {}", "gallery site --traces traces"])
def test_a_trace_runs_no_code(run: Run, untrusted_trace: Path, template: str) -> None:
    """A module named only by a trace is not imported without `--import`."""
    command = template.format(untrusted_trace).split()
    message = (
        "needs a module that is not part of seatrial, and its code would run (if you trust it, add --import"
    )
    assert_usage_error(run(*command), f"traces/trace.json {message} untrusted_model);")
    assert not Path("imported").exists()
    result = run(*command, "--import", "untrusted_model")
    assert (result.code, result.err) == (12 if command[0] == "replay" else 0, "")
    assert Path("imported").exists()


def test_already_imported_module_needs_no_option(untrusted_trace: Path) -> None:
    with pytest.raises(WrongUsage, match="--import untrusted_model"):
        replay(untrusted_trace)
    import_module("untrusted_model")
    assert (
        replay(untrusted_trace).finding
        == replay(load_json(untrusted_trace)).finding
        == STOLEN_FORK_TRACE["finding"]
    )


def test_suggested_import_option_is_escaped(run: Run, file: Path) -> None:
    """Shell metacharacters are quoted and control characters are escaped."""
    write(file, edited_trace(STOLEN_FORK_TRACE, mutant="x';\n$(reboot):Grabs"))
    option = shlex.split(run("replay", file).err.partition("add ")[2].rpartition("); ")[0])
    assert option == ["--import", "x';\\n$(reboot)"]


def test_local_file_does_not_shadow_a_library(tmp_path: Path) -> None:
    """A jinja2.py in the working directory is not imported when rendering HTML."""
    file = (
        ROOT / "seatrial" / "traces" / "claims" / "apiserver-authorises.json"
    )  # its mutant is given as module:Class
    tmp_path.joinpath("jinja2.py").write_text("raise SystemExit('imported')", encoding="utf-8")
    program = "import sys; sys.path.remove(''); from seatrial.cli.main import main; main()"
    result = subprocess.run(
        [sys.executable, "-c", program, "show", file, "--format", "html"],
        cwd=tmp_path,
        env={**os.environ, "PYTHONPATH": str(ROOT)},
        capture_output=True,
        check=False,
    )
    assert (result.returncode, result.stderr) == (0, b"")


def test_delivery_of_a_missing_message_is_rejected(run: Run, file: Path) -> None:
    """The error gives the step number and the message."""
    first, _, *rest = VOTE_TWICE_TRACE["actions"]
    assert_usage_error(
        run("replay", write(file, edited_trace(VOTE_TWICE_TRACE, actions=[first, *rest]))),
        ": step 2 is not enabled (deliver): its message is not in flight: "
        '{"destination":"n1","payload":{"term":1,"type":"RequestVoteResponse","vote_granted":true},"source":"n2"',
    )


def test_disabled_event_is_rejected(run: Run, file: Path) -> None:
    """The error describes the action and names the process that does not accept it."""
    trace = edited_trace(STOLEN_FORK_TRACE, mutant=None)
    assert_usage_error(
        run("replay", write(file, trace)),
        f"{trace['id']}: step 2 is not enabled (p2 takes f1): "
        "f1 does not accept TakenBy in its current state",
    )


def test_unknown_action_kind_is_rejected(run: Run, file: Path) -> None:
    """The error lists the kinds that the scenario has with these parameters."""
    crash = action_json(
        "crash", ("environment", {"type": "Spend", "field": "crashes"}), ("n1", {"type": "Crash"})
    )
    assert_usage_error(
        run("replay", write(file, edited_trace(VOTE_TWICE_TRACE, actions=[crash]))),
        ": step 1 has an unknown kind: 'crash'; the model has deliver, send, request, time-out",
    )
    assert_usage_error(
        run("replay", write(file, edited_trace(VOTE_TWICE_TRACE, actions=[{}]))),
        ": step 1 has an unknown kind: None",
    )


def test_action_of_an_unknown_process_is_rejected(run: Run, file: Path) -> None:
    n9 = action_json("time-out", ("n9", {"type": "ElectionTimeout"}))
    assert_usage_error(
        run("replay", write(file, edited_trace(VOTE_TWICE_TRACE, actions=[n9]))),
        ": step 1 is not enabled (time-out): there is no process n9 (did you mean n3?)",
    )


def test_step_beyond_a_bound_is_rejected(run: Run, file: Path) -> None:
    time_out = VOTE_TWICE_TRACE["actions"][0]
    assert_usage_error(
        run("replay", write(file, edited_trace(VOTE_TWICE_TRACE, actions=[time_out, time_out]))),
        ": step 2 is not enabled (n1 times out and becomes a candidate): it exceeds the bound on terms",
    )


@pytest.mark.parametrize("term", [1.0, True, "1"])
def test_action_values_must_match_in_type(run: Run, file: Path, term: object) -> None:
    """1, 1.0 and True are equal in Python, but denote different actions."""
    actions = json.loads(json.dumps(VOTE_TWICE_TRACE["actions"]))
    assert actions[1]["message"]["payload"]["term"] == 1
    actions[1]["message"]["payload"]["term"] = term
    assert_usage_error(
        run("replay", write(file, edited_trace(VOTE_TWICE_TRACE, actions=actions))),
        ": step 2 is not enabled (deliver)",
    )


def test_action_with_an_extra_key_is_rejected(run: Run, file: Path) -> None:
    action = {**VOTE_TWICE_TRACE["actions"][0], "comment": "here it begins"}
    assert_usage_error(
        run("replay", write(file, edited_trace(VOTE_TWICE_TRACE, actions=[action]))),
        ": step 1 is not enabled (time-out)",
    )


def test_step_after_a_deadlock_is_rejected(run: Run, file: Path) -> None:
    assert_usage_error(
        run("replay", write(file, edited_trace(DEADLOCK_TRACE, actions=DEADLOCK_TRACE["actions"] * 2))),
        ": step 3 is not enabled (p1 takes f1)",
    )
