"""The whole cluster, with every modelled component and with etcd on Raft."""

from collections.abc import Collection, Mapping, Sequence
from functools import cache, partial
from shlex import quote
from typing import Any

from attrs import evolve, frozen

from seatrial.core.incidents import FailureModel
from seatrial.core.mutant_settings import MutantSettings
from seatrial.core.note import Note, NoteKind, Output, ReportContext
from seatrial.core.parameter import Values
from seatrial.core.property import Property
from seatrial.core.recovery import Recovery
from seatrial.core.scenario import Scenario, mutation_test
from seatrial.core.strategy import Generator, Source, Strategy, strategy_of
from seatrial.core.system import System
from seatrial.model.kubernetes.mutants.whole import ForwardAcrossCut, RequestsOutliveHost
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.variants import combine_rules
from seatrial.model.kubernetes.whole.layout import Layout
from seatrial.model.kubernetes.whole.recording import restricted, with_ledger
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.model.kubernetes.whole.system import whole_cluster
from seatrial.properties.kubernetes.whole.properties import (
    PROPERTIES,
    requests_die_with_their_host,
    writes_need_a_link,
)
from seatrial.scenarios.kubernetes.cluster_scenario import ClusterScenario
from seatrial.scenarios.kubernetes.display.scope import scope, whole_cluster_extras
from seatrial.scenarios.kubernetes.whole import mutant_settings
from seatrial.scenarios.kubernetes.whole.display.description import FullClusterDescription
from seatrial.scenarios.kubernetes.whole.failure_model import ClusterFailures
from seatrial.scenarios.kubernetes.whole.first_nodes import FIRST_NODES, chosen_nodes
from seatrial.scenarios.kubernetes.whole.goals import controllers_run, routes_restored, untried_pod_runs
from seatrial.scenarios.kubernetes.whole.layout import layout_of
from seatrial.scenarios.kubernetes.whole.own_workloads import notes_on_workloads
from seatrial.scenarios.kubernetes.whole.parameters import (
    FIRST_REVISION_PARAMETERS,
    HEALTH_CHECKS,
    Placement,
    has_ledger,
    parameters,
    uses_readyz,
    validate,
)
from seatrial.scenarios.kubernetes.whole.recovery.procedure import GOALS, RECOVERY_STEPS, recovery_of
from seatrial.stored.history import History, history_of

OCCASIONAL_KINDS = (
    "turn-away",
    "lose-contact",
    "reset",
    "expire",
    "quorum",
    "abandon",
    "exit",
    "heal-link",
    "wake",
)
"""The action kinds that need a mutant, or a fault at the right moment."""

FUZZ_RUNS = 6
"""The long runs that a default test is worth. Each has up to 50 failures and ten recoveries."""

WALKS_WEIGHT = 1 / 6
"""A recovery is costly, so a check makes only the 100 walks within which each built-in mutant fails."""

FOR_ADDED_PROPERTIES = {"pauses": 1, "placements": 1, "batches": 1000}
"""The defaults with a property of the user's. The scheduler may then choose any node, as in a search over
events, and etcd's log has room for a long history of recoveries."""

MUTATION_TESTS = (
    evolve(mutation_test(ForwardAcrossCut, writes_need_a_link, {}), needs_fuzzing=True),
    evolve(mutation_test(RequestsOutliveHost, requests_die_with_their_host, {}), needs_fuzzing=True),
)


