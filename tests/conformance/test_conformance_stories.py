"""The whole-cluster model allows what real control planes did in the recorded stories, with exceptions."""

import sys
from pathlib import Path

import pytest
from attrs import evolve
from click.testing import CliRunner

from seatrial.model.kubernetes.mutants.store import FirstEndpointOnly

sys.path.insert(0, str(Path(__file__).parents[2]))

from conformance.__main__ import main
from conformance.ha import network
from conformance.ha.recording import COMMITTED, Recording, recorded_stories, story_path
from conformance.ha.replay import replay
from conformance.ha.stories import DEFAULT_STORIES, SETTLE, generate
from conformance.ha.verbs import RealCluster
from conformance.programs import SetupError

# The replays share their models.
pytestmark = [pytest.mark.slow, pytest.mark.xdist_group("conformance-stories")]

ISOLATED_LEADER = 3
REPLACED_MEMBER = 8
ONE_CUT = 13

NO_EXECUTE_RACE = [
    "step 4, tainted: really ('w1',); predicted ()",
    "step 4, pods: really ('Pending', 'Running', 'Terminating'); predicted ('Running', 'Running')",
]
KNOWN_DISAGREEMENTS = {
    1003: NO_EXECUTE_RACE,
    1004: NO_EXECUTE_RACE,
}
"""Real observations that the model does not allow. conformance/README.md explains them."""


def load(seed):
    return Recording.load(story_path(COMMITTED, seed))


def first_scene(seed, changes):
    """Return a recording up to its first observation, which is changed."""
    recording = load(seed)
    index = recording.story.steps.index(SETTLE)
    story = evolve(recording.story, steps=[*recording.story.steps[:index], SETTLE])
    return evolve(
        recording, story=story, results=[*recording.results[:index], recording.results[index] | changes]
    )


def disagreements(recording, **parameters):
    return [check.subject for check in replay(recording, **parameters) if not check.agrees]


# Each plot is recorded on both topologies, and an odd seed has stacked etcd. Other tests replay an even one.
@pytest.mark.parametrize(
    "seed", [pytest.param(seed, marks=() if seed % 2 else pytest.mark.deep) for seed in DEFAULT_STORIES]
)
def test_the_model_allows_every_observation_but_the_known_ones(seed):
    recording = load(seed)
    assert generate(seed) == recording.story
    found = [str(check) for check in replay(recording) if not check.agrees]
    assert KNOWN_DISAGREEMENTS.get(seed, []) == found


def test_the_model_allows_workers_to_be_lost_when_every_backend_is_degraded():
    assert [] == disagreements(Recording.load(story_path(Path(__file__).parent, 58)))


def test_the_stories_are_distinct_and_use_every_verb_on_both_topologies():
    assert list(DEFAULT_STORIES) == recorded_stories(COMMITTED)
    stories = [generate(seed) for seed in DEFAULT_STORIES]
    assert 52 == len({str((story.topology, story.steps)) for story in stories})
    verbs = {name for name in vars(RealCluster) if not name.startswith("_")}
    for topology in ("stacked", "external"):
        own = [story for story in stories if story.topology == topology]
        assert verbs == {step[0] for story in own for step in story.steps}
        assert {"readyz", "tcp", None} == {story.health_check for story in own}
        assert {"reliable", "balancer", "fixed"} == {story.api_endpoint for story in own}
        assert {0, 3} == {story.workers for story in own}


def test_further_plots_leave_the_stories_of_lower_seeds_alone():
    assert Recording.load(story_path(Path(__file__).parent, 58)).story == generate(58)


def test_each_false_observation_disagrees():
    changes = {
        "leaders": ["cp1"],
        "write": {"cp1": ["201", "timeout"], "cp2": ["403"], "cp3": [], "balancer": ["201"]},
        "new pod": "Pending",
        "scheduler": ["cp1", "cp2"],
        "controller-manager": [],
        "members": ["cp2", "cp3"],
        "not ready": [],
        "tainted": [],
        "pods": [["Running", "w1"]],
        "objects": ["write-1"],
    }
    assert [
        *("members that claim to lead", "write via cp1", "write via cp2", "write via cp3", "new pod"),
        *("acting schedulers", "acting controller-managers"),
        *("members", "not ready", "tainted", "pods", "objects"),
    ] == disagreements(first_scene(ISOLATED_LEADER, changes))


def test_a_leader_that_keeps_its_quorum_may_not_change():
    _, *ends = generate(ONE_CUT).steps[1]
    others = sorted({"cp1", "cp2", "cp3"}.difference(ends))
    assert ["members that claim to lead"] == disagreements(first_scene(ONE_CUT, {"leaders": others}))


def test_a_refusal_is_compared():
    recording = load(REPLACED_MEMBER)
    recording.results[recording.story.steps.index(("add_member", "db4"))] = "ok"
    assert ["add_member db4"] == disagreements(recording)


def test_a_step_that_the_model_cannot_take_disagrees():
    recording = load(ISOLATED_LEADER)
    recording.story.steps[1] = ("restart", "cp1")
    assert ["restart"] == disagreements(recording)


def test_a_faulty_model_disagrees():
    assert "write via cp1" in disagreements(first_scene(REPLACED_MEMBER, {}), mutant=FirstEndpointOnly)


@pytest.mark.parametrize(
    ("changes", "code", "text"),
    [({}, 0, "Stories: 1 of 1 agree"), ({"new pod": "Pending"}, 1, "really Pending; predicted Running")],
)
def test_the_command_reports_a_story(tmp_path, changes, code, text):
    first_scene(ISOLATED_LEADER, changes).save(story_path(tmp_path, ISOLATED_LEADER))
    result = CliRunner().invoke(main, ["--compare-only", "--output", str(tmp_path)])
    assert code == result.exit_code
    assert text in result.output


@pytest.mark.parametrize(
    ("option", "text"), [("--compare-only", "no recording of story 5"), ("--no-stories", "either")]
)
def test_a_selection_that_cannot_run_is_an_error(tmp_path, option, text):
    result = CliRunner().invoke(main, [option, "--stories", "5", "--output", str(tmp_path)])
    assert 2 == result.exit_code
    assert text in result.output


@pytest.mark.parametrize(("interfaces", "namespace"), [(["lo", "eth0"], 2), (["lo"], 1)])
def test_the_firewall_is_changed_only_in_a_private_namespace(monkeypatch, interfaces, namespace):
    monkeypatch.setattr("socket.if_nameindex", lambda: list(enumerate(interfaces)))
    monkeypatch.setattr("subprocess.run", lambda command, **_: pytest.fail(f"ran {command}"))
    monkeypatch.setattr(network, "current_namespace", lambda: namespace)
    with pytest.raises(SetupError, match="Refusing to set firewall rules"):
        network.Network(outer_namespace=1)
