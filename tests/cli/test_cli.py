"""The command line: output, output streams and exit codes."""

import json
import os
import pty
import re
import resource
import shlex
import signal
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import click
import pytest
import z3
from click.shell_completion import ShellComplete
from console import (
    ROOT,
    SUPPORT_DIR,
    CliResult,
    assert_usage_error,
    start_subprocess,
    wait_for_exit,
)

from seatrial.checker.proof.lemmas import Proof, ProofOutcome
from seatrial.cli import list as catalogue_command
from seatrial.cli import main as cli
from seatrial.cli import prove as prove_command
from seatrial.cli import screen
from seatrial.cli.output import publish, write_text
from seatrial.cli.scenario_command import ScenarioCommand
from seatrial.core.errors import WrongUsage
from seatrial.core.lemma import Lemma, Row, Table
from seatrial.core.parameter import RESERVED_NAMES
from seatrial.core.scenario import Scenario
from seatrial.registry import catalogue

pytestmark = pytest.mark.slow

Run = Callable[..., CliResult]

LONG_CHECK = ("check", "raft", "--terms", 3, "--entries", 2, "--in-flight", 6)
"""A search that is too large to finish during a test."""

REFERENCE = ("--engine", "reference")
"""Select the reference engine, which starts faster than the compiled one."""


@pytest.fixture
def write_module(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[str, str], None]:
    """Return a function that writes a module into the working directory."""
    monkeypatch.chdir(tmp_path)

    def write(name: str, text: str) -> None:
        monkeypatch.delitem(sys.modules, name, raising=False)
        (tmp_path / f"{name}.py").write_text(text, encoding="utf-8")

    return write


# Listing and help


def test_list_prints_one_line_per_item(run: Run) -> None:
    listing = run("list", "--format", "json").json
    *sections, _hint = run("list", "--all").out.split("\n\n")
    names = [line.split()[0] for section in sections for line in section.splitlines()[1:]]
    kinds = ("scenarios", "properties", "liveness", "mutants", "lemmas", "tables")
    items = {(kind, item["name"]) for kind in kinds for item in listing[kind]}
    assert sorted([*(name for _, name in items), *listing["examples"]]) == sorted(names)
    assert re.search(r"^  raft-election +Three servers elect a leader, ", sections[0], re.MULTILINE)


def test_list_verbose(run: Run) -> None:
    """The verbose list has descriptions, sources and default parameters."""
    result = run("list", "--verbose")
    assert (result.code, result.err) == (0, "")
    for line in (
        "  raft-election",
        "      Three servers elect a leader, with any number of messages in flight.",
        "      At most one leader can be elected in a given term. (Raft paper, Figure 3, §5.2)",
        "      by default: servers 3, terms 1, entries 0,",
        "  leader-elected",
        "  vote-twice",
        "      A server ignores that it has already voted in this term.",
    ):
        assert line in result.out


def test_list_as_json(run: Run) -> None:
    """Cross-references resolve, and the output is ASCII, so that it survives any terminal encoding."""
    result = run("list", "--format", "json")
    listing = result.json
    assert result.out.isascii()
    assert {
        "scenarios",
        "properties",
        "liveness",
        "rules",
        "promises",
        "claims",
        "mutants",
        "lemmas",
        "examples",
        "tables",
    } == listing.keys()
    raft = next(scenario for scenario in listing["scenarios"] if scenario["name"] == "raft")
    assert set(raft["properties"]) <= {prop["name"] for prop in listing["properties"]}
    assert set(raft["mutants"]) <= {mutant["name"] for mutant in listing["mutants"]}
    checked = {prop["name"] for prop in listing["properties"] if prop["kind"] != "sometimes"}
    checked |= {prop["name"] for prop in listing["liveness"]}
    assert {mutant["killed_by"] for mutant in listing["mutants"]} <= checked
    assert raft["parameters"]["servers"] == 3


def test_list_single_scenario(run: Run) -> None:
    """Only the scenario's items are listed, whether it is built in or user-defined."""
    listing = run("list", "raft", "--format", "json").json
    raft = catalogue.find_scenario("raft")
    assert [item["name"] for item in listing["scenarios"]] == ["raft"]
    assert [item["name"] for item in listing["mutants"]] == [hunt.mutant.name for hunt in raft.mutation_tests]
    assert listing["lemmas"] == listing["tables"] == []
    output = run("list", "dining:scenario", "--verbose").out
    assert output.startswith("Scenarios (seatrial check NAME)\n  dining:scenario\n      Philosophers dine ")
    assert "\n      by default: seats 2\n" in output
    assert "\n  no-fork-in-two-hands\n" in output
    assert "Lemmas" not in output


@pytest.mark.parametrize("name", ["feast", "feast:"])
def test_list_module(run: Run, name: str) -> None:
    """Every scenario in the module is listed under a name that `check` accepts."""
    names = [item["name"] for item in run("list", name, "--format", "json").json["scenarios"]]
    assert {"feast:feast", "feast:race"} <= {*names}
    assert all(isinstance(catalogue.find_scenario(item), Scenario) for item in names)


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("rafd", "there is no scenario 'rafd'; did you mean raft"),
        ("nowhere:", "nowhere: the module 'nowhere' cannot be imported: ModuleNotFoundError"),
        ("dining:x", "the module 'dining' has no 'x'; expected a scenario"),
        ("console", "the module 'console' has no scenario; define one with @scenario"),
    ],
)
def test_list_rejects_unknown_name(run: Run, name: str, message: str) -> None:
    assert_usage_error(run("list", name), message)


def test_version(run: Run) -> None:
    assert re.fullmatch(
        r"seatrial, version (1\.0\.0|\(a checkout that is not installed\))\n", run("--version").out
    )


def test_no_arguments_prints_usage(run: Run) -> None:
    result = run()
    assert (result.code, result.out) == (2, "")
    assert "Usage: seatrial" in result.err


@pytest.mark.parametrize("command", ["check", "list", "prove", "replay", "show", "simulate", "table", "zoo"])
def test_help(run: Run, command: str) -> None:
    """Each command has its own help, and an untruncated summary in the main help."""
    assert run(command, "--help").out.startswith(f"Usage: seatrial {command} ")
    (line,) = [line for line in run("-h").out.splitlines() if line.startswith(f"  {command} ")]
    assert not line.endswith("...")


def help_sections(output: str) -> dict[str, str]:
    """Map each heading in a help text to its indented lines."""
    return dict(re.findall(r"^(\S.*):\n((?: .*\n)+)", output, re.MULTILINE))


def test_help_groups_commands_and_shows_examples(run: Run) -> None:
    sections = help_sections(run("--help").out)
    groups = ["Checking", "Models", "Traces", "Proofs", "Cluster design", "Teaching"]
    assert ["Options", *groups, "Examples"] == list(sections)
    commands = [line.split()[0] for group in groups for line in sections[group].splitlines()]
    assert sorted(cli.seatrial.list_commands(click.Context(cli.seatrial))) == sorted(commands)
    assert sections["Examples"].startswith("  seatrial check raft ")


