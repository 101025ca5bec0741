"""A failure is shrunk, repeated, saved, shown and replayed."""

import itertools
import json
import os
import re
import subprocess
import sys
from pathlib import Path
from types import ModuleType
from xml.etree import ElementTree as ET

import pytest
from attrs import evolve
from children import installed_copy
from console import assert_usage_error, run_in_process
from hypothesis import settings
from simulated import booting, fuzzed

from seatrial import CheckFailed, operation
from seatrial.aio.plan import Fault
from seatrial.aio.reporting import saved as saved_module
from seatrial.aio.reporting.report import HASH_SEEDS
from seatrial.aio.reporting.saved import structure_failure

pytestmark = pytest.mark.slow

FIXTURE = Path(__file__).with_name("failure_1.json")
"""A failure of `PROGRAM`, in format 1."""

PROGRAM = """
import asyncio
import logging

from hypothesis import settings

from seatrial import FuzzAsyncio, after_recovery, operation

REPEATS = 1


class TestGossip(FuzzAsyncio):
    hosts, faults, seconds = 3, ["cut", "crash"], 3
    settings = settings(derandomize=True, database=None)

    async def boot(self, host):
        class Protocol(asyncio.DatagramProtocol):
            def datagram_received(self, data, _):
                logging.getLogger().info("got <b>&\\x1b[31m")
                (host.disk / data.decode()).touch()

        loop = asyncio.get_running_loop()
        host.app, _ = await loop.create_datagram_endpoint(Protocol, (host.address, 9))

    @operation
    async def spread(self, host, value):
        for _ in range(REPEATS):
            for name in {host.name for host in self.cluster}:  # the order depends on the hash seed
                host.app.sendto(b"%d" % value, (name, 9))
                await asyncio.sleep(0.01)

    @after_recovery
    def all_agree(self):
        assert len({len([*host.disk.iterdir()]) for host in self.cluster}) == 1
"""

MODEL_TEST = """
from seatrial import Fuzz

class TestLock(Fuzz):
    scenario = "lease-lock"
    settings = settings(max_examples=2)
"""


@pytest.fixture(autouse=True)
def _working_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def python(*arguments, **environment):
    inherited = {name: value for name, value in os.environ.items() if name != "PYTHONHASHSEED"}
    return subprocess.run(
        [sys.executable, "-m", *map(str, arguments)],
        env={**inherited, "PYTHONPATH": installed_copy(), **environment},
        capture_output=True,
        encoding="utf-8",
        check=False,
    )


def test_from_pytest_to_replay():
    Path("test_gossip.py").write_text(PROGRAM, encoding="utf-8")
    tested = python("pytest", "-q", "-W", "error")
    assert (1, True) == (tested.returncode, "1 fault and 1 operation, PYTHONHASHSEED=" in tested.stdout), (
        tested.stdout
    )
    assert re.search(r"^TestGossip FAILED +\d+ ", tested.stdout, re.MULTILINE)
    assert "never injected" not in tested.stdout
    command = re.search("To replay it: (.*)", tested.stdout)[1].split()
    replayed = python(*command, PYTHONHASHSEED=str(HASH_SEEDS))  # that of the file is lower
    assert (12, True) == (replayed.returncode, ": reproduced after" in replayed.stdout), replayed.stdout
    Path("test_gossip.py").write_text(PROGRAM.replace("== 1", "> 0"), encoding="utf-8")
    fixed = python("seatrial", "replay", Path(command[2]).stem, *command[3:])
    assert (0, True) == (fixed.returncode, "no longer reproduces" in fixed.stdout)


def test_replay_names_the_first_difference():
    Path("test_gossip.py").write_text(PROGRAM.replace("got <b>", "has <b>"), encoding="utf-8")
    replayed = python("seatrial", "replay", FIXTURE, "--import", "test_gossip.py")
    assert (12, True) == (replayed.returncode, "still fails, with another timeline" in replayed.stdout)
    assert re.search(r"is event \d+:\n  saved: .*got <b>.*\n  now: +.*has <b>", replayed.stdout)


def test_a_failure_that_needs_a_fixture_never_counts_as_fixed():
    fixture = "import pytest\n@pytest.fixture(autouse=True)\ndef send():\n    globals()['REPEATS'] = 1\n"
    Path("test_gossip.py").write_text(
        PROGRAM.replace("REPEATS = 1", f"REPEATS = 0\n{fixture}"), encoding="utf-8"
    )
    output = python("pytest", PYTHONHASHSEED="1").stdout
    assert ("It does not replay in a new process" in output, "To replay it" in output) == (True, False)
    replayed = python("seatrial", "replay", *Path("seatrial-traces").iterdir(), "--import", "test_gossip.py")
    assert (20, True) == (replayed.returncode, "undecided" in replayed.stdout)


