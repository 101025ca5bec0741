"""No command loses a file of the user's. A file is copied before it is replaced, and an input is refused."""

import json
import os
import resource
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from checkpoint_tools import RELEASED, load_tickets
from console import assert_usage_error
from hypothesis import settings
from proof_notes import omit_proof_notes

from seatrial import CheckFailed, Cluster, Fuzz
from seatrial.checker.mutation.zoo import zoo_entries
from seatrial.checker.search.compiled.store import disk
from seatrial.checker.trace.library import SHIPPED
from seatrial.cli.article import claims
from seatrial.cli.output import write_text
from seatrial.core.errors import WrongUsage
from seatrial.support.atomic import write_file

pytestmark = pytest.mark.slow

MINE = b'{"mine": true}'


@pytest.fixture(autouse=True)
def _working_directory(run, monkeypatch):
    """Run commands in a directory with a trace and a model, and with one mutant and one claim."""
    omit_proof_notes(monkeypatch)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    mutants = [entry for entry in zoo_entries() if entry.name == "vote-twice"]
    monkeypatch.setattr("seatrial.cli.gallery.zoo_entries", lambda: mutants)
    monkeypatch.setattr(claims, "CLAIMS", [claims.find_claim("pod-address")])
    Path("in").mkdir()
    shutil.copy(SHIPPED / "zoo" / "vote-twice.json", "in/trace.json")
    shutil.copy(RELEASED / "tickets.py", "my_model.py")
    yield
    sys.modules.pop("my_model", None)


def files():
    """Return the contents of all files, except for the recent traces in the cache."""
    paths = (path for path in Path().rglob("*") if path.parts[0] != "cache")
    return {path: path.read_bytes() for path in paths if path.is_file()}


def plant(*names):
    for path in map(Path, names):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(MINE)


CHOOSE_THEIR_OWN_NAMES = {
    "gallery": "gallery out --traces in",
    "regenerate": "gallery out --regenerate --traces made",
    "claims": "claims --traces out",
    "audit": "audit --sample --traces out",
    "new": "new my_lock",
    "checkpoint": "check my_model.py:office --max-states 20 --checkpoint out",
}


REPLACE_FILES = ["gallery", "regenerate", "claims", "audit"]


@pytest.mark.parametrize("name", ["new", "checkpoint"])
def test_a_file_or_link_with_the_name_of_a_new_file_survives(name, run):
    """A first run reveals the names. Each is then taken in turn by a file and by a link."""
    command = CHOOSE_THEIR_OWN_NAMES[name]
    before = files()
    assert 2 != run(command).code
    outputs = sorted(files().keys() - before.keys())
    assert outputs
    for output in outputs[:4]:
        for kind in ("file", "link"):
            for path in files().keys() - before.keys():
                path.unlink()
            plant("elsewhere", output.with_name(f"{output.name}.bak") if kind == "link" else output)
            if kind == "link":
                output.symlink_to(Path("elsewhere").absolute())
            planted, result = files(), run(command)
            assert planted.items() <= files().items(), output
            assert output.is_symlink() == (kind == "link")
            assert 0 != result.code
            assert output.name in result.err or "is not empty" in result.err


@pytest.mark.parametrize("name", REPLACE_FILES)
def test_a_command_replaces_its_own_files_among_the_users(name, run):
    plant("out/notes.json", "out/claims/notes.json", "out/about.html", "made/zoo/notes.txt")
    planted, first = files(), run(CHOOSE_THEIR_OWN_NAMES[name])
    written = files()
    assert planted.items() < written.items()
    for path in written.keys() - planted.keys():
        write_file(path, written[path] + b"\n")  # as another version of seatrial might
    assert first == run(CHOOSE_THEIR_OWN_NAMES[name])
    assert written == files()


