"""Commands that a model guessed from the README alone. Each gives an answer, or says what to type."""

import io

import pytest
from click import unstyle
from console import assert_usage_error
from proof_notes import omit_proof_notes

from seatrial import ModelWarning, check
from seatrial.cli.help import help_data

pytestmark = pytest.mark.slow

CHEAP = [
    ("", 2, "seatrial check raft"),
    ("help", 2, "use seatrial --help"),
    ("help check", 2, "use seatrial check --help"),
    ("version", 2, "use seatrial --version"),
    ("list", 0, "kubernetes-stacked"),
    ("list raft", 0, "vote-twice"),
    ("list mutants", 2, "seatrial list --all"),
    ("mutants raft", 2, "use seatrial list raft --all"),
    ("check", 2, "seatrial check --help"),
    ("check --help", 0, "Common options"),
    ("check raft --help", 0, "--servers N"),
    ("check raft --nodes 5", 2, "mean --servers?"),
    ("check raft --partitions 1", 2, "mean --cuts?"),
    ("check raft --mutant vote-twice", 12, "VIOLATED"),
    ("check raft --bug vote-twice", 2, "mean --mutant?"),
    ("check k8s --zones 3", 2, "mean kubernetes?"),
    ("check kubernetes-stacked", 0, "one failure, at worst"),
    ("check kubernetes-stacked --zones dc1,dc2,dc3", 2, "--control-plane-zones and --worker-zones"),
    ("check kubernetes-stacked --workers 5 --events 1", 2, "--worker-nodes"),
    ("check kubernetes-stacked --etcd 4 --events 1", 2, "mean --control-planes?"),
    ("check etcd", 2, "mean raft-etcd?"),
    ("fuzz raft", 2, "use seatrial simulate raft"),
    ("fuzz raft --mutant vote-twice", 2, "use seatrial simulate raft --mutant vote-twice"),
    ("show ST-2PAWDJDPDQ", 0, "election-safety"),
    ("draw ST-2PAWDJDPDQ", 2, "use seatrial show ST-2PAWDJDPDQ -o trace.svg"),
    ("draw ST-2PAWDJDPDQ -o bug.png", 2, "use seatrial show ST-2PAWDJDPDQ -o bug.png\n"),
    ("explain ST-2PAWDJDPDQ --lang zh-TW", 2, "use seatrial show ST-2PAWDJDPDQ --lang zh-TW"),
    ("course raft", 2, "use seatrial gallery site --course raft"),
    *((f"check raft --{name} bug", 2, "mean -o ") for name in ("svg", "png", "pdf", "html", "save")),
    ("course", 2, "use seatrial gallery site\n"),
    ("audit --html", 2, "-o trace.html"),
    ("check raft --servers 9", 2, "from 1 to 7, as in seatrial check raft --servers 7\n"),
    ("check raft --servers 9 --crashes 1", 2, "seatrial check raft --servers 7 --crashes 1\n"),
    ("check raft --servers 9 --terms many", 2, "from 1 to 7\n"),
    ("check raft --servers 9 --mutant vote-twice", 2, "from 1 to 7\n"),
    ("check raft-etcd --members 5", 2, "use --servers"),
    ("check kubernetes-stacked --masters 1", 2, "use --control-planes"),
    ("check kubernetes-stacked --zones 1 --events 1 --cuts 0", 0, "losing the only zone"),
    ("audit", 2, "kubectl get"),
    ("check kubernetes-single --events 1", 2, "seatrial check kubernetes-stacked --control-planes 1\n"),
    ("check kubernetes-upgrade --events 1", 2, "seatrial audit --sample --rolling\n"),
    ("check raft --events 1", 2, "use kubernetes-stacked or kubernetes-external"),
    ("simulate kubernetes-stacked --events 1", 2, "seatrial check kubernetes-stacked --events 1"),
    ("ask is draining safe while another node is down", 2, "--lose north-1 --drain north-2\n"),
    ("sizing --members 3 5 7", 2, "run seatrial sizing alone, or use"),
    (
        "topology --zones 2",
        2,
        "check kubernetes-stacked --zones N or seatrial check kubernetes-external --zones N",
    ),
    ("audit --sample --etcd-members 3", 2, "etcdctl member list"),
    ("replay ST-2PAWDJDPDQ --svg bug.svg", 2, "use seatrial show TRACE -o trace.svg"),
    ("cite ST-2PAWDJDPDQ --markdown", 2, "use seatrial show TRACE --format markdown"),
    ("cite ST-2PAWDJDPDQ --bibtex", 2, "mean --format bibtex?"),
    ("show ST-2PAWDJDPDQ --mermaid", 2, "mean --format mermaid?"),
    ("audit --sample --json", 2, "mean --format json?"),
    ("export ST-2PAWDJDPDQ --json", 2, "use seatrial show ST-2PAWDJDPDQ --format json\n"),
    ("view ST-2PAWDJDPDQ --svg", 2, "use seatrial show ST-2PAWDJDPDQ -o trace.svg\n"),
    ("site course", 2, "use seatrial gallery site --live"),
    ("upgrade", 2, "seatrial audit --sample --rolling\n"),
    ("ask lost-quorum", 0, "Pods that are running keep answering"),
    *(
        (f"{command} 3 5", 2, f"run seatrial {command} alone")
        for command in ("sizing", "topology", "election")
    ),
    ("fuzz raft --nodes=5 --partitions 1", 2, "use seatrial simulate raft --servers=5 --cuts 1\n"),
    ("fuzz kubernetes-stacked --fuzz-time 10s", 2, "simulate kubernetes-stacked --time-limit 10s\n"),
    ("fuzz nothing --partitions 1", 2, "use seatrial simulate nothing --partitions 1\n"),
    ("new my_raft --like raft", 2, "did you mean asyncio-raft?"),
]
EXPENSIVE = [
    ("check raft", 0, "HOLDS"),
    ("check raft --servers 3", 0, "HOLDS"),
    ("check raft --servers 7", 0, "HOLDS"),
    ("check raft --servers 5 --crashes 2", 0, "HOLDS"),
    ("check raft --crashes 2 --duplicates 2", 0, "HOLDS"),
    ("check raft --servers 5 --mutant vote-twice", 12, "VIOLATED"),
    ("check raft --property election-safety", 0, "HOLDS"),
    ("check kubernetes", 0, "HOLDS"),
    ("check kubernetes-stacked --zones 3 --events 1", 0, "HOLDS"),
    ("check kubernetes-stacked --zones 3 --events 2", 12, "VIOLATED"),
    ("prove", 0, "PROVED"),
    ("prove raft", 0, "PROVED"),
]
TINY = "--control-planes 1 --worker-nodes 1"


