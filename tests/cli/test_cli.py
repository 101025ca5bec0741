"""The command line: what it prints, on which screen, and its exit codes."""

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
from functools import partial
from pathlib import Path

import click
import pytest
import z3
from click.shell_completion import ShellComplete
from console import HERE, ROOT, Ran, assert_refused, ended, started, typed

from seatrial.checker.cli import list as catalogue_command
from seatrial.checker.cli import main as cli
from seatrial.checker.cli import prove as prove_command
from seatrial.checker.cli import screen
from seatrial.checker.cli.options import ScenarioCommand
from seatrial.checker.cli.output import publish, write_text
from seatrial.checker.proof.lemmas import Outcome, Proof
from seatrial.core import catalogue
from seatrial.core.errors import WrongUsage
from seatrial.core.lemma import Lemma, Row, Table
from seatrial.core.parameter import TAKEN
from seatrial.core.scenario import Scenario

Run = Callable[..., Ran]

FOREVER = ("check", "raft", "--terms", 3, "--entries", 2, "--in-flight", 6)
"""A check that takes longer than any test waits."""

QUICK = ("--engine", "reference")
"""The plain engine: it has nothing to load."""


@pytest.fixture
def run(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> Run:
    """Run a command in this process, where a user's modules leave no trace."""
    monkeypatch.setattr(sys, "path", [*sys.path])
    return partial(typed, capsys)


@pytest.fixture
def module(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[str, str], None]:
    """Write a user's module into the folder in which the command is typed."""
    monkeypatch.chdir(tmp_path)

    def write(name: str, text: str) -> None:
        monkeypatch.delitem(sys.modules, name, raising=False)
        (tmp_path / f"{name}.py").write_text(text, encoding="utf-8")

    return write


# What is there


def test_list(run: Run) -> None:
    """The list names scenarios with their parameters, properties, witnesses and mutants, each told."""
    ran = run("list")
    assert (ran.code, ran.err) == (0, "")
    for line in (
        "  raft-election",
        "      Three servers elect a leader, with any number of messages in flight.",
        "      At most one leader can be elected in a given term. (Figure 3, §5.2)",
        "      by default: servers 3, terms 1, entries 0,",
        "  leader-elected",
        "  vote-twice",
        "      A server ignores that it has already voted in this term.",
    ):
        assert line in ran.out


def test_list_as_json(run: Run) -> None:
    """As JSON, the list can be followed, and is ASCII, which no encoding of a terminal can spoil."""
    ran = run("list", "--format", "json")
    listing = ran.json
    assert ran.out.isascii()
    assert {
        "scenarios",
        "properties",
        "liveness",
        "promises",
        "claims",
        "mutants",
        "lemmas",
        "examples",
        "tables",
    } == listing.keys()
    raft = next(scenario for scenario in listing["scenarios"] if scenario["name"] == "raft")
    assert set(raft["properties"]) <= {stated["name"] for stated in listing["properties"]}
    assert set(raft["mutants"]) <= {mutant["name"] for mutant in listing["mutants"]}
    checked = {stated["name"] for stated in listing["properties"] if stated["kind"] != "sometimes"}
    checked |= {stated["name"] for stated in listing["liveness"]}
    assert {mutant["killed_by"] for mutant in listing["mutants"]} <= checked
    assert raft["parameters"]["servers"] == 3


def test_list_of_one(run: Run) -> None:
    """Of one scenario the list has what belongs to it, be it of the catalogue or a user's own."""
    listing = run("list", "raft", "--format", "json").json
    raft = catalogue.find_scenario("raft")
    assert [one["name"] for one in listing["scenarios"]] == ["raft"]
    assert [one["name"] for one in listing["mutants"]] == [hunt.mutant.name for hunt in raft.hunts]
    assert listing["lemmas"] == listing["tables"] == []
    own = run("list", "dining:scenario").out
    assert own.startswith("Scenarios (seatrial check NAME)\n  dining:scenario\n      Philosophers dine ")
    assert "\n      by default: seats 2\n" in own
    assert "\n  no-fork-in-two-hands\n" in own
    assert "Lemmas" not in own


@pytest.mark.parametrize("name", ["feast", "feast:"])
def test_list_of_a_module(run: Run, name: str) -> None:
    """Of a module the list has every scenario, under the name by which it is checked."""
    names = [one["name"] for one in run("list", name, "--format", "json").json["scenarios"]]
    assert {"feast:feast", "feast:race"} <= {*names}
    assert all(isinstance(catalogue.find_scenario(one), Scenario) for one in names)


@pytest.mark.parametrize(
    ("name", "said"),
    [
        ("rafd", "there is no scenario 'rafd'; did you mean raft"),
        ("nowhere:", "nowhere: the module 'nowhere' cannot be imported: ModuleNotFoundError"),
        ("dining:x", "the module 'dining' has no 'x'; expected a scenario"),
        ("console", "the module 'console' has no scenario; define one with @scenario"),
    ],
)
def test_list_of_nothing(run: Run, name: str, said: str) -> None:
    """A name that is neither a scenario nor a module with one is refused."""
    assert_refused(run("list", name), said)


def test_version(run: Run) -> None:
    """The version is the one in the project's description, or that of a checkout."""
    assert re.fullmatch(
        r"seatrial, version (0\.2\.0|\(a checkout that is not installed\))\n", run("--version").out
    )


def test_nothing_typed(run: Run) -> None:
    """Whoever types nothing is shown what can be typed."""
    ran = run()
    assert (ran.code, ran.out) == (2, "")
    assert "Usage: seatrial" in ran.err


@pytest.mark.parametrize("command", ["check", "list", "prove", "replay", "show", "simulate", "table", "zoo"])
def test_help(run: Run, command: str) -> None:
    """Each command explains itself, and is named in the help of the whole without being cut short."""
    assert run(command, "--help").out.startswith(f"Usage: seatrial {command} ")
    (line,) = [line for line in run("-h").out.splitlines() if line.startswith(f"  {command} ")]
    assert not line.endswith("...")


def test_help_without_a_scenario(run: Run) -> None:
    """Without a scenario the help has the command's own options, and says how to see a scenario's."""
    told = run("check", "--help").out
    assert "--max-states N" in told
    assert "--servers" not in told
    assert told.endswith("\nseatrial check SCENARIO --help shows the parameters of SCENARIO, too.\n")


def scenario_commands() -> dict[str, click.Command]:
    """Return the commands that take a scenario."""
    context = click.Context(cli.seatrial)
    known = {name: cli.seatrial.get_command(context, name) for name in cli.seatrial.list_commands(context)}
    return {name: one for name, one in known.items() if isinstance(one, ScenarioCommand)}


@pytest.mark.parametrize("command", ["check", "simulate"])
@pytest.mark.parametrize("scenario", ["raft", "kubernetes-topology", "dining:scenario"])
def test_help_of_a_scenario(run: Run, command: str, scenario: str) -> None:
    """With a scenario the help has its parameters, each with its range and its default, and no others."""
    parameters = run(command, scenario, "--help").out.split(f"\nParameters of {scenario}:\n")[1]
    known = [f"--{one.name}" for one in catalogue.find_scenario(scenario).parameters]
    assert re.findall(r"^  (--[\w-]+) ", parameters, re.MULTILINE) == known
    if scenario == "dining:scenario":
        assert "  --seats N  philosophers at the table; an integer from 2 to 5 [2]\n" == parameters


def test_a_shell_completes_parameters() -> None:
    """The parameters of the scenario that was typed are completed, with the other options."""
    shell = ShellComplete(cli.seatrial, {}, "seatrial", "_SEATRIAL_COMPLETE")
    found = shell.get_completions(["check", "dining:scenario"], "--se")
    assert [one.value for one in found] == ["--set", "--seats"]


def test_options_of_commands_are_no_parameters() -> None:
    """Taken is what the commands have; no scenario of the catalogue has a parameter of such a name."""
    commands = scenario_commands()
    assert {"check", "simulate"} <= commands.keys()
    has = {
        option.removeprefix("--")
        for command in commands.values()
        for one in command.get_params(click.Context(command))
        for option in (*one.opts, *one.secondary_opts)
        if option.startswith("--")
    }
    assert has == TAKEN
    assert not TAKEN & {one.name for scenario in catalogue.scenarios() for one in scenario.parameters}


# Verdicts and exit codes


def test_holds(run: Run) -> None:
    """A scenario that holds is reported with exit code 0."""
    ran = run("check", "raft-election", *QUICK)
    assert (ran.code, ran.err) == (0, "")
    assert ran.out.startswith("raft-election: HOLDS. Every reachable state within the bounds was visited.\n")
    assert "  witnesses not reached within these bounds: leader-replaced, entry-committed" in ran.out


def test_violated(run: Run) -> None:
    """A violation is reported with exit code 12, and its trace is told step by step."""
    ran = run("check", "raft", "--mutant", "quorum-half", *QUICK)
    assert (ran.code, ran.err) == (12, "")
    assert ran.out.startswith("raft with the mutant quorum-half: VIOLATED: election-safety.\n")
    assert "Counterexample: n1 and n2 were both elected in term 1.\n" in ran.out
    assert "\n  2. n2 times out and becomes a candidate\n" in ran.out


def test_deadlock(run: Run) -> None:
    """A deadlock is reported with exit code 11."""
    ran = run("check", "dining:scenario", "--mutant", "dining:LeftFirst", "--deadlock", *QUICK)
    assert (ran.code, ran.err) == (11, "")
    assert "dining:LeftFirst: DEADLOCK. A state was reached in which no action\n" in ran.out
    assert "\n  2. p2 takes f2\n" in ran.out


def test_deadlock_only_where_asked_for(run: Run) -> None:
    """Whoever does not ask for deadlocks is told that everything holds."""
    assert run("check", "dining:scenario", "--mutant", "dining:LeftFirst", *QUICK).code == 0


def test_no_deadlock(run: Run) -> None:
    """Whoever asks for deadlocks where there is none is told that everything holds."""
    assert run("check", "dining:scenario", "--deadlock", *QUICK).code == 0


@pytest.mark.parametrize(
    ("limit", "said"),
    [
        (("--max-states", 50), "the limit of 50 states"),
        (("--time-limit", 0.001), "the limit of 0.001 seconds"),
    ],
)
def test_incomplete(run: Run, limit: tuple[str, object], said: str) -> None:
    """A search that a limit ended is incomplete, exit code 20, and nothing is said to hold."""
    ran = run(*FOREVER, *limit, *QUICK)
    assert (ran.code, ran.err) == (20, "")
    assert f"raft: INCOMPLETE ({said}). No violation in the states visited so far.\n" in ran.out
    assert "\n  not violated in the visited states: election-safety," in ran.out
    assert "\n  witnesses not reached so far: " in ran.out
    assert "holds" not in ran.out


def test_incomplete_as_json(run: Run) -> None:
    """As JSON, an incomplete search says what stopped it, what it counted, and leaves all unchecked."""
    report = run(*FOREVER, "--max-states", 50, "--format", "json", *QUICK).json
    assert (report["verdict"], report["stopped_by"]) == ("incomplete", "the limit of 50 states")
    assert report["states"] >= 50
    assert {"unchecked"} == set(report["properties"].values())


def test_mutant_brings_its_parameters(run: Run) -> None:
    """With a mutant, parameters that are not given are those that suffice to show it; given ones stay."""
    words = ("check", "raft", "--mutant", "quorum-half", "--format", "json", *QUICK)
    assert {"terms": 1, "servers": 3}.items() <= run(*words).json["parameters"].items()
    assert {"terms": 2, "servers": 2}.items() <= run(*words, "--terms", 2, "--servers", 2).json[
        "parameters"
    ].items()


def test_one_property(run: Run) -> None:
    """Asked for one property, the search holds that one only, and says which were not checked."""
    ran = run("check", "raft", "--mutant", "vote-twice", "--property", "election-safety", *QUICK)
    assert ran.code == 12
    assert ran.out.startswith("raft with the mutant vote-twice: VIOLATED: election-safety.\n")
    assert "\n  not checked: log-matching," in ran.out


def test_a_search_loads_only_what_it_needs() -> None:
    """Most searches are shorter than what it takes to load every library and every model."""
    words = ("check", "lease-lock", "--leases", 1, "--writes", 1)
    ran = [ended(started(*words, PYTHONPROFILEIMPORTTIME="1")) for _ in "12"]  # the first may compile
    loaded = {line.rpartition("|")[2].strip() for line in ran[1].err.splitlines()}
    assert {"numpy", "seatrial.checker.search.compiled.search"} <= loaded
    libraries = {"hypothesis", "importlib.metadata", "numba", "rich", "scipy", "z3"}
    assert loaded & {*libraries, "seatrial.model", "seatrial.checker.search.simulation"} == set()


def test_the_default_engine(run: Run) -> None:
    """The engine that searches unless told otherwise comes to the same answer as the plain one."""
    words = ("check", "raft", "--mutant", "quorum-half", "--format", "json")
    by_default, plain = run(*words).json, run(*words, *QUICK).json
    for key in ("verdict", "states", "transitions", "depth", "properties", "witnesses", "trace"):
        assert plain[key] == by_default[key]


def test_workers(run: Run) -> None:
    """As many workers search as are asked for; with auto, as many as there are processors for them."""
    words = ("check", "dining:scenario", "--format", "json", "--workers")
    here = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count()
    assert [run(*words, workers).json["workers"] for workers in ("2", "auto")] == [2, here]


def test_symmetry(run: Run) -> None:
    """Under symmetry there are fewer states to visit, and the report says so."""
    words = ("check", "raft-election", "--format", "json")
    full, folded = run(*words).json, run(*words, "--symmetry").json
    assert (full["symmetry"], folded["symmetry"]) == (False, True)
    assert folded["states"] < full["states"]
    assert (full["stands_for"], folded["stands_for"]) == (None, full["states"])


# The JSON report


REPORT = {
    "verdict", "scenario", "parameters", "mutant", "engine", "states", "transitions", "depth", "seconds",
    "stopped_by", "collision_probability", "properties", "fairness", "bounds_reached", "witnesses", "trace",
    "never_called_for", "never_occurred", "actions", "workers", "symmetry", "stands_for", "mutant_rule",
    "deepened", "most_varied", "rules_called", "rules_never_called", "answers", "remarks",
    "messages_never_received",
}  # fmt: skip
TRACE = {"id", "scenario", "parameters", "mutant", "property", "finding", "actions", "steps"}


def test_report_as_json(run: Run) -> None:
    """As JSON a report is one object with these keys, and nothing else is printed."""
    ran = run("check", "raft-election", "--format", "json", *QUICK)
    report = ran.json
    assert (ran.code, ran.err, report.keys()) == (0, "", REPORT)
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


def test_bounds_have_the_names_of_parameters(run: Run) -> None:
    """A bound that was reached is called what it is given by, in the text and as JSON."""
    report = run("check", "raft-election", "--in-flight", 2, "--format", "json", *QUICK).json
    assert ["in-flight", "terms"] == report["bounds_reached"]
    assert set(report["bounds_reached"]) <= set(report["parameters"])


def test_violation_as_json(run: Run) -> None:
    """The report of a violation has the trace in it: as many steps as actions, each told."""
    ran = run("check", "raft", "--mutant", "quorum-half", "--format", "json", *QUICK)
    report, trace = ran.json, ran.json["trace"]
    assert (ran.code, report["verdict"], report["mutant"]) == (12, "violated", "quorum-half")
    assert (
        report["properties"]["election-safety"],
        report["properties"]["log-matching"],
    ) == ("violated", "unchecked")
    assert trace.keys() == {"format_version", *TRACE}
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
    """With -o the report goes to the file as JSON, and the screen keeps the text."""
    file = tmp_path / "report.json"
    ran = run("check", "raft", "--mutant", "quorum-half", "-o", file, *QUICK)
    assert (ran.code, ran.err) == (12, "")
    assert ran.out.startswith("raft with the mutant quorum-half: VIOLATED: election-safety.\n")
    assert ran.out.endswith(f"\nThe report is in {file}; to run its trace again: seatrial replay {file}\n")
    report = json.loads(file.read_text(encoding="utf-8"))
    assert report.keys() == REPORT
    assert f"Trace {report['trace']['id']}, 2 steps:\n" in ran.out


def test_output_file_and_json(run: Run, tmp_path: Path) -> None:
    """With -o the screen keeps the text even where JSON is asked for: that is in the file."""
    ran = run("check", "raft-election", "-o", tmp_path / "report.json", "--format", "json", *QUICK)
    assert ran.out.startswith("raft-election: HOLDS.")


def test_output_file_is_for_readers(tmp_path: Path) -> None:
    """In a file, which is UTF-8 wherever it is read, JSON says a name beyond ASCII as it is."""
    file = tmp_path / "report.json"
    publish({"name": "Ångström"}, lambda _: "", None, file)
    assert file.read_text(encoding="utf-8") == '{\n  "name": "Ångström"\n}\n'


def test_output_file_is_replaced(run: Run, tmp_path: Path) -> None:
    """A report takes the place of an older one."""
    file = tmp_path / "report.json"
    file.write_text("x" * 100_000, encoding="utf-8")
    run("check", "dining:scenario", "-o", file, *QUICK)
    assert json.loads(file.read_text(encoding="utf-8"))["verdict"] == "holds"


def test_output_that_fails_keeps_the_older_report(tmp_path: Path) -> None:
    """Where a report has no room, the one before it stays, and nothing else is left."""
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


def test_output_to_a_link(tmp_path: Path) -> None:
    """A link stays a link, as /dev/stdout must: what it points to is written."""
    file, link = tmp_path / "report.json", tmp_path / "latest.json"
    file.touch()
    link.symlink_to(file)
    write_text(link, "new")
    assert link.is_symlink()
    assert "new" == file.read_text(encoding="utf-8")


def test_output_of_a_program_that_is_killed(tmp_path: Path) -> None:
    """A program that is killed while it writes leaves the older report."""
    file = tmp_path / "report.json"
    file.write_text("older", encoding="utf-8")
    program = f"""if True:
        import os, pathlib, signal
        from seatrial.checker.cli.output import write_text
        os.replace = lambda *_, **__: os._exit(9)  # as late as can be
        write_text(pathlib.Path({str(file)!r}), "newer")"""
    ran = subprocess.run(
        [sys.executable, "-c", program], env={**os.environ, "PYTHONPATH": str(ROOT)}, check=False
    )
    assert ran.returncode == 9
    assert file.read_text(encoding="utf-8") == "older"


needs_full_disk = pytest.mark.skipif(
    not Path("/dev/full").exists(), reason="needs a disk that is always full"
)


@needs_full_disk
@pytest.mark.parametrize(
    ("words", "code", "said"),
    [
        ("check dining:scenario --engine reference", 0, "dining:scenario: HOLDS."),
        ("check raft --mutant quorum-half --engine reference", 12, "raft with the mutant quorum-half: VIOL"),
        (f"replay {ROOT}/traces/zoo/vote-twice.json", 12, "ST-2PAWDJDPDQ: still there"),
        ("prove majorities-intersect", 0, "majorities-intersect"),
        ("list raft", 2, "Scenarios"),
        (f"show {ROOT}/traces/zoo/create-over.json --format html", 2, "Counterexample: "),
    ],
)
def test_output_that_fails_late(run: Run, words: str, code: int, said: str) -> None:
    """Where the report cannot be written after all, it is printed, and the exit code is the verdict's.

    Without a verdict it is 2.
    """
    ran = run(*words.split(), "-o", "/dev/full")
    assert (ran.code, ran.err) == (code, "seatrial: /dev/full cannot be written: No space left on device\n")
    assert said in ran.out


@needs_full_disk
@pytest.mark.parametrize(
    ("words", "code"), [(("check", "raft", "--mutant", "quorum-half", *QUICK), 12), (("list",), 2)]
)
def test_a_screen_that_is_full(words: tuple[str, ...], code: int) -> None:
    """So it is where what is printed goes to a file of the shell's, on a full disk."""
    with Path("/dev/full").open("w", encoding="utf-8") as full:
        ran = subprocess.run(
            [sys.executable, "-m", "seatrial", *words],
            env={**os.environ, "PYTHONPATH": str(ROOT)},
            stdout=full,
            stderr=subprocess.PIPE,
            text=True,
            check=False,
        )
    said = "seatrial: standard output cannot be written: No space left on device\n"
    assert (ran.returncode, ran.stderr) == (code, said)


def test_output_means_the_same_everywhere(run: Run) -> None:
    """Every command that prints a report or a trace can write it to a file, and says so in the same words."""
    # They write a folder, a few sentences, two files, a page, and what is only so now.
    for command in cli._commands().keys() - {"gallery", "driver", "new", "play", "status"}:
        told = " ".join(run(command, "--help").out.split())
        said = (
            "-o, --output FILE write the report to this file, in --format or else as JSON, and print the text"
        )
        assert said in told, command


@pytest.mark.parametrize(
    "words", ["list raft", "prove majorities-intersect", "cite {}", "replay {}", "show {}"]
)
def test_output_of_any_command(run: Run, tmp_path: Path, words: str) -> None:
    """The file has what JSON on the screen would be, or the text if asked for that. The text is printed."""
    file, command = tmp_path / "report", words.format(ROOT / "traces" / "zoo" / "create-over.json").split()
    text, in_json = run(*command), run(*command, "--format", "json").out
    ran = run(*command, "-o", file)
    assert (ran.code, ran.err) == (text.code, "")
    assert ran.out.startswith(f"{text.out}\nThe report is in {file}")
    written, printed = (
        json.loads(one, parse_float=lambda _: "some seconds")
        for one in (file.read_text(encoding="utf-8"), in_json)
    )
    assert written == printed
    run(*command, "--format", "text", "-o", file)
    assert file.read_text(encoding="utf-8") == text.out


# Wrong usage


@pytest.mark.parametrize(
    ("words", "said"),
    [
        ("", "missing argument 'SCENARIO'; see seatrial check --help"),
        ("rafd", "there is no scenario 'rafd'; did you mean raft"),
        ("''", "there is no scenario ''; expected one of "),
        ("raft --mutant vote-thrice", "there is no mutant of raft 'vote-thrice'; did you mean vote-twice?"),
        ("raft --mutant ''", "there is no mutant of raft ''; expected one of 23, such as "),
        ("raft --property log-machine", "no property of raft 'log-machine'; did you mean log-matching"),
        ("raft --servers 0", "invalid --servers: 0 (expected an integer from 1 to 7)"),
        ("raft --servers 8", "invalid --servers: 8 (expected an integer from 1 to 7)"),
        ("raft --servers three", "invalid --servers: three (expected an integer from 1 to 7)"),
        ("raft --servers 2.5", "invalid --servers: 2.5 (expected an integer from 1 to 7)"),
        ("raft --servers none", "invalid --servers: none (expected an integer from 1 to 7)"),
        ("raft --crashes -1", "invalid --crashes: -1 (expected an integer ≥ 0)"),
        ("raft --in-flight 0", "invalid --in-flight: 0 (expected an integer ≥ 1, or none (no limit))"),
        ("raft --in-flight 1", "invalid --in-flight: 1 (expected at least 2, or none for no limit: "),
        (
            "raft --copies 2 --in-flight none",
            "invalid --in-flight: none (expected at least 2, or --copies 1",
        ),
        ("raft --down 4", "invalid --down: 4 (expected at most 3, the number of servers)"),
        ("raft --max-states 0", "invalid --max-states: 0 (expected an integer ≥ 1)"),
        ("raft --max-states 1.5", "invalid --max-states: 1.5 (expected an integer ≥ 1)"),
        ("raft --time-limit 0", "invalid --time-limit: 0 (expected a number of seconds > 0, or"),
        ("raft --time-limit nan", "invalid --time-limit: nan (expected a number of seconds > 0, or"),
        ("raft --time-limit soon", "invalid --time-limit: soon (expected a number of seconds > 0, or"),
        ("raft --workers 0", "invalid --workers: 0 (expected an integer from 1 to 64, or auto)"),
        (
            "raft --engine reference --workers 2",
            "invalid --engine: reference (expected compiled with --workers",
        ),
        ("raft --engine steam", "invalid value for '--engine': 'steam' is not one of"),
        ("raft --set terms", "invalid --set: terms (expected NAME=N)"),
        ("raft --set terms=many", "invalid --terms: many (expected an integer ≥ 0)"),
        ("raft --set term=1", "there is no parameter of raft 'term'; did you mean terms?"),
        ("raft --server 3", "no such option '--server'; did you mean --servers"),
        ("raft --qqqqqq", "no such option '--qqqqqq'; see seatrial check raft --help"),
        ("ongaro --down 1", "no such option '--down'; see seatrial check ongaro --help"),
        ("--servers 3", "seatrial check has no option --servers (expected it in seatrial check SCENARIO --s"),
        ("raft --servers", "option '--servers' requires an argument; see seatrial "),
        ("raft raft", "got unexpected extra argument (raft); see seatrial check raft --help"),
        ("raft --format yaml", "invalid value for '--format': 'yaml' is not one of 'text', 'json'"),
        (
            "raft -o no/folder/report.json",
            "invalid --output: no/folder/report.json (there is no folder no/folder)",
        ),
        ("raft -o .", "invalid --output: . (expected a file)"),
        ("raft -o ''", "invalid --output: . (expected a file)"),
    ],
)
def test_wrong_usage(run: Run, words: str, said: str) -> None:
    """Wrong usage is refused with one sentence, which says what was wrong and what was expected."""
    assert_refused(run("check", *shlex.split(words)), said)


def test_symmetry_of_many(run: Run) -> None:
    """Who asks for more renamings than pay is told so, and gets them."""
    many = run("check", "raft", "--servers", 6, "--symmetry", "--max-depth", 1)
    assert many.code == 20
    assert many.err.startswith(
        "seatrial: --symmetry has 720 renamings here, and each value is renamed by each"
    )


@pytest.mark.parametrize("weight", ["1e308", "1000001", "inf", "nan", "-1", "much", ""])
def test_weights_out_of_range(run: Run, weight: str) -> None:
    """A weight so large that the sum of all would be no number is refused, like what is no weight at all."""
    ran = run("simulate", "raft", "--weight", f"deliver={weight}", "--weight", "send=1")
    assert_refused(ran, "(expected KIND=X, with X from 0 to 1,000,000)")


def test_the_largest_weight(run: Run) -> None:
    """With the largest weight that there is, actions are taken."""
    weight = ("--weight", "time-out=1000000")
    assert (
        run("simulate", "raft", "--runs", 2, "--strategy", "swarm", *weight, "--format", "json").json["steps"]
        > 0
    )


def test_unknown_command(run: Run) -> None:
    """A command that there is not is refused, and the nearest is named."""
    assert_refused(run("chekc"), "there is no command 'chekc'; did you mean check?")


@pytest.mark.parametrize("words", ["rafd", "raft --servers 0", "raft --qqq", "raft --max-states 0"])
def test_wrong_usage_overwrites_nothing(run: Run, tmp_path: Path, words: str) -> None:
    """What is refused leaves an existing report as it is."""
    file = tmp_path / "report.json"
    file.write_text("precious", encoding="utf-8")
    assert_refused(run("check", *words.split(), "-o", file))
    assert file.read_text(encoding="utf-8") == "precious"


def test_wrong_usage_makes_nothing(run: Run, tmp_path: Path) -> None:
    """What is refused makes no file."""
    assert_refused(run("check", "rafd", "-o", tmp_path / "report.json"))
    assert list(tmp_path.iterdir()) == []


def test_output_without_permission(run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A file that must not be written is refused before the search, not after it."""
    monkeypatch.setattr(os, "access", lambda path, mode: mode != os.W_OK)
    assert_refused(run(*FOREVER, "-o", tmp_path / "report.json"), "(permission denied)")


# A user's own


def test_own_scenario(run: Run) -> None:
    """A scenario of a user's own is checked like any other, under the name by which it was asked for."""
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
    "words", ["dining:scenario --seats 3", "--seats 3 dining:scenario", "dining:scenario --set seats=3"]
)
def test_own_parameters(run: Run, words: str) -> None:
    """The parameters of a user's own scenario are options, before or after its name, or given by --set."""
    three = run("check", *words.split(), "--format", "json", *QUICK).json
    assert (three["parameters"], three["verdict"]) == ({"seats": 3}, "holds")
    assert three["states"] > 5


@pytest.mark.parametrize(
    ("words", "said"),
    [
        ("--seats 1", "invalid --seats: 1 (expected an integer from 2 to 5)"),
        ("--set seats=1", "invalid --seats: 1 (expected an integer from 2 to 5)"),
        ("--seat 2", "no such option '--seat'; did you mean --seats?"),
        ("--set chairs=2", "expected one of: seats"),
    ],
)
def test_own_parameters_refused(run: Run, words: str, said: str) -> None:
    """What is wrong with a parameter of a user's own is told as of any other."""
    assert_refused(run("check", "dining:scenario", *words.split()), said)


def test_parameter_with_the_name_of_an_option(run: Run, module: Callable[[str, str], None]) -> None:
    """An option of the command keeps its name; --set gives the parameter that has it, too."""
    module(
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
    words = ("check", "engines:engines", *QUICK, "--set", "engine=5", "--form", 6, "--format", "json")
    assert run(*words).json["parameters"] == {"seats": 2, "engine": 5, "form": 6, "a/b": 4}
    assert_refused(run(*words, "--set", "engine=-1"), "invalid --set engine: -1 (expected an integer ≥ 0)")


def test_own_mutant_of_own_scenario(run: Run) -> None:
    """A mutant of a user's own is a class with one rule overridden, and its docstring tells the mistake."""
    ran = run("check", "dining:scenario", "--mutant", "dining:LeftFirst", "--deadlock", *QUICK)
    told = "  the mutant dining:LeftFirst overrides the rule first: Everybody takes the left fork first.\n"
    assert told in ran.out


def test_own_mutant_without_words(run: Run) -> None:
    """Of a mutant without a docstring only the rule is named; its protocol's docstring is none of its own."""
    ran = run("check", "dining:scenario", "--mutant", "dining:Grabs", *QUICK)
    assert ran.code == 12
    assert "  the mutant dining:Grabs overrides the rule is_free\n" in ran.out


def test_own_mutant_of_raft(run: Run, module: Callable[[str, str], None]) -> None:
    """A user's subclass of Raft with one rule overridden is checked as a mutant."""
    module(
        "deaf_raft",
        "from seatrial.model.raft.rules import Raft\n"
        "class Deaf(Raft):\n"
        '    """A candidate counts votes of any term."""\n'
        "    def vote_quorum(self): return 1\n",
    )
    ran = run("check", "raft-election", "--mutant", "deaf_raft:Deaf", *QUICK)
    assert ran.code == 12
    assert ran.out.startswith("raft-election with the mutant deaf_raft:Deaf: VIOLATED: election-safety.\n")


def test_own_mutant_that_survives(run: Run) -> None:
    """A mutant that changes nothing survives."""
    ran = run("check", "dining:scenario", "--mutant", "dining:JustAsGood", *QUICK)
    assert ran.code == 0
    assert "HOLDS. The mutant survived" in ran.out


@pytest.mark.parametrize(
    ("rule", "said"),
    [
        (
            "def log_is_up_to_date(self): return True",
            "Bad.log_is_up_to_date takes (self); expected the arguments of the rule: (self, last_log_index,",
        ),
        (
            "def vote_quorum(self, more): return 1",
            "Bad.vote_quorum takes (self, more); expected the arguments",
        ),
        ("vote_quorum = 1", "Bad.vote_quorum is no method; expected vote_quorum(self)"),
    ],
)
def test_own_mutant_that_cannot_be_asked(
    run: Run, module: Callable[[str, str], None], rule: str, said: str
) -> None:
    """A rule that takes other arguments than it is asked with is told in one sentence."""
    module("bad_raft", f"from seatrial.model.raft.rules import Raft\nclass Bad(Raft):\n    {rule}\n")
    for engine in ("reference", "compiled"):
        assert_refused(run("check", "raft", "--mutant", "bad_raft:Bad", "--engine", engine), said)
    assert_refused(run("simulate", "raft", "--mutant", "bad_raft:Bad"), said)


@pytest.mark.parametrize(
    ("rule", "said"),
    [
        (
            "def vote_quorum(self): return 1 / 0",
            "ZeroDivisionError: division by zero (bad_raft.py",
        ),
    ],
)
def test_own_mutant_that_fails(run: Run, module: Callable[[str, str], None], rule: str, said: str) -> None:
    """A rule that raises, or returns what another function fails at, is a counterexample with its run."""
    module("bad_raft", f"from seatrial.model.raft.rules import Raft\nclass Bad(Raft):\n    {rule}\n")
    for words in (("check", "raft"), ("check", "raft", "--engine", "reference"), ("simulate", "raft")):
        ran = run(*words, "--mutant", "bad_raft:Bad")
        assert (ran.code, ran.err) == (12, "")
        assert "VIOLATED: no-failure" in ran.out
        assert said in " ".join(ran.out.split())


def test_own_mutant_that_departs_in_more_than_one_rule(run: Run, module: Callable[[str, str], None]) -> None:
    """Rules that a mutant inherits from a wrong class count: one could not say which did the harm."""
    module(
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
    assert run("check", "raft-election", "--mutant", "heirs_raft:Heir", *QUICK).code == 12
    said = (
        "heirs_raft:Two: a mutant overrides exactly one rule of its protocol; Two: commit_quorum, vote_quorum"
    )
    assert_refused(run("check", "raft", "--mutant", "heirs_raft:Two"), said)
    assert_refused(run("check", "raft", "--mutant", "heirs_raft:Typo"), "Typo: none (vote_quorums: no rule)")


def test_own_mutant_that_takes_anything(run: Run, module: Callable[[str, str], None]) -> None:
    """A rule may name its arguments as it likes."""
    module(
        "sloppy_raft",
        "from seatrial.model.raft.rules import Raft\n"
        "class Sloppy(Raft):\n"
        "    def log_is_up_to_date(self, *whatever): return True\n",
    )
    assert run("check", "raft-election", "--mutant", "sloppy_raft:Sloppy", "--no-deepen", *QUICK).code == 0


NO_SCENARIO = """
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
def test_own_scenario_that_raises(run: Run, module: Callable[[str, str], None], command: str) -> None:
    """What a scenario raises as it is built is told in one sentence; what its property raises, as a run."""
    module("no_scenario", NO_SCENARIO)
    said = "cannot be built: KeyError: 2 (no_scenario.py, line 7, in build)"
    assert_refused(run(command, "no_scenario:unbuilt"), said)
    ran = run(command, "no_scenario:senseless")
    assert (ran.code, ran.err) == (12, "")
    said = "sense raised AttributeError: 'Philosopher' object has no attribute"
    assert said in " ".join(ran.out.split())


def test_an_error_of_the_checker_is_told_in_full(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """What nobody but the checker had a part in is raised as it is, for whoever mends it."""
    monkeypatch.setattr(catalogue_command, "listing_json", lambda _: object())
    with pytest.raises(TypeError, match="not JSON serializable"):
        cli.main(["list", "--format", "json"])


BAD_FROM_THE_START = """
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
def test_the_first_state_is_objected_to(run: Run, module: Callable[[str, str], None], command: str) -> None:
    """What is violated before anything happens has a trace of no step, which replays."""
    module("too_hungry", BAD_FROM_THE_START)
    ran = run(command, "too_hungry:hungry", "-o", "trace.json")
    assert (ran.code, ran.err) == (12, "")
    assert "Counterexample: p1 is hungry." in ran.out
    assert "still there after 0 steps: p1 is hungry." in run("replay", "trace.json").out


@pytest.mark.parametrize(
    ("name", "said"),
    [
        ("dining:TwoMistakes", "overrides exactly one rule of its protocol; TwoMistakes: first, is_free"),
        ("dining:NoMistake", "a mutant overrides exactly one rule of its protocol; NoMistake: none"),
        ("dining:Manners", "a mutant overrides exactly one rule of its protocol; Manners: none"),
        ("dining:Fork", "dining:Fork is no mutant of dining; expected a subclass of dining.Manners"),
        ("dining:build", "dining:build is no mutant of dining; expected a subclass of dining.Manners"),
        ("dining:Nowhere", "the module 'dining' has no 'Nowhere'; expected a mutant"),
        ("nowhere:Nobody", "the module 'nowhere' cannot be imported: ModuleNotFoundError: No module named"),
    ],
)  # fmt: skip
def test_not_a_mutant(run: Run, name: str, said: str) -> None:
    """A class that is no subclass of the protocol, or overrides no rule or two, is refused as a mutant."""
    assert_refused(run("check", "dining:scenario", "--mutant", name), name, said)


@pytest.mark.parametrize(
    ("name", "said"),
    [
        ("dining:setting", "the module 'dining' has no 'setting'; expected a scenario"),
        ("dining:build", "dining:build is function (expected a seatrial.Scenario)"),
        ("seatrial.core.scenario:Scenario", "is a class, not an object of it (expected a seatrial.Scenario)"),
        ("dinning:scenario", "cannot be imported: ModuleNotFoundError: No module named 'dinning'"),
        (":scenario", "cannot be imported: ValueError: Empty module name"),
        ("dining:x", "the module 'dining' has no 'x'; expected a scenario"),
    ],
)
def test_not_a_scenario(run: Run, name: str, said: str) -> None:
    """What is no scenario is refused as one, and it is said what it lacks."""
    assert_refused(run("check", name), name, said)


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("1 / 0\n", "ZeroDivisionError: division by zero"),
        ("def broken(:\n", "SyntaxError: invalid syntax"),
        ("import sys\nsys.exit('not today')\n", "SystemExit: not today"),
        ("raise ValueError('two\\nlines')\n", "ValueError: two lines"),
    ],
)
def test_broken_module(run: Run, module: Callable[[str, str], None], text: str, said: str) -> None:
    """A user's module that cannot be imported is refused, with what it raised, on one line."""
    module("broken_module", text)
    assert_refused(
        run("check", "broken_module:scenario"), f"the module 'broken_module' cannot be imported: {said}"
    )


# Replay and show


@pytest.fixture
def report(run: Run, tmp_path: Path) -> Path:
    """Return the file with the report of a violation."""
    file = tmp_path / "report.json"
    run("check", "raft", "--mutant", "quorum-half", "-o", file, *QUICK)
    return file


def test_replay(run: Run, report: Path) -> None:
    """A violation that is still there is said to be, with exit code 12."""
    trace = json.loads(report.read_text(encoding="utf-8"))["trace"]["id"]
    ran = run("replay", report)
    assert (ran.code, ran.err) == (12, "")
    assert f"{trace}: still there after 2 steps: n1 and n2 were both elected in term 1.\n" == ran.out
    as_json = run("replay", report, "--format", "json")
    assert (12, {"id": trace, "violated": True, "finding": "n1 and n2 were both elected in term 1"}) == (
        as_json.code,
        as_json.json,
    )


def test_replay_of_a_deadlock(run: Run, tmp_path: Path) -> None:
    """A deadlock replays with exit code 11."""
    file = tmp_path / "report.json"
    run("check", "dining:scenario", "--mutant", "dining:LeftFirst", "--deadlock", "-o", file, *QUICK)
    ran = run("replay", file)
    assert ran.code == 11
    assert ran.out.endswith(": still there after 2 steps: no action is enabled.\n")


def test_show(run: Run, report: Path) -> None:
    """To show a trace prints what the check printed of it, and from where on nothing is proved of the run."""
    checked = run("check", "raft", "--mutant", "quorum-half", *QUICK)
    shown = run("show", report)
    assert (shown.code, shown.err) == (0, "")
    without_proof = re.sub(
        r"^ +from here on nothing is proved of this run: .*\n(?: {9}.*\n)*",
        "",
        shown.out,
        flags=re.MULTILINE,
    )
    assert without_proof != shown.out
    assert checked.out.endswith(f"\n\n{without_proof}")


def test_show_as_json(run: Run, report: Path) -> None:
    """As JSON, a trace is shown as it stands in the report."""
    assert (
        json.loads(report.read_text(encoding="utf-8"))["trace"]
        == run("show", report, "--format", "json").json
    )


@pytest.mark.parametrize("command", ["replay", "show"])
def test_no_trace(run: Run, command: str, tmp_path: Path) -> None:
    """Without a file, or with one that is not there, nothing is replayed or shown."""
    assert_refused(run(command), "missing argument 'TRACE'")
    missing = tmp_path / "nowhere.json"
    assert_refused(run(command, missing), f"{missing} cannot be read: No such file or directory")


# Proofs and tables


def test_prove(run: Run) -> None:
    """A lemma that is proved is told as such, with exit code 0."""
    ran = run("prove", "majority-is-least")
    assert (ran.code, ran.err) == (0, "")
    assert ran.out.startswith("majority-is-least: PROVED\n  ")
    assert ran.out.endswith("\n\n1 lemma: 1 proved, 0 refuted by a counterexample, all as expected\n")


def test_prove_as_json(run: Run) -> None:
    """As JSON a lemma has its outcome, what was expected, and its counterexample."""
    (proof,) = run("prove", "halves-intersect", "--format", "json").json["lemmas"]
    assert (proof["name"], proof["outcome"], proof["expected"]) == ("halves-intersect", "refuted", "refuted")
    assert proof["counterexample"]
    assert proof["told"]


def test_prove_an_induction(run: Run) -> None:
    """Raft is proved to be safe, with exit code 0; the JSON has the number of questions."""
    ran = run("prove", "raft", "--format", "json")
    assert (ran.code, ran.err) == (0, "")
    (proof,) = ran.json["inductions"]
    assert (proof["name"], proof["outcome"], proof["open"]) == ("raft", "proved", [])
    assert proof["questions"] > 200


@pytest.mark.parametrize(
    ("option", "value", "said"),
    [
        ("--mutant", "match-index-regress", "No difference from the proof was found within these bounds: "),
        (
            "--trace",
            ROOT / "traces" / "zoo" / "match-index-regress.json",
            "Each of the 12 steps of this run is a step of the proof.",
        ),
    ],
)
def test_mutants_are_never_proved(run: Run, option: str, value: object, said: str) -> None:
    """Where a mutant takes only steps of the proof, the answer is incomplete: nothing is known beyond."""
    ran = run("prove", "raft", option, value)
    assert (ran.code, ran.err) == (20, "")
    assert ran.out.startswith("match-index-regress: INCOMPLETE\n")
    assert said in ran.out
    assert "PROVED" not in ran.out


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        (("--mutant", "vote-twice"), "are about one proof (expected its name: raft, raft-single-change)"),
        (
            ("paxos", "--mutant", "vote-twice"),
            "there is no proof by induction 'paxos'; expected one of: raft",
        ),
        (("raft", "--mutant", "prevote-raises-term"), "prevote-raises-term is no mutant of raft, but of"),
        (("raft", "--mutant", "a:B", "--trace", "x"), "--mutant and --trace: a trace names its mutant"),
        (("my_queue:my_queue",), "cannot be proved, only checked: seatrial check my_queue:my_queue"),
    ],
)
def test_prove_refuses(run: Run, arguments: tuple[str, ...], said: str) -> None:
    """What is held against a proof must belong to it; else one sentence says what was expected."""
    ran = run("prove", *arguments)
    assert (ran.code, ran.out) == (2, "")
    assert said in ran.err


