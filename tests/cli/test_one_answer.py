"""However a user asks about a bug that the plain question finds, the answer is not a pass.

Each subject is asked about through each front end. The front ends pass a parameter on alike, so only one
subject of each kind is also asked about with each default spelt out.
"""

import warnings
from pkgutil import resolve_name

import pytest
from buggy_subjects import SUBJECTS
from console import run_in_process
from hypothesis import seed, settings

from seatrial import CheckFailed, Fuzz, check
from seatrial.checker.case import resolve_scenario

GENEROUS_OPTIONS = {
    "time-limit": "10m",
    "max-states": "100000000",
    "max-depth": "1000",
    "max-memory": "16G",
    "workers": "1",
}

WITH_EACH_DEFAULT = {
    "lost-vote": "check",
    "two-votes": "fuzz",
    "two-zones": "check",
    "trusting": "command",
    "forgetful": "check",
}
"""Those subjects, with their front ends."""

IN_CI = {
    "lost-vote-check-in-flight",
    "lost-vote-command-limits",
    "two-votes-fuzz-in-flight",
    "two-members-command-limits",
    "trusting-check-seconds",
    "forgetful-check-plain",
}


def harmless_defaults(subject):
    """Return each default that leaves room for the bug."""
    scenario = resolve_scenario(subject.scenario)
    own = subject.parameters or {}
    defaults = scenario.display_values(scenario.with_defaults(scenario.complete(own)))
    return {name: value for name, value in defaults.items() if name not in {*own, *subject.excluded_by}}


def questions():
    for name, subject in SUBJECTS.items():
        yield name, "check", "plain", {}, {}
        yield name, "check", "seconds", {}, {"seconds": 600}
        yield name, "command", "irrelevant", subject.irrelevant, {}
        yield name, "command", "limits", {}, GENEROUS_OPTIONS
        if subject.is_fuzzed:
            yield name, "fuzz", "plain", {}, {}
    for name, front_end in WITH_EACH_DEFAULT.items():
        for parameter, value in harmless_defaults(SUBJECTS[name]).items():
            yield name, front_end, parameter, {parameter: value}, {}


def cases():
    for name, front_end, way, values, limits in questions():
        identifier = f"{name}-{front_end}-{way}"
        marks = [pytest.mark.slow if identifier in IN_CI else pytest.mark.deep]
        if identifier in IN_CI and front_end == "fuzz":  # the seeded runs find it, whatever Hypothesis draws
            marks.append(pytest.mark.stages("wide-examples", "recoveries"))
        yield pytest.param(SUBJECTS[name], front_end, values, limits, id=identifier, marks=marks)


def ask_command(subject, values, limits, capsys):
    arguments = ["check", subject.scenario]
    for name, value in values.items():
        arguments += ["--set", f"{name}={'none' if value is None else value}"]
    for option, value in {"mutant": subject.mutant, "add-property": subject.claim, **limits}.items():
        if value:
            arguments += [f"--{option}", value]
    result = run_in_process(capsys, *arguments)
    assert 12 == result.code, result.out + result.err


def ask_check(subject, values, limits, **attributes):
    with pytest.raises(CheckFailed) as failure:
        check(subject.scenario, **attributes, **values, **limits)
    assert "violated" == failure.value.report.verdict


def ask_fuzz(subject, values, traces, **attributes):
    members = {"scenario": subject.scenario, "parameters": values, "traces": traces, **attributes}
    usual = settings(max_examples=resolve_scenario(subject.scenario).fuzz_runs, database=None)
    test = seed(0)(type("Test", (Fuzz,), {**members, "settings": usual}))
    with pytest.raises((CheckFailed, ExceptionGroup)):
        test().test_keeps_its_properties()
    assert test.fuzzed["violated"]


@pytest.mark.parametrize(("subject", "front_end", "values", "limits"), list(cases()))
def test_no_way_to_ask_passes(subject, front_end, values, limits, *, capsys, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    warnings.simplefilter("ignore")
    values = {**(subject.parameters or {}), **values}
    attributes = {
        "mutant": subject.mutant and resolve_name(subject.mutant),
        "properties": [resolve_name(subject.claim)] if subject.claim else [],
    }
    if front_end == "command":
        ask_command(subject, values, limits, capsys)
    elif front_end == "check":
        ask_check(subject, values, limits, **attributes)
    else:
        ask_fuzz(subject, values, tmp_path, **attributes)
