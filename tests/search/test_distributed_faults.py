"""Whichever call of a distributed search fails, it ends with the right result or an error.

Each sweep records the calls of a search without faults, and then repeats the search with a fault in each.
"""

import gc
import os
from itertools import count
from pathlib import Path

import numpy as np
import pytest
from engine_oracles import comparable
from in_process_cluster import InProcessCluster
from systems.counters import counters, problem_of, refused

from seatrial.checker.search import reference
from seatrial.checker.search.budget import Budget
from seatrial.checker.search.checkpoint import Checkpoint
from seatrial.checker.search.compiled import arrays
from seatrial.checker.search.compiled.store import candidates
from seatrial.checker.search.compiled.store.disk import UNLIMITED_MEMORY, DiskStore
from seatrial.checker.search.distributed import coordinator, ray_transport
from seatrial.checker.search.distributed.node import SearchNode
from seatrial.checker.search.distributed.transport import NodeLostError
from seatrial.checker.search.stop import OUT_OF_MEMORY
from seatrial.checker.search.verdict import Limits, ignore_progress
from seatrial.core.errors import WrongUsage

pytestmark = pytest.mark.slow


class InjectedError(Exception):
    """An ordinary exception on a node."""


def kill(cluster, actor, function):
    cluster.dead.add(actor)
    raise NodeLostError("ActorDiedError")


def lose_object(cluster, actor, function):
    raise NodeLostError("ObjectLostError")


def fail(cluster, actor, function):
    raise InjectedError


def after(fault):
    def late_fault(cluster, actor, function):
        function()
        fault(cluster, actor, function)

    return late_fault


def repeat(cluster, actor, function):
    function()
    return function()


