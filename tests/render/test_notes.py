"""A note that is added in one place reaches every output that selects its kind."""

import json

import pytest
from attrs import asdict
from console import run_in_process
from hypothesis import settings

from seatrial import Fuzz, ModelWarning, check
from seatrial.core import Scenario
from seatrial.core.note import CAVEATS, WARNINGS, Note, NoteKind
from seatrial.registry.catalogue import find_scenario
from seatrial.render.text.answer import LABELS
from seatrial.testing.summary import row_of

TEXT = "clocks never drift"

pytestmark = [pytest.mark.slow, pytest.mark.stages("states", "random-runs", "examples")]


class Annotated(Scenario):
    def report_notes(self, context):
        return [Note(NoteKind(self.name), TEXT)]


def annotated(kind):
    return Annotated(**{**asdict(find_scenario("raft-election"), recurse=False), "name": kind.value})


warned = annotated(NoteKind.WARNING)


def test_every_caveat_has_a_place_in_the_layout():
    assert CAVEATS - {NoteKind.LAPSE} == LABELS.keys()


@pytest.mark.parametrize("kind", sorted(CAVEATS, key=str))
def test_a_caveat_is_in_every_form_of_a_report(kind, recwarn):
    report = check(annotated(kind), deepen=False)
    assert 1 == report.as_text(verbose=True).count(TEXT)
    assert 1 == str(report).count(TEXT)
    assert {"kind": kind.value, "text": TEXT, "remedy": None} in report.as_json()["answer"]["caveats"]
    assert (kind in WARNINGS) == any(TEXT in str(warning.message) for warning in recwarn)


@pytest.mark.parametrize("command", ["check", "simulate"])
def test_a_caveat_is_in_the_output_of_each_command(command, capsys):
    options = ["--runs", "5"] if command == "simulate" else ["--no-deepen"]
    arguments = [command, f"{__name__}:warned", *options]
    assert TEXT in run_in_process(capsys, *arguments).out
    caveats = json.loads(run_in_process(capsys, *arguments, "--format", "json").out)["answer"]["caveats"]
    assert TEXT in [caveat["text"] for caveat in caveats]


def test_a_caveat_is_in_the_warnings_and_the_summary_of_fuzz():
    class Test(Fuzz):
        scenario = warned
        recovery_steps = 0

    Test.settings = settings(max_examples=3, database=None, derandomize=True, deadline=None)
    with pytest.warns(ModelWarning, match=TEXT):
        Test().test_keeps_its_properties()
    assert TEXT in row_of(Test.fuzzed)["notes"]
