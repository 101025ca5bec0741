"""Trace files: id computation, and error messages for damaged files."""

import json
import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from console import ROOT, CliResult, assert_usage_error, run_in_process, start_subprocess, wait_for_exit
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from trace_files import (
    DEADLOCK_TRACE,
    STOLEN_FORK_TRACE,
    VOTE_TWICE_TRACE,
    TraceJson,
    canonical,
    edited_trace,
    id_of,
    write,
)

from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import WrongUsage

pytestmark = pytest.mark.slow

Run = Callable[..., CliResult]


FIELDS = ("id", "scenario", "parameters", "mutant", "property", "finding", "actions", "steps")


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """Return a path for a trace file."""
    return tmp_path / "trace.json"


@pytest.mark.parametrize(
    "trace", [VOTE_TWICE_TRACE, STOLEN_FORK_TRACE, DEADLOCK_TRACE], ids=["votes", "forks", "stuck"]
)
def test_id_can_be_recomputed(trace: TraceJson) -> None:
    """An independent implementation of the documented algorithm gives the same id."""
    assert trace["id"] == id_of(trace)


def test_id_is_stable_across_releases() -> None:
    """Ids may be cited, so they must never change."""
    assert DEADLOCK_TRACE["id"] == "ST-UPCXMIKUPB"


def test_id_hashes_non_ascii_text_as_utf8(file: Path) -> None:
    assert canonical({"b": "Å", "a": None}) == '{"a":null,"b":"Å"}'
    trace = edited_trace(STOLEN_FORK_TRACE, scenario="Ångström")
    with pytest.raises(WrongUsage, match="there is no scenario 'Ångström'"):
        replay(load(write(file, trace)))


def test_trace_is_independent_of_engine_and_hash_seed() -> None:
    arguments = (
        "check",
        "raft",
        "--mutant",
        "vote-twice",
        "--property",
        "election-safety",
        "--format",
        "json",
    )
    seeds = {"reference": "1", "compiled": "2"}
    processes = [
        start_subprocess(*arguments, "--engine", engine, PYTHONHASHSEED=seed)
        for engine, seed in seeds.items()
    ]
    assert [wait_for_exit(process).json["trace"] for process in processes] == [VOTE_TWICE_TRACE] * 2


def test_id_depends_only_on_replay_inputs() -> None:
    """The scenario, parameters, mutant and actions affect the id; descriptive fields do not."""
    for edit in (
        {"scenario": "raft-election"},
        {"parameters": {**VOTE_TWICE_TRACE["parameters"], "terms": 2}},
        {"mutant": None},
        {"actions": VOTE_TWICE_TRACE["actions"][:-1]},
    ):
        assert id_of({**VOTE_TWICE_TRACE, **edit}) != VOTE_TWICE_TRACE["id"]
    assert id_of({**VOTE_TWICE_TRACE, "steps": [], "finding": "", "property": ""}) == VOTE_TWICE_TRACE["id"]


def test_full_report_loads_as_a_trace(run: Run, tmp_path: Path) -> None:
    report = tmp_path / "report.json"
    run("check", "raft", "--mutant", "vote-twice", "--property", "election-safety", "-o", report)
    assert load(report) == load(write(tmp_path / "trace.json", VOTE_TWICE_TRACE))


def test_key_order_and_whitespace_are_ignored(file: Path) -> None:
    file.write_text(json.dumps(dict(reversed(VOTE_TWICE_TRACE.items())), indent=7), encoding="utf-8")
    assert load(file) == load(write(file.with_name("plain.json"), VOTE_TWICE_TRACE))


def test_passing_report_with_a_trace_is_rejected(run: Run, file: Path) -> None:
    report = {"verdict": "holds", "trace": STOLEN_FORK_TRACE}
    assert_usage_error(
        run("replay", write(file, report)), "is damaged: its verdict is 'holds', but it has a trace"
    )


@pytest.mark.parametrize("command", ["replay", "show"])
@pytest.mark.parametrize(
    "content",
    [
        b"",
        b"\n",
        b"seatrial",
        b"\x7fELF\x02\x01\x01\x00\xff\xfe",
        json.dumps(VOTE_TWICE_TRACE).encode()[:-100],
        b"[" * 100_000,
        b"9" * 5_000,
    ],
    ids=["empty", "blank", "text", "binary", "truncated", "deeply-nested", "huge-integer"],
)
def test_invalid_json_is_rejected(run: Run, file: Path, command: str, content: bytes) -> None:
    file.write_bytes(content)
    assert_usage_error(run(command, file), f"{file} is not a trace file: it is not JSON (")


