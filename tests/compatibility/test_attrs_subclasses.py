"""A user's attrs subclass of a record accepts the record's former arguments."""

from inspect import signature

import attr
import pytest
from attrs import evolve, frozen
from seatrial.checker.search.verdict import Violation
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.spec import Spec

DECORATORS = {
    "slots": frozen,
    "dict": frozen(slots=False),
    "keywords": frozen(kw_only=True),
    "classic": attr.s(auto_attribs=True, collect_by_mro=True, frozen=True),
    "classic-keywords": attr.s(auto_attribs=True, collect_by_mro=True, frozen=True, kw_only=True),
}


def subclasses(base, decorate):
    """Return a plain subclass, one that replaces attrs' subclass hook, and a subclass of that."""

    @decorate
    class Plain(base):
        label: str = ""

    @decorate
    class Registry(base):
        label: str = ""

        @classmethod
        def __attrs_init_subclass__(cls):
            pass

    @decorate
    class Registered(Registry):
        number: int = 0

    return Plain, Registry, Registered


@pytest.mark.parametrize("style", DECORATORS)
@pytest.mark.parametrize("base", [Spec, Kubernetes])
def test_a_former_flag(base, style):
    for cls in subclasses(base, DECORATORS[style]):
        record = evolve(cls(as_released=True), label="x")
        assert (True, "x") == (record.as_released, record.label)
        assert not cls().as_released
        assert {"as_released", "label"} <= signature(cls).parameters.keys()


def test_a_former_field():
    for cls in subclasses(Violation, frozen):
        assert "wrong" == cls(property="safe", finding="wrong", actions=()).message
