"""Checkpoints survive upgrades and edits that keep the model's behaviour. Other edits are refused."""

import pickle
import sys
from base64 import b85encode
from functools import partial

import pytest
from checkpoint_tools import contents, copy_released_checkpoint, edit_header, load_tickets, outcome
from console import assert_usage_error
from seatrial.checker.search import checkpoint
from seatrial.checker.search.compiled.expansion import Expansion

# A checkpoint holds only the first stage.
pytestmark = [pytest.mark.slow, pytest.mark.stages("states", "random-runs")]

CHECK = "check tickets:office"

COMMANDS = {
    "raft": "check raft --no-deepen",
    "symmetry": "check raft --symmetry --no-deepen",
    "liveness": "check raft-learner",
    "mutant": "check raft --mutant vote-twice --property election-safety",
    "process": CHECK,
    "finished": CHECK,
    "cluster": CHECK,
    "simulation": "simulate tickets:office --runs 80 --max-delays 0 --strategy kinds",
    "zoo": "zoo --scenario kubernetes-topology --all",
}

FORMAT_1_ONLY = {"mutant", "finished", "cluster"}
"""Later releases have no such checkpoint, or one that needs a cluster to continue."""

FORMAT_2_VERSIONS = ["0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "1.0.0"]

FRESH_RESULTS = {}

RENAMING = {"Dispenser": "Machine", "issued": "count", "Client": "Customer", "No two": "Never do two"}

CHANGES = {
    "transition": ({"< 3": "< 1"}, "transitions or bounds"),
    "field bound": ({'issued": 4': 'issued": 2'}, "transitions or bounds"),
    "network bound": ({'"messages": 3': '"messages": 4'}, "transitions or bounds"),
    "fault": ({"limits=limits": "limits=limits, losses=1"}, "transitions or bounds"),
    # Only early states violate it, so a run that trusted them would report HOLDS.
    "property": ({"not set(a.tickets) & set(b.tickets)": "a.tickets + b.tickets != [1]"}, "now violates"),
    "removed property": ({"@office.always": ""}, "properties"),
}


@pytest.fixture(autouse=True)
def edit(tmp_path, monkeypatch):
    """Load the user's model; return a function that reloads it with edits."""
    load_tickets(tmp_path, monkeypatch)
    return partial(load_tickets, tmp_path, monkeypatch)


@pytest.fixture
def fresh(run_json):
    """Run a command without a checkpoint, only once for all releases."""

    def run_once(command):
        if command not in FRESH_RESULTS:
            FRESH_RESULTS[command] = run_json(command)
        return FRESH_RESULTS[command]

    return run_once


@pytest.fixture
def current(tmp_path, run_json):
    """Return an unfinished checkpoint in the current format."""
    assert 20 == run_json(CHECK, "--max-states", 300, "--checkpoint", tmp_path / "run").code
    return tmp_path / "run"


@pytest.mark.parametrize("name", COMMANDS)
def test_format_1_resumes(name, tmp_path, run_json, fresh):
    """The report is that of an uninterrupted run, and the directory is upgraded."""
    path, expected = copy_released_checkpoint(name, tmp_path), outcome(fresh(COMMANDS[name]))
    assert "0.1.0" == run_json("status", path).json["run"]["version of seatrial"]
    assert expected == outcome(run_json(COMMANDS[name], "--resume", path))
    assert checkpoint.FORMAT == checkpoint.read_header(path)["format"]
    assert {entry.name for entry in path.iterdir()} <= {"checkpoint.json", "lock", "data-1"}
    assert expected == outcome(run_json(COMMANDS[name], "--resume", path))
    assert not (path / "data-2").exists()


@pytest.mark.parametrize("release", FORMAT_2_VERSIONS)
@pytest.mark.parametrize("name", [name for name in COMMANDS if name not in FORMAT_1_ONLY])
def test_format_2_resumes(name, release, tmp_path, run_json, fresh):
    """The report is that of an uninterrupted run, and no result is set aside."""
    path = copy_released_checkpoint(f"{release}/{name}", tmp_path)
    assert release == run_json("status", path).json["run"]["version of seatrial"]
    assert outcome(fresh(COMMANDS[name])) == outcome(run_json(COMMANDS[name], "--resume", path))
    assert not list(path.glob("superseded-*"))


BUILT_IN = {
    "membership": ("0.3.0", "check raft-joint --no-deepen --max-depth 9"),
    "raft-simulation": ("0.3.0", "simulate raft --runs 8 --steps 50"),
    "check-quorum": ("0.4.0", "check raft-check-quorum --no-deepen --max-depth 9"),
    "stacked": ("0.4.0", "check kubernetes-stacked --max-depth 2"),
    "external-simulation": ("0.4.0", "simulate kubernetes-external --runs 3 --steps 50"),
    "async-writes": ("1.0.0", "check raft+async-writes --servers 2 --no-deepen"),
}
"""For each checkpoint, the first release that has it on today's model, and the command that continues it."""


@pytest.mark.parametrize(
    ("name", "release"),
    [
        (name, release)
        for name, (first, _) in BUILT_IN.items()
        for release in FORMAT_2_VERSIONS[FORMAT_2_VERSIONS.index(first) :]
    ],
)
def test_built_in_scenario_resumes_with_the_verdict_of_a_new_run(name, release, tmp_path, run_json, fresh):
    """A few more levels of a large search suffice for a lost or wrong state to change the count."""
    _, command = BUILT_IN[name]
    resumed = run_json(command, "--resume", copy_released_checkpoint(f"{release}/{name}", tmp_path))
    expected = fresh(f"{command} --method states" if name == "stacked" else command)
    assert expected.code == resumed.code, resumed.err
    for key in ("verdict", "states", "runs"):
        assert expected.json.get(key) == resumed.json.get(key)


@pytest.mark.stages("states", "recoveries")
def test_the_later_stages_follow_a_search_of_a_release_without_them(tmp_path, run_json):
    resumed = run_json("check raft --resume", copy_released_checkpoint("0.3.0/raft", tmp_path))
    assert (0, "holds", 28_048) == (resumed.code, resumed.json["verdict"], resumed.json["states"])
    assert resumed.json["stages"][-1]["outcome"].startswith("no violation")


@pytest.mark.parametrize("release", ["0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "1.0.0"])
def test_recoveries_resume_with_or_without_stored_triggers(release, tmp_path, run_json, fresh):
    command = "simulate seatrial.examples.peterson:peterson --runs 8 --steps 5 --recovery-steps 50"
    path = copy_released_checkpoint(f"{release}/recoveries", tmp_path)
    assert outcome(fresh(command)) == outcome(run_json(command, "--resume", path))
    assert not list(path.glob("superseded-*"))


def test_status_has_the_keys_of_format_1(tmp_path, run_json, current):
    released = run_json("status", copy_released_checkpoint("process", tmp_path)).json
    assert released["run"].keys() <= run_json("status", current).json["run"].keys()


def test_released_simulation_keeps_its_strategy(tmp_path, run_json):
    """The command line that started it still resumes it, although the default strategy has changed."""
    path, command = copy_released_checkpoint("simulation", tmp_path), "simulate tickets:office --runs 80"
    assert outcome(run_json(command, "--strategy", "kinds")) == outcome(run_json(command, "--resume", path))


@pytest.mark.parametrize(("name", "limit"), [("process", "--max-states=300"), ("simulation", "--runs=50")])
def test_changed_behaviour_is_refused(name, limit, tmp_path, run_json, edit):
    """The error says what changed, and the directory stays as it was."""
    path, command = tmp_path / "run", COMMANDS[name]
    run_json(command, limit, "--checkpoint", path)
    before = contents(path)
    for change, (edits, why) in CHANGES.items():
        edit(edits)
        assert_usage_error(run_json(command, "--resume", path), "behaviour has changed", why)
        assert before == contents(path), change


def test_other_values_are_not_taken_for_a_renaming(current, run_json, edit):
    """The state graph has the same shape, but the tickets have other numbers."""
    edit({"receive(self.issued)": "receive(self.issued + 10)"})
    assert_usage_error(run_json(CHECK, "--resume", current), "states with other values")


def test_renaming_repeats_no_work(current, run_json, edit, monkeypatch):
    """After an upgrade that renames classes and fields, only the remaining states are expanded."""
    progress, rows, expand = checkpoint.read_header(current)["told"], [], Expansion._expand
    edit(RENAMING)
    expected = outcome(run_json(CHECK))
    monkeypatch.setattr(checkpoint, "seatrial_digest", lambda: "another")
    monkeypatch.setattr(Expansion, "_expand", lambda *args: rows.append(args[-1] - args[-2]) or expand(*args))
    assert 20 == run_json(CHECK, "--resume", current, "--max-states", 500).code
    assert expected == outcome(run_json(CHECK, "--resume", current))
    assert expected[1]["states"] - sum(progress["levels"][:-1]) + progress["left"] == sum(rows)


@pytest.mark.parametrize(
    "edits",
    [
        {"receive": "accept", "client": "visitor"},
        {"    @may\n": "    @may\n    def wait(self):\n        require(False)\n\n    @may\n"},
    ],
    ids=["reordered messages", "an action that is never enabled"],
)
def test_another_representation_is_rebuilt(edits, current, run_json, edit):
    """Different tables with the same behaviour are accepted."""
    edit(edits)
    assert outcome(run_json(CHECK)) == outcome(run_json(CHECK, "--resume", current))
    assert 1 == checkpoint.read_header(current)["generation"]


def test_added_liveness_property_sees_all_states(current, run_json, edit):
    """The stored search dropped the rows that the graph needs."""
    added = (
        '@office.eventually\ndef is_served(a: Client):\n    """It gets one."""\n    return bool(a.tickets)\n'
    )
    edit({"@office.always": f"{added}@office.always"})
    assert outcome(run_json(CHECK)) == outcome(run_json(CHECK, "--resume", current))


def test_rebuild_can_be_resumed(tmp_path, run_json):
    """A limit stops a rebuild without losing its progress or the original."""
    path = copy_released_checkpoint("finished", tmp_path)
    before = contents(path)
    states = run_json(CHECK, "--resume", path, "--max-states", 100).json["states"]
    assert 100 <= states == run_json(CHECK, "--resume", path, "--max-states", 1).json["states"]
    assert before.items() <= contents(path).items()
    assert outcome(run_json(CHECK)) == outcome(run_json(CHECK, "--resume", path))


def test_newer_format_is_refused(current, run_json):
    """The remedy is named."""
    edit_header(current, ["format"], checkpoint.FORMAT + 1)
    assert_usage_error(run_json(CHECK, "--resume", current), "Upgrade seatrial")


def test_zoo_with_another_outcome_is_refused(tmp_path, run_json):
    """A control that other source code searched is not trusted."""
    path = tmp_path / "run"
    run_json(COMMANDS["zoo"], "--checkpoint", path)
    edit_header(path, ["mark", "source"], "another")
    edit_header(path, ["mark", "hunts", 0, "control", "states"], 7)
    before = contents(path)
    assert_usage_error(
        run_json(COMMANDS["zoo"], "--resume", path), "control of first-endpoint-only gave holds (7 states"
    )
    assert before == contents(path)


@pytest.mark.parametrize(
    "data",
    [b"cos\nmkdir\n(Vmarker\ntR.", b"cplanted\nthing\n)R.", b"\x82\x01.", b"(", pickle.dumps(([1], {}))],
)
def test_zoo_pickle_runs_nothing(data, tmp_path, run_json, monkeypatch):
    """No function is called and no module imported."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    (tmp_path / "planted.py").write_text("thing = list", encoding="utf-8")
    path = copy_released_checkpoint("zoo", tmp_path)
    edit_header(path, ["mark"], b85encode(data).decode())
    assert_usage_error(run_json(COMMANDS["zoo"], "--resume", path), "is damaged")
    assert not (tmp_path / "marker").exists()
    assert "planted" not in sys.modules
