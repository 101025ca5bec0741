"""``-o`` loses none of the user's work, and a trace that it saves opens again."""

import json
import re
import runpy
from pathlib import Path

import pytest
from console import ROOT, assert_usage_error

from seatrial import Cluster, WrongUsage
from seatrial.cli import _bibliography
from seatrial.cli.options import SUFFIXES
from seatrial.cli.output import write_text

pytestmark = pytest.mark.slow

VOTE_TWICE = "ST-2PAWDJDPDQ"
ASYNCIO_FAILURE = ROOT / "tests/compatibility/0.6.0/programs/asyncio-failure.json"
DOCUMENT_SUFFIXES = [suffix for suffix, form in SUFFIXES.items() if form not in {"svg", "bibtex", "smt2"}]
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


def cite_into(run, text, *options, encoding="utf-8"):
    """Cite a trace in a bibliography with some text. Return its new text, and the texts of any copies."""
    Path("refs.bib").write_bytes(text.encode(encoding))
    assert 0 == run("cite", VOTE_TWICE, "-o", "refs.bib", *options).code
    copies = [path.read_bytes().decode(encoding) for path in Path().glob("*.bak")]
    return Path("refs.bib").read_bytes().decode(encoding), copies


@pytest.fixture
def values(entry):
    return dict(re.findall(r"^  (\w+) += \{(.*)\},$", entry, re.MULTILINE))


REWRITTEN = {
    "jabref": """% Encoding: UTF-8

@Misc{KEY,
  Author       = {AUTHOR},
  Date         = {YEAR},
  HowPublished = {HOWPUBLISHED},
  Note         = {NOTE},
  Title        = {TITLE},
  Comment      = {Week 4, note = {before {the} proof}, 100% sure},
  File         = {:slides/a,b.pdf:PDF},
}

@Comment{jabref-meta: databaseType:bibtex; 50% of "it}
""",
    "bibdesk": """%% Saved with string encoding Unicode (UTF-8)

@misc{KEY,
\tannote = {Köln},
\tauthor = {AUTHOR},
\tdate-added = {2027-01-03 10:00:00 +0100},
\thowpublished = {HOWPUBLISHED},
\tnote = {NOTE},
\ttitle = {TITLE},
\tyear = {YEAR},
\tbdsk-url-1 = {https://example.org/a%20b}}
""",
    "zotero": """
@software{KEY,
\ttitle = {{TITLE}},
\tauthor = {AUTHOR},
\tmonth = jan,
\tyear = {YEAR},
\tnote = {NOTE},
\tkeywords = {raft, teaching},
\thowpublished = {HOWPUBLISHED},
}
""",
    "by hand": """@misc( KEY ,
  % title = {Another, and a " and a ) in a comment
  annote = "a, title = {"}b{"} (c)" # jan, % why, I don't know
  author = "AUTHOR", title="TITLE", year = YEAR,
  howpublished =
     "HOWPUBLISHED",
  note = {NOTE}
)
""",
}
"""Layouts that imitate reference managers. Words in capitals stand for the values that seatrial writes."""


def rewritten(layout, values):
    words = {"KEY": VOTE_TWICE} | {name.upper(): value for name, value in values.items()}
    return re.sub("|".join(words), lambda match: words[match[0]], REWRITTEN[layout]) + BOOK


@pytest.mark.parametrize("layout", REWRITTEN)
@pytest.mark.parametrize(
    ("encoding", "newline"), [("utf-8", "\n"), ("utf-8-sig", "\r\n"), ("utf-16", "\r\n")]
)
def test_a_second_citation_leaves_a_rewritten_entry_alone(run, values, layout, encoding, newline):
    values["note"] = values["note"].replace(" ", "\n    ", 1)
    text = rewritten(layout, values).replace("\n", newline)
    assert (text, []) == cite_into(run, text, encoding=encoding)


@pytest.mark.parametrize("layout", REWRITTEN)
def test_a_changed_value_is_replaced_after_the_file_is_copied(run, values, layout):
    text = rewritten(layout, values | {"note": "My own note"})
    assert (rewritten(layout, values), [text]) == cite_into(run, text)


@pytest.mark.parametrize(
    ("old", "start", "end"),
    [
        ("@misc{KEY, annote = {Mine}}", "@misc{KEY,", ", annote = {Mine}}"),
        (
            "@Online { KEY ,\n a = {{b}\n}\n, c = {a@b{c,}},\n}",
            "@Online { KEY ,\n a = {{b}\n}\n, c = {a@b{c,}},",
            ",\n}",
        ),
        ('@misc(KEY, a = "Old (very)", b = {:)})', '@misc(KEY, a = "Old (very)",', ", b = {:)})"),
    ],
)
def test_missing_fields_are_added_only_to_the_entry_with_the_key(run, entry, old, start, end):
    key = VOTE_TWICE.lower()
    before = '@misc{odd, a = "M\\"uller"}\n'
    before += "% @misc{KEY,\n@comment{\n@misc{KEY, a = 1}}\n@misc{KEY2, crossref = {KEY}}\n"
    fields = entry.removeprefix(f"@misc{{{VOTE_TWICE},").removesuffix(",\n}")
    expected = (before + start).replace("KEY", key) + fields + end + BOOK
    assert (expected, []) == cite_into(run, (before + old).replace("KEY", key) + BOOK)


