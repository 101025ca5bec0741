"""Claims as JSON."""

from collections.abc import Sequence

from seatrial.article.claim import Count, Search, Trials
from seatrial.article.render.words import Speaker
from seatrial.article.settle import Answer, Court, Settled, Standing
from seatrial.core.encoding import Json


def claims_json(settled: Sequence[Settled], tell: Speaker) -> Json:
    """Return claims as one JSON object."""
    return {
        "claims": [
            {
                "id": one.claim.id,
                "statement": tell(one.claim.statement),
                "verdict": one.standing.value,
                "reason": tell.reason(one),
                "evidence": {
                    "as_said": [answer_json(answer, tell) for answer in one.as_said],
                    "under_condition": [answer_json(answer, tell) for answer in one.under_condition],
                    "as_corrected": [answer_json(answer, tell) for answer in one.as_corrected],
                },
            }
            for one in settled
        ]
    }


def claim_json(settled: Settled, tell: Speaker) -> Json:
    """Return one claim as one JSON object, with the run that shows it, and the correct statement.

    That is of the correct rules, whatever mutant was asked for; null where the claim is not settled by them.
    """
    is_open = settled.mutant is None and settled.standing is Standing.UNSETTLED
    return {
        **claims_json([settled], tell),
        "verdict": settled.standing.value,
        "correct": None if is_open else tell(settled.claim.correct or settled.claim.why),
        "trace": settled.trace and settled.trace.as_json(),
    }


def correction_json(settled: Settled) -> Json:
    """Return whether the claim's correct statement holds in this run, and by which rules.

    ``correct_holds`` is null if that is open, or rests on evidence that the mutant was not applied to.
    """
    holds, rules = None, None
    if not settled.interrupted:
        baseline = settled if settled.mutant is None else Court().settle(settled.claim)
        is_true = baseline.standing is Standing.TRUE
        support = (*settled.as_corrected, *(settled.as_said if is_true else settled.under_condition))
        if any(answer.speaks is False for answer in support):
            holds = False
        elif all(answer.speaks is not None for answer in (*support, *settled.as_said)):
            holds = is_true or not all(answer.speaks for answer in settled.as_said)
        if holds:
            is_partial = any(answer.unmoved for answer in support)
            holds, rules = (None, "the right rules") if is_partial else (True, "these rules")
    return {"correct_holds": holds, "correct_by": rules}


def answer_json(answer: Answer, tell: Speaker) -> Json:
    asked_about = answer.evidence.stated if isinstance(answer.evidence, Search) else answer.evidence
    told: dict[str, Json] = {
        "asked": tell(asked_about.sentence),
        "finding": answer.finding and tell(answer.finding),
        "found": tell.found(answer),
        "speaks": {True: "for", False: "against", None: "open"}[answer.speaks],
        "unmoved": answer.unmoved,
    }
    evidence, mutant = answer.evidence, answer.mutant
    named = mutant and f"{mutant.__module__}:{mutant.__qualname__}"
    match evidence:
        case Search():
            assert answer.case is not None, "a search has a case"
            assert answer.result is not None, "and a result"
            return {
                "kind": "search",
                **told,
                "property": evidence.stated.name,
                "scenario": answer.case.name,
                "parameters": answer.case.scenario.shown(answer.case.parameters),
                "mutant": named,
                "verdict": answer.result.verdict.value,
                "states": answer.result.states,
                "trace": answer.trace and answer.trace.id,
                "steps": answer.trace and len(answer.trace.actions),
            }
        case Trials():
            asked = {"study": evidence.study.name, "trials": evidence.number, "seed": 0, "mutant": named}
            return {"kind": "trials", **told, **asked}
        case Count():
            return {
                "kind": "count",
                **told,
                "count": evidence.name,
                "bounds": tell(evidence.bounds),
                "mutant": named,
            }
    outcome = answer.proof and answer.proof.outcome.value
    return {"kind": "lemma", **told, "lemma": evidence.name, "outcome": outcome}
