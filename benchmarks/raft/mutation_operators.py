"""Change the source of each Raft rule in every way that a few operators allow. Nobody chooses the bugs."""

import ast
import inspect
from collections.abc import Callable, Iterator
from copy import deepcopy
from functools import cache
from random import Random
from textwrap import dedent
from types import NoneType, UnionType
from typing import Any, Union, get_args, get_origin, get_type_hints

from attrs import evolve

from seatrial.model.raft import rules
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Configuration, Log, Role, ServerId, Value
from seatrial.model.raft.store import Command, numbered_read, numbered_write
from seatrial.model.raft.variants.membership import Membership

SAMPLE_CALLS = 3_000
SERVERS = tuple(ServerId(f"n{number}") for number in range(1, 6))
ATOMS: dict[Any, tuple[Any, ...]] = {
    int: (0, 1, 2, 3),
    bool: (False, True),
    NoneType: (None,),
    Role: (Role.FOLLOWER, Role.CANDIDATE, Role.LEADER),
    ServerId: SERVERS,
    Value: (Value("v1"),),
    Configuration: (Value("v2"),),  # plain Raft has no configurations
}

FEATURE_ATOMS: dict[Any, tuple[Any, ...]] = {
    **ATOMS,
    str: ("a", "b"),
    Command: (numbered_write(1), numbered_read(1), numbered_read(2)),
    Configuration: tuple(
        Configuration(frozenset(SERVERS[:size]), outgoing=frozenset(outgoing), learners=frozenset(learners))
        for size in (1, 2, 3, 4)
        for outgoing in ((), SERVERS[:3])
        for learners in ((), ("n4",))
    ),
}

LAST_TERM = "(term_at({0}, last_index({0})) or 0)"

NUMBERS = {
    "int": ["{0}"],
    "Log": ["last_index({0})", LAST_TERM],
    "tuple[Entry, ...]": ["len({0})"],
    "Entry": ["{0}.term"],
    "Durable": ["{0}.current_term", "last_index({0}.log)", LAST_TERM.format("{0}.log")],
    "Payload": ["{0}.term"],
    "RequestVote": ["{0}.term", "{0}.last_log_index", "{0}.last_log_term"],
    "RequestPreVote": ["{0}.term", "{0}.last_log_index", "{0}.last_log_term"],
    "PreVoteResponse": ["{0}.term"],
    "Snapshot": ["{0}.index", "{0}.term"],
    "RequestVoteResponse": ["{0}.term"],
    "AppendEntriesResponse": ["{0}.term", "{0}.match_index"],
}
"""The terms and indexes that an argument of each type offers."""

WRONG_RESULTS = {
    "bool": ["True", "False"],
    "int": ["{0} + 1", "{0} - 1", "0"],
    "Role": ["Role.FOLLOWER", "Role.CANDIDATE", "Role.LEADER"],
    "VoteResult": ["VoteResult.WON", "VoteResult.LOST", "VoteResult.PENDING"],
    "ServerId | None": ["None"],
    "tuple[int, int]": ["{0}[::-1]", "(0, 0)"],
    "tuple[ServerId, ...]": ["()", "self.servers"],
    "Durable": [
        "evolve({0}, voted_for=None)",
        "evolve({0}, current_term=0)",
        "evolve({0}, log={0}.log[:-1])",
    ],
    "Volatile": ["Volatile(Role.CANDIDATE)", "Volatile(Role.LEADER)", "Volatile(commit_index=1)"],
}

COMPARISONS = {
    ast.Eq: (ast.GtE, ast.LtE, ast.NotEq),
    ast.NotEq: (ast.Gt, ast.Lt, ast.Eq),
    ast.GtE: (ast.Gt, ast.Eq, ast.LtE),
    ast.Gt: (ast.GtE, ast.NotEq, ast.Lt),
    ast.Lt: (ast.LtE, ast.Gt),
    ast.LtE: (ast.Lt, ast.Eq, ast.GtE),
    ast.Is: (ast.IsNot,),
    ast.IsNot: (ast.Is,),
    ast.In: (ast.NotIn,),
    ast.NotIn: (ast.In,),
}

_hints = cache(get_type_hints)


def variants_of(rule: str, protocol: type[Raft] = Raft) -> dict[str, Callable[..., Any]]:
    """Return the changed versions of a rule, by a description. Of those that behave alike, keep the first."""
    correct = getattr(protocol, rule)
    owner = next(cls for cls in protocol.__mro__ if rule in vars(cls))
    source = dedent(inspect.getsource(correct)).replace("super()", f"super({owner.__name__}, self)")
    (definition,) = ast.parse(source).body
    assert isinstance(definition, ast.FunctionDef)
    definition.decorator_list = []
    del definition.body[0]  # the docstring
    calls = _sample_calls(correct) if protocol is Raft else _feature_calls(correct, protocol)
    seen = [_behaviour(correct, calls)]
    variants: dict[str, Callable[..., Any]] = {}
    for position, node in enumerate(_expressions(definition)):
        for replacement in _replacements(node, definition):
            changed = deepcopy(definition)
            _Replace(_expressions(changed)[position], replacement).visit(changed)
            namespace = {
                **vars(rules),
                **vars(inspect.getmodule(owner)),
                "evolve": evolve,
                "__name__": __name__,
            }
            exec(ast.unparse(changed), namespace)  # noqa: S102  # our own source
            behaviour = _behaviour(namespace[rule], calls)
            if behaviour not in seen:
                seen.append(behaviour)
                name = f"{rule}: {ast.unparse(node)} -> {replacement}"
                variants[f"{name} (at {position})" if name in variants else name] = namespace[rule]
    return variants