@pytest.mark.parametrize(
    ("outcomes", "code"),
    [
        ((Outcome.PROVED, Outcome.PROVED), 0),
        ((Outcome.PROVED, Outcome.REFUTED), 12),
        ((Outcome.PROVED, Outcome.VACUOUS), 12),
        ((Outcome.PROVED, Outcome.UNKNOWN), 20),
        ((Outcome.UNKNOWN, Outcome.REFUTED), 12),
    ],
)
def test_exit_codes_of_prove(
    run: Run, monkeypatch: pytest.MonkeyPatch, outcomes: tuple[Outcome, ...], code: int
) -> None:
    """A lemma that came out otherwise than expected is a violation; one without an answer is incomplete."""
    made = [Lemma(f"lemma-{number}", "It is so.", "", bool, str) for number in range(len(outcomes))]
    answers = dict(zip([lemma.name for lemma in made], outcomes, strict=True))
    monkeypatch.setattr(prove_command, "lemmas", lambda: made)
    monkeypatch.setattr(prove_command, "inductions", lambda: ())
    monkeypatch.setattr(prove_command, "run_proof", lambda lemma: Proof(lemma, answers[lemma.name], 0.0))
    ran = run("prove")
    assert ran.code == code
    surprises = [name for name, outcome in answers.items() if outcome is not Outcome.PROVED]
    told = f"NOT as expected: {', '.join(surprises)}\n" if surprises else "all as expected\n"
    assert ran.out.endswith(told)


