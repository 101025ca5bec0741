"""Replaying a trace: what it shows now, what is gone, and which files and steps are refused."""

import json
import os
import shlex
import subprocess
import sys
from collections.abc import Callable, Iterator
from importlib import import_module
from pathlib import Path

import pytest
from console import ROOT, Ran, assert_refused
from trace_files import FORKS, STUCK, VOTES, Content, act, changed, id_of, trace_of, write

from seatrial.article import catalogue as guest
from seatrial.checker.check import check
from seatrial.checker.search.engines import Engine
from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay
from seatrial.core.catalogue import scenarios
from seatrial.core.errors import WrongUsage
from seatrial.core.property import Kind

Run = Callable[..., Ran]


@pytest.fixture
def file(tmp_path: Path) -> Path:
    """Return where a trace can be written."""
    return tmp_path / "trace.json"


def load_json(path: Path) -> Content:
    """Return what is in a file."""
    content: Content = json.loads(path.read_text(encoding="utf-8"))
    return content


@pytest.mark.parametrize(
    ("scenario", "mutant"),
    [
        ("raft", "quorum-half"),
        ("raft", "vote-twice"),
        ("raft", "ack-before-fsync"),
        ("dining:scenario", "dining:Grabs"),
    ],
)
def test_round_trip(run: Run, file: Path, scenario: str, mutant: str) -> None:
    """The trace that a check writes is the one that replays, with what it told."""
    report = check(scenario, mutant=mutant, engine=Engine("reference"))
    assert report.trace is not None
    write(file, report.trace.as_json())
    again = replay(load(file))
    assert again.trace == report.trace
    assert (again.finding, again.seen_after) == (report.trace.finding, len(report.trace.actions))
    assert run("replay", file).code == 12
    assert run("show", file, "--format", "json").json == json.loads(json.dumps(report.trace.as_json()))


def test_an_old_trace_stays_readable(run: Run, file: Path) -> None:
    """A trace of a property that has another name today is replayed and shown by that name."""
    written = load_json(ROOT / "traces" / "claims" / "backup-rebuilds.json")
    write(file, written | {"property": "a-restore-loses-nothing"})
    again = replay(file)
    assert (again.trace.property, again.kind) == ("restore-loses-write", Kind.SOMETIMES)
    assert again.finding == written["finding"]
    assert "reaches the witness restore-loses-write" in run("show", file).out


def test_every_new_name_is_there() -> None:
    """What a property was renamed to is the name of one, of the catalogue or of a guest."""
    stated = {one.name for scenario in (*scenarios(), *guest.SCENARIOS) for one in scenario.statements}
    assert set(guest.RENAMED.values()) <= stated


def test_what_is_told_is_told_anew(run: Run, file: Path) -> None:
    """What a file says of its steps is not believed: they are made anew from its actions."""
    lies = {"steps": [{"sentence": "nothing happens", "changes": [], "sent": []}]}
    write(file, changed(FORKS, **lies))
    assert run("show", file, "--format", "json").json == FORKS
    shown = run("show", file).out
    assert "Counterexample: p2 snatched f1 from p1.\n" in shown
    assert "  2. p2 takes f1\n" in shown
    assert "nothing happens" not in shown


@pytest.mark.parametrize("command", ["show", "replay", "cite"])
@pytest.mark.parametrize(
    ("edit", "said"),
    [
        (
            {"finding": "all is well"},
            "finding: the file says 'all is well', its run 'p2 snatched f1 from",
        ),
        (
            {"property": "deadlock", "finding": "p2 snatched f1 from p1"},
            "property: the file says 'deadlock', its run 'no-fork",
        ),
    ],
)
def test_what_is_found_is_not_told_otherwise(
    run: Run, file: Path, command: str, edit: Content, said: str
) -> None:
    """A file that says of its run, or of its property, what is not so is refused by whoever takes it."""
    assert_refused(run(command, write(file, {**FORKS, **edit})), f"{file}", said, "the file was edited, or")


def test_older_files_may_use_other_words(run: Run, file: Path) -> None:
    """A file from before a sentence was reworded replays: what it names is the same."""
    write(file, {**FORKS, "finding": "f1 of p1 was taken by p2"})
    assert "p2 snatched f1 from p1" in run("replay", file).out


def test_gone(run: Run, file: Path) -> None:
    """A trace whose steps are possible, and whose property now holds, is gone: exit code 0."""
    stood = trace_of("raft", "quorum-half", "election-safety")
    correct = changed(stood, mutant=None)
    write(file, correct)
    ran = run("replay", file)
    said = f"{correct['id']}: gone: every step is possible, and election-safety holds.\n"
    assert (ran.code, ran.out, ran.err) == (0, said, "")
    assert run("replay", file, "--format", "json").json == {
        "id": correct["id"],
        "violated": False,
        "finding": None,
        "why_gone": "election-safety holds",
    }


