"""The cluster that runs by itself, through the requests that its page makes."""

import runpy

import pytest
from click.testing import CliRunner

from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay
from seatrial.cli import play
from seatrial.core.errors import WrongUsage
from seatrial.teaching.running.page import RunningPage
from seatrial.teaching.running.timeline import Setup


class Player:
    def __init__(self, servers=5, mutant=None, page=None):
        self.page = page or RunningPage(Setup({"servers": servers}))
        self.run = self.page.respond({"wants": "start", "mutant": mutant})["run"]
        self.time = 0
        self.wait(0)

    def ask(self, wants, **details):
        return self.page.respond({"wants": wants, "run": self.run, "time": self.time, **details})

    def wait(self, milliseconds):
        self.time += 1000 * milliseconds
        self.stretch = self.ask("frames")
        self.frame = self.stretch["frames"][0]
        self.servers = [self.stretch["servers"][number] for number in self.frame["servers"]]
        self.leaders = [server["name"] for server in self.servers if server["role"][0] == "leader"]
        self.logs = [server["log"] for server in self.servers]
        return self

    def move(self, *move):
        assert self.ask("move", move=move)["refusal"] is None
        return self.wait(0)

    def save(self, kind, directory):
        saved = self.ask(kind)
        path = directory / saved["name"]
        path.write_text(saved["text"], encoding="utf-8")
        return path


def test_failover_is_saved_and_can_be_rewound(tmp_path):
    player = Player(3).wait(600)
    (old,) = player.leaders
    (new,) = player.move("request", old).wait(100).move("crash", old).wait(700).leaders
    assert new != old
    assert old in player.move("restart", old).frame["timers"]
    path = player.save("trace", tmp_path)
    assert path.stem == load(path).id
    assert f"{old} crashes" in map(str, replay(load(path)).run)
    runpy.run_path(str(player.save("test", tmp_path)))["test_story"]()
    assert [old] == player.wait(-750).move("request", old).wait(700).leaders
    assert [2, 2, 2] == [server["commit"] for server in player.servers]


def test_isolated_leader_loses_its_entry():
    player = Player(3).wait(600)
    (old,) = player.leaders
    links = ("toggle-links", old, *sorted({"n1", "n2", "n3"} - {old}))
    (new,) = set(player.move(*links).move("request", old).wait(1500).leaders) - {old}
    player.move("request", new).move(*links).wait(300)
    assert [new] == player.leaders
    assert [[player.servers[0]["term"]]] * 3 == player.logs


def test_dropped_messages_never_arrive():
    player = Player(3).move("time-out", "n1")
    for text in [player.stretch["messages"][number]["text"][0] for number, *_ in player.frame["flights"]]:
        player.move("lose", text)
    assert [1, 0, 0] == [server["term"] for server in player.wait(100).servers]


@pytest.mark.slow_except("3")
@pytest.mark.parametrize("servers", range(2, 8))
def test_split_vote_elects_nobody_until_a_later_term(servers):
    player = Player(servers).wait(600).move("split-vote").wait(140)
    assert [] == player.leaders
    assert 1 == len(player.wait(1500).leaders)


def test_mutant_violates_properties(tmp_path):
    player = Player(3, "vote-twice").move("time-out", "n1").move("time-out", "n2").wait(200)
    trace = load(player.save("trace", tmp_path))
    assert trace.property in player.frame["violations"]
    assert replay(trace).finding is not None
    assert "election-safety" in player.frame["violations"]
    runpy.run_path(str(player.save("test", tmp_path)))["test_story"]()


def test_idle_time_enlarges_neither_responses_nor_saved_runs():
    player = Player(3).wait(750)
    frames = len(player.stretch["frames"])
    lines = player.ask("test")["text"].count("\n")
    assert len(player.wait(7500).stretch["frames"]) < frames + 5
    assert player.ask("test")["text"].count("\n") < lines + 10


def test_page_cannot_name_a_module():
    with pytest.raises(LookupError, match="mine:Bug"):
        Player(3, "mine:Bug")


@pytest.fixture
def opened(monkeypatch):
    def invoke(*arguments):
        pages = []
        monkeypatch.setattr(play, "serve", lambda *served: pages.append(served[-1]))
        CliRunner().invoke(play.play, arguments, catch_exceptions=False)
        return pages[0]

    return invoke


def test_value_of_an_option_is_no_figure(opened):
    with pytest.raises(WrongUsage, match="figure-8"):
        opened("raft", "--mutant", "figure-8")


@pytest.mark.slow
def test_command_line(opened):
    assert 5 == len(Player(page=opened("raft")).servers)
    assert 4 == len(Player(page=opened("raft", "--servers", "4")).servers)
    assert opened("raft", "--terms", "3") is None
    assert [[1, 1, 2], [1, 1]] == Player(page=opened("raft", "--logs", "1 1 2 / 1 1 / ?")).logs[:2]
    with pytest.raises(WrongUsage, match="without parameters"):
        opened("raft", "--logs", "1 / 1", "--servers", "3")


@pytest.mark.slow
@pytest.mark.parametrize("mutant", [None, "vote-twice"])
def test_leader_of_figure_7_repairs_all_logs(opened, tmp_path, mutant):
    player = Player(mutant=mutant, page=opened("figure-7"))
    assert [10, 9, 4, 11, 12, 7, 11] == [len(log) for log in player.logs]
    assert [[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8]] * 7 == player.move("request", "n1").wait(600).logs
    runpy.run_path(str(player.save("test", tmp_path)))["test_story"]()
