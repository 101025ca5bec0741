"""`seatrial cite` recomputes the id, replays the trace and rejects edited files."""

import json
import re
import shlex
import tomllib
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from console import ROOT, CliResult, assert_usage_error
from narratives import STORED, TRACES, each_trace, stored_replay, trace_of

from seatrial.checker.citation import AUTHOR, YEAR, command_of, make_citation
from seatrial.checker.mutation.zoo import zoo_entries
from seatrial.checker.trace.file import Trace, load, trace_id
from seatrial.registry.catalogue import find_scenario

pytestmark = pytest.mark.slow

Run = Callable[..., CliResult]


def vote_twice() -> Any:
    """Return the trace of the vote-twice mutant as JSON."""
    return json.loads(json.dumps(trace_of("raft", "vote-twice", "election-safety").as_json()))


def write(directory: Path, content: Any) -> Path:
    path = directory / "trace.json"
    path.write_text(json.dumps(content), encoding="utf-8")
    return path


@pytest.mark.parametrize(
    ("url", "cited"),
    [
        ("https://example.org/~a_b%20c?d=1&e#f", "https://example.org/~a_b%20c?d=1&e#f"),
        (r"http://example.org/}\input{é^^5c", "http://example.org/%7D%5Cinput%7B%C3%A9%5E%5E5c"),
    ],
)
def test_a_url_is_cited_only_if_given(run, url, cited):
    citation = run("cite", "ST-2PAWDJDPDQ", "--url", url, "--format", "json").json
    assert f"<{cited}>; reproduce" in citation["text"]
    assert f"  url          = {{{cited}}}," in citation["bibtex"].splitlines()
    assert not re.search("url|http", run("cite", "ST-2PAWDJDPDQ").out)


@pytest.mark.parametrize(
    "url", ["", "example.org", "https://", "https://a b", "https://a\x1b", "javascript:1"]
)
def test_a_malformed_url_is_refused(run, url):
    assert_usage_error(run("cite", "ST-2PAWDJDPDQ", "--url", url), "invalid URL")


def test_citation_output(run: Run, tmp_path: Path) -> None:
    """The output is the id, the command that reproduces the trace, a text citation and BibTeX."""
    result = run("cite", write(tmp_path, vote_twice()))
    command = "seatrial check raft --mutant vote-twice --property election-safety"
    printed_id, _, command_line, _, text, _, *bibtex = result.out.splitlines()
    assert (0, "ST-2PAWDJDPDQ", f"  {command}", "") == (result.code, printed_id, command_line, result.err)
    assert re.fullmatch(
        r"The seatrial authors \(2027\)\. raft with the mutant vote-twice violates election-safety in 6 "
        r"steps: n1 and n3 were both elected in term 1\. Trace ST-2PAWDJDPDQ of seatrial( [\d.]+)?; "
        rf"reproduce with: {command}",
        text,
    )
    assert bibtex[0] == "@misc{ST-2PAWDJDPDQ,"
    assert bibtex[1] == "  author       = {{The seatrial authors}},"
    assert bibtex[-1] == "}"


def test_author_and_year_match_the_release() -> None:
    """The author matches pyproject.toml, and the year matches the latest release in the changelog."""
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    assert [{"name": AUTHOR}] == project["authors"]
    heading = next(
        line
        for line in (ROOT / "CHANGELOG.md").read_text(encoding="utf-8").splitlines()
        if line.startswith("## ") and "unreleased" not in line
    )
    assert project["version"] in heading
    assert str(YEAR) == re.findall(r"\b20\d\d\b", heading)[0]


def parse_bibtex(bibtex: str) -> tuple[str, str, dict[str, str]]:
    """Strictly parse a BibTeX entry into its type, key and fields. Braces must balance."""
    head = re.match(r"@(\w+)\{([^\s,{}]+),", bibtex)
    assert head is not None
    fields, position = {}, head.end()
    while (field := re.compile(r"\s*(\w+)\s*=\s*\{").match(bibtex, position)) is not None:
        depth, end = 1, field.end()
        while depth:
            depth += {"{": 1, "}": -1}.get(bibtex[end], 0)
            end += 1
        assert field[1] not in fields
        fields[field[1]] = bibtex[field.end() : end - 1]
        assert bibtex[end] == ","
        position = end + 1
    assert bibtex[position:].strip() == "}"
    return head[1], head[2], fields


def test_bibtex_is_well_formed() -> None:
    """The entry has all required fields, and TeX's special characters are escaped."""
    trace = trace_of("dining:scenario", "dining:Grabs", "no-fork-is-snatched")
    bibtex = make_citation(trace, Path("trace.json")).bibtex
    kind, key, fields = parse_bibtex(bibtex)
    assert ("misc", trace.id) == (kind, key)
    assert {"key", "title", "year", "howpublished", "note"} == set(fields)
    assert (trace.id, "2027") == (fields["key"], fields["year"])
    for name, value in fields.items():
        assert not re.search(r"(?<!\\)[_%#&$]", value), name
    assert r"-{}-mutant" in fields["note"]