def test_check_help_groups_options_and_shows_examples(run: Run) -> None:
    sections = help_sections(run("check", "--help").out)
    expected = {
        "Common options": "--mutant",
        "Model": "--set",
        "Properties": "--add-property",
        "Search": "--symmetry",
        "Limits": "--max-states",
        "Checkpoints": "--resume",
        "Output": "--format",
        "Examples": "seatrial check raft",
    }
    assert list(expected) == list(sections)
    for heading, entry in expected.items():
        assert f"  {entry}" in sections[heading]


def test_help_without_a_scenario(run: Run) -> None:
    """The help lists only the command's options, and explains how to see a scenario's parameters."""
    output = run("check", "--help").out
    assert "--max-states N" in output
    assert "--servers" not in output.partition("\nExamples:\n")[0]
    assert "\nRun `seatrial check SCENARIO --help` for the scenario's parameters.\n" in output


def scenario_commands() -> dict[str, click.Command]:
    """Return the commands that take a scenario."""
    context = click.Context(cli.seatrial)
    commands = {name: cli.seatrial.get_command(context, name) for name in cli.seatrial.list_commands(context)}
    return {name: command for name, command in commands.items() if isinstance(command, ScenarioCommand)}


@pytest.mark.parametrize("command", ["check", "simulate"])
@pytest.mark.parametrize("scenario", ["raft", "kubernetes-topology", "dining:scenario"])
def test_help_lists_scenario_parameters(run: Run, command: str, scenario: str) -> None:
    """Exactly the scenario's parameters are listed, each with its range and default."""
    parameters = help_sections(run(command, scenario, "--help").out)[f"Parameters of {scenario}"]
    expected = [f"--{parameter.name}" for parameter in catalogue.find_scenario(scenario).parameters]
    assert re.findall(r"^  (--[\w-]+) ", parameters, re.MULTILINE) == expected
    if scenario == "dining:scenario":
        assert "  --seats N  philosophers at the table; an integer from 2 to 5 [2]\n" == parameters


def test_shell_completes_scenario_parameters() -> None:
    shell = ShellComplete(cli.seatrial, {}, "seatrial", "_SEATRIAL_COMPLETE")
    completions = shell.get_completions(["check", "dining:scenario"], "--se")
    assert [item.value for item in completions] == ["--set", "--seats"]


def test_option_names_are_reserved() -> None:
    """The reserved names are exactly the commands' options, and no built-in parameter uses one."""
    commands = scenario_commands()
    assert {"check", "simulate"} <= commands.keys()
    option_names = {
        option.removeprefix("--")
        for command in commands.values()
        for parameter in command.get_params(click.Context(command))
        for option in (*parameter.opts, *parameter.secondary_opts)
        if option.startswith("--")
    }
    # A parameter with such a name takes precedence.
    newer = {"verbose", "max-delays", "events", "logs", "categories", "import", "strict"}
    assert option_names - newer == RESERVED_NAMES
    assert not RESERVED_NAMES & {
        parameter.label or parameter.name
        for scenario in catalogue.scenarios()
        for parameter in scenario.parameters
    }


# Verdicts and exit codes


def test_holds_exits_0(run: Run) -> None:
    result = run("check", "raft-election", "--no-deepen", *REFERENCE)
    assert (result.code, result.err) == (0, "")
    assert result.out.startswith("raft-election: HOLDS. No run within the bounds violates any of ")
    assert "cases that never occurred, such as “leader-replaced”" in " ".join(result.out.split())


@pytest.mark.quick
def test_violation_exits_12_with_trace(run: Run) -> None:
    result = run("check", "raft", "--mutant", "quorum-half", *REFERENCE)
    assert (result.code, result.err) == (12, "")
    assert result.out.startswith("raft with the mutant quorum-half: VIOLATED: election-safety.\n")
    assert "Counterexample: n1 and n2 were both elected in term 1.\n" in result.out
    assert "\n  2. n2 times out and becomes a candidate\n" in result.out


def test_report_order_is_decisive_counterexample_statistics(run: Run) -> None:
    output = run("check", "raft", "--mutant", "quorum-half", "--verbose", *REFERENCE).out
    parts = ("VIOLATED", "\nCounterexample: ", "\nTrace ST-", "\nStatistics:\n", "\nTo replay it: ")
    positions = [output.index(part) for part in parts]
    assert sorted(positions) == positions


@pytest.mark.stages("states")
def test_kubernetes_defaults_to_an_ha_cluster(run: Run) -> None:
    result = run("check", "kubernetes", "--format", "json")
    assert 0 == result.code, result.err
    assert ("kubernetes", "holds") == (result.json["scenario"], result.json["verdict"])
    assert 3 == result.json["parameters"]["control-planes"]


def test_deadlock_exits_11(run: Run) -> None:
    result = run("check", "dining:scenario", "--mutant", "dining:LeftFirst", "--deadlock", *REFERENCE)
    assert (result.code, result.err) == (11, "")
    assert "dining:LeftFirst: DEADLOCK. A state was reached in which no action\n" in result.out
    assert "\n  2. p2 takes f2\n" in result.out


def test_deadlock_is_ignored_by_default(run: Run) -> None:
    assert run("check", "dining:scenario", "--mutant", "dining:LeftFirst", *REFERENCE).code == 0


def test_deadlock_free_model_passes_deadlock_check(run: Run) -> None:
    assert run("check", "dining:scenario", "--deadlock", *REFERENCE).code == 0


@pytest.mark.parametrize(
    ("limit", "reason"),
    [
        (("--max-states", 50), "the limit of 50 states"),
        (("--time-limit", 0.001), "the limit of 0.001 seconds"),
    ],
)
def test_incomplete(run: Run, limit: tuple[str, object], reason: str) -> None:
    """A search that hits a limit exits with 20, and reports no property as holding."""
    result = run(*LONG_CHECK, *limit, "--verbose", *REFERENCE)
    assert (result.code, result.err) == (20, "")
    assert f"raft: INCOMPLETE ({reason}). No violation in the states visited so far.\n" in result.out
    assert "\n  not violated in the visited states: election-safety," in result.out
    assert "\n  witnesses not reached: " in result.out
    assert "holds" not in result.out


def test_incomplete_as_json(run: Run) -> None:
    """The report has the limit and the counts, and marks every property as unchecked."""
    report = run(*LONG_CHECK, "--max-states", 50, "--format", "json", *REFERENCE).json
    assert (report["verdict"], report["stopped_by"]) == ("incomplete", "the limit of 50 states")
    assert report["states"] >= 50
    assert {"unchecked"} == set(report["properties"].values())


def test_mutant_sets_default_parameters(run: Run) -> None:
    """A mutant defaults to parameters that expose it, and explicit parameters take precedence."""
    args = ("check", "raft", "--mutant", "quorum-half", "--format", "json", *REFERENCE)
    assert {"terms": 1, "servers": 3}.items() <= run(*args).json["parameters"].items()
    assert {"terms": 2, "servers": 2}.items() <= run(*args, "--terms", 2, "--servers", 2).json[
        "parameters"
    ].items()


