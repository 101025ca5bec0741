"""Shared command-line options and value types, and options generated from a scenario's parameters."""

import os
from collections.abc import Callable, Mapping
from fractions import Fraction
from itertools import pairwise
from math import inf
from pathlib import Path
from typing import Any, TypeVar

import click
from attrs import evolve

from seatrial._compat.cli import FormerOption
from seatrial.checker.added import allow_module
from seatrial.core.errors import WrongUsage
from seatrial.core.parameter import RESERVED_NAMES, Parameter
from seatrial.locale import LANGUAGES
from seatrial.registry.catalogue import (
    find_scenario,
    is_command,
    load_module,
    names_scenario,
    reference_name,
    scenario_name,
)
from seatrial.render import TRACE_FORMATS
from seatrial.support.platform import cpu_count
from seatrial.support.quantities import parse_integer, parse_mebibytes, parse_seconds

T = TypeVar("T")
Command = Callable[..., Any]


class ParsedType(click.ParamType[T]):
    """An option type parsed by `read`, which returns None or raises if the text is invalid."""

    def __init__(self, name: str, read: Callable[[str], T | None], expected: str) -> None:
        self.name, self.read, self.expected = name, read, expected

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> T:  # noqa: ARG002  # click's signature
        try:
            parsed = self.read(value)
        except (ValueError, ArithmeticError):
            parsed = None
        if parsed is None:
            option = param.opts[-1] if param else self.name
            raise WrongUsage(f"invalid {option}: {value}; use {self.expected}")
        return parsed


def _number(parse: Callable[[str], float], maximum: float = inf) -> Callable[[str], float | None]:
    """Return a parser for finite numbers with ``0 < number <= maximum``."""

    def read(text: str) -> float | None:
        number = parse(str(text))
        return number if 0 < number <= maximum and number < inf else None

    return read


def _weight(text: str) -> tuple[str, float] | None:
    kind, _, number = text.partition("=")
    return (kind, float(number)) if 0 <= float(number) <= MAX_WEIGHT else None


def _workers(text: str) -> float | None:
    if text.lower() == "auto":
        return cpu_count()
    return _number(parse_integer, 64)(text)


def _step_range(text: str) -> tuple[int, int | None] | None:
    start, dash, end = text.partition("-")
    first = int(start) if start else 1
    last = first if not dash else int(end) if end else None
    return (first, last) if (start or end) and first >= 1 and (last is None or first <= last) else None


def _probability(text: str) -> Fraction | None:
    value = Fraction(text[:-1]) / 100 if text.endswith("%") else Fraction(text)
    return value if 0 <= value <= 1 else None


MAX_WEIGHT = 1_000_000
"""Large enough to dominate the other weights, and small enough that their sum cannot overflow."""

COUNT = ParsedType("N", _number(parse_integer), "an integer ≥ 1")
RUNS = ParsedType("N", _number(parse_integer, 100_000_000), "an integer from 1 to 100,000,000")
TRIALS = ParsedType("N", _number(parse_integer, 100_000), "an integer from 1 to 100,000")
STEPS = ParsedType("N", _number(parse_integer, 10_000_000), "an integer from 1 to 10,000,000")
STEP_RANGE = ParsedType("A-B", _step_range, "a range such as 3-8, 3- or -8, with 1 ≤ A ≤ B, or one step")
SECONDS = ParsedType("SECONDS", _number(parse_seconds), "a number of seconds > 0, or a duration such as 10m")
MEMORY = ParsedType("SIZE", _number(parse_mebibytes), "a number of MiB > 0, or a size such as 4G")
WORKERS = ParsedType("N|auto", _workers, "an integer from 1 to 64, or auto")
WEIGHT = ParsedType("KIND=X", _weight, f"KIND=X, with X from 0 to {MAX_WEIGHT:,}")
PROBABILITY = ParsedType("P", _probability, "a number from 0 to 1, such as 0.99 or 99/100")
DELAYS = click.IntRange(min=0, max=8)
"""Each delayed message multiplies the states of a macro-step search, so larger values are impractical."""

