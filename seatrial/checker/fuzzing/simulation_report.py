"""`SimulationReport`, the result of ``seatrial simulate``, and its JSON form."""

from collections.abc import Mapping
from pkgutil import resolve_name

from attrs import frozen

from seatrial.checker.case import Case
from seatrial.checker.finding import FindingKind
from seatrial.checker.fuzzing.plan import MacroStepResult, Plan, Simulation
from seatrial.checker.fuzzing.recovery import untriggered
from seatrial.checker.fuzzing.widening import faults_off
from seatrial.checker.monitoring.deviation import RuleCalls, most_deviating
from seatrial.checker.search.verdict import INTERRUPTED, LIVENESS_VIOLATED, Verdict
from seatrial.checker.trace.file import Trace
from seatrial.core.encoding import Json
from seatrial.registry.components import COMPONENTS
from seatrial.support.text import without_templates


@frozen
class WideRuns:
    """The runs in which the size bounds that the user did not set had wide values."""

    case: Case
    simulation: Simulation

    def as_json(self) -> Json:
        """Return the parameters and the counts as a JSON object."""
        return {
            "parameters": self.case.shown_parameters,
            "runs": self.simulation.runs,
            "steps": self.simulation.steps,
            "stopped_by": self.simulation.stopped_by,
            "witnesses": dict(self.simulation.witnesses),
            "failed_run": self.simulation.failed_run,
        }


@frozen
class ShrinkResult:
    """The length of a failing run before (`found`) and after (`shrunk`) shrinking.

    `stopped_by` is the limit that ended the search for a shorter run, or None if that search finished.
    """

    found: int
    shrunk: int
    stopped_by: str | None = None

    @property
    def shortest(self) -> bool:
        """Whether a search has shown that no run is shorter than the trace."""
        return self.stopped_by is None


@frozen
class SimulationReport:
    """The outcome of a simulation.

    `unexercised` lists the required witnesses, properties and action kinds that occurred in no run. The
    verdict is "vacuous" only if `seatrial.checker.check.confirm_vacuity` rules out chance. `case` and
    `simulation` describe the first runs, even if the trace comes from the `wide` ones. `uncalled_overrides`
    is as in a `Report`.
    """

    case: Case
    plan: Plan
    simulation: Simulation
    shortened: ShrinkResult | None = None
    trace: Trace | None = None
    macro_searches: tuple[MacroStepResult, ...] = ()
    unexercised: tuple[str, ...] = ()
    is_vacuous: bool = False
    wide: WideRuns | None = None
    total_seconds: float | None = None
    related_calls: tuple[RuleCalls | None, ...] = ()
    uncalled_overrides: tuple[str, ...] = ()

    @property
    def rule_calls(self) -> RuleCalls | None:
        """The calls of the mutated rule, if there is one, in the runs in which it differed most."""
        return most_deviating(
            self.case.rule_calls(), self.wide.case.rule_calls() if self.wide else None, *self.related_calls
        )

    @property
    def verdict(self) -> Verdict:
        unmet = self.simulation.unmet
        if self.trace is not None or _has_stalled(self.simulation) or (unmet and unmet.is_violation):
            return Verdict.VIOLATED
        return Verdict.VACUOUS if self.is_vacuous or self.uncalled_overrides else Verdict.INCOMPLETE

    @property
    def untriggered(self) -> list[str]:
        """The liveness properties that no recovery has checked, because their condition never occurred."""
        if not self.plan.recovery_steps or not self.simulation.runs or self.verdict is Verdict.VIOLATED:
            return []
        return untriggered(self.case.liveness, self.simulation.evaluated)

    @property
    def found_by_macro_steps(self) -> bool:
        """Whether a macro-step search found the violation."""
        return any(search.violation is not None for search in self.macro_searches)

    @property
    def default_weights(self) -> Mapping[str, float]:
        """The weights of every second plain random walk, for action kinds without an explicit weight.

        They are reported for every strategy, although `Strategy.FAILURES` makes no such walks.
        """
        weights = self.simulation.odd_weights
        return {kind: weight for kind, weight in weights.items() if kind not in self.plan.weights}

    @property
    def interrupted(self) -> bool:
        if self.wide is not None and self.wide.simulation.interrupted:
            return True
        return self.simulation.interrupted or any(search.interrupted for search in self.macro_searches)

    @property
    def exit_code(self) -> int:
        if self.interrupted:
            return INTERRUPTED
        is_lasso = self.trace is not None and self.trace.loop is not None
        return LIVENESS_VIOLATED if is_lasso or _has_stalled(self.simulation) else self.verdict.exit_code

    def as_json(self) -> Json:
        """Return the report as one JSON object."""
        simulation, shortened = self.simulation, self.shortened
        calls = self.rule_calls
        failure = self.trace or simulation.unmet
        failed = () if failure is None else (str(failure.property),)
        report = {
            "verdict": self.verdict.value,
            "scenario": self.case.name,
            "parameters": self.case.shown_parameters,
            "mutant": self.case.mutant,
            "engine": "simulation",
            "strategy": self.plan.strategy.value,
            "weights": dict(self.plan.weights),
            "every_other_run": dict(self.default_weights),
            "seed": self.plan.seed,
            "runs": simulation.runs,
            "steps": simulation.steps,
            "seconds": round(simulation.seconds, 3),
            "stopped_by": simulation.stopped_by,
            "kinds": dict(simulation.kinds),
            "witnesses": dict(simulation.witnesses),
            "remarks": self.case.remarks(),
            "never_occurred": [*self.unexercised, *self.uncalled_overrides],
            "calm": [
                {
                    "late": search.late,
                    "states": search.states,
                    "depth": search.depth,
                    "stopped_by": search.stopped_by,
                }
                for search in self.macro_searches
            ],
            "unmet": None
            if simulation.unmet is None
            else {
                "property": simulation.unmet.property,
                "message": simulation.unmet.violation.message,
                "fair_steps": simulation.unmet.recovery_steps,
                "steps": list(map(str, simulation.unmet.violation.actions)),
            },
            "inconclusive_recoveries": simulation.inconclusive,
            "untriggered": self.untriggered,
            "recovery_goals": simulation.recovery.statistics(failed) if simulation.recovery else None,
            "failed_run": simulation.failed_run,
            "found_steps": shortened and shortened.found,
            "shrunk_steps": shortened and shortened.shrunk,
            "shortest": shortened and shortened.shortest,
            "wide": self.wide.as_json() if self.wide else None,
            "faults_off": faults_off(self.case),
            "mutant_rule": calls.as_json() if calls else None,
            "trace": self.trace.as_json() if self.trace else None,
            "answer": resolve_name(COMPONENTS["simulation answer"])(self).as_json(),
        }
        return without_templates(report)


def _has_stalled(simulation: Simulation) -> bool:
    """Return whether a recovery has given up on a goal in `Procedure.statements`."""
    unmet = simulation.unmet
    goals = simulation.recovery.procedure.statements if simulation.recovery else {}
    return unmet is not None and unmet.kind is FindingKind.STALL and unmet.property in goals
