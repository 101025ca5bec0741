"""Copy the README and docs/ to build/pages, rewriting links, as input for `make site`.

Links that leave docs/ point to the repository if its URL is given: ``site.py https://…``.
Text inside ``<!-- site: … -->`` appears only on the site.
"""

import re
import shutil
import sys
from os.path import relpath
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCS, PAGES = ROOT / "docs", ROOT / "build" / "pages"

GENERATED = ("vote-twice.html", "gallery/index.html")
"""Files that `make site` generates next to the pages."""

SITE_ONLY = re.compile(r"<!-- site: (.*?) -->", re.DOTALL)

LINK = re.compile(r"(?<!!)\[([^\]]+)\]\((?!\w+:|#)([^)#\s]+)(#[^)\s]*)?\)")


def page(file: Path, repository_url: str | None) -> str:
    """Return a page with its links rewritten."""
    directory = DOCS if file == ROOT / "README.md" else file.parent

    def rewrite(match: re.Match[str]) -> str:
        text, link, section = match.groups(default="")
        if link in GENERATED:
            return match.group()
        target = (file.parent / link).resolve()
        if target in {ROOT / "README.md", DOCS / "README.md", DOCS}:
            target = DOCS / "index.md"
        if target.is_relative_to(DOCS):
            return f"[{text}]({relpath(target, directory)}{section})"
        return f"[{text}]({repository_url}/blob/HEAD/{target.relative_to(ROOT)})" if repository_url else text

    # The README moves into docs/, so its image paths lose that prefix.
    text = LINK.sub(rewrite, file.read_text(encoding="utf-8")).replace("](docs/", "](")
    return SITE_ONLY.sub(r"\1", text)


def write(repository_url: str | None) -> None:
    """Write all pages, and the pictures in them."""
    shutil.rmtree(PAGES, ignore_errors=True)
    shutil.copytree(DOCS, PAGES, ignore=shutil.ignore_patterns("*.py", "*.md", "generator", "__pycache__"))
    for file in DOCS.rglob("*.md"):
        (PAGES / file.relative_to(DOCS)).write_text(page(file, repository_url), encoding="utf-8")
    (PAGES / "README.md").unlink()
    (PAGES / "index.md").write_text(page(ROOT / "README.md", repository_url), encoding="utf-8")
    shutil.copy(Path(__file__).with_suffix(".yml"), PAGES.parent)


if __name__ == "__main__":
    write(next(iter(sys.argv[1:]), None))
