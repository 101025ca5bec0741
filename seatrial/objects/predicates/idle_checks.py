"""Find the checks in a user's source that have the same result whatever the state is.

Each is refused, so only code that no correct program needs is reported.
"""

import ast
import sys
from collections.abc import Collection, Iterable, Iterator, Mapping
from functools import lru_cache
from itertools import chain, pairwise
from types import CodeType, FunctionType

from seatrial.objects.inspection.origin import location
from seatrial.support._syntax import syntax_of
from seatrial.support.annotations import class_annotations

LACKS_ALL = (
    "this assertion tests a generator or collection instead of its items; put all(…) around that, "
    "or len(…) to ask for any item"
)
LACKS_ASSERT = "the result of this condition is discarded; put assert before it"
TESTS_TUPLE = "this assertion tests a tuple, which is always true; write `assert condition, message`"


def idle_checks(codes: Iterable[CodeType], classes: Collection[type]) -> Iterator[str]:
    """Yield an error for each check in some code that cannot fail, such as ``assert (x for x in y)``.

    `classes` are those of the objects that the code may read.
    """
    members = [item for cls in classes for base in cls.__mro__ for item in vars(base).items()]
    fields = {name for name, value in members if not isinstance(value, FunctionType)}
    fields.update(*map(class_annotations, classes))
    methods = frozenset(name for name, _ in members) - fields
    for code in codes:
        lines = {line for _, _, line in code.co_lines()}
        for line, problem in _problems(syntax_of(code.co_filename), methods).items():
            if line in lines:
                yield f"{problem} ({location(code, line)})"


def texts_looked_up(nodes: Iterable[ast.AST], variables: Mapping[str, object]) -> Iterator[tuple[str, str]]:
    """Yield a field's name with each string of a set in which it is looked up, as in ``x.role in {"a"}``.

    A misspelt one cannot be noticed when the test runs, because a set compares only hashes.
    """
    for node in nodes:
        match node:
            case ast.Compare(ast.Attribute(owner, name), [ast.In() | ast.NotIn()], [container]):
                if ast.unparse(owner) != "self":
                    yield from (
                        (name, item) for item in _known_items(container, variables) if type(item) is str
                    )


def _known_items(container: ast.expr, variables: Mapping[str, object]) -> Iterable[object]:
    """Return the items of a set or the keys of a dictionary, as far as no code has to run to know them."""
    match container:
        case ast.Set(items) | ast.Dict(items):
            return [item.value for item in items if isinstance(item, ast.Constant)]
        case ast.Name(name) if isinstance(value := variables.get(name), set | frozenset | dict):
            return value
    return ()


def with_helpers(codes: Iterable[object], owner: type) -> list[CodeType]:
    """Return some code objects and the helpers that they name, transitively.

    Helpers are the methods of `owner` and the functions of its module that are in the same file.
    """
    namespaces = (sys.modules.get(owner.__module__), *owner.__mro__)
    members = [getattr(namespace, "__dict__", {}) for namespace in namespaces]
    found = [code for code in codes if isinstance(code, CodeType)]
    for code in found:
        named = (own.get(name) for own in members for name in code.co_names)
        helpers = [item.__code__ for item in named if type(item) is FunctionType]
        found.extend(item for item in helpers if item.co_filename == code.co_filename and item not in found)
    return found


@lru_cache(16)
def _problems(tree: ast.Module, methods: frozenset[str]) -> dict[int, str]:
    problems = dict(_uncalled(tree, methods))
    nodes = list(ast.walk(tree))
    # Alone in a block such as pytest.raises, a comparison is evaluated for its exception.
    guarded = {node.body[0] for node in nodes if isinstance(node, ast.With | ast.Try) and len(node.body) == 1}
    for node in nodes:
        match node:
            case ast.Assert(test=ast.Tuple([_, *_])):
                problems[node.lineno] = TESTS_TUPLE
            case ast.Assert(test=test) if _is_idle(test):
                problems[node.lineno] = LACKS_ALL
            case ast.Expr(value) if _is_condition(value) and node not in guarded:
                problems[node.lineno] = LACKS_ASSERT
        for first, second in pairwise(ast.iter_child_nodes(node)):
            match first, second:
                case ast.Assign([ast.Name(name)], ast.GeneratorExp()), ast.Assert(ast.Name(tested)) as check:
                    if name == tested:
                        problems[check.lineno] = LACKS_ALL
    return problems