def test_single_property(run: Run) -> None:
    """--property checks only that property, and the report lists the others as not checked."""
    result = run(
        "check", "raft", "--mutant", "vote-twice", "--property", "election-safety", "--verbose", *REFERENCE
    )
    assert result.code == 12
    assert result.out.startswith("raft with the mutant vote-twice: VIOLATED: election-safety.\n")
    assert "\n  not checked: log-matching," in result.out


@pytest.mark.parametrize("names", [("election-safety", "log-matching"), ("log-matching", "election-safety")])
def test_several_properties(run: Run, names) -> None:
    """Each --property counts, whatever its position."""
    options = [part for name in names for part in ("--property", name)]
    result = run("check", "raft", "--mutant", "vote-twice", *options, "--verbose", *REFERENCE)
    assert result.code == 12
    assert "VIOLATED: election-safety" in result.out
    assert "log-matching" not in result.out.partition("not checked:")[2]


def test_a_witness_cannot_be_selected_with_another_property(run: Run) -> None:
    result = run("check", "raft", "--property", "log-matching", "--property", "leader-elected")
    assert result.code == 2
    assert "a search for the witness leader-elected checks no other property" in result.err


def test_check_avoids_unneeded_imports() -> None:
    """Importing every library and model would take longer than most searches."""
    args = ("check", "lease-lock", "--leases", 1, "--writes", 1)
    results = [
        wait_for_exit(start_subprocess(*args, PYTHONPROFILEIMPORTTIME="1")) for _ in "12"
    ]  # the first run may compile
    loaded = {line.rpartition("|")[2].strip() for line in results[1].err.splitlines()}
    assert {"numpy", "seatrial.checker.search.compiled.search"} <= loaded
    libraries = {"hypothesis", "importlib.metadata", "numba", "rich", "scipy", "z3"}
    assert loaded & {*libraries, "seatrial.model", "seatrial.checker.fuzzing.plan"} == set()


def test_default_engine_agrees_with_reference(run: Run) -> None:
    args = ("check", "raft", "--mutant", "quorum-half", "--format", "json")
    default, reference = run(*args).json, run(*args, *REFERENCE).json
    for key in ("verdict", "states", "transitions", "depth", "properties", "witnesses", "trace"):
        assert reference[key] == default[key]


def test_workers(run: Run) -> None:
    """--workers sets the number of workers, and `auto` selects one per available CPU."""
    args = ("check", "dining:scenario", "--format", "json", "--workers")
    cpus = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count()
    assert [run(*args, workers).json["workers"] for workers in ("2", "auto")] == [2, cpus]


@pytest.mark.stages("states")
def test_symmetry_reduces_state_count(run: Run) -> None:
    args = ("check", "raft-election", "--format", "json")
    full, reduced = run(*args).json, run(*args, "--symmetry").json
    assert (full["symmetry"], reduced["symmetry"]) == (False, True)
    assert reduced["states"] < full["states"]
    assert (full["stands_for"], reduced["stands_for"]) == (None, full["states"])


# The JSON report


REPORT_KEYS = {
    "answer",
    "verdict", "scenario", "parameters", "mutant", "engine", "states", "transitions", "depth", "seconds",
    "stopped_by", "collision_probability", "properties", "fairness", "bounds_reached", "witnesses", "trace",
    "never_called_for", "never_occurred", "actions", "workers", "symmetry", "stands_for", "mutant_rule",
    "deepened", "most_varied", "rules_called", "rules_never_called", "answers", "remarks",
    "messages_never_received", "stages",
}  # fmt: skip
TRACE_KEYS = {"id", "scenario", "parameters", "mutant", "property", "finding", "actions", "steps"}


def test_report_as_json(run: Run) -> None:
    """The output is a single JSON object with exactly the documented keys."""
    result = run("check", "raft-election", "--format", "json", "--no-deepen", *REFERENCE)
    report = result.json
    assert (result.code, result.err, report.keys()) == (0, "", REPORT_KEYS)
    assert (
        report["verdict"],
        report["scenario"],
        report["mutant"],
        report["trace"],
    ) == ("holds", "raft-election", None, None)
    assert {"holds"} == set(report["properties"].values())
    assert report["witnesses"] == ["leader-elected", "split-vote"]
    assert report["bounds_reached"] == ["terms"]
    assert report["parameters"]["in-flight"] is None


@pytest.mark.stages("states")
def test_reached_bounds_use_parameter_names(run: Run) -> None:
    report = run("check", "raft-election", "--in-flight", 2, "--format", "json", *REFERENCE).json
    assert ["in-flight", "terms"] == report["bounds_reached"]
    assert set(report["bounds_reached"]) <= set(report["parameters"])


def test_violation_as_json(run: Run) -> None:
    """The report embeds the trace, with a described step for each action."""
    result = run("check", "raft", "--mutant", "quorum-half", "--format", "json", *REFERENCE)
    report, trace = result.json, result.json["trace"]
    assert (result.code, report["verdict"], report["mutant"]) == (12, "violated", "quorum-half")
    assert (
        report["properties"]["election-safety"],
        report["properties"]["log-matching"],
    ) == ("violated", "unchecked")
    assert trace.keys() == {"format_version", *TRACE_KEYS}
    assert ("raft", "quorum-half", report["parameters"]) == (
        trace["scenario"],
        trace["mutant"],
        trace["parameters"],
    )
    assert [action["kind"] for action in trace["actions"]] == ["time-out", "time-out"]
    assert [step["sentence"] for step in trace["steps"]] == [
        "n1 times out and becomes a candidate",
        "n2 times out and becomes a candidate",
    ]


def test_output_file(run: Run, tmp_path: Path) -> None:
    """-o writes JSON to the file, and still prints the text report."""
    file = tmp_path / "report.json"
    result = run("check", "raft", "--mutant", "quorum-half", "-o", file, *REFERENCE)
    assert (result.code, result.err) == (12, "")
    assert result.out.startswith("raft with the mutant quorum-half: VIOLATED: election-safety.\n")
    assert result.out.endswith(f"\nThe report is in {file}; to replay its trace: seatrial replay {file}\n")
    report = json.loads(file.read_text(encoding="utf-8"))
    assert report.keys() == REPORT_KEYS
    assert f"Trace {report['trace']['id']}, 2 steps:\n" in result.out


@pytest.mark.stages("states")
def test_output_file_with_json_format_still_prints_text(run: Run, tmp_path: Path) -> None:
    result = run("check", "raft-election", "-o", tmp_path / "report.json", "--format", "json", *REFERENCE)
    assert result.out.startswith("raft-election: HOLDS.")


def test_output_file_is_unescaped_utf8(tmp_path: Path) -> None:
    file = tmp_path / "report.json"
    publish({"name": "Ångström"}, lambda _: "", None, file)
    assert file.read_text(encoding="utf-8") == '{\n  "name": "Ångström"\n}\n'


