"""The class of the scenarios that are built from a `Spec`."""

from collections.abc import Callable, Iterable, Iterator

from attrs import field, frozen

from seatrial.core.note import Note, NoteKind, ReportContext
from seatrial.core.parameter import Values
from seatrial.core.scenario import ExtraSearch, Scenario
from seatrial.model.kubernetes.spec import Spec
from seatrial.model.kubernetes.topology import Kind, Topology
from seatrial.registry.modules import is_reference
from seatrial.scenarios.kubernetes.display.scope import availability_command, omitted_parts, scope
from seatrial.scenarios.kubernetes.extra_searches import extra_searches
from seatrial.support.text import Identifier, say


@frozen(repr=False)
class ClusterScenario(Scenario):
    """A Kubernetes scenario. Its `spec` maps parameter values to the specification of the cluster."""

    spec: Callable[[Values], Spec] = field(eq=False, kw_only=True)
    extra_searches: Callable[[Scenario], tuple[ExtraSearch, ...]] = field(
        default=extra_searches, eq=False, kw_only=True
    )

    def report_notes(self, context: ReportContext) -> Iterable[Note]:
        return [*super().report_notes(context), *self._weaknesses(context), *self._scope_notes(context)]

    def _weaknesses(self, context: ReportContext) -> Iterator[Note]:
        """Yield a remark if the user's parameters alone leave a single point of failure."""
        if self.name != "kubernetes" or context.mutant:  # the others are not presented as highly available
            return
        topology = self.spec(self.with_defaults(context.parameters)).topology
        if topology.tolerated:
            return
        host = next(host for host in topology.hosts if not topology.is_manageable(frozenset({host})))
        text = say(
            "One failure stops this cluster: without {}, it accepts no writes and starts no new pods.",
            Identifier(host),
        )
        yield Note(NoteKind.REMARK, text)

    def _scope_notes(self, context: ReportContext) -> list[Note]:
        spec = self.spec(self.with_defaults(context.parameters))
        command = (
            _events_command(spec.topology, max(1, spec.budgets.deaths))
            if self.name == "kubernetes"
            else availability_command(spec)
        )
        # The command names another scenario, which would refuse a built-in mutant.
        mutant = context.mutant if is_reference(context.mutant) else None
        return [*scope(spec, self.liveness, command, mutant), *omitted_parts(self.name)]


def _events_command(topology: Topology, events: int = 1) -> str:
    """Return the command that tries each sequence of failures on a whole cluster of this topology."""
    size = f"--control-planes {topology.control_planes}"
    if topology.kind is Kind.EXTERNAL:
        return f"seatrial check kubernetes-external {size} --members {topology.members} --events {events}"
    return f"seatrial check kubernetes-stacked {size} --events {events}"
