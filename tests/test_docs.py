"""The documentation matches the code and the output of commands. ``make docs`` regenerates it."""

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

import seatrial

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[1]

sys.path.insert(0, str(ROOT / "docs"))

import generate
from generator import site
from generator.api import GROUPS, LOW_LEVEL_GROUPS
from generator.evidence import bundle
from generator.tables import FEATURE_CLASSES

from seatrial import core
from seatrial.checker.trace.file import load
from seatrial.checker.trace.library import SHIPPED, is_shipped
from seatrial.public_api import MODULES, SCRIPTED_SCENARIOS

PAGES = sorted(
    page for page in ROOT.rglob("*.md") if page.relative_to(ROOT).parts[0] not in {".venv", "build"}
)

PRINTED_BY_RELEASES = {
    "guides/asyncio.md",
    "guides/failures.md",
    "guides/lemmas.md",
    "guides/real-code.md",
    "guides/scripting.md",
    "reference/api.md",
}
"""The pages that release 1.0 names in a report, an error or its help."""


@pytest.mark.parametrize(
    "page",
    [page for page in generate.PAGES if page.name != "walkthrough.md"],  # test_walkthrough.py runs all of it
    ids=lambda page: page.relative_to(ROOT).as_posix(),
)
def test_a_page_is_current(page: Path) -> None:
    """Command output and generated tables are up to date. If not, run ``make docs``."""
    for file, text in generate.regenerate(page).items():
        assert text == file.read_text(encoding="utf-8"), file


@pytest.mark.deep
@pytest.mark.parametrize("page", generate.PAGES, ids=lambda page: page.relative_to(ROOT).as_posix())
def test_slow_parts_are_current(page: Path) -> None:
    """The same for long commands and the proof. If not, run ``python docs/generate.py --all``."""
    for file, text in generate.regenerate(page, slow=True).items():
        assert text == file.read_text(encoding="utf-8"), file


def test_the_picture_is_current() -> None:
    """The counterexample at the top of the README is that of the committed trace."""
    for file, text in generate.counterexample().items():
        assert text == file.read_text(encoding="utf-8"), file


def prose(page: Path) -> str:
    """Return a page without its code blocks."""
    return re.sub(r"(?ms)^ *```.*?^ *```$", "", page.read_text(encoding="utf-8"))


def anchors(page: Path) -> set[str]:
    headings = re.findall(r"(?m)^#+ (.*)", prose(page))
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.relative_to(ROOT).as_posix())
def test_links_and_paths_exist(page: Path) -> None:
    """Every link, section and repository path exists, and none goes through a symbolic link."""
    links = re.findall(r"\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)", site.SITE_ONLY.sub("", prose(page)))
    targets = [(Path(os.path.normpath(page.parent / (link or page.name))), part) for link, part in links]
    text = re.sub(r"https?://[^\s)]+", "", page.read_text(encoding="utf-8"))
    names = re.findall(r"(?<![\w/-])(?:seatrial|tests|docs|benchmarks)/[\w/.-]*\w", text)
    paths = {path for path, _ in targets} | {ROOT / name for name in names}
    assert [] == [path for path in paths if not path.exists()]
    assert [] == [path for path in paths if (ROOT / path.relative_to(ROOT).parts[0]).is_symlink()]
    assert [] == [
        (path.name, part)
        for path, part in targets
        if part and path.suffix == ".md" and part not in anchors(path)
    ]


def test_docs_named_in_the_source_exist() -> None:
    """Messages, docstrings and comments name real pages. Programs recorded from releases are frozen."""
    directories = (
        "seatrial",
        "tests",
        "docs",
        "examples",
        "benchmarks",
        "conformance",
        "tools",
        ".ci",
    )
    suffixes = {"", ".py", ".md", ".toml", ".po", ".go", ".rs", ".js", ".html", ".jinja", ".yml"}
    files = [*ROOT.iterdir(), *(file for name in directories for file in (ROOT / name).rglob("*"))]
    named = {
        (file.relative_to(ROOT).as_posix(), name)
        for file in files
        if file.suffix in suffixes and file.is_file() and not {"programs", "target"} & {*file.parts}
        for name in re.findall(r"docs/(?<![\w/]docs/)[\w/.-]+\.md", file.read_text("utf-8", errors="replace"))
    }
    assert len(named) > 50
    assert [] == sorted(item for item in named if not (ROOT / item[1]).is_file())