def test_state_that_outlives_a_run_is_pointed_out():
    leak = "        RUNS.append(1)\n        assert len(RUNS) == 1\n"
    source = PROGRAM.replace("== 1", "> 0").replace("REPEATS = 1", "REPEATS, RUNS = 1, []") + leak
    Path("test_gossip.py").write_text(source, encoding="utf-8")
    output = python("pytest", PYTHONHASHSEED="77").stdout
    assert "it fails only the second time" in output
    assert "PYTHONHASHSEED=77" in output, "a failure keeps the hash seed that the user has set"


def test_fuzz_time_is_shared_among_tests_with_parametrized_fixtures():
    fixture = (
        "\n    @pytest.fixture(autouse=True, params=[1, 2])\n    def size(self, request):\n        pass\n"
    )
    budget = "\n    def before_run(self):\n        assert TIME_BUDGET.get() == 0.125\n"
    imports = "import pytest\nfrom seatrial.testing.time_budget import TIME_BUDGET\n"
    correct = PROGRAM.replace("== 1", "> 0").replace("database=None", "max_examples=1")
    Path("test_gossip.py").write_text(
        imports + correct + budget + fixture + MODEL_TEST + fixture, encoding="utf-8"
    )
    assert "4 passed" in python("pytest", "--fuzz-time", "0.5").stdout


def test_nondeterminism_fails_and_is_located():
    counter = itertools.count()

    async def boot(self, host):
        print(f"run {next(counter)}")

    @operation
    async def fail(self, host):
        raise KeyError

    test = booting(
        boot, hosts=1, fail=fail, __qualname__="<locals>.Program", settings=settings(database=None)
    )
    with pytest.raises(CheckFailed) as raised:
        test().test_keeps_its_properties()
    expected = r"not deterministic: .*\n.* is event 1:\n  first run: .* run \d+\n  second run: .* run"
    assert re.search(expected, str(raised.value))
    assert "0 faults and 1 operation" in str(raised.value)


def test_a_failure_that_never_returns_is_still_a_failure():
    counter = itertools.count()

    async def boot(self, host):
        assert next(counter) != 0

    test = booting(boot, hosts=1, __qualname__="<locals>.Program", settings=settings(database=None))
    with pytest.raises(CheckFailed, match=r"(?s)boot raises AssertionError.*neither failed"):
        test().test_keeps_its_properties()


def test_show_runs_no_code_and_escapes_text(capsys):
    Path("test_gossip.py").write_text("raise SystemExit('imported')", encoding="utf-8")
    shown = run_in_process(capsys, "show", FIXTURE)
    assert (0, "") == (shown.code, shown.err)
    for part in ("all_agree fails after recovery.", "> #1 spread(", r"| INFO got <b>&\x1b[31m", " → ", "! "):
        assert part in shown.out
    assert (
        json.loads(FIXTURE.read_text("utf-8"))
        == run_in_process(capsys, "show", FIXTURE, "--format", "json").json
    )
    assert_usage_error(run_in_process(capsys, "replay", FIXTURE), "add --import test_gossip")


def test_figure(capsys):
    assert 0 == run_in_process(capsys, "show", FIXTURE, "-o", "figure.svg").code
    figure = ET.parse("figure.svg").getroot()  # noqa: S314
    lines = [element.text for element in figure.iter("{http://www.w3.org/2000/svg}text")]
    assert {"n1", "n2", "n3", r"INFO got <b>&\x1b[31m", "all_agree fails after recovery"} <= {*lines}
    part = run_in_process(capsys, "show", FIXTURE, "--steps", "2-3").out
    assert ["2", "3"] == re.findall(r"^ +(\d+) +\d+\.\d{4} ", part, re.MULTILINE)


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["show", "--summary"], "--summary does not apply"),
        (["show", "--format", "itf"], "use text, json or svg"),
        (["show", "--steps", "1-999"], "choose --steps within"),
        (["show", "--format", "json", "--steps", "1-2"], "JSON has every event"),
        (["replay", "--play"], "--play does not apply"),
        (["cite"], "open it with seatrial show"),
    ],
)
def test_options_for_models_are_refused(capsys, arguments, message):
    assert_usage_error(run_in_process(capsys, arguments[0], FIXTURE, *arguments[1:]), message)


