"""The whole-cluster model, whose etcd runs on Raft. tests/fuzzing/test_fuzz.py checks its properties."""

from random import Random

import pytest

from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.execution import Execution
from seatrial.checker.fuzzing.explorer import Explorer
from seatrial.checker.fuzzing.table import Table
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.raft.state import Server

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("scenario", ["kubernetes-stacked", "kubernetes-external"])
def test_the_store_follows_raft(scenario):
    """A member is up with its server, applies only what a majority has, and agrees with the others."""
    execution = Execution(Table(make_case(scenario, {}).system, ()))
    explorer = Explorer(execution, Random(1))  # noqa: S311  # not for secrets
    furthest = 0
    for failure in (explorer.heal, explorer.crash_and_restart) * 10:
        failure()
        states = [node.value for node in execution.nodes]
        [store] = [state for state in states if isinstance(state, ReplicatedStore)]
        servers = [state for state in states if isinstance(state, Server)]
        data_at = {}
        for member, server, applied in zip(store.members, servers, store.applied, strict=True):
            assert member.is_up == (server.volatile is not None)
            assert sum(other.durable.log[:applied] == server.durable.log[:applied] for other in servers) >= 2
            assert member.data == data_at.setdefault(applied, member.data)
        furthest = max(furthest, *store.applied)
    assert furthest >= 5
