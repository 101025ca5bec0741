"""Observe what the installed seatrial does with the programs and commands of a release.

The same script records the expected results, under the release itself, and observes today's for the tests.
So it imports nothing of seatrial by name. See tests/compatibility/README.md.
"""

import argparse
import inspect
import io
import json
import os
import re
import runpy
import shlex
import shutil
import sys
from contextlib import chdir, redirect_stdout
from pathlib import Path
from pkgutil import resolve_name
from tempfile import TemporaryDirectory

import click
import pytest

ANY = "*"
"""Stands for a value that is not pinned: its key must exist."""

UNPINNED = re.compile(
    r".*(seconds|per_second|memory|probability|version)|version of seatrial|source code|sentence|cites"
    r"|statement|reason|correct|finding|found|counterexample|before|after|assumptions|departures|asked|bounds"
    r"|wrong|told|first"
)
"""Keys of wording, of measurements, and of examples that an engine is free to choose."""

PARTS = ("api", "commands", "deep")
"""What can be observed, from the cheapest to the most expensive."""

SAMPLED = {"steps", "as_said", "under_condition", "as_corrected"}
"""Keys of long lists whose first item stands for the rest."""


def summarize(value, key=""):
    """Return the part of a JSON value that later releases must reproduce."""
    if UNPINNED.fullmatch(key):
        return ANY
    if isinstance(value, dict):
        if {"id", "actions", "steps"} <= set(value):  # a trace: its id vouches for the actions
            value = {**value, "actions": len(value["actions"])}
        return {name: summarize(item, name) for name, item in value.items()}
    if isinstance(value, list):
        return summarize_list(value[:1] if key in SAMPLED else value)
    if isinstance(value, float):
        return float(f"{value:.9g}")
    return (
        ANY if isinstance(value, str) and key != "verdict" and not re.fullmatch(r"[!-~]*", value) else value
    )


def summarize_list(items):
    """Index records by their names, or else by position. A list of plain values stays a list."""
    if not any(isinstance(item, dict | list) for item in items):
        return [summarize(item) for item in items]
    records = {}
    for index, item in enumerate(items):
        name = item.get("name", item.get("id", index)) if isinstance(item, dict) else index
        records.setdefault(str(name), summarize(item))
    return records


def summarize_output(text):
    try:
        return summarize(json.loads(text))
    except ValueError:
        return {"empty": not text, "ids": sorted(set(re.findall(r"ST-[A-Z2-7]{10}", text)))}


def run_command(main, words):
    """Run one command as if in a new process: the programs are not imported yet."""
    for program in Path().glob("*.py"):
        sys.modules.pop(program.stem, None)
    if words[0] == "pytest":
        with redirect_stdout(sys.stderr):
            return {"exit": int(pytest.main(["-q", "--assert=plain", "--tb=short", *words[1:]]))}
    if words[0] == "python":
        with redirect_stdout(io.StringIO()) as stdout:
            runpy.run_path(words[1])
        return {"stdout": summarize_output(stdout.getvalue())}
    before = set(Path().iterdir())
    with (
        redirect_stdout(io.TextIOWrapper(io.BytesIO(), encoding="utf-8")) as stdout,
        pytest.raises(SystemExit) as ended,
    ):
        main(words)
    stdout.seek(0)
    written = sorted(path for path in set(Path().iterdir()) - before if path.is_file())
    files = {path.name: summarize_output(path.read_text(encoding="utf-8")) for path in written}
    return {"exit": ended.value.code or 0, "stdout": summarize_output(stdout.read()), **files}


def describe_command(command):
    """Return the options of a command with their choices, and its subcommands."""
    context = click.Context(command)
    described = {
        spelling: {"flag": option.is_flag, "choices": list(getattr(option.type, "choices", ()))}
        for option in command.get_params(context)
        # The parameters of scenarios are pinned by ``list --format json``.
        if isinstance(option, click.Option) and type(option).__name__ != "ParameterOption"
        for spelling in (*option.opts, *option.secondary_opts)
    }
    if isinstance(command, click.Group):
        for name in command.list_commands(context):
            described[name] = describe_command(command.get_command(context, name))
    return described


