"""A search on several nodes: it finds what one process finds, whoever is lost on the way."""

from collections.abc import Sequence
from functools import partial
from importlib.util import find_spec
from pathlib import Path
from random import Random
from typing import Any

import manifest
import pytest
from checkpoint_tools import load_tickets, released
from engines import built, comparable
from systems.hearsay import hearsay
from test_engines_agree import SEARCHES, SMALL

from seatrial.checker.case import make_case, stated_in
from seatrial.checker.check import check
from seatrial.checker.search.cluster import head
from seatrial.checker.search.cluster import node as nodes_of
from seatrial.checker.search.cluster.machines import Lost
from seatrial.checker.search.cluster.node import Node, Problem, Questions
from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.compiled.store.disk import Disk
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.folder import Folder, Part
from seatrial.checker.search.verdict import Limits, Progress, Result, Tell, untold
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage


class Killed(Exception):  # noqa: N818  # it is no error
    """The head is gone."""


class Here:
    """Nodes in this process. The `losses` say after how many calls, each time, one of them is gone."""

    def __init__(self, problem: Problem, losses: Sequence[int] = ()) -> None:
        self.nodes, self._problem, self._losses = 3, problem, [*losses]
        self._calls, self._parts = 0, list[Part]()

    def open(self, nodes: int | None) -> None:
        assert nodes in {None, 3}

    def start(self, pieces: Any, parts: Sequence[tuple[str, Json]]) -> None:
        self.close()
        self.ask = Questions(pieces).ask
        self._parts = [Part(Path(path), mark) for path, mark in parts]
        theirs = self._parts or [None] * self.nodes
        how = self.nodes, self._problem, self.ask
        self._them = [Node(number, *how, part) for number, part in enumerate(theirs)]
        self._calls = 0

    def call(self, node: int, method: str, *given: Any, parts: int = 0) -> Any:
        self._calls += 1
        if self._losses and self._calls == self._losses[0]:
            del self._losses[0]
            raise Lost("its machine was switched off")
        return getattr(self._them[node], method)(*given)

    def get(self, promises: list[Any]) -> list[Any]:
        return promises

    def close(self) -> None:
        for part in self._parts:
            part.close()


@pytest.fixture(autouse=True)
def _small(monkeypatch: pytest.MonkeyPatch) -> None:
    """Share out the second level, in small pieces, and let rows move all the time."""
    for module, name, value in (
        (head, "LARGE", 2),
        (head, "AT_ONCE", 256),
        (head, "UNEVEN", 1),
        (nodes_of, "ROWS", 64),
        (nodes_of, "REMEMBERED", 1),
    ):
        monkeypatch.setattr(module, name, value)


def shared(
    problem: Problem,
    limits: Limits = Limits(),
    losses: Sequence[int] = (),
    tell: Tell = untold,
    store: Disk | None = None,
) -> Result:
    """Search on three nodes."""
    return head.Head(problem, limits, tell, Here(problem, losses), store=store).run()


def test_deadlock_with_faults() -> None:
    """Nodes do not count faults as progress either."""
    case, limits = make_case(hearsay(crashes=1, losses=1), {}), Limits(deadlock=True)
    result = shared(Problem(case.system, case.checked, symmetric=False), limits)
    assert "deadlock" == result.verdict.value
    assert Engine().search(case.system, case.checked, limits).violation == result.violation


@pytest.mark.parametrize("case", SMALL[4:20:4])
def test_agree(case: tuple[str, str | None, dict[str, int | None]]) -> None:
    """Three nodes find what one process finds, the trace included, though two of them are lost."""
    name, mutant, parameters = case
    system, stated = built(name, mutant, **parameters)
    expected = comparable(compiled.search(system, stated))
    assert expected == comparable(shared(Problem(system, stated), losses=[40, 90]))


def test_agree_with_renamed_states_as_one() -> None:
    system, stated = built("raft", "vote-twice")
    expected = comparable(compiled.search(system, stated, symmetric=True))
    assert expected == comparable(shared(Problem(system, stated, symmetric=True)))


