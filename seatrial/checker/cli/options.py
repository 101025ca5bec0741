"""The options that commands share: what their values may be, and those of the scenarios' parameters."""

import os
from collections.abc import Callable
from fractions import Fraction
from itertools import pairwise
from math import inf
from pathlib import Path
from typing import Any, TypeVar

import click
from attrs import evolve

from seatrial.checker.cli.quantities import parse_integer, parse_mebibytes, parse_seconds
from seatrial.checker.render import FORMS
from seatrial.core.catalogue import (
    find_scenario,
    is_command,
    load_module,
    names_scenario,
    reference_name,
    scenario_name,
)
from seatrial.core.errors import WrongUsage
from seatrial.core.parameter import TAKEN, Parameter
from seatrial.core.platform import cpu_count
from seatrial.locale import LANGUAGES

T = TypeVar("T")
Command = Callable[..., Any]


class Value(click.ParamType[T]):
    """What `read` makes of the text that was typed. It returns None or raises for what is not `expected`."""

    def __init__(self, name: str, read: Callable[[str], T | None], expected: str) -> None:
        self.name, self.read, self.expected = name, read, expected

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> T:  # noqa: ARG002  # click's signature
        try:
            found = self.read(value)
        except (ValueError, ArithmeticError):
            found = None
        if found is None:
            option = param.opts[-1] if param else self.name
            raise WrongUsage(f"invalid {option}: {value} (expected {self.expected})")
        return found


def _number(parse: Callable[[str], float], most: float = inf) -> Callable[[str], float | None]:
    """Return what reads a number above zero, and up to `most`."""

    def read(text: str) -> float | None:
        number = parse(str(text))
        return number if 0 < number <= most and number < inf else None

    return read


def _weight(text: str) -> tuple[str, float] | None:
    kind, _, number = text.partition("=")
    return (kind, float(number)) if 0 <= float(number) <= MOST_WEIGHT else None


def _workers(text: str) -> float | None:
    if text.lower() == "auto":
        return cpu_count()
    return _number(parse_integer, 64)(text)


def _probability(text: str) -> Fraction | None:
    value = Fraction(text[:-1]) / 100 if text.endswith("%") else Fraction(text)
    return value if 0 <= value <= 1 else None


MOST_WEIGHT = 1_000_000
"""So large that a kind with it is taken nearly always, and so small that the sum of all is a number."""

COUNT = Value("N", _number(parse_integer), "an integer ≥ 1")
RUNS = Value("N", _number(parse_integer, 100_000_000), "an integer from 1 to 100,000,000")
TRIALS = Value("N", _number(parse_integer, 100_000), "an integer from 1 to 100,000")
STEPS = Value("N", _number(parse_integer, 10_000_000), "an integer from 1 to 10,000,000")
SECONDS = Value("SECONDS", _number(parse_seconds), "a number of seconds > 0, or a duration such as 10m")
MEMORY = Value("SIZE", _number(parse_mebibytes), "a number of MiB > 0, or a size such as 4G")
WORKERS = Value("N|auto", _workers, "an integer from 1 to 64, or auto")
WEIGHT = Value("KIND=X", _weight, f"KIND=X, with X from 0 to {MOST_WEIGHT:,}")
PROBABILITY = Value("P", _probability, "a number from 0 to 1, as 0.99 or 99/100")
LATE = click.IntRange(min=0, max=8)
SEED = click.IntRange(min=0, max=2**63 - 1)
FORMATS = click.Choice(["text", "json"], case_sensitive=False)
TRACE_FORMATS = click.Choice(["text", "json", *FORMS], case_sensitive=False)
"""How a trace can be shown, and so whatever ends in one."""


class Output(click.ParamType[Path]):
    """A file to write to, or a folder: one that cannot be written is refused before any search."""

    name = "FILE"

    def __init__(self, suffix: str = "", *, is_folder: bool = False) -> None:
        self.suffix, self.is_folder = suffix, is_folder

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> Path:  # noqa: ARG002  # click's signature
        return self.check(Path(value), param.opts[-1] if param else self.name)

    def check(self, path: Path, option: str) -> Path:
        """Return the path given for an option. Raises WrongUsage if it cannot be written."""
        parent = path.absolute().parent
        is_device = path.exists() and not path.is_file() and not path.is_dir()
        wrong = None
        if path.exists() and path.is_dir() is not self.is_folder:
            wrong = f"expected a {'folder' if self.is_folder else 'file'}"
        elif path.suffix.lower() != self.suffix and self.suffix and not is_device:
            wrong = f"expected a file that ends in {self.suffix}"
        elif not parent.is_dir():
            wrong = f"there is no folder {path.parent}"
        elif not os.access(path if path.exists() else parent, os.W_OK):
            wrong = "permission denied"
        if wrong is not None:
            raise WrongUsage(f"invalid {option}: {path} ({wrong})")
        return path


