"""``seatrial prove``, ``seatrial table`` and ``seatrial topology``."""

from fractions import Fraction
from itertools import zip_longest
from pathlib import Path

import click

from seatrial.checker.proof.exposition import Exposition, exposition_of
from seatrial.checker.proof.induction import InductionResult, ObligationResult
from seatrial.checker.proof.lemmas import Proof, ProofOutcome
from seatrial.checker.proof.lemmas import prove as run_proof
from seatrial.checker.proof.mutant import analyze_mutant, analyze_run
from seatrial.checker.proof.protocol import prove_protocol
from seatrial.checker.proof.smtlib import smt2_query
from seatrial.checker.search.verdict import INTERRUPTED, Verdict, exit_code
from seatrial.checker.table import confirm
from seatrial.checker.trace.replay import replay
from seatrial.cli.errors import describe_user_error
from seatrial.cli.exit_codes import WRONG_USAGE
from seatrial.cli.lemma_file import user_lemmas
from seatrial.cli.options import (
    FORMATS,
    availability_option,
    language_option,
    report_options,
    trace_drivers,
    trace_modules,
)
from seatrial.cli.output import publish, save
from seatrial.cli.screen import format_search_progress, task_progress
from seatrial.cli.streams import print_error
from seatrial.core.errors import WrongUsage
from seatrial.core.lemma import Induction, Lemma
from seatrial.registry.catalogue import (
    find_induction,
    find_lemma,
    find_survey,
    find_table,
    inductions,
    lemmas,
    tables,
)
from seatrial.registry.modules import is_path, is_reference, split_reference
from seatrial.render.language import ENGLISH
from seatrial.render.lines import Line
from seatrial.render.text.induction import (
    analysis_json,
    induction_json,
    render_analysis,
    render_induction,
    step_after_proof,
)
from seatrial.render.text.tables import (
    lemma_caveats,
    proofs_json,
    render_proof,
    render_summary,
    render_survey,
    render_table,
    survey_json,
    table_json,
)
from seatrial.support.shrinking import keeping_failure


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
@language_option
@report_options(click.Choice([*FORMATS.choices, "smt2"], case_sensitive=False))
def prove(
    name: str | None,
    mutant: str | None,
    trace: Path | None,
    form: str | None,
    output: Path | None,
    *,
    drivers: tuple[str, ...],
    language: str | None = None,
) -> int:
    """Prove the lemma or protocol NAME, or show a counterexample. Without NAME, run the quick proofs.

    NAME can also be your own lemmas: my_lemmas.py, or my_lemmas.py:one_lemma. For lemmas, --format smt2
    exports the query for another solver.

    Proofs cover every cluster size, and protocol proofs also cover runs of any length. A mutant is never
    proved: it is only compared with the proof, within bounds.

    Exit codes: 0 every result is as expected; 12 a proof failed; 14 a lemma is vacuous; 20 Z3 gave no
    answer, a lemma is only tested, or the mutant matches the proof within the bounds; 2 invalid usage.
    """
    language = language or ENGLISH
    if mutant is not None and trace is not None:
        raise WrongUsage("--mutant cannot be combined with --trace, which names its own mutant; remove one")
    if mutant or trace:
        induction = _induction(name)
        _check_protocol_options(form, language)
        with keeping_failure() as shrinking:
            analysis = (
                analyze_run(induction, replay(trace, driver=drivers))
                if trace
                else analyze_mutant(induction, str(mutant))
            )
        publish(analysis_json(analysis), lambda _: render_analysis(analysis), form, output)
        if shrinking.is_interrupted:
            return INTERRUPTED
        return exit_code(has_violation=analysis.deviation is not None, has_undecided=True)
    goals = _goals(name, form)
    protocols = [goal for goal in goals if isinstance(goal, Induction)]
    if protocols:
        _check_protocol_options(form, language)
    claims = [goal for goal in goals if isinstance(goal, Lemma)]
    proofs, expositions, refused = _prove_lemmas(claims, has_expositions=name is not None)
    if refused and not proofs:
        return WRONG_USAGE
    not_run = [protocol.name for protocol in protocols if name is None and protocol.refinements]
    results = [prove_protocol(protocol) for protocol in protocols if protocol.name not in not_run]
    sections = [
        render_proof(proof, exposition, language) for proof, exposition in zip_longest(proofs, expositions)
    ]
    if proofs:
        sections.append(render_summary(proofs, language, [entry["name"] for entry in refused]))
    sections.extend(map(render_induction, results))
    if not_run:
        commands = "".join(f"\n  seatrial prove {protocol}" for protocol in not_run)
        sections.append(f"These longer proofs were not run:{commands}")
    text = "\n\n".join(sections)
    report = {
        **proofs_json(proofs, expositions),
        "inductions": list(map(induction_json, results)),
        "not_run": not_run,
        "refused": refused,
    }
    if form == "smt2":
        script = "\n(reset)\n".join(smt2_query(proof.lemma) for proof in proofs)
        publish(report, lambda _: text if output else script, form, None, is_document=output is None)
        if output:
            save(output, f"{script}\n")
    else:
        lines: list[Line] = [(text, None)]
        lines += lemma_caveats(proofs, language) if name and proofs else []
        lines += step_after_proof(results[0]) if name and results else []
        publish(report, lambda _: lines, form, output, language=language)
    return WRONG_USAGE if refused else _exit_code(proofs, results)


