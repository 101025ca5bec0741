"""A report names the cause of its verdict, and a remedy that works."""

import re

import pytest
from console import assert_usage_error

from seatrial import CheckFailed, check
from seatrial.registry.catalogue import lemmas

pytestmark = pytest.mark.slow


def remedy_after(run, command, causes):
    """Assert that the report of an outage names its causes, and return its remedy."""
    report = run(f"{command} --format json").json
    findings = " ".join(report["answer"]["findings"])
    assert [] == [cause for cause in causes if cause not in findings]
    assert set(re.findall(r"seatrial prove ([\w-]+)", findings)) <= {lemma.name for lemma in lemmas()}
    cells = {row["effects"]["writes"]["text"] for row in report["survival"]["table"]}
    assert ("FAIL until repair" in cells) == ("stops this cluster" in findings)
    return report["survival"]["remedy"]


SMALL = "--worker-nodes 0 --replicas 1"


@pytest.mark.parametrize(
    ("cluster", "causes", "remedy"),
    [
        (
            "stacked --zones 2 --cuts 0 --worker-nodes 2 --replicas 0",
            ["Zone a has 2 of the 3 etcd members", "zone b: cp2, w2"],
            "--zones 3",
        ),
        (f"external {SMALL} --members 2 --cuts 0", ["even-member-adds-nothing"], "--members 3"),
        (f"stacked {SMALL} --api-endpoint balancer", ["the load balancer is down"], "--api-endpoint vip"),
        ("stacked --health-check tcp", ["makes some requests fail"], "--health-check readyz"),
        ("stacked --replicas 0 --stateful-replicas 3 --cuts 0", ["db has 2 of its 3"], "--stateful-quorum"),
    ],
)
def test_the_remedy_for_an_outage_works(run, cluster, causes, remedy):
    """There is a case for each kind of remedy. `test_followed_advice.py` follows those of more designs."""
    command = f"check kubernetes-{cluster} --events 1"
    assert remedy in remedy_after(run, command, causes)
    assert 0 == run(f"{command} {remedy}").code


@pytest.mark.parametrize(
    ("design", "causes", "remedy"),
    [
        ("--control-planes 1", ["tolerates no failure"], "--control-planes 3"),
        ("--control-planes 2", ["no more failures than 1", "1 of 2 members"], "--control-planes 3"),
        ("--control-planes 4", ["no more failures than 3", "2 of 4 members"], "--control-planes 5"),
        ("--control-planes 4 --zones 3 --cuts 0", ["2 of the 4"], "--zones 3 --control-planes 3"),
        ("--control-plane-zones a,a,b --cuts 0", [], "--control-plane-zones a,b,c"),
        ("--control-plane-zones x,y --cuts 0", [], "--control-planes 3 --control-plane-zones x,y,a"),
        ("--api-endpoint fixed --cuts 0", ["clients use only cp1"], "--api-endpoint vip"),
        ("--api-endpoint keepalived", ["through cp1 fail"], "--api-endpoint per-node --health-check readyz"),
    ],
)
def test_an_outage_has_a_cause_and_a_remedy(run, design, causes, remedy):
    assert remedy in remedy_after(run, f"check kubernetes-stacked {SMALL} {design} --events 1", causes)


@pytest.mark.parametrize("servers", [1, 2])
@pytest.mark.parametrize("scenario", ["raft", "raft-faults", "raft-partition", "raft-check-quorum"])
def test_a_small_group_holds_but_tolerates_nothing(scenario, servers):
    report = check(scenario, servers=servers, deepen=False)
    assert f"A group of {servers} tolerates no failure" in str(report)
    occurred = {*report.result.witnesses, *(kind for kind, count in report.result.taken.items() if count)}
    assert occurred.isdisjoint(report.case.scenario.impossible(report.case.parameters))


@pytest.mark.quick
def test_a_small_group_is_still_vacuous_if_a_possible_witness_is_missed():
    with pytest.raises(CheckFailed) as failure:
        check("raft", servers=2, terms=1, deepen=False)
    assert ("leader-replaced",) == failure.value.report.unexercised


@pytest.mark.quick
@pytest.mark.parametrize(
    "question",
    ["--property log-matching", "--property leader-completeness", "--mutant commit-old-term-by-count"],
)
def test_a_question_that_one_server_cannot_answer_is_vacuous(run, question):
    assert 14 == run(f"check raft --servers 1 --no-deepen {question}").code


@pytest.mark.parametrize(
    ("command", "hint"),
    [
        ("check kubernetes-stacked --load-balancers 2", "--api-endpoint balancer"),
        ("check kubernetes-stacked --etcd-members 4", "use --control-planes"),
        ("check kubernetes-external --etcd-members 4", "did you mean --members?"),
        ("check kubernetes-stacked --zonez 2", "did you mean --zones?"),
        ("check kubernetes-stacked --routers 2", "'--routers'; see seatrial check"),
        ("check raft --invariant x", "--add-property FILE.py:NAME"),
        ("compare", "use seatrial topology"),
        ("quorum", "use seatrial table tolerance"),
    ],
)
def test_a_wrong_guess_gets_a_hint_only_if_one_is_close(run, command, hint):
    assert_usage_error(run(command), hint)


MODEL = """
from seatrial import Process, System, may, scenario

class Client(Process):
    has_asked = False

    @may
    def ask(self):
        self.has_asked = True

@scenario
def mutex():
    return System(client=Client())

@mutex.always
def is_a_flag(client):
    return client.has_asked in {False, True}
"""


@pytest.mark.parametrize("missing", [["@may"], ["@mutex.always"], ["@scenario", "@mutex.always"]])
def test_a_missing_decorator_is_named(run, tmp_path, missing):
    file = tmp_path / f"lacks_{missing[0][1:4]}.py"
    file.write_text(re.sub("|".join(missing), "", MODEL))
    result = run(f"check {file}")
    assert missing[:1] == re.findall(r"@[\w.]+", result.out + result.err)


def test_the_topologies_end_with_a_conclusion(run):
    assert "any 1 host takes 3 stacked hosts, or 5 with external etcd" in run("topology").out
