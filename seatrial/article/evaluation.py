"""Run the evidence for a claim and compute the claim's verdict.

Each piece of evidence (see `seatrial.article.claim`) supports the claim, contradicts it or is inconclusive.
The verdict depends on these results alone, provided that they contain the events that the claim is about.
"""

from collections.abc import Sequence
from enum import Enum

from attrs import Factory, define, evolve, frozen

from seatrial.article.claim import Claim, Count, Evidence, Search, Trials
from seatrial.article.studies.study import StudyResult, run_study
from seatrial.article.subject import Subject
from seatrial.checker.case import Case, make_case
from seatrial.checker.check import search_case
from seatrial.checker.proof.lemmas import Proof, ProofOutcome, prove
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import (
    INTERRUPTED,
    Limits,
    ProgressCallback,
    Result,
    Verdict,
    ignore_progress,
)
from seatrial.checker.trace.file import Trace, make_trace
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.core.lemma import Lemma
from seatrial.core.scenario import Scenario
from seatrial.model.raft.rules import Raft
from seatrial.support.text import say

LIMITS = Limits(seconds=120.0, memory=6 * 2**30)
"""Time and memory limits for each search."""


class ClaimVerdict(Enum):
    """The verdict on a claim."""

    TRUE = "true"
    FALSE = "false"
    ONLY_IF = "only-if"
    UNSETTLED = "unsettled"
    """A search stopped early, or the evidence lacks a subject or contradicts the correction."""


@frozen
class EvidenceResult:
    """The result of running one search, lemma, calculation or simulation for a claim or an answer.

    `message` describes the counterexample, the measurements, or why the result is inconclusive. `mutant` is
    the mutant that was applied. `mutant_skipped` is true if a mutant was selected but does not apply here.
    `cited` has the traces of a `Count`.

    `supports_claim` is None if the result is inconclusive.
    """

    evidence: Evidence
    supports_claim: bool | None
    message: str | None = None
    case: Case | None = None
    result: Result | None = None
    trace: Trace | None = None
    proof: Proof | None = None
    study: StudyResult | None = None
    mutant: type | None = None
    mutant_skipped: bool = False
    cited: tuple[Trace, ...] = ()

    @property
    def traces(self) -> tuple[Trace, ...]:
        """The traces that a report cites for this result: a search's own, and those in `cited`."""
        return self.cited if self.trace is None else (self.trace, *self.cited)


def missing_subject(subjects: Sequence[Subject], results: Sequence[EvidenceResult]) -> str | None:
    """Return a message that names the first subject that none of the searches contains, or None."""
    searches = [(item.case, item.result) for item in results if item.case and item.result]
    for subject in subjects:
        if not any(subject.occurs(case, result) for case, result in searches):
            return say("no search contains {}", subject.name)
    return None


@frozen
class ClaimResult:
    """A claim with the results of its three groups of evidence, and the mutant applied, if any.

    `missing` names an event that the claim is about but that its evidence lacks.
    """

    claim: Claim
    as_said: tuple[EvidenceResult, ...]
    under_condition: tuple[EvidenceResult, ...]
    as_corrected: tuple[EvidenceResult, ...]
    mutant: type | None = None
    missing: str | None = None

    @property
    def evidence_results(self) -> tuple[EvidenceResult, ...]:
        return (*self.as_said, *self.under_condition, *self.as_corrected)

    @property
    def verdict(self) -> ClaimVerdict:
        """The verdict. See `Claim` for the role of each group of evidence."""
        is_incomplete = any(item.supports_claim is None for item in self.evidence_results)
        if is_incomplete or self.missing is not None or not _all_support(self.as_corrected):
            return ClaimVerdict.UNSETTLED
        if _all_support(self.as_said):
            return ClaimVerdict.TRUE
        if self.under_condition and _all_support(self.under_condition):
            return ClaimVerdict.ONLY_IF
        return ClaimVerdict.FALSE

    @property
    def deciding(self) -> tuple[EvidenceResult, ...]:
        """The evidence results that explain the verdict.

        For a true claim, that is all the evidence for it as stated. For an unsettled one, it is the
        inconclusive results, or else the failed ones of the correction. Otherwise it is the results that
        contradict the claim.
        """
        match self.verdict:
            case ClaimVerdict.TRUE:
                return self.as_said
            case ClaimVerdict.UNSETTLED:
                inconclusive = tuple(item for item in self.evidence_results if item.supports_claim is None)
                return inconclusive or tuple(item for item in self.as_corrected if not item.supports_claim)
        return tuple(item for item in self.as_said if not item.supports_claim)

    @property
    def message(self) -> str | None:
        """The message that explains the verdict, preferring a failure of the conditional statement."""
        failed = [item for item in self.under_condition if not item.supports_claim]
        decisive = failed if failed and self.verdict is ClaimVerdict.FALSE else self.deciding
        return next((item.message for item in decisive if item.message is not None), self.missing)

    @property
    def trace(self) -> Trace | None:
        """A counterexample to the claim, or else another trace that illustrates it."""
        decisive = () if self.verdict is ClaimVerdict.TRUE else self.deciding
        by_relevance = (*decisive, *self.as_corrected, *self.as_said, *self.under_condition)
        return next((item.trace for item in by_relevance if item.trace is not None), None)

    @property
    def interrupted(self) -> bool:
        return any(item.result is not None and item.result.interrupted for item in self.evidence_results)