@frozen(repr=False)
class WholeClusterScenario(ClusterScenario):
    """A whole cluster, whose failures a check tries in sequences."""

    def at(self, values: Values) -> Scenario:
        if not history_of(self).is_outdated(values):
            return self
        from seatrial.scenarios.kubernetes.earlier.whole_scenario import first_revision  # noqa: PLC0415  # only old runs need it

        return evolve(first_revision(self), recovery_steps=0)

    def _scope_notes(self, context: ReportContext) -> list[Note]:
        if history_of(self).is_outdated(context.parameters):
            return super()._scope_notes(context)
        values = self.with_defaults(context.parameters)
        layout = layout_of({**values, "spare-hosts": 0})
        extras = [*whole_cluster_extras(layout, values["spare-hosts"])]
        command = self._events_command(values)
        notes = [
            *scope(
                layout.spec, self.liveness, command, context.mutant, extras=extras, endpoint=layout.endpoint
            ),
            *notes_on_workloads(values),
        ]
        if context.given.get("zones") == 1:
            text = "with one zone, its loss is not checked; it would stop everything"
            notes.append(Note(NoteKind.WARNING, text, outputs=Output.WARNING))
        return notes

    def _events_command(self, values: Values) -> str:
        """Return the command that searches the failures of the same cluster."""
        shown = self.display_values(values)
        defaults = self.with_defaults(self.complete({}))
        options = [
            f"{parameter.option} {quote(str(shown[parameter.name]))}"
            for parameter in self.parameters
            if parameter.name not in {*ClusterFailures.budgets, "containers"}  # --events refuses them
            if values[parameter.name] != defaults[parameter.name]
        ]
        return " ".join(["seatrial check", self.name, *options, "--events 1"])

    def complete(self, given: Mapping[str, object]) -> dict[str, Any]:
        values = super().complete(given)
        for parameter in self.parameters:
            if isinstance(parameter, Placement):
                parameter.warn_if_ambiguous(given)
        return values

    def parameters_for_added(self, given: Mapping[str, object]) -> Mapping[str, int]:
        if history_of(self).is_outdated(given):
            return {}
        return {name: value for name, value in FOR_ADDED_PROPERTIES.items() if given.get(name) is None}

    def restricted(
        self, system: System, values: Values, categories: Collection[str] | None, *, is_timely: bool
    ) -> System:
        if categories is None and not has_ledger(values):
            return system
        limits = {
            "pauses": values["pauses"],
            "overlap": values["faults-at-once"],
            "delays": 0 if is_timely else None,
        }
        selected = categories and ClusterFailures.categories_for(values, categories)
        return restricted(system, layout_of(values), limits, selected)

    def parameter_hint(self, name: str) -> str | None:
        if _is_stacked(self) and name in {"members", "etcd-members", "member-zones"}:
            option = "--control-plane-zones" if name == "member-zones" else "--control-planes"
            return (
                f"each control-plane node has one member, so use {option}; "
                "for separate ones, use kubernetes-external"
            )
        if name == "categories":
            return 'that is an option of check, and an attribute of a Fuzz class: categories = ["host"]'
        if name == "events":
            return (
                "only a check takes that, since it tries every sequence of failures. Remove it, or use "
                f'seatrial check {self.name} --events 1, which is check("{self.name}", events=1) in Python'
            )
        if name in {"load-balancer", "load-balancers", "balancers", "lb"}:
            return "to let the load balancer fail, use --api-endpoint balancer"
        return {"masters": "use --control-planes", "workers": "use --worker-nodes"}.get(name)

    def impossible(self, parameters: Values) -> frozenset[str]:
        values = self.with_defaults(parameters)
        servers = values.get("members", values["control-planes"]) + values["spare-hosts"]
        return frozenset({"log-matching"} if servers == 1 else ())

    def failure_model(self) -> type[FailureModel]:
        return ClusterFailures

    def settled_goals(self) -> Sequence[Property]:
        return (
            *super().settled_goals(),
            *GOALS,
            untried_pod_runs,
            controllers_run,
            routes_restored,
            ClusterFailures.interim_goal,
        )

    def recovery(self, values: Values, system: System) -> Recovery | None:
        return None if history_of(self).is_outdated(values) else recovery_of(self.with_defaults(values))

    def adopt_mutant(self, protocol: type) -> type | None:
        return _adopt(protocol) if Kubernetes in protocol.__mro__ else None


@strategy_of.register(WholeClusterScenario)
class _WholeClusterStrategy(Strategy):
    def sources(self, given: Mapping[str, object]) -> Sequence[Source]:
        return Source(Generator.WALKS, weight=WALKS_WEIGHT), Source(Generator.INCIDENTS)

    def mutant_settings(self) -> Mapping[str, MutantSettings]:
        return mutant_settings.STACKED if _is_stacked(self.scenario) else mutant_settings.EXTERNAL