def test_output_file_is_replaced(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "report.json"
    file.write_text("x" * 100_000, encoding="utf-8")
    run("check", "dining:scenario", "-o", file, *REFERENCE)
    assert json.loads(file.read_text(encoding="utf-8"))["verdict"] == "holds"


def test_failed_write_keeps_previous_report(tmp_path: Path) -> None:
    """A failed write leaves no temporary file, and a successful one preserves the file mode."""
    file = tmp_path / "report.json"
    write_text(file, "older")
    file.chmod(0o640)
    before = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (100, before[1]))
    try:
        with pytest.raises(WrongUsage, match="cannot be written: File too large"):
            write_text(file, "newer" * 1000)
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, before)
    assert "older" == file.read_text(encoding="utf-8")
    write_text(file, "newer")
    assert "newer" == file.read_text(encoding="utf-8")
    assert 0o640 == file.stat().st_mode & 0o777
    assert [file] == list(tmp_path.iterdir())


def test_output_writes_through_symlink(tmp_path: Path) -> None:
    """The link must not be replaced, because /dev/stdout is a link too."""
    file, link = tmp_path / "report.json", tmp_path / "latest.json"
    file.touch()
    link.symlink_to(file)
    write_text(link, "new")
    assert link.is_symlink()
    assert "new" == file.read_text(encoding="utf-8")


def test_kill_during_write_keeps_previous_report(tmp_path: Path) -> None:
    file = tmp_path / "report.json"
    file.write_text("older", encoding="utf-8")
    program = f"""if True:
        import os, pathlib, signal
        from seatrial.cli.output import write_text
        os.replace = lambda *_, **__: os._exit(9)  # exit at the last step
        write_text(pathlib.Path({str(file)!r}), "newer")"""
    result = subprocess.run(
        [sys.executable, "-c", program], env={**os.environ, "PYTHONPATH": str(ROOT)}, check=False
    )
    assert result.returncode == 9
    assert file.read_text(encoding="utf-8") == "older"


needs_full_disk = pytest.mark.skipif(not Path("/dev/full").exists(), reason="requires /dev/full")


@needs_full_disk
@pytest.mark.parametrize(
    ("args", "code", "expected"),
    [
        ("check dining:scenario --engine reference", 2, "dining:scenario: HOLDS."),
        ("check raft --mutant quorum-half --engine reference", 12, "raft with the mutant quorum-half: VIOL"),
        pytest.param(
            f"replay {ROOT}/seatrial/traces/zoo/vote-twice.json", 12, "ST-2PAWDJDPDQ: reproduced", id="replay"
        ),
        ("prove majorities-intersect", 2, "majorities-intersect"),
        ("list raft", 2, "Scenarios"),
        pytest.param(
            f"show {ROOT}/seatrial/traces/zoo/create-over.json --format html",
            2,
            "Counterexample: ",
            id="show",
        ),
    ],
)
def test_report_is_printed_if_output_file_is_full(run: Run, args: str, code: int, expected: str) -> None:
    """The exit code is still the verdict's, but never 0."""
    result = run(*args.split(), "-o", "/dev/full")
    assert (result.code, result.err) == (
        code,
        "seatrial: /dev/full cannot be written: No space left on device\n",
    )
    assert expected in result.out


@needs_full_disk
@pytest.mark.parametrize(
    ("args", "code"), [(("check", "raft", "--mutant", "quorum-half", *REFERENCE), 12), (("list",), 2)]
)
def test_stdout_on_full_disk(args: tuple[str, ...], code: int) -> None:
    """The exit code is still the verdict's, but never 0."""
    with Path("/dev/full").open("w", encoding="utf-8") as full:
        result = subprocess.run(
            [sys.executable, "-m", "seatrial", *args],
            env={**os.environ, "PYTHONPATH": str(ROOT)},
            stdout=full,
            stderr=subprocess.PIPE,
            text=True,
            check=False,
        )
    message = "seatrial: standard output cannot be written: No space left on device\n"
    assert (result.returncode, result.stderr) == (code, message)


def test_output_option_is_consistent_across_commands(run: Run) -> None:
    # The excluded commands produce no report.
    for command in cli._commands().keys() - {"gallery", "driver", "new", "play", "status"}:
        output = " ".join(run(command, "--help").out.split())
        expected = (
            "-o, --output FILE Save the report to FILE, and print it as text. "
            "Without --format, its suffix is the format."
        )
        assert expected in output, command


@pytest.mark.parametrize(
    "args", ["list raft", "prove majorities-intersect", "cite {}", "replay {}", "show {}"]
)
def test_output_of_any_command(run: Run, tmp_path: Path, args: str) -> None:
    """The file has the same JSON or text as standard output would, and the text is printed too."""
    file, command = (
        tmp_path / "report",
        args.format(ROOT / "seatrial" / "traces" / "zoo" / "create-over.json").split(),
    )
    text, json_output = run(*command), run(*command, "--format", "json").out
    result = run(*command, "-o", file)
    assert (result.code, result.err) == (text.code, "")
    assert result.out.startswith(f"{text.out}\nThe report is in {file}")
    written, printed = (
        json.loads(document, parse_float=lambda _: "some seconds")
        for document in (file.read_text(encoding="utf-8"), json_output)
    )
    assert written == printed
    run(*command, "--format", "text", "-o", file)
    assert file.read_text(encoding="utf-8") == text.out


# Usage errors


@pytest.mark.parametrize(
    ("args", "message"),
    [
        ("", "missing argument 'SCENARIO'; see seatrial check --help"),
        ("rafd", "there is no scenario 'rafd'; did you mean raft"),
        ("''", "there is no scenario ''; expected one of "),
        ("raft --mutant vote-thrice", "raft has no mutant 'vote-thrice'; did you mean vote-twice?"),
        ("raft --mutant ''", "raft has no mutant ''; expected one of 23, such as "),
        ("raft --property log-machine", "raft has no property 'log-machine'; did you mean log-matching"),
        ("raft --servers 0", "invalid --servers: 0; use an integer from 1 to 7"),
        ("raft --servers 8", "invalid --servers: 8; use an integer from 1 to 7"),
        ("raft --servers three", "invalid --servers: three; use an integer from 1 to 7"),
        ("raft --servers 2.5", "invalid --servers: 2.5; use an integer from 1 to 7"),
        ("raft --servers none", "invalid --servers: none; use an integer from 1 to 7"),
        ("raft --crashes -1", "invalid --crashes: -1; use an integer ≥ 0"),
        ("raft --in-flight 0", "invalid --in-flight: 0; use an integer ≥ 1, or none (no limit)"),
        ("raft --in-flight 1", "invalid --in-flight: 1. Use at least 2, or none for no limit, because "),
        (
            "raft --copies 2 --in-flight none",
            "invalid --in-flight: none. Use at least 2, or --copies 1",
        ),
        ("raft --down 4", "invalid --down: 4. Use at most 3, the number of servers"),
        ("raft --max-states 0", "invalid --max-states: 0; use an integer ≥ 1"),
        ("raft --max-states 1.5", "invalid --max-states: 1.5; use an integer ≥ 1"),
        ("raft --time-limit 0", "invalid --time-limit: 0; use a number of seconds > 0, or"),
        ("raft --time-limit nan", "invalid --time-limit: nan; use a number of seconds > 0, or"),
        ("raft --time-limit soon", "invalid --time-limit: soon; use a number of seconds > 0, or"),
        ("raft --workers 0", "invalid --workers: 0; use an integer from 1 to 64, or auto"),
        (
            "raft --engine reference --workers 2",
            "--workers and --symmetry require the compiled engine. Remove --engine reference.",
        ),
        ("raft --engine steam", "invalid value for '--engine': 'steam' is not one of"),
        ("raft --set terms", "invalid --set: terms; use NAME=N"),
        ("raft --set terms=many", "invalid --terms: many; use an integer ≥ 0"),
        ("raft --set term=1", "raft has no parameter 'term'; did you mean terms?"),
        ("raft --server 3", "no such option '--server'; did you mean --servers"),
        ("raft --qqqqqq", "no such option '--qqqqqq'; see seatrial check raft --help"),
        ("ongaro --down 1", "no such option '--down'; see seatrial check ongaro --help"),
        ("--servers 3", "seatrial check has no option --servers; use seatrial check raft --servers"),
        ("raft --servers", "option '--servers' requires an argument; see seatrial "),
        ("raft raft", "got unexpected extra argument (raft); see seatrial check raft --help"),
        ("raft --format yaml", "invalid value for '--format': 'yaml' is not one of 'text', 'json'"),
        (
            "raft -o no/directory/report.json",
            "invalid --output: no/directory/report.json (the directory no/directory does not exist)",
        ),
        ("raft -o .", "invalid --output: . (it is a directory; give a file name)"),
        ("raft -o ''", "invalid --output: . (it is a directory; give a file name)"),
    ],
)
def test_usage_errors(run: Run, args: str, message: str) -> None:
    """A usage error is one line that names the problem and the expected input."""
    assert_usage_error(run("check", *shlex.split(args)), message)


