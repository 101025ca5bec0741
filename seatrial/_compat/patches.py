"""Released members that are more than another name. The import hook calls each function with its module."""

from collections.abc import Callable
from functools import wraps
from types import ModuleType
from typing import Any

from seatrial._compat.migrations import released_model
from seatrial._compat.stored_names import comparable, stored_rule


def patch_core(module: ModuleType) -> None:
    module.__all__.append("hunt")  # for ``import *``


def patch_scenario(module: ModuleType) -> None:
    """Add the hooks by which a scenario replays old traces. `migrations` calls them."""
    module.Scenario.promises = property(lambda scenario: scenario.liveness)
    module.Scenario.with_released_states = lambda self: self
    module.Scenario.as_released = lambda self, system, action: action  # noqa: ARG005  # released keywords


def patch_replay(module: ModuleType) -> None:
    def steps_as_released(trace: Any) -> Any:
        """Return the steps of a trace on the model of release 0.1, or None if they are not possible there."""
        return module.steps_on(released_model, trace)

    vars(module)["steps_as_released"] = steps_as_released


def patch_python_system(module: ModuleType) -> None:
    def use_sequence_numbers(self: Any) -> None:
        """Order links by numbering their messages, as the traces and checkpoints of release 0.1 do."""
        capacity = self.limits.get("messages", self.limits.get("in-flight"))
        if not isinstance(capacity, int):
            raise module.WrongUsage('ordered links need a limit on messages, such as limits={"messages": 3}')
        self.sequence_modulus, self.records_messages = capacity + 1, False

    module.System.use_sequence_numbers = use_sequence_numbers


def patch_property(module: ModuleType) -> None:
    _convert_field(module.Property, "name", lambda prop: comparable(prop.name))


def patch_liveness(module: ModuleType) -> None:
    _convert_field(module.LivenessProperty, "name", lambda prop: comparable(prop.name))


def patch_lemma(module: ModuleType) -> None:
    _convert_field(module.Lemma, "name", lambda lemma: comparable(lemma.name))


def patch_rule(module: ModuleType) -> None:
    def rule(mutant: Any) -> str:
        return comparable(mutant.rule, stored_rule(mutant.protocol, mutant.rule))

    _convert_field(module.Mutant, "rule", rule)


def _convert_field(record: Any, field: str, convert: Callable[[Any], str]) -> None:
    """Replace a field of each new instance of a frozen class."""
    original = record.__init__

    @wraps(original)
    def init(self: Any, /, *args: Any, **kwargs: Any) -> None:
        original(self, *args, **kwargs)
        object.__setattr__(self, field, convert(self))

    record.__init__ = init