def witness() -> Any:
    """Return a witness trace as JSON."""
    return json.loads(json.dumps(trace_of("raft", None, "leader-elected").as_json()))


def lasso() -> Any:
    """Return a committed lasso trace as JSON."""
    return json.loads((TRACES / "zoo" / "learner-refuses-vote.json").read_text(encoding="utf-8"))


def test_citation_names_the_outcome(run: Run, tmp_path: Path) -> None:
    """Safety violations, witnesses, liveness violations and deadlocks are each worded differently."""
    for trace, outcome, message in (
        (
            vote_twice(),
            "violates election-safety in 6",
            "raft with the mutant vote-twice violates election-safety in 6 steps: n1 and n3",
        ),
        (witness(), "reaches leader-elected in 3", "A run of raft in 3 steps: n1 leads term 1"),
        (
            lasso(),
            "violates the liveness property a-majority-elects in 5",
            "learner-refuses-vote violates the liveness property a-majority-elects in 5 steps: from",
        ),
        (
            trace_of("dining:scenario", "dining:LeftFirst", deadlock=True, seats=3).as_json(),
            "dining:LeftFirst ends in a deadlock in 3",
            "dining with the mutant LeftFirst ends in a deadlock in 3 steps: no action is enabled",
        ),
    ):
        file = write(tmp_path, trace)
        result = run("cite", file)
        assert (0, 2) == (result.code, result.out.count(message)), result.err
        assert (" violates " in result.out) == (" violates " in message)
        test = run("show", file, "--format", "pytest").out
        assert outcome in test
        assert outcome in test


def test_edited_witness_name_is_rejected(run: Run, tmp_path: Path) -> None:
    content = {**witness(), "property": "split-vote"}
    assert_usage_error(
        run("cite", write(tmp_path, content)),
        "property: the file has 'split-vote', the replay 'leader-elected'",
    )


@pytest.mark.parametrize(
    ("edit", "message"),
    [
        (
            {"finding": "all is well"},
            "finding: the file has 'all is well', the replay 'n1 and n3 were both elec",
        ),
        ({"steps": []}, "number of steps: the file has 0, the replay 6"),
        (
            {"property": "log-matching"},
            "property: the file has 'log-matching', the replay '",
        ),
        (
            {"property": "one-vote-per-term"},
            "finding: the file has 'n1 and n3 were both elected in term 1', the replay",
        ),
        ({"fair": False}, "it has no loop, but sets returns or fair"),
        ({"returns": "nothing"}, "it has no loop, but sets returns or fair"),
        ({"loop": 1}, "it has a loop, but election-safety is not a liveness property"),
        ({"id": "ST-AAAAAAAAAA"}, "its id is ST-AAAAAAAAAA, but its scenario"),
        (
            {"parameters": {}},
            "its id is ST-2PAWDJDPDQ, but its scenario, parameters, mutant and actions hash to",
        ),
        (
            {"mutant": None},
            "its id is ST-2PAWDJDPDQ, but its scenario, parameters, mutant and actions hash to",
        ),
    ],
)
def test_edited_field_is_rejected(run: Run, tmp_path: Path, edit: dict[str, Any], message: str) -> None:
    """A file that disagrees with its replay is rejected, and the error shows the difference."""
    assert_usage_error(run("cite", write(tmp_path, {**vote_twice(), **edit})), message)


@pytest.mark.quick
def test_edited_step_is_rejected(run: Run, tmp_path: Path) -> None:
    """The error names the step whose description, changes or sent messages differ from the replay."""
    for step, field, value, message in (
        (
            2,
            "sentence",
            "n2 votes for n3",
            "step 3: the file has 'n2 votes for n3', the replay 'n1 receives",
        ),
        (4, "sent", [], "step 5, sent: the file has '', the replay 'RequestVoteResponse(term 1, granted)"),
        (5, "changes", [], "step 6, changes: the file has '', the replay 'n3: volatile.role candidate"),
    ):
        content = vote_twice()
        content["steps"][step][field] = value
        assert_usage_error(
            run("cite", write(tmp_path, content)), "cannot be cited: ", message, "the file was edited, or"
        )


@pytest.mark.parametrize(
    ("edit", "message"),
    [
        ({"loop": 0}, "loop: the file has 0, the replay 2"),
        ({"loop": 5}, "loop: the file has 5, the replay 2"),
        ({"loop": 6}, "its loop returns to step 6, outside the range 0 to 5"),
        ({"loop": None}, "loop: the file has None, the replay 2"),
        (
            {"fair": False},
            "fair: the file has False, the replay True",
        ),
        ({"returns": "every term"}, "returns: the file has 'every term', the replay None"),
        ({"finding": "all is well"}, "finding: the file has 'all is well', the replay 'from"),
        ({"property": "election-safety"}, "it has a loop, but election-safety is not a liveness property"),
        ({"scenario": "raft"}, "but its scenario, parameters, mutant and actions hash to"),
        ({"steps": []}, "number of steps: the file has 0, the replay 5"),
        ({"actions": []}, "but its scenario, parameters, mutant and actions hash to"),
    ],
)
def test_edited_lasso_is_rejected(run: Run, tmp_path: Path, edit: dict[str, Any], message: str) -> None:
    """The loop start, the fairness flag and the state shift per iteration are all verified."""
    file = write(tmp_path, {**lasso(), **edit})
    assert_usage_error(run("cite", file), message)
    is_regenerated = "steps" in edit
    for command in ("show", "replay"):
        if is_regenerated:
            assert "" == run(command, file).err, "step descriptions are regenerated"
        else:
            assert_usage_error(run(command, file), message)


