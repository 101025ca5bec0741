"""However a user asks about a bug that the plain question finds, the answer is not a pass.

The ways to ask are generated from each scenario's parameters. CI takes a sample, and the deep tier the rest.
"""

import warnings
from pkgutil import resolve_name
from zlib import crc32

import pytest
from buggy_subjects import SUBJECTS
from console import run_in_process
from hypothesis import seed, settings

from seatrial import CheckFailed, Fuzz, check
from seatrial.checker.case import resolve_scenario
from seatrial.core.parameter import without_events_parameters

GENEROUS_OPTIONS = {
    "time-limit": "10m",
    "max-states": "100000000",
    "max-depth": "1000",
    "max-memory": "16G",
    "workers": "1",
}

ALWAYS_RUN = {
    "lost-vote-command-terms",
    "lost-vote-check-in-flight",
    "lost-vote-command-max-depth",
    "two-votes-fuzz-in-flight",
    "two-zones-command-time-limit",
    "two-zones-check-seconds",
    "forgetful-check-plain",
}
SAMPLE_PERIOD = 40


def parameter_ways(subject):
    """Yield no parameter, an irrelevant one, and each default that leaves room for the bug."""
    yield "plain", {}
    yield "irrelevant", subject.irrelevant
    scenario = resolve_scenario(subject.scenario)
    own = subject.parameters or {}
    defaults = scenario.display_values(scenario.with_defaults(scenario.complete(own)))
    for name, value in defaults.items():
        if name not in {*own, *subject.excluded_by}:
            yield name, {name: value}


def questions():
    for name, subject in SUBJECTS.items():
        parameters = resolve_scenario(subject.scenario).parameters
        for way, values in parameter_ways(subject):
            yield name, "command", way, values, {}
            yield name, "check", way, values, {}
            if subject.is_fuzzed and without_events_parameters(parameters, values) == values:
                yield name, "fuzz", way, values, {}
        for option, value in GENEROUS_OPTIONS.items():
            yield name, "command", option, {}, {option: value}
        yield name, "check", "seconds", {}, {"seconds": 600}


def cases():
    for name, front_end, way, values, limits in questions():
        identifier = f"{name}-{front_end}-{way}"
        is_sampled = identifier in ALWAYS_RUN or crc32(identifier.encode()) % SAMPLE_PERIOD == 0
        marks = [pytest.mark.slow] if is_sampled else [pytest.mark.deep, pytest.mark.sampled]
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
