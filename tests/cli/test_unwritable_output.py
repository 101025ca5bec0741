"""An output file that cannot be written never costs a counterexample."""

from pathlib import Path

import pytest
from console import assert_usage_error, run_in_process

pytestmark = pytest.mark.slow


@pytest.mark.skipif(not Path("/dev/full").exists(), reason="needs a device that is always full")
@pytest.mark.parametrize("command", ["check", "simulate"])
def test_counterexample_is_printed_if_the_disk_is_full(command, capsys):
    result = run_in_process(capsys, command, "lease-lock", "--mutant", "trusting", "-o", "/dev/full")
    assert 12 == result.code
    assert "\nTrace ST-" in result.out
    assert "/dev/full cannot be written" in result.err


def test_a_path_that_cannot_be_examined_is_refused_before_the_search(capsys):
    result = run_in_process(capsys, "check", "lease-lock", "-o", f"{'x' * 300}/trace.json")
    assert_usage_error(result, "invalid --output")


@pytest.mark.skipif(not Path("/dev/full").exists(), reason="needs a device that is always full")
@pytest.mark.parametrize(
    "command",
    ["zoo vote-twice", "zoo --scenario lease-lock", "zoo vote-twice --by simulation", "check lease-lock"],
)
def test_success_is_not_reported_if_the_disk_is_full(command, capsys):
    result = run_in_process(capsys, *command.split(), "-o", "/dev/full")
    assert 2 == result.code
    assert "/dev/full cannot be written" in result.err
    assert 0 == run_in_process(capsys, *command.split()).code, "the failure is not remembered"
