from seatrial import check


def test_three_zones_survive_any_one_failure():
    survival = check("kubernetes-stacked", zones=3).survival
    assert survival.tolerated == {"host": 1, "zone": 1, "partition": 1}
    assert survival.interruption is None
    for row in survival.table:
        assert row["web"].serving >= 1, row.trace.id