def test_an_unedited_bibliography_is_updated_without_a_copy(run, story):
    run("cite", VOTE_TWICE, "-o", "refs.bib")
    run("cite", "story.json", "-o", "refs.bib")
    assert "" == run("cite", VOTE_TWICE, "--url", "https://example.org/", "-o", "refs.bib").err
    updated = run("cite", VOTE_TWICE, "--url", "https://example.org/", "--format", "bibtex").out
    assert Path("refs.bib").read_text("utf-8").startswith(f"{updated}\n@misc{{{story.id},")


def test_a_bibliography_stays_the_users_after_an_entry_is_added(run):
    text, copies = cite_into(run, BOOK)
    assert [] == copies
    run("show", VOTE_TWICE, "--format", "json", "-o", "refs.bib")
    assert text == Path("refs.bib.bak").read_text("utf-8")


def test_entries_below_such_json_are_kept(run):
    run("cite", VOTE_TWICE, "--format", "json", "-o", "refs.bib")
    Path("refs.bib").write_bytes(Path("refs.bib").read_bytes() + BOOK.encode())
    run("cite", VOTE_TWICE, "-o", "refs.bib")
    assert BOOK in Path("refs.bib").read_text("utf-8")


def test_a_citation_waits_for_another_that_has_read_the_bibliography(run, monkeypatch):
    Path("refs.bib").write_text(BOOK, "utf-8")
    Path("link.bib").symlink_to("refs.bib")
    monkeypatch.setattr(_bibliography, "LOCK_TIMEOUT", 0)

    def overwrite(path, content):
        with pytest.raises(WrongUsage, match=r"link\.bib is locked"):
            write_text(Path("link.bib"), "@misc{other, a = 1}", bibtex_key="other")
        path.write_bytes(content)

    monkeypatch.setattr(_bibliography, "overwrite", overwrite)
    assert 0 == run("cite", VOTE_TWICE, "-o", "refs.bib").code
    assert VOTE_TWICE in Path("refs.bib").read_text("utf-8")
    assert {"link.bib", "refs.bib"} == {path.name for path in Path().glob("*bib*")}


def test_an_entry_has_no_escape_that_biber_decodes(run):
    """Biber 2.18 turns these into bare characters, which TeX refuses or prints as others."""
    Cluster("raft").save("it's_a.json", title="#1 <A> | `b`")
    entry = run("cite", "it's_a.json", "--url", "https://example.org/it's_a", "--format", "bibtex").out
    assert r"s\symbol{95}a" in entry
    assert not re.search(r"\\(char|text(quotesingle|less|greater|bar|asciigrave))", entry)
    assert r"{{{}\#1 " in entry, "otherwise BibTeX writes the title in lower case"


def test_an_entry_with_the_escapes_of_release_1_0_is_updated_in_place(run):
    command = ("cite", VOTE_TWICE, "--url", "https://example.org/my_course/", "-o", "refs.bib")
    run(*command)
    text = Path("refs.bib").read_text("utf-8") + BOOK
    assert r"\symbol{95}" in text
    Path("refs.bib").write_text(text.replace(r"\symbol{95}", r"\char95{}"), "utf-8")
    run(*command)
    assert text == Path("refs.bib").read_text("utf-8")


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
        (f"replay {VOTE_TWICE} --format json", "test_raft.py"),
        (f"show {VOTE_TWICE} --format json", "refs.bib"),
        (f"cite {VOTE_TWICE} --format text", "refs.bib"),
        (f"cite {VOTE_TWICE} --format text", "paper.tex"),
        (f"cite {VOTE_TWICE} --format text", "README.md"),
        (f"cite {VOTE_TWICE} --format text", "refs.ris"),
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


@pytest.mark.parametrize("suffix", [*DOCUMENT_SUFFIXES, ""])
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


@pytest.mark.parametrize("name", ["failure.txt", "failure"])
def test_a_saved_asyncio_failure_opens(run, name):
    assert 0 == run("show", ASYNCIO_FAILURE, "-o", name).code
    assert json.loads(ASYNCIO_FAILURE.read_text("utf-8")) == run("show", name, "--format", "json").json
