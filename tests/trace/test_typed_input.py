"""Paths, ids, quantities and encodings as people type and save them."""

import json
import runpy
import sys
from pathlib import Path

import pytest
from console import assert_usage_error, start_subprocess
from narratives import zoo_trace
from trace_files import VOTE_TWICE_TRACE, edited_trace, write

from seatrial import check, replay
from seatrial.registry import modules
from seatrial.support.quantities import parse_integer, parse_mebibytes, parse_seconds

pytestmark = pytest.mark.slow

MODEL = """
from seatrial import Process, System, may, scenario
class Lamp(Process):
    on = False
    @may
    def switch(self): self.on = True
class Stuck(Lamp):
    on = True
@scenario
def lamp(): return System(lamp=Lamp())
@lamp.always
def dark(lamp: Lamp): return not lamp.on
"""


@pytest.fixture
def save(run, tmp_path, monkeypatch):
    def save(name, text=MODEL):
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text, encoding="utf-8")
        return name

    monkeypatch.setattr(modules, "_paths", {})
    monkeypatch.setattr(modules, "_directories", [])
    yield save
    unload_modules(tmp_path)


def unload_modules(directory):
    for name, module in list(sys.modules.items()):
        if str(getattr(module, "__dict__", {}).get("__file__")).startswith(str(directory)):
            del sys.modules[name]


@pytest.mark.parametrize(
    ("file", "argument", "recorded"),
    [
        *(
            ("light.py", argument, "light")
            for argument in ("light", "light.py", "./light.py", "light.py:lamp")
        ),
        *((file, file, "light") for file in ("sub/light.py", "my files/light.py", "me@home/light.py")),
        ("sub/light.py", "sub/light:lamp", "light"),
        ("my-light.py", "my-light.py", "my-light"),
        ("light.v2.py", "light.v2.py", "light_v2"),
        ("sub/queue.py", "sub/queue.py", "queue_"),
    ],
)
def test_a_model_is_named_by_its_file(run, save, tmp_path, file, argument, recorded):  # noqa: PLR0917
    save(file)
    assert run("check", argument, "-o", "t.json").code == 12
    assert check(argument, violates="dark").trace.scenario == f"{recorded}:lamp"
    unload_modules(tmp_path)
    assert run("replay", "t.json", "--import", file).code == 12


def test_a_file_in_a_package_has_relative_imports(run, save):
    save("src/house/__init__.py", "")
    save("src/house/parts.py")
    file = save("src/house/main.py", "from .parts import lamp")
    assert run("check", file).out.startswith("house.main:lamp: VIOLATED")


def test_files_of_the_same_name_are_not_confused(save):
    check(save("a/light.py", MODEL.replace("not lamp.on", "True")))
    assert check(save("b/light.py"), violates="dark").verdict == "violated"


def test_a_mutant_is_named_by_its_file(run, save):
    file = save("sub/light.py")
    assert run("check", file, "--mutant", f"{file}:Stuck", "--format", "JSON").json["mutant"] == "light:Stuck"


def test_a_regression_test_loads_the_file(run, save, tmp_path, monkeypatch):
    run("check", save("sub/light.py"), "--format", "pytest", "-o", "test_it.py")
    unload_modules(tmp_path)
    sys.path.remove(str(tmp_path / "sub"))
    monkeypatch.chdir("sub")
    assert replay(runpy.run_path("../test_it.py")["TRACE"]).finding


def test_imports_by_path(run, save):
    run("check", save("a/light.py"), "-o", "t.json")
    assert "seatrial check a/light.py:lamp " in run("cite", "t.json", "--import", "a/light.py").out
    both = run("replay", "t.json", "--import", "a/light.py", "--import", save("b/light.py"))
    assert_usage_error(both, "two modules called light")
    Path("wide.py").write_text(MODEL, encoding="utf-16")
    assert_usage_error(run("check", "wide.py"), "save the file as UTF-8")


def test_ambiguous_or_missing_files_are_rejected(run, save):
    two = save("two.py", f"{MODEL}\n@scenario\ndef other(): return System(lamp=Lamp())")
    assert_usage_error(run("check", two), "choose one of two.py:lamp, two.py:other")
    assert_usage_error(run("check", save("empty.py", "")), "has no scenario")
    assert_usage_error(run("check", "sub/missing.py"), "there is no Python file sub/missing.py")
    save("lease_lock.py")
    assert_usage_error(run("check", "lease-lock"), "write lease_lock.py for your file")


def test_a_drive_letter_is_part_of_the_path():
    assert modules.split_reference(r"C:\models\a.py:lamp") == (r"C:\models\a.py", "lamp")
    assert modules.split_reference("c:lamp") == ("c", "lamp")


