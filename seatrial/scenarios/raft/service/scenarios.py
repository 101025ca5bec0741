"""Scenarios in which clients use a Raft cluster. Each starts with the no-op of its leader, n1, committed."""

from collections.abc import Callable, Iterator, Mapping
from itertools import product
from string import ascii_lowercase
from typing import Any

from attrs import evolve, frozen

from seatrial.core.faults import Link
from seatrial.core.parameter import MAX_SIZE, OptionalParameter, Parameter
from seatrial.core.scenario import Scenario, mutation_test
from seatrial.core.system import System
from seatrial.model.raft.initial_states import with_leader
from seatrial.model.raft.memory import with_memory_of
from seatrial.model.raft.mutants import clients as mutants
from seatrial.model.raft.service.group import ServiceBounds, service_group
from seatrial.model.raft.state import ServerId
from seatrial.model.raft.store import APPEND, GET, PUT, Command, numbered_read, numbered_write
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.reads import LeaseReads, ReadIndex
from seatrial.properties.raft.service.properties import (
    deposed_leader_drops_read,
    follower_serves_read,
    linearizable,
    retry_committed,
    write_observed,
)
from seatrial.scenarios.raft.display.clients import ServiceDescription
from seatrial.scenarios.raft.extra_searches import extra_searches
from seatrial.scenarios.raft.parameters import (
    RAFT_PARAMETERS,
    Build,
    validate_raft,
    validate_setup,
    with_defaults,
)
from seatrial.scenarios.raft.raft_scenario import RaftScenario
from seatrial.scenarios.raft.scenarios import PROPERTIES

Workload = Callable[[Mapping[str, Any]], Iterator[Command]]

_KEYS = "xyz"
_NOT_BOUNDS = frozenset(
    {"severed", "requests", "writes", "reads", "clients", "operations", "keys", "extra-clients"}
)
_CLUSTER = (
    *(parameter for parameter in RAFT_PARAMETERS if parameter.name != "requests"),
    Parameter(
        "challengers",
        "servers, from n2 on, that may start an election",
        1,
        minimum=1,
        none_means="all servers",
        wide=None,
    ),
    Parameter("severed", "1 drops all messages between n1 and n2", 0, maximum=1),
)
_EXTRA_CLIENTS = OptionalParameter(
    "extra-clients", "further clients that write once, and as many that read once", 0, maximum=MAX_SIZE
)
_HEARTBEATS = OptionalParameter("heartbeats", "1 lets leaders send empty AppendEntries", 0, maximum=1)
_RETRIES = Parameter(
    "retries", "requests that are sent again, or arrive late", 1, enables=("retry-committed",), is_fault=True
)


def _writer_and_readers(parameters: Mapping[str, Any]) -> Iterator[Command]:
    """Yield the commands of a workload in which c1 writes successive values to x, and others read it once."""
    for serial in range(1, parameters["writes"] + 1):
        yield Command("c1", serial, PUT, "x", ascii_lowercase[serial - 1])
    for number in range(parameters["reads"]):
        yield Command(f"c{number + 2}", 1, GET, "x")


def _appends_and_gets(parameters: Mapping[str, Any]) -> Iterator[Command]:
    """Yield the possible commands for each operation of each client: an append and a get for every key.

    Each operation appends a different letter. An append is not idempotent, so applying it twice shows.
    """
    operations = product(range(1, parameters["clients"] + 1), range(1, parameters["operations"] + 1))
    for (client, serial), letter in zip(operations, ascii_lowercase, strict=False):
        for key in _KEYS[: parameters["keys"]]:
            yield Command(f"c{client}", serial, APPEND, key, letter)
            yield Command(f"c{client}", serial, GET, key)


def _severed(parameters: Mapping[str, Any]) -> tuple[Link, ...]:
    return (frozenset(map(ServerId, ("n1", "n2"))),) if parameters["severed"] else ()


def _builder(correct: type[Sessions], workload: Workload) -> Build:
    def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        given = {name.replace("-", "_"): parameters[name] for name in parameters.keys() - _NOT_BOUNDS}
        numbers = range(1, parameters.get(_EXTRA_CLIENTS.name, 0) + 1)
        commands = (*workload(parameters), *map(numbered_write, numbers), *map(numbered_read, numbers))
        connected = ServiceBounds(**given, requests=0, commands=commands)
        unrestricted = service_group(evolve(connected, challengers=None), with_memory_of(correct, protocol))
        setup = with_leader(unrestricted, ServerId("n1"))
        system = service_group(evolve(connected, severed=_severed(parameters)), protocol or correct)
        return evolve(system, initial_locals=setup.initial_locals)

    return build


