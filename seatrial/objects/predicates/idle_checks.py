"""Find some common slips in a user's source that keep a check from failing.

`seatrial.objects.runtime.checks` judges the values that the code produces. This module adds what no value
shows, such as a test that the compiler has removed, and serves lemmas and asyncio tests, which have no hooks.
Each finding is refused, so a pattern that correct code is likely to have is left out.
"""

import ast
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import pairwise
from types import FunctionType

from seatrial.core.errors import MAX_LISTED, closest_match, suggest_name
from seatrial.objects.inspection.bytecode import Body
from seatrial.objects.inspection.origin import location
from seatrial.objects.reason import LACKS_ALL, TESTS_MESSAGE
from seatrial.support.annotations import class_annotations
from seatrial.support.syntax import syntax_of

Choices = Mapping[str, Sequence[str]]
"""The strings that a field can match, by its name."""

NEAR_MISS = 0.8
"""The similarity from which a string is taken for a typo of another: "leder" is one, "learner" is not."""

LACKS_ASSERT = "the result of this condition is discarded; put assert before it"
TESTS_TUPLE = (
    "this tests a tuple, which is always true; test the condition alone, as in `assert condition, message`"
)


def idle_checks(
    bodies: Iterable[Body],
    classes: tuple[type, ...] = (),
    choices: Choices | None = None,
    *,
    is_property: bool = False,
) -> Iterator[str]:
    """Yield an error for each check in the user's code that cannot fail, such as ``assert (x for x in y)``.

    `classes` are those of the objects other than ``self`` that the code may read. With `choices`, the
    `misspellings` count too. A property may pass messages to ``all``, because it reads them as false.
    """
    for body in bodies:
        if body.is_user_code:
            tree = syntax_of(body.code.co_filename)
            problems = _uncalled(tree, classes, body.classes) | _problems(tree)
            problems |= _tested_messages(tree, is_property=is_property)
            if choices:
                problems |= dict(misspellings(_nodes(tree), body.variables, choices))
            for _, _, line in body.code.co_lines():
                if line in problems:
                    yield f"{problems[line]} ({location(body.code, line)})"


def misspellings(
    nodes: Iterable[ast.AST], variables: Mapping[str, object], choices: Choices
) -> Iterator[tuple[int, str]]:
    """Yield the line and an error for each misspelt string in a lookup such as ``x.role in {"Leader"}``.

    It cannot be noticed when the lookup runs, because a set compares only hashes. A set may also list values
    that the model lacks, as long as it has a valid one and none looks like a typo of one that is missing.
    """
    for node in nodes:
        match node:
            case ast.Compare(ast.Attribute(owner, name), [ast.In() | ast.NotIn()], [container]) if (
                name in choices and ast.unparse(owner) != "self"
            ):
                values = choices[name]
                texts = {item for item in _known_items(container, variables) if type(item) is str}
                missing = [value.lower() for value in values if value not in texts]
                for text in sorted(texts.difference(values)):
                    if texts.isdisjoint(values) or closest_match(text.lower(), missing, NEAR_MISS):
                        hint = suggest_name(text, values[:MAX_LISTED])
                        yield node.lineno, f"{name} is never {text!r}; {hint}"


def _known_items(container: ast.expr, variables: Mapping[str, object]) -> Iterable[object]:
    """Return the items of a set or the keys of a dictionary, as far as no code has to run to know them."""
    match container:
        case ast.Set(items) | ast.Dict(items):
            return [item.value for item in items if isinstance(item, ast.Constant)]
        case ast.Name(name) if isinstance(value := variables.get(name), set | frozenset | dict):
            return value
    return ()


@lru_cache(16)
def _nodes(tree: ast.Module) -> list[ast.AST]:
    return list(ast.walk(tree))


@lru_cache(16)
def _problems(tree: ast.Module) -> dict[int, str]:
    """Return an error by line for each slip that the syntax alone shows."""
    nodes = _nodes(tree)
    problems = {}
    # Alone in a block such as pytest.raises, a comparison is evaluated for its exception.
    guarded = {node.body[0] for node in nodes if isinstance(node, ast.With | ast.Try) and len(node.body) == 1}
    for node in nodes:
        match node:
            case ast.Assert(ast.Tuple([_, *_])) | ast.Call(ast.Name("all"), [ast.GeneratorExp(ast.Tuple())]):
                problems[node.lineno] = TESTS_TUPLE
            case ast.Assert(test) | ast.Call(
                ast.Name("all" | "any"), [ast.GeneratorExp(test) | ast.ListComp(test)]
            ) if _is_idle(test):
                problems[node.lineno] = LACKS_ALL
            case ast.Expr(value) if _is_condition(value) and node not in guarded:
                problems[node.lineno] = LACKS_ASSERT
        for first, second in pairwise(ast.iter_child_nodes(node)):
            match first, second:
                case ast.Assign([ast.Name(name)], ast.GeneratorExp()), ast.Assert(ast.Name(tested)) as check:
                    if name == tested:
                        problems[check.lineno] = LACKS_ALL
    return problems


