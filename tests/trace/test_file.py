"""A trace file: an id that anyone can recompute, and what is said of a damaged one."""

import json
import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from console import ROOT, Ran, assert_refused, ended, started, typed
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from trace_files import FORKS, STUCK, VOTES, Content, canonical, changed, id_of, write

from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import WrongUsage

Run = Callable[..., Ran]


FIELDS = ("id", "scenario", "parameters", "mutant", "property", "finding", "actions", "steps")


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """Return where a trace can be written."""
    return tmp_path / "trace.json"


@pytest.mark.parametrize("trace", [VOTES, FORKS, STUCK], ids=["votes", "forks", "stuck"])
def test_id_can_be_recomputed(trace: Content) -> None:
    """The id follows from the scenario, the parameters, the mutant and the actions by the recipe alone."""
    assert trace["id"] == id_of(trace)


def test_id_is_for_ever() -> None:
    """The id of a trace is the same in every release: it may be cited."""
    assert STUCK["id"] == "ST-UPCXMIKUPB"


def test_id_beyond_ascii(file: Path) -> None:
    """What is not ASCII goes into the id as UTF-8, not as an escape."""
    assert canonical({"b": "Å", "a": None}) == '{"a":null,"b":"Å"}'
    trace = changed(FORKS, scenario="Ångström")
    with pytest.raises(WrongUsage, match="there is no scenario 'Ångström'"):
        replay(load(write(file, trace)))


def test_id_is_the_same_everywhere() -> None:
    """Two runs of the program, whatever the order of their sets, give the same trace, on either engine."""
    words = ("check", "raft", "--mutant", "vote-twice", "--property", "election-safety", "--format", "json")
    seeds = {"reference": "1", "compiled": "2"}
    programs = [started(*words, "--engine", one, PYTHONHASHSEED=seed) for one, seed in seeds.items()]
    assert [ended(program).json["trace"] for program in programs] == [VOTES] * 2


def test_id_says_what_is_replayed() -> None:
    """Another scenario, parameter, mutant or action makes another id; what is only told does not."""
    for other in (
        {"scenario": "raft-election"},
        {"parameters": {**VOTES["parameters"], "terms": 2}},
        {"mutant": None},
        {"actions": VOTES["actions"][:-1]},
    ):
        assert id_of({**VOTES, **other}) != VOTES["id"]
    assert id_of({**VOTES, "steps": [], "finding": "", "property": ""}) == VOTES["id"]


def test_report_in_place_of_a_trace(run: Run, tmp_path: Path) -> None:
    """A file with the whole report is accepted in place of one with the trace alone."""
    report = tmp_path / "report.json"
    run("check", "raft", "--mutant", "vote-twice", "--property", "election-safety", "-o", report)
    assert load(report) == load(write(tmp_path / "trace.json", VOTES))


def test_layout_of_the_file(file: Path) -> None:
    """The order of the keys and the space between them do not matter."""
    file.write_text(json.dumps(dict(reversed(VOTES.items())), indent=7), encoding="utf-8")
    assert load(file) == load(write(file.with_name("plain.json"), VOTES))


def test_a_report_that_contradicts_itself(run: Run, file: Path) -> None:
    """A report that says that all holds, and has a trace, was edited."""
    report = {"verdict": "holds", "trace": FORKS}
    assert_refused(
        run("replay", write(file, report)), "is damaged: its verdict is 'holds', and it has a trace"
    )


@pytest.mark.parametrize("command", ["replay", "show"])
@pytest.mark.parametrize(
    "content",
    [
        b"",
        b"\n",
        b"seatrial",
        b"\x7fELF\x02\x01\x01\x00\xff\xfe",
        json.dumps(VOTES).encode()[:-100],
        b"[" * 100_000,
        b"9" * 5_000,
    ],
    ids=["empty", "blank", "text", "binary", "cut", "deep", "long"],
)
def test_not_json(run: Run, file: Path, command: str, content: bytes) -> None:
    """A file that is not JSON is refused with one sentence."""
    file.write_bytes(content)
    assert_refused(run(command, file), f"{file} is no trace file: it is not JSON (")


@pytest.mark.parametrize(
    "content",
    [
        None,
        3,
        "ST-UPCXMIKUPB",
        [],
        [VOTES],
        {},
        {"actions": {}},
        {"#meta": {"format": "ITF"}, "vars": ["x"], "states": [{"#meta": {"index": 0}, "x": 1}]},
        {"verdict": "violated", "trace": "ST-UPCXMIKUPB"},
        {"verdict": "violated", "trace": {}},
    ],
)
def test_other_json(run: Run, file: Path, content: object) -> None:
    """JSON of another kind, from another tool say, is no trace file."""
    assert_refused(
        run("replay", write(file, content)), f"{file} is no trace file (expected an object with id"
    )


def test_report_without_trace(run: Run, file: Path) -> None:
    """A report in which nothing was violated has nothing to replay."""
    run("check", "dining:scenario", "-o", file, "--engine", "reference")
    assert_refused(run("replay", file), f"{file} is a report without a trace: nothing was violated")


def test_folder(run: Run, tmp_path: Path) -> None:
    """A folder is no trace file."""
    assert_refused(run("show", tmp_path), f"{tmp_path} cannot be read: Is a directory")


@pytest.mark.parametrize("field", [field for field in FIELDS if field != "actions"])
def test_missing_field(run: Run, file: Path, field: str) -> None:
    """A trace that lacks a field is damaged, and the field is named."""
    content = {name: value for name, value in VOTES.items() if name != field}
    assert_refused(
        run("replay", write(file, content)),
        f"{file} is damaged: required field missing @ $.{field}",
    )


