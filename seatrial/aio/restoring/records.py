"""Tell the global variables of the test from those of the program, by analyzing the code that uses them.

A test may keep its own data in a global, such as a list of acknowledged writes that an invariant reads. This
is called a *record*. All hosts are meant to share it, so it must not be mistaken for shared state of the
program. A global that collects data over all runs, such as a counter of elections, is a *result*, and must
not be restored.

Nothing declares either kind. This module infers them from the bytecode and the source of the test, so its
answers are heuristics.
"""

import ast
import sys
from collections.abc import Callable, Collection, Iterable, Iterator
from functools import cache, lru_cache
from itertools import chain, pairwise
from linecache import getlines
from types import CodeType, FunctionType, ModuleType
from typing import Any

from seatrial.aio.definition import Definition
from seatrial.aio.restoring.bound_methods import unwrapped
from seatrial.aio.restoring.cells import is_library, methods_of, modules_used_by, names_in, package_of
from seatrial.objects.inspection.instructions import Op, instructions_of

_SET_UP = frozenset({"before_run", "setup_method", "teardown_method"})
_ADDING_METHODS = frozenset({"append", "extend", "add", "update", "clear"})
_DATA_MODULES = frozenset({"builtins", "collections", "itertools", "types"})
_GLOBAL_ACCESSES = frozenset({Op.GLOBAL, Op.STORE_GLOBAL, Op.DELETE_GLOBAL})
_MEMBER_ACCESSES = frozenset({Op.ATTRIBUTE, Op.STORE_ATTRIBUTE, Op.DELETE_ATTRIBUTE})

Variables = set[tuple[str, str]]
"""A set of (owner, name) pairs. The owner is a module's name, a class's repr, `_SELF` or `_UNKNOWN`."""

_SELF = "<self>"
_UNKNOWN = ""


def split_path(path: str) -> tuple[str, str]:
    """Split a dotted path into its longest prefix that is an imported module, and the name after that.

    For example, ``"store.Node.peers"`` gives ``("store", "Node")``. The module is empty if there is no such
    prefix, and the name is empty if the whole path is a module.
    """
    module = path
    name = ""
    while module and module not in sys.modules:
        module, _, name = module.rpartition(".")
    return module, name


def is_within(path: str, variables: Collection[str]) -> bool:
    """Return whether a dotted path, or one of its dotted prefixes, is in `variables`."""
    while variables and path:
        if path in variables:
            return True
        path = path.rpartition(".")[0]
    return False


def is_in_library(path: str) -> bool:
    """Return whether a path begins with a module of an installed package."""
    module = split_path(path)[0]
    return bool(module) and is_library(sys.modules[module])


def variables_in(
    code: CodeType,
    module: str,
    *,
    is_deep: bool = True,
    receiver: str = "",
    outer: dict[str, str] | None = None,
) -> Variables:
    """Return the globals and attributes that a code object uses.

    Args:
        code: The code of a function.
        module: The name of the module that has its globals.
        is_deep: Whether to include nested functions.
        receiver: The name of the ``self`` parameter, if the function is a method.
        outer: The modules that the enclosing function imports, by the names of their local variables.
    """
    found: Variables = set()
    local_modules = {name: item for name, item in (outer or {}).items() if name in code.co_freevars}
    local_modules |= {name: item for name, item in _local_modules(code) if name}
    imported = ""
    owner = _UNKNOWN
    value = None
    for instruction in instructions_of(code):
        name = str(instruction.value)
        if instruction.kind is Op.IMPORT:
            imported = name
            found.add((imported, ""))
            continue
        if instruction.kind in _GLOBAL_ACCESSES:
            owner = module
        elif instruction.imports_name:
            owner = imported
        elif instruction.kind not in _MEMBER_ACCESSES:
            owner = local_modules.get(instruction.loaded, _UNKNOWN)
            owner = _SELF if receiver and instruction.loaded == receiver else owner
            value = None
            continue
        elif issubclass(type(value), type):
            owner = _class_with(name, value)
        found.add((owner, name))
        value = _value_of(owner, name)
        owner = value.__name__ if type(value) is ModuleType else _UNKNOWN
    inner = [constant for constant in code.co_consts if is_deep and isinstance(constant, CodeType)]
    return found.union(*(variables_in(constant, module, outer=local_modules) for constant in inner))


def _local_modules(code: CodeType) -> Iterator[tuple[str, str]]:
    """Yield each variable that an import in a function binds to a module, with the name of that module."""
    imported = ""
    for instruction, following in pairwise(instructions_of(code)):
        if instruction.kind is Op.IMPORT:
            imported = instruction.value
            yield following.stored, package_of(imported)
        elif instruction.imports_name:
            value = _value_of(imported, instruction.value)
            if type(value) is ModuleType:  # from package import module
                yield following.stored, value.__name__
            elif value is None and imported.endswith(f".{instruction.value}"):  # import a.b as name
                yield following.stored, imported


