"""The programs, commands and public names of every release still give the results recorded from it."""

import json
import os
import re
import shutil
import subprocess
import sys
import tomllib
from fnmatch import fnmatchcase
from functools import cache
from pathlib import Path
from pkgutil import resolve_name

import pytest
from prerequisites import require_build_backend

from probe import ANY, PARTS, part_of, read_lines

HERE = Path(__file__).parent
ROOT = HERE.parents[1]
EXPECTED = {
    path.parent.name: json.loads(path.read_text(encoding="utf-8"))
    for path in sorted(HERE.glob("*/expected.json"))
}
FIRST_RELEASE = "0.1.0-first"
SUPERSEDED = tomllib.loads((HERE / "superseded.toml").read_text(encoding="utf-8"))

CHANGED_ARGUMENTS = re.compile(r"import (?P<module>seatrial[\w.]*)(?::|: /)(?P<name>\w+)(?:: )?/\(\)")
"""Matches a difference in the signature of a module's function or constructor, but not of a method."""


@cache
def shown_objects():
    """Return the modules, classes and functions that a manual, an example or a template has shown."""
    lines = [line.split() for line in read_lines(HERE / "shown_imports.txt")]
    return [resolve_name(f"{module}.{name}") for _, module, _, name, *_ in lines] + [resolve_name("seatrial")]


def is_internal_signature(difference):
    """Return whether a difference concerns only the arguments of something that was never shown.

    A module that was shown offers all its names. Methods are always pinned, since a program can get an object
    without importing its class. So are the names of the first release, whose manual the list does not cover.
    """
    match = CHANGED_ARGUMENTS.match(difference)
    if match is None:
        return False
    module = resolve_name(match["module"])
    value = getattr(module, match["name"])
    return not any(shown is value or shown is module for shown in shown_objects())


def differences(expected, actual, path=""):
    """Yield what is lost or changed. New keys, names, caveats and optional arguments are compatible."""
    if path.endswith("/caveats") and isinstance(expected, dict) and isinstance(actual, dict):
        yield from missing_caveats(expected, actual, path)
    elif isinstance(expected, dict) and isinstance(actual, dict):
        for key, value in expected.items():
            if key in actual:
                yield from differences(value, actual[key], f"{path}/{key}")
            else:
                yield f"{path}/{key} is missing"
        if path.endswith("()/required"):
            yield from (f"{path}/{key} is new" for key in actual if actual[key] and key not in expected)
    elif isinstance(expected, list) and isinstance(actual, list | dict):
        yield from (f"{path} lacks {item}" for item in expected if item != ANY and item not in actual)
    elif expected not in (ANY, actual):
        is_forwarded = path.endswith("()") and actual == ANY
        became_optional = "()/required/" in path and not actual
        if not is_forwarded and not became_optional:
            yield f"{path} was {expected}, is {actual}"


def missing_caveats(expected, actual, path):
    """Match caveats in order. Each search continues where the last one ended, so none stands for two."""
    later = iter(actual.values())
    for position, caveat in expected.items():
        if all(any(differences(caveat, other)) for other in later):
            yield f"{path}/{position} is missing"


def python(*arguments, aliases=None, cwd=ROOT):
    """Run Python; with `aliases`, as if that directory were part of site-packages."""
    environment = os.environ | {
        "PYTHONUTF8": "1",
        "PYTHONPATH": os.pathsep.join(map(str, filter(None, (aliases, ROOT)))),
    }
    return subprocess.run(
        [sys.executable, *arguments],
        cwd=cwd,
        env=environment,
        capture_output=True,
        encoding="utf-8",
        check=False,
    )


@pytest.fixture(scope="module")
def aliases(tmp_path_factory):
    """Build the wheel of seatrial-compat, and return the directory that it is unpacked in."""
    require_build_backend()
    source = shutil.copytree(ROOT / "compat", tmp_path_factory.mktemp("compat") / "source")
    built = python("-c", "from setuptools.build_meta import build_wheel; build_wheel('.')", cwd=source)
    assert built.returncode == 0, built.stderr
    site = source.with_name("site")
    shutil.unpack_archive(next(source.glob("*.whl")), site, "zip")
    (site / "sitecustomize.py").write_text(f"import site; site.addsitedir({str(site)!r})", encoding="utf-8")
    return site


def probes():
    for release in EXPECTED:
        for part in PARTS:
            marks = pytest.mark.deep if part == "deep" else ()
            yield pytest.param(release, part, marks=marks)


@pytest.mark.parametrize(("release", "part"), list(probes()))
def test_results_are_as_released(release, part, tmp_path, request):
    """Nothing differs, except where two releases contradict each other, and in internal signatures."""
    output = tmp_path / "observed.json"
    site = request.getfixturevalue("aliases") if release == FIRST_RELEASE else None
    done = python(HERE / "probe.py", HERE / release, "--output", output, "--until", part, aliases=site)
    sys.stderr.write(done.stderr)
    assert done.returncode == 0
    results, patterns = json.loads(output.read_text(encoding="utf-8")), SUPERSEDED.get(release, ())
    unexpected = [
        line
        for case, expected in EXPECTED[release].items()
        if part_of(case) == part
        for line in differences(expected, results[case], f"{case}: ")
        if not any(fnmatchcase(line, pattern) for pattern in patterns) and not is_internal_signature(line)
    ]
    assert not unexpected, "\n".join(unexpected)


