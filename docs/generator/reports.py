"""Render the reports on the claims and questions. They are pages of the site, and are not committed."""

from collections.abc import Sequence

from seatrial.article.claims import CLAIMS
from seatrial.article.evaluation import ClaimEvaluator, ClaimResult
from seatrial.article.question import AnsweredQuestion, answer
from seatrial.article.questions import QUESTIONS
from seatrial.article.render.answer import questions_page
from seatrial.article.render.formatter import Formatter
from seatrial.article.render.page import claims_page

CLAIM_PAGES = {"en": "models/claims.md", "zh-TW": "models/claims.zh-TW.md"}
QUESTION_PAGES = {"en": "models/questions.md", "zh-TW": "models/questions.zh-TW.md"}


def evaluate() -> tuple[list[ClaimResult], list[AnsweredQuestion]]:
    """Evaluate every claim and answer every question."""
    evaluator = ClaimEvaluator()
    claims = [evaluator.evaluate(claim) for claim in CLAIMS]
    return claims, [answer(question, evaluator) for question in QUESTIONS]


def claim_pages(results: Sequence[ClaimResult]) -> dict[str, str]:
    """Return the report on the claims in each language, by its path on the site."""
    return {path: claims_page(results, Formatter(language)) for language, path in CLAIM_PAGES.items()}


def question_pages(results: Sequence[AnsweredQuestion]) -> dict[str, str]:
    """Return the answers in each language, by their path on the site."""
    return {path: questions_page(results, Formatter(language)) for language, path in QUESTION_PAGES.items()}
