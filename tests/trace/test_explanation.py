"""Traces and reports explain themselves in the reader's terms, and what they say is true of the run."""

import re
import shlex
from pathlib import Path

import pytest
from attrs import evolve
from click.testing import CliRunner
from searches import scope_lines

from seatrial import CheckFailed, Cluster
from seatrial.checker.case import make_case
from seatrial.checker.check import check
from seatrial.checker.trace.replay import replay
from seatrial.cli.check import check as check_command
from seatrial.cli.replay import show
from seatrial.core.errors import WrongUsage
from seatrial.core.headline import Headline, Importance
from seatrial.render.narration.folding import MAX_CHAPTERS, fold
from seatrial.render.narration.narrative import Moment
from seatrial.render.narration.narrator import narrate
from seatrial.render.narration.summary import summarize
from seatrial.render.summary import summary_text
from seatrial.render.text.summary import render_report
from seatrial.render.text.trace import render_trace
from seatrial.scenarios.kubernetes.scenarios import SCENARIOS, TOPOLOGY
from seatrial.scenarios.raft.scenarios import RAFT
from seatrial.support.text import Identifier

pytestmark = pytest.mark.slow

ZOO = Path(__file__).parents[2] / "seatrial" / "traces" / "zoo"


def unwrapped(text):
    return " ".join(text.split())


@pytest.mark.parametrize(
    ("parameters", "cause", "faults"),
    [
        (
            {"dead": "cp1,cp2"},
            "etcd has no quorum: 1 of 3 members is up, and a write needs a majority of 2",
            "cp1 and cp2 are down",
        ),
        (
            {"members": 4, "dead": "db1,db2"},
            "etcd has no quorum: 2 of 4 members are up, and a write needs a majority of 3",
            "db1 and db2 are down",
        ),
        ({"control-planes": 1, "members": 3, "dead": "cp1"}, "no API server is up", "cp1 is down"),
    ],
)
def test_a_stuck_run_says_why(parameters, cause, faults):
    report = check("kubernetes-topology", parameters)
    replayed = replay(report.trace)
    for text in (render_report(report, narrate(replayed)), summary_text(summarize(replayed))):
        assert f"system stops here: {cause}" in unwrapped(text)
        assert f"from the start, {faults}" in text
        assert "no fairness assumption" not in text


def test_a_run_without_fairness_is_given_no_cause():
    """It may stop in a healthy cluster."""
    report = check("kubernetes-topology", fair=False)
    assert "" == narrate(replay(report.trace)).cause


@pytest.mark.parametrize(
    ("mutant", "explanation"),
    [
        ("first-endpoint-only", "the pod is never stored, although etcd has a quorum: 2 of 3 members are up"),
        # The control plane is down here, but that is not the cause.
        ("leave-what-failed", "the kubelet on w1 is up, but does not restart p1"),
        ("keep-what-is-marked", "the kubelet on w1 reaches the API, but does not stop p1"),
        (
            "keep-old-backends",
            "the Service no longer lists the address w1/1, but kube-proxy-w3 keeps its rule",
        ),
        ("trust-cache-after-restart", "w1 started the old db-0 after its Pod object was removed"),
        ("remove-without-kubelet", "the Pod object db-0 was removed while its containers were still on w1"),
    ],
)
def test_the_explanation_fits_the_bug(mutant, explanation):
    assert explanation == narrate(replay(ZOO / f"{mutant}.json")).explanation


def test_a_stale_read_is_called_one():
    expected = "stale read: c2 read an empty value after x=a was acknowledged"
    assert expected == narrate(replay("ST-OPFDLTC7FB")).explanation


def test_a_forced_eviction_is_told_by_its_commits():
    summary = summarize(replay("ST-INCHUDUPM3"))
    assert ("kubelet-w1", "kubelet-w2") == summary.named
    assert summary.explanation.endswith("w1 had not failed, but was late in renewing its lease")
    assert [
        "etcd commits: evict db-0 by force",
        "etcd commits: mark w1 as unreachable",
        "etcd commits: create db-0",
        "etcd commits: bind db-0 to w2",
        "w2 starts db-0",
    ] == [phase.title for phase in summary.phases[1:]]
    etcd = summary.phases[-1].states[0]
    assert "Pending on w2" == etcd.values["pod db-0"]
    assert "@" not in etcd.summary


