"""``-o`` loses none of the user's work, and a trace that it saves opens again."""

import json
import runpy
from pathlib import Path

import pytest
from console import ROOT, assert_usage_error

from seatrial import Cluster
from seatrial.cli.replay import SHOW_SUFFIXES

VOTE_TWICE = "ST-2PAWDJDPDQ"
ASYNCIO_FAILURE = ROOT / "tests/compatibility/89badc2a/programs/asyncio-failure.json"
DOCUMENT_SUFFIXES = [suffix for suffix, form in SHOW_SUFFIXES.items() if form != "svg"]
BOOK = "@book{mine,\n  title = {My {T}hesis at 100% in Köln},\n}\n"


@pytest.fixture
def story(run):
    cluster = Cluster("raft")
    cluster.time_out("n2")
    return cluster.save("story.json", title=f"Not seatrial-trace:{VOTE_TWICE}")


@pytest.fixture
def entry(run):
    return run("cite", VOTE_TWICE, "--format", "bibtex").out.strip()


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "latin-1"])
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_a_citation_is_added_to_a_bibliography_once(run, entry, encoding, newline):
    Path("refs.bib").write_text(BOOK, encoding, newline=newline)
    for _ in range(2):
        assert 0 == run("cite", VOTE_TWICE, "-o", "refs.bib").code
        assert f"{BOOK}\n{entry}\n".replace("\n", newline).encode(encoding) == Path("refs.bib").read_bytes()


@pytest.mark.parametrize(
    "old",
    [
        "@misc{KEY, title = {Old}}",
        "@Online { KEY ,\n title = {{Old}\n}\n, note = {a@b{c,}}\n}",
        '@misc(KEY, title = "Old (very)", note = {:)})',
    ],
)
@pytest.mark.parametrize("key", [VOTE_TWICE, VOTE_TWICE.lower()])
def test_a_citation_replaces_only_the_entry_with_its_key(run, entry, old, key):
    before = f"% @misc{{{key},\n@comment{{\n@misc{{{key}, a = 1}}}}\n@misc{{{key}2, crossref = {{{key}}}}}\n"
    Path("refs.bib").write_text(before + old.replace("KEY", key) + BOOK, "utf-8")
    assert 0 == run("cite", VOTE_TWICE, "-o", "refs.bib").code
    assert before + entry + BOOK == Path("refs.bib").read_text("utf-8")


def test_the_json_that_release_0_5_wrote_is_no_bibliography(run, entry):
    run("cite", VOTE_TWICE, "--format", "json", "-o", "refs.bib")
    run("cite", VOTE_TWICE, "-o", "refs.bib")
    assert f"{entry}\n" == Path("refs.bib").read_text("utf-8")


def test_entries_below_such_json_are_kept(run):
    run("cite", VOTE_TWICE, "--format", "json", "-o", "refs.bib")
    Path("refs.bib").write_bytes(Path("refs.bib").read_bytes() + BOOK.encode())
    run("cite", VOTE_TWICE, "-o", "refs.bib")
    assert BOOK in Path("refs.bib").read_text("utf-8")


def test_an_entry_without_an_end_is_refused(run):
    text = f"@misc{{{VOTE_TWICE}, title = {{Old,\n}}\n{BOOK}"
    Path("refs.bib").write_text(text, "utf-8")
    result = run("cite", VOTE_TWICE, "-o", "refs.bib")
    assert (2, text) == (result.code, Path("refs.bib").read_text("utf-8"))
    assert "close its braces" in result.err


def test_a_failed_write_leaves_the_bibliography_whole(run, monkeypatch):
    def fail(*_):
        raise OSError(28, "No space left on device")

    Path("refs.bib").write_text(BOOK, "utf-8")
    monkeypatch.setattr(Path, "replace", fail)
    assert 2 == run("cite", VOTE_TWICE, "-o", "refs.bib").code
    assert BOOK == Path("refs.bib").read_text("utf-8")