def test_kills_of_the_head(tmp_path: Path) -> None:
    """A run in a folder goes on after each kill, of the head or a node: equal counts, and the same trace."""
    system, stated = built("raft", "vote-twice")
    problem = Problem(system, stated)
    expected, random = comparable(compiled.search(system, stated)), Random(5)  # noqa: S311
    for turn in range(6):
        left = random.randrange(2, 12) if turn < 5 else 10**9

        def tell(_: Any) -> None:
            nonlocal left
            left -= 1
            if not left:
                raise Killed

        mine = Folder(tmp_path / "run", {}, resumes=turn > 0, often=0)
        try:
            found = comparable(shared(problem, tell=tell, store=Disk(mine, 2**40), losses=[30]))
        except Killed:
            continue
        finally:
            mine.close()
        assert expected == found
    assert turn == 5


def test_checkpoint_survives_upgrades(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Nodes rebuild a released checkpoint, follow a renaming, and record what their properties saw."""
    monkeypatch.setattr(Engine, "_machines", lambda _, problem: Here(problem))
    path, cluster = released("cluster", tmp_path), Engine(cluster="here")
    resume = partial(check, "tickets:office", folder=partial(Folder, path, resumes=True))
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


def test_losses_without_end() -> None:
    """Where nodes are lost again and again, one sentence says so."""
    system, stated = built("raft-election")
    with pytest.raises(WrongUsage, match="lost nodes 4 times in one level"):
        shared(Problem(system, stated), losses=[9] * 9)


def test_another_model_on_a_machine() -> None:
    """A machine with another version of the model is refused."""
    system, stated = built("raft-election")
    other, _ = built("raft-election", "vote-twice")
    with pytest.raises(WrongUsage, match="the model answers otherwise there"):
        head.Head(Problem(system, stated), Limits(), untold, Here(Problem(other, stated))).run()


def test_limits() -> None:
    """A limit ends a shared search, too, soon after it is reached."""
    system, stated = built("raft")
    result = shared(Problem(system, stated), Limits(states=5_000))
    assert result.stopped_by == "the limit of 5,000 states"
    assert 5_000 <= result.states < 8_000


@pytest.mark.skipif(
    find_spec("ray") is None, reason="Ray is not installed: pip install -c constraints.txt -e '.[cluster]'"
)
def test_on_ray() -> None:
    """Processes that Ray starts find the same, though one of them is killed."""
    from seatrial.checker.search.cluster.on_ray import OnRay, ray  # noqa: PLC0415  # it may not be there

    anew = partial(stated_in, "raft", {}, "vote-twice", "election-safety")
    problem = Problem(*anew())
    kinds = [(one.name, one.kind) for one in problem.properties]
    machines, killed = OnRay("local:3", partial(Problem.again, anew, kinds, symmetric=False)), list[Any]()

    def kill(progress: Progress) -> None:
        if progress.depth == 3 and not killed:
            killed.append(machines._actors[1])
            ray.kill(killed[0])

    found = head.Head(problem, Limits(), kill, machines).run()
    assert killed
    assert comparable(compiled.search(problem.system, problem.properties)) == comparable(found)


@pytest.mark.deep
@pytest.mark.parametrize(
    ("name", "mutant", "killed_by"), [pytest.param(*one.values, id=one.id) for one in SEARCHES]
)
def test_all(name: str, mutant: str | None, killed_by: str | None, monkeypatch: pytest.MonkeyPatch) -> None:
    """Three nodes come to what the manifest says of every scenario, and of every mutant."""
    expected = manifest.read()[manifest.key_of(name, mutant)]
    if expected["liveness"]:
        pytest.skip("liveness properties are settled in one memory")
    monkeypatch.setattr(Engine, "_machines", lambda _, problem: Here(problem, losses=[200]))
    report = manifest.search(name, mutant, killed_by, Engine(cluster="here"))
    assert expected == manifest.outcome_of(report)
