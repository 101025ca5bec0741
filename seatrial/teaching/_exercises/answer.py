"""Run a student's Python, and explain its errors by their lines."""

from collections.abc import Iterator
from contextlib import contextmanager
from inspect import isfunction, signature
from textwrap import dedent
from traceback import extract_tb
from typing import Any

from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Entry, Log, ServerId, last_index, term_at
from seatrial.support.text import as_typed, say
from seatrial.teaching._exercises.catalogue import Call

FILE = "<your rule>"


def _term_at(log: Log, index: int) -> int | None:
    if index < 0:
        raise IndexError(f"term_at got the negative index {index}")
    return term_at(log, index)


NAMES = {"Entry": Entry, "Log": Log, "ServerId": ServerId, "last_index": last_index, "term_at": _term_at}


class InvalidAnswerError(Exception):
    """An answer cannot be checked. `sentences` explain why, and `line` is the place to correct."""

    def __init__(self, *sentences: str, line: int | None = None) -> None:
        super().__init__(*sentences)
        self.sentences = sentences
        self.line = line


def protocol_with(rule: str, source: str) -> type[Raft]:
    """Return Raft with the rule that `source` defines. Raises InvalidAnswerError if it defines none."""
    namespace: dict[str, Any] = dict(NAMES)
    with _explained():
        exec(compile(dedent(source), FILE, "exec"), namespace)  # noqa: S102  # in its author's own browser
    function = namespace.get(rule)
    parameters = signature(getattr(Raft, rule)).parameters
    if not isfunction(function) or len(signature(function).parameters) != len(parameters):
        header = f"def {rule}({', '.join(parameters)}):"
        raise InvalidAnswerError(say("Your code must contain this line: {}", as_typed(header)))
    return type("YourRule", (Raft,), {rule: function})


def result_of(protocol: type[Raft], rule: str, call: Call) -> Any:
    """Call a rule. Raises InvalidAnswerError if it fails, or if a number of votes is not a whole number."""
    count, arguments = call
    rules = protocol(tuple(ServerId(f"n{number}") for number in range(1, count + 1)))
    names = [name for name in signature(getattr(Raft, rule)).parameters if name != "self"]
    with _explained(call):
        result = getattr(rules, rule)(*(arguments[name] for name in names))
    is_whole = type(result) in {int, float} and result % 1 == 0
    if result_type(rule) is int and not is_whole:
        problem = say("Your rule returned {}, but must return an integer.", as_typed(f"{result!r:.80}"))
        raise InvalidAnswerError(problem, describe_call(call))
    return result


def result_type(rule: str) -> type[int]:
    """Return bool or int. As elsewhere in Python, None counts as False, and 3.0 as 3."""
    declared: type[int] = signature(getattr(Raft, rule)).return_annotation
    return declared


def with_converted_results(protocol: type[Raft], rule: str) -> type[Raft]:
    """Return a protocol whose rule returns exactly the type that the model expects."""
    function = getattr(protocol, rule)
    convert = result_type(rule)
    return type(protocol.__name__, (Raft,), {rule: lambda *arguments: convert(function(*arguments))})


def describe_call(call: Call) -> str:
    count, arguments = call
    values = [f"{name} = {value!r}" for name, value in arguments.items()] or [f"len(self.servers) = {count}"]
    return say("It was called with {}.", as_typed(", ".join(values)))


@contextmanager
def _explained(*calls: Call) -> Iterator[None]:
    try:
        yield
    except (Exception, SystemExit) as error:
        lines = [frame.lineno for frame in extract_tb(error.__traceback__) if frame.filename == FILE]
        line = lines[-1] if lines else None
        message = str(error)
        if isinstance(error, SyntaxError) and error.filename == FILE:
            line = error.lineno
            message = error.msg
        problem: str = as_typed(f"{type(error).__name__}: {message}".removesuffix(": "))
        if line is not None:
            problem = say("Line {}: {}", line, problem)
        raise InvalidAnswerError(problem, *map(describe_call, calls), line=line) from error
