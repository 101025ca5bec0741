"""TLC and Stateright count the same states as seatrial on the models in benchmarks/peers."""

import sys
from pathlib import Path

import pytest

from seatrial.checker.check import check

sys.path.insert(0, str(Path(__file__).parents[2] / "benchmarks"))

import peers

SMALL = (
    peers.Space("lease-lock", {"leases": 2, "writes": 1}, *peers.LEASE_LOCK),
    peers.Space("kubernetes-two-leaders", {"revisions": 5}, *peers.TWO_LEADERS),
    peers.Space("ongaro", {"servers": 2, "terms": 2, "entries": 1, "in-flight": 1}, *peers.ONGARO),
)

pytestmark = [pytest.mark.deep, pytest.mark.parametrize("space", SMALL, ids=str)]


def assert_same_counts(space: peers.Space, command: list[str]) -> None:
    ours, theirs = check(space.scenario, space.limits).result, peers.run(command)
    assert (theirs.states, theirs.transitions) == (ours.states, ours.transitions)


def test_tlc_counts_match(space: peers.Space, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    jar = peers.find_tlc()
    if jar is None:
        pytest.skip("TLC is not installed; see benchmarks/peers.py")
    monkeypatch.setattr(peers, "BUILD", tmp_path)
    assert_same_counts(space, peers.tlc(space, jar))


def test_stateright_counts_match(space: peers.Space) -> None:
    command = peers.stateright(space)
    if not Path(command[0]).exists():
        pytest.skip("the Stateright models are not built; run benchmarks/peers.py")
    assert_same_counts(space, command)