def test_large_symmetry_group_warns_and_continues(run: Run) -> None:
    result = run("check", "raft", "--servers", 6, "--symmetry", "--no-deepen", "--max-depth", 1)
    assert result.code == 20
    assert result.err.startswith("seatrial: --symmetry applies 720 permutations to every value here")


@pytest.mark.parametrize("weight", ["1e308", "1000001", "inf", "nan", "-1", "much", ""])
def test_weights_out_of_range(run: Run, weight: str) -> None:
    """Weights are capped so that their sum cannot overflow."""
    result = run("simulate", "raft", "--weight", f"deliver={weight}", "--weight", "send=1")
    assert_usage_error(result, "; use KIND=X, with X from 0 to 1,000,000")


@pytest.mark.stages("random-runs")
def test_maximum_weight_is_usable(run: Run) -> None:
    weight = ("--weight", "time-out=1000000")
    assert (
        run("simulate", "raft", "--runs", 2, "--strategy", "swarm", *weight, "--format", "json").json["steps"]
        > 0
    )


def test_unknown_command_suggests_closest(run: Run) -> None:
    assert_usage_error(run("chekc"), "there is no command 'chekc'; did you mean check?")


@pytest.mark.parametrize("args", ["rafd", "raft --servers 0", "raft --qqq", "raft --max-states 0"])
def test_usage_error_keeps_existing_report(run: Run, tmp_path: Path, args: str) -> None:
    file = tmp_path / "report.json"
    file.write_text("precious", encoding="utf-8")
    assert_usage_error(run("check", *args.split(), "-o", file))
    assert file.read_text(encoding="utf-8") == "precious"


def test_usage_error_creates_no_file(run: Run, tmp_path: Path) -> None:
    assert_usage_error(run("check", "rafd", "-o", tmp_path / "report.json"))
    assert list(tmp_path.iterdir()) == []


