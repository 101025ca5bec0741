"""Render the answer to an operator's question, followed by its evidence, as Markdown or JSON."""

from collections.abc import Iterator, Sequence

from seatrial.article.claim import Count, Search, ValueTable
from seatrial.article.evaluation import EvidenceResult
from seatrial.article.question import AnsweredQuestion, LineResult
from seatrial.article.render.formatter import Formatter
from seatrial.article.render.page import table_lines, trace_lines
from seatrial.article.render.report import evidence_json
from seatrial.checker.reproduction import command_line, options_of, search_command
from seatrial.core.encoding import Json
from seatrial.core.lemma import Lemma
from seatrial.core.rule import description_of
from seatrial.locale import LANGUAGES
from seatrial.render.bilingual import Bilingual, Caption, to_bilingual

INTRODUCTION = (
    "Each answer is computed on demand from evidence: a search that exhausts a small cluster's states or "
    "finds a shortest trace, a lemma proved for any number of members, or a calculated table. If a rule of "
    "the model changes, so does the answer. The evidence must contain the events that a sentence is about. "
    "Facts from other sources are labelled as quoted. Search results are valid only within their bounds."
)


def questions_page(results: Sequence[AnsweredQuestion], formatter: Formatter) -> str:
    """Return the page of all questions with their answers."""
    lines = [f"# {formatter('Questions from cluster operators')}\n\n{formatter(INTRODUCTION)}\n"]
    lines += [
        f"{number}. [{formatter(result.question.question)}](#{result.question.id})"
        for number, result in enumerate(results, start=1)
    ]
    for result in results:
        name = result.question.id
        page = answer_page(result, formatter, is_long=False)
        lines += [f"\n## {name}\n", page, f"`{ask_command(name, formatter)}`"]
    return "\n".join([*lines, ""])


def ask_command(name: str, formatter: Formatter) -> str:
    """Return the command that asks a question."""
    return formatter.command("ask", name)


def answer_page(result: AnsweredQuestion, formatter: Formatter, *, is_long: bool = True) -> str:
    """Return a question with its answer, its evidence and the commands that reproduce it.

    With `is_long`, also list the steps of the trace.
    """
    return "\n".join(_answer_lines(result, formatter, is_long=is_long)).rstrip("\n") + "\n"


def _answer_lines(result: AnsweredQuestion, formatter: Formatter, *, is_long: bool) -> Iterator[str]:
    question = result.question
    yield f"> {formatter(question.question)}\n"
    yield f"**{short_answer(result, formatter)}**\n"
    for table in question.tables:
        yield from table_lines(table, _applied_mutant(result), formatter)
    if details := _details(result, formatter):
        yield f"{details}\n"
    if question.limitations:
        yield formatter("Not in the model: {}", question.limitations) + "\n"
    yield formatter("{}:", "Evidence") + "\n"
    for item in result.evidence_results:
        command = command_of(item)
        text = formatter("{} ({})", _outcome(item, formatter), f"*{formatter.evidence(item)}*")
        yield f"- {text}\\\n  `{command}`" if command else f"- {text}"
    yield ""
    yield from _citation_lines(result, formatter)
    if result.trace is not None:
        yield from trace_lines(result.trace, formatter) if is_long else ()
        yield (
            formatter(
                "To view the trace: {}", f"`{ask_command(question.id, formatter)} --format html -o run.html`"
            )
            + "\n"
        )
    for item in result.evidence_results:
        if item.trace is not None and item.trace is result.trace:
            yield formatter("To explore it interactively: {}", f"`{play_command(item)}`") + "\n"
    for text, urls in (("Official documentation: {}", question.pages), ("Asked in {}", question.sources)):
        if urls:
            yield formatter(text, ", ".join(f"<{url}>" for url in urls)) + "\n"


def _citation_lines(result: AnsweredQuestion, formatter: Formatter) -> Iterator[str]:
    example = next((trace for item in result.evidence_results for trace in item.cited), None)
    if example is not None:
        commands = (f"`seatrial {name} {example.id}`" for name in ("show", "cite"))
        yield formatter("To view or cite a trace: {}, {}", *commands) + "\n"


def _applied_mutant(result: AnsweredQuestion) -> type | None:
    """Return the selected mutant, if it applies to the calculations behind an answer."""
    counts = (item for item in result.evidence_results if isinstance(item.evidence, Count))
    return next((item.mutant for item in counts if item.mutant is not None), None)


def _table_json(table: ValueTable, mutant: type | None, formatter: Formatter) -> Json:
    columns = formatter.columns(table.columns)
    rows = [[cell(row) for cell in columns.values()] for row in table.rows(mutant)]
    return {"title": formatter(table.title), "columns": list(columns), "rows": rows}


def _outcome(item: EvidenceResult, formatter: Formatter) -> str:
    """Format a result, preceded by the description of the evidence's own mutant if it has one."""
    if not isinstance(item.evidence, Search) or item.evidence.protocol is None:
        return formatter.outcome(item)
    return formatter("Assumption: {} {}", description_of(item.evidence.protocol), formatter.outcome(item))


def short_answer(result: AnsweredQuestion, formatter: Formatter) -> str:
    """Return the short answer in the formatter's language, followed by the question's `documented` facts."""
    quoted = formatter.quoted(result.question.documented)
    return formatter.sentences((sentences(result.short, formatter), quoted))


def _details(result: AnsweredQuestion, formatter: Formatter) -> str:
    """Return the sentences after the short answer, followed by the question's `background` facts."""
    quoted = formatter.quoted(result.question.background)
    return formatter.sentences((sentences(result.more, formatter), quoted))


def sentences(lines: Sequence[LineResult], formatter: Formatter) -> str:
    """Translate and join the sentences of an answer."""
    return formatter.sentences(formatter(line.text) for line in lines)


def caption(result: AnsweredQuestion) -> Caption:
    """Return the question and its short answer as the caption of a trace's HTML page."""
    english, chinese = (short_answer(result, Formatter(language)).replace("`", "") for language in LANGUAGES)
    return Caption(to_bilingual(result.question.question), answer=Bilingual(english, chinese))


def command_of(item: EvidenceResult) -> str | None:
    """Return the command that reproduces a search or lemma, or None for other evidence."""
    match item.evidence:
        case Search() as search:
            assert item.case is not None, "a search has a case"
            case = item.case
            return search_command(case.scenario, case.name, case.parameters, case.mutant, search.prop.name)
        case Lemma() as lemma:
            return f"seatrial prove {lemma.name}"
    return None


def play_command(item: EvidenceResult) -> str:
    """Return the ``seatrial play`` command for a search's scenario."""
    assert item.case is not None, "a search has a case"
    case = item.case
    options = options_of(case.scenario, case.parameters, case.mutant)
    return command_line("play", case.name, case.mutant, *options)


def question_json(result: AnsweredQuestion, formatter: Formatter) -> Json:
    """Return a question with its answer and trace as a JSON object."""
    return {
        "id": result.question.id,
        "question": formatter(result.question.question),
        "verdict": "unsettled" if result.is_inconclusive else "answered",
        "answer": short_answer(result, formatter),
        "more": _details(result, formatter),
        "tables": [
            _table_json(table, _applied_mutant(result), formatter) for table in result.question.tables
        ],
        "evidence": [
            {**evidence_json(item, formatter), "command": command_of(item)}
            for item in result.evidence_results
        ],
        "trace": result.trace and result.trace.as_json(),
    }
