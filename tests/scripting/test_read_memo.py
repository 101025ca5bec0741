"""A property of a Kubernetes cluster is skipped only in states that look the same to it.

The oracle calls the same function on a fresh view of every state.
"""

# ruff: noqa: S311  # seeded runs

from copy import copy, deepcopy
from functools import cache, lru_cache
from itertools import pairwise
from operator import attrgetter
from random import Random
from unittest.mock import patch

import attrs
import pytest

from seatrial import WrongUsage
from seatrial.checker.case import make_case
from seatrial.checker.fuzzing._random_incidents import RandomSequence
from seatrial.checker.fuzzing.incidents import Sequences
from seatrial.checker.fuzzing.recovery_check import RecoveryCheck
from seatrial.checker.search.runs import states_of
from seatrial.checker.view_property import ViewCheck
from seatrial.properties.kubernetes.view import KubernetesView
from seatrial.properties.kubernetes.view_parts import HostView

pytestmark = pytest.mark.slow

STACKED = "kubernetes-stacked"
SCENARIOS = (STACKED, "kubernetes-external", "kubernetes-partition", "kubernetes-proxy")


def whole_cluster_states(case, random):
    recovery = case.recovery()
    sequences = Sequences(RecoveryCheck(case, recovery, 0, recovery.goals, ()))
    for _ in range(6):
        sequences.begin()
        sequence = RandomSequence(sequences, random, {})
        for _ in range(5):
            sequence.take(sequence.offer()[0])
        sequence.finish()
        yield from states_of(sequences.run.system, sequences.run.actions)


def walked_states(system, random):
    for _ in range(5):
        state = system.initial()
        for _ in range(40):
            yield state
            state = random.choice(
                [after for _, after, pruned in system.actions(state) if not pruned] or [state]
            )


@cache
def samples(name):
    """Return a scenario's processes, and some local states with their views. Each has other projections."""
    case = make_case(name, {"stops": 2, "member-changes": 2} if name == STACKED else {})
    is_whole = case.scenario.failure_model() is not None
    states = whole_cluster_states(case, Random(0)) if is_whole else walked_states(case.system, Random(0))
    distinct = {tuple(map(KubernetesView.project, state.locals)): state.locals for state in states}
    processes = case.system.processes
    return processes, [(state, KubernetesView.of(processes, parts)) for parts, state in distinct.items()]


def plain(value):
    """Return all the data in a part of a view."""
    if attrs.has(type(value)):
        return [plain(getattr(value, field.name)) for field in attrs.fields(type(value))]
    return [*map(plain, value)] if isinstance(value, tuple) else value


def of_hosts(name):
    return lambda cluster: [plain(getattr(host, name)) for host in cluster.hosts]


def of_view(name):
    return lambda cluster: plain(getattr(cluster, name))


def verdicts(check, arguments):
    return [check(*states) is None for states in arguments]


@pytest.mark.parametrize("name", SCENARIOS)
def test_equal_inputs_give_equal_fields(name):
    readers = {field.name: of_view(field.name) for field in attrs.fields(KubernetesView)}
    readers |= {field.name: of_hosts(field.name) for field in attrs.fields(HostView)}
    seen = {}
    for state, view in samples(name)[1]:
        parts = [*map(KubernetesView.project, state)]
        for field, read in readers.items():
            inputs = tuple(KubernetesView._read_tracking.inputs(part, [field]) for part in parts)
            assert seen.setdefault((field, inputs), read(view)) == read(view), field
    assert len(seen) > len({field for field, _ in seen})