@pytest.mark.parametrize(
    ("parse", "value", "spellings"),
    [
        (parse_integer, 10**6, ["1000000", "1e6", "1E+6", "1,000,000", "1_000_000", "1M", "1000k", "0.1e7"]),
        (parse_seconds, 5400, ["5400", "5400s", "90m", "90 min", "1.5h", "1h30m", "5.4e3"]),
        (parse_mebibytes, 4096, ["4096", "4G", "4g", "4GB", "4 GiB", "4Gi", "4096M"]),
    ],
)
def test_quantities(parse, value, spellings):
    assert {parse(text) for text in spellings} == {value}
    for text in ("", "1,5", "0,500", "nan", "inf", "4x", "1e999999999", "1 2"):
        with pytest.raises(ValueError, match=f"^{text}$"):
            parse(text)


@pytest.mark.parametrize(
    ("arguments", "value"),
    [
        ("ongaro --restarts", 1),
        ("--restarts ongaro", 1),
        ("ongaro --restarts 1", 1),
        ("ongaro --no-restarts", 0),
        ("--terms 2 --no-restarts ongaro", 0),
        ("--restarts 0 ongaro", 0),
        ("ongaro --restarts=False", 0),
    ],
)
def test_switches(run, arguments, value):
    report = run("check", *arguments.split(), "--max-states", "1e1", "--format", "json").json
    assert report["parameters"]["restarts"] == value


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"])
def test_encodings_of_a_trace(run, encoding):
    Path("t.json").write_text(json.dumps(VOTE_TWICE_TRACE, indent=1), encoding=encoding, newline="\r\n")
    assert run("cite", "t.json").out.startswith(VOTE_TWICE_TRACE["id"])


def test_a_legacy_code_page(run):
    encoding = "cp950"
    usage = start_subprocess("check", "raft", "--help", PYTHONIOENCODING=encoding).communicate()[0]
    assert r"\u2265 0" in usage.decode(encoding)
    arguments = ("show", zoo_trace("write-on-one-disk").id, "--format", "html")  # needs no proof
    page = start_subprocess(*arguments, PYTHONIOENCODING=encoding).communicate()[0]
    assert not page.isascii()
    assert page.decode("utf-8").splitlines() == run(*arguments).out.splitlines()


@pytest.mark.parametrize("command", ["show", "replay", "cite"])
def test_an_id_is_accepted_in_place_of_a_path(run, command):
    by_file = run(command, write(Path("t.json"), VOTE_TWICE_TRACE))
    assert by_file.out
    assert by_file == run(command, VOTE_TWICE_TRACE["id"].lower())


def test_prove_accepts_an_id(run):
    result = run("prove", "raft", "--trace", VOTE_TWICE_TRACE["id"].lower())
    assert "n1 voted for nobody else in term 1" in " ".join(result.out.split())


def test_ids_of_fuzzed_and_unknown_traces(run):
    trace = edited_trace(VOTE_TWICE_TRACE, parameters={**VOTE_TWICE_TRACE["parameters"], "terms": 7})
    assert_usage_error(run("replay", trace["id"]), "give the path of its file")
    Path("seatrial-traces").mkdir()
    write(Path("seatrial-traces", f"{trace['id']}.json"), trace)
    assert run("replay", trace["id"]).code == 12
    assert_usage_error(run("show", VOTE_TWICE_TRACE["id"][:-1]), f"did you mean {VOTE_TWICE_TRACE['id']}?")


def test_a_newer_format_suggests_an_upgrade(run):
    assert_usage_error(run("show", write(Path("t.json"), {"format_version": 99})), "upgrade seatrial")


@pytest.mark.parametrize("name", ["light", "queue"])
def test_each_submission_gets_its_own_helpers_and_the_same_id(save, name):
    model = "from light_rules import OK\n" + MODEL.replace("not lamp.on", "OK")
    for directory, is_ok in ((".", True), ("a", True), ("b", False), ("c", False)):
        save(f"{directory}/light_rules.py", f"OK = {is_ok}")
    check(save(f"a/{name}.py", model))
    assert (
        len({check(save(f"{directory}/{name}.py", model), violates="dark").trace.id for directory in "bc"})
        == 1
    )
    check(f"a/{name}.py")


@pytest.mark.parametrize("argument", ["light", "light:lamp"])
def test_a_module_name_means_the_current_directory(save, argument):
    save("light.py")
    check(save("a/light.py", MODEL.replace("not lamp.on", "True")))
    assert check(argument, violates="dark").verdict == "violated"
