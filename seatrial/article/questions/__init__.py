"""Cluster operators' questions in display order, with one module per topic.

A module defines `Question` objects at its top level, and they are collected from there. Their answers are
computed from evidence: see `seatrial.article.question`.

`find_question` accepts a name, a number, or keywords in English or Chinese. It never guesses: unless exactly
one question matches, it raises an error that offers the `nearest` questions and claims.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from difflib import get_close_matches

from seatrial.article.claims import CLAIMS
from seatrial.article.question import Question
from seatrial.article.questions import _components, _replacement, cluster, members, store
from seatrial.article.questions.nearest import STOP_WORDS, Entry, nearest
from seatrial.article.render.formatter import Formatter
from seatrial.core.errors import WrongUsage
from seatrial.core.property import instances_in
from seatrial.locale import LANGUAGES, spaced, translated
from seatrial.support.text import say

QUESTIONS: tuple[Question, ...] = instances_in((store, members, cluster, _components, _replacement), Question)


def find_question(words: Sequence[str], language: str = "en") -> Question:
    """Find a question by name, number or keywords in English or Chinese.

    Raises WrongUsage, whose notes list the nearest questions, unless exactly one question contains all the keywords.
    """
    by_id = {question.id: question for question in QUESTIONS}
    query = " ".join(words).casefold()
    if re.search(r"[\u3400-\u9fff]", query):
        language = "zh-TW"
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
    if suggestions := get_close_matches(query, by_id, n=1, cutoff=0.8):
        raise WrongUsage(f"no question matches {query!r}; did you mean {suggestions[0]}?")
    offer = [*_offer(query, language)]
    if not offer:
        raise WrongUsage(f"no question matches {query!r}: `seatrial ask` lists all {len(QUESTIONS)}")
    error = WrongUsage(_local(say("no question matches {}.", repr(query)), language))
    for line in offer:
        error.add_note(line)
    raise error


def _local(text: str, language: str) -> str:
    return spaced(translated(text, language) or text)


def _offer(query: str, language: str) -> Iterator[str]:
    """Yield the lines of an error message that suggest the questions and claims most similar to a query."""
    questions = {question.id: question.question for question in QUESTIONS}
    claims = {claim.id: claim.statement for claim in CLAIMS}
    question_entries = [
        _entry(question.id, question.question, question.keywords, [*(line.yes for line in (*question.short, *question.more)), question.documented]) for question in QUESTIONS
    ]
    claim_entries = [_entry(claim.id, claim.statement, "", [claim.reason, claim.correction]) for claim in CLAIMS]

    def offered(heading: str, command: str, names: Sequence[str], texts: dict[str, str]) -> Iterator[str]:
        yield ""
        yield _local(heading, language)
        for name in names:
            yield f"  {Formatter(language).command(command, name)}"
            yield f"      {_local(texts[name], language)}"

    if names := nearest(query, question_entries, 3):
        yield from offered(say("Nearest questions:"), "ask", names, questions)
    if names := nearest(query, claim_entries, 2):
        yield from offered(say("Related beliefs, which may be false:"), "claims", names, claims)


def _entry(name: str, text: str, keywords: str, details: Iterable[str | None]) -> Entry:
    def in_all_languages(texts: Iterable[str | None]) -> str:
        return " ".join(translated(text, language) or "" for text in texts if text for language in LANGUAGES)

    return Entry(name, f"{name} {keywords} {in_all_languages([text])}", in_all_languages(details))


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
