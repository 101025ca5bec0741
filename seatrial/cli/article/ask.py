"""The ``ask`` command, which answers cluster operators' questions by running the models."""

from pathlib import Path

import click

from seatrial.article.evaluation import ClaimEvaluator
from seatrial.article.question import answer
from seatrial.article.questions import QUESTIONS, find_question
from seatrial.article.render.answer import answer_page, ask_command, caption, question_json, questions_page
from seatrial.article.render.formatter import Formatter
from seatrial.article.render.page import on_screen
from seatrial.checker.search.verdict import INTERRUPTED
from seatrial.checker.trace.recent import remember
from seatrial.cli.article.options import mutant_option
from seatrial.cli.exit_codes import INCOMPLETE, WRONG_USAGE
from seatrial.cli.names import related_commands
from seatrial.cli.options import language_option, report_options
from seatrial.cli.output import publish
from seatrial.cli.screen import format_search_progress, task_progress
from seatrial.cli.streams import print_error
from seatrial.core.errors import WrongUsage
from seatrial.registry.catalogue import find_protocol
from seatrial.render import TRACE_FORMATS
from seatrial.teaching.logs.question import make_question


@click.command()
@click.argument("words", nargs=-1)
@language_option
@mutant_option
@click.option("--logs", help='Raft logs as terms, such as "1 1 2 / - / ?": - is empty, and ? is any log.')
@click.option("--term", type=int, help="With --logs, the highest term. [default: the lowest possible]")
@click.option("--leader", metavar="NAME", help="With --logs, the leader of that term, such as n1.")
@click.option(
    "--overwrite", metavar="NAME:INDEX", help="With --logs, continue the run until this entry is lost."
)
@report_options()
def ask(
    words: tuple[str, ...],
    language: str | None,
    mutant: str | None,
    form: str | None,
    output: Path | None,
    *,
    logs: str | None = None,
    term: int | None = None,
    leader: str | None = None,
    overwrite: str | None = None,
) -> int:
    """Answer common questions about operating etcd and Kubernetes.

    WORDS select a question by name, number or keywords, in English or Chinese. If they select none, the
    nearest questions are offered. The answer is computed by running the models.
    Without WORDS, list the questions, or answer them all with --format markdown.

    With --logs, answer whether some Raft logs can occur, who can win the next election, and which entries
    are safe. The limits are 7 servers, 20 entries each, and term 20.

    Exit codes: 0 answered; 20 incomplete evidence; 130 interrupted; 2 usage error.
    """
    if logs is not None:
        if words or mutant is not None:
            raise WrongUsage("--logs takes no WORDS or --mutant. Remove them, and put the logs in quotes.")
        from seatrial.cli.article.ask_logs import ask_logs  # noqa: PLC0415  # only this form needs Z3

        return ask_logs(make_question(logs, term, leader), overwrite, language, form, output)
    if (term, leader, overwrite) != (None, None, None):
        raise WrongUsage("--term, --leader and --overwrite describe Raft logs. Add --logs.")
    return _ask_question(words, language, mutant, form, output)


def _ask_question(
    words: tuple[str, ...], language: str | None, mutant: str | None, form: str | None, output: Path | None
) -> int:
    formatter = Formatter(language or "en")
    if not words and form != "markdown":
        if form not in {None, "text", "json"}:
            raise WrongUsage(f"--format {form} shows a single trace. Name a question.")
        entries = [{"id": question.id, "question": formatter(question.question)} for question in QUESTIONS]
        lines = [
            f"{number}. **{entry['id']}**: {entry['question']}"
            for number, entry in enumerate(entries, start=1)
        ]
        hint = formatter(
            "Select a question by name, number or keywords: {}", f"`{ask_command('NAME', formatter)}`"
        )
        page = "\n".join([*lines, "", hint])
        return publish({"questions": entries}, lambda _: on_screen(page), form, output)
    try:
        questions = (find_question(words, formatter.language),) if words else QUESTIONS
    except WrongUsage as error:
        print_error(str(error), [*related_commands(" ".join(words)), *getattr(error, "__notes__", ())])
        return WRONG_USAGE
    if words and not (query := " ".join(words).casefold()).isdecimal() and query != questions[0].id:
        chosen = questions[0]  # it may not be the one that was meant, and a figure does not quote it
        notice = formatter("answering {}, the only question with these words: {}", chosen.id, chosen.question)
        related = related_commands(query, running=f"seatrial ask {chosen.id}")
        print_error(notice, [*related, ""] if related else ())
    evaluator = ClaimEvaluator(None if mutant is None else find_protocol(mutant))
    if mutant is not None and not any(
        evaluator.mutant_applies_to(question.evidence) for question in questions
    ):
        raise WrongUsage(
            f"{mutant} does not affect the evidence. Choose a mutant of a protocol that it uses."
        )
    with task_progress(len(questions), format_search_progress) as progress:
        results = [
            answer(question, evaluator, progress(number, question.id))
            for number, question in enumerate(questions, start=1)
        ]
    if words:
        report, trace = question_json(results[0], formatter), results[0].trace
        page = answer_page(results[0], formatter)
    else:
        report, trace = {"questions": [question_json(result, formatter) for result in results]}, None
        page = questions_page(results, formatter)
    remember(evaluator.traces())  # the report has only their ids
    # Here --format markdown renders the whole answer, not just its trace.
    text = page.rstrip("\n") if form == "markdown" else on_screen(page)
    output_format = "text" if form == "markdown" else form
    if trace is None and output_format in TRACE_FORMATS:
        message = f"this answer has no trace to show as {form}. Use --format text, json or markdown."
        raise WrongUsage(message)
    heading = caption(results[0])
    publish(
        report,
        lambda _: text,
        output_format,
        output,
        trace,
        language=language,
        claim=heading,
        is_document=form == "markdown",
    )
    if any(result.interrupted for result in results):
        return INTERRUPTED
    return INCOMPLETE if any(result.is_inconclusive for result in results) else 0
