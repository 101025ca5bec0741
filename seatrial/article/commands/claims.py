"""The command ``claims``: the statements of the source article, each settled by what is run."""

import json
from collections.abc import Iterator, Sequence
from pathlib import Path

import click
from attrs import asdict

from seatrial.article.claim import Claim
from seatrial.article.claims import CLAIMS, find_claim
from seatrial.article.commands.options import plot_option
from seatrial.article.evidence.counts import UP
from seatrial.article.render.charts import CLAIM_CHARTS
from seatrial.article.render.page import claim_page, claims_page, on_screen, overview
from seatrial.article.render.plot import draw
from seatrial.article.render.report import claim_json, claims_json, correction_json
from seatrial.article.render.words import Speaker
from seatrial.article.settle import Court, Settled, exit_code
from seatrial.checker.cli.options import Output, language_option, report_options
from seatrial.checker.cli.output import publish, write_text
from seatrial.checker.cli.screen import complain, progress_of, words_of_search
from seatrial.checker.render import FORMS
from seatrial.checker.render.html.site import CAPTIONS
from seatrial.checker.render.html.words import OPENS_IN, Caption, Said
from seatrial.checker.search.verdict import INTERRUPTED
from seatrial.checker.trace.file import written
from seatrial.core.catalogue import find_protocol
from seatrial.core.errors import WrongUsage
from seatrial.locale import LANGUAGES


@click.command()
@click.argument("name", required=False)
@language_option
@click.option("--mutant", metavar="NAME", help="ask the same of this mutant, a name or my_module:MyMutant")
@report_options()
@plot_option
@click.option(
    "--traces",
    type=Output(is_folder=True),
    metavar="FOLDER",
    help="write the traces that decide claims to this folder, for seatrial gallery, and nothing else",
)
def claims(  # noqa: PLR0917  # click passes every option by name
    name: str | None,
    language: str | None,
    mutant: str | None,
    form: str | None,
    output: Path | None,
    plot: Path | None,
    traces: Path | None,
) -> int:
    """Test what an article says of Kubernetes and Raft, or show NAME, one of its statements, in detail.

    The article is “Kubernetes 的架構與組件”, https://ithelp.ithome.com.tw/articles/10345505. With --format
    markdown this makes a page to hand to a class.

    Exit codes: 0 each statement is settled, true or not; 20 the evidence of one is incomplete, or contradicts
    the correct statement, too; 130 interrupted; 2 wrong usage.
    """
    if plot is not None and name not in CLAIM_CHARTS:
        raise WrongUsage(f"--plot needs a claim that has a chart. Name {' or '.join(CLAIM_CHARTS)}.")
    if traces is not None:
        return _write_traces(traces)
    chosen = CLAIMS if name is None else (find_claim(name),)
    if name is None and form not in {None, "text", "json", "markdown"}:
        raise WrongUsage(f"--format {form} is of one trace (expected the NAME of a claim with it)")
    if language == "zh-TW" and form in FORMS and form not in {"markdown", "html"}:
        raise WrongUsage(
            f"--format {form} is in English only (expected --lang en, or text, markdown, html or json)"
        )
    court, tell = Court(None if mutant is None else find_protocol(mutant)), Speaker(language or "en")
    if mutant is not None and not any(court.concerns(claim.evidence) for claim in chosen):
        what = "the claims ask" if name is None else f"{name} asks"
        raise WrongUsage(
            f"{mutant} changes nothing that {what} (expected a mutant of a protocol searched there)"
        )
    settled = _settle(chosen, court)
    if name is not None:
        page, report, trace = claim_page(settled[0], tell), claim_json(settled[0], tell), settled[0].trace
        if form == "json" or output is not None:  # with a mutant, this settles the claim a second time
            report |= correction_json(settled[0])
    else:
        page = claims_page(settled, tell) if form == "markdown" else overview(settled, tell)
        report, trace = claims_json(settled, tell), None
    # Markdown is that of the claims here, not of a trace.
    told = page.rstrip("\n") if form == "markdown" else on_screen(page)
    shown, opens = "text" if form == "markdown" else form, OPENS_IN.get(language or "")
    publish(report, lambda _: told, shown, output, trace, language=opens, is_document=form == "markdown")
    if plot is not None:
        write_text(plot, draw(CLAIM_CHARTS[chosen[0].id](UP), tell))
    return exit_code(settled) if len(settled) == len(chosen) else INTERRUPTED


def _settle(chosen: Sequence[Claim], court: Court) -> list[Settled]:
    """Settle claims, up to the first that is interrupted."""
    settled = list[Settled]()
    try:
        with progress_of(len(chosen), words_of_search) as progress:
            for number, claim in enumerate(chosen, start=1):
                settled.append(court.settle(claim, progress(number, claim.id)))
                if settled[-1].interrupted:
                    break
    except KeyboardInterrupt:  # between two searches; what was settled so far is not lost
        if not settled:
            raise
    return settled


def _write_traces(folder: Path) -> int:
    """Settle every claim, and write the trace of each that has one, and their captions."""
    (folder / "claims").mkdir(parents=True, exist_ok=True)
    for place, text in settled_files(Court()):
        complain(f"settled {place}")
        (folder / place).write_text(text, encoding="utf-8")
    return 0


def settled_files(court: Court) -> Iterator[tuple[str, str]]:
    """Settle every claim; yield the files by their places: each trace that decides one, then the captions."""
    captions = {}
    for claim in CLAIMS:
        settled = court.settle(claim)
        if settled.trace is not None:
            place = f"claims/{claim.id}.json"
            captions[place] = asdict(caption_of(settled))
            yield place, written(settled.trace)
    yield CAPTIONS, json.dumps(captions, indent=1, ensure_ascii=False) + "\n"


def caption_of(settled: Settled) -> Caption:
    """Return what the page of a claim's trace says above it."""
    english, chinese = map(Speaker, LANGUAGES)
    claim = settled.claim

    def said(text: str) -> Said:
        return Said(text, chinese(text))

    return Caption(
        said(claim.statement),
        settled.standing.value,
        Said(english.verdict(settled), chinese.verdict(settled)),
        Said(english.reason(settled), chinese.reason(settled)),
        said(claim.correct) if claim.correct else None,
    )