def halve(value):
    """Drop the second half of every array in a value."""
    if isinstance(value, tuple | list):
        return type(value)(map(halve, value))
    return value[: len(value) // 2] if isinstance(value, np.ndarray) else value


def drop_results(cluster, actor, function):
    return function() if actor == "log" else halve(function())


def drop_arguments(cluster, actor, function):
    return function() if actor == "log" else function.func(*halve(function.args))


def repeat_arguments(cluster, actor, function):
    takes_batches = function.func.__name__ in {"submit", "finish_level"}
    return function.func(*function.args, *function.args) if takes_batches else function()


def skip(cluster, actor, function):
    has_no_result = function.func.__name__ in {"begin", "submit", "start_level", "import_rows"}
    return None if has_no_result else function()


FAULTS = {
    "node-dies-before": kill,
    "node-dies-after": after(kill),
    "object-lost-before": lose_object,
    "object-lost-after": after(lose_object),
    "exception-before": fail,
    "exception-after": after(fail),
    "call-skipped": skip,
    "call-repeated": repeat,
    "results-dropped": drop_results,
    "arguments-dropped": drop_arguments,
    "arguments-repeated": repeat_arguments,
}


class FaultyCluster(InProcessCluster):
    """Two nodes, with a fault in the call at `position`. `methods` lists all calls."""

    def __init__(self, problem, fault=None, position=None):
        super().__init__(problem, nodes=2)
        self.fault, self.position, self.methods = fault, position, []

    def deliver(self, actor, method, function):
        self.methods.append(method)
        return self.fault(self, actor, function) if len(self.methods) - 1 == self.position else function()


@pytest.fixture(autouse=True)
def _small_batches(monkeypatch):
    """Distribute early, rebalance and save constantly, and start with small tables, which is faster."""
    monkeypatch.setattr(arrays, "INITIAL_SLOTS", 8)
    monkeypatch.setattr(candidates, "INITIAL_SLOTS", 8)
    monkeypatch.setattr(candidates, "BATCH_SIZE", candidates.BUCKETS)
    monkeypatch.setattr("seatrial.checker.search.distributed.node.RECENT_CAPACITY", 1)
    monkeypatch.setattr(coordinator, "MIN_DISTRIBUTED_LEVEL", 2)
    monkeypatch.setattr(coordinator, "BATCH_SIZE", 2)
    monkeypatch.setattr(coordinator, "MAX_IMBALANCE", 1)
    monkeypatch.setattr(coordinator, "INTERVAL_FACTOR", 0)
    monkeypatch.setattr(Checkpoint, "is_due", True)


@pytest.fixture(autouse=True)
def _cheap_collections():
    gc.freeze()
    yield
    gc.unfreeze()


def search(problem, cluster, directory=None, limits=Limits()):
    gc.collect()  # the tables of earlier searches would count towards the memory limit
    checkpoint = directory and Checkpoint(directory, {}, resumes=directory.exists())
    try:
        store = checkpoint and DiskStore(checkpoint, UNLIMITED_MEMORY)
        return coordinator.Coordinator(problem, limits, ignore_progress, cluster, store=store).run()
    finally:
        if checkpoint:
            checkpoint.close()


def sweep(problem, fault, choose, directory=None):
    """Inject a fault into the calls that `choose` selects. With a directory, also resume each search."""
    expected = comparable(reference.search(problem.system, problem.properties))
    healthy = FaultyCluster(problem)
    assert expected == comparable(search(problem, healthy, directory and directory / "healthy"))
    for position in choose(healthy.methods):
        cluster, path = (
            FaultyCluster(problem, FAULTS[fault], position),
            directory and directory / str(position),
        )
        label = f"{fault} in call {position}, {healthy.methods[position]}"
        if fault.startswith("exception"):
            with pytest.raises(InjectedError):
                search(problem, cluster, path)
        else:
            assert expected == comparable(search(problem, cluster, path)), label
        if path:
            assert expected == comparable(search(problem, FaultyCluster(problem), path)), label


def every_call(methods):
    return range(len(methods))


def middle_calls(methods):
    """Return the position of the middle call of each method."""
    positions = [[index for index, name in enumerate(methods) if name == method] for method in {*methods}]
    return sorted(found[len(found) // 2] for found in positions)


def test_every_future_of_every_method_is_fetched(tmp_path):
    problem = problem_of(counters, total=3)
    cluster = FaultyCluster(problem)
    search(problem, cluster, tmp_path / "run")
    assert {name for name in vars(SearchNode) if not name.startswith("_")} == {*cluster.methods} - {
        "sync_queries"
    }
    assert [] == [future.method for future in cluster.futures if not future.was_fetched]


@pytest.mark.parametrize("fault", FAULTS)
def test_a_fault_in_the_delivery_of_successors(fault):
    def deliveries(methods):
        return [index for index, method in enumerate(methods) if method == "submit"][6:7]

    sweep(problem_of(counters), fault, deliveries)


@pytest.mark.parametrize("fault", [name for name in FAULTS if not name.endswith("-before")])
def test_a_fault_in_each_kind_of_call(fault):
    """A failure after a call leaves more behind than the same one before it."""
    sweep(problem_of(counters, total=3), fault, middle_calls)


@pytest.mark.parametrize("fault", ["node-dies-after", "exception-before"])
def test_a_fault_in_each_kind_of_call_with_checkpoints(fault, tmp_path):
    sweep(problem_of(counters, total=3), fault, middle_calls, tmp_path)


def test_a_fault_in_the_last_checkpoint_of_a_search_that_holds(tmp_path):
    def last_save(methods):
        return [index for index, method in enumerate(methods) if method == "save_checkpoint"][-1:]

    sweep(problem_of(counters), "node-dies-after", last_save, tmp_path)


@pytest.mark.parametrize("fault", ["call-skipped", "call-repeated", "arguments-dropped"])
def test_a_fault_in_the_initial_states_is_not_saved(fault, tmp_path):
    sweep(problem_of(counters, total=3), fault, lambda methods: [methods.index("begin")], tmp_path)


@pytest.mark.deep
@pytest.mark.parametrize(("total", "has_checkpoints"), [(9, False), (3, True)])
@pytest.mark.parametrize("fault", FAULTS)
def test_a_fault_in_every_call(fault, total, has_checkpoints, tmp_path):
    sweep(problem_of(counters, total=total), fault, every_call, tmp_path if has_checkpoints else None)


def test_a_fault_in_each_kind_of_call_after_resuming(tmp_path):
    """The coordinator treats a lost object like a lost node."""
    problem, names = problem_of(counters, total=3), count()

    def resume(cluster):
        directory = tmp_path / str(next(names))
        search(problem, FaultyCluster(problem), directory, Limits(depth=2))
        return comparable(search(problem, cluster, directory))

    expected, healthy = (
        comparable(reference.search(problem.system, problem.properties)),
        FaultyCluster(problem),
    )
    assert expected == resume(healthy)
    for position in middle_calls(healthy.methods):
        assert expected == resume(FaultyCluster(problem, kill, position)), healthy.methods[position]


def test_an_error_of_the_model_ends_the_search():
    problem = problem_of(refused)
    with pytest.raises(WrongUsage, match="it returned 0"):
        search(problem, FaultyCluster(problem))


def test_batches_that_always_go_missing_end_the_search(caplog):
    class Lossy(InProcessCluster):
        def deliver(self, actor, method, function):
            return function.func() if method == "submit" else function()

    problem = problem_of(counters)
    with pytest.raises(WrongUsage, match="4 times in one level"):
        search(problem, Lossy(problem))
    assert "the received states of level 1 do not add up" in caplog.text


@pytest.mark.quick
def test_a_level_that_a_limit_cut_short_does_not_hold_when_it_is_repeated(monkeypatch):
    """Restarting the nodes frees memory, so the limit is no longer reached."""
    problem, reasons = problem_of(counters), [OUT_OF_MEMORY]
    monkeypatch.setattr(
        Budget, "reached", lambda _, states, depth, *__: reasons.pop() if depth == 2 and reasons else None
    )

    class DiesAfterTheLimit(InProcessCluster):
        has_died = False

        def deliver(self, actor, method, function):
            if method == "compare" and not self.has_died:
                self.has_died = True
                kill(self, actor, function)
            return function()

    assert OUT_OF_MEMORY == search(problem, DiesAfterTheLimit(problem)).stop


class SabotagedRay(ray_transport.RayTransport):
    """Real Ray, in which the middle call of a method goes wrong. One cluster serves several searches."""

    def sabotage(self, fault, method, calls):
        self.fault, self.method, self.remaining = fault, method, calls // 2 + 1

    def call(self, node, method, *args, parts=0):
        self.remaining -= method == self.method
        if method == self.method and not self.remaining:
            if self.fault == "node":
                ray_transport.ray.kill(self._actors[node])
            elif self.fault == "log":
                ray_transport.ray.kill(self._query_log)
            elif self.fault == "exception":
                method = "no_such_method"
            elif self.fault == "object":
                args = (*args, self._object_of_a_dead_actor())
            else:
                assert "silence" == self.fault
                args = ()
        return super().call(node, method, *args, parts=parts)

    def _object_of_a_dead_actor(self):
        ray = ray_transport.ray
        actor = ray.remote(ray_transport.QueryLog).options(num_cpus=0).remote()
        ray.kill(actor)
        return actor.sync_queries.remote(0, np.empty((0, 2)))

    def close(self):
        pass


@pytest.mark.deep
@pytest.mark.usefixtures("ray_installed")
def test_faults_in_real_ray(monkeypatch, caplog):
    """Ray stays on loopback, because it is started as for ``--cluster local:2``."""
    monkeypatch.setenv("PYTHONPATH", str(Path(__file__).parents[1] / "support"), prepend=os.pathsep)
    problem, cluster = problem_of(), SabotagedRay("local:2", problem_of)
    healthy = FaultyCluster(problem)
    expected = comparable(search(problem, healthy))
    try:
        cluster.open(2)
        monkeypatch.setattr(cluster, "open", lambda _: None)
        for method in ("begin", "start_level", "expand", "submit", "import_rows", "deduplicate"):
            cluster.sabotage("exception", method, healthy.methods.count(method))
            with pytest.raises(AttributeError, match="no_such_method"):
                search(problem, cluster)
        for fault, method in (
            ("object", "submit"),
            ("silence", "submit"),
            ("node", "expand"),
            ("log", "finish_level"),
        ):
            caplog.clear()
            cluster.sabotage(fault, method, healthy.methods.count(method))
            assert expected == comparable(search(problem, cluster)), fault
            assert "resuming from the last saved level" in caplog.text, fault
    finally:
        ray_transport.RayTransport.close(cluster)