def with_own_id(content):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(saved_module, "_problems", lambda *_: iter(()))
        content["id"] = structure_failure(content, "").id


DAMAGE = {
    "hash to": lambda content: content["plan"].update(seed=5),
    "upgrade seatrial": lambda content: content.update(format_version=5),
    "format_version must be 2": lambda content: content["plan"].update(job_seconds=0.02),
    "job_seconds is out of range": lambda content: (
        content.update(format_version=2),
        content["plan"].update(job_seconds=-1),
    ),
    '"before_write": -1} is invalid': lambda content: (
        content.update(format_version=2),
        content["plan"]["faults"][0].update(before_write=-1),
        with_own_id(content),
    ),
    r"$.plan.seed": lambda content: content["plan"].update(seed="5"),
    r"$.failure": lambda content: content.pop("failure"),
    r"$.events[0]": lambda content: content["events"].insert(0, [1]),
    "event 1 names an unknown host": lambda content: content["events"].insert(
        0, [1, "log", "n9", "", None, None]
    ),
    "event 1 has the unknown kind 'LOG'": lambda content: content["events"].insert(
        0, [1, "LOG", "n1", "", None, None]
    ),
    "the fault": lambda content: (content["plan"]["faults"][0].update(at=-1), with_own_id(content)),
    "the call": lambda content: (
        content["plan"]["calls"][0].update(arguments={"value": "exit()"}),
        with_own_id(content),
    ),
    "is not a FuzzAsyncio class": lambda content: (content.update(test="os:abort"), with_own_id(content)),
}


@pytest.mark.parametrize("message", DAMAGE)
def test_a_damaged_file_is_refused(capsys, message):
    content = json.loads(FIXTURE.read_text("utf-8"))
    DAMAGE[message](content)
    Path("damaged.json").write_text(json.dumps(content), encoding="utf-8")
    assert_usage_error(run_in_process(capsys, "replay", "damaged.json"), message)


@pytest.mark.parametrize(
    ("change", "version"),
    [
        ({"faults": (Fault(1.0, "crash", ("n1",), 1.0),)}, 1),
        ({"faults": (Fault(1.0, "crash", ("n1",), 1.0, before_write=2),)}, 2),
        ({"faults": (Fault(1.0, "power", ("n1",), 1.0),)}, 2),
        ({"job_seconds": 0.02}, 2),
        ({"has_exact_timers": True}, 2),
        ({"keeps_page_cache": True}, 3),
    ],
)
def test_a_file_has_the_oldest_format_that_holds_its_plan(change, version):
    old = structure_failure(json.loads(FIXTURE.read_text("utf-8")), FIXTURE)
    new = evolve(old, plan=evolve(old.plan, **change))
    content = json.loads(new.serialize())
    assert (version, new) == (content["format_version"], structure_failure(content, ""))
    assert old.id != new.id


def test_a_long_timeline_keeps_its_steps(monkeypatch):
    saved = structure_failure(json.loads(FIXTURE.read_text("utf-8")), FIXTURE)
    monkeypatch.setattr(saved_module, "MAX_EVENTS", 2)
    short = saved.with_events(saved.events)
    assert [event for event in saved.events if event.kind not in saved_module.TRAFFIC] == [*short.events]
    assert (saved.id, len(saved.events)) == (short.id, len(short.events) + short.omitted)


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("seconds = 3,", "seconds = 2,", "needs the hosts n1, n2, n3"),
        ("def spread", "def share", "needs the operation spread(self, host, value)"),
        ("host, value)", "host, number)", "needs the operation spread(self, host, value)"),
    ],
)
def test_a_failure_does_not_replay_on_another_test(capsys, monkeypatch, old, new, message):
    module = ModuleType("test_gossip")
    monkeypatch.setitem(sys.modules, module.__name__, module)
    exec(PROGRAM.replace(old, new), vars(module))  # noqa: S102  # the edited test
    assert_usage_error(run_in_process(capsys, "replay", FIXTURE, "--import", module.__name__), message)


def test_a_failure_of_a_local_class_does_not_replay(capsys):
    async def boot(self, host):
        raise KeyError

    with pytest.raises(CheckFailed, match="KeyError"):
        fuzzed(booting(boot, hosts=1))
    (file,) = Path().rglob("ST-*.json")
    assert_usage_error(run_in_process(capsys, "replay", file), "is of a class inside a function")
