"""Recognize the global variables in which a test keeps its own records, such as acknowledged writes."""

import ast
import sys
from collections.abc import Callable, Collection, Iterable, Iterator
from functools import cache
from linecache import getlines
from types import FunctionType, ModuleType

from seatrial.aio.definition import Definition
from seatrial.aio.restoring.cells import is_library, method_codes, modules_used_by, names_in

_SET_UP = frozenset({"before_run", "setup_method", "teardown_method"})
_ADDING_METHODS = frozenset({"append", "extend", "add", "update", "clear"})
_DATA_MODULES = frozenset({"builtins", "collections", "itertools", "types"})


def split_path(path: str) -> tuple[str, str]:
    """Return the imported module with which a dotted path begins, and the next name. Each may be empty."""
    module = path
    name = ""
    while module and module not in sys.modules:
        module, _, name = module.rpartition(".")
    return module, name


def is_within(path: str, variables: Collection[str]) -> bool:
    """Return whether a dotted path leads to one of some variables, or into one."""
    while variables and path:
        if path in variables:
            return True
        path = path.rpartition(".")[0]
    return False


def is_in_library(path: str) -> bool:
    """Return whether a path begins with a module of an installed package."""
    module = split_path(path)[0]
    return bool(module) and is_library(sys.modules[module])


class Records:
    """A variable is a record if a check names it, or if it is in the test's module and any method does.

    Attributes:
        modules: The modules of the test's classes.
        named_by_checks: The variables and attributes that the checks and their helper functions name.
        named_by_before_run: The same for ``before_run``, which usually resets them.
    """

    def __init__(self, definition: Definition) -> None:
        cls = type(definition.test)
        self.modules = {base.__module__ for base in cls.__mro__} & sys.modules.keys()
        self.modules -= sys.stdlib_module_names
        self.named_by_checks: set[str] = set()
        self._named_by_others: set[str] = set()
        self._named_by_set_up: set[str] = set()
        self.named_by_before_run: set[str] = set()
        self._named_by_tests: set[str] = set()
        self._listed = definition.shared_globals
        for module in self.modules:
            for name, value in vars(sys.modules[module]).items():
                if name.startswith("test") and type(value) is FunctionType:
                    self._named_by_tests |= names_in(value.__code__)
        checks = {check.name for check in (*definition.invariants, *definition.recovery_checks)}
        for code in method_codes(cls):
            self._named_by_tests |= names_in(code)
            if code.co_name == "before_run":
                self._add_with_helpers(self.named_by_before_run, names_in(code))
            if code.co_name in checks:
                self._add_with_helpers(self.named_by_checks, names_in(code))
            elif code.co_name in definition.operations:
                self._add_with_helpers(self._named_by_others, code.co_names)
            elif code.co_name in _SET_UP:
                self._add_with_helpers(self._named_by_set_up, names_in(code))
            else:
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

    def is_listed(self, path: str) -> bool:
        """Return whether ``shared_globals`` covers a variable."""
        return is_within(path, self._listed)

    def is_fake(self, path: str, value: object = None) -> bool:
        """Return whether the test both defines and resets a variable, as for a fake database."""
        is_own = split_path(path)[0] in self.modules or type(value).__module__ in self.modules
        return is_own and not callable(value) and path.rpartition(".")[2] in self._named_by_set_up

    def result_filter(self, modules: list[ModuleType]) -> Callable[[str, object], bool]:
        """Return a function that tells whether a variable may collect results over all runs.

        Such a variable is data of the test's module that its tests name, or data that runs only write.
        One that ``boot`` or an operation reads, such as a cache, is not, unless the test's set-up names it.
        """
        written: set[str] = set()
        read: set[str] = set()
        for module in modules:
            for name, is_write in _accesses(source_of(module), is_test=module.__name__ in self.modules):
                (written if is_write else read).add(name)

        def is_result(path: str, value: object) -> bool:
            owner, _, name = path.rpartition(".")
            origin = type(value).__module__
            if callable(value):
                return False
            is_for_checks = name in self.named_by_checks and name not in self._named_by_others
            is_input = name in read and not is_for_checks and name not in self._named_by_set_up
            if owner in self.modules and name in self._named_by_tests and not is_input:
                return origin in _DATA_MODULES or origin in self.modules
            return origin in _DATA_MODULES and name in written and name not in read

        return is_result

    def named_by_fixtures(self) -> set[str]:
        """Return the names that the test's fixtures and set-up functions may assign."""
        return self._named_in_tests(_is_set_up)

    def named_after_test(self, modules: list[ModuleType]) -> set[str]:
        """Return the names that other tests and fixtures use, also through a function of some modules."""
        used = {module.__name__ for module in modules if not is_library(module)} - self.modules
        others = [
            name
            for name, module in [*sys.modules.items()]
            if _is_test_module(name) and not used.isdisjoint(modules_used_by(module))
        ]
        names = self._named_in_tests(_is_called_by_pytest, others)
        values = (vars(module).get(name) for module in modules for name in names)
        return names.union(*(names_in(value.__code__) for value in values if type(value) is FunctionType))

    def _named_in_tests(self, is_wanted: Callable[[ast.AST], bool], others: Iterable[str] = ()) -> set[str]:
        conftests = [name for name in [*sys.modules] if name.endswith("conftest")]
        sources = (source_of(sys.modules[name]) for name in {*self.modules, *conftests, *others})
        nodes = (node for source in sources for item in statements(source) for node in ast.walk(item))
        return {name for node in nodes if is_wanted(node) for name, _ in _accesses_in(node)}

    def _add_with_helpers(self, found: set[str], names: Iterable[str]) -> None:
        for name in set(names) - found:
            found.add(name)
            for module in self.modules:
                helper = vars(sys.modules[module]).get(name)
                if type(helper) is FunctionType and helper.__module__ == module:
                    self._add_with_helpers(found, names_in(helper.__code__))