@pytest.mark.parametrize("name", REPLACE_FILES)
def test_a_command_copies_each_file_that_was_edited(name, run):
    before = files()
    first = run(CHOOSE_THEIR_OWN_NAMES[name])
    written = files()
    outputs = written.keys() - before.keys()
    assert outputs
    for path in outputs:
        path.write_bytes(written[path] + b"\n")
    second = run(CHOOSE_THEIR_OWN_NAMES[name])
    assert first.code == second.code
    assert written | {Path(f"{path}.bak"): written[path] + b"\n" for path in outputs} == files()
    assert all(f"kept in {path}.bak" in second.err for path in outputs)


@pytest.fixture
def story():
    """A trace that is much cheaper to show than a counterexample."""
    cluster = Cluster("raft")
    cluster.time_out("n2")
    cluster.save("story.json")


@pytest.mark.parametrize(
    ("command", "name"),
    [
        *(("show story.json", f"notes{suffix}") for suffix in (".md", ".txt", ".html", ".svg", ".json")),
        ("show story.json", "notes"),
        ("cite story.json", "notes.txt"),
        ("replay story.json", "notes.json"),
        ("replay story.json --play", "notes.html"),
        ("list --format text", "notes.txt"),
        ("check my_model.py:office --max-states 5", "notes.json"),
        ("audit --sample", "notes.txt"),
    ],
)
@pytest.mark.usefixtures("story")
def test_an_output_copies_only_a_file_that_is_foreign_or_edited(command, name, run):
    file = Path(name)
    plant(file)
    assert f"kept in {name}.bak" in run(f"{command} -o {name}").err
    write_file(file, file.read_bytes() + b"\n")  # as another version of seatrial might
    assert "kept in" not in run(f"{command} -o {name}").err
    edited = file.read_bytes() + b"My remark.\n"
    file.write_bytes(edited)
    assert f"kept in {name}.2.bak" in run(f"{command} -o {name}").err
    copies = {path.name: path.read_bytes() for path in Path().glob("*.bak")}
    assert {f"{name}.bak": MINE, f"{name}.2.bak": edited} == copies


INCOMPLETE = "check my_model.py:office --max-states 5"


@pytest.mark.parametrize(
    "output",
    [
        *(f"out{suffix}" for suffix in (".json", ".txt", ".md", ".html", ".svg", ".dot", ".itf.json", ".py")),
        *(f"out --format {form}" for form in ("text", "markdown", "html", "shiviz")),
    ],
)
@pytest.mark.usefixtures("story")
def test_a_result_without_a_trace_moves_an_earlier_trace_aside(output, run):
    file = Path(output.split()[0])
    run(f"show story.json -o {output}")
    saved = file.read_bytes()
    assert f"kept in {file}.bak" in run(f"{INCOMPLETE} -o {output}").err
    assert not file.exists() or b"INCOMPLETE" in file.read_bytes().upper()
    assert "kept in" not in run(f"{INCOMPLETE} -o {output}").err
    assert [saved] == [path.read_bytes() for path in Path().glob("*.bak")]


@pytest.mark.stages("states", "random-runs")
@pytest.mark.parametrize(
    "command",
    [
        "simulate my_model.py:office --runs 1",
        "list",
        "audit --sample --lose cp1",
        "replay story.json",
        "cite story.json",
    ],
)
@pytest.mark.usefixtures("story")
def test_every_command_keeps_an_earlier_trace(command, run):
    """The last two reports have the id of a trace, but not its steps."""
    run("show story.json -o out.json")
    saved = Path("out.json").read_bytes()
    assert "has a trace and the new result does not" in run(f"{command} -o out.json").err
    assert saved == Path("out.json.bak").read_bytes() != Path("out.json").read_bytes()


def test_a_report_without_a_trace_keeps_a_copy_of_an_unedited_trace(tmp_path):
    saved = (SHIPPED / "zoo" / "vote-twice.json").read_bytes()
    for content in (saved, b'{"verdict": "incomplete", "trace": null}'):
        write_file(tmp_path / "trace.json", content)
    assert saved == (tmp_path / "trace.json.bak").read_bytes()


