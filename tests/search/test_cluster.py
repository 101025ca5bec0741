"""Distributed search gives the same result as a single process, even when nodes fail."""

from collections.abc import Sequence
from functools import partial
from pathlib import Path
from random import Random
from typing import Any

import manifest
import pytest
from checkpoint_tools import copy_released_checkpoint, load_tickets
from engine_oracles import build_from_catalogue, comparable
from in_process_cluster import InProcessCluster
from systems.hearsay import hearsay

from seatrial import Cluster
from seatrial.checker.case import build_by_name, make_case
from seatrial.checker.check import check
from seatrial.checker.search.backend import CompiledBackend
from seatrial.checker.search.checkpoint import Checkpoint
from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.compiled.store.disk import DiskStore
from seatrial.checker.search.distributed import coordinator, ray_transport
from seatrial.checker.search.distributed import node as node_module
from seatrial.checker.search.distributed.node import Problem
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits, Progress, ProgressCallback, Result, ignore_progress
from seatrial.core.errors import WrongUsage

pytestmark = pytest.mark.slow


class Killed(Exception):  # noqa: N818  # not an error
    """Simulates the head process being killed."""


@pytest.fixture(autouse=True)
def _small_batches(monkeypatch: pytest.MonkeyPatch) -> None:
    """Distribute from the second level on, in small batches, and rebalance constantly."""
    for module, name, value in (
        (coordinator, "MIN_DISTRIBUTED_LEVEL", 2),
        (coordinator, "BATCH_SIZE", 256),
        (coordinator, "MAX_IMBALANCE", 1),
        (node_module, "ROWS", 64),
        (node_module, "RECENT_CAPACITY", 1),
    ):
        monkeypatch.setattr(module, name, value)


def distributed_search(
    problem: Problem,
    limits: Limits = Limits(),
    losses: Sequence[int] = (),
    on_progress: ProgressCallback = ignore_progress,
    store: DiskStore | None = None,
) -> Result:
    """Search on three nodes."""
    return coordinator.Coordinator(
        problem, limits, on_progress, InProcessCluster(problem, losses), store=store
    ).run()


def test_faults_do_not_mask_a_deadlock() -> None:
    case, limits = make_case(hearsay(crashes=1, losses=1), {}), Limits(deadlock=True)
    result = distributed_search(Problem(case.system, case.checked, symmetric=False), limits)
    assert "deadlock" == result.verdict.value
    assert Engine().search(case.system, case.checked, limits).violation == result.violation


@pytest.mark.parametrize(
    "case",
    [
        ("raft", None, {"servers": 2, "terms": 1, "in_flight": 2, "copies": 2}),
        ("raft", "vote-twice", {}),
        ("kubernetes-two-schedulers", None, {"nodes": 1, "pods": 2}),
    ],
    ids=["a bag of messages", "a violation", "joint actions"],
)
def test_matches_single_process_after_two_node_failures(
    case: tuple[str, str | None, dict[str, int | None]],
) -> None:
    name, mutant, parameters = case
    system, properties = build_from_catalogue(name, mutant, **parameters)
    expected = comparable(compiled.search(system, properties))
    assert expected == comparable(distributed_search(Problem(system, properties), losses=[40, 90]))


def test_matches_single_process_with_several_initial_states() -> None:
    case = make_case("systems.registers:register", {"clients": 1}, "systems.registers:Stale")
    expected = compiled.search(case.system, case.checked)
    assert expected.violation is not None
    assert comparable(expected) == comparable(distributed_search(Problem(case.system, case.checked)))


def test_matches_single_process_with_symmetry() -> None:
    system, properties = build_from_catalogue("raft", "vote-twice", terms=1)
    expected = comparable(compiled.search(system, properties, symmetric=True))
    assert expected == comparable(distributed_search(Problem(system, properties, symmetric=True)))


def test_resumes_after_the_head_is_killed(tmp_path: Path) -> None:
    """Counts and trace are unchanged after repeated failures of the head and of nodes."""
    system, properties = build_from_catalogue("raft", "vote-twice")
    problem = Problem(system, properties)
    expected, random = comparable(compiled.search(system, properties)), Random(5)  # noqa: S311
    for attempt in range(6):
        remaining = random.randrange(2, 12) if attempt < 5 else 10**9

        def on_progress(_: Any) -> None:
            nonlocal remaining
            remaining -= 1
            if not remaining:
                raise Killed

        checkpoint = Checkpoint(tmp_path / "run", {}, resumes=attempt > 0, min_interval=0)
        try:
            actual = comparable(
                distributed_search(
                    problem, on_progress=on_progress, store=DiskStore(checkpoint, 2**40), losses=[30]
                )
            )
        except Killed:
            continue
        finally:
            checkpoint.close()
        assert expected == actual
    assert attempt == 5