@pytest.mark.parametrize(
    "read",
    [
        repr,
        lambda cluster: copy(cluster).running,
        lambda cluster: deepcopy(cluster.workers[0]).sandboxes,
        lambda cluster: [host == attrs.evolve(host, is_up=True) for host in cluster.hosts],
        lambda cluster: "p3" in cluster,
        attrgetter("running"),
        attrgetter("serving"),
        attrgetter("etcd.leader"),
        lambda cluster: [host.api for host in cluster.control_planes],
        lambda cluster: [host.runs("kubelet") for host in cluster.workers],
        lambda cluster: [attrs.asdict(host)["is_cut_off"] for host in cluster.workers],
        lambda cluster: len(cluster.pods) > 2 and cluster.cut_links,
    ],
)
def test_every_way_of_reading_is_seen(read):
    processes, pairs = samples(STACKED)
    pairs = pairs[::3]
    values = [repr(read(view)) for _, view in pairs]
    allowed = max(values, key=values.count)
    check = ViewCheck(lambda cluster: repr(read(cluster)) == allowed, KubernetesView, processes)
    assert len({*values}) > 1
    assert [value == allowed for value in values] == verdicts(check, ((state,) for state, _ in pairs))


def no_pod_appears(before, after):
    return len(after.pods) <= len(before.pods)


def no_host_changes(before, after):
    return before.hosts == after.hosts


@pytest.mark.parametrize("function", [no_pod_appears, no_host_changes])
def test_a_property_of_steps_sees_both_states(function):
    processes, pairs = samples(STACKED)
    steps = [*pairwise(pairs), *pairwise(reversed(pairs))]
    expected = [function(before, after) for (_, before), (_, after) in steps]
    check = ViewCheck(function, KubernetesView, processes)
    assert {False, True} == {*expected}
    assert expected == verdicts(check, ((before, after) for (before, _), (after, _) in steps))


@lru_cache
def is_reachable(host):
    return not host.is_cut_off


def test_a_hit_in_the_users_cache_counts_as_a_read():
    processes, pairs = samples(STACKED)
    expected = [all(map(is_reachable, view.workers)) for _, view in pairs]  # this fills the cache
    check = ViewCheck(lambda cluster: all(map(is_reachable, cluster.workers)), KubernetesView, processes)
    assert {False, True} == {*expected}
    assert expected == verdicts(check, ((state,) for state, _ in pairs))


def test_a_field_that_a_subclass_adds_is_not_overlooked():
    @attrs.frozen
    class Extended(KubernetesView):
        sandbox_count: int = 0

        @classmethod
        def of(cls, processes, parts):
            view = super().of(processes, parts)
            return attrs.evolve(view, sandbox_count=len(view.sandboxes))

    processes, pairs = samples(STACKED)
    pairs = pairs[::5]
    expected = [not view.sandboxes for _, view in pairs]
    check = ViewCheck(lambda cluster: cluster.sandbox_count == 0, Extended, processes)
    assert {False, True} == {*expected}
    assert expected == verdicts(check, ((state,) for state, _ in pairs))


def pods_are_on_workers(cluster):
    workers = [worker.name for worker in cluster.workers]
    return all(pod.node in workers for pod in cluster.pods if pod.node)


def test_most_states_need_no_view():
    processes, pairs = samples(STACKED)
    check = ViewCheck(pods_are_on_workers, KubernetesView, processes)
    with patch.object(KubernetesView, "of", wraps=KubernetesView.of) as build:
        assert all(verdicts(check, ((state,) for state, _ in pairs)))
    assert 0 < build.call_count < len(pairs) / 3


def test_a_full_memo_starts_afresh():
    processes, pairs = samples(STACKED)
    check = ViewCheck(lambda cluster: len(cluster.running) == 2, KubernetesView, processes)
    with patch("seatrial.checker.read_memo.MAX_ENTRIES", 5):
        found = verdicts(check, ((state,) for state, _ in pairs))
    assert [len(view.running) == 2 for _, view in pairs] == found


def test_a_variable_that_the_program_changes_takes_effect():
    processes, [(state, _), *_] = samples(STACKED)
    limits = {"pods": 8}
    check = ViewCheck(lambda cluster: len(cluster.pods) <= limits["pods"], KubernetesView, processes)
    assert check(state) is None
    limits["pods"] = -1
    assert check(state) is not None


def test_a_misspelt_field_is_still_a_usage_error():
    processes, [(state, _), *_] = samples(STACKED)
    check = ViewCheck(lambda cluster: cluster.hosts[0].is_upp, KubernetesView, processes)
    with pytest.raises(WrongUsage, match=r"HostView has no is_upp.*is_up"):
        check(state)
