"""The table of failures does not depend on the names of the workloads, which order the scheduler's queue."""

from random import Random

import pytest
from searches import check_sequences

pytestmark = pytest.mark.slow

RULES = ("", "+prefer-spread:zone", "+apart:host", "+stateful", "+spread:zone:ready:workers")


def table_of(template, names, zones):
    given = {"worker-zones": zones, "zones": 3, "workloads": template.format(*names)}
    survival = check_sequences("kubernetes-stacked", given, events=1, categories=["zone"]).survival
    return {event: [row[name].text for name in names] for row in survival.table for event in row.events}


@pytest.mark.parametrize(
    "seed", [0, 1, *(pytest.param(seed, marks=pytest.mark.deep) for seed in range(2, 12))]
)
def test_related_workloads_fare_alike_in_either_order(seed):
    random = Random(seed)  # noqa: S311  # test data
    first, second = (f"={random.randint(1, 2)}{random.choice(RULES)}" for _ in range(2))
    template = f"{{0}}{first}+apart:host:of@{{1}},{{1}}{second}"
    zones = random.choice(("a,a,b,b", "a,a,b,c", "a,b,b,c"))
    assert table_of(template, "ab", zones) == table_of(template, "ba", zones), template