def _have_imported(context: click.Context, option: click.Parameter, modules: tuple[str, ...]) -> None:  # noqa: ARG001  # click's signature
    loaded: dict[str, object] = {}
    for typed in modules:
        module = load_module(typed, typed)
        if loaded.setdefault(module.__name__, module) is not module:
            raise WrongUsage(
                f"--import names two modules called {module.__name__}, and a trace cannot tell them apart; "
                "run one command for each"
            )


trace_modules = click.option(
    "--import",
    multiple=True,
    metavar="MODULE",
    callback=_have_imported,
    expose_value=False,
    help="import this module or .py file, which the trace needs; this runs its code; may be repeated",
)
"""The option of whatever reads a trace: a trace alone has nothing imported."""

trace_drivers = click.option(
    "--driver",
    "drivers",
    multiple=True,
    metavar="COMMAND",
    help="allow the trace to run exactly this driver command; may be repeated",
)


def report_options(forms: click.Choice[str] = TRACE_FORMATS) -> Callable[[Command], Command]:
    """Return what gives a command the options that say what becomes of its report, and of a trace in it."""
    only = "; all but text and json show only its trace" if forms is TRACE_FORMATS else ""

    def give(command: Command) -> Command:
        command = click.option(
            "-o",
            "--output",
            type=Output(),
            help="write the report to this file, in --format or else as JSON, and print the text",
        )(command)
        return click.option("--format", "form", type=forms, help=f"how to print the report [text]{only}")(
            command
        )

    return give


class _Language(click.Choice[str]):
    """A language by its tag; Traditional Chinese also as ``zh``, ``zh-tw`` or ``zh_TW``."""

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> str:
        is_chinese = value.lower().replace("_", "-") in {"zh", "zh-tw"}
        return super().convert("zh-TW" if is_chinese else value.lower(), param, ctx)


language_option = click.option(
    "--lang", "language", type=_Language(LANGUAGES), help="the language to tell it in [en]"
)

mutant_option = click.option(
    "--mutant",
    metavar="NAME",
    callback=lambda _context, _option, name: name and reference_name(name),
    help="with this mistake: a name, or my_module:MyMutant; the default parameters are then those that "
    "suffice to show it",
)


def case_options(command: Command) -> Command:
    """Give a command the options that say which mutant and which property it is about."""
    command = click.option(
        "--property",
        "stated",
        metavar="NAME",
        help="check only this property; for a witness, show the shortest run that reaches it",
    )(command)
    return mutant_option(command)


never_option = click.option(
    "--never",
    multiple=True,
    metavar="NAME",
    help="a witness, property or kind of action that is expected not to occur; may be repeated",
)


# The parameters of scenarios


def _setting(text: str) -> tuple[str, str] | None:
    name, equals, value = text.partition("=")
    return (name, value) if equals else None


SCENARIO = click.Argument(["scenario"])
SET = click.Option(
    ["--set", "settings"],
    type=Value("NAME=N", _setting, "NAME=N"),
    multiple=True,
    help="give any parameter of SCENARIO, also one that has the name of another option",
)


REAL = (
    click.Option(
        ["--real"],
        metavar="NAME",
        help="put real code in the place of the model: SCENARIO@NAME; or 'a command' that starts a driver",
    ),
    click.Option(
        ["--real-version"], metavar="VERSION", help="with --real, which version: SCENARIO@NAME-VERSION"
    ),
)


def _on_real_code(scenario: str, real: str | None, version: str | None) -> str:
    """Return the name of a scenario on real code, if some is asked for."""
    if real is None:
        if version is not None:
            raise WrongUsage(f"invalid --real-version: {version} (expected --real before it)")
        return scenario
    if "@" in scenario:
        raise WrongUsage(f"invalid --real: {real} (expected none with {scenario}, which names the code)")
    if version and is_command(real):
        raise WrongUsage(f"invalid --real-version: {version} (expected none with a command)")
    return f"{scenario}@{real}" + (f"-{version}" if version else "")