def test_gone_is_shown_as_such(run: Run, file: Path) -> None:
    """A trace that is gone is shown with what its file says, and that this is not so."""
    write(file, changed(trace_of("raft", "quorum-half", "election-safety"), mutant=None))
    ran = run("show", file)
    assert (ran.code, ran.err) == (0, "")
    assert ran.out.startswith(
        "When it was written, the file said: n1 and n2 were both elected in term 1.\n"
        "With the current model, election-safety holds.\n"
        "  it is about election-safety: “"
    )
    assert "role follower → candidate" in ran.out
    assert "role follower → leader" not in ran.out


def test_gone_deadlock(run: Run, file: Path) -> None:
    """A deadlock is gone where a step leads on."""
    write(file, changed(STUCK, actions=STUCK["actions"][:1]))
    ran = run("replay", file)
    assert (ran.code, ran.out) == (
        0,
        f"{id_of(load_json(file))}: gone: every step is possible, and there is no deadlock.\n",
    )


def test_found_on_the_way(run: Run, file: Path) -> None:
    """A violation on the way counts, even if the last step violates nothing."""
    p2_lets_go = act(
        "eat", ("p2", {"type": "PutBack"}), ("f2", {"type": "PutBack"}), ("f1", {"type": "PutBack"})
    )
    p2_takes_f2 = act(
        "take", ("p2", {"type": "Take", "fork": "f2"}), ("f2", {"type": "TakenBy", "philosopher": "p2"})
    )
    write(file, changed(FORKS, actions=[*FORKS["actions"], p2_takes_f2, p2_lets_go]))
    ran = run("replay", file)
    assert ran.code == 12
    assert ran.out.endswith(": still there after 2 steps: p2 snatched f1 from p1.\n")


