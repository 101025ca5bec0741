"""Setting a parameter to 0 to disable a feature does not make a built-in scenario vacuous."""

import pytest

from seatrial.checker.check import check
from seatrial.core.errors import WrongUsage
from seatrial.registry.catalogue import scenarios

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("name", "parameters", "missing"),
    [
        ("ongaro", {"servers": 2, "restarts": 0}, ()),
        ("ongaro", {"servers": 2, "entries": 0}, ()),
        ("raft", {"requests": 0}, ()),
        ("raft", {"requests": 0, "terms": 1}, ("leader-replaced",)),
        ("raft-return", {"cuts": 0}, ()),
        ("raft-return-prevote", {"cuts": 0}, ()),
        ("raft-async-writes", {"requests": 0}, ()),
        ("raft-replace-members", {"changes": 0}, ()),
        ("raft-etcd-server", {"changes": 0}, ()),
        ("kubernetes", {"deaths": 0}, ()),
        ("kubernetes-no-control-plane", {"failures": 0}, ()),
        ("seatrial.examples.register:register", {"reads": 0}, ()),
        ("seatrial.examples.gossip:gossip", {"doubts": 0}, ()),
        ("seatrial.examples.chain_replication:chain_replication", {"writes": 0}, ()),
        ("seatrial.examples.idempotent_consumer:idempotent_consumer", {"payments": 0}, ()),
        ("seatrial.examples.work_queue:work_queue", {"jobs": 0}, ()),
    ],
    ids=str,
)
def test_disabled_feature_is_not_required(name, parameters, missing):
    """Behaviour that a tight bound prevents is still reported as missing."""
    report = check(name, parameters)
    assert ("vacuous" if missing else "holds", missing) == (report.verdict, report.unexercised)


def zeroable_parameters():
    """Yield (scenario, parameter) for each parameter that accepts 0, other than the bounds."""
    for scenario in scenarios():
        if scenario.expected == "incomplete":  # too large to exhaust
            continue
        for name, default in scenario.complete({}).items():
            if default != 0 and name not in {"terms", "revisions", "entries"}:
                try:
                    scenario.complete({name: 0})
                except WrongUsage:
                    continue
                yield scenario.name, name


@pytest.mark.deep
def test_no_disabled_feature_makes_a_scenario_vacuous():
    reports = ((name, parameter, check(name, {parameter: 0})) for name, parameter in zeroable_parameters())
    assert [] == [
        (name, parameter, report.unexercised)
        for name, parameter, report in reports
        if report.verdict == "vacuous"
    ]