SEED = click.IntRange(min=0, max=2**63 - 1)
FORMATS = click.Choice(["text", "json"], case_sensitive=False)
ALL_FORMATS = click.Choice(["text", "json", *TRACE_FORMATS], case_sensitive=False)
"""The formats of commands that can produce a trace."""


class Output(click.ParamType[Path]):
    """An output file or directory, checked for write access before any search starts."""

    name = "FILE"

    def __init__(self, suffix: str = "", *, is_directory: bool = False) -> None:
        self.suffix, self.is_directory = suffix, is_directory

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> Path:  # noqa: ARG002  # click's signature
        return self.check(Path(value), param.opts[-1] if param else self.name)

    def check(self, path: Path, option: str) -> Path:
        """Return the path given for an option. Raises WrongUsage if it cannot be written."""
        parent = path.absolute().parent
        try:
            is_device = path.exists() and not path.is_file() and not path.is_dir()
        except OSError as error:  # its directory cannot be searched, or its name is too long
            raise WrongUsage(f"invalid {option}: {path} ({str(error.strerror).lower()})") from None
        problem = None
        if path.exists() and path.is_dir() is not self.is_directory:
            problem = "it is not a directory" if self.is_directory else "it is a directory; give a file name"
        elif path.suffix.lower() != self.suffix and self.suffix and not is_device:
            problem = f"the file name must end in {self.suffix}"
        elif not parent.is_dir():
            problem = f"the directory {path.parent} does not exist"
        elif not os.access(path if path.exists() else parent, os.W_OK):
            problem = "permission denied"
        if problem is not None:
            raise WrongUsage(f"invalid {option}: {path} ({problem})")
        return path


def _import_modules(context: click.Context, option: click.Parameter, modules: tuple[str, ...]) -> None:  # noqa: ARG001  # click's signature
    loaded: dict[str, object] = {}
    for reference in modules:
        module = load_module(reference, reference)
        allow_module(module.__name__)
        if loaded.setdefault(module.__name__, module) is not module:
            raise WrongUsage(
                f"--import names two modules called {module.__name__}, and a trace cannot tell them apart; "
                "run one command for each"
            )


trace_modules = click.option(
    "--import",
    multiple=True,
    metavar="MODULE",
    callback=_import_modules,
    expose_value=False,
    help="Import a module or .py file that the trace needs. This runs its code. Repeatable.",
)
"""For commands that read traces. A trace file never triggers an import by itself."""

trace_drivers = click.option(
    "--driver",
    "drivers",
    multiple=True,
    metavar="COMMAND",
    help="Allow the trace to run exactly this driver command. Repeatable.",
)


def report_options(forms: click.Choice[str] = ALL_FORMATS) -> Callable[[Command], Command]:
    """Return a decorator that adds ``--format`` and ``--output``."""
    trace_note = " Formats other than text and json contain only the trace. -o FILE.svg implies svg."
    note = trace_note if forms is ALL_FORMATS else ""
    format_option = click.option("--format", "form", type=forms, help=f"Output format.{note} [default: text]")
    output_option = click.option(
        "-o",
        "--output",
        type=Output(),
        help="Save the report to FILE (as JSON unless --format is given), and print it as text.",
    )
    return lambda command: format_option(output_option(command))


class _Language(click.Choice[str]):
    """A language tag. Accepts ``zh``, ``zh-tw`` and ``zh_TW`` for Traditional Chinese."""

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> str:
        is_chinese = value.lower().replace("_", "-") in {"zh", "zh-tw"}
        return super().convert("zh-TW" if is_chinese else value.lower(), param, ctx)


language_option = click.option(
    "--lang", "language", type=_Language(LANGUAGES), help="Output language. [default: en]"
)

