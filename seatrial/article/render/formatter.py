"""Format the verdicts, reasons and evidence of claims in the reader's language."""

from collections.abc import Iterable, Sequence

from attrs import frozen

from seatrial.article.claim import Count, Search
from seatrial.article.evaluation import ClaimResult, ClaimVerdict, EvidenceResult
from seatrial.article.studies.study import Columns
from seatrial.core.lemma import Lemma
from seatrial.locale import LANGUAGES, translated
from seatrial.support.text import joined, say

MARKS = {True: "✓", False: "✗", None: "?"}

GROUPS = ("As written", "Under the condition", "Also checked")
"""The headings of a claim's evidence."""

VERDICTS = {
    ClaimVerdict.TRUE: "true",
    ClaimVerdict.FALSE: "false",
    ClaimVerdict.ONLY_IF: "true under a condition",
    ClaimVerdict.UNSETTLED: "UNSETTLED",
}

GENERIC_REASONS = {
    ClaimVerdict.TRUE: "All the evidence supports it",
    ClaimVerdict.FALSE: "The evidence contradicts it",
    ClaimVerdict.ONLY_IF: "It fails as written but holds under the condition",
    ClaimVerdict.UNSETTLED: "The evidence is incomplete or contradicts the correction",
}
"""Fallback explanations for when a claim's own reason does not apply."""


@frozen
class Formatter:
    """Formats text in the given language, falling back to English if there is no translation."""

    language: str = LANGUAGES[0]

    def __call__(self, template: str, *arguments: object) -> str:
        """Fill in a template and translate it."""
        values = (self(argument) if isinstance(argument, str) else argument for argument in arguments)
        text = say(template, *values) if arguments else template
        return translated(text, self.language) or text

    def listed(self, parts: Iterable[str]) -> str:
        """Translate items and join them with commas."""
        return self(joined(", ", map(self, parts)))

    def columns(self, columns: Columns) -> Columns:
        """Return table columns with translated headings and cells."""
        return {self(heading): lambda row, cell=cell: self(cell(row)) for heading, cell in columns.items()}

    def sentences(self, texts: Iterable[str]) -> str:
        """Join translated sentences, without spaces in Chinese."""
        return ("" if self.language.startswith("zh") else " ").join(filter(None, texts))

    def quoted(self, facts: str | None) -> str:
        """Prefix facts that no evidence tests with "Quoted, not computed:". Return "" for None."""
        return "" if facts is None else self("Quoted, not computed: {}", facts)

    def command(self, verb: str, name: str) -> str:
        """Return the command that shows a claim or a question in this language."""
        option = "" if self.language == "en" else f" --lang {self.language}"
        return f"seatrial {verb} {name}{option}"

    def steps(self, count: int) -> str:
        return self("{} step" if count == 1 else "{} steps", count)

    def verdict(self, result: ClaimResult) -> str:
        return self(VERDICTS[result.verdict])

    def reason(self, result: ClaimResult) -> str:
        """Explain the verdict.

        The claim's own reason describes the correct protocol, so a mutated or unsettled claim gets a generic
        reason and the message of the decisive evidence.
        """
        verdict = result.verdict
        message = result.message
        if result.claim.reason and result.mutant is None and verdict is not ClaimVerdict.UNSETTLED:
            return self(result.claim.reason)
        if message is None or verdict is ClaimVerdict.TRUE:
            return self("{}.", GENERIC_REASONS[verdict])
        return self("{}: {}.", GENERIC_REASONS[verdict], message)

    def correction(self, result: ClaimResult) -> str | None:
        """Return the labelled sentence with a claim's more precise statement, or None if it has none.

        With a mutant, the sentence describes the unmutated protocol. For an unsettled claim, it says that the
        correct statement could not be established.
        """
        claim = result.claim
        if result.mutant is not None:
            return self("Without the mutant: {}", claim.correction or claim.reason)
        if result.verdict is ClaimVerdict.UNSETTLED:
            return self("This run could not establish the correct statement.")
        return claim.correction and self("More precisely: {}", claim.correction)

    def counts(self, results: Sequence[ClaimResult]) -> str:
        """Summarize the number of claims with each verdict."""
        verdicts = [result.verdict for result in results]
        numbers = (
            verdicts.count(verdict)
            for verdict in (ClaimVerdict.TRUE, ClaimVerdict.ONLY_IF, ClaimVerdict.FALSE)
        )
        text = self(
            "{} statements: {} true, {} true only under a condition, {} false", len(results), *numbers
        )
        unsettled = [result.claim.id for result in results if result.verdict is ClaimVerdict.UNSETTLED]
        if unsettled:
            text = self("{}, {} UNSETTLED: {}", text, len(unsettled), self.listed(unsettled))
        return self("{}.", text)

    def outcome(self, item: EvidenceResult) -> str:
        """Describe a result: the statement that was established, or the counterexample."""
        evidence = item.evidence
        message = item.message or ""
        if isinstance(evidence, Search):
            if item.trace is not None:
                return self("Possible: {}", message)
            template = "Never: {}" if evidence.prop.is_witness else "Always: {}"
            if item.supports_claim is None:
                template = "Undecided: {}"
            text = evidence.prop.description
        else:
            template = "{}"
            text = evidence.description if item.supports_claim else message
        return self(template, self(text).rstrip(".。"))

    def evidence(self, item: EvidenceResult) -> str:
        """Describe how a result was obtained, including whether a mutant was applied."""
        match item.evidence:
            case Search():
                text = self._search(item.evidence, item)
            case Lemma():
                text = self("lemma {}", item.evidence.name)
            case Count():
                text = self(item.evidence.bounds)
            case _ if item.study is None:
                text = self("no trial could be run")
            case _:
                text = self("{} trials, seed 0", item.study.trials)
                text = self("{}; {}", text, item.message or "") if item.supports_claim else text
        if item.mutant is not None:
            # Show the evidence's own mutant in the form that --mutant accepts.
            own_protocol = isinstance(item.evidence, Search) and item.evidence.protocol
            name = item.case.mutant if own_protocol and item.case else item.mutant.__qualname__
            text = self("{}, with the mutant {}", text, name)
        return self("{} (mutant not applied)", text) if item.mutant_skipped else text

    def _search(self, search: Search, item: EvidenceResult) -> str:
        assert item.case is not None, "a search has a case"
        assert item.result is not None, "a search has a result"
        scenario = item.case.name
        values = item.case.scenario.display_values(item.case.parameters)
        if search.parameters:
            parameters = (
                self("{} {}", name, "none" if values[name] is None else values[name])
                for name in search.parameters
            )
            scenario = self("{} ({})", scenario, self.listed(parameters))
        if item.trace is None:
            return self("{} in {}: {} states", search.prop.name, scenario, f"{item.result.states:,}")
        steps = self.steps(len(item.trace.actions))
        return self("{} in {}: {}, {}", search.prop.name, scenario, item.trace.id, steps)
