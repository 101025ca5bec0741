"""Render claims and their evidence as JSON."""

from collections.abc import Sequence

from seatrial.article.claim import Count, Search, Trials
from seatrial.article.evaluation import ClaimEvaluator, ClaimResult, ClaimVerdict, EvidenceResult
from seatrial.article.render.formatter import Formatter
from seatrial.core.encoding import Json


def claims_json(results: Sequence[ClaimResult], formatter: Formatter) -> Json:
    """Return claims as one JSON object."""
    return {
        "claims": [
            {
                "id": result.claim.id,
                "statement": formatter(result.claim.statement),
                "verdict": result.verdict.value,
                "reason": formatter.reason(result),
                # For the claim as stated, under an added assumption, and in its corrected form.
                "evidence": {
                    "as_said": [evidence_json(item, formatter) for item in result.as_said],
                    "under_condition": [evidence_json(item, formatter) for item in result.under_condition],
                    "as_corrected": [evidence_json(item, formatter) for item in result.as_corrected],
                },
            }
            for result in results
        ]
    }


def claim_json(result: ClaimResult, formatter: Formatter) -> Json:
    """Return one claim as a JSON object, with its trace and correction.

    The correction always describes the unmutated protocol. It is null if the claim is unsettled without a
    mutant.
    """
    is_unsettled = result.mutant is None and result.verdict is ClaimVerdict.UNSETTLED
    claim = result.claim
    correct = formatter.sentences(
        (formatter(claim.correction or claim.reason), formatter.quoted(claim.quoted))
    )
    return {
        **claims_json([result], formatter),
        "verdict": result.verdict.value,
        "correct": None if is_unsettled else correct,
        "trace": result.trace and result.trace.as_json(),
    }


def correction_json(result: ClaimResult) -> Json:
    """Return the JSON fields that say whether the corrected form of a claim holds.

    ``correct_holds`` is null if the evidence is inconclusive, or the mutant was not applied to all of it.
    ``correct_by`` says for which rules it was shown: the unmutated ones, or those that include the mutant.
    """
    holds = None
    rules = None
    if not result.interrupted and result.missing is None:
        baseline = result if result.mutant is None else ClaimEvaluator().evaluate(result.claim)
        is_true = baseline.verdict is ClaimVerdict.TRUE
        support = (*result.as_corrected, *(result.as_said if is_true else result.under_condition))
        if any(item.supports_claim is False for item in support):
            holds = False
        elif all(item.supports_claim is not None for item in (*support, *result.as_said)):
            holds = is_true or not all(item.supports_claim for item in result.as_said)
        if holds:
            is_partial = any(item.mutant_skipped for item in support)
            # "the right rules" are the unmutated ones; "these rules" include any selected mutant.
            holds, rules = (None, "the right rules") if is_partial else (True, "these rules")
    return {"correct_holds": holds, "correct_by": rules}


def evidence_json(item: EvidenceResult, formatter: Formatter) -> Json:
    """Return the result of one piece of evidence as a JSON object."""
    evidence = item.evidence
    subject = evidence.prop if isinstance(evidence, Search) else evidence
    common: dict[str, Json] = {
        "asked": formatter(subject.description),
        "finding": item.message and formatter(item.message),
        "found": formatter.outcome(item),
        "speaks": {True: "for", False: "against", None: "open"}[item.supports_claim],
        "unmoved": item.mutant_skipped,
    }
    mutant = item.mutant
    mutant_path = mutant and f"{mutant.__module__}:{mutant.__qualname__}"
    match evidence:
        case Search():
            assert item.case is not None, "a search has a case"
            assert item.result is not None, "a search has a result"
            return {
                "kind": "search",
                **common,
                "property": evidence.prop.name,
                "scenario": item.case.name,
                "parameters": item.case.scenario.display_values(item.case.parameters),
                "mutant": mutant_path,
                "verdict": item.result.verdict.value,
                "states": item.result.states,
                "trace": item.trace and item.trace.id,
                "steps": item.trace and len(item.trace.actions),
            }
        case Trials():
            return {
                "kind": "trials",
                **common,
                "study": evidence.study.name,
                "trials": evidence.trial_count,
                "seed": 0,
                "mutant": mutant_path,
            }
        case Count():
            return {
                "kind": "count",
                **common,
                "count": evidence.name,
                "bounds": formatter(evidence.bounds),
                "mutant": mutant_path,
            }
    outcome = item.proof and item.proof.outcome.value
    return {"kind": "lemma", **common, "lemma": evidence.name, "outcome": outcome}
