"""Data types for cluster operators' questions, and the function that answers them.

Each sentence of an answer has two versions, and evidence (see `seatrial.article.claim`) selects one. Numbers
are computed too, so changing a rule of the model or applying a mutant changes the answer. A sentence also
declares the events that it is about (see `seatrial.article.subject`), and is undecided if one is absent.
"""

from collections.abc import Callable, Sequence

from attrs import field, frozen
from attrs.validators import min_len

from seatrial.article.claim import Evidence, ValueTable
from seatrial.article.evaluation import ClaimEvaluator, EvidenceResult, missing_subject
from seatrial.article.subject import Subject
from seatrial.checker.search.verdict import ProgressCallback, ignore_progress
from seatrial.checker.trace.file import Trace
from seatrial.support.text import Text, say

UNDECIDED = "Undecided, because the evidence is incomplete: {}"
"""Replaces a sentence whose evidence is inconclusive."""


@frozen
class AnswerLine:
    """One sentence of an answer: `yes` if all the evidence comes out as expected, otherwise `no`.

    `arguments` computes the values for the placeholders of either template. `about` lists the events that the
    evidence must contain to support `yes`.
    """

    yes: str
    no: str
    evidence: tuple[Evidence, ...] = field(validator=min_len(1))
    arguments: Callable[[], Sequence[object]] = field(eq=False)
    about: tuple[Subject, ...]


def line(
    yes: str,
    no: str,
    *evidence: Evidence,
    arguments: Callable[[], Sequence[object]] = tuple,
    about: Sequence[Subject] = (),
) -> AnswerLine:
    """Return one sentence of an answer: `yes` if all the `evidence` comes out as expected, and else `no`."""
    return AnswerLine(yes, no, evidence, arguments, tuple(about))


@frozen
class Question:
    """A question and the sentences that answer it.

    Attributes:
        id: The name used on the command line.
        question: The text of the question.
        short: The short answer.
        more: Further details.
        documented: Facts that the short answer needs but no evidence tests. Reports label them as quoted.
        limitations: Aspects that the model omits. Follows "Not in the model:".
        tables: Tables to show with the answer.
        sources: URLs of threads in which the question was asked.
        pages: URLs of official documentation.
        background: Like `documented`, but shown after the further details.
        shown: The evidence whose trace illustrates the answer. By default, the first that has a trace.
        keywords: Other words for the topic. They only help to suggest the question.
    """

    id: str
    question: str
    short: tuple[AnswerLine, ...] = field(validator=min_len(1))
    more: tuple[AnswerLine, ...] = ()
    documented: str | None = None
    limitations: str | None = None
    tables: tuple[ValueTable, ...] = ()
    sources: tuple[str, ...] = ()
    pages: tuple[str, ...] = ()
    background: str | None = None
    shown: Evidence | None = None
    keywords: str = ""

    @property
    def evidence(self) -> tuple[Evidence, ...]:
        """The evidence for all sentences."""
        return tuple(evidence for part in (*self.short, *self.more) for evidence in part.evidence)


@frozen
class LineResult:
    """A sentence with the results of its evidence. `holds` is None if they are inconclusive.

    `missing` names an event that the sentence is about but that its evidence lacks.
    """

    line: AnswerLine
    evidence_results: tuple[EvidenceResult, ...]
    missing: str | None = None

    @property
    def holds(self) -> bool | None:
        outcomes = [item.supports_claim for item in self.evidence_results]
        return False if False in outcomes else None if None in outcomes or self.missing else True

    @property
    def text(self) -> Text:
        """The version of the sentence that the evidence selects."""
        if self.holds is None:
            reasons = (item.message or "" for item in self.evidence_results if item.supports_claim is None)
            return say(UNDECIDED, next(reasons, self.missing))
        return say(self.line.yes if self.holds else self.line.no, *self.line.arguments())


@frozen
class AnsweredQuestion:
    """A question and its answer."""

    question: Question
    short: tuple[LineResult, ...]
    more: tuple[LineResult, ...]

    @property
    def evidence_results(self) -> tuple[EvidenceResult, ...]:
        """The result of each distinct piece of evidence."""
        results = [item for part in (*self.short, *self.more) for item in part.evidence_results]
        evidence = [item.evidence for item in results]
        return tuple(item for index, item in enumerate(results) if item.evidence not in evidence[:index])

    @property
    def trace(self) -> Trace | None:
        """The trace that illustrates the answer: that of `Question.shown`, or else the first."""
        results = sorted(self.evidence_results, key=lambda item: item.evidence != self.question.shown)
        return next((item.trace for item in results if item.trace is not None), None)

    @property
    def is_inconclusive(self) -> bool:
        """Whether some of the evidence is incomplete, or lacks an event that its sentence is about."""
        is_missing = any(part.missing for part in (*self.short, *self.more))
        return is_missing or any(item.supports_claim is None for item in self.evidence_results)

    @property
    def interrupted(self) -> bool:
        return any(item.result is not None and item.result.interrupted for item in self.evidence_results)


def answer(
    question: Question, evaluator: ClaimEvaluator, on_progress: ProgressCallback = ignore_progress
) -> AnsweredQuestion:
    """Evaluate the evidence for a question and return its answer."""

    def evaluate(part: AnswerLine) -> LineResult:
        results = tuple(evaluator.run_evidence(evidence, on_progress) for evidence in part.evidence)
        is_supported = all(item.supports_claim for item in results)
        return LineResult(part, results, missing_subject(part.about, results) if is_supported else None)

    return AnsweredQuestion(
        question, tuple(map(evaluate, question.short)), tuple(map(evaluate, question.more))
    )