mutant_option = click.option(
    "--mutant",
    metavar="NAME",
    callback=lambda _context, _option, name: name and reference_name(name),
    help="Inject a bug: a built-in mutant, or my_module:MyMutant. A built-in mutant also sets "
    "default parameters that expose it.",
)


def case_options(command: Command) -> Command:
    """Add ``--mutant`` and ``--property``."""
    command = click.option(
        "--property",
        "property_name",
        metavar="NAME",
        help="Check only this property. For a witness (a reachability property), `check` shows the shortest "
        "run that reaches it.",
    )(command)
    return mutant_option(command)


def addition_options(command: Command) -> Command:
    """Add ``--add-property`` and ``--start-from``."""
    command = click.option(
        "--start-from",
        metavar="TRACE",
        help="Begin where this trace ends. Its parameters and mutant are the defaults.",
    )(command)
    return click.option(
        "--add-property",
        "properties",
        multiple=True,
        metavar="MODULE:FUNCTION",
        help="Also check this function of the cluster's state. MODULE may be a .py file. Repeatable.",
    )(command)


never_option = click.option(
    "--never",
    multiple=True,
    metavar="NAME",
    help="Allow this witness, property or action kind never to occur. Repeatable.",
)


# Scenario parameters


def _setting(text: str) -> tuple[str, str] | None:
    name, equals, value = text.partition("=")
    return (name, value) if equals else None


SCENARIO = click.Argument(["scenario"])
SET = click.Option(
    ["--set", "settings"],
    type=ParsedType("NAME=N", _setting, "NAME=N"),
    multiple=True,
    help="Set a scenario parameter, even one whose name clashes with an option.",
)


REAL = (
    click.Option(
        ["--real"],
        metavar="NAME",
        help="Run a real implementation instead of the model. NAME is a built-in driver, or a quoted command "
        "that starts one. Same as SCENARIO@NAME.",
    ),
    click.Option(
        ["--real-version"], metavar="VERSION", help="Version for --real. Same as SCENARIO@NAME-VERSION."
    ),
)


def _with_implementation(scenario: str, real: str | None, version: str | None) -> str:
    """Combine a scenario name with ``--real`` and ``--real-version`` into ``scenario@real-version``."""
    if real is None:
        if version is not None:
            raise WrongUsage(f"--real-version {version} requires --real")
        return scenario
    if "@" in scenario:
        raise WrongUsage(f"{scenario} already names an implementation; remove --real {real}")
    if version and is_command(real):
        raise WrongUsage(f"a driver command has no versions; remove --real-version {version}")
    return f"{scenario}@{real}" + (f"-{version}" if version else "")


