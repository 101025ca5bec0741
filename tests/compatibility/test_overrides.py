"""A subclass written against a release overrides methods with the arguments that they had then."""

import inspect
import json
from pathlib import Path
from pkgutil import resolve_name

import pytest
from attrs import asdict
from console import run_in_process
from seatrial import core
from seatrial.registry.catalogue import find_scenario

# A program subclasses these, and seatrial then calls the overrides.
BASES = (
    "seatrial:Fuzz",
    "seatrial:FuzzAsyncio",
    "seatrial:Process",
    "seatrial:Scenario",
    "seatrial:System",
    "seatrial.core:Description",
    "seatrial.core:Parameter",
    "seatrial.core:Scenario",
    "seatrial.core:System",
    "seatrial.core.verbs:Verbs",
    "seatrial.model.kubernetes.rules:Kubernetes",
    "seatrial.model.raft.rules:Raft",
)

RAFT = asdict(find_scenario("raft-election"), recurse=False)


class WithoutMutant(core.Scenario):
    def describe_scope(self, parameters):
        return ["modelled: an election", f"not checked: more than {parameters['servers']} servers"]


class WithMutant(core.Scenario):
    def describe_scope(self, parameters, mutant=None):
        return ["modelled: an election", f"not checked: mutants other than {mutant}"]


without_mutant = WithoutMutant(**RAFT)
with_mutant = WithMutant(**RAFT)


def released_classes():
    """Yield today's class, and its members in a release, for each class that a release recorded."""
    for path in Path(__file__).parent.glob("*/expected.json"):
        for key, recorded in json.loads(path.read_text()).items():
            if not key.startswith("import seatrial"):  # 0.1.0-first needs the package of its import names
                continue
            name = key.removeprefix("import ")
            target = resolve_name(name)
            if inspect.isclass(target):
                yield target, recorded
            elif inspect.ismodule(target):
                yield from ((getattr(target, name), members) for name, members in recorded.items())


def test_methods_that_have_gained_an_argument():
    """Older overrides lack a new argument. Pass it with `call_override`, test that, and list it here."""
    bases = tuple(map(resolve_name, BASES))
    grown = set()
    for cls, members in released_classes():
        if not (inspect.isclass(cls) and issubclass(cls, bases)):
            continue
        for name, member in members.items():
            method = getattr(cls, name, None)
            if not (inspect.isfunction(method) and isinstance(member.get("()"), dict)):
                continue
            parameters = inspect.signature(method).parameters.values()
            named = [p for p in parameters if p.kind not in {p.VAR_POSITIONAL, p.VAR_KEYWORD}]
            if len(named) > len(member["()"]["required"]):
                grown.add(f"{method.__module__}:{method.__qualname__}")
    assert {"seatrial.stored.report_hooks:ReportHooks.describe_scope"} == grown


@pytest.mark.parametrize("options", [(), ("--verbose",), ("--format", "json")])
def test_describe_scope_without_a_mutant(capsys, options):
    result = run_in_process(capsys, "check", f"{__name__}:without_mutant", "--servers", 2, *options)
    assert 0 == result.code, result.err
    assert "more than 2 servers" in result.out


def test_describe_scope_with_a_mutant(capsys):
    options = ("--servers", 1, "--mutant", "vote-twice")
    result = run_in_process(capsys, "check", f"{__name__}:with_mutant", *options)
    assert "mutants other than vote-twice" in result.out