@frozen(repr=False)
class _ServiceScenario(RaftScenario):
    def at(self, values: Mapping[str, Any]) -> Scenario:
        return evolve(self, description=ServiceDescription(_severed(values)))


def _scenario(
    name: str,
    summary: str,
    protocol: type[Sessions],
    workload: Workload,
    parameters: tuple[Parameter, ...],
    **fields: Any,
) -> Scenario:
    build = _builder(protocol, workload)
    validate = validate_setup(build, validate_raft)
    return _ServiceScenario(
        name=name,
        summary=summary,
        parameters=(*parameters, _EXTRA_CLIENTS, _HEARTBEATS),
        build=build,
        protocol=protocol,
        check_parameters=lambda values: validate({"requests": 0, **values}),
        description=ServiceDescription(),
        never=("split-vote", "entry-overwritten"),
        extra_searches=extra_searches,
        **fields,
    )


_READ_PARAMETERS = (
    *with_defaults(_CLUSTER, entries=3, batch=2),
    # Each write has its own letter as its value, hence the maximum.
    Parameter("writes", "writes of the client c1", 1, maximum=26, enables=("write-observed",), wide=2),
    Parameter("reads", "clients that each read once", 1, minimum=1, maximum=8, wide=2),
    _RETRIES,
    Parameter(
        "forwarding",
        "1 also sends reads to followers, 0 only to leaders",
        1,
        maximum=1,
        enables=("follower-serves-read",),
    ),
)
_LEADER_READS = (*PROPERTIES, linearizable, write_observed, deposed_leader_drops_read)
_NO_RETRIES = {"retries": 0}
_FAST_REPLIES = {"reply": 10, "deliver": 3}
"""Action weights for random walks, under which one operation tends to end before the next begins."""

READS = _scenario(
    "raft-reads",
    "Clients read by ReadIndex, from the leader or a follower, and retry while the leader is replaced.",
    ReadIndex,
    _writer_and_readers,
    parameters=_READ_PARAMETERS,
    properties=(*_LEADER_READS, follower_serves_read),
    play_parameters=_NO_RETRIES,
    mutation_tests=(
        mutation_test(mutants.LocalRead, linearizable, _NO_RETRIES),
        mutation_test(mutants.ReadIndexBeforeOwnTermCommit, linearizable, _NO_RETRIES, _FAST_REPLIES),
        mutation_test(mutants.ReadBeforeApplied, linearizable, _NO_RETRIES),
        mutation_test(mutants.ReadIndexContextReused, linearizable, {}, reads=2, forwarding=0, severed=1),
    ),
)

LEASE_READS = _scenario(
    "raft-reads-lease",
    "A leader answers reads at once while it has a lease, assuming that clocks drift by at most 10%.",
    LeaseReads,
    _writer_and_readers,
    parameters=(
        *with_defaults(_READ_PARAMETERS, retries=0, forwarding=0),
        Parameter("leases", "leases that a leader asks for in its term", 1, minimum=1, wide=2),
    ),
    properties=_LEADER_READS,
    mutation_tests=(
        mutation_test(mutants.LeaseWithClockDrift, linearizable, {}),
        mutation_test(mutants.PromiseLostInRestart, linearizable, {}, crashes=1, severed=1),
    ),
)

CLIENTS = _scenario(
    "raft-clients",
    "Clients of a key-value store time out and retry, and sessions make each command take effect once.",
    Sessions,
    _appends_and_gets,
    parameters=(
        *with_defaults(_CLUSTER, entries=4, batch=4),
        Parameter("clients", "clients", 1, minimum=1, maximum=5, wide=2),
        Parameter("operations", "operations of each client", 2, minimum=1, maximum=5, wide=3),
        Parameter("keys", "keys in the store", 1, minimum=1, maximum=len(_KEYS)),
        _RETRIES,
    ),
    properties=(*PROPERTIES, linearizable, write_observed, retry_committed),
    mutation_tests=(
        mutation_test(mutants.NoSessionDedup, linearizable, {}),
        mutation_test(
            mutants.DedupLatestOnly, linearizable, {}, _FAST_REPLIES, operations=3, entries=5, terms=1
        ),
        mutation_test(mutants.ReplyByIndex, linearizable, {}, clients=2, operations=1, entries=3),
    ),
)

SERVICE_SCENARIOS = (READS, LEASE_READS, CLIENTS)
