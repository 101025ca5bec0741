"""Properties that read a leader's progress or the messages in flight, compared with a brute-force search."""

import warnings
from concurrent.futures import ThreadPoolExecutor
from copy import deepcopy
from functools import lru_cache, partial
from types import SimpleNamespace
from typing import NamedTuple
from weakref import WeakKeyDictionary

import attrs
import pytest

from seatrial import CheckFailed, Cluster, ModelWarning, WrongUsage, replay
from seatrial.checker.case import make_case
from seatrial.checker.check import check
from seatrial.checker.fuzzing.execution import Execution
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.recovery_run import RecoveryRun
from seatrial.checker.fuzzing.table import Table
from seatrial.checker.fuzzing.walks import walk
from seatrial.checker.plan.reduced import search_reduced
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits, Verdict, ignore_progress
from seatrial.model.raft.messages import AppendEntriesResponse
from seatrial.scenarios.raft.term_search.plan import CONTESTED

pytestmark = [pytest.mark.slow, pytest.mark.stages("states", "random-runs")]

BOUNDS = {"servers": 2, "terms": 1, "entries": 2, "requests": 2, "losses": 1, "in-flight": 2}


def match_is_below_next(cluster):
    return all(s.match_index[peer] < s.next_index[peer] for s in cluster.servers for peer in s.next_index)


def nothing_matches(cluster):
    return all(index == 0 for server in cluster.servers for index in server.match_index.values())


def progress_alone_never_changes(before, after):
    pairs = zip(before.servers, after.servers, strict=True)
    return all(old.next_index == new.next_index or old.log != new.log or not old.log for old, new in pairs)


def messages_are_not_from_the_future(cluster):
    return all(message.payload.term <= cluster[message.source].term for message in cluster.in_flight)


def _acknowledgements(cluster):
    return [item for item in cluster.in_flight if type(item.payload) is AppendEntriesResponse]


def no_acknowledgement_is_in_flight(cluster):
    return not _acknowledgements(cluster)


def no_heartbeat_is_sent(cluster):
    """A send changes no server."""
    return not any(getattr(message.payload, "entries", None) == () for message in cluster.in_flight)


def sending_changes_a_server(before, after):
    return before.servers != after.servers or len(after.in_flight) <= len(before.in_flight)


def a_step_removes_at_most_one_message(before, after):
    return len(after.in_flight) >= len(before.in_flight) - 1


HOLDING = [match_is_below_next, messages_are_not_from_the_future, a_step_removes_at_most_one_message]
VIOLATED = [
    nothing_matches,
    progress_alone_never_changes,
    no_acknowledgement_is_in_flight,
    no_heartbeat_is_sent,
    sending_changes_a_server,
]


class PlainView:
    """Reads a state directly, without the views under test."""

    def __init__(self, state):
        self.in_flight = state.messages
        self.servers = [self.server(local) for local in state.locals[:-1]]
        self.names = [local.id for local in state.locals[:-1]]

    def server(self, local):
        progress = local.volatile.progress
        return SimpleNamespace(
            term=local.durable.current_term,
            log=local.durable.log,
            rest=(local.durable, local.volatile.role, local.volatile.commit_index),
            next_index={item.peer: item.next_index for item in progress},
            match_index={item.peer: item.match_index for item in progress},
        )

    def __getitem__(self, name):
        return self.servers[self.names.index(name)]


def shortest_violation(prop):
    system = make_case("raft", BOUNDS).system
    level = seen = {system.initial()}
    depth = 0
    while level:
        depth += 1
        steps = [(old, new) for old in level for _, new, exceeded in system.actions(old) if not exceeded]
        count = prop.__code__.co_argcount
        if any(old != new and not prop(*map(PlainView, (old, new)[-count:])) for old, new in steps):
            return depth
        level = {new for _, new in steps} - seen
        seen = seen | level
    return None


