"""Render lemma proofs, verified tables and the topology comparison as text and JSON."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction
from itertools import zip_longest
from math import floor

from attrs import asdict
from rich.box import SIMPLE_HEAD
from rich.table import Table as Grid

from seatrial.checker.proof.exposition import Exposition
from seatrial.checker.proof.lemmas import Proof, ProofOutcome
from seatrial.checker.table import Confirmation
from seatrial.core.encoding import Json, with_fractions
from seatrial.core.lemma import Survey, Table
from seatrial.render.language import ENGLISH, localize
from seatrial.render.lines import Line, cited, coloured, paragraph, render_rich, row_lines
from seatrial.render.text.answer import NEXT, NOT_CHECKED
from seatrial.support.printable import printable
from seatrial.support.text import Identifier, say, without_templates

DIGITS = 9
"""Decimal places of a probability: enough to distinguish availabilities with seven or eight nines."""


def render_proof(proof: Proof, exposition: Exposition | None = None, language: str = ENGLISH) -> str:
    """Return a lemma's outcome, its description and any counterexample, followed by its exposition."""
    details = _exposition_lines(proof, exposition, language) if exposition else ()
    return "\n".join([*_proof_lines(proof, language), *details])


def _proof_lines(proof: Proof, language: str) -> Iterator[str]:
    lemma = proof.lemma
    note = "" if proof.as_expected else localize(say(", but expected: {}", lemma.expected), language)
    yield f"{lemma.name}: {localize(proof.outcome.value, language).upper()}{note}"
    description = localize(lemma.description, language) + cited(lemma.cites)
    yield from paragraph(description, "  ", "  ", language=language)
    if proof.explanation is not None:
        yield from paragraph(say("Counterexample: {}", proof.explanation), "  ", "    ", language=language)
    if proof.reason is not None:
        yield from paragraph(say("Why: {}", proof.reason), "  ", "    ", language=language)
    for note in proof.notes:
        yield from paragraph(note, "  ", "    ", language=language)


def _exposition_lines(proof: Proof, exposition: Exposition, language: str) -> Iterator[str]:
    if exposition.source:
        yield f"  {localize(say('Source code'), language)}"
        yield from (f"    {printable(line.expandtabs(4))}".rstrip() for line in exposition.source)
    has_reason = proof.lemma.why and proof.outcome in (ProofOutcome.PROVED, ProofOutcome.TESTED)
    sections = {
        say("Definitions"): exposition.definitions,
        say("Statement, as given to Z3"): exposition.statement,
        say("Instances"): exposition.instances,
        say("Reason, in prose"): (localize(proof.lemma.why, language),) if has_reason else (),
    }
    for heading, lines in sections.items():
        if lines:
            yield f"  {localize(heading, language)}"
        for line in lines:
            text = line.lstrip()
            indent = "    " + line.removesuffix(text)
            yield from paragraph(Identifier(text), indent, f"{indent}  ", language=language)


def render_summary(proofs: Sequence[Proof], language: str = ENGLISH, refused: Sequence[str] = ()) -> str:
    """Return a one-line summary of the verdicts, and of the lemmas whose names are in `refused`."""
    verdicts = Counter(proof.outcome for proof in proofs)
    proved = verdicts[ProofOutcome.PROVED]
    refuted = verdicts[ProofOutcome.REFUTED]
    unexpected = ", ".join([*(proof.lemma.name for proof in proofs if not proof.as_expected), *refused])
    total = len(proofs) + len(refused)
    count = say("{} lemma" if total == 1 else "{} lemmas", total)
    summary = say("{}: {} proved, {} refuted by a counterexample", count, proved, refuted)
    if verdicts[ProofOutcome.TESTED]:
        summary = say("{}, {} only tested", summary, verdicts[ProofOutcome.TESTED])
    if refused:
        summary = say("{}, {} refused", summary, len(refused))
    if unexpected:
        return localize(say("{}; NOT as expected: {}", summary, Identifier(unexpected)), language)
    return localize(say("{}, all as expected", summary), language)


