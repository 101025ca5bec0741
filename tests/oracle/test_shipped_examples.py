"""The oracle finds the states and transitions that seatrial finds in the shipped examples."""

from importlib import import_module

import pytest
from oracle_api import load
from oracle_search import Search

from seatrial.checker.check import check

pytestmark = pytest.mark.slow

QUICK = {"peterson": {}, "ticket_lock": {}, "lease_lock": {"writes": 1, "leases": 1}}
SLOW = {
    "chain_replication": {"servers": 2, "writes": 1},
    "gossip": {"nodes": 2, "doubts": 2},
    "idempotent_consumer": {},
    "leader_lease": {"until": 1},
    "register": {"replicas": 2, "reads": 1},
    "saga": {},
    "two_phase_commit": {},
    "work_queue": {},
}


@pytest.mark.parametrize("name", [*QUICK, *(pytest.param(name, marks=pytest.mark.deep) for name in SLOW)])
def test_no_state_is_missed(name):
    module, parameters = import_module(f"seatrial.examples.{name}"), (QUICK | SLOW)[name]
    scenario = getattr(load(module.__file__), name)
    scenario.parameters |= parameters
    scenario.properties.clear()
    search = Search(scenario)
    result = check(getattr(module, name), parameters).result
    assert (search.run().states, search.transitions) == (result.states, result.transitions)