@pytest.mark.parametrize(
    "content",
    [
        None,
        3,
        "ST-UPCXMIKUPB",
        [],
        [VOTE_TWICE_TRACE],
        {},
        {"actions": {}},
        {"#meta": {"format": "ITF"}, "vars": ["x"], "states": [{"#meta": {"index": 0}, "x": 1}]},
        {"verdict": "violated", "trace": "ST-UPCXMIKUPB"},
        {"verdict": "violated", "trace": {}},
    ],
)
def test_unrelated_json_is_rejected(run: Run, file: Path, content: object) -> None:
    assert_usage_error(
        run("replay", write(file, content)), f"{file} is not a trace file: it must be an object with id"
    )


def test_report_without_trace_is_rejected(run: Run, file: Path) -> None:
    run("check", "dining:scenario", "-o", file, "--engine", "reference")
    assert_usage_error(run("replay", file), f"{file} is a report without a trace: nothing was violated")


def test_directory_is_rejected(run: Run, tmp_path: Path) -> None:
    assert_usage_error(run("show", tmp_path), f"{tmp_path} cannot be read: Is a directory")


@pytest.mark.parametrize("field", [field for field in FIELDS if field != "actions"])
def test_missing_field_is_named(run: Run, file: Path, field: str) -> None:
    content = {name: value for name, value in VOTE_TWICE_TRACE.items() if name != field}
    assert_usage_error(
        run("replay", write(file, content)),
        f"{file} is damaged: required field missing @ $.{field}",
    )


@pytest.mark.parametrize(
    ("field", "value", "message"),
    [
        ("id", 7, "expected str @ $.id"),
        ("id", None, "expected str @ $.id"),
        ("scenario", ["raft"], "expected str @ $.scenario"),
        ("parameters", [["servers", 3]], "expected an object @ $.parameters"),
        ("parameters", {"servers": "3"}, "invalid --servers: 3; use an integer from 1 to 7"),
        (
            "parameters",
            {"servers": 3.0},
            "expected int | str | None @ $.parameters['servers']",
        ),
        (
            "parameters",
            {"servers": True},
            "expected int | str | None @ $.parameters['servers']",
        ),
        ("mutant", False, "expected str | None @ $.mutant"),
        ("property", None, "expected str @ $.property"),
        ("actions", ["n1 times out"], "expected an object @ $.actions[0]"),
        ("actions", [None], "expected an object @ $.actions[0]"),
        ("steps", [7], "expected Step @ $.steps[0]"),
        ("steps", ["n1 times out"], "expected an object @ $.steps[0]"),
        (
            "steps",
            [{"sentence": "", "changes": [{}]}],
            "missing @ $.steps[0].changes[0].process, and 3 more",
        ),
        ("steps", "none", "expected tuple @ $.steps"),
        ("steps", {"1": "n1 times out"}, "expected tuple @ $.steps"),
        (
            "steps",
            [*VOTE_TWICE_TRACE["steps"][:4], {**VOTE_TWICE_TRACE["steps"][4], "sent": 7}],
            "expected tuple @ $.steps[4].sent",
        ),
        (
            "steps",
            [{**VOTE_TWICE_TRACE["steps"][0], "sent": [None]}],
            "expected str @ $.steps[0].sent[0]",
        ),
        ("steps", [{**VOTE_TWICE_TRACE["steps"][0], "why": ""}], "extra fields found (why) @ $.steps[0]"),
        ("loop", "1", "expected int | None @ $.loop"),
        ("fair", 1, "expected bool @ $.fair"),
        ("colour", "red", "extra fields found (colour) @ $"),
    ],
)
def test_mistyped_or_unknown_field_is_located(
    run: Run, file: Path, field: str, value: object, message: str
) -> None:
    assert_usage_error(
        run("replay", write(file, {**VOTE_TWICE_TRACE, field: value})), f"{file} is damaged: ", message
    )


