"""The documentation matches the code and the output of commands. ``make docs`` regenerates it."""

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

import seatrial

ROOT = Path(__file__).parents[1]

sys.path.insert(0, str(ROOT / "docs"))

import generate
from generator import site
from generator.api import CONTRACT, GROUPS
from generator.evidence import bundle

from seatrial import core
from seatrial.checker.trace.file import load
from seatrial.checker.trace.library import SHIPPED, is_shipped

PAGES = sorted(
    page for page in ROOT.rglob("*.md") if page.relative_to(ROOT).parts[0] not in {".venv", "build"}
)


def in_its_tier(page: Path) -> object:
    """Mark a page as slow if it runs commands, except for one quick example."""
    runs_commands = "\n$ seatrial " in page.read_text(encoding="utf-8")
    is_slow = runs_commands and page != ROOT / "docs" / "article" / "README.md"
    return pytest.param(
        page, id=page.relative_to(ROOT).as_posix(), marks=[pytest.mark.slow] if is_slow else []
    )


@pytest.mark.parametrize("page", [in_its_tier(page) for page in generate.PAGES])
def test_a_page_is_current(page: Path) -> None:
    """Command output and generated tables are up to date. If not, run ``make docs``."""
    for file, text in generate.regenerate(page).items():
        assert text == file.read_text(encoding="utf-8"), file


@pytest.mark.deep
@pytest.mark.parametrize("page", generate.PAGES, ids=lambda page: page.relative_to(ROOT).as_posix())
def test_what_takes_long_is_current(page: Path) -> None:
    """The same for long commands and simulations. If not, run ``python docs/generate.py --all``."""
    for file, text in generate.regenerate(page, slow=True).items():
        assert text == file.read_text(encoding="utf-8"), file


def test_the_picture_is_current() -> None:
    """The counterexample at the top of the README is that of the committed trace."""
    for file, text in generate.counterexample().items():
        assert text == file.read_text(encoding="utf-8"), file


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.relative_to(ROOT).as_posix())
def test_links_lead_somewhere(page: Path) -> None:
    """Every relative link, and every path of the repository that is named, is there: by its real name."""
    text = page.read_text(encoding="utf-8")
    text = re.sub(r"https?://[^\s)]+", "https:", site.SITE_ONLY.sub("", text))
    links = re.findall(r"\]\((?!https?:|#)([^)#\s]+)[^)]*\)", text)
    linked = {page.parent / link for link in links}
    named = {
        ROOT / name for name in re.findall(r"\b(?:seatrial|tests|docs|traces|benchmarks)/[\w/.-]*\w", text)
    }
    assert [path for path in linked | named if not path.exists()] == []
    for_readers = {ROOT / name for name in ("model", "properties", "checker")}
    assert [
        path for path in linked if for_readers & {path.resolve(strict=False), *path.absolute().parents}
    ] == []


@pytest.mark.slow
def test_every_trace_id_opens() -> None:
    """Each id in the documentation, its figures and the course is built in, and its trace replays."""
    files = [*PAGES, *(ROOT / "docs").rglob("*.svg"), *SHIPPED.rglob("*.toml"), SHIPPED / "captions.json"]
    ids = {name for file in files for name in re.findall(r"\bST-[A-Z2-7]{10}\b", file.read_text("utf-8"))}
    assert len(ids) > 100
    assert [] == [name for name in sorted(ids) if not is_shipped(name)]
    assert [] == [name for name in sorted(ids) if seatrial.replay(load(Path(name))).finding is None]


def test_a_trace_that_is_no_longer_evidence_is_retired(tmp_path: Path) -> None:
    old, retired = tmp_path / "old.jsonl", tmp_path / "retired.jsonl"
    old.write_text('{"id":"ST-A"}\n{"id":"ST-B"}\n', encoding="utf-8")
    retired.write_text('{"id":"ST-B"}\n', encoding="utf-8")
    files = bundle(old, [], retired)
    assert "" == files[old]
    assert ["ST-B", "ST-A"] == [json.loads(line)["id"] for line in files[retired].splitlines()]


@pytest.mark.parametrize("sources", [None, "https://example.org/seatrial"])
def test_a_page_of_the_site_leads_within_the_site(sources: str | None) -> None:
    """The README is its first page. Links lead to other pages; to the sources, if they have an address."""
    first = site.page(ROOT / "README.md", sources)
    links = [link for link in re.findall(r"\]\(([^)#\s]+)", first) if link not in site.GENERATED]
    assert "your-own-system.md" in links
    assert "[Play it here](vote-twice.html)" in first
    assert sources is None or f"{sources}/blob/HEAD/CONTRIBUTING.md" in links
    there = [link for link in links if not link.startswith("https:")]
    assert [link for link in there if not (site.DOCS / link).exists() and link != "index.md"] == []


def test_the_public_names() -> None:
    """The API reference lists exactly the public names of `seatrial` and `seatrial.core`."""
    for module, groups in ((seatrial, GROUPS), (core, CONTRACT)):
        assert sorted(name for names in groups.values() for name in names) == sorted(module.__all__)
        assert all(hasattr(module, name) for name in module.__all__)


def test_importing_is_cheap() -> None:
    """Importing `seatrial` loads none of the large libraries."""
    large = {"hypothesis", "numba", "numpy", "rich", "scipy", "z3"}
    script = f"import seatrial, sys; print(sorted({large} & sys.modules.keys()))"
    environment = {**os.environ, "PYTHONPATH": str(ROOT)}
    ran = subprocess.run(
        [sys.executable, "-c", script], env=environment, capture_output=True, text=True, check=True
    )
    assert "[]\n" == ran.stdout
