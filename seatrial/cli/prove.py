"""``seatrial prove``, ``seatrial table`` and ``seatrial topology``."""

from fractions import Fraction
from pathlib import Path

import click

from seatrial.checker.proof.induction import ObligationResult, prove_induction
from seatrial.checker.proof.lemmas import ProofOutcome
from seatrial.checker.proof.lemmas import prove as run_proof
from seatrial.checker.proof.mutant import analyze_mutant, analyze_run
from seatrial.checker.search.verdict import exit_code
from seatrial.checker.table import confirm
from seatrial.checker.trace.replay import replay
from seatrial.cli.options import (
    FORMATS,
    availability_option,
    language_option,
    report_options,
    trace_drivers,
    trace_modules,
)
from seatrial.cli.output import publish
from seatrial.cli.screen import format_search_progress, task_progress
from seatrial.core.errors import WrongUsage
from seatrial.core.lemma import Induction, Lemma
from seatrial.registry.catalogue import (
    find_induction,
    find_lemma,
    find_survey,
    find_table,
    inductions,
    lemmas,
)
from seatrial.render.language import ENGLISH
from seatrial.render.text.induction import (
    analysis_json,
    induction_json,
    render_analysis,
    render_induction,
)
from seatrial.render.text.tables import (
    proofs_json,
    render_proof,
    render_summary,
    render_survey,
    render_table,
    survey_json,
    table_json,
)


@click.command()
@click.argument("name", required=False)
@click.option(
    "--mutant",
    metavar="MUTANT",
    help="Compare a mutant (a name or my_module:Class) with the proof.",
)
@click.option(
    "--trace",
    type=click.Path(path_type=Path),
    help="Find the first step of a mutant's trace that the proof does not allow.",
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
    """Prove the lemma or protocol NAME, or show a counterexample. Without NAME, run all proofs.

    Proofs cover every cluster size, and protocol proofs also cover runs of any length. A mutant is never
    proved: it is only compared with the proof, within bounds.

    Exit codes: 0 every result is as expected; 12 a proof failed; 20 Z3 gave no answer, or the mutant matches
    the proof within the bounds; 2 invalid usage.
    """
    if name is not None and ":" in name:
        known = ", ".join(goal.name for goal in inductions())
        raise WrongUsage(
            f"only {known} and the lemmas in seatrial list --all can be proved; "
            f"for your own system, run seatrial check {name}"
        )
    if mutant is not None and trace is not None:
        raise WrongUsage("--mutant cannot be combined with --trace, which names its own mutant; remove one")
    if mutant or trace:
        induction = _induction(name)
        analysis = (
            analyze_run(induction, replay(trace, driver=drivers))
            if trace
            else analyze_mutant(induction, str(mutant))
        )
        publish(analysis_json(analysis), lambda _: render_analysis(analysis), form, output)
        return exit_code(has_violation=analysis.deviation is not None, has_undecided=True)
    goals = (*lemmas(), *inductions()) if name is None else (find_lemma(name),)
    proofs = [run_proof(goal) for goal in goals if isinstance(goal, Lemma)]
    results = [prove_induction(goal) for goal in goals if isinstance(goal, Induction)]
    sections = [*map(render_proof, proofs), *([render_summary(proofs)] if proofs else [])]
    text = "\n\n".join([*sections, *map(render_induction, results)])
    report = {**proofs_json(proofs), "inductions": list(map(induction_json, results))}
    publish(report, lambda _: text, form, output)
    return exit_code(
        has_violation=any(
            not proof.as_expected and proof.outcome is not ProofOutcome.UNKNOWN for proof in proofs
        )
        or any(ObligationResult.REFUTED in result.unproved_results for result in results),
        has_undecided=any(proof.outcome is ProofOutcome.UNKNOWN for proof in proofs)
        or any(ObligationResult.UNKNOWN in result.unproved_results for result in results),
    )


def _induction(name: str | None) -> Induction:
    if name is None:
        known = ", ".join(induction.name for induction in inductions())
        raise WrongUsage(f"--mutant and --trace require the name of a proof; add one of: {known}")
    return find_induction(name)


@click.command("table")
@click.argument("name")
@language_option
@report_options(FORMATS)
def table_command(name: str, language: str | None, form: str | None, output: Path | None) -> int:
    """Print the fault-tolerance table NAME, proving each row with Z3.

    Some rows are also confirmed by a search, which can take a minute or more.
    """
    table = find_table(name)
    with task_progress(len(table.rows), format_search_progress) as on_row:
        rows = list(confirm(table, on_row=on_row))
    publish(table_json(table, rows), lambda _: render_table(table, rows, language or ENGLISH), form, output)
    return exit_code(
        has_violation=any(len(row.mismatches) > row.undecided for row in rows),
        has_undecided=any(row.undecided for row in rows),
    )


@click.command("topology")
@availability_option
@language_option
@report_options(FORMATS)
def topology_command(up: Fraction, language: str | None, form: str | None, output: Path | None) -> int:
    """Compare the cost, fault tolerance and availability of cluster topologies."""
    survey = find_survey("topology")
    return publish(
        survey_json(survey, up), lambda _: render_survey(survey, up, language or ENGLISH), form, output
    )
