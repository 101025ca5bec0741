"""Former names of commands, options, choices and parameters work, but are never shown."""

import json
import sys
from pathlib import Path

import click
import pytest
from click.shell_completion import ShellComplete
from console import assert_usage_error, run_in_process

from seatrial import Cluster, _compat
from seatrial.checker.reproduction import options_of
from seatrial.cli.main import seatrial
from seatrial.core.errors import WrongUsage
from seatrial.registry.catalogue import find_scenario

TABLE = json.loads(Path(_compat.__file__).with_name("cli.json").read_text(encoding="utf-8"))

SPELLINGS = [
    ("simulate raft", "--late 2", "--max-delays 2"),
    ("simulate raft", "--late=2", "--max-delays 2"),
    ("simulate raft", "--strategy CALM", "--strategy macro-steps"),
    ("gallery site", "--hunt", "--regenerate"),
    ("election", "--what heartbeats", "--study heartbeats"),
    ("election", "--apart 3", "--stagger 3"),
    ("election", "--vary 1/2", "--jitter 1/2"),
    ("election", "--every 50 --every 60", "--heartbeat-interval 50 --heartbeat-interval 60"),
    ("check kubernetes-writes", "--deaths 1", "--host-failures 1"),
    ("check kubernetes-writes", "--set deaths=1", "--set host-failures=1"),
    ("play kubernetes-writes", "--give-ups 1", "--request-timeouts 1"),
    ("simulate kubernetes-stacked", "--returns 1", "--host-recoveries 1"),
]


def parse(line):
    """Return the arguments that a command's function would receive."""
    name, *args = line.split()
    with seatrial.get_command(click.Context(seatrial), name).make_context(name, args) as context:
        return context.params


@pytest.mark.parametrize(("command", "former", "current"), SPELLINGS)
def test_both_spellings_mean_the_same(command, former, current):
    assert parse(f"{command} {current}") == parse(f"{command} {former}") != parse(command)


@pytest.mark.parametrize(("command", "former", "current"), [s for s in SPELLINGS if "CALM" not in s[1]])
def test_giving_both_is_an_error(command, former, current):
    for first, second in ((former, current), (current, former)):
        with pytest.raises(WrongUsage, match="is the former name of"):
            parse(f"{command} {first} {second}")


@pytest.mark.parametrize(("command", "former", "current"), [s for s in SPELLINGS if "=" not in s[1]])
def test_help_shows_the_current_name(capsys, command, former, current):
    text = run_in_process(capsys, *command.split(), "--help").out
    assert current.split()[0] in text
    assert ("calm" if "CALM" in former else former.split()[0]) not in text


def test_the_table_is_covered():
    tested = " ".join(former for _, former, _ in SPELLINGS).split()
    assert {option for options in TABLE["options"].values() for option in options} <= set(tested)


def test_former_command(capsys):
    args = ("--trials", 2, "--format", "json")
    assert run_in_process(capsys, "sizing", *args) == run_in_process(capsys, "practice", *args)
    assert "practice" not in run_in_process(capsys, "--help").out


@pytest.mark.parametrize(
    ("args", "start", "expected"),
    [
        ([], "pr", ["prove"]),
        (["simulate", "raft", "--strategy"], "c", []),
        (["simulate", "raft"], "--lat", []),
        (["check", "kubernetes"], "--host-f", ["--host-failures"]),
        (["check", "kubernetes"], "--deat", []),
    ],
)
def test_only_current_names_are_completed(args, start, expected):
    completions = ShellComplete(seatrial, {}, "seatrial", "_COMPLETE").get_completions(args, start)
    assert expected == [item.value for item in completions]


def test_parameter_of_a_user_keeps_its_name(tmp_path, monkeypatch):
    """It is neither renamed nor shadowed, and the former option still reaches the command."""
    (tmp_path / "own_names.py").write_text(
        "import attrs, dining\n"
        "from seatrial.core.parameter import Parameter\n"
        "more = [Parameter(name, name, 0) for name in ('max-delays', 'deaths', 'import')]\n"
        "scenario = attrs.evolve(dining.scenario, parameters=(*dining.scenario.parameters, *more))\n",
        encoding="utf-8",
    )
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.delitem(sys.modules, "own_names", raising=False)
    values = parse("simulate own_names:scenario --max-delays 5 --late 2 --deaths 1")
    assert ({"max-delays": 5, "deaths": 1}, 2) == (values["given"], values["max_delays"])
    assert {"import": 5} == parse("check own_names:scenario --import 5")["given"]
    assert parse("simulate own_names:scenario")["max_delays"] is None
    with pytest.raises(click.NoSuchOption):
        parse("simulate own_names:scenario --host-failures 1")


def test_label_is_shown_and_name_is_stored(capsys):
    command = ("check", "kubernetes", "--deaths", 2, "--max-states", 5, "--engine", "reference")
    assert "host-failures 2" in run_in_process(capsys, *command).out
    assert 2 == run_in_process(capsys, *command, "--format", "json").json["parameters"]["deaths"]
    assert ["--host-failures", "2"] == [*options_of(find_scenario("kubernetes"), {"deaths": 2})]
    assert_usage_error(run_in_process(capsys, "check", "kubernetes", "--deaths", "x"), "--host-failures")


def test_label_is_a_python_keyword():
    for keyword in ("deaths", "host_failures"):
        with pytest.raises(WrongUsage, match=f"invalid {keyword}: -1"):
            Cluster("kubernetes-writes", **{keyword: -1})
    with pytest.raises(WrongUsage, match="are the same parameter"):
        Cluster("kubernetes-writes", deaths=1, host_failures=1)
