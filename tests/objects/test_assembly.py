"""Instrumented code is valid, and keeps the positions that Python's compiler gave to the original."""

import inspect
import os
import subprocess
import sys
from types import CodeType, FunctionType

import pytest

from seatrial.objects.runtime.assembly import find_problem
from seatrial.objects.runtime.instrument import instrument_code

pytestmark = pytest.mark.slow


def function_of(source):
    namespace = {}
    exec(source, namespace)  # noqa: S102  # the test's own source
    return namespace["f"]


def lines_of(code):
    """Return the line of each code unit, from the decoder that tracing uses."""
    return [line for start, end, line in code.co_lines() for _ in range(start, end, 2)]


def assert_keeps_positions(code):
    rewritten = instrument_code(code, {})
    assert {*rewritten.co_positions()} <= {*code.co_positions()}
    assert [line for line, *_ in rewritten.co_positions()] == lines_of(rewritten)
    return rewritten


@pytest.mark.parametrize("padding", [0, 50, 100, 110, 111, 127, 128, 200, 238, 239, 255, 256, 5000])
@pytest.mark.parametrize("gap", [1, 2, 3, 70])
def test_every_column_and_line_distance_is_encoded(padding, gap):
    newlines, spaces = "\n" * gap, " " * padding
    source = f"def f(x):\n while x:{newlines}  x = {spaces}x - 1{newlines} return {spaces}1 / x"
    original = function_of(source)
    rewritten = FunctionType(assert_keeps_positions(original.__code__), {})
    positions = []
    for function in (original, rewritten):
        with pytest.raises(ZeroDivisionError) as caught:
            function(2)
        positions.append(inspect.getframeinfo(caught.tb.tb_next).positions)
    assert positions[0] == positions[1]


def functions_in(code):
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from [constant] if constant.co_flags & inspect.CO_OPTIMIZED else functions_in(constant)


@pytest.mark.parametrize(
    "module",
    [
        "contextlib",
        "asyncio.tasks",
        "dataclasses",
    ],
)
def test_the_standard_library_is_rewritten_validly(module):
    source = inspect.getsource(pytest.importorskip(module))
    assert len([*map(assert_keeps_positions, functions_in(compile(source, module, "exec")))]) > 30


def test_invalid_code_is_detected():
    code = function_of("def f(a, b):\n return [a, b, a]").__code__
    positions = [*code.co_positions()]
    assert find_problem(code, positions) is None
    assert "stack" in find_problem(code.replace(co_stacksize=2), positions)
    assert "line table" in find_problem(code.replace(co_linetable=code.co_linetable + b"\xf8"), positions)
    assert "line table" in find_problem(code, positions[::-1])


def test_code_without_columns():
    script = (
        "import contextlib, seatrial.objects.runtime.instrument as i\n"
        "i.instrument(contextlib.ExitStack.__exit__)"
    )
    subprocess.run(
        [sys.executable, "-B", "-c", script], env=os.environ | {"PYTHONNODEBUGRANGES": "1"}, check=True
    )


def test_async_iteration_is_valid():
    assert_keeps_positions(function_of("async def f(xs):\n return [x async for x in xs]").__code__)
