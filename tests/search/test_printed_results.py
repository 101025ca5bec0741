"""Printing a result shows its outcome, and not the model."""

from seatrial import check


def test_a_report_prints_as_on_the_command_line():
    report = check("kubernetes-all-silent")
    assert str(report).startswith("kubernetes-all-silent: HOLDS.")
    assert len(str(report)) < 5000
    assert f"<Report of kubernetes-all-silent: holds, {report.result.states} states>" == repr(report)


def test_a_violation_and_its_parts_print_briefly():
    report = check("raft", mutant="vote-twice", violates="election-safety")
    assert "Counterexample: n1 and n3" in str(report)
    for result in (report, report.trace):
        assert report.trace.id in repr(result)
    for result in (report, report.case, report.result):
        assert len(repr(result)) < 1500
