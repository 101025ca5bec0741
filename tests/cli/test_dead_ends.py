"""Every command that seatrial suggests can be typed next."""

import ast
import re
import shlex
import shutil
from collections.abc import Iterator
from contextlib import suppress
from itertools import takewhile
from pathlib import Path

import click
import pytest
from console import ROOT, assert_usage_error
from proof_notes import omit_proof_notes

from seatrial import check
from seatrial.checker.mutation.zoo import find_entry
from seatrial.cli.main import seatrial
from seatrial.cli.names import uses_of
from seatrial.core.errors import WrongUsage
from seatrial.registry import catalogue

pytestmark = pytest.mark.slow

COMMANDS = seatrial.list_commands(click.Context(seatrial))

SUGGESTION = re.compile(
    rf"(?:(?<![\w./-])seatrial (?=(?:{'|'.join(COMMANDS)})\b)"
    r"|(?:\b(?:[Uu]se|[Rr]un|try|see) |`)seatrial )(.+)"
)
"""A known command anywhere, or any word where the context says that it is a command."""

END = re.compile(r"[`;:,.?](?:\s|$)|[`)<\"#·]|[^\x00-\x7f]")

PROSE = {
    *("and", "or", "to", "with", "without", "for", "on", "if", "again"),
    *("finds", "gives", "is", "lists", "looks"),
}
"""The words with which a sentence continues after a command."""

HOLE = "VALUE"
"""Stands for a part of a message that is computed at run time."""

ARGUMENTS = {
    **dict.fromkeys(("check", "simulate", "play", "list", "prove"), "raft"),
    **dict.fromkeys(("show", "replay", "cite"), "trace.json"),
    "audit": "cluster.json",
    "ask": "dead-apiserver",
    "claims": "reelection",
    "new": "my_model",
    "table": "tolerance",
    "zoo": "vote-twice",
}
"""A sample for a placeholder after each command."""

VALUES = {"--mutant": "vote-twice", "--property": "election-safety", "--import": "json", "-o": "trace.json"}
"""A sample for a placeholder after each option that does not take a number."""

NOT_RUN = {
    "a browser": r"play|replay .*--play$",
    "another program": r"driver |replay .*--real",
    "the user's files": r".*(bugs:|my_module:|members\.json)|status|new my_model --like asyncio-",
    "the user's own mutant": r"check raft\+async-writes --mutant",
    "a whole cluster in place of the name": r"check raft --events",
    "many seconds": r"gallery|sizing|election|simulate|claims( --|$)|zoo( --|$)|prove|"
    r"check (kubernetes|raft$|raft --(servers|property|entries))|audit cluster.json|ask \w|claims \w"
    r"|table \w|topology|ask --|audit --sample|replay .*--play|check raft --mutant vote-twice$",
}
"""The suggestions that are only parsed, by what running them would take."""


def texts_in(file: Path) -> Iterator[str]:
    """Yield the strings and docstrings of a Python file, or the lines of another file."""
    source = file.read_text("utf-8")
    if file.suffix != ".py":
        yield from re.sub(r"\{\{ [\w.]+ \}\}", HOLE, source).splitlines()
    elif "seatrial " in source:
        yield from strings_in(ast.parse(source))


def strings_in(node: ast.AST) -> Iterator[str]:
    if isinstance(node, ast.JoinedStr):
        yield "".join(part.value if isinstance(part, ast.Constant) else HOLE for part in node.values)
    elif isinstance(node, ast.Constant) and isinstance(node.value, str):
        yield node.value.replace("{}", HOLE)
    else:
        for child in ast.iter_child_nodes(node):
            yield from strings_in(child)


def commands_in(text: str) -> Iterator[str]:
    """Yield the arguments of each command in a text, with a sample for each placeholder."""
    for match in SUGGESTION.finditer(text):
        yield from commands_in(match[1])
        command, *rest = shlex.split(END.split(match[1])[0])
        if command.isupper():
            continue
        words = [command]
        for word in takewhile(lambda word: word not in PROSE, rest):
            if HOLE not in word and not re.fullmatch(r"[A-Z]{2,}(\.json)?", word):
                words.append(word)
            elif words[-1].startswith("-"):
                words.append(VALUES.get(words[-1], "1"))
            elif len(words) == 1:
                words.append(ARGUMENTS[command])
        yield shlex.join(words)


@pytest.fixture(scope="module")
def suggestions() -> list[str]:
    suffixes = {".py", ".toml", ".jinja", ".js"}
    files = (file for file in (ROOT / "seatrial").rglob("*") if file.suffix in suffixes)
    return sorted({command for file in files for text in texts_in(file) for command in commands_in(text)})


@pytest.fixture(autouse=True)
def _without_proofs(monkeypatch):
    omit_proof_notes(monkeypatch)


