"""Call a lemma's function of integers, and choose plain values on which to test it."""

import gc
import inspect
import sys
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, redirect_stdout
from io import StringIO
from itertools import pairwise, product
from pathlib import Path
from random import Random
from time import thread_time
from traceback import extract_tb
from types import CodeType, FunctionType
from typing import Any

import z3

from seatrial.checker.proof._numbers import Integer, RecordingInt
from seatrial.checker.proof._source import only_asserts
from seatrial.checker.proof.terms import InvalidLemmaError
from seatrial.core.lemma import Lemma
from seatrial.objects.inspection.instructions import Op, instructions_of
from seatrial.objects.inspection.origin import is_user_module
from seatrial.support.bindings import can_be_used_up, reachable
from seatrial.support.text import Identifier, say

Point = tuple[int, ...]
"""The arguments of one call: an integer for each of the lemma's variables."""

SAMPLES = 1000
"""Roughly the number of samples from each source: a grid around zero, and random choices."""

ROUNDING_SAMPLES = 5000
"""The number of neighbouring values on which a function that uses floats is tested as well."""

MAGNITUDES = (*(2**power for power in range(50, 66)), *(10**power for power in range(15, 21)))
"""Round numbers around 2**53, from which on a float cannot hold every integer."""

MAX_SMALL = 200
"""The largest absolute value in the grid around zero, and the limit of a random offset."""
MAX_CONSTANT = 10**7
"""Larger constants of a function are not sampled, because it may build a list of that length."""


class TooCostly(BaseException):
    """A call of a lemma's function needs too much time or memory.

    It derives from BaseException, so that ``except Exception`` in that function does not catch it.
    """


def size_of(point: Point) -> tuple[int, ...]:
    """Return the sort key by which counterexamples are minimized.

    It orders by the sum of the absolute values, then by each absolute value, and then positive before
    negative.
    """
    sizes = [abs(value) for value in point]
    return (sum(sizes), *sizes, *(int(value < 0) for value in point))