def test_an_earlier_figure_is_moved_aside_although_it_names_no_trace(run):
    write_file(Path("figure.png"), b"pixels")
    Path("latest.svg").symlink_to("figure.png")
    run(f"{INCOMPLETE} -o latest.svg")
    assert (False, b"pixels") == (Path("figure.png").exists(), Path("latest.svg.bak").read_bytes())


def test_a_result_without_a_trace_does_not_remove_an_input(run):
    before = files()
    run(f"{INCOMPLETE} -o my_model.py")
    assert before == files()


@pytest.mark.usefixtures("story")
def test_the_target_of_a_link_is_copied(run):
    plant("elsewhere")
    Path("notes.md").symlink_to("elsewhere")
    Path("notes.md.bak").symlink_to("unmounted")
    assert "kept in notes.md.2.bak" in run("show story.json -o notes.md").err
    assert MINE == Path("notes.md.2.bak").read_bytes()
    assert b"ST-" in Path("elsewhere").read_bytes()
    assert not Path("unmounted").exists()


@pytest.mark.usefixtures("story")
def test_without_a_cache_only_a_file_that_would_change_is_copied(run, monkeypatch):
    monkeypatch.setattr("seatrial.support.backup.cache", lambda: Path(os.devnull, "seatrial"))
    Path("out.txt").touch()
    for _ in range(2):
        assert "" == run("show story.json -o out.txt").err
    assert "kept in out.txt.bak" in run("cite story.json -o out.txt").err


@pytest.mark.usefixtures("story")
def test_a_file_that_cannot_be_copied_is_not_replaced(run):
    name = "n" * (os.pathconf(".", "PC_NAME_MAX") - len(".md")) + ".md"
    plant(name)
    result = run(f"show story.json -o {name}")
    assert (2, MINE) == (result.code, Path(name).read_bytes())
    assert "cannot be copied" in result.err


def test_saving_a_story_copies_a_file_that_was_edited(tmp_path, caplog):
    file = tmp_path / "story.json"
    Cluster("raft").save(file, title="First")
    Cluster("raft").save(file, title="Second")
    file.write_bytes(file.read_bytes().replace(b"Second", b"Edited"))
    Cluster("raft").save(file, title="Third")
    (copy,) = tmp_path.glob("*.bak")
    assert "Edited" == json.loads(copy.read_bytes())["title"]
    assert f"kept in {copy}" in caplog.text


def test_new_keeps_a_dangling_link(run):
    Path("my_lock.py").symlink_to("unmounted")
    assert_usage_error(run("new my_lock"), "my_lock.py already exists")


def test_claims_keeps_the_users_captions(run):
    caption = {"statement": {"english": "Mine.", "chinese": None}}
    Path("in/captions.json").write_text(json.dumps({"trace.json": caption}), encoding="utf-8")
    assert 0 == run("claims --traces in").code
    captions = json.loads(Path("in/captions.json").read_bytes())
    assert {"trace.json", "claims/pod-address.json"} == captions.keys()
    assert caption.items() <= captions["trace.json"].items()


@pytest.mark.stages("states", "random-runs")
@pytest.mark.parametrize(
    ("command", "source"),
    [
        ("show in/trace.json --format markdown", "in/trace.json"),
        ("replay in/trace.json", "in/trace.json"),
        ("cite in/trace.json", "in/trace.json"),
        ("cite in/trace.json --import my_model.py --format json", "my_model.py"),
        ("show in/trace.json --import my_model.py --format json", "my_model.py"),
        ("check my_model.py:office --max-states 5 --format json", "my_model.py"),
        ("simulate my_model.py:office --runs 1 --format json", "my_model.py"),
    ],
)
def test_an_output_never_replaces_an_input(command, source, run):
    Path("link").symlink_to(source)
    before = files()
    for output in (source, f"in/../{source}", "link"):
        result = run(f"{command} -o {output}")
        assert 0 != result.code
        assert f"{output} is an input" in result.err
        assert before == files()