def _uncalled(tree: ast.Module, methods: frozenset[str]) -> Iterator[tuple[int, str]]:
    """Yield the line and an error for each test of one of the `methods`, or of a function of the module."""
    nodes = list(ast.walk(tree))
    # The type of an object is unknown, so a name that the file also gives to a value proves nothing.
    assigned = set(map(_assigned_name, nodes))
    functions = {node.name for node in tree.body if isinstance(node, ast.FunctionDef)}
    for tested in chain.from_iterable(map(_tested_by, nodes)):
        match tested:
            case ast.Attribute(attr=name) | ast.Name(name) if name not in assigned:
                if name in (functions if isinstance(tested, ast.Name) else methods):
                    yield tested.lineno, f"{name} is tested, but not called; write {name}(…)"


def _assigned_name(node: ast.AST) -> str | None:
    """Return the name of the variable, attribute, parameter or keyword to which a node gives a value."""
    match node:
        case ast.Name(name, ast.Store()) | ast.Attribute(_, name, ast.Store()):
            return name
        case ast.arg() | ast.keyword():
            return node.arg
    return None


def _tested_by(node: ast.AST) -> list[ast.expr]:
    """Return the expressions that a node takes for true or false, compares with a constant, or discards."""
    match node:
        case (
            ast.Assert(test) | ast.If(test) | ast.IfExp(test) | ast.UnaryOp(ast.Not(), test) | ast.Expr(test)
        ):
            return test.values if isinstance(test, ast.BoolOp) else [test]
        case ast.BoolOp(values=[*tests, _]) | ast.comprehension(ifs=tests):
            return tests  # a last operand may be a default, as in ``key or self.rank``
        case ast.Call(ast.Name("all" | "any"), [ast.GeneratorExp(item) | ast.ListComp(item)]):
            return item.values if isinstance(item, ast.BoolOp) else [item]
        case ast.Compare(left, [ast.Eq() | ast.NotEq()], [ast.Constant()]):
            return [left]
    return []


def _is_condition(value: ast.expr) -> bool:
    """Return whether an expression serves only to give a bool, unlike a call that may have an effect."""
    match value:
        case ast.BoolOp(values=[*_, last]) | ast.Tuple([last, *_]):
            return _is_condition(last)
        case ast.Call(ast.Name("all" | "any"), [ast.GeneratorExp(item) | ast.ListComp(item)]):
            return not isinstance(item, ast.Call)
        case ast.Compare() | ast.UnaryOp(ast.Not()):
            return True
    return False


def _is_idle(test: ast.expr) -> bool:
    """Return whether an asserted expression tests a generator or a collection instead of its items."""
    match test:
        case ast.GeneratorExp() | ast.Call(func=ast.Name(id="map" | "filter")):
            return True
        case ast.ListComp(item, loops) | ast.SetComp(item, loops):
            has_filter = any(loop.ifs for loop in loops)  # it may ask whether anything passes that
            is_condition = isinstance(item, ast.Compare | ast.BoolOp | ast.UnaryOp)
            return is_condition or not (has_filter or isinstance(item, ast.Name))
        case ast.Call(ast.Name("all" | "any"), [ast.GeneratorExp(item) | ast.ListComp(item)]):
            return _is_idle(item)
        case ast.BoolOp(values=operands):
            return any(map(_is_idle, operands))
    return False
