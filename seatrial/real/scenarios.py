"""Derive scenarios such as ``raft@etcd``, which replace the model's servers with real nodes."""

from collections.abc import Callable, Mapping, Sequence
from functools import cache
from typing import Any

from attrs import evolve, field, frozen

from seatrial.core.errors import WrongUsage
from seatrial.core.parameter import Parameter
from seatrial.core.process import Message
from seatrial.core.property import PropertyResult, Shape, always, sometimes
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.core.text import say
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.variants.etcd import Etcd, EtcdPreVote
from seatrial.model.raft.variants.membership import JointConsensus, Membership, SingleChange
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.properties.raft.parameters import make_bounds, make_membership_bounds, with_defaults
from seatrial.properties.raft.reachability import configuration_changed
from seatrial.real.build import etcd
from seatrial.real.comparison import as_the_model
from seatrial.real.driver import DriverClient, split_command
from seatrial.real.group import real_group
from seatrial.real.operations import BUDGETS, OPERATIONS, STEP_DOWN, Change
from seatrial.real.server import InstallSnapshot, RealServer


@always(Shape.ONE, RealServer, cites="")
def no_panic(server: RealServer) -> PropertyResult:
    """A real server never panics."""
    return say("{} gave up: {}", server.id, server.panic) if server.panic else None


@always(Shape.ONE, RealServer, cites="dissertation §6.4")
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


@sometimes(Shape.ONE, RealServer)
def members_changed(server: RealServer) -> PropertyResult:
    """A membership change is committed."""
    changes = (commit for commit in server.history.committed if isinstance(commit.entry.value, Change))
    return next((say("{} knows of {}", server.id, change) for change in changes), None)


COVERAGE_PARAMETERS = ("crashes", "losses", "duplicates", "cuts", "torn", *BUDGETS)
"""Fault and operation parameters that the report lists as not tried when they are 0."""


@frozen
class RealScenario(Scenario):
    """A scenario that runs real code. `driver` returns the client, which is created on first use."""

    driver: Callable[[], DriverClient] = field(kw_only=True, eq=False)

    def remarks(self, parameters: Mapping[str, Any]) -> Sequence[str]:
        """Return report notes on coverage gaps, the implementation and the number of driver requests."""
        capacity = parameters["in-flight"]
        over_capacity = [] if capacity is None else [f"more than {capacity} messages at once"]
        untried = ", ".join(
            over_capacity + [name for name in COVERAGE_PARAMETERS if parameters.get(name) == 0]
        )
        uncompared = "next indices, when entries are sent, heartbeats" if self.independent_properties else ""
        if uncompared and parameters.get("torn") and parameters["crashes"]:
            uncompared += ", steps in which a server crashes"
        driver = self.driver()
        states, requests = f"{driver.states:,} node states", f"{driver.requests:,} requests"
        return (
            *([f"not tried: {untried}"] if untried else []),
            *([f"not compared: {uncompared}"] if uncompared else []),
            f"real code: {driver.about()}; {states}, {requests}",
        )


def on_command(scenario: Scenario, command: str) -> Scenario:
    """Return `scenario` running on the driver that `command` starts (docs/real-code.md).

    The nodes are compared with the scenario's own protocol.
    """
    rules = scenario.protocol
    if rules is None or not issubclass(rules, Raft) or issubclass(rules, Membership):
        raise WrongUsage(f"{scenario.name} does not support a driver. Use raft, raft-etcd or raft-prevote")
    argv = split_command(command)
    return _with_driver(scenario, f"{scenario.name}@{command}", cache(lambda: DriverClient(argv)), rules)


RULES: dict[str, type[Raft]] = {
    "raft": Etcd,
    "raft-prevote": EtcdPreVote,
    "raft-single-change": SingleChange,
    "raft-joint": JointConsensus,
}
"""The scenarios that can run on etcd's library, and the rules to compare it with.

In membership scenarios, the rules only restrict which changes can be requested.
"""

ONE_TERM = ("leader-replaced", "leader-unseated")
"""Witnesses that are unreachable with PreVote's default of one term, which keeps that search small."""


def on_etcd(scenario: Scenario, version: str | None) -> Scenario:
    """Return `scenario` running on the given version of etcd's library, by default the newest."""
    if scenario.name not in RULES:
        raise WrongUsage(f"{scenario.name} cannot run on etcd. Use one of: {', '.join(RULES)}")
    name = f"{scenario.name}@etcd{f'-{version}' if version else ''}"
    rules = RULES[scenario.name]
    operations = (*OPERATIONS, STEP_DOWN) if issubclass(rules, Membership) else OPERATIONS
    base = _with_driver(scenario, name, cache(lambda: DriverClient(etcd(version))), rules, operations)
    witnesses = (read_answered, snapshot_sent)
    properties = (*base.properties, linearizable_reads, *witnesses)
    return evolve(base, properties=properties, never=(*base.never, *(prop.name for prop in witnesses)))


def _with_driver(
    scenario: Scenario,
    name: str,
    driver: Callable[[], DriverClient],
    rules: type[Raft],
    operations: Sequence[Parameter] = (),
) -> Scenario:
    """Return `scenario` running on a driver. A mutant alters the reference model, not the real code."""

    def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        operation_values = {parameter.name: parameters[parameter.name] for parameter in operations}
        bounds = (make_membership_bounds if has_membership else make_bounds)(
            {name: value for name, value in parameters.items() if name not in operation_values}
        )
        return real_group(driver(), bounds, protocol or rules, operation_values)

    has_prevote, has_membership = issubclass(rules, PreVote), issubclass(rules, Membership)
    bounds = {"terms": 1, "entries": 1, "requests": 0} if has_prevote else {"entries": 2, "requests": 1}
    if issubclass(rules, JointConsensus):  # the end of the joint phase is an entry, too
        bounds = {"entries": 3, "requests": 0}
    properties = (members_changed if prop is configuration_changed else prop for prop in scenario.properties)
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
        properties=(*properties, no_panic, *(() if has_membership else (as_the_model,))),
        independent_properties={} if has_membership else {as_the_model.name: "is it the model?"},
        protocol=None if has_membership else rules,
        check_parameters=scenario.check_parameters,
        description=scenario.description,
        never=(*scenario.never, *ONE_TERM) if has_prevote else scenario.never,
        driver=driver,
    )