@pytest.mark.parametrize("prop", HOLDING + VIOLATED)
def test_a_search_agrees_with_brute_force(prop):
    report = check("raft", BOUNDS, properties=[prop])
    violation = report.result.violation
    assert (violation and len(violation.actions)) == shortest_violation(prop)
    assert (violation is None) == (prop in HOLDING)
    assert violation is None or replay(report.trace).finding


@pytest.mark.parametrize("prop", HOLDING + VIOLATED)
def test_random_runs_find_the_same_violations(prop):
    case = make_case("raft", BOUNDS, properties=[prop])
    simulation = walk(case.system, case.checked, Plan(runs=30, steps=40))
    assert (simulation.violation is None) == (prop in HOLDING)


@pytest.mark.parametrize("prop", VIOLATED)
def test_a_story_finds_them_too(prop):
    def story():
        cluster = Cluster("raft", properties=[prop])
        cluster.elect("n1")
        cluster.send()
        cluster.request()
        cluster.settle()

    with pytest.raises(CheckFailed, match=prop.__name__.replace("_", "-")):
        story()


@pytest.mark.parametrize("prop", VIOLATED)
def test_the_term_search_never_passes_them(prop):
    case = make_case("raft", {"terms": 1, "requests": 1}, properties=[prop])
    assert search_reduced(CONTESTED, case, Limits(), ignore_progress).verdict is not Verdict.HOLDS


@pytest.mark.parametrize("engine", [Engine(symmetric=True), Engine(workers=2)])
def test_options_of_the_compiled_engine_are_refused_for_messages(engine):
    with pytest.raises(WrongUsage, match="no-heartbeat-is-sent reads in_flight"):
        check("raft", BOUNDS, properties=[no_heartbeat_is_sent], engine=engine)


FIELD = "in_flight"


def reads_by_a_computed_name(cluster):
    return len(getattr(cluster, FIELD)) < 2


def swallows_the_error(cluster):
    try:
        return len(cluster.in_flight) < 2
    except WrongUsage:
        return True


def reads_only_late(cluster):
    return not any(server.log for server in cluster.servers) or not cluster.in_flight


def only_steps_of_the_network_read_it(before, after):
    old, new = (
        [(item.log, item.term, item.next_index, item.match_index) for item in view.servers]
        for view in (before, after)
    )
    return old != new or not old[0][0] or len(after.in_flight) <= len(before.in_flight)


INDIRECT = [reads_by_a_computed_name, swallows_the_error, reads_only_late, only_steps_of_the_network_read_it]


@pytest.mark.parametrize("prop", INDIRECT)
def test_messages_are_supplied_however_and_whenever_they_are_read(prop):
    report = check("raft", BOUNDS, properties=[prop])
    assert len(report.result.violation.actions) == shortest_violation(prop)
    assert replay(report.trace).finding
    case = make_case("raft", BOUNDS, properties=[prop])
    assert walk(case.system, case.checked, Plan(runs=30, steps=40)).violation


def grows_by_at_most(limit, before, after):
    return not before.leaders or len(after.in_flight) <= len(before.in_flight) + limit


def has_at_most(limit, cluster):
    return len(cluster.in_flight) <= limit


@pytest.mark.parametrize(("function", "limits"), [(grows_by_at_most, (9, 0)), (has_at_most, (9, 1))])
def test_each_of_two_anonymous_properties_gets_the_messages(function, limits):
    def story():
        cluster = Cluster("raft", properties=[partial(function, limit) for limit in limits])
        cluster.elect("n1")
        cluster.send()

    with pytest.raises(CheckFailed, match=r"-2: .* returned False"):
        story()


def _matches(server):
    return tuple(server.match_index.values())


class CachedCall:
    @lru_cache  # noqa: B019
    def __call__(self, server):
        return _matches(server)


def replicate_twice(prop):
    cluster = Cluster("raft", properties=[prop])
    cluster.elect("n1")
    cluster.request()
    cluster.replicate(to=["n2"])
    cluster.replicate(to=["n3"])