@pytest.mark.parametrize(
    ("field", "value", "where"),
    [
        ("id", 7, "expected str @ $.id"),
        ("id", None, "expected str @ $.id"),
        ("scenario", ["raft"], "expected str @ $.scenario"),
        ("parameters", [["servers", 3]], "expected an object @ $.parameters"),
        ("parameters", {"servers": "3"}, "invalid --servers: 3 (expected an integer from 1 to 7)"),
        (
            "parameters",
            {"servers": 3.0},
            "expected int | None @ $.parameters['servers']",
        ),
        (
            "parameters",
            {"servers": True},
            "expected int | None @ $.parameters['servers']",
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
            [*VOTES["steps"][:4], {**VOTES["steps"][4], "sent": 7}],
            "expected tuple @ $.steps[4].sent",
        ),
        (
            "steps",
            [{**VOTES["steps"][0], "sent": [None]}],
            "expected str @ $.steps[0].sent[0]",
        ),
        ("steps", [{**VOTES["steps"][0], "why": ""}], "extra fields found (why) @ $.steps[0]"),
        ("loop", "1", "expected int | None @ $.loop"),
        ("fair", 1, "expected bool @ $.fair"),
        ("colour", "red", "extra fields found (colour) @ $"),
    ],
)
def test_wrong_type(run: Run, file: Path, field: str, value: object, where: str) -> None:
    """A field of another type, or one that does not belong there, is damage, and it is said where."""
    assert_refused(run("replay", write(file, {**VOTES, field: value})), f"{file} is damaged: ", where)


@pytest.mark.parametrize(
    "fields",
    [
        {"id": "ST-AAAAAAAAAA"},
        {"id": ""},
        {"scenario": "raft-election"},
        {"parameters": {**VOTES["parameters"], "terms": 2}},
        {"parameters": {}},
        {"mutant": None},
        {"mutant": "quorum-half"},
        {"actions": []},
        {"actions": VOTES["actions"][::-1]},
        {"actions": [{**VOTES["actions"][0], "kind": "crash"}, *VOTES["actions"][1:]]},
    ],
)
def test_tampered(run: Run, file: Path, fields: Content) -> None:
    """A trace that was changed without its id is damaged, and both ids are named."""
    content = {**VOTES, **fields}
    assert_refused(
        run("replay", write(file, content)),
        f"{file} is damaged: it says {content['id']}, but its scenario, parameters, mutant and "
        f"actions make {id_of(content)}",
    )


def test_half_a_character(run: Run, file: Path) -> None:
    """Half of a surrogate pair, which JSON can say and UTF-8 cannot, is damage."""
    assert_refused(
        run("replay", write(file, {**VOTES, "mutant": "\ud83d"})), f"{file} is damaged: half a character"
    )


# What is damaged anywhere

COMMITTED = sorted((ROOT / "traces").glob("*/*.json"))
SMALL = [path for path in COMMITTED if path.stat().st_size < 12_000]
"""Traces that replay in a moment."""

Place = tuple[Any, Any]
"""A container in some JSON, and the key or the index of what is in it."""


def places(value: Any) -> list[Place]:
    """Return every place in some JSON."""
    items: list[tuple[Any, Any]] = []
    if isinstance(value, dict):
        items = list(value.items())
    elif isinstance(value, list):
        items = list(enumerate(value))
    return [place for key, inner in items for place in ((value, key), *places(inner))]


ANYTHING = st.one_of(
    st.none(), st.booleans(), st.integers(-2, 9), st.just(1.5), st.text(max_size=4), st.just([]), st.just({})
)


@st.composite
def damaged(draw: st.DrawFn) -> Content:
    """Draw a committed trace that was damaged in some places; maybe with the id that it has now."""
    content: Content = json.loads(draw(st.sampled_from(SMALL)).read_text(encoding="utf-8"))
    for _ in range(draw(st.integers(1, 3))):
        found = places(content)
        if not found:
            break
        inside, key = draw(st.sampled_from(found))
        match draw(st.sampled_from(["delete", "replace", "swap", "add"])):
            case "delete":
                del inside[key]
            case "replace":
                inside[key] = draw(ANYTHING)
            case "swap":
                other, its = draw(st.sampled_from(found))
                value = json.loads(json.dumps(inside[key]))
                inside[key], other[its] = json.loads(json.dumps(other[its])), value
            case _ if isinstance(inside, dict):
                inside[draw(st.text(max_size=4))] = draw(ANYTHING)
            case _:
                inside.insert(key, draw(ANYTHING))
    if draw(st.booleans()) and {"scenario", "parameters", "mutant", "actions"} <= content.keys():
        content["id"] = id_of(content)
    return content


@settings(max_examples=60, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(content=damaged(), command=st.sampled_from(["show", "replay", "cite"]))
def test_damage_is_told_in_a_sentence(
    capsys: pytest.CaptureFixture[str],
    tmp_path_factory: pytest.TempPathFactory,
    content: Content,
    command: str,
) -> None:
    """Whatever was damaged: one sentence and exit code 2, or it is a trace all the same."""
    file = write(tmp_path_factory.mktemp("damaged") / "trace.json", content)
    ran = typed(capsys, command, file)
    if ran.code == 2:
        assert_refused(ran)
        assert not re.search(r"Error|cattrs|NoneType|Traceback|object at 0x", ran.err), ran.err
    else:
        assert ran.err == ""
        assert ran.code in ({0, 11, 12, 13, 20} if command == "replay" else {0})
        again = load(file)
        assert again.id == id_of(content if "actions" in content else content["trace"])
