"""Copy the README and docs/ to build/pages, rewriting links, as input for `make site`.

It adds the reports on the claims and questions, and derives the navigation from docs/README.md.
Links that leave docs/ point to the repository if its URL is given: ``site.py https://…``.
Text inside ``<!-- site: … -->`` appears only on the site.
"""

import json
import re
import shutil
import sys
from os.path import relpath
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCS, PAGES = ROOT / "docs", ROOT / "build" / "pages"

sys.path[:0] = [str(ROOT), str(DOCS)]

from generator import reports

RENAMED = {ROOT / "README.md": DOCS / "index.md", DOCS / "README.md": DOCS / "contents.md"}
"""The README is the site's front page."""

GENERATED = ("vote-twice.html", "gallery/index.html")
"""Files that `make site` generates next to the pages."""

REPORTS = {
    "Answers": reports.QUESTION_PAGES["en"],
    "Answers (中文)": reports.QUESTION_PAGES["zh-TW"],
    "Claims": reports.CLAIM_PAGES["en"],
    "Claims (中文)": reports.CLAIM_PAGES["zh-TW"],
}
"""The generated reports by title. They come last in the part "Models"."""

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
        target = RENAMED.get(target, target)
        if target.is_relative_to(DOCS):
            return f"[{text}]({relpath(target, directory)}{section})"
        return f"[{text}]({repository_url}/blob/HEAD/{target.relative_to(ROOT)})" if repository_url else text

    # The README moves into docs/, so its image paths lose that prefix.
    text = LINK.sub(rewrite, file.read_text(encoding="utf-8")).replace("](docs/", "](")
    return SITE_ONLY.sub(r"\1", text)


def navigation() -> dict[str, dict[str, str]]:
    """Return the paths of the pages by part and title, in the order of the contents page."""
    contents = (DOCS / "README.md").read_text(encoding="utf-8")
    parts = {}
    for part in contents.split("\n## ")[1:]:
        title, _, table = part.partition("\n")
        parts[title] = {text: link for text, link, _ in LINK.findall(table) if not link.startswith("../")}
    parts["Models"] |= REPORTS
    return parts


def configuration() -> str:
    """Return site.yml with the navigation added."""
    parts = [{part: [{title: path} for title, path in pages.items()]} for part, pages in navigation().items()]
    entries = json.dumps([{"Home": "index.md"}, *parts, {"Contents": "contents.md"}], ensure_ascii=False)
    return f"{Path(__file__).with_suffix('.yml').read_text(encoding='utf-8')}nav: {entries}\n"


def write(repository_url: str | None) -> None:
    """Write all pages, the pictures in them, and the configuration."""
    shutil.rmtree(PAGES, ignore_errors=True)
    shutil.copytree(DOCS, PAGES, ignore=shutil.ignore_patterns("*.py", "*.md", "generator", "__pycache__"))
    for file in (ROOT / "README.md", *DOCS.rglob("*.md")):
        path = RENAMED.get(file, file).relative_to(DOCS)
        (PAGES / path).write_text(page(file, repository_url), encoding="utf-8")
    claims, answers = reports.evaluate()
    for name, text in (reports.claim_pages(claims) | reports.question_pages(answers)).items():
        (PAGES / name).write_text(text, encoding="utf-8")
    (PAGES.parent / "site.yml").write_text(configuration(), encoding="utf-8")


if __name__ == "__main__":
    write(next(iter(sys.argv[1:]), None))