def source_of(module: ModuleType) -> str:
    """Return the source of a module, which may be empty."""
    return "".join(getlines(vars(module).get("__file__") or ""))


def statements(source: str) -> list[ast.AST]:
    """Return the top-level statements of a module."""
    try:
        return [*ast.parse(source).body]
    except (SyntaxError, ValueError):  # a compiled module
        return []


@cache
def _accesses(source: str, *, is_test: bool) -> set[tuple[str, bool]]:
    """Return the names that the functions of a module use in a run, each with whether it is a write."""
    pending = statements(source)
    found: set[tuple[str, bool]] = set()
    while pending:
        node = pending.pop()
        if not isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda):
            pending += ast.iter_child_nodes(node)
        elif not (is_test and _is_called_by_pytest(node)):
            found.update(_accesses_in(node))
    return found


def _is_test_module(name: str) -> bool:
    return name.rpartition(".")[2].startswith("test_") or name.endswith("_test")


def _is_called_by_pytest(node: ast.AST) -> bool:
    return isinstance(node, ast.FunctionDef) and (
        node.name.startswith(("test", "teardown")) or _is_fixture(node)
    )


def _is_set_up(node: ast.AST) -> bool:
    return isinstance(node, ast.FunctionDef) and (node.name.startswith("setup") or _is_fixture(node))


def _is_fixture(node: ast.FunctionDef) -> bool:
    return any("fixture" in ast.unparse(decorator) for decorator in node.decorator_list)


def _accesses_in(node: ast.AST, written: str = "") -> Iterator[tuple[str, bool]]:
    """A statement such as ``counts[key] = counts.get(key, 0) + 1`` only writes ``counts``."""
    match node:
        case ast.Assign(targets=[target]) | ast.AugAssign(target=target):
            written = variable_name(target)
        case ast.Expr(ast.Call(ast.Attribute(target, method))) if method in _ADDING_METHODS:
            written = variable_name(target)
        case ast.If(ast.Compare(ops=[ast.Gt() | ast.Lt()]), [ast.Assign([target], value)], []):
            if ast.unparse(value) in map(ast.unparse, ast.walk(node.test)):
                written = variable_name(target)  # a maximum or a minimum
        case ast.Name(name) | ast.Attribute(attr=name):
            yield name, name == written
        case ast.BoolOp() | ast.IfExp() | ast.Await():  # the old value may decide what happens
            written = ""
        case ast.Constant(str(name)):  # as for getattr
            yield name, False
    for child in ast.iter_child_nodes(node):
        yield from _accesses_in(child, written)


def variable_name(target: ast.AST) -> str:
    """Return the variable or attribute that an assignment changes."""
    while isinstance(target, ast.Subscript):
        target = target.value
    return target.attr if isinstance(target, ast.Attribute) else ast.unparse(target)
