"""Stored data of the whole cluster keeps its older model, and released programs run on the corrected one."""

import json
import shlex
import shutil
from pathlib import Path

import pytest
from attrs import frozen
from console import run_in_process
from hypothesis import settings
from seatrial import Cluster, Fuzz, check, replay
from seatrial.checker.case import recorded_case
from seatrial.core.errors import ModelWarning
from seatrial.core.rule import mutant
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.render.narration.narrator import narrate

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent
REPORT = HERE / "traces" / "0.3.0-host-died.json"
TRACE_ID = "ST-SRR375BRPJ"
RESUMED = {
    "stacked": "check kubernetes-stacked --max-states 60",
    "external-simulation": "simulate kubernetes-external --runs 3 --steps 50",
}


def test_replay_names_the_older_model(capsys):
    assert "older model" in run_in_process(capsys, "replay", REPORT).out
    assert "older model" in run_in_process(capsys, "show", REPORT).out
    report = json.loads(run_in_process(capsys, "replay", REPORT, "--format", "json").out)
    assert (TRACE_ID, True) == (report["id"], report["older_model"])


def test_pages_use_the_older_model():
    replayed = replay(REPORT)
    assert replayed.trace.parameters == narrate(replayed).parameters
    assert recorded_case(replayed.trace).is_outdated


def test_the_cited_command_finds_the_same_trace(capsys):
    lines = run_in_process(capsys, "cite", REPORT).out.splitlines()
    command = next(line for line in lines if line.startswith("  seatrial check"))
    report = run_in_process(capsys, *shlex.split(command)[1:]).out
    assert TRACE_ID in report
    assert "older model" in report


@pytest.mark.stages("states", "random-runs")
@pytest.mark.parametrize("name", RESUMED)
def test_a_checkpoint_resumes_on_the_older_model(name, capsys, tmp_path):
    path = shutil.copytree(HERE / "checkpoints" / "0.3.0" / name, tmp_path / name)
    command = [*RESUMED[name].split(), "--resume", path]
    assert "was started with an older model" in run_in_process(capsys, *command, "--revision", 2).err
    assert "older model" in run_in_process(capsys, *command).out
    assert "was started with an older model" in run_in_process(capsys, *command, "--revision", 2).err
    assert not list(path.glob("superseded-*"))


def test_a_new_checkpoint_keeps_its_model_and_defaults(capsys, tmp_path):
    command = ["check", "kubernetes-stacked", "--max-states", 5]
    run_in_process(capsys, *command, "--method", "states", "--checkpoint", tmp_path)
    command += ["--resume", tmp_path]
    assert "was started with" in run_in_process(capsys, *command, "--revision", 1).err
    assert '"readyz", not "tcp"' in run_in_process(capsys, *command, "--health-check", "tcp").err


def test_check_warns_of_a_start_on_the_older_model():
    def cp2_is_up(cluster):
        assert cluster["cp2"].is_up

    with pytest.warns(ModelWarning, match=f"start from {TRACE_ID} use the older model"):
        report = check("kubernetes-stacked", start_from=REPORT, properties=[cp2_is_up], violates="cp2-is-up")
    assert replay(REPORT).trace.parameters == report.trace.parameters


@pytest.mark.stages("examples")
def test_fuzz_warns_of_a_start_on_the_older_model():
    class Continued(Fuzz):
        scenario = "kubernetes-stacked"
        start_from = REPORT
        settings = settings(max_examples=1, stateful_step_count=2, derandomize=True)

    with pytest.warns(ModelWarning, match=f"start from {TRACE_ID} use the older model"):
        Continued().test_keeps_its_properties()


@mutant("one-range", cites="")
@frozen
class OneRange(Kubernetes):
    """Every node has the addresses of w1."""

    def pod_cidr(self, node):
        return super().pod_cidr("w1")


def test_a_mutant_of_the_basic_rules_applies():
    cluster = Cluster("kubernetes-stacked", mutant=OneRange)
    cluster.settle()
    cluster.create_pod()
    with pytest.raises(AssertionError, match="addresses-unique"):
        cluster.settle()
