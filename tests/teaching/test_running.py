"""The cluster that runs by itself, through the requests that its page makes."""

import base64
import json
import random
import re
import runpy
import zlib

import pytest
from click.testing import CliRunner
from narratives import STORED, TRACES

from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay
from seatrial.cli import play
from seatrial.core.errors import WrongUsage
from seatrial.scenarios.raft.mutation_tests import RAFT_TESTS
from seatrial.teaching.running import timeline as timeline_module
from seatrial.teaching.running.moves import make_move
from seatrial.teaching.running.page import RunningPage
from seatrial.teaching.running.setup import Setup, is_playable
from seatrial.teaching.running.timeline import Timeline

pytestmark = pytest.mark.slow


class Player:
    def __init__(self, servers=5, mutant=None, page=None, link=None):
        self.page = page or RunningPage(Setup({"servers": servers}))
        request = {"wants": "start", "mutant": mutant} if link is None else {"wants": "open", "link": link}
        self.opened = self.page.respond(request)
        self.run = self.opened["run"]
        self.time = self.opened.get("time", 0)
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


def test_candidates_of_a_split_vote_wait_for_their_timers_as_in_the_paper():
    player = Player().move("split-vote").wait(100)
    assert 4 == [server["role"][0] for server in player.servers].count("candidate")
    assert 5 == sum(server["votes"] for server in player.servers)
    assert "split" in player.stretch["events"][player.frame["events"][0]][0]


def test_saving_keeps_the_run_on_the_screen(tmp_path):
    player = Player(mutant="vote-twice").move("split-vote").wait(60)
    assert ["election-safety", "one-vote-per-term"] == [*player.frame["violations"]]
    assert "election-safety" == load(player.save("trace", tmp_path)).property
    replayed = replay(player.move("crash", "n1").save("trace", tmp_path))
    assert ("election-safety", "n1 crashes") == (replayed.trace.property, str(replayed.run[-1]))
    runpy.run_path(str(player.save("test", tmp_path)))["test_story"]()


def test_committed_entry_keeps_its_mark_when_the_leader_crashes():
    player = Player(3).move("time-out", "n1").wait(100).move("request", "n1").wait(60).move("crash", "n1")
    assert [True] == player.servers[0]["committed"]


def test_leader_shows_how_it_repairs_a_log():
    player = Player(3).move("crash", "n3").move("time-out", "n1").wait(100)
    player.move("request", "n1").move("request", "n1").wait(200).move("time-out", "n2").wait(60)
    player.move("restart", "n3")
    seen = [player.wait(10).servers[1]["progress"]["n3"] for _ in range(40)]
    assert [(3, 0), (2, 0), (1, 0), (2, 1), (3, 2)] == [*dict.fromkeys(map(tuple, seen))]


def test_leader_that_cannot_hear_keeps_its_followers_and_commits_nothing(tmp_path):
    player = Player(3).move("time-out", "n1").wait(100)
    player.move("toggle-direction", "n2", "n1").move("toggle-direction", "n3", "n1")
    player.move("request", "n1").wait(2000)
    assert (["n1"], [[1]] * 3, 0) == (player.leaders, player.logs, player.servers[0]["commit"])
    assert replay(player.save("trace", tmp_path)).finding is not None
    assert 1 == player.move("toggle-direction", "n2", "n1").wait(200).servers[0]["commit"]


def test_model_grows_with_the_requests(tmp_path):
    player = Player(1).wait(400)
    for _ in range(40):
        player.move("request", "n1")
    assert 40 == player.servers[0]["commit"]
    assert 40 == load(player.save("trace", tmp_path)).parameters["requests"]


def random_moves(rng, servers):
    names = [f"n{number}" for number in range(1, servers + 1)]
    time = 0
    for _ in range(8):
        time += rng.choice([0, 20_000, 200_000, 1_500_000])
        kind = rng.choice(["crash", "restart", "request", "time-out", "toggle-links", "toggle-direction"])
        yield time, [kind, *rng.sample(names, 2 if kind.startswith("toggle") else 1)]


@pytest.mark.parametrize("seed", [0, 2, 4])
def test_skipping_idle_time_changes_nothing(seed, monkeypatch):
    """The oracle is the same clock, taking every step."""

    def observe():
        timeline = Timeline(Setup({"servers": 3}), seed)
        for time, move in random_moves(random.Random(seed), 3):  # noqa: S311
            make_move(timeline, time, move)
        moments = (timeline.between(time, time)[0] for time in range(0, 6_000_000, 97_000))
        return [(moment.servers, moment.pending) for moment in moments], len(timeline.moments)

    skipped, stored = observe()
    monkeypatch.setattr(Timeline, "_repeats", lambda _: False)
    taken, steps = observe()
    assert taken == skipped
    assert stored < steps


def test_a_day_of_idle_time_takes_no_memory():
    timeline = Timeline(Setup({"servers": 5}), 1)
    timeline.index_at(2_000_000)
    stored = len(timeline.moments)
    (moment,) = timeline.between(86_400_000_000, 86_400_000_000)
    assert stored == len(timeline.moments)
    assert 1 == sum(server.leads() for server in moment.servers)


