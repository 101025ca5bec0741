"""The commands ``prove``, ``table`` and ``topology``: what holds for every number of members."""

from fractions import Fraction
from pathlib import Path

import click

from seatrial.checker.cli.options import FORMATS, PROBABILITY, report_options, trace_drivers, trace_modules
from seatrial.checker.cli.output import publish
from seatrial.checker.cli.screen import progress_of, words_of_search
from seatrial.checker.proof.induction import Answer, prove_induction
from seatrial.checker.proof.lemmas import Outcome
from seatrial.checker.proof.lemmas import prove as run_proof
from seatrial.checker.proof.mutant import judge_mutant, judge_run
from seatrial.checker.render.text.induction import (
    induction_json,
    judged_json,
    render_induction,
    render_judged,
)
from seatrial.checker.render.text.tables import (
    proofs_json,
    render_proof,
    render_summary,
    render_survey,
    render_table,
    survey_json,
    table_json,
)
from seatrial.checker.search.verdict import exit_code
from seatrial.checker.table import confirm
from seatrial.checker.trace.replay import replay
from seatrial.core.catalogue import find_induction, find_lemma, find_survey, find_table, inductions, lemmas
from seatrial.core.errors import WrongUsage
from seatrial.core.lemma import Induction, Lemma


@click.command()
@click.argument("name", required=False)
@click.option(
    "--mutant",
    metavar="MUTANT",
    help="hold this mutant of the protocol, or my_module:Class, against the proof",
)
@click.option(
    "--trace",
    type=click.Path(path_type=Path),
    help="say from which step on this run of a mutant leaves the proof",
)
@trace_modules
@trace_drivers
@report_options(FORMATS)
def prove(
    name: str | None,
    mutant: str | None,
    trace: Path | None,
    form: str | None,
    output: Path | None,
    *,
    drivers: tuple[str, ...],
) -> int:
    """Prove NAME, a lemma or a protocol, or all that there are; or show the counterexample.

    A lemma holds for every number of members; that a protocol is safe, for runs of every length, too. A
    mutant is never proved: it is compared with the proof within bounds.

    Exit codes: 0 proved, and each lemma as expected; 12 not; 20 incomplete: the prover found no answer, or a
    mutant does not differ from the proof within the bounds; 2 wrong usage.
    """
    if name is not None and ":" in name:
        known = ", ".join(one.name for one in inductions())
        raise WrongUsage(
            f"{name}: a system of your own cannot be proved, only checked: seatrial check {name} (expected "
            f"{known}, or a lemma of seatrial list)"
        )
    if mutant is not None and trace is not None:
        raise WrongUsage("--mutant and --trace: a trace names its mutant (expected one of them)")
    if mutant or trace:
        induction = _induction(name)
        judged = (
            judge_run(induction, replay(trace, driver=drivers))
            if trace
            else judge_mutant(induction, str(mutant))
        )
        publish(judged_json(judged), lambda _: render_judged(judged), form, output)
        return exit_code(is_wrong=judged.departure is not None, is_open=True)
    asked = (*lemmas(), *inductions()) if name is None else (find_lemma(name),)
    proofs = [run_proof(one) for one in asked if isinstance(one, Lemma)]
    proved = [prove_induction(one) for one in asked if isinstance(one, Induction)]
    shown = [*map(render_proof, proofs), *([render_summary(proofs)] if proofs else [])]
    text = "\n\n".join([*shown, *map(render_induction, proved)])
    report = {**proofs_json(proofs), "inductions": list(map(induction_json, proved))}
    publish(report, lambda _: text, form, output)
    return exit_code(
        is_wrong=any(not proof.as_expected and proof.outcome is not Outcome.UNKNOWN for proof in proofs)
        or any(Answer.REFUTED in one.left for one in proved),
        is_open=any(proof.outcome is Outcome.UNKNOWN for proof in proofs)
        or any(Answer.UNKNOWN in one.left for one in proved),
    )


def _induction(name: str | None) -> Induction:
    if name is None:
        known = ", ".join(one.name for one in inductions())
        raise WrongUsage(f"--mutant and --trace are about one proof (expected its name: {known})")
    return find_induction(name)


@click.command("table")
@click.argument("name")
@report_options(FORMATS)
def table_command(name: str, form: str | None, output: Path | None) -> int:
    """Print the table NAME. Each row is proved, and where the table says so, confirmed by a search.

    The searches of a large table take a minute or more.
    """
    table = find_table(name)
    with progress_of(len(table.rows), words_of_search) as about:
        rows = list(confirm(table, about=about))
    publish(table_json(table, rows), lambda _: render_table(table, rows), form, output)
    return exit_code(
        is_wrong=any(len(row.mismatches) > row.unsettled for row in rows),
        is_open=any(row.unsettled for row in rows),
    )


@click.command("topology")
@click.option(
    "--host-availability",
    "up",
    type=PROBABILITY,
    default="0.99",
    help="the probability that a host is up: 0.99, or 99/100 [0.99]",
)
@report_options(FORMATS)
def topology_command(up: Fraction, form: str | None, output: Path | None) -> int:
    """Print what each topology of a cluster costs, tolerates, and how available it is."""
    survey = find_survey("topology")
    return publish(survey_json(survey, up), lambda _: render_survey(survey, up), form, output)