@pytest.mark.stages("states")
@pytest.mark.parametrize("command", ["show --format json", "check raft --max-states 5 --start-from"])
def test_a_trace_can_be_refreshed_or_continued_in_place(command, run):
    before = json.loads(Path("in/trace.json").read_bytes())
    Path("in/trace.json").write_text(json.dumps(before, sort_keys=True))
    assert "kept in in/trace.json.bak" in run(f"{command} in/trace.json -o in/trace.json").err
    assert "ST-" in run("show in/trace.json").out


def test_an_explicit_output_replaces_the_input_of_an_earlier_command(run):
    assert 0 == run("cite in/trace.json").code
    assert 0 == run("list -o in/trace.json").code
    assert "actions" not in json.loads(Path("in/trace.json").read_bytes())


def test_a_failed_write_through_a_link_keeps_the_file(tmp_path):
    file, link = tmp_path / "report.json", tmp_path / "latest.json"
    plant(file)
    link.symlink_to(file)
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (100, limits[1]))
    try:
        with pytest.raises(WrongUsage, match="File too large"):
            write_text(link, "newer" * 1000)
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)
    assert MINE == file.read_bytes()


def test_output_to_stdout_keeps_a_log_that_is_open_for_appending(tmp_path):
    log = tmp_path / "log"
    plant(log)
    with log.open("ab") as stream:
        subprocess.run(
            [sys.executable, "-m", "seatrial", "list", "-o", "/dev/stdout"], stdout=stream, check=True
        )
    assert log.read_bytes().startswith(MINE)
    assert b'"raft"' in log.read_bytes()


def test_saving_a_story_keeps_a_link(tmp_path):
    (tmp_path / "latest.json").symlink_to("story.json")
    trace = Cluster("raft").save(tmp_path / "latest.json")
    assert trace.id == json.loads((tmp_path / "story.json").read_bytes())["id"]


@pytest.mark.parametrize("edits", [{"Client": "Customer"}, {"Client": "Customer", "< 3": "< 1"}])
def test_resuming_keeps_files_inside_a_checkpoint(edits, run, tmp_path, monkeypatch):
    """Renaming a class makes the search rebuild its files, and delete the earlier ones."""
    monkeypatch.setattr(disk, "MAX_FILE_ITEMS", 50)
    load_tickets(tmp_path, monkeypatch)
    assert 20 == run("check tickets:office --max-states 100 --checkpoint out").code
    names = [
        "notes.txt",
        "data-1/notes.txt",
        "data-2/notes.txt",
        "data-2024/numbers",
        "node-0/notes.txt",
        "node-1",
    ]
    plant(*(f"out/{name}" for name in names), "out/rows-2024")
    assert 20 == run("check tickets:office --max-states 200 --resume out").code
    assert MINE == Path("out/rows-2024").read_bytes()
    load_tickets(tmp_path, monkeypatch, edits)
    assert (0 if len(edits) == 1 else 2) == run("check tickets:office --resume out").code
    assert Path("out/prints").exists() != Path("out/data-1/prints").exists()
    assert all(MINE == Path("out", name).read_bytes() for name in names)


@pytest.mark.parametrize("option", ["--checkpoint", "--resume"])
@pytest.mark.parametrize("name", ["lock", "checkpoint.json.new", "checkpoint.json", "prints"])
def test_a_directory_with_one_file_is_no_checkpoint(name, option, run):
    plant(f"out/{name}")
    before = files()
    assert_usage_error(run(f"check raft {option} out"), "out")
    assert before == files()


def test_a_saved_failure_keeps_a_file_with_its_name(caplog):
    class TestBug(Fuzz):
        scenario = "raft-election"
        mutant = "vote-twice"
        settings = settings(max_examples=100, derandomize=True, database=None)

    def fail():
        with pytest.raises(CheckFailed):
            TestBug().test_keeps_its_properties()

    fail()
    (saved,) = Path("seatrial-traces").glob("*.json")
    plant(saved)
    fail()
    assert f"{saved.name}.bak" in caplog.text
    assert MINE == Path(f"{saved}.bak").read_bytes()