@lru_cache(16)
def _tested_messages(tree: ast.Module, *, is_property: bool) -> dict[int, str]:
    """Return an error by line for each test of ``condition or "message"``, which Python compiles away."""
    nodes = (node for node in _nodes(tree) if not (is_property and isinstance(node, ast.Call)))
    return {test.lineno: TESTS_MESSAGE for node in nodes for test in _tested_by(node) if _has_message(test)}


def _has_message(test: ast.expr) -> bool:
    match test:
        case ast.BoolOp(ast.And(), [*_, last]):
            return _has_message(last)
        case (
            ast.BoolOp(ast.Or(), [*_, text])
            | ast.IfExp(_, ast.Constant(True), text)
            | ast.IfExp(_, text, ast.Constant(True))
        ):
            return isinstance(text, ast.JoinedStr) or (
                isinstance(text, ast.Constant) and type(text.value) is str and text.value != ""
            )
    return False


def _methods_of(classes: Collection[type]) -> set[str]:
    """Return the names that are methods in some of the classes, and fields in none."""
    members = [item for cls in classes for base in cls.__mro__ for item in vars(base).items()]
    fields = {name for name, value in members if not isinstance(value, FunctionType)}
    return {name for name, _ in members}.difference(fields, *map(class_annotations, classes))


@lru_cache(16)
def _uncalled(tree: ast.Module, classes: tuple[type, ...], own_classes: tuple[type, ...]) -> dict[int, str]:
    """Return an error by line for each test of a method, or of a function of the module.

    `own_classes` are the classes of ``self``, and `classes` all others.
    """
    methods, own_methods = _methods_of(classes), _methods_of(own_classes)
    functions = {node.name for node in tree.body if isinstance(node, ast.FunctionDef)}
    problems = {}
    for tested in _conditions(tree):
        match tested:
            case ast.Attribute(ast.Name("self"), name):
                callables = own_methods
            case ast.Attribute(attr=name):
                callables = methods
            case ast.Name(name):
                callables = functions
            case _:
                continue
        # The type of an object is unknown, so a name that the file also gives to a value proves nothing.
        if name in callables and name not in map(_assigned_name, _nodes(tree)):
            problems[tested.lineno] = f"{name} is tested, but not called; write {name}(…)"
    return problems


@lru_cache(16)
def _conditions(tree: ast.Module) -> list[ast.expr]:
    return [tested for node in _nodes(tree) for tested in _used_as_condition(node)]


def _assigned_name(node: ast.AST) -> str | None:
    """Return the name of the variable, attribute, parameter or keyword to which a node gives a value."""
    match node:
        case ast.Name(name, ast.Store()) | ast.Attribute(_, name, ast.Store()):
            return name
        case ast.arg() | ast.keyword():
            return node.arg
    return None


def _tested_by(node: ast.AST) -> list[ast.expr]:
    """Return the expressions that a node takes for true or false."""
    match node:
        case (
            ast.Assert(test)
            | ast.If(test)
            | ast.IfExp(test)
            | ast.UnaryOp(ast.Not(), test)
            | ast.Call(ast.Name("all" | "any"), [ast.GeneratorExp(test) | ast.ListComp(test)])
        ):
            return [test]
        case ast.BoolOp(values=[*tests, _]) | ast.comprehension(ifs=tests):
            return tests  # a last operand may be a default, as in ``key or self.rank``
    return []


def _used_as_condition(node: ast.AST) -> list[ast.expr]:
    """Return the operands that a node takes for true or false, compares with a constant, or discards."""
    match node:
        case ast.Expr(value) | ast.Compare(value, [ast.Eq() | ast.NotEq()], [ast.Constant()]):
            tests = [value]
        case _:
            tests = _tested_by(node)
    return [test.values[-1] if isinstance(test, ast.BoolOp) else test for test in tests]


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
    """Return whether a tested expression is a generator, or a collection of conditions."""
    match test:
        case ast.GeneratorExp() | ast.Call(func=ast.Name(id="map" | "filter")):
            return True
        case ast.ListComp(item, loops) | ast.SetComp(item, loops):
            has_filter = any(loop.ifs for loop in loops)  # it may ask whether anything passes that
            is_condition = isinstance(item, ast.Compare | ast.BoolOp | ast.UnaryOp)
            return is_condition or (isinstance(item, ast.Call) and not has_filter)
        case ast.BoolOp(values=operands):
            return any(map(_is_idle, operands))
    return False
