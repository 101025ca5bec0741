"""Follow every suggestion in a report. The command is accepted, ends, and gives what was promised."""

import re
import shlex
from itertools import pairwise, product
from pathlib import Path

import pytest
from console import run_in_process

from seatrial import Cluster
from seatrial.core.suggestion import Promise, Suggestion, suggest_command, suggest_options, suggestions_in
from seatrial.registry.catalogue import find_scenario
from seatrial.render.language import localize
from seatrial.support.text import say

SIZE_OPTIONS = {"kubernetes-stacked": "--control-planes", "kubernetes-external": "--members"}

DESIGNS = [
    f"{topology} {option} {members} --zones {zones}"
    for (topology, option), members, zones in product(SIZE_OPTIONS.items(), range(1, 7), range(1, 4))
]

NAMED_ZONES = [
    "kubernetes-stacked --control-planes 5 --control-plane-zones dc1,dc1,dc1,dc2,dc2",
    "kubernetes-stacked --control-planes 5 --control-plane-zones dc1,dc1,dc1,dc2,dc2 --zones 2",
    "kubernetes-stacked --control-plane-zones dc1,dc1,dc2 --zones 2",
    "kubernetes-stacked --control-plane-zones dc1,dc1,dc2 --worker-zones dc1,dc2 --zones 2",
    "kubernetes-stacked --control-plane-zones a,a,b --zones 2",
    "kubernetes-stacked --control-plane-zones dc1,dc1,dc2,dc3",
    "kubernetes-stacked --control-plane-zones dc1,dc1,dc1,dc2,dc3,dc4 --zones 4",
    "kubernetes-stacked --worker-zones dc1,dc2 --zones 2",
    "kubernetes-external --control-plane-zones dc1,dc2 --member-zones dc1,dc1,dc2",
    "kubernetes-external --control-plane-zones dc1,dc2 --zones 2",
    "kubernetes-external --member-zones dc1,dc1,dc2 --zones 2",
]

OUTAGES = [
    "kubernetes-stacked --control-planes 3 --worker-nodes 0 --events 2",
    "kubernetes-stacked --control-planes 5 --worker-nodes 0 --events 2",
    "kubernetes-stacked --control-plane-zones x,x,y --worker-zones x,y,y",
    "kubernetes-stacked --api-endpoint balancer",
    "kubernetes-external --api-endpoint balancer",
    "kubernetes-stacked --api-endpoint fixed",
    "kubernetes-stacked --api-endpoint per-node",
    "kubernetes-external --health-check tcp",
    "kubernetes-stacked --health-check tcp",
    "kubernetes-stacked --stateful-replicas 3",
    "kubernetes-stacked --worker-nodes 1",
    "kubernetes-stacked --worker-nodes 2 --replicas 4 --capacity 2",
]

CHOSEN_MODES = [
    "kubernetes-stacked --cuts 0 --workers 2",
    "kubernetes-stacked --host-failures 2",
    "kubernetes-stacked --worker-nodes 0 --host-failures 1 --categories host",
    "kubernetes-stacked --worker-nodes 0 --host-failures 2 --cuts 1",
    "kubernetes-stacked --restores 1 --toleration 60",
    "kubernetes-stacked --stops 1",
    "kubernetes-stacked --deadlock",
    "kubernetes-stacked --mutant no-authoriser --events 1 --categories host",
]

FAMILIES = [
    "raft",
    "raft --terms 1",
    "raft-election",
    "kubernetes",
    "kubernetes-writes",
    "lease-lock",
    "raft-snapshots",
]

IN_CI = {"kubernetes-stacked --control-planes 1 --zones 1", "lease-lock"}

VERDICTS = {0, 11, 12, 13, 14}
INCOMPLETE = 20


def without(words, options):
    """Remove some options from a command, with their values."""
    return [word for before, word in pairwise(["", *words]) if word not in options and before not in options]


def following(words, suggestion):
    """Return the arguments of the command that follows a suggestion in the report of `words`."""
    if "command" in suggestion:
        _, *followed = shlex.split(suggestion["command"])
        return followed
    return [*without(words, suggestion["replaces"]), *shlex.split(suggestion["options"])]


