"""Derive scenarios such as ``raft@etcd``, which replace the model's servers with real nodes."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from copy import copy
from functools import cache

from attrs import evolve, field, frozen

from seatrial.core.errors import WrongUsage
from seatrial.core.note import Note, NoteKind, ReportContext
from seatrial.core.parameter import Parameter, Values
from seatrial.core.process import Message
from seatrial.core.property import Property, PropertyResult, Shape, always, sometimes
from seatrial.core.scenario import Description, Scenario
from seatrial.core.system import Action, System
from seatrial.model.raft.etcd_extensions import EtcdPreVoteTransfer, EtcdReads, EtcdReadsByContext
from seatrial.model.raft.group import make_bounds
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.service.messages import ReadIndexResponse
from seatrial.model.raft.snapshots.rules import EtcdSnapshots, Snapshots
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.etcd import Etcd, EtcdPreVote
from seatrial.model.raft.variants.membership import JointConsensus, Membership, SingleChange
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.properties.raft.membership import (
    committed_on_majority,
    only_voters_campaign,
    removed_leader_steps_down,
)
from seatrial.properties.raft.pre_vote import quorum_check_needs_majority
from seatrial.properties.raft.reachability import configuration_changed
from seatrial.real.build import JANUARY_2015, etcd
from seatrial.real.comparison import matches_model
from seatrial.real.driver import DriverClient, split_command
from seatrial.real.forwarding import FORWARDING, ReadDescription, with_forwarding
from seatrial.real.group import real_group, with_first_leader
from seatrial.real.operations import BUDGETS, OPERATIONS, STEP_DOWN, Change
from seatrial.real.server import InstallSnapshot, RealMessage, RealServer, TimeoutNow
from seatrial.real.verbs import RealVerbs
from seatrial.real.view import real_view
from seatrial.registry.catalogue import find_scenario
from seatrial.registry.modules import is_reference
from seatrial.scenarios.raft.parameters import make_membership_bounds, with_defaults
from seatrial.stored.history import History, history_of
from seatrial.support.text import say


@always(Shape.ONE, RealServer, cites="")
def no_panic(server: RealServer) -> PropertyResult:
    """A real server never panics."""
    return say("{} gave up: {}", server.id, server.panic) if server.panic else None


@always(Shape.ONE, RealServer, cites="Ongaro's dissertation §6.4")
def linearizable_reads(server: RealServer) -> PropertyResult:
    """A read sees every entry that was committed before it began."""
    stale = (read for read in server.answered if read.seen < read.committed)
    return next((say("{} answers too early: {}", server.id, read) for read in stale), None)


@sometimes(Shape.ONE, RealServer)
def read_answered(server: RealServer) -> PropertyResult:
    """A read is answered."""
    return next((say("{} answers: {}", server.id, read) for read in server.answered), None)


@sometimes(Shape.MESSAGE, InstallSnapshot)
def snapshot_sent(message: Message) -> PropertyResult:
    """A leader sends a snapshot."""
    return str(message)


@sometimes(Shape.MESSAGE, TimeoutNow)
def timeout_now_sent(message: Message) -> PropertyResult:
    """A leader tells the target of a transfer to start an election."""
    return str(message)


@sometimes(Shape.MESSAGE, ReadIndexResponse)
def read_index_returned(message: Message) -> PropertyResult:
    """A leader returns the index of a forwarded read."""
    return str(message)


@sometimes(Shape.ONE, RealServer)
def members_changed(server: RealServer) -> PropertyResult:
    """A membership change is committed."""
    changes = (commit for commit in server.history.committed if isinstance(commit.entry.value, Change))
    return next((say("{} knows of {}", server.id, change) for change in changes), None)


COVERAGE_PARAMETERS = ("crashes", "losses", "duplicates", "cuts", "torn", *BUDGETS, "retries")
"""Fault and operation parameters that the report lists as not tried when they are 0."""


@frozen(repr=False)
class RealScenario(Scenario):
    """A scenario that runs real code. `driver` returns the client, which is created on first use."""

    driver: Callable[[], DriverClient] = field(kw_only=True, eq=False)

    def at(self, values: Values) -> Scenario:
        """Return this scenario with the view of real nodes, whose initial voters come from ``members``."""
        description = copy(self.description)
        description.cluster_view = real_view(values.get("members"))
        return evolve(self, description=description)

    def report_notes(self, context: ReportContext) -> Iterator[Note]:
        for text in self._describe_driver(context.parameters):
            yield Note(NoteKind.REMARK, text)
        yield from super().report_notes(context)

    def _describe_driver(self, parameters: Values) -> Sequence[str]:
        """Return sentences on coverage gaps, the implementation and the number of driver requests."""
        capacity = parameters["in-flight"]
        over_capacity = [] if capacity is None else [f"more than {capacity} messages at once"]
        untried = ", ".join(
            over_capacity + [name for name in COVERAGE_PARAMETERS if parameters.get(name) == 0]
        )
        heartbeats = "heartbeats without a read" if parameters.get("reads") else "heartbeats"
        uncompared = f"next indices, when entries are sent, {heartbeats}"
        if parameters.get("torn") and parameters["crashes"]:
            uncompared += ", steps in which a server crashes"
        if self.protocol is not None and not issubclass(self.protocol, Etcd):
            uncompared += ", omitted fields"
        driver = self.driver()
        states, requests = f"{driver.states:,} node states", f"{driver.requests:,} requests"
        return (
            *([f"not tried: {untried}"] if untried else []),
            *([f"not compared: {uncompared}"] if self.independent_properties else []),
            f"real code: {driver.about()}; {states}, {requests}",
        )


@history_of.register(RealScenario)
class _RealHistory(History[RealScenario]):
    """Earlier releases recorded fewer fields of a message."""

    def as_released(self, system: System, action: Action) -> Action:
        """Return an action without its message's `match_index_`, as traces of earlier releases record it."""
        sent = action.message
        return (
            evolve(action, message=evolve(sent, match_index_=0)) if isinstance(sent, RealMessage) else action
        )