def test_pages_that_releases_print_exist() -> None:
    """If you move one of these pages, give its new path in the changelog."""
    assert [] == [name for name in sorted(PRINTED_BY_RELEASES) if not (site.DOCS / name).is_file()]


def test_contents_list_every_page() -> None:
    """The site's navigation follows the contents page, and adds the generated reports."""
    parts = site.navigation()
    assert ["Start", "Guides", "Models", "Reference", "Development"] == list(parts)
    pages = {page.relative_to(site.DOCS).as_posix() for page in site.DOCS.rglob("*.md")}
    pages -= {"README.md"}
    listed = [path for part in parts.values() for path in part.values()]
    assert sorted([*pages, *site.REPORTS.values()]) == sorted(listed)


def test_the_site_links_to_the_generated_reports() -> None:
    links = {link for _, link, _ in site.LINK.findall(site.page(site.DOCS / "models" / "sizing.md", None))}
    assert {Path(path).name for path in site.REPORTS.values()} <= links


def test_every_trace_id_opens() -> None:
    """Each id in the documentation, its figures and the course is built in, and its trace replays."""
    files = [*PAGES, *(ROOT / "docs").rglob("*.svg"), *SHIPPED.rglob("*.toml"), SHIPPED / "captions.json"]
    ids = {name for file in files for name in re.findall(r"\bST-[A-Z2-7]{10}\b", file.read_text("utf-8"))}
    assert {"ST-2PAWDJDPDQ", "ST-7M3BDLCELN"} <= ids  # those of the README's figures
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
def test_links_on_the_front_page_stay_within_the_site(sources: str | None) -> None:
    """Links to the source code are kept only if the repository's URL is given."""
    first = site.page(ROOT / "README.md", sources)
    links = [link for link in re.findall(r"\]\(([^)#\s]+)", first) if link not in site.GENERATED]
    assert "start/your-own-system.md" in links
    assert "[Play it here](vote-twice.html)" in first
    assert sources is None or f"{sources}/blob/HEAD/CONTRIBUTING.md" in links
    there = [link for link in links if not link.startswith("https:")]
    assert [link for link in there if not (site.DOCS / link).exists() and link != "contents.md"] == []


def test_the_public_names() -> None:
    """The API reference has exactly the public names of `seatrial` and `seatrial.core`, and each module."""
    for module, groups in ((seatrial, GROUPS), (core, LOW_LEVEL_GROUPS)):
        assert sorted(name for names in groups.values() for name in names) == sorted(module.__all__)
        assert all(hasattr(module, name) for name in module.__all__)
    shown = json.loads((ROOT / "tests" / "compatibility" / "1.0.0" / "public-names.json").read_bytes())
    assert shown.keys() <= {*MODULES}


def test_every_feature_class_is_public() -> None:
    """A mutant may derive from each class that the page on Raft lists."""
    for protocol in FEATURE_CLASSES:
        assert protocol.__module__ in MODULES
        assert protocol.__name__ in sys.modules[protocol.__module__].__all__


@pytest.mark.parametrize("scenario", SCRIPTED_SCENARIOS)
def test_every_member_of_a_cluster_is_listed(scenario: str) -> None:
    """A new method or attribute of a view appears in the reference."""
    page = (site.DOCS / "reference" / "cluster.md").read_text(encoding="utf-8")
    listed = set(re.findall(r"(?m)^- `(\w+)", page))
    internal = {"added_properties", "given_parameters", "members"}
    assert set() == set(dir(seatrial.Cluster(scenario))) - internal - listed


def test_importing_is_cheap() -> None:
    """Importing `seatrial` loads none of the large libraries."""
    large = {"hypothesis", "numba", "numpy", "rich", "scipy", "z3"}
    script = f"import seatrial, sys; print(sorted({large} & sys.modules.keys()))"
    environment = {**os.environ, "PYTHONPATH": str(ROOT)}
    ran = subprocess.run(
        [sys.executable, "-c", script], env=environment, capture_output=True, text=True, check=True
    )
    assert "[]\n" == ran.stdout