def _class_with(name: str, cls: Any) -> str:
    """Return the owner of an attribute that is accessed through a class, which may inherit it."""
    bases = cls.__mro__ if issubclass(type(cls), type) else ()
    return next((type.__repr__(base) for base in bases if name in vars(base)), _UNKNOWN)


def _leads_to(path: str, variables: Variables) -> bool:
    """Return whether the module variable at the start of a path is in `variables`, under any name.

    Another name counts if it refers to the same object, unless that is a number, a string or None.
    """
    module, name = split_path(path)
    value = _value_of(module, name)
    is_object = not isinstance(value, int | float | str | None)
    return (module, name) in variables or (is_object and any(_value_of(*item) is value for item in variables))


def _value_of(module: str, name: str) -> object:
    return unwrapped(vars(sys.modules[module]).get(name)) if module in sys.modules else None


class Records:
    """Classifies global variables by the way in which a test uses them.

    A variable is a record if a check uses it. A variable of the test's own module is also a record if an
    operation, ``boot`` or another method uses it, apart from the set-up methods.

    Attributes:
        modules: The modules of the test's classes.
        used_by_checks: The variables that the checks and their helper functions use.
        named_by_before_run: The names in ``before_run`` and its helper functions, which usually reset them.
    """

    def __init__(self, definition: Definition) -> None:
        cls = type(definition.test)
        self.modules = {base.__module__ for base in cls.__mro__} & sys.modules.keys()
        self.modules -= sys.stdlib_module_names
        self.used_by_checks: Variables = set()
        self._used_by_others: Variables = set()
        self._used_by_set_up: Variables = set()
        self.named_by_before_run: set[str] = set()
        self._used_by_tests: Variables = set()
        self._listed = definition.shared_globals
        self._methods = [*methods_of(cls)]
        for module in self.modules:
            for name, value in vars(sys.modules[module]).items():
                if name.startswith("test") and type(value) is FunctionType:
                    self._used_by_tests |= variables_in(value.__code__, value.__globals__["__name__"])
        checks = {check.name for check in (*definition.invariants, *definition.recovery_checks)}
        for method in self._methods:
            code = method.__code__
            self._used_by_tests |= variables_in(code, method.__globals__["__name__"])
            if code.co_name == "before_run":
                self.named_by_before_run |= {name for _, name in self._follow(method, set())}
            if code.co_name in checks:
                self._follow(method, self.used_by_checks)
            elif code.co_name in definition.operations:
                self._follow(method, self._used_by_others, is_deep=False)
            elif code.co_name in _SET_UP:
                self._follow(method, self._used_by_set_up)
            else:
                self._used_by_others |= variables_in(code, method.__globals__["__name__"], is_deep=False)

    def has(self, path: str) -> bool:
        """Return whether a path names a record, or something inside one. A callable is never a record."""
        module, name = split_path(path)
        return bool(module) and not callable(_value_of(module, name)) and self.is_used(path)

    def is_used(self, path: str) -> bool:
        """Return whether the test uses a variable as it would a record, even if the value is callable."""
        module, name = split_path(path)
        is_own = module in self.modules and (module, name) in self._used_by_others
        return is_own or _leads_to(path, self.used_by_checks)

    def may_check(self, attribute: str) -> bool:
        """Return whether a check uses an attribute of an object that may be a ``host.app``."""
        return (_UNKNOWN, attribute) in self.used_by_checks

    def is_listed(self, path: str) -> bool:
        """Return whether ``shared_globals`` covers a variable."""
        return is_within(path, self._listed)

    def result_filter(self, modules: list[ModuleType]) -> Callable[[str, object, object], bool]:
        """Return a predicate that tells whether a variable is a result, which collects data over all runs.

        The predicate takes the variable's path, value and holder. A result is either data in the test's
        module that its methods or test functions name, or data that runs write but never read. A variable
        that ``boot`` or an operation reads, such as a cache, is not a result unless the test's set-up names
        it.
        """
        visible = {"abc", "argparse", "builtins", "types", *(module.__name__ for module in modules)}
        written: set[str] = set()
        read: set[str] = set()
        for module in modules:
            for name, is_write in _accesses(source_of(module), is_test=module.__name__ in self.modules):
                (written if is_write else read).add(name)

        def is_result(path: str, value: object, holder: object) -> bool:
            owner, _, name = path.rpartition(".")
            origin = type(value).__module__
            if callable(value) or type(holder).__module__ not in visible:
                return False  # the methods of a library's object may read its attributes
            is_for_checks = (owner, name) in self.used_by_checks and (owner, name) not in self._used_by_others
            is_input = name in read and not is_for_checks and (owner, name) not in self._used_by_set_up
            if owner in self.modules and not is_input and _leads_to(path, self._used_by_tests):
                return origin in _DATA_MODULES or origin in self.modules
            return origin in _DATA_MODULES and name in written and name not in read

        return is_result

    def named_by_fixtures(self) -> set[str]:
        """Return the names that the test's fixtures and set-up functions may assign."""
        names: set[str] = set()
        for node in chain.from_iterable(map(ast.walk, self._functions_of_tests(_is_set_up))):
            match node:
                case ast.Attribute(attr=name, ctx=ast.Store()) | ast.Constant(str(name)):
                    names.add(name)
                case ast.Global(declared):
                    names.update(declared)
        return names

    def named_after_test(self, modules: list[ModuleType]) -> set[str]:
        """Return the names that test functions, fixtures and teardown functions use.

        If one of these names is a function in `modules`, the names in that function are included.
        """
        used = {module.__name__ for module in modules if not is_library(module)} - self.modules
        others = [
            name
            for name, module in [*sys.modules.items()]
            if _is_test_module(name) and not used.isdisjoint(modules_used_by(module))
        ]
        functions = self._functions_of_tests(_is_called_by_pytest, others)
        names = {name for function in functions for name, _ in _accesses_in(function)}
        values = (vars(module).get(name) for module in modules for name in names)
        return names.union(*(names_in(value.__code__) for value in values if type(value) is FunctionType))

    def _functions_of_tests(
        self, is_wanted: Callable[[ast.AST], bool], others: Iterable[str] = ()
    ) -> list[ast.AST]:
        conftests = [name for name in [*sys.modules] if name.endswith("conftest")]
        sources = (source_of(sys.modules[name]) for name in {*self.modules, *conftests, *others})
        return [function for source in sources for function in _functions_in(source, is_wanted)]

    def _follow(self, function: FunctionType, found: Variables, *, is_deep: bool = True) -> Variables:
        """Add the variables that a function and its helpers use to `found`, and return that set."""
        code = function.__code__
        is_method = code.co_argcount and function in self._methods
        receiver = code.co_varnames[0] if is_method else ""
        new = variables_in(code, function.__globals__["__name__"], is_deep=is_deep, receiver=receiver) - found
        found |= new
        for variable in new:
            helper = _value_of(*variable)
            if type(helper) is FunctionType and helper.__module__ in self.modules:
                self._follow(helper, found)
        return found


