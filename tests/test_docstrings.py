"""Every example in a docstring or in the semantics page runs, and prints what it shows."""

import ast
import doctest
import re
import shutil
import sys
from importlib import import_module
from pathlib import Path
from types import ModuleType

import pytest

import seatrial

pytestmark = pytest.mark.slow

PACKAGE = Path(seatrial.__file__).parent


def count_prompts(path):
    return sum(line.lstrip().startswith(">>> ") for line in path.read_text("utf-8").splitlines())


def module_name(path):
    return ".".join(path.relative_to(PACKAGE.parent).with_suffix("").parts).removesuffix(".__init__")


def doctests_in(path):
    """Read the source, because the docstrings of variables do not exist at run time."""
    module = import_module(module_name(path))
    for node in ast.walk(ast.parse(path.read_bytes())):
        match node:
            case ast.Expr(value=ast.Constant(value=str(text))) if ">>> " in text:
                yield doctest.DocTestParser().get_doctest(
                    text, vars(module), module.__name__, str(path), node.lineno - 1
                )


def failures_of(test, monkeypatch):
    """Run one docstring as a user's module that has imported the public names. Return the report."""
    module = ModuleType("example")
    public = {name: getattr(seatrial, name) for name in seatrial.__all__}
    own = {name: value for name, value in test.globs.items() if not name.startswith("__")}
    vars(module).update(public | own)
    monkeypatch.setitem(sys.modules, module.__name__, module)
    test.globs = vars(module)
    output = []
    doctest.DocTestRunner(verbose=False, optionflags=doctest.ELLIPSIS).run(test, out=output.append)
    return "".join(output)


@pytest.mark.parametrize("path", sorted(filter(count_prompts, PACKAGE.rglob("*.py"))), ids=module_name)
def test_examples(path, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    Path("examples").mkdir()
    shutil.copy(Path(__file__).parents[1] / "examples/cluster.json", "examples")
    tests = list(doctests_in(path))
    assert count_prompts(path) == sum(len(test.examples) for test in tests), "an example was not found"
    failures = "".join(failures_of(test, monkeypatch) for test in tests)
    assert not failures, failures


@pytest.mark.filterwarnings("ignore:.*The scenario has no properties:seatrial.ModelWarning")
def test_examples_of_the_semantics_page(monkeypatch):
    page = Path(__file__).parents[1] / "docs/reference/semantics.md"
    text = re.sub(r"(?m)^```.*", "", page.read_text("utf-8"))  # a fence would count as expected output
    test = doctest.DocTestParser().get_doctest(text, {}, page.name, str(page), 0)
    assert 0 < len(test.examples) == count_prompts(page)
    failures = failures_of(test, monkeypatch)
    assert not failures, failures


@pytest.mark.parametrize(("text", "message"), [(">>> 1 + 1\n3", "Expected:"), (">>> System()", "no process")])
def test_a_wrong_example_fails(text, message, monkeypatch):
    test = doctest.DocTestParser().get_doctest(text, {}, "wrong", None, 0)
    assert message in failures_of(test, monkeypatch)