def _is_stacked(scenario: Scenario) -> bool:
    return all(parameter.name != "members" for parameter in scenario.parameters)


@history_of.register(WholeClusterScenario)
class _WholeClusterHistory(History[WholeClusterScenario]):
    """The parameter ``revision`` selects the model. Old files lack it, and mean 1."""

    def is_outdated(self, values: Values) -> bool:
        return values.get("revision") == 1

    def earlier_model(self) -> Scenario | None:
        from seatrial.scenarios.kubernetes.earlier.combined_faults import as_in_release_0_6  # noqa: PLC0415  # only old runs need it

        return as_in_release_0_6(self.scenario)

    def with_append_time_changes(self) -> Scenario:
        """Return this scenario with the changes of members that it had up to release 0.7."""
        from seatrial.scenarios.kubernetes.earlier.append_time_members import with_append_time_members  # noqa: PLC0415  # only old runs need it

        return with_append_time_members(self.scenario)

    def with_earlier_endpoints(self) -> Scenario:
        from seatrial.scenarios.kubernetes.earlier.endpoints import with_earlier_endpoints  # noqa: PLC0415  # only old runs need it

        return with_earlier_endpoints(self.scenario)

    def to_stored(self, values: Values) -> Values:
        if not self.is_outdated(values):
            return super().to_stored(values)
        return {name: value for name, value in values.items() if name in FIRST_REVISION_PARAMETERS}

    def from_stored(self, values: Values) -> Values:
        values = {"revision": 1, **values}
        return values if self.is_outdated(values) else super().from_stored(values)

    def former_readings(self, stored: Values) -> Mapping[str, int]:
        """Return the parameters that a stored trace omits ambiguously, with their values up to release 0.6.

        In those releases, an omitted ``capacity`` was never raised above its default, and an omitted
        ``health-check`` meant ``readyz``. The result is empty if the trace selects the outdated first
        revision of the model.
        """
        values = self.scenario.with_defaults(self.from_stored(stored))
        readings = {"capacity": values["capacity"]}
        if not uses_readyz(values):
            readings["health-check"] = HEALTH_CHECKS.index("readyz")
        omitted = {name: value for name, value in readings.items() if name not in stored}
        return {} if self.is_outdated(values) else omitted


@cache
def _adopt(protocol: type[Kubernetes]) -> type[WholeCluster]:
    """Add the rules of a whole cluster to a subclass of the basic ones."""
    return combine_rules(protocol, WholeCluster, named_after=protocol)


def _scenario(name: str, summary: str, *, is_external: bool) -> Scenario:
    def layout(values: Values) -> Layout:
        values = scenario.with_defaults(values)
        return layout_of(values, chosen_nodes(values))

    def build(values: Values, protocol: type | None = None) -> System:
        cluster = layout(values)
        system = whole_cluster(cluster, _adopt(protocol or WholeCluster))
        return with_ledger(system, cluster) if has_ledger(scenario.with_defaults(values)) else system

    declared = (*parameters(is_external=is_external), FIRST_NODES)
    scenario: Scenario = WholeClusterScenario(
        name=name,
        summary=summary,
        parameters=declared,
        check_parameters=partial(validate, declared),
        build=build,
        spec=lambda values: layout(values).spec,
        properties=PROPERTIES,
        protocol=WholeCluster,
        mutation_tests=MUTATION_TESTS,
        expected="incomplete",
        description=FullClusterDescription("db" if is_external else "cp"),
        never=OCCASIONAL_KINDS,
        recovery_steps=RECOVERY_STEPS,
        fuzz_runs=FUZZ_RUNS,
    )
    return scenario


FULL_CLUSTERS = (
    _scenario("kubernetes-stacked", "The full Kubernetes model, with stacked etcd.", is_external=False),
    _scenario("kubernetes-external", "The full Kubernetes model, with external etcd.", is_external=True),
)