@pytest.fixture(autouse=True)
def _without_input_or_proofs(monkeypatch):
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO()))
    omit_proof_notes(monkeypatch)


@pytest.mark.parametrize(
    ("command", "code", "text"),
    [
        *CHEAP,
        *(pytest.param(*guess, marks=pytest.mark.deep) for guess in EXPENSIVE),
    ],
)
def test_guess(run, command, code, text):
    result = run(command)
    assert text in (result.err if code == 2 else result.out)
    assert code == result.code


@pytest.mark.parametrize("guess", ["help check", "version", "mutants raft", "draw ST-2PAWDJDPDQ"])
def test_the_suggested_command_works(run, guess):
    assert 0 == run(run(guess).err.partition("use seatrial ")[2]).code


@pytest.mark.parametrize(
    ("options", "name"),
    [
        (TINY, "kubernetes-stacked"),
        (f"{TINY} --members=1 --events 1", "kubernetes-external"),
    ],
)
def test_options_of_a_whole_cluster_select_it(run, options, name):
    result = run(f"check kubernetes {options} --replicas 0")
    assert f"the scenario is {name}" in result.err
    assert result.out.startswith(f"{name}: VIOLATED")
    assert "one failure, at worst" in result.out


each_topic = pytest.mark.parametrize("topic", help_data()["topics"], ids=lambda topic: topic["command"])


@each_topic
def test_the_command_of_a_topic_is_suggested_and_accepted(run, topic):
    for word in topic["words"]:
        assert f"  {topic['command']}\n" in run(f"check kubernetes-{word}-cluster").err
    command = topic["command"].removeprefix("seatrial ")
    limit = "--max-states 1" if command.startswith("check ") else "--help"
    assert run(f"{command} {limit}").code in {0, 12, 20}


@pytest.mark.deep
@each_topic
def test_the_command_of_a_topic_gives_an_answer(run, topic):
    assert run(topic["command"].removeprefix("seatrial ")).code in {0, 12}


@pytest.mark.parametrize(
    "guess", ["check raft --mutant zone", "check drain.py", "ask it has a virus", "check single-paxos"]
)
def test_other_names_have_no_topic(run, guess):
    result = run(guess)
    assert (2, False) == (result.code, "Related commands" in result.err)


def test_a_question_that_was_chosen_by_a_keyword_names_the_other_answer(run):
    result = run("ask scheduler")
    assert "answering two-component-leaders" in result.err
    assert "  seatrial ask components\n" in result.err