def test_undetermined_and_unfair_lassos_are_not_treated_as_edited(run: Run, tmp_path: Path) -> None:
    """A run cut off by a bound can be cited. A lasso that is no longer fair only replays."""
    file = tmp_path / "trace.json"
    assert 20 == run("check", "feast:race", "-o", file).code
    assert ("", 20) == (run("cite", file).err, run("replay", file).code)
    assert "leaves undetermined the liveness property somebody-is-at-three" in run("cite", file).out
    content = {**lasso(), "mutant": None}
    parts = [content[name] for name in ("scenario", "parameters", "mutant", "actions")]
    content["actions"] = parts[3] = parts[3][:2]
    file = write(tmp_path, {**content, "loop": 2, "id": trace_id(*parts)})
    result = run("replay", file)
    assert (0, "") == (result.code, result.err)
    assert "no longer reproduces: every step is possible, but it is not fair" in result.out
    assert_usage_error(run("cite", file), "cannot be cited: with the current model, it is not fair")


@each_trace(STORED)
def test_every_committed_trace_can_be_cited(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Committed traces match their replays, and zoo traces are cited without explicit parameters."""
    path = TRACES / f"{name}.json"
    monkeypatch.setattr("seatrial.checker.citation.replay", lambda _: stored_replay(name))
    citation = make_citation(load(path), path)
    if path.parent.name == "zoo":
        exhibit = next(entry for entry in zoo_entries() if entry.name == path.stem)
        arguments = f"check {exhibit.found_as} --mutant {path.stem} --property {exhibit.test.killed_by}"
        assert f"seatrial {arguments if exhibit.is_exhaustible else f'zoo {path.stem}'}" == citation.command


def test_only_the_first_difference_is_reported(run: Run, tmp_path: Path) -> None:
    content = vote_twice()
    for step in content["steps"]:
        step["sentence"] = "nothing happens"
    result = run("cite", write(tmp_path, {**content, "finding": "nothing"}))
    assert_usage_error(result, "step 1: the file has 'nothing happens'")
    assert "step 2" not in result.err


@pytest.mark.parametrize(
    ("trace", "options"),
    [
        (trace_of("raft", "quorum-half", "election-safety", servers=2), "--servers 2"),
        (trace_of("raft", "quorum-half", "election-safety", terms=2, requests=1), "--terms 2 --requests 1"),
        (trace_of("raft", "vote-twice", "election-safety", in_flight=4), "--in-flight 4"),
        (trace_of("dining:scenario", "dining:LeftFirst", deadlock=True, seats=3), "--deadlock --seats 3"),
    ],
    ids=["servers", "terms", "in-flight", "deadlock"],
)
def test_cited_command_reproduces_the_trace(run: Run, trace: Trace, options: str) -> None:
    """The command lists the non-default parameters and finds the same trace."""
    command = make_citation(trace, Path("trace.json")).command
    assert command.endswith(options)
    _, *arguments = shlex.split(command)
    assert trace.id == run(*arguments, "--format", "json").json["trace"]["id"]


def test_cited_command_keeps_no_fairness(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "trace.json"
    run("check", "feast:race_for_ever", "--no-fairness", "-o", file)
    result = run("cite", file)
    command = result.out.splitlines()[2].strip()
    assert "--no-fairness" in command
    assert "violates the liveness property" in result.out
    _, *arguments = shlex.split(command)
    trace = run(*arguments, "--format", "json").json["trace"]
    assert result.out.startswith(trace["id"])
    assert trace["fair"] is False


def test_cited_command_omits_default_parameters() -> None:
    trace = trace_of("feast:race_for_ever")
    command = command_of(trace, find_scenario("feast:race_for_ever"))
    assert f"seatrial check feast:race_for_ever --property {trace.property}" == command


def test_a_title_has_no_module_path(run):
    assert "(2027). A run of figure 8 in 59 steps: n2 overwrites v2" in run("cite", "figure-8").out


def test_a_users_model_is_not_credited_to_us(run, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    source = "from attrs import evolve\nfrom seatrial.scenarios.raft.scenarios import RAFT\n"
    source += "my_raft = evolve(RAFT, name='my-raft')\n"
    Path("cited_model.py").write_text(source, encoding="utf-8")
    run("check", "cited_model:my_raft", "--mutant", "vote-twice", "-o", "t.json")
    citation = run("cite", "t.json", "--import", "cited_model", "--format", "json").json
    assert citation["text"].startswith("my raft with the mutant vote-twice violates")
    assert "author" not in citation["bibtex"]