def is_kept(suggestion, result, before):
    match Promise(suggestion["promise"]):
        case Promise.REPORT:
            words = suggestion.get("command") or suggestion["options"]
            may_be_incomplete = "simulate" in words or "--time-limit" in words
            return result.code in VERDICTS or (result.code == INCOMPLETE and may_be_incomplete)
        case Promise.SUCCESS:
            return result.code == 0
        case Promise.VIOLATION:
            return result.code in {11, 12, 13}
        case Promise.NO_SUCH_OUTAGE:
            if result.code != 12:
                return result.code == 0
            after = result.json
            is_later = len(after["survival"]["outage"]) > len(before["survival"]["outage"])
            return is_later or after["properties"][before["trace"]["property"]] == "holds"


@pytest.mark.parametrize(
    "command",
    [
        pytest.param(command, marks=[pytest.mark.slow if command in IN_CI else pytest.mark.deep])
        for command in (*DESIGNS, *NAMED_ZONES, *OUTAGES, *CHOSEN_MODES, *FAMILIES)
    ],
)
@pytest.mark.usefixtures("brief_shortening")
def test_every_suggestion_keeps_its_promise(capsys, command):
    words = ["check", *command.split(), "--format", "json"]
    first = run_in_process(capsys, *words)
    assert first.code != 2, first.err
    answer = first.json["answer"]
    assert answer["suggestions"]
    for suggestion in answer["suggestions"]:
        followed = following(words, suggestion)
        result = run_in_process(capsys, *followed)
        if result.code == INCOMPLETE and "--host-failures" in followed and "options" in suggestion:
            # The budgets now allow more events than were searched, so follow the new report's remedy.
            assert "allows more events in a row" in result.json["stopped_by"]
            [longer] = [item for item in result.json["answer"]["suggestions"] if item["replaces"]]
            result = run_in_process(capsys, *following(followed, longer))
        assert is_kept(suggestion, result, first.json), (suggestion, result.code, result.err)

    # An option with a value that is missing here has been written into a sentence directly.
    declared = str(answer["suggestions"])
    advice = " ".join([*answer["findings"], answer["next"] or ""])
    for option in re.findall(r"(?<!cover )--[a-z-]+ \d+|seatrial prove [a-z-]+", advice):
        assert option in declared


SPECIAL_OPTIONS = {
    "control-plane-zones": "--control-plane-zones a,a,b --zones 3",
    "worker-zones": "--worker-zones a,a,b --zones 3",
    "member-zones": "--member-zones a,a,b --zones 3",
    "spare-zones": "--spare-zones a --spare-hosts 1 --zones 3",
    "spread-zones": "--spread-zones 1 --zones 3",
    "stateful-quorum": "--stateful-quorum 1 --stateful-replicas 3",
    "learners": "--learners 1 --member-changes 2",
    "api-endpoint": "--api-endpoint balancer",
    "health-check": "--health-check tcp",
    "first-nodes": "--first-nodes w1,w1",
    "workloads": "--workloads api=2",
}
"""The parameters that take a name, or need another option."""


def checks_with_each_parameter():
    """Yield checks that give each parameter to the first topology that has it. The two treat it alike.

    The plain numbers share checks. The other parameters get one each, so that none supplies another's need.
    """
    seen = {"revision", "toleration"}  # one is stored only, and one needs --events
    for name in SIZE_OPTIONS:
        scenario = find_scenario(name)
        defaults = scenario.with_defaults(scenario.complete({}))
        numbers = []
        for parameter in scenario.parameters:
            if parameter.name in seen:
                continue
            seen.add(parameter.name)
            if parameter.name in SPECIAL_OPTIONS:
                yield f"{name} {SPECIAL_OPTIONS[parameter.name]}"
            else:
                numbers.append(f"{parameter.option} {(defaults[parameter.name] or 0) + 1}")
        # All together would make the model too large for the compiled engine.
        for start in range(0, len(numbers), 5):
            yield " ".join([name, *numbers[start : start + 5]])