def _with_real_verbs(description: Description) -> Description:
    adapted = copy(description)
    adapted.cluster_verbs = RealVerbs
    return adapted


def on_command(scenario: Scenario, command: str) -> Scenario:
    """Return `scenario` running on the driver that `command` starts (docs/guides/real-code.md).

    The nodes are compared with the scenario's own protocol.
    """
    rules = scenario.protocol
    is_combined = "+" in scenario.name and not is_reference(scenario.name)
    if (
        rules is None
        or is_combined
        or not issubclass(rules, Raft)
        or issubclass(rules, Membership | Snapshots | Transfer | Sessions)
    ):
        raise WrongUsage(f"{scenario.name} does not support a driver. Use raft, raft-etcd or raft-prevote")
    argv = split_command(command)
    return _with_driver(scenario, f"{scenario.name}@{command}", cache(lambda: DriverClient(argv)), rules)


RULES: dict[str, type[Raft]] = {
    "raft": Etcd,
    "raft-prevote": EtcdPreVote,
    "raft-single-change": SingleChange,
    "raft-joint": JointConsensus,
    "raft-snapshots": EtcdSnapshots,
    "raft-transfer": EtcdPreVoteTransfer,
    "raft-reads": EtcdReads,
}
"""The scenarios that can run on etcd's library, and the rules to compare it with.

In membership scenarios, the rules only restrict which changes can be requested.
"""

ONE_TERM = ("leader-replaced", "leader-deposed")
"""Witnesses that are unreachable with PreVote's default of one term, which keeps that search small."""


@frozen
class Variant:
    """The configuration that runs a scenario such as ``raft-snapshots`` on etcd's library.

    It runs as the scenario `base`, with the parameter `operation` at least 1. `defaults` overrides other
    defaults. `witnesses` must be reached, and those named in `never` need not be.
    """

    base: str
    operation: str
    defaults: Mapping[str, int]
    witnesses: tuple[Property, ...]
    never: tuple[str, ...]
    starts_with_leader: bool = True


VARIANTS = {
    "raft-snapshots": Variant(
        "raft", "compactions", {}, (snapshot_sent,), ("split-vote",), starts_with_leader=False
    ),
    "raft-transfer": Variant(
        "raft-prevote",
        "transfers",
        {"terms": 2, "entries": 2},
        (timeout_now_sent,),
        ("split-vote", "entry-overwritten"),
    ),
    "raft-reads": Variant(
        "raft",
        "reads",
        {"requests": 0},
        (read_answered, read_index_returned),
        ("split-vote", "entry-overwritten"),
    ),
}

ALTERNATIVES = {"raft-reads-lease": "raft --real etcd --reads 1 --lease-reads 1"}
"""The closest check for a scenario that cannot run on etcd, unless it is that of its variant."""


