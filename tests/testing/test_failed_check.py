"""`check` reads its arguments, and the message of a failure ends with a command that replays it."""

import subprocess
import sys

import pytest
from toys import below, counters

from seatrial import CheckFailed, WrongUsage, check
from seatrial.core import Parameter, Scenario

pytestmark = pytest.mark.stages("states")

TEST = """
from seatrial import check

def nobody_leads(cluster):
    return not any(server.role == "leader" for server in cluster.servers)

def test_it():
    check("raft", properties=[nobody_leads], deepen=False)
"""


@pytest.mark.slow
def test_the_command_works_although_the_test_is_not_on_the_path(tmp_path):
    def run_module(*arguments):
        command = [sys.executable, "-m", *arguments]
        return subprocess.run(command, cwd=tmp_path, capture_output=True, encoding="utf-8", check=False)

    (tmp_path / "checks").mkdir()
    (tmp_path / "checks" / "test_leaders.py").write_text(TEST)
    command = run_module("pytest", "--tb=short").stdout.partition("To replay it: ")[2].splitlines()[0]
    assert command.endswith("--import checks/test_leaders.py")
    assert 12 == run_module(*command.split()).returncode


def test_no_command_is_given_for_a_property_that_cannot_be_imported():
    def never(_cluster):
        return False

    with pytest.raises(CheckFailed, match="VIOLATED") as failure:
        check("raft", properties=[never], deepen=False)
    assert "seatrial replay" not in str(failure.value)


def counter_up_to(name):
    parameters = (Parameter(name, "the highest count", 1),)
    return Scenario(
        "counter", "A counter.", parameters, lambda values, _: counters(values[name]), (below(3),)
    )


@pytest.mark.slow
@pytest.mark.parametrize("name", ["deepen", "method"])
def test_a_scenarios_parameter_may_have_the_name_of_an_argument(name):
    assert {name: 3} == check(counter_up_to(name), violates="below-limit", **{name: 3}).trace.parameters


@pytest.mark.slow
def test_an_unknown_language_is_refused():
    with pytest.raises(WrongUsage, match="language 'zh'"):
        check(counter_up_to("limit")).as_text("zh")


@pytest.mark.slow
def test_categories_must_be_names():
    with pytest.raises(WrongUsage, match="invalid categories: 1; pass their names"):
        check("kubernetes-stacked", events=1, categories=1)
