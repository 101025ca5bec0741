"""``seatrial new``: copy an example model and generate tests for it."""

import re
from importlib import import_module
from importlib.util import find_spec
from inspect import getsource
from keyword import iskeyword
from pathlib import Path
from types import ModuleType

import click

import seatrial
from seatrial.cli.output import write_text
from seatrial.cli.screen import print_result
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.registry.catalogue import examples

TEST_TEMPLATE = '''"""Check that {name} is correct, and that each mutant violates its target property."""

import pytest
from {name} import MUTANTS, {name}

from seatrial import Fuzz, check


def test_properties_hold():
    check({name})


@pytest.mark.parametrize("mutant", MUTANTS)
def test_mutant_is_detected(mutant):
    check({name}, mutant=mutant, violates=MUTANTS[mutant])


class TestFuzz(Fuzz):
    scenario = {name}
'''


class _Command(click.Command):
    """A command whose help lists the examples."""

    def format_epilog(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:  # noqa: ARG002  # click's own signature
        with formatter.section("Available examples"):
            formatter.write_dl([(name, str(_module(name).__doc__).splitlines()[0]) for name in examples()])


@click.command(cls=_Command)
@click.argument("name")
@click.option(
    "--like", metavar="EXAMPLE", help="The example to copy. [default: NAME if that is one, else lease-lock]"
)
def new(name: str, like: str | None) -> int:
    """Create a model in NAME.py and its tests in test_NAME.py, in the current directory."""
    if like is None:
        like = name.replace("_", "-") if name.replace("_", "-") in examples() else "lease-lock"
    if like not in examples():
        raise unknown_name("example", like, examples(), "seatrial new --help")
    name, example_name = name.replace("-", "_"), like.replace("-", "_")
    module = _module(like)
    _check_name(name, {*vars(module), *seatrial.__all__} - {example_name})
    files = {
        Path(f"{name}.py"): re.sub(
            rf"^(def |@|){example_name}\b", rf"\1{name}", getsource(module), flags=re.MULTILINE
        ),
        Path(f"test_{name}.py"): TEST_TEMPLATE.format(name=name),
    }
    for file in files:
        if file.exists():
            raise WrongUsage(f"{file} already exists, so nothing was written; choose another name")
    for file, text in files.items():
        write_text(file, text)
    print_result(
        f"Created {' and '.join(map(str, files))}. Next, run:\n"
        f"  seatrial check {name}:{name}\n  pytest test_{name}.py"
    )
    return 0


def _module(example: str) -> ModuleType:
    return import_module(examples()[example].partition(":")[0])


def _check_name(name: str, taken: set[str]) -> None:
    """Raise WrongUsage unless `name` can be used for both a new module and its scenario."""
    if not name.isidentifier() or iskeyword(name):
        raise WrongUsage(f"invalid NAME: {name!r}; use a Python identifier, such as my_lock")
    if name in taken:
        raise WrongUsage(f"the example already uses the name {name}; choose another name")
    if not Path(f"{name}.py").exists() and find_spec(name) is not None:
        raise WrongUsage(f"a module named {name} already exists and could shadow yours; choose another name")