@pytest.mark.parametrize(("expected", "code", "told"), [("proved", 0, "proved"), ("refuted", 12, "mismatch")])
def test_exit_codes_of_table(
    run: Run, monkeypatch: pytest.MonkeyPatch, expected: str, code: int, told: str
) -> None:
    """A table of which each row is confirmed is printed with exit code 0, one with a mismatch with 12."""
    lemma = Lemma("a-lemma", "It is so.", "", lambda: z3.BoolVal(expected == "proved"), str)
    table = Table("numbers", "Numbers.", ("n", "n + 1"), (Row(("1", "2"), lemma),))
    monkeypatch.setattr(catalogue, "tables", lambda: (table,))
    ran = run("table", "numbers")
    assert (ran.code, ran.err) == (code, "")
    assert [line.split() for line in ran.out.splitlines() if "confirmed" in line or "2" in line] == [
        ["n", "n", "+", "1", "confirmed", "by"],
        ["1", "2", told],
    ]
    assert ("MISMATCH: a-lemma is refuted" in ran.out) == (code == 12)
    (row,) = run("table", "numbers", "--format", "json").json["rows"]
    assert (row["cells"], row["confirmed_by"]) == (["1", "2"], told)


@pytest.mark.parametrize(
    ("words", "said"),
    [
        ("prove halves-intersekt", "there is no lemma 'halves-intersekt'; did you mean halves-intersect"),
        ("prove ''", "there is no lemma ''; expected one of "),
        ("table tolerances", "there is no table 'tolerances'; did you mean tolerance?"),
        ("table", "missing argument 'NAME'; see seatrial table --help"),
    ],
)
def test_no_such_lemma_or_table(run: Run, words: str, said: str) -> None:
    """A lemma or a table that there is not is refused, and the nearest is named."""
    assert_refused(run(*shlex.split(words)), said)