def test_a_test_of_one_zone_warns_that_it_does_not_lose_it():
    with pytest.warns(ModelWarning, match="its loss is not checked"):
        check("kubernetes-stacked", zones=1, workers=0, replicas=1, events=1, categories=["host"])


def test_the_figure_of_an_outage_has_its_phases(run, tmp_path):
    result = run(f"check kubernetes-stacked {TINY} -o outage.svg")
    figure = tmp_path / "outage.svg"
    phases = figure.read_text(encoding="utf-8")
    every_step = result.out.partition("For every step: seatrial ")[2]
    assert 0 == run(every_step).code
    assert phases != figure.read_text(encoding="utf-8")
    assert 0 == run(f"{every_step} --summary").code
    assert phases == figure.read_text(encoding="utf-8")


def test_a_tall_figure_comes_with_the_command_for_a_slide(run, tmp_path):
    result = run("zoo truncate-without-conflict -o tall.svg")
    assert 0 == run(result.out.partition("fit a slide: seatrial ")[2]).code
    assert "summary" in (tmp_path / "tall.svg").read_text(encoding="utf-8")


@pytest.mark.stages("random-runs")
def test_random_runs_of_a_cluster_say_that_they_allow_outages(run):
    text = run(f"simulate kubernetes-stacked {TINY} --runs 1 --steps 9").out
    assert "check --events N finds those" in " ".join(text.split())
    assert "outage" not in run("simulate raft --runs 1").out


@pytest.mark.parametrize(
    ("options", "present", "absent"),
    [
        ("--zones 1 --worker-nodes 2 --first-nodes w1,w2", ["losing the only zone"], "go down"),
        (
            "--zones 3 --worker-nodes 4",
            ["DOWN", "can still go down for a while", "--first-nodes"],
            "only zone",
        ),
        (
            "--zones 3 --worker-nodes 4 --first-nodes w1,w2",
            ["No single failure that was tried causes a lasting outage."],
            "DOWN",
        ),
        (
            "--events 2 --worker-nodes 0 --replicas 1",
            ["It takes 2 events to cause an outage: cp1 dies, then cp2 dies."],
            "test object",
        ),
    ],
)
def test_the_answer_on_a_terminal_is_short_and_qualified(run, monkeypatch, options, present, absent):
    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.setattr("sys.stdout.isatty", lambda: True)
    output = run(f"check kubernetes-stacked --events 1 --cuts 0 {options}").out
    head, _, _ = output.partition("\n\n")
    assert len(head.splitlines()) <= 12
    text = " ".join(unstyle(output).split())
    assert present == [phrase for phrase in present if phrase in text]
    assert absent not in text


def test_workers_are_not_taken_for_worker_nodes(run):
    assert_usage_error(run("check kubernetes --zones 2 --workers 2"), "use --worker-nodes")
    assert (
        "use --worker-nodes" in run(f"check kubernetes-stacked {TINY} --workers 2 --property host-died").err
    )


@pytest.mark.parametrize("guess", ["list --html", "list --svg", "table --pdf", "status --png"])
def test_no_format_is_suggested_that_the_command_lacks(run, guess):
    result = run(guess)
    assert_usage_error(result, "no such option")
    assert "-o " not in result.err


def test_a_whole_cluster_drops_no_option(run):
    assert_usage_error(run("check kubernetes --zones 2 --schedulers 2"), "--schedulers")


@pytest.mark.parametrize(
    ("options", "verdict", "warns"),
    [
        ("--max-states 3 --no-deepen", "INCOMPLETE", False),
        ("--property host-died", "REACHED", False),
        ("--property host-died --method states", "REACHED", True),
    ],
)
def test_a_search_option_keeps_the_search_of_every_state(run, options, verdict, warns):
    result = run(f"check kubernetes-stacked {TINY} {options}")
    assert result.out.startswith(f"kubernetes-stacked: {verdict}")
    assert "the cluster settles" not in result.out
    assert warns == ("unlikely to finish" in result.err)


@pytest.mark.parametrize(
    ("planes", "members", "host"), [(2, 0, "cp1"), (1, 3, "cp1"), (3, 2, "db1"), (3, 0, None), (2, 3, None)]
)
def test_a_single_point_of_failure_is_reported(run, planes, members, host):
    report = run(f"check kubernetes --control-planes {planes} --members {members} --max-states 1").out
    if host:
        assert f"One failure stops this cluster: without {host}," in report
    else:
        assert "One failure" not in report