def test_a_run_that_is_never_idle_has_a_limit(monkeypatch):
    monkeypatch.setattr(timeline_module, "MAX_MOMENTS", 200)
    player = Player(3).move("crash", "n1").move("crash", "n2")
    with pytest.raises(WrongUsage, match="rewind or start over"):
        player.wait(3_600_000)
    player.time = 0
    assert 1 == len(player.move("restart", "n1").wait(700).leaders)


@pytest.mark.parametrize("seed", range(4))
def test_link_repeats_a_run_that_was_rewound(seed):
    player = Player(3)
    for rewound in (False, True):
        for player.time, move in random_moves(random.Random(seed + rewound), 3):  # noqa: S311
            player.ask("move", move=move)
    player.wait(333)
    other = Player(3, link=f"{player.ask('link')['link']}/time={player.time}")
    assert player.stretch == other.stretch


def test_link_of_a_page_with_other_servers_is_refused():
    link = Player(3).ask("link")["link"]
    refusal, _ = RunningPage(Setup({"servers": 5})).respond({"wants": "open", "link": link})["refusal"]
    assert "other servers or logs" in refusal


def play_and_take_over(name, tmp_path):
    replayed = replay(TRACES / f"{name}.json")
    if not is_playable(replayed):
        return
    player = Player(link=f"#v1/trace={replayed.trace.id}/step={len(replayed.run)}")
    script = player.opened["script"]
    assert (len(replayed.run), True) == (player.frame["step"], player.stretch["isLast"])
    assert replayed.trace.property == "scripted-run" or script["ending"]["text"][0]
    assert replayed.trace.id == load(player.save("trace", tmp_path)).id
    player.time //= 2
    player.move("take-over").wait(400)
    assert player.frame["step"] is None
    assert replay(player.save("trace", tmp_path)).finding is not None


@pytest.mark.parametrize("name", [*(test.mutant.name for test in RAFT_TESTS[::3]), "vote-twice"])
def test_planted_bug_plays_and_can_be_taken_over(name, tmp_path):
    play_and_take_over(f"zoo/{name}", tmp_path)


@pytest.mark.deep
@pytest.mark.parametrize("name", STORED)
def test_every_trace_of_raft_plays_and_can_be_taken_over(name, tmp_path):
    play_and_take_over(name, tmp_path)


@pytest.mark.parametrize(
    ("trace", "name"), [("returns-with-pre-vote", "n1"), ("snapshot", "n1"), ("membership", "n1")]
)
def test_variant_of_raft_elects_a_leader_after_the_player_takes_over(trace, name):
    player = Player(link=f"#v1/trace={replay(trace).trace.id}")
    player.move("crash", name).wait(100).move("restart", name).wait(2000)
    assert 1 == len(player.leaders)


def test_recording_of_figure_8_ends_with_the_papers_last_panel(tmp_path):
    CliRunner().invoke(play.play, ["figure-8", "-o", str(tmp_path / "page.html")], catch_exceptions=False)
    packed = re.search(r'id="packed">([^<]*)', (tmp_path / "page.html").read_text(encoding="utf-8"))[1]
    recording = json.loads(zlib.decompress(base64.b64decode(packed)))["recording"]
    assert [[1, 3]] * 5 == [
        recording["servers"][number]["log"] for number in recording["frames"][-1]["servers"]
    ]


def test_page_cannot_name_a_module():
    with pytest.raises(LookupError, match="mine:Bug"):
        Player(3, "mine:Bug")


@pytest.fixture
def opened(monkeypatch):
    def invoke(*arguments):
        pages = []
        monkeypatch.setattr(play, "serve", lambda *served, **_: pages.append(served[-1]))
        CliRunner().invoke(play.play, arguments, catch_exceptions=False)
        return pages[0]

    return invoke


def test_value_of_an_option_is_no_figure(opened):
    with pytest.raises(WrongUsage, match="figure-8"):
        opened("raft", "--mutant", "figure-8")


def test_command_line(opened):
    assert 5 == len(Player(page=opened("raft")).servers)
    assert 4 == len(Player(page=opened("raft", "--servers", "4")).servers)
    assert opened("raft", "--terms", "3") is None
    assert [[1, 1, 2], [1, 1]] == Player(page=opened("raft", "--logs", "1 1 2 / 1 1 / ?")).logs[:2]
    with pytest.raises(WrongUsage, match="without parameters"):
        opened("raft", "--logs", "1 / 1", "--servers", "3")


def test_leader_of_figure_7_repairs_all_logs(opened):
    player = Player(page=opened("figure-7"))
    assert [[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8]] * 7 == player.move("request", "n1").wait(600).logs


@pytest.mark.parametrize("mutant", [None, "vote-twice"])
def test_run_from_figure_7_begins_with_its_logs_and_is_saved(opened, tmp_path, mutant):
    player = Player(mutant=mutant, page=opened("figure-7"))
    assert [10, 9, 4, 11, 12, 7, 11] == [len(log) for log in player.logs]
    player.move("request", "n1").wait(30)
    runpy.run_path(str(player.save("test", tmp_path)))["test_story"]()
