"""Update the generated parts of the documentation: ``make docs``, or ``python docs/generate.py``.

These are the command output in console blocks, and the text between ``<!-- name -->`` and
``<!-- end of name -->``. ``--all`` also updates the slow parts: long commands, the proof's counterexamples,
and the bundled traces of the claims and questions. ``make site`` builds the reports on those.
"""

import re
import sys
from pathlib import Path

DOCS = Path(__file__).resolve().parent
ROOT = DOCS.parent

# Document this checkout, even if another version is installed.
sys.path[:0] = [str(ROOT), str(DOCS)]

from generator.evidence import bundle
from generator.picture import picture, zone_outage_picture
from generator.reports import evaluate
from generator.tables import SLOW_TABLES, TABLES
from generator.transcripts import with_transcripts

from seatrial.checker.trace.library import CLAIM_EVIDENCE, QUESTION_EVIDENCE

PAGES = [
    ROOT / "README.md",
    ROOT / "tests" / "README.md",
    ROOT / "examples" / "etcd" / "README.md",
    ROOT / "seatrial" / "properties" / "raft" / "proof" / "README.md",
    *sorted(DOCS.rglob("*.md")),
]


def regenerate(page: Path, *, slow: bool = False) -> dict[Path, str]:
    """Return the updated text of a page and its plots, regenerating either the slow or the fast parts."""
    tables = SLOW_TABLES if slow else TABLES

    def replace(match: re.Match[str]) -> str:
        name = match.group(1)
        lines = tables[name]() if name in tables else [match.group(2).removesuffix("\n")]
        return "\n".join([f"<!-- {name} -->", *lines, f"<!-- end of {name} -->"])

    text, plots = with_transcripts(page.read_text(encoding="utf-8"), slow=slow)
    text = re.sub(r"<!-- ([\w ]+) -->\n(.*?)<!-- end of \1 -->", replace, text, flags=re.DOTALL)
    return {page: text} | {page.parent / name: plot for name, plot in plots.items()}


def counterexample() -> dict[Path, str]:
    """Return the pictures of the README."""
    return {
        DOCS / "counterexample.svg": picture(ROOT / "seatrial" / "traces" / "zoo" / "vote-twice.json"),
        DOCS / "kubernetes.svg": zone_outage_picture(),
    }


def write(files: dict[Path, str]) -> None:
    """Write the files that changed, and print their paths."""
    for file, text in files.items():
        if not file.exists() or file.read_text(encoding="utf-8") != text:
            file.write_text(text, encoding="utf-8")
            print(file.relative_to(ROOT))


if __name__ == "__main__":
    write(counterexample())
    for path in PAGES:
        write(regenerate(path))
        if "--all" in sys.argv:
            write(regenerate(path, slow=True))
    if "--all" in sys.argv:
        claims, answers = evaluate()
        write(bundle(CLAIM_EVIDENCE, claims))
        write(bundle(QUESTION_EVIDENCE, answers))