class IntegerFunction:
    """Calls the Python function of a lemma that has integer parameters, with `seconds` of CPU time per call.

    `raised` has the types of the exceptions in the latest call, including those that the function caught.
    `objects` has the function, and then all that it can reach. The constructor raises InvalidLemmaError if a
    parameter is not a single integer.
    """

    def __init__(self, lemma: Lemma, seconds: float) -> None:
        self._lemma = lemma
        self._seconds = seconds
        self._signature = inspect.signature(lemma.claim)
        self._accepts_none = only_asserts(lemma.claim)
        _, self.objects = reachable(lemma.claim)
        self.raised: set[type] = set()
        self.names = lemma.variables
        for name, parameter in self._signature.parameters.items():
            is_starred = parameter.kind in (parameter.VAR_POSITIONAL, parameter.VAR_KEYWORD)
            is_integer = parameter.annotation in (parameter.empty, int, "int")
            if is_starred or (name in self.names and not is_integer):
                raise InvalidLemmaError(
                    f"lemma {lemma.name} has the parameter {parameter}; each parameter must be one int. "
                    "Use 0 and 1 for a bool, and a Z3 formula for real numbers or sets"
                )

    def arguments(self, values: Sequence[Any]) -> dict[str, Any]:
        """Return all arguments by name: `values` for the lemma's variables, and defaults for the rest."""
        defaults = {name: parameter.default for name, parameter in self._signature.parameters.items()}
        return defaults | dict(zip(self.names, values, strict=True))

    def describe(self, point: Point) -> str:
        pairs = zip(self.names, point, strict=True)
        return Identifier(", ".join(f"{name} = {value}" for name, value in pairs))

    def result(self, values: Sequence[Any]) -> Any:
        """Call the function with `values` for its variables, discard its output, and return its result.

        A failed assertion gives False. A function that states its claim only with assertions gives True if
        they pass. Raises TooCostly if the call needs too much time or memory.
        """
        call = inspect.BoundArguments(self._signature, self.arguments(values))
        self.raised = set()
        try:
            with redirect_stdout(StringIO()), _watched(self._seconds, self.raised):
                result: Any = self._lemma.claim(*call.args, **call.kwargs)
        except AssertionError:
            return False
        except (MemoryError, OverflowError, RecursionError):
            raise TooCostly from None
        if isinstance(result, z3.BoolRef):  # such as Implies(True, False)
            simplified = z3.simplify(result)
            return z3.is_true(simplified) if z3.is_true(simplified) or z3.is_false(simplified) else result
        return True if result is None and self._accepts_none else result

    def recorded_result(self, numbers: Sequence[Integer]) -> Any:
        """Like `result`, for symbolic `Integer` arguments, which record the path that the function takes.

        During the call, the name ``int`` means `RecordingInt` in the user's modules that the function uses.
        """
        with ExitStack() as stack:
            for function in self.objects:
                if type(function) is FunctionType:
                    namespace = function.__globals__
                    if "int" not in namespace and is_user_module(namespace):
                        namespace["int"] = RecordingInt
                        stack.callback(namespace.pop, "int")
            return self.result(numbers)

    def holds(self, point: Point) -> bool:
        """Return whether the function is true for the plain integers in `point`.

        Raises InvalidLemmaError if it raises an exception, or returns anything but True or False.
        """
        name = self._lemma.name
        try:
            result = self.result(point)
        except Exception as error:
            place = extract_tb(error.__traceback__)[-1]
            raise InvalidLemmaError(
                f"lemma {name} raised {type(error).__name__} for {self.describe(point)} "
                f"({Path(place.filename).name}, line {place.lineno}): {error}; "
                "correct it, or return True for values that the claim does not concern"
            ) from error
        if isinstance(result, bool):
            return result
        remedy = "return True or False on every path"
        if z3.is_expr(result):
            remedy = "make all its variables parameters, or none"
        raise InvalidLemmaError(f"lemma {name} returned {result!r} for {self.describe(point)}; {remedy}")

    def samples(self) -> list[Point]:
        """Return arguments on which to test the function, smallest first.

        They are a grid around zero, and random combinations of small values and the function's constants ±1.
        """
        count = len(self.names)
        radius = min(MAX_SMALL, int((SAMPLES ** (1 / count) - 1) / 2))
        points = set(product(range(-radius, radius + 1), repeat=count))
        constants = [value for value in self.objects if type(value) is int and abs(value) <= MAX_CONSTANT]
        numbers = sorted({*range(-1, 13), *(value + step for value in constants for step in (-1, 0, 1))})
        random = Random(0)  # noqa: S311  # samples must be reproducible
        points.update(tuple(random.choices(numbers, k=count)) for _ in range(SAMPLES))
        return sorted(points, key=size_of)

    def rounding_samples(self, starts: Sequence[Point]) -> list[Point]:
        """Return arguments on which rounding may change the function's result, smallest first.

        `starts` are the arguments of paths that use floats. They are small, so their floats are rarely
        rounded. The samples are their multiples, and their neighbours further from zero.
        """
        count = len(self.names)
        side = int((ROUNDING_SAMPLES / len(starts)) ** (1 / count))
        points = {_beyond(start, steps) for start in starts for steps in product(range(side), repeat=count)}
        # A multiple of a start also meets a premise on divisibility.
        for start, factor in product(starts, range(2, max(2, SAMPLES // len(starts)))):
            points.add(tuple(factor * value for value in start))
        random = Random(0)  # noqa: S311  # samples must be reproducible
        for start in random.choices(starts, k=SAMPLES):
            points.add(_beyond(start, random.choices(range(MAX_SMALL), k=count)))
        return sorted(points, key=size_of)

    def large_samples(self, starts: Sequence[Point]) -> list[Point]:
        """Return arguments like `starts` with values near large round numbers, smallest first.

        Floats lose their last digits there, as they do for a timestamp in nanoseconds.
        """
        random = Random(0)  # noqa: S311  # samples must be reproducible
        points = set()
        for start in random.choices(starts, k=ROUNDING_SAMPLES):
            magnitude = random.choice(MAGNITUDES)
            large = (random.choice((1, -1, value)) * magnitude + random.randint(-6, 6) for value in start)
            points.add(tuple(map(random.choice, zip(start, large, strict=True))))
        return sorted(points, key=size_of)

    def blind_spot(self) -> str | None:
        """Return a reason why exploring the function's paths cannot prove the lemma, or None.

        There is one if the function uses random numbers, an iterator that one call can exhaust, or ``type``,
        ``id`` or ``is``. No path condition records a dependency on those.
        """
        if any(isinstance(value, Random) for value in self.objects):
            return say("the function uses random numbers")
        if any(map(can_be_used_up, self.objects)):
            return say("the function reads an iterator, which one call can use up; make it a list")
        codes = [value for value in self.objects if type(value) is CodeType]
        home = getattr(inspect.unwrap(self._lemma.claim), "__code__", None)
        folder = home and Path(home.co_filename).parent
        if any(Path(code.co_filename).parent == folder and _inspects_objects(code) for code in codes):
            return say("the function uses type(), id() or `is`; use isinstance or == instead")
        return None


def _beyond(start: Point, steps: Sequence[int]) -> Point:
    """Return `start` with each value moved away from zero by the corresponding number in `steps`."""
    pairs = zip(start, steps, strict=True)
    return tuple(value - step if value < 0 else value + step for value, step in pairs)


def _inspects_objects(code: CodeType) -> bool:
    """Return whether code uses ``type``, ``id``, or ``is`` with an operand other than None, True or False."""
    return any(
        (
            step.kind is Op.IS
            and previous.symbol not in ("None", "True", "False")
            and not previous.loads_builtin
        )
        or (step.kind is Op.GLOBAL and step.value in ("type", "id"))
        for previous, step in pairwise(instructions_of(code))
    )


@contextmanager
def _watched(seconds: float, raised: set[type]) -> Iterator[None]:
    """Trace a block: add the type of each exception to `raised`, and raise TooCostly after `seconds`.

    The limit is on the thread's CPU time, and interrupts only Python code. Unlike a signal, a trace function
    works in any thread.
    """
    deadline = thread_time() + seconds
    lines = 0

    def check(_frame: object, event: str, details: Any) -> Any:
        nonlocal lines
        if event == "exception" and details[0] not in (StopIteration, GeneratorExit):
            raised.add(details[0])
        lines += 1
        if lines % 1000 == 0 and thread_time() > deadline:
            raise TooCostly
        return check

    previous = sys.gettrace()
    was_collecting = gc.isenabled()
    gc.disable()  # a collection would use up the time, and run unrelated finalizers under `check`
    sys.settrace(check)
    try:
        yield
    finally:
        sys.settrace(previous)
        if was_collecting:
            gc.enable()
    if thread_time() > deadline:
        raise TooCostly
