"""``seatrial new``: copy an example model and generate tests for it."""

import re
from importlib import import_module
from importlib.resources import files
from importlib.util import find_spec
from inspect import getsource
from keyword import iskeyword
from pathlib import Path
from types import ModuleType

import click

from seatrial.cli.output import write_text
from seatrial.cli.screen import print_result
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.registry.catalogue import examples

PROGRAMS = {
    "asyncio": "seatrial.examples.replicated_store.store",
    "asyncio-raft": "seatrial.examples.asyncio_raft.raft",
}
"""The examples that are programs with a `FuzzAsyncio` test rather than models, and their modules."""

TEST_TEMPLATE = '''"""Check that {name} is correct, and that each mutant violates its target property."""

import pytest
from {name} import MUTANTS, {name}

from seatrial import Fuzz, check


def test_properties_hold():
    check({name}, strict=True)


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
            modules = {name: _module(name) for name in examples()}
            modules |= {name: import_module(module) for name, module in PROGRAMS.items()}
            formatter.write_dl(
                [(name, str(module.__doc__).splitlines()[0]) for name, module in modules.items()]
            )


@click.command(cls=_Command)
@click.argument("name")
@click.option(
    "--like", metavar="EXAMPLE", help="The example to copy. [default: NAME if that is one, else lease-lock]"
)
def new(name: str, like: str | None) -> int:
    """Create a model or an asyncio service in NAME.py, and its tests in test_NAME.py."""
    if like is None:
        like = name.replace("_", "-") if name.replace("_", "-") in examples() else "lease-lock"
    if like not in {*examples(), *PROGRAMS}:
        raise unknown_name("example", like, [*examples(), *PROGRAMS], "seatrial new --help")
    name = name.replace("-", "_")
    texts = _program(name, PROGRAMS[like]) if like in PROGRAMS else _model(name, like)
    created = dict(zip((Path(f"{name}.py"), Path(f"test_{name}.py")), texts, strict=True))
    for file in created:
        if file.exists() or file.is_symlink():
            raise WrongUsage(f"{file} already exists, so nothing was written; choose another name")
    for file, text in created.items():
        write_text(file, text)
    check = "" if like in PROGRAMS else f"  seatrial check {name}:{name}\n"
    made = f"Created {' and '.join(map(str, created))}, as a copy of the example {like}"
    print_result(f"{made}. Edit them, or run:\n{check}  pytest test_{name}.py")
    return 0


def _model(name: str, like: str) -> tuple[str, str]:
    """Return the source of an example under another name, and of its tests."""
    module, example_name = _module(like), like.replace("-", "_")
    _check_name(name, {*vars(module), "Fuzz", "check"} - {example_name})
    source = re.sub(rf"^(def |@|){example_name}\b", rf"\1{name}", getsource(module), flags=re.MULTILINE)
    return source, TEST_TEMPLATE.format(name=name)


def _program(name: str, module: str) -> tuple[str, str]:
    """Return the source of an asyncio program, and of a test that imports it under `name`."""
    _check_name(name, set())
    package, _, stem = module.rpartition(".")
    source = files(package).joinpath(f"{stem}.py").read_text(encoding="utf-8")
    test = files(package).joinpath(f"test_{stem}.py").read_text(encoding="utf-8")
    return source, test.replace(module, name)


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