def describe_signature(function):
    try:
        parameters = inspect.signature(function).parameters.values()
    except (TypeError, ValueError):
        return {}
    if [p.name for p in parameters if p.kind in {p.VAR_POSITIONAL, p.VAR_KEYWORD}] == ["args", "kwargs"]:
        return {"()": ANY}  # an adapter that forwards its arguments; the programs test those
    named = [p for p in parameters if p.kind not in {p.VAR_POSITIONAL, p.VAR_KEYWORD}]
    # `seatrial.stored.renamed` keeps accepting the released keywords, so describe those.
    target = function.__init__ if inspect.isclass(function) else function
    released = {new: old for old, new in getattr(target, "renamed_keywords", {}).items()}
    named = [p.replace(name=released.get(p.name, p.name)) for p in named]
    return {
        "()": {
            "positional": dict(enumerate(p.name for p in named if p.kind is not p.KEYWORD_ONLY)),
            "required": {p.name: p.default is p.empty for p in named},
            "defaults": {p.name: p.default for p in named if isinstance(p.default, int | str)},
        }
    }


def describe_object(value, recorded):
    """Return a signature and, for a class, its members. Those of the standard library vary with Python.

    While recording, `recorded` collects the classes, so that a subclass does not repeat their members.
    """
    if not inspect.isclass(value):
        return describe_signature(value) if inspect.isfunction(inspect.unwrap(value)) else {}
    ours = [base for base in value.__mro__ if base.__module__ not in sys.stdlib_module_names]
    bases = [base for base in ours if base is value or base not in (recorded or ())]
    if recorded is not None:
        recorded.update(ours)
    names = sorted({name for base in bases for name in vars(base) if not name.startswith("_")})
    members = {name: describe_signature(getattr(value, name, None)) for name in names}
    return members | (describe_signature(value) if len(ours) == len(value.__mro__) - 1 else {})


def describe_import(name, recorded):
    try:
        value = resolve_name(name)
    except (ImportError, AttributeError) as error:
        return str(error)
    if not inspect.ismodule(value):
        return describe_object(value, recorded)
    names = getattr(value, "__all__", None) or [
        key
        for key, item in vars(value).items()
        if not key.startswith("_")
        # Later releases may re-export a name from elsewhere.
        and (recorded is None or (callable(item) and getattr(item, "__module__", None) == name))
    ]
    return {key: describe_object(getattr(value, key), recorded) for key in names}


def read_lines(path):
    return [line for line in path.read_text(encoding="utf-8").splitlines() if not line.startswith("#")]


def part_of(case):
    """Return the one of `PARTS` that a key of the results belongs to."""
    if case == "options" or case.startswith("import "):
        return "api"
    return "deep" if case.endswith("# deep") else "commands"


def observe(release, *, until, recording):
    """Return the results by command, or by import."""
    cli = resolve_name("checker.cli" if release.name == "0.1.0-first" else "seatrial.cli.main")
    results = {"options": describe_command(cli.seatrial)}
    recorded = set() if recording else None
    for name in read_lines(release / "imports.txt"):
        results[f"import {name}"] = describe_import(name, recorded)
    with TemporaryDirectory() as directory, chdir(directory):
        shutil.copytree(release / "programs", directory, dirs_exist_ok=True)
        for line in read_lines(release / "commands.txt"):
            if PARTS.index(part_of(line)) <= PARTS.index(until):
                results[line] = run_command(cli.main, shlex.split(line, comments=True))
    return results


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("release", type=Path, help="a release's directory in tests/compatibility")
    parser.add_argument("--output", type=Path, help="write here, instead of recording expected.json")
    parser.add_argument("--until", choices=PARTS, default=PARTS[-1], help="skip the later parts")
    arguments = parser.parse_args()
    os.environ.pop("PYTEST_ADDOPTS", None)
    observed = observe(arguments.release.resolve(), until=arguments.until, recording=not arguments.output)
    lines = ",\n".join(f"{json.dumps(key)}: {json.dumps(value)}" for key, value in observed.items())
    (arguments.output or arguments.release / "expected.json").write_text(
        f"{{\n{lines}\n}}\n", encoding="utf-8"
    )
