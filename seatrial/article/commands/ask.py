"""The command ``ask``: questions of people who run clusters, answered by what is run."""

from pathlib import Path

import click

from seatrial.article.question import answer
from seatrial.article.questions import QUESTIONS, find_question
from seatrial.article.render.answer import answer_page, answered_json, asking, caption, questions_page
from seatrial.article.render.page import on_screen
from seatrial.article.render.words import Speaker
from seatrial.article.settle import Court
from seatrial.checker.cli.options import language_option, report_options
from seatrial.checker.cli.output import publish
from seatrial.checker.cli.screen import progress_of, words_of_search
from seatrial.checker.render import FORMS
from seatrial.checker.render.html.words import OPENS_IN
from seatrial.checker.search.verdict import INTERRUPTED, Verdict
from seatrial.core.catalogue import find_protocol
from seatrial.core.errors import WrongUsage


@click.command()
@click.argument("words", nargs=-1)
@language_option
@click.option("--mutant", metavar="NAME", help="ask the same of this mutant, a name or my_module:MyMutant")
@report_options()
def ask(
    words: tuple[str, ...], language: str | None, mutant: str | None, form: str | None, output: Path | None
) -> int:
    """Answer a question: its name, its number, or a few WORDS of it; without any, list them all.

    The answer is made from what is run now. With --format markdown and no WORDS, all are answered.

    Exit codes: 0 answered; 20 the evidence is incomplete; 130 interrupted; 2 wrong usage.
    """
    tell = Speaker(language or "en")
    if not words and form != "markdown":
        if form not in {None, "text", "json"}:
            raise WrongUsage(f"--format {form} is of one run (expected WORDS of a question with it)")
        listed = [{"id": one.id, "question": tell(one.question)} for one in QUESTIONS]
        lines = [f"{place}. **{one['id']}**: {one['question']}" for place, one in enumerate(listed, start=1)]
        how = tell(
            "To ask one, by its name, its number or a few words of it: {}", f"`{asking('NAME', tell)}`"
        )
        page = "\n".join([*lines, "", how])
        return publish({"questions": listed}, lambda _: on_screen(page), form, output)
    chosen = (find_question(words, tell.language),) if words else QUESTIONS
    court = Court(None if mutant is None else find_protocol(mutant))
    if mutant is not None and not any(court.concerns(one.evidence) for one in chosen):
        raise WrongUsage(
            f"{mutant} changes nothing that is asked (expected a mutant of a protocol searched there)"
        )
    with progress_of(len(chosen), words_of_search) as progress:
        answered = [answer(one, court, progress(place, one.id)) for place, one in enumerate(chosen, start=1)]
    if words:
        report, trace = answered_json(answered[0], tell), answered[0].trace
        page = answer_page(answered[0], tell)
    else:
        report, trace = {"questions": [answered_json(one, tell) for one in answered]}, None
        page = questions_page(answered, tell)
    # Markdown is that of the answer here, not of a trace.
    told = page.rstrip("\n") if form == "markdown" else on_screen(page)
    shown, opens = "text" if form == "markdown" else form, OPENS_IN.get(language or "")
    if trace is None and shown in FORMS:
        said = f"nothing to show as {form}: the answer has no run (expected text, json or markdown)"
        raise WrongUsage(said)
    head = caption(answered[0])
    publish(
        report,
        lambda _: told,
        shown,
        output,
        trace,
        language=opens,
        claim=head,
        is_document=form == "markdown",
    )
    if any(one.interrupted for one in answered):
        return INTERRUPTED
    return (Verdict.INCOMPLETE if any(one.is_open for one in answered) else Verdict.HOLDS).exit_code
