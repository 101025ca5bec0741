"""Build the scenario for a set of features."""

from collections.abc import Iterator, Mapping
from functools import cache, partial
from typing import Any

from attrs import evolve, frozen

from seatrial.core.note import Note, NoteKind, Output, ReportContext
from seatrial.core.property import Property
from seatrial.core.recovery import Recovery
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.model.raft.combined import CombinedBounds, combined_group
from seatrial.model.raft.group import servers_of, with_challengers
from seatrial.model.raft.initial_states import replicate, start_from, with_leader
from seatrial.model.raft.memory import with_memory_of
from seatrial.model.raft.timing import Timing
from seatrial.properties.raft.safety import committed_on_majority
from seatrial.scenarios.raft._mutant_features import listed_features
from seatrial.scenarios.raft.combined.names import ASYNC_WRITES, ETCD_SERVER, features_of
from seatrial.scenarios.raft.combined.parameters import idle_features, parameters_for, validate
from seatrial.scenarios.raft.combined.searches import extra_searches
from seatrial.scenarios.raft.features.catalogue import CLIENTS, FEATURES
from seatrial.scenarios.raft.features.selection import (
    CHANGES,
    Features,
    own_properties,
    records_of,
    rules_for,
)
from seatrial.scenarios.raft.mutation_tests import ASYNC_WRITE_TESTS
from seatrial.scenarios.raft.parameters import STEP_PROPERTIES, UNRESTRICTED, with_enables
from seatrial.scenarios.raft.raft_scenario import RaftHistory, RaftScenario
from seatrial.scenarios.raft.scenarios import PROPERTIES
from seatrial.scenarios.raft.scripting.etcd_server_verbs import EtcdServerVerbs
from seatrial.stored.history import history_of
from seatrial.support.text import say

CENTRAL_WITNESSES = frozenset(
    {
        "leader-elected",
        "entry-committed",
        "configuration-changed",
        "learner-has-entries",
        "snapshot-installed",
        "follower-serves-read",
    }
)
"""The built-in witnesses that a search must reach, if its bounds allow them. The others are optional."""

RANDOM_RUNS = {
    **UNRESTRICTED,
    "terms": 12,
    "requests": 5,
    "changes": 4,
    "reads": 5,
    "retries": 2,
    "batch": 2,
    "in-flight": None,
}
"""The defaults of `Fuzz` and ``simulate``. With few terms, most runs would end up without a leader."""

PLAY = {**UNRESTRICTED, "terms": 2, "requests": 1, "reads": 1, "retries": 1}
"""The defaults of ``seatrial play``, with which every kind of step exists."""

RECOVERY_STEPS = 5_000
"""The limit on the steps of one recovery check, which is far more than a correct cluster needs.

A recovery that can do nothing more ends sooner.
"""

FUZZ_RUNS = 20
"""The default number of runs of a `Fuzz` test.

With its recovery checks, a run takes about ten times as long as one of plain Raft.
"""

RECOVERY_INTERVAL = 3
"""One random run in this many is followed by a recovery check, which is much longer than a run."""


_OUTERMOST_FIRST = sorted((*FEATURES, CLIENTS), key=lambda record: -record.layer.depth if record.layer else 0)

CombinedDescription: Any = type(
    "CombinedDescription",
    tuple(record.description for record in _OUTERMOST_FIRST if record.description),
    {"__module__": __name__, "__doc__": "Formats the servers and messages of every Raft feature."},
)


class _EtcdServerDescription(CombinedDescription):  # type: ignore[misc]  # its base is built above
    cluster_verbs = EtcdServerVerbs


def properties_for(features: Features) -> tuple[Property, ...]:
    """Return the safety properties and witnesses of some features. Changes of members redefine a majority."""
    basic = (prop for prop in PROPERTIES if prop is not committed_on_majority or not features & CHANGES)
    return (*basic, *own_properties(features))


