"""Renamed properties, rules and classes are accepted under their old names, and stored under them."""

import json
import pickle
import sys
from importlib.metadata import EntryPoint
from pkgutil import resolve_name
from types import ModuleType

import hypothesis
import pytest
from attrs import evolve
from seatrial import Fuzz, check, replay
from seatrial.article import catalogue as article
from seatrial.checker.search.verdict import Result, Verdict, Violation
from seatrial.checker.trace.file import read
from seatrial.checker.trace.library import SHIPPED
from seatrial.checker.trace.trust import check_names
from seatrial.core.property import Shape, always
from seatrial.core.scenario import Scenario
from seatrial.registry import catalogue
from seatrial.registry.catalogue import find_lemma, find_properties, lemmas, scenarios
from seatrial.stored.migrations import current_reference
from seatrial.stored.names import stored_names, swap_names
from seatrial.stored.table import PROPERTIES, merge

OLD_NAMES = {new: old for old, new in PROPERTIES.items()}
TRACES = {path.stem: json.loads(path.read_bytes()) for path in SHIPPED.glob("zoo/*.json")}


def test_old_name_finds_the_property_and_is_stored():
    for scenario in (*scenarios(), *article.SCENARIOS):
        for prop in scenario.all_properties:
            if old := OLD_NAMES.get(prop.name):
                assert find_properties(scenario, old) == scenario.named(old.replace("-", "_")) == (prop,)
                assert prop.name == old != prop.name.upper()
                assert stored_names({prop.name: [prop.name]}, [prop]) == {old: [old]}


def test_old_name_finds_the_lemma():
    renamed = [lemma for lemma in lemmas() if lemma.name in OLD_NAMES]
    assert renamed
    assert [lemma.name for lemma in renamed] == [OLD_NAMES[lemma.name] for lemma in renamed]
    assert renamed == [find_lemma(OLD_NAMES[lemma.name]) for lemma in renamed]


def test_users_property_keeps_a_name_that_equals_a_new_one():
    old, new = next(iter(PROPERTIES.items()))
    mine = evolve(always(Shape.ONE, int, cites="")(lambda _: None), name=new)
    assert stored_names(new, [mine]) == new
    assert swap_names(swap_names({old: 1, new: 2})) == {old: 1, new: 2}


def test_trace_shows_the_new_name_and_stores_the_old():
    content = TRACES["watch-skips-one"]
    trace = read(content, "trace")
    assert f"{trace.property}" == PROPERTIES[content["property"]]
    assert trace.property == content["property"] == replay(trace).trace.as_json()["property"]


def test_report_answers_to_the_old_name():
    content = TRACES["watch-skips-one"]
    old = content["property"]
    report = check(content["scenario"], mutant="watch-skips-one", violates=old, **content["parameters"])
    assert report.property_statuses()[old] == report.as_json()["properties"][old] == "violated"
    assert report.result.violation.property == report.trace.property == old
    document = report.as_json()
    # The answer repeats the printed report, which shows the new name.
    assert PROPERTIES[old] in document.pop("answer")["headline"]
    assert PROPERTIES[old] not in json.dumps(document)


@pytest.mark.parametrize(
    "reference",
    [
        "seatrial.model.raft.variants.transfer.rules:Transfer",
        "seatrial.model.raft.variants.new_leader:Prompt",
    ],
)
def test_trace_may_name_a_moved_or_renamed_class(reference):
    assert current_reference(reference) != reference
    check_names("trace", "raft", reference)


def test_tables_may_not_contradict_each_other():
    table = {"names": {"m": {"a": "b"}}}
    merge(table, {"names": {"m": {"a": "b", "c": "d"}}}, "second")
    assert table == {"names": {"m": {"a": "b", "c": "d"}}}
    with pytest.raises(ValueError, match="third maps a to e"):
        merge(table, {"names": {"m": {"a": "e"}}}, "third")


def test_plugin_of_the_old_group_is_loaded_once(monkeypatch):
    plugin = ModuleType("my_plugin")
    monkeypatch.setitem(sys.modules, "my_plugin", plugin)
    for groups in ({"seatrial.guests"}, {"seatrial.guests", "seatrial.plugins"}):
        points = {group: [EntryPoint("mine", "my_plugin", group)] for group in groups}
        monkeypatch.setattr(
            "importlib.metadata.entry_points", lambda group, known=points: known.get(group, ())
        )
        assert catalogue._modules.__wrapped__(catalogue.PLUGIN_GROUP).count(plugin) == 1


def test_fuzz_reaches_a_witness_under_its_old_name():
    class Partition(Fuzz):
        scenario = "raft-split-check-quorum"
        settings = hypothesis.settings(max_examples=20, derandomize=True, database=None)
        reaches = ("leader-gives-up",)

    Partition().test_keeps_its_properties()


def test_result_answers_to_old_names():
    old, new = "forwards-to-the-living", "forwards-only-to-healthy"
    names = {"violated": (new,), "untriggered": (new,), "evaluated": frozenset({new})}
    names |= {"witnesses": {new: ""}, "liveness": {new: "holds"}}
    created = Result(Verdict.VIOLATED, "", 0, 0, 0, 0.0, Violation(new, "", ()), **names)
    for result in (created, pickle.loads(pickle.dumps(created))):  # noqa: S301
        assert result.violation.property == old
        for collection in (getattr(result, key) for key in names):
            assert old in collection
            assert new in collection
            assert "other" not in collection


def test_independent_property_under_its_old_name():
    old, new = "forwards-to-the-living", "forwards-only-to-healthy"
    balancer = next(known for known in catalogue.scenarios() if known.name == "kubernetes-balancer")
    scenario = evolve(balancer, independent_properties={old: "healthy?"})
    assert scenario.independent_properties == {new: "healthy?"}
    assert scenario.independent_properties[old] == "healthy?"
    plain = Scenario("plain", "", (), balancer.build, balancer.properties, apart={old: "healthy?"})
    assert plain.independent_properties == {new: "healthy?"}
    mine = evolve(balancer.properties[0], name=old)
    own = evolve(balancer, properties=(mine,), independent_properties={old: "mine?"})
    assert own.independent_properties == {old: "mine?"}


def test_moved_constants():
    assert article.RENAMED["nobody-is-elected"] == "leader-elected"
    assert resolve_name("seatrial.checker.cli.options:LATE").max == 8
    assert "reaches" in resolve_name("seatrial.checker.fuzzing.fuzz:NEWER_SETTINGS")
    assert resolve_name(resolve_name("seatrial.checker.trace.display:RENDERER")).__name__ == "notebook_svg"
