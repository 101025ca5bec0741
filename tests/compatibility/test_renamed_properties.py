"""Programs of 0.2 use the old names of properties in results, and programs of 0.3 the new ones."""

import json
import pickle
from functools import cache

import pytest
import yaml
from seatrial import CheckFailed, check, replay
from seatrial.stored.two_names import ByProperty, PropertyNames, comparable, old_spelling

OLD = "leads-by-the-lease"
NEW = "leader-holds-lease"

either_name = pytest.mark.parametrize("name", [OLD, NEW])


@cache
def report_for(name):
    try:
        return check("kubernetes-two-leaders", mutant="lead-without-lease", violates=name)
    except CheckFailed as error:
        assert name is None  # only a check that expects no violation fails
        return error.report


@pytest.mark.parametrize(
    ("asked", "name"), [(OLD, OLD), (OLD.replace("-", "_"), OLD), (NEW, NEW), (None, NEW)]
)
def test_a_report_has_the_names_that_the_call_used(asked, name):
    report = report_for(asked)
    assert set(report.result.violated) == {report.trace.property, report.result.violation.property} == {name}
    assert f"{report.trace.property}" == name
    assert json.loads(json.dumps(report.property_statuses()))[name] == "violated"
    assert len(report.property_statuses()) == len(report_for(NEW).property_statuses())


@either_name
@pytest.mark.parametrize("asked", [OLD, NEW, None])
def test_a_report_answers_to_both_names(asked, name):
    report = report_for(asked)
    stored = report.as_json()["properties"]
    assert report.result.violated == (name,)
    assert report.property_statuses() == stored == dict(stored)
    assert stored[report.trace.property] == stored[name] == report.property_statuses()[name] == "violated"


@either_name
def test_stored_data_has_the_old_name(name):
    report = report_for(name)
    without_prose = report.as_json() | {"answer": None}
    assert NEW not in json.dumps([without_prose, report.trace.as_json()])
    assert yaml.safe_load(yaml.safe_dump(report.as_json()["properties"]))[OLD] == "violated"
    assert replay(report.trace).finding == report.trace.finding


@either_name
@pytest.mark.parametrize("key", [OLD, NEW, comparable(NEW), old_spelling(NEW)])
def test_dictionary(key, name):
    statuses = ByProperty({key: "violated", "other": "holds"})
    plain = {name: "violated", "other": "holds"}
    assert plain == statuses == statuses.copy() == pickle.loads(pickle.dumps(statuses))  # noqa: S301
    assert plain | {name: "holds"} == statuses | {name: "holds"} != statuses
    assert statuses != plain | {OLD: "violated", NEW: "violated"}
    assert name in statuses.keys()  # noqa: SIM118  # the view is under test
    assert {name} < statuses.keys() == set(plain)
    assert statuses.keys() - {name} == {"other"}
    assert statuses.keys() & [name] == {name}
    assert (name, "violated") in statuses.items()
    assert (name, "holds") not in statuses.items()
    assert statuses.items() == plain.items()
    assert (statuses.pop(name), statuses) == ("violated", {"other": "holds"})


@either_name
def test_set(name):
    names = PropertyNames({comparable(NEW), "other"})
    assert names == {name, "other"}
    assert names != {name}
    assert names.issuperset([name])
    assert not names.isdisjoint([name])
    assert names - {name} == {"other"}
