"""Update the generated parts of the pages: ``make docs``, or ``python docs/generate.py``.

A page is written by hand but for what commands print, in console blocks, and for tables, between
``<!-- name -->`` and ``<!-- end of name -->``. What takes minutes is made anew with ``--all`` only: long
commands, walks at random, and the pages on the article, which are made as a whole.
"""

import re
import sys
from collections.abc import Iterable
from pathlib import Path

DOCS = Path(__file__).resolve().parent
ROOT = DOCS.parent

# The pages are of the checkout that the script is in, whatever is installed.
sys.path[:0] = [str(ROOT), str(DOCS)]

from generator.picture import picture
from generator.tables import SLOW_TABLES, TABLES
from generator.transcripts import with_transcripts

from seatrial.article.claims import CLAIMS
from seatrial.article.question import Answered, answer
from seatrial.article.questions import QUESTIONS
from seatrial.article.render.answer import questions_page
from seatrial.article.render.page import claims_page
from seatrial.article.render.words import Speaker
from seatrial.article.settle import Court, Settled

QUESTION_PAGES = {"en": DOCS / "questions.md", "zh-TW": DOCS / "questions.zh-TW.md"}
CLAIMS_PAGES = {"en": DOCS / "article" / "claims.md", "zh-TW": DOCS / "article" / "claims.zh-TW.md"}

PAGES = [
    ROOT / "README.md",
    ROOT / "tests" / "README.md",
    *sorted({*DOCS.rglob("*.md")} - {*CLAIMS_PAGES.values(), *QUESTION_PAGES.values()}),
]


def renewed(page: Path, *, slow: bool = False) -> dict[Path, str]:
    """Return a page as it is now, and the plots that its commands draw; of the slow things, or the others."""
    tables = SLOW_TABLES if slow else TABLES

    def renew(found: re.Match[str]) -> str:
        name = found.group(1)
        lines = tables[name]() if name in tables else [found.group(2).removesuffix("\n")]
        return "\n".join([f"<!-- {name} -->", *lines, f"<!-- end of {name} -->"])

    text, plots = with_transcripts(page.read_text(encoding="utf-8"), slow=slow)
    text = re.sub(r"<!-- ([\w ]+) -->\n(.*?)<!-- end of \1 -->", renew, text, flags=re.DOTALL)
    return {page: text} | {page.parent / name: plot for name, plot in plots.items()}


def counterexample() -> dict[Path, str]:
    """Return the picture at the top of the README."""
    return {DOCS / "counterexample.svg": picture(ROOT / "traces" / "zoo" / "vote-twice.json")}


def article_pages(settled: Iterable[Settled] | None = None) -> dict[Path, str]:
    """Return the article, settled, in each language: the same run told twice."""
    court = Court()
    told = [court.settle(claim) for claim in CLAIMS] if settled is None else list(settled)
    return {page: claims_page(told, Speaker(language)) for language, page in CLAIMS_PAGES.items()}


def question_pages(answered: Iterable[Answered] | None = None) -> dict[Path, str]:
    """Return the questions with their answers in each language: the same run told twice."""
    court = Court()
    told = [answer(one, court) for one in QUESTIONS] if answered is None else list(answered)
    return {page: questions_page(told, Speaker(language)) for language, page in QUESTION_PAGES.items()}


def write(made: dict[Path, str]) -> None:
    """Write the files that have changed, and name them."""
    for file, text in made.items():
        if not file.exists() or file.read_text(encoding="utf-8") != text:
            file.write_text(text, encoding="utf-8")
            print(file.relative_to(ROOT))


if __name__ == "__main__":
    write(counterexample())
    for one in PAGES:
        write(renewed(one))
        if "--all" in sys.argv:
            write(renewed(one, slow=True))
    if "--all" in sys.argv:
        write(article_pages())
        write(question_pages())
