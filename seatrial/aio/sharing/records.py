"""Recognize the global variables in which a test keeps its own records, such as acknowledged writes."""

import sys
from collections.abc import Iterable
from types import FunctionType

from seatrial.aio.cells import method_codes, names_in
from seatrial.aio.definition import Definition

_SET_UP = frozenset({"before_run", "setup_method", "teardown_method"})


def split_path(path: str) -> tuple[str, str]:
    """Return the imported module with which a dotted path begins, and the next name. Each may be empty."""
    module = path
    name = ""
    while module and module not in sys.modules:
        module, _, name = module.rpartition(".")
    return module, name


class Records:
    """A variable is a record if a check names it, or if it is in the test's module and any method does.

    Attributes:
        modules: The modules of the test's classes.
        named_by_checks: The variables and attributes that the checks and their helper functions name.
    """

    def __init__(self, definition: Definition) -> None:
        cls = type(definition.test)
        self.modules = {base.__module__ for base in cls.__mro__} & sys.modules.keys()
        self.named_by_checks: set[str] = set()
        self._named_by_others: set[str] = set()
        checks = {check.name for check in (*definition.invariants, *definition.recovery_checks)}
        for code in method_codes(cls):
            if code.co_name in checks:
                self._add_with_helpers(self.named_by_checks, names_in(code))
            elif code.co_name in definition.operations:
                self._add_with_helpers(self._named_by_others, code.co_names)
            elif code.co_name not in _SET_UP:
                self._named_by_others.update(code.co_names)

    def has(self, path: str) -> bool:
        """Return whether a path leads to a record, or into one."""
        module, name = split_path(path)
        if not module or callable(vars(sys.modules[module]).get(name)):
            return False
        if module in self.modules:
            return name in self.named_by_checks or name in self._named_by_others
        is_imported = any(name in vars(sys.modules[own]) for own in self.modules)
        is_qualified = module.rpartition(".")[2] in self.named_by_checks
        return name in self.named_by_checks and (is_imported or is_qualified)

    def _add_with_helpers(self, found: set[str], names: Iterable[str]) -> None:
        for name in set(names) - found:
            found.add(name)
            for module in self.modules:
                helper = vars(sys.modules[module]).get(name)
                if type(helper) is FunctionType and helper.__module__ == module:
                    self._add_with_helpers(found, names_in(helper.__code__))