def in_a_box():
    box = lru_cache(lambda server: [server])
    return lambda server: _matches(box(server)[0])


def in_two_caches():
    inner = lru_cache(_matches)
    story = Cluster("raft")
    for verb in (lambda: story.elect("n1"), story.request, lambda: story.replicate(to=["n2"])):
        verb()
        inner(story.view.leader)
    return lru_cache(inner)


def in_a_weak_dict():
    memo = WeakKeyDictionary()
    return lambda server: memo.setdefault(server, _matches(server))


@pytest.mark.parametrize(
    "make_helper", [lambda: lru_cache(_matches), CachedCall, in_a_box, in_two_caches, in_a_weak_dict]
)
@pytest.mark.parametrize("is_filled", [False, True])
def test_no_cache_conceals_progress(make_helper, is_filled):
    helper = make_helper()
    if is_filled:
        earlier = Cluster("raft")
        for verb in (lambda: earlier.elect("n1"), earlier.request, lambda: earlier.replicate(to=["n2"])):
            verb()
            helper(earlier.view.leader)

    def someone_lags(cluster):
        return all(0 in helper(server) for server in cluster.leaders)

    with pytest.raises(CheckFailed, match="someone-lags"):
        replicate_twice(someone_lags)


def test_no_cache_conceals_the_messages():
    count = lru_cache(lambda cluster: len(cluster.in_flight))
    cluster = Cluster("raft", properties=[lambda cluster: count(cluster) == len(cluster.in_flight)])
    cluster.elect("n1")
    cluster.settle()
    before = cluster.view
    cluster.send()
    assert cluster.view == before
    assert (count(before), count(cluster.view)) == (0, 2)


def test_a_view_that_a_cache_has_swapped_is_refused():
    same = lru_cache(lambda server: server)

    def reads_late(cluster):
        leaders = [same(server) for server in cluster.leaders]
        return not cluster["n3"].log or all(0 in _matches(server) for server in leaders)

    def story():
        cluster = Cluster("raft", servers=5, properties=[reads_late])
        cluster.elect("n1")
        cluster.request()
        cluster.replicate(to=["n2"])
        cluster.replicate(to=["n3"])

    with pytest.raises(WrongUsage, match="taken two views that differ there for equal"):
        story()


def test_a_view_that_a_cache_has_swapped_for_another_property_is_refused():
    same = lru_cache(lambda server: server)
    leaders = lru_cache(lambda cluster: [same(server) for server in cluster.leaders])
    properties = [
        lambda cluster: len(leaders(cluster)) < 2,
        lambda cluster: not cluster.cut_links or all(0 in _matches(server) for server in leaders(cluster)),
    ]
    cluster = Cluster("raft", properties=properties)
    cluster.elect("n1")
    cluster.request()
    cluster.settle()
    with pytest.raises(WrongUsage, match="taken two views that differ there for equal"):
        cluster.cut("n2", "n3")


def test_a_read_in_another_thread_counts():
    def in_a_thread(before, after):
        with ThreadPoolExecutor(1) as pool:
            return pool.submit(sending_changes_a_server, before, after).result()

    with pytest.raises(CheckFailed, match="in-a-thread"):
        replicate_twice(in_a_thread)


def test_a_recovery_checks_its_first_steps():
    case = make_case("raft", BOUNDS, properties=[reads_only_late])
    story = Cluster("raft", **{name.replace("-", "_"): value for name, value in BOUNDS.items()})
    story.elect("n1")
    story.settle()
    story.request()
    execution = Execution(Table(case.system, ()))
    for action in replay(story.trace).run:
        execution.take(execution.table.move_of(action))
    run = RecoveryRun(case, {}, ())
    run.start_at(execution)
    with pytest.raises(CheckFailed):
        any(map(run.try_take, run.candidates("send")))