@pytest.mark.parametrize(
    "fields",
    [
        {"id": "ST-AAAAAAAAAA"},
        {"id": ""},
        {"scenario": "raft-election"},
        {"parameters": {**VOTE_TWICE_TRACE["parameters"], "terms": 2}},
        {"parameters": {}},
        {"mutant": None},
        {"mutant": "quorum-half"},
        {"actions": []},
        {"actions": VOTE_TWICE_TRACE["actions"][::-1]},
        {"actions": [{**VOTE_TWICE_TRACE["actions"][0], "kind": "crash"}, *VOTE_TWICE_TRACE["actions"][1:]]},
    ],
)
def test_id_mismatch_is_rejected(run: Run, file: Path, fields: TraceJson) -> None:
    """The error shows both the stored and the recomputed id."""
    content = {**VOTE_TWICE_TRACE, **fields}
    assert_usage_error(
        run("replay", write(file, content)),
        f"{file} is damaged: its id is {content['id']}, but its scenario, parameters, mutant and "
        f"actions hash to {id_of(content)}",
    )


def test_lone_surrogate_is_rejected(run: Run, file: Path) -> None:
    """JSON can represent a lone surrogate, but UTF-8 cannot."""
    assert_usage_error(
        run("replay", write(file, {**VOTE_TWICE_TRACE, "mutant": "\ud83d"})),
        f"{file} is damaged: it contains an unpaired Unicode surrogate",
    )


# Random corruption

COMMITTED = sorted((ROOT / "seatrial" / "traces").glob("*/*.json"))
SMALL = [path for path in COMMITTED if path.stat().st_size < 12_000]
"""Traces that replay quickly."""

Location = tuple[Any, Any]
"""A JSON container and a key or index into it."""


def locations(value: Any) -> list[Location]:
    """Return the location of every nested value in a JSON document."""
    items: list[tuple[Any, Any]] = []
    if isinstance(value, dict):
        items = list(value.items())
    elif isinstance(value, list):
        items = list(enumerate(value))
    return [location for key, child in items for location in ((value, key), *locations(child))]


JSON_VALUES = st.one_of(
    st.none(), st.booleans(), st.integers(-2, 9), st.just(1.5), st.text(max_size=4), st.just([]), st.just({})
)


@st.composite
def damaged(draw: st.DrawFn) -> TraceJson:
    """Draw a committed trace with a few random corruptions, sometimes with a recomputed id."""
    content: TraceJson = json.loads(draw(st.sampled_from(SMALL)).read_text(encoding="utf-8"))
    for _ in range(draw(st.integers(1, 3))):
        candidates = locations(content)
        if not candidates:
            break
        container, key = draw(st.sampled_from(candidates))
        match draw(st.sampled_from(["delete", "replace", "swap", "add"])):
            case "delete":
                del container[key]
            case "replace":
                container[key] = draw(JSON_VALUES)
            case "swap":
                other, other_key = draw(st.sampled_from(candidates))
                value = json.loads(json.dumps(container[key]))
                container[key], other[other_key] = json.loads(json.dumps(other[other_key])), value
            case _ if isinstance(container, dict):
                container[draw(st.text(max_size=4))] = draw(JSON_VALUES)
            case _:
                container.insert(key, draw(JSON_VALUES))
    if draw(st.booleans()) and {"scenario", "parameters", "mutant", "actions"} <= content.keys():
        content["id"] = id_of(content)
    return content


@settings(max_examples=60, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(content=damaged(), command=st.sampled_from(["show", "replay", "cite"]))
def test_random_damage_never_crashes(
    capsys: pytest.CaptureFixture[str],
    tmp_path_factory: pytest.TempPathFactory,
    content: TraceJson,
    command: str,
) -> None:
    """A corrupted file either gives a one-line error with exit code 2 or is still a valid trace."""
    file = write(tmp_path_factory.mktemp("damaged") / "trace.json", content)
    result = run_in_process(capsys, command, file)
    if result.code == 2:
        assert_usage_error(result)
        assert not re.search(r"Error|cattrs|NoneType|Traceback|object at 0x", result.err), result.err
    else:
        assert result.err == ""
        assert result.code in ({0, 11, 12, 13, 20} if command == "replay" else {0})
        loaded = load(file)
        assert loaded.id == id_of(content if "actions" in content else content["trace"])