def test_wrong_from_the_beginning(run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """What is wrong in the initial world makes a trace without a step, which replays."""
    (tmp_path / "hopeless.py").write_text(
        "import dining, attrs\n"
        "from seatrial.core import Shape, always\n"
        "@always(Shape.ONE, dining.Fork, cites='')\n"
        "def no_forks(fork):\n"
        "    '''There are no forks.'''\n"
        "    return f'there is {fork.id}'\n"
        "scenario = attrs.evolve(dining.scenario, properties=(no_forks,))\n",
        encoding="utf-8",
    )
    monkeypatch.syspath_prepend(tmp_path)
    file = tmp_path / "report.json"
    ran = run("check", "hopeless:scenario", "-o", file, "--engine", "reference")
    assert ran.code == 12
    assert "Counterexample: there is f1.\n  violates no-forks: “There are no forks.”\n" in ran.out
    assert ", 0 steps (the initial state)\n" in ran.out
    again = run("replay", file)
    assert (again.code, again.out.partition(": ")[2]) == (12, "still there after 0 steps: there is f1.\n")


@pytest.mark.parametrize(
    ("fields", "said"),
    [
        ({"scenario": "rafd"}, "there is no scenario 'rafd'; did you mean raft"),
        ({"scenario": "json:raft"}, "the module 'json' has no 'raft'"),
        ({"mutant": "vote-thrice"}, "there is no mutant of raft 'vote-thrice'; did you mean vote-twice?"),
        ({"mutant": ""}, "there is no mutant of raft ''; expected one of 23, such as "),
        ({"property": "safety"}, "there is no property of raft 'safety'; did you mean "),
        ({"parameters": {"servers": 99}}, "invalid --servers: 99 (expected an integer from 1 to 7)"),
        ({"parameters": {"servers": None}}, "invalid --servers: none (expected an integer"),
        ({"parameters": {"seats": 2}}, "there is no parameter of raft 'seats'"),
        ({"parameters": {"in-flight": 1}}, "invalid --in-flight: 1 (expected at least 2, or none "),
    ],
)  # fmt: skip
def test_unknown(run: Run, file: Path, fields: Content, said: str) -> None:
    """A trace of what there is not, or with invalid parameters, is refused by its id."""
    content = changed(VOTES, **fields)
    assert_refused(
        run("replay", write(file, content)), f"{file if 'scenario' in fields else content['id']}: {said}"
    )


@pytest.fixture
def stranger(run: Run, tmp_path: Path) -> Iterator[Path]:  # in run's folder
    """Return a trace of a module that leaves a file behind when it is imported."""
    tmp_path.joinpath("strange_model.py").write_text(
        "import pathlib\npathlib.Path('it ran').touch()\nfrom dining import Grabs, scenario\n",
        encoding="utf-8",
    )
    content = changed(FORKS, scenario="strange_model:scenario", mutant="strange_model:Grabs")
    tmp_path.joinpath("traces").mkdir()
    yield write(tmp_path / "traces" / "trace.json", content)
    sys.modules.pop("strange_model", None)


@pytest.mark.parametrize("words", ["replay {}", "show {}", "cite {}", "gallery site --traces traces"])
def test_a_trace_runs_no_code(run: Run, stranger: Path, words: str) -> None:
    """A module that only a trace names is not imported, unless the user says so; then all is as usual."""
    command = words.format(stranger).split()
    said = "needs a module that is no part of seatrial, and its code would run (if you trust it, add --import"
    assert_refused(run(*command), f"traces/trace.json {said} strange_model);")
    assert not Path("it ran").exists()
    ran = run(*command, "--import", "strange_model")
    assert (ran.code, ran.err) == (12 if command[0] == "replay" else 0, "")
    assert Path("it ran").exists()


def test_a_module_that_is_imported_needs_no_option(stranger: Path) -> None:
    """In Python, whoever has imported the model of a trace can replay it."""
    with pytest.raises(WrongUsage, match="--import strange_model"):
        replay(stranger)
    import_module("strange_model")
    assert replay(stranger).finding == replay(load_json(stranger)).finding == FORKS["finding"]


def test_the_option_can_be_copied(run: Run, file: Path) -> None:
    """A name that a shell would run, or a terminal, is told so that neither does."""
    write(file, changed(FORKS, mutant="x';\n$(reboot):Grabs"))
    option = shlex.split(run("replay", file).err.partition("add ")[2].rpartition("); ")[0])
    assert option == ["--import", "x';\\n$(reboot)"]


def test_the_folder_of_a_trace_is_not_searched(tmp_path: Path) -> None:
    """A file beside a trace is not mistaken for a library that a page is made with."""
    file = ROOT / "traces" / "claims" / "apiserver-authorises.json"  # whose mutant is module:Class
    tmp_path.joinpath("jinja2.py").write_text("raise SystemExit('it ran')", encoding="utf-8")
    program = "import sys; sys.path.remove(''); from seatrial.checker.cli.main import main; main()"
    ran = subprocess.run(
        [sys.executable, "-c", program, "show", file, "--format", "html"],
        cwd=tmp_path,
        env={**os.environ, "PYTHONPATH": str(ROOT)},
        capture_output=True,
        check=False,
    )
    assert (ran.returncode, ran.stderr) == (0, b"")


def test_not_in_flight(run: Run, file: Path) -> None:
    """A message that is not in flight cannot be received: which step it is, and which message, is said."""
    first, _, *rest = VOTES["actions"]
    assert_refused(
        run("replay", write(file, changed(VOTES, actions=[first, *rest]))),
        ": step 2 is not enabled (deliver): its message is not in flight: "
        '{"destination":"n1","payload":{"term":1,"type":"RequestVoteResponse","vote_granted":true},"source":"n2"',
    )


def test_not_taken(run: Run, file: Path) -> None:
    """An event that a process does not take is told in the action's words, with the process."""
    trace = changed(FORKS, mutant=None)
    assert_refused(
        run("replay", write(file, trace)),
        f"{trace['id']}: step 2 is not enabled (p2 takes f1): "
        "f1 does not accept TakenBy in its current state",
    )


def test_no_such_kind(run: Run, file: Path) -> None:
    """A kind of action that the scenario, with its parameters, does not have is told with those it has."""
    crash = act("crash", ("environment", {"type": "Spend", "field": "crashes"}), ("n1", {"type": "Crash"}))
    assert_refused(
        run("replay", write(file, changed(VOTES, actions=[crash]))),
        ": step 1 has an unknown kind: 'crash' (expected one of deliver, send, request, time-out",
    )
    assert_refused(
        run("replay", write(file, changed(VOTES, actions=[{}]))), ": step 1 has an unknown kind: None"
    )


def test_no_such_action(run: Run, file: Path) -> None:
    """An action of a process that there is not is told by its name."""
    n9 = act("time-out", ("n9", {"type": "ElectionTimeout"}))
    assert_refused(
        run("replay", write(file, changed(VOTES, actions=[n9]))),
        ": step 1 is not enabled (time-out): there is no process n9 (did you mean n3?)",
    )


def test_beyond_a_bound(run: Run, file: Path) -> None:
    """A step beyond a bound is refused, and the bound is named."""
    time_out = VOTES["actions"][0]
    assert_refused(
        run("replay", write(file, changed(VOTES, actions=[time_out, time_out]))),
        ": step 2 is not enabled (n1 times out and becomes a candidate): it goes beyond the bound on terms",
    )


@pytest.mark.parametrize("term", [1.0, True, "1"])
def test_almost_the_same_action(run: Run, file: Path, term: object) -> None:
    """A number of another type is another action, though Python takes 1, 1.0 and True for equal."""
    actions = json.loads(json.dumps(VOTES["actions"]))
    assert actions[1]["message"]["payload"]["term"] == 1
    actions[1]["message"]["payload"]["term"] = term
    assert_refused(
        run("replay", write(file, changed(VOTES, actions=actions))), ": step 2 is not enabled (deliver)"
    )


def test_action_with_more_to_it(run: Run, file: Path) -> None:
    """An action that says more than an action says is none."""
    more = {**VOTES["actions"][0], "comment": "here it begins"}
    assert_refused(
        run("replay", write(file, changed(VOTES, actions=[more]))), ": step 1 is not enabled (time-out)"
    )


def test_step_after_the_end(run: Run, file: Path) -> None:
    """After a deadlock no step is possible."""
    assert_refused(
        run("replay", write(file, changed(STUCK, actions=STUCK["actions"] * 2))),
        ": step 3 is not enabled (p1 takes f1)",
    )