def on_etcd(scenario: Scenario, version: str | None) -> Scenario:
    """Return `scenario` running on the given version of etcd's library, by default the newest."""
    if scenario.name not in RULES:
        raise WrongUsage(f"{scenario.name} cannot run on etcd. {_alternative(scenario.name)}")
    name = f"{scenario.name}@etcd{f'-{version}' if version else ''}"
    variant, rules = VARIANTS.get(scenario.name), RULES[scenario.name]
    if variant and version == JANUARY_2015:
        raise WrongUsage(f"the driver for {version} has no {variant.operation}. Use v3.5.0 or later")
    read_rules = EtcdReadsByContext if (version or "").startswith(("v3.5.", "v3.6.")) else EtcdReads
    operations: tuple[Parameter, ...] = (
        (*OPERATIONS, STEP_DOWN) if issubclass(rules, Membership) else OPERATIONS
    )
    if rules is EtcdReads:
        rules, operations = read_rules, (*operations, *FORWARDING)
    driver = cache(lambda: DriverClient(etcd(version)))
    source = find_scenario(variant.base) if variant else scenario
    base = _with_driver(source, name, driver, rules, operations, read_rules=read_rules)
    witnesses = (read_answered, snapshot_sent)
    properties = (*base.properties, linearizable_reads, *witnesses)
    base = evolve(base, properties=properties, never=(*base.never, *(prop.name for prop in witnesses)))
    return _as_variant(base, scenario, variant) if variant else base


def _alternative(name: str) -> str:
    related = (f"{variant} --real etcd" for variant in VARIANTS if name.startswith(f"{variant}-"))
    closest = ALTERNATIVES.get(name) or next(related, None)
    return f"Use `seatrial check {closest}`" if closest else f"Use one of: {', '.join(RULES)}"


def _as_variant(scenario: Scenario, model: Scenario, variant: Variant) -> Scenario:
    """Enable the variant's operation and require its witnesses, so that a search cannot skip them."""

    def build(parameters: Values, protocol: type | None = None) -> System:
        system = scenario.build(parameters, protocol)
        return with_first_leader(system) if variant.starts_with_leader else system

    parameters = tuple(
        evolve(parameter, default=1, minimum=1) if parameter.name == variant.operation else parameter
        for parameter in with_defaults(scenario.parameters, **variant.defaults)
    )
    optional = (prop.name for prop in (read_answered, snapshot_sent) if prop not in variant.witnesses)
    return evolve(
        scenario,
        summary=model.summary,
        description=_with_real_verbs(ReadDescription())
        if variant.operation == "reads"
        else scenario.description,
        build=build,
        parameters=parameters,
        properties=tuple(dict.fromkeys((*scenario.properties, *variant.witnesses))),
        never=(*variant.never, *optional),
    )


def _with_driver(
    scenario: Scenario,
    name: str,
    driver: Callable[[], DriverClient],
    rules: type[Raft],
    operations: Sequence[Parameter] = (),
    *,
    read_rules: type[EtcdReads] = EtcdReads,
) -> Scenario:
    """Return `scenario` running on a driver. A mutant alters the reference model, not the real code."""

    def build(parameters: Values, protocol: type | None = None) -> System:
        operation_values = {parameter.name: parameters[parameter.name] for parameter in operations}
        bounds = (make_membership_bounds if has_membership else make_bounds)(
            {name: value for name, value in parameters.items() if name not in operation_values}
        )
        system = real_group(driver(), bounds, protocol or rules, operation_values, read_rules)
        return with_forwarding(system, operation_values) if issubclass(rules, EtcdReads) else system

    has_prevote, has_membership = issubclass(rules, PreVote), issubclass(rules, Membership)
    bounds = {"terms": 1, "entries": 1, "requests": 0} if has_prevote else {"entries": 2, "requests": 1}
    if issubclass(rules, JointConsensus):  # the end of the joint phase is an entry, too
        bounds = {"entries": 3, "requests": 0}
    # A real node adopts a configuration when it applies it, and by default keeps leading after its removal.
    # It records no quorum check: `matches_model` compares the result of each with the model's.
    model_only = {
        committed_on_majority,
        only_voters_campaign,
        removed_leader_steps_down,
        quorum_check_needs_majority,
    }
    shared = (prop for prop in scenario.properties if prop not in model_only)
    properties = (members_changed if prop is configuration_changed else prop for prop in shared)
    parameters = (
        evolve(parameter, maximum=1, description="entries in one message; always 1 for real nodes")
        if parameter.name == "batch"
        else parameter
        for parameter in with_defaults(scenario.parameters, in_flight=3, **bounds)
    )
    return RealScenario(
        name=name,
        summary=scenario.summary,
        parameters=(*parameters, *operations),
        build=build,
        properties=(*properties, no_panic, *(() if has_membership else (matches_model,))),
        independent_properties={} if has_membership else {matches_model.name: "is it the model?"},
        protocol=None if has_membership else rules,
        check_parameters=scenario.check_parameters,
        description=_with_real_verbs(scenario.description),
        never=(*scenario.never, *ONE_TERM) if has_prevote else scenario.never,
        driver=driver,
    )
