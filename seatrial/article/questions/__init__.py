"""Cluster operators' questions in display order, with one module per topic."""

import re
from collections.abc import Sequence
from difflib import get_close_matches

from seatrial.article.question import Question
from seatrial.article.questions import cluster, members, store
from seatrial.core.errors import WrongUsage
from seatrial.core.property import instances_in
from seatrial.locale import translated

QUESTIONS: tuple[Question, ...] = instances_in((store, members, cluster), Question)

STOP_WORDS = frozenset(
    {"a", "an", "and", "are", "at", "by", "can", "did", "do", "does", "for", "how", "i", "in", "is", "it"} | {"my", "of", "on", "or", "the", "to", "was", "what", "why", "with"}
)
"""Words that keyword search ignores."""


def find_question(words: Sequence[str], language: str = "en") -> Question:
    """Find a question by name, number or keywords in English or `language`.

    Raises WrongUsage unless exactly one question matches.
    """
    by_id = {question.id: question for question in QUESTIONS}
    query = " ".join(words).casefold()
    if query in by_id:
        return by_id[query]
    if query.isdecimal():
        if not 1 <= int(query) <= len(QUESTIONS):
            raise WrongUsage(f"there is no question {query}. Choose a number from 1 to {len(QUESTIONS)}.")
        return QUESTIONS[int(query) - 1]
    keywords = [word for word in re.findall(r"[\w-]+", query) if word not in STOP_WORDS]
    matches = [question for question in QUESTIONS if keywords and all(_matches(_search_text(question, language), word) for word in keywords)]
    if len(matches) == 1:
        return matches[0]
    if matches:
        names = ", ".join(question.id for question in matches)
        raise WrongUsage(f"{len(matches)} questions match {' and '.join(keywords)}. Choose one of {names}.")
    suggestions = get_close_matches(query, by_id, n=1, cutoff=0.8)
    hint = f"; did you mean {suggestions[0]}?" if suggestions else f": `seatrial ask` lists all {len(QUESTIONS)}"
    raise WrongUsage(f"no question matches {query!r}{hint}")


def _matches(text: str, word: str) -> bool:
    """Return whether a keyword is a prefix of a word in the text. Short keywords must match exactly."""
    if not word.isascii():  # Chinese has no spaces
        return word in text
    is_short = len(word) < 4
    prefix = re.escape(word if is_short else word.removesuffix("s"))
    return re.search(rf"(?<![a-z0-9]){prefix}{'(?![a-z0-9])' if is_short else ''}", text) is not None


def _search_text(question: Question, language: str) -> str:
    """Return the searchable text of a question: its name, its English text and its translation."""
    return f"{question.id} {question.question} {translated(question.question, language)}".casefold()
