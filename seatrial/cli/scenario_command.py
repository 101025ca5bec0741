"""Commands that take a scenario, and accept its parameters as options."""

from collections.abc import Mapping
from itertools import pairwise
from os.path import isdir, isfile
from shlex import quote
from typing import Any

import click
from attrs import evolve

from seatrial.cli.help import help_data
from seatrial.cli.options import ParsedType
from seatrial.cli.streams import print_error
from seatrial.core.errors import WrongUsage
from seatrial.core.parameter import (
    RESERVED_NAMES,
    Parameter,
    RoomParameter,
    TextParameter,
    refuse_without_events,
)
from seatrial.core.scenario import Scenario
from seatrial.registry.catalogue import (
    find_scenario,
    is_command,
    names_scenario,
    scenario_name,
)
from seatrial.support.quantities import parse_integer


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


IS_VERBOSE = "seatrial.is-verbose"
"""The key in `click.Context.meta` that lets ``--help``, which ends the parsing, know of ``--verbose``."""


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


DUMP_SUFFIXES = (".json", ".yaml", ".yml", ".tar", ".gz", ".tgz", ".bz2", ".xz", ".zst", ".zip")


def _named_scenario(reference: str, real: str | None, version: str | None) -> Scenario:
    """Return the scenario of an argument. If that looks like a cluster dump, the error says what reads it."""
    try:
        name = _with_implementation(scenario_name(reference), real, version)
        return evolve(find_scenario(name), name=name)
    except WrongUsage as error:
        if (meant := help_data()["scenario-synonyms"].get(reference)) and not isfile(f"{reference}.py"):  # noqa: PTH113  # never raises
            raise WrongUsage(f"there is no scenario {reference!r}; did you mean {meant[0]}?") from error
        if error.unknown == reference and ("-" not in reference or reference.startswith(("kube", "k8s"))):
            error.topic = reference
        if real or version or not _may_be_dump(reference):
            raise
        remedy = f"for a dump of a cluster, use seatrial audit {quote(reference)}"
        if reference.lower().endswith(".json"):
            remedy += "; for a trace, use seatrial replay"
        raise WrongUsage(f"{reference} is not a scenario; {remedy}") from error


def _may_be_dump(reference: str) -> bool:
    if isdir(reference):  # noqa: PTH112  # never raises
        return not any(map(isfile, (f"{reference}.py", f"{reference}/__init__.py")))
    return reference.lower().endswith(DUMP_SUFFIXES) and "@" not in reference


def _whole_cluster_for(scenario: Scenario, words: list[str], *, has_events: bool) -> Scenario | None:
    """Return the whole cluster that the user means, if the options are not those of `scenario`."""
    options = {word.partition("=")[0] for word in words if word.startswith("--")}

    def accepted(candidate: Scenario) -> set[str]:
        return options & {parameter.option for parameter in candidate.parameters}

    if not has_events and options == accepted(scenario):
        return None
    candidates = map(find_scenario, help_data()["whole-clusters"].get(scenario.name, ()))
    best = max(candidates, key=lambda candidate: len(accepted(candidate)), default=None)
    return best if best and (has_events or accepted(best) - accepted(scenario)) else None


def refuse_events_parameters(given: Mapping[str, object]) -> None:
    """Raise WrongUsage for a parameter that has no effect, because the command has no ``--events``."""
    refuse_without_events(_parameters(click.get_current_context()), given)