def test_unwritable_output_is_rejected_before_search(
    run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(os, "access", lambda path, mode: mode != os.W_OK)
    assert_usage_error(run(*LONG_CHECK, "-o", tmp_path / "report.json"), "(permission denied)")


# User-defined scenarios and mutants


def test_user_scenario(run: Run) -> None:
    """The report uses the name given on the command line."""
    report = run("check", "dining:scenario", "--format", "json").json
    assert (
        report["verdict"],
        report["scenario"],
        report["parameters"],
    ) == ("holds", "dining:scenario", {"seats": 2})
    assert (report["states"], report["transitions"], report["depth"]) == (5, 6, 2)
    assert report["properties"] == {"no-fork-in-two-hands": "holds", "no-fork-is-snatched": "holds"}
    assert report["witnesses"] == ["somebody-eats"]


@pytest.mark.parametrize(
    "args", ["dining:scenario --seats 3", "--seats 3 dining:scenario", "dining:scenario --set seats=3"]
)
def test_user_parameters(run: Run, args: str) -> None:
    """A parameter can be an option before or after the scenario name, or be passed with --set."""
    report = run("check", *args.split(), "--format", "json", *REFERENCE).json
    assert (report["parameters"], report["verdict"]) == ({"seats": 3}, "holds")
    assert report["states"] > 5


@pytest.mark.parametrize(
    ("args", "message"),
    [
        ("--seats 1", "invalid --seats: 1; use an integer from 2 to 5"),
        ("--set seats=1", "invalid --seats: 1; use an integer from 2 to 5"),
        ("--seat 2", "no such option '--seat'; did you mean --seats?"),
        ("--set chairs=2", "expected one of: seats"),
    ],
)
def test_invalid_user_parameters(run: Run, args: str, message: str) -> None:
    assert_usage_error(run("check", "dining:scenario", *args.split()), message)


def test_parameter_with_the_name_of_an_option(run: Run, write_module: Callable[[str, str], None]) -> None:
    """The command's option wins, and the parameter remains available through --set."""
    write_module(
        "engines",
        "from attrs import evolve\n"
        "from dining import scenario\n"
        "from seatrial.core import Parameter\n"
        'more = Parameter("engine", "engines", 2), Parameter("form", "forms", 3), Parameter("a/b", "", 4)\n'
        "engines = evolve(scenario, parameters=(*scenario.parameters, *more))\n",
    )
    assert (
        "\n  --set engine=N  engines; an integer ≥ 0 [2]\n" in run("check", "engines:engines", "--help").out
    )
    args = ("check", "engines:engines", *REFERENCE, "--set", "engine=5", "--form", 6, "--format", "json")
    assert run(*args).json["parameters"] == {"seats": 2, "engine": 5, "form": 6, "a/b": 4}
    assert_usage_error(run(*args, "--set", "engine=-1"), "invalid --set engine: -1; use an integer ≥ 0")


def test_user_mutant_is_described_by_its_docstring(run: Run) -> None:
    result = run("check", "dining:scenario", "--mutant", "dining:LeftFirst", "--deadlock", *REFERENCE)
    expected = (
        "  the mutant dining:LeftFirst overrides the rule first: Everybody takes the left fork first.\n"
    )
    assert expected in result.out


def test_user_mutant_does_not_inherit_a_docstring(run: Run) -> None:
    result = run("check", "dining:scenario", "--mutant", "dining:Grabs", *REFERENCE)
    assert result.code == 12
    assert "  the mutant dining:Grabs overrides the rule is_free\n" in result.out


def test_user_mutant_of_raft(run: Run, write_module: Callable[[str, str], None]) -> None:
    write_module(
        "deaf_raft",
        "from seatrial.model.raft.rules import Raft\n"
        "class Deaf(Raft):\n"
        '    """A candidate counts votes of any term."""\n'
        "    def vote_quorum(self): return 1\n",
    )
    result = run("check", "raft-election", "--mutant", "deaf_raft:Deaf", *REFERENCE)
    assert result.code == 12
    assert result.out.startswith("raft-election with the mutant deaf_raft:Deaf: VIOLATED: election-safety.\n")


def test_equivalent_user_mutant_survives(run: Run) -> None:
    result = run("check", "dining:scenario", "--mutant", "dining:JustAsGood", *REFERENCE)
    assert result.code == 0
    assert "HOLDS. The mutant survived" in result.out


@pytest.mark.parametrize(
    ("rule", "message"),
    [
        (
            "def log_is_up_to_date(self): return True",
            "Bad.log_is_up_to_date takes (self); use the arguments of the rule: (self, last_log_index,",
        ),
        (
            "def vote_quorum(self, more): return 1",
            "Bad.vote_quorum takes (self, more); use the arguments",
        ),
        ("vote_quorum = 1", "Bad.vote_quorum is not a method; define vote_quorum(self)"),
    ],
)
def test_user_mutant_with_wrong_signature_is_rejected(
    run: Run, write_module: Callable[[str, str], None], rule: str, message: str
) -> None:
    write_module("bad_raft", f"from seatrial.model.raft.rules import Raft\nclass Bad(Raft):\n    {rule}\n")
    for engine in ("reference", "compiled"):
        assert_usage_error(run("check", "raft", "--mutant", "bad_raft:Bad", "--engine", engine), message)
    assert_usage_error(run("simulate", "raft", "--mutant", "bad_raft:Bad"), message)


@pytest.mark.quick
@pytest.mark.parametrize(
    ("rule", "message"),
    [
        (
            "def vote_quorum(self): return 1 / 0",
            "ZeroDivisionError: division by zero (bad_raft.py",
        ),
    ],
)
def test_exception_in_user_mutant_is_a_violation(
    run: Run, write_module: Callable[[str, str], None], rule: str, message: str
) -> None:
    write_module("bad_raft", f"from seatrial.model.raft.rules import Raft\nclass Bad(Raft):\n    {rule}\n")
    for args in (("check", "raft"), ("check", "raft", "--engine", "reference"), ("simulate", "raft")):
        result = run(*args, "--mutant", "bad_raft:Bad")
        assert (result.code, result.err) == (12, "")
        assert "VIOLATED: no-failure" in result.out
        assert message in " ".join(result.out.split())


def test_user_mutant_must_override_exactly_one_rule(
    run: Run, write_module: Callable[[str, str], None]
) -> None:
    """Inherited overrides count, because with two it is unclear which one caused the violation."""
    write_module(
        "heirs_raft",
        "from seatrial.model.raft.rules import Raft\n"
        "class One(Raft):\n"
        "    def vote_quorum(self): return 1\n"
        "class Heir(One): pass\n"
        "class Two(One):\n"
        "    def commit_quorum(self): return 1\n"
        "class Typo(Raft):\n"
        "    def vote_quorums(self): return 1\n",
    )
    assert run("check", "raft-election", "--mutant", "heirs_raft:Heir", *REFERENCE).code == 12
    assert run("check", "raft-election", "--mutant", "heirs_raft:Two", *REFERENCE).code == 12
    assert_usage_error(
        run("check", "raft", "--mutant", "heirs_raft:Typo"), "Typo overrides none (not rules: vote_quorums)"
    )


def test_user_mutant_may_take_varargs(run: Run, write_module: Callable[[str, str], None]) -> None:
    write_module(
        "sloppy_raft",
        "from seatrial.model.raft.rules import Raft\n"
        "class Sloppy(Raft):\n"
        "    def log_is_up_to_date(self, *whatever): return True\n",
    )
    result = run("check", "raft-election", "--mutant", "sloppy_raft:Sloppy", "--no-deepen", *REFERENCE)
    assert "VIOLATED: leader-completeness" in result.out


BROKEN_SCENARIOS = """
from attrs import evolve
from dining import Philosopher, scenario
from seatrial.core.property import Shape, always

def build(parameters, protocol):
    return {}[parameters["seats"]]

@always(Shape.ONE, Philosopher, cites="")
def sense(philosopher):
    \"\"\"It makes sense.\"\"\"
    return philosopher.sense

unbuilt = evolve(scenario, build=build)
senseless = evolve(scenario, properties=(sense,))
"""


@pytest.mark.parametrize("command", ["check", "simulate"])
def test_exception_in_user_scenario(run: Run, write_module: Callable[[str, str], None], command: str) -> None:
    """An exception is a usage error in `build`, and a violation in a property."""
    write_module("no_scenario", BROKEN_SCENARIOS)
    message = "cannot be built: KeyError: 2 (no_scenario.py, line 7, in build)"
    assert_usage_error(run(command, "no_scenario:unbuilt"), message)
    result = run(command, "no_scenario:senseless")
    assert (result.code, result.err) == (12, "")
    message = "sense raised AttributeError: 'Philosopher' object has no attribute"
    assert message in " ".join(result.out.split())


def test_internal_error_propagates(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """A bug in the checker keeps its traceback."""
    monkeypatch.setattr(catalogue_command, "listing_json", lambda _: object())
    with pytest.raises(TypeError, match="not JSON serializable"):
        cli.main(["list", "--format", "json"])


INITIAL_VIOLATION = """
from attrs import evolve
from dining import Philosopher, scenario
from seatrial.core.property import Shape, always

@always(Shape.ONE, Philosopher, cites="")
def nobody_is_hungry(philosopher):
    \"\"\"Nobody waits for a fork.\"\"\"
    return f"{philosopher.id} is hungry"

hungry = evolve(scenario, name="hungry", properties=(nobody_is_hungry,))
"""


@pytest.mark.parametrize("command", ["check", "simulate"])
def test_violation_in_initial_state(run: Run, write_module: Callable[[str, str], None], command: str) -> None:
    """The trace has no steps, and replays."""
    write_module("too_hungry", INITIAL_VIOLATION)
    result = run(command, "too_hungry:hungry", "-o", "trace.json")
    assert (result.code, result.err) == (12, "")
    assert "Counterexample: p1 is hungry." in result.out
    assert "reproduced after 0 steps: p1 is hungry." in run("replay", "trace.json").out


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("dining:NoMistake", "a mutant must override at least one rule; NoMistake overrides none"),
        ("dining:Manners", "a mutant must override at least one rule; Manners overrides none"),
        ("dining:Fork", "dining:Fork is not a mutant of dining; it must be a subclass of dining.Manners"),
        ("dining:build", "dining:build is not a mutant of dining; it must be a subclass of dining.Manners"),
        ("dining:Nowhere", "the module 'dining' has no 'Nowhere'; expected a mutant"),
        ("nowhere:Nobody", "the module 'nowhere' cannot be imported: ModuleNotFoundError: No module named"),
    ],
)  # fmt: skip
def test_invalid_mutant_is_rejected(run: Run, name: str, message: str) -> None:
    """A mutant must subclass the protocol and override a rule."""
    assert_usage_error(run("check", "dining:scenario", "--mutant", name), name, message)


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("dining:setting", "the module 'dining' has no 'setting'; expected a scenario"),
        ("dining:build", "dining:build is of type function; name a Scenario instance"),
        ("seatrial.core.scenario:Scenario", "is a class; name a Scenario instance"),
        ("dinning:scenario", "cannot be imported: ModuleNotFoundError: No module named 'dinning'"),
        (":scenario", "cannot be imported: ValueError: Empty module name"),
        ("dining:x", "the module 'dining' has no 'x'; expected a scenario"),
    ],
)
def test_invalid_scenario_is_rejected(run: Run, name: str, message: str) -> None:
    assert_usage_error(run("check", name), name, message)