@pytest.mark.parametrize("release", EXPECTED)
def test_recording_is_complete(release):
    """Every listed case was recorded, and the release passed its own programs' tests."""
    imports = [f"import {name}" for name in read_lines(HERE / release / "imports.txt")]
    recorded = EXPECTED[release]
    assert list(recorded) == ["options", *imports, *read_lines(HERE / release / "commands.txt")]
    assert all(isinstance(result, dict) for result in recorded.values())
    assert {result["exit"] for case, result in recorded.items() if case.startswith("pytest")} == {0}


def test_no_json_key_is_superseded():
    """Only members of classes may be missing."""
    patterns = [pattern for patterns in SUPERSEDED.values() for pattern in patterns]
    assert all(pattern.startswith("import ") for pattern in patterns if pattern.endswith("is missing"))


def test_differences_are_found():
    """The comparison accepts additions, and nothing else."""
    old = {"states": 3, "text": ANY, "names": ["a"], "()": {"required": {"x": False}}}
    assert not list(differences(old, old | {"text": "other", "names": ["b", "a"], "more": 1}))
    assert list(differences(old, {"states": 4, "names": [], "()": {"required": {"x": True, "y": True}}})) == [
        "/states was 3, is 4",
        "/text is missing",
        "/names lacks a",
        "/()/required/x was False, is True",
        "/()/required/y is new",
    ]


def test_a_new_caveat_may_move_the_others_but_not_replace_one():
    def report(*kinds):
        return {"caveats": {str(position): {"kind": kind} for position, kind in enumerate(kinds)}}

    old = report("scope", "scope", "bounds")
    assert [] == list(differences(old, report("assumption", "scope", "scope", "bounds")))
    assert ["/caveats/2 is missing"] == list(differences(old, report("scope", "scope", "assumption")))
    assert "/caveats/1 is missing" in differences(old, report("scope", "bounds"))


@pytest.mark.parametrize(
    ("difference", "is_allowed"),
    [
        ("import seatrial.checker.citation: /make_citation/()/required/path is missing", True),
        ("import seatrial.checker.search.verdict:Result: /()/required/states is new", True),
        ("import seatrial.checker.citation: /make_citation is missing", False),
        ("import seatrial.checker.trace.file:Trace: /save/()/required/path is missing", False),
        ("import seatrial.checker.report:Report: /()/required/case is missing", False),  # seatrial.Report
        ("import seatrial.core.text:say: /()/required/template is missing", False),
        ("import seatrial.properties.raft.view: /ServerView/()/required/name is missing", False),
        ("import seatrial: /check/()/required/mutant is missing", False),
        ("import checker.trace:load: /()/required/path is missing", False),
        ("check raft: /exit was 0, is 14", False),
    ],
)
def test_only_arguments_that_nothing_showed_may_change(difference, is_allowed):
    assert is_allowed == is_internal_signature(difference)


def test_every_alias_resolves_in_a_checkout(aliases):
    """The links at the top of the checkout do not shadow the aliases, so each class exists once."""
    program = """
from seatrial.stored.first_release.aliases import KEYWORDS, MODULES, NAMES, resolve_name
for name in (*MODULES, *NAMES, *KEYWORDS):
    resolve_name(name if ":" in name else f"{name}:")
print(resolve_name("model.raft.rules:Raft") is resolve_name("seatrial.model.raft.rules:Raft"))
"""
    done = python("-c", program, aliases=aliases)
    assert done.stdout == "True\n", done.stderr


def test_python_m_checker(aliases):
    """The old name of the command runs today's."""
    done = python("-m", "checker", "--help", aliases=aliases)
    assert done.stdout.startswith("Usage: seatrial"), done.stderr


def test_users_module_wins(aliases, tmp_path):
    """A user's own package called model stays theirs, and start-up loads nothing of seatrial."""
    (tmp_path / "model").mkdir()
    (tmp_path / "model" / "__init__.py").touch()
    (tmp_path / "model" / "world.py").write_text(
        "import sys; print('seatrial' in sys.modules)", encoding="utf-8"
    )
    assert python("-c", "import model.world", aliases=aliases, cwd=tmp_path).stdout == "False\n"


def test_old_reader_imports_nothing_for_a_data_file(aliases, tmp_path):
    """Only a generated test, whose source contains the trace, has the trace's modules imported."""
    shutil.copy(HERE / "0.1.0-first" / "programs" / "test_generated_lasso.py", tmp_path)
    (tmp_path / "lock.py").write_text("print('imported')", encoding="utf-8")
    program = "from test_generated_lasso import *; replay(read(TRACE, 'received.json'))"
    done = python("-c", program, aliases=aliases, cwd=tmp_path)
    assert not done.stdout
    assert "--import lock" in done.stderr