def _build(features: Features, values: Mapping[str, Any], protocol: type | None = None) -> System:
    records, correct = records_of(features), rules_for(features)
    given = {name.replace("-", "_"): value for name, value in values.items()}
    given.setdefault("members", values["servers"])
    challengers = given.pop("challengers")
    is_cold = given.pop("cold_start")
    timing = Timing.ANY if given.pop("early_timeouts") else Timing.BROADCAST
    layers = [record.layer for record in records if record.layer and given.pop(record.switch or "", 1)]
    given.update(item for record in records for item in record.bounds.items())
    bounds = CombinedBounds(**given, timing=timing)
    system = with_challengers(combined_group(bounds, layers, correct, protocol), challengers)
    background = {"send", *(kind for record in records for kind in record.background)}
    kinds = tuple(evolve(kind, background=kind.name in background) for kind in system.kinds)
    system = evolve(system, kinds=kinds)
    if is_cold:
        return system
    leader, *peers = servers_of(bounds)
    setup = with_leader(combined_group(bounds, layers, correct, with_memory_of(correct, protocol)), leader)
    settled = start_from(setup, replicate(setup, setup.initial(), leader, tuple(peers)))
    return evolve(system, initial_locals=settled.initial_locals)


@frozen(repr=False)
class _CombinedScenario(RaftScenario):
    """A Raft scenario with any set of features. Of the built-in witnesses, it needs `CENTRAL_WITNESSES`."""

    def not_required(self, values: Mapping[str, Any]) -> set[str]:
        optional = {prop.name for prop in self.properties if prop.is_witness and prop.source is None}
        optional -= CENTRAL_WITNESSES
        has_election = values["terms"] > 1 or values["cold-start"]
        if not values["early-timeouts"] or not has_election:
            optional |= {"time-out", "lease"}
        if not values["requests"] and not values.get("reads"):
            optional |= {"request", "reply"}
        if not values.get("changes"):
            optional |= {"learner-has-entries"}
        if not (has_election or values["requests"] or values.get("changes")):  # no follower can fall behind
            optional |= {"send-snapshot", "snapshot-installed"}
        if not values["requests"]:
            optional |= {"sync", "apply"}
        return super().not_required(values) | optional

    def recovery(self, values: Mapping[str, Any], system: System) -> Recovery | None:
        recovery = super().recovery(values, system)
        return recovery and evolve(recovery, interval=RECOVERY_INTERVAL)

    def report_notes(self, context: ReportContext) -> Iterator[Note]:
        yield from super().report_notes(context)
        features = features_of(self.name)
        model = say("features: {}", listed_features(features))
        yield Note(NoteKind.MODEL, model, outputs=Output.DETAIL)
        if idle := idle_features(features, context.parameters):
            text = say("these features, in the first search: {}", listed_features(idle))
            yield Note(NoteKind.SCOPE, text, outputs=Output.REPORT)


@history_of.register(_CombinedScenario)
class _CombinedHistory(RaftHistory):
    def with_append_time_changes(self) -> Scenario | None:
        """Return the variant of this scenario that replays runs of release 0.7, or None if none is needed.

        Only scenarios with etcd's membership changes have one. In it, a change takes effect as soon as it is
        appended to the log.
        """
        from seatrial.scenarios.raft.earlier.append_time_changes import with_append_time_changes  # noqa: PLC0415  # only old runs need it

        earlier: Scenario | None = with_append_time_changes(self.scenario)
        return earlier


@cache
def combined_scenario(name: str) -> Scenario:
    """Return the scenario for a name such as ``raft+joint+transfer``. Raises WrongUsage if it is invalid."""
    features = features_of(name)
    parameters = parameters_for(features)
    names = {parameter.name for parameter in parameters}
    return _CombinedScenario(
        name=name,
        summary="A group of Raft servers with a chosen set of features.",
        parameters=parameters,
        build=partial(_build, features),
        properties=properties_for(features),
        protocol=rules_for(features),
        check_parameters=partial(validate, features),
        description=_EtcdServerDescription() if name.startswith(ETCD_SERVER) else CombinedDescription(),
        extra_searches=partial(extra_searches, features),
        random_parameters={key: value for key, value in RANDOM_RUNS.items() if key in names},
        recovery_steps=RECOVERY_STEPS,
        fuzz_runs=FUZZ_RUNS,
        play_parameters={key: value for key, value in PLAY.items() if key in names},
    )


ETCD_SERVER_SCENARIO = evolve(
    combined_scenario(ETCD_SERVER),
    summary="A group has the features of an etcd server: PreVote, learners, snapshots, ReadIndex and more.",
)

_LAGGING_DISKS = combined_scenario(ASYNC_WRITES)

ASYNC_WRITES_SCENARIO = evolve(
    _LAGGING_DISKS,
    # It has one term by default, so only a request changes a server.
    parameters=with_enables(_LAGGING_DISKS.parameters, requests=STEP_PROPERTIES),
    summary="Each server's log in memory runs ahead of its disk, and a crash loses the difference.",
    mutation_tests=ASYNC_WRITE_TESTS,
)