class ScenarioCommand(click.Command):
    """A command that takes a scenario and accepts the scenario's parameters as options.

    The callback receives the name as `scenario`, and the explicitly set parameters as the dict `given`.
    """

    def get_params(self, ctx: click.Context) -> list[click.Parameter]:
        """Return the options of the command, and those of its scenario as soon as that is known."""
        # Hidden because format_epilog lists them, but visible to shell completion.
        scenario_options = [
            click.Option(
                [parameter.option, _option_key(parameter)],
                hidden=not ctx.resilient_parsing,
                multiple=isinstance(parameter, TextParameter),
            )
            for parameter in _parameters(ctx)
            if not parameter.option.startswith("--set ")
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
        ctx.meta[IS_VERBOSE] = parsed.get("verbose") is True
        words = [word for word in (parsed.get("scenario"), *extra) if isinstance(word, str)]
        reference = _scenario_word(words)
        whole = None
        if reference is not None:
            ctx.obj = _named_scenario(reference, parsed.get("real"), parsed.get("real_version"))
            whole = _whole_cluster_for(ctx.obj, words, has_events=isinstance(parsed.get("events"), str))
            ctx.obj = whole or ctx.obj
        parameters = _parameters(ctx)
        rest = super().parse_args(ctx, _expand_switches(args, parameters, reference))
        real = ctx.params.pop("real", None), ctx.params.pop("real_version", None)
        if whole and not ctx.resilient_parsing:
            if ctx.get_parameter_source("workers") is click.core.ParameterSource.COMMANDLINE:
                raise WrongUsage(
                    f"--workers counts CPUs; for the cluster's size, use --worker-nodes. To search with "
                    f"several CPUs, name the scenario {whole.name}"
                )
            print_error(f"these options describe a Kubernetes cluster, so the scenario is {whole.name}")
            ctx.params["scenario"] = whole.name
        elif ctx.params.get("scenario"):
            ctx.params["scenario"] = _with_implementation(scenario_name(ctx.params["scenario"]), *real)
        given = {parameter.name: ctx.params.pop(_option_key(parameter), None) for parameter in parameters}
        given |= {name: ",".join(texts) or None for name, texts in given.items() if isinstance(texts, tuple)}
        given = _with_settings(given, dict(ctx.params.pop("settings", ())), parameters)
        textual = {parameter.name for parameter in parameters if parameter.metavar != "N"}
        for parameter in parameters:
            if parameter.is_switch and (text := given[parameter.name]):
                given[parameter.name] = _BOOLEANS.get(text.lower(), text)
        ctx.params["given"] = {
            name: text if name in textual else _parse_value(text)
            for name, text in given.items()
            if text is not None
        }
        return rest

    def format_help(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the help. A scenario with many parameters shows only the main ones, and a few options."""
        design = help_data()["design"]
        is_long = self.name == design["command"] and ctx.obj and ctx.obj.name in design["scenarios"]
        if not is_long or ctx.meta.get(IS_VERBOSE):
            super().format_help(ctx, formatter)
            return
        self.format_usage(ctx, formatter)
        self.format_help_text(ctx, formatter)
        rows = _help_rows(ctx.obj)
        with formatter.section(f"Describe {ctx.obj.name}"):
            formatter.write_dl([rows[option] for option in design["parameters"] if option in rows])
        records = {option.opts[-1]: option.get_help_record(ctx) for option in self.params}
        with formatter.section("Common options"):
            formatter.write_dl([row for name in design["options"] if (row := records.get(name))], col_max=24)
        formatter.write_paragraph()
        formatter.write_text("Add --verbose to see the faults, the limits and all other options.")

    def format_epilog(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the parameters of the scenario with their defaults, or how to see them."""
        super().format_epilog(ctx, formatter)
        if ctx.obj is None:
            formatter.write_paragraph()
            formatter.write_text(f"Run `{ctx.command_path} SCENARIO --help` for the scenario's parameters.")
        elif ctx.obj.parameters:
            with formatter.section(f"Parameters of {ctx.obj.name}"):
                formatter.write_dl(list(_help_rows(ctx.obj).values()))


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
    spellings = {parameter.option: parameter for parameter in parameters}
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


def _with_settings(
    given: Mapping[str, Any], settings: Mapping[str, str], parameters: tuple[Parameter, ...]
) -> dict[str, Any]:
    """Add the values of ``--set``, which may name a parameter by its label."""
    names = {parameter.label: parameter.name for parameter in parameters if parameter.label}
    for label, name in names.items():
        if label in settings and name in settings:
            raise WrongUsage(f"--set {name} is the same as --set {label}; give only one of them")
    return {**given, **{names.get(name, name): text for name, text in settings.items()}}


def _option_key(parameter: Parameter) -> str:
    return f"given_{parameter.name.replace('-', '_')}"


def _help_rows(scenario: Scenario) -> dict[str, tuple[str, str]]:
    """Return the row of ``--help`` for each parameter of a scenario, by its option."""
    defaults = scenario.display_values(scenario.with_defaults(scenario.complete({})))
    return {item.option: _help_row(item, defaults[item.name]) for item in scenario.parameters}


def _help_row(parameter: Parameter, default: int | str | None) -> tuple[str, str]:
    """Return the usage and the description of a parameter, for ``--help``."""
    separator = "=" if parameter.option.startswith("--set ") else " "
    shown = "none" if default is None else str(default)
    if isinstance(parameter, RoomParameter):
        shown += ", which a check of events raises to leave room for a new pod"
    description = f"{parameter.description}; {parameter.range} [{shown}]"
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