def _sample_calls(rule: Callable[..., Any]) -> list[tuple[Any, ...]]:
    """Return seeded arguments for a rule, with small terms, indexes and logs."""
    random = Random(0)  # noqa: S311
    types = [kind for name, kind in get_type_hints(rule).items() if name != "return"]
    groups = [Raft(SERVERS[:size], batch) for size in (2, 3, 4, 5) for batch in (1, 2)]
    return [(random.choice(groups), *(_example(kind, random) for kind in types)) for _ in range(SAMPLE_CALLS)]


def _feature_calls(rule: Callable[..., Any], protocol: type[Raft]) -> list[tuple[Any, ...]]:
    """Like `_sample_calls`, with configurations and commands."""
    random = Random(0)  # noqa: S311
    types = [kind for name, kind in get_type_hints(rule).items() if name != "return"]
    calls = []
    for _ in range(SAMPLE_CALLS // 5):
        group = protocol(SERVERS[: random.randint(2, 5)], random.randint(1, 2))
        if isinstance(group, Membership):
            group = group.with_active_configuration(_example(Log, random, FEATURE_ATOMS), random.randrange(3))
        calls.append((group, *(_example(kind, random, FEATURE_ATOMS) for kind in types)))
    return calls


def _example(kind: Any, random: Random, atoms: dict[Any, tuple[Any, ...]] = ATOMS) -> Any:
    origin = get_origin(kind)
    if origin in {Union, UnionType}:
        return _example(random.choice(get_args(kind)), random, atoms)
    if origin is not None:  # a collection
        items = [_example(get_args(kind)[0], random, atoms) for _ in range(random.randrange(4))]
        return tuple(items) if origin is tuple else frozenset(items)
    if kind in atoms:
        return random.choice(atoms[kind])
    return kind(*(_example(field, random, atoms) for field in _hints(kind).values()))


def _behaviour(rule: Callable[..., Any], calls: list[tuple[Any, ...]]) -> tuple[Any, ...]:
    results = []
    for call in calls:
        try:
            results.append(rule(*call))
        except Exception as error:  # noqa: BLE001
            results.append(type(error))
    return tuple(results)


def _expressions(definition: ast.FunctionDef) -> list[ast.expr]:
    return [
        node for statement in definition.body for node in ast.walk(statement) if isinstance(node, ast.expr)
    ]


def _replacements(node: ast.expr, definition: ast.FunctionDef) -> Iterator[str]:
    text = ast.unparse(node)
    types = {item.arg: ast.unparse(item.annotation) for item in definition.args.args if item.annotation}
    numbers = [form.format(name) for name, kind in types.items() for form in NUMBERS.get(kind, ())]
    if text in numbers:  # the wrong term or index
        yield from (*numbers, f"{text} + 1", f"{text} - 1")
    if types.get(text) == "Log" or text == "durable.log":  # the wrong end of the log
        yield from (f"{text}[:-1]", f"{text}[:1]")
    if any(isinstance(item, ast.Return) and item.value is node for item in ast.walk(definition)):
        assert definition.returns is not None
        result = ast.unparse(definition.returns)
        yield from (form.format(f"({text})") for form in WRONG_RESULTS.get(result, ()))
        yield from (name for name, kind in types.items() if kind in result.split(" | ") or kind == result)
    yield from map(ast.unparse, _with_other_operators(node))
    yield from map(ast.unparse, _with_other_fields(node))


def _with_other_operators(node: ast.expr) -> Iterator[ast.expr]:
    match node:
        case ast.Compare(left, [operator], right):
            yield from (ast.Compare(left, [other()], right) for other in COMPARISONS[type(operator)])
        case ast.BoolOp(operator, values):
            yield ast.BoolOp(ast.And() if isinstance(operator, ast.Or) else ast.Or(), values)
            for dropped in values:
                yield ast.BoolOp(operator, [value for value in values if value is not dropped])
        case ast.BinOp(left, _, right):
            yield from (left, right)
        case ast.IfExp(_, body, otherwise):
            yield from (body, otherwise)
        case ast.Call(ast.Name("max" | "min" as name), arguments):
            yield ast.Call(ast.Name("min" if name == "max" else "max"), arguments, [])
            yield from arguments
        case ast.Call(ast.Name("majority"), [size]):
            forms = ("({0} + 1) // 2", "{0} // 2", "2", "{0} - 1")
            yield from (_parse(form.format(ast.unparse(size))) for form in forms)


def _with_other_fields(node: ast.expr) -> Iterator[ast.expr]:
    match node:
        case ast.Subscript(log, index) if not isinstance(index, ast.Slice):  # the wrong entry
            yield from (ast.Subscript(log, ast.Constant(other)) for other in (0, -1))
        case ast.Attribute(owner, "voters"):  # learners count too
            yield ast.BinOp(node, ast.BitOr(), ast.Attribute(owner, "learners"))
        case ast.Attribute(_, "outgoing" | "learners"):
            yield _parse("frozenset()")
        case ast.Attribute(owner, "match_index") if ast.unparse(owner) == "follower":
            yield ast.Attribute(owner, "next_index")


def _parse(text: str) -> ast.expr:
    return ast.parse(text, mode="eval").body


class _Replace(ast.NodeTransformer):
    def __init__(self, old: ast.expr, new: str) -> None:
        self._old = old
        self._new = _parse(new)

    def visit(self, node: ast.AST) -> Any:
        return self._new if node is self._old else self.generic_visit(node)
