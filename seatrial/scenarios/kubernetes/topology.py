"""Compare control-plane topologies by host count, failure tolerance and availability.

A cluster is manageable if a newly created pod eventually runs. Availability assumes that hosts fail
independently with equal probability. The figures come from `Topology.is_manageable`, which the table
cross-checks by model checking each set of failed hosts, up to symmetry.
"""

from collections.abc import Iterator, Mapping
from fractions import Fraction
from itertools import combinations, product

from seatrial.core.lemma import Row, Survey, Table
from seatrial.core.scenario import Scenario
from seatrial.model.kubernetes.topology import Kind, Topology, external, single, stacked
from seatrial.properties.kubernetes.reachability import pod_runs
from seatrial.properties.lemmas.topology import tolerance_of
from seatrial.support.text import Identifier, say

TOPOLOGIES: tuple[Topology, ...] = (
    single(),
    *(stacked(hosts) for hosts in range(1, 6)),
    *(external(control, members) for control in range(1, 4) for members in range(1, 6)),
)


def failure_sets(topology: Topology) -> Iterator[frozenset[str]]:
    """Yield every subset of the topology's hosts, smaller ones first."""
    for count in range(len(topology.hosts) + 1):
        yield from map(frozenset, combinations(topology.hosts, count))


def failure_classes(topology: Topology) -> Iterator[frozenset[str]]:
    """Yield one set of failed hosts for each count of failed control-plane and etcd hosts.

    Hosts with the same role are symmetric, so every other set is a renaming of one of these.
    """
    if topology.kind is not Kind.EXTERNAL:
        yield from (frozenset(topology.hosts[:count]) for count in range(len(topology.hosts) + 1))
        return
    for control, members in product(range(topology.control_planes + 1), range(topology.members + 1)):
        yield frozenset((*topology.control_hosts[:control], *topology.member_hosts[:members]))


def survived(topology: Topology) -> int:
    """Count the sets of failed hosts, including the empty set, that leave the cluster manageable."""
    return sum(topology.is_manageable(dead) for dead in failure_sets(topology))


def availability(topology: Topology, up: Fraction) -> Fraction:
    """Return the probability that a new pod can run, if each host is independently up with chance `up`."""
    hosts = len(topology.hosts)
    return sum(
        (
            up ** (hosts - len(dead)) * (1 - up) ** len(dead)
            for dead in failure_sets(topology)
            if topology.is_manageable(dead)
        ),
        start=Fraction(0),
    )


def rows(up: Fraction) -> tuple[Mapping[str, str | int | Fraction], ...]:
    """Return each topology's size, failure tolerance and availability. A host is up with chance `up`."""
    return tuple(
        {
            "kind": str(topology.kind),
            "control_planes": topology.control_planes,
            "etcd": topology.members,
            "hosts": len(topology.hosts),
            "tolerated": topology.tolerated,
            "failure_sets_survived": survived(topology),
            "failure_sets": 2 ** len(topology.hosts),
            "availability": availability(topology, up),
        }
        for topology in TOPOLOGIES
    )


def conclusions() -> list[str]:
    """Return the sentences below the table, on the fewest hosts that survive each number of failures."""
    sentences: list[str] = []
    for failures in sorted({topology.tolerated for topology in TOPOLOGIES} - {0}):
        enough = [topology for topology in TOPOLOGIES if topology.tolerated >= failures]
        fewest = [
            min(len(item.hosts) for item in enough if item.kind is kind)
            for kind in (Kind.STACKED, Kind.EXTERNAL)
        ]
        lost = say("any {} host" if failures == 1 else "any {} hosts", failures)
        sentences.append(
            say("Surviving a loss of {} takes {} stacked hosts, or {} with external etcd.", lost, *fewest)
        )
    return [
        *sentences,
        say("An even number of etcd members tolerates no more than the odd number below it."),
    ]


SURVEY = Survey(
    name="topology",
    plural="topologies",
    description=(
        "Availability of each topology: the probability that a new pod can run. Tolerated is the "
        "number of arbitrary host failures that it survives."
    ),
    rows=rows,
    conclusions=conclusions,
)


def table(scenario: Scenario) -> Table:
    """Return the failure tolerance table, whose rows are proved and also checked in `scenario`."""
    return Table(
        name="topology",
        description="The number of arbitrary host failures after which a new pod still runs.",
        columns=("topology", "hosts", "tolerated", "sets survived"),
        rows=tuple(_row(scenario, topology) for topology in TOPOLOGIES if topology.kind is not Kind.SINGLE),
    )


def _row(scenario: Scenario, topology: Topology) -> Row:
    """Return a topology's row of the tolerance table, with the lemma and the searches that confirm it.

    The searches cover every set of failed hosts, up to symmetry.
    """
    return Row(
        cells=(
            _name_of(topology),
            str(len(topology.hosts)),
            str(topology.tolerated),
            say("{part} of {whole}", part=survived(topology), whole=2 ** len(topology.hosts)),
        ),
        lemma=tolerance_of(topology),
        searches=tuple(
            (scenario, parameters_of(topology, dead), pod_runs.name, topology.is_manageable(dead))
            for dead in failure_classes(topology)
        ),
    )


def _name_of(topology: Topology) -> str:
    """Return a topology's name, such as "external, 2 + 3", in a form that can be translated."""
    return say("{kind}, {size}", kind=str(topology.kind), size=Identifier(topology.size))


def parameters_of(topology: Topology, dead: frozenset[str]) -> Mapping[str, int | None]:
    """Return the scenario parameters for a topology with the hosts in `dead` down."""
    return {
        "control-planes": topology.control_planes,
        "members": topology.members if topology.kind is Kind.EXTERNAL else 0,
        "dead": sum(1 << index for index, host in enumerate(topology.hosts) if host in dead),
    }
