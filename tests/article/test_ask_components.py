"""`seatrial ask components`: the table is computed, and each failure has a trace that anybody can open."""

import pytest
from console import run_in_process

from seatrial import replay
from seatrial.article.evidence.components import failures
from seatrial.checker.trace.library import is_shipped

pytestmark = pytest.mark.slow

EXPECTED = {
    "API server": "NO yes yes NO NO NO / yes yes yes yes yes yes",
    "etcd": "NO yes yes NO NO NO / yes yes yes yes yes yes",
    "scheduler": "yes yes yes NO NO yes / yes yes yes yes yes yes",
    "controller manager": "yes yes yes yes NO NO / yes yes yes yes yes yes",
    "kubelet": "yes yes NO NO NO NO / yes yes NO yes yes yes",
    "container runtime": "yes yes NO NO NO NO / yes yes NO yes yes yes",
    "kube-proxy": "yes yes yes yes yes NO / yes yes yes yes yes NO",
}
"""The six columns with one control plane, and then with three. Model-labelled, from each component's job."""


def cells_of(table):
    rows = {}
    for name, *cells in table["rows"]:
        single, ha = zip(*(cell.split(" / ") for cell in cells), strict=True)
        rows[name] = f"{' '.join(single)} / {' '.join(ha)}"
    return rows


def test_the_table(capsys):
    result = run_in_process(capsys, "ask", "components", "--format", "json")
    table, reasons = result.json["tables"]
    assert (0, EXPECTED) == (result.code, cells_of(table))
    explained = sum(len(columns.split(", ")) for _, columns, _, _ in reasons["rows"])
    assert " ".join(EXPECTED.values()).count("NO") == explained
    assert [] == [name for *_, name in reasons["rows"] if not is_shipped(name)]


def test_a_mutant_changes_the_table(capsys):
    result = run_in_process(capsys, "ask", "components", "--mutant", "leave-what-failed", "--format", "json")
    assert "yes yes NO NO NO yes / yes yes NO yes yes yes" == cells_of(result.json["tables"][0])["scheduler"]


@pytest.mark.parametrize("language", ["en", "zh-TW"])
def test_no_name_is_cut_short(capsys, language):
    assert "…" not in run_in_process(capsys, "ask", "components", "--lang", language).out


def test_the_traces_end_as_their_reasons_say():
    for failure in failures(None):
        if failure.program == "scheduler":
            replayed = replay(failure.trace.id)
            assert "kube-scheduler on cp1 stops" in [caption.text for caption in replayed.trace.captions]
            assert failure.probe.failure == replayed.finding
