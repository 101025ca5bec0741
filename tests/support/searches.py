"""Call single searches and report hooks with keywords, without the phases of a check."""

from attrs import fields_dict

from seatrial.checker.case import CaseSettings
from seatrial.checker.check import SearchOptions
from seatrial.checker.fuzzing import simulate as simulation
from seatrial.checker.sequences import search
from seatrial.core.note import NoteKind, Output, ReportContext, select, texts_of


def check_sequences(scenario, given=None, *, events, categories=None, **keywords):
    options = {name: keywords.pop(name) for name in SearchOptions._fields if name in keywords}
    settings = CaseSettings.of(scenario, given or {}, **keywords)
    return search.check_sequences(settings, SearchOptions(**options), events, categories)


def simulate(scenario, given, plan, **keywords):
    chosen = {name: keywords.pop(name) for name in fields_dict(CaseSettings) if name in keywords}
    return simulation.simulate(CaseSettings.of(scenario, given, **chosen), plan, **keywords)


def scope_lines(scenario, parameters, mutant=None):
    """Return a scenario's notes on its model and on what it does not check."""
    notes = scenario.report_notes(ReportContext(parameters, mutant))
    return texts_of(select(notes, Output.BRIEF, {NoteKind.MODEL, NoteKind.SCOPE}))