@pytest.mark.parametrize(
    ("source", "message"),
    [
        ("1 / 0\n", "ZeroDivisionError: division by zero"),
        ("def broken(:\n", "SyntaxError: invalid syntax"),
        ("import sys\nsys.exit('not today')\n", "SystemExit: not today"),
        ("raise ValueError('two\\nlines')\n", "ValueError: two lines"),
    ],
)
def test_import_error_is_reported_on_one_line(
    run: Run, write_module: Callable[[str, str], None], source: str, message: str
) -> None:
    write_module("broken_module", source)
    assert_usage_error(
        run("check", "broken_module:scenario"), f"the module 'broken_module' cannot be imported: {message}"
    )


# Replay and show


@pytest.fixture
def report(run: Run, tmp_path: Path) -> Path:
    """Return the path of a report with a violation."""
    file = tmp_path / "report.json"
    run("check", "raft", "--mutant", "quorum-half", "-o", file, *REFERENCE)
    return file


@pytest.mark.quick
def test_replay_reproduces_violation(run: Run, report: Path) -> None:
    trace_id = json.loads(report.read_text(encoding="utf-8"))["trace"]["id"]
    result = run("replay", report)
    assert (result.code, result.err) == (12, "")
    assert f"{trace_id}: reproduced after 2 steps: n1 and n2 were both elected in term 1.\n" == result.out
    as_json = run("replay", report, "--format", "json")
    assert (12, {"id": trace_id, "violated": True, "finding": "n1 and n2 were both elected in term 1"}) == (
        as_json.code,
        as_json.json,
    )


def test_replay_reproduces_deadlock(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "report.json"
    run("check", "dining:scenario", "--mutant", "dining:LeftFirst", "--deadlock", "-o", file, *REFERENCE)
    result = run("replay", file)
    assert result.code == 11
    assert result.out.endswith(": reproduced after 2 steps: no action is enabled.\n")


def test_show(run: Run, report: Path) -> None:
    """`show` prints the same trace as `check`, plus a note where the run leaves the proof."""
    checked = run("check", "raft", "--mutant", "quorum-half", *REFERENCE)
    shown = run("show", report)
    assert (shown.code, shown.err) == (0, "")
    without_proof = re.sub(
        r"^ +the proof does not cover this run from here on: .*\n(?: {9}.*\n)*",
        "",
        shown.out,
        flags=re.MULTILINE,
    )
    assert without_proof != shown.out
    assert f"\n\n{without_proof}\n  Searched " in checked.out


def test_show_as_json_equals_trace_in_report(run: Run, report: Path) -> None:
    assert (
        json.loads(report.read_text(encoding="utf-8"))["trace"]
        == run("show", report, "--format", "json").json
    )


@pytest.mark.parametrize("command", ["replay", "show"])
def test_missing_trace_file(run: Run, command: str, tmp_path: Path) -> None:
    assert_usage_error(run(command), "missing argument 'TRACE'")
    missing = tmp_path / "nowhere.json"
    assert_usage_error(run(command, missing), f"{missing} cannot be read: No such file or directory")


# Proofs and tables


def test_prove(run: Run) -> None:
    result = run("prove", "majority-is-smallest-quorum")
    assert (result.code, result.err) == (0, "")
    assert result.out.startswith("majority-is-smallest-quorum: PROVED\n  ")
    assert (
        "\n\n1 lemma: 1 proved, 0 refuted by a counterexample, all as expected\n  Not checked" in result.out
    )


def test_prove_as_json(run: Run) -> None:
    """A lemma has its actual and expected outcomes, and its counterexample."""
    (proof,) = run("prove", "halves-intersect", "--format", "json").json["lemmas"]
    assert (proof["name"], proof["outcome"], proof["expected"]) == ("halves-intersect", "refuted", "refuted")
    assert proof["counterexample"]
    assert proof["told"]


def test_prove_raft_by_induction(run: Run) -> None:
    """The proof succeeds, and the JSON has the number of solver queries."""
    result = run("prove", "raft", "--format", "json")
    assert (result.code, result.err) == (0, "")
    (proof,) = result.json["inductions"]
    assert (proof["name"], proof["outcome"], proof["open"]) == ("raft", "proved", [])
    assert proof["questions"] > 200


@pytest.mark.quick
@pytest.mark.parametrize(
    ("option", "value", "message"),
    [
        ("--mutant", "match-index-regress", "No difference from the proof was found within these bounds: "),
        (
            "--trace",
            ROOT / "seatrial" / "traces" / "zoo" / "match-index-regress.json",
            "The proof allows all 12 steps of this run.",
        ),
    ],
)
def test_mutants_are_never_proved(run: Run, option: str, value: object, message: str) -> None:
    """A mutant that matches the proof within the bounds is incomplete: it may differ beyond them."""
    result = run("prove", "raft", option, value)
    assert (result.code, result.err) == (20, "")
    assert result.out.startswith("match-index-regress: INCOMPLETE\n")
    assert message in result.out
    assert "PROVED" not in result.out


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("--mutant", "vote-twice"), "require the name of a proof; add one of: raft, raft-single-change"),
        (
            ("paxos", "--mutant", "vote-twice"),
            "there is no proof by induction 'paxos'; expected one of: raft",
        ),
        (("raft", "--mutant", "prevote-raises-term"), "prevote-raises-term is not a mutant of raft, but of"),
        (("raft", "--mutant", "a:B", "--trace", "x"), "--mutant cannot be combined with --trace"),
        (("my_queue:my_queue",), "for your own system, run seatrial check my_queue:my_queue"),
    ],
)
def test_prove_usage_errors(run: Run, arguments: tuple[str, ...], message: str) -> None:
    result = run("prove", *arguments)
    assert (result.code, result.out) == (2, "")
    assert message in result.err


