"""Released members that are more than another name. The import hook calls each function with its module."""

from functools import wraps
from importlib import import_module
from types import ModuleType
from typing import Any

from seatrial._compat.migrations import released_model

RENDERER = "seatrial.render.formats:notebook_svg"


def patch_core(module: ModuleType) -> None:
    module.__all__.append("hunt")  # for ``import *``


def patch_scenario(module: ModuleType) -> None:
    """Add the hooks by which a scenario replays old traces. `migrations` calls them."""
    module.Scenario.promises = property(lambda scenario: scenario.liveness)
    module.Scenario.with_released_states = lambda self: self.earlier_model() or self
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

    def activate(self: Any, states: Any, lazy: Any) -> list[Any]:  # noqa: ARG001  # every field is loaded
        self.borrowed.clear()
        for state in states:
            self.switches(state.place_)[0]()
        for state in states:
            self.load(self.participants[state.place_], state, self.participants)
        return [self.participants[state.place_] for state in states]

    def deactivate(self: Any, states: Any) -> None:
        for state in states:
            self.switches(state.place_)[1]()

    module.System.activate, module.System.deactivate = activate, deactivate
    module.System.use_sequence_numbers, module.System.sequence_modulus = use_sequence_numbers, 0


def patch_python_actions(module: ModuleType) -> None:
    compile_plain = module.compile_system

    @wraps(compile_plain)
    def compile_system(system: Any) -> Any:
        compiled, modulus = compile_plain(system), system.sequence_modulus
        if not modulus:
            return compiled
        return import_module("seatrial._compat.python_models").with_sequence_numbers(compiled, modulus)

    vars(module)["compile_system"] = compile_system
