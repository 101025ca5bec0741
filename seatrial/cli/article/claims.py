"""The ``claims`` command, which checks the article's claims against the models."""

import json
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

import click
from attrs import asdict

from seatrial.article.claim import Claim
from seatrial.article.claims import CLAIMS, find_claim
from seatrial.article.evaluation import ClaimEvaluator, ClaimResult, exit_code
from seatrial.article.evidence.counts import UP
from seatrial.article.render.charts import CLAIM_CHARTS
from seatrial.article.render.formatter import Formatter
from seatrial.article.render.page import claim_page, claims_page, on_screen, overview
from seatrial.article.render.plot import draw
from seatrial.article.render.report import claim_json, claims_json, correction_json
from seatrial.checker.search.verdict import INTERRUPTED
from seatrial.checker.trace.file import serialize
from seatrial.checker.trace.recent import remember
from seatrial.cli.article.options import mutant_option, plot_option
from seatrial.cli.options import Output, language_option, report_options
from seatrial.cli.output import publish, write_text
from seatrial.cli.screen import format_search_progress, task_progress
from seatrial.cli.streams import print_error
from seatrial.core.errors import WrongUsage
from seatrial.locale import LANGUAGES
from seatrial.registry.catalogue import find_protocol
from seatrial.render import TRACE_FORMATS
from seatrial.render.bilingual import Bilingual, Caption
from seatrial.support.files import INPUTS
from seatrial.teaching.gallery import CAPTIONS, load_captions


@click.command()
@click.argument("name", required=False)
@language_option
@mutant_option
@report_options()
@plot_option
@click.option(
    "--traces",
    type=Output(is_directory=True),
    metavar="DIR",
    help="Write each claim's trace to DIR for seatrial gallery, instead of a report.",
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
    """Fact-check an article on Kubernetes and Raft, or show the claim NAME in detail.

    The article is “Kubernetes 的架構與組件”, https://ithelp.ithome.com.tw/articles/10345505. Use --format
    markdown to produce a class handout.

    Exit codes: 0 every claim has a verdict, true or not; 20 some evidence is incomplete or contradicts a
    correction; 130 interrupted; 2 usage error.
    """
    if plot is not None and name not in CLAIM_CHARTS:
        raise WrongUsage(f"--plot needs a claim that has a chart. Name {' or '.join(CLAIM_CHARTS)}.")
    if traces is not None:
        return _write_traces(traces)
    selected = CLAIMS if name is None else (find_claim(name),)
    if name is None and form not in {None, "text", "json", "markdown"}:
        raise WrongUsage(f"--format {form} shows a single trace. Name a claim.")
    if language == "zh-TW" and form in TRACE_FORMATS and form not in {"markdown", "html", "svg"}:
        raise WrongUsage(
            f"--format {form} is in English only. Use --lang en, or text, markdown, html, svg or json."
        )
    evaluator, formatter = (
        ClaimEvaluator(None if mutant is None else find_protocol(mutant)),
        Formatter(language or "en"),
    )
    if mutant is not None and not any(evaluator.mutant_applies_to(claim.evidence) for claim in selected):
        scope = name or "any claim"
        raise WrongUsage(f"{mutant} does not affect {scope}. Choose a mutant of a protocol that it uses.")
    results = _evaluate(selected, evaluator)
    if name is not None:
        page, report, trace = (
            claim_page(results[0], formatter),
            claim_json(results[0], formatter),
            results[0].trace,
        )
        if form == "json" or output is not None:  # with a mutant, this evaluates the claim a second time
            report |= correction_json(results[0])
    else:
        page = claims_page(results, formatter) if form == "markdown" else overview(results, formatter)
        report, trace = claims_json(results, formatter), None
    remember(evaluator.traces())  # the report has only their ids
    # Here --format markdown renders the claims, not just a trace.
    text = page.rstrip("\n") if form == "markdown" else on_screen(page)
    output_format = "text" if form == "markdown" else form
    publish(
        report,
        lambda _: text,
        output_format,
        output,
        trace,
        language=language,
        is_document=form == "markdown",
    )
    if plot is not None:
        write_text(plot, draw(CLAIM_CHARTS[selected[0].id](UP), formatter))
    return exit_code(results) if len(results) == len(selected) else INTERRUPTED


def _evaluate(selected: Sequence[Claim], evaluator: ClaimEvaluator) -> list[ClaimResult]:
    """Evaluate claims in order, stopping at an interrupt."""
    results = list[ClaimResult]()
    try:
        with task_progress(len(selected), format_search_progress) as progress:
            for number, claim in enumerate(selected, start=1):
                results.append(evaluator.evaluate(claim, progress(number, claim.id)))
                if results[-1].interrupted:
                    break
    except KeyboardInterrupt:  # raised between searches; keep the results so far
        if not results:
            raise
    return results


def _write_traces(directory: Path) -> int:
    """Write the claims' traces and their captions to a directory."""
    existing = load_captions(directory)
    INPUTS.discard((directory / CAPTIONS).absolute())  # its captions are written back
    (directory / "claims").mkdir(parents=True, exist_ok=True)
    for path, text in claim_files(ClaimEvaluator(), existing):
        print_error(f"writing {path}")
        write_text(directory / path, text)
    return 0


def claim_files(evaluator: ClaimEvaluator, existing: Mapping[str, Caption] = {}) -> Iterator[tuple[str, str]]:
    """Yield the relative path and content of each claim's trace, then of the new and `existing` captions."""
    captions = {path: asdict(caption) for path, caption in existing.items()}
    for claim in CLAIMS:
        result = evaluator.evaluate(claim)
        if result.trace is not None:
            path = f"claims/{claim.id}.json"
            captions[path] = asdict(caption_of(result))
            yield path, serialize(result.trace)
    yield CAPTIONS, json.dumps(captions, indent=1, ensure_ascii=False) + "\n"


def caption_of(result: ClaimResult) -> Caption:
    """Return the caption for the HTML page of a claim's trace."""
    english, chinese = map(Formatter, LANGUAGES)
    claim = result.claim

    def bilingual(text: str) -> Bilingual:
        return Bilingual(text, chinese(text))

    return Caption(
        bilingual(claim.statement),
        result.verdict.value,
        Bilingual(english.verdict(result), chinese.verdict(result)),
        Bilingual(english.reason(result), chinese.reason(result)),
        bilingual(claim.correction) if claim.correction else None,
    )