def test_figure_8_keeps_its_majority_and_its_crashes():
    summary = summarize(evolve(replay("ST-TKWXIYTSDQ"), scenario=RAFT))  # without the paper's panels
    phase = next(phase for phase in summary.phases if "v2 is on a majority: 3 of 5" in phase.title)
    assert 3 == sum("2:v2" in state.summary for state in phase.states)
    steps = [step.text for phase in summary.phases for step in phase.steps]
    assert ["n1 crashes", "n5 crashes", "n1 crashes"] == [text for text in steps if "crashes" in text]


def test_a_summary_keeps_cuts_and_heals_that_the_outcome_does_not_need():
    def n2_does_not_follow_n3(cluster):
        return not (cluster["n3"].is_leader and cluster["n2"].log)

    cluster = Cluster("raft-partition", properties=[n2_does_not_follow_n3])
    cluster.elect("n1")
    cluster.isolate("n1")
    cluster.elect("n3")
    cluster.heal()
    cluster.request("n3")
    with pytest.raises(CheckFailed) as failure:
        cluster.settle()
    summary = summarize(replay(failure.value.trace))
    steps = [step.text for phase in summary.phases for step in phase.steps]
    assert 2 == sum(text.endswith("is cut") for text in steps)
    assert 2 == sum(text.endswith("is healed") for text in steps)
    assert "n1 wins the election of term 1" in steps


@pytest.mark.parametrize(("scenario", "host"), [("kubernetes-stacked", "cp"), ("kubernetes-external", "db")])
def test_a_whole_cluster_fits_on_a_screen(scenario, host):
    cluster = Cluster(scenario, mutant="seatrial.model.kubernetes.mutants.control:EvictByForce")
    cluster.settle()
    cluster.crash(f"{host}1")
    cluster.isolate("w1")
    with pytest.raises(CheckFailed) as failure:
        cluster.settle()
    replayed = replay(failure.value.trace)
    narrative = narrate(replayed)
    text = render_trace(replayed.trace, replayed.scenario, narrative)
    assert len(narrative.chapters) <= 8
    assert len(text.splitlines()) <= 32
    for event in (f"{host}1 dies", "w1 loses its links", "evict p1 by force", "w1 had been cut off"):
        assert event in unwrapped(text)
    assert "AppendEntries" not in text
    verbose = render_trace(replayed.trace, replayed.scenario, narrative, verbose=True)
    assert f"{host}2 sends AppendEntries to {host}3" in verbose
    assert not re.search(r"\bn\d\b", text + verbose)


@pytest.mark.parametrize("loop", [None, 0, 35, 60])
def test_folding_covers_every_step_and_keeps_every_fault(loop):
    def step(number):
        importance = Importance.KEY if number % 7 == 0 else Importance(number % 2)
        return Moment(
            number,
            "",
            "",
            (),
            tuple,
            (),
            headlines=(Headline(f"<event {number} of a long run>", "", importance),),
        )

    chapters = fold([*map(step, range(1, 61))], key_steps=(), loop=loop, captions=())
    assert len(chapters) == MAX_CHAPTERS
    assert [0, *(chapter.end for chapter in chapters)] == [*(chapter.start for chapter in chapters), 60]
    assert all(chapter.repeats == (loop is not None and chapter.start >= loop) for chapter in chapters)
    for number in range(7, 61, 7):
        assert any(f"<event {number} " in item.title for item in chapters if item.start < number <= item.end)


def test_a_logged_write_is_told_only_if_a_fault_precedes_its_commit():
    logs, commits = Headline("a", "logs", Importance.MINOR, is_provisional=True), Headline("a", "commits")

    def titles(*headlines):
        steps = [Moment(1, "", "", (), tuple, (), headlines=(item,)) for item in headlines]
        return [chapter.title for chapter in fold(steps, key_steps=(), loop=None, captions=())]

    assert ["commits: a"] == titles(logs, logs, commits)
    assert ["logs: a", "dies", "commits: a"] == titles(logs, Headline("dies", "", Importance.KEY), commits)