@pytest.mark.parametrize(
    ("outcomes", "code"),
    [
        ((ProofOutcome.PROVED, ProofOutcome.PROVED), 0),
        ((ProofOutcome.PROVED, ProofOutcome.REFUTED), 12),
        ((ProofOutcome.PROVED, ProofOutcome.VACUOUS), 14),
        ((ProofOutcome.PROVED, ProofOutcome.UNKNOWN), 20),
        ((ProofOutcome.UNKNOWN, ProofOutcome.REFUTED), 12),
    ],
)
def test_exit_codes_of_prove(
    run: Run, monkeypatch: pytest.MonkeyPatch, outcomes: tuple[ProofOutcome, ...], code: int
) -> None:
    """An unexpected verdict is a violation, unless it is vacuous or unknown."""
    lemmas = [Lemma(f"lemma-{number}", "A test lemma.", "", bool, str) for number in range(len(outcomes))]
    by_name = dict(zip([lemma.name for lemma in lemmas], outcomes, strict=True))
    monkeypatch.setattr(prove_command, "lemmas", lambda: lemmas)
    monkeypatch.setattr(prove_command, "inductions", lambda: ())
    monkeypatch.setattr(prove_command, "run_proof", lambda lemma: Proof(lemma, by_name[lemma.name], 0.0))
    result = run("prove")
    assert result.code == code
    unexpected = [name for name, outcome in by_name.items() if outcome is not ProofOutcome.PROVED]
    summary = f"NOT as expected: {', '.join(unexpected)}\n" if unexpected else "all as expected\n"
    assert result.out.endswith(summary)


@pytest.mark.parametrize(
    ("expected", "code", "status"), [("proved", 0, "proved"), ("refuted", 12, "mismatch")]
)
def test_exit_codes_of_table(
    run: Run, monkeypatch: pytest.MonkeyPatch, expected: str, code: int, status: str
) -> None:
    """The exit code is 0 if every row is confirmed, and 12 on a mismatch."""
    lemma = Lemma("a-lemma", "A test lemma.", "", lambda: z3.BoolVal(expected == "proved"), str)
    table = Table("numbers", "Numbers.", ("n", "n + 1"), (Row(("1", "2"), lemma),))
    monkeypatch.setattr(catalogue, "tables", lambda: (table,))
    result = run("table", "numbers")
    assert (result.code, result.err) == (code, "")
    assert [line.split() for line in result.out.splitlines() if "confirmed" in line or "2" in line] == [
        ["n", "n", "+", "1", "confirmed", "by"],
        ["1", "2", status],
    ]
    assert ("MISMATCH: a-lemma is refuted" in result.out) == (code == 12)
    (row,) = run("table", "numbers", "--format", "json").json["rows"]
    assert (row["cells"], row["confirmed_by"]) == (["1", "2"], status)


@pytest.mark.parametrize(
    ("args", "message"),
    [
        ("prove halves-intersekt", "there is no lemma 'halves-intersekt'; did you mean halves-intersect"),
        ("prove ''", "there is no lemma ''; expected one of "),
        ("table tolerances", "there is no table 'tolerances'; did you mean tolerance?"),
        ("table", "name a table: seatrial table tolerance or seatrial table topology"),
    ],
)
def test_unknown_lemma_or_table(run: Run, args: str, message: str) -> None:
    assert_usage_error(run(*shlex.split(args)), message)


# In a subprocess


def test_subprocess() -> None:
    """The program imports from its working directory, and exits with the verdict's code.

    It also copes with an ASCII terminal and with -o /dev/stdout. A short search prints no progress if
    standard error is not a terminal, even with FORCE_COLOR.
    """
    args = ("check", "dining:scenario", "--mutant", "dining:Grabs", "-o", "/dev/stdout", *REFERENCE)
    result = wait_for_exit(start_subprocess(*args, PYTHONIOENCODING="ascii", FORCE_COLOR="1"))
    assert (result.code, result.err) == (12, "")
    assert "       f1: held_by p1 \\u2192 p2\n" in result.out
    assert '"verdict": "violated"' in result.out


def test_broken_pipe_keeps_exit_code() -> None:
    process = start_subprocess("check", "dining:scenario", "--mutant", "dining:Grabs", *REFERENCE)
    assert process.stdout is not None
    process.stdout.close()
    process.stdout = None
    assert process.stderr is not None
    assert (process.stderr.read(), process.wait()) == (b"", 12)
    process.stderr.close()


def run_on_terminal(
    *args: object, interrupt: bool = False, extra_args: tuple[str, ...] = ()
) -> tuple[CliResult, str]:
    """Run a command with standard error on a pseudo-terminal; return its result and the terminal's output."""
    primary, secondary = pty.openpty()
    process = subprocess.Popen(
        [sys.executable, "-m", "seatrial", *map(str, args), *extra_args],
        cwd=SUPPORT_DIR,
        env={**os.environ, "PYTHONPATH": str(ROOT), "TERM": "xterm", "COLUMNS": "100", "LINES": "25"},
        stdout=subprocess.PIPE,
        stderr=secondary,
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # noqa: PLW1509  # no threads yet
    )
    os.close(secondary)
    received = b""
    try:
        while chunk := os.read(primary, 1 << 16):
            received += chunk
            if interrupt and re.search(rb"depth [4-9]", received):
                process.send_signal(signal.SIGINT)
                interrupt = False
    except OSError:  # Linux raises EIO when the other end is closed
        pass
    finally:
        os.close(primary)
    assert process.stdout is not None
    out = process.stdout.read().decode()
    process.stdout.close()
    return CliResult(process.wait(), out, ""), received.decode()


def test_interrupted() -> None:
    """Ctrl-C exits with 130, and reports an incomplete search with the counts so far."""
    result, _ = run_on_terminal(*LONG_CHECK, "--verbose", interrupt=True)
    assert result.code == 130
    assert result.out.startswith("raft: INCOMPLETE (the search was interrupted). No violation in the states")
    depth = re.search(r"transitions, depth ([0-9]+),", result.out)
    assert depth is not None
    assert int(depth[1]) >= 4


def test_interrupted_as_json() -> None:
    result, _ = run_on_terminal(*LONG_CHECK, "--format", "json", *REFERENCE, interrupt=True)
    assert (
        result.code,
        result.json["verdict"],
        result.json["stopped_by"],
    ) == (130, "incomplete", "the search was interrupted")


def test_interrupted_during_import(tmp_path: Path) -> None:
    """Ctrl-C at start-up also exits with 130, without a traceback."""
    (tmp_path / "click.py").write_text("import os, signal\nos.kill(os.getpid(), signal.SIGINT)\n")
    result = wait_for_exit(start_subprocess("list", PYTHONPATH=f"{tmp_path}{os.pathsep}{ROOT}"))
    assert (130, "", "seatrial: interrupted\n") == (result.code, result.out, result.err)


def test_progress_on_a_terminal() -> None:
    """The progress line is erased when the search ends."""
    result, terminal = run_on_terminal(*LONG_CHECK, "--max-states", 600, *REFERENCE)
    assert result.code == 20
    assert re.search(
        r"depth \d: [\d,]+ states \([\d,]+/s\), [\d,]+ transitions, [\d,]+ left in this level", terminal
    )
    *_, after_last_erase = terminal.split("\x1b[2K")
    assert after_last_erase == ""


@pytest.mark.stages("states")
def test_progress_without_a_terminal(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """Progress is printed periodically, on separate lines."""
    monkeypatch.setattr(screen, "PLAIN_UPDATE_INTERVAL", 0.0)
    result = run("check", "raft-election", *REFERENCE)
    assert result.out.startswith("raft-election: HOLDS.")
    lines = result.err.splitlines()
    assert re.match(r"depth 0: 1 states? \([\d,]+/s\), 0 transitions, 1 left in this level", lines[0])
    assert len(lines) > 4_963 / 500, "expected a line per 500 states and per level"
