"""A parameter with a label is shown and given by that label, and stored under its name."""

import sys

import click
import pytest
from console import assert_usage_error, run_in_process

from seatrial import Cluster
from seatrial.checker.reproduction import options_of
from seatrial.cli.main import seatrial
from seatrial.core.errors import WrongUsage
from seatrial.registry.catalogue import find_scenario


def parse(line):
    """Return the arguments that a command's function would receive."""
    name, *args = line.split()
    with seatrial.get_command(click.Context(seatrial), name).make_context(name, args) as context:
        return context.params


def test_parameter_of_a_user_keeps_its_name(tmp_path, monkeypatch, capsys):
    """Neither a label nor an option of the command shadows it."""
    (tmp_path / "own_names.py").write_text(
        "import attrs, dining\n"
        "from seatrial.core.parameter import Parameter\n"
        "more = [Parameter(name, name, 0) for name in ('max-delays', 'deaths', 'import')]\n"
        "scenario = attrs.evolve(dining.scenario, parameters=(*dining.scenario.parameters, *more))\n",
        encoding="utf-8",
    )
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.delitem(sys.modules, "own_names", raising=False)
    values = parse("simulate own_names:scenario --max-delays 5 --deaths 1")
    assert {"max-delays": 5, "deaths": 1} == values["given"]
    result = run_in_process(capsys, "simulate", "own_names:scenario", "--max-delays", 5, "--runs", 1)
    assert result.code in {12, 20}, result.err
    assert {"import": 5} == parse("check own_names:scenario --import 5")["given"]
    with pytest.raises(click.NoSuchOption):
        parse("simulate own_names:scenario --host-failures 1")


def test_label_is_shown_and_name_is_stored(capsys):
    command = ("check", "kubernetes", "--host-failures", 2, "--max-states", 5, "--engine", "reference")
    assert "host-failures 2" in run_in_process(capsys, *command).out
    assert 2 == run_in_process(capsys, *command, "--format", "json").json["parameters"]["deaths"]
    assert ["--host-failures", "2"] == [*options_of(find_scenario("kubernetes"), {"deaths": 2})]
    assert_usage_error(
        run_in_process(capsys, "check", "kubernetes", "--host-failures", "x"), "--host-failures"
    )


def test_label_is_a_python_keyword():
    for keyword in ("deaths", "host_failures"):
        with pytest.raises(WrongUsage, match=f"invalid {keyword}: -1"):
            Cluster("kubernetes-writes", **{keyword: -1})
    with pytest.raises(WrongUsage, match="are the same parameter"):
        Cluster("kubernetes-writes", deaths=1, host_failures=1)