class ScenarioCommand(click.Command):
    """A command on a scenario, whose parameters are options, too.

    It is called with the name of the `scenario`, and with `given`: the parameters that were given, by name.
    """

    def get_params(self, ctx: click.Context) -> list[click.Parameter]:
        """Return the options of the command, and those of its scenario as soon as that is known."""
        # Hidden, as the help has them apart; a shell completes them.
        own = [
            click.Option([one.option, _key(one)], hidden=not ctx.resilient_parsing)
            for one in _parameters(ctx)
            if not one.option.startswith("--set ")
        ]
        *options, usage = super().get_params(ctx)
        return [SCENARIO, *options, *REAL, SET, usage, *own]

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Read the words twice: for the name of the scenario, and with the options that it brings."""
        parser = self.make_parser(ctx)
        parser.ignore_unknown_options = True
        found, more, _ = parser.parse_args([*args])
        words = [word for word in (found.get("scenario"), *more) if isinstance(word, str)]
        typed = _scenario_word(words)
        if typed is not None:
            name = _on_real_code(scenario_name(typed), found.get("real"), found.get("real_version"))
            ctx.obj = evolve(find_scenario(name), name=name)
        rest = super().parse_args(ctx, _expand_switches(args, _parameters(ctx), typed))
        real = ctx.params.pop("real", None), ctx.params.pop("real_version", None)
        if ctx.params.get("scenario"):
            ctx.params["scenario"] = _on_real_code(scenario_name(ctx.params["scenario"]), *real)
        given = {one.name: ctx.params.pop(_key(one), None) for one in _parameters(ctx)}
        given |= dict(ctx.params.pop("settings", ()))
        texts = {one.name for one in _parameters(ctx) if one.metavar != "N"}
        for parameter in _parameters(ctx):
            if parameter.is_switch and (text := given[parameter.name]):
                given[parameter.name] = _BOOLEANS.get(text.lower(), text)
        ctx.params["given"] = {
            name: text if name in texts else _value(text) for name, text in given.items() if text is not None
        }
        return rest

    def format_epilog(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the parameters of the scenario with their defaults, or how to see them."""
        if ctx.obj is None:
            formatter.write_paragraph()
            formatter.write_text(f"{ctx.command_path} SCENARIO --help shows the parameters of SCENARIO, too.")
        elif ctx.obj.parameters:
            defaults = ctx.obj.shown(ctx.obj.complete({}))
            with formatter.section(f"Parameters of {ctx.obj.name}"):
                formatter.write_dl([_explained(one, defaults[one.name]) for one in ctx.obj.parameters])


_BOOLEANS = dict.fromkeys(("true", "yes", "on"), "1") | dict.fromkeys(("false", "no", "off"), "0")


def _scenario_word(words: list[str]) -> str | None:
    """Pick the scenario from the arguments, before its own options are known."""
    after_option = []
    for before, word in pairwise(["", *words]):
        if not word.startswith("-"):
            if not before.startswith("-") or "=" in before:
                return word
            after_option.append(word)
    # A switch takes no value, so the scenario may follow it directly.
    return next(filter(names_scenario, after_option), None)


def _expand_switches(args: list[str], parameters: tuple[Parameter, ...], scenario: str | None) -> list[str]:
    """Rewrite a bare ``--restarts`` as ``--restarts=1``, and ``--no-restarts`` as ``--restarts=0``."""
    switches = {parameter.option for parameter in parameters if parameter.is_switch}
    taken = {parameter.option for parameter in parameters} | {f"--{name}" for name in TAKEN}
    negations = {f"--no-{option[2:]}": f"{option}=0" for option in switches}
    expanded = []
    for word, following in pairwise([*args, "--"]):
        has_value = following != scenario and (not following.startswith("-") or following[1:].isdigit())
        if word in switches and not has_value:
            expanded.append(f"{word}=1")
        else:
            expanded.append(word if word in taken else negations.get(word, word))
    return expanded


def _parameters(ctx: click.Context) -> tuple[Parameter, ...]:
    return ctx.obj.parameters if ctx.obj else ()


def _key(parameter: Parameter) -> str:
    return f"given_{parameter.name.replace('-', '_')}"


def _explained(parameter: Parameter, default: int | str | None) -> tuple[str, str]:
    """Return how a parameter is given, and what it means."""
    between = "=" if parameter.option.startswith("--set ") else " "
    told = f"{parameter.sentence}; {parameter.range} [{'none' if default is None else default}]"
    if parameter.is_switch and between == " ":
        return f"{parameter.option} [N] / --no-{parameter.name}", told
    return f"{parameter.option}{between}{parameter.metavar}", told


def _value(text: str) -> int | str | None:
    if text.lower() == "none":
        return None
    try:
        return parse_integer(text)
    except ValueError:
        return text