# As a program


def test_as_a_program() -> None:
    """Run as a program, it finds modules where it is run, and ends with the exit code of the verdict.

    A screen that lacks a character shows a question mark for it; a report can go where the text goes; and
    where standard error is no terminal, a short search says nothing there, even if colours are wanted.
    """
    words = ("check", "dining:scenario", "--mutant", "dining:Grabs", "-o", "/dev/stdout", *QUICK)
    ran = ended(started(*words, PYTHONIOENCODING="ascii", FORCE_COLOR="1"))
    assert (ran.code, ran.err) == (12, "")
    assert "       f1: held_by p1 -> p2\n" in ran.out
    assert '"verdict": "violated"' in ran.out


def test_reader_who_leaves() -> None:
    """If whoever reads the output has gone, the exit code still is that of the verdict."""
    process = started("check", "dining:scenario", "--mutant", "dining:Grabs", *QUICK)
    assert process.stdout is not None
    process.stdout.close()
    process.stdout = None
    assert process.stderr is not None
    assert (process.stderr.read(), process.wait()) == (b"", 12)
    process.stderr.close()


def on_terminal(*words: object, interrupt: bool = False, arguments: tuple[str, ...] = ()) -> tuple[Ran, str]:
    """Run a program whose standard error is a terminal; return what it did, and what the terminal got."""
    ours, theirs = pty.openpty()
    process = subprocess.Popen(
        [sys.executable, "-m", "seatrial", *map(str, words), *arguments],
        cwd=HERE,
        env={**os.environ, "PYTHONPATH": str(ROOT), "TERM": "xterm", "COLUMNS": "100", "LINES": "25"},
        stdout=subprocess.PIPE,
        stderr=theirs,
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # noqa: PLW1509  # no threads yet
    )
    os.close(theirs)
    seen = b""
    try:
        while got := os.read(ours, 1 << 16):
            seen += got
            if interrupt and re.search(rb"depth [4-9]", seen):
                process.send_signal(signal.SIGINT)
                interrupt = False
    except OSError:  # that is how Linux says that the other side has been closed
        pass
    finally:
        os.close(ours)
    assert process.stdout is not None
    out = process.stdout.read().decode()
    process.stdout.close()
    return Ran(process.wait(), out, ""), seen.decode()