def test_a_python_model_has_no_scope():
    assert "modelled" not in render_report(check("lease-lock"))


def scope_of(name, given):
    scenario = next(scenario for scenario in SCENARIOS if scenario.name == name)
    return scope_lines(scenario, scenario.complete(given))


@pytest.mark.parametrize(
    ("given", "options", "verdict"),
    [
        ({"deaths": 3}, "stacked --control-planes 3 --events 3", None),
        ({"deaths": 1}, "stacked --control-planes 3 --events 1", "HOLDS"),
        ({"deaths": 2, "members": 3}, "external --control-planes 3 --members 3 --events 2", None),
        (
            {"members": 3, "control-planes": 1},
            "external --control-planes 1 --members 3 --events 1",
            "VIOLATED",
        ),
    ],
)
def test_the_named_command_checks_as_many_failures(given, options, verdict):
    _, unchecked, command, *_ = scope_of("kubernetes", given)
    assert unchecked.startswith("availability")
    assert f"seatrial check kubernetes-{options}" == command
    if verdict:
        assert f": {verdict}" in CliRunner().invoke(check_command, shlex.split(command)[2:]).output


def test_every_named_command_has_valid_parameters():
    names = {scenario.name for scenario in SCENARIOS}
    for name in names - {"kubernetes-on-raft", "kubernetes-topology", "kubernetes-failover"}:
        modelled, _, command, *_ = scope_of(name, {})
        assert "control-plane node" in modelled
        assert isinstance(command, Identifier)
        words = shlex.split(command)[3:]
        given = {
            key[2:]: int(value) if value.isdigit() else value
            for key, value in zip(words[::2], words[1::2], strict=True)
        }
        if name == "kubernetes":
            assert command == "seatrial check kubernetes-stacked --control-planes 3 --events 1"
        elif "events" in given:
            assert command == f"seatrial check {name} --events 1"
        else:
            assert TOPOLOGY.complete(given)["dead"]
    assert scope_of("kubernetes-stacked", {"workers": 2})[2].endswith("stacked --worker-nodes 2 --events 1")


def test_a_report_says_what_was_modelled():
    text = unwrapped(render_report(check("kubernetes", {"control-planes": 1})))
    assert "Model 1 control-plane node with stacked etcd, a load balancer and 1 worker node" in text
    assert "Not checked availability" in text


def test_a_parameter_named_verbose_keeps_its_option(tmp_path, monkeypatch):
    (tmp_path / "chatty.py").write_text(
        "from attrs import evolve\n"
        "from seatrial.core.parameter import Parameter\n"
        "from seatrial.scenarios.kubernetes.scenarios import TOPOLOGY\n"
        "scenario = evolve(TOPOLOGY, parameters=(*TOPOLOGY.parameters, Parameter('verbose', 'a level', 0)))\n"
    )
    monkeypatch.syspath_prepend(tmp_path)
    result = CliRunner().invoke(check_command, ["chatty:scenario", "--verbose", "2"])
    assert "verbose 2 (" in result.output


@pytest.mark.parametrize("options", [["--summary"], ["--format", "svg"]])
def test_verbose_is_never_ignored(options):
    result = CliRunner().invoke(show, ["ST-INCHUDUPM3", "--verbose", *options])
    assert isinstance(result.exception, WrongUsage)


@pytest.mark.parametrize(
    ("name", "phrase"),
    [
        ("silent-workers", "4 worker nodes; no heartbeat from w1"),
        ("staggered-silence", "2 worker nodes"),
        ("stateful-set", "kubelet crashes: up to 1"),
        ("no-control-plane", "container failures: up to"),
        ("balancer", "an API server may hang"),
        ("restore", "restored from a backup"),
    ],
)
def test_the_scope_has_every_node_and_fault(name, phrase):
    case = make_case(f"kubernetes-{name}", {})
    assert phrase in scope_lines(case.scenario, case.parameters)[0]