def test_checkpoint_survives_upgrades(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Nodes rebuild a released checkpoint, handle a renamed class, and recheck a changed property."""
    monkeypatch.setattr(CompiledBackend, "_connect", lambda _, __, problem: InProcessCluster(problem))
    path, cluster = copy_released_checkpoint("cluster", tmp_path), Engine(cluster="here")
    resume = partial(check, "tickets:office", open_checkpoint=partial(Checkpoint, path, resumes=True))
    load_tickets(tmp_path, monkeypatch)
    assert 9 == resume(engine=cluster, limits=Limits(depth=9)).result.depth
    with pytest.raises(WrongUsage, match="Add --cluster"):
        resume()
    load_tickets(tmp_path, monkeypatch, {"not set(a.tickets) & set(b.tickets)": "a.tickets != [1]"})
    with pytest.raises(WrongUsage, match="now violates tickets-are-unique"):
        resume(engine=cluster)
    load_tickets(tmp_path, monkeypatch, {"Client": "Customer"})
    for _ in range(2):
        assert comparable(check("tickets:office").result) == comparable(resume(engine=cluster).result)
    assert (path / "data-1" / "node-0").is_dir()


def test_gives_up_after_repeated_node_failures() -> None:
    system, properties = build_from_catalogue("raft-election")
    with pytest.raises(WrongUsage, match="lost nodes 4 times in one level"):
        distributed_search(Problem(system, properties), losses=[9] * 9)


def test_node_with_a_different_model_is_rejected() -> None:
    system, properties = build_from_catalogue("raft-election")
    other, _ = build_from_catalogue("raft-election", "vote-twice")
    with pytest.raises(WrongUsage, match="the model behaves differently on a node"):
        coordinator.Coordinator(
            Problem(system, properties),
            Limits(),
            ignore_progress,
            InProcessCluster(Problem(other, properties)),
        ).run()


def test_stops_soon_after_the_state_limit() -> None:
    system, properties = build_from_catalogue("raft")
    result = distributed_search(Problem(system, properties), Limits(states=2_000))
    assert result.stopped_by == "the limit of 2,000 states"
    assert 2_000 <= result.states < 3_200


@pytest.mark.deep
@pytest.mark.usefixtures("ray_installed")
def test_ray_cluster_survives_a_killed_actor() -> None:
    """Ray stays on loopback, because it is started as for ``--cluster local:3``."""
    rebuild = partial(build_by_name, "raft", {}, "vote-twice", "election-safety")
    problem = Problem(*rebuild())
    kinds = [(prop.name, prop.kind) for prop in problem.properties]
    machines, killed = (
        ray_transport.RayTransport("local:3", partial(Problem.rebuild, rebuild, kinds, symmetric=False)),
        list[Any](),
    )

    def kill(progress: Progress) -> None:
        if progress.depth == 3 and not killed:
            killed.append(machines._actors[1])
            ray_transport.ray.kill(killed[0])

    actual = coordinator.Coordinator(problem, Limits(), kill, machines).run()
    assert killed
    assert comparable(compiled.search(problem.system, problem.properties)) == comparable(actual)


@pytest.mark.deep
@pytest.mark.parametrize(("name", "mutant", "killed_by"), manifest.one_of_each_kind())
def test_agrees_with_the_manifest(
    name: str, mutant: str | None, killed_by: str | None, monkeypatch: pytest.MonkeyPatch
) -> None:
    expected = manifest.read()[manifest.key_of(name, mutant)]
    if expected["liveness"]:
        pytest.skip("distributed search does not check liveness")
    monkeypatch.setattr(
        CompiledBackend, "_connect", lambda _, __, problem: InProcessCluster(problem, losses=[200])
    )
    report = manifest.search(name, mutant, killed_by, Engine(cluster="here"))
    assert expected == manifest.outcome_of(report)


def test_a_cluster_takes_parameters_but_no_starting_run(monkeypatch):
    monkeypatch.setattr(CompiledBackend, "_connect", lambda _, __, problem: InProcessCluster(problem))
    on_cluster = partial(check, "raft", {"servers": 2}, engine=Engine(cluster="here"))
    assert check("raft", {"servers": 2}).result.states == on_cluster().result.states
    with pytest.raises(WrongUsage, match="--cluster supports neither"):
        on_cluster(start_from=Cluster("raft", servers=2))
