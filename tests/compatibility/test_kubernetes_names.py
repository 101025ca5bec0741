"""Programs that use the released names of Kubernetes' rules and properties, or ``as_released``."""

import json
import subprocess
import sys
from pathlib import Path
from random import Random

import pytest
from attrs import evolve, fields, frozen
from console import run_in_process
from seatrial import _compat
from seatrial.core.process import Message, ProcessId, Receive
from seatrial.model.kubernetes.api.data import data_of
from seatrial.model.kubernetes.api.objects import Identity, Leadership, Pod, Role
from seatrial.model.kubernetes.api.requests import Create
from seatrial.model.kubernetes.cluster import make_rules
from seatrial.model.kubernetes.control_plane.component import Component, Memory, on_receive
from seatrial.model.kubernetes.mutants.apiserver import NoAuthoriser
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.spec import Spec
from seatrial.model.kubernetes.store.listing import listing_for
from seatrial.model.kubernetes.topology import stacked
from seatrial.properties.kubernetes.scenarios import SCENARIOS
from seatrial.registry.catalogue import find_property

TABLE = json.loads((Path(_compat.__file__).with_name("tables") / "kubernetes.json").read_bytes())
RULES = TABLE["rules"]["seatrial.model.kubernetes.rules"]["Kubernetes"]

SCENARIO_OF = {
    test.mutant.rule: (scenario, test)
    for scenario in reversed(SCENARIOS)
    for test in reversed(scenario.mutation_tests)
}
"""A scenario that calls each rule: that of a mutant which overrides it."""


class CalledError(Exception):
    """The model has called the override."""


def walk(system, runs=30, steps=60):
    """Take seeded random steps."""
    random = Random(0)  # noqa: S311
    for _ in range(runs):
        state = system.initial()
        for _ in range(steps):
            candidates = list(system.candidates(state))
            random.shuffle(candidates)
            result = next(filter(None, (system.step(state, action) for action in candidates)), None)
            if result is None:
                break
            state = result[0]


@pytest.mark.parametrize(("old", "new"), RULES.items())
def test_the_model_calls_an_override_under_the_old_name(old, new):
    def override(self, *args, **kwargs):
        raise CalledError

    scenario, test = SCENARIO_OF[new]
    protocol = type("Old", (Kubernetes,), {old: override})
    with pytest.raises(CalledError):
        walk(scenario.build(scenario.with_defaults(test.parameters), protocol))


@pytest.mark.parametrize(("old", "new"), TABLE["properties"].items())
def test_a_property_is_found_by_its_old_name(old, new):
    scenario = next(scenario for scenario in SCENARIOS if scenario.named(new))
    assert new == find_property(scenario, old).name


def test_rules_take_their_old_keywords():
    arguments = {"who": Identity(ProcessId("stranger"), Role.ANONYMOUS), "request": Create(Pod("web"))}
    assert not Kubernetes().may(**arguments)
    assert NoAuthoriser().may(**arguments)
    assert not Kubernetes().may_evict(silent=2, nodes=2)


def test_an_old_mutant_gives_its_released_trace(tmp_path, monkeypatch, capsys):
    (tmp_path / "old_balancer.py").write_text(
        "from seatrial.model.kubernetes.rules import Kubernetes\n"
        "class PortOnly(Kubernetes):\n"
        "    def passes_check(self, *, is_up, answers):\n"
        "        return is_up or super().passes_check(is_up=is_up, answers=answers)\n"
    )
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    arguments = ("--mutant", "old_balancer:PortOnly", "--engine", "reference", "--format", "json")
    trace = run_in_process(capsys, "check", "kubernetes-balancer", *arguments).json["trace"]
    assert ("ST-LH56BEJQPC", "check-tells-the-truth") == (trace["id"], trace["property"])


def stands_by_with_its_memory(rules):
    """Return whether a leader that finds its lease taken keeps running."""
    lease = Leadership("scheduler", ProcessId("scheduler-cp2"))
    leader = Component(ProcessId("scheduler-cp1"), Role.SCHEDULER, elects=True, memory=Memory(lists=True))
    listing = listing_for(Role.SCHEDULER, None, data_of([lease]))
    message = Message(ProcessId("apiserver-cp1"), leader.id, listing)
    return on_receive(rules, leader, Receive(message)).local.memory.lease == lease


class Plain(Kubernetes):
    def exits_without_lease(self):
        return True


@frozen
class Record(Kubernetes):
    extra: int = 0


@pytest.mark.parametrize("protocol", [Kubernetes, Plain, Record, NoAuthoriser])
@pytest.mark.parametrize("is_released", [False, True])
def test_as_released_selects_the_earlier_behaviour(protocol, is_released):
    for rules in (
        protocol(as_released=is_released),
        evolve(protocol(as_released=not is_released), as_released=is_released),
        evolve(protocol(as_released=is_released), replicas=2),
        make_rules(Spec(as_released=is_released, shares_leases=True), protocol),
    ):
        assert isinstance(rules, protocol)
        assert is_released == rules.as_released == stands_by_with_its_memory(rules)


def test_a_spec_keeps_as_released():
    released = Spec(as_released=True)
    assert released == Spec(*(field.default for field in fields(Spec)[:28]), True)  # noqa: FBT003
    assert evolve(released, replicas=2).as_released
    assert Spec() == evolve(released, as_released=False) != released


@pytest.mark.parametrize("module", TABLE["modules"])
def test_an_old_module_can_be_the_first_import(module):
    subprocess.run([sys.executable, "-c", f"import {module}"], check=True)


@pytest.mark.parametrize("rest", [(True, True), (None, True, True)], ids=["0.1.0-first", "later"])
def test_spec_takes_the_positional_arguments_of_each_release(rest):
    expected = Spec(stacked(1), user_reaches_store=True, balancer=True)
    common = [getattr(expected, field.name) for field in fields(Spec)[:14]]
    assert expected == Spec(*common, *rest)