def test_interrupted() -> None:
    """Ctrl-C ends a search with exit code 130: incomplete, with what was counted so far."""
    ran, _ = on_terminal(*FOREVER, interrupt=True)
    assert ran.code == 130
    assert ran.out.startswith("raft: INCOMPLETE (the search was interrupted). No violation in the states")
    depth = re.search(r"transitions, depth ([0-9]+),", ran.out)
    assert depth is not None
    assert int(depth[1]) >= 4


def test_interrupted_as_json() -> None:
    """As JSON, an interrupted search is incomplete, and says who stopped it."""
    ran, _ = on_terminal(*FOREVER, "--format", "json", *QUICK, interrupt=True)
    assert (
        ran.code,
        ran.json["verdict"],
        ran.json["stopped_by"],
    ) == (130, "incomplete", "the search was interrupted")


def test_interrupted_while_it_is_loaded(tmp_path: Path) -> None:
    """Ctrl-C before there is a command line ends it with exit code 130, too, and without a traceback."""
    (tmp_path / "click.py").write_text("import os, signal\nos.kill(os.getpid(), signal.SIGINT)\n")
    ran = ended(started("list", PYTHONPATH=f"{tmp_path}{os.pathsep}{ROOT}"))
    assert (130, "", "seatrial: interrupted\n") == (ran.code, ran.out, ran.err)


def test_progress_on_a_terminal() -> None:
    """On a terminal a line says how far the search is, and is wiped away at the end."""
    ran, seen = on_terminal(*FOREVER, "--max-states", 600, *QUICK)
    assert ran.code == 20
    assert re.search(
        r"depth \d: [\d,]+ states \([\d,]+/s\), [\d,]+ transitions, [\d,]+ left in this level", seen
    )
    *_, after_the_last_wipe = seen.split("\x1b[2K")
    assert after_the_last_wipe == ""


def test_progress_elsewhere(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """Where standard error is no terminal, now and then a line of its own says how far the search is."""
    monkeypatch.setattr(screen, "NARROW_EVERY", 0.0)
    ran = run("check", "raft-election", *QUICK)
    assert ran.out.startswith("raft-election: HOLDS.")
    lines = ran.err.splitlines()
    assert re.match(r"depth 0: 1 states? \([\d,]+/s\), 0 transitions, 1 left in this level", lines[0])
    assert len(lines) > 4_963 / 500, "one for each 500 states, and one for each level"