def lemma_caveats(proofs: Sequence[Proof], language: str) -> list[Line]:
    """Return the coloured lines that end the report of the lemmas that the user has named."""
    gap = say("whether a program or a real cluster behaves as the statement assumes")
    step = say("add --format smt2 to have another solver confirm it")
    if not all(proof.as_expected for proof in proofs):
        step = say("correct the statement, or narrow it with a condition, and prove it again")
    warning = coloured(row_lines(NOT_CHECKED, [gap], language), "yellow")
    return warning + coloured(row_lines(NEXT, [step], language), "cyan")


def proofs_json(proofs: Iterable[Proof], expositions: Iterable[Exposition] = ()) -> Json:
    """Return proofs, with their expositions if given, as one JSON object."""
    return {
        "lemmas": [
            {
                "name": proof.lemma.name,
                "sentence": proof.lemma.description,
                "cites": proof.lemma.cites,
                "outcome": proof.outcome.value,
                "verdict": proof.outcome.value,
                "expected": proof.lemma.expected,
                "counterexample": {
                    name: str(value) if isinstance(value, Fraction) else value
                    for name, value in proof.counterexample.items()
                },
                "told": proof.explanation,
                "reason": proof.reason,
                "notes": list(proof.notes),
                "seconds": round(proof.seconds, 3),
                **({**asdict(exposition), "why": proof.lemma.why} if exposition else {}),
            }
            for proof, exposition in zip_longest(proofs, expositions)
        ]
    }


def render_table(table: Table, rows: Sequence[Confirmation], language: str = ENGLISH) -> str:
    """Return a table with each row's verification method, followed by any mismatches."""
    grid = Grid(box=SIMPLE_HEAD, pad_edge=False)
    for column in table.columns:
        grid.add_column(localize(column, language), justify="right")
    grid.add_column(localize(say("confirmed by"), language))
    for row in rows:
        grid.add_row(*(localize(cell, language) for cell in (*row.row.cells, row.confirmed_by)))
    mismatches = (f"MISMATCH: {message}" for row in rows for message in row.mismatches)
    return "\n".join(
        [*paragraph(table.description, "", language=language), "", *render_rich(grid), *mismatches]
    )


def table_json(table: Table, rows: Sequence[Confirmation]) -> Json:
    """Return a table as one JSON object."""
    return {
        "table": table.name,
        "columns": list(table.columns),
        "rows": [
            {
                "cells": without_templates(list(row.row.cells)),
                "confirmed_by": row.confirmed_by,
                "mismatches": list(row.mismatches),
            }
            for row in rows
        ],
    }


def survey_json(survey: Survey, up: Fraction) -> Json:
    """Return a comparison table as JSON. Each fraction appears as a float and as an exact string."""
    return {"host_availability": str(up), survey.plural: [with_fractions(row) for row in survey.rows(up)]}


def render_survey(survey: Survey, up: Fraction, language: str = ENGLISH) -> str:
    """Return a comparison table as text, for hosts that are up with probability `up`."""
    rows = survey.rows(up)
    grid = Grid(box=SIMPLE_HEAD, pad_edge=False, collapse_padding=True)
    for column in rows[0]:
        heading = localize(column, language).replace("_", "\n")
        grid.add_column(heading, justify="right", vertical="bottom", no_wrap=True)
    for row in rows:
        grid.add_row(*(localize(_cell(value), language) for value in row.values()))
    note = say(
        "Availability assumes that each host is up independently with probability {}; rounded down to "
        "{} digits, and exact in the JSON.",
        up,
        DIGITS,
    )
    lines = (line for text in (survey.description, note) for line in paragraph(text, "", language=language))
    conclusions = (line for text in survey.conclusions() for line in paragraph(text, "", language=language))
    return "\n".join([*lines, "", *render_rich(grid), *conclusions])


def _cell(value: str | int | Fraction) -> str:
    if not isinstance(value, Fraction):
        return str(value)
    # Round down, so that a probability just below 1 is not shown as 1.
    whole, digits = divmod(floor(value * 10**DIGITS), 10**DIGITS)
    return f"{whole}.{digits:0{DIGITS}}"