def _exit_code(proofs: list[Proof], results: list[InductionResult]) -> int:
    unexpected = {proof.outcome for proof in proofs if not proof.as_expected}
    has_violation = not unexpected.isdisjoint({ProofOutcome.PROVED, ProofOutcome.REFUTED}) or any(
        ObligationResult.REFUTED in result.unproved_results for result in results
    )
    if ProofOutcome.VACUOUS in unexpected and not has_violation:
        return Verdict.VACUOUS.exit_code
    return exit_code(
        has_violation=has_violation,
        has_undecided=ProofOutcome.TESTED in unexpected
        or any(proof.outcome is ProofOutcome.UNKNOWN for proof in proofs)
        or any(ObligationResult.UNKNOWN in result.unproved_results for result in results),
    )


def _prove_lemmas(
    claims: list[Lemma], *, has_expositions: bool
) -> tuple[list[Proof], list[Exposition], list[dict[str, str]]]:
    """Prove each lemma. Print the error of one that is refused, and go on with the others."""
    proofs = []
    expositions = []
    refused = []
    for claim in claims:
        try:
            proof = run_proof(claim)
            if has_expositions:
                expositions.append(exposition_of(proof))
            proofs.append(proof)
        except MemoryError:
            raise
        except Exception as error:
            message = describe_user_error(error)
            if message is None:  # a bug in seatrial
                raise
            print_error(message)
            refused.append({"name": claim.name, "error": message})
    return proofs, expositions, refused


def _check_protocol_options(form: str | None, language: str) -> None:
    if form == "smt2":
        raise WrongUsage("--format smt2 exports only lemmas; name a lemma, or use --format json")
    if language != ENGLISH:
        print_error("warning: --lang applies to lemmas; protocol proofs are reported in English")


def _goals(name: str | None, form: str | None) -> tuple[Lemma | Induction, ...]:
    if name is None:
        return lemmas() if form == "smt2" else (*lemmas(), *inductions())
    source, _lemma = split_reference(name)
    if is_path(source):
        return user_lemmas(name)
    if is_reference(name):
        raise WrongUsage(
            f"name your lemmas by their .py file; for your own system, run seatrial check {name}"
        )
    return (find_lemma(name),)


def _induction(name: str | None) -> Induction:
    if name is None:
        known = ", ".join(induction.name for induction in inductions())
        raise WrongUsage(f"--mutant and --trace require the name of a proof; add one of: {known}")
    return find_induction(name)


@click.command("table")
@click.argument("name", required=False)
@language_option
@report_options(FORMATS)
def table_command(name: str | None, language: str | None, form: str | None, output: Path | None) -> int:
    """Print the fault-tolerance table NAME, proving each row with Z3.

    Some rows are also confirmed by a search, which can take a minute or more.
    """
    if name is None:
        raise WrongUsage(f"name a table: {' or '.join(f'seatrial table {table.name}' for table in tables())}")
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