@pytest.mark.slow
@pytest.mark.parametrize("words", [*checks_with_each_parameter()])
def test_the_check_of_availability_accepts_each_option_that_it_repeats(capsys, words):
    limit = ["--max-states", "1", "--format", "json"]
    first = run_in_process(capsys, "check", *words.split(), "--method", "states", *limit)
    assert INCOMPLETE == first.code, first.err
    [command] = [item["command"] for item in first.json["answer"]["suggestions"] if "command" in item]
    _, *suggested = shlex.split(command)
    followed = run_in_process(capsys, *suggested, *limit)
    assert followed.code != 2, followed.err


@pytest.mark.slow
@pytest.mark.stages("states", "events")
@pytest.mark.parametrize(
    "options", [options for options in SPECIAL_OPTIONS.values() if options.count("--") > 1]
)
def test_a_plain_check_accepts_parameters_that_need_each_other(capsys, options):
    """It gives each of its searches only some parameters, and must keep these together."""
    name = "kubernetes-external" if "--member-zones" in options else "kubernetes-stacked"
    result = run_in_process(capsys, "check", name, *options.split(), "--max-states", 1)
    assert INCOMPLETE == result.code, result.err


def test_the_refusals_of_learners_with_events_do_not_go_in_a_circle(capsys):
    """Once --member-changes is removed, the error for --learners would ask for it again."""
    words = ["check", "kubernetes-stacked", "--events", "1", "--learners", "1", "--member-changes", "2"]
    assert "--learners has no effect on sequences of events" in run_in_process(capsys, *words).err


REPEAT_THE_START = "use check --events 1 with your --start-from"


@pytest.mark.stages("states", "events", "random-runs")
@pytest.mark.slow
def test_the_check_of_availability_after_a_story_needs_that_story(capsys, tmp_path):
    cluster = Cluster("kubernetes-stacked", workers=0, replicas=1)
    cluster.crash("cp1")
    cluster.settle()
    cluster.save(tmp_path / "story.json")
    start = ["--start-from", str(tmp_path / "story.json")]
    for command in ("check --max-states 5 --no-deepen", "simulate --runs 1 --steps 5 --recovery-steps 0"):
        verb, *options = command.split()
        report = run_in_process(capsys, verb, "kubernetes-stacked", *options, *start, "--format", "json").json
        assert REPEAT_THE_START in str(report["answer"]["caveats"]), verb
    words = ["check", "kubernetes-stacked", "--events", "1", "--categories", "host"]
    followed = run_in_process(capsys, *words, *start, "--format", "json").json
    assert "writes-succeed" == followed["trace"]["property"]


@pytest.mark.slow
def test_a_start_is_not_advised_for_a_check_that_would_refuse_it(capsys):
    """After a run of the first model of a whole cluster, the report suggests another scenario."""
    trace = Path(__file__).parents[1] / "compatibility" / "traces" / "0.3.0-host-died.json"
    words = [
        "check",
        "kubernetes-stacked",
        "--start-from",
        str(trace),
        "--max-states",
        "5",
        "--format",
        "json",
    ]
    caveats = str(run_in_process(capsys, *words).json["answer"]["caveats"])
    assert "seatrial check kubernetes-topology" in caveats
    assert REPEAT_THE_START not in caveats


def test_a_sentence_keeps_its_suggestions_in_every_language():
    options = suggest_options("--zones 3", Promise.NO_SUCH_OUTAGE)
    proof = suggest_command("seatrial prove two-zones-are-not-enough", Promise.SUCCESS)
    sentence = say("No placement in two zones survives ({}). Try {}.", proof, options)
    assert [
        Suggestion(proof, is_command=True, promise=Promise.SUCCESS),
        Suggestion("--zones 3", is_command=False, promise=Promise.NO_SUCH_OUTAGE),
    ] == list(suggestions_in(say("next: {}", sentence)))
    assert "--zones 3" in localize(sentence, "zh-TW")
