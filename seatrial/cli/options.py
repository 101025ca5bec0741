"""Command-line options and value types that several commands share."""

import os
from collections.abc import Callable, Collection
from contextlib import suppress
from fractions import Fraction
from functools import wraps
from math import inf
from pathlib import Path
from typing import Any, TypeVar

import click

from seatrial.checker.added import allow_module
from seatrial.core.errors import WrongUsage
from seatrial.locale import LANGUAGES
from seatrial.registry import scripts
from seatrial.registry.catalogue import (
    load_module,
    reference_name,
)
from seatrial.render import TRACE_FORMATS
from seatrial.render.images import IMAGE_SUFFIXES, require_converter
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


SUFFIXES = {
    ".txt": "text",
    ".json": "json",
    **dict.fromkeys((".md", ".markdown"), "markdown"),
    **dict.fromkeys((".html", ".htm"), "html"),
    **dict.fromkeys((".svg", *IMAGE_SUFFIXES), "svg"),
    **dict.fromkeys((".dot", ".gv"), "dot"),
    ".mmd": "mermaid",
    ".itf.json": "itf",
    ".py": "pytest",
    ".bib": "bibtex",
    ".smt2": "smt2",
}
"""The format that each ending of a file's name selects."""

FORMAT_NAMES = frozenset({*ALL_FORMATS.choices, "bibtex", "smt2", "yaml", "wide"})
"""The words that users of kubectl type after ``-o``, where seatrial expects a file."""


class Output(click.ParamType[Path]):
    """An output file or directory, checked for write access before any search starts."""

    name = "FILE"

    def __init__(self, suffix: str = "", *, is_directory: bool = False) -> None:
        self.suffix, self.is_directory = suffix, is_directory

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> Path:
        if param and param.name == "output" and str(value).lower() in FORMAT_NAMES:
            has_format = ctx is not None and any(other.name == "form" for other in ctx.command.params)
            remedy = "to choose a format, use --format" if has_format else "its suffix chooses the format"
            raise WrongUsage(f"-o takes the name of a file; {remedy}, and to write ./{value}, give that path")
        return self.check(Path(value), param.opts[-1] if param else self.name)

    def check(self, path: Path, option: str) -> Path:
        """Return the path given for an option. Raises WrongUsage if it cannot be written."""
        parent = path.absolute().parent
        try:
            with suppress(FileNotFoundError, NotADirectoryError):
                path.stat()  # from Python 3.14, `exists` hides the other errors
            is_device = path.exists() and not path.is_file() and not path.is_dir()
        except OSError as error:  # its directory cannot be searched, or its name is too long
            raise WrongUsage(f"invalid {option}: {path} ({str(error.strerror).lower()})") from None
        is_image = path.suffix.lower() in IMAGE_SUFFIXES and not self.is_directory
        suffixes = (".svg", *IMAGE_SUFFIXES) if self.suffix == ".svg" else (self.suffix,)
        problem = None
        if path.exists() and path.is_dir() is not self.is_directory:
            problem = "it is not a directory" if self.is_directory else "it is a directory; give a file name"
        elif path.suffix.lower() not in suffixes and self.suffix and not is_device:
            problem = f"the file name must end in {' or '.join(suffixes)}"
        elif not parent.is_dir():
            problem = f"the directory {path.parent} does not exist"
        elif not os.access(path if path.exists() else parent, os.W_OK):
            problem = "permission denied"
        if problem is not None:
            raise WrongUsage(f"invalid {option}: {path} ({problem})")
        if is_image:
            require_converter()
        return path


def _import_modules(context: click.Context, option: click.Parameter, modules: tuple[str, ...]) -> None:  # noqa: ARG001  # click's signature
    loaded: dict[str, object] = {}
    context.call_on_close(scripts.sources.clear)
    for reference in modules:
        module = load_module(reference, reference)
        allow_module(module.__name__)
        scripts.sources.append(module)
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


def format_for(output: Path | None, forms: Collection[str]) -> str | None:
    """Return the format among `forms` that the suffix of a file selects, or None if there is no suffix.

    Raises WrongUsage for any other suffix.
    """
    if output is None or not output.suffix:
        return None
    known = [suffix for suffix, form in SUFFIXES.items() if form in forms]
    if matching := [suffix for suffix in known if output.name.lower().endswith(suffix)]:
        return SUFFIXES[max(matching, key=len)]
    remedy = f"end the name in {', '.join(known)}" + (", or add --format" if len(forms) > 1 else "")
    raise WrongUsage(f"{output} was not written: this command has no format for {output.suffix}; {remedy}")


def output_options(forms: click.Choice[str]) -> Callable[[Command], Command]:
    """Return a decorator that adds ``--format`` and ``--output``, for a command that calls `format_for`."""
    note = " Formats other than text and json are for the trace." if forms is ALL_FORMATS else ""
    format_option = click.option("--format", "form", type=forms, help=f"Output format.{note} [default: text]")
    output_option = click.option(
        "-o",
        "--output",
        type=Output(),
        help="Save the report to FILE, and print it as text. Without --format, its suffix is the format.",
    )
    return lambda command: format_option(output_option(command))


def report_options(forms: click.Choice[str] = ALL_FORMATS) -> Callable[[Command], Command]:
    """Return a decorator that adds ``--format`` and ``--output``. The file's suffix is the default format."""

    def decorate(command: Command) -> Command:
        @wraps(command)
        def with_format(*, form: str | None, output: Path | None, **options: Any) -> Any:
            return command(form=form or format_for(output, forms.choices), output=output, **options)

        return output_options(forms)(with_format)

    return decorate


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
    "default parameters that expose it, or the report names them.",
)


def case_options(command: Command) -> Command:
    """Add ``--mutant`` and ``--property``."""
    command = click.option(
        "--property",
        "property_name",
        metavar="NAME",
        multiple=True,
        callback=lambda _context, _option, names: ",".join(names) if names else None,
        help="Check only this property; repeat it for several. For a witness (a reachability property), "
        "`check` shows the shortest run that reaches it.",
    )(command)
    return mutant_option(command)


def addition_options(command: Command) -> Command:
    """Add ``--add-property``, ``--start-from``, and the ``--import`` that its trace may need."""
    command = click.option(
        "--start-from",
        metavar="TRACE",
        help="Begin where this trace ends. Its parameters and mutant are the defaults.",
    )(trace_modules(command))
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


availability_option = click.option(
    "--host-availability",
    "up",
    type=PROBABILITY,
    default="0.99",
    help="Probability that a host is up, such as 0.99 or 99/100. [default: 0.99]",
)


def is_given(option: str) -> bool:
    """Return whether the user has set an option of the running command, even to its default."""
    return click.get_current_context().get_parameter_source(option) is not click.core.ParameterSource.DEFAULT