class ScenarioCommand(click.Command):
    """A command that takes a scenario and accepts the scenario's parameters as options.

    The callback receives the name as `scenario`, and the explicitly set parameters as the dict `given`.
    """

    def get_params(self, ctx: click.Context) -> list[click.Parameter]:
        """Return the options of the command, and those of its scenario as soon as that is known."""
        # Hidden because format_epilog lists them, but visible to shell completion.
        scenario_options = [
            click.Option([parameter.option, _option_key(parameter)], hidden=not ctx.resilient_parsing)
            for parameter in _parameters(ctx)
            if not parameter.option.startswith("--set ")
        ]
        by_key = {option.name: option for option in scenario_options}
        scenario_options += [
            FormerOption(stored, by_key[_option_key(parameter)])
            for parameter in _parameters(ctx)
            if parameter.label and _option_key(parameter) in by_key
            if (stored := _stored_option(parameter))
        ]
        *options, help_option = super().get_params(ctx)
        # Not every option is reserved: a scenario could have a parameter of that name before it existed.
        taken = {option.opts[0] for option in scenario_options}
        options = [option for option in options if taken.isdisjoint(option.opts)]
        return [SCENARIO, *options, *REAL, SET, help_option, *scenario_options]

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Parse twice: first to find the scenario, then with its parameters added as options."""
        parser = self.make_parser(ctx)
        parser.ignore_unknown_options = True
        parsed, extra, _ = parser.parse_args([*args])
        words = [word for word in (parsed.get("scenario"), *extra) if isinstance(word, str)]
        reference = _scenario_word(words)
        if reference is not None:
            name = _with_implementation(
                scenario_name(reference), parsed.get("real"), parsed.get("real_version")
            )
            ctx.obj = evolve(find_scenario(name), name=name)
        rest = super().parse_args(ctx, _expand_switches(args, _parameters(ctx), reference))
        real = ctx.params.pop("real", None), ctx.params.pop("real_version", None)
        if ctx.params.get("scenario"):
            ctx.params["scenario"] = _with_implementation(scenario_name(ctx.params["scenario"]), *real)
        given = {
            parameter.name: ctx.params.pop(_option_key(parameter), None) for parameter in _parameters(ctx)
        }
        given = _with_settings(given, dict(ctx.params.pop("settings", ())), _parameters(ctx))
        textual = {parameter.name for parameter in _parameters(ctx) if parameter.metavar != "N"}
        for parameter in _parameters(ctx):
            if parameter.is_switch and (text := given[parameter.name]):
                given[parameter.name] = _BOOLEANS.get(text.lower(), text)
        ctx.params["given"] = {
            name: text if name in textual else _parse_value(text)
            for name, text in given.items()
            if text is not None
        }
        return rest

    def format_epilog(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the parameters of the scenario with their defaults, or how to see them."""
        if ctx.obj is None:
            formatter.write_paragraph()
            formatter.write_text(f"Run `{ctx.command_path} SCENARIO --help` for the scenario's parameters.")
        elif ctx.obj.parameters:
            defaults = ctx.obj.display_values(ctx.obj.with_defaults(ctx.obj.complete({})))
            with formatter.section(f"Parameters of {ctx.obj.name}"):
                formatter.write_dl(
                    [_help_row(parameter, defaults[parameter.name]) for parameter in ctx.obj.parameters]
                )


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
    spellings = {option: p for p in parameters for option in (p.option, _stored_option(p)) if option}
    switches = {option for option, parameter in spellings.items() if parameter.is_switch}
    taken = {*spellings, *(f"--{name}" for name in RESERVED_NAMES)}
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


def _stored_option(parameter: Parameter) -> str | None:
    """Return the option that a parameter would have without its label, unless that is ``--set``."""
    option = evolve(parameter, label=None).option
    return None if option.startswith("--set ") else option


def _with_settings(
    given: Mapping[str, Any], settings: Mapping[str, str], parameters: tuple[Parameter, ...]
) -> dict[str, Any]:
    """Add the values of ``--set``, which may name a parameter by its label."""
    names = {parameter.label: parameter.name for parameter in parameters if parameter.label}
    for label, name in names.items():
        if label in settings and name in settings:
            raise WrongUsage(f"--set {name} is the former name of --set {label}; give only one of them")
    return {**given, **{names.get(name, name): text for name, text in settings.items()}}


def _option_key(parameter: Parameter) -> str:
    return f"given_{parameter.name.replace('-', '_')}"


def _help_row(parameter: Parameter, default: int | str | None) -> tuple[str, str]:
    """Return the usage and the description of a parameter, for ``--help``."""
    separator = "=" if parameter.option.startswith("--set ") else " "
    description = f"{parameter.description}; {parameter.range} [{'none' if default is None else default}]"
    if parameter.is_switch and separator == " ":
        return f"{parameter.option} [N] / --no-{parameter.option[2:]}", description
    return f"{parameter.option}{separator}{parameter.metavar}", description


def _parse_value(text: str) -> int | str | None:
    if text.lower() == "none":
        return None
    try:
        return parse_integer(text)
    except ValueError:
        return text
