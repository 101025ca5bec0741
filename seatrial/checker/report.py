"""The report of a check: one JSON object, the same whichever engine searched."""

from collections.abc import Mapping

from attrs import asdict, frozen

from seatrial.checker.case import Case
from seatrial.checker.search.verdict import DEADLOCK, Result, Verdict
from seatrial.checker.trace.answer import Tally
from seatrial.checker.trace.file import Trace
from seatrial.core.encoding import Json, fields_of
from seatrial.core.guard import no_failure
from seatrial.core.process import Message


@frozen
class Deepening:
    """Which parameters are `clean`, no set within another; which come `next`; how many runs were random."""

    clean: tuple[Mapping[str, int | str | None], ...]
    next: Mapping[str, int | str | None] | None
    random_runs: int


@frozen
class Report:
    """What was checked, and what came out of it.

    `symmetric` says whether renamed states counted as one. `tally` is what a mutant's rule was asked in the
    search.
    """

    case: Case
    result: Result
    trace: Trace | None
    symmetric: bool = False
    tally: Tally | None = None
    idle: tuple[str, ...] = ()
    """Witnesses, properties and kinds of action that did not occur, though they should have."""
    at_first: Verdict | None = None
    """The verdict on all but the properties that answer a question of their own."""
    deepened: Deepening | None = None
    """How far wider bounds were searched, if they were."""

    @property
    def is_reached(self) -> bool | None:
        """Whether the witness that was asked for is reached; None if that is open, or none was."""
        if self.case.witness is None or no_failure.name in self.result.violated:
            return None
        return {Verdict.VIOLATED: True, Verdict.HOLDS: False}.get(self.result.verdict)

    @property
    def verdict(self) -> str:
        """The verdict in a word; of a witness that was asked for ``reached`` or ``not reached``."""
        if self.is_reached is None:
            return self.result.verdict.value
        return "reached" if self.is_reached else "not reached"

    @property
    def exit_code(self) -> int:
        """The result's own, but for a witness: to have reached it is well, and that it is nowhere is not."""
        if self.is_reached is None:
            return self.result.exit_code
        return (Verdict.HOLDS if self.is_reached else Verdict.VIOLATED).exit_code

    def most_varied(self) -> tuple[str, int] | None:
        """Return the field of a local state, as ``Store.writes``, that took the most values, and how many.

        It is what keeps a search from its end: one with a bound does not count. None if the search came to
        its end, or there is no field.
        """
        if self.result.verdict is not Verdict.INCOMPLETE:
            return None
        values: dict[str, set[object]] = {}
        bounded = {bound.name.rpartition(".")[2] for bound in self.case.system.bounds}
        for one in self.case.system.met:
            kind = type(one)
            for name in () if issubclass(kind, Message) else fields_of(kind) or ():
                if not name.endswith("_") and name not in bounded:
                    values.setdefault(f"{kind.__name__}.{name}", set()).add(getattr(one, name))
        found = [(name, len(some)) for name, some in values.items()]
        return max(found, key=lambda item: item[1], default=None)

    @property
    def violated_without_mutant(self) -> bool:
        """Whether what is shown came about though the mutant's rule was never wrong."""
        return self.trace is not None and self.tally is not None and not self.tally.otherwise

    def standing(self) -> dict[str, str]:
        """Return how each property but the witnesses stands: as `Standing` has it.

        One holds if the space was exhausted; after a violation the rest of the space is unknown.
        """
        case, result = self.case, self.result
        # Liveness is settled only on a space that was exhausted, and in which every property holds.
        is_kept = (self.at_first or result.verdict) in {Verdict.HOLDS, Verdict.VACUOUS} or bool(
            result.liveness
        )
        holding = {stated.name for stated in case.checked if stated.name in result.asked} if is_kept else ()
        violated = set(result.violated) - {DEADLOCK, case.witness and case.witness.name}
        stated = [
            one.name for one in case.scenario.statements if not one.is_witness and one is not no_failure
        ]
        standing = {name: "holds" if name in holding else "unchecked" for name in stated}
        return standing | dict.fromkeys(sorted(violated), "violated") | dict(result.liveness)

    def answers(self) -> dict[str, str]:
        """Return the answers, ``yes``, ``no`` or ``open``, if some properties answer a question of their own.

        The first question is about all others. A space in which something never occurred settles none.
        """
        if not self.case.apart:
            return {}
        found = {Verdict.HOLDS: "yes", Verdict.VIOLATED: "no", Verdict.DEADLOCK: "no"}
        first = found.get(self.at_first or self.result.verdict, "open")
        otherwise = "yes" if first == "yes" else "open"
        return {"is it safe?": first} | {
            self.case.scenario.apart[one.name]: "no" if one.name in self.result.violated else otherwise
            for one in self.case.apart
        }

    def fairness(self) -> dict[str, str]:
        """Return for each liveness property that was settled the fairness that it assumes, in words."""
        return {
            one.name: one.fairness.words for one in self.case.liveness if one.name in self.result.liveness
        }

    def kinds_missing(self, words: str) -> list[str]:
        """Name the kinds of action that a fairness speaks of and this system has none of."""
        there = {kind.name for kind in self.case.system.kinds}
        assumed = (one.fairness for one in self.case.liveness if one.fairness.words == words)
        named = dict.fromkeys(kind for one in assumed for kind in (*one.weak, *one.strong))
        return [kind for kind in named if kind not in there]

    def as_json(self) -> Json:
        """Return the report as one JSON object."""
        case, result, rules = self.case, self.result, self.case.coverage
        reached = {case.witness.name} if case.witness is not None and self.is_reached else set[str]()
        return {
            "verdict": self.verdict,
            "scenario": case.name,
            "parameters": case.scenario.shown(case.parameters),
            "mutant": case.mutant,
            "engine": result.engine,
            "workers": result.workers,
            "symmetry": self.symmetric,
            "stands_for": result.stands_for,
            "states": result.states,
            "transitions": result.transitions,
            "depth": result.depth,
            "seconds": round(result.seconds, 3),
            "stopped_by": result.stopped_by,
            "collision_probability": result.collision_probability,
            "answers": self.answers(),
            "remarks": list(case.scenario.remarks(case.parameters)),
            "properties": self.standing(),
            "fairness": self.fairness(),
            "never_called_for": list(result.uncalled),
            "mutant_rule": None if self.tally is None else self.tally.as_json(),
            "actions": dict(result.taken),
            "never_occurred": list(self.idle),
            "most_varied": self.most_varied(),
            "rules_called": None if rules is None or not rules.counts else dict(rules.called()),
            "rules_never_called": None if rules is None else list(rules.never_called()),
            "messages_never_received": list(case.scenario.never_received(case.system)),
            "bounds_reached": list(result.bounds_reached),
            "witnesses": sorted(reached.union(result.witnesses)),
            "deepened": self.deepened and asdict(self.deepened),
            "trace": self.trace.as_json() if self.trace else None,
        }