def _all_support(results: Sequence[EvidenceResult]) -> bool:
    return all(item.supports_claim for item in results)


@define
class ClaimEvaluator:
    """Evaluates claims, caching searches, lemmas and studies that several of them share.

    `mutant`, a protocol with one rule overridden, replaces every correct protocol that it subclasses.
    """

    mutant: type | None = None
    limits: Limits = LIMITS
    _cache: dict[object, EvidenceResult] = Factory(dict)

    def traces(self) -> list[Json]:
        """Return the JSON of every trace in the evidence that this evaluator has run so far."""
        return [trace.as_json() for result in self._cache.values() for trace in result.traces]

    def evaluate(self, claim: Claim, on_progress: ProgressCallback = ignore_progress) -> ClaimResult:
        """Run all the evidence for a claim, and return the results, from which the verdict follows."""

        def evaluate_group(group: Sequence[Evidence]) -> tuple[EvidenceResult, ...]:
            return tuple(self.run_evidence(evidence, on_progress) for evidence in group)

        groups = (
            evaluate_group(claim.as_said),
            evaluate_group(claim.under_condition),
            evaluate_group(claim.as_corrected),
        )
        result = ClaimResult(claim, *groups, self.mutant if self.mutant_applies_to(claim.evidence) else None)
        # A mutant may break the protocol before the claim's events can happen.
        is_broken = result.mutant is not None and result.verdict is ClaimVerdict.FALSE
        if is_broken or result.verdict is ClaimVerdict.UNSETTLED:
            return result
        missing = missing_subject(claim.about, (*result.as_said, *result.under_condition))
        return evolve(result, missing=missing or missing_subject(claim.also_about, result.evidence_results))

    def run_evidence(
        self, evidence: Evidence, on_progress: ProgressCallback = ignore_progress
    ) -> EvidenceResult:
        """Evaluate one piece of evidence."""
        return evolve(self._run(evidence, on_progress), mutant_skipped=self._skips_mutant(evidence))

    def mutant_applies_to(self, evidence: Sequence[Evidence]) -> bool:
        """Return whether the mutant applies to any of the evidence."""
        return any(self._mutant_for(item) is not None for item in evidence)

    def _mutant_for(self, evidence: Evidence) -> type | None:
        """Return the mutant if it subclasses a protocol that the evidence uses."""
        protocols = protocols_of(evidence)
        return self.mutant if self.mutant is not None and issubclass(self.mutant, protocols) else None

    def _skips_mutant(self, evidence: Evidence) -> bool:
        """Return whether the evidence uses the correct protocol although a mutant is selected."""
        has_own_protocol = isinstance(evidence, Search) and evidence.protocol is not None
        return self.mutant is not None and self._mutant_for(evidence) is None and not has_own_protocol

    def _run(self, evidence: Evidence, on_progress: ProgressCallback) -> EvidenceResult:
        mutant = self._mutant_for(evidence)
        match evidence:
            case Search():
                return self._search(evidence, mutant, on_progress)
            case Lemma():
                if evidence.name not in self._cache:
                    proof = prove(evidence)
                    proved = {ProofOutcome.PROVED: True, ProofOutcome.REFUTED: False}.get(proof.outcome)
                    self._cache[evidence.name] = EvidenceResult(
                        evidence, proved, proof.explanation or proof.reason, proof=proof
                    )
                return self._cache[evidence.name]
            case Count():
                refutation = evidence.refute(mutant)
                cited = tuple(evidence.traces(mutant))
                result = EvidenceResult(evidence, refutation is None, refutation, mutant=mutant, cited=cited)
                self._cache[evidence] = result
                return result
            case Trials():
                return self._trials(evidence, mutant)

    def _search(self, search: Search, mutant: type | None, on_progress: ProgressCallback) -> EvidenceResult:
        """Run a search. An incomplete search is inconclusive."""
        scenario = search.scenario
        protocol = mutant or search.protocol
        parameters = scenario.complete(search.parameters)
        key = (scenario.name, tuple(parameters.items()), search.prop.name, protocol)
        if key not in self._cache:
            case = make_case(
                scenario, parameters, _mutant_name(protocol, scenario), search.prop.name, name=scenario.name
            )
            result = search_case(case, self.limits, Engine(), on_progress)
            violation = result.violation
            trace = None
            if violation is not None and result.verdict is Verdict.VIOLATED:
                trace = make_trace(case.name, case.parameters, case.mutant, case.system, violation)
            holds = {Verdict.HOLDS: True, Verdict.VIOLATED: False}.get(result.verdict)
            message = result.stopped_by if violation is None else violation.message
            self._cache[key] = EvidenceResult(search, holds, message, case, result, trace, mutant=protocol)
        cached = self._cache[key]
        return evolve(
            cached,
            evidence=search,
            supports_claim=None
            if cached.supports_claim is None
            else cached.supports_claim == search.should_hold,
        )

    def _trials(self, trials: Trials, mutant: type | None) -> EvidenceResult:
        """Run a study. It is inconclusive if the mutant prevents its trials from running."""
        key = trials.study.name, tuple(sorted(trials.settings.items())), trials.trial_count
        if key not in self._cache:
            try:
                result = run_study(trials.study, trials.settings, trials.trial_count, mutant=mutant)
                self._cache[key] = EvidenceResult(trials, None, study=result, mutant=mutant)
            except WrongUsage as error:
                if mutant is None:
                    raise
                self._cache[key] = EvidenceResult(trials, None, str(error), mutant=mutant)
        cached = self._cache[key]
        if cached.study is None:
            return cached
        rows = cached.study.summaries
        return evolve(
            cached, evidence=trials, supports_claim=trials.holds(rows), message=trials.describe(rows)
        )


def _mutant_name(protocol: type | None, scenario: Scenario) -> str | None:
    """Return a protocol's name for --mutant, preferring the scenario's short name."""
    if protocol is None:
        return None
    names = (test.mutant.name for test in scenario.mutation_tests if test.mutant.protocol is protocol)
    return next(names, f"{protocol.__module__}:{protocol.__qualname__}")


def protocols_of(evidence: Evidence) -> tuple[type, ...]:
    """Return the protocols that a mutant can replace in this evidence."""
    match evidence:
        case Search():
            base = evidence.scenario.protocol
            return () if evidence.protocol is not None or base is None else (base,)
        case Count():
            return evidence.protocols
        case Trials():
            return (Raft,)
        case Lemma():
            return ()


def exit_code(results: Sequence[ClaimResult]) -> int:
    """Return 130 if interrupted, 20 if a claim is unsettled, and otherwise 0, even for false claims."""
    if any(result.interrupted for result in results):
        return INTERRUPTED
    is_incomplete = any(result.verdict is ClaimVerdict.UNSETTLED for result in results)
    return (Verdict.INCOMPLETE if is_incomplete else Verdict.HOLDS).exit_code
