"""A built-in scenario does not require what the user has switched off."""

import pytest

from seatrial.checker.check import check
from seatrial.core.catalogue import scenarios
from seatrial.core.errors import WrongUsage


@pytest.mark.parametrize(
    ("name", "given", "missing"),
    [
        ("ongaro", {"servers": 2, "restarts": 0}, ()),
        ("ongaro", {"servers": 2, "entries": 0}, ()),
        ("raft", {"requests": 0}, ()),
        ("raft", {"requests": 0, "terms": 1}, ("leader-replaced",)),
        ("raft-return", {"cuts": 0}, ()),
        ("kubernetes-no-control-plane", {"failures": 0}, ()),
        ("seatrial.examples.register:register", {"reads": 0}, ()),
        ("seatrial.examples.gossip:gossip", {"doubts": 0}, ()),
        ("seatrial.examples.chain_replication:chain_replication", {"writes": 0}, ()),
        ("seatrial.examples.idempotent_consumer:idempotent_consumer", {"payments": 0}, ()),
        ("seatrial.examples.work_queue:work_queue", {"jobs": 0}, ()),
    ],
    ids=str,
)
def test_switched_off(name, given, missing):
    """What a small bound prevents is still missed."""
    report = check(name, given)
    assert ("vacuous" if missing else "holds", missing) == (report.verdict, report.idle)


def switches():
    """Yield each parameter that can be set to 0, other than the bounds."""
    for scenario in scenarios():
        for name, default in scenario.complete({}).items():
            if default != 0 and name not in {"terms", "revisions", "entries"}:
                try:
                    scenario.complete({name: 0})
                except WrongUsage:
                    continue
                yield scenario.name, name


@pytest.mark.deep
def test_every_switch():
    """No built-in scenario becomes vacuous."""
    reports = ((name, switch, check(name, {switch: 0})) for name, switch in switches())
    assert [] == [
        (name, switch, report.idle) for name, switch, report in reports if report.verdict == "vacuous"
    ]
