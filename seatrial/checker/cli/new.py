"""The command ``new``: a small system and its test, as a start for one's own."""

import re
from importlib import import_module
from importlib.util import find_spec
from inspect import getsource
from keyword import iskeyword
from pathlib import Path
from types import ModuleType

import click

import seatrial
from seatrial.checker.cli.output import write_text
from seatrial.checker.cli.screen import say
from seatrial.core.catalogue import examples
from seatrial.core.errors import WrongUsage, unknown

TEST = '''"""Tests of {name}: all must hold, and each mutant violate what it is there for."""

import pytest
from {name} import MUTANTS, {name}

from seatrial import Fuzz, check


def test_it_holds():
    check({name})


@pytest.mark.parametrize("mutant", MUTANTS)
def test_a_mutant_is_found(mutant):
    check({name}, mutant=mutant, violates=MUTANTS[mutant])


class TestAtRandom(Fuzz):
    scenario = {name}
'''


class _Command(click.Command):
    """A command whose help lists the examples."""

    def format_epilog(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:  # noqa: ARG002  # click's own signature
        with formatter.section("Systems to start from"):
            formatter.write_dl([(name, str(_module(name).__doc__).splitlines()[0]) for name in examples()])


@click.command(cls=_Command)
@click.argument("name")
@click.option("--like", required=True, metavar="SYSTEM", help="the system to start from, as listed below")
def new(name: str, like: str) -> int:
    """Write a small system into NAME.py in this folder, and its test into test_NAME.py."""
    if like not in examples():
        raise unknown("system to start from", like, examples(), "seatrial new --help")
    name, old = name.replace("-", "_"), like.replace("-", "_")
    module = _module(like)
    _check_name(name, {*vars(module), *seatrial.__all__} - {old})
    files = {
        Path(f"{name}.py"): re.sub(
            rf"^(def |@|){old}\b", rf"\1{name}", getsource(module), flags=re.MULTILINE
        ),
        Path(f"test_{name}.py"): TEST.format(name=name),
    }
    for file in files:
        if file.exists():
            raise WrongUsage(f"{file} is there already, and nothing was written (expected another name)")
    for file, text in files.items():
        write_text(file, text)
    say(
        f"{' and '.join(map(str, files))} are written. Go on with\n"
        f"  seatrial check {name}:{name}\n  pytest test_{name}.py"
    )
    return 0


def _module(example: str) -> ModuleType:
    return import_module(examples()[example].partition(":")[0])


def _check_name(name: str, taken: set[str]) -> None:
    """Raise WrongUsage for what can be no name of a module and of its scenario."""
    if not name.isidentifier() or iskeyword(name):
        raise WrongUsage(
            f"invalid NAME: {name!r} (expected letters, digits and underscores, such as my_lock)"
        )
    if name in taken:
        raise WrongUsage(f"the system has a {name} of its own (expected another name)")
    if not Path(f"{name}.py").exists() and find_spec(name) is not None:
        raise WrongUsage(
            f"there is a module {name} already, which Python may load instead (expected another name)"
        )