@pytest.mark.parametrize(
    ("command", "name"),
    [
        (f"show {VOTE_TWICE}", "test_raft.py"),
        (f"show {VOTE_TWICE} --format pytest", "test_raft.py"),
        ("check raft-election --mutant vote-twice --format pytest", "test_raft.py"),
        (f"replay {VOTE_TWICE}", "test_raft.py"),
        (f"show {VOTE_TWICE}", "refs.bib"),
        (f"cite {VOTE_TWICE} --format text", "refs.bib"),
        (f"cite {VOTE_TWICE}", "paper.tex"),
        (f"cite {VOTE_TWICE}", "README.md"),
        (f"cite {VOTE_TWICE}", "refs.ris"),
    ],
)
def test_each_handwritten_version_is_kept(run, command, name):
    backups = {f"{name}.bak": "# first\n", f"{name}.2.bak": "# second\n"}
    for backup, text in backups.items():
        Path(name).write_text(text)
        assert f"kept in {backup}" in run(*command.split(), "-o", name).err
        assert "ST-" in Path(name).read_text("utf-8")
    assert backups == {path.name: path.read_text() for path in Path().glob("*.bak")}


def test_a_generated_test_is_kept_only_once_it_is_edited(run, story):
    for trace in (VOTE_TWICE, "story.json"):
        assert "" == run("show", trace, "-o", "test_raft.py").err
    assert story.id == runpy.run_path("test_raft.py")["TRACE"]["id"]
    edited = Path("test_raft.py").read_text("utf-8") + "\ndef test_mine(): ...\n"
    Path("test_raft.py").write_text(edited, "utf-8")
    run("show", VOTE_TWICE, "-o", "test_raft.py")
    assert [edited] == [path.read_text("utf-8") for path in Path().glob("*.bak")]


@pytest.mark.parametrize("suffix", [*DOCUMENT_SUFFIXES, ".tex", ".csv"])
def test_a_saved_trace_opens_without_the_cache(run, story, suffix):
    assert 0 == run("show", "story.json", "-o", f"saved{suffix}").code
    original = run("show", "story.json", "--format", "json").json
    Path("cache").rename("elsewhere")
    assert original == run("show", f"saved{suffix}", "--format", "json").json
    assert story.id == run("cite", f"saved{suffix}", "--format", "json").json["id"]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_a_text_file_is_readable_and_replays(run, encoding):
    printed = run("show", VOTE_TWICE).out
    run("show", VOTE_TWICE, "-o", "trace.txt")
    text = Path("trace.txt").read_text("utf-8")
    assert f"{printed}\nseatrial-trace:{VOTE_TWICE}\n" == text
    Path("trace.txt").write_text(text, encoding, newline="\r\n")
    assert 12 == run("replay", "trace.txt").code
    run("show", VOTE_TWICE, "--format", "text", "-o", "plain.txt")
    assert printed == Path("plain.txt").read_text("utf-8")


def test_own_captions_of_a_built_in_trace_are_saved(run):
    captions = [{"start": 0, "text": "Mine"}]
    content = run("show", VOTE_TWICE, "--format", "json").json | {"captions": captions}
    Path("mine.json").write_text(json.dumps(content))
    run("show", "mine.json", "-o", "mine.md")
    assert captions == run("show", "mine.md", "--format", "json").json["captions"]


@pytest.mark.usefixtures("story")
def test_a_truncated_document_is_refused(run):
    run("show", "story.json", "-o", "trace.txt")
    Path("trace.txt").write_bytes(Path("trace.txt").read_bytes()[:-41])
    assert_usage_error(run("replay", "trace.txt"), "trace.txt is damaged")


@pytest.mark.parametrize("name", ["failure.txt", "failure.md"])
def test_a_saved_asyncio_failure_opens(run, name):
    assert 0 == run("show", ASYNCIO_FAILURE, "-o", name).code
    assert json.loads(ASYNCIO_FAILURE.read_text("utf-8")) == run("show", name, "--format", "json").json