def test_copies_keep_the_progress_and_the_fields_of_attrs_leave_it_out():
    cluster = Cluster("raft")
    cluster.elect("n1")
    cluster.request()
    cluster.replicate(to=["n2"])
    old = cluster.view.leader
    cluster.replicate(to=["n3"])
    assert attrs.asdict(old) == attrs.asdict(cluster.view.leader)
    assert deepcopy(old).match_index == {"n2": 1, "n3": 0}
    with pytest.raises(WrongUsage, match="take one from the cluster again"):
        _matches(attrs.evolve(old, term=2))


def test_a_cache_in_a_story_gives_current_progress():
    helper = lru_cache(_matches)
    cluster = Cluster("raft")
    cluster.elect("n1")
    cluster.request()
    cluster.replicate(to=["n2"])
    assert helper(cluster.view.leader) == (1, 0)
    cluster.replicate(to=["n3"])
    assert helper(cluster.view.leader) == (1, 1)


class Load(NamedTuple):
    in_flight: int
    next_index: int


def load(server):
    return Load(len(server.log) - server.commit_index, len(server.log) + 1)


def has_own_fields(cluster):
    return all(load(server).in_flight < load(server).next_index for server in cluster.servers)


def every_step_changes_the_view(before, after):
    return before != after or load(after["n1"]).in_flight > 0


def test_users_own_attributes_may_have_the_names_of_the_fields():
    cluster = Cluster("raft", properties=[has_own_fields, every_step_changes_the_view])
    cluster.elect("n1")
    before = cluster.view
    cluster.send()
    assert cluster.view == before


def test_they_do_not_rule_out_the_compiled_engine():
    story = Cluster("raft")
    story.elect("n1")

    def reads_a_story(cluster):
        return all(server.term <= story["n1"].term for server in cluster.servers)

    report = check("raft", BOUNDS, properties=[has_own_fields, reads_a_story], engine=Engine(symmetric=True))
    assert report.result.violation is None


def test_a_story_reads_current_progress_and_equality_ignores_it_until_then():
    cluster = Cluster("raft")
    cluster.elect("n1")
    cluster.request()
    cluster.replicate(to=["n2"])
    old = cluster.leader
    cluster.replicate(to=["n3"])
    assert old == cluster.leader
    assert cluster.view.leader == old
    assert cluster.leader.match_index == {"n2": 1, "n3": 1}
    assert cluster.leader.next_index[cluster["n3"]] == 2
    assert old != cluster["n1"]
    assert cluster.view.leader == cluster.leader
    assert cluster["n2"].next_index == {}
    cluster.send(to=["n2"])
    assert cluster.view.in_flight == cluster.in_flight != []


@pytest.fixture
def stale_leader():
    cluster = Cluster("raft")
    cluster.elect("n1")
    cluster.elect("n2", voters=["n3"])
    return cluster


def test_electing_the_leader_of_an_old_term_warns_and_the_remedy_works(stale_leader):
    with pytest.warns(ModelWarning, match="n1 still leads term 1, although term 2 has begun") as caught:
        stale_leader.elect("n1")
    assert caught[0].filename == __file__
    stale_leader.settle()
    stale_leader.elect("n1")
    assert (stale_leader.leader.name, stale_leader.leader.term) == ("n1", 3)


def test_an_error_filter_does_not_fail_a_released_story(stale_leader):
    with warnings.catch_warnings(record=True):
        warnings.simplefilter("error")
        stale_leader.elect("n1")
    assert stale_leader["n1"].term == 1


def test_electing_the_current_leader_does_not_warn(stale_leader):
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        stale_leader.elect("n2")
    assert caught == []


def test_replicating_to_a_server_that_is_down_warns(stale_leader):
    stale_leader.crash("n3")
    with pytest.warns(ModelWarning, match="replicate skips n3"):
        stale_leader.replicate(to=["n3"])