def parse(command: str) -> None:
    """Parse a command without running it, and look up its built-in names. Raises an error if one is wrong."""
    name, *arguments = shlex.split(command)
    if name.startswith("-"):
        arguments = [name, *arguments]
    parser = seatrial if name.startswith("-") else seatrial.get_command(click.Context(seatrial), name)
    # These stand for --help, and for a command that a sentence names without its argument.
    with suppress(click.exceptions.Exit, click.MissingParameter, click.exceptions.NoArgsIsHelpError):
        values = parser.make_context(name, arguments).params
        mutant = values.get("mutant")
        if name in {"check", "simulate", "play"}:
            scenario = catalogue.find_scenario(values["scenario"])
            if mutant and ":" not in mutant:
                catalogue.find_mutant(scenario, mutant)
            if "--property" in arguments:
                catalogue.find_properties(scenario, arguments[arguments.index("--property") + 1])
        elif mutant:
            find_entry(mutant)
        if name == "prove" and values["name"]:
            catalogue.find_lemma(values["name"])


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("use seatrial explain NAME-1; or not", ["explain NAME-1"]),
        ("open it with seatrial show or seatrial replay", ["replay", "show"]),
        ("run seatrial check VALUE --mutant NAME with larger values.", ["check raft --mutant vote-twice"]),
        ("seatrial reads formats up to 5", []),
    ],
)
def test_commands_are_found_in_sentences(text, expected):
    assert expected == list(commands_in(text))


@pytest.mark.parametrize(
    "command", ["explain", "show --all", "check rafts", "check raft --mutant x", "zoo x", "prove x"]
)
def test_a_wrong_suggestion_does_not_parse(command):
    with pytest.raises((WrongUsage, click.UsageError)):
        parse(command)


def test_every_suggestion_parses(suggestions):
    """If a sentence continues after a command with a new word, add that word to `PROSE`."""
    errors = {}
    for command in suggestions:
        try:
            parse(command)
        except (WrongUsage, click.UsageError) as error:
            errors[command] = str(error)
    assert not errors
    assert len(suggestions) > 70


@pytest.mark.stages("states", "events", "random-runs")
def test_the_quick_suggestions_run(suggestions, run):
    shutil.copy(ROOT / "examples/cluster.json", "cluster.json")
    run("check raft --mutant vote-twice -o trace.json")
    skipped = re.compile("|".join(NOT_RUN.values()))
    mentions = {*COMMANDS, "show --verbose", "check --format json"} - {"list", "ask", "topology"}
    results = {
        command: run(command)
        for command in suggestions
        if command not in mentions
        if not skipped.match(command)
    }
    assert not {command: result.err for command, result in results.items() if result.code not in {0, 12}}


@pytest.mark.parametrize(
    ("guess", "suggested"),
    [
        ("explain vote-twice", "zoo vote-twice"),
        ("explain no-stale-write", "check lease-lock --property no-stale-write"),
        ("check raft --mutant figure-8", "show figure-8"),
        ("check raft --property trusting", "check lease-lock --mutant trusting"),
        ("check ST-2PAWDJDPDQ", "show ST-2PAWDJDPDQ"),
        ("show majorities-intersect", "prove majorities-intersect"),
        ("zoo lease-lock", "check lease-lock"),
        ("help lease-lock", "check lease-lock"),
        ("help topology", "topology --help"),
        ("explain", "show --help"),
        ("explain no-such-name", "list --all"),
        (
            "fuzz lease-lock --mutant trusting --fuzz-time 1h",
            "simulate lease-lock --mutant trusting --time-limit 1h",
        ),
        ("list mutants", "list --all"),
    ],
)
def test_a_name_of_another_kind_leads_to_its_command(run, guess, suggested):
    assert_usage_error(run(guess), f"use seatrial {suggested}\n")
    assert run(suggested).code in {0, 12}


def test_every_built_in_name_has_a_command():
    _, arguments = next(uses_of("election-safety"))
    assert "check raft --property election-safety" == " ".join(arguments)
    for scenario in catalogue.scenarios():
        for item in (scenario, *(test.mutant for test in scenario.mutation_tests)):
            assert next(uses_of(item.name), None), item.name
    assert [] == list(uses_of("no-such-name"))


def test_a_folded_summary_says_that_it_hides_steps(run):
    run("check kubernetes-stacked --control-planes 1 --worker-nodes 1 --events 1 -o outage.json")
    text = run("show outage.json --summary").out
    assert "Routine steps are not shown." in text
    assert "No step is omitted" not in text


@pytest.mark.parametrize("option", ["--lose", "--drain"])
def test_nodes_that_are_separated_by_a_space_get_a_hint(run, option):
    assert_usage_error(run(f"audit --sample {option} north-1 north-2"), "separate the names with commas")


def test_python_suggests_servers_for_nodes():
    with pytest.raises(WrongUsage, match=r"no parameter 'nodes'; did you mean servers\?"):
        check("raft", nodes=3)


def test_a_suggestion_for_the_trace_of_a_model_imports_that_model(run):
    run("new my_model")
    assert 12 == run("check my_model.py --mutant trusting -o trace.json").code
    suggested = run("replay trace.json --import my_model.py --play -o page.html").err.rpartition("seatrial ")[
        2
    ]
    assert 0 == run(suggested.replace("TRACE", "trace.json")).code