def source_of(module: ModuleType) -> str:
    """Return the source of a module, or ``""`` if it is not available."""
    return "".join(getlines(vars(module).get("__file__") or ""))


def statements(source: str) -> list[ast.AST]:
    """Parse a module's source, and return its top-level statements. Invalid source has none."""
    try:
        return [*ast.parse(source).body]
    except (SyntaxError, ValueError):  # a compiled module
        return []


@lru_cache(64)
def _functions_in(source: str, is_wanted: Callable[[ast.AST], bool]) -> list[ast.AST]:
    """Return some functions of a module. The tests of a project share their modules, so this is cached."""
    return [node for item in statements(source) for node in ast.walk(item) if is_wanted(node)]


@cache
def _accesses(source: str, *, is_test: bool) -> set[tuple[str, bool]]:
    """Return the names that the functions of a module use in a run, each with whether it is a write.

    In a test module, the functions that pytest calls are left out. A function that the module itself calls is
    included even if it is named like a test, as ``test_and_set`` is.
    """
    pending = statements(source)
    nodes = chain.from_iterable(map(ast.walk, pending))
    called = {variable_name(node.func) for node in nodes if isinstance(node, ast.Call)}
    found: set[tuple[str, bool]] = set()
    while pending:
        node = pending.pop()
        if not isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda):
            pending += ast.iter_child_nodes(node)
        elif not (is_test and _is_called_by_pytest(node)) or getattr(node, "name", "") in called:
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
    """Yield each name that a node uses, and whether that use is only a write.

    A read that only serves to update the same variable counts as a write. For example,
    ``counts[key] = counts.get(key, 0) + 1`` only writes ``counts``. `written` is the source of the variable
    that the enclosing statement updates.
    """
    match node:
        case ast.Assign(targets=[target]) | ast.AugAssign(target=target):
            written = _expression(target)
        case ast.Expr(ast.Call(ast.Attribute(target, method))) if method in _ADDING_METHODS:
            written = _expression(target)
        case ast.If(ast.Compare(ops=[ast.Gt() | ast.Lt()]), [ast.Assign([target], value)], []):
            if ast.unparse(value) in map(ast.unparse, ast.walk(node.test)):
                written = _expression(target)  # a maximum or a minimum
        case ast.Name(name) | ast.Attribute(attr=name):
            yield name, written.endswith(name) and ast.unparse(node) == written
        case ast.BoolOp() | ast.IfExp() | ast.Await():  # the old value may decide what happens
            written = ""
        case ast.Constant(str(name)):  # as for getattr
            yield name, False
    for child in ast.iter_child_nodes(node):
        yield from _accesses_in(child, written)


def variable_name(target: ast.AST) -> str:
    """Return the name of the variable or attribute that an assignment changes: ``b`` for ``a.b[key]``."""
    return _expression(target).rpartition(".")[2]


def _expression(target: ast.AST) -> str:
    """Return the source of an assignment's target without its subscripts: ``a.b`` for ``a.b[key]``."""
    return _expression(target.value) if isinstance(target, ast.Subscript) else ast.unparse(target)
